package usage

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"

	"github.com/partsize/partsize/calc/placement"
	"github.com/partsize/partsize/calc/units"
)

func TestOnlyEqualShapesShareALayout(t *testing.T) {
	layoutWith := func(change func(*Cluster, *Topic)) *layout {
		c := Cluster{Version: units.V4_3, Seed: 1, Brokers: UniformBrokers(4, 2, placement.DirSpec{Path: "/a"}, placement.DirSpec{Path: "/b"})}
		topics := []Topic{{Name: "t", Replication: 2, Profiles: []int{0}}}
		change(&c, &topics[0])
		l, err := NewPlacement(c, topics).layout(0)
		require.NoError(t, err)
		return l
	}
	first := layoutWith(func(*Cluster, *Topic) {})
	assert.Same(t, first, layoutWith(func(c *Cluster, topic *Topic) { *c, topic.Rate = c.WithDisk(units.TiB), 5 }))

	seen := map[*layout]bool{first: true}
	for name, change := range map[string]func(*Cluster, *Topic){
		"seed":        func(c *Cluster, _ *Topic) { c.Seed++ },
		"version":     func(c *Cluster, _ *Topic) { c.Version = units.V3_0 },
		"internal":    func(c *Cluster, _ *Topic) { c.Internal = true },
		"order":       func(c *Cluster, _ *Topic) { c.Order = Order{{"t"}} },
		"rack":        func(c *Cluster, _ *Topic) { c.Brokers[0].Rack = "other" },
		"fenced":      func(c *Cluster, _ *Topic) { c.Brokers[0].Fenced = true },
		"cordoned":    func(c *Cluster, _ *Topic) { c.Brokers[0].Cordoned = []string{"/a"} },
		"path":        func(c *Cluster, _ *Topic) { c.Brokers[0].Dirs[0].Path = "/c" },
		"name":        func(_ *Cluster, t *Topic) { t.Name = "u" },
		"partitions":  func(_ *Cluster, t *Topic) { t.Profiles = []int{0, 0} },
		"replication": func(_ *Cluster, t *Topic) { t.Replication++ },
		"assignment":  func(_ *Cluster, t *Topic) { t.Assignment = [][]int32{{1, 2}} },
		"dirs":        func(_ *Cluster, t *Topic) { t.Assignment, t.Dirs = [][]int32{{1, 2}}, [][]string{{"/a", "/b"}} },
	} {
		l := layoutWith(change)
		assert.False(t, seen[l], name)
		seen[l] = true
	}
}

func TestFirstAtEqualsTheSumOfEveryLogDirectory(t *testing.T) {
	t.Parallel()
	rapid.Check(t, func(t *rapid.T) {
		w := &Workload{Horizon: 199, Span: 10, Topics: []Topic{{Name: "t", Replication: 2, Profiles: []int{0, 1, 2, 3, 0, 1, 2}}}}
		for range 4 {
			sizes := rapid.Map(rapid.IntRange(0, 100), func(n int) units.Bytes { return units.Bytes(n) })
			w.Profiles = append(w.Profiles, NewProfile(rapid.SliceOfN(sizes, w.Len(), w.Len()).Draw(t, "series")))
		}
		e := Evaluate(w, NewPlacement(DefaultSite().With(5, 0), w.Topics))
		mark, want := units.Bytes(rapid.IntRange(1, 300).Draw(t, "mark")), units.Never
		for i := range e.Placements() {
			l, err := e.layout(i)
			require.NoError(t, err)
			for _, partitions := range l.partitionsOf {
				want = min(want, FirstAt(e.Sum(nil, partitions), mark, e.Span))
			}
		}
		got, err := e.FirstAt(mark)
		require.NoError(t, err)
		assert.Equal(t, want, got)
	})
}
