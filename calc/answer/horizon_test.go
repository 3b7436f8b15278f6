package answer_test

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/partsize/partsize/calc/answer"
	"github.com/partsize/partsize/calc/internal/base/testsize"
)

// exampleCluster selects a topic of a snapshot in which audit grows. That fills a log directory of 6 TiB on day 48.
func exampleCluster(t *testing.T, topic, settings string) *answer.Scenario {
	return answer.Load(answer.Input{Files: sourcesOf(t, "../../docs/examples/snapshot.json"), Topic: topic, Settings: pairs(settings)})
}

func TestAnotherTopicFillsTheDiskAfterTheHorizonOfAScan(t *testing.T) {
	t.Parallel()
	a := ask(t, exampleCluster(t, "orders", "disk=12TiB"), answer.Partition{})
	assert.Equal(t, answer.Fails, a.Status)
	assert.Regexp(t, "full after 4[89].days", a.Summary)
}

func TestAChangeFillsTheDiskAfterTheHorizonOfAScan(t *testing.T) {
	testsize.Slow(t)
	t.Parallel()
	const limited = "disk=22TiB audit:retention.bytes=200GiB"
	for _, c := range []struct {
		topic, settings, change string
		fails                   bool
	}{
		{"orders", limited, "retention.ms=120d", true},
		{"", limited, "orders:retention.ms=120d", true},
		{"orders", limited, "retention.ms=14d", false},
		{"refunds", limited, "retention.ms=120d", false},
		{"orders", limited + " horizon=30d", "retention.ms=120d", false},
		{"orders", "disk=12TiB", "retention.ms=6d", true},
		{"audit", "disk=22TiB", "retention.bytes=200GiB", false},
	} {
		s := exampleCluster(t, c.topic, c.settings)
		a := ask(t, s, answer.Compare{With: s.With(nil, pairs(c.change)...)})
		assert.Equal(t, c.fails, a.Status == answer.Fails, "%v: %s", c, a.Summary)
	}
}

func TestAllServicesLookAsFarAheadAsOne(t *testing.T) {
	testsize.Slow(t)
	t.Parallel()
	s := exampleCluster(t, "", "disk=12TiB")
	assert.Equal(t, answer.Fails, ask(t, s, answer.Service{ID: "strimzi"}).Status)
	assert.Regexp(t, "^5 of ", ask(t, s, answer.Service{ID: "all", FirstScreen: true}).Brief().Headline)
}

// With segments of 1 MiB, audit has too many events to simulate until the disk is full.
func TestNoAllClearBeyondTheSimulatedTime(t *testing.T) {
	testsize.Slow(t)
	t.Parallel()
	const small, later = "disk=12TiB audit:segment.bytes=1MiB", "/data/a on broker 2 is full in about 49.days; this check ends before"
	topic, all, audit := exampleCluster(t, "orders", small), exampleCluster(t, "", small), exampleCluster(t, "audit", "disk=12TiB")
	assert.Regexp(t, later, ask(t, topic, answer.Partition{}).Brief().Headline)
	assert.Regexp(t, later, ask(t, audit, answer.Compare{With: audit.With(nil, pairs("segment.bytes=1MiB")...)}).Brief().Headline)
	assert.Regexp(t, later, ask(t, all, answer.Service{ID: "strimzi"}).Brief().Headline)
	assert.Contains(t, ask(t, all, answer.Service{ID: "all", FirstScreen: true}).Brief().Headline, "this check ends before the disks fill up")

	// The changed topic can be simulated for that long, but today's cannot.
	today := exampleCluster(t, "audit", small)
	assert.Regexp(t, "full after 4[89].days", ask(t, today, answer.Compare{With: today.With(nil, pairs("segment.bytes=1GiB")...)}).Brief().Headline)

	roomy := exampleCluster(t, "orders", "disk=400TiB audit:segment.bytes=1MiB")
	assert.Regexp(t, "^The data fits", ask(t, roomy, answer.Partition{}).Brief().Headline)
}
