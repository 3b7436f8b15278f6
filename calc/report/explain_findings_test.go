package report

import (
	"bytes"
	"os"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"

	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/internal/base/testseed"
	"github.com/partsize/partsize/calc/internal/model/outcome"
	"github.com/partsize/partsize/calc/internal/question/fit"
	"github.com/partsize/partsize/calc/internal/question/remedy"
	"github.com/partsize/partsize/calc/internal/question/why"
)

// simulated simulates settings that are separated by spaces. Scheduled changes follow a vertical bar.
func simulated(t *testing.T, scenario string) *core.Answer {
	t.Helper()
	plain, steps, scheduled := strings.Cut(scenario, "|")
	settings := strings.Fields(plain)
	if scheduled {
		settings = append(settings, "steps="+steps)
	}
	a, _ := run(t, settings...)
	return a
}

func findingWithID(findings []Finding, id string) *Finding {
	if i := slices.IndexFunc(findings, func(f Finding) bool { return f.ID == id }); i >= 0 {
		return &findings[i]
	}
	return nil
}

// findingCases has every kind of finding. says is a pattern for its text, and fix one for its first remedy; "" means none.
var findingCases = []struct{ scenario, id, says, fix string }{
	// The disk.
	{"disk=100GiB", "disk-full", `full after 1 d 4 h.*The peak is 594 GiB`, `^disk=743GiB$`},
	{"disk=100GB", "disk-full", `The 100 GB disk`, `^disk=798GB$`},
	{"retention.bytes=8GiB disk=10Gi produce=50MB/s horizon=1h", "disk-full", `between retention checks`, `^log.retention.check.interval.ms=\S+ file.delete.delay.ms=\S+ segment.bytes=\S+ disk=12081MiB$`},
	{"retention.bytes=1GiB disk=2GiB produce=100kB/s", "disk-full", `only whole segments`, `^segment.bytes=128MiB$`},
	{"retention.ms=1h file.delete.delay.ms=1d disk=20GiB", "disk-full", `file.delete.delay.ms`, `^file.delete.delay.ms=`},
	{"disk=20GiB remote.storage.enable=true local.retention.ms=1d", "disk-full", `first segment only after 1 d`, `^local.retention.ms=4h$`},
	{"disk=20GiB retention.ms=-1", "disk-full", ``, `^retention.ms=4h$`},
	{"partitions=60 produce=0 disk=1GiB disk.sparse.files=false", "disk-full", `preallocated files \(segment.index.bytes\)`, `^segment.index.bytes=`},
	{"partitions=12 produce=10B/s preallocate=true disk=10GiB disk.sparse.files=false", "disk-full", `preallocated files \(preallocate\)`, `^preallocate=false`},
	{"partitions=12 replication.factor=3 brokers=6 disk=2TB", "disk-full", `fullest broker's 2 TB disk.*for 6 replicas`, `^disk=4.78TB$`},
	{"remote.storage.enable=true local.retention.ms=1h disk=20GiB|10d remote-down 12h", "disk-full", `remote storage outage`, `^disk=54GiB$`},
	{"topic.produce=5MB/s partitions=6 brokers=2 retention.ms=1d skew=zipf disk=100GB horizon=2d", "disk-full", `The peak is 275 GB`, `^disk=\d+GB$`},
	{"disk=620GiB", "disk-nearly-full", `96 %`, `^disk=743GiB$`},

	// The horizon.
	{"disk=500GiB horizon=1d", "disk-full-after-horizon", `full after 5 d 2\d h, but the simulation ends after 1 d`, `^horizon=30d$`},
	{"disk=10TiB retention.ms=-1 horizon=1d", "disk-full-after-horizon", `full after 120 d,`, `^horizon=\d+d$`},
	{"disk=8GiB retention.ms=1h segment.bytes=64MiB burst.rate=9MiB/s burst.start=2d burst.every=never horizon=1d", "disk-full-after-horizon", `full after 2 d`, `^horizon=30d$`},
	{"disk=100GiB produce=100kB/s produce.growth=20% horizon=40d", "disk-full-after-horizon", `full after \d+ d`, `^horizon=\d+d$`},
	{"retention.ms=3650d produce=100MB/s", "horizon-too-short", `will keep about 31.5 PB`, ``},
	{"retention.ms=3650d produce=100MB/s disk=20PB", "disk-full-after-horizon", `full after about 23\d\d d`, ``},
	{"horizon=2d", "horizon-too-short", `later reaches 594 GiB`, `^horizon=30d$`},
	{"retention.ms=90d horizon=30d", "horizon-too-short", `later reaches 7.44 TiB`, `^horizon=100d$`},
	{"retention.ms=1h produce.weekly=50,50,50,50,50,200,200 horizon=2d", "horizon-too-short", `later reaches`, `^horizon=30d$`},
	{"remote.storage.enable=true local.retention.ms=1h horizon=2d", "horizon-too-short", `Remote storage later reaches`, `^horizon=30d$`},

	// Unlimited growth.
	{"retention.ms=-1", "unlimited-growth", `84.4 GiB per day`, `^retention.ms=7d$`},
	{"retention.ms=9223372036854775807", "unlimited-growth", `both unlimited`, `^retention.ms=7d$`},
	{"cleanup.policy=", "unlimited-growth", `cleanup.policy is empty`, `^cleanup.policy=delete$`},
	{"retention.ms=-1 remote.storage.enable=true", "unlimited-growth", ``, `^local.retention.ms=1d$`},
	{"retention.ms=-1 produce=11KiB/d", "unlimited-growth", `only 11.0 KiB per day.*39.\d MiB`, ``},
	{"cleanup.policy= produce=100B/s disk=1TB", "unlimited-growth", `In ten years, the topic adds 31.\d GB`, ``},
	{"retention.ms=-1 produce=100B/s disk=2GB", "unlimited-growth", `until the disk is full`, `^retention.ms=7d`},
	{"produce.growth=10%", "unlimited-growth", `produce.growth`, ``},
	{"remote.storage.enable=true local.retention.ms=1h horizon=3d|2d remote-down", "unlimited-growth", `never recovers`, ``},
	{"remote.storage.enable=true local.retention.ms=1h retention.ms=60d remote.upload.rate=500KiB/s", "unlimited-growth", `slower than the writes`, `^remote.upload.rate=`},
	{"|8d hold-high-watermark", "unlimited-growth", `high watermark`, ``},
	{"retention.ms=-1 remote.storage.enable=true local.retention.ms=1h", "remote-unlimited-growth", `84.4 GiB per partition per day`, ``},

	// Retention by time: the largest cause is named and fixed.
	{"produce=1000B/s retention.ms=1h", "retention-time-exceeded", `stays active for up to 7 d \(segment.ms\)`, `^segment.ms=5min$`},
	{"produce=100kB/s retention.ms=1h", "retention-time-exceeded", `stays active for up to 2 h 59 min \(segment.bytes\)`, `^segment.ms=5min$`},
	{"produce=1000000/s record.value=88 retention.ms=20min horizon=3h", "retention-time-exceeded", `every 5 min \(log.retention.check.interval.ms\)`, `^log.retention.check.interval.ms=2min$`},
	{"produce=5KiB/s retention.ms=1min horizon=4d", "retention-time-exceeded", `segment.bytes`, `^segment.ms=10s log.retention.check.interval.ms=10s$`},
	{"retention.ms=1h segment.bytes=64MiB timestamp.shift=59min horizon=1d", "retention-time-exceeded", `59 min in the future`, `^message.timestamp.type=LogAppendTime$`},
	{"log.retention.ms=1 produce=1000B/s horizon=1d", "retention-time-exceeded", `every 5 min`, `^log.retention.check.interval.ms=10s`},
	{"remote.storage.enable=true local.retention.ms=1h produce=100kB/s", "local-retention-time-exceeded", `segment.bytes`, `^segment.ms=5min$`},
	{"timestamp.shift=-17000d horizon=1d", "expired-on-arrival", `17000 d old`, `^message.timestamp.type=LogAppendTime$`},
	{"timestamp.shift=-17000d disk=10GiB horizon=9d", "expired-on-arrival", ``, `^message.timestamp.type=LogAppendTime disk=743GiB$`},
	{"timestamp.shift=30min", "future-timestamps", `30 min`, `^message.timestamp.type=LogAppendTime$`},
	{"backlog=20GB produce=50MB/d retention.ms=2h", "retention-time-exceeded", `up to 7 d \(segment.ms\)`, `^segment.ms=`},
	{"backlog=20GB produce=50MB/d retention.ms=2h horizon=5d", "retention-time-exceeded", `\(segment.ms\)`, `^segment.ms=`},
	{"backlog=20GB produce=100kB/s retention.ms=1h", "retention-time-exceeded", `2 h 59 min \(segment.bytes\)`, `^segment.ms=`},
	{"produce=500B/s burst.rate=50MB/s burst.for=1h burst.every=never retention.ms=1d", "retention-time-exceeded", `up to 7 d \(segment.ms\)`, `^segment.ms=`},
	{"produce=5kB/s segment.index.bytes=256KiB retention.ms=1h", "retention-time-exceeded", `\(segment.index.bytes\)`, `^segment.ms=`},

	// Retention by size.
	{"produce=100kB/s retention.bytes=50MB retention.ms=1h horizon=1d", "segment-exceeds-retention-size", `without a warning`, `^segment.bytes=`},
	{"produce=1kB/s retention.bytes=900kB horizon=9d", "segment-exceeds-retention-size", ``, `^segment.ms=`},
	{"produce=5MiB/s retention.bytes=3GiB horizon=1d", "retention-size-exceeded", `between retention checks`, `^log.retention.check.interval.ms=`},
	{"produce=100kB/s retention.bytes=2GiB", "retention-size-exceeded", `only whole segments`, `^segment.bytes=128MiB$`},
	{"retention.bytes=20GiB file.delete.delay.ms=1d", "retention-size-exceeded", `file.delete.delay.ms`, `^file.delete.delay.ms=\S+$`},
	{"kafka.version=3.9 retention.bytes=1000 segment.bytes=300 produce=1B/s record.value=32 batch.records=1 horizon=1d", "retention-size-exceeded", `block of 4096 B`, ``},
	{"remote.storage.enable=true retention.bytes=100GiB local.retention.bytes=2GiB horizon=3d", "retention-size-exceeded", `above local.retention.bytes`, `^segment.bytes=`},
	{"produce=5MiB/s retention.bytes=50GiB horizon=1d", "disk-above-retention-size", `2.82 GiB \(6 %\)`, `^disk=67GiB$`},
	{"retention.bytes=50GiB", "retention-time-not-reached", `needs at least 591 GiB`, `^retention.bytes=600GiB$`},
	{"retention.ms=-1 retention.bytes=50GiB", "unlimited-retention-limited", `not forever`, ``},
	{"cleanup.policy=compact,delete record.keys=1000", "compacted-keys-expire", `even the last value`, ``},
	{"local.retention.ms=1d", "local-retention-ignored", `does nothing without`, `remote.storage.enable=true`},
	{"remote.storage.enable=true", "tiering-frees-no-space", `frees no disk space`, ``},
	{"retention.bytes=50GiB disk=10GiB", "retention-time-not-reached", ``, `^retention.bytes=600GiB disk=743GiB$`},
	{"retention.bytes=50GiB disk=100GiB", "retention-time-not-reached", ``, `^retention.bytes=600GiB disk=743GiB$`},
	{"produce=100MiB/s retention.ms=5min horizon=1d", "retention-check-volume", `29.3 GiB`, `^log.retention.check.interval.ms=30s$`},

	// Segments and files. Fewer segments are never bought with less retention.
	{"segment.index.bytes=4096 retention.ms=1h horizon=5h", "index-full", ``, `^segment.index.bytes=8MiB segment.ms=5min$`},
	{"partitions=100", "too-many-memory-maps", `Raise that limit`, ``},
	{"partitions=100 segment.bytes=100MiB retention.ms=1d", "too-many-memory-maps", `rolled by segment.bytes`, `^segment.bytes=1GiB$`},
	{"partitions=100 segment.ms=10min produce=10kB/s", "too-many-memory-maps", `rolled by segment.ms`, `^segment.ms=1h$`},
	{"partitions=100 replication.factor=3 brokers=3", "too-many-memory-maps", `100 replicas`, `^brokers=6$`},
	{"produce=50MiB/s retention.ms=1d horizon=2d", "many-segments", ``, ``},
	{"segment.bytes=16MiB retention.ms=1d horizon=3d", "many-segments", ``, `^segment.bytes=1GiB$`},
	{"produce=0/s partitions=1000", "preallocated-files", `19.5 GiB.*disk.sparse.files`, `^segment.index.bytes=256KiB$`},
	{"produce=100B/s preallocate=true", "preallocated-files", `With preallocate`, `^preallocate=false$`},
	{"horizon=9d|1h record-timestamp +10y", "writes-rejected", `1 request`, ``},
	{"produce=10/s record.value=500 compression.ratio=8:1", "compression-needs-batches", `only 1 small record`, ``},
	{"compression.ratio=1.5", "compression-expands", `1.5:1`, ``},

	// Compaction.
	{"cleanup.policy=compact record.keys=1000 log.retention.minutes=90 log.retention.bytes=1GiB", "retention-ignored", `ignores log.retention.bytes and log.retention.minutes`, ``},
	{"cleanup.policy=compact record.keys=1000|2d retention.ms=1h", "retention-ignored", `ignores retention.ms`, ``},
	{"cleanup.policy=compact record.keys.distribution=unique produce=1kB/s log.retention.hours=36", "unlimited-growth", `unique`, `^cleanup.policy=compact,delete`},
	{"cleanup.policy=compact record.keys=500 produce=1MiB/s", "active-segment-not-compacted", `rolls by segment.bytes`, `^segment.bytes=64MiB$`},
	{"remote.storage.enable=true retention.bytes=20GiB", "retention-time-not-reached", `retention.bytes deletes`, `^retention.bytes=`},
	{"cleanup.policy=compact record.keys=1000 retention.bytes=1536MiB", "retention-ignored", `ignores retention.bytes`, ``},
	{"cleanup.policy=compact log.cleaner.enable=false record.keys=1000", "cleaner-disabled", `84.4 GiB per day`, `^log.cleaner.enable=true$`},
	{"cleanup.policy=compact,delete log.cleaner.threads=0 record.keys=1000", "cleaner-disabled", `retention does not apply either.*threads=0`, `^log.cleaner.threads=1$`},
	{"cleanup.policy=compact log.cleaner.enable=false produce=37GB/d disk=500GB", "cleaner-disabled", ``, `^log.cleaner.enable=true$`},
	{"cleanup.policy=compact log.cleaner.enable=false record.keys=1000 disk=500GB", "disk-full", ``, `^log.cleaner.enable=true$`},
	{"cleanup.policy=compact record.keys=200000 disk=1GiB horizon=1d", "disk-full", `The largest part is`, `^segment.bytes=32MiB$`},
	{"cleanup.policy=compact produce=10kB/s", "key-count-missing", `record.keys`, ``},
	{"cleanup.policy=compact produce=10kB/s record.keys.distribution=unique", "unlimited-growth", `Every key is unique`, ``},
	{"cleanup.policy=compact record.keys=1000 min.cleanable.dirty.ratio=1", "unlimited-growth", `never compacted`, `^min.cleanable.dirty.ratio=0.5$`},
	{"cleanup.policy=compact record.keys=20000000 horizon=2h", "horizon-too-short", `later reaches`, `^horizon=30d$`},
	{"cleanup.policy=compact,delete retention.ms=1d segment.ms=1h produce=1kB/s record.keys=50000", "compacted-retention-time-exceeded", `merges old segments with newer`, `.`},
	{"cleanup.policy=compact,delete retention.ms=1d produce=1kB/s record.keys=50000", "compacted-retention-time-exceeded", `stays active`, `.`},
	{"cleanup.policy=compact record.keys=100 produce=1kB/s", "active-segment-not-compacted", `up to 7 d.*would use only`, `^segment.ms=1h$`},
	{"cleanup.policy=compact record.keys=100000 produce=1kB/s produce.stop=1d", "active-segment-not-compacted", `does not roll in 30 d.*idle partition`, `^segment.ms=`},
	{"cleanup.policy=compact record.keys=100000 produce=1kB/s produce.stop=1d max.compaction.lag.ms=1h", "active-segment-not-compacted", `idle partition`, ``},
	{"cleanup.policy=compact record.keys=10000000 record.tombstones=5% produce=5kB/s horizon=30d", "tombstone-retention-exceeded", `delete.retention.ms is 1 d`, `^max.compaction.lag.ms=6h$`},
	{"cleanup.policy=compact record.keys=1000000 log.cleaner.dedupe.buffer.size=8MiB horizon=1d", "dedupe-buffer-too-small", `only 314 572 keys`, `^log.cleaner.dedupe.buffer.size=\d+MiB$`},
}

