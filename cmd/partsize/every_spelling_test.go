package main

import (
	"fmt"
	"maps"
	"math/rand/v2"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/calc/answer"
	"github.com/partsize/partsize/calc/units"
	"github.com/partsize/partsize/cmd/internal/testsize"
)

// This file has a pull request and a step as further spellings of a change.

// assertSameVerdict checks that a spelling has the status, the level and the date of the reference.
func assertSameVerdict(t *testing.T, want, got answer.Brief, spelling string) {
	t.Helper()
	days := func(b answer.Brief) float64 {
		if !b.Full.IsKnown || b.Full.At == units.Never {
			return 2 * aboutAYear
		}
		return float64(b.Full.At) / float64(units.Day)
	}
	seen := fmt.Sprintf("%s\n%s\n%s", spelling, got.Headline, want.Headline)
	assert.Equal(t, want.Status, got.Status, seen)
	assert.True(t, isSameDate(days(want), days(got)), "full after %.1f days, not %.1f: %s", days(got), days(want), seen)
}

// inPullRequest asks about the cluster's table with another retention for orders.
func (c sharedDisks) inPullRequest(t *testing.T, retention string) judged {
	t.Helper()
	table, err := os.ReadFile(c.input[0])
	require.NoError(t, err)
	changed := strings.Replace(string(table), fmt.Sprintf(",%dd", c.days), ","+retention, 1)
	return judge(t, slices.Concat([]string{"compare", filepath.Join(tree(t, "new.csv", changed), "new.csv"), "--before"}, c.input)...)
}

// brokerConfigs returns the arguments of a pull request that changes the brokers' default retention.
func brokerConfigs(t *testing.T, fromDays, toDays float64) []string {
	t.Helper()
	file := func(days float64) string {
		return filepath.Join(tree(t, "server.properties", fmt.Sprintf("log.retention.ms=%.0f\n", days*float64(units.Day))), "server.properties")
	}
	return []string{file(toDays), "--before", file(fromDays)}
}

// withTopicsInFiles replaces the typed topics of a pull request by a table on each side.
func (c crossed) withTopicsInFiles(t *testing.T, args []string) []string {
	t.Helper()
	table := "topic,partitions,throughput,retention\n"
	for _, name := range []string{"logs:", "orders:"} {
		table += fmt.Sprintf("%s,%s,%s,%s\n", strings.TrimSuffix(name, ":"), c.others[name+"partitions"], c.others[name+"throughput"], c.others[name+"retention"])
		args = slices.DeleteFunc(args, func(arg string) bool { return strings.HasPrefix(arg, name) })
	}
	file := func() string { return filepath.Join(tree(t, "topics.csv", table), "topics.csv") }
	return append(slices.Insert(args, 1, file()), "--before", file())
}

// checkSpellings checks that a longer retention for all topics has one verdict as a setting, as a step, and in a pull request.
func (c crossed) checkSpellings(t *testing.T) {
	if c.days == 0 {
		return
	}
	longer := fmt.Sprintf("retention.ms=%gd", 1.5*c.days)
	want := c.ask(t, "compare", "--with", longer)
	if !want.isAnswered() {
		return
	}
	ofAll, args := want, slices.Concat([]string{"compare"}, brokerConfigs(t, c.days, 1.5*c.days), c.arguments("retention"))
	if c.others["orders:retention"] != "" {
		// A step also reaches a topic with its own value, and a pull request has its existing topics in its files.
		ofAll, args = c.ask(t, "compare", "--with", longer, "orders:"+longer), c.withTopicsInFiles(t, args)
	}
	step := c.ask(t, "compare", "--with", "steps=0 "+longer)
	assertSameVerdict(t, ofAll.Brief, step.Brief, step.command)
	if review := judge(t, args...).Brief; want.Status == answer.StatusFails {
		assertSameVerdict(t, want.Brief, review, strings.Join(args, " "))
	} else if want.Status != answer.StatusOK { // it may also ask for the topics that its files do not declare
		assert.NotEqual(t, answer.StatusOK, review.Status, "%s\n%s", args, want)
	}
}

