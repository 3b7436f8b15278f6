package main

import (
	"encoding/json"
	"fmt"
	"maps"
	"math"
	"math/rand/v2"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/calc/answer"
	"github.com/partsize/partsize/cmd/internal/testsize"
)

// This file has the law that no byte of today's disks counts twice. Each draw is a steady cluster, which is described in several true but
// partial ways.

// knowledge is what a description has of a topic beside its configs.
type knowledge uint8

const (
	onlyConfigs knowledge = iota
	itsThroughput
	itsSize
)

// partialView is one of those descriptions. total is the key that has the throughput of all topics, or "".
type partialView struct {
	isPullRequest bool
	total         string
	topics        map[string]knowledge
}

var partialViews = []partialView{
	{},
	{total: "throughput"},
	{total: "cluster.produce"},
	{topics: map[string]knowledge{"orders": onlyConfigs}},
	{topics: map[string]knowledge{"orders": itsThroughput}},
	{topics: map[string]knowledge{"orders": itsSize, "clicks": onlyConfigs}},
	{total: "throughput", topics: map[string]knowledge{"orders": itsThroughput, "clicks": itsThroughput}},
	{total: "throughput", topics: map[string]knowledge{"orders": itsSize}},
	{total: "cluster.produce", topics: map[string]knowledge{"orders": itsThroughput}},
	{isPullRequest: true, topics: map[string]knowledge{"orders": onlyConfigs, "clicks": onlyConfigs, "customers": onlyConfigs}},
	{isPullRequest: true, topics: map[string]knowledge{"orders": itsThroughput, "clicks": onlyConfigs, "customers": onlyConfigs}},
	{isPullRequest: true, topics: map[string]knowledge{"orders": itsSize, "clicks": itsThroughput, "customers": itsThroughput}},
}

// steadyTopic has its size and its limit as shares of a disk, and its rate as such a share per day. A compacted one has no days.
type steadyTopic struct{ size, rate, days, limit float64 }

// trueChange has new configs for orders, or a retention or a factor for all topics. lasts is the days of that factor. Any may be 0.
type trueChange struct{ days, limit, defaultDays, factor, lasts float64 }

func (c trueChange) namesOrders() bool { return c.days > 0 || c.limit > 0 }

// dividedCluster has three replicas, and a default retention of 7 days.
type dividedCluster struct {
	brokers, terabytes, partitions int
	used                           float64
	// isConfirmed is false if all topics keep the default, so that their throughput explains the usage.
	isConfirmed bool
	topics      map[string]steadyTopic
	change      trueChange
}

var kindsOfTrueChange = []string{"longer", "sale", "longer below a limit", "factor", "limit"}

// drawDividedCluster returns a cluster with a change that truly fills its disks, or truly fits.
func drawDividedCluster(r *rand.Rand, kind string, fills bool) dividedCluster {
	between := func(low, high float64) float64 { return low + (high-low)*r.Float64() }
	c := dividedCluster{brokers: oneOfThese(r, 3, 6, 9), terabytes: oneOfThese(r, 4, 6, 8), topics: map[string]steadyTopic{}}
	c.partitions = c.brokers * oneOfThese(r, 1, 2) // with more, whole segments would add over a point
	c.isConfirmed = kind == "limit" || r.IntN(5) < 3
	percent, peak := 45+r.IntN(22), between(0.72, 0.77)
	if fills {
		percent, peak = oneOfThese(r, 50+r.IntN(25), 83+r.IntN(6)), between(1.12, 1.35)
	}
	c.used = float64(percent) / 100
	shares, sum := []float64{between(3, 5), between(2, 3), between(0.5, 1.5), between(1, 3), 0.05}, 0.0
	for _, share := range shares {
		sum += share
	}
	var expiring float64
	for i, name := range []string{"orders", "clicks", "logs", "events", "customers"} {
		topic := steadyTopic{size: c.used * shares[i] / sum, days: 7}
		if c.isConfirmed && name != "events" {
			topic.days = oneOfThese(r, 2.0, 3, 5)
		}
		switch topic.rate = topic.size / topic.days; name {
		case "customers":
			topic.days, topic.rate = 0, topic.size/2
		case "clicks":
			topic.limit = topic.size * between(4, 6) // no change reaches it
			fallthrough
		default:
			expiring += topic.rate
		}
		c.topics[name] = topic
	}
	orders, added := c.topics["orders"], peak-c.used
	switch kind {
	case "factor":
		c.change.factor = math.Round(100*peak/c.used) / 100
	case "sale":
		c.change.factor, c.change.lasts = math.Round(100*(1+added/expiring))/100, 1
	case "limit": // orders is at its limit, and reaches the new one too
		orders.limit, orders.rate, c.change.limit = orders.size, (orders.size+added)*1.2/orders.days, orders.size+added
	case "longer below a limit":
		orders.limit = (orders.size + added) * between(1.5, 3)
		fallthrough
	default:
		c.change.days = math.Round((orders.size+added)/orders.rate*24) / 24
	}
	c.topics["orders"] = orders
	return c
}

