package scan

import (
	"cmp"
	"path"
	"slices"

	"github.com/partsize/partsize/calc/internal/base/format"
	"github.com/partsize/partsize/calc/internal/base/stable"
	"github.com/partsize/partsize/calc/internal/model/measured"
	"github.com/partsize/partsize/calc/units"
)

func fullBelow(total units.Bytes) units.Bytes { return measured.FullBelow(total) }

// pendingTopics returns the topics on a volume whose expired segments await a retention check, if they would fill it without
// one. A single scan cannot tell whether that check runs.
func (m *model) pendingTopics(v *volume) []string {
	return m.fillingIfKept(v, func(p *partition) bool { return p.pending > 0 })
}

// fillingIfKept returns the topics of the partitions on a volume that meet a condition, if it fills up in case nothing is ever deleted
// from those.
func (m *model) fillingIfKept(v *volume, condition func(*partition) bool) []string {
	total := v.replicas
	if v.usage != nil {
		total = v.usage[len(v.usage)-1].highest()
	}
	for _, d := range v.dirs {
		for _, r := range d.replicas {
			if p := r.partition; !r.orphan && condition(p) {
				total = sum(total, max(sum(written(p.rate.High, m.horizon), -r.growth), 0)) // the total has the forecast growth already
			}
		}
	}
	if _, peak := v.usage.peak(); max(total, peak) < v.room() {
		return nil
	}
	return v.topicsWithPartition(condition)
}

// judge returns whether and when a volume is full, if its replicas have the usage u. It counts all that can fill it.
func (m *model) judge(v *volume, u trajectory) (Verdict, Period) {
	verdict, full := m.judgeWithGrowth(v, u)
	if verdict == Full {
		return verdict, full
	} else if m.lackedByMove(v, u) > 0 {
		return m.judgeOverfilled(v, u)
	}
	return v.judgeFlood(verdict, full)
}

// judgeForecast returns whether and when a volume is full, if its replicas have the usage u.
func (m *model) judgeForecast(v *volume, u trajectory) (Verdict, Period) {
	room := v.room() // the space for replicas: their size today, and the free space
	switch {
	case v.total == 0: // the capacity is unknown
		return Unknown, Period{}
	// A full file system still reports a few free blocks. u is nil without a forecast, and u[0] is the size of the replicas now.
	case u == nil && v.usable < fullBelow(v.total), u != nil && room-u[0].low < fullBelow(v.total):
		return Full, Period{new(units.Millis), new(units.Millis)}
	case u == nil:
		return Unknown, Period{}
	}
	reach := func(at func(int) units.Bytes) *units.Millis { return m.reach(room, at) }
	full := Period{reach(func(i int) units.Bytes { return u[i].highest() }),
		reach(func(i int) units.Bytes { return u[i].low })}
	verdict := Fits
	switch {
	case full.Earliest != nil && m.fitsAfter(v.fall, v, u): // it fills up only if a recent fall ends
		verdict, full.Latest = Unknown, nil
	case full.Latest != nil: // even the lowest throughput fills it
		verdict = Fills
		full.Earliest = new(min(*full.Earliest, *full.Latest)) // both are interpolated, so they are kept in order
	case reach(func(i int) units.Bytes { return u[i].highest() - u[i].guess }) != nil: // the highest does, without any guess
		verdict = MayFill
	case full.Earliest != nil || m.in.Gaps != nil || m.gapsOf(v) != nil: // only a guess fills it, or missing input could
		verdict = Unknown
	}
	// Without an alarm, the earliest time is shown as a promise: "It has room for at least 9 days". Input that was not read can hide
	// replicas, and a throughput that is estimated from a size is too low if the log has not reached its retention. Beside an alarm, the
	// time promises nothing, so these two doubts do not remove it.
	mayBeFaster := verdict == Unknown && (m.in.Gaps != nil || v.assumedSteady() != nil)
	if v.unmeasured != nil || m.isPartial(v) || mayBeFaster { // a replica without a throughput could fill the volume at any time
		full.Earliest = nil
	}
	return verdict, full
}

