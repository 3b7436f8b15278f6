// Package rollout describes how to carry out a planned placement or the suggested moves: what is missing, what is copied, and the steps.
package rollout

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strconv"

	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/internal/base/format"
	"github.com/partsize/partsize/calc/internal/base/textfmt"
	"github.com/partsize/partsize/calc/internal/cluster"
	"github.com/partsize/partsize/calc/internal/markup/advice"
	"github.com/partsize/partsize/calc/internal/model/usage"
	"github.com/partsize/partsize/calc/internal/wording/brief"
	"github.com/partsize/partsize/calc/placement"
	"github.com/partsize/partsize/calc/units"
)

// Guide has the words for a rollout.
type Guide struct {
	*cluster.Rollout
	IsFullReported bool            // another warning has the date of Full
	Deadline       *brief.Deadline // of today's disks; may be nil

	units   format.Units
	version units.Version
}

// Of returns the guide for a result, or nil if it has Kafka's placement. waiting is as in [cluster.RolloutOf].
func Of(r *cluster.Result, waiting ...string) *Guide {
	o := cluster.RolloutOf(r, waiting...)
	if o == nil {
		return nil
	}
	return &Guide{Rollout: o, units: cluster.UnitsOf(r), version: r.Version}
}

// Title says what is done.
func (g *Guide) Title() string {
	switch {
	case g.Removed != nil:
		return fmt.Sprintf("Move the replicas off %s", brokerList(g.Removed))
	case g.DropsDirs:
		return "Empty a log directory before you remove it"
	case g.RaisesFactor:
		return "Raise the replication factor"
	case len(g.Created) > 0:
		return fmt.Sprintf("Create %s on %s", textfmt.Count(len(g.Created), "balanced topic", "balanced topics"), brokerCount(len(g.Brokers)))
	case g.Copies > 0 && g.CrossesBrokers:
		return fmt.Sprintf("Move %s to %s", replicaCount(g.Copies), brokerList(g.Receivers))
	case len(g.Targets) == 1:
		return fmt.Sprintf("Move %s to %s on %s", replicaCount(g.Copies), core.Printable(g.Targets[0].Path), brokerList(g.Receivers))
	case g.Copies > 0:
		return fmt.Sprintf("Move %s between the log directories of %s", replicaCount(g.Copies), brokerList(g.Receivers))
	case g.Incomplete() || g.FewRacks != nil:
		return "No replica can be moved yet"
	}
	return "No replica needs to move"
}

// Summary says who receives how much, or is "".
func (g *Guide) Summary() string {
	if g.Copies == 0 || g.isImpossible() {
		return ""
	}
	sentence := textfmt.Plural(len(g.Receivers), "%s receives %s with %s.", "%s receive %s with %s.")
	if !g.CrossesBrokers {
		sentence = textfmt.Plural(len(g.Receivers), "%s moves %s with %s between its log directories.", "%s move %s with %s between their log directories.")
	}
	return textfmt.Sentences(textfmt.Capital(fmt.Sprintf(sentence, brokerList(g.Receivers), replicaCount(g.Copies), g.units.Size(g.Copied))), g.spread())
}

// spread counts the partitions that the moves put into more racks, or is "".
func (g *Guide) spread() string {
	if g.Spread == 0 {
		return ""
	}
	return fmt.Sprintf("This spreads %s over more racks.", textfmt.Count(g.Spread, "partition", "partitions"))
}

// Cluster describes the real brokers, or is "".
func (g *Guide) Cluster() string {
	if g.Proof != cluster.Proven || g.LacksRacks {
		return ""
	}
	c, racks := usage.Cluster{Brokers: g.Brokers}, "no racks"
	if n := len(c.Racks()); n > 1 {
		racks = textfmt.Count(n, "rack", "racks")
	}
	dirs := textfmt.Count(c.DirCount(), "log directory", "log directories")
	return fmt.Sprintf("The commands are for %s, %s and %s.", brokerCount(len(g.Brokers)), dirs, racks)
}

