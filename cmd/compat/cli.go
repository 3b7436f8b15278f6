package main

import (
	"bytes"
	"compress/gzip"
	"encoding/csv"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"maps"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"runtime"
	"slices"
	"strings"
	"sync"

	"golang.org/x/sync/errgroup"
	"golang.org/x/tools/txtar"
)

// cliFile has the results of the last release. That one was compared with the release before it, so older results are not kept.
const cliFile = "testdata/cli.json.gz"

// results maps a command, as "archive: arguments", to its exit code ("exit") and decoded standard
// output ("output"). Text output is prose and has no entry.
type results map[string]map[string]any

// A target is a package or a source file, and the source tree that it is built in.
type target struct{ tree, source string }

// programs has the path of each target that was built.
var programs = map[target]string{}

// build builds a target once, and returns the path of the program.
func build(t target) (string, error) {
	if programs[t] == "" {
		program := filepath.Join(scratch, fmt.Sprintf("partsize-%d.exe", len(programs)))
		if _, err := output(t.tree, "go", "build", "-trimpath", "-buildvcs=false", "-ldflags=-s -w", "-o", program, t.source); err != nil {
			return "", err
		}
		programs[t] = program
	}
	return programs[t], nil
}

func buildCLI(tree string) (string, error) { return build(target{tree, "./cmd/partsize"}) }

// programFor returns the program that runs a command. "open LINK" is run by testdata/open, and all others by the CLI.
func programFor(c command, tree string) (string, error) {
	if !strings.HasPrefix(c.line, "open ") {
		return buildCLI(tree)
	}
	source, err := filepath.Abs("testdata/open/main.go")
	if err != nil {
		return "", err
	}
	return build(target{tree, source})
}

// A command is a line of arguments and the directory with the files that it reads.
type command struct{ name, line, dir string }

// commandsOf extracts the archives of a release. Each lists commands, one per line, followed by their files.
func commandsOf(r release) (commands []command, err error) {
	for _, path := range r.inputs("commands/*.txtar") {
		archive, err := txtar.ParseFile(path)
		if err != nil {
			return nil, err
		}
		files, err := txtar.FS(archive)
		if err != nil {
			return nil, err
		}
		dir, err := os.MkdirTemp(scratch, "")
		if err != nil {
			return nil, err
		}
		if err := os.CopyFS(dir, files); err != nil {
			return nil, err
		}
		for line := range strings.SplitSeq(string(archive.Comment), "\n") {
			name := strings.TrimSuffix(filepath.Base(path), ".txtar") + ": " + line
			if line != "" && line[0] != '#' && (only == nil || only.MatchString(name)) {
				commands = append(commands, command{name, line, dir})
			}
		}
	}
	return commands, nil
}

// runCommands runs the commands of a release with the CLI of a source tree.
func runCommands(r release, tree string) (results, error) {
	commands, err := commandsOf(r)
	if err != nil {
		return nil, err
	}
	all := results{}
	var mutex sync.Mutex
	var group errgroup.Group
	group.SetLimit(runtime.GOMAXPROCS(0))
	for _, c := range commands {
		program, err := programFor(c, tree)
		if err != nil {
			return nil, errors.Join(err, group.Wait())
		}
		group.Go(func() error {
			result, err := runCommand(program, c.dir, c.line)
			if err != nil {
				return fmt.Errorf("%s: %w", c.name, err)
			}
			mutex.Lock()
			defer mutex.Unlock()
			all[c.name] = result
			return nil
		})
	}
	return all, group.Wait()
}

// fixedDay makes every command run on 2027-02-01, so that the answers to dates stay the same.
const fixedDay = "SOURCE_DATE_EPOCH=1801440000"

var argument = regexp.MustCompile(`'[^']*'|\S+`)

// runCommand runs one line: arguments, optionally in single quotes, and an optional "< FILE".
func runCommand(program, dir, line string) (map[string]any, error) {
	line, stdin, redirected := strings.Cut(line, " < ")
	cmd := exec.Command(program)
	cmd.Dir, cmd.Env = dir, append(os.Environ(), "PARTSIZE_SITE=", fixedDay)
	for _, arg := range argument.FindAllString(line, -1) {
		cmd.Args = append(cmd.Args, strings.Trim(arg, "'"))
	}
	if redirected {
		content, err := os.ReadFile(filepath.Join(dir, stdin))
		if err != nil {
			return nil, err
		}
		cmd.Stdin = bytes.NewReader(content)
	}
	out, err := cmd.Output()
	if exit, ok := errors.AsType[*exec.ExitError](err); err != nil && !ok {
		return nil, err
	} else if ok && bytes.HasPrefix(exit.Stderr, []byte("panic:")) { // has the exit code of invalid input
		return nil, fmt.Errorf("%s", exit.Stderr)
	}
	result := map[string]any{"exit": json.Number(fmt.Sprint(cmd.ProcessState.ExitCode()))}
	if value := decodeOutput(out, slices.Contains(cmd.Args, "csv")); value != nil {
		result["output"] = value
	}
	return result, nil
}

// decodeOutput returns CSV as columns by heading, JSON as it is, several JSON values as an array,
// and nil for anything else.
func decodeOutput(out []byte, isCSV bool) any {
	if isCSV {
		rows, err := csv.NewReader(bytes.NewReader(out)).ReadAll()
		if err != nil || len(rows) == 0 {
			return nil
		}
		columns := map[string]any{}
		for i, heading := range rows[0] {
			column := []any{}
			for _, row := range rows[1:] {
				column = append(column, row[i])
			}
			columns[heading] = column
		}
		return columns
	}
	var values []any
	for decoder := numberDecoder(bytes.NewReader(out)); decoder.More(); {
		var value any
		if decoder.Decode(&value) != nil {
			return nil
		}
		values = append(values, value)
	}
	switch len(values) {
	case 0:
		return nil
	case 1:
		return values[0]
	}
	return values
}

// numberDecoder keeps numbers as text, because sizes can exceed the precision of float64.
func numberDecoder(r io.Reader) *json.Decoder {
	decoder := json.NewDecoder(r)
	decoder.UseNumber()
	return decoder
}

func recordCLI(r release, tree string) error {
	all, err := runCommands(r, tree)
	if err != nil {
		return err
	}
	if only != nil {
		added := all
		if all, err = releasedResults(); err != nil {
			return err
		}
		maps.Copy(all, added)
	}
	var buffer bytes.Buffer
	w := gzip.NewWriter(&buffer)
	if err := errors.Join(json.NewEncoder(w).Encode(all), w.Close()); err != nil {
		return err
	}
	return os.WriteFile(cliFile, buffer.Bytes(), 0o644)
}

func releasedResults() (all results, err error) {
	content, err := os.ReadFile(cliFile)
	if err != nil {
		return nil, err
	}
	reader, err := gzip.NewReader(bytes.NewReader(content))
	if err != nil {
		return nil, err
	}
	err = numberDecoder(reader).Decode(&all)
	return all, err
}

func checkCLI(allowed corrections) (violations []string, err error) {
	current, err := runCommands(releases[0], workingTree)
	if err != nil {
		return nil, err
	}
	released, err := releasedResults()
	if err != nil {
		return nil, err
	}
	maps.DeleteFunc(released, func(name string, _ map[string]any) bool { return only != nil && !only.MatchString(name) })
	if !slices.Equal(slices.Sorted(maps.Keys(current)), slices.Sorted(maps.Keys(released))) {
		return nil, errors.New("the commands in testdata differ from the recording; run go run . -record cli")
	}
	var found findings
	found.add(releases[0], released, current, allowed)
	return found.lines(), nil
}