func TestFindings(t *testing.T) {
	t.Parallel()
	for _, c := range findingCases {
		t.Run(c.id+"/"+c.scenario, func(t *testing.T) {
			t.Parallel()
			a := simulated(t, c.scenario)
			findings := Findings(a)
			f := findingWithID(findings, c.id)
			require.NotNil(t, f, "%+v", findings)
			assert.Regexp(t, c.says, plainSpaces(f.Words.String()))
			if c.fix == "" {
				assert.Empty(t, f.Remedies)
			} else {
				assert.Regexp(t, c.fix, settingsText(f.Fixes), f.NoRemedy)
			}
			checkFindings(t, a, findings)
		})
	}
}

func TestFutureTimestampsPrecedeTheirSymptoms(t *testing.T) {
	t.Parallel()
	findings := DetectFindings(simulated(t, "kafka.version=3.9 timestamp.shift=1y partitions=3"))
	assert.Equal(t, "future-timestamps", findings[0].ID)
	assert.NotNil(t, findingWithID(findings, "too-many-memory-maps"))
	assert.Equal(t, "too-many-memory-maps", DetectFindings(simulated(t, "timestamp.shift=30min partitions=100"))[0].ID)
}

func TestEveryFindingHasACase(t *testing.T) {
	doc, err := os.ReadFile("../../docs/json/output.md")
	require.NoError(t, err)
	covered := map[string]bool{"size-limit-per-partition": true, "size-above-expected": true, "size-below-expected": true, "oldest-record-unexplained": true} // in package answer
	for _, c := range findingCases {
		covered[c.id] = true
	}
	for _, id := range why.IDs() {
		assert.True(t, covered[id], "%s has no test case", id)
		assert.True(t, bytes.Contains(doc, []byte("`"+id+"`")), "%s is not documented", id)
	}
}

