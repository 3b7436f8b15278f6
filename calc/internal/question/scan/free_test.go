package scan_test

import (
	"fmt"
	"math/rand/v2"
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/calc/answer"
	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/internal/model/snapshot"
	"github.com/partsize/partsize/calc/internal/question/scan"
	"github.com/partsize/partsize/calc/inventory"
	"github.com/partsize/partsize/calc/sim"
	"github.com/partsize/partsize/calc/units"
)

func titles(r *scan.Result) (all []string) {
	for _, o := range r.Free {
		all = append(all, o.Title)
	}
	return all
}

func TestOptionsAreRankedByLoss(t *testing.T) {
	r := example().free(t, 200*GiB, "")
	assert.Equal(t, []string{
		"Move replica orders-3 to /data/b on broker 2", "Set retention.bytes of audit to 81.1 GiB", "Set retention.ms of orders to 5 d",
	}, titles(r), "audit is to blame")
	assert.False(t, r.Free[1].Bounded, "the future timestamp answers every look-up")
	assert.Equal(t, scan.Fits, r.Free[1].Verdict)
	assert.Equal(t, []string{"warehouse"}, r.Free[2].Unread)
	assert.Equal(t, 2*day, r.Free[2].LostHistory)
}

var addedConfig = regexp.MustCompile(`--add-config (\S+)`)

// The log is simulated from its creation, with the suggested change as a step at the time of the scan.
func TestOptionFreesWhatItPromises(t *testing.T) {
	random := rand.New(rand.NewPCG(5, 6))
	for i := range 60 {
		rate, at := units.Bytes(50_000<<random.IntN(6)), 2*day+units.Millis(random.Int64N(int64(10*day)))
		var in core.Input
		simulate := func(until units.Millis, settings ...string) *sim.Simulation {
			for _, setting := range settings {
				key, value, _ := strings.Cut(setting, "=")
				require.NoError(t, in.Set(key, value))
			}
			s, err := core.NewScenario(in)
			require.NoError(t, err)
			return sim.NewSimulation(s.Plan()).Played(until)
		}
		size := simulate(at, fmt.Sprintf("produce=%dB/s", rate)).Usage().Log
		need := size / 100 * units.Bytes(5+random.IntN(60))
		r := newCluster(1, 1, 100*TiB).add(topic{name: "t", rate: rate, age: units.Millis(size * 1000 / rate),
			history: i%2 == 0}).free(t, need, "")
		require.Len(t, r.Free, 1)
		o := r.Free[0]
		require.True(t, o.Enough, o.Title)
		step := fmt.Sprintf("steps=%d %s", at, addedConfig.FindStringSubmatch(o.Commands[0])[1])
		for _, later := range []units.Millis{0, hour, 7 * hour, 23 * hour} {
			freed := size - simulate(at+o.Within+later, step).Usage().Allocated
			assert.GreaterOrEqual(t, freed, o.Freed, "%s after %s", o.Title, later)
			assert.Less(t, freed, o.Freed+size/10+2*GiB, "%s after %s", o.Title, later)
		}
	}
}

// The records of this topic span one day, long ago. A cut that looks small in time would delete all of them.
func TestLossCountsRecordsAndNotOnlyTime(t *testing.T) {
	imported := topic{name: "t", rate: 1e5, age: day, young: true, config: "retention.ms=30d", edit: silentFor(19 * day)}
	o := newCluster(1, 1, TiB).add(imported).free(t, GiB, "").Free[0]
	assert.Equal(t, "Permanently lost: all but the newest 5.63 GiB of each partition of t (at most 31 % of it, "+
		"and nothing from the last 19 d).", o.Loss)

	c := newCluster(1, 1, TiB).add(imported).add(topic{name: "u", rate: 1e5, age: 7 * day, history: true})
	assert.Equal(t, []string{"u"}, c.free(t, 6*GiB, "").Free[0].Topics, "a seventh of u is the smaller loss")
}

func TestUnknownStorageIsNeverDeleted(t *testing.T) {
	for _, config := range []string{"confluent.tier.enable=true", "redpanda.remote.write=true", "redpanda.storage.mode=cloud",
		"remote.storage.enable=true", ""} {
		c := newCluster(1, 1, TiB).add(topic{name: "t", rate: 1e5, age: 7 * day, config: config, history: true})
		if c.Brokers[0].VersionGuess = "v2.8"; config == "" {
			c.Topics[0].Config = nil
		}
		r := c.free(t, GiB, "")
		assert.Empty(t, r.Free, config)
		assert.Contains(t, strings.Join(r.Target.Notes, " "), "Nothing is deleted from topic t, because of", config)
		assert.NotContains(t, r.NoFindings(), "No findings", config)
	}
}

func TestUnknownStorageInFiles(t *testing.T) {
	listing := "node.id=1\n" + listed("/data/a", "t-0", 8, 0)
	for config, deletes := range map[string]bool{"retention.bytes=-1": true, "confluent.tier.enable=true": false} {
		configs := "All configs for topic t are:\n"
		for _, pair := range []string{"cleanup.policy=delete", "retention.ms=7776000000", config} {
			configs += "  " + pair + " sensitive=false synonyms={DYNAMIC_TOPIC_CONFIG:" + pair + "}\n"
		}
		r := ask(t, answer.Scan{Free: GiB}, []inventory.Source{{Name: "ls.txt", Data: []byte(listing)}, {Name: "c.txt", Data: []byte(configs)}})
		assert.Equal(t, deletes, len(r.Free) > 0, config)
	}
}

