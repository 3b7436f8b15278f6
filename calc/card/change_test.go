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
		"topic.produce=2MB/s&retention.ms=12d": "Today 66 %. Full after 8 d. Would settle at 53 %.",
		"topic.produce=2MB/s&retention.ms=8d":  "Today 66 %. Peak 87 % after 5 d. Settles at 35 % after 8 d.",
		"throughput.factor=1.2x":               "Today 66 %. Settles at 79 % after 3 d.",
		"view=sizing&retention.ms=6d":          "Today 1.31 TB. Settles at 80 % after 3 d.",
		"service=amazon-msk&view=service":      "Today 66 %. Stays at 66 %.",
	} {
		c := mustDraw(t, "", changeLink(changed))
		require.Len(t, c.Charts, 1, changed)
		assert.True(t, strings.HasSuffix(spaced(c.Charts[0].Summary), marks), "%s: %s", changed, c.Charts[0].Summary)
		assert.NotContains(t, c.Alt(), "log.dirs", "only the link's own changes are named")
		assert.Equal(t, c.Charts, mustDraw(t, "", c.Fragment).Charts, "the card's own link has today too")
	}

	_, err := draw(card.Log, changeLink("retention.ms=6d"))
	assert.ErrorContains(t, err, "today's cluster")
}
