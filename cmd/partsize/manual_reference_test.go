package main

import (
	"fmt"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

// The tests in this file generate docs/cli.md and docs/settings.md.

var (
	flagEntry = regexp.MustCompile(`(?m)^  (--[a-z-]+).*\n(?: {10,}.*\n)*`)
	// sharedFlags mean the same in all commands. The reference describes them once, in the words of simulate.
	sharedFlags  = []string{"--details", "--strict", "--topic", "--series", "--series-scope", "--horizon", "--config", "--service"}
	commandPages = map[string]string{
		"size": "[Plan a cluster](sizing.md)", "scan": "[Look at a running cluster](scan.md)", "simulate": "the [guide](guide.md)",
		"compare": "[Change a running cluster](changes.md) and [Check a pull request](pull-requests.md)", "cluster": "[Cluster descriptions](input-formats.md#cluster-descriptions)", "export": "[Export a change](export.md)",
		"check": "[Managed services](sizing.md#managed-services) and [Tiered storage](metadata-check.md)",
		"read":  "[Input formats](input-formats.md)", "render": "[Embed](embedding.md)", "docs": "[Embed](embedding.md)",
	}
)

const cliIntro = `# CLI reference

Generated from ` + "`partsize help`" + `, which also has examples. Every question accepts every [setting](settings.md), and applies it or lists it as
unused. A FILE has one of the [input formats](input-formats.md), and - is standard input. See also the [exit codes](methods.md#statuses-and-exit-codes).
`

// The reference has the usage and the flags of each command. The rest of its help repeats the command's page.
func TestCLIReference(t *testing.T) {
	var b strings.Builder
	fmt.Fprintf(&b, "%s\n```text\n%s\n```\n", cliIntro, about[strings.Index(about, "PLAN"):strings.Index(about, "\n\nEXAMPLES")])
	b.WriteString("\n## Shared flags\n\nAll commands except `render` and `docs` accept `--json` for `--format json`.\n\n```text\n")
	for _, entry := range flagEntry.FindAllStringSubmatch(simulateHelp, -1) {
		if slices.Contains(sharedFlags, entry[1]) {
			b.WriteString(entry[0])
		}
	}
	b.WriteString("```\n")
	for _, c := range commands() {
		describeCommand(&b, c)
	}
	requireCurrent(t, repository+"/docs/cli.md", b.String())
}

func describeCommand(b *strings.Builder, c command) {
	usage, rest, _ := strings.Cut(c.help, "\n\n")
	var own string
	var shared []string
	for _, entry := range flagEntry.FindAllStringSubmatch(rest, -1) {
		switch {
		case entry[1] == "--service" && !strings.Contains(strings.ToLower(simulateHelp), strings.ToLower(entry[0])): // it has another meaning here
			own += entry[0]
		case slices.Contains(sharedFlags, entry[1]):
			shared = append(shared, entry[1])
		case entry[1] != "--json" && !strings.Contains(entry[0], "(default text)"):
			own += entry[0]
		}
	}
	if shared != nil {
		own += "  " + strings.Join(shared, ", ") + "\n"
	}
	fmt.Fprintf(b, "\n## %s\n\n```text\n%s\n```\n", c.name, strings.TrimSpace(usage+"\n\n"+own))
	if page := commandPages[c.name]; page != "" {
		fmt.Fprintf(b, "\nSee %s.\n", page)
	}
}

const settingsIntro = `# Settings reference

Generated from the table of settings by ` + "`make update`" + `. The same keys work in the CLI, on the page and in links.

The column "Defined by" says whether a key is a config of Kafka, or Partsize's own key for your traffic, your cluster or the simulation.
[Input formats](input-formats.md#figures-and-names) shows how to write values, and the usual names that work in place of keys.

A topic setting takes precedence over its broker keys. Among the broker keys, the first one listed takes precedence.
`

func TestSettingsReference(t *testing.T) {
	infos, err := lookUpSettings(nil)
	require.NoError(t, err)
	var b strings.Builder
	b.WriteString(settingsIntro)
	var withoutEffect []string
	infos = slices.DeleteFunc(infos, func(s settingInfo) bool {
		omit := s.NotSimulated == "it has no effect on disk usage"
		if omit {
			withoutEffect = append(withoutEffect, s.Key)
		}
		return omit
	})
	fmt.Fprintf(&b, "\nThese keys have no effect on disk usage, so only `partsize settings KEY` describes them: `%s`.\n", strings.Join(withoutEffect, "`, `"))
	first := map[string]int{} // a group has one section, although its rows are not all adjacent
	for i, s := range slices.Backward(infos) {
		first[s.Group] = i
	}
	slices.SortStableFunc(infos, func(a, b settingInfo) int { return first[a.Group] - first[b.Group] })
	for i, s := range infos {
		if i == 0 || s.Group != infos[i-1].Group {
			fmt.Fprintf(&b, "\n## %s\n\n| Key | Defined by | Default | Description |\n|---|---|---|---|\n", s.Group)
		}
		if i > 0 && s.NotSimulated != "" && s.NotSimulated == infos[i-1].NotSimulated {
			s.NotSimulated = "see above"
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
		switch s.Key { // the table's default applies only in special cases
		case "produce", "brokers":
			value = "not set"
		}
		owner := "Kafka"
		if s.Own {
			owner = "Partsize"
		}
		fmt.Fprintf(&b, "| `%s` | %s | %s | %s |\n", s.Key, owner, value, strings.ReplaceAll(description, "__", `\_\_`))
	}
	requireCurrent(t, repository+"/docs/settings.md", b.String())
}
