package report

import (
	"fmt"
	"strings"

	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/internal/base/format"
	"github.com/partsize/partsize/calc/internal/markup/layout"
	"github.com/partsize/partsize/calc/internal/model/outcome"
	"github.com/partsize/partsize/calc/sim"
	"github.com/partsize/partsize/calc/units"
)

// writeSimulation writes the figures that need a throughput.
func writeSimulation(l layout.Writer, a *core.Answer) {
	writePeak(l, a)
	if !outcome.KeepsGrowing(a) {
		writeSteady(l, a)
	}
	writeDisk(l, a)
	writePlacement(l, a)
	writeFigures(l, a)
	writeCompaction(l, a)
	writeRemote(l, a)
	writeWorstCase(l, a)
	writeChanges(l, a)
}

// writePlacement writes the fullest broker, and what another placement would change.
func writePlacement(l layout.Writer, a *core.Answer) {
	r := outcome.Placed(a)
	brokers, given := a.Scenario.Brokers()
	if !given || brokers == 1 && r.OtherTopics == 0 {
		return
	}
	facts := layout.Facts(fmt.Sprintf("Fullest of %s, with %s", count(brokers, "broker", "brokers"), count(r.Broker.Replicas, "replica", "replicas")))
	facts.Add("Peak", sizeText(a, BrokerPeak(a)))
	if r.Broker.Others > 0 {
		facts.Add("Of that, other topics", sizeText(a, r.Broker.Others))
	}
	l.Table(facts)
}

// The labels of the three ways to measure a partition.
const (
	logLabel      = "Log (kafka-log-dirs)"
	apparentLabel = "Apparent size (ls -l)"
	diskLabel     = "Disk usage (du)"
)

// writePeak writes the peak as each tool measures it. Without a disk, it has a column for each family of units.
func writePeak(l layout.Writer, a *core.Answer) {
	peak, sizes := a.Timeline.Peak(), outcome.SizesOf(a)
	t := layout.Table{Hanging: true}
	add := func(label, exact, rounded, decimal, after string) {
		if sizes.HasDisk {
			t.Add(label, exact, rounded, after)
		} else {
			t.Add(label, exact, rounded, decimal, after)
		}
	}
	row := func(label string, m sim.Moment) {
		add(label, strings.TrimSuffix(m.Bytes.Exact(), space+"B"), sizes.Size(m.Bytes), m.Bytes.Decimal(), format.Duration(m.At))
	}
	add("Peak per partition", "Bytes", "", "", "Reached after")
	row(logLabel, peak.Log)
	row(apparentLabel, peak.Apparent)
	row(diskLabel, peak.Allocated)
	if peak.Remote.Bytes > 0 {
		row("Remote storage", peak.Remote)
	}
	l.Table(t)
}

// writeSteady writes the steady-state range.
func writeSteady(l layout.Writer, a *core.Answer) {
	b, ok := a.Timeline.Band()
	if !ok {
		return
	}
	facts := layout.Facts(fmt.Sprintf("Steady state per partition, from %s", format.Duration(b.Since)))
	row := func(label string, r sim.Range[units.Bytes]) {
		numbers, unit := outcome.SizesOf(a).Range(r.Low, r.High)
		facts.Add(label, numbers+" "+unit)
	}
	row(logLabel, b.Log)
	row(apparentLabel, b.Apparent)
	row(diskLabel, b.Allocated)
	l.Table(facts)
}

// writeDisk writes the peak of the fullest disk, and what twice the throughput does to it.
func writeDisk(l layout.Writer, a *core.Answer) {
	if a.Disk == nil {
		return
	}
	size, replicas := sizeText(a, a.Disk.Size), count(a.Disk.Replicas, "replica", "replicas")
	facts := layout.Facts(fmt.Sprintf("Disk of %s with %s", size, replicas))
	if dir := outcome.Placed(a).Dir; outcome.Placed(a).DirsInUse > 1 {
		facts.Title = fmt.Sprintf("Log directory %s on broker %d: %s with %s", dir.Path, dir.Broker, size, replicas)
	}
	facts.Add("In normal operation", "peak "+sizeText(a, a.Disk.Most.Bytes)+" ("+format.Share(a.Disk.Most.Bytes, a.Disk.Size)+")")
	if twice, ok := doubledOf(a, outcome.RunToEnd); ok && twice.steady {
		facts.Add("If throughput doubles", twice.text())
	} else if ok {
		facts.Add("At twice the throughput", twice.text())
	}
	l.Table(facts)
}

