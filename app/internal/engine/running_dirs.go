package engine

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/partsize/partsize/app/internal/stable"
	"github.com/partsize/partsize/app/internal/view"
	"github.com/partsize/partsize/calc/answer"
	"github.com/partsize/partsize/calc/chart"
	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/units"
)

// lacksCapacity reports whether a log directory is online, and nothing shows how full it is.
func lacksCapacity(d *answer.ScanLogDir) bool { return d.Used != nil && d.Capacity == nil }

// selected returns the log directory with a name, or else the first of [scanned.measuredFirst] that is online. It is nil if there is none.
func (s *scanned) selected(name string) (worst *answer.ScanLogDir) {
	for i := range s.result.LogDirs {
		if d := &s.result.LogDirs[i]; d.Used != nil && d.Name == name {
			return d
		} else if d.Used != nil && (worst == nil || lacksCapacity(worst) && !lacksCapacity(d)) {
			worst = d
		}
	}
	return worst
}

// measuredFirst returns the log directories, the worst first. Those of unknown capacity are last, because the headline is about the others.
func (s *scanned) measuredFirst() []answer.ScanLogDir {
	var known, unknown []answer.ScanLogDir
	for _, d := range s.result.LogDirs {
		if lacksCapacity(&d) {
			unknown = append(unknown, d)
		} else {
			known = append(known, d)
		}
	}
	return append(known, unknown...)
}

func (s *scanned) isAboveLimit(d *answer.ScanLogDir) bool {
	return d.Capacity != nil && d.VolumeUsed != nil && *d.VolumeUsed > s.answer.UsageLimit(*d.Capacity)
}

// drawnDirs returns the worst log directories, the other disks of the worst broker, and the disks above the usage limit. The worst
// broker is first, and a broker's disks are sorted by path. dirs has the worst first.
func (s *scanned) drawnDirs(dirs []answer.ScanLogDir, worst int) (drawn []answer.ScanLogDir) {
	for i, d := range dirs {
		if i < worst || (s.isAboveLimit(&d) || sameBroker(d, dirs[0])) && len(drawn) < 2*worst {
			drawn = append(drawn, d)
		}
	}
	rank := func(d answer.ScanLogDir) int {
		return slices.IndexFunc(dirs, func(other answer.ScanLogDir) bool { return sameBroker(d, other) || d.Name == other.Name })
	}
	stable.Sort(drawn, func(a, b answer.ScanLogDir) int {
		return cmp.Or(rank(a)-rank(b), len(a.Path)-len(b.Path), cmp.Compare(a.Path, b.Path)) // /data2 precedes /data10
	})
	return drawn
}

// sameBroker reports whether two log directories are known to be on one broker.
func sameBroker(a, b answer.ScanLogDir) bool {
	return a.Broker != nil && b.Broker != nil && *a.Broker == *b.Broker
}

// addLogDirs keeps the measured order, so that a bar stays in place while its capacity is edited.
func (s *scanned) addLogDirs(v *view.Running, shown int, selected string) {
	folded := s.measured.foldedVolumes()
	measured := slices.DeleteFunc(s.measured.measuredFirst(), func(d answer.ScanLogDir) bool {
		return slices.ContainsFunc(folded, func(volume *answer.ScanLogDir) bool { return volume.Name == d.Name })
	})
	drawn := s.drawnDirs(measured, shown)
	v.MoreDirs, v.Legend = len(measured)-len(drawn), s.legend(drawn)
	if slices.ContainsFunc(drawn, func(d answer.ScanLogDir) bool { return s.perhapsOn(&d) > 0 }) {
		v.Legend = append(v.Legend, view.LegendItem{Swatch: chart.Swatch("perhaps"), Label: "Possibly not in replicas"})
	}
	if assumed := s.assumedDisk(); assumed > 0 {
		v.AssumedDisk = s.diskSetting(assumed)
	}
	for i := range s.measured.result.LogDirs {
		if d := &s.measured.result.LogDirs[i]; d.Used != nil {
			v.Selectable = append(v.Selectable, view.Choice{Value: d.Name, Label: labelOf(d)})
		}
	}
	v.Frees = s.frees()
	var firsts []int // of the brokers after the worst
	for i := range drawn {
		v.Dirs = append(v.Dirs, s.logDir(&drawn[i]))
		if i > 0 && !sameBroker(drawn[i-1], drawn[i]) {
			firsts = append(firsts, i)
		}
	}
	for _, i := range firsts {
		v.Dirs[i].NextBroker = len(firsts)+1 < len(drawn)
	}
	if before := s.measured.selected(selected); before != nil {
		d := s.selected(before.Name)
		v.HasRoom = before.Verdict == "fits" && !s.isAboveLimit(before)
		if text := s.measured.result.LeftoversText(before); text != "" && len(s.result.LogDirs) > 1 {
			v.Leftovers = fmt.Sprintf("%s: %s", labelOf(before), text)
		} else {
			v.Leftovers = text
		}
		if v.Selected = d.Name; d.Series != nil {
			v.Chart, v.ChartTable = s.overTime(d, before)
		}
	}
}