// Outage is the first thing to know while some brokers are down. It is "" if there are none.
func Outage(down []int32) string {
	if down == nil {
		return ""
	}
	state := fmt.Sprintf(textfmt.Plural(len(down), "%s is down.", "%s are down."), brokerList(down))
	return textfmt.Sentences(textfmt.Capital(state), "A broker that returns under its old ID needs no moves between brokers.")
}

// rackWarning counts the partitions that end in too few racks, or is "".
func (g *Guide) rackWarning() string {
	n, names := len(g.FewRacks), partitionList(g.FewRacks, 3)
	const risk = "If that rack fails, writes can stop."
	switch {
	case n == 0:
		return ""
	case g.LosesRacks:
		count := textfmt.Plural(n, "After the repair, %s partition has several replicas in one rack: %s.",
			"After the repair, %s partitions have several replicas in one rack: %s.")
		return textfmt.Sentences(fmt.Sprintf(count, textfmt.Number(n), names), risk,
			"To avoid this, first add a broker in the lost rack, and scan again.")
	}
	count := textfmt.Plural(n, "%s partition keeps several replicas in one rack, and none in another: %s.",
		"%s partitions keep several replicas in one rack, and none in another: %s.")
	remedy := fmt.Sprintf("Balancing restores the spread only as far as the disks stay below %s. "+
		"Balance again after any move, or add disks or brokers in the other racks.", format.Share(units.Bytes(g.Limit.Share), 100*100))
	switch {
	case g.ClosedRack:
		remedy = "In a missing rack, every broker is cordoned or cannot receive replicas. Lift a cordon, or repair or add a broker there, and scan again."
	case !g.Balances && g.Down == nil:
		remedy = "To restore the spread too, add placement=balanced."
	case g.Down != nil:
		remedy = "Balance the cluster after the repair to restore the spread."
	}
	return textfmt.Sentences(fmt.Sprintf(count, textfmt.Number(n), names), risk, remedy)
}

// Warnings returns what to know before the first step, after the [Outage].
func (g *Guide) Warnings() (all []string) {
	if g.isRefused() {
		return nil
	}
	if warning := g.notEmptied(); warning != "" {
		all = append(all, warning)
	}
	if g.Balances && g.Down != nil && g.Copies > 0 {
		all = append(all, "Only the lost replicas move. Balance the others after the repair.")
	}
	if warning := g.rackWarning(); warning != "" {
		all = append(all, warning)
	}
	all = slices.Concat(all, g.moves().Warnings(g.units), leftOutWarnings(g.LeftOut, g.LostRacks...))
	if g.Lagging != nil {
		all = append(all, fmt.Sprintf("Not moved, because a replica is out of sync: %s.", partitionList(g.Lagging, mostLeftOut)))
	}
	if g.Unsized != nil {
		all = append(all, fmt.Sprintf("The throughput of %s is unknown, so the balance leaves out its size. Set the throughput, and export again.",
			cluster.TopicList(g.Unsized)))
	}
	switch {
	case g.Full == units.Never, g.IsFullReported:
	case g.Full >= g.FullBefore:
		var w brief.Words
		all = append(all, format.SpellOut(w.Sentences(g.Deadline.Before(w.Say("even with this placement, a disk is full %s", When(g.Full))))))
	case g.FullBefore == units.Never:
		all = append(all, fmt.Sprintf("After this change, a disk is full %s. Without it, none fills up.", When(g.Full)))
	default:
		all = append(all, fmt.Sprintf("After this change, a disk is full %s instead of %s.", When(g.Full), When(g.FullBefore)))
	}
	isUnsized := func(b placement.BrokerSpec) bool {
		return slices.Contains(g.Receivers, b.ID) && slices.ContainsFunc(b.Dirs, func(d placement.DirSpec) bool { return d.Size == 0 })
	}
	if slices.ContainsFunc(g.Brokers, isUnsized) {
		all = append(all, "The disk sizes are unknown, so all brokers count as equal. Set the disk size to check that the copies fit.")
	}
	return all
}

