package engine

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	"github.com/partsize/partsize/app/internal/view"
	"github.com/partsize/partsize/calc"
	"github.com/partsize/partsize/calc/answer"
	"github.com/partsize/partsize/calc/chart"
)

// alarmTime is how soon a log directory must be able to fill up to be marked in red.
const alarmTime = 7 * calc.Day

// selected returns the log directory with a name, or else the worst one that is online. It is nil if there is none.
func (s *scanned) selected(name string) (worst *answer.ScanLogDir) {
	for i := range s.LogDirs {
		if d := &s.LogDirs[i]; d.Used != nil && d.Name == name {
			return d
		} else if d.Used != nil && worst == nil {
			worst = d
		}
	}
	return worst
}

func (s *scanned) addLogDirs(v *view.Running, shown int, selected string) {
	shown = min(shown, len(s.LogDirs))
	v.MoreDirs, v.Legend = len(s.LogDirs)-shown, s.legend(s.LogDirs[:shown])
	v.DirTable = view.Table{Caption: "Log directories",
		Columns: view.Columns(1, 7, "Log directory", "Replicas", "Not in replicas", "Capacity", "Used", "Highest peak", "Forecast")}
	for i := range s.LogDirs {
		d := &s.LogDirs[i]
		if d.Used != nil {
			v.Selectable = append(v.Selectable, d.Name)
		}
		if i < shown {
			v.Dirs = append(v.Dirs, s.logDir(d))
			v.DirTable.Rows = append(v.DirTable.Rows, view.Cells(labelOf(d), s.sizeOrDash(d.Used), s.sizeOrDash(d.NotInReplicas),
				s.sizeOrDash(d.Capacity), percentOrDash(d.VolumeUsed, d.Capacity), s.peakText(d), s.when(d)))
		}
	}
	if d := s.selected(selected); d != nil {
		if v.Selected = d.Name; d.Series != nil {
			v.Chart, v.ChartTable = s.overTime(d)
		}
	}
}

const dash = "–"

func (s *scanned) sizeOrDash(b *calc.Bytes) string {
	if b == nil {
		return dash
	}
	return s.size(*b)
}

// percentOrDash returns the share of a capacity, which is at most 100 %.
func percentOrDash(part, capacity *calc.Bytes) string {
	if part == nil || capacity == nil {
		return dash
	}
	return answer.Percent(min(*part, *capacity), *capacity)
}

func labelOf(d *answer.ScanLogDir) string {
	if d.Broker == nil {
		return calc.Printable(d.Name)
	}
	return fmt.Sprintf("Broker %d %s", *d.Broker, calc.Printable(d.Path))
}

// peakOf returns the highest forecast peak of a log directory's volume, or of its replicas if the capacity is unknown.
// It is nil if the forecast is unknown.
func peakOf(d *answer.ScanLogDir) *calc.Bytes {
	switch {
	case d.Capacity == nil:
		return d.PeakHigh
	case d.Verdict == "unknown":
		return nil
	}
	return d.VolumePeakHigh
}

func (s *scanned) peakText(d *answer.ScanLogDir) string {
	if d.Capacity == nil {
		return s.sizeOrDash(peakOf(d))
	}
	return percentOrDash(peakOf(d), d.Capacity)
}

func isAlarming(d *answer.ScanLogDir) bool {
	soonest := cmp.Or(d.FullIn.Earliest, d.FullIn.Latest)
	return d.Verdict == "offline" || d.Verdict == "full" || d.Verdict != "unknown" && soonest != nil && *soonest < alarmTime
}

func (s *scanned) logDir(d *answer.ScanLogDir) view.RunningLogDir {
	v := view.RunningLogDir{Name: d.Name, Label: labelOf(d), When: s.when(d), Alarming: isAlarming(d), Offline: d.Used == nil}
	switch {
	case v.Offline:
		v.Used = view.Plain(calc.Printable(d.Error))
		return v
	case d.Capacity == nil:
		v.Used = view.Sprintf("%s in replicas", view.Strong(s.size(*d.Used)))
	default:
		v.Used = view.Sprintf("%s · %s of %s", view.Strong(percentOrDash(d.VolumeUsed, d.Capacity)), s.size(*d.VolumeUsed), s.size(*d.Capacity))
	}
	v.Bar = s.bar(d, true)
	return v
}

