package link_test

import (
	"fmt"
	"os"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/link"
	"github.com/partsize/partsize/calc/provider"
)

// defaults returns one line for each value that a link leaves out.
func defaults() (lines []string) {
	for _, s := range core.Settings() {
		lines = append(lines, fmt.Sprintf("setting %s=%s", s.Key, s.Default))
		for _, older := range s.Older {
			lines = append(lines, fmt.Sprintf("setting before %s %s=%s", older.Before, s.Key, older.Default))
		}
	}
	for _, o := range provider.Options() {
		lines = append(lines, fmt.Sprintf("option %s=%s", o.Key, o.Default))
	}
	fromScenario := link.Pairs{}.With(link.ClusterSource, link.FromScenario)
	for _, key := range link.ClusterKeys {
		lines = append(lines, fmt.Sprintf("example %s=%s", key, link.ClusterOption(nil, key)))
		lines = append(lines, fmt.Sprintf("scenario %s=%s", key, link.ClusterOption(fromScenario, key)))
	}
	return lines
}

// A default is part of a stored link's meaning, so none may change under v=1. The file only gains lines. The values that
// a question assumes, such as the number of brokers, are pinned by the links in cmd/compat.
func TestDefaultsOfVersion1(t *testing.T) {
	pinned, err := os.ReadFile("testdata/v1-defaults.txt")
	require.NoError(t, err)
	assert.ElementsMatch(t, strings.Split(strings.TrimSpace(string(pinned)), "\n"), defaults())
}
