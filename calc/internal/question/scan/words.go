package scan

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/partsize/partsize/calc/conf"
	"github.com/partsize/partsize/calc/internal/base/format"
	"github.com/partsize/partsize/calc/internal/base/textfmt"
	"github.com/partsize/partsize/calc/internal/markup/advice"
	"github.com/partsize/partsize/calc/internal/markup/layout"
	"github.com/partsize/partsize/calc/internal/model/snapshot"
	"github.com/partsize/partsize/calc/internal/wording/brief"
	"github.com/partsize/partsize/calc/units"
)

// This file has the table cells and short phrases that the text, the Markdown and the page share.

// FullInText returns the time until a volume is full in a few characters, such as "3 to 5 d".
func (r *Result) FullInText(v Verdict, full Period) string {
	switch {
	case v == Offline:
		return "offline" //text:yes
	case v == Full:
		return "now" //text:yes
	case v == Fits:
		return "> " + roundedDown(r.Horizon)
	case r.model != nil && r.model.isByGrowth(full): // the setting disk.growth gives one time, and no range
		return fmt.Sprintf("about %s", roundedDown(*full.Earliest))
	case full.Earliest != nil && full.Latest != nil:
		return timeRange(*full.Earliest, *full.Latest)
	case full.Earliest != nil:
		return "≥ " + roundedDown(*full.Earliest)
	case full.Latest != nil:
		return "≤ " + roundedUp(*full.Latest)
	}
	return unknown
}

const unknown = "unknown" //text:yes

func roundedDown(t units.Millis) string { return format.RoundedDown(t) }

func roundedUp(t units.Millis) string { return format.RoundedUp(t) }

func timeRange(earliest, latest units.Millis) string { return format.TimeRange(earliest, latest) }

// scope returns the time and the extent of the snapshot.
func (r *Result) scope() string {
	text := textfmt.Count(r.Brokers, "broker", "brokers") + ", " + textfmt.Count(len(r.Topics), "topic", "topics")
	if len(r.Topics) == 0 && len(r.LogDirs) > 0 && r.model.BootstrapServer == "" { // df shows nothing else
		text = textfmt.Count(len(r.LogDirs), "disk", "disks")
		if read := r.model.in.Reading; read.SilentHosts > 0 { // their output could not be used
			text = fmt.Sprintf("%s on %d of %d hosts", text, read.Hosts, read.Hosts+read.SilentHosts)
		} else if read.Hosts > 1 {
			text = fmt.Sprintf("%s on %d hosts", text, read.Hosts)
		}
	}
	if r.Brokers == 0 && len(r.Topics) == 0 && r.model.in.Incidents != nil {
		text = "A broker's log"
	}
	if r.TakenAt != nil {
		text += ", " + time.UnixMilli(int64(*r.TakenAt)).UTC().Format("2006-01-02 15:04 UTC") //text:no
	}
	return text + "."
}

// NoFindings returns the sentence for a result without findings. It names the first kind of missing input that could hide one. After a
// failure, there is no sentence.
func (r *Result) NoFindings() string {
	m := r.model
	switch {
	case r.Failure != nil:
		return ""
	case m.BootstrapServer != "" && !m.sawAllBrokers():
		return advice.NoFindings("the answers of a broker")
	case slices.ContainsFunc(m.topics, func(t *topic) bool { return !t.today.limitKnown() }):
		return advice.NoFindings("topic configs, so retention was not checked")
	case slices.ContainsFunc(m.topics, func(t *topic) bool { return m.UnmodeledTiering(t.Topic) != "" }):
		return advice.NoFindings("a model of this tiered storage")
	case m.lacks(snapshot.GapTopics, snapshot.GapLogDirs) || m.brokersWithoutSizes() != nil:
		return advice.NoFindings("some partitions or their sizes")
	case m.lacks(snapshot.GapOffsets) || slices.ContainsFunc(m.Gaps, func(g snapshot.Gap) bool {
		return g.What == snapshot.GapTimestamps && g.Reason != snapshot.Skipped // a tiered topic is checked by its uploads
	}):
		return advice.NoFindings("offsets or record timestamps")
	}
	return advice.NoFindings("")
}

func (r *Result) size(b *units.Bytes) string {
	if b == nil {
		return unknown
	}
	return r.Units.Size(*b)
}

