package scan

import (
	"cmp"
	"slices"

	"github.com/partsize/partsize/calc/internal/base/format"
	"github.com/partsize/partsize/calc/internal/model/traffic"
	"github.com/partsize/partsize/calc/internal/wording/brief"
	"github.com/partsize/partsize/calc/units"
)

// This file forecasts a rise of the throughput as if it lasted, although its evidence is too weak for an alarm. That gives the early
// notice of a volume that fits, and the earliest time of one that does not.

// EarlyNotice says that a volume fills up within the horizon if a change of the traffic lasts. It changes no verdict.
type EarlyNotice struct {
	Topic  string       `json:"topic"` // that adds most
	Change string       `json:"change"`
	FullIn units.Millis `json:"full_in_ms"`

	mayBeCopy bool // the rise is probably the copy of a replica
}

// FullInText returns the time as the brief shows it.
func (n *EarlyNotice) FullInText() string { return format.RoundedDown(n.FullIn) }

// The changes of an [EarlyNotice].
const (
	ChangeRise   = "rise"
	ChangeGrowth = "growth"
)

// reach returns when some sizes, one for each time of the forecast, reach a limit. It is nil if they never do.
func (m *model) reach(limit units.Bytes, at func(int) units.Bytes) *units.Millis {
	for i := 1; i < len(m.times); i++ {
		if at(i) >= limit {
			return new(m.times[i-1] + scaled(m.times[i]-m.times[i-1], limit-at(i-1), at(i)-at(i-1)))
		}
	}
	return nil
}

// room returns the space that the replicas on a volume can use.
func (v *volume) room() units.Bytes { return sum(v.replicas, v.usable) }

// lookFurther adds the risks that have too little evidence for an alarm: the usage if a rise lasts (v.lasting), the early notice for that,
// the topics whose unseen traffic could fill the volume (v.doubtful), and a batch that could fill it if it did not end (v.batch).
// It also finds the falls of the traffic that withdraw an alarm (v.fall).
func (f *forecaster) lookFurther(v *volume) {
	// A time needs the capacity, and the throughput of every topic on the volume.
	if v.total == 0 || v.unmeasured != nil {
		return
	}
	// The volume already has an alarm if its upper end fills it without any guess. The worst case then gives only the earliest time.
	if full := f.model.reach(v.room(), func(i int) units.Bytes { return v.usage[i].highest() - v.usage[i].guess }); full != nil {
		if b := f.model.batchOn(v); b != nil && b.fullIn < *full/2 {
			v.batch = b
		}
		v.doubtful, v.fall = f.model.suddenTopics(v, *full), f.model.fallOn(v)
		v.lasting, _ = f.ifLasting(v, traffic.Worst, traffic.High, (*level).highest)
		return
	}
	v.doubtful, v.batch = f.model.doubtfulTopics(v), f.model.batchOn(v)
	lasting, added := f.ifLasting(v, traffic.Lasting, traffic.Mean, (*level).likely)
	// lasting is nil if no topic has risen. If the likely usage fills the volume too, that is due to a guessed retention or key count, and
	// a notice would wrongly blame the rise.
	if lasting == nil || f.model.reach(v.room(), func(i int) units.Bytes { return v.usage[i].likely() }) != nil {
		return
	}
	full := f.model.reach(v.room(), func(i int) units.Bytes { return lasting[i] })
	if full == nil {
		return
	}
	at, _ := slices.BinarySearch(f.model.times, *full)
	cause := slices.MaxFunc(f.model.largest, func(a, b *topic) int { return cmp.Compare(added.at(a, at), added.at(b, at)) })
	v.lasting = lasting
	v.notice = &EarlyNotice{Topic: cause.Name, Change: ChangeGrowth, FullIn: *full}
	if cause.hasRisen() {
		v.notice.Change = ChangeRise
	}
}

// additions are what each topic adds to a volume at each time of the forecast.
type additions map[*topic][]units.Bytes

func (a additions) at(t *topic, i int) units.Bytes {
	if a[t] == nil {
		return 0
	}
	return a[t][i]
}

// ifLasting returns the usage of a volume on a side of the traffic forecast that is not simulated by default, and what each topic adds to
// it. It starts from the usage on the side other, which sizeOf returns, and simulates only the topics whose throughput is higher than
// there. Without such a topic, the result is nil.
func (f *forecaster) ifLasting(v *volume, side, other traffic.Side, sizeOf func(*level) units.Bytes) ([]units.Bytes, additions) {
	added := additions{}
	for _, d := range v.dirs {
		for _, r := range d.replicas {
			t := r.partition.topic
			// An orphan, or a replica whose throughput or storage is unknown, is not simulated on any side, so it adds nothing.
			if r.keepsSize() || !t.shape().Exceeds(side, other) {
				continue
			}
			if added[t] == nil {
				added[t] = make([]units.Bytes, len(f.model.times))
			}
			log := f.continuation(r, &t.planned)
			before := log.on(other)
			for i, size := range log.on(side).size {
				added[t][i] = sum(added[t][i], max(size-before.size[i], 0)) // the volume's usage already has the other side
			}
		}
	}
	if len(added) == 0 {
		return nil, nil
	}
	total := make([]units.Bytes, len(f.model.times))
	for i := range total {
		total[i] = sizeOf(&v.usage[i])
		for _, sizes := range added {
			total[i] = sum(total[i], sizes[i])
		}
	}
	return total, added
}

// earlyNotice returns the soonest early notice in words, or nil. now is as in [Result.Headline].
func (r *Result) earlyNotice(now units.Millis) brief.Part {
	noticed := slices.DeleteFunc(slices.Clone(r.LogDirs), func(d LogDir) bool { return d.EarlyNotice == nil })
	if len(noticed) == 0 || r.AtRisk { // an alarm says more than a notice
		return nil
	}
	d := slices.MinFunc(noticed, func(a, b LogDir) int { return cmp.Compare(a.EarlyNotice.FullIn, b.EarlyNotice.FullIn) })
	notice := brief.EarlyNotice{Topic: d.EarlyNotice.Topic, Name: d.Name, Gradual: d.EarlyNotice.Change == ChangeGrowth, FullIn: d.EarlyNotice.FullIn}
	notice.MayBeCopy = d.EarlyNotice.mayBeCopy
	if r.IsOld(now) {
		notice.Date = r.date(notice.FullIn)
	}
	return notice
}
