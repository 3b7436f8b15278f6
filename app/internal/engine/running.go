package engine

import (
	"context"
	"fmt"
	"maps"
	"slices"
	"strconv"
	"strings"

	"github.com/partsize/partsize/app/internal/view"
	"github.com/partsize/partsize/calc/answer"
	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/units"
)

func init() {
	handle(view.SizesPanel, func(j *job) view.Running { return j.running(answer.Scan{SizesOnly: true}) })
	handle(view.RunningPanel, func(j *job) view.Running { return j.running(answer.Scan{}) })
	handle(view.ForecastPanel, func(j *job) struct{} {
		_, _ = j.scanned(answer.Scan{}) // the other panels report any problems
		return struct{}{}
	})
}

// scanCache holds the last running cluster that was read, and its answers as measured and for the last what-ifs.
type scanCache struct {
	filesID  int
	loaded   *answer.Scenario
	progress func(done, total int64) // of the current job
	answers  map[scanKey]*answer.Answer
	memo     *answer.ScanMemo
	horizon  string // of the memo
}

type scanKey struct {
	settings string
	question answer.Scan
}

// observed returns the request's running cluster with some settings, and a context that ends when the request is canceled.
func (j *job) observed(settings view.Pairs) (context.Context, *answer.Scenario) {
	c := &j.scans
	ctx, progress := j.context()
	if c.loaded == nil || c.filesID != j.FilesID {
		*c = scanCache{filesID: j.FilesID, answers: map[scanKey]*answer.Answer{}}
		c.loaded = answer.Load(answer.Input{Files: j.Files, Brokers: j.chosenBrokers(), Read: j.read, ReadOnlyInventory: true,
			Progress: func(done, total int64) { c.progress(done, total) }})
	}
	c.progress = progress
	return ctx, c.loaded.With(nil, settings...)
}

// scan answers a question about the request's running cluster.
func (j *job) scan(settings view.Pairs, q answer.Scan) (*answer.Answer, *answer.Invalid) {
	ctx, scenario := j.observed(settings)
	q.SkipUnreadable, q.Now = true, j.now()
	key, answers := scanKey{fmt.Sprint(settings), q}, j.scans.answers
	if a := answers[key]; a != nil {
		return a, nil
	}
	q.Earlier = answers[scanKey{key.settings, answer.Scan{SkipUnreadable: true, Now: q.Now}}]
	if c := &j.scans; c.memo == nil || c.horizon != j.Settings.Get("horizon") { // nothing would be used again
		c.memo, c.horizon = &answer.ScanMemo{}, j.Settings.Get("horizon")
	}
	q.Memo = j.scans.memo
	a, invalid := j.ask(ctx, scenario, q)
	if invalid == nil {
		tries := func(a *answer.Answer) bool { return len(a.Detail.(*answer.ScanResult).WhatIf) > 0 }
		maps.DeleteFunc(answers, func(old scanKey, other *answer.Answer) bool {
			return old.question.Free > 0 && q.Free > 0 || old.settings != key.settings && tries(other) == tries(a)
		})
		answers[key] = a
	}
	return a, invalid
}

// scanned is the result of a scan as the page shows it at some time.
type scanned struct {
	result   *answer.ScanResult
	answer   *answer.Answer
	settings view.Pairs
	measured *scanned     // without the what-ifs; itself if there are none
	now      units.Millis // 0 for the example, which is never old
	order    []int        // of the shares of a log directory, from the bottom
}

// scanned returns the request's running cluster with its what-ifs.
func (j *job) scanned(q answer.Scan) (*scanned, *answer.Invalid) {
	of := func(settings view.Pairs) (*scanned, *answer.Invalid) {
		a, invalid := j.scan(settings, q)
		if invalid != nil {
			return nil, invalid
		}
		s := &scanned{result: a.Detail.(*answer.ScanResult), answer: a, settings: settings, now: j.now()}
		s.measured, s.order = s, s.stackingOrder()
		return s, nil
	}
	s, invalid := of(j.Settings)
	if invalid != nil || len(s.result.WhatIf) == 0 {
		return s, invalid
	}
	asMeasured := j.Settings
	for _, whatIf := range s.result.WhatIf { // its value may be written otherwise than it was typed
		key, _, _ := strings.Cut(whatIf, "=")
		asMeasured = asMeasured.Without(key)
	}
	if s.result.Horizon > 30*units.Day && asMeasured.Get("horizon") == "" { // a what-if is followed further than a plain scan
		s.measured, invalid = of(asMeasured.With("horizon", s.result.Horizon.Text()))
	} else {
		s.measured, invalid = of(asMeasured)
	}
	if invalid == nil {
		s.measured.settings = asMeasured
		s.order = s.measured.order
	}
	return s, invalid
}

func (j *job) number(option string) int64 {
	n, _ := strconv.ParseInt(j.Options.Get(option), 10, 64)
	return n
}

func (s *scanned) size(b units.Bytes) string { return s.result.Units.Text(b) }

