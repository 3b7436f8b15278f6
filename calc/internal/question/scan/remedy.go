package scan

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/partsize/partsize/calc"
	"github.com/partsize/partsize/calc/internal/base/format"
	"github.com/partsize/partsize/calc/internal/base/textfmt"
	"github.com/partsize/partsize/calc/internal/wording/brief"
)

// This file selects the first thing to do about a disk that is too full: balancing if that lasts, and else the first way to free space.

// Balanced is the plan of the balanced placement for a scanned cluster.
type Balanced struct {
	Fullest brief.Level // with today's data
	Copied  calc.Bytes  // 0 if unknown
	FullIn  calc.Millis // or [calc.Never]
}

// balanceStep is the command that plans the moves.
const balanceStep = "cluster … placement=balanced"

// Remedy returns the first thing to do about a result of [Forecast], or nil. A failure has its recovery steps instead, and a what-if
// its effect. plan is called at most once, and may return nil. If the rest of the answer waits for the remedy, balancing
// gets an estimate in place of its plan, and only the first option is searched. The error is [ErrStopped].
func Remedy(r *Result, plan func() *Balanced, awaited bool, progress Progress) (*brief.Remedy, error) {
	if r.Failure != nil || len(r.WhatIf) > 0 || len(r.LogDirs) == 0 || len(r.Topics) == 0 {
		return nil, nil
	}
	if awaited {
		plan = func() *Balanced { return nil }
	}
	var balancing *brief.Remedy
	if r.balancingHelps() {
		var lasts bool
		if balancing, lasts = r.balancing(plan); lasts {
			return balancing, nil
		}
	}
	d := r.pressed()
	if d == nil {
		if balancing == nil && r.spread != nil && r.spread.even && r.LogDirs[0].Capacity == nil {
			return &brief.Remedy{Text: evenDisks}, nil
		}
		return balancing, nil
	}
	p := &planner{forecaster: r.model.newForecaster(), dir: d.dir, need: Amount(r, d.Name), progress: progress}
	options := p.moves()
	if !awaited || options == nil || !options[0].Enough {
		options = p.options(options)
	}
	if p.stopped {
		return nil, ErrStopped
	}
	options = slices.DeleteFunc(options, func(o Option) bool { return o.Kind == KindRetention })
	if len(options) == 0 && balancing != nil {
		return balancing, nil
	}
	remedy := r.firstOption(d, options)
	remedy.Free, remedy.On = p.need, d.Name
	if remedy.Step.For != "" {
		remedy.Step.Type = r.freeStep(d)
	}
	return remedy, nil
}

const evenDisks = "The disks are even, so balancing frees nothing."

// pressed returns the log directory that fills up first, or else the fullest if it is above the limit. It is nil if there is none.
func (r *Result) pressed() *LogDir {
	if d := &r.LogDirs[0]; d.fillsUp() {
		return d
	}
	if d := r.fullestBy((*LogDir).used); r.isAboveLimit(*d) {
		return d
	}
	return nil
}

// freeStep returns the flags that list the ways to free the suggested amount in a log directory.
func (r *Result) freeStep(d *LogDir) string {
	step := "--free " + r.Units.SettingUp(Amount(r, d.Name))
	if usual, _ := r.target(""); usual != d && d.Broker != nil { // it is online, so there is no error
		step += " --on " + d.at.flag()
	}
	return step
}

// Amount suggests the size to free in a log directory, or returns 0 for an unknown name. In one that is down, it is what a start needs,
// because the last resort deletes segments. Otherwise it is the excess over the usage limit. Without an excess, or before a full
// disk, it is at least a tenth of the capacity, but at most a quarter of the replicas.
func Amount(r *Result, name string) calc.Bytes {
	i := slices.IndexFunc(r.LogDirs, func(d LogDir) bool { return d.Name == name })
	if i < 0 || r.LogDirs[i].Reserve == nil && r.LogDirs[i].Used == nil {
		return 0
	}
	d := &r.LogDirs[i]
	if d.Reserve != nil {
		return *d.Reserve
	}
	tenth := max(min(*cmp.Or(d.Capacity, d.Used)/10, cmp.Or(*d.Used/4, d.used())), 1)
	step := r.Units.UnitFor(tenth).Size
	for step <= tenth/10 {
		step *= 10
	}
	tenth = tenth / step * step // one digit
	if !r.isAboveLimit(*d) {
		return tenth
	}
	least := tenth / 2
	if d.Verdict != Fits && d.Verdict != Unknown {
		least = tenth
	}
	return r.Units.Up(max(*d.VolumeUsed-r.model.limit().Of(*d.Capacity), least, 1))
}

