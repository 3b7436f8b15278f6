package e2e

import (
	"context"
	"flag"
	"fmt"
	"net/http"
	"net/http/httptest"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"runtime"
	"strconv"
	"strings"
	"sync"
	"testing"

	"github.com/chromedp/chromedp"
)

var (
	repo     string          // the repository root
	dist     string          // the built site
	siteTool string          // the cmd/site binary
	chromium context.Context // the browser that all tests share
	temp     string          // a directory that lasts as long as the tests
	proxyURL string          // receives every request of a browser that is not for loopback
)

// testSize selects the tests. It is "" in make test, "full" in .ci/run and "exhaustive" in make test-full.
var testSize = os.Getenv("PARTSIZE_TESTS")

// journey marks the one test of a main job, which make test runs.
func journey(t *testing.T) { t.Parallel() }

// detail marks a test that .ci/run adds.
func detail(t *testing.T) {
	runIf(t, testSize == "full" || testSize == "exhaustive", "runs in .ci/run")
}

// exhaustive marks a test that only make test-full runs, because it is slow or needs further tools.
func exhaustive(t *testing.T) { runIf(t, testSize == "exhaustive", "runs in make test-full") }

// runIf skips a test unless it is selected, or -run names it.
func runIf(t *testing.T, selected bool, otherwise string) {
	if !selected && flag.Lookup("test.run").Value.String() == "" {
		t.Skip(otherwise)
	}
	t.Parallel()
}

// firstIfShort leaves all cases but the first to .ci/run.
func firstIfShort[T any](cases []T) []T {
	if testSize == "" {
		return cases[:1]
	}
	return cases
}

// missingTool skips a test whose tool is not installed. In CI it fails the test.
func missingTool(t *testing.T, problem string) {
	t.Helper()
	if os.Getenv("CI") != "" {
		t.Fatal(problem)
	}
	if !testing.Verbose() { // go test would then hide the reason
		fmt.Printf("SKIPPED: %s: %s\n", t.Name(), problem)
	}
	t.Skip("SKIPPED: " + problem)
}

// mostParallel limits the default of -parallel. Each test at a time needs a profile that compiles the program, and a container may
// have far fewer cores than it shows.
const mostParallel = 4

func TestMain(m *testing.M) {
	_ = flag.Set("test.parallel", strconv.Itoa(min(runtime.GOMAXPROCS(0), mostParallel))) // it is a number
	flag.Parse()
	if err := runTests(m); err != nil {
		fmt.Fprintln(os.Stderr, "e2e:", err)
		os.Exit(1)
	}
}

// runTests builds the site once, starts one server and one browser, and runs the tests.
func runTests(m *testing.M) (err error) {
	if repo, err = filepath.Abs("../../.."); err != nil {
		return err
	}
	if temp, err = os.MkdirTemp("", "partsize-e2e"); err != nil {
		return err
	}
	defer os.RemoveAll(temp)

	dist, siteTool = filepath.Join(repo, "dist"), filepath.Join(repo, "build", "site")
	if os.Getenv("PARTSIZE_BUILT") == "" {
		dist = filepath.Join(temp, "dist")
		if _, err := command(repo, "make", "site", "OUT="+dist); err != nil {
			return err
		}
	}
	var stopServer func()
	if sharedServer, stopServer, err = startServer(dist, sitePath); err != nil {
		return err
	}
	defer stopServer()

	var external externalRequests
	proxy := httptest.NewServer(&external)
	defer proxy.Close()
	proxyURL = proxy.URL
	var stopBrowser func()
	chromium, stopBrowser, err = startChromium()
	if err != nil && hasSandbox && sandboxFailure.MatchString(err.Error()) {
		fmt.Println("Chromium cannot create its sandbox here, so it runs without one. The tests load only their own pages.")
		hasSandbox = false
		chromium, stopBrowser, err = startChromium()
	}
	if err != nil {
		return err
	}
	defer stopBrowser()

	m.Run()
	return external.err()
}

// lessWork halves the CPU time of a page that runs only for seconds. Benchmarks do without it.
var lessWork = []chromedp.ExecAllocatorOption{
	// V8 optimizes only the functions of a long calculation, and not all those that start the program.
	chromedp.Flag("js-flags", "--wasm-tiering-budget=250000000"),
	// The tabs of a profile share their compiled code; see [newKeeper].
	chromedp.Flag("process-per-site", true),
	// Chromium composes only what its window shows. The size of a page is emulated; see [tab.asWindow].
	chromedp.WindowSize(200, 200),
}

