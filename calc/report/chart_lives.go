package report

import (
	"fmt"
	"slices"

	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/internal/base/intmath"
	"github.com/partsize/partsize/calc/units"
)

// LivesOf charts the worst case of a finding: the data that stays longest, and the metadata that is deleted soonest. It does not
// depend on the throughput. Times count from when a record is written.
func LivesOf(f *core.MetadataFinding) (l MetadataLives) {
	if len(f.Least.Terms) == 0 {
		return l
	}
	metadata, metadataLabel := metadataLife(f)
	data, dataLabel := dataLife(f, metadata)
	fix, fixLabel := fixedLife(f)

	var end units.Millis
	for _, life := range []units.Millis{data, metadata, fix} {
		if life != units.Never {
			end = max(end, life)
		}
	}
	switch {
	case end == 0:
		end = max(f.Horizon, units.Second)
	case data == units.Never:
		end = intmath.Add(end, intmath.Add(end, end))
	case max(metadata, fix) == units.Never:
		end = intmath.Add(end, end/4)
	}
	w := Window{To: intmath.Add(end, end/32)}
	bar := func(state LifeState, from, until units.Millis, label string) LifeBar {
		return LifeBar{X: w.X(from), Width: w.X(until) - w.X(from), State: state, Label: label}
	}
	l.OK, l.Window, l.Times = true, w, ticksFrom("Written", w)
	l.Segment = []LifeBar{bar(LifeStored, 0, min(data, metadata), "")}
	l.Records = []LifeBar{bar(LifeKept, 0, metadata, metadataLabel)}
	l.Summary = fmt.Sprintf("Remote data: %s. Metadata: %s.", dataLabel, metadataLabel)
	if metadata < data {
		risk := "at risk"
		if data != units.Never {
			risk = fmt.Sprintf("at risk for up to %s", Span(data-metadata))
		}
		l.Segment = append(l.Segment, bar(LifeDangling, metadata, data, risk))
		l.Marks = []LifeMark{{w.X(metadata), metadataLabel, "metadata deleted"}}
		l.Summary += " " + fmt.Sprintf("The data is %s.", risk)
	}
	l.Marks = append(l.Marks, LifeMark{w.X(data), dataLabel, "segment deleted"})
	if fix > 0 {
		l.Fix = []LifeBar{bar(LifeKept, 0, fix, fixLabel)}
		l.Summary += " " + fmt.Sprintf("Fix: %s.", fixLabel)
	}
	return l
}

// ticksFrom returns so few ticks that the first has room for a name, also on a phone.
func ticksFrom(name string, w Window) []Tick {
	step := w.To/3 + 1
	if i := slices.IndexFunc(durationSteps, func(round units.Millis) bool { return round > w.To/4 }); i >= 0 {
		step = durationSteps[i]
	}
	ticks := []Tick{{Label: name}}
	for n := range w.To / step {
		ticks = append(ticks, Tick{At: w.percent((n + 1) * step), Label: Span((n + 1) * step)})
	}
	return ticks
}

// metadataLife returns how long the metadata is certain to stay.
func metadataLife(f *core.MetadataFinding) (life units.Millis, label string) {
	switch {
	case f.Config.Log.Compact:
		return 0, "deleted by compaction"
	case f.Config.Log.RetentionBytes >= 0:
		return 0, "deleted by size, at any age"
	case f.Retention < 0 || f.Retention == units.Never:
		return units.Never, "kept forever"
	}
	return f.Retention, fmt.Sprintf("kept for %s", Span(f.Retention))
}

// dataLife returns how long remote data can stay. It leaves out the delays after the retention time if they hardly change the
// distance to the life of the metadata.
func dataLife(f *core.MetadataFinding, metadata units.Millis) (life units.Millis, label string) {
	if !f.Least.OK {
		return units.Never, "can stay forever"
	}
	retention := f.Least.Terms[0].Time
	if distance := max(retention-metadata, metadata-retention); f.Least.Time-retention < min(distance/20, units.Day/2) {
		return retention, fmt.Sprintf("kept for %s", Span(retention))
	}
	_, longest := Spans(retention, f.Least.Time)
	return f.Least.Time, fmt.Sprintf("kept for up to %s", longest)
}

// fixedLife returns how long the metadata stays with the recommended settings, or 0 if it needs no fix. It never shortens that time.
func fixedLife(f *core.MetadataFinding) (life units.Millis, label string) {
	if f.Covered && f.Verdict != core.VerdictAtRisk {
		return 0, ""
	}
	life, time := units.Never, "forever" //text:yes
	if f.Retention >= 0 && f.Least.Advised >= 0 {
		life = max(f.Retention, f.Least.Advised)
		time = fmt.Sprintf("for %s", Span(life))
	}
	if f.Config.Log.Compact || f.Config.Log.RetentionBytes >= 0 {
		return life, fmt.Sprintf("Keep all metadata %s", time)
	}
	return life, fmt.Sprintf("Keep metadata %s", time)
}
