package e2e

import (
	"bufio"
	"fmt"
	"net/http"
	"net/http/httptest"
	"net/http/httputil"
	"net/url"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
)

// sitePath is the path under which tests serve the site by default.
const sitePath = "/x/"

// The paths of the two programs within the site.
const programPath, readerPath = "web/app.wasm", "web/reader.wasm"

// sharedServer serves the unmodified site to all tests, because each server process takes seconds
// to compress the files.
var sharedServer *url.URL

// A site is one test's proxy in front of a cmd/site server. It can go offline, hold requests back,
// and report what was requested.
type site struct {
	t   testing.TB
	url string
	dir string // the served files

	mu       sync.Mutex
	down     bool
	held     map[string]chan struct{} // by path suffix
	requests []request
	wasmType string // replaces the content type of the programs, unless it is empty

	bitsPerSecond int       // of all responses together; 0 is unlimited
	lineFree      time.Time // when the bytes so far have been sent
}

type request struct {
	path   string // relative to the site
	status int
	bytes  int64 // of the body, as sent
}

// serve serves the built site.
func serve(t testing.TB) *site { return newSite(t, dist, sharedServer, sitePath) }

// serveCopy serves a copy of a site under path. The test may change the copy.
func serveCopy(t testing.TB, from, path string) *site {
	t.Helper()
	dir := filepath.Join(t.TempDir(), "dist")
	require.NoError(t, os.CopyFS(dir, os.DirFS(from)))
	server, stop, err := startServer(dir, path)
	require.NoError(t, err)
	t.Cleanup(stop)
	return newSite(t, dir, server, path)
}

// startServer starts cmd/site, which serves dir as GitHub Pages would.
func startServer(dir, path string) (server *url.URL, stop func(), err error) {
	cmd := exec.Command(siteTool, "-out", dir, "-serve", "127.0.0.1:0", "-prefix", path)
	cmd.Stderr = os.Stderr
	out, err := cmd.StdoutPipe()
	if err != nil {
		return nil, nil, err
	}
	if err := cmd.Start(); err != nil {
		return nil, nil, err
	}
	stop = func() {
		cmd.Process.Kill()
		cmd.Wait()
	}
	for lines := bufio.NewScanner(out); lines.Scan(); {
		if _, address, ok := strings.Cut(lines.Text(), "http://"); ok {
			if printed, err := url.Parse("http://" + address); err == nil {
				return &url.URL{Scheme: "http", Host: "127.0.0.1:" + printed.Port()}, stop, nil
			}
		}
	}
	stop()
	return nil, nil, fmt.Errorf("cmd/site exited without serving %s", dir)
}

func newSite(t testing.TB, dir string, server *url.URL, path string) *site {
	s := &site{t: t, dir: dir, held: map[string]chan struct{}{}}
	proxy := httputil.NewSingleHostReverseProxy(server)
	proxy.Transport = &http.Transport{DisableCompression: true}
	proxy.ErrorHandler = func(http.ResponseWriter, *http.Request, error) { panic(http.ErrAbortHandler) }
	proxy.ModifyResponse = func(r *http.Response) error {
		s.mu.Lock()
		defer s.mu.Unlock()
		if s.wasmType != "" && strings.HasSuffix(r.Request.URL.Path, ".wasm") {
			r.Header.Set("Content-Type", s.wasmType)
		}
		return nil
	}
	front := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if !s.admit(r.URL.Path) {
			panic(http.ErrAbortHandler) // closes the connection without a response
		}
		counted := &countingWriter{ResponseWriter: w, site: s, request: request{strings.TrimPrefix(r.URL.Path, path), http.StatusOK, 0}}
		proxy.ServeHTTP(counted, r)
		s.mu.Lock()
		defer s.mu.Unlock()
		s.requests = append(s.requests, counted.request)
	}))
	t.Cleanup(front.Close)
	t.Cleanup(s.release) // runs first; Close waits for held requests
	s.url = strings.Replace(front.URL, "127.0.0.1", "localhost", 1) + path
	return s
}

// admit waits while path is held, and reports whether the site is online.
func (s *site) admit(path string) bool {
	s.mu.Lock()
	defer s.mu.Unlock()
	for suffix, released := range s.held {
		if strings.HasSuffix(path, suffix) {
			s.mu.Unlock()
			<-released
			s.mu.Lock()
			break
		}
	}
	return !s.down
}

func (s *site) setOffline(down bool) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.down = down
}

func (s *site) setWasmType(contentType string) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.wasmType = contentType
}

// limitSpeed makes all responses share a line. Unlike the throttling of DevTools, this also applies to workers.
func (s *site) limitSpeed(bitsPerSecond int) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.bitsPerSecond = bitsPerSecond
}

// timeToSend puts some bytes on the line, and returns the time until they have passed it.
func (s *site) timeToSend(bytes int) time.Duration {
	const slack = 20 * time.Millisecond // a sleep that ends late does not slow the line down
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.bitsPerSecond == 0 {
		return 0
	}
	if time.Since(s.lineFree) > slack {
		s.lineFree = time.Now().Add(-slack)
	}
	s.lineFree = s.lineFree.Add(8 * time.Duration(bytes) * time.Second / time.Duration(s.bitsPerSecond))
	return time.Until(s.lineFree)
}

// hold makes requests whose path ends in suffix wait until release.
func (s *site) hold(suffix string) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.held[suffix] = make(chan struct{})
}

func (s *site) release() {
	s.mu.Lock()
	defer s.mu.Unlock()
	for _, released := range s.held {
		close(released)
	}
	clear(s.held)
}

// takeRequests returns the requests completed since the last call.
func (s *site) takeRequests() []request {
	s.mu.Lock()
	defer s.mu.Unlock()
	taken := s.requests
	s.requests = nil
	return taken
}

// takeDownloads counts, by path, the responses with a body since the last call.
func (s *site) takeDownloads() map[string]int {
	downloads := map[string]int{}
	for _, r := range s.takeRequests() {
		if r.bytes > 0 {
			downloads[r.path]++
		}
	}
	return downloads
}

// deploy replaces the files of a site from serveCopy.
func (s *site) deploy(from string) {
	s.t.Helper()
	require.NotEqual(s.t, dist, s.dir, "the shared site must not change")
	require.NoError(s.t, os.RemoveAll(s.dir))
	require.NoError(s.t, os.CopyFS(s.dir, os.DirFS(from)))
}

type countingWriter struct {
	http.ResponseWriter
	request
	site *site
}

func (c *countingWriter) WriteHeader(status int) {
	c.status = status
	c.ResponseWriter.WriteHeader(status)
}

func (c *countingWriter) Write(p []byte) (int, error) {
	time.Sleep(c.site.timeToSend(len(p)))
	n, err := c.ResponseWriter.Write(p)
	c.bytes += int64(n)
	return n, err
}

// Unwrap lets the proxy flush.
func (c *countingWriter) Unwrap() http.ResponseWriter { return c.ResponseWriter }

// hostPage serves an HTML page that embeds the site, and returns its URL. Its host is 127.0.0.1,
// which the browser treats as a different site from localhost.
func hostPage(t testing.TB, html string) string {
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if r.URL.Path != "/" {
			w.WriteHeader(http.StatusNoContent) // the favicon
			return
		}
		w.Header().Set("Content-Type", "text/html; charset=utf-8")
		fmt.Fprint(w, "<!DOCTYPE html><html lang=en><title>Host</title>", html)
	}))
	t.Cleanup(server.Close)
	return server.URL
}
