package engine

import (
	"context"
	"errors"
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/partsize/partsize/app/internal/view"
	"github.com/partsize/partsize/calc"
	"github.com/partsize/partsize/calc/answer"
)

func init() {
	handle(view.SizesPanel, func(j *job) view.Running { return j.running(answer.Scan{SizesOnly: true}) })
	handle(view.RunningPanel, func(j *job) view.Running { return j.running(answer.Scan{}) })
	handle(view.ForecastPanel, func(j *job) struct{} {
		_, _ = j.scan(answer.Scan{}) // the other panels report any problems
		return struct{}{}
	})
}

// scanCache holds the last running cluster that was read, and the answers for its last what-ifs.
type scanCache struct {
	filesID  int
	loaded   *answer.Scenario
	progress func(done, total int64) // of the current job
	settings string
	answers  map[answer.Scan]*answer.Answer
}

// observed returns the request's running cluster with its what-ifs, and a context that ends when the request is canceled.
func (j *job) observed() (context.Context, *answer.Scenario) {
	c := &j.scans
	ctx, progress := j.context()
	if c.loaded == nil || c.filesID != j.FilesID {
		*c = scanCache{filesID: j.FilesID}
		c.loaded = answer.Load(answer.Input{Files: j.Files, Read: j.read, Progress: func(done, total int64) { c.progress(done, total) }})
	}
	c.progress = progress
	return ctx, c.loaded.With(nil, j.Settings...)
}

// scan answers a question about the request's running cluster.
func (j *job) scan(q answer.Scan) (*answer.Answer, *answer.Invalid) {
	const cachedAnswers = 8
	ctx, scenario := j.observed()
	c := &j.scans
	forecast := c.answers[answer.Scan{}]
	if key := fmt.Sprint(j.Settings); key != c.settings || c.answers == nil {
		c.settings, c.answers, forecast = key, map[answer.Scan]*answer.Answer{}, nil
	} else if len(c.answers) > cachedAnswers {
		c.answers = map[answer.Scan]*answer.Answer{{}: forecast}
	}
	if a := c.answers[q]; a != nil {
		return a, nil
	}
	reusing := q
	reusing.Earlier = forecast
	a, err := answer.Ask(ctx, scenario, reusing)
	j.check()
	if invalid, ok := errors.AsType[*answer.Invalid](err); ok {
		return nil, invalid
	} else if err != nil {
		panic(err)
	}
	c.answers[q] = a
	return a, nil
}

// scanned is the result of a scan as the page shows it at some time.
type scanned struct {
	*answer.ScanResult
	now     calc.Millis // 0 for the example, which is never old
	example bool
	order   []int // of the shares of a log directory, from the bottom
}

func (j *job) scannedOf(a *answer.Answer) *scanned {
	s := &scanned{ScanResult: a.Detail.(*answer.ScanResult), example: j.Options.Get(view.RunningExample) != ""}
	if !s.example {
		s.now = calc.Millis(j.number(view.RunningNow))
	}
	s.order = s.stackingOrder()
	return s
}

func (j *job) number(option string) int64 {
	n, _ := strconv.ParseInt(j.Options.Get(option), 10, 64)
	return n
}

func (s *scanned) size(b calc.Bytes) string { return s.Units.Text(b) }