const dash = view.NoFigure

func (s *scanned) sizeOrDash(b *units.Bytes) string {
	if b == nil {
		return dash
	}
	return s.size(*b)
}

// diskSize keeps 1000 GiB from becoming 0.977 TiB, which is hard to compare with the GiB that are used of it. A disk that was ordered as
// 1,200 GiB keeps that unit too, as in a plan.
func (s *scanned) diskSize(b units.Bytes) string {
	unit := s.result.Units.UnitFor(b)
	if unit.Size == units.TiB && b%units.GiB == 0 && b%(units.TiB/4) != 0 {
		unit = s.result.Units.UnitFor(units.GiB)
	}
	if b/unit.Size >= 1000 {
		return unit.Number(b, 0) + "\u00a0" + unit.Name
	}
	return s.size(b)
}

// diskSetting is [scanned.diskSize] for a field, in which a comma would be ambiguous.
func (s *scanned) diskSetting(b units.Bytes) string {
	return strings.ReplaceAll(s.diskSize(b), ",", "")
}

// percentOrDash returns the share of a capacity, which is at most 100 %.
func percentOrDash(part, capacity *units.Bytes) string {
	if part == nil || capacity == nil {
		return dash
	}
	return answer.Bar{Used: min(*part, *capacity), Size: *capacity}.Percent()
}

func labelOf(d *answer.ScanLogDir) string {
	if d.Broker == nil {
		return core.Printable(d.Name)
	}
	return fmt.Sprintf("Broker %d %s", *d.Broker, core.Printable(d.Path))
}

// peakOf returns the highest forecast peak of a log directory's volume, or of its replicas if the capacity is unknown.
// It is nil if the forecast is unknown.
func peakOf(d *answer.ScanLogDir) *units.Bytes {
	switch {
	case d.Capacity == nil:
		return d.PeakHigh
	case d.Verdict == "unknown":
		return nil
	case d.Verdict == "fills": // perhaps only by the growth that was entered
		return d.Capacity
	}
	return d.VolumePeakHigh
}

// peakText returns [peakOf] as a figure. On a disk that fits, it is a range from the expected peak, which the answer names.
func (s *scanned) peakText(d *answer.ScanLogDir) string {
	if d.Capacity == nil {
		return s.sizeOrDash(peakOf(d))
	}
	highest := percentOrDash(peakOf(d), d.Capacity)
	if d.Verdict != "fits" || d.VolumeUsed == nil {
		return highest
	}
	if expected := percentOrDash(new(expectedPeakOf(d)), d.Capacity); expected != highest {
		return strings.TrimSpace(strings.TrimSuffix(expected, "%")) + "–" + highest
	}
	return highest
}

// expectedPeakOf returns the likely peak of a volume whose usage is known.
func expectedPeakOf(d *answer.ScanLogDir) units.Bytes {
	return max(*d.VolumeUsed, *cmp.Or(d.VolumePeak, d.VolumeUsed))
}

// level judges the volume of a log directory by its verdict, and then by its expected peak.
func (s *scanned) level(d *answer.ScanLogDir) view.Level {
	switch {
	case d.Verdict != "fits" && d.Verdict != "unknown":
		return view.Error
	case s.isAboveLimit(d), d.Verdict == "fits" && d.VolumePeak != nil && *d.VolumePeak > s.answer.UsageLimit(*d.Capacity):
		return view.Warning
	}
	return view.OK
}