// A cut makes room for a new topic only if the used space follows it. Otherwise the disks need the sum of both.
func TestGuardsTheBoundHoldsInEverySpelling(t *testing.T) {
	t.Parallel()
	for seed := range uint64(testsize.Pick(1, 4)) {
		r := rand.New(rand.NewPCG(seed, 223))
		high, low := 62+r.IntN(10), 20+r.IntN(20)
		for used, status := range map[string]string{
			fmt.Sprintf("%d%% today=steady-state", high): answer.StatusUnknown,
			fmt.Sprintf("%d%% today=steady-state", low):  answer.StatusOK,
			fmt.Sprintf("%d%%", low):                     answer.StatusUnknown, // it may still grow
		} {
			today := strings.Fields("brokers=6 disk=2TB replicas=3 disk.used=" + used)
			const added = "fraud:throughput=333GB/day fraud:partitions=24 fraud:retention=3d" // 25 % of each disk
			topics := tree(t, "topics.csv", "topic,partitions,replicas,throughput,retention\nfraud,24,3,333GB/day,3d\n")
			configs := brokerConfigs(t, 7, 3)
			for _, args := range [][]string{
				slices.Concat(today, strings.Fields("retention=7d --with retention=3d "+added)),
				slices.Concat(today, strings.Fields("retention=7d --with "+added), []string{"steps=0 retention.ms=3d"}),
				slices.Concat([]string{filepath.Join(topics, "topics.csv")}, configs, today),
			} {
				b := judge(t, append([]string{"compare"}, args...)...).Brief
				assert.Equal(t, status, b.Status, "%s\n%s", args, b.Headline)
			}
		}
	}
}

// Twice the retention keeps twice the data and twice its growth: 2 × (1 TB + 3.2 GB × days) is 4 TB after 312 days.
func TestGuardsAStepChangesTheGrowthFromItsDayOn(t *testing.T) {
	t.Parallel()
	today := strings.Fields("compare brokers=6 disk=4TB replicas=3 disk.used=25% retention=7d disk.growth=3.2GB/day --with")
	for steps, days := range map[string]float64{"1d retention.ms=14d": 312, "200d retention.ms=14d": 312, "340d retention.ms=14d": 346} {
		b := judge(t, append(slices.Clip(today), "steps="+steps)...).Brief
		assert.Equal(t, answer.StatusFails, b.Status, steps)
		assert.InDelta(t, days, float64(b.Full.At)/float64(units.Day), 6, steps)
	}
	assert.NotEqual(t, answer.StatusFails, judge(t, append(today, "steps=1d retention.ms=8d")...).Brief.Status)
}

// The used space is less than the throughput stores in 7 days, so it is simulated with a shorter mean retention.
func TestAStepBesideAMeanRetentionAgreesWithItsSetting(t *testing.T) {
	t.Parallel()
	for seed := range uint64(testsize.Pick(1, 4)) {
		r := rand.New(rand.NewPCG(seed, 5))
		used := 30 + r.IntN(40)
		today := strings.Fields(fmt.Sprintf("compare brokers=6 disk=4TB replicas=3 retention=7d disk.used=%d%% throughput=%dGB/day disk.growth=%dGB/day --with",
			used, used*(18+r.IntN(12)), 10+r.IntN(20)))
		ask := func(change ...string) answer.Brief { return judge(t, slices.Concat(today, change)...).Brief }
		for _, days := range []int{1 + r.IntN(6), 8 + r.IntN(4)} {
			setting, at := fmt.Sprintf("retention.ms=%dd", days), oneOfThese(r, "0", "1d")
			assertSameVerdict(t, ask(setting), ask("steps="+at+" "+setting), fmt.Sprint(today, at, setting))
		}
		cut := []string{"retention.ms=2d", "restore=10d"}
		assert.Equal(t, ask(cut...).Status, ask(append(cut, "steps=1d segment.ms=1d")...).Status, "this step changes no retention: %s", today)
	}
}

