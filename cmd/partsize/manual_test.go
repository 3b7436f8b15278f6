package main

import (
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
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

// consoleBlock is an example in the manual: a shell command after "$ ", followed by its output.
var consoleBlock = regexp.MustCompile("(?s)```console\n\\$ (partsize [^\n]*)\n(.*?)```")

func TestManualExamples(t *testing.T) {
	examples := 0
	for _, page := range manualPages(t) {
		text, err := os.ReadFile(page)
		require.NoError(t, err)
		requireCurrent(t, page, consoleBlock.ReplaceAllStringFunc(string(text), func(block string) string {
			examples++
			line := consoleBlock.FindStringSubmatch(block)[1]
			return "```console\n$ " + line + "\n" + runExample(t, line) + "```"
		}))
	}
	assert.Positive(t, examples)
}

// The commands in the README's table of questions run as they are written.
func TestREADMEQuestions(t *testing.T) {
	text, err := os.ReadFile(repository + "/README.md")
	require.NoError(t, err)
	rows := regexp.MustCompile("(?m)^\\|[^|]*\\? \\| `(partsize [^`]*)`").FindAllStringSubmatch(string(text), -1)
	assert.GreaterOrEqual(t, len(rows), 8)
	for _, row := range rows {
		assert.NotEmpty(t, runExample(t, row[1]))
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
	link := regexp.MustCompile(`\]\(([^):#]+)(#[^)]*)?\)`)
	code := regexp.MustCompile("(?s)````.*?````|```.*?```|`[^`\n]*`")
	decisions, err := filepath.Glob(repository + "/docs/dev/decisions/*.md")
	require.NoError(t, err)
	for _, page := range append(manualPages(t), decisions...) {
		text, err := os.ReadFile(page)
		require.NoError(t, err)
		for _, m := range link.FindAllStringSubmatch(code.ReplaceAllString(string(text), ""), -1) {
			_, err := os.Stat(filepath.Join(filepath.Dir(page), m[1]))
			assert.NoError(t, err, "link in %s", page)
		}
	}
}

func TestCLIReference(t *testing.T) {
	overview, _ := runCommand(t, []string{"help"})
	var b strings.Builder
	fmt.Fprintf(&b, "# CLI reference\n\nGenerated from `partsize help` by `make update`.\n\n```text\n%s```\n", overview)
	b.WriteString("\nAll commands except `render` and `docs` accept `--json` for `--format json`. A flag without a description is described above.\n")
	b.WriteString(strings.ReplaceAll(screenIntro, "'", "`"))
	described := map[string]bool{}
	for _, c := range commands() {
		usage, rest, _ := strings.Cut(c.help, "\n\n")
		fmt.Fprintf(&b, "\n## %s\n\n```text\n%s\n\n", c.name, usage)
		for _, entry := range flagEntry.FindAllString(rest, -1) {
			words := strings.Fields(strings.ToLower(entry))
			text := strings.Join(words, " ")
			switch {
			case words[0] == "--json":
			case described[text]:
				fmt.Fprintf(&b, "  %s\n", words[0])
			default:
				b.WriteString(entry)
			}
			described[text] = true
		}
		b.WriteString("```\n")
		if page := commandPages[c.name]; page != "" {
			fmt.Fprintf(&b, "\nSee %s.\n", page)
		}
	}
	requireCurrent(t, repository+"/docs/cli.md", b.String())
}

// screenIntro has ' in place of backquotes.
const screenIntro = `
## The first screen

'size', 'simulate', 'cluster', 'scan', 'compare' and 'check' answer in at most 24 lines of 80 columns: the verdict, the question in words,
bars, the cause and main findings (!), and fixes that have been simulated. '--details' adds everything else. In a bar, █ is measured, ▒ is
simulated, · is free and ▶ is beyond the disk. A terminal shows colour unless 'NO_COLOR' is set.

Every question accepts every [setting](settings.md). It applies the setting, or lists it as 'Unused'. 'max.disk.usage' (80 %) is the one
limit of a disk, also for fixes. With 'survive', the lost broker or rack is the case that is judged.

| [Status](json/brief.md) | When |
|---|---|
| 'fails' | A disk fills up within the horizon, a service rejects the input, a broker is down, data is at risk, or nothing fits. |
| 'unknown' | Nothing is known to fail, but missing input could make it fail. The headline says what is missing. |
| 'tight' | A disk peaks above 'max.disk.usage', or a service advises against the input. |
| 'ok' | Otherwise. |

## Exit codes

Invalid input exits with 2. With '--strict', every question exits with 1 unless its status is 'ok'. Otherwise:

| Command | Exits with 1 if |
|---|---|
| 'simulate', 'compare --with' | Never. |
| 'size' | Nothing fits. |
| 'cluster' | A log directory fills up. |
| 'scan' | Something has failed, a log directory may fill up, or data is at risk. |
| 'compare --before' | The change raises a disk above 'max.disk.usage', or exceeds '--max-increase'. |
| 'check' | A limit of the service is exceeded, the metadata retention is unsafe, or a disk fills up. |
`

// The reference has the usage and flags of each command. The rest of its help repeats the command's page.
var (
	flagEntry    = regexp.MustCompile(`(?m)^  --.*\n(?: {10,}.*\n)*`)
	commandPages = map[string]string{
		"size": "[sizing](sizing.md)", "scan": "[scanning](scan.md)", "simulate": "the [guide](guide.md) and the [settings](settings.md)",
		"compare": "[pull requests](pull-requests.md)", "cluster": "[clusters](cluster.md)", "export": "[export](export.md)",
		"check": "the [metadata check](metadata-check.md) and [service checks](json/check-service.md)",
		"read":  "[input formats](input-formats.md)", "render": "[embedding](embedding.md)", "docs": "[embedding](embedding.md)",
	}
)

const settingsIntro = `# Settings reference

Generated from the table of settings by ` + "`make update`" + `. The same keys work in the CLI, on the page and in links.

| Type | Examples | Notes |
|---|---|---|
| size | 1GiB, 500MB, 1048576 | KiB to EiB are binary, kB to EB are decimal. A plain number is bytes. |
| duration | 7d, 1d12h, 604800000 | The units are ms, s, min, h, d, w and y (365 days). A plain number is milliseconds. |
| rate | 5MiB/s, 70GB/d, 100Mbit/s, 1200/s | A number without a size unit is records. |

A topic setting takes precedence over its broker keys. Among the broker keys, the first one listed takes precedence.
`

func TestSettingsReference(t *testing.T) {
	infos, err := lookUpSettings(nil)
	require.NoError(t, err)
	var b strings.Builder
	b.WriteString(settingsIntro)
	first := map[string]int{} // a group has one section, although its rows are not all adjacent
	for i, s := range slices.Backward(infos) {
		first[s.Group] = i
	}
	slices.SortStableFunc(infos, func(a, b settingInfo) int { return first[a.Group] - first[b.Group] })
	for i, s := range infos {
		if i == 0 || s.Group != infos[i-1].Group {
			fmt.Fprintf(&b, "\n## %s\n\n| Key | Default | Description |\n|---|---|---|\n", s.Group)
		}
		if i > 0 && s.NotSimulated != "" && s.NotSimulated == infos[i-1].NotSimulated && s.Group != "No effect on size" {
			s.NotSimulated = "see above"
		} else if s.Group == "No effect on size" && s.NotSimulated == "it has no effect on disk usage" {
			s.NotSimulated = "" // the heading says so
		}
		value, description := "not set", s.Description
		if s.Default != "" {
			value = strings.Join(append([]string{"`" + s.Default + "`"}, s.olderDefaults...), "; ")
		}
		for _, note := range [][2]string{
			{"Broker keys:", strings.Join(s.BrokerKeys, ", ")}, {"Since Kafka", s.Since}, {"Removed in Kafka", s.Until}, {"Not simulated:", s.NotSimulated},
		} {
			if note[1] != "" {
				description += " " + note[0] + " " + note[1] + "."
			}
		}
		fmt.Fprintf(&b, "| `%s` | %s | %s |\n", s.Key, value, strings.ReplaceAll(description, "__", `\_\_`))
	}
	requireCurrent(t, repository+"/docs/settings.md", b.String())
}

// runCommand runs a command in this process, and returns its standard output and exit code.
func runCommand(t *testing.T, args []string) (string, int) {
	t.Helper()
	path := filepath.Join(t.TempDir(), "out")
	out, err := os.Create(path)
	require.NoError(t, err)
	defer out.Close()
	code := (&terminal{in: strings.NewReader(""), out: out, err: os.Stderr}).run(args)
	text, err := os.ReadFile(path)
	require.NoError(t, err)
	return string(text), code
}
