package store

import (
	"cmp"
	"slices"

	"github.com/partsize/partsize/app/internal/view"
	"github.com/partsize/partsize/calc/units"
)

// Notices returns the status of the simulation and everything that is wrong with the input.
func (s *Store) Notices() []view.Notice { return s.NoticesBeside(false) }

// NoticesBeside is like [Store.Notices]. Beside a form, whose fields show their problems, it only leads to the first of them.
func (s *Store) NoticesBeside(hasForm bool) []view.Notice {
	const maxUnknown, maxProblems = 10, 4
	notices := s.Status()
	for _, problem := range s.LinkProblems {
		notices = append(notices, view.Noticef(view.Warning, "%s", problem).With(view.Action{Label: "Dismiss", Act: view.ActForget}))
	}

	switch s.tab {
	case planTab:
		return slices.Concat(notices, s.FilesNotices(), s.planNotices())
	case runningTab:
		return notices
	}

	unknown := 0
	for key, value := range s.Settings.Unknown() {
		if unknown++; unknown > maxUnknown {
			notices = append(notices, view.Noticef(view.Warning, "The link has more unknown settings."))
			break
		}
		n := view.Noticef(view.Warning, "Unknown setting %s. It is ignored, but stays in the link.", view.Code(view.Clip(key)+"="+view.Clip(value)))
		if nearest := nearestName(key); nearest != "" {
			n = n.With(view.Action{Label: "Use " + nearest, Act: view.ActRename, Key: key, Value: nearest})
		}
		notices = append(notices, n.With(view.Action{Label: "Remove " + view.Clip(key), Act: view.ActReset, Key: key}))
	}

	notices = append(notices, s.scopeNotices()...)
	if hasForm && len(s.problems) > 0 && !slices.ContainsFunc(s.problems, func(p *units.FieldError) bool { return !IsSetting(p.Key) }) {
		text := view.Count(len(s.problems), "%s field needs attention.", "%s fields need attention.")
		n := view.Noticef(view.Info, "%s The grey result is for other values.", text)
		return append(notices, n.With(view.Action{Label: "Go to the field", Act: view.ActGo, Key: RowKey(s.problems[0].Key)}))
	}
	if s.Outdated && len(s.Valid) == 0 {
		notices = append(notices, view.Noticef(view.Error, "This scenario cannot be simulated. The result shown is for Kafka's defaults."))
	} else if s.Outdated {
		notices = append(notices, view.Noticef(view.Error, "This scenario cannot be simulated. The result shown is for the last valid input."))
	}
	for i, p := range s.problems {
		if i == maxProblems-1 && len(s.problems) > maxProblems {
			return append(notices, view.Noticef(view.Error, "%d more settings are invalid.", len(s.problems)-i))
		}
		notices = append(notices, s.problemNotice(p))
	}
	return notices
}

// PartitionProblems returns what is wrong with both columns of the Partition tab, while that is shown.
func (s *Store) PartitionProblems() (problems []view.Problem) {
	if s.tab != partitionTab {
		return nil
	}
	for _, p := range slices.Concat(s.problems, s.tryProblems) {
		problems = append(problems, view.Problem{Field: p.Key, Text: p.Error()})
	}
	return problems
}

func (s *Store) problemNotice(p *units.FieldError) view.Notice {
	key := RowKey(p.Key)
	n := view.Noticef(view.Error, "%s %s", view.Code(p.Key), view.Suggesting(view.ProblemText(p, p.Key), p.Nearest))
	used := s.Valid.Get(p.Key)
	if key != "brokers" && key != "disk" { // these have no default
		used = cmp.Or(used, s.scenario.Input().Get(key))
	}
	if !s.Outdated && used != "" {
		n.Text = append(n.Text, view.Sprintf(" The result uses %s instead.", view.Code(view.Clip(used)))...)
	} else if !s.Outdated {
		n.Text = append(n.Text, view.Sprintf(" The result ignores this setting.")...)
	}
	return n.With(view.Action{Label: "Go to the field", Act: view.ActGo, Key: key})
}

// planNotices says where the plan cannot be kept.
func (s *Store) planNotices() (notices []view.Notice) {
	if s.Embedded {
		return nil
	}
	save := view.Action{Label: "Save as a file", Act: view.ActSavePlan}
	switch {
	case s.notKept:
		return append(notices, view.Noticef(view.Warning, "This browser cannot keep your plan, because its storage is full or blocked.").With(save))
	case s.tooLong && !s.ShowsFiles():
		return append(notices, view.Noticef(view.Info, "This plan is too large for a link. To share it, send its file.").With(save))
	}
	return notices
}
