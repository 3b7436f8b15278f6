package effect

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/units"
)

// shown returns the configs that some output shows. All others are unknown.
func shown(settings string) Config {
	c := Config{}
	for _, p := range pairs(settings) {
		c[p.Target()] = p.Value
	}
	return c
}

func TestGuardsNoLossIsHiddenOrInvented(t *testing.T) {
	const forever = "retention.ms=-1 retention.bytes=-1 "
	for name, c := range map[string]struct {
		today, change string
		want          Loss
	}{
		"delete starts to apply a forgotten size limit": {"cleanup.policy=compact retention.ms=-1 retention.bytes=1000", "cleanup.policy=compact,delete", Retained},
		"delete has no limit to apply":                  {forever + "cleanup.policy=", "cleanup.policy=delete", NoLoss},
		"the policies only change their order":          {"cleanup.policy=compact,delete", "cleanup.policy=delete,compact", NoLoss},
		"an unseen default replaces compact":            {"cleanup.policy=compact", "cleanup.policy=?", Retained},
		"an unseen default replaces an unseen policy":   {"", "cleanup.policy=?", Retained},
		"an unseen default replaces an unseen time":     {"", "retention.ms=?", Retained},
		"an unseen default may start the cleaner":       {"log.cleaner.enable=false", "log.cleaner.enable=?", Expired},
		"the cleaner is stopped":                        {"", "log.cleaner.enable=false", NoLoss},
		"the cleaner runs already":                      {"log.cleaner.enable=true", "log.cleaner.enable=?", NoLoss},

		"remote segments expire without a policy": {"cleanup.policy= remote.storage.enable=true retention.ms=9", "retention.ms=1", Retained},
		"local segments stay without a policy":    {"cleanup.policy= remote.storage.enable=false retention.ms=9", "retention.ms=1", NoLoss},
		"a topic that may be tiered stops that":   {"cleanup.policy=delete", "remote.storage.enable=false", Retained},
		"a compacted topic has no remote records": {"cleanup.policy=compact", "remote.storage.enable=false", NoLoss},

		"an earlier roll lets the cleaner reach records": {forever + "cleanup.policy=compact segment.ms=9", "segment.ms=1", Expired},
		"an earlier roll without any cleanup":            {"cleanup.policy= retention.ms=9 segment.ms=9", "segment.ms=1", NoLoss},
		"a dirty ratio of 1 compacts later":              {"min.cleanable.dirty.ratio=0.5", "min.cleanable.dirty.ratio=1", NoLoss},
		"a longer time does not excuse a size limit":     {"retention.ms=1 retention.bytes=-1", "retention.ms=9 retention.bytes=1000", Retained},
	} {
		assert.Equal(t, c.want, Of(shown(c.today), shown(c.change)).Loss, name)
	}
	spaced := Of(shown("cleanup.policy=compact,delete"), Config{"cleanup.policy": "compact, delete"})
	assert.Equal(t, NoLoss, spaced.Loss, "Kafka trims the items of a list")
}

func TestGuardsASideEffectThatCostsRecordsIsNamed(t *testing.T) {
	for name, c := range map[string]struct {
		today, change string
		want          Side
		loses         bool
	}{
		"compaction drops records without a key": {"cleanup.policy=delete", "cleanup.policy=compact", KeysRequired, true},
		"an unseen default may be compact":       {"cleanup.policy=delete", "cleanup.policy=?", KeysRequired, true},
		"keys were required before":              {"cleanup.policy=compact", "cleanup.policy=compact,delete", NoSide, false},
		"delete needs no keys":                   {"", "cleanup.policy=delete", NoSide, false},
		"a burst pushes records over the limit":  {"retention.bytes=-1", "retention.bytes=1000", SizeLimitCuts, true},
		"a lagging replica may become leader":    {"", "unclean.leader.election.enable=true", UncleanElection, true},
		"tiering ends only with a deletion":      {"", "remote.storage.enable=true", TieringStays, true},
		"uploaded records stay readable":         {"local.retention.ms=9", "local.retention.ms=1", RemoteReads, false},
		"writes need another replica":            {"min.insync.replicas=1", "min.insync.replicas=2", WritesNeedReplicas, false},
	} {
		side := NoSide
		for _, change := range Of(shown(c.today), shown(c.change)).Changes {
			side = change.Side
		}
		assert.Equal(t, c.want, side, name)
		assert.Equal(t, c.loses, side.Loses(), name)
	}
	assert.Empty(t, Of(shown("message.timestamp.type=CreateTime retention.ms=1"), shown("message.timestamp.type=CreateTime retention.ms=9")).Changes)
	assert.Equal(t, []Change{{"message.timestamp.type", "CreateTime", "LogAppendTime", NoLoss, OtherTimestamps}},
		OfLogs(scenario(t, "").Log(), scenario(t, "message.timestamp.type=LogAppendTime").Log()).Changes)
}