func TestNoGroupIsBehindNeedsEveryBroker(t *testing.T) {
	c := newCluster(2, 1, TiB).add(topic{name: "t", rate: 1e5, age: 7 * day, history: true})
	unread := func() string { r := c.free(t, GiB, "1"); return r.UnreadText(&r.Free[len(r.Free)-1]) }
	assert.Equal(t, "No consumer group is behind.", unread())
	c.Brokers[1].State, c.Brokers[1].LogDirs = snapshot.Unreachable, nil
	assert.Equal(t, "Consumer groups may be behind: not all offsets were read.", unread())
	c.Groups = []snapshot.Group{{Name: "slow", Offsets: map[string][]snapshot.Commit{"t": {{}}}}}
	assert.Equal(t, "Not yet read by group slow, and possibly by others.", unread())
}

func TestOptionThatIsSlowerThanTheDiskFills(t *testing.T) {
	c := newCluster(1, 1, 100*GiB).add(topic{name: "t", rate: 1e7, age: hour, young: true, history: true})
	assert.NotContains(t, c.free(t, 5*GiB, "").Free[0].Note, "can be full before")
	c.outside[[2]int32{1, 0}] = 65 * GiB
	assert.Contains(t, c.free(t, 5*GiB, "").Free[0].Note, "The disk can be full before this takes effect")
}

func TestStateIsNeverDeleted(t *testing.T) {
	c := newCluster(1, 1, TiB)
	for name, config := range map[string]string{
		"table": "cleanup.policy=compact", "both": "cleanup.policy=compact,delete", "__remote_log_metadata": "", "_schemas": "", "app-store-changelog": "",
	} {
		c.add(topic{name: name, rate: 1e5, age: 7 * day, config: config, history: true})
	}
	r := c.free(t, GiB, "")
	assert.Empty(t, r.Free)
	assert.Contains(t, r.Target.Notes, "No option frees enough. Enlarge the volume, or ask for less.")
}

func TestMovesKeepRacksAndRoom(t *testing.T) {
	build := func() *cluster {
		return newCluster(5, 1, 100*GiB).add(topic{name: "t", replicas: 3, rate: 5e4, age: 7 * day, history: true})
	}
	c := build() // brokers 1 and 4 share a rack, and so do 2 and 5
	c.outside[[2]int32{4, 0}] = 10 * GiB
	o := c.free(t, GiB, "1").Free[0]
	assert.Equal(t, "Move replica t-0 to /data/a on broker 4", o.Title)
	assert.Contains(t, o.Commands[0], `"replicas":[4,2,3],"log_dirs":["/data/a","any","any"]`)

	for name, edit := range map[string]func(*cluster){
		"nearly full": func(c *cluster) { c.outside[[2]int32{4, 0}] = 65 * GiB },
		"cordoned":    func(c *cluster) { c.Brokers[3].LogDirs[0].Cordoned = true },
		"unreachable": func(c *cluster) { c.Brokers[3].State = snapshot.Unreachable },
		"a stopped peer": func(c *cluster) {
			c.Brokers[2].State, c.Brokers[2].LogDirs, c.Topics[0].Partitions[0].Logs = snapshot.Stopped, nil, c.Topics[0].Partitions[0].Logs[:2]
		},
		"moving": func(c *cluster) { c.Topics[0].Partitions[0].Adding = []int32{3} },
	} {
		c = build()
		edit(c)
		assert.Equal(t, scan.KindRetention, c.free(t, GiB, "1:/data/a").Free[0].Kind, name)
	}
}

func TestCombinedAndInsufficientOptions(t *testing.T) {
	c := newCluster(1, 1, TiB).add(topic{name: "a", rate: 1e5, age: 7 * day, history: true}).add(topic{name: "b", rate: 1e5,
		age: 7 * day, history: true})
	r := c.free(t, 70*GiB, "")
	require.Len(t, r.Free, 1)
	assert.Equal(t, []string{"a", "b"}, r.Free[0].Topics)
	assert.True(t, r.Free[0].Enough)

	c.Gaps = []snapshot.Gap{{What: snapshot.GapGroups, Reason: snapshot.Denied}}
	r = c.free(t, 500*GiB, "")
	assert.False(t, r.Free[0].Enough)
	assert.Nil(t, r.Free[0].Unread)
	assert.Contains(t, string(r.Text()), "use only 113 GiB")
}

func TestFreeReusesAForecast(t *testing.T) {
	files := []inventory.Source{example().file()}
	s := load(files)
	earlier, err := answer.Ask(t.Context(), s, answer.Scan{})
	require.NoError(t, err)
	for _, on := range []string{"1:/data/a", "2:/data/a/"} {
		a, err := answer.Ask(t.Context(), s, answer.Scan{Free: 100 * GiB, On: on, Earlier: earlier})
		require.NoError(t, err)
		assert.Equal(t, ask(t, answer.Scan{Free: 100 * GiB, On: on}, files).Free, a.Detail.(*scan.Result).Free)
	}
	assert.Nil(t, earlier.Detail.(*scan.Result).Target)
	_, err = answer.Ask(t.Context(), s, answer.Scan{Free: GiB, On: "7:/data/a", Earlier: earlier})
	assert.ErrorContains(t, err, "--on 7:/data/a: no such log directory")
}

func TestNoReplicaIsMovedToAController(t *testing.T) {
	t.Parallel()
	for roles, isMoved := range map[string]bool{"controller": false, "broker,controller": true} {
		c := newCluster(2, 1, TiB).add(topic{name: "orders", rate: 1e5, age: 7 * day, config: "cleanup.policy=compact"})
		c.Brokers[1].Config = map[string]string{"process.roles": roles}
		assert.Equal(t, isMoved, len(c.free(t, GiB, "1").Free) > 0, roles)
	}
}
