package provider

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"

	"github.com/partsize/partsize/calc/conf"
	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/internal/base/testsize"
)

// withFix edits the text of a request as a user would, without [Request.Apply].
func withFix(text string, f Fix) string {
	words := slices.DeleteFunc(strings.Fields(text), func(word string) bool {
		key, _, _ := strings.Cut(word, "=")
		return slices.Contains(f.Unset, key)
	})
	for _, p := range f.Edits() {
		if p.Target() != reassign.Main.Target() { // it is no option of a request
			words = append(words, p.Target()+"="+p.Value)
		}
	}
	return strings.Join(words, " ")
}

// checkFixes enters each fix of a request. Kafka must accept it, its finding must be gone, there must be no new violation
// and nothing worse, and less data may be retained only by a fix that says so.
func checkFixes(t require.TestingT, s *Service, text string) {
	text = "linger.ms=5 " + text // a request with only options would have no topic
	r, err := Parse(s, text)
	require.NoError(t, err, text)
	before := Check(r)
	for _, v := range before {
		for _, f := range v.Fixes {
			context := fmt.Sprintf("%s %s: %q for %q", s.ID, text, f.Text, v.Sentence)
			fixed, err := Parse(s, withFix(text, f))
			require.NoError(t, err, context)
			if slices.Contains(f.Edits(), reassign.Main) {
				fixed.balance(true)
			}
			require.NoError(t, core.ValidateTopic(fixed.Input(0)), context)
			fixed.prepare()
			for _, after := range fixed.evaluate() {
				// A retention time that reaches the recommended usage would delete more than the service does.
				keepsMore := s.Cleans && v.Breach() && f.Loses && after.Effect == Advised
				if after.sameFinding(&v) && !keepsMore {
					require.True(t, after.Effect == Noted && v.Effect != Noted, "%s leaves %q", context, after.Sentence)
				}
				if after.Breach() || after.Effect < min(v.Effect, Noted) {
					old := slices.ContainsFunc(before, func(b Verdict) bool { return b.sameFinding(&after) && b.Effect <= after.Effect })
					require.True(t, old, "%s causes %q", context, after.Sentence)
				}
			}
			for _, p := range f.Edits() {
				require.NotEqual(t, "cleanup.policy", p.Target(), context)
			}
			_, deletes := fixed.policy(&fixed.Topics[0])
			for _, key := range []conf.ID{conf.RetentionMs, conf.RetentionBytes} {
				was, _ := r.number(&r.Topics[0], key)
				if now, _ := fixed.number(&fixed.Topics[0], key); deletes && more(was, now) {
					require.True(t, f.Loses && strings.HasSuffix(f.Main.Target(), key.String()), context)
				}
			}
		}
	}
}

func TestEveryFixWorks(t *testing.T) {
	t.Parallel()
	choices := [][]string{
		{"produce=20kB/s", "produce=1MB/s", "produce=6MB/s", "topic.produce=3MB/s", "topic.produce=90MB/s"},
		{"partitions=3", "partitions=40", "partitions=400"},
		{"retention.ms=90min", "retention.ms=2d", "retention.ms=40d", "retention.ms=-1"},
		{"retention.bytes=500MB", "retention.bytes=50GiB", "retention.bytes=-1"},
		{"segment.bytes=32MiB", "segment.bytes=1GiB", "segment.ms=1h"},
		{"replication.factor=2", "replication.factor=3"},
		{"brokers=2", "brokers=6"},
		{"disk=100GiB", "disk=2TiB", "disk=20TiB", "disk=500GiB auto.scaling.target=60", "disk=1TiB volumes=2"},
		{"storage=2TB", "storage=6TB throughput=300", "units=4", "vcpus=12"},
		{"remote.storage.enable=true", "remote.storage.enable=true local.retention.ms=1h", "cleanup.policy=compact record.key=16 record.keys=100000"},
		{"max.message.bytes=20MiB", "min.insync.replicas=1", "skew=zipf"},
	}
	rapid.Check(t, func(t *rapid.T) {
		s := rapid.SampledFrom(services).Draw(t, "service")
		words := []string{"partitions=1"}
		if len(s.Plans) > 0 {
			words = append(words, "plan="+rapid.SampledFrom(s.Plans).Draw(t, "plan").ID)
		}
		for _, values := range choices {
			if rapid.Bool().Draw(t, "set") {
				words = append(words, rapid.SampledFrom(values).Draw(t, "value"))
			}
		}
		// Tiered, compacted and skewed topics take seconds to reach their steady state.
		slow := slices.ContainsFunc(words, func(w string) bool {
			return strings.HasPrefix(w, "remote.") || strings.HasPrefix(w, "cleanup.") || strings.HasPrefix(w, "skew")
		})
		if slow || !testsize.Full() {
			words = append(words, "horizon=1d")
		}
		text := strings.Join(words, " ")
		if slow {
			text = strings.Replace(text, "=90MB/s", "=2MB/s", 1)
		}
		if _, err := Parse(s, text); err != nil {
			t.Skip("invalid input")
		}
		checkFixes(t, s, text)
	})
}

func TestFixes(t *testing.T) {
	t.Parallel()
	for _, c := range []struct {
		service *Service
		text    string
		want    []string
	}{
		// The disk must hold the data (594 GiB), not only the two segments that Yandex requires.
		{&yandexKafka, "produce=1MiB/s", []string{"set disk to 743GiB"}},
		{&yandexKafka, "partitions=1", nil},
		{&amazonMSK, "remote.storage.enable=true cleanup.policy=compact", []string{"set remote.storage.enable to false"}},
		// Turning tiering off would delete the remote data.
		{&aiven, "was:remote.storage.enable=true remote.storage.enable=true cleanup.policy=compact", nil},
		{&ibmEventStreams, "storage=2TB topic.produce=100MB/s partitions=20", []string{"set throughput to 300 MB/s and set storage to 4TB"}},
		{&amazonMSK, "plan=serverless segment.ms=1h min.insync.replicas=1", []string{"remove segment.ms and min.insync.replicas"}},
		{&ociStreaming, "topic.produce=5MB/s partitions=2", []string{"set partitions to 5"}},
		{&eventHubs, "plan=basic topic.produce=3MB/s partitions=4", []string{"set plan to standard and set units to 3"}},
		{nil, "replication.factor=3 brokers=2", []string{"set brokers to 3"}},
	} {
		r, err := Parse(c.service, c.text)
		require.NoError(t, err, c.text)
		var got []string
		for _, f := range Decide(Check(r)).Fixes {
			got = append(got, f.Text)
		}
		assert.Equal(t, c.want, got, c.text)
	}
}

// A tiered topic frees disk space through its local limit, which loses nothing.
func TestTieredFixKeepsData(t *testing.T) {
	t.Parallel()
	r, err := Parse(&amazonMSK, "remote.storage.enable=true produce=500kB/s disk=100GiB")
	require.NoError(t, err)
	fixes := Decide(Check(r)).Fixes
	require.Len(t, fixes, 2)
	assert.Equal(t, "local.retention.bytes", fixes[1].Main.Target())
	assert.False(t, fixes[1].Loses)

	fixed := r
	require.NoError(t, fixed.Apply(fixes[1]))
	assert.False(t, Decide(Check(fixed)).Breach())
	assert.True(t, Decide(Check(r)).Breach(), "the original request is unchanged")
}
