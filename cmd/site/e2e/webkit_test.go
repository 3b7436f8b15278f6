package e2e

import (
	"bytes"
	"encoding/json"
	"fmt"
	"io"
	"net"
	"net/http"
	"os"
	"os/exec"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
)

// The features that differ between browser engines also work in WebKit, the engine of Safari: workers,
// popovers, dialogs, the offline cache and the web component.
func TestWebKit(t *testing.T) {
	exhaustive(t)
	s := serve(t)
	w := startWebKit(t)
	w.goTo(s.url + defaults)
	w.waitFor(started + ` && !$("#crash")`)
	w.typeInto(field("retention.ms"), "2d")
	w.waitFor(`location.hash === "#v=1&produce=1MiB/s&retention.ms=2d" && textOf("#peak").includes("171")`)
	w.click("#undo")
	w.waitFor(`location.hash === "#v=1&produce=1MiB/s" && textOf("#peak").includes("594")`)

	w.click("[popovertarget=why-oldest]")
	w.waitFor(`(() => {
		const box = $("#why-oldest:popover-open")?.getBoundingClientRect(), figure = $("[popovertarget=why-oldest]").getBoundingClientRect();
		return box && box.left <= figure.right && box.right >= figure.left && (box.top >= figure.bottom || box.bottom <= figure.top);
	})()`)
	require.NoError(t, w.run(`$("#why-oldest").hidePopover()`, nil))
	w.click("#paste-open")
	w.waitFor(`$("#paste").open && $("#paste").offsetHeight < 0.7 * innerHeight`)
	require.NoError(t, w.run(`$("#paste").close()`, nil))

	require.NoError(t, w.run(`location.hash = "v=1&produce=4MiB/s&horizon=3650d"`, nil))
	w.waitFor(`textOf("#peak").includes("2.31")`)
	w.click(viewLink("sizing"))
	w.waitFor(`$("#picture .slot") && navigator.serviceWorker.controller`)

	s.setOffline(true)
	w.goTo("about:blank")
	w.goTo(s.url + "#v=1&produce=1MiB/s&retention.ms=1d")
	w.waitFor(`textOf("#peak")?.includes("86.")`)
	s.setOffline(false)

	w.goTo(hostPage(t, `<script async src="`+s.url+`web/embed.js"></script>`+element(`scenario="v=1&retention.ms=1d"`, "Loading")))
	w.waitFor(elementFrame(0) + `?.clientHeight > 200`)
}

func TestPlanInWebKit(t *testing.T) {
	exhaustive(t)
	s, w := serve(t), startWebKit(t)
	w.goTo(s.url + longTexts)
	w.waitFor(started + ` && ` + clippedFields + `.length === 0`)
	w.click("#paste-open")
	w.waitFor(`$("#paste").open`)
	require.NoError(t, w.run(`$("#paste-text").value = `+quote(spreadsheet(3)), nil))
	w.click("#paste-fill")
	w.waitFor(`$("#paste-add")?.getBoundingClientRect().bottom < $("#paste").getBoundingClientRect().bottom`)
	w.click("#paste-add")
	w.waitFor(`$$(".plan-topic").length === 4`)
	require.NoError(t, w.run(`(() => {`+recordExports+`})()`, nil))
	w.click("#plan-save")
	w.waitFor(`window.exported?.includes('"t2"')`)

	// The figures of the manual follow the theme of the page, although the system is light.
	require.NoError(t, w.run(`localStorage.setItem("partsize.theme", "dark")`, nil))
	w.goTo(s.url + "docs/how-kafka-uses-your-disk.html")
	w.waitFor(`(() => {
		const canvas = document.createElement("canvas").getContext("2d");
		canvas.drawImage($("partsize-figure").shadowRoot.querySelector("img"), 0, 0);
		const [red, , , alpha] = canvas.getImageData(8, 8, 1, 1).data;
		return red < 64 && alpha === 255;
	})()`)
}

// webKit is a WebKitGTK window, driven over WebDriver.
type webKit struct {
	t       *testing.T
	session string // URL
}

