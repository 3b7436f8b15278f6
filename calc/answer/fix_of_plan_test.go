package answer_test

import (
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/calc/answer"
)

// The disk is at 83 % today. A cut frees space at the first retention check, and a change is judged from then on.
func TestAFixOfAScannedPlanPromisesThePeakOfItsChange(t *testing.T) {
	t.Parallel()
	data, err := os.ReadFile("../internal/load/observe/testdata/collected/first-running.txt")
	require.NoError(t, err)
	var cuts int
	for _, limit := range []string{"84%", "86%", "90%"} {
		plan, err := load("", string(data)).NewDocument()
		require.NoError(t, err)
		plan.Cluster = plan.Cluster.With("max.disk.usage", limit)
		for _, fix := range ask(t, answer.LoadDocument(plan, answer.Input{}), answer.Cluster{}).Brief().Fixes {
			retention, isCut := strings.CutPrefix(fix.Settings[0], "orders:retention.ms=")
			if !isCut {
				continue
			}
			cuts++
			orders := slices.IndexFunc(plan.Topics, func(r answer.DocumentRow) bool { return r.Name == "orders" })
			plan.Topics[orders].Settings = plan.Topics[orders].Settings.With("retention.ms", retention)
			after := ask(t, answer.LoadDocument(plan, answer.Input{}), answer.Cluster{}).Fullest
			assert.Equal(t, regexp.MustCompile(`\d+.%`).FindString(fix.Effect), answer.Percent(after.Peak, after.Size), "%s: %s", limit, fix.Settings)
		}
	}
	assert.Equal(t, 3, cuts)
}
