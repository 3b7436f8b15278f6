package answer_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/calc/answer"
	"github.com/partsize/partsize/calc/units"
)

func TestAChangeOfTheTimestampTypeIsCompared(t *testing.T) {
	t.Parallel()
	side := func(stamp string) string {
		return ordersKeptFor(6, 1, ", message.timestamp.after.max.ms: 9223372036854775807, message.timestamp.type: "+stamp)
	}
	change := changeOf(side("LogAppendTime"), side("CreateTime"))
	change.MaxIncrease = new(units.Bytes(100e9))
	a := ask(t, loadAny("topic.produce=1MB/s timestamp.shift=30d brokers=3 disk=10TB"), change)
	assert.Equal(t, answer.Fails, a.Status)
	bars := a.Brief().Bars
	assert.InEpsilon(t, 86.4e9/3, float64(bars[0].Peak), 0.1)
	assert.InEpsilon(t, 31*86.4e9/3, float64(bars[1].Peak), 0.1)
}

// describedWith returns a cluster of three brokers that are at 26 %, with further settings of its topic and some steps.
func describedWith(settings, steps string) string {
	return fmt.Sprintf(`{"format":"partsize-cluster/1","brokers":[{"count":3,"log.dirs":"/d","size":"1TB"}],
		"topics":[{"name":"t","partitions":3,"replication.factor":3,"produce":"3MB/s","settings":{"retention.ms":"1d"%s}}],"steps":[%s]}`, settings, steps)
}

func TestAChangeOfADescriptionLeavesNothingOut(t *testing.T) {
	t.Parallel()
	for after, want := range map[string]string{
		describedWith(`,"overhead":"300%"`, ""):                            "fails",
		describedWith("", `{"at":"2d","settings":{"retention.ms":"7d"}}`):  "fails",
		describedWith("", `{"at":"2d","settings":{"retention.ms":"36h"}}`): "ok",
	} {
		assert.Equal(t, want, ask(t, loadAny(""), changeOf(describedWith("", ""), after)).Brief().Status, after)
	}
}

func TestAFailureThatIsNotSimulatedWithholdsOK(t *testing.T) {
	t.Parallel()
	description := describedWith("", `{"at":"2d","create":{"name":"u","partitions":3,"replication.factor":2,"produce":"1MB/s"}}`)
	for settings, want := range map[string]string{"": "ok", "survive=broker": "unknown", "survive=broker disk=5TB": "ok"} {
		assert.Equal(t, want, ask(t, load(settings, description), answer.Cluster{}).Brief().Status, settings)
	}
}

func TestNoChangeExplainsWhatWasMeasuredBeforeIt(t *testing.T) {
	t.Parallel()
	for measured, want := range map[string]string{"topic.size=2TB": "fails", "oldest.record=20h": "unknown", "topic.size=350GB": "ok"} {
		s := load("topic.produce=4MB/s retention.ms=12h partitions=8 replication.factor=2 brokers=4 disk=600GB " + measured)
		b := ask(t, s, answer.Compare{With: s.With(nil, pairs("retention.ms=1d")...)}).Brief()
		assert.Equal(t, want, b.Status, measured)
		assert.Equal(t, measured == "topic.size=2TB", strings.Contains(b.Headline, "167 %"), b.Headline) // twice today's 83 %
	}
}

func TestStoredRecordsKeepTheirTimestamps(t *testing.T) {
	t.Parallel()
	const measured = "topic.size=900GB oldest.record=3d retention.ms=7d partitions=6 replication.factor=3 brokers=3 disk=2TB "
	for _, q := range []answer.Question{answer.Partition{}, answer.Cluster{}} {
		want := peakOf(t, load(measured), q)
		assert.InEpsilon(t, 700e9, want, 0.02)
		for _, settings := range []string{
			"message.timestamp.type=LogAppendTime", "message.timestamp.type=LogAppendTime timestamp.shift=30d", "message.timestamp.before.max.ms=1h",
		} {
			assert.InEpsilon(t, want, peakOf(t, load(measured+settings), q), 0.01, "%T %s", q, settings)
		}
	}
}

func TestAFixOfTheDiskIsPerVolume(t *testing.T) {
	t.Parallel()
	const topic = "topic.produce=4MB/s replication.factor=2 brokers=3 partitions=24 volumes=4 "
	for name, askWith := range map[string]func(disk string) *answer.Answer{
		"simulate": func(disk string) *answer.Answer {
			return ask(t, load(topic+"retention.ms=5d "+disk), answer.Partition{})
		},
		"cluster": func(disk string) *answer.Answer { return ask(t, load(topic+"retention.ms=5d "+disk), answer.Cluster{}) },
		"with": func(disk string) *answer.Answer {
			s := load(topic + "retention.ms=1d " + disk)
			return ask(t, s, answer.Compare{With: s.With(nil, pairs("retention.ms=5d")...)})
		},
		"before": func(disk string) *answer.Answer {
			return ask(t, loadAny(topic+disk), changeOf(ordersKeptFor(24, 1, ""), ordersKeptFor(24, 5, "")))
		},
	} {
		fixes := slices.DeleteFunc(askWith("disk=100GB").Brief().Fixes, func(f answer.Fix) bool { return !strings.HasPrefix(f.Settings[0], "disk=") })
		require.NotEmpty(t, fixes, name)
		assert.Regexp(t, `^disk=36\dGB$`, fixes[0].Settings[0], name)
		fixed := askWith(fixes[0].Settings[0])
		assert.Equal(t, "ok", fixed.Brief().Status, name)
		assert.InEpsilon(t, 0.8, float64(fixed.Fullest.Peak)/float64(fixed.Fullest.Size), 0.01, name)
	}
}