func TestAStepOfADescriptionChangesTheGrowthAsItsSettingDoes(t *testing.T) {
	t.Parallel()
	for seed := range uint64(testsize.Pick(2, 8)) {
		r := rand.New(rand.NewPCG(seed, 6))
		size, growth := []string{"", `,"topic.size":"3888GB"`}[seed%2], fmt.Sprintf("disk.growth=%dGB/day", 8+r.IntN(8))
		file := func(step string) string {
			return filepath.Join(tree(t, "cluster.json", `{"format":"partsize-cluster/1","brokers":[{"count":6,"log.dirs":"/data","size":"4TB"}],"topics":[
				{"name":"orders","partitions":24,"replication.factor":3,"produce":"5MB/s","settings":{"retention.ms":"3d"`+size+`}}],"steps":[`+step+`]}`), "cluster.json")
		}
		factor, days := 2+r.IntN(2), 4+r.IntN(6)
		for setting, does := range map[string]string{
			fmt.Sprintf("throughput=%dx", factor): fmt.Sprintf(`"traffic":%d`, factor),
			fmt.Sprintf("retention.ms=%dd", days): fmt.Sprintf(`"settings":{"retention.ms":"%dd"}`, days),
		} {
			step := fmt.Sprintf(`{"at":"%s","topic":"orders",%s}`, []string{"0", "1d"}[seed/2%2], does)
			want := judge(t, "compare", file(""), growth, "--with", "orders:"+setting).Brief
			assertSameVerdict(t, want, judge(t, "cluster", file(step), growth).Brief, size+growth+step)
			assertSameVerdict(t, want, judge(t, "compare", file(step), "--before", file(""), growth).Brief, "--before "+size+growth+step)
		}
	}
}

func TestGuardsAnAnswerNamesTheBrokerThatAScanMissed(t *testing.T) {
	t.Parallel()
	const disk = `"state":"running","config":{},"log_dirs":[{"path":"/data","total_bytes":2000000000000,"usable_bytes":1000000000000}]`
	for second, isMissed := range map[string]bool{`"state":"unreachable"`: true, disk: false} {
		scan := filepath.Join(tree(t, "scan.json", `{"format":"partsize-snapshot/1","taken_at_ms":1791900600000,"brokers":[{"id":1,`+disk+`},{"id":2,`+second+`}],
			"topics":[{"name":"orders","config":{"retention.ms":"86400000"},"partition_count":1,"partitions":[{"id":0,"leader":1,"replicas":[1,2],"isr":[1,2],
			"logs":[{"broker":1,"bytes":100000000000}]}]}]}`), "scan.json")
		for _, args := range [][]string{{"compare", scan, "--with", "orders:retention=2d"}, append(append([]string{"compare"}, brokerConfigs(t, 1, 2)...), scan)} {
			b := judge(t, args...).Brief
			assert.Equal(t, isMissed, strings.Contains(singleSpaced(b.Cause), "did not reach broker 2"), "%s\n%s", args, b.Cause)
		}
	}
}

func TestTheConfigsOfAStepApplyTogether(t *testing.T) {
	t.Parallel()
	const off, deletes = `"remote.storage.enable":"false"`, `"remote.log.delete.on.disable":"true"`
	for configs, want := range map[string]int{off + "," + deletes: exitDone, deletes + "," + off: exitDone, off: exitBad} {
		description := `{"format":"partsize-cluster/1","brokers":[{"count":6,"log.dirs":"/data","size":"4TB"}],"topics":[{"name":"audit","partitions":24,
			"replication.factor":3,"produce":"5MB/s","settings":{"retention.ms":"7d","remote.storage.enable":"true","local.retention.ms":"1d"}}],
			"steps":[{"at":"30d","topic":"audit","settings":{` + configs + `}}]}`
		exit, _, stderr := runIn(t, "cluster", filepath.Join(tree(t, "steps.json", description), "steps.json"))
		assert.Equal(t, want, exit, "%s\n%s", configs, stderr)
	}
}