// balancing describes the balanced placement, and reports whether no disk fills up afterwards. It is nil if its figure is unknown.
func (r *Result) balancing(plan func() *Balanced) (_ *brief.Remedy, lasts bool) {
	m, w := r.model, brief.Words{Units: r.Units}
	var level brief.Part
	var b *Balanced
	if r.spread != nil && r.spread.helps {
		b = &Balanced{Fullest: r.spread.balanced, FullIn: calc.Never}
		level = w.Say("about %s", b.Fullest)
	}
	if b == nil || m.lastsFrom(b.Fullest) {
		now := r.fullestBy((*LogDir).used)
		if planned := plan(); planned != nil && (planned.Fullest.Size > 0) == (now.Capacity != nil) && planned.Fullest.IsBelow(now.levelOf(now.used())) {
			b, level = planned, planned.Fullest
		}
	}
	if b == nil {
		return nil, false
	}
	lasts = m.lastsFrom(b.Fullest) && (!r.LogDirs[0].fillsUp() || b.FullIn > r.Horizon)
	effect := w.Say("brings the fullest disk to %s", level)
	if b.Fullest.Size == 0 {
		effect = w.Say("%s, if the disks have the same size", effect)
	} else if !lasts {
		effect = w.Say("%s, but the disks can still fill up", effect)
	}
	moves := "The moves delete nothing."
	if b.Copied > 0 {
		moves = fmt.Sprintf("The moves copy %s, and delete nothing.", r.Units.Size(b.Copied))
	}
	return &brief.Remedy{
		Text: w.Sentences(w.Say("balancing %s", effect)), Note: sentences("Kafka does not balance by size.", moves), Balances: true,
		Step: brief.Step{Type: balanceStep, For: w.Say("%s; deletes nothing", effect).String()},
	}, lasts
}

// lastsFrom reports whether a disk has room for the growth of all disks, if that is spread by their capacity.
func (m *model) lastsFrom(l brief.Level) bool {
	if l.Size == 0 {
		return true
	}
	var capacity, growth calc.Bytes
	for i := range m.times {
		var added calc.Bytes
		for _, v := range m.volumes {
			added = sum(added, v.usage[i].highest()-v.usage[i].guess-v.replicas)
		}
		growth = max(growth, added)
	}
	for _, v := range m.volumes {
		capacity = sum(capacity, cmp.Or(v.total, l.Size))
	}
	free := l.Size - l.Bytes
	return scaled(growth, l.Size, capacity) < free && m.timeToGrow(free) > m.horizon
}

// firstOption describes the first way to free space in a log directory, or says why there is none.
func (r *Result) firstOption(d *LogDir, options []Option) *brief.Remedy {
	m, w := r.model, brief.Words{Units: r.Units}
	unchecked := m.unchecked(d.dir)
	if len(options) == 0 && unchecked != "" { // it has no step, because the first screen already asks for the input
		return &brief.Remedy{Text: "No way to free space is known yet.", Note: unchecked}
	}
	if len(options) == 0 {
		remedy := &brief.Remedy{Text: "No step without loss frees space on this disk.", Note: "Add disk space."}
		if other := r.otherDataOn(d.dir.volume); other > 0 {
			remedy.Note = fmt.Sprintf("Look for the %s that is not in replicas, or add disk space.", r.Units.Size(other))
		}
		remedy.Step.For = sentences(remedy.Text, remedy.Note)
		return remedy
	}
	o := &options[0]
	if d.fillsUp() {
		o.forecast()
	}
	level := brief.Part(d.levelOf(*o.VolumeUsed))
	if o.Kind != KindMove {
		level = w.Say("about %s", level)
	}
	disk := brief.Part(brief.TheDisk)
	if o.Kind != KindMove && !d.fillsUp() && r.isSameOnEachBroker((*LogDir).used) && m.isAlikeOnAllBrokers(func(d *logDir) calc.Bytes { return d.bytesOf(o.Topics) }) {
		disk = brief.EachBroker{}
	}
	effect := brief.Still{Fact: w.Say("%s brings %s to %s", r.doing(o), disk, level), Outlook: r.outlook(o.Verdict, o.FullIn)}
	remedy := &brief.Remedy{Text: format.SpellOut(w.Sentences(effect))}
	harm := o.Loss
	if o.deletes() {
		remedy.Loss = format.SpellOut(o.Loss)
		if len(o.Unread) > 0 {
			remedy.Loss = sentences(remedy.Loss, r.UnreadText(o))
		}
		harm = remedy.Loss
		remedy.Note = sentences(unchecked, r.whyNotBalancing(), "To keep all records, add disk space.")
	} else {
		remedy.Note = sentences(o.Loss, r.lastingOption(options), r.whyNotBalancing())
		unchecked = "" // it could only add options that are worse
	}
	if r.balancingHelps() {
		harm = sentences(harm, r.whyNotBalancing())
	}
	remedy.Step.For = sentences(remedy.Text, harm, unchecked)
	return remedy
}