func TestSoundScenariosHaveNoFindings(t *testing.T) {
	t.Parallel()
	for _, scenario := range []string{
		"",
		"retention.ms=90d produce=100kB/s",
		"retention.ms=1d horizon=3d disk=200GiB",
		"horizon=1d|1h delete-topic",
		"|8d retention.ms=1d",
		"topic.produce=50MB/s partitions=24 replication.factor=3 brokers=6 retention.ms=1d skew=zipf horizon=2d segment.bytes=600MiB", // only the hottest partition has many maps
		"retention.ms=1d|8d retention.ms=7d",
		"retention.ms=-1 produce.stop=1d",
		"retention.ms=-1 produce=0/s backlog=10GiB",
		"partitions=100 replication.factor=3 brokers=10", // the memory maps are spread over the brokers
		"remote.storage.enable=true local.retention.ms=1d",
		"remote.storage.enable=true local.retention.ms=1d cleanup.policy=",
		"cleanup.policy=compact record.keys=1000 min.compaction.lag.ms=1d",
		"cleanup.policy=compact record.keys=1000000 record.tombstones=5%",
	} {
		assert.Empty(t, DetectFindings(simulated(t, scenario)), scenario)
	}
}

// The contract of every remedy of every finding, over random scenarios.
func TestRemediesKeepTheirPromises(t *testing.T) {
	t.Parallel()
	choices := [][]string{
		{"produce=0/s", "produce=200B/s", "produce=20kB/s", "produce=1MB/s", "topic.produce=3MB/s", "topic.produce=900/s skew=zipf"},
		{"retention.ms=-1", "retention.ms=1min", "retention.ms=2h", "log.retention.hours=24"},
		{"", "", "retention.bytes=0", "retention.bytes=3MiB", "retention.bytes=2GiB"},
		{"", "segment.bytes=32MiB", "segment.ms=30min", "segment.index.bytes=16KiB", "preallocate=true"},
		{"", "", "log.retention.check.interval.ms=1h", "file.delete.delay.ms=3h", "timestamp.shift=40min", "timestamp.shift=-2d", "produce.daily=20,180"},
		{"", "", "", "cleanup.policy=", "remote.storage.enable=true", "cleanup.policy=compact record.keys=50000", "cleanup.policy=compact,delete",
			"cleanup.policy=compact,delete record.keys=5000000 record.tombstones=5%", "cleanup.policy=compact log.cleaner.enable=false"},
		{"", "partitions=12", "partitions=400 replication.factor=3 brokers=4"},
		{"", "disk=1GiB", "disk=100GB", "disk=5GiB disk.sparse.files=false"},
		{"horizon=1h", "horizon=3d", "horizon=3d"},
	}
	inputs := rapid.Custom(func(t *rapid.T) (in core.Input) {
		for _, alternatives := range choices {
			for setting := range strings.FieldsSeq(rapid.SampledFrom(alternatives).Draw(t, "setting")) {
				key, value, _ := strings.Cut(setting, "=")
				require.NoError(t, in.Set(key, value))
			}
		}
		require.NoError(t, in.Set("steps", rapid.SampledFrom([]string{"", "", "", "20min retention.ms=1h", "30min restart 10min"}).Draw(t, "steps")))
		return in
	}).Filter(func(in core.Input) bool {
		_, err := core.NewScenario(in)
		return err == nil
	})
	testseed.CheckFew(t, 3, func(t *rapid.T) {
		s, _ := core.NewScenario(inputs.Draw(t, "input"))
		a := core.Run(s)
		checkFindings(t, &a, Findings(&a))
	})
}

