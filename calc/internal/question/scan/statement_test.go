package scan_test

import (
	"encoding/json"
	"fmt"
	"math/rand/v2"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/calc/answer"
	"github.com/partsize/partsize/calc/internal/base/testsize"
	"github.com/partsize/partsize/calc/internal/question/scan"
	"github.com/partsize/partsize/calc/inventory"
	"github.com/partsize/partsize/calc/units"
)

// pasted is a cluster as Kafka's tools print it. Each of three brokers has every partition.
type pasted struct {
	dirs    int
	skewed  int         // partitions that broker 2 has in its first log directory, and not in the second
	clicks  units.Bytes // per partition, with a retention of 7 d
	orders  units.Bytes // the same with 14 d
	config  string      // of clicks
	copying bool        // broker 1 copies all of clicks to its second log directory
}

func (p pasted) logDirs() inventory.Source {
	type object = map[string]any
	var brokers []object
	for id := 1; id <= 3; id++ {
		logs := slices.Repeat([][]object{{}}, p.dirs)
		for n := range 24 {
			name, size, dir := fmt.Sprint("clicks-", n), p.clicks, n%p.dirs
			if n >= 12 {
				name, size = fmt.Sprint("orders-", n-12), p.orders
			}
			if id == 2 && n < 2*p.skewed {
				dir = 0
			}
			logs[dir] = append(logs[dir], object{"partition": name, "size": size, "offsetLag": 0, "isFuture": false})
			if p.copying && id == 1 && n < 12 {
				logs[1-dir] = append(logs[1-dir], object{"partition": name, "size": size / 20, "offsetLag": 1000, "isFuture": true})
			}
		}
		var dirs []object
		for k, partitions := range logs {
			dirs = append(dirs, object{"logDir": fmt.Sprintf("/data%d/kafka", k+1), "error": nil, "partitions": partitions})
		}
		brokers = append(brokers, object{"broker": id, "logDirs": dirs})
	}
	data, _ := json.Marshal(object{"version": 1, "brokers": brokers})
	return inventory.Source{Name: "log-dirs.txt", Data: data}
}

func (p pasted) topics() inventory.Source {
	var text strings.Builder
	for _, t := range [][2]string{{"clicks", "retention.ms=604800000" + p.config}, {"orders", "retention.ms=1209600000"}} {
		fmt.Fprintf(&text, "Topic: %s\tPartitionCount: 12\tReplicationFactor: 3\tConfigs: %s\n", t[0], t[1])
		for n := range 12 {
			fmt.Fprintf(&text, "\tTopic: %s\tPartition: %d\tLeader: 1\tReplicas: 1,2,3\tIsr: 1,2,3\n", t[0], n)
		}
	}
	return inventory.Source{Name: "topics.txt", Data: []byte(text.String())}
}

func (p pasted) both() []inventory.Source { return []inventory.Source{p.logDirs(), p.topics()} }

var (
	evenPaste   = pasted{dirs: 1, clicks: 70e9, orders: 30e9}
	unevenPaste = pasted{dirs: 2, skewed: 3, clicks: 70e9, orders: 30e9}
	dfPaste     = []inventory.Source{{Name: "df.txt", Data: []byte("Filesystem 1B-blocks Used Available Use% Mounted on\n" +
		"/dev/sdb1 2000000000000 1820000000000 180000000000 91% /var/lib/kafka\n")}}
)

func briefOf(t *testing.T, q answer.Question, files []inventory.Source, settings ...string) (answer.Brief, *answer.Answer) {
	t.Helper()
	a, err := answer.Ask(t.Context(), load(files, settings...), q)
	require.NoError(t, err)
	return a.Brief(), a
}

func spaced(text string) string { return strings.ReplaceAll(text, "\u00a0", " ") }

