package main

import (
	"bufio"
	"cmp"
	"encoding/json"
	"fmt"
	"io"
	"maps"
	"slices"
	"strings"
)

const module = "github.com/partsize/partsize"

// skipMark precedes the reason of a test that this machine cannot run. Other skipped tests only belong to a larger count.
const skipMark = "SKIPPED: "

// event is a line of go test -json.
type event struct {
	Action, Package, Test, Output string
	Elapsed                       float64 // seconds
}

// slowestListed is the number of tests whose time the summary shows.
const slowestListed = 20

type test struct{ pkg, name string }

// entry is something that failed or was skipped, with the command that runs it alone.
type entry struct{ what, command string }

// report follows one make target. It prints what go test prints without -json.
type report struct {
	target string
	size   string // the value of PARTSIZE_TESTS
	out    io.Writer

	running         map[string]map[string][]byte // the output of unfinished tests, by package and name
	hasFailedTest   map[string]bool              // by package
	passed          int
	failed, skipped []entry
	seconds         map[test]float64
}

func newReport(target, size string, out io.Writer) *report {
	return &report{target: target, size: size, out: out, running: map[string]map[string][]byte{}, hasFailedTest: map[string]bool{}, seconds: map[test]float64{}}
}

func (r *report) read(output io.Reader) {
	for lines := bufio.NewReader(output); ; {
		line, err := lines.ReadBytes('\n')
		var e event
		if json.Unmarshal(line, &e) != nil || e.Action == "" {
			e = event{Output: string(line)} // of make itself
		}
		if e.Test == "" {
			r.addOfPackage(e)
		} else {
			r.addOfTest(e)
		}
		if err != nil {
			return
		}
	}
}

func (r *report) addOfTest(e event) {
	if r.running[e.Package] == nil {
		r.running[e.Package] = map[string][]byte{}
	}
	running, isSubtest := r.running[e.Package], strings.Contains(e.Test, "/")
	r.time(e)
	switch e.Action {
	case "output":
		if _, reason, isSkipped := strings.Cut(e.Output, skipMark); isSkipped {
			r.skipped = append(r.skipped, entry{e.Test + ": " + strings.TrimSpace(reason), r.command(e)})
		}
		if !strings.HasPrefix(e.Output, "=== ") {
			running[e.Test] = append(running[e.Test], e.Output...)
		}
	case "fail":
		fmt.Fprintf(r.out, "%s", running[e.Test])
		delete(running, e.Test)
		if !isSubtest {
			r.hasFailedTest[e.Package] = true
			r.failed = append(r.failed, entry{e.Test, r.command(e)})
		}
	case "pass", "skip":
		delete(running, e.Test)
		if e.Action == "pass" && !isSubtest {
			r.passed++
		}
	}
}

// time notes how long a test has run. The time that go test reports for it leaves out its parallel subtests, so their sum counts if it is longer.
func (r *report) time(e event) {
	if e.Elapsed == 0 {
		return
	}
	name, subtest, isSubtest := strings.Cut(e.Test, "/")
	key := test{e.Package, name}
	if !isSubtest {
		r.seconds[key] = max(r.seconds[key], e.Elapsed)
	} else if !strings.Contains(subtest, "/") {
		r.seconds[key] += e.Elapsed
	}
}

func (r *report) addOfPackage(e event) {
	if what, isSkipped := strings.CutPrefix(e.Output, skipMark); isSkipped {
		r.skipped = append(r.skipped, entry{strings.TrimSpace(what), r.command(e)})
	} else if e.Output != "PASS\n" && !strings.HasSuffix(e.Output, "[no test files]\n") {
		fmt.Fprint(r.out, e.Output)
	}
	if e.Action != "fail" {
		return
	}
	// After a crash or a timeout, the cause is in the output of a test that never ended.
	for _, name := range slices.Sorted(maps.Keys(r.running[e.Package])) {
		fmt.Fprintf(r.out, "%s", r.running[e.Package][name])
	}
	if !r.hasFailedTest[e.Package] {
		r.failed = append(r.failed, entry{strings.TrimPrefix(e.Package, module+"/"), r.command(e)})
	}
}

// finish takes the result of make, which can fail before any test has run.
func (r *report) finish(err error) {
	if err != nil && len(r.failed) == 0 {
		r.failed = append(r.failed, entry{fmt.Sprintf("%s (%v)", r.target, err), r.command(event{})})
	}
}

// command returns the command that runs only the test or the package of an event.
func (r *report) command(e event) string {
	command := "make " + r.target
	if r.size != "" {
		command = "PARTSIZE_TESTS=" + r.size + " " + command
	}
	if e.Package != "" && r.target == "test-native" {
		command += " PACKAGES=." + strings.TrimPrefix(e.Package, module)
	}
	if test, _, _ := strings.Cut(e.Test, "/"); test != "" {
		command += " RUN=" + test
	}
	return command
}

// summarize prints the last lines of make test.
func summarize(out io.Writer, reports []*report) (passed bool) {
	all := report{seconds: map[test]float64{}}
	for _, r := range reports {
		all.passed += r.passed
		all.failed = append(all.failed, r.failed...)
		all.skipped = append(all.skipped, r.skipped...)
		maps.Copy(all.seconds, r.seconds)
	}
	listSlowest(out, all.seconds)
	fmt.Fprintln(out)
	for _, e := range all.skipped {
		fmt.Fprintf(out, "SKIPPED  %s\n         %s\n", e.what, e.command)
	}
	for _, e := range all.failed {
		fmt.Fprintf(out, "FAILED   %s\n         %s\n", e.what, e.command)
	}
	fmt.Fprintf(out, "Tests: %d passed, %d failed, %d skipped on this machine.\n", all.passed, len(all.failed), len(all.skipped))
	return len(all.failed) == 0
}

func listSlowest(out io.Writer, seconds map[test]float64) {
	if len(seconds) == 0 {
		return
	}
	tests := slices.SortedFunc(maps.Keys(seconds), func(a, b test) int {
		return cmp.Or(cmp.Compare(seconds[b], seconds[a]), cmp.Compare(a.pkg, b.pkg), cmp.Compare(a.name, b.name))
	})
	fmt.Fprintln(out, "\nThe slowest tests:")
	for _, t := range tests[:min(len(tests), slowestListed)] {
		fmt.Fprintf(out, "%6.1f s  %s  %s\n", seconds[t], strings.TrimPrefix(t.pkg, module+"/"), t.name)
	}
}
