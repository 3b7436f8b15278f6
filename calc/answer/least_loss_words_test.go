package answer_test

import (
	"fmt"
	"math/rand/v2"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/calc/answer"
	"github.com/partsize/partsize/calc/internal/base/testsize"
	"github.com/partsize/partsize/calc/link"
	"github.com/partsize/partsize/calc/units"
)

// cappedTopics has a busy topic with a low limit of its own. Each of three brokers holds 1.35 TB.
const cappedTopics = `Topic,Partitions,Replicas,Throughput (MB/s),Retention (days),retention.bytes
orders,6,3,2,7,
quiet,48,3,0.05,7,
capped,12,3,3,7,5GB
`

func firstScreenOf(t *testing.T, a *answer.Answer) string {
	t.Helper()
	var screen strings.Builder
	require.NoError(t, answer.Terminal{}.Write(&screen, a))
	return plainSpaces(screen.String())
}

func TestGuardsNoTopicLosesRecordsSoThatAnotherGetsAHigherLimit(t *testing.T) {
	t.Parallel()
	rng := rand.New(rand.NewPCG(1, 8))
	for range testsize.Pick(1, 3) {
		for disk, fitsToday := range map[int]bool{1800 + rng.IntN(1500): true, 1000 + rng.IntN(500): false} {
			today := loadAny(fmt.Sprintf("brokers=3 disk=%dGB", disk), cappedTopics)
			for _, q := range []answer.Size{forSizeLimit, {For: "retention.bytes", Baseline: today}} {
				a := ask(t, today, q)
				b := a.Brief()
				var fields struct {
					AtTraffic *units.Bytes `json:"retention_bytes_at_known_traffic"`
				}
				jsonOf(t, a, &fields)
				assert.Equal(t, guaranteedLimit(a), limitIn(t, b.Reading), disk)
				assert.True(t, comparesOK(t, today, link.PairsOf(a.Plan().Solved)...), disk)
				if fitsToday {
					assert.Contains(t, b.Headline, "the disks need no new size limit", disk)
					assert.Empty(t, b.Shortened, disk)
					assert.Equal(t, edits("orders:retention.bytes=-1 quiet:retention.bytes=-1 capped:retention.bytes=5GB"), a.Plan().Solved)
					assert.Nil(t, fields.AtTraffic, "-1 on all topics would fill the disks")
					continue
				}
				assert.Contains(t, b.Headline, "deletes records", disk)
				assert.Contains(t, b.Reading, "raises today's size limit of topic capped", disk)
				assert.Contains(t, firstScreenOf(t, a), "--topic NAME", disk)
			}
		}
	}
}

func TestASolvedLimitKeepsTheTimeOfItsOwnTopic(t *testing.T) {
	t.Parallel()
	today := loadAny("brokers=3 disk=1TB", cappedTopics)
	assert.Regexp(t, "for topic orders, which keeps 3 days 18 hours of data$", ask(t, today, answer.Size{For: "retention.bytes", Topic: "orders"}).Brief().Headline)

	// Whoever asks for that topic wants to know how far its limit can rise.
	today = loadAny("brokers=3 disk=2TB", cappedTopics)
	assert.Greater(t, limitIn(t, ask(t, today, answer.Size{For: "retention.bytes", Topic: "capped"}).Brief().Headline), units.Bytes(5e9))
}

func TestGuardsALimitForTieredAndOtherTopicsNamesBothKeys(t *testing.T) {
	t.Parallel()
	const bothKeys = `\bretention\.bytes=\d.*local\.retention\.bytes on tiered topics`
	for _, others := range []string{"quiet:throughput=200kB/s", "quiet:topic.size=140GB", "quiet:throughput=200kB/s keys:cleanup.policy=compact keys:throughput=0"} {
		topics := threeDisks + "busy:throughput=2MB/s busy:partitions=6 quiet:partitions=48 " + others
		assert.Regexp(t, bothKeys, ask(t, load(topics+" busy:remote.storage.enable=true"), forSizeLimit).Brief().Headline)
	}
	assert.Regexp(t, bothKeys, ask(t, load(overfilled+"quiet:remote.storage.enable=true"), forSizeLimit).Brief().Reading)
	assert.NotContains(t, ask(t, load(overfilled), forSizeLimit).Brief().Headline, "tiered")
}

func TestAGuaranteedLimitBesideAMeasuredTopicShowsTheWayToALargerOne(t *testing.T) {
	t.Parallel()
	const measured = threeDisks + "orders:topic.size=600GB orders:partitions=6 quiet:topic.size=20GB quiet:partitions=48"
	const step = "today=steady-state confirm that no topic is still filling up"
	screen := firstScreenOf(t, ask(t, load(measured), forSizeLimit))
	assert.Contains(t, screen, "fits even if every partition reaches it")
	assert.Contains(t, screen, step)

	screen = firstScreenOf(t, ask(t, load(measured+" today=steady-state"), forSizeLimit))
	assert.Contains(t, screen, "need no size limit")
	assert.NotContains(t, screen, step)
	assert.NotContains(t, screen, "upper end")

	screen = firstScreenOf(t, ask(t, load(threeDisks+"topic.size=3TB partitions=6"), forSizeLimit)) // every partition reaches it
	assert.NotContains(t, screen, step)
}

func TestALocalLimitDeletesNoRecords(t *testing.T) {
	t.Parallel()
	const topic = threeDisks + "throughput=5MB/s partitions=6"
	screen := firstScreenOf(t, ask(t, load(topic+" remote.storage.enable=true"), forSizeLimit))
	assert.Contains(t, screen, "of data on the brokers")
	assert.NotRegexp(t, "deletes (any older )?records", screen)

	screen = firstScreenOf(t, ask(t, load(topic), forSizeLimit))
	assert.NotContains(t, screen, "on the brokers")
	assert.Contains(t, screen, "set this on the topic; deletes records")
}