// logDirResults returns the log directories, worst first: by the time until they are full, then by usage.
func (m *model) logDirResults() []LogDir {
	all := []LogDir{}
	for n, v := range m.volumes {
		verdict, full := m.judge(v, v.usage)
		// Nothing is written without a broker, so the recovery steps replace the forecast.
		mayHaveStopped := verdict != Full && m.mayHaveStoppedIn(place{v.dirs[0].Broker, v.dirs[0].LogDir})
		if mayHaveStopped {
			verdict, full = Unknown, Period{}
		}
		// v.lasting is the usage if a rise of the traffic lasts, which brings the earliest time forward. If it has led to an early notice,
		// the evidence is too weak for an alarm, and only the notice has that time.
		mayRiseFurther := v.lasting != nil && v.notice == nil
		// An earliest time that was withheld stays unknown. That of a full volume, or from the setting disk.growth, does not depend on the
		// traffic.
		isForecast := full.Earliest != nil && verdict != Full && !m.isByGrowth(full)
		if mayRiseFurther && isForecast && v.flood == nil {
			full.Earliest = new(min(*full.Earliest, *m.reach(v.room(), func(i int) units.Bytes { return v.lasting[i] })))
		}
		partial := m.isPartial(v) // it may have replicas that no file shows
		knowsAllRates := (v.unmeasured == nil || m.areSmall(v)) && !partial
		// A peak needs a simulation of every replica: its throughput must be known, and its storage must follow Apache Kafka's rules.
		forecast := m.times != nil && !mayHaveStopped && knowsAllRates && v.topicsWhere((*topic).isUnmodeled) == nil
		for _, d := range v.dirs {
			r := LogDir{
				Broker: idOf(d.Broker), Path: d.Path, Name: d.name(), Verdict: verdict, Replicas: len(d.replicas), Used: new(d.Replicas),
				Volume: n, FullIn: full, Unmeasured: append([]string{}, v.unmeasured...), Shares: m.shares(d), dir: d,
				at: place{d.Broker, d.LogDir}, Candidates: m.in.Reading.Candidates[d.Broker.ID], Cordoned: m.IsCordoned(d.Broker, d.LogDir),
			}
			r.Reserve = m.reserveAt(r.at)
			r.After = m.tried.after(d, r.Shares)
			if v.total > 0 {
				r.Capacity = new(v.total)
				r.VolumeUsed = new(v.used())
				r.NotInReplicas = new(v.outside())
			}
			if partial { // the rest may be in replicas that the input does not show
				r.NotInReplicas = nil
			} else if used := v.dirs[0].Used; used != nil && v.total > 0 && m.disk == 0 { // a typed size replaces df
				r.ReservedBlocks = min(max(v.used()-*used, 0), v.outside())
			}
			// The total of du includes the replicas that were not listed. Without any listed replica, the directory may be only a mount
			// point from df, whose total includes other files.
			if partial && len(d.replicas) > 0 {
				r.Used = new(max(d.Replicas, totalOf(d.Broker, path.Clean(d.Path))))
			}
			if forecast && v.total > 0 { // without a capacity, the other data on the volume is unknown too
				r.EarlyNotice = v.notice
				mean, high := v.usage.peak()
				// The data outside the replicas is assumed to keep its size.
				mean = sum(v.used()-v.replicas, mean)
				high = sum(v.used()-v.replicas, high)
				if m.growth > 0 { // as for the time until it is full, the faster of disk.growth and the forecast counts
					grown := sum(v.total, -m.freeOn(v), scaled(m.growth, m.horizon, units.Day))
					mean = max(mean, grown)
					high = max(high, grown)
				}
				r.VolumePeak, r.VolumePeakHigh = &mean, &high
			}
			if !r.fillsUp() && verdict != Full && !mayHaveStopped {
				r.EarlyNotice = cmp.Or(v.floodNotice, r.EarlyNotice)
			}
			if forecast {
				mean, high := d.usage.peak()
				r.Peak = &mean
				r.PeakHigh = &high
				r.Series = m.series(d)
			}
			all = append(all, r)
		}
	}
	// An offline log directory is on none of the volumes, so each gets a further volume number.
	for i := range m.Brokers {
		b := &m.Brokers[i]
		for k, d := range b.LogDirs {
			if d.Error != "" {
				all = append(all, LogDir{
					Broker: idOf(b), Path: d.Path, Name: name(b, d.Path), Verdict: Offline, Error: d.Error,
					Volume: len(m.volumes) + len(all) - len(m.dirs), Unmeasured: []string{}, at: place{b, &b.LogDirs[k]},
					Reserve: m.reserveAt(place{b, &b.LogDirs[k]}),
				})
			}
		}
	}
	// Fills and MayFill share a rank, so that the time decides between them.
	rank := map[Verdict]int{Offline: 0, Full: 1, Fills: 2, MayFill: 2, Unknown: 3, Fits: 4}
	rankOf := func(d *LogDir) int {
		if d.Verdict == Unknown && m.mayHaveStoppedIn(d.at) { // it has no forecast, but is more urgent than any
			return rank[Full]
		}
		return rank[d.Verdict]
	}
	soonest := func(d *LogDir) units.Millis {
		if m.overfillOf(d) > 0 {
			return moveUrgency
		}
		return *cmp.Or(d.FullIn.Earliest, d.FullIn.Latest, &m.horizon)
	}
	stable.Sort(all, func(a, b LogDir) int {
		return cmp.Or(cmp.Compare(rankOf(&a), rankOf(&b)), cmp.Compare(soonest(&a), soonest(&b)),
			descending(a.permille(), b.permille()), descending(valueOf(a.PeakHigh), valueOf(b.PeakHigh)), descending(valueOf(a.Used), valueOf(b.Used)))
	})
	return all
}

