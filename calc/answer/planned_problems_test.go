package answer_test

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/calc/answer"
)

func TestProblemOfABaselineNamesItsSide(t *testing.T) {
	t.Parallel()
	problem := func(d answer.Document) string {
		s := answer.LoadDocument(d, answer.Input{})
		_, err := answer.Ask(t.Context(), s, s.Question())
		require.Error(t, err)
		return err.Error()
	}
	wrongChange, wrongToday := changeOfOrders("", "topic.produce=fast"), changeOfOrders("", "")
	wrongToday.Baseline.Topics = wrongChange.Topics
	assert.Contains(t, problem(wrongToday), "in the baseline")
	assert.NotContains(t, problem(wrongChange), "baseline")
}