// changed returns a topic with the configs of a change.
func (c dividedCluster) changed(name string, change trueChange) steadyTopic {
	topic := c.topics[name]
	if name == "orders" && change.days > 0 {
		topic.days = change.days
	}
	if name == "orders" && change.limit > 0 {
		topic.limit = change.limit
	}
	return topic
}

// fullDay returns when the change truly fills the disks, beside a daily growth.
func (c dividedCluster) fullDay(growth float64) (day float64) {
	for ; day < 400; day += 1.0 / 24 {
		level := growth * day
		for _, name := range slices.Sorted(maps.Keys(c.topics)) {
			topic, until := c.changed(name, c.change), day
			if c.change.lasts > 0 {
				until = min(day, c.change.lasts)
			}
			size := min(topic.size+topic.rate*day, topic.rate*topic.days) + topic.rate*max(c.change.factor-1, 0)*max(until-max(day-topic.days, 0), 0)
			if topic.days == 0 {
				size = topic.size
			} else if topic.limit > 0 {
				size = min(size, topic.limit)
			}
			level += size
		}
		if level >= 1 {
			break
		}
	}
	return day
}

func (c dividedCluster) disk() float64 { return float64(c.terabytes) * 1e12 }

// oneCopy returns the bytes of one replica for a share of each disk.
func (c dividedCluster) oneCopy(share float64) float64 {
	return share * c.disk() * float64(c.brokers) / 3
}

func (c dividedCluster) configs(name string, change trueChange) map[string]string {
	topic := c.changed(name, change)
	if topic.days == 0 {
		return map[string]string{"cleanup.policy": "compact"}
	}
	configs := map[string]string{"retention.ms": fmt.Sprintf("%.0f", topic.days*86_400_000)}
	if topic.limit > 0 {
		configs["retention.bytes"] = fmt.Sprintf("%.0f", c.oneCopy(topic.limit)/float64(c.partitions))
	}
	return configs
}

func (c dividedCluster) measurements(view partialView, growth float64) string {
	rate := func(share float64) string { return fmt.Sprintf("%.0fkB/s", c.oneCopy(share)/86_400_000) }
	words := []string{fmt.Sprintf("disk.used=%.0f%%", c.used*100)}
	if growth > 0 {
		words = append(words, fmt.Sprintf("disk.growth=%.1fGB/day", growth*c.disk()/1e9))
	} else if c.isConfirmed {
		words = append(words, "today=steady-state")
	}
	total := growth
	for _, name := range slices.Sorted(maps.Keys(c.topics)) {
		topic := c.topics[name]
		switch total += topic.rate; view.topics[name] {
		case itsThroughput:
			words = append(words, name+":throughput="+rate(topic.rate))
		case itsSize:
			words = append(words, fmt.Sprintf("%s:topic.size=%.0fGB", name, 3*c.oneCopy(topic.size)/1e9))
		}
	}
	if view.total != "" {
		words = append(words, view.total+"="+rate(total))
	}
	return strings.Join(words, " ")
}

