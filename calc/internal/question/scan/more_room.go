package scan

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/partsize/partsize/calc/conf"
	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/internal/base/format"
	"github.com/partsize/partsize/calc/internal/base/textfmt"
	"github.com/partsize/partsize/calc/internal/wording/brief"
	"github.com/partsize/partsize/calc/units"
)

// This file has the steps that make room for data that stays: balancing, moves, a lower local retention, and larger disks.

// Balanced is the plan of the balanced placement for a scanned cluster.
type Balanced struct {
	Fullest brief.Level  // with today's data
	Copied  units.Bytes  // 0 if unknown
	FullIn  units.Millis // or [units.Never]
}

// balancedSetting makes "partsize cluster" plan the moves.
const balancedSetting = "placement=balanced"

// makeRoom returns the first step that is enough, of balancing, moves and a lower local retention. Otherwise it returns larger disks. That
// step is not marked as enough, so that a step which removes a cause is preferred to it.
func (a *adviser) makeRoom() *FirstStep {
	if a.room == nil {
		a.room = a.balancing()
		if a.room == nil || !a.room.enough {
			a.room = a.losslessOption()
		}
		if a.room == nil {
			a.room = a.enlarge()
		}
	}
	return new(*a.room)
}

// makeRoomForGrowth is [adviser.makeRoom] for a topic that keeps growing, with a caution that more room only buys time.
func (a *adviser) makeRoomForGrowth(c *cause) *FirstStep {
	step := a.makeRoom()
	caution := fmt.Sprintf("Without a limit on %s, the disks can fill up again.", c.topic.Name)
	if c.id == SizeLimits {
		caution = fmt.Sprintf("Until the limits of %s fit, the disks can fill up again.", c.topic.Name)
	} else if c.topic.today.log.Delete && c.topic.holdsState() { // a limit would delete that state
		caution = fmt.Sprintf("The owner of %s probably needs every record, so the disks can fill up again.", c.topic.Name)
	}
	if step.Kind != FirstLocal { // a local retention is itself a limit
		step.Note = sentences(step.Note, caution)
	}
	return step
}

// makeRoomForKeys is [adviser.makeRoom] for a compacted topic whose retention.ms has no effect. Applying that would delete keys that
// have not expired today, so it is only a note.
func (a *adviser) makeRoomForKeys(c *cause) *FirstStep {
	step := a.makeRoom()
	step.Note = sentences(step.Note, c.finding.Next)
	return step
}

func (a *adviser) makeRoomForPartition(c *cause) *FirstStep {
	step := a.makeRoom()
	step.Note = sentences(step.Note, fmt.Sprintf("Check the keys that the producers of %s use.", c.topic.Name))
	return step
}

// balance returns the step that balances the disks, even if they can still fill up after it. Without one, it is [adviser.makeRoom].
func (a *adviser) balance(*cause) *FirstStep {
	if step := a.balancing(); step != nil {
		return step
	}
	return a.makeRoom()
}