// editable returns a value beside its measured one.
func editable(key, text, measured string) view.Editable {
	if text == measured {
		measured = ""
	}
	return view.Editable{Key: key, Text: text, Measured: measured}
}

// logDir returns the bar of a measured log directory, with the what-ifs.
func (s *scanned) logDir(measured *answer.ScanLogDir) view.RunningLogDir {
	v := view.RunningLogDir{Name: measured.Name, Label: labelOf(measured), Level: view.Error, Offline: measured.Used == nil}
	if len(s.result.LogDirs) == 1 && measured.Broker == nil {
		v.Label = cmp.Or(core.Printable(measured.Path), v.Label)
	} else if measured.Broker != nil && !slices.ContainsFunc(s.result.LogDirs, func(d answer.ScanLogDir) bool { return sameBroker(d, *measured) && d.Name != measured.Name }) {
		v.Label = fmt.Sprintf("Broker %d", *measured.Broker)
	}
	if measured.Cordoned {
		v.Label = fmt.Sprintf("%s (cordoned)", v.Label)
	}
	if v.Offline {
		v.Used, v.When.Text = view.Plain(core.Printable(measured.Error)), s.when(measured)
		return v
	}
	d := s.selected(measured.Name)
	v.Bar, v.Level, v.When = s.bar(d, true), s.level(d), editable("", s.when(d), s.measured.when(measured))
	if v.When.Measured != "" {
		v.When.Measured = insteadOf(v.When.Text, v.When.Measured)
	}
	if v.Used = s.usedText(d, measured.Capacity != nil); d.Capacity == nil || measured.Capacity == nil {
		return v
	}
	key := d.Name + ":disk"
	if d.Broker != nil {
		key = fmt.Sprintf("%d:%s:disk", *d.Broker, d.Path) //text:no
	}
	v.Capacity = editable(key, s.diskSetting(*d.Capacity), s.diskSetting(*measured.Capacity))
	v.Capacity.IsValue = true
	return v
}

// usedText returns the usage of a log directory, after any deletion. With a capacity, the field for that follows the text.
func (s *scanned) usedText(d *answer.ScanLogDir, withCapacity bool) view.Words {
	withCapacity = withCapacity && d.Capacity != nil
	switch {
	case withCapacity && d.After != nil:
		after := *d.VolumeUsed - d.After.Freed
		return view.Sprintf("%s instead of %s · %s of", view.Strong(percentOrDash(&after, d.Capacity)), percentOrDash(d.VolumeUsed, d.Capacity), s.diskSize(after))
	case withCapacity:
		return view.Sprintf("%s · %s of", view.Strong(percentOrDash(d.VolumeUsed, d.Capacity)), s.diskSize(*d.VolumeUsed))
	case d.After != nil:
		return view.Sprintf("%s instead of %s", view.Strong(s.size(*afterDeletion(d).Used)), s.size(*d.Used))
	}
	return view.Sprintf("%s in replicas", view.Strong(s.size(*d.Used)))
}

// afterDeletion returns a log directory with the sizes that it has once the what-ifs have deleted their records.
func afterDeletion(d *answer.ScanLogDir) *answer.ScanLogDir {
	if d.After == nil {
		return d
	}
	after, used := *d, *d.Used
	after.Used, after.Shares = &used, slices.Clone(d.Shares)
	for k, bytes := range d.After.Shares {
		used -= d.Shares[k].Bytes - bytes
		after.Shares[k].Bytes = bytes
	}
	if d.VolumeUsed != nil {
		after.VolumeUsed = new(*d.VolumeUsed - d.After.Freed)
	}
	return &after
}

// date returns the day, in UTC, that is some time after the snapshot.
func (s *scanned) date(after units.Millis) string { return shortDay(*s.result.TakenAt + after) }