// permille returns how full the volume is now, or 0 if that is unknown.
func (d *LogDir) permille() int64 {
	if d.Capacity == nil {
		return 0
	}
	return format.Permille(*d.VolumeUsed, *d.Capacity)
}

func valueOf[T any](p *T) (value T) {
	if p != nil {
		value = *p
	}
	return value
}

func (m *model) shares(d *logDir) []Share {
	shares := make([]Share, layers)
	for _, t := range m.largest[:min(len(m.largest), layers-1)] {
		shares[t.layer].Topic = t.Name
	}
	for _, r := range d.replicas {
		shares[r.partition.topic.layer].Bytes += r.size()
	}
	return shares
}

// series returns the chart of a log directory: the usage of its volume in the past and in the forecast, and its own largest topics.
func (m *model) series(d *logDir) *Series {
	v, s := d.volume, &Series{}
	outside := v.used() - v.replicas
	// The past has a single estimate, so Low and High are equal there.
	for i := range pastIntervals {
		total := outside
		for _, other := range v.dirs {
			for _, layer := range other.past {
				total = sum(total, layer[i])
			}
		}
		s.Times = append(s.Times, m.pastTime(i))
		s.Low = append(s.Low, max(total, 0))
		s.High = append(s.High, max(total, 0))
	}
	for k := range layers {
		s.Layers = append(s.Layers, slices.Clone(d.past[k]))
	}
	if v.lasting != nil { // the line for a lasting rise shares that past
		s.Lasting = slices.Clone(s.High)
	}
	// A chart needs fewer times than the forecast has, so each group of times becomes one point. Its upper end is the peak of the group, so
	// that no short peak is lost. Its lower end is the size at the last time of the group.
	for from, every := 0, max(len(m.times)/fewestIntervals, 1); from < len(m.times); {
		to := min(from+min(from+1, every), len(m.times)) // the groups grow as 1, 2, 4, so that the present stands alone
		begin := from
		fullest := from
		for i := from; i < to; i++ {
			if v.usage[i].highest() > v.usage[fullest].highest() {
				fullest = i
			}
		}
		s.Times = append(s.Times, m.times[to-1])
		s.Low = append(s.Low, max(sum(outside, v.usage[to-1].low), 0))
		s.High = append(s.High, max(sum(outside, v.usage[fullest].highest()), 0))
		from = to
		if v.lasting != nil {
			s.Lasting = append(s.Lasting, max(sum(outside, slices.Max(v.lasting[begin:to])), 0))
		}
		for k := range layers {
			s.Layers[k] = append(s.Layers[k], d.layers[k][fullest])
		}
	}
	return s
}
