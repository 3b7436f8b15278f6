package app

import (
	"fmt"
	"slices"
	"strings"
	"unicode/utf8"

	"github.com/maxence-charriere/go-app/v10/pkg/app"

	"github.com/partsize/partsize/calc"
	"github.com/partsize/partsize/calc/kafkaconf"
	"github.com/partsize/partsize/calc/report"
)

// pasteLimit is how much text is read in the page, in bytes. Larger files are for the command, which does not hold up a
// page meanwhile.
const pasteLimit = 4 << 20

// pasteShown is how much text the field takes. More would hold up the browser for seconds, not us: it is read at once, and not
// shown.
const pasteShown = 100_000

// pasted is what became of a pasted text.
type pasted struct {
	before calc.Input // what the text was put into, for whichever topic
	result *kafkaconf.Result
	topic  string
	wrong  string   // why nothing was read
	read   string   // what was read
	set    []string // the keys that were set
	look   []string // what was not understood, or is odd
	notes  []string
}

// pasteRead is what was read from a text, before it is put into the form.
type pasteRead struct {
	wrong  string
	series *kafkaconf.Series
	result *kafkaconf.Result
}

// readPaste reads a text. yield, which may be nil, is called now and then.
func readPaste(content string, version calc.Version, yield func()) (p pasteRead) {
	if strings.TrimSpace(content) == "" {
		return pasteRead{wrong: text.pasteEmpty}
	}
	data := []byte(content)
	var err error
	if kafkaconf.Detect(data, "") == kafkaconf.FormatSeries {
		p.series, err = kafkaconf.ReadSeries(strings.NewReader(content), kafkaconf.SeriesOptions{})
	} else {
		p.result, err = kafkaconf.Parse(data, kafkaconf.Options{Version: version, Names: serviceNames, Yield: yield})
	}
	if err != nil {
		return pasteRead{wrong: upper(err.Error()) + "."}
	}
	return p
}

// takeRead fills the form with what was read.
func (s *state) takeRead(p pasteRead) {
	s.paste = pasted{before: s.input, wrong: p.wrong, result: p.result}
	defer s.dropPaste()
	switch {
	case p.series != nil:
		s.takeSeries(p.series)
	case p.result != nil:
		if len(p.result.Read.Topics) > 1 {
			s.paste.topic = p.result.Read.Topics[0].Name
		}
		s.applyPaste()
	}
}

func (s *state) dropPaste() { s.views.paste = nil }

func (s *state) tooLong(n int) {
	s.paste = pasted{wrong: fmt.Sprintf(text.pasteTooLong, report.Number(int64(n)), report.Number(pasteLimit))}
	s.dropPaste()
}

// takeSeries fills the form with a traffic series.
func (s *state) takeSeries(series *kafkaconf.Series) {
	in := s.input
	for _, key := range []string{"produce", "produce.daily", "produce.weekly", "produce.growth"} {
		in.Reset(key)
	}
	series.Apply(&in)
	s.paste.read = fmt.Sprintf(text.pasteSeries, report.Number(series.Rows), report.Span(series.Length()))
	s.paste.set = []string{"produce.series"}
	for _, n := range series.Notices {
		s.paste.look = append(s.paste.look, n.String())
	}
	keep := s.paste
	s.edited = true
	s.remember("")
	s.replace(in)
	s.paste = keep
}

// applyPaste puts what was read into the form, for the chosen topic.
func (s *state) applyPaste() {
	r := s.paste.result
	in := s.paste.before
	if err := r.Apply(&in, s.paste.topic); err != nil {
		s.paste.wrong = upper(err.Error()) + "."
		return
	}
	s.paste.set = nil
	for key, value := range in.Changed() {
		if old, ok := s.paste.before.Given(key); !ok || old != value {
			s.paste.set = append(s.paste.set, key)
		}
	}
	switch n := len(s.paste.set); n {
	case 0:
		s.paste.read = fmt.Sprintf(text.pasteNothing, r.Format)
		if r.Format == kafkaconf.FormatLogDirs {
			s.paste.read = fmt.Sprintf(text.pasteSizes, r.Format, clusterText.view, clusterText.paste)
		}
	case 1:
		s.paste.read = fmt.Sprintf(text.pasteRead1, r.Format)
	default:
		s.paste.read = fmt.Sprintf(text.pasteRead, n, r.Format)
	}
	s.paste.look, s.paste.notes = nil, nil
	for _, n := range r.Warnings {
		s.paste.look = append(s.paste.look, n.String())
	}
	for _, n := range r.Notes {
		s.paste.notes = append(s.paste.notes, n.String())
	}
	keep := s.paste
	s.edited = true
	s.remember("")
	s.replace(in)
	s.paste = keep
}

func upper(sentence string) string {
	_, n := utf8.DecodeRuneInString(sentence)
	return strings.ToUpper(sentence[:n]) + sentence[n:]
}

// pasteView is the dialog.
type pasteView struct {
	Wrong, Read string
	Set         []string
	Look, Notes []string
	Topics      *[]idName // nil: there is no choice
	Topic       string
}

// maxTopics is how many topics of a file are offered.
const maxTopics = 2000

