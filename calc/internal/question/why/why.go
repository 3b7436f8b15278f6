// Package why has the one table of findings, and selects the headline from it: the answer to the question that somebody with
// this input most likely has.
//
// Most people have settings and a surprise, but no throughput. So a headline is what holds for every value of the missing
// input: a bound, a break-even point or a cause. No first screen uses the simulation of an example throughput, and no answer
// improves a status. Package lead has the words, and package remedy the fixes.
package why

import (
	"cmp"
	"fmt"
	"slices"

	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/internal/base/format"
	"github.com/partsize/partsize/calc/internal/markup/layout"
	"github.com/partsize/partsize/calc/internal/model/outcome"
	"github.com/partsize/partsize/calc/internal/question/remedy"
	"github.com/partsize/partsize/calc/internal/wording/brief"
	"github.com/partsize/partsize/calc/internal/wording/explain"
)

// Given is what somebody has. A question sets the parts that it knows.
type Given struct {
	Before  *Topic         // the baseline, if Topic is a change of it
	Freed   brief.FreesNow // by that change; empty without a measured size
	Topic   *Topic
	Cluster *Cluster
	Listing *Listing
}

// Subject is what an answer is about. The observation picks it, and the screen shows only causes of that subject.
type Subject uint8

// The subjects.
const (
	Doubt Subject = iota // the input may be wrong, so nothing that was simulated with it is shown
	Loss                 // as Age, also without the findings about the size and the fixes that delete more
	Age                  // the cause of the simulated peak is left out
	Size
	Disk // as Size, but it holds only if the other topics on the disk are known
)

// matter is what several rows speak of. A screen does not repeat the matter of its headline.
type matter uint8

const (
	ownMatter matter = iota
	lateDeletion
	sizeLimit
	keyExpiry
	activeSegment
	openFiles
)

// Finding is the result of one row of the table.
type Finding struct {
	// These are set if the row has an ID.
	ID        string
	Fault     explain.Fault
	Warn      bool     // the configuration probably does not do what was intended
	Ask       string   // a setting that would give a better answer, or ""
	OfExample bool     // it rests on the example throughput, so no first screen shows it
	Covers    []string // as in [brief.Entry]

	Rank brief.Rank // among the entries of a question about several topics
	// Headline has no fact unless the finding can be the answer to this input.
	Headline brief.Finding
	Subject  Subject
	// Note says the same below another headline. It is nil if that adds nothing.
	Note brief.Part
	// Bars replace the bars of a draft; may be nil.
	Bars []brief.Bar
	// Fixes are the candidates for package remedy; nil if there is nothing to fix.
	Fixes remedy.Candidates

	row         int
	matter      matter
	needsNoFix  bool       // although its row has some
	deservesFix bool       // although it is no warning
	explainer   brief.Part // if not nil, it replaces the headline's fact as the source of the explanation
}

// Answer is the finding that leads, and the others that a first screen shows, the most severe first.
type Answer struct {
	*Finding
	Others []*Finding
}

// Ask runs the whole table. It returns nil if no row can lead.
func Ask(g Given) *Answer {
	all := run(g, func(r *row) bool { return r.id == "" })
	if g.Topic != nil {
		all = append(all, g.Topic.Findings()...)
	}
	all = slices.DeleteFunc(all, func(f *Finding) bool { return f.OfExample })
	leaders := slices.DeleteFunc(slices.Clone(all), func(f *Finding) bool { return !f.mayLead() })
	if len(leaders) == 0 {
		return nil
	}
	a := &Answer{Finding: slices.MinFunc(leaders, func(x, y *Finding) int {
		return cmp.Or(cmp.Compare(table[x.row].leads, table[y.row].leads), cmp.Compare(x.row, y.row))
	})}
	for _, f := range all {
		if f != a.Finding && a.admits(f, g) {
			a.Others = append(a.Others, f)
		}
	}
	return a
}

// admits reports whether another finding belongs on the screen of an answer.
func (a *Answer) admits(f *Finding, g Given) bool {
	if a.Subject == Loss && !f.mayLead() {
		return g.Topic.tooFull()
	}
	return a.Subject != Doubt
}

// Repeats reports whether the headline already says what another finding does.
func (a *Answer) Repeats(f *Finding) bool { return f.matter != ownMatter && f.matter == a.matter }

