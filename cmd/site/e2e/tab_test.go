package e2e

import (
	"context"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/chromedp/cdproto/cdp"
	"github.com/chromedp/cdproto/css"
	"github.com/chromedp/cdproto/emulation"
	"github.com/chromedp/cdproto/log"
	"github.com/chromedp/cdproto/network"
	"github.com/chromedp/cdproto/page"
	"github.com/chromedp/cdproto/runtime"
	"github.com/chromedp/cdproto/target"
	"github.com/chromedp/chromedp"
	"github.com/stretchr/testify/require"
)

// timeout ends a wait that would otherwise hang. It is far longer than any step needs, even on a
// busy machine. PARTSIZE_TIMEOUT=10s shortens it while you work on a failing test.
var timeout = func() time.Duration {
	if d, err := time.ParseDuration(os.Getenv("PARTSIZE_TIMEOUT")); err == nil {
		return d
	}
	return 2 * time.Minute
}()

// withoutProgram is the query that shows the prerendered page and does not start the program.
const withoutProgram = "?wasm=false"

// defaults is the Partition view with Kafka's defaults and a throughput. Without a fragment, the site shows the start page.
const defaults = "#v=1&produce=1MiB/s"

// A tab is a browser tab, or a cross-site frame in one.
type tab struct {
	t     testing.TB
	ctx   context.Context
	close func()

	mu       sync.Mutex
	problems []string  // console errors and external requests
	expected []string  // substrings of problems that the test allows
	origins  []string  // of the pages that it has shown
	onEvent  func(any) // an extra listener, or nil
}

// newProfile opens a blank tab in a new profile, without cache, storage, service worker or compiled code. Its first page costs
// several times as much as one in [newTab].
func newProfile(t testing.TB) *tab {
	t.Helper()
	return attach(t, chromium, chromedp.WithNewBrowserContext()).asWindow()
}

// newDiskProfile is [newProfile] in a browser of its own. The other profiles are private windows, whose HTTP cache is too small
// for the program.
func newDiskProfile(t testing.TB) *tab {
	t.Helper()
	browser, stop, err := startChromium()
	require.NoError(t, err)
	t.Cleanup(stop)
	p := attach(t, browser).asWindow()
	p.close = stop
	return p
}

// sibling opens a blank tab in the same profile.
func (p *tab) sibling() *tab {
	p.t.Helper()
	return attach(p.t, p.ctx).asWindow()
}

// asWindow makes the page behave as in a focused window of a desktop, although other tests have windows open.
func (p *tab) asWindow() *tab {
	call(p, emulation.SetFocusEmulationEnabled, emulation.SetFocusEmulationEnabledParams{Enabled: true})
	return p.resize(1280, 757)
}

// frame waits for the cross-site frame whose URL contains part.
func (p *tab) frame(part string) *tab {
	p.t.Helper()
	var found *target.Info
	profile := chromedp.FromContext(p.ctx).BrowserContextID // empty in a browser of its own
	require.Eventually(p.t, func() bool {
		infos, _ := chromedp.Targets(p.ctx)
		for _, info := range infos {
			if info.Type == "iframe" && (profile == "" || info.BrowserContextID == profile) && strings.Contains(info.URL, part) {
				found = info
			}
		}
		return found != nil
	}, timeout, 50*time.Millisecond, "no frame with %s", part)
	return attach(p.t, p.ctx, chromedp.WithTargetID(found.TargetID))
}

// attach connects to a target. When the test ends, unexpected problems fail it.
func attach(t testing.TB, parent context.Context, options ...chromedp.ContextOption) *tab {
	t.Helper()
	p := connect(t, parent, options...)
	t.Cleanup(func() {
		p.report()
		p.close()
	})
	return p
}

func connect(t testing.TB, parent context.Context, options ...chromedp.ContextOption) *tab {
	t.Helper()
	p := &tab{t: t}
	p.ctx, p.close = chromedp.NewContext(parent, append(options, chromedp.WithListener(p.listen))...)
	require.NoError(t, chromedp.Do(p.ctx)) // a timeout here would limit the tab's whole life
	// No test reads style sheets or the bodies of responses through DevTools, which would copy them all.
	call(p, css.Disable, cdp.Empty{})
	call(p, network.Enable, network.EnableParams{MaxTotalBufferSize: new(int64(1)), MaxResourceBufferSize: new(int64(1))})
	return p
}