// otherDataOn returns the space on a volume that is not in replicas, or 0 if it is too little for a finding.
func (r *Result) otherDataOn(v *volume) calc.Bytes {
	for _, f := range r.Findings {
		if f.ID == NotInReplicas && f.subject == v.dirs[0].name() {
			return f.bytes
		}
	}
	return 0
}

func (o *Option) deletes() bool { return o.Kind != KindMove && o.Kind != KindLocal }

func (d *logDir) bytesOf(topics []string) (bytes calc.Bytes) {
	for _, r := range d.replicas {
		if slices.Contains(topics, r.partition.topic.Name) {
			bytes = sum(bytes, r.size())
		}
	}
	return bytes
}

// doing names an option as the subject of a sentence.
func (r *Result) doing(o *Option) brief.Phrase {
	w := brief.Words{Units: r.Units}
	name, key, _ := strings.Cut(o.Settings[0].Key, ":")
	value := o.Settings[0].Value
	switch {
	case o.Kind == KindMove && len(o.Settings) > 1:
		return w.Say("moving %s", textfmt.Count(len(o.Settings), "replica", "replicas"))
	case o.Kind == KindMove:
		partition, _, _ := strings.Cut(name, "@")
		return w.Say("moving replica %s to %s", partition, r.model.dirNamed(value).name())
	case len(o.Settings) > 1:
		return w.Say("lowering the retention of %s", topicList(o.Topics))
	case strings.HasSuffix(key, ".ms"):
		time, _ := calc.ParseMillis(value) // the option has written it
		return w.Say("setting %s of %s to %s", key, name, time)
	}
	size, _ := calc.ParseBytes(value)
	return w.Say("setting %s of %s to %s", key, name, size)
}

// lastingOption says what it takes to keep the disk from filling up, if the first option does not, and a later one deletes records.
func (r *Result) lastingOption(options []Option) string {
	for i := 1; i < len(options) && (options[0].Verdict == Fills || options[0].Verdict == MayFill); i++ {
		o := &options[i]
		o.forecast()
		if o.Verdict == Fits && o.deletes() {
			return format.SpellOut(fmt.Sprintf("The first option that lasts for %s deletes records of %s.", format.Duration(r.Horizon), firstOf(o.Topics, 2)))
		} else if o.Verdict == Fits {
			break
		}
	}
	return ""
}

// whyNotBalancing says why balancing is not the remedy, if that is known.
func (r *Result) whyNotBalancing() string {
	switch {
	case r.balancingHelps():
		return "Balancing alone does not last."
	case r.spread != nil && r.spread.even:
		return evenDisks
	}
	return ""
}

// unchecked names the input that further ways to free space in a log directory need, or returns "".
func (m *model) unchecked(d *logDir) string {
	if m.isPartial(d.volume) {
		return fmt.Sprintf("The input does not show all replicas. For more options, add the output of %s and of %s.", d.volume.listCommand(), configsCommand)
	}
	var assignment, configs, rates bool
	for _, r := range d.replicas {
		if p, t := r.partition, r.partition.topic; r.Bytes > 0 && !r.orphan {
			assignment = assignment || !slices.Contains(p.Replicas, r.Broker)
			configs = configs || !t.holdsState() && (!t.today.timeKnown || m.unknownStorage(t.Topic) == notRead)
			rates = rates || !t.holdsState() && !p.rate.Known()
		}
	}
	var needs []string
	if slices.ContainsFunc(d.replicas, isMovingReplica) {
		needs = append(needs, "A replica is moving between log directories: scan again after the move.")
	}
	if assignment {
		needs = append(needs, "Moves were not checked: add the output of kafka-topics.sh --describe.")
	}
	if configs {
		needs = append(needs, fmt.Sprintf("A lower retention was not checked: add the output of %s.", configsCommand))
	} else if rates {
		needs = append(needs, "A lower retention was not checked for all topics: set their throughput.")
	}
	return sentences(needs...)
}