// CountsFiles reports whether a finding is about the number of files at the end of the simulation.
func (f *Finding) CountsFiles() bool { return f.matter == openFiles }

// IsAboutAge reports whether a finding is that records outlive their retention time.
func (f *Finding) IsAboutAge() bool { return f.matter == lateDeletion }

// IsAboveLimit reports whether a finding says by how much the peak exceeds the size limit.
func (f *Finding) IsAboveLimit() bool {
	_, is := f.Fault.(explain.AboveLimit)
	return is
}

// StatesAge reports whether the headline or another finding of an answer says how long records stay.
func (a *Answer) StatesAge() bool {
	return slices.ContainsFunc(append([]*Finding{a.Finding}, a.Others...), func(f *Finding) bool {
		switch f.Fault.(type) {
		case explain.Outlives, explain.DeletedEarly:
			return f == a.Finding || f.Note != nil
		}
		return f == a.Finding && f.matter == lateDeletion
	})
}

// WithoutRepeated returns the causes of a peak that no other finding of an answer states.
func (a *Answer) WithoutRepeated(causes []brief.Part) []brief.Part {
	isSaid := slices.ContainsFunc(a.Others, func(f *Finding) bool { return f.matter == activeSegment })
	blamesSegments := slices.ContainsFunc(a.Others, func(f *Finding) bool {
		late, isLate := f.Fault.(explain.Outlives)
		return isLate && late.Delay.Kind == outcome.WholeSegments && !a.Repeats(f)
	})
	return slices.DeleteFunc(causes, func(cause brief.Part) bool {
		_, isActive := cause.(explain.MostlyActive)
		main, isMain := cause.(explain.MainCause)
		return isActive && isSaid || isMain && main.Kind == outcome.WholeSegments && blamesSegments
	})
}

// ToFix returns the finding whose fixes a first screen shows, or nil.
func (a *Answer) ToFix() *Finding {
	all := append([]*Finding{a.Finding}, a.Others...)
	first := FirstToFix(all)
	if first == nil && (a.ID == "" || table[a.row].leads == onTiering) && a.Fixes != nil {
		return a.Finding
	}
	if i := slices.IndexFunc(all, func(f *Finding) bool { return f.deservesFix }); first == nil && i >= 0 {
		return all[i]
	}
	return first
}

// TightDisk returns the finding of a disk above the maximum usage, or nil.
func (a *Answer) TightDisk() *Finding {
	for _, f := range a.Others {
		if table[f.row].kind == remedy.DiskTight {
			return f
		}
	}
	return nil
}

// FirstToFix returns the finding of a disk that is too full, else the first warning that can have fixes, else nil.
func FirstToFix(all []*Finding) (first *Finding) {
	for _, f := range all {
		switch {
		case f.Fixes == nil:
		case table[f.row].kind.IsOfDisk():
			return f
		case f.Warn && first == nil:
			first = f
		}
	}
	return first
}

// Lead adds the figures of the answer to a draft. It returns the entry with the headline and its explanation, which
// the caller completes and adds, and what a throughput would add. hasSize reports that a measured size is known already.
func (a *Answer) Lead(d *brief.Draft, hasSize bool) (entry brief.Entry, tells string) {
	w := d.Words()
	entry = brief.Entry{Rank: brief.Answer, Headline: a.Headline, Covers: a.Covers}
	if a.Bars != nil {
		d.Bars = a.Bars
	}
	explainer, explains := a.Headline.Fact.(explain.Explainer)
	if a.explainer != nil {
		explainer, explains = a.explainer.(explain.Explainer)
	}
	if !explains {
		return entry, ""
	}
	e := explainer.Explain(w)
	d.Add(brief.Entry{Rank: brief.Detail, Says: e.Detail})
	entry.Causes = e.Causes
	entry.Hypotheses = e.Hypotheses
	entry.Wants = e.Add
	entry.Next = e.Next
	if e.Figures != nil && len(d.Figures.Rows) == 0 {
		d.Figures = layout.Table{Indented: true, Remarks: !e.Columns, Rows: e.Figures}
	}
	if e.OrSize && !hasSize {
		return entry, fmt.Sprintf("or topic.size=SIZE, %s", e.Tells)
	}
	return entry, e.Tells
}

