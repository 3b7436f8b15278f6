package answer_test

import (
	"context"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"

	"github.com/partsize/partsize/calc/answer"
	"github.com/partsize/partsize/calc/card"
	"github.com/partsize/partsize/calc/chart"
	"github.com/partsize/partsize/calc/conf"
	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/internal/base/testseed"
	"github.com/partsize/partsize/calc/inventory"
	"github.com/partsize/partsize/calc/link"
	"github.com/partsize/partsize/calc/provider"
	"github.com/partsize/partsize/calc/sizing"
	"github.com/partsize/partsize/calc/units"
)

func pairs(text string) (settings []core.Pair) {
	for field := range strings.FieldsSeq(text) {
		key, value, _ := strings.Cut(field, "=")
		settings = append(settings, core.Pair{Key: key, Value: value})
	}
	return settings
}

func edits(text string) conf.Edits { return link.Pairs(pairs(text)).Edits() }

func ask(t require.TestingT, s *answer.Scenario, q answer.Question) *answer.Answer {
	a, err := answer.Ask(context.Background(), s, q)
	require.NoError(t, err)
	return a
}

// cluster is a random cluster, as a description, as settings and as a link.
type cluster struct {
	description string
	topics      []string
	ofTopics    string // the settings that stand for the description
	ordered     bool   // the order of creation, which only the description has, changes nothing
	settings    string // without the disk
	link        string
}

// drawCluster draws up to three topics with uneven partition counts and skew, on brokers with racks and several volumes.
func drawCluster(t *rapid.T) (c cluster) {
	brokers, dirs := rapid.IntRange(3, 9).Draw(t, "brokers"), rapid.SampledFrom([]int{1, 1, 2, 3}).Draw(t, "dirs")
	c.settings = fmt.Sprintf("brokers=%d racks=%d log.dirs=%s placement=%s", brokers, rapid.SampledFrom([]int{1, 2, 3}).Draw(t, "racks"),
		strings.Join([]string{"/a", "/b", "/c"}[:dirs], ","), rapid.SampledFrom([]string{"kafka", "kafka", "balanced"}).Draw(t, "placement"))
	var described, rows []string
	for i, name := range []string{"orders", "clicks", "audit"}[:rapid.IntRange(1, 3).Draw(t, "topics")] {
		partitions, replication := rapid.IntRange(1, 14).Draw(t, "partitions"), rapid.IntRange(1, 3).Draw(t, "replication")
		rate, hours := rapid.SampledFrom([]string{"300kB/s", "2MB/s", "9MB/s"}).Draw(t, "rate"), rapid.SampledFrom([]int{6, 24, 72}).Draw(t, "hours")
		skew := rapid.SampledFrom([]string{"even", "even", "zipf"}).Draw(t, "skew")
		described = append(described, fmt.Sprintf(`{"name":%q,"partitions":%d,"replication.factor":%d,"produce":%q,"skew":%q,"settings":{"retention.ms":"%dh"}}`,
			name, partitions, replication, rate, skew, hours))
		c.topics = append(c.topics, name)
		c.ofTopics += fmt.Sprintf(" %[1]s:partitions=%[2]d %[1]s:replication.factor=%[3]d %[1]s:topic.produce=%[4]s %[1]s:skew=%[5]s %[1]s:retention.ms=%[6]dh",
			name, partitions, replication, rate, skew, hours)
		if i == 0 {
			c.link = fmt.Sprintf("topic.name=%s&partitions=%d&replication.factor=%d&topic.produce=%s&skew=%s&retention.ms=%dh", name, partitions, replication, rate, skew, hours)
		} else {
			rows = append(rows, fmt.Sprintf("%s,%d,%d,%s,%s,retention.ms%%3D%dh", name, partitions, replication, rate, skew, hours))
		}
	}
	c.ordered = dirs == 1 || len(c.topics) == 1
	c.description = `{"format":"partsize-cluster/1","topics":[` + strings.Join(described, ",") + `]}`
	c.link = "v=1&c-source=scenario&" + strings.ReplaceAll(c.settings, " ", "&") + "&" + c.link + "&more.topics=" + strings.Join(rows, ";")
	if !c.ordered {
		c.link += "&spread=auto" // an older link lists its topics in the order of creation, as a description does
	}
	return c
}

