package store

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/partsize/partsize/app/internal/view"
	"github.com/partsize/partsize/calc/link"
)

func withTopic(row string) *Store {
	s := New(nil)
	s.Open("view=sizing&topic.produce=1MB/s")
	s.Set(link.MoreTopics, row)
	return s
}

func enter(s *Store, row int, key, text string) {
	s.SetFields("", view.Pair{Key: view.TopicField(row, key), Value: text})
}

func TestFieldsEditTheOverrides(t *testing.T) {
	t.Parallel()
	s := withTopic("b,6,3,1MB/s,,segment.jitter.ms=1h")
	enter(s, 1, "retention.ms", "3 d")
	enter(s, 1, Policy, Tiered)
	enter(s, 1, "local.retention.ms", "6h")
	assert.Equal(t, "b,6,3,1MB/s,,segment.jitter.ms=1h retention.ms=3d remote.storage.enable=true local.retention.ms=6h", s.Text(link.MoreTopics))
	assert.Equal(t, "segment.jitter.ms=1h", s.TopicRows()[1].Text(Overrides))

	enter(s, 1, Policy, "compact")
	assert.Equal(t, "segment.jitter.ms=1h local.retention.ms=6h", s.TopicRows()[1].Text(Overrides), "a setting that loses its field is listed")
	enter(s, 1, Overrides, "record.key=16")
	assert.Equal(t, "b,6,3,1MB/s,,retention.ms=3d cleanup.policy=compact record.key=16", s.Text(link.MoreTopics))
}

func TestEditedFieldLosesItsOrigin(t *testing.T) {
	t.Parallel()
	s := withTopic("b,6,3,1MB/s,,retention.ms=3d segment.ms=1h maybe.inherited=retention.ms%2Csegment.ms")
	enter(s, 1, "retention.ms", "1d")
	assert.Equal(t, "b,6,3,1MB/s,,segment.ms=1h retention.ms=1d maybe.inherited=segment.ms", s.Text(link.MoreTopics))
}

func TestOneKindOfLoadReplacesAnother(t *testing.T) {
	t.Parallel()
	for row := range 2 {
		s := withTopic("b,6,3,,,")
		for _, load := range link.Decode("topic.size=400GB&topic.produce=400GB/d&messages=2000&topic.size=2TiB&messages=x") {
			enter(s, row, load.Key, load.Value)
			r := s.TopicRows()[row]
			assert.Equal(t, load.Value, r.Text(load.Key))
			assert.Equal(t, load.Value, r.Text(TopicSize)+r.Text(PerTopic)+r.Text(Messages))
		}
	}
	s := withTopic("b,6,3,1MB/s,,topic.size=2TB")
	enter(s, 1, PerTopic, "5MB/s")
	assert.Equal(t, "b,6,3,5MB/s,,topic.size=2TB", s.Text(link.MoreTopics), "a topic that starts at its size keeps it")
}

func TestPolicyOverridesTheBrokersDefault(t *testing.T) {
	t.Parallel()
	s := withTopic("b,6,3,1MB/s,,")
	s.Set("log.cleanup.policy", "compact")
	assert.Equal(t, "compact", s.TopicRows()[1].Text(Policy))
	enter(s, 1, Policy, "delete")
	assert.Equal(t, "b,6,3,1MB/s,,cleanup.policy=delete", s.Text(link.MoreTopics))
}

func TestEachDiskKeepsItsSize(t *testing.T) {
	t.Parallel()
	s := opened("view=sizing&volumes=2&disk=2.6TB")
	for _, dirs := range []string{"3", "", "x", "0", "101", "/x,/y", "12"} {
		enter(s, 0, view.LogDirs, dirs)
		assert.Equal(t, []string{dirs, "2.6TB"}, []string{s.DisksPerBroker(), s.EachDisk()})
	}
	assert.Equal(t, "31.2TB", s.Text("disk"))
}

func TestFieldsTakeWhatPeopleType(t *testing.T) {
	t.Parallel()
	s := opened("view=sizing")
	for _, field := range link.Decode("messages=20,000&disk.price=$0.08&brokers=5") {
		s.SetFields(field.Key, field)
	}
	assert.Equal(t, []string{"20000/s", "0.08", "3"}, []string{s.Text(PerTopic), s.Text(link.DiskPrice), s.Text(link.Racks)})
}

func TestALoadStaysInTheFieldThatItWasTypedInto(t *testing.T) {
	t.Parallel()
	for _, c := range []struct {
		field, text string
		valid       bool
	}{
		{Messages, "12000", true}, {Messages, "12k", true}, {Messages, "1.5M", true}, {Messages, "about 5", false},
		{PerTopic, "50MB/s", true}, {PerTopic, "50M/s", false},
	} {
		s := New(nil)
		s.Open("v=1&view=sizing")
		s.SetFields("", view.Pair{Key: c.field, Value: c.text})
		assert.Equal(t, c.text, s.TopicRows()[0].Text(c.field))
		assert.Equal(t, c.valid, s.IsValid(), c.text)
		assert.Equal(t, c.valid, TopicProblem(c.field, c.text) == "", c.text)
	}
}
