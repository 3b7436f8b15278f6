package answer_test

import (
	"fmt"
	"math"
	"math/rand/v2"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/calc/answer"
	"github.com/partsize/partsize/calc/internal/base/testsize"
	"github.com/partsize/partsize/calc/units"
)

// operatedCluster runs the commands of an export, and follows its disks by arithmetic alone. Each log has the writes of a week.
type operatedCluster struct {
	*movingCluster
	configs map[string]float64 // by topic:key
}

var alteredConfigs = regexp.MustCompile(`--entity-name (\S+)[\s\\]+--add-config (\S+)`)

func (c operatedCluster) alter(t *testing.T, commands string) {
	for _, command := range alteredConfigs.FindAllStringSubmatch(commands, -1) {
		for _, p := range pairs(strings.ReplaceAll(command[2], ",", " ")) {
			value, err := strconv.ParseFloat(p.Value, 64)
			require.NoError(t, err)
			c.configs[command[1]+":"+p.Key] = value
		}
	}
}

// fullAfter returns the hours until some disk reaches a share of its size.
func (c operatedCluster) fullAfter(share float64) float64 {
	const week = 7 * 24
	for hour := 0.; hour < 4*week; hour++ {
		used := map[int32]float64{}
		for _, topic := range c.Topics {
			retention, isSet := c.configs[topic.Name+":retention.ms"]
			if !isSet {
				retention, _ = strconv.ParseFloat(topic.Config["retention.ms"], 64)
			}
			kept := week + hour
			if retention >= 0 {
				kept = min(kept, retention/float64(units.Hour))
			}
			for _, p := range topic.Partitions {
				size := float64(p.Logs[0].Bytes) * kept / week
				if limit, isSet := c.configs[topic.Name+":retention.bytes"]; isSet {
					size = min(size, limit)
				}
				for _, id := range p.Replicas {
					if used[id] += size; used[id] >= share*float64(*c.broker(id).LogDirs[0].Total) {
						return hour
					}
				}
			}
		}
	}
	return math.Inf(1)
}

// halfEmptyCluster has three brokers at about 80 %, and three empty ones.
func halfEmptyCluster(random *rand.Rand) operatedCluster {
	c := newMovingCluster(6, 1, 1, func() units.Bytes { return 1000 * units.GiB })
	for _, name := range []string{"logs", "clicks", "orders"} {
		c.add(name, map[string]string{"retention.ms": "604800000"}, units.Bytes(62+random.IntN(10))*units.GiB,
			slices.Repeat([][]int32{{101, 102}, {102, 103}, {103, 101}}, 2))
	}
	return operatedCluster{c, map[string]float64{}}
}

