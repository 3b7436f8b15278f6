package main

import (
	"io"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/calc/placement/trace"
)

// Each seed draws scenarios that can be read and played, the same every time.
func TestPlacementScenarios(t *testing.T) {
	steps, moves := 0, 0
	for seed := range uint64(40) {
		for _, text := range []string{dirsScenario("d", "/data", seed), brokersScenario("b", seed), creationScenario("c", seed)} {
			s, err := trace.Decode([]byte(text))
			require.NoError(t, err, text)
			_, err = trace.Replay(s)
			require.NoError(t, err, text)
			steps += len(s.Rows)
			for _, r := range s.Rows {
				if r.Step.Kind == "finish_move" {
					moves++
				}
			}
		}
		assert.Equal(t, dirsScenario("d", "/data", seed), dirsScenario("d", "/data", seed))
		assert.Equal(t, brokersScenario("b", seed), brokersScenario("b", seed))
	}
	assert.NotEqual(t, dirsScenario("d", "/data", 1), dirsScenario("d", "/data", 2))
	assert.Greater(t, steps, 1000)
	assert.Greater(t, moves, 50, "moves that end are drawn")
}

func TestOrderOfCreationIsComparedOnlyWithItsJava(t *testing.T) {
	const recorded = "../../calc/placement/testdata/golden/4.3.1/creation/creation.json"
	data, err := os.ReadFile(recorded)
	require.NoError(t, err)
	firstTwoLeaders := regexp.MustCompile(`"leaders":\[("[^"]+"),("[^"]+")`)
	require.Regexp(t, firstTwoLeaders, string(data))
	const same, swapped, oneMissing = `"leaders":[$1,$2`, `"leaders":[$2,$1`, `"leaders":[$1`
	for _, each := range []struct {
		java, leaders string
		agrees        bool
	}{{"17", same, true}, {"17", swapped, false}, {"25", swapped, true}, {"25", oneMissing, false}} {
		c := placementRun{kafka: "4.3.1", keep: t.TempDir(), directory: t.TempDir(), stdout: io.Discard}
		copied := strings.Replace(string(data), `"java_version":"17"`, `"java_version":"`+each.java+`"`, 1)
		copied = firstTwoLeaders.ReplaceAllString(copied, each.leaders)
		require.NoError(t, os.Mkdir(filepath.Join(c.directory, "traces"), 0o755))
		require.NoError(t, os.WriteFile(filepath.Join(c.directory, "traces", "creation.json"), []byte(copied), 0o644))
		require.NoError(t, c.compare(recorded, ""))
		assert.Equal(t, 1, c.agree+c.differ, each)
		assert.Equal(t, each.agrees, c.agree == 1, each)
	}
}
