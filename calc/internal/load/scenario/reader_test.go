package scenario

import (
	"maps"
	"slices"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/calc/conf"
	"github.com/partsize/partsize/calc/internal/cluster"
	"github.com/partsize/partsize/calc/units"
)

const runningCluster = "brokers=6 disk=2TB disk.used=60% replicas=3 retention=7d"

func keysOf(problems []*units.FieldError) (keys []string) {
	for _, p := range problems {
		keys = append(keys, p.Key)
	}
	return keys
}

func TestLoadGivesEachSettingItsKeyAndAPlainValue(t *testing.T) {
	for _, c := range []struct {
		typed, want     string
		topics, refused []string
	}{
		{typed: "retention=3days replicas=2", want: "retention.ms=3days replication.factor=2"},
		{typed: "retention=3d retention.ms=5d", want: "retention.ms=5d"},
		{typed: "throughput=2MB/s peak=3x", want: "topic.produce=2MB/s topic.peak=6MB/s"},
		{typed: "disk=4x1TB", want: "disk=4TB"},
		{typed: "horizon=2027-01-31", want: "horizon=30d"},
		{typed: "a:throughput=1MB/s b:throughput=2MB/s", want: "a:topic.produce=1MB/s b:topic.produce=2MB/s", topics: []string{"a", "b"}},
		{typed: "topics=2 total.throughput=4MB/s", want: "topic.produce=2MB/s", topics: []string{"topic-1", "topic-2"}},
		{typed: "horizon=2026-12-31 brokers=3", want: "brokers=3", refused: []string{"horizon"}},
		{typed: "throughput=2x brokers=3", want: "brokers=3", refused: []string{"throughput"}},
	} {
		request := inputWith("", c.typed)
		request.Day = "2027-01-01"
		s := Load(request)
		assert.Equal(t, pairsOf(c.want), s.Input.Settings, c.typed)
		assert.Equal(t, c.topics, s.Input.Topics, c.typed)
		assert.Equal(t, c.refused, keysOf(s.InvalidGoals), c.typed)
		assert.Equal(t, pairsOf(c.typed), request.Settings, "%s: the request stays as it is", c.typed)
	}
}

func TestWithSeparatesTheChangeFromItsSettings(t *testing.T) {
	for _, c := range []struct {
		typed, settings string
		factors         map[string]cluster.Factor
		added, refused  []string
		lasts, starts   units.Millis
	}{
		{typed: "retention=14d", settings: "retention.ms=14d"},
		{typed: "throughput=3x for=4d in=10d", factors: map[string]cluster.Factor{"": {Num: 3, Den: 1}}, lasts: 4 * units.Day, starts: 10 * units.Day},
		{typed: "orders:throughput=1MB/s", settings: "orders:topic.produce=1MB/s", added: []string{"orders"}},
		{typed: "for=4d", refused: []string{"for"}},
	} {
		today := Load(inputWith("", runningCluster))
		before := slices.Clone(today.Input.Settings)
		in := today.With(nil, pairsOf(c.typed)).Input
		starts, _ := in.LoadStarts()
		assert.Equal(t, pairsOf(c.settings), in.changes, c.typed)
		isSame := func(a, b cluster.Factor) bool { return a.Num*b.Den == b.Num*a.Den }
		assert.True(t, maps.EqualFunc(c.factors, in.factors, isSame), "%s: %v", c.typed, in.factors)
		assert.Equal(t, c.added, in.AddedTopics(), c.typed)
		assert.Equal(t, c.refused, keysOf(in.unreadable), c.typed)
		assert.Equal(t, []units.Millis{c.lasts, c.starts}, []units.Millis{in.DurationOf(""), starts}, c.typed)
		assert.Equal(t, before, today.Input.Settings, "%s: the baseline stays as it is", c.typed)
	}
}

func TestAChangeCompletesTheNotationOfItsBaseline(t *testing.T) {
	for _, c := range [][3]string{
		{"throughput=2MB/s", "peak=3x", "6MB/s"},
		{"peak=3x topic.size=1TB", "throughput=2MB/s", "6MB/s"},
		{"throughput=2MB/s peak=3x", "throughput=4MB/s", "12MB/s"},
	} {
		changed := Load(inputWith("", c[0])).With(nil, pairsOf(c[1]))
		assert.Equal(t, c[2], valueOf(changed.Input.Settings, "topic.peak"), c)
	}
}