// report fails the test if the page had unexpected problems, and saves a screenshot of any failure.
func (p *tab) report() {
	if problems := p.unexpected(); len(problems) > 0 {
		p.t.Errorf("console:\n  %s", strings.Join(problems, "\n  "))
	}
	if p.t.Failed() {
		p.screenshot()
	}
}

var localURL = regexp.MustCompile(`^(http://(localhost|127\.0\.0\.1):\d+/|data:|blob:|about:)`)

func (p *tab) listen(event any) {
	p.mu.Lock()
	defer p.mu.Unlock()
	if e, ok := event.(*page.EventJavascriptDialogOpening); ok && e.Type == page.DialogTypeBeforeunload {
		go chromedp.Call(p.ctx, page.HandleJavaScriptDialog, page.HandleJavaScriptDialogParams{Accept: true})
	}
	if p.t.Context().Err() != nil {
		return // the test has ended, and its servers may stop before the tab closes
	}
	if p.onEvent != nil {
		p.onEvent(event)
	}
	switch e := event.(type) {
	case *page.EventFrameNavigated:
		if origin := e.Frame.SecurityOrigin; strings.HasPrefix(origin, "http:") && !slices.Contains(p.origins, origin) {
			p.origins = append(p.origins, origin)
		}
	case *runtime.EventExceptionThrown:
		message := e.ExceptionDetails.Text
		if x := e.ExceptionDetails.Exception; x != nil {
			message += " " + x.Description
		}
		p.problems = append(p.problems, message)
	case *runtime.EventConsoleAPICalled:
		if e.Type == runtime.ConsoleAPICalledTypeError || e.Type == runtime.ConsoleAPICalledTypeWarning {
			var message string
			for _, arg := range e.Args {
				message += string(arg.Value) + arg.Description + " "
			}
			p.problems = append(p.problems, message)
		}
	case *log.EventEntryAdded:
		if e.Entry.Level == log.EntryLevelError || e.Entry.Level == log.EntryLevelWarning {
			p.problems = append(p.problems, e.Entry.Text+" "+e.Entry.URL)
		}
	case *network.EventRequestWillBeSent:
		if !localURL.MatchString(e.Request.URL) {
			p.problems = append(p.problems, "external request: "+e.Request.URL)
		}
	}
}

func (p *tab) visitedOrigins() []string {
	p.mu.Lock()
	defer p.mu.Unlock()
	return slices.Clone(p.origins)
}

// anyError is a substring of every problem.
const anyError = ""

// allow lets problems that contain one of the substrings pass.
func (p *tab) allow(substrings ...string) *tab {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.expected = append(p.expected, substrings...)
	return p
}

func (p *tab) unexpected() []string {
	p.mu.Lock()
	defer p.mu.Unlock()
	return slices.DeleteFunc(slices.Clone(p.problems), func(problem string) bool {
		return slices.ContainsFunc(p.expected, func(part string) bool { return strings.Contains(problem, part) })
	})
}

// screenshot saves the page to build/shots, if the browser still can.
func (p *tab) screenshot() { p.saveScreenshot(p.t.Name()) }

func (p *tab) saveScreenshot(name string) {
	ctx, cancel := context.WithTimeout(p.ctx, 30*time.Second)
	defer cancel()
	png, err := chromedp.Run(ctx, chromedp.FullScreenshot(100))
	dir := filepath.Join(repo, "build", "shots")
	if err == nil && os.MkdirAll(dir, 0o755) == nil {
		name := regexp.MustCompile(`\W+`).ReplaceAllString(name, "_")
		os.WriteFile(filepath.Join(dir, fmt.Sprintf("%.100s.png", name)), png, 0o644)
	}
}

// call sends a DevTools command.
func call[P, R any](p *tab, command cdp.Command[P, R], params P) R {
	p.t.Helper()
	ctx, cancel := context.WithTimeout(p.ctx, timeout)
	defer cancel()
	result, err := chromedp.Call(ctx, command, params)
	require.NoError(p.t, err)
	return result
}

