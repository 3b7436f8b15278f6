package answer_test

import (
	"fmt"
	"math/rand/v2"
	"regexp"
	"strconv"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/calc/answer"
	"github.com/partsize/partsize/calc/internal/base/testsize"
	"github.com/partsize/partsize/calc/units"
)

var fullAfterTime = regexp.MustCompile(`(?:full|blocks writes) after(?: (\d+) hours?)?(?: (\d+) minutes?)?(?: (\d+) seconds?)?`)

func secondsUntilFull(t *testing.T, b answer.Brief) (seconds float64) {
	t.Helper()
	said := fullAfterTime.FindStringSubmatch(strings.Join(strings.Fields(b.Headline), " "))
	require.NotNil(t, said, b.Headline)
	for _, figure := range said[1:] {
		n, _ := strconv.ParseFloat(figure, 64) // 0 if the time has no such unit
		seconds = 60*seconds + n
	}
	return seconds
}

// Each of three brokers has a replica of every partition, and so receives the whole throughput.
func TestADiskThatFillsWithinTheFirstIntervalsGetsItsRealTime(t *testing.T) {
	t.Parallel()
	r := rand.New(rand.NewPCG(6, 1))
	for range testsize.Pick(2, 8) {
		megabytes, seconds := float64(40+r.IntN(200)), float64(200+r.IntN(3000))
		retention := []string{"7d", "forever", "90d"}[r.IntN(3)]
		disks := func(share float64) string {
			return fmt.Sprintf("brokers=3 replicas=3 partitions=3 retention=%s disk=%.0fMB ", retention, megabytes*seconds/share)
		}
		load := func(settings string) *answer.Scenario { return answer.Load(answer.Input{Settings: pairs(settings)}) }
		whole, half := fmt.Sprintf("throughput=%gMB/s", megabytes), fmt.Sprintf("throughput=%gMB/s", megabytes/2)
		twoTopics := load(disks(1) + "a:" + half + " b:" + half)
		selected := answer.Load(answer.Input{Settings: pairs(disks(1) + "a:" + half + " b:" + half), Topic: "a"})
		added := "new:partitions=3 new:retention=" + retention + " new:" + whole
		running := strings.Replace(disks(0.4), "retention="+retention, "retention=7d disk.used=60%", 1)

		cluster := ask(t, twoTopics, answer.Cluster{AnswerOnly: true})
		for name, b := range map[string]answer.Brief{
			"one topic":        ask(t, load(disks(1)+whole), answer.Cluster{AnswerOnly: true}).Brief(),
			"two topics":       cluster.Brief(),
			"a selected topic": ask(t, selected, answer.Partition{}).Brief(),
			"a new topic":      change(t, running, added),
		} {
			assert.InEpsilon(t, seconds, secondsUntilFull(t, b), 0.05+60/seconds/4, "%s: %s%s", name, disks(1), whole)
		}
		assert.InEpsilon(t, seconds, float64(cluster.Plan().Cases[0].Disks[0].FullAt/units.Second), 0.1, "the table of the page")
	}
}

func TestAThresholdWithinTheFirstIntervalGetsItsRealTime(t *testing.T) {
	t.Parallel()
	today := answer.Load(answer.Input{Service: "aiven", Settings: pairs("brokers=3 disk=500GB disk.used=60% retention=7d replicas=3")})
	a, err := answer.CompareClusters(t.Context(), today, today.With(nil, pairs("new:throughput=200MB/s new:partitions=6")...))
	require.NoError(t, err)
	assert.InEpsilon(t, (0.95-0.6)*500e9/200e6, secondsUntilFull(t, a.Brief()), 0.05)
}