// checkFindings checks the text and links of findings, and simulates each remedy independently.
func checkFindings(t require.TestingT, a *core.Answer, findings []Finding) {
	detected := fit.OfAnswer(a, outcome.RunToEnd).Why().Findings()
	for i, f := range findings {
		require.NotEmpty(t, f.Links, f.ID)
		for _, link := range f.Links {
			assert.Regexp(t, `^https://(kafka\.apache\.org/documentation/#|github\.com/apache/kafka/blob/4\.3\.1/|issues\.apache\.org/jira/browse/KAFKA-)\w`, link.URL, f.ID)
		}
		text := plainSpaces(f.Words.String())
		assert.Regexp(t, `^([A-Z]|[a-z]+\.[a-z]|\d).*\.$`, text, f.ID)
		assert.NotRegexp(t, `\b1 (segments|partitions|replicas|files|requests|keys)\b|  |\.\.|%!|-\d+(\.\d+)? |never (per|and|\()`, text, f.ID)
		if detected[i].Fixes != nil {
			assert.NotEqual(t, len(f.Remedies) > 0, f.NoRemedy != "", "%s has either a remedy or a reason", f.ID)
		}
		for _, r := range f.Remedies {
			checkRemedy(t, a, findings, f, r)
		}
	}
}

func checkRemedy(t require.TestingT, a *core.Answer, before []Finding, f Finding, r Remedy) {
	name, in := f.ID+": "+settingsText(r.Settings), a.Scenario.Input()
	for _, fix := range r.Settings {
		require.NoError(t, in.Set(fix.Key, fix.Value), name)
	}
	s, err := core.NewScenario(in)
	require.NoError(t, err, name)
	fixed := core.Run(s)
	assert.Equal(t, fixed.Timeline.Peak().Allocated.Bytes, r.Peak, name)

	sizesUnknown := f.ID == "cleaner-disabled" && outcome.KeysAssumed(&fixed)
	for _, n := range DetectFindings(&fixed) {
		assert.NotEqual(t, f.Title, n.Title, "%s leaves the finding", name)
		if old := findingWithID(before, n.ID); old == nil && n.Warn && r.Settings[0].Key != "horizon" && !sizesUnknown && n.ID != "horizon-too-short" {
			assert.True(t, f.Warn && slices.Index(why.IDs(), n.ID) > slices.Index(why.IDs(), f.ID) && !strings.HasPrefix(n.ID, "disk-full"), "%s causes %s", name, n.ID)
			assert.Contains(t, r.Effect, n.Title, name)
		}
	}

	from, to := a.Scenario.Log(), s.Log()
	lower := func(from, to int64) bool { return to >= 0 && (from < 0 || to < from) }
	loses := lower(int64(from.RetentionMs), int64(to.RetentionMs)) || lower(int64(from.RetentionBytes), int64(to.RetentionBytes)) || to.Delete && !from.Delete
	if loses {
		assert.True(t, r.DeletesData, name)
		assert.Contains(t, []string{"disk-full", "disk-nearly-full", "unlimited-growth"}, f.ID, name)
		assert.False(t, from.Compact && findingWithID(before, "retention-ignored") == nil, name)
	}
}