// When says how soon a disk is full.
func When(at units.Millis) string {
	if at == 0 {
		return "almost at once"
	}
	return format.SpellOut(fmt.Sprintf("in about %s", format.RoundedDown(at)))
}

// Figure is a number about a move.
type Figure struct{ Label, Value, Note string }

// Figures returns how much is copied, and how full the fullest disk is now, meanwhile and afterwards. It is nil without copies.
func (g *Guide) Figures() []Figure {
	if g.Copies == 0 || g.Now.Used == 0 || g.isImpossible() {
		return nil
	}
	level := func(label string, l cluster.Level) Figure {
		if l.Size == 0 {
			return Figure{Label: label, Value: g.Level(l)}
		}
		return Figure{label, g.Level(l), g.units.Size(l.Used)}
	}
	after := level("Afterwards", g.After)
	if peak := g.Level(g.Peak); peak != after.Value {
		after.Note = fmt.Sprintf("%s at its future peak", peak)
	}
	during := Figure{"During the move", g.Level(g.During), "At most, plus any growth"}
	if g.Precautions.Throttle > 0 {
		during.Value, during.Note = "Unknown", "See the warning"
	} else if g.Precautions.Detours {
		during.Note = "Plus any growth, and new replicas on their way to another log directory"
	}
	now := level("Fullest disk now", g.Now)
	if g.Freed > 0 {
		now.Label = "Fullest disk after the deletion"
	}
	copies := fmt.Sprintf("%s of %s", textfmt.Number(g.Copies), replicaCount(g.Replicas))
	if g.RaisesFactor {
		copies = replicaCount(g.Copies)
	}
	return []Figure{{"To copy", g.units.Size(g.Copied), copies}, now, during, after}
}

// Time returns how long the moves take, as their steps state it. Its value is "" if they state no time.
func (g *Guide) Time(c Configs) Figure {
	if !g.HasFile() || g.Copies == 0 {
		return Figure{}
	}
	rate, takes := g.timedMoves(c).Time()
	note := fmt.Sprintf("At %s per broker, if the brokers can copy that fast.", format.Decimal.Rate(rate))
	if g.Load.UnknownWrites {
		note = textfmt.Sentences(note, "Writes can lengthen it.")
	}
	return Figure{"Time of the move", takes, note}
}

// Level returns the usage of a disk as a share, or in bytes if its size is unknown.
func (g *Guide) Level(l cluster.Level) string {
	if l.Size == 0 {
		return g.units.Size(l.Used)
	}
	return format.Share(l.Used, l.Size)
}

// Configs is the part of a change that is no move.
type Configs struct {
	// Script is the export of the topics. Unless it has steps, all of it comes before the moves.
	Script string
	// Before and After run its steps before the moves and after them. Each may be "". Dated are its steps for later days.
	Before, After string
	Dated         []advice.Step

	Deletes    bool   // the commands before the moves shrink today's data
	Stops      *Stops // may be nil
	Grows      bool   // After needs space
	NeedsDisks bool   // it does, and the figures are for larger disks

	Losing, LosingAfter []string // the topics that can lose records before the moves, and by After
	NewTopics           []string

	Minimums []advice.Minimum        // after the script
	Later    map[string]int          // the values of min.insync.replicas that need the new replicas, by topic
	Owners   map[string]advice.Owner // by topic
}

// HasSteps reports whether the script needs an argument.
func (c Configs) HasSteps() bool { return c.After != "" || c.Dated != nil }

// ConfigWarnings returns what the configs of the moved topics add to [Guide.Warnings].
func (g *Guide) ConfigWarnings(c Configs) []string {
	if !g.HasFile() {
		return nil
	}
	return append(advice.MinimumWarnings(c.Minimums), g.OwnerWarnings(c)...)
}