// writeFigures writes record ages and sizes, and the counts of files and events.
func writeFigures(l layout.Writer, a *core.Answer) {
	t := a.Timeline
	ages, counts := agesOf(a), t.Counts()
	facts := layout.Facts("Records and segments per partition")
	if t.Peak().Log.Bytes > 0 {
		for _, row := range []struct {
			name string
			sim.Range[units.Millis]
		}{{"Oldest readable record", ages.Readable}, {"Oldest record on disk", ages.OnDisk}} {
			if !row.Empty() {
				facts.Add(row.name, ageRange(row.Range))
			}
		}
		facts.Add("Batches", BatchText(a))
	}
	facts.Add("Maximum files", count(counts.Segments, "segment", "segments")+", "+count(counts.OpenFiles, "open file", "open files")+", "+count(counts.MemoryMaps, "memory map", "memory maps"))
	facts.Add("Segments rolled", tally(counts.Rolls, counts.RollsBy))
	facts.Add("Segments deleted", tally(counts.Deletions, counts.DeletionsBy))
	if counts.Rejected > 0 {
		facts.Add("Requests rejected", Number(counts.Rejected))
	}
	l.Table(facts)
}

func ageRange(r sim.Range[units.Millis]) string {
	low, high := Spans(r.Low, r.High)
	switch {
	case low == high:
		return high
	case r.Low == 0:
		return "up to " + high
	}
	return low + " to " + high //text:yes
}

// tally formats a count with its reasons.
func tally(n int64, by sim.Tally) string {
	if len(by) == 0 {
		return Number(n)
	}
	if len(by) == 1 {
		return Number(n) + " by " + string(by[0].Reason)
	}
	var reasons []string
	for _, r := range by {
		reasons = append(reasons, Number(r.Count)+" by "+string(r.Reason))
	}
	return Number(n) + " (" + strings.Join(reasons, ", ") + ")"
}

// writeWorstCase writes the upper bound term by term, and the rule-of-thumb formula.
func writeWorstCase(l layout.Writer, a *core.Answer) {
	bound, t := worstCaseBound(a), layout.Table{Title: "Worst case per partition", Remarks: true}
	if outcome.KeepsGrowing(a) && bound.OK {
		t.Title = fmt.Sprintf("Worst case per partition within the simulated %s", format.Horizon(a.Timeline.Until()))
	}
	if total, ok := WorstCase(a); ok {
		for _, term := range bound.Terms {
			t.Add("", sizeText(a, term.Bytes), term.Formula)
		}
		t.Add("", sizeText(a, total-bound.OnDisk), "indexes, snapshots and block rounding, as at the simulated peak")
		condition := "in total, for any retention check timing"
		if a.Scenario.Log().Compact {
			condition = "in total, while the log cleaner keeps up"
		}
		t.Add("", sizeText(a, total), condition)
	} else {
		t.Add("", "No upper bound is known: "+bound.Why+".")
	}
	l.Table(t)
	if a.Short.OK {
		differs := ""
		if a.Short.Differs {
			differs = estimateDiffers(a.Short)
		}
		l.Item(" ", "Quick estimate: "+a.Short.Formula+" = "+sizeText(a, a.Short.OnDisk), differs, nil)
	}
}

// writeChanges writes what each scheduled retention change frees, and when.
func writeChanges(l layout.Writer, a *core.Answer) {
	facts := layout.Facts("Retention changes")
	for _, c := range ChangesOf(a) {
		facts.Add("At "+clock(c.At, units.Second, true), settingsText(changedRetention(c.From, c.To)))
		facts.Add("", c.Answer.String())
		for _, s := range c.Steps {
			facts.Add("  + "+s.In, s.What+".")
		}
	}
	l.Table(facts)
}