// startWebKit starts the browser on a virtual display.
func startWebKit(t *testing.T) *webKit {
	t.Helper()
	for _, name := range []string{"WebKitWebDriver", "Xvfb"} {
		if _, err := exec.LookPath(name); err != nil {
			missingTool(t, name+" is not installed; run .ci/need.sh webkit")
		}
	}
	start := func(c *exec.Cmd) {
		require.NoError(t, c.Start())
		t.Cleanup(func() {
			c.Process.Kill()
			c.Wait()
		})
	}

	// Xvfb picks a free display and prints its number.
	reader, writer, err := os.Pipe()
	require.NoError(t, err)
	defer reader.Close()
	screen := exec.Command("Xvfb", "-displayfd", "3", "-screen", "0", "1280x1000x24", "-nolisten", "tcp")
	screen.ExtraFiles = []*os.File{writer}
	start(screen)
	writer.Close()
	require.NoError(t, reader.SetReadDeadline(time.Now().Add(timeout)))
	var display int
	_, err = fmt.Fscanln(reader, &display)
	require.NoError(t, err, "Xvfb does not start")

	free, err := net.Listen("tcp", "127.0.0.1:0")
	require.NoError(t, err)
	port := free.Addr().(*net.TCPAddr).Port
	free.Close()
	driver := exec.Command("WebKitWebDriver", fmt.Sprintf("--port=%d", port))
	driver.Env = append(os.Environ(), fmt.Sprintf("DISPLAY=:%d", display), "GDK_BACKEND=x11")
	start(driver)
	w := &webKit{t, fmt.Sprintf("http://127.0.0.1:%d/session", port)}
	require.Eventually(t, func() bool {
		c, err := net.Dial("tcp", fmt.Sprintf("127.0.0.1:%d", port))
		if err == nil {
			c.Close()
		}
		return err == nil
	}, timeout, 20*time.Millisecond, "WebKitWebDriver does not start")

	var session struct{ SessionID string }
	require.NoError(t, w.send("POST", "", `{"capabilities": {}}`, &session))
	w.session += "/" + session.SessionID
	t.Cleanup(func() { w.send("DELETE", "", "", nil) })
	require.NoError(t, w.send("POST", "/window/rect", `{"x": 0, "y": 0, "width": 1280, "height": 1000}`, nil))
	return w
}

// send sends a WebDriver command and decodes its result into value.
func (w *webKit) send(method, path, body string, value any) error {
	request, err := http.NewRequest(method, w.session+path, strings.NewReader(body))
	if err != nil {
		return err
	}
	response, err := (&http.Client{Timeout: timeout}).Do(request)
	if err != nil {
		return err
	}
	defer response.Body.Close()
	all, err := io.ReadAll(response.Body)
	if err != nil {
		return err
	}
	if response.StatusCode != http.StatusOK {
		return fmt.Errorf("%s %s: %s", method, path, bytes.TrimSpace(all))
	}
	return json.Unmarshal(all, &struct{ Value any }{value})
}

func (w *webKit) goTo(url string) {
	w.t.Helper()
	require.NoError(w.t, w.send("POST", "/url", `{"url": `+quote(url)+`}`, nil))
}

func (w *webKit) run(js string, value any) error {
	return w.send("POST", "/execute/sync", `{"args": [], "script": `+quote(prelude+"return "+js)+`}`, value)
}

// waitFor waits until the page is idle and an expression is truthy.
func (w *webKit) waitFor(js string) {
	w.t.Helper()
	var ok bool
	var err error
	for deadline := time.Now().Add(timeout); time.Now().Before(deadline); time.Sleep(50 * time.Millisecond) {
		if err = w.run(idle+" && !!("+js+")", &ok); ok {
			return
		}
	}
	var page string
	w.run(`document.body.innerText.slice(0, 500)`, &page)
	w.t.Fatalf("never true: %s (%v)\n%s", js, err, page)
}

// element returns the WebDriver path of an element.
func (w *webKit) element(css string) string {
	w.t.Helper()
	found := map[string]string{}
	require.NoError(w.t, w.send("POST", "/element", `{"using": "css selector", "value": `+quote(css)+`}`, &found))
	for _, id := range found {
		return "/element/" + id
	}
	return ""
}

func (w *webKit) click(css string) {
	w.t.Helper()
	require.NoError(w.t, w.send("POST", w.element(css)+"/click", `{}`, nil))
}

// typeInto replaces a field's text.
func (w *webKit) typeInto(css, text string) {
	w.t.Helper()
	field := w.element(css)
	require.NoError(w.t, w.send("POST", field+"/clear", `{}`, nil))
	require.NoError(w.t, w.send("POST", field+"/value", `{"text": `+quote(text)+`}`, nil))
}