// balancing describes the balanced placement. It is nil if balancing does not help, or if the level after it is unknown.
func (a *adviser) balancing() *FirstStep {
	r := a.result
	m := a.result.model
	w := a.w
	// The plan counts on retention, which Kafka pauses on a replica that moves between log directories.
	if !r.balancingHelps() || m.hasMovingReplica() {
		return nil
	}
	var level brief.Part
	var b *Balanced
	if r.spread != nil && r.spread.helps { // the finding about uneven disks has estimated the level after balancing
		b = &Balanced{Fullest: r.spread.balanced, FullIn: units.Never}
		level = w.Say("about %s", b.Fullest)
	}
	// The figure above comes from today's sizes alone. The planner is slow, so it is asked only if there is no such figure, or if that
	// leaves room for the growth. Its own figure must be an improvement on today's level, and comparable: a percentage cannot be compared
	// with a size.
	if b == nil || m.lastsFrom(b.Fullest) {
		now := r.fullestBy((*LogDir).used)
		if planned := a.plan(); planned != nil && (planned.Fullest.Size > 0) == (now.Capacity != nil) && planned.Fullest.IsBelow(now.levelOf(now.used())) {
			b, level = planned, planned.Fullest
		}
	}
	if b == nil {
		return nil
	}
	// lastsFrom assumes that the growth is spread evenly. If a disk fills up without balancing, the forecast of the plan, where there is
	// one, must confirm that it no longer does.
	lasts := m.lastsFrom(b.Fullest) && (!r.LogDirs[0].fillsUp() || b.FullIn > r.Horizon)
	effect := w.Say("balancing brings the fullest disk to %s", level)
	if b.Fullest.Size == 0 { // the capacity is unknown
		effect = w.Say("%s, if the disks have the same size", effect)
	} else if !lasts {
		effect = w.Say("%s, but the disks can still fill up", effect)
	}
	step := &FirstStep{
		Kind: FirstBalance, Text: w.Sentences(effect), Note: "The moves delete nothing.", Settings: []string{balancedSetting},
		typed: balancedSetting, within: byHand, enough: lasts && m.limit().Status(b.Fullest.Bytes, b.Fullest.Size) == brief.OK,
	}
	if m.isMoving() { // the plan would leave the moving partitions out, and count them twice
		step.Text, step.Note, step.typed = "Scan again to check that the move advances. Balance the disks only after its end.", "", ""
	} else if b.Copied > 0 {
		step.Note = fmt.Sprintf("The moves copy %s, and delete nothing.", r.Units.Size(b.Copied))
	}
	return step
}

// lastsFrom reports whether a disk at the level l lasts until the horizon, if the growth of all disks is spread by their capacity.
func (m *model) lastsFrom(l brief.Level) bool {
	if l.Size == 0 { // without a capacity, nothing shows that it fills up
		return true
	}
	var capacity, growth units.Bytes
	for i := range m.times {
		var added units.Bytes
		for _, v := range m.volumes {
			added = sum(added, v.usage[i].highest()-v.usage[i].guess-v.replicas)
		}
		growth = max(growth, added)
	}
	for _, v := range m.volumes {
		capacity = sum(capacity, cmp.Or(v.total, l.Size)) // a volume of unknown capacity counts as equal to this one
	}
	free := l.Size - l.Bytes
	// The disk must outlast its share of the forecast, and also the setting disk.growth.
	return scaled(growth, l.Size, capacity) < free && m.timeToGrow(free) > m.horizon
}

// losslessOption returns the moves or the lower local retention after which no disk is too full, or nil.
func (a *adviser) losslessOption() *FirstStep {
	p := a.planner
	if a.d.Capacity == nil {
		return nil
	}
	for _, kind := range []string{FirstMove, FirstLocal} {
		find := p.moves
		if kind == FirstLocal {
			find = p.localOptions
		}
		for _, o := range find() {
			if !o.Enough || o.crowds || o.needsPause { // crowds: a move would take its destination above the usage limit
				continue
			}
			o.forecast()
			// An unknown verdict is enough for a disk that is only above the usage limit, and not for one that is known to fill up.
			if o.Verdict == Fits || o.Verdict == Unknown && !a.d.fillsUp() {
				step := a.fromOption(&o, kind)
				step.Note, step.enough = o.Loss, true
				return step
			}
		}
	}
	return nil
}

// fromOption describes a way to free space as a step. Only --free prints its commands.
func (a *adviser) fromOption(o *Option, kind string) *FirstStep {
	level := a.levelWithout(o.Freed)
	if o.Kind == KindMove {
		level = a.d.levelOf(*o.VolumeUsed).Phrase(a.w)
	}
	effect := a.w.Say("%s brings the disk to %s", a.doing(o), level)
	if o.Within > noticeableWait {
		effect = a.w.Say("%s %s", effect, a.result.WithinText(o))
	}
	step := &FirstStep{
		Kind: kind, Text: format.SpellOut(a.w.Sentences(effect)),
		within: o.Within, free: min(a.planner.need, a.result.Units.Down(o.Freed)),
	}
	step.typed = a.result.freeStep(a.d, step.free)
	for _, s := range o.Settings {
		step.Settings = append(step.Settings, s.String())
	}
	return step
}