// OwnerWarnings names the resources that declare the topics which move between brokers, and the values to set in them.
func (g *Guide) OwnerWarnings(c Configs) (all []string) {
	unchanged := map[advice.Manager][]string{}
	for _, topic := range slices.Sorted(maps.Keys(g.FewestReplicas)) {
		owner, isDeclared := c.Owners[topic]
		if !isDeclared || !g.HasFile() {
			continue
		}
		var values []string
		if factor := g.Raised[topic]; factor > 0 {
			values = append(values, fmt.Sprintf("the replication factor to %d", factor))
		}
		if minimum := g.requested(c)[topic]; minimum > 0 {
			values = append(values, fmt.Sprintf("min.insync.replicas to %d", minimum))
		}
		if values != nil {
			all = append(all, owner.RevertsMoves(textfmt.And(values)))
		} else {
			unchanged[owner.Tool] = append(unchanged[owner.Tool], owner.Resource)
		}
	}
	for _, tool := range slices.Sorted(maps.Keys(unchanged)) {
		all = append(all, advice.Owner{Tool: tool, Resource: textfmt.And(textfmt.First(unchanged[tool], mostLeftOut))}.RevertsMoves(""))
	}
	return all
}

// requested returns the values of min.insync.replicas to set after the moves. A partition that is left out could not meet them.
func (g *Guide) requested(c Configs) map[string]int {
	if g.Incomplete() {
		return nil
	}
	return c.Later
}

// Steps returns the steps of a change in their safe order, or nil if there are none. With moves, the first has their file.
func (g *Guide) Steps(c Configs) (steps []advice.Step) {
	if g.HasFile() {
		steps = append(steps, g.saveStep())
	} else if !g.isEmptied() {
		return nil
	}
	if c.Script != "" {
		steps = append(steps, g.scriptSteps(c)...)
	}
	if g.Freed > 0 && g.Copies > 0 {
		steps = append(steps, advice.AwaitDeletion(g.Level(g.Now)))
	} else if c.Deletes && g.Copies > 0 {
		steps = append(steps, advice.AwaitDeletion(""))
	}
	if g.HasFile() {
		steps = append(steps, g.moveSteps(c)...)
	}
	if g.isEmptied() {
		steps = append(steps, advice.CheckEmptied(brokerNames(g.Removed), g.Removed, g.RemovedListLogs, g.KeepsCanary))
	}
	steps = append(steps, c.Dated...)
	if g.Removed != nil {
		steps[0].Note = textfmt.Sentences(steps[0].Note,
			fmt.Sprintf("These steps are only a part of the removal. First read its checklist at %s", advice.RemoveBrokerManual))
	}
	return steps
}

// Removal names the brokers that the change removes, and how to choose others. It is "" without any.
func (g *Guide) Removal() string {
	if g.Removed == nil {
		return ""
	}
	removes := fmt.Sprintf("The change removes %s.", brokerNames(g.Removed))
	if g.IsNamed {
		return removes
	}
	return textfmt.Sentences(removes, "Brokers that are down are removed first, and then those with the highest IDs. "+
		"To choose others, name them with remove_broker.")
}

func (g *Guide) saveStep() advice.Step {
	plan := make([]advice.Assignment, len(g.Moves))
	for i, m := range g.Moves {
		plan[i] = advice.Assignment{Topic: m.Topic, Partition: m.Number, Replicas: m.Brokers}
		for _, path := range m.Dirs {
			plan[i].LogDirs = append(plan[i].LogDirs, cmp.Or(path, "any"))
		}
	}
	save := saveStep(plan)
	if len(g.Created) > 0 {
		save.Note = "Run them before any producer starts on the new topics. If one of those existed before, scan the cluster and export again."
	}
	return save
}

func saveStep(plan []advice.Assignment) advice.Step {
	return advice.Step{
		Text: fmt.Sprintf("Save the moves as %s.", advice.MovesFile), Code: advice.ReassignmentFile(plan), File: advice.MovesFile,
		Note: "If partitions or replicas change before you start, export again from new files.",
	}
}

func (g *Guide) moves() advice.Moves {
	m := advice.Moves{Precautions: g.Precautions, Load: g.Load, Others: advice.NoneRunning, Version: g.version, Reorders: g.Reorders}
	if g.RaisesFactor {
		m.Version = 0
	}
	if g.OthersRun {
		m.Others = advice.Running
	}
	return m
}

