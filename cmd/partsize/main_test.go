package main

import (
	"bytes"
	"errors"
	"flag"
	"io"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/rogpeppe/go-internal/testscript"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/cmd/internal/testsize"
)

var update = flag.Bool("update", false, "rewrite the expected output in testdata; commit only what you can explain")

func TestMain(m *testing.M) {
	if os.Getenv("SOURCE_DATE_EPOCH") == "" || os.Getenv(scriptInput) == "" { // only a script may choose another day for its reports
		os.Setenv("SOURCE_DATE_EPOCH", "1798761600") // 2027-01-01
	}
	testscript.Main(m, map[string]func(){"partsize": func() {
		if dir := os.Getenv(scriptInput); dir != "" {
			replaceInputPipe(dir)
		}
		main()
	}})
}

// scriptInput is set for the commands of [runScripts]. Its value is a directory for their input.
const scriptInput = "PARTSIZE_TEST_INPUT"

// replaceInputPipe waits for the end of standard input, and replaces it by a file with that content. testscript closes its pipe from
// a goroutine, so on busy cores a quick command would find it open, and warn of unread input.
func replaceInputPipe(dir string) {
	file, err := os.CreateTemp(dir, "input")
	if err == nil {
		_, err = io.Copy(file, os.Stdin)
	}
	if err == nil {
		_, err = file.Seek(0, io.SeekStart)
	}
	if err != nil {
		panic(err)
	}
	os.Stdin = file
}

// exportScript matches the scripts that make test-quick runs, because they test commands that change a cluster.
var exportScript = regexp.MustCompile(`^(export|alter_commands|remove_broker)`)

func TestScripts(t *testing.T) { runScripts(t, false) }

func TestScriptsOfExports(t *testing.T) { runScripts(t, true) }

func runScripts(t *testing.T, ofExports bool) {
	files, err := filepath.Glob("testdata/*.txtar")
	require.NoError(t, err)
	files = slices.DeleteFunc(files, func(file string) bool { return exportScript.MatchString(filepath.Base(file)) != ofExports })
	require.NotEmpty(t, files)
	inputs := t.TempDir()
	setup := func(env *testscript.Env) error {
		env.Setenv(scriptInput, inputs)
		return traces(env)
	}
	testscript.Run(t, testscript.Params{
		Files: files, UpdateScripts: *update, RequireExplicitExec: true, ContinueOnError: true, Setup: setup, Condition: condition,
	})
}

// condition evaluates [full], with which a script leaves slow commands to the full counts.
func condition(name string) (bool, error) {
	if name != "full" {
		return false, errors.New("unknown condition")
	}
	return testsize.Full() || *update, nil
}

// traces puts a trace of Kafka 4.3.1 into a script's directory, the same with one size changed, and a snapshot.
func traces(env *testscript.Env) error {
	good, err := os.ReadFile("../../calc/testdata/golden/traces/01a_roll_by_size.json")
	if err != nil {
		return err
	}
	wrong := bytes.Replace(good, []byte(`"size":0,`), []byte(`"size":999,`), 1)
	if bytes.Equal(good, wrong) {
		return errors.New("the trace has no sample of an empty log")
	}
	if err := os.WriteFile(env.WorkDir+"/good.json", good, 0o666); err != nil {
		return err
	}
	if err := os.WriteFile(env.WorkDir+"/wrong.json", wrong, 0o666); err != nil {
		return err
	}
	snapshot, err := os.ReadFile("../../docs/examples/snapshot.json")
	if err != nil {
		return err
	}
	return errors.Join(os.WriteFile(env.WorkDir+"/snapshot.json", snapshot, 0o666), placements(env))
}

// placements does the same with a trace of a broker's directories: a log goes elsewhere.
func placements(env *testscript.Env) error {
	good, err := os.ReadFile("../../calc/placement/testdata/golden/4.3.1/fixed/r01_counts.json")
	if err != nil {
		return err
	}
	wrong := bytes.Replace(good, []byte(`{"create":"t-0"},"dir":"d2"`), []byte(`{"create":"t-0"},"dir":"d3"`), 1)
	if bytes.Equal(good, wrong) {
		return errors.New("the trace does not make t-0 in d2")
	}
	if err := os.WriteFile(env.WorkDir+"/placed.json", good, 0o666); err != nil {
		return err
	}
	return os.WriteFile(env.WorkDir+"/misplaced.json", wrong, 0o666)
}

// loggedMessages returns a file for the standard error of a command. Its text is shown only if the test fails.
func loggedMessages(t *testing.T) *os.File {
	file, err := os.CreateTemp(t.TempDir(), "messages")
	require.NoError(t, err)
	t.Cleanup(func() {
		file.Close()
		if text, _ := os.ReadFile(file.Name()); len(text) > 0 {
			t.Logf("%s", text)
		}
	})
	return file
}

func TestParseArguments(t *testing.T) {
	for _, c := range []struct {
		args   []string
		others []string
		flag   string
	}{
		{[]string{"a=1", "--f", "x", "b=2"}, []string{"a=1", "b=2"}, "x"},
		{[]string{"--f=x", "a=-1"}, []string{"a=-1"}, "x"},
		{[]string{"-", "-f", "-"}, []string{"-"}, "-"},
		{[]string{"--", "--f", "x"}, []string{"--f", "x"}, ""},
		{[]string{"--f", "x", "--", "-y"}, []string{"-y"}, "x"},
		{[]string{"--f", "--", "a"}, []string{"a"}, "--"},
	} {
		flags := flag.NewFlagSet("x", flag.ContinueOnError)
		f := flags.String("f", "", "")
		others, err := parseArguments(flags, c.args)
		require.NoError(t, err, c.args)
		assert.Equal(t, c.others, others, c.args)
		assert.Equal(t, c.flag, *f, c.args)
	}
	flags := flag.NewFlagSet("x", flag.ContinueOnError)
	_, err := parseArguments(flags, []string{"--g"})
	assert.ErrorContains(t, err, "unknown flag: --g")
}

// Every command has help that fits a terminal.
func TestHelpFits(t *testing.T) {
	for _, c := range commands() {
		for line := range strings.SplitSeq(c.help, "\n") {
			assert.LessOrEqual(t, len([]rune(line)), 80, "%s: %s", c.name, line)
		}
	}
	r, w, err := os.Pipe()
	require.NoError(t, err)
	assert.Equal(t, exitBad, (&terminal{out: w, err: w}).run([]string{"help", "nothing"}))
	w.Close()
	text, _ := io.ReadAll(r)
	assert.Contains(t, string(text), "partsize: unknown command \"nothing\"\npartsize: hint: ")
}
