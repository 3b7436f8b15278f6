package problem

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/calc/internal/load/scenario"
	"github.com/partsize/partsize/calc/internal/question/solver/problem/problemtest"
	"github.com/partsize/partsize/calc/internal/question/solver/progress"
)

// A solved retention deletes records of each topic that gets it.
func TestGuardsASolvedValueIsForTheTopicsThatAChangeNames(t *testing.T) {
	t.Parallel()
	const settings = "brokers=1 disk=1TB partitions=1 a:topic.produce=1kB/s b:topic.produce=1kB/s c:topic.produce=1kB/s idle:topic.produce=0 " +
		"x-repartition:topic.produce=1kB/s state:topic.produce=1kB/s state:cleanup.policy=compact state:keys=9"
	for name, c := range map[string]struct {
		Question
		set, added, want string
	}{
		"a chosen topic comes first":            {Question{For: Retention, Topic: "a"}, "b c", "", "a"},
		"the only new topic comes next":         {Question{For: Retention}, "a", "b", "b"},
		"also for a size limit":                 {Question{For: SizeLimit}, "a b", "b", "b"},
		"several new topics do not":             {Question{For: SizeLimit}, "a", "b c", "a"},
		"a repartition topic keeps its records": {Question{For: SizeLimit}, "a x-repartition", "", "a"},
		"so does an idle topic":                 {Question{For: Retention}, "a idle", "", "a"},
		"a value for all passes over a state":   {Question{For: Retention, Named: scenario.Named{ForAll: true}}, "state", "", "a b c"},
		"a throughput is also for a state":      {Question{For: Throughput}, "a state", "", "a state"},
	} {
		in := problemtest.Load("", string(c.For), settings)
		c.Named.Set, c.Named.New = strings.Fields(c.set), strings.Fields(c.added)
		p, err := Pose(in, c.Question, progress.New(nil))
		require.NoError(t, err, name)
		solved := p.varied
		if c.For == Throughput {
			solved = p.named
		}
		assert.Equal(t, c.want, strings.Join(p.NamesAt(solved), " "), name)
		if c.For != Throughput {
			assert.Equal(t, !strings.Contains(c.want, " "), p.ChosenName() == c.want, "%s: a command for one topic names it", name)
		}
	}
}