func (c dividedCluster) manifests(view partialView, change trueChange, minISR int) string {
	const resource = "---\napiVersion: kafka.strimzi.io/v1beta2\nkind: %s\nmetadata: {name: %s, labels: {strimzi.io/cluster: main}}\nspec: %s\n"
	text := fmt.Sprintf(resource, "Kafka", "main", fmt.Sprintf(
		"{kafka: {replicas: %d, config: {log.retention.hours: 168, default.replication.factor: 3}, storage: {type: persistent-claim, size: %dT}}}", c.brokers, c.terabytes))
	for _, name := range slices.Sorted(maps.Keys(view.topics)) {
		configs, pairs := c.configs(name, change), fmt.Sprintf("min.insync.replicas: %d", minISR)
		for _, key := range slices.Sorted(maps.Keys(configs)) {
			pairs += fmt.Sprintf(", %s: %s", key, configs[key])
		}
		text += fmt.Sprintf(resource, "KafkaTopic", name, fmt.Sprintf("{partitions: %d, replicas: 3, config: {%s}}", c.partitions, pairs))
	}
	return text
}

func (c dividedCluster) disks() string {
	return fmt.Sprintf("brokers=%d disk=%dTB replicas=3 retention=7d", c.brokers, c.terabytes)
}

// command returns the comparison of a change. One that is zero affects no size.
func (c dividedCluster) command(t *testing.T, view partialView, change trueChange, growth float64) string {
	if view.isPullRequest {
		dir := tree(t, "old.yaml", c.manifests(view, trueChange{}, 1), "new.yaml", c.manifests(view, change, 2))
		return fmt.Sprintf("compare %s --before %s %s", filepath.Join(dir, "new.yaml"), filepath.Join(dir, "old.yaml"), c.measurements(view, growth))
	}
	today, changes := []string{"compare", c.disks(), c.measurements(view, growth)}, []string{"--with"}
	for _, name := range slices.Sorted(maps.Keys(view.topics)) {
		old, now := c.configs(name, trueChange{}), c.configs(name, change)
		today = append(today, fmt.Sprintf("%s:partitions=%d", name, c.partitions))
		for _, key := range slices.Sorted(maps.Keys(old)) {
			if today = append(today, name+":"+key+"="+old[key]); now[key] != old[key] {
				changes = append(changes, name+":"+key+"="+now[key])
			}
		}
	}
	switch {
	case change == trueChange{}:
		changes = append(changes, "min.insync.replicas=2")
	case change.defaultDays > 0:
		changes = append(changes, fmt.Sprintf("retention=%gd", change.defaultDays))
	case change.lasts > 0:
		changes = append(changes, fmt.Sprintf("throughput=%gx for=%gd in=0", change.factor, change.lasts))
	case change.factor > 0:
		changes = append(changes, fmt.Sprintf("throughput=%gx", change.factor))
	}
	return strings.Join(slices.Concat(today, changes), " ")
}

// dividedAnswer is what the law reads of an answer.
type dividedAnswer struct {
	Status, Headline string
	FullAt           float64 `json:"full_t_ms"`
	Bars             []struct {
		Peak  float64 `json:"peak_bytes"`
		Aside bool
	}
	Transition *struct {
		Today   float64 `json:"today_bytes"`
		Highest float64 `json:"highest_bytes"`
	}
	about string // the command and the headline
}

func askDivided(t *testing.T, line string) dividedAnswer {
	var result struct{ Brief dividedAnswer }
	exit, out, problems := runWords(t, line+" --json")
	require.Less(t, exit, 2, "%s\n%s%s", line, out, problems)
	require.NoError(t, json.Unmarshal([]byte(out), &result))
	result.Brief.about = line + "\n" + result.Brief.Headline
	return result.Brief
}

// levels returns the bytes on the fullest disk without the change, and with it.
func (a dividedAnswer) levels() (before, after []float64) {
	if a.Transition != nil {
		before, after = []float64{a.Transition.Today}, []float64{a.Transition.Highest}
	}
	for _, bar := range a.Bars {
		if bar.Aside {
			before = append(before, bar.Peak)
		} else {
			after = append(after, bar.Peak)
		}
	}
	return before, after
}