func TestGuardsADoubtAboutTodayStopsOnlyAPullRequestThatAddsToTheDisks(t *testing.T) {
	t.Parallel()
	table := func(orders string) string {
		text := "topic,partitions,replicas,throughput,retention\norders,24,3,5MB/s," + orders + "\nclicks,24,3,5MB/s,1d\n"
		return filepath.Join(tree(t, "topics.csv", text), "topics.csv")
	}
	for doubt, isOpen := range map[string]bool{
		"disk.used=50%": true, "disk.used=50% today=steady-state": false,
		"orders:topic.size=3888GB clicks:topic.size=1296GB today=steady-state clicks:oldest.record=20d": true,
		"orders:topic.size=3888GB clicks:topic.size=1296GB today=steady-state clicks:oldest.record=1d":  false,
	} {
		for retention, raises := range map[string]bool{"5d": true, "3d": false, "2d": false} {
			args := slices.Concat([]string{"compare", table(retention), "--before", table("3d"), "brokers=6", "disk=2TB"}, strings.Fields(doubt))
			want := answer.StatusOK
			if isOpen && raises {
				want = answer.StatusUnknown
			}
			b := judge(t, args...).Brief
			assert.Equal(t, want, b.Status, "%s %s: %s", retention, doubt, b.Headline)
			assert.Equal(t, isOpen, len(b.Gaps) > 0, "the doubt is shown: %s %s", retention, doubt)
		}
	}
}

// ordersAndClicks returns a table in which each day of either retention uses 216 GB on each of 6 brokers.
func ordersAndClicks(t *testing.T, orders, clicks int) string {
	t.Helper()
	text := fmt.Sprintf("topic,partitions,replicas,throughput,retention\norders,24,3,5MB/s,%dd\nclicks,24,3,5MB/s,%dd\n", orders, clicks)
	return filepath.Join(tree(t, "topics.csv", text), "topics.csv")
}

func TestGuardsTodaysGrowthStopsOnlyAPullRequestThatAddsToTheDisks(t *testing.T) {
	t.Parallel()
	for seed := range uint64(testsize.Pick(2, 8)) {
		r := rand.New(rand.NewPCG(seed, 4))
		used, days := oneOfThese(r, 50, 60, 70, 90), float64(20+r.IntN(100))
		today := strings.Fields(fmt.Sprintf("brokers=6 disk=4TB disk.used=%d%% %s", used, oneOfThese(r, "", "--service msk")))
		growth := fmt.Sprintf("disk.growth=%.0fMB/day", 4e6*float64(100-used)/100/days)
		ask := func(orders, clicks int, more string) judged {
			return judge(t, slices.Concat([]string{"compare", ordersAndClicks(t, orders, clicks), "--before", ordersAndClicks(t, 4, 2), more}, today)...)
		}
		for _, kept := range [][2]int{{4, 2}, {1 + r.IntN(3), 1 + r.IntN(2)}} {
			steady, growing := ask(kept[0], kept[1], "today=steady-state"), ask(kept[0], kept[1], growth)
			seen := fmt.Sprint(today, growth, kept, growing.Brief.Headline)
			assert.Equal(t, steady.Brief.Status, growing.Brief.Status, seen)
			assert.Equal(t, exitDone, growing.exit, seen)
			assert.Contains(t, growing.Brief.Headline, "full after", seen)
			assert.Contains(t, growing.Brief.Cause, "adds no data", seen)
			room := 4000 * float64(100-used) / 100
			want := days * (room + 216*float64(6-kept[0]-kept[1])) / room
			assert.InEpsilon(t, want, float64(growing.Brief.Full.At)/float64(units.Day), 0.08, seen)
		}
		longer := ask(5, 2, growth)
		assert.Equal(t, answer.StatusFails, longer.Brief.Status, "%s %s", today, growth)
		assert.NotContains(t, longer.Brief.Cause, "adds no data")
	}
}