func (j *job) running(q answer.Scan) (v view.Running) {
	s, invalid := j.scanned(q)
	if invalid != nil {
		if v.Outputs = outputs(invalid.Outputs); len(v.Outputs) == 1 { // the problem says it
			v.Outputs[0].Why = ""
		}
	} else {
		v.Outputs = outputs(s.result.Outputs)
	}
	if v.Problems = append(j.diskProblems(), j.factorProblems()...); v.Problems != nil {
		return v
	}
	if invalid != nil {
		for _, p := range invalid.Problems {
			text := strings.TrimSpace(view.Sentence(p.Text) + " " + view.Sentence(p.Hint))
			if p.Key == "" && slices.ContainsFunc(j.Files, func(f view.File) bool { return f.Name != "" }) { // it may start with that name
				text = strings.TrimSuffix(p.Text, ".") + "."
			}
			v.Problems = append(v.Problems, view.Problem{Field: p.Key, Text: core.Printable(text)})
		}
		return v
	}
	v = view.Running{
		Result: j.scanResult(s), Outputs: v.Outputs, HasForecast: s.result.HasForecast(), Old: s.result.IsOld(s.now), Horizon: s.result.Horizon, NotChecked: s.result.NotChecked,
		NeedsCapacity: slices.ContainsFunc(s.result.LogDirs, func(d answer.ScanLogDir) bool { return lacksCapacity(&d) }),
		Tried:         s.tried(), Inputs: s.measured.settings, OnlyVolumes: s.onlyVolumes(),
	}
	if v.OnlyVolumes {
		v.Today = s.measured.typedToday()
	}
	if slices.ContainsFunc(v.Inputs, isDiskSize) {
		v.Inputs = v.Inputs.With(view.EachDisk, j.typedDisk)
	}
	b := s.answer.Brief()
	if b.Cause != "" && v.Causes != nil {
		v.Summary = v.Causes[0]
	}
	for _, cause := range b.Findings[:b.LargeCauses] {
		v.LargeCauses = append(v.LargeCauses, markKeys(forPage(cause)))
	}
	v.OnePartition = isOnePartition(s.result) && !view.HasSnapshot(j.Files)
	if s.result.HasForecast() {
		v.Request = b.Request
	}
	v.Notices, v.Caveats = s.warnings(v.Gaps)
	if len(j.Files) > 1 && s.repeatsLogDir() { // within one file, the brief says so
		v.Notices = append(v.Notices, view.Noticef(view.Info,
			"Each listing counts as another broker. If some show one broker at different times, remove all but the newest."))
	}
	for _, t := range s.result.Topics {
		v.NeedsRecordSize = v.NeedsRecordSize || t.Bytes == nil && t.Produce == nil && t.Records != nil
		v.NeedsThroughput = v.NeedsThroughput || t.Bytes != nil && (t.Produce == nil || *t.Source == "estimate")
	}
	s.addLogDirs(&v, int(j.number(view.RunningDirs)), j.Options.Get(view.RunningDir))
	s.addTopics(&v, int(j.number(view.RunningTopics)), j.Options.Get(view.RunningFilter))
	s.addFindings(&v)
	return v
}

func (j *job) scanResult(s *scanned) view.Result {
	r := view.Result{Brief: j.brief(s.answer)}
	if r.Bars = nil; !s.result.HasForecast() && !s.result.AtRisk { // the status would call the forecast missing
		r.Brief = view.Brief{Headline: r.Headline, Question: r.Question, Causes: r.Causes}
	}
	for _, a := range s.result.Assumed {
		a.Why = forPage(a.Why)
		r.Assumptions = append(r.Assumptions, a)
	}
	return r
}

// warnings divides those that no gap repeats. Only the ones about a what-if stay in view, because each output has its row.
func (s *scanned) warnings(gaps []view.Gap) (ofWhatIfs, ofFiles []view.Notice) {
	var tried, measured []string
	for _, warning := range s.result.Warnings {
		switch {
		case slices.ContainsFunc(gaps, func(g view.Gap) bool { return g.Advice == core.Printable(warning) }):
		case slices.Contains(s.measured.result.Warnings, warning):
			measured = append(measured, warning)
		default:
			tried = append(tried, warning)
		}
	}
	return warningNotices(tried), warningNotices(measured)
}

// onlyVolumes reports whether the files have only the output of df.
func (s *scanned) onlyVolumes() bool {
	return len(s.result.Topics) == 0 && len(s.result.LogDirs) > 0 &&
		!slices.ContainsFunc(s.result.LogDirs, func(d answer.ScanLogDir) bool { return d.Capacity == nil || d.NotInReplicas != nil })
}

// repeatsLogDir reports whether several listings without a broker ID show replicas at the same path.
func (s *scanned) repeatsLogDir() bool {
	seen := map[string]bool{}
	for _, d := range s.result.LogDirs {
		if d.Broker != nil || d.Replicas == 0 {
			continue
		}
		if seen[d.Path] {
			return true
		}
		seen[d.Path] = true
	}
	return false
}

func (s *scanned) addFindings(v *view.Running) {
	const maxNames = 10
	v.WayOut = s.wayOut()
	first, others := s.result.FindingGroups()
	for i, f := range first {
		finding := view.RunningFinding{ID: f.ID, Title: f.Title, Cause: f.Cause, Evidence: f.Evidence, Next: forPage(f.Next), Commands: f.Commands,
			Undo: f.Undo}
		if finding.Others = strings.Join(others[i][:min(len(others[i]), maxNames)], ", "); len(others[i]) > maxNames {
			finding.Others += fmt.Sprintf(" and %s more", view.Number(len(others[i])-maxNames))
		}
		finding.Balances = f.ID == "empty-broker" || f.ID == "uneven-disks"
		v.HasCause = v.HasCause || !f.Minor && !finding.Balances
		v.Findings = append(v.Findings, finding)
	}
	for _, remark := range s.answer.Brief().Remarks {
		v.Remarks = append(v.Remarks, markKeys(forPage(remark)))
	}
	if first == nil {
		v.NoFindings = s.result.NoFindings()
	}
}