func TestFactCauseAndNextLine(t *testing.T) {
	t.Parallel()
	sizes := []inventory.Source{unevenPaste.logDirs()}
	for _, c := range []struct {
		files                  []inventory.Source
		settings               string
		status, headline, next string
	}{
		{dfPaste, "", "unknown", "/var/lib/kafka is 91 % full", "168 GiB is free. This answer is partial, because the input is incomplete."},
		{dfPaste, "disk.growth=40GB/day", "fails", "At risk: /var/lib/kafka fills up in about 4 days",
			"168 GiB is free, and usage grows by 40 GB per day."},
		{dfPaste, "disk.growth=2GB/day", "unknown", "/var/lib/kafka is 91 % full, and at 2 GB per day, the disk fills up in about 90 days",
			"168 GiB is free. This input does not confirm the growth, so the disk may fill up sooner."},
		{sizes, "", "unknown", "/data1/kafka on broker 2 stores 754 GiB, while the emptiest disk stores 363 GiB",
			"clicks uses 70 % of the data. This answer is partial, because the input is incomplete."},
		{sizes, "disk=2x1TB", "unknown", "/data1/kafka on broker 2 is 81 % full, while the emptiest disk is at 39 %",
			"clicks uses 70 % of the data. This answer is partial, because the input is incomplete."},
		{evenPaste.both(), "disk=1.5TB", "unknown", "Each broker is 80 % full, and clicks uses 70 % of the data",
			"The throughput is estimated from the sizes, so the disks may still fill up."},
		{[]inventory.Source{evenPaste.topics()}, "", "unknown", "The input lists 2 topics with 24 partitions", "The input does not show disk usage."},
	} {
		b, _ := briefOf(t, answer.Scan{}, c.files, strings.Fields(c.settings)...)
		assert.Equal(t, []string{c.status, c.headline, c.next}, []string{b.Status, b.Headline, spaced(b.Cause)})
		early, _ := briefOf(t, answer.Scan{SizesOnly: true}, c.files, strings.Fields(c.settings)...)
		assert.Equal(t, b.Headline, early.Headline, "the forecast only adds to the picture")
	}
}

func TestMoreInputRemovesNoFactAndNoFinding(t *testing.T) {
	t.Parallel()
	figure, gap := regexp.MustCompile(`\d (%|[GT]i?B)`), regexp.MustCompile(`(?i)unknown without|rest depends|missing`)
	for seed := range uint64(testsize.Pick(2, 12)) {
		random := rand.New(rand.NewPCG(seed, 85))
		p := pasted{dirs: 2, skewed: random.IntN(3) * int(seed%2*2), clicks: units.Bytes(40+random.IntN(30)) * 1e9, orders: units.Bytes(5+random.IntN(30)) * 1e9}
		findings := map[int][]string{}
		for parts := range 8 {
			files, settings := []inventory.Source{p.logDirs()}, []string(nil)
			if parts&1 != 0 {
				files = append(files, p.topics())
			}
			if parts&2 != 0 {
				settings = append(settings, "disk=2x1TB")
			}
			if parts&4 != 0 {
				settings = append(settings, fmt.Sprintf("clicks:throughput=%dB/s", p.clicks*12/7/86400), fmt.Sprintf("orders:throughput=%dB/s", p.orders*12/14/86400))
			}
			b, a := briefOf(t, answer.Scan{}, files, settings...)
			assert.Regexp(t, figure, b.Headline, "seed %d, parts %03b", seed, parts)
			assert.NotRegexp(t, gap, b.Headline, "seed %d, parts %03b", seed, parts)
			if b.Status == "unknown" {
				assert.Regexp(t, "may still fill up|answer is partial", b.Cause, "seed %d, parts %03b", seed, parts)
			}
			findings[parts] = found(a.Detail.(*scan.Result))
			for bit := 1; bit < 8; bit *= 2 {
				assert.Subset(t, findings[parts], findings[parts&^bit], "seed %d, parts %03b", seed, parts)
			}
			assert.Equal(t, p.skewed > 0, len(findings[parts]) > 0, "seed %d: %v", seed, findings[parts])
			plan, _ := briefOf(t, answer.Cluster{AnswerOnly: true}, files, append(settings, "placement=balanced")...)
			assert.Regexp(t, figure, plan.Headline, "seed %d, parts %03b", seed, parts)
			assert.NotRegexp(t, gap, plan.Headline, "seed %d, parts %03b", seed, parts)
		}
	}
}