// A warning takes the age and the kind of the lost records from these fields.
func TestGuardsAWarningNamesNoFewerRecordsThanAreLost(t *testing.T) {
	for today, want := range map[string]Effect{
		"":                                       {Policy: AnyPolicy, Retention: units.Unlimited},
		"cleanup.policy=delete retention.ms=900": {Policy: OnlyDelete, Retention: 900},
		"cleanup.policy=compact retention.ms=-1": {Policy: OnlyCompact, Retention: units.Unlimited, Untiered: true},
		"cleanup.policy=compact,delete":          {Policy: AnyPolicy, Retention: units.Unlimited, Untiered: true},
		"remote.storage.enable=false":            {Policy: AnyPolicy, Retention: units.Unlimited, Untiered: true},
	} {
		assert.Equal(t, want, Of(shown(today), nil), today)
	}
}

func TestGuardsRulingOutOneLossHidesNoOther(t *testing.T) {
	e := Of(shown("retention.ms=9 retention.bytes=9 segment.ms=9"), shown("retention.ms=1 retention.bytes=1 segment.ms=1"))
	assert.False(t, e.LosesBy("segment.ms"), "a roll deletes only expired records")

	e = e.Without("retention.bytes")
	assert.Equal(t, Retained, e.Loss)
	assert.True(t, e.LosesBy("retention.ms"))
	assert.False(t, e.LosesBy("retention.bytes"))

	e = e.Without("retention.ms")
	assert.Equal(t, Expired, e.Loss)
	assert.Equal(t, NoLoss, e.Without("segment.ms").Loss)

	e.OldLife, e.NewLife = 2*units.Day, units.Day
	assert.Equal(t, Expired, e.Without("segment.ms").Loss, "a simulation has shown it")
}

func TestGuardsAHarmlessTopicHidesNoLossOfAnother(t *testing.T) {
	harmless, sooner, lost := Effect{Loss: Expired, IsHarmless: true}, Effect{Loss: Expired}, Effect{Loss: Retained}
	for _, c := range [][3]Effect{
		{harmless, lost, lost}, {harmless, sooner, sooner}, {harmless, harmless, harmless}, {harmless, {}, harmless},
		{{Restart: true}, lost, {Loss: Retained, Restart: true}},
	} {
		assert.Equal(t, c[2], c[0].Or(c[1]))
		assert.Equal(t, c[2], c[1].Or(c[0]))
	}
}

func TestGuardsABrokerPropertyIsNotTakenForATopicConfig(t *testing.T) {
	const others = " retention.ms=1 retention.bytes=1 segment.ms=1"
	for range 30 { // a map has no order
		atStart, atCreation := Of(nil, shown("log.retention.check.interval.ms=1"+others)), Of(nil, shown(MetadataRetention+"=1"+others))
		assert.Equal(t, [2]bool{true, false}, [2]bool{atStart.Restart, atStart.AtCreation})
		assert.Equal(t, [2]bool{false, true}, [2]bool{atCreation.Restart, atCreation.AtCreation})
	}
}

// The brokers may keep records for longer than Kafka's 7 days, so even 30 days may delete some.
func TestGuardsKafkasDefaultIsNotTodaysValue(t *testing.T) {
	today := SetIn(input(t, "segment.ms=1s brokers=3 produce=1MB/s"))
	assert.Equal(t, Config{"segment.ms": "1000"}, today)
	assert.Equal(t, Retained, Of(today, SetIn(input(t, "retention.ms=30d"))).Loss)
	assert.Subset(t, DeletingKeys(), []string{"cleanup.policy", "retention.ms", "retention.bytes", "remote.storage.enable"})
}

