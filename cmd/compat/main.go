// Command compat checks that what the manual shows, and what users have stored, keeps working. Run it with make compat, and
// pass arguments as in make compat COMPAT='-v -run size cli'. The checks are:
//
//	api     the programs in testdata, which use every name of docs/go-api.md, build and run
//	cli     the commands of all releases have the exit codes, JSON and CSV of the last release, and links its answers
//	blocks  Markdown that "partsize docs" wrote in any release keeps its text, pictures and links
//	links   the page's corpus of links has those of every release
//
// make compat then runs the page's tests that open those links, and the plans that a release saved or kept.
//
// Added output is compatible, and prose is not compared. A figure that was wrong in the last release is
// listed with its reason in corrections.txt; -draft prints the entries that are missing.
//
// testdata/COMMIT has the commands and blocks that a release introduced, which later releases inherit, and the links and
// Markdown that it wrote. So the check needs no Git history. After adding a release, a command or a block, run go run . -record
// in a full clone. It records the last release, and -run limits it to some commands.
//
// This is a separate module so that go install does not download the recordings.
package main

import (
	"bytes"
	"flag"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
)

const workingTree = "../.."

// A release is the abbreviated hash of a released commit.
type release string

// releases lists the newest first.
var releases = []release{"43c17cfa", "ff3e5fe4", "cbc21efc", "65270074", "b9f9ff48", "e708c724", "7922c68e", "c8a3ffa3", "e978de68", "45bc2532", "9bf1aa78", "dc30b351", "4be2e093", "d72e71ab", "83e2aa88", "24bef025", "6a74ada0", "4eae462a", "b9807c62", "89e558e9", "d2fd5884", "491a3531", "7f5b4f4", "97c4b6d", "df807f2", "66695dc", "f1cc9d7"}

// path returns the location of a file of the release's recording.
func (r release) path(name string) string { return filepath.Join("testdata", string(r), name) }

// inputs returns the files that match a pattern in this release and in all older ones.
func (r release) inputs(pattern string) (paths []string) {
	for _, older := range releases[slices.Index(releases, r):] {
		matches, _ := filepath.Glob(older.path(pattern)) // the patterns are constants
		paths = append(paths, matches...)
	}
	return paths
}

// A promise is one part of the releases that must keep working.
type promise struct {
	name   string
	record func(r release, tree string) error // may be nil
	check  func(allowed corrections) (violations []string, err error)
}

var promises = []promise{
	{"api", nil, checkAPI},
	{"cli", recordCLI, checkCLI},
	{"blocks", recordBlocks, checkBlocks},
	{"links", recordLinks, checkLinks},
}

var (
	verbose = flag.Bool("v", false, "print every difference, not only the first few per command")
	draft   = flag.Bool("draft", false, "print the differences as entries for "+correctionsFile)
	only    *regexp.Regexp // selects commands; nil selects all

	scratch string // a temporary directory
)

func main() {
	record := flag.Bool("record", false, "record the last release in testdata")
	flag.Func("run", "run only the commands that match this `regexp`", func(text string) (err error) {
		only, err = regexp.Compile(text)
		return err
	})
	flag.Usage = func() {
		fmt.Fprintln(os.Stderr, "usage: go run . [FLAG …] [api] [cli] [blocks] [links]")
		flag.PrintDefaults()
	}
	flag.Parse()
	selected := slices.DeleteFunc(slices.Clone(promises), func(p promise) bool {
		return flag.NArg() > 0 && !slices.Contains(flag.Args(), p.name)
	})
	if len(selected) < flag.NArg() {
		flag.Usage()
		os.Exit(2)
	}
	run := checkAll
	if *record {
		run = recordAll
	}
	var err error
	if scratch, err = os.MkdirTemp("", "partsize-compat"); err == nil {
		err = run(selected)
		os.RemoveAll(scratch)
	}
	if err != nil {
		fmt.Fprintln(os.Stderr, "compat:", err)
		os.Exit(1)
	}
}

func checkAll(selected []promise) error {
	allowed, err := readCorrections()
	if err != nil {
		return err
	}
	var broken []string
	report := func(name string, violations []string) {
		if len(violations) == 0 {
			fmt.Println("ok  ", name)
			return
		}
		fmt.Printf("FAIL %s\n%s\n", name, strings.Join(violations, "\n"))
		broken = append(broken, name)
	}
	for _, p := range selected {
		violations, err := p.check(allowed)
		if err != nil {
			violations = append(violations, err.Error())
		}
		report(p.name, violations)
	}
	if len(selected) == len(promises) && only == nil {
		report(correctionsFile, allowed.unused())
	}
	if len(broken) > 0 {
		return fmt.Errorf("failed: %s. If a released figure was wrong, make compat COMPAT=-draft prints an entry for cmd/compat/%s",
			strings.Join(broken, ", "), correctionsFile)
	}
	return nil
}

func recordAll(selected []promise) error {
	r := releases[0]
	tree := filepath.Join(scratch, string(r))
	if _, err := output(workingTree, "git", "archive", "--prefix", string(r)+"/", "-o", tree+".tar", string(r)); err != nil {
		return fmt.Errorf("recording needs the released commit; run git fetch --unshallow: %w", err)
	}
	if _, err := output(scratch, "tar", "-xf", tree+".tar"); err != nil {
		return err
	}
	if err := os.MkdirAll(r.path(""), 0o755); err != nil {
		return err
	}
	for _, p := range selected {
		if p.record == nil {
			continue
		}
		if err := p.record(r, tree); err != nil {
			return err
		}
	}
	return nil
}

// output runs a program in dir and returns its standard output.
func output(dir, program string, args ...string) ([]byte, error) {
	var stderr bytes.Buffer
	cmd := exec.Command(program, args...)
	cmd.Dir, cmd.Stderr = dir, &stderr
	out, err := cmd.Output()
	if err != nil {
		err = fmt.Errorf("%s: %w\n%s%s", strings.Join(cmd.Args, " "), err, out, &stderr)
	}
	return out, err
}