func TestRemedy(t *testing.T) {
	t.Parallel()
	remedy := func(files []inventory.Source, settings ...string) *answer.Remedy {
		b, _ := briefOf(t, answer.Scan{Remedy: true}, files, settings...)
		return b.Remedy
	}
	estimated, earlier := briefOf(t, answer.Scan{Remedy: true}, []inventory.Source{unevenPaste.logDirs()}, "disk=2x1TB")
	assert.Equal(t, "Balancing brings the fullest disk to about 60 %.", spaced(estimated.Remedy.Text))
	later, _ := briefOf(t, answer.Scan{Remedy: true, Earlier: earlier}, []inventory.Source{unevenPaste.logDirs()}, "disk=2x1TB")
	balance := later.Remedy
	assert.Equal(t, "Balancing brings the fullest disk to 60 %.", spaced(balance.Text))
	assert.Contains(t, spaced(balance.Note), "The moves copy 210 GB, and delete nothing.")
	plan, _ := briefOf(t, answer.Cluster{}, []inventory.Source{unevenPaste.logDirs()}, "disk=2x1TB", "placement=balanced")
	assert.Equal(t, "After balancing, the fullest log directory drops from 81 % to 60 %", plan.Headline)

	assert.Nil(t, remedy(evenPaste.both(), "disk=2TB"), "below the limit")
	assert.Nil(t, remedy(evenPaste.both()), "even, and of unknown size")

	assert.Nil(t, remedy(evenPaste.both(), "disk=1.35TB"), "the cause is unknown, so a size would be a guess")
	assert.Equal(t, "Throttle or pause the producers, or enlarge the disk, before you look for the cause.", remedy(evenPaste.both(), "disk=1.25TB").Text)

	filling := remedy([]inventory.Source{example().file()})
	assert.False(t, filling.Balances, "the disks are uneven, but a fault fills them")
	assert.Equal(t, "Fix the timestamps of the producers of audit.", spaced(filling.Text))
	assert.Contains(t, spaced(filling.Note), "also enlarge the disks to 6.10 TiB")
	_, earlier = briefOf(t, answer.Scan{}, []inventory.Source{example().file()})
	apart, _ := briefOf(t, answer.Scan{Remedy: true, Earlier: earlier}, []inventory.Source{example().file()})
	assert.Equal(t, filling, apart.Remedy)
	growing := remedy(unevenPaste.both(), "disk=2x1TB", "disk.growth=50GB/day")
	assert.Contains(t, spaced(growing.Text), "but the disks can still fill up")
	assert.Contains(t, spaced(growing.Note), "also enlarge")
}

func TestUnevenDisksNeedAMoveThatHelps(t *testing.T) {
	t.Parallel()
	one := newCluster(1, 2, TiB).add(topic{name: "t", rate: 1e6, age: 7 * day})
	assert.Empty(t, found(one.scan(t)), "a single replica is as large anywhere")
	b, a := briefOf(t, answer.Scan{Remedy: true}, unevenPaste.both(), "disk=2x4TB", "clicks:throughput=1.39MB/s", "orders:throughput=0.3MB/s")
	findings := a.Detail.(*scan.Result).Findings
	require.Len(t, findings, 1)
	assert.Equal(t, []any{scan.UnevenDisks, true, "ok"}, []any{findings[0].ID, findings[0].Minor, b.Status})
	assert.Nil(t, b.Remedy)
}