// cordoned marks a log directory that accepts no new replica.
const cordoned = "cordoned" //text:yes

// logDirTable lists the worst log directories, and sums up the others; most is the maximum number of rows. The figures of a shared volume
// are in its first row.
func (r *Result) logDirTable(most int) (t layout.Table) {
	t.Rows = [][]string{{"Broker, log directory", "replicas", "other", "capacity", "used", "peak", "full in"}}
	seen := map[int]bool{}
	for _, d := range layout.FirstRows(r.LogDirs, most) {
		row := []string{d.Path, r.size(d.Used), "", r.size(d.Capacity), "", "", r.FullInText(d.Verdict, d.FullIn)}
		if d.Broker != nil {
			row[0] = fmt.Sprintf("%d %s", *d.Broker, d.Path)
		} else if r.Brokers > 1 { // several brokers can have the same path, and the name adds the host or the file
			row[0] = d.Name
		}
		if d.Cordoned {
			row[0] = fmt.Sprintf("%s (%s)", row[0], cordoned)
		}
		switch {
		case d.Verdict == Offline:
			row[1], row[3] = "", ""
		case seen[d.Volume]: // an earlier row has the capacity and the forecast
			row[3], row[6] = "shared", "" //text:yes
		case d.Capacity != nil:
			row[2] = r.size(d.NotInReplicas)
			row[4] = brief.UsedShare(*d.VolumeUsed, *d.Capacity)
			row[5] = "?"
			if d.VolumePeak != nil && d.Verdict != Unknown { // an undecided peak rests on a guess or on incomplete input
				likely, high := *d.VolumePeak, *d.VolumePeakHigh
				if d.After != nil { // as in the bar, the minutes before the deletion are no peak of the what-ifs
					likely, high = r.model.peaksAfterDrop(&d)
				}
				// A forecast can exceed the capacity, but a disk cannot be over 100 % full.
				row[5] = span(format.Share(min(likely, *d.Capacity), *d.Capacity), format.Share(min(high, *d.Capacity), *d.Capacity))
			}
		case d.Peak != nil && len(d.dir.volume.guessed) > 0: // an unknown retention may end the growth sooner
			row[5] = "≤ " + r.size(d.PeakHigh)
		case d.Peak != nil: // without a capacity, the peak is a size instead of a share
			row[5] = span(r.size(d.Peak), r.size(d.PeakHigh))
		}
		seen[d.Volume] = true
		t.Rows = append(t.Rows, row)
	}
	// The first row is the header.
	if rest := r.LogDirs[len(t.Rows)-1:]; len(rest) > 0 {
		t.More = fmt.Sprintf("%s more", textfmt.Number(len(rest)))
		fullest := slices.MaxFunc(rest, func(a, b LogDir) int { return cmp.Compare(a.permille(), b.permille()) })
		if fullest.Capacity != nil {
			t.More += fmt.Sprintf(", up to %s full", brief.UsedShare(*fullest.VolumeUsed, *fullest.Capacity))
		}
	}
	return t
}

func (r *Result) topicTable(most int) (t layout.Table) {
	t.Rows = [][]string{{"Largest topics", "size", "expected", "throughput", "source", "retention", "oldest"}}
	for _, topic := range layout.FirstRows(r.Topics, most) {
		row := []string{topic.Name, r.size(topic.Bytes), r.ExpectedText(&topic), r.ThroughputText(&topic), valueOf(topic.Source),
			r.RetentionText(&topic), r.OldestText(&topic)}
		t.Rows = append(t.Rows, row)
	}
	if rest := r.Topics[len(t.Rows)-1:]; len(rest) > 0 {
		var size units.Bytes
		for _, topic := range rest {
			size += valueOf(topic.Bytes)
		}
		t.More = fmt.Sprintf("%s more", textfmt.Number(len(rest)))
		if size > 0 {
			t.More += " with " + r.Units.Size(size)
		}
	}
	return t
}

// ThroughputText returns a topic's throughput in bytes, or else in records.
func (r *Result) ThroughputText(t *Topic) string {
	switch {
	case t.Surge != nil: // the scan has seen over three times the mean
		return fmt.Sprintf("%s now", r.Units.Rate(units.ByteRate(*t.Surge)))
	case t.Produce != nil:
		return r.Units.Rate(units.ByteRate(*t.Produce))
	case t.Records != nil:
		return fmt.Sprintf("%s records/s", textfmt.Number(*t.Records))
	}
	return unknown
}

