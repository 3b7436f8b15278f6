package present

import (
	"cmp"
	"slices"

	"github.com/partsize/partsize/calc/conf"
	"github.com/partsize/partsize/calc/internal/base/intmath"
	"github.com/partsize/partsize/calc/sim"
	"github.com/partsize/partsize/calc/units"
)

// keepingAll are the settings under which a scenario starts with its measured size, whatever that is.
var keepingAll = conf.Edits{
	conf.RetentionMs.To(units.Unlimited), conf.RetentionBytes.To(units.Unlimited), conf.CleanupPolicy.To(conf.Delete),
	conf.RemoteStorageEnable.To(false), {Key: "timestamps"}, {Key: "steps"}, {Key: "restart.all"}, conf.Horizon.ToText("1s"),
}

// store makes the plan start with the entered size and age. It reports false if that log cannot be simulated.
func (l *Log) store(hasSize bool, age units.Millis, unexplained bool) bool {
	in, config := l.Scenario.Input(), l.Scenario.Log()
	settings := slices.Clone(keepingAll)
	local, _ := config.LocalRetention()
	active := min(config.MaxSegmentMs(), units.Millis(intmath.MulDiv(int64(units.Day), int64(config.SegmentBytes), int64(max(l.Daily, 1)))))
	if config.TieredCopy() && local >= 0 && age > intmath.Add(local, active) {
		age = 0 // the oldest record is in remote storage
		settings = append(settings, conf.Edit{Key: "oldest.record"})
	}
	if age > 0 {
		settings = append(settings, conf.Edit{Key: "timestamp.shift"})
	}
	if !hasSize {
		size := l.Scenario.MeanBytes(age)
		if config.RetentionBytes >= 0 {
			size = min(size, intmath.Add(config.RetentionBytes, config.SegmentBytes/2))
		}
		settings = append(settings, conf.Edit{Key: "skew"}, conf.PartitionSize.To(max(size, 1)))
	}
	if !in.HasThroughput() {
		l.Daily, l.Outlook = 0, NoThroughput
		settings = append(settings, conf.Produce.ToText("0"))
	}
	kept, err := changed(in, settings...)
	if err != nil {
		return false
	}
	l.Stored, l.Undated = true, age == 0 && l.Daily == 0
	if l.Basis != Illustrated {
		l.Basis = Entered
	}
	switch {
	case unexplained:
		l.Outlook = Unexplained
	case l.Undated:
		l.Outlook = NoThroughput
	}

	past := kept.Plan()
	if config.TieredCopy() {
		written, _ := cut(past.Steps, 0)
		written = append(written, sim.Step{Do: sim.CopiedTo{Offset: DatesOf(past, 0).End - 2}}) // never the active segment
		past.Steps = &written
	}
	past.Log.SegmentMs = config.MaxSegmentMs()
	l.Plan = spliced(past, l.Plan, 0)
	return true
}

// Dates are the timestamps of the records that a plan has written by some time.
type Dates struct {
	End     units.Offset // the log end offset at that time
	Outlier units.Offset // of a single record from the future, or -1

	runs []datedRun
}

type datedRun struct {
	first    units.Offset
	from     units.Millis
	num, den int64 // milliseconds per record
}

// DatesOf returns the timestamps of what a plan writes until a time.
func DatesOf(plan sim.Plan, now units.Millis) Dates {
	d := Dates{Outlier: -1}
	steps, _ := cut(plan.Steps, now)
	for _, step := range steps {
		run, appends := step.Do.(sim.Append)
		if !appends {
			continue
		}
		dated := datedRun{d.End, step.At + run.Timestamp.Shift, run.IntervalNum, run.IntervalDen * run.Records * run.Batches}
		if run.Timestamp.Kind == sim.FixedTimestamp {
			dated = datedRun{d.End, run.Timestamp.From, int64(run.Timestamp.Step), run.Records}
		}
		if last := len(d.runs) - 1; last >= 0 && d.runs[last].from > max(dated.from, now) {
			d.Outlier = d.runs[last].first
			d.runs[last].from = dated.from
		}
		d.runs = append(d.runs, dated)
		d.End += units.Offset(run.Count * run.Batches * run.Records)
	}
	return d
}

// At returns the timestamp of a record below End. For the outlier, it is that of its neighbours.
func (d *Dates) At(o units.Offset) units.Millis {
	i, found := slices.BinarySearchFunc(d.runs, o, func(r datedRun, o units.Offset) int { return cmp.Compare(r.first, o) })
	if !found {
		i--
	}
	r := d.runs[i]
	return r.from + units.Millis(intmath.MulDiv(int64(o-r.first), r.num, r.den))
}
