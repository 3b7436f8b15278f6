package diff_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"

	pr "github.com/partsize/partsize/calc/internal/load/pullrequest/changetest"
)

func TestGuardsASizeLimitHasAThresholdOnlyAboveThePartitions(t *testing.T) {
	t.Parallel()
	for settings, grounds := range map[string]string{
		"topic.produce=40GB/d": "all of the topic's writes has 200",
		"topic.produce=90GB/d": "",
		"topic.size=600GB":     "may still be filling up",
		"topic.size=1.5TB":     "",
		"":                     "",
	} {
		r, b := compare(t, pr.YAML(topic("retention.ms: 432000000", "retention.bytes: «-1|400000000000»")).With(settings), nil)
		for _, text := range []string{fmt.Sprint(b.Headline, b.Cause, b.Findings), string(r.Markdown(b))} {
			assert.Equal(t, grounds != "", strings.Contains(text, "deletes records if a partition exceeds"), text)
			assert.Equal(t, grounds == "", strings.Contains(text, "deletes records of"), text)
			assert.Contains(t, text, grounds)
		}
	}
}

func TestGuardsASizeLimitBesideForeignTieringIsALoss(t *testing.T) {
	t.Parallel()
	for _, tiering := range []string{"true", "«true|false»", "«false|true»"} {
		files := pr.YAML(topic("retention.ms: 432000000", "confluent.tier.enable: "+tiering, "retention.bytes: «-1|400000000000»"))
		_, b := compare(t, files.With("topic.size=600GB"), nil)
		assert.Contains(t, b.Headline, "deletes records of", tiering)
	}
}
