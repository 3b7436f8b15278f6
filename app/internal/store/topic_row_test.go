package store

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/partsize/partsize/calc/link"
)

func withTopic(row string) *Store {
	s := New(nil)
	s.Open("view=sizing&topic.produce=1MB/s")
	s.Set(link.MoreTopics, row)
	return s
}

// typeInto sets a column to each prefix of a text in turn.
func typeInto(s *Store, row int, column, text string) {
	for n := range len(text) + 1 {
		s.SetTopic(link.MoreList, row, column, text[:n])
	}
}

func TestColumnsEditTheOverrides(t *testing.T) {
	t.Parallel()
	s := withTopic("b,6,3,1MB/s,,segment.ms=1h")
	typeInto(s, 0, "retention.ms", "3 d")
	s.SetTopic(link.MoreList, 0, PolicyColumn, Tiered)
	typeInto(s, 0, "local.retention.ms", "6h")
	assert.Equal(t, "b,6,3,1MB/s,,segment.ms=1h retention.ms=3d remote.storage.enable=true local.retention.ms=6h", s.Text(link.MoreTopics))
	assert.Equal(t, "segment.ms=1h", s.TopicRows(link.MoreList)[1].Text(link.OverridesColumn))

	// A setting that loses its field is listed with the others.
	s.SetTopic(link.MoreList, 0, PolicyColumn, "compact")
	row := s.TopicRows(link.MoreList)[1]
	assert.Equal(t, "record.keys", row.PolicyDetail())
	assert.Equal(t, "segment.ms=1h local.retention.ms=6h", row.Text(link.OverridesColumn))
}

func TestOtherSettingsKeepTheColumns(t *testing.T) {
	t.Parallel()
	s := withTopic("b,6,3,1MB/s,,retention.ms=3d cleanup.policy=compact record.keys=9")
	typeInto(s, 0, link.OverridesColumn, "record.keys.distribution=unique retention.ms=12h")
	row := s.TopicRows(link.MoreList)[1]
	assert.Equal(t, []string{"12h", "compact", "9", "record.keys.distribution=unique"},
		[]string{row.Text("retention.ms"), row.Text(PolicyColumn), row.Text("record.keys"), row.Text(link.OverridesColumn)})
}

func TestEditedColumnLosesItsOrigin(t *testing.T) {
	t.Parallel()
	s := withTopic("b,6,3,1MB/s,,retention.ms=3d segment.ms=1h maybe.inherited=retention.ms%2Csegment.ms")
	s.SetTopic(link.MoreList, 0, "retention.ms", "1d")
	assert.Equal(t, "b,6,3,1MB/s,,segment.ms=1h retention.ms=1d maybe.inherited=segment.ms", s.Text(link.MoreTopics))
}

func TestVolumeIsAThroughputOrASize(t *testing.T) {
	t.Parallel()
	for row, index := range []int{MainRow, 0} {
		s := withTopic("b,6,3,,,")
		for _, c := range []struct{ text, key string }{{"400GB", TopicSize}, {"400GB/d", PerTopic}, {"2 TiB", TopicSize}, {"5", PerTopic}} {
			typeInto(s, index, VolumeColumn, c.text)
			r := s.TopicRows(link.MoreList)[row]
			assert.Equal(t, c.key, r.Key(VolumeColumn), c.text)
			assert.Len(t, r.settings.Only(PerTopic, TopicSize), 1, c.text)
		}
	}

	s := withTopic("b,6,3,1MB/s,,topic.size=2TB")
	typeInto(s, 0, VolumeColumn, "5MB/s")
	assert.Equal(t, "b,6,3,5MB/s,,topic.size=2TB", s.Text(link.MoreTopics), "a half-typed throughput does not replace a size")
}

func TestPolicyOverridesTheBrokersDefault(t *testing.T) {
	t.Parallel()
	s := withTopic("b,6,3,1MB/s,,")
	s.Set("log.cleanup.policy", "compact")
	assert.Equal(t, "compact", s.TopicRows(link.MoreList)[1].Text(PolicyColumn))
	s.SetTopic(link.MoreList, 0, PolicyColumn, "delete")
	assert.Equal(t, "b,6,3,1MB/s,,cleanup.policy=delete", s.Text(link.MoreTopics))
}

func TestTypingANameAddsATopic(t *testing.T) {
	t.Parallel()
	s := withTopic("b,12,2,1MB/s,,")
	typeInto(s, 1, link.NameColumn, "logs")
	assert.Equal(t, "b,12,2,1MB/s,,;logs,12,2,,,", s.Text(link.MoreTopics))
	s.Undo()
	assert.Equal(t, "b,12,2,1MB/s,,", s.Text(link.MoreTopics))
}

func TestLogDirsField(t *testing.T) {
	t.Parallel()
	for _, text := range []string{"1", "2", "/x,/y", "0", "101"} {
		s := New(nil)
		s.Set(LogDirs, text)
		assert.Equal(t, text, s.Text(LogDirs))
		assert.Equal(t, text, s.LogDirsField().Text)
		assert.Equal(t, text == "0" || text == "101", s.LogDirsField().Problem != "", text)
	}
}
