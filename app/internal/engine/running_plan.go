package engine

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/partsize/partsize/app/internal/view"
	"github.com/partsize/partsize/calc/answer"
	"github.com/partsize/partsize/calc/provider"
)

// This file has the what-ifs of a running cluster, and the other questions about it.

func init() {
	handle(view.ServicesPanel, func(j *job) view.ServiceCheck {
		a, invalid := j.askAbout(j.Settings, answer.Service{ID: "all"})
		if invalid != nil {
			return view.ServiceCheck{Brief: noAnswer(invalid)}
		}
		return view.ServiceCheck{Brief: j.brief(a), Table: servicesTable(a, func(name string, _ provider.Row) view.Cell { return view.Cell{Text: name} })}
	})
}

// askAbout asks a question other than a scan. Those are about today's log directories, so the size of a single one counts only
// if the files do not show it.
func (j *job) askAbout(settings view.Pairs, q answer.Question) (*answer.Answer, *answer.Invalid) {
	ctx, scenario := j.observed(slices.DeleteFunc(slices.Clone(settings), func(p view.Pair) bool {
		completes := func(d disk) bool { return d.key == p.Key && d.hasID && !d.hasSize }
		return strings.HasSuffix(p.Key, ":disk") && !slices.ContainsFunc(j.measuredDisks(), completes) || strings.HasSuffix(p.Key, ":move")
	}))
	return j.ask(ctx, scenario, q)
}

// factorProblems refuses a throughput such as 2x, which a scan would ignore. The plan takes it over.
func (j *job) factorProblems() (problems []view.Problem) {
	for _, p := range j.Settings {
		if strings.HasSuffix(p.Key, ".produce") && view.IsFactor(p.Value) {
			problems = append(problems, view.Problem{Field: p.Key, Text: fmt.Sprintf("Enter a rate. For a factor, select “%s”.", view.PlanLink)})
		}
	}
	return problems
}

// changes returns the what-ifs with all their commands.
func (s *scanned) changes() (all []view.RunningChange) {
	for _, c := range answer.ScanChanges(s.result, true) {
		all = append(all, runningChange(c))
	}
	return all
}

// tried returns the result of the what-ifs, or nil if there are none.
func (s *scanned) tried() *view.RunningTrial {
	if s.measured == s {
		return nil
	}
	brief := cmp.Or(s.answer.Brief().Tried, &answer.Tried{})
	v := &view.RunningTrial{Effect: s.effect(brief.Text), NeedsToday: brief.UnknownToday != ""}
	var losses []string
	notes := []string{brief.Unread, brief.UnknownToday}
	for _, c := range s.changes() {
		losses = append(losses, c.Loss)
		if c.HasCommands() {
			v.HasCommands = true
		} else {
			notes, v.Check = append(notes, c.Note), cmp.Or(v.Check, c.Check) // it says why there is none
		}
	}
	// A command warns of a loss also if the files do not show today's config.
	v.Loss = markKeys(forPage(cmp.Or(brief.Loss, strings.TrimSpace(strings.Join(losses, " ")))))
	for _, note := range slices.Compact(notes) {
		if note != "" {
			v.Notes = append(v.Notes, markKeys(forPage(note)))
		}
	}
	return v
}

// frees reports whether the what-ifs free space at once.
func (s *scanned) frees() bool {
	return slices.ContainsFunc(s.result.LogDirs, func(d answer.ScanLogDir) bool { return d.After != nil })
}

// effect says what the what-ifs free. Unless that settles it, it compares the worst log directory with the worst one as measured.
func (s *scanned) effect(freed string) view.Words {
	after, before := s.outlook(), s.measured.outlook()
	known := after != "" && before != ""
	switch {
	case freed != "" && (s.frees() && !s.result.AtRisk || !known || after == before):
		return withStrongFigures(freed)
	case after == "":
		return view.Plain("The input does not show its effect on the disks")
	case before == "": // only the what-if has a forecast
		return withStrongFigures(after)
	case after == before:
		return withStrongFigures(fmt.Sprintf("%s, as before", after))
	}
	return slices.Concat(withStrongFigures(strings.TrimSpace(view.Sentence(freed)+" "+after)), view.Plain(", "+insteadOf(after, before)))
}

// outlook returns when the first log directory is full, or else the highest peak.
func (s *scanned) outlook() string {
	d := s.selected("")
	peak, _, known := s.result.Fullest()
	switch {
	case d == nil:
		return ""
	case d.Verdict == "fits":
		fullest := s.expectedPeak()
		return fmt.Sprintf("Peaks at %s", answer.Percent(fullest.Peak, fullest.Size))
	case d.Capacity == nil && known:
		return fmt.Sprintf("Peaks at %s", s.size(peak))
	}
	return s.when(d)
}

// expectedPeak returns the expected peak of the fullest volume, which the headline names too.
func (s *scanned) expectedPeak() (fullest answer.Bar) {
	share := func(b answer.Bar) float64 { return float64(b.Peak) / float64(max(b.Size, 1)) }
	for _, d := range s.result.LogDirs {
		if d.Capacity == nil || d.VolumeUsed == nil {
			continue
		}
		if bar := (answer.Bar{Peak: expectedPeakOf(&d), Size: *d.Capacity}); share(bar) >= share(fullest) {
			fullest = bar
		}
	}
	return fullest
}

// insteadOf names an earlier forecast without the words that start the new one, such as "Full in".
func insteadOf(after, before string) string {
	start := before[:max(strings.IndexAny(before, "0123456789"), 0)]
	if rest, same := strings.CutPrefix(before, start); same && start != "" && strings.HasPrefix(after, start) {
		return fmt.Sprintf("instead of %s", rest)
	}
	return fmt.Sprintf("instead of “%s”", cmp.Or(before, "?"))
}