func (c cluster) load(more string) *answer.Scenario {
	if !c.ordered {
		return answer.Load(answer.Input{Topics: c.topics, Settings: pairs(c.settings + c.ofTopics + " " + more), Topic: "orders"})
	}
	return answer.Load(answer.Input{
		Files: []inventory.Source{{Name: "c.json", Data: []byte(c.description)}}, Settings: pairs(c.settings + " " + more), Topic: "orders",
	})
}

func TestQuestionsAgreeOnACluster(t *testing.T) {
	t.Parallel()
	testseed.CheckFew(t, 3, func(t *rapid.T) {
		c := drawCluster(t)
		sized := ask(t, c.load(""), answer.Size{})
		checkSameFullestLogDirectory(t, c, sized)
		checkSameVerdict(t, c, sized)
		checkEveryFixFits(t, c, sized)
	})
}

// Two equal topics share one simulation. With a second one, this plan would be too large to be simulated in full.
func TestTheMainTopicOfALinkIsLikeAnyOther(t *testing.T) {
	t.Parallel()
	c := cluster{
		ordered: true, settings: "brokers=9 racks=2",
		description: `{"format":"partsize-cluster/1","topics":[
			{"name":"orders","partitions":2,"replication.factor":1,"produce":"9MB/s","settings":{"retention.ms":"24h"}},
			{"name":"clicks","partitions":2,"replication.factor":1,"produce":"9MB/s","settings":{"retention.ms":"24h"}},
			{"name":"audit","partitions":13,"replication.factor":2,"produce":"2MB/s","skew":"zipf","settings":{"retention.ms":"72h"}}]}`,
		link: "v=1&c-source=scenario&brokers=9&racks=2&topic.name=orders&partitions=2&replication.factor=1&topic.produce=9MB/s&skew=even" +
			"&retention.ms=24h&more.topics=clicks,2,1,9MB/s,even,retention.ms%3D24h;audit,13,2,2MB/s,zipf,retention.ms%3D72h",
	}
	checkSameFullestLogDirectory(t, c, ask(t, c.load(""), answer.Size{}))
}

// A broker orders the new replicas of a topic by a hash of its name, so the name decides which of them share a log directory.
func TestTheNameOfALoneTopicReachesItsPlacementInEveryView(t *testing.T) {
	t.Parallel()
	const unnamed = "v=1&c-source=scenario&service=apache-kafka&brokers=6&racks=2&log.dirs=2&disk=34.5GB" +
		"&partitions=5&replication.factor=3&topic.produce=300kB/s&skew=zipf&retention.ms=24h"
	for name, want := range map[string]chart.Status{"": chart.Warning, "&topic.name=orders": chart.Error} {
		state, _ := link.Parse(unnamed + name)
		for _, view := range []card.View{card.Service, card.Cluster} {
			drawn, err := card.New(card.Source{State: state, View: view})
			require.NoError(t, err)
			assert.Equal(t, want, drawn.Status, "%s card of %q", view, name)
		}
	}
}

func checkSameFullestLogDirectory(t require.TestingT, c cluster, sized *answer.Answer) {
	disk := "disk=" + strconv.FormatInt(int64(*sized.Detail.(*sizing.Result).DiskBytes), 10)
	s := c.load(disk)
	state, problems := link.Parse(c.link + "&" + disk)
	require.Empty(t, problems)
	linked := answer.LoadLink(state.Pairs(), state.Options, nil)
	for name, a := range map[string]*answer.Answer{
		"simulate": ask(t, s, answer.Partition{}), "compare": ask(t, s, answer.Compare{With: s}), "cluster": ask(t, s, answer.Cluster{}),
		"check": ask(t, s, answer.Service{ID: "apache-kafka"}), "link, partition": ask(t, linked, answer.Partition{}),
		"link, size": ask(t, linked, answer.Size{}), "link, cluster": ask(t, linked, answer.Cluster{}),
	} {
		assert.Equal(t, answer.OK, a.Status, name)
		assert.Equal(t, sized.Fullest.Size, a.Fullest.Size, name)
		if strings.HasSuffix(name, "size") || strings.HasSuffix(name, "cluster") {
			assert.Equal(t, sized.Fullest.Peak, a.Fullest.Peak, name)
		} else { // these simulate in full, whereas a plan stops each log close to its peak
			full := a.Fullest.Peak
			assert.GreaterOrEqual(t, sized.Fullest.Peak, full-full/1000, name)
			assert.LessOrEqual(t, sized.Fullest.Peak, full+full/200, name)
		}
	}
}

