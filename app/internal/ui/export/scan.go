package export

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/maxence-charriere/go-app/v10/pkg/app"

	"github.com/partsize/partsize/app/internal/browser"
	"github.com/partsize/partsize/app/internal/ui"
	"github.com/partsize/partsize/app/internal/view"
)

const (
	scanTextID = "export-scan"
	scanFileID = "export-scan-file"
	actNewScan = "export-new-scan"
)

// scan is the files that show the real brokers to an export. They do not become part of the plan.
type scan struct {
	files   []view.File
	filesID int
	problem string
}

// request returns the plan's request with the files.
func (s *scan) request(p *ui.Page) view.Request {
	r := p.PlanRequest()
	if s.files != nil {
		r.Files, r.FilesID = slices.Concat(r.Files, s.files), s.filesID
		r.Index = int64(len(s.files))
	}
	return r
}

// steps draws how to collect the files, and the field that takes them.
func (s *scan) steps(p *ui.Page) []any {
	collect := cmp.Or(ui.If(len(p.Plan.Today) == 0, "Scan the new, empty cluster."), "Scan the cluster.")
	return []any{
		ui.El("li", ui.El("b", collect), " ", "This takes about ten seconds, and changes nothing.", " ",
			ui.Anchor("docs/install.html", "Install the CLI"), p.Commands("the scan command", ui.ScanCommand)),
		ui.El("li", ui.El("b", "Add cluster.json here."), " ", "It does not leave this browser.", " ",
			ui.Anchor("docs/balance.html#what-the-export-needs", "Other files that work"),
			ui.When(s.problem != "", ui.El("p.notice.bad", ui.Attrs{"role", "alert"}, s.problem)),
			ui.El("textarea.text.zone#"+scanTextID, ui.Attrs{"aria-label", "The scan", "placeholder", "Paste or drop the file"}).
				On("paste", s.onPaste(p)).On("change", s.onChange(p)),
			ui.El("div.row", ui.El("input.vh#"+scanFileID, ui.Attrs{"type", "file", "name", scanFileID, "multiple", "true"}),
				ui.El("label.file", ui.Attrs{"for", scanFileID}, "Choose a file…"))),
	}
}

// summary draws what the files show, or nil without files.
func (s *scan) summary(out *view.Balancing) any {
	var names []string
	for _, f := range s.files {
		names = append(names, view.Clip(f.Name))
	}
	added := fmt.Sprintf("You have added %s.", strings.Join(names, ", "))
	again := ui.Button(".bare", view.Action{Label: "Use another scan", Act: actNewScan}, "data-focus-after", dialogID)
	return ui.When(s.files != nil, ui.El("p.small", added, " ", out.Brokers, " ", again))
}

func (s *scan) onPaste(p *ui.Page) app.EventHandler {
	return func(_ app.Context, e app.Event) {
		e.PreventDefault()
		data := e.Get("clipboardData")
		if text := data.Call("getData", "text").String(); data.Get("files").Length() == 0 && text != "" {
			s.addText(p, text)
		}
		s.read(p, data.Get("files"))
	}
}

// onChange reads text that has arrived without a paste event, such as from the clipboard of a phone's keyboard.
func (s *scan) onChange(p *ui.Page) app.EventHandler {
	return func(_ app.Context, e app.Event) {
		field := e.Get("target")
		if text := field.Get("value").String(); strings.TrimSpace(text) != "" {
			field.Set("value", "")
			s.addText(p, text)
		}
	}
}

func (s *scan) addText(p *ui.Page, text string) {
	s.add(p, view.File{Name: fmt.Sprintf("Added text %d", len(s.files)+1), Data: []byte(text)})
}

func (s *scan) read(p *ui.Page, list app.Value) {
	for i := range list.Length() {
		object := list.Index(i)
		name := object.Get("name").String()
		if object.Get("size").Int() > view.MaxPaste {
			s.problem = fmt.Sprintf("%s is too large for the page. Save the plan, and export it with the CLI.", view.Clip(name))
			continue
		}
		go func() {
			data, ok := browser.ReadFile(object)
			p.Dispatch(func() {
				if ok {
					s.add(p, view.File{Name: name, Data: data})
				} else {
					s.problem = fmt.Sprintf("%s cannot be read. Choose files, not folders.", view.Clip(name))
				}
			})
		}()
	}
}

// add adds a listing to the earlier ones. Any other file stands alone.
func (s *scan) add(p *ui.Page, file view.File) {
	isReplaced := func(old view.File) bool {
		return old.Name == file.Name || view.IsWholeCluster(file) || view.IsWholeCluster(old)
	}
	kept := slices.DeleteFunc(slices.Clone(s.files), isReplaced)
	*s = scan{files: append(kept, file), filesID: p.NewFilesID()}
	p.Focus(dialogID)
}

func (s *scan) handle(p *ui.Page, e ui.Event) bool {
	switch {
	case e.Act == ui.ActInput && e.Key == scanFileID:
		s.read(p, e.DOM.Get("target").Get("files"))
		e.DOM.Get("target").Set("value", "")
	case e.Act == actNewScan:
		*s = scan{}
	default:
		return false
	}
	return true
}

// TakeFiles reads a FileList that was dropped on the page, if the dialog can use a scan. It reports whether it does.
func (m *Menu) TakeFiles(p *ui.Page, list app.Value) bool {
	takes := p.IsOpen(dialogID) && m.balances(p)
	if takes {
		m.balancing.scan.read(p, list)
	}
	return takes
}
