package main

import (
	"encoding/json"
	"errors"
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
)

func TestTheLastLinesNameWhatFailedOrWasSkipped(t *testing.T) {
	line := func(action, test, output string) string {
		text, _ := json.Marshal(event{action, module + "/calc/sim", test, output, 0})
		return string(text) + "\n"
	}
	healthy := line("output", "TestA", "a log line\n") + line("pass", "TestA", "") +
		line("output", "TestSlow", "runs in .ci/run\n") + line("skip", "TestSlow", "")
	const alone = "\n         PARTSIZE_TESTS=full make test-native"
	exit := errors.New("exit status 2")
	for name, c := range map[string]struct {
		output string
		err    error
		want   string
	}{
		"all pass": {"", nil, "\nTests: 1 passed, 0 failed, 0 skipped"},
		"a subtest fails": {line("output", "TestB/x", "1 != 2\n") + line("fail", "TestB/x", "") + line("fail", "TestB", "") + line("fail", "", ""), exit,
			"1 != 2\n\nFAILED   TestB" + alone + " PACKAGES=./calc/sim RUN=TestB\nTests: 1 passed, 1 failed, 0 skipped"},
		"a timeout": {line("output", "TestB", "panic: timed out\n") + line("fail", "", ""), exit,
			"panic: timed out\n\nFAILED   calc/sim" + alone + " PACKAGES=./calc/sim\nTests: 1 passed, 1 failed, 0 skipped"},
		"make fails": {"no space left\n", exit,
			"no space left\n\nFAILED   test-native (exit status 2)" + alone + "\nTests: 1 passed, 1 failed, 0 skipped"},
		"a test lacks a tool": {line("output", "TestB/dash", "  b_test.go:9: "+skipMark+"no dash\n") + line("skip", "TestB/dash", ""), nil,
			"\nSKIPPED  TestB/dash: no dash" + alone + " PACKAGES=./calc/sim RUN=TestB\nTests: 1 passed, 0 failed, 1 skipped"},
		"a target lacks a tool": {skipMark + "the browser tests\n", nil,
			"\nSKIPPED  the browser tests" + alone + "\nTests: 1 passed, 0 failed, 1 skipped"},
	} {
		var out strings.Builder
		r := newReport("test-native", "full", &out)
		r.read(strings.NewReader(healthy + c.output))
		r.finish(c.err)
		assert.Equal(t, c.err == nil, summarize(&out, []*report{r}), name)
		assert.Equal(t, c.want+" on this machine.\n", out.String(), name)
	}
}

func TestTheTwentySlowestTestsAreListed(t *testing.T) {
	var out strings.Builder
	native, browser := newReport("test-native", "", &out), newReport("test-e2e", "", &out)
	end := func(r *report, pkg, test string, seconds float64) {
		line, _ := json.Marshal(event{Action: "pass", Package: module + "/" + pkg, Test: test, Elapsed: seconds})
		r.read(strings.NewReader(string(line)))
	}
	for i := range 25 {
		end(native, "calc/sim", fmt.Sprint("Test", i), float64(i))
	}
	end(native, "calc/sim", "", 300) // the package
	end(native, "calc", "TestSerial/a", 30)
	end(native, "calc", "TestSerial", 31)
	end(browser, "cmd/site/e2e", "TestParallel/a/x", 20)
	end(browser, "cmd/site/e2e", "TestParallel/a", 20)
	end(browser, "cmd/site/e2e", "TestParallel/b", 20)
	end(browser, "cmd/site/e2e", "TestParallel", 0.1)
	summarize(&out, []*report{native, browser})

	lines := strings.Split(strings.TrimSpace(out.String()), "\n")
	assert.Equal(t, []string{"The slowest tests:", "  40.0 s  cmd/site/e2e  TestParallel", "  31.0 s  calc  TestSerial", "  24.0 s  calc/sim  Test24"}, lines[:4])
	assert.Equal(t, []string{"   7.0 s  calc/sim  Test7", ""}, lines[20:22])
}
