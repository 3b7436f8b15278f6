// Package running is the view of a running cluster: what partsize scan shows for a snapshot, or for the output of Kafka's tools.
package running

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"github.com/partsize/partsize/app/internal/store"
	"github.com/partsize/partsize/app/internal/ui"
	"github.com/partsize/partsize/app/internal/view"
	"github.com/partsize/partsize/calc/link"
)

// View is the view of a running cluster.
type View struct {
	filesID int           // that the other fields belong to
	last    *view.Running // the last valid result
	earlier *view.Running // that before files were added; it is shown if they are invalid
	remedy  *view.Remedy  // the last one that has arrived
	// The user has asked for this many more rows.
	moreDirs, moreTopics int
	noPlan               []string // why no plan can start from the files
	filter               string
	openedLog            bool // the log of a lone partition has been shown
	foldsTopics          bool // the files have only sizes
	withBrokers          bool // the user has asked for their number
}

// The number of rows at first, and per click.
const firstDirs, firstTopics, moreRows = 6, 7, 50

// Actions and fields of this view. The field of a what-if is its key after whatIfField.
const (
	actSelect     = "select-dir"
	actMoreDirs   = "more-dirs"
	actMoreTopics = "more-topics"
	actBrokers    = "find-brokers"
	actPlan       = "plan-from-cluster"
	actServices   = "running-services" // also the ID of its dialog

	whatIfField = "what-if:"
	filterField = "topic-filter"
	freeField   = "free-amount"
	dirField    = "free-dir"
)

// state is what the view shows in one render.
type state struct {
	*view.Running // nil until there is a valid result
	page          *ui.Page
	problems      []view.Problem
	stale         bool // the result is for earlier what-ifs
	remedy        store.Result[view.Remedy]
	forecast      store.Result[struct{}]
}

// update asks for the sizes until the forecast is ready, and then for the whole result.
func (v *View) update(p *ui.Page) *state {
	if v.filesID != p.Running.FilesID {
		earlier := v.last
		if *v = (View{filesID: p.Running.FilesID}); p.Running.Added {
			v.earlier = earlier
		} else {
			p.SetOpen(freeID, false) // its commands are asked for anew for each cluster
		}
	}
	s := &state{page: p}
	r := p.RunningRequest(view.Pair{Key: view.RunningDir, Value: p.Running.Dir}, view.Pair{Key: view.RunningFilter, Value: v.filter},
		view.Pair{Key: view.RunningDirs, Value: ui.Int(firstDirs + v.moreDirs)}, view.Pair{Key: view.RunningTopics, Value: ui.Int(firstTopics + v.moreTopics)})
	var result store.Result[view.Running]
	if v.last == nil || !v.last.HasForecast {
		result = store.Use(p.Store, view.SizesPanel, r)
	}
	// The sizes come first, so that they have the processor to themselves.
	if s.forecast.Stale = true; v.last != nil || !result.Stale {
		s.forecast = store.Use(p.Store, view.ForecastPanel, p.RunningRequest())
	}
	if !s.forecast.Stale {
		if whole := store.Use(p.Store, view.RunningPanel, r); !whole.Stale || result.Data == nil {
			result = whole
		}
	}
	if result.Data != nil && !result.Stale {
		if s.problems = result.Data.Problems; s.problems == nil {
			v.last = result.Data
			v.foldsTopics = v.foldsTopics || v.last.OnlySizes
		}
	}
	s.Running, s.stale = v.last, s.problems != nil || (s.forecast.Stale || result.Stale) && v.last != nil && v.last.HasForecast
	if s.problems != nil {
		s.Running = cmp.Or(v.last, v.earlier)
	}
	s.askForUnit()
	v.updateRemedy(s)
	return s
}

