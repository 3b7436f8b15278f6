package main

import (
	"encoding/json"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/rogpeppe/go-internal/txtar"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/calc/answer"
	"github.com/partsize/partsize/cmd/internal/testsize"
)

// repository is the root of the checkout. The manual's examples run there.
const repository = "../.."

func manualPages(t *testing.T) []string {
	pages, err := filepath.Glob(repository + "/docs/*.md")
	require.NoError(t, err)
	nested, err := filepath.Glob(repository + "/docs/*/*.md")
	require.NoError(t, err)
	return append(append(pages, nested...), repository+"/README.md")
}

// requireCurrent compares a page with its expected text. With -update it rewrites the page.
func requireCurrent(t *testing.T, page, want string) {
	t.Helper()
	got, _ := os.ReadFile(page)
	if *update && string(got) != want {
		require.NoError(t, os.WriteFile(page, []byte(want), 0o644))
		return
	}
	require.Equal(t, want, string(got), "%s is out of date; run make update", page)
}

// consoleBlock is an example in the manual. Each of its commands follows "$ ", and precedes its output.
var consoleBlock = regexp.MustCompile("(?s)```console\n\\$ [^\n]*partsize .*?```")

func TestManualExamples(t *testing.T) {
	examples := 0
	for _, page := range manualPages(t) {
		text, err := os.ReadFile(page)
		require.NoError(t, err)
		requireCurrent(t, page, consoleBlock.ReplaceAllStringFunc(string(text), func(block string) string {
			current := "```console\n"
			for line := range strings.Lines(block) {
				if command, isCommand := strings.CutPrefix(line, "$ "); isCommand {
					examples++
					current += line + runExample(t, command)
				}
			}
			return current + "```"
		}))
	}
	assert.Positive(t, examples)
}

// The commands in the README's table of questions run as they are written.
func TestREADMEQuestions(t *testing.T) {
	text, err := os.ReadFile(repository + "/README.md")
	require.NoError(t, err)
	rows := regexp.MustCompile("(?m)^\\|[^|]*\\? \\| `(partsize [^`]*)`").FindAllStringSubmatch(string(text), -1)
	assert.GreaterOrEqual(t, len(rows), 5)
	for _, row := range rows {
		if !strings.Contains(row[1], "--bootstrap-server") { // TestManualCommands has a scan
			assert.NotEmpty(t, runExample(t, row[1]))
		}
	}
}

var (
	shellBlock  = regexp.MustCompile("(?s)```sh\n(.*?)```")
	commandLine = regexp.MustCompile(`(?m)^ *(partsize (?:.*\\\n)*.*)`)
)

// exampleFiles returns a directory with the files that the manual's commands name.
func exampleFiles(t *testing.T) string {
	dir := t.TempDir()
	require.NoError(t, os.CopyFS(dir, os.DirFS(repository+"/docs/examples")))
	archive, err := txtar.ParseFile("testdata/manual/files.txtar")
	require.NoError(t, err)
	require.NoError(t, txtar.Write(archive, dir))
	return dir
}

// Every command in a block of shell code gives an answer. So does every example of the help.
func TestManualCommands(t *testing.T) {
	testsize.Slow(t)
	var lines []string
	for _, page := range manualPages(t) {
		text, err := os.ReadFile(page)
		require.NoError(t, err)
		unscheduled, _, _ := strings.Cut(string(text), "\n## Scan on a schedule\n") // see schedule_test.go
		for _, block := range shellBlock.FindAllStringSubmatch(unscheduled, -1) {
			for _, m := range commandLine.FindAllStringSubmatch(block[1], -1) {
				lines = append(lines, m[1])
			}
		}
	}
	for _, c := range commands() {
		_, afterUsage, _ := strings.Cut(c.help, "\n\n")
		for _, m := range commandLine.FindAllStringSubmatch(afterUsage, -1) {
			lines = append(lines, m[1])
		}
	}
	assert.Greater(t, len(lines), 40)
	address := growingCluster(t)
	for _, line := range slices.Compact(slices.Sorted(slices.Values(lines))) {
		t.Run(strings.Fields(line)[1], func(t *testing.T) {
			t.Parallel()
			out, messages, code := runScript(t, exampleFiles(t), strings.ReplaceAll(line, "kafka-1:9092", address))
			assert.Contains(t, []int{exitDone, exitFinding}, code, "%s\n%s", line, messages)
			assert.True(t, out != "" || strings.Contains(line, " > ") && code == exitDone, "no output: %s\n%s", line, messages)
		})
	}
}

// runExample runs a shell command and returns its standard output. A failed check (exit code 1) is a valid example.
func runExample(t *testing.T, line string) string {
	var stderr strings.Builder
	cmd := exec.Command("sh", "-c", line)
	cmd.Dir, cmd.Stderr = repository, &stderr
	out, _ := cmd.Output()
	require.Contains(t, []int{exitDone, exitFinding}, cmd.ProcessState.ExitCode(), "%s\n%s", line, stderr.String())
	require.NotEmpty(t, out, "%s\n%s", line, stderr.String())
	return string(out)
}