func TestTriedChange(t *testing.T) {
	t.Parallel()
	b, a := briefOf(t, answer.Scan{}, evenPaste.both(), "disk=1.5TB", "clicks:retention.ms=2d")
	assert.Regexp(t, `Each broker drops from 80 % to about 4[01] %$`, b.Headline)
	assert.Regexp(t, `^Frees about (59\d|60\d) GB per broker, and deletes records$`, spaced(b.Tried.Text))
	assert.Contains(t, b.Tried.Loss, "Permanently lost: the records of clicks")
	for _, d := range a.Detail.(*scan.Result).LogDirs {
		assert.InEpsilon(t, 840e9*5/7, float64(d.After.Freed), 0.02)
		assert.Equal(t, d.Shares[0].Bytes-d.After.Freed, d.After.Shares[0])
	}

	b, _ = briefOf(t, answer.Scan{}, evenPaste.both(), "clicks:retention.ms=14d")
	assert.Contains(t, b.Headline, " grows from 1.09 TiB to about 1.8")

	b, _ = briefOf(t, answer.Scan{}, []inventory.Source{example().file()}, "orders-3@2:move=2:/data/b")
	assert.Contains(t, b.Headline, "At risk: /data/a on broker 1 fills up in 4 to 8 days", "another disk is now the first")

	compacted := evenPaste
	compacted.config = ",cleanup.policy=compact"
	b, _ = briefOf(t, answer.Scan{}, compacted.both(), "clicks:retention.ms=2d")
	assert.Equal(t, "Frees nothing now", b.Tried.Text)
	assert.Contains(t, b.Cause, "Retention does not run on topic clicks")

	b, a = briefOf(t, answer.Scan{}, pasted{dirs: 2, clicks: 70e9, orders: 30e9, copying: true}.both(), "clicks:retention.ms=2d")
	assert.Contains(t, b.Cause, "so it frees nothing there")
	for _, d := range a.Detail.(*scan.Result).LogDirs {
		assert.Equal(t, *d.Broker == 1, d.After == nil, d.Name)
	}
}

func TestEarlierOfGrowthAndForecastLeads(t *testing.T) {
	t.Parallel()
	files := []inventory.Source{example().file()}
	b, _ := briefOf(t, answer.Scan{}, files, "disk.growth=10GB/day")
	assert.Contains(t, b.Headline, "fills up in 3 to 6 days")
	assert.Empty(t, b.WhatIf)
	b, _ = briefOf(t, answer.Scan{}, files, "disk.growth=1TB/day")
	assert.Equal(t, "At risk: /data/a on broker 2 fills up in about 9 hours, and a future timestamp blocks retention in topic audit", b.Headline)

	b, _ = briefOf(t, answer.Scan{}, evenPaste.both(), "disk.growth=1TB/day")
	assert.Equal(t, []string{"disk.growth"}, b.Unused, "without a capacity")
	b, _ = briefOf(t, answer.Cluster{AnswerOnly: true}, evenPaste.both(), "disk=2TB", "disk.growth=1TB/day")
	assert.Contains(t, b.Headline, "At this growth")
	assert.NotContains(t, b.Unused, "disk.growth")
	for _, value := range []string{"40GB", "0", "-1GB/day", "500/s", "10%"} {
		_, err := answer.Ask(t.Context(), load(dfPaste, "disk.growth="+value), answer.Scan{})
		assert.ErrorContains(t, err, "disk.growth", value)
	}
}

// Typed throughputs without the configs give a forecast that is a guess. It must not displace what the sizes show.
func TestAGuessedForecastKeepsTheMeasuredFacts(t *testing.T) {
	t.Parallel()
	settings := []string{"disk=2x800GB", "clicks:throughput=2MB/s", "orders:throughput=1MB/s"}
	for want, p := range map[string]pasted{
		`clicks +[\d.]+ TB`:          {dirs: 2, clicks: 70e9, orders: 10e9},
		"pauses retention of clicks": {dirs: 2, clicks: 40e9, orders: 40e9, copying: true},
	} {
		b, _, screen := scanOf(t, []string{string(p.logDirs().Data)}, settings...)
		assert.Equal(t, "fails", b.Status, want)
		assert.Regexp(t, want, screen)
	}
}