func TestGuardsItIsSafeToStopAfterAnyStep(t *testing.T) {
	t.Parallel()
	changes := []struct {
		settings string
		frees    bool
		today    string // its retention.ms, if that is not the week that it has
	}{
		{"T:retention=16d", false, ""},
		{"T:retention=16d T:retention.bytes=400GB", false, ""}, // the limit is harmless
		{"T:retention=6d", true, ""},
		{"T:retention=16d T:retention.bytes=50GB", true, ""},
		{"T:retention.bytes=400GB", false, ""},
		{"T:retention=34d", false, ""},
		{"T:retention=8d", true, "1209600000"}, // the topic is young
		{"T:retention=8d", true, "-1"},
	}
	saysFull := regexp.MustCompile(`^[^.]*a disk (is full|fills up)`)
	for seed := range testsize.Pick(16, 64) {
		random := rand.New(rand.NewPCG(2, uint64(seed)))
		c, frees, shrinks := halfEmptyCluster(random), map[string]bool{}, false
		settings := []string{"placement=balanced", "placement=balanced brokers=5", "placement=balanced logs:replicas=3"}[random.IntN(3)]
		for i, n := range []int{seed, random.IntN(len(changes))}[:1+seed/len(changes)%2] {
			topic, change := c.Topics[i].Name, changes[n%len(changes)]
			settings += " " + strings.ReplaceAll(change.settings, "T:", topic+":")
			frees[topic] = change.frees
			shrinks = shrinks || change.frees && change.today == ""
			if change.today != "" {
				c.Topics[i].Config["retention.ms"] = change.today
			}
		}
		t.Run(fmt.Sprint(seed, " ", settings), func(t *testing.T) {
			e := exportBoth(t, changeTo(load(steadyShop, c.file()), settings))
			require.False(t, e.moves.Incomplete, e.moves.Warnings)
			// The arithmetic has no segments, so it does not judge a disk that ends just below its size.
			check := func(c operatedCluster, text string, run func()) {
				before, nearlyBefore := c.fullAfter(1), c.fullAfter(0.95)
				if run(); c.fullAfter(1) < nearlyBefore {
					assert.Regexp(t, saysFull, text, "a disk is full after %v hours", c.fullAfter(1))
				} else if c.fullAfter(0.95) >= before {
					assert.NotRegexp(t, saysFull, text)
				}
			}
			alone := operatedCluster{c.movingCluster, map[string]float64{}}
			check(alone, e.script.Warnings[0], func() { alone.alter(t, commandsOf(e.script.Text, "")) })

			assert.Equal(t, shrinks, strings.Contains(fmt.Sprint(e.moves.Steps), "sizes have dropped"), "only today's data can be awaited")

			hasMoved, commands := false, 0
			for _, step := range e.moves.Steps {
				step.Code = commandsOfStep(e.moves, step)
				check(c, step.Text, func() {
					c.alter(t, step.Code)
					if strings.Contains(step.Code, "--execute") {
						for _, m := range movesIn(t, e.moves.Text) {
							c.partition(m.Topic, m.Partition).Replicas = m.Replicas
						}
					}
				})
				hasMoved = hasMoved || strings.Contains(step.Code, "--verify")
				for _, command := range alteredConfigs.FindAllStringSubmatch(step.Code, -1) {
					commands++
					assert.Equal(t, frees[command[1]], !hasMoved, command[0])
				}
			}
			assert.Equal(t, len(frees), commands, "each topic has one command")
			assert.Equal(t, alone.configs, c.configs, "the steps make the whole change")
		})
	}
}

// A longer retention scales the data and its growth alike, so arithmetic gives each date.
func TestGuardsEveryStopIncludesTheDiskGrowth(t *testing.T) {
	t.Parallel()
	number := func(pattern, text string) float64 {
		found := regexp.MustCompile(pattern).FindStringSubmatch(text)
		require.NotNil(t, found, "%s in %s", pattern, text)
		n, err := strconv.ParseFloat(found[1], 64)
		require.NoError(t, err)
		return n
	}
	const longer, days = 7.5 / 7, `^[^.]*a disk is full in about (\d+) days`
	for seed := range testsize.Pick(4, 20) {
		random := rand.New(rand.NewPCG(3, uint64(seed)))
		c, fills := halfEmptyCluster(random), seed%2 == 0
		daily := 0.01 + 0.05*random.Float64() // in GiB, of which a disk has 1,000
		if fills {
			daily = 2 + 2*random.Float64()
		}
		var used float64
		for _, topic := range c.Topics {
			used += 4 * float64(topic.Partitions[0].Logs[0].Bytes/units.GiB)
		}
		today := load(fmt.Sprintf("%s disk.growth=%.0fMiB/day", steadyShop, 1024*daily), c.file())
		e := exportBoth(t, changeTo(today, "placement=balanced logs:retention=180h clicks:retention=180h orders:retention=180h"))
		last := e.moves.Steps[len(e.moves.Steps)-1].Text
		moved := 10 * number(`(\d+) % afterwards`, e.moves.Summary)
		assert.InEpsilon(t, longer*(moved+365*daily), 10*number(`future peak is (\d+) %`, e.moves.Summary), 0.05, seed)
		if !fills {
			assert.NotContains(t, fmt.Sprint(e.script.Warnings, e.moves.Warnings, e.moves.Steps), "is full", seed)
			continue
		}
		// The arithmetic has no segments, and dates are rounded down, so it may be up to 4 % short of a full disk. A date is never late.
		assert.InDelta(t, 980, longer*(used+daily*number(days, e.script.Warnings[0])), 20, seed)
		assert.InDelta(t, 980, longer*(moved+daily*number(days, last)), 20, seed)
		assert.Equal(t, 1, strings.Count(fmt.Sprint(e.moves.Warnings), "broker is full"), e.moves.Warnings)
	}
}