func (s *state) pasteView() *pasteView {
	if s.views.paste == nil {
		p := &s.paste
		v := &pasteView{Wrong: p.wrong, Read: p.read, Set: p.set, Look: p.look, Notes: p.notes}
		if p.result != nil && len(p.result.Read.Topics) > 1 {
			v.Topics, v.Topic = topicChoice(p.result.Read.Topics), p.topic
		}
		s.views.paste = v
	}
	return s.views.paste
}

// topicChoice is the topics that are offered, by name.
func topicChoice(topics []kafkaconf.Topic) *[]idName {
	names := make([]string, min(len(topics), maxTopics))
	for i := range names {
		names[i] = topics[i].Name
	}
	slices.Sort(names)
	all := make([]idName, len(names))
	for i, name := range names {
		all[i] = idName{name, name}
	}
	return &all
}

// Paste is the dialog that takes a configuration.
type Paste struct {
	app.Compo
	Page *Root
	View *pasteView
}

// Render draws it.
func (p *Paste) Render() app.UI {
	v := p.View
	var topics, wrong, read any
	if v.Topics != nil {
		topics = el("span", at{"class=row"}, el("label", at{"for=paste-topic"}, text.pasteTopic),
			&Chooser{ID: "paste-topic", All: v.Topics, Chosen: v.Topic}).On("input", p.onTopic)
	}
	if v.Wrong != "" {
		wrong = el("p", at{"class=notice err-line", "id=paste-wrong"}, v.Wrong)
	}
	if v.Read != "" {
		read = el("p", at{"class=small", "id=paste-read"}, v.Read, each(v.Set, func(key *string) app.UI { return el("code", nil, *key+" ") }))
	}
	return el("dialog", at{"id=paste", "class=paste", "aria-labelledby=h-paste"},
		el("div", at{"class=row split"},
			el("h2", at{"id=h-paste"}, text.pasteTitle),
			button(text.pasteClose, p.onClose),
		),
		el("p", at{"class=small", "id=paste-help"}, text.pasteHelp),
		el("label", at{"class=vh", "for=paste-text"}, text.pasteLabel),
		el("textarea", at{"id=paste-text", "class=text mono", "rows=10", "spellcheck=false", "autocapitalize=off", "aria-describedby=paste-help"}).
			On("paste", p.onPaste).On("input", p.onEdit),
		el("div", at{"class=row"}, button(text.pasteFill, p.onFill, "class=solid", "id=paste-fill"), topics),
		el("div", at{"role=status", "class=paste-says"},
			wrong, read, listOf(text.pasteUnknown, "paste-look", v.Look), listOf(text.pasteNotes, "paste-notes", v.Notes)),
	)
}

// maxLines is how many lines of a kind the dialog shows.
const maxLines = 30

func listOf(title, id string, lines []string) any {
	if len(lines) == 0 {
		return nil
	}
	var more any
	if len(lines) > maxLines {
		more = el("p", at{"class=cap"}, fmt.Sprintf(text.pasteMore, len(lines)-maxLines))
	}
	return el("div", at{"id=" + id},
		el("h3", nil, title),
		el("ul", at{"class=lines"}, each(lines[:min(len(lines), maxLines)], func(line *string) app.UI { return el("li", nil, *line) })),
		more,
	)
}

func (p *Paste) onClose(app.Context, app.Event) { closeDialog("paste") }

// onPaste reads a long text at once and keeps it out of the field.
func (p *Paste) onPaste(_ app.Context, e app.Event) {
	data := e.Get("clipboardData")
	if !data.Truthy() {
		return
	}
	content := data.Call("getData", "text")
	if length(content) > pasteShown {
		e.PreventDefault()
		p.Page.read(content)
	}
}

// onEdit forgets what was read of a text that is not there any more.
func (p *Paste) onEdit(app.Context, app.Event) {
	if s := p.Page.state; s.paste.result != nil {
		s.paste = pasted{}
		s.dropPaste()
	}
}

func (p *Paste) onFill(app.Context, app.Event) {
	if e, ok := element("paste-text"); ok {
		p.Page.read(e.Get("value"))
	}
}

// read fills the form with a text, which is read beside the page.
func (r *Root) read(content app.Value) {
	s := r.state
	if n := length(content); n > pasteLimit {
		s.tooLong(n)
		return
	}
	given, version := content.String(), s.answer.Scenario.Version()
	s.paste = pasted{read: text.pasteReading}
	s.dropPaste()
	s.reading++
	turn := s.reading
	r.aside(func() bool { return s.reading == turn }, func(yield func() bool) func() {
		p := readPaste(given, version, func() { yield() })
		return func() {
			if s.reading == turn {
				s.takeRead(p)
				s.prepare() // drawing it is a task of its own
				r.changed()
			}
		}
	})
}

func (p *Paste) onTopic(_ app.Context, e app.Event) {
	p.Page.state.paste.topic = e.Get("target").Get("value").String()
	p.Page.state.applyPaste()
	p.Page.changed()
}

func (r *Root) openPaste() {
	r.state.paste = pasted{}
	r.state.dropPaste()
	showDialog("paste")
	focusOn("paste-text")
}