// OldestText returns the age of a topic's oldest record, or "" if it is unknown.
func (r *Result) OldestText(t *Topic) string {
	if t.Oldest == nil {
		return ""
	}
	age := roundedDown(*t.Oldest)
	if *t.Oldest < 10*units.Day { // without the hours, it would seem well below its retention
		age = format.Duration(*t.Oldest)
	}
	if r.isOldestLowerBound(t.Name) {
		return "≥ " + age
	}
	return age
}

// isOldestLowerBound reports whether the age of a topic is from the date of a segment, which is that of its newest record. A result that was
// read from JSON does not show that.
func (r *Result) isOldestLowerBound(name string) bool {
	if r.model == nil {
		return false
	}
	i, found := slices.BinarySearchFunc(r.model.topics, name, func(t *topic, name string) int { return strings.Compare(t.Name, name) })
	return found && r.model.topics[i].estimate.Oldest != nil && r.model.topics[i].estimate.Oldest.High == units.Never
}

// ExpectedText returns a topic's expected size, such as "405–425 GiB", or "" if it has none.
func (r *Result) ExpectedText(t *Topic) string {
	low, high := t.Expected.Low, t.Expected.High
	if t.Surge != nil { // the range is for the mean
		high = nil
	}
	switch {
	case high == nil && valueOf(low) > 0:
		return "≥ " + r.Units.Size(*low)
	case high == nil:
		return ""
	}
	return span(r.Units.Size(*low), r.Units.Size(*high))
}

// span joins two figures, such as "405 GiB" and "425 GiB". If their units differ, it keeps only the upper one.
func span(low, high string) string {
	_, unit, _ := strings.Cut(strings.ReplaceAll(high, "\u00a0", " "), " ")
	number, sameUnit := strings.CutSuffix(strings.ReplaceAll(low, "\u00a0", " "), " "+unit)
	switch {
	case low == high:
		return high
	case sameUnit:
		return number + "–" + high
	}
	return "≤ " + high
}

// RetentionText returns what limits a topic's local log, such as "7 d" or "compacted".
func (r *Result) RetentionText(t *Topic) string {
	var limits []string
	policy := conf.PolicyIn(valueOf(t.Policy))
	if policy.Compacts() {
		limits = append(limits, "compact") //text:yes
	}
	// An unknown policy counts as Kafka's default, which is delete.
	if policy.Deletes() || t.Policy == nil {
		if ms := t.RetentionMs; ms == nil {
			return unknown
		} else if *ms >= 0 {
			limits = append(limits, format.Duration(*ms))
		}
		if bytes := t.RetentionBytes; bytes != nil && *bytes >= 0 {
			limits = append(limits, fmt.Sprintf("%s/partition", r.Units.Size(*bytes)))
		}
	}
	return cmp.Or(strings.Join(limits, ", "), "unlimited") //text:yes
}

// isGroupedWith reports whether two findings are of one kind. Stray, deleted and stalled directories share an ID, but not a cause.
func (f *Finding) isGroupedWith(other *Finding) bool {
	if f.ID != other.ID || f.Minor != other.Minor {
		return false
	}
	return f.ID != StrayDirectory || f.Cause == other.Cause
}

// FindingGroups returns the first finding of each kind, with the subjects of the others.
func (r *Result) FindingGroups() (first []*Finding, others [][]string) {
	return r.groupsWithout(func(*Finding) bool { return false })
}

// groupsWithout is [Result.FindingGroups] without some findings.
func (r *Result) groupsWithout(isLeftOut func(*Finding) bool) (first []*Finding, others [][]string) {
	for i := range r.Findings {
		if f := &r.Findings[i]; isLeftOut(f) {
			continue
		} else if len(first) == 0 || !f.isGroupedWith(first[len(first)-1]) {
			first = append(first, f)
			others = append(others, nil)
		} else {
			others[len(others)-1] = append(others[len(others)-1], f.subject)
		}
	}
	return first, others
}

// sentences joins its arguments with spaces, and skips the empty ones.
func sentences(all ...string) string {
	return strings.Join(slices.DeleteFunc(all, func(s string) bool { return s == "" }), " ")
}

const sizesNote = "Topic sizes include all replicas; throughput does not."