func TestGuardsAPartOfAChangeSaysWhatItFills(t *testing.T) {
	const (
		typed         = "brokers=3 disk=1TB throughput=3MB/s replicas=3 partitions=6 retention=3d " // at 78 %
		fills, grows  = "WARNINGS If you apply this export without the rest of the change, a disk is full in about (19|20) hours", "need more space"
		alone, waits  = "without the rest", "Reassign after"
		added, unsure = " new:throughput=1kB/s new:partitions=3", "only if they free space"
	)
	checkExports(t, map[string]exportCase{
		"a longer retention precedes fewer replicas":    {typed + "--with replicas=2 retention=4d", "^1 .*" + fills + ".*" + grows, unsure},
		"so it does in a resource":                      {typed + "--format=terraform topic.name=orders --with replicas=2 retention=4d", fills, ""},
		"so it does in JSON":                            {typed + "--format=json --with replicas=2 retention=4d", fills, ""},
		"so it does beside a new topic":                 {typed + "--with replicas=2 retention=4d" + added, fills + ".*producers of topic new only after", ""},
		"so it does for all topics":                     {"a:throughput=1kB/s b:throughput=3MB/s brokers=3 disk=1TB replicas=3 partitions=6 log.retention.hours=72 --topic=a --format=properties --with retention=4d disk=2TB", alone, ""},
		"so it does for a disk usage":                   {"brokers=3 disk=1TB disk.used=78% replicas=3 retention=3d --with replicas=2 retention=4d", alone, ""},
		"it precedes the brokers' more frequent checks": {typed + "retention=2d log.retention.check.interval.ms=1d --with retention=3d log.retention.check.interval.ms=5min", "^1 .*" + alone, "After this change"},
		"a later roll precedes fewer replicas":          {"brokers=3 disk=1TB throughput=3kB/s replicas=3 partitions=6 retention=3d segment.ms=1h --with replicas=2 segment.ms=7d", grows, unsure},
		"a part that fits raises no alarm":              {typed + "--with replicas=2 retention=80h", grows, alone},
		"a whole change has no rest":                    {typed + "--with retention=4d" + added, "After this change", alone + "|reassignment"},
		"a disk that fills anyway is not blamed":        {typed + "retention=9d --with replicas=2 retention=10d", grows, alone},
		"today's disks fill before they grow":           {typed + "--with disk=2TB retention=4d", "Enlarge.*" + alone, grows},
		"a harmless limit seems to free space":          {typed + "--with brokers=6 retention=4d retention.bytes=1TB", "Add the brokers first.*" + alone, waits + "|" + grows},
		"a limit that cuts frees space":                 {typed + "--with replicas=2 placement=balanced retention=4d retention.bytes=50GB", waits, alone + "|" + grows},
		"an unknown size has no order":                  {"uneven racks=1 placement=balanced retention=9d", unsure, grows},
	})
}