// Render implements [ui.View].
func (v *View) Render(p *ui.Page) ui.Layout {
	if len(p.Running.Files) == 0 {
		*v = View{}
		again := view.Noticef(view.Info, "Open your files again. They are never stored, so they are gone after a reload.")
		return ui.Layout{Top: []any{ui.When(p.Running.Forgotten, ui.El("div#running-again", ui.Notice(again))), empty(p)}}
	}
	s := v.update(p)
	if s.Running == nil {
		headline := view.Plain(cmp.Or(ui.If(s.problems != nil, "This input cannot be read."), "Reading the files…"))
		return ui.Layout{Top: []any{source(p, &view.Running{}),
			ui.El("section.answer", ui.Attrs{"aria-label", "Result"}, ui.El("div.headline#sentence", ui.El("p.title", headline)), v.notices(s)),
			ui.When(s.problems != nil, ui.El("section.block", ui.El("h2", "Files"), files(p), ui.El("div.narrow.rows", p.DropZone("Add files", false)))),
		}}
	}
	if s.OnePartition && !v.openedLog && s.problems == nil {
		v.openedLog = true
		p.Debounce(ui.CursorTimer, 0, func() { p.Navigate(p.ScannedAddress(0)) })
	}
	lead := s.Brief
	lead.Question = s.Summary
	return ui.Layout{Result: &s.Result, Top: []any{
		source(p, s.Running),
		ui.El("section.answer", ui.Attrs{"class", ui.If(s.stale, "old"), "aria-label", "Result"}, ui.Headline("#sentence", &lead), s.wayOut()),
		s.effect(), ui.El("div.answer", ui.Attrs{"class", ui.If(s.stale || s.remedy.Stale && s.mayHaveRemedy(), "old")}, v.notices(s), s.advice()),
		v.picture(s), v.topics(s), s.folds(v.foldedTopics(s)), s.servicesButton(), s.services(),
	}}
}

// source draws what is open, and what it covers.
func source(p *ui.Page, r *view.Running) ui.Node {
	files := p.Running.Files
	facts := []any{ui.El("b", view.Clip(files[0].Name)), ui.When(len(files) > 1, " "+view.Count(len(files)-1, "and %s more file", "and %s more files")),
		ui.When(r.Question != nil, []any{" · ", r.Question})}
	leave := ui.Button("#running-close", view.Action{Label: "Close", Act: ui.ActOwnCluster}, "aria-label", "Close the running cluster")
	if p.Running.Example {
		facts = []any{ui.El("b.pill#running-is-example", "Example"), " ", ui.When(r.Question != nil, []any{r.Question, ". "}),
			"An invented cluster. Your own files are never stored or put in a link."}
		leave = ui.Button(".solid#running-close", view.Action{Label: "Use my own cluster", Act: ui.ActOwnCluster})
	}
	return ui.El("div.source", ui.El("p#running-source", facts), ui.El("div.row",
		ui.When(!r.OnlyVolumes, ui.Button("#"+actPlan, view.Action{Label: "Plan from this cluster", Act: actPlan})),
		ui.Button(".drop#paste-open", view.Action{Label: "Paste or drop files", Act: ui.ActPaste}, "aria-haspopup", "dialog"), leave))
}

// removeActions returns the button that removes the file whose name starts a problem.
func removeActions(p *ui.Page, problem string) (actions []view.Action) {
	for k, f := range p.Running.Files {
		if strings.HasPrefix(problem, f.Name+":") {
			actions = append(actions, view.Action{Label: "Remove this file", Act: view.ActRemoveFile, Value: ui.Int(k)})
		}
	}
	return actions
}

func (v *View) notices(s *state) ui.Node {
	const maxProblems = 8
	notices := s.page.Status()
	if percent := s.forecast.Progress; s.forecast.Stale && notices == nil && s.problems == nil && (percent > 0 || s.Running != nil && !s.HasForecast) {
		notices = append(notices, view.Noticef(view.Progress, "Forecasting… %d %%", percent).With(view.Action{Label: "Stop", Act: view.ActStop}))
	}
	if v.noPlan != nil {
		notices = append(notices, view.Noticef(view.Error, "No plan can start from these files. %s", v.noPlan[0]))
	}
	for i, problem := range s.problems {
		if i == maxProblems {
			notices = append(notices, view.Noticef(view.Error, "%d more problems are not shown.", len(s.problems)-i))
			break
		}
		n := view.Noticef(view.Error, "%s", problem.Text)
		if s.page.Running.Settings.Get(problem.Field) != "" {
			n = n.With(view.Action{Label: "Remove this value", Act: ui.ActInput, Key: whatIfField + problem.Field})
		}
		notices = append(notices, n.With(removeActions(s.page, problem.Text)...))
	}
	if s.Running != nil {
		if s.problems != nil {
			notices = append(notices, view.Noticef(view.Error, "The result shown is for the last valid input."))
		}
		unreadable, _ := s.gaps()
		for _, g := range unreadable {
			notices = append(notices, view.Noticef(view.Warning, "%s", g.Advice).With(g.Actions...))
		}
		notices = slices.Concat(notices, s.replacedFiles(), s.Notices)
	}
	return ui.El("div.notices#notices", ui.Each(notices, ui.Notice))
}

