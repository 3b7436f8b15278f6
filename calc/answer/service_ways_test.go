package answer_test

import (
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/calc/answer"
	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/inventory"
	"github.com/partsize/partsize/calc/link"
	"github.com/partsize/partsize/calc/provider"
)

// A limit has the same verdict whether a flag, a file or a link names its service. The cases are the examples of each rule.
func TestLimitsHoldHoweverTheServiceIsNamed(t *testing.T) {
	t.Parallel()
	for _, service := range provider.Services() {
		t.Run(service.ID, func(t *testing.T) {
			t.Parallel()
			for _, rule := range service.Rules {
				rejects := rule.Effect == provider.Refused || rule.Effect == provider.Unconfirmed
				needsMore := strings.Contains(rule.Break, "was:") || strings.Contains(rule.Break, "topic.count") || strings.Contains(rule.Break, "racks=")
				if !rejects || needsMore || rule.Plans != nil && !slices.Contains(rule.Plans, service.Plans[0].ID) {
					continue
				}
				checkEveryWay(t, service.ID, rule.Pass, false)
				checkEveryWay(t, service.ID, rule.Break, true)
			}
		})
	}
}

func checkEveryWay(t *testing.T, service, example string, breaks bool) {
	words := strings.Fields(example)
	if !strings.Contains(example, "produce=") && !strings.Contains(example, "retention.bytes=") { // a size limit counts as reached without one
		words = append(words, "produce=1kB/s")
	}
	var settings []core.Pair
	for _, word := range words {
		key, value, _ := strings.Cut(word, "=")
		settings = append(settings, core.Pair{Key: key, Value: value})
	}
	state, _ := link.Parse("v=1&service=" + service + "&" + strings.Join(words, "&"))
	byFlag := answer.Load(answer.Input{Settings: settings, Service: service})
	byFile := answer.Load(answer.Input{Settings: settings, Inventory: &inventory.Inventory{Service: service}})
	byLink := answer.LoadLink(state.Pairs(), state.Options, nil)
	status := func(s *answer.Scenario, q answer.Question) string {
		a, err := answer.Ask(t.Context(), s, q)
		if err != nil {
			require.ErrorAs(t, err, new(*answer.Invalid), example)
			return "invalid"
		}
		return a.Brief().Status
	}
	for _, q := range []answer.Question{answer.Partition{}, answer.Cluster{}, answer.Size{FirstScreen: true}} {
		want, ofFile := status(byFlag, q), status(byFile, q)
		if _, solves := q.(answer.Size); solves { // it may solve for the value that breaks the limit
			assert.False(t, breaks && ofFile == answer.StatusOK && want != answer.StatusOK && want != "invalid", "size from a file: %s", example)
			continue
		}
		assert.Equal(t, want, ofFile, "%T from a file: %s", q, example)
		if breaks {
			assert.NotEqual(t, answer.StatusOK, want, "%T: %s", q, example)
		}
	}
	assert.Equal(t, status(byFlag, answer.Partition{}), status(byLink, answer.Partition{}), "from a link: %s", example)
}