// Faults returns the warnings about one of several topics, without those about its disks or its measured size. If simulated
// is nil, only the rows that need no simulation run.
func Faults(s core.Scenario, simulated *core.Answer, units format.Units) []*Finding {
	o := outcome.OfSettings(s)
	if simulated != nil {
		o = outcome.Of(simulated, outcome.RunToEnd)
	}
	all := run(Given{Topic: NewTopic(o, units)}, func(r *row) bool {
		return r.id != "" && r.kind == remedy.Fault && r.needs != measuredSize && (simulated != nil || r.needs == settings)
	})
	return slices.DeleteFunc(all, func(f *Finding) bool { return f.OfExample || f.Note == nil || !f.Warn && f.Rank > brief.Loss })
}

// Findings returns the findings that have an ID. Warnings come first, the most severe first.
func (t *Topic) Findings() []*Finding {
	var warnings, notes []*Finding
	for _, f := range run(Given{Topic: t}, func(r *row) bool { return r.id != "" }) {
		at := len(warnings)
		if _, future := f.Fault.(explain.FutureTimestamps); future && outcome.FarAhead(t.Simulated, t.Log) { // a cause precedes its symptoms
			for at > 0 && warnings[at-1].row >= rowOf(tooManyMaps) {
				at--
			}
		}
		if f.Warn {
			warnings = slices.Insert(warnings, at, f)
		} else {
			notes = append(notes, f)
		}
	}
	return append(warnings, notes...)
}

// Problem returns the finding as the search for fixes sees it.
func (f *Finding) Problem() remedy.Problem {
	return remedy.Problem{Row: f.row, Kind: table[f.row].kind, Warn: f.Warn, Fault: f.Fault}
}

// FullDisk returns the finding of a disk that fills up, for a question that has judged the disks itself.
func FullDisk() *Finding {
	i := rowOf(diskFull)
	return &Finding{ID: diskFull, Warn: true, Fixes: table[i].fixes, row: i}
}

// IDs returns the ID of every finding, the most severe first.
func IDs() (ids []string) {
	for _, r := range table {
		if r.id != "" {
			ids = append(ids, r.id)
		}
	}
	return ids
}

func rowOf(id string) int { return slices.IndexFunc(table, func(r row) bool { return r.id == id }) }

// run returns the findings of some rows, in the order of the table.
func run(g Given, wanted func(*row) bool) (all []*Finding) {
	for i := range table {
		r := &table[i]
		if !wanted(r) {
			continue
		}
		f := r.detect(g)
		if f == nil {
			continue
		}
		f.row = i
		f.ID = r.id
		f.OfExample = r.id != "" && r.needs == throughput && !g.Topic.hasRate()
		if !f.needsNoFix {
			f.Fixes = r.fixes
		}
		all = append(all, f)
	}
	return all
}

// say returns an answer that becomes a note if another row leads.
func say(subject Subject, fact brief.Part) *Finding {
	return &Finding{Headline: brief.Finding{Fact: fact}, Subject: subject, Note: fact}
}

// headlineOnly returns an answer that is left out if another row leads.
func headlineOnly(subject Subject, fact brief.Part) *Finding {
	return &Finding{Headline: brief.Finding{Fact: fact}, Subject: subject}
}

// warning returns a finding that needs attention.
func warning(fault explain.Fault) *Finding { return warningIf(true, fault) }

// note returns a finding that informs.
func note(fault explain.Fault) *Finding { return warningIf(false, fault) }

func warningIf(warn bool, fault explain.Fault) *Finding {
	return &Finding{Fault: fault, Warn: warn, Rank: brief.Warning, Note: explain.Titled{Fault: fault}}
}

// leadsIf makes the fault the answer, if the input asks about it. Such a fault needs no title.
func (f *Finding) leadsIf(asked bool, subject Subject) *Finding {
	f.Note = f.Fault
	if asked {
		f.Headline.Fact = f.Fault
		f.Subject = subject
	}
	return f
}

func (f *Finding) about(m matter) *Finding {
	f.matter = m
	return f
}

func (f *Finding) ranked(rank brief.Rank) *Finding {
	f.Rank = rank
	return f
}

// withoutNote is for a finding that the verdict or a gap states on a first screen.
func (f *Finding) withoutNote() *Finding {
	f.Note = nil
	return f
}

// mayLead reports whether a finding, which may be nil, has a headline.
func (f *Finding) mayLead() bool { return f != nil && f.Headline.Fact != nil }
