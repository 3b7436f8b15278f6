package store

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/partsize/partsize/app/internal/view"
	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/link"
	"github.com/partsize/partsize/calc/units"
)

func enter(s *Store, row int, key, text string) { s.Plan.Enter(view.RowField(row, key), text) }

func TestEditedFieldLosesItsOrigin(t *testing.T) {
	t.Parallel()
	s := opened("view=sizing&retention.ms=3d&segment.ms=1h&maybe.inherited=retention.ms,segment.ms")
	enter(s, 0, "retention.ms", "1d")
	assert.Equal(t, link.Decode("maybe.inherited=segment.ms"), s.Plan.Document.Topics[0].Origins)
}

func TestOneKindOfLoadReplacesAnother(t *testing.T) {
	t.Parallel()
	s := opened("view=sizing")
	for _, load := range link.Decode("topic.size=400GB&topic.produce=400GB/d&messages=2000&topic.size=2TiB&messages=x") {
		enter(s, 0, load.Key, load.Value)
		r := s.Plan.Document.Topics[0]
		assert.Equal(t, load.Value, FieldText(r, load.Key))
		assert.Equal(t, load.Value, FieldText(r, TopicSize)+FieldText(r, PerTopic)+FieldText(r, Messages))
	}
	s = opened("view=sizing&topic.produce=1MB/s&topic.size=2TB")
	enter(s, 0, PerTopic, "5MB/s")
	assert.Equal(t, "2TB", FieldText(s.Plan.Document.Topics[0], TopicSize), "a topic that starts at its size keeps it")
}

func TestMessagesAreReadAsPeopleWriteThem(t *testing.T) {
	t.Parallel()
	for _, text := range []string{"20000", "20,000", "20k", "20k/s", "20000 msg/s", "20000 records/s", "~20 000", "1.2 million/min", "72M per hour"} {
		s := opened("view=sizing")
		enter(s, 0, Messages, text)
		assert.NotEmpty(t, FieldText(s.Plan.Document.Topics[0], Messages), text)
		if rate, err := units.ParseRate(s.Plan.Document.Topics[0].Settings.Get(PerTopic)); assert.NoError(t, err, text) {
			count, per := rate.Ratio()
			assert.EqualValues(t, 20, count/int64(per), "%s per millisecond", text)
			assert.True(t, rate.Records(), text)
		}
	}
}

func TestOverrides(t *testing.T) {
	t.Parallel()
	before := view.Pairs{{Key: "skew", Value: "zipf 0.6"}, {Key: "steps", Value: "2d retention.ms=1d"}}
	for text, want := range map[string]string{
		OverridesText(before):                        "",
		OverridesText(before) + " segment.ms = 2 h":  "segment.ms=2 h",
		"cleanup.policy=compact,delete, rf=2 skew=x": "cleanup.policy=compact,delete&replication.factor=2&skew=x&steps=",
	} {
		changes, problem := OverrideChanges(before, text, IsSetting)
		assert.Empty(t, problem, text)
		assert.Equal(t, link.Decode(want), changes, text)
	}
	for text, want := range map[string]string{
		"segment": "key=value", "segment.ms=": "Enter a value", "segmnt.ms=1h": "segment.ms?", "skew=a skew=b": "twice", "sasl.password=x": "sasl.password",
	} {
		changes, problem := OverrideChanges(before, text, IsSetting)
		assert.Contains(t, problem, want)
		assert.Empty(t, changes, text)
	}
}

func TestEverySettingIsReachableAsAnOverride(t *testing.T) {
	t.Parallel()
	for _, row := range core.Settings() {
		changes, _ := OverrideChanges(nil, row.Key+"=1", IsSetting)
		assert.Equal(t, view.Pairs{{Key: row.Key, Value: "1"}}, changes)
	}
}

func TestPlanAsksForAnUnclearUnit(t *testing.T) {
	t.Parallel()
	assert.Contains(t, UnitProblem("retention.ms", "7"), "7d")
	assert.Contains(t, UnitProblem("horizon", "12m"), "12 months or 12 min")
	assert.Contains(t, UnitProblem("local.retention.ms", "6 m"), "6 months or 6 min")
	for _, text := range []string{"12min", "12 months", "-1", "604800000", "medium"} {
		assert.Empty(t, UnitProblem("retention.ms", text), text)
	}
}