// Chromium refuses its sandbox to root. Other users need namespaces for it, which containers and some systems forbid.
var (
	hasSandbox     = os.Geteuid() != 0
	sandboxFailure = regexp.MustCompile(`(?i)sandbox|new namespace`)
)

// startChromium starts a browser with a new profile on disk.
func startChromium() (browser context.Context, stop func(), err error) {
	profile, err := os.MkdirTemp(temp, "profile")
	if err != nil {
		return nil, nil, err
	}
	path := os.Getenv("CHROMIUM")
	if path == "" {
		if path, err = command(repo, ".ci/need.sh", "chromium"); err != nil {
			return nil, nil, err
		}
	}
	// Third-party frames get no storage at all, as in a strictly configured browser. That takes these
	// preferences and, below, disabling storage partitioning.
	const preferences = `{"profile": {"block_third_party_cookies": true, "cookie_controls_mode": 1}}`
	if err := os.MkdirAll(filepath.Join(profile, "Default"), 0o755); err != nil {
		return nil, nil, err
	}
	if err := os.WriteFile(filepath.Join(profile, "Default", "Preferences"), []byte(preferences), 0o644); err != nil {
		return nil, nil, err
	}
	options := append(chromedp.DefaultExecAllocatorOptions[:],
		chromedp.ExecPath(strings.TrimSpace(path)),
		chromedp.UserDataDir(profile),
		chromedp.DisableGPU,
		// The WebUI features would start extra renderer processes for the toolbar of every window.
		chromedp.Flag("disable-features", "Translate,ThirdPartyStoragePartitioning,"+
			"InitialWebUI,PreloadTopChromeWebUI,WebUIOmniboxPopup,WebUIOmniboxAimPopup,WebUIOmniboxFullPopup"),
		chromedp.Flag("disable-quic", true),
		chromedp.Flag("disable-component-update", true),
		chromedp.ProxyServer(proxyURL),
		chromedp.WindowSize(1280, 900),
		chromedp.WSURLReadTimeout(timeout),
	)
	if flag.Lookup("test.bench").Value.String() == "" {
		options = append(options, lessWork...)
	}
	if !hasSandbox {
		options = append(options, chromedp.NoSandbox)
	}
	allocator, stopAllocator := chromedp.NewExecAllocator(context.Background(), options...)
	browser, closeBrowser := chromedp.NewContext(allocator)
	stop = func() {
		closeBrowser()
		stopAllocator()
	}
	if err := chromedp.Do(browser); err != nil {
		stop()
		return nil, nil, fmt.Errorf("cannot start %s: %w", path, err)
	}
	return browser, stop, nil
}

// command runs a program in dir and returns its standard output.
func command(dir, program string, args ...string) (string, error) {
	var stderr strings.Builder
	cmd := exec.Command(program, args...)
	cmd.Dir, cmd.Stderr = dir, &stderr
	for _, variable := range os.Environ() {
		// A surrounding make must not pass its flags and variables on.
		if !strings.HasPrefix(variable, "MAKE") && !strings.HasPrefix(variable, "MFLAGS") {
			cmd.Env = append(cmd.Env, variable)
		}
	}
	out, err := cmd.Output()
	if err != nil {
		err = fmt.Errorf("%s: %w\n%s%s", strings.Join(cmd.Args, " "), err, out, &stderr)
	}
	return string(out), err
}

// externalRequests is a proxy that refuses and records every request. It also sees the requests of
// workers, which a tab's listener does not.
type externalRequests struct {
	mu   sync.Mutex
	urls []string
}

// chromiumHosts are the domains that Chromium and Chrome contact by themselves, with hosts that vary between releases.
// A tab's listener still reports a request of the page to one of them.
var chromiumHosts = regexp.MustCompile(`(^|\.)(google|googleapis|googleusercontent|gstatic|gvt\d)\.com$`)

func (e *externalRequests) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	e.mu.Lock()
	defer e.mu.Unlock()
	if !chromiumHosts.MatchString(r.URL.Hostname()) {
		e.urls = append(e.urls, r.Method+" "+r.URL.String())
	}
	http.Error(w, "external hosts are blocked", http.StatusBadGateway)
}

func (e *externalRequests) err() error {
	e.mu.Lock()
	defer e.mu.Unlock()
	if len(e.urls) == 0 {
		return nil
	}
	return fmt.Errorf("the browser requested external hosts:\n  %s", strings.Join(e.urls, "\n  "))
}
