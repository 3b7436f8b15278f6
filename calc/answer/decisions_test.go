package answer_test

import (
	"bytes"
	"encoding/json"
	"flag"
	"fmt"
	"os"
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/calc/answer"
	"github.com/partsize/partsize/calc/core"
)

const decisionsFile = "testdata/decisions.txt"

var updateDecisions = flag.Bool("update", false, "rewrite "+decisionsFile+"; commit only the changes that you can explain")

// TestDecisions asks every planning question of each scenario in the table, and compares what was decided, but no prose.
func TestDecisions(t *testing.T) {
	t.Parallel()
	table, err := os.ReadFile(decisionsFile)
	require.NoError(t, err)
	blocks := strings.Split(strings.TrimSpace(string(table)), "\n\n")
	t.Run("scenario", func(t *testing.T) {
		for i, block := range blocks {
			if strings.HasPrefix(block, "#") {
				continue
			}
			input, _, _ := strings.Cut(block, "\n")
			t.Run(input, func(t *testing.T) {
				t.Parallel()
				blocks[i] = input + "\n" + strings.Join(decideAll(t, input), "\n")
				if !*updateDecisions {
					assert.Equal(t, block, blocks[i])
				}
			})
		}
	})
	if *updateDecisions {
		require.NoError(t, os.WriteFile(decisionsFile, []byte(strings.Join(blocks, "\n\n")+"\n"), 0o644))
	}
}

// decideAll returns a line for each question. Input with --with is only compared.
func decideAll(t *testing.T, input string) []string {
	before, change, isChange := strings.Cut(input, " --with ")
	s := answer.Load(answer.Input{Settings: decisionSettings(before)})
	if isChange {
		return []string{decision(t, "compare", s, answer.Compare{With: s.With(nil, decisionSettings(change)...)})}
	}
	return []string{
		decision(t, "simulate", s, answer.Partition{}),
		decision(t, "cluster", s, answer.Cluster{Seeds: 2}),
		decision(t, "size", s, answer.Size{Seeds: 2, FirstScreen: true}),
		decision(t, "check", s, answer.Service{ID: "amazon-msk", FirstScreen: true}),
	}
}

func decisionSettings(words string) (settings []core.Pair) {
	for word := range strings.FieldsSeq(words) {
		key, value, _ := strings.Cut(word, "=")
		settings = append(settings, core.Pair{Key: key, Value: value})
	}
	return settings
}

var decisionFigure = regexp.MustCompile(`\d+([.,]\d+)*`)

func decision(t *testing.T, name string, s *answer.Scenario, q answer.Question) string {
	line := fmt.Sprintf("  %-8s ", name)
	a, err := answer.Ask(t.Context(), s, q)
	if err != nil {
		require.ErrorAs(t, err, new(*answer.Invalid))
		return line + "invalid"
	}
	b := a.Brief()
	line += fmt.Sprintf("%s, exit status %d, %d bars, %d findings", b.Status, a.Status, len(b.Bars), len(b.Findings))
	add := func(label string, items []string) {
		if len(items) > 0 {
			line += "; " + label + " " + strings.Join(items, " ")
		}
	}
	add("headline", decisionFigure.FindAllString(b.Headline, -1))
	add("cause", decisionFigure.FindAllString(b.Cause, -1))
	add("IDs", decisionIDs(t, a))
	for _, fix := range b.Fixes {
		if fix.DeletesRecords {
			add("deleting fix", fix.Settings)
		} else {
			add("fix", fix.Settings)
		}
	}
	for _, gap := range b.Gaps {
		if gap.Decides {
			add("needs", strings.Fields(gap.Setting))
		}
	}
	add("unused", b.Unused)
	return line
}

func decisionIDs(t *testing.T, a *answer.Answer) (ids []string) {
	var out bytes.Buffer
	require.NoError(t, a.Write(&out, answer.JSON))
	var document struct{ Findings []struct{ ID string } }
	require.NoError(t, json.Unmarshal(out.Bytes(), &document))
	for _, finding := range document.Findings {
		if finding.ID != "" {
			ids = append(ids, finding.ID)
		}
	}
	return ids
}