// doing names an option as the subject of a sentence.
func (a *adviser) doing(o *Option) brief.Phrase {
	w := a.w
	if o.Settings == nil { // it deletes by offset
		return w.Say("deleting the expired records of %s", o.Topics[0])
	}
	// A setting is TOPIC:key=value, or PARTITION@BROKER:move=BROKER:PATH.
	name, key, _ := o.Settings[0].Topic, o.Settings[0].Key, o.Settings[0].Topic != ""
	value := o.Settings[0].Value
	switch {
	case o.Kind == KindMove && len(o.Settings) > 1:
		return w.Say("moving %s", textfmt.Count(len(o.Settings), "replica", "replicas"))
	case o.Kind == KindMove:
		partition, _, _ := strings.Cut(name, "@")
		return w.Say("moving replica %s to %s", partition, a.result.model.dirNamed(value).name())
	case len(o.Settings) > 1:
		return w.Say("lowering the local retention of %s", topicList(o.Topics))
	}
	return w.Say("setting %s of %s to %s", key, name, core.Parsed(key, value))
}

// enlarge returns the step that enlarges the disks. It has no text if they are large enough, or of unknown size.
func (a *adviser) enlarge() *FirstStep {
	step := &FirstStep{Kind: FirstEnlarge, within: byHand}
	if a.need <= 0 {
		return step
	}
	if names := a.result.unknownRetentions(); names != nil {
		step.Text = "Enlarge the disk."
		step.Note = fmt.Sprintf("Its size depends on the retention of %s, which the input does not show.", topicList(names))
		return step
	}
	limit := a.result.model.limit()
	step.Text = fmt.Sprintf("Enlarge %s, which brings the usage to %s.", a.largerDisks(), limit)
	if a.result.peakToHold(a.d) > a.d.used() { // the size is for a future peak, and not for today's usage
		step.Text = format.SpellOut(fmt.Sprintf("Enlarge %s, which keeps the usage within %s for %s.", a.largerDisks(), limit, format.Horizon(a.result.Horizon)))
	}
	step.Note = "Nothing is lost."
	// A blocked topic whose growth is over half of the missing space would make the user buy disks for a fault that can be repaired.
	if i := slices.IndexFunc(a.causes, func(c cause) bool { return c.id == RetentionBlocked && c.peak-c.today > a.need/2 }); i >= 0 {
		step.Note = fmt.Sprintf("Most of that is needed only if retention stays blocked in %s, so check that first.", a.causes[i].topic.Name)
	}
	// disk=SIZE sets all disks, so it matches the text only if no disk needs more than the ones that are too small, or has more.
	if ofSmall, ofAll := a.result.diskSizes(); ofSmall == max(ofAll, a.result.largestDisk()) && a.d.Replicas > 0 {
		step.typed = brief.AsTyped(a.result.diskFix())
		step.Settings = []string{step.typed}
	}
	return step
}

// largerDisks returns words such as "the disks to 550 GiB".
func (a *adviser) largerDisks() string {
	bytes, _ := a.result.diskSizes()
	size := a.result.Units.Size(a.result.Units.Up(bytes))
	mayNeedIt := func(d LogDir) bool {
		if d.Volume == a.d.Volume || d.dir == nil {
			return false
		}
		return d.Capacity == nil || a.result.peakToHold(&d) > a.result.model.limit().Of(*d.Capacity)
	}
	if !slices.ContainsFunc(a.result.LogDirs, mayNeedIt) {
		return fmt.Sprintf("the disk to %s", size)
	}
	if a.result.largestDisk() > a.result.Units.Up(bytes) {
		return fmt.Sprintf("the smaller disks to %s", size)
	}
	return fmt.Sprintf("the disks to %s", size)
}