func TestTodaysSpaceCountsOnce(t *testing.T) {
	t.Parallel()
	for n := range testsize.Pick(1, 2*len(kindsOfTrueChange)) {
		t.Run(strconv.Itoa(n), func(t *testing.T) {
			t.Parallel()
			fills := n%2 == 0
			c := drawDividedCluster(rand.New(rand.NewPCG(uint64(n), 1)), kindsOfTrueChange[n%len(kindsOfTrueChange)], fills)
			alone := askDivided(t, "size "+c.disks()+" "+c.measurements(partialView{}, 0)).Status
			for _, view := range partialViews {
				c.checkHarmlessChanges(t, view, alone)
				if _, hasOrders := view.topics["orders"]; c.change.namesOrders() && hasOrders || !c.change.namesOrders() && !view.isPullRequest {
					c.checkTrueChange(t, view, fills)
				}
			}
		})
	}
}

// checkHarmlessChanges asks for a change that affects no size, and for a cut. alone is the status of today's usage without any topic.
func (c dividedCluster) checkHarmlessChanges(t *testing.T, view partialView, alone string) {
	a := askDivided(t, c.command(t, view, trueChange{}, 0))
	before, _ := a.levels()
	require.NotEmpty(t, before, a.about)
	for _, level := range before {
		assert.InDelta(t, c.used, level/c.disk(), 0.02, a.about)
	}
	assert.Contains(t, []string{answer.StatusOK, alone}, a.Status, a.about)

	cut := trueChange{defaultDays: 6}
	if view.isPullRequest {
		cut = trueChange{days: c.topics["orders"].days - 1}
	}
	a = askDivided(t, c.command(t, view, cut, 0))
	_, after := a.levels()
	require.NotEmpty(t, after, a.about)
	assert.LessOrEqual(t, slices.Max(after)/c.disk(), c.used+0.02, a.about)
}

// checkTrueChange allows neither a failure of a change that fits, nor an all-clear or too late a date for one that fills the disks.
func (c dividedCluster) checkTrueChange(t *testing.T, view partialView, fills bool) {
	a := askDivided(t, c.command(t, view, c.change, 0))
	if !fills {
		assert.NotEqual(t, answer.StatusFails, a.Status, a.about)
		return
	}
	assert.NotEqual(t, answer.StatusOK, a.Status, a.about)
	checkDate := func(a dividedAnswer, growth float64) {
		if !strings.Contains(plainSpaces(a.Headline), "at the latest") {
			assert.LessOrEqual(t, a.FullAt/86_400_000, c.fullDay(growth)*1.1+0.25, a.about)
		}
	}
	if view.total != "" || c.change.namesOrders() {
		checkDate(a, 0)
	}
	if growth := (1 - c.used) / 200; c.change.namesOrders() {
		checkDate(askDivided(t, c.command(t, view, c.change, growth)), growth)
	}
}

