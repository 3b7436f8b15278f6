package rollout

import (
	"fmt"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/partsize/partsize/calc/internal/base/textfmt"
	"github.com/partsize/partsize/calc/internal/cluster"
	"github.com/partsize/partsize/calc/internal/markup/advice"
	"github.com/partsize/partsize/calc/internal/model/permit"
	"github.com/partsize/partsize/calc/placement"
	"github.com/partsize/partsize/calc/units"
)

var otherPartition = []placement.Partition{{Topic: "orders", Number: 7}}

// oneMove returns a rollout that copies the only replica of a partition to broker 2.
func oneMove() *Guide {
	level := func(percent units.Bytes) cluster.Level {
		return cluster.Level{Used: percent * units.GiB, Size: 100 * units.GiB}
	}
	broker := func(id int32) placement.BrokerSpec {
		return placement.BrokerSpec{ID: id, Dirs: []placement.DirSpec{{Path: "/a", Size: 100 * units.GiB}}}
	}
	return &Guide{version: units.V4_3, Rollout: &cluster.Rollout{
		Proof: cluster.Proven, Brokers: []placement.BrokerSpec{broker(1), broker(2)}, Receivers: []int32{2}, Targets: []permit.Place{{Broker: 2, Path: "/a"}},
		Moves:          []cluster.Move{{Topic: "orders", Brokers: []int32{2}, Dirs: []string{""}}},
		CrossesBrokers: true, FewestReplicas: map[string]int{"orders": 1}, Precautions: permit.Precautions{Between: true},
		Copies: 1, Replicas: 8, Copied: units.GiB, Now: level(60), During: level(70), After: level(40), Peak: level(50), Full: units.Never, FullBefore: units.Never,
	}}
}

// A fact is one difference from [oneMove].
type fact func(*Guide, *Configs)

var facts = map[string]fact{
	"no-move":  func(g *Guide, _ *Configs) { g.Moves, g.Copies, g.Targets, g.Receivers = nil, 0, nil, nil },
	"no-copy":  func(g *Guide, _ *Configs) { g.Copies = 0 },
	"within":   func(g *Guide, _ *Configs) { g.CrossesBrokers, g.Moves[0].Dirs = false, []string{"/a"} },
	"balances": func(g *Guide, _ *Configs) { g.Balances = true },
	"drains":   func(g *Guide, _ *Configs) { g.Removed, g.RemovedListLogs = []int32{3}, true },
	"down": func(g *Guide, _ *Configs) {
		g.Down, g.Precautions.BrokerDown, g.RemovedListLogs = []int32{3}, true, false
	},
	"raises": func(g *Guide, _ *Configs) { g.RaisesFactor, g.Raised = true, map[string]int{"orders": 3} },
	"lowers": func(g *Guide, _ *Configs) { g.Lowered = []string{"orders"} },
	"named":  func(g *Guide, _ *Configs) { g.IsNamed = true },
	"after":  func(_ *Guide, c *Configs) { c.After, c.Grows = "AFTER", true },
	"script-fills": func(_ *Guide, c *Configs) {
		c.Stops = &Stops{Script: &Filling{}, Before: units.Never, Moved: units.Never}
	},
	"creates":   func(g *Guide, _ *Configs) { g.Created = map[string][][]int32{"new": {{1}}} },
	"reorders":  func(g *Guide, _ *Configs) { g.Reorders = true },
	"unproven":  func(g *Guide, _ *Configs) { g.Proof = cluster.BrokersDiffer },
	"no-racks":  func(g *Guide, _ *Configs) { g.LacksRacks = true },
	"few-racks": func(g *Guide, _ *Configs) { g.FewRacks = otherPartition },
	"lost-rack": func(g *Guide, _ *Configs) { g.LosesRacks = true },
	"closed":    func(g *Guide, _ *Configs) { g.ClosedRack = true },
	"spreads":   func(g *Guide, _ *Configs) { g.Spread = 1 },
	"lags":      func(g *Guide, _ *Configs) { g.Lagging = otherPartition },
	"stranded":  func(g *Guide, _ *Configs) { g.Stranded = otherPartition },
	"busy": func(g *Guide, _ *Configs) {
		g.OthersRun = true
		g.LeftOut = map[permit.Obstacle][]placement.Partition{permit.Reassigning: otherPartition}
	},
	"no-room": func(g *Guide, _ *Configs) {
		g.LeftOut = map[permit.Obstacle][]placement.Partition{permit.NoRoom: otherPartition}
	},
	"throttled": func(g *Guide, _ *Configs) { g.Precautions.Throttle = 1000 },
	"detours":   func(g *Guide, _ *Configs) { g.Precautions.Detours = true },
	"listed":    func(g *Guide, _ *Configs) { g.ListedTopics = 2 },
	"no-rate":   func(g *Guide, _ *Configs) { g.Unsized = []string{"new"} },
	"no-disk":   func(g *Guide, _ *Configs) { g.Brokers[1].Dirs[0].Size, g.Now.Size = 0, 0 },
	"old-disk":  func(g *Guide, _ *Configs) { g.Brokers[0].Dirs[0].Size = 0 },
	"no-level":  func(g *Guide, _ *Configs) { g.Now.Used = 0 },
	"fills":     func(g *Guide, _ *Configs) { g.Full = 3 * units.Day },
	"full":      func(g *Guide, _ *Configs) { g.Full = 0 },
	"filled":    func(g *Guide, _ *Configs) { g.FullBefore = 3 * units.Day },
	"frees":     func(g *Guide, _ *Configs) { g.Freed = units.GiB },
	"deletes":   func(_ *Guide, c *Configs) { c.Deletes = true },
	"script":    func(_ *Guide, c *Configs) { c.Script = "SCRIPT" },
	"later":     func(_ *Guide, c *Configs) { c.Later = map[string]int{"orders": 3} },
	"minimum":   func(_ *Guide, c *Configs) { c.Minimums = []advice.Minimum{{Topic: "orders", Replicas: 1, Value: 2}} },
	"declared": func(_ *Guide, c *Configs) {
		c.Owners = map[string]advice.Owner{"orders": {Tool: advice.Strimzi, Resource: "orders.yaml"}}
	},
}

