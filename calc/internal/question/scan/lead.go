package scan

import (
	"slices"

	"github.com/partsize/partsize/calc"
	"github.com/partsize/partsize/calc/internal/input/gap"
	"github.com/partsize/partsize/calc/internal/output/brief"
	"github.com/partsize/partsize/calc/internal/output/format"
	"github.com/partsize/partsize/calc/internal/output/lead"
	"github.com/partsize/partsize/calc/internal/question/why"
)

// addListing adds and returns what files do answer if they decide no verdict. state is that of the fullest disk. Input that could
// not be read is still named in the headline. It also reports whether the headline has the main finding.
func (r *Result) addListing(d *brief.Draft, state brief.Part) (brief.Entry, bool) {
	m := r.model
	if r.AtRisk || r.Failure != nil || m.BootstrapServer != "" || m.in.Inventory == nil || len(d.Gaps) == 0 {
		return brief.Entry{}, false
	}
	given := &why.Listing{Files: m.in.Inventory, Largest: r.largestTopic()}
	main := r.mainFinding()
	if main != nil {
		given.Diagnosis = r.diagnosis(*main)
	}
	answer := why.Ask(why.Given{Listing: given})
	if answer == nil {
		return brief.Entry{}, false
	}
	named := m.in.Gaps // the headline still names these
	largest, isLargest := answer.Headline.Fact.(lead.Largest)
	if isLargest && largest.Bytes <= m.mostOfAnotherTopic() {
		named = slices.Concat(named, m.unlistedReplicas())
	}
	var absent []brief.Open
	for _, g := range d.Gaps {
		if !slices.Contains(named, g) && g.Next != (gap.Next{}) {
			absent = append(absent, brief.Open{Gap: g})
		}
	}
	found, _ := answer.Lead(d)
	entry := found.OnlyDespite(absent...)
	_, diagnosed := answer.Headline.Fact.(lead.Diagnosis)
	switch sized := isLargest && r.LogDirs[0].Capacity != nil; {
	case diagnosed && main.fact != nil:
		r.leadWithFact(&entry, main, state)
	case sized && largest.Bytes == largest.Total: // there is no other topic to compare it with
		entry.Holds.Fact = state
	case sized, slices.ContainsFunc(d.Bars, func(b brief.Bar) bool { return d.Limit.Status(b.Used, b.Size) != brief.OK }):
		entry.Alerts = []brief.Part{state} // a risk comes first, and the share of a topic must not read as that of the disk
	}
	d.Add(entry)
	return entry, diagnosed
}

// mainFinding returns the first finding that is not minor, or nil.
func (r *Result) mainFinding() *Finding {
	if i := slices.IndexFunc(r.Findings, func(f Finding) bool { return !f.Minor }); i >= 0 {
		return &r.Findings[i]
	}
	return nil
}

// leadWithFact joins the usage of the fullest disk and the fact of a finding, and adds the likely cause.
func (r *Result) leadWithFact(e *brief.Entry, f *Finding, state brief.Part) {
	w := brief.Words{Units: r.Units}
	both := brief.Both{Second: f.fact}
	e.Rank = brief.Cause
	e.Causes = []brief.Part{brief.Text(f.Cause), brief.Text(f.Evidence)}
	forecast, _ := state.(brief.Forecast)
	if usage, sized := forecast.Usage.(brief.VolumeUsage); sized {
		both.First = usage
		if n := r.equallyFull(usage.Amount); n > 1 && usage.Date == "" {
			both.First = brief.EquallyFull{Brokers: n, Amount: usage.Amount}
		}
		if w.Sentences(forecast.Outlook) != "" && !forecast.Unmeasured {
			e.Holds.Also = []brief.Part{w.Say("the fullest disk %s", forecast.Outlook)}
		} else if f.ID == CleanerStalled && usage.Date == "" {
			e.Causes = append(e.Causes, w.Say("the disk has %s left, and may still be filling up", usage.Size-usage.Bytes))
		}
	}
	e.Holds.Fact = both
}

// equallyFull returns the number of brokers with the same percentage as some usage, or 0 unless each has one log directory.
func (r *Result) equallyFull(usage brief.Amount) (brokers int) {
	if len(r.LogDirs) != r.Brokers || r.model.brokersWithoutSizes() != nil {
		return 0
	}
	for _, d := range r.LogDirs {
		if d.Capacity != nil && format.Share(*d.VolumeUsed, *d.Capacity) == format.Share(usage.Bytes, usage.Size) {
			brokers++
		}
	}
	return brokers
}

// mostOfAnotherTopic returns the size that the second largest topic has if all space that is not listed belongs to it.
func (m *model) mostOfAnotherTopic() (most calc.Bytes) {
	if len(m.largest) > 1 {
		most = m.largest[1].bytes
	}
	for _, v := range m.volumes {
		if v.total == 0 || m.disk > 0 { // its usage was not measured
			return calc.Bytes(calc.Never)
		}
		most = sum(most, v.outside())
	}
	return most
}

// unlistedReplicas returns the gaps of the volumes that are listed only in part. Another topic may be the largest there.
func (m *model) unlistedReplicas() (gaps []gap.Gap) {
	for _, v := range m.volumes {
		for _, g := range m.gapsOf(v) {
			if g.cause == causeReplicas {
				gaps = append(gaps, g.Gap)
			}
		}
	}
	return gaps
}

func (r *Result) diagnosis(f Finding) *lead.Diagnosis {
	d := &lead.Diagnosis{Title: f.Title}
	for _, t := range r.Topics {
		if f.Topic != nil && t.Name == *f.Topic && (f.ID == RetentionBlocked || f.ID == SegmentNotRolled) {
			d.Oldest = valueOf(t.Oldest)
		}
	}
	return d
}

// largestTopic returns the largest topic and its share, unless the worst log directory has a forecast.
func (r *Result) largestTopic() *lead.Largest {
	if len(r.Topics) == 0 || len(r.LogDirs) == 0 || r.LogDirs[0].Verdict != Unknown || r.LogDirs[0].Peak != nil && len(r.LogDirs[0].Unmeasured) == 0 {
		return nil
	}
	largest := &lead.Largest{Topic: calc.Printable(r.Topics[0].Name), Bytes: valueOf(r.Topics[0].Bytes), Dirs: len(r.LogDirs)}
	for _, t := range r.Topics {
		largest.Total = sum(largest.Total, valueOf(t.Bytes))
	}
	if len(r.LogDirs) == 1 {
		largest.Path = shownPath(r.LogDirs[0].Path)
	}
	if largest.Bytes == 0 {
		return nil
	}
	return largest
}