func TestManualPictures(t *testing.T) {
	args := []string{"docs", "README.md", "docs"}
	if !*update {
		args = append(args, "--check")
	}
	cmd := exec.Command("partsize", args...)
	cmd.Dir = repository
	out, err := cmd.CombinedOutput()
	require.NoError(t, err, "run make update\n%s", out)
}

func TestManualLinks(t *testing.T) {
	link := regexp.MustCompile(`\]\(([^):# ]+)([# ][^)]*)?\)`)
	code := regexp.MustCompile("(?s)````.*?````|```.*?```|`[^`\n]*`")
	for _, page := range manualPages(t) {
		text, err := os.ReadFile(page)
		require.NoError(t, err)
		for _, m := range link.FindAllStringSubmatch(code.ReplaceAllString(string(text), ""), -1) {
			_, err := os.Stat(filepath.Join(filepath.Dir(page), m[1]))
			assert.NoError(t, err, "link in %s", page)
		}
	}
}

// Each row of the table of statuses has commands that show it, and so have the other exit codes of that page.
func TestManualExitCodes(t *testing.T) {
	testsize.Slow(t)
	const (
		topic  = " topic.produce=40MB/s partitions=3 replication.factor=3 retention.ms=1d brokers=3"
		change = "compare head --before base brokers=3 "
	)
	commands := map[string][]string{
		"Everything fits":      {"cluster disk=8TB" + topic, "size" + topic, "simulate" + topic},
		"too little room":      {"size disk=4TB" + topic, "check --service amazon-msk disk=4TB" + topic},
		"Partsize cannot tell": {change + "disk=3TB"},
		"A disk fills up": {
			"compare disk=2TB" + topic + " --with retention.ms=2d --for brokers", "size disk=2TB" + topic, "cluster disk=2TB" + topic, "check disk=2TB" + topic,
			"simulate disk=2TB" + topic, "compare disk=2TB" + topic + " --with segment.ms=1h", "scan snapshot.json", "scan stopped.json", "cluster stopped.json",
			"check --service oci-streaming retention.ms=30d", "check topics.txt __remote_log_metadata:retention.ms=7d",
			change + "disk=1TB clicks:topic.produce=1MB/s", change + "--max-increase 1GB",
		},
	}
	text, _, _ := strings.Cut(readPage(t, repository+"/docs/methods.md"), "**Exit code 2**")
	assert.Equal(t, len(commands)+1, strings.Count(text, "\n| "), "rows with the header")
	dir := exampleFiles(t)
	statusIn := func(out string) string {
		var got struct{ Brief answer.Brief }
		require.NoError(t, json.Unmarshal([]byte(out), &got))
		return string(got.Brief.Status)
	}
	for result, lines := range commands {
		row := regexp.MustCompile(regexp.QuoteMeta(result) + `.*\|(.*)\| (\d) \|(.*)\|`).FindStringSubmatch(text)
		require.NotNil(t, row, result)
		status, exit, strict := strings.TrimSpace(row[1]), row[2], strings.TrimSpace(row[3])
		for _, line := range lines {
			line += " --json"
			out, _, code := runScript(t, dir, "partsize "+line)
			assert.Equal(t, exit, strconv.Itoa(code), line)
			assert.Equal(t, status, "`"+statusIn(out)+"`", line)
			if strict != exit {
				_, _, code = runScript(t, dir, "partsize "+line+" --strict")
				assert.Equal(t, strict, strconv.Itoa(code), line)
			}
		}
	}
	for _, line := range []string{change + "disk=3TB clicks:topic.produce=1MB/s", change + "disk=300GiB"} {
		out, _, code := runScript(t, dir, "partsize "+line+" --json")
		assert.Equal(t, exitFinding, code, line)
		assert.Contains(t, []string{"tight", "unknown"}, statusIn(out), line)
	}
	for line, exit := range map[string]int{"export topics.txt --topic orders partitions=1": exitFinding, "simulate retention.ms=soon": exitBad} {
		_, _, code := runScript(t, dir, "partsize "+line)
		assert.Equal(t, exit, code, line)
	}
}

// runCommand runs a command in this process, and returns its standard output and exit code.
func runCommand(t *testing.T, args []string) (string, int) {
	t.Helper()
	path := filepath.Join(t.TempDir(), "out")
	out, err := os.Create(path)
	require.NoError(t, err)
	defer out.Close()
	code := (&terminal{in: strings.NewReader(""), out: out, err: loggedMessages(t)}).run(args)
	text, err := os.ReadFile(path)
	require.NoError(t, err)
	return string(text), code
}
