package link

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"pgregory.net/rapid"
)

func TestAnyValueSurvivesALink(t *testing.T) {
	t.Parallel()
	rapid.Check(t, func(t *rapid.T) {
		pairs := Pairs{{Key: Record, Value: strings.ReplaceAll(rapid.String().Draw(t, "value"), broken, "")}}
		assert.Equal(t, pairs, Decode(Encode(pairs)))
	})
}

func TestMigrationsRunFromTheLinksVersion(t *testing.T) {
	t.Parallel()
	add := func(key string) migration { return func(p Pairs) Pairs { return p.With(key, "1") } }
	for from, want := range map[int]string{1: "v=1&a=1&b=1", 2: "v=1&b=1", 3: "", 7: ""} {
		assert.Equal(t, want, Encode(migrate(nil, from, []migration{add("a"), add("b")})), from)
	}
}

func TestTopicListsRoundTrip(t *testing.T) {
	t.Parallel()
	for _, list := range Lists {
		topics, ok := list.ParseLines("orders 12 retention.ms=3d cleanup.policy=compact,delete\naudit 3")
		assert.True(t, ok, list.Key)
		again := list.Parse(list.Format(topics))
		if assert.Len(t, again, 2, list.Key) {
			assert.ElementsMatch(t, Pairs{{Key: "partitions", Value: "12"}, {Key: "retention.ms", Value: "3d"}, {Key: "cleanup.policy", Value: "compact,delete"}},
				list.Settings(again[0]), list.Key)
			assert.Equal(t, list.Lines(topics), list.Lines(again), list.Key)
		}
	}
}

func TestSteps(t *testing.T) {
	t.Parallel()
	for _, kind := range StepKinds {
		steps := []Step{NewStep(kind.Name, "10")}
		assert.Equal(t, steps, ParseSteps(FormatSteps(steps)))
	}
	assert.Equal(t, []Step{{"traffic", "5", []string{"", "3"}}}, ParseSteps("traffic,5,3"), "the older form has no empty arguments")
}

func TestParseEmbed(t *testing.T) {
	t.Parallel()
	e, scenario := ParseEmbed("#v=1&view=chart,pie&lock=log.retention.hours,nothing&theme=dark&partitions=3")
	assert.Equal(t, "v=1&partitions=3", scenario)
	assert.Equal(t, []string{PartChart}, e.Parts)
	assert.Equal(t, []string{"retention.ms"}, e.Locked)
	assert.Len(t, e.Problems, 2)
}
