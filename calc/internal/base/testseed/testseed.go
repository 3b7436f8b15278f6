// Package testseed makes property tests draw the same values in every run, and as many as [testsize] selects. Each package that
// uses rapid imports it in a file named seed_test.go. RAPID_SEED or -rapid.seed selects other values, as make test-full does.
package testseed

import (
	"flag"
	"strconv"
	"testing"

	"pgregory.net/rapid" // declares -rapid.seed, with RAPID_SEED as its default

	"github.com/partsize/partsize/calc/internal/base/testsize"
)

func init() {
	if flag.Lookup("rapid.seed").Value.String() == "0" {
		setDefault("rapid.seed", "20261130")
	}
	// With -short, rapid runs a fifth of its checks.
	testing.Init()
	setDefault("test.short", strconv.FormatBool(!testsize.Full()))
}

// setDefault changes a flag without marking it as given on the command line.
func setDefault(name, value string) {
	if err := flag.Lookup(name).Value.Set(value); err != nil {
		panic(err)
	}
}

// checksAreGiven reports whether the command line has -rapid.checks.
func checksAreGiven() (given bool) {
	flag.Visit(func(f *flag.Flag) { given = given || f.Name == "rapid.checks" })
	return given
}

// CheckTimes checks a property n times with the full counts, and a hundredth as often otherwise. -rapid.checks overrides n.
// CheckTimes sets that flag, so the test must not be parallel.
func CheckTimes(t *testing.T, n int, property func(*rapid.T)) {
	t.Helper()
	if !checksAreGiven() {
		defer setDefault("rapid.checks", flag.Lookup("rapid.checks").Value.String())
		setDefault("rapid.checks", strconv.Itoa(testsize.Pick(max(n/20, 5), n)))
	}
	rapid.Check(t, property)
}

// CheckFew is rapid.Check for a slow property. It stops when n draws have passed with the small counts, and when a quarter
// of rapid's 100 have with the full counts. -rapid.checks overrides both.
func CheckFew(t *testing.T, n int, property func(*rapid.T)) {
	t.Helper()
	n = testsize.Draws(n, 100)
	passed, failed, isLimited := 0, false, !checksAreGiven()
	rapid.Check(t, func(t *rapid.T) {
		if passed >= n && !failed && isLimited {
			return
		}
		defer func() { failed = failed || t.Failed() }() // rapid then runs the property again, to shrink the input
		property(t)
		passed++
	})
}