func (p *tab) do(actions ...chromedp.Action[chromedp.Void]) {
	p.t.Helper()
	ctx, cancel := context.WithTimeout(p.ctx, timeout)
	defer cancel()
	require.NoError(p.t, chromedp.Do(ctx, actions...))
}

// prelude defines the helpers that scripts of the tests can use.
const prelude = `
	const $ = (css) => document.querySelector(css), $$ = (css) => [...document.querySelectorAll(css)];
	const textOf = (css) => $(css)?.textContent.replace(/[\u00a0\u202f]/g, " ");
	// A default or an example of the Partition tab is a placeholder.
const valueOf = (css) => $(css)?.value || ($(css)?.matches(":is(.default, .sample) > :not(.tried)") ? $(css).placeholder : $(css)?.value);
const nextFrame = () => new Promise(requestAnimationFrame);
	const setValue = (field, value, event = "input") => {
		field.value = value;
		field.dispatchEvent(new Event(event, {bubbles: true}));
	};
`

func tryEval[T any](p *tab, body string) (T, error) {
	ctx, cancel := context.WithTimeout(p.ctx, timeout)
	defer cancel()
	return chromedp.Run(ctx, chromedp.Evaluate[T]("(async () => {"+prelude+body+"\n})()", chromedp.EvalAwaitPromise))
}

// eval returns the value of a JavaScript expression, which may use await.
func eval[T any](p *tab, expression string) T {
	p.t.Helper()
	return evalBody[T](p, "return ("+expression+")")
}

// evalBody returns what the body of an async JavaScript function returns.
func evalBody[T any](p *tab, body string) T {
	p.t.Helper()
	value, err := tryEval[T](p, body)
	require.NoError(p.t, err, body)
	return value
}

// run executes JavaScript statements.
func (p *tab) run(statements string) {
	p.t.Helper()
	evalBody[bool](p, statements+";\nreturn true")
}

// is reports whether a JavaScript expression is truthy.
func (p *tab) is(expression string) bool {
	p.t.Helper()
	return eval[bool](p, "!!("+expression+")")
}

// quote returns text as a JavaScript string literal.
func quote(text string) string {
	return strings.ReplaceAll(strconv.QuoteToASCII(text), `\a`, `\x07`)
}

// until polls until a JavaScript expression is truthy. Errors count as false, because a page that
// is navigating cannot answer. On timeout it also reports the value of each detail expression.
func (p *tab) until(expression string, details ...string) {
	p.t.Helper()
	var err error
	for deadline := time.Now().Add(timeout); time.Now().Before(deadline); time.Sleep(50 * time.Millisecond) {
		var ok bool
		if ok, err = tryEval[bool](p, "return !!("+expression+")"); ok {
			return
		}
	}
	state, _ := tryEval[string](p, "return JSON.stringify(["+strings.Join(append(details, "location.hash"), ",")+"])")
	p.t.Fatalf("never true: %s\nstate: %.1000s\nlast error: %v", expression, state, err)
}

// beforeLoad adds a script that runs in every document of the tab, before the document's own.
func (p *tab) beforeLoad(script string) *tab {
	p.t.Helper()
	call(p, page.AddScriptToEvaluateOnNewDocument, page.AddScriptToEvaluateOnNewDocumentParams{Source: script})
	return p
}

// navigate goes to a URL and waits for the load event, but not for the program.
func (p *tab) navigate(url string) *tab {
	p.t.Helper()
	p.do(chromedp.Navigate(url))
	return p
}

// load goes to a URL and waits until the page is usable.
func (p *tab) load(url string) *tab {
	p.t.Helper()
	return p.navigate(url).ready()
}

func (p *tab) reload() *tab {
	p.t.Helper()
	p.do(chromedp.Reload())
	return p.ready()
}

// media emulates media features, given as name and value pairs.
func (p *tab) media(pairs ...string) {
	p.t.Helper()
	var features []*emulation.MediaFeature
	for pair := range slices.Chunk(pairs, 2) {
		features = append(features, &emulation.MediaFeature{Name: pair[0], Value: pair[1]})
	}
	call(p, emulation.SetEmulatedMedia, emulation.SetEmulatedMediaParams{Features: features})
}

func (p *tab) resize(width, height int64) *tab {
	p.t.Helper()
	p.do(chromedp.EmulateViewport(width, height))
	return p
}
