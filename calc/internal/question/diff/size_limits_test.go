package diff_test

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"

	pr "github.com/partsize/partsize/calc/internal/load/pullrequest/changetest"
)

func TestGuardsAHarmlessSizeLimitIsNoLoss(t *testing.T) {
	t.Parallel()
	for settings, want := range map[string]string{
		"topic.produce=40GB/d": "the size limit deletes nothing",
		"topic.produce=90GB/d": "deletes records",
		"topic.size=600GB":     "deletes nothing if no topic is still filling up",
		"topic.size=1.5TB":     "deletes records",
		"":                     "deletes records",
	} {
		r, b := compare(t, pr.YAML(topic("retention.ms: 432000000", "retention.bytes: «-1|400000000000»")).With(settings), nil)
		assert.Contains(t, b.Headline, want, settings)
		assert.Equal(t, want == "deletes records", strings.Contains(string(r.Markdown(b)), "deletes records"), settings)
	}
}