// field returns the field of a what-if.
func (s *state) field(key, label, placeholder string) view.Field {
	f := view.Field{ID: view.FieldID(key), Key: whatIfField + key, Label: label,
		Text: s.page.Running.Settings.Get(key), Placeholder: placeholder}
	f.Problem = strings.TrimPrefix(ui.ProblemOf(s.problems, key), key+"="+f.Text+": ")
	if meant := store.WithUnit(key, f.Text); meant != "" {
		f.Problem = fmt.Sprintf("Add a unit, such as %s.", meant)
	}
	return f
}

func (s *state) folds(topics any) ui.Node {
	p := s.page
	p.OpenWhen("running-files", len(s.Dirs) == 0 && s.HasForecast && s.Request == nil &&
		!s.NeedsRecordSize && p.Running.Settings.Get("record.value") == "")
	return ui.El("div.folds", topics, s.findings(), s.freeSpace(),
		p.Fold("running-files", "Files", "What was read, and what else you can add", func() any {
			return []any{files(p), s.otherRequests(), sources(p, false)}
		}),
		ui.When(len(s.Assumptions) > 0, p.Fold("running-assumed", "Assumptions", ui.Int(len(s.Assumptions)), func() any {
			return ui.El("ul.lines", ui.Each(s.Assumptions, func(a view.Assumption) ui.Node { return ui.El("li", a.Why) }))
		})))
}

func files(p *ui.Page) ui.Node {
	var items []ui.Node
	for i, f := range p.Running.Files {
		name := view.Clip(f.Name)
		items = append(items, ui.El("li", name, " ",
			ui.Button(".bare", view.Action{Label: "Remove", Act: view.ActRemoveFile, Value: ui.Int(i)}, "aria-label", fmt.Sprintf("Remove %s", name))))
	}
	return ui.El("ul.lines#running-file-list", items)
}

// startPlan opens a plan with the files and the what-ifs. placement may be "".
func (v *View) startPlan(p *ui.Page, placement string) {
	r := p.RunningRequest()
	store.Ask(p.Store, view.ScanPlanPanel, r, func(started *view.ScanPlan) {
		if !p.ShowsRunning() || p.Running.FilesID != r.FilesID {
			return
		}
		if v.noPlan = started.Errors; v.noPlan == nil {
			started.Document.Cluster = started.Document.Cluster.With(view.PlacementKey, placement)
			p.PlanRunning(started.Document)
		}
	})
}

// Handle implements [ui.View].
func (v *View) Handle(p *ui.Page, e ui.Event) bool {
	key, isWhatIf := strings.CutPrefix(e.Key, whatIfField)
	isInput := e.Act == ui.ActInput
	switch {
	case isInput && isWhatIf:
		p.SetWhatIfs(e.Key, view.Pair{Key: key, Value: e.Value})
	case e.Act == ui.ActCalculate:
		p.SetWhatIfs("", p.Asked(e)...)
	case e.Act == view.ActGo:
		p.SetOpen(topicsID, true) // it has the fields of the topics
		p.GoTo(e.Key)
	case e.Act == view.ActFix:
		p.SetWhatIfs("", link.Decode(e.Value)...)
	case isInput && e.Key == filterField:
		v.filter, v.moreTopics = e.Value, 0
	case isInput && e.Key == freeField:
		p.Running.Free = e.Value
		p.Resume()
	case isInput && e.Key == dirField, e.Act == actSelect:
		p.Running.Dir = e.Value
	case e.Act == view.ActUnfold && e.Value != "": // the log directory whose options it shows
		p.Running.Dir = e.Value
		p.Unfold(e.Key)
	case e.Act == actMoreDirs:
		v.moreDirs += moreRows
	case e.Act == actMoreTopics:
		v.moreTopics += moreRows
	case e.Act == actPlan:
		v.startPlan(p, e.Value)
	case e.Act == actBrokers:
		v.withBrokers = true
	case e.Act == actServices:
		p.ShowDialog(actServices, "")
	case e.Act == view.ActRemoveFile:
		i, _ := strconv.Atoi(e.Value)
		p.RemoveFromRunning(i)
	default:
		return false
	}
	return true
}