func TestVerificationIsBoundedAndCanBeCanceled(t *testing.T) {
	t.Parallel()
	a := simulated(t, "retention.bytes=8GiB disk=10Gi produce=50MB/s horizon=1h")
	detected := DetectFindings(a)
	for _, f := range detected {
		assert.Empty(t, f.Remedies, f.ID)
	}
	runs := 0
	verified, ok := VerifyFixes(a, detected, func(s core.Scenario) (core.Answer, bool) {
		runs++
		return core.Run(s), true
	})
	require.True(t, ok)
	assert.Equal(t, Findings(a), verified)
	assert.LessOrEqual(t, runs, remedy.MaxTrials*len(detected))

	runs = 0
	_, ok = VerifyFixes(a, detected, func(core.Scenario) (core.Answer, bool) {
		runs++
		return core.Answer{}, false
	})
	assert.False(t, ok)
	assert.Equal(t, 1, runs)
}

func BenchmarkFindings(b *testing.B) {
	var in core.Input
	for key, value := range map[string]string{"retention.bytes": "8GiB", "disk": "10GiB", "produce": "5MB/s"} {
		require.NoError(b, in.Set(key, value))
	}
	s, err := core.NewScenario(in)
	require.NoError(b, err)
	a := core.Run(s)
	b.Run("detect", func(b *testing.B) {
		for b.Loop() {
			DetectFindings(&a)
		}
	})
	b.Run("verify", func(b *testing.B) {
		for b.Loop() {
			Findings(&a)
		}
	})
}