func guideWith(names string) (g *Guide, c Configs) {
	g = oneMove()
	for name := range strings.FieldsSeq(names) {
		facts[name](g, &c)
	}
	return g, c
}

func TestTheStepsAreInASafeOrder(t *testing.T) {
	// A step is named by the first of these that its command has.
	kinds := [][2]string{
		{`"partitions"`, "save"}, {"SCRIPT", "script"}, {"--broker-list 3", "check-logs"}, {"kafka-topics.sh", "check-lists"}, {"kafka-log-dirs.sh", "wait"},
		{"replicas=1", "min=1"}, {"replicas=2", "min=2"}, {"replicas=3", "min=3"},
		{"--execute", "move"}, {"--preserve-throttles", "verify"}, {"--verify", "unthrottle"}, {"election", "elect"},
	}
	for harm, c := range map[string]struct{ facts, steps string }{
		"a throttle stays":                        {"reorders", "save move verify elect unthrottle"},
		"the copies need space that is not free":  {"script frees", "save script wait move verify unthrottle"},
		"deleted records are copied":              {"script deletes", "save script wait move verify unthrottle"},
		"empty logs wait for a deletion":          {"no-copy frees deletes", "save move verify unthrottle"},
		"writes stop during the copy":             {"script minimum", "save script min=1 move verify min=2 unthrottle"},
		"a new minimum stops writes":              {"later", "save move verify min=3 unthrottle"},
		"the old minimum replaces the new one":    {"minimum later", "save min=1 move verify min=3 unthrottle"},
		"a partition cannot meet the new minimum": {"minimum later busy", "save min=1 move verify min=2"},
		"another move loses its throttle":         {"busy", "save move verify"},
		"a broker is removed with its replicas":   {"drains", "save move verify unthrottle check-logs"},
		"an empty broker gets a new topic":        {"drains no-move", "check-logs"},
		"a stopped broker is asked for its logs":  {"drains down", "save move verify check-lists"},
		"a partial drain looks complete":          {"drains busy stranded", "save move verify"},
		"a hopeless drain fills the disks":        {"drains no-room stranded script", ""},
		"the moves are for other brokers":         {"unproven script", ""},
		"replicas are deleted":                    {"lowers", ""},
	} {
		g, configs := guideWith(c.facts)
		r := g.Reassignment(configs)
		var steps []string
		for _, step := range r.Steps {
			i := slices.IndexFunc(kinds, func(kind [2]string) bool { return strings.Contains(step.Code, kind[0]) })
			steps = append(steps, kinds[i][1])
		}
		assert.Equal(t, r.File != "", g.OwnerWarnings(Configs{Owners: map[string]advice.Owner{"orders": {}}}) != nil, harm)
		assert.Equal(t, c.steps, strings.Join(steps, " "), harm)
		assert.Equal(t, strings.HasPrefix(c.steps, "save"), r.File != "", harm)
	}
}