// when returns the forecast for a log directory in a few words.
func (s *scanned) when(d *answer.ScanLogDir) string {
	full, old := d.FullIn, s.result.IsOld(s.now)
	switch {
	case d.Verdict == "offline":
		return "Offline"
	case d.Verdict == "full":
		return "Full"
	case !s.result.HasForecast() || d.Capacity == nil:
		return ""
	case d.Verdict == "fits" && old:
		return fmt.Sprintf("Not full before %s", s.date(s.result.Horizon))
	case d.Verdict == "fits":
		return fmt.Sprintf("Not full within %s", view.Horizon(s.result.Horizon))
	case full.Earliest == nil && full.Latest == nil && d.Verdict == "unknown":
		return ""
	case full.Earliest == nil && full.Latest == nil:
		return "May fill up"
	case old && full.Latest != nil && full.Earliest != nil && s.date(*full.Earliest) != s.date(*full.Latest):
		return fmt.Sprintf("Full between %s and %s", s.date(*full.Earliest), s.date(*full.Latest))
	case old && full.Latest != nil:
		return fmt.Sprintf("Full by %s", s.date(*full.Latest))
	case old && d.Verdict != "unknown":
		return fmt.Sprintf("May be full from %s", s.date(*full.Earliest))
	case old:
		return fmt.Sprintf("Not full before %s", s.date(*full.Earliest))
	case full.Latest == nil && d.Verdict != "unknown":
		return fmt.Sprintf("May be full in %s", s.result.FullInText(d.Verdict, full))
	case full.Latest == nil:
		return fmt.Sprintf("Room for %s", s.result.FullInText(d.Verdict, full))
	}
	return fmt.Sprintf("Full in %s", s.result.FullInText(d.Verdict, full))
}

// part is a piece of a volume's used space.
type part struct {
	label, class string
	bytes        units.Bytes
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
		growth := func(k int) units.Bytes { return d.Series.Layers[k][len(d.Series.Times)-1] - d.Shares[k].Bytes }
		top := slices.MaxFunc(order, func(a, b int) int { return cmp.Compare(growth(a), growth(b)) })
		order = append(slices.Delete(order, top, top+1), top)
	}
	return order
}

const unlistedClass = "outside faint" //text:no

// topicClass returns the fill of the topic with a rank by size. Three topics have a colour.
func topicClass(rank int) string { return [...]string{"t0", "t1", "t2", "t5"}[min(rank, 3)] }

// unexplained returns the part for space whose content the files do not show. It is the same on all disks, because they share a legend.
func (s *scanned) unexplained() part {
	if slices.ContainsFunc(s.result.LogDirs, func(d answer.ScanLogDir) bool { return d.Replicas > 0 || d.NotInReplicas != nil }) {
		return part{label: "Not listed", class: unlistedClass}
	}
	return part{label: "Used", class: "outside"}
}

// parts returns what uses the volume of a log directory, from the bottom. The last ones are its shares.
func (s *scanned) parts(d *answer.ScanLogDir) []part {
	parts := []part{{label: "Not in replicas", class: "outside"}, {label: "Other log directories", class: "wait-many"}}
	if d.Capacity != nil {
		if d.NotInReplicas == nil {
			parts[0] = s.unexplained()
		}
		parts[0].bytes = max(*cmp.Or(d.NotInReplicas, new(*d.VolumeUsed-*d.Used)), 0)
		parts[1].bytes = max(*d.VolumeUsed-parts[0].bytes-*d.Used, 0)
	}
	for _, k := range s.order {
		parts = append(parts, part{cmp.Or(view.Clip(d.Shares[k].Topic), "Other topics"), topicClass(k), d.Shares[k].Bytes})
	}
	return parts
}

// legend explains the parts that some log directories have.
func (s *scanned) legend(dirs []answer.ScanLogDir) (items []view.LegendItem) {
	if s.onlyVolumes() { // the one part has its label
		return nil
	}
	for i := range dirs {
		if dirs[i].Used == nil {
			continue
		}
		d := afterDeletion(s.selected(dirs[i].Name)) // as in its bar
		for k, p := range s.parts(d) {
			if len(s.result.LogDirs) == 1 {
				p.label = s.withSize(d, k, p)
			}
			if item := (view.LegendItem{Swatch: chart.Swatch(p.class), Label: p.label}); p.bytes > 0 && !slices.Contains(items, item) {
				items = append(items, item)
			}
		}
	}
	return items
}

// withSize returns the label and the size of the part with an index in [scanned.parts]. A finding does not count the reserved blocks.
func (s *scanned) withSize(d *answer.ScanLogDir, index int, p part) string {
	if reserved := d.ReservedBlocks; index == 0 && reserved > 0 {
		return fmt.Sprintf("%s %s, plus %s of reserved blocks", p.label, s.size(p.bytes-reserved), s.size(reserved))
	}
	return p.label + " " + s.size(p.bytes)
}