// timedMoves is [Guide.moves] with the time until a disk is full.
func (g *Guide) timedMoves(c Configs) advice.Moves {
	m := g.moves()
	m.FullIn = g.FullDuring(g.stops(c).Before)
	return m
}

// levels is [Guide.Figures] in sentences.
func (g *Guide) levels() string {
	if g.Figures() == nil || !g.HasFile() {
		return ""
	}
	copied := fmt.Sprintf("The move copies %s in %s of %s.", g.units.Size(g.Copied), textfmt.Number(g.Copies), replicaCount(g.Replicas))
	if g.RaisesFactor {
		copied = fmt.Sprintf("The move raises the replication factor, and copies %s in %s.", g.units.Size(g.Copied), replicaCount(g.Copies))
	}
	now := fmt.Sprintf("%s now", g.Level(g.Now))
	if g.Freed > 0 {
		now = fmt.Sprintf("%s after the deletion", g.Level(g.Now))
	}
	levels := fmt.Sprintf("The fullest disk is at %s, at most %s plus any growth during the move, and %s afterwards.", now, g.Level(g.During), g.Level(g.After))
	if g.Precautions.Throttle > 0 {
		levels = fmt.Sprintf("The fullest disk is at %s, and at %s afterwards.", now, g.Level(g.After))
	} else if g.Precautions.Detours {
		levels = textfmt.Sentences(levels, "A disk can briefly hold more, because a new replica can start in another log directory of its broker.")
	}
	counted := ""
	if g.ListedTopics > 0 {
		counted = fmt.Sprintf("These figures count only the %s in the listings.", textfmt.Count(g.ListedTopics, "topic", "topics"))
	}
	return textfmt.Sentences(copied, g.spread(), levels, fmt.Sprintf("The future peak is %s.", g.Level(g.Peak)), counted)
}

// Reassignment returns the export of the moves.
func (g *Guide) Reassignment(c Configs) Reassignment {
	r := Reassignment{Steps: g.Steps(c), Summary: textfmt.Sentences(g.Removal(), g.levels()), Incomplete: g.Incomplete()}
	r.Warnings = slices.Concat([]string{Outage(g.Down), g.Missing()}, g.Warnings(), g.ConfigWarnings(c))
	if len(g.Created) > 0 && c.Script == "" && g.Missing() == "" {
		r.Warnings = append(r.Warnings, "First create the new topics: export the same input with --format kafka-topics.")
	}
	switch {
	case g.HasFile():
		r.File = r.Steps[0].Code
	case r.Incomplete:
	case !g.Balances:
		r.Summary = textfmt.Sentences(r.Summary, "No replica needs to move.")
	case g.FewRacks == nil:
		r.Summary = textfmt.Sentences(r.Summary, "No replica needs to move: no safe move makes the disks clearly more even.")
	}
	r.Warnings = slices.DeleteFunc(r.Warnings, func(text string) bool { return text == "" })
	return r
}

// mostLeftOut is the number of partitions that a warning names if they are left out.
const mostLeftOut = 20

// partitionList names the first of some partitions.
func partitionList(partitions []placement.Partition, most int) string {
	names := make([]string, len(partitions))
	for i, p := range partitions {
		names[i] = core.Printable(p.Topic) + "-" + strconv.Itoa(int(p.Number))
	}
	return textfmt.And(textfmt.First(names, most))
}

// brokerList names a few brokers, or counts many.
func brokerList(ids []int32) string {
	const most = 4
	if len(ids) > most {
		return brokerCount(len(ids))
	}
	return brokerNames(ids)
}

func brokerNames(ids []int32) string {
	names := make([]string, len(ids))
	for i, id := range ids {
		names[i] = strconv.Itoa(int(id))
	}
	return fmt.Sprintf(textfmt.Plural(len(ids), "broker %s", "brokers %s"), textfmt.And(names))
}

func brokerCount(n int) string { return textfmt.Count(n, "broker", "brokers") }

func replicaCount(n int) string { return textfmt.Count(n, "replica", "replicas") }