func (j *job) running(q answer.Scan) (v view.Running) {
	a, invalid := j.scan(q)
	if invalid != nil {
		for _, p := range invalid.Problems {
			text := strings.TrimSpace(view.Sentence(p.Text) + " " + view.Sentence(p.Hint))
			if p.Key == "" { // it starts with the name of a file
				text = strings.TrimSuffix(p.Text, ".") + "."
			}
			v.Problems = append(v.Problems, view.Problem{Field: p.Key, Text: calc.Printable(text)})
		}
		return v
	}
	s := j.scannedOf(a)
	v = view.Running{
		Result: s.result(), HasForecast: s.HasForecast(), Old: s.IsOld(s.now), Horizon: s.Horizon, Scope: s.scope(),
		NeedsCapacity: slices.ContainsFunc(s.LogDirs, func(d answer.ScanLogDir) bool { return d.Used != nil && d.Capacity == nil }),
		NeedsRecordSize: slices.ContainsFunc(s.Topics, func(t answer.ScanTopic) bool {
			return t.Bytes == nil && t.Produce == nil && t.Records != nil
		}),
		NotChecked: s.NotChecked,
	}
	if s.TakenAt != nil {
		v.TakenAt = *s.TakenAt
	}
	s.addLogDirs(&v, int(j.number(view.RunningDirs)), j.Options.Get(view.RunningDir))
	s.addTopics(&v, int(j.number(view.RunningTopics)), j.Options.Get(view.RunningFilter))
	s.addFindings(&v)
	return v
}

func (s *scanned) scope() string {
	return view.Count(s.Brokers, "%s broker", "%s brokers") + " · " + view.Count(len(s.Topics), "%s topic", "%s topics")
}

// forPage replaces the advice about arguments with that about the page's fields.
var forPage = strings.NewReplacer("set disk=SIZE", "enter it below", "set TOPIC:topic.produce", "enter it in the table of topics",
	"Set TOPIC:record.keys", "Enter it in the table of topics")

func (s *scanned) result() view.Result {
	const maxWarnings = 8
	headline, rest := s.Headline(s.now)
	r := view.Result{Headline: withStrongFigures(calc.Printable(headline)), Summary: view.Plain(forPage.Replace(calc.Printable(rest)))}
	for _, a := range s.Assumed {
		a.Why = forPage.Replace(a.Why)
		r.Assumptions = append(r.Assumptions, a)
	}
	if len(s.LogDirs) > 0 {
		r.Verdict = string(s.LogDirs[0].Verdict)
	}
	for i, w := range s.Warnings {
		if i == maxWarnings {
			r.Notices = append(r.Notices, view.Noticef(view.Warning, "%d more warnings are in the Markdown report.", len(s.Warnings)-i))
			break
		}
		r.Notices = append(r.Notices, view.Noticef(view.Warning, "%s.", calc.Printable(strings.TrimSuffix(w, "."))))
	}
	return r
}

// quantity matches a percentage, a size, a duration or a date.
var quantity = regexp.MustCompile(`\b(?:\d+ to )?\d[\d.,]*[ \x{a0}](?:%|[kKMGTP]?i?B\b|(?:d|h|min|s)\b|[A-Z][a-z]{2} \d{4})`) //text:no

// withStrongFigures emphasizes the quantities of a sentence, and keeps each on one line.
func withStrongFigures(text string) (words view.Words) {
	from := 0
	for _, match := range quantity.FindAllStringIndex(text, -1) {
		figure := strings.ReplaceAll(text[match[0]:match[1]], " ", "\u00a0")
		words, from = append(words, view.Sprintf("%s%s", text[from:match[0]], view.Strong(figure))...), match[1]
	}
	return append(words, view.Plain(text[from:])...)
}

func (s *scanned) addFindings(v *view.Running) {
	const maxNames = 10
	v.WayOut = s.wayOut()
	first, others := s.FindingGroups()
	for i, f := range first {
		finding := view.RunningFinding{ID: f.ID, Title: f.Title, Cause: f.Cause, Evidence: f.Evidence, Next: forFreeSection(f.Next), Commands: f.Commands,
			Undo: f.Undo, Minor: f.Minor}
		if finding.Others = strings.Join(others[i][:min(len(others[i]), maxNames)], ", "); len(others[i]) > maxNames {
			finding.Others += fmt.Sprintf(" and %s more", view.Number(len(others[i])-maxNames))
		}
		v.Findings = append(v.Findings, finding)
	}
	if first == nil {
		v.NoFindings = s.NoFindings()
	}
}