func TestGuardsNoChangeIsTakenForAnotherSpelling(t *testing.T) {
	for both, isSame := range map[string]bool{
		"orders:retention.ms=1d orders:retention.ms=86400000":    true,
		"topic.produce=1MB/s topic.produce=86.4GB/d":             true,
		"topic.produce=1MB/s topic.produce=1001kB/s":             false,
		"topic.produce=7MB/s topic.produce=7MB/h":                false,
		"produce=1000B/s produce=1000msg/s":                      false,
		"kafka.version=3.9 kafka.version=4.0":                    false,
		"retention.bytes=1GiB retention.bytes=1GB":               false,
		"retention.ms=7d retention.ms=soon":                      false,
		"confluent.tier.enable=true confluent.tier.enable=false": false,
	} {
		assert.Equal(t, isSame, Normalized(pairs(both)[0]) == Normalized(pairs(both)[1]), both)
	}
}

func TestGuardsTheDefaultThatKeepsLessIsRecognized(t *testing.T) {
	for _, c := range []struct {
		key, more, less string
		losesBothWays   bool
	}{
		{"retention.ms", "10", "9", false},
		{"retention.bytes", "-1", "1000", false},
		{"cleanup.policy", "compact", "compact,delete", false},
		{"cleanup.policy", "delete", "compact,delete", false},
		{"cleanup.policy", "", "compact", false},
		{"cleanup.policy", "compact", "delete", true},
	} {
		assert.Positive(t, CompareKept(c.key, c.more, c.less), c)
		assert.True(t, MayKeepLess(c.key, c.more, c.less), c)
		assert.Equal(t, c.losesBothWays, MayKeepLess(c.key, c.less, c.more), c)
	}
}

// Kafka: KafkaConfig.getLogRetentionTimeMillis.
func TestGuardsNoMisreadDefaultExpiresRecords(t *testing.T) {
	for _, c := range []struct{ key, properties, want, from string }{
		{"retention.ms", "", "604800000", "log.retention.hours=168"},
		{"retention.ms", "log.retention.hours=720", "2592000000", "log.retention.hours=720"},
		{"retention.ms", "log.retention.hours=1 log.retention.minutes=120", "7200000", "log.retention.minutes=120"},
		{"retention.ms", "log.retention.hours=1 log.retention.ms=-1", "-1", "log.retention.ms=-1"},
		{"retention.ms", "log.retention.hours=-1", "-1", "log.retention.hours=-1"},
		{"retention.ms", "log.retention.ms=0", "0", "log.retention.ms=0"},
		{"retention.bytes", "", "-1", "log.retention.bytes=-1"},
		{"cleanup.policy", "log.cleanup.policy=compact", "compact", "log.cleanup.policy=compact"},
		{"cleanup.policy", "log.cleanup.policy=1", "delete", "log.cleanup.policy=delete"},
	} {
		value, from, _ := Inherited(c.key, func(key string) (string, bool) { value, ok := shown(c.properties)[key]; return value, ok })
		assert.Equal(t, c.want, value, c)
		assert.Equal(t, c.from, from.Target()+"="+from.Value, c)
		assert.True(t, IsInheritedFrom(c.key, from.Target()), c)
	}
	assert.False(t, IsInheritedFrom("retention.ms", "retention.ms"), "a broker ignores a topic config in its properties")
	assert.False(t, IsInheritedFrom("retention.ms", "log.roll.ms"))
}

// simulated runs a topic. In its settings, ~ stands for a space.
func simulated(t *testing.T, settings string) *core.Answer {
	var in core.Input
	for _, p := range pairs(settings) {
		require.NoError(t, in.Set(p.Target(), strings.ReplaceAll(p.Value, "~", " ")))
	}
	s, err := core.NewScenario(in)
	require.NoError(t, err)
	return new(core.Run(s))
}