func TestGuardsEachCommandHasItsSideOfTheMove(t *testing.T) {
	const (
		cluster = "--format=reassignment racks=1 disk=2TB oldest.record=3d "
		drain   = cluster + "uneven --with brokers=2 "
		skewed  = cluster + "skewed --with brokers=2 retention.bytes=250GB "
		waits   = "check that the space is free"
	)
	checkExports(t, map[string]exportCase{
		"the moves name missing partitions":            {drain + "retention=4d partitions=6", "^0 .*precede the move.*--partitions 6.*--execute.*retention.ms=345600000", "retention.ms.*--execute|--execute.*--partitions|enlarged"},
		"the moves name a missing topic":               {drain + "orders:retention=4d new:throughput=1kB/s new:partitions=2", "producers of topic new.*--create.*--execute.*name orders", "--execute.*--create"},
		"the metadata expires before its topic":        {drain + "retention=4d __remote_log_metadata:retention.ms=40d", "name __remote_log_metadata.*--execute.*name orders", ""},
		"the steps have no undo":                       {drain + "retention=4d", "WARNINGS.*retention.ms=259200000", anyLoss},
		"a deletion is not named in its step":          {drain + "retention=1d", "change the topics[^:]*delete records of topic orders.*" + waits, "configs that have waited|WARNINGS.*undo"},
		"a later topic hides the wait for uploads":     {drain + "orders:remote.storage.enable=true orders:local.retention.ms=1h visits:throughput=1kB/s visits:partitions=2", "name orders.*--create.*" + waits + ".*--execute", ""},
		"moves copy what is about to be uploaded":      {drain + "remote.storage.enable=true local.retention.ms=1h", waits + ".*--execute", "configs that have waited"},
		"moves copy what is about to be compacted":     {drain + "cleanup.policy=compact keys=1000", waits + ".*--execute", "configs that have waited"},
		"moves count on a later deletion":              {skewed + "retention=7d", "copies 300 GB.*--execute.*delete records of topic orders.*retention.bytes", waits},
		"moves count on an earlier deletion":           {skewed, "copies 25\\d GB.*" + waits, "configs that have waited"},
		"a later minimum counts during the move":       {cluster + "uneven strict --with brokers=2 retention=4d min.insync.replicas=1", "replicas=2 .*--execute.*--delete-config min.*min.insync.replicas=1", ""},
		"the last step fills disks that are too small": {drain + "retention=4d disk=4TB", "--execute.*Unless you have enlarged the disks", ""},
		"a step without growth needs no disks":         {drain + "max.message.bytes=2MB disk=4TB", "--execute.*configs that have waited", "Unless you have"},
		"the move itself fills a disk":                 {cluster + "uneven retention=-1 --with replicas=3 max.message.bytes=2MB 3:/a:disk=250GB 3:/b:disk=250GB", "a disk fills up. Start the move", "fills up. Repeat"},
		"a smaller topic still fills one disk":         {cluster + "skewed 1:/a:disk=230GB --with placement=balanced retention=7d retention.bytes=130GB", "After this step, a disk is full in about \\d+ hours. Run the commands.*do not delay.*--execute", "fills up. Start"},
		"slow uploads fill a disk before the move":     {cluster + "uneven disk=820GB --with placement=balanced retention=30d remote.storage.enable=true local.retention.ms=1d remote.upload.rate=300kB/s", "--execute.*configs that have waited", waits},
		"an emptied log directory gets new replicas":   {cluster + "uneven --with volumes=1", "^1 .*cordoned.log.dirs.*log_dirs", ""},
	})
}

func TestGuardsAnExportAddsWhatItsInputShows(t *testing.T) {
	const tiers, ofBrokers = "remote.storage.enable=true ", "remote.log.storage.system.enable=true "
	const added, stated = " new:throughput=1kB/s new:partitions=3 new:replicas=1", "According to your input"
	checkExports(t, map[string]exportCase{
		"a table's value is not named":             {"table --with retention=3d", "raises retention.ms of topic fraud from 2 days to 3 days", anyLoss},
		"a loss looks like any other change":       {"table measured --with fraud:retention=1d orders:segment.ms=1h", "records of topic fraud that are older than 1 day. ", "raises"},
		"a value that was read needs no condition": {"orders --with retention=1d", "permanently deletes", stated},
		"a default counts as stated":               {"more --with retention=9d", "If the topic has a higher", stated},
		"the brokers reject tiering":               {"orders --with " + tiers, ofBrokers, ""},
		"they reject it for several topics":        {"orders clicks --with " + tiers, ofBrokers, ""},
		"they reject a new tiered topic":           {asPlan + "table " + tiers, ofBrokers, ""},
		"brokers with tiering need nothing":        {"orders " + ofBrokers + "--with " + tiers, "^0 ", "Kafka rejects"},
		"a tiered topic needs nothing":             {"tiered --with retention=9d", "^0 ", ofBrokers},
		"the metadata topic shows tiering":         {"orders metadata --with orders:" + tiers, "^0 ", ofBrokers},
		"a new topic pins the default minimum":     {"orders strict --with" + added, "--topic new", "--config min.insync"},
		"a requested minimum is dropped":           {"orders strict --with new:min.insync.replicas=3" + added, "--config min.insync.replicas=3", ""},
		"a table's minimum is dropped":             {asPlan + "strict durable", "--config min.insync.replicas=3", ""},
	})
}

func TestTieringNamesTheBrokersAfterItsUploads(t *testing.T) {
	t.Parallel()
	const tiers = "remote.storage.enable=true local.retention.ms="
	today := load("brokers=9 disk=1TB throughput=3MB/s replicas=3 partitions=18 retention=8d")
	for change, isFewer := range map[string]bool{tiers + "1d": true, tiers + "8d": false, "retention=1d": false} {
		var text strings.Builder
		require.NoError(t, ask(t, today.With(nil, pairs(change)...), answer.Size{For: "brokers", Baseline: today}).Write(&text, answer.Text))
		assert.Equal(t, isFewer, strings.Contains(text.String(), "3 brokers are enough once the uploads"), text.String())
	}
}