// Each alarm is followed by its healthy twin.
func TestWhatAChangeMayAddToATopicOfUnknownSize(t *testing.T) {
	t.Parallel()
	const (
		today     = steadyCluster + "disk.used=50% "
		timed     = today + "a:retention=3d a:partitions=12 --with "
		inherits  = today + "a:partitions=12 --with "
		limited   = today + "a:retention.bytes=20GB a:partitions=12 --with "
		compacted = today + "a:cleanup.policy=compact a:partitions=12 "
		growing   = "compare brokers=6 disk=2TB replicas=3 retention=7d disk.used=50% disk.growth=10GB/day a:partitions=12 "
	)
	for _, c := range []struct{ line, status, says, neverSays string }{
		{timed + "a:retention=4d", "unknown", "a:throughput", ""},
		{timed + "a:retention=2d", "ok", "leave out the space that is freed in topic a", ""},
		{timed + "a:replicas=4", "unknown", "a:throughput", ""},
		{timed + "a:throughput=1.2x", "unknown", "a:throughput", ""},
		{timed + "throughput=1.2x", "ok", "fits at 6[01] %", "a:throughput"},
		{timed + "a:cleanup.policy=compact", "unknown", "a:throughput", ""},
		{timed + "a:compression.type=uncompressed", "unknown", "a:throughput", ""},
		{timed + "a:min.insync.replicas=2", "ok", "fits at 50 %", "a:throughput"},
		{timed + "a:partitions=2400", "unknown", "at worst", ""},
		{timed + "a:partitions=24", "ok", "fits at 50 %", "a:throughput"},
		{inherits + "retention=14d", "fails", "", "at the latest"},
		{inherits + "retention=9d", "ok", "fits at 6[45] %", "a:throughput"},
		{limited + "a:retention.bytes=200GB", "unknown", `adds at most 3\.\d+ TB to topic a.* at worst 11[01] %`, ""},
		{limited + "a:retention.bytes=60GB", "ok", "fits at 50 %", "at worst"},
		{limited + "a:partitions=120", "unknown", "at worst 11[23] %", ""},
		{limited + "a:retention.bytes=-1", "unknown", "a:throughput", ""},
		{limited + "a:retention=30d", "ok", "fits at 50 %", "at worst"},
		{compacted + "--with a:min.compaction.lag.ms=30d", "unknown", "a:throughput", ""},
		{compacted + "--with a:min.cleanable.dirty.ratio=0.2", "ok", "fits at 50 %", "unique"},
		{compacted + "a:throughput=5MB/s --with a:cleanup.policy=delete", "fails", "", ""},
		{compacted + "a:throughput=5MB/s --with a:throughput=2x", "unknown", "every key is unique", ""},
		{compacted + "a:throughput=5MB/s --with min.insync.replicas=2", "ok", "fits at 50 %", "unique"},
		{strings.Replace(compacted, "today=steady-state", "throughput=8.3MB/s", 1) + "a:throughput=5MB/s --with min.insync.replicas=2", "unknown", "stopped growing", ""},
		{growing + "--with a:retention=30d", "fails", "full after 100 days at the latest", "disk="},
		{growing + "a:retention.bytes=20GB --with a:retention.bytes=200GB", "fails", "at the latest.* disk=.* if the size of topic a stays the same", ""},
		{growing + "--with a:min.insync.replicas=2", "fails", "full after 100 days.* disk=", "at the latest"},
	} {
		checkScreen(t, c.line, c.status, c.says, c.neverSays)
	}
}

func TestATotalIncludesTheNamedTopics(t *testing.T) {
	t.Parallel()
	const today = "compare brokers=6 disk=4TB replicas=3 retention=7d today=steady-state disk.used=53% partitions=24 "
	for _, total := range []string{"throughput", "total.throughput", "cluster.produce"} {
		named := today + total + "=7MB/s clicks:throughput=4MB/s logs:throughput=2MB/s --with "
		checkScreen(t, named+"min.insync.replicas=2", "ok", "fits at 5[34] %.* 7 MB/s in total: clicks 4 MB/s, logs 2 MB/s, other data 1 MB/s", "")
		checkScreen(t, named+total+"=14MB/s", "fails", "", "")
		checkScreen(t, named+total+"=8.4MB/s", "ok", "fits at 6[45] %", "")
	}
	// The named topics leave nothing, of either the throughput or the space.
	checkScreen(t, today+"throughput=7MB/s logs:throughput=7MB/s --with min.insync.replicas=2", "ok", "fits at 5[34] %", "other data")
	// A throughput that cannot include them is that of the other data.
	checkScreen(t, today+"throughput=1MB/s logs:throughput=6MB/s --with throughput=3MB/s", "ok", "fits at 6[78] %", "")
}

func checkScreen(t *testing.T, line, status, says, neverSays string) {
	t.Helper()
	_, screen, problems := runWords(t, line)
	require.NotEmpty(t, screen, "%s\n%s", line, problems)
	screen = plainSpaces(screen)
	assert.Equal(t, status, briefOfLine(t, line).Status, "%s\n%s", line, screen)
	assert.Regexp(t, says, screen, line)
	if neverSays != "" {
		assert.NotRegexp(t, neverSays, screen, line)
	}
}