func TestEachRiskIsNamedOnlyWhereItApplies(t *testing.T) {
	said := func(facts string) string {
		g, c := guideWith(facts)
		r := g.Reassignment(c)
		return fmt.Sprintln("title:", g.Title(), "|", g.Summary(), g.Cluster(), g.Figures(), r.File, paragraphs(r))
	}
	assert.Empty(t, oneMove().Reassignment(Configs{}).Warnings)
	// Commas separate the situations in which it must not be said.
	for _, c := range []struct{ says, with, without string }{
		{"Broker 3 is down", "down", ""},
		{"removes broker 3", "drains", ""},
		{"name them with remove_broker", "drains", "drains named"},
		{"The move prevents the full disk", "script script-fills", "script, script script-fills fills filled"},
		{"ends the way back", "after no-disk", "after, after no-disk down"},
		{"Do not remove broker 3", "drains busy stranded", "drains"},
		{"Only the lost replicas", "balances down", "balances, down, balances down no-move"},
		{"one rack.*orders-7.*writes can stop", "few-racks", ", few-racks unproven"},
		{"add a broker in the lost rack", "few-racks lost-rack", "few-racks"},
		{"Lift a cordon", "few-racks closed", "few-racks"},
		{"add placement=balanced", "few-racks", "few-racks balances, few-racks down"},
		{"after the repair to restore", "few-racks down", "few-racks balances"},
		{"over more racks", "spreads", ""},
		{"out of sync: orders-7", "lags", ""},
		{"fill a disk: orders-7", "no-room", "busy"},
		{"--additional", "busy", "no-room"},
		{"--disallow-replication-factor-change", "", "raises"},
		{`"log_dirs":\["any"\]`, "", "within"},
		{"throughput of topic new is unknown", "no-rate", ""},
		{"at 60 GiB now", "no-disk", ""},
		{"disk sizes are unknown", "no-disk", "old-disk"},
		{"full in about 3 days. Without it, none", "fills", "fills filled"},
		{"Even with this placement", "fills filled", "fills, filled"},
		{"at once instead of in about 3 days", "full filled", "full"},
		{"at most 70 %", "", "throttled, unproven, no-level, no-copy"},
		{"During the move 70 %", "", "throttled, lowers"},
		{"50 % at its future peak", "", "no-move"},
		{"(?s)on their way.*briefly hold more", "detours", ""},
		{"after the deletion", "frees", "deletes"},
		{"(?s)after the deletion 60 %.*60 % after the deletion.*down to about 60 %", "frees", ""},
		{"listings", "listed", ""},
		{"1 of 8 replicas", "", "raises"},
		{"First create the new topics", "creates", ", creates script, creates unproven"},
		{"before any producer starts", "creates", ""},
		{"of orders exceeds", "minimum", ", minimum unproven"},
		{"revert", "declared", ", declared unproven"},
		{"factor to 3 and min.insync.replicas to 3", "declared raises later", "declared raises later busy"},
		{"remove the annotation", "declared raises", "declared"},
		{"commands are for 2 brokers.*no racks", "", "unproven, no-racks"},
		{"Broker 2 receives", "", "within, no-copy, lowers"},
		{"title: Move 1 replica to broker 2", "", "within, drains, raises, creates"},
		{"title: Move 1 replica to /a", "within", ""},
		{"title: No replica needs to move", "no-move", "no-move busy, no-move few-racks"},
		{`\[No replica needs to move\.`, "no-move", "no-move balances"},
		{"No replica needs to move[.:]", "no-move balances", ", no-move busy, no-move balances few-racks"},
	} {
		assert.Regexp(t, c.says, said(c.with), c.with)
		for facts := range strings.SplitSeq(c.without, ",") {
			assert.NotRegexp(t, c.says, said(facts), facts)
		}
	}
}

// paragraphs returns the warnings, the summary and the steps as one list. The commands end their paragraph.
func paragraphs(r Reassignment) []string {
	all := slices.Clone(r.Warnings)
	if r.Summary != "" {
		all = append(all, r.Summary)
	}
	for i, s := range r.Steps {
		run := ""
		if s.File == "" {
			run = fmt.Sprintf("Run: %s", strings.ReplaceAll(s.Code, "\n", " && "))
		}
		all = append(all, textfmt.Sentences(strconv.Itoa(i+1)+".", s.Text, s.Note, run))
	}
	return all
}