func TestGuardsTodaysGrowthHidesNoFailureThatAPullRequestCauses(t *testing.T) {
	t.Parallel()
	side := func(instance string) []string {
		dir := tree(t, "topics.csv", "topic,partitions,replicas,throughput,retention\norders,24,3,100MB/s,4h\n", "main.tf", `resource "aws_msk_cluster" "this" {
  cluster_name           = "events"
  number_of_broker_nodes = 3
  broker_node_group_info {
    instance_type  = "kafka.m5.`+instance+`"
    client_subnets = ["a", "b", "c"]
    storage_info {
      ebs_storage_info { volume_size = 4000 }
    }
  }
}`)
		return []string{filepath.Join(dir, "main.tf"), filepath.Join(dir, "topics.csv")}
	}
	for _, c := range []struct {
		before, after, status string
		isThrottled           bool
	}{
		{"4xlarge", "large", answer.StatusFails, true},
		{"large", "large", answer.StatusOK, true},
		{"4xlarge", "4xlarge", answer.StatusOK, false},
	} {
		b := judge(t, slices.Concat([]string{"compare", "disk.growth=50GB/day"}, side(c.after), []string{"--before"}, side(c.before))...).Brief
		said := fmt.Sprint(b.Headline, b.Cause, b.Findings)
		assert.Equal(t, c.status, b.Status, "%v: %s", c, said)
		assert.Equal(t, c.isThrottled, strings.Contains(said, "Throttled"), "%v: %s", c, said)
	}
}

// The space of disk.used may not follow a shorter default, so that cut proves no room for a new topic.
func TestGuardsAnUnprovenCutDoesNotHideWhatAPullRequestAdds(t *testing.T) {
	t.Parallel()
	topics := tree(t, "topics.csv", "topic,partitions,replicas,throughput,retention\nfraud,24,3,333GB/day,3d\n")
	today := slices.Concat(brokerConfigs(t, 7, 3), strings.Fields("brokers=6 disk=2TB replicas=3 disk.used=70% disk.growth=10GB/day"))
	assert.Equal(t, answer.StatusFails, judge(t, append([]string{"compare", filepath.Join(topics, "topics.csv")}, today...)...).Brief.Status)
	assert.Equal(t, answer.StatusOK, judge(t, append([]string{"compare"}, today...)...).Brief.Status)
}

// manifests returns a file with a KafkaTopic for each name and its retention in days. A comment tells the versions apart.
func manifests(t *testing.T, comment string, days map[string]int) string {
	t.Helper()
	text := "# " + comment + "\n"
	for _, name := range slices.Sorted(maps.Keys(days)) {
		text += fmt.Sprintf("---\napiVersion: kafka.strimzi.io/v1\nkind: KafkaTopic\nmetadata: {name: %s}\nspec: {partitions: 6, replicas: 3, config: {retention.ms: %d}}\n",
			name, days[name]*86_400_000)
	}
	return filepath.Join(tree(t, "topics.yaml", text), "topics.yaml")
}

// In this snapshot, a future timestamp fills a log directory within 4 days. It is at 82 % today, and payments keeps 14 days.
func TestGuardsAPullRequestBesideABlockedRetention(t *testing.T) {
	t.Parallel()
	ask := func(days int, more ...string) judged {
		files := []string{"compare", manifests(t, "new", map[string]int{"payments": days}), "--before", manifests(t, "old", map[string]int{"payments": 14})}
		return judge(t, slices.Concat(files, []string{"../../docs/examples/snapshot.json"}, more)...)
	}
	cut := ask(7)
	assert.Equal(t, answer.StatusTight, cut.Brief.Status)
	assert.Equal(t, exitDone, cut.exit)
	assert.True(t, cut.Deletes)
	assert.Empty(t, cut.Brief.Gaps, "the files differ from the cluster, as in every change")
	assert.InDelta(t, 4.25, float64(cut.Brief.Full.At)/float64(units.Day), 0.3)
	assert.Contains(t, cut.Brief.Cause, "future timestamp")
	assert.Equal(t, answer.StatusFails, ask(21).Brief.Status)
}

func TestGuardsASettingHidesNoLossOfAPullRequest(t *testing.T) {
	t.Parallel()
	for _, disk := range []string{"disk=20TB", "disk=100GB"} {
		for days, mayDelete := range map[int]bool{3: true, 9: false} {
			j := judge(t, "compare", manifests(t, "new", map[string]int{"orders": days}), "--before", manifests(t, "old", map[string]int{"orders": 7}),
				"brokers=3", disk, "orders:throughput=1MB/s", fmt.Sprintf("orders:retention.ms=%dd", days))
			assert.Equal(t, mayDelete, j.Deletes, "%s %d", disk, days)
			assert.NotEqual(t, answer.StatusOK, j.Brief.Status)
			assert.NotEmpty(t, j.Brief.Headline, "%s %d", disk, days)
		}
	}
}