// A search edits a scenario hundreds of times, so nothing may add up.
func TestAnEmptyEditChangesNothing(t *testing.T) {
	for _, typed := range []string{
		runningCluster,
		runningCluster + " disk.growth=5GB/day disk.overhead=5% orders:topic.size=1TB",
		"throughput=2MB/s peak=3x retention=1d retention=2d disk=4x1TB log.dirs=3",
		"topics=3 total.throughput=9MB/s horizon=2027-06-01 broker.price=1",
	} {
		request := inputWith("", typed)
		request.Day = "2027-01-01"
		s := Load(request)
		again := s.Edited(func(*Input) {}).Edited(func(*Input) {})
		assert.Equal(t, s.Input.Settings, again.Input.Settings, typed)
		assert.Equal(t, s.Input.Topics, again.Input.Topics, typed)
		assert.Equal(t, s.Input.Warnings, again.Input.Warnings, typed)
		assert.Equal(t, s.Input.HorizonDate(), again.Input.HorizonDate(), typed)
		assert.Equal(t, s.Goals, again.Goals, typed)
		assert.Equal(t, s.InvalidGoals, again.InvalidGoals, typed)
	}
}

func TestAnEditReadsNoNotation(t *testing.T) {
	usualName := conf.Edit{Key: "replicas", Value: "2"}
	s := Load(inputWith("", "throughput=1MB/s"))
	edited := s.Edited(func(in *Input) { in.Settings = append(slices.Clip(in.Settings), usualName) })
	require.Contains(t, edited.Input.Settings, usualName)
	assert.Equal(t, "2", valueOf(s.With(nil, conf.Edits{usualName}).Input.Settings, "replication.factor"))
}

// A shell turns "$TOPIC:retention.ms=1d" into such a setting if the variable is not set.
func TestASettingForAnEmptyTopicChangesNoTopic(t *testing.T) {
	today := Load(inputWith("", "throughput=1MB/s"))
	for _, typed := range []string{":retention.ms=1d", ":retention=1d", ":throughput=2MB/s", ":throughput=2x", ":for=2d"} {
		for _, s := range []*Scenario{Load(inputWith("", "throughput=1MB/s "+typed)), today.With(nil, pairsOf(typed))} {
			assert.Equal(t, []string{pairsOf(typed)[0].Key}, keysOf(s.InvalidGoals), typed)
			assert.Equal(t, today.Input.Settings, s.Input.Settings, typed)
			assert.Empty(t, s.Input.Factors(), typed)
			_, err := s.Cluster()
			assert.Error(t, err, typed)
		}
	}
}

func TestACommandKnowsWhichSettingsWereEntered(t *testing.T) {
	for _, c := range []struct {
		typed, replaced string
		isTyped         bool
	}{
		{typed: "throughput=1MB/s"},
		{typed: "retention=3d", isTyped: true},
		{typed: "retention=7d throughput=1MB/s retention.ms=1d", replaced: "7d", isTyped: true},
	} {
		replaced, isTyped := Load(inputWith("", c.typed)).Command.Entered("retention.ms")
		assert.Equal(t, c.replaced, replaced, c.typed)
		assert.Equal(t, c.isTyped, isTyped, c.typed)
	}
}

func TestACommandKnowsARateThatMayBeATotal(t *testing.T) {
	for typed, want := range map[string][2]conf.Edit{
		"throughput=10MB/s":                {},
		"topics=4 total.throughput=10MB/s": {},
		"topics=4 throughput=10MB/s":       {{Key: "throughput", Value: "10MB/s"}, {Key: "total.throughput", Value: "10MB/s"}},
	} {
		c := Load(inputWith("", typed)).Command
		assert.Equal(t, want, [2]conf.Edit{c.RateOfEach, c.AsTotal}, typed)
	}
}

func TestACommandAsAComparisonKeepsTheUsersNames(t *testing.T) {
	c := Load(inputWith("", "retention=3d usage.limit=70%")).Command
	assert.Equal(t, "partsize compare a.json 'usage.limit=70%' --with retention=3d", c.AsComparison([]cluster.File{{Name: "a.json"}}))
}