func checkSameVerdict(t *rapid.T, c cluster, sized *answer.Answer) {
	percent := rapid.SampledFrom([]units.Bytes{70, 99, 101}).Draw(t, "percent")
	dirs := units.Bytes(strings.Count(c.settings, "/"))
	disk := "disk=" + strconv.FormatInt(int64(max(sized.Fullest.Peak*percent/100, units.GiB)*dirs), 10)
	s := c.load(disk)
	want := ask(t, s, answer.Cluster{}).Status
	assert.Equal(t, percent < 100, want == answer.Fails)
	assert.Equal(t, want, ask(t, s, answer.Partition{}).Status, "simulate")
	assert.Equal(t, want, ask(t, s, answer.Service{ID: "apache-kafka"}).Status, "check")

	state, _ := link.Parse(c.link + "&service=apache-kafka&" + disk)
	for _, view := range []card.View{card.Partition, card.Service, card.Cluster} {
		drawn, err := card.New(card.Source{State: state, View: view})
		require.NoError(t, err)
		assert.Equal(t, want == answer.Fails, drawn.Status == chart.Error, "%s card", view)
	}
}

func checkEveryFixFits(t *rapid.T, c cluster, sized *answer.Answer) {
	s := c.load("disk=" + strconv.FormatInt(int64(max(sized.Fullest.Peak*7/10, units.GiB))*int64(strings.Count(c.settings, "/")), 10))
	var fixes [][]core.Pair
	for _, v := range ask(t, s, answer.Service{ID: "apache-kafka"}).Detail.([]provider.Verdict) {
		for _, f := range v.Fixes {
			fixes = append(fixes, link.PairsOf(append(conf.Edits{f.Main}, f.Also...)))
		}
	}
	for _, finding := range ask(t, s, answer.Partition{}).Findings(t.Context()) {
		for _, remedy := range finding.Remedies {
			var settings []core.Pair
			for _, f := range remedy.Settings {
				if link.IsTopicSetting(f.Key) {
					f.Key = "orders:" + f.Key
				}
				settings = append(settings, core.Pair{Key: f.Key, Value: f.Value})
			}
			if finding.ID == "disk-full" {
				fixes = append(fixes, settings)
			}
		}
	}
	require.True(t, slices.ContainsFunc(fixes, func(f []core.Pair) bool { return f[0].Key == "disk" }))
	for _, fix := range fixes {
		assert.Equal(t, answer.OK, ask(t, s.With(nil, fix...), answer.Cluster{}).Status, "%v", fix)
	}
}

// A log has 10.8 GB of live data, as much that is dirty, and two segments. One cleaner thread adds at most 61 GiB.
func TestCompactedReplicasAreCleanedOneAtATime(t *testing.T) {
	t.Parallel()
	const settings = "cleanup.policy=compact topic.produce=10MB/s partitions=100 replication.factor=3 brokers=3 record.key=16 record.value=1000 record.keys=10000000"
	want := ask(t, scenarioOf(settings), answer.Size{}).Fullest.Peak
	assert.InDelta(t, 2.4e12, float64(want), 0.1e12)
	for _, q := range []answer.Question{answer.Partition{}, answer.Cluster{}, answer.Service{ID: "apache-kafka"}} {
		a := ask(t, scenarioOf(settings+" disk=3.2TB"), q)
		assert.InEpsilon(t, int64(want), int64(a.Fullest.Peak), 0.001, "%T", q)
		assert.Equal(t, answer.OK, a.Status, "%T", q)
	}
	one := scenarioOf(settings + " partitions=3 topic.produce=300kB/s")
	assert.Equal(t, 3*ask(t, one, answer.Partition{}).Detail.(*core.Answer).Timeline.Peak().Allocated.Bytes, ask(t, one, answer.Cluster{}).Fullest.Peak,
		"three copies can exist together")
}