func TestTheUsedSpaceCoversTheTopicsThatAPullRequestLeavesAlone(t *testing.T) {
	t.Parallel()
	old := manifests(t, "old", map[string]int{"clicks": 3, "orders": 7})
	today := strings.Fields("brokers=6 disk=4TB disk.used=60% disk.growth=1GB/day")
	ask := func(days map[string]int, more ...string) []string {
		return slices.Concat([]string{"compare", manifests(t, "new", days), "--before", old}, today, more)
	}
	added := judge(t, ask(map[string]int{"clicks": 3, "orders": 7, "fraud": 7}, "fraud:throughput=1MB/s")...)
	assert.Equal(t, answer.StatusOK, added.Brief.Status, added.Brief.Headline)
	assert.InDelta(t, 60+7.6+9.1, added.highest(), 1)
	longer := judge(t, ask(map[string]int{"clicks": 3, "orders": 9, "fraud": 7}, "fraud:throughput=1MB/s")...)
	assert.Equal(t, answer.StatusUnknown, longer.Brief.Status, "nothing says how much of the used space is orders")

	_, same, _ := runIn(t, ask(map[string]int{"clicks": 3, "orders": 7}, "orders:throughput=3MB/s", "clicks:throughput=5MB/s", "disk.growth=20GB/day")...)
	rows := regexp.MustCompile(`(?m)^  (?:Today|After) (.*)$`).FindAllStringSubmatch(same, -1)
	require.Len(t, rows, 2, same)
	assert.Equal(t, rows[0][1], rows[1][1])
	assert.NotContains(t, same, "With the change")

	_, _, stderr := runIn(t, ask(map[string]int{"clicks": 3, "orders": 7}, "fraud:throughput=1MB/s")...)
	assert.Contains(t, stderr, "the input has topics clicks and orders;")
}

func TestUnexplainedSpaceIsNoTopicOfAPullRequest(t *testing.T) {
	t.Parallel()
	args := slices.Concat([]string{"compare"}, brokerConfigs(t, 7, 3), strings.Fields("brokers=6 disk=2TB replicas=3 disk.used=50% today=steady-state"))
	assert.True(t, judge(t, args...).Deletes)
	for _, format := range []string{"text", "md", "json"} {
		_, out, _ := runIn(t, append(slices.Clip(args), "--format", format)...)
		assert.Contains(t, plainSpaces(out), "topics that use the defaults", format)
		assert.NotRegexp(t, "records of `?topic\\b|Topic `?topic\\b|1 topic\\b|\"name\": \"topic\"", plainSpaces(out), format)
	}
}

func TestNoFixOfAPullRequestNamesTheUnexplainedSpace(t *testing.T) {
	t.Parallel()
	args := slices.Concat([]string{"compare"}, brokerConfigs(t, 7, 30), strings.Fields("brokers=6 disk=2TB replicas=3 disk.used=50% today=steady-state"))
	fixes := judge(t, args...).Brief.Fixes
	require.NotEmpty(t, fixes)
	assert.Equal(t, []string{"retention.ms=11d"}, fixes[0].Settings)
}

// A third replica adds 7 points to 58 %, and the growth adds 10 more in a year.
func TestGuardsTheGrowthComesOnTopOfTheReplicasOfAPullRequest(t *testing.T) {
	t.Parallel()
	table := func(replicas string) string {
		text := "topic,partitions,replicas,throughput,retention\norders,12,3,98GB/day,7d\nclicks,12," + replicas + ",396GB/day,2d\n"
		return filepath.Join(tree(t, "topics.csv", text), "topics.csv")
	}
	j := judge(t, "compare", table("3"), "--before", table("2"), "brokers=3", "disk=4000GB", "disk.used=58%", "disk.growth=1GB/day")
	assert.InDelta(t, 75, j.highest(), 1.5, j.Brief.Headline)
}