func TestGuardsAScheduledChangeHidesNoLoss(t *testing.T) {
	const topic = "produce=1KiB/s retention.ms=7d horizon=3d " // nothing expires during the simulation
	for name, c := range map[string]struct {
		before, after string
		want          Loss
	}{
		"a cut is scheduled":           {"", "steps=1d~retention.ms=5d", Retained},
		"a raise is scheduled":         {"", "steps=1d~retention.ms=9d", NoLoss},
		"a cut is brought forward":     {"steps=2d~retention.ms=5d", "steps=1d~retention.ms=5d", Retained},
		"both sides have the same cut": {"steps=1d~retention.ms=5d", "steps=1d~retention.ms=5d", NoLoss},
		"a roll time that deletes only after the step": {
			"retention.ms=-1 steps=1d~retention.ms=5d", "retention.ms=-1 steps=1d~retention.ms=5d segment.ms=1d", Expired,
		},
	} {
		assert.Equal(t, c.want, OfRuns(simulated(t, topic+c.before), simulated(t, topic+c.after)).Loss, name)
	}
}

func TestGuardsOnlyASimulatedDeletionShowsAChangeToBeHarmless(t *testing.T) {
	const (
		timed = "produce=1KiB/s retention.ms=1d "
		sized = "produce=10KiB/s retention.bytes=1GiB " // which holds 29 hours, beside a segment of the same size
	)
	for name, c := range map[string]struct {
		today, change       string
		loss                Loss
		isShorter, harmless bool
	}{
		"records still stay for their retention time":  {timed, "segment.ms=1h", Expired, true, true},
		"a size limit deletes them before that":        {sized, "segment.bytes=100MiB", Expired, true, false},
		"they have no retention time":                  {sized + "retention.ms=-1", "segment.bytes=100MiB", Expired, true, false},
		"segments are full before the new roll time":   {sized, "segment.ms=6d", Expired, false, true},
		"only the new side deletes within the horizon": {sized + "horizon=2d", "segment.bytes=100MiB", Expired, false, false},
		"neither side deletes within the horizon":      {timed + "horizon=12h", "segment.ms=1h", Expired, false, false},
		"nobody has specified the throughput":          {"retention.ms=1d", "segment.ms=1h", Expired, false, false},
		"the cleaner reaches records sooner":           {timed + "cleanup.policy=compact,delete record.keys=100000000", "segment.ms=6h", Expired, false, false},
		"no throughput, and a retention of 0":          {"retention.ms=0", "segment.ms=1h", Expired, false, false},
		"nothing is deleted any more":                  {timed + "horizon=20d", "retention.ms=-1", NoLoss, false, false},
		"only the throughput changes":                  {timed, "produce=100KiB/s", NoLoss, false, true},
	} {
		e := OfRuns(simulated(t, c.today), simulated(t, c.today+" "+c.change))
		assert.Equal(t, c.loss, e.Loss, name)
		assert.Equal(t, c.isShorter, e.NewLife < e.OldLife, name)
		assert.Equal(t, c.harmless, e.IsHarmless, name)
	}
}

// A record stays for the roll time and the retention time, and then until the next retention check.
func TestGuardsNoRecordIsPromisedALongerLifeThanItHas(t *testing.T) {
	const topic, tiered = "produce=1KiB/s retention.ms=1d segment.ms=6h ", "remote.storage.enable=true local.retention.ms=1h "
	for name, c := range map[string]struct {
		settings string
		life     units.Millis
		isBound  bool
	}{
		"steady writes":                     {"", 30*units.Hour + 5*units.Minute, true},
		"writes stop before the first roll": {"produce.stop=1h", 25 * units.Hour, false},
		"remote segments expire":            {tiered, 30 * units.Hour, false},
		"only local copies are deleted":     {tiered + "horizon=20h", 0, false},
		"nothing has expired yet":           {"horizon=20h", 0, false},
	} {
		life, isBound := BoundedLife(simulated(t, topic+c.settings))
		assert.InDelta(t, int64(c.life), int64(life), float64(6*units.Minute), name)
		assert.Equal(t, c.isBound, isBound, name)
	}
}
