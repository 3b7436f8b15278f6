package card_test

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/calc/card"
	"github.com/partsize/partsize/calc/link"
)

// changeLink returns a link from 10 MB/s for 3 days to other settings.
func changeLink(changed string) string {
	const cluster = "v=1&view=cluster&c-source=scenario&partitions=24&replication.factor=3&brokers=6&disk=2TB&topic.produce=10MB/s&retention.ms=3d"
	return link.Encode(link.Override(link.Decode(cluster), link.Decode(changed)).With("baseline.plan", cluster))
}

func TestCardOfAChangeDrawsItsCurve(t *testing.T) {
	t.Parallel()
	for changed, marks := range map[string]string{
		"topic.produce=2MB/s&retention.ms=12d":   "Today 66 %. Above 80 % after 3 d 9 h. Full after 8 d. Peak 104 %. With the change, it would end at 53 %.",
		"topic.produce=2MB/s&retention.ms=8d":    "Today 66 %. Above 80 % after 3 d 9 h. Peak 87 %. With the change, it settles at 35 %.",
		"throughput.factor=3x&throughput.for=4d": "Today 66 %. The load needs 196 %. Afterwards 66 %, after 7 d.",
		"throughput.factor=1.2x":                 "Today 66 %. With the change, it settles at 79 %.",
		"view=sizing&retention.ms=6d":            "Today 66 %. With the change, it settles at 80 %.",
		"service=amazon-msk&view=service":        "Today 66 %. With the change, it stays at 66 %.",
	} {
		c := mustDraw(t, "", changeLink(changed))
		require.NotNil(t, c.Drawing, changed)
		assert.True(t, strings.HasSuffix(spaced(c.Summary.String()), marks), "%s: %s", changed, c.Summary)
		assert.NotContains(t, c.Alt(), "log.dirs", "only the link's own changes are named")
		assert.Equal(t, c.SVG("light"), mustDraw(t, "", c.Fragment).SVG("light"), "the card's own link has today too")
	}

	_, err := draw(card.Log, changeLink("retention.ms=6d"))
	assert.ErrorContains(t, err, "today's cluster")
}