// date returns the day, in UTC, that is some time after the snapshot.
func (s *scanned) date(after calc.Millis) string {
	return time.UnixMilli(int64(*s.TakenAt + after)).UTC().Format("2\u00a0Jan") //text:no
}

// when returns the forecast for a log directory in a few words.
func (s *scanned) when(d *answer.ScanLogDir) string {
	full, old := d.FullIn, s.IsOld(s.now)
	switch {
	case d.Verdict == "offline":
		return "Offline"
	case d.Verdict == "full":
		return "Full"
	case !s.HasForecast() || d.Capacity == nil:
		return ""
	case d.Verdict == "fits" && old:
		return fmt.Sprintf("Not full before %s", s.date(s.Horizon))
	case d.Verdict == "fits":
		return fmt.Sprintf("Not full within %s", view.Span(s.Horizon))
	case full.Earliest == nil && full.Latest == nil:
		return "Time to full unknown"
	case old && full.Latest != nil:
		return fmt.Sprintf("Full by %s", s.date(*full.Latest))
	case old && d.Verdict != "unknown":
		return fmt.Sprintf("May be full from %s", s.date(*full.Earliest))
	case old:
		return fmt.Sprintf("Not full before %s", s.date(*full.Earliest))
	case full.Latest == nil && d.Verdict != "unknown":
		return fmt.Sprintf("May be full in %s", s.FullInText(d.Verdict, full))
	case full.Latest == nil:
		return fmt.Sprintf("Room for %s", s.FullInText(d.Verdict, full))
	}
	return fmt.Sprintf("Full in %s", s.FullInText(d.Verdict, full))
}

// part is a piece of a volume's used space.
type part struct {
	label, class string
	bytes        calc.Bytes
}

// stackingOrder orders the shares so that the one that grows most in the worst log directory adjoins the forecast.
func (s *scanned) stackingOrder() (order []int) {
	d := s.selected("")
	if d == nil {
		return nil
	}
	for k := range d.Shares {
		order = append(order, k)
	}
	if d.Series != nil {
		growth := func(k int) calc.Bytes { return d.Series.Layers[k][len(d.Series.Times)-1] - d.Shares[k].Bytes }
		top := slices.MaxFunc(order, func(a, b int) int { return cmp.Compare(growth(a), growth(b)) })
		order = append(slices.Delete(order, top, top+1), top)
	}
	return order
}

// topicClass returns the fill of the topic with a rank by size. Three topics have a colour.
func topicClass(rank int) string { return [...]string{"t0", "t1", "t2", "t5"}[min(rank, 3)] }

// parts returns what uses the volume of a log directory, from the bottom. The last ones are its shares.
func (s *scanned) parts(d *answer.ScanLogDir) []part {
	parts := []part{{label: "Not in replicas", class: "outside"}, {label: "Other log directories", class: "wait-many"}}
	if d.Capacity != nil {
		if parts[0].bytes = max(*cmp.Or(d.NotInReplicas, new(*d.VolumeUsed-*d.Used)), 0); d.NotInReplicas == nil {
			parts[0].label = "Not listed"
		}
		parts[1].bytes = max(*d.VolumeUsed-parts[0].bytes-*d.Used, 0)
	}
	for _, k := range s.order {
		parts = append(parts, part{cmp.Or(view.Clip(d.Shares[k].Topic), "Other topics"), topicClass(k), d.Shares[k].Bytes})
	}
	return parts
}

// legend explains the parts that some log directories have.
func (s *scanned) legend(dirs []answer.ScanLogDir) (items []view.LegendItem) {
	for i := range dirs {
		if dirs[i].Used == nil {
			continue
		}
		for _, p := range s.parts(&dirs[i]) {
			if item := (view.LegendItem{Swatch: chart.Swatch(p.class), Label: p.label}); p.bytes > 0 && !slices.Contains(items, item) {
				items = append(items, item)
			}
		}
	}
	return items
}