// peakToHold returns the most that the volume of a log directory is known to use within the horizon.
func (r *Result) peakToHold(d *LogDir) units.Bytes {
	return max(sum(r.grownUsage(d), d.dir.volume.moved.toReceive), forecastPeak(d))
}

// grownUsage returns the usage of a volume at the horizon by the setting disk.growth, or today's without it.
func (r *Result) grownUsage(d *LogDir) units.Bytes {
	return sum(d.dir.volume.used(), scaled(r.model.growth, r.Horizon, units.Day))
}

// forecastPeak returns the peak of a volume, or 0 unless the forecast has reached a verdict.
func forecastPeak(d *LogDir) units.Bytes {
	v := d.dir.volume
	if d.Verdict == Unknown || v.usage == nil {
		return 0
	}
	return max(d.expectedPeak(), sum(v.used()-v.replicas, v.usage.certainPeak()))
}

// unknownRetentions returns the topics of unknown retention on whose forecast the size of a larger disk would rest, or nil. Those that
// together receive under a hundredth of the disk within the horizon do not affect it.
func (r *Result) unknownRetentions() (names []string) {
	for i := range r.LogDirs {
		d := &r.LogDirs[i]
		if d.dir == nil || d.Capacity == nil || forecastPeak(d) <= max(r.grownUsage(d), r.model.limit().Of(*d.Capacity)) {
			continue
		}
		v := d.dir.volume
		var received units.Bytes
		isOpen := func(p *partition) bool { return !p.topic.planned.limitKnown() && p.rate.High > 0 }
		for _, dir := range v.dirs {
			for _, replica := range dir.replicas {
				if isOpen(replica.partition) && !replica.orphan {
					received = sum(received, written(replica.partition.rate.High, r.Horizon))
				}
			}
		}
		if received > v.total/100 {
			return v.topicsWithPartition(isOpen)
		}
	}
	return nil
}

// diskSizes returns the size with which the disks that are too small stay within the usage limit, and that with which any disk does.
func (r *Result) diskSizes() (ofSmall, ofAll units.Bytes) {
	for i := range r.LogDirs {
		if d := &r.LogDirs[i]; d.dir != nil {
			size := r.model.limit().Disk(r.peakToHold(d))
			ofAll = max(ofAll, size)
			// A disk of unknown size may be like the fullest, if its data fits there.
			capacity := valueOf(cmp.Or(d.Capacity, r.fullestBy((*LogDir).used).Capacity))
			if size > capacity && (d.Capacity != nil || d.used() < capacity) {
				ofSmall = max(ofSmall, size)
			}
		}
	}
	return ofSmall, ofAll
}

// DiskSize returns the size with which every disk stays within the usage limit at the highest throughput. It is 0 if that would rest on
// an unknown retention.
func DiskSize(r *Result) units.Bytes {
	if r.model == nil || r.unknownRetentions() != nil {
		return 0
	}
	_, size := r.diskSizes()
	return r.Units.Up(size)
}

// largestDisk returns the largest size that is known, or 0.
func (r *Result) largestDisk() (size units.Bytes) {
	for i := range r.LogDirs {
		size = max(size, valueOf(r.LogDirs[i].Capacity))
	}
	return size
}

// diskFix returns the setting that gives all disks a sufficient size, and shrinks none. It is the sum of a broker's disks.
func (r *Result) diskFix() conf.Edit {
	volumes := map[int32]units.Bytes{}
	for _, v := range r.model.volumes {
		volumes[v.dirs[0].Broker.ID]++
	}
	_, size := r.diskSizes()
	size = max(size, r.largestDisk())
	return conf.Disk.ToText(r.Units.SettingUp(size * slices.Max(slices.Collect(maps.Values(volumes)))))
}
