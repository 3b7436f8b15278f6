package running

import (
	"slices"
	"strings"

	"github.com/partsize/partsize/app/internal/ui"
	"github.com/partsize/partsize/app/internal/view"
)

// This file asks for what the files do not show: for one input below the picture, and for the rest under Files.

// inputs are the what-ifs that complete the files.
var inputs = []view.Field{
	{Key: "disk", Label: "Disk size per broker", Placeholder: "such as 2 TB"},
	{Key: "cluster.produce", Label: "Total write throughput", Placeholder: "such as 50 MB/s"},
	{Key: "record.value", Label: "Average record size", Placeholder: "such as 1 KiB"},
}

func (s *state) needs(key string) bool {
	return key == "disk" && s.NeedsCapacity || key == "cluster.produce" && s.NeedsThroughput || key == "record.value" && s.NeedsRecordSize
}

// hasField reports whether an input has a field below the headline. Once shown, it stays, because it may have the focus.
func (s *state) hasField(key string) bool {
	p := s.page
	id := whatIfField + key + ui.Int(p.Running.FilesID)
	if p.Running.Settings.Get(key) != "" || s.needs(key) && s.Request == nil && s.HasForecast {
		p.SetOpen(id, true)
	}
	return p.IsOpen(id)
}

// inputFields draws those fields.
func (s *state) inputFields() (fields []any) {
	for _, f := range inputs {
		field := editable{Field: s.field(f.Key, f.Label, f.Placeholder)}
		fields = append(fields, ui.When(s.hasField(f.Key), ui.El("label.small", f.Label, " ", field.draw())))
	}
	return fields
}

// request draws the one input that would add most to the answer.
func (s *state) request() any {
	r := s.Request
	if r == nil {
		return nil
	}
	var field any
	if i := slices.IndexFunc(inputs, func(f view.Field) bool { return f.Key == r.Setting }); i >= 0 {
		field = ui.Ask(inputs[i])
	} else if r.Setting != "" {
		field = ui.Ask(view.Field{Key: r.Setting, Label: r.Setting})
	}
	paste := ui.Button(".drop", view.Action{Label: "Paste the output", Act: ui.ActPaste}, "aria-haspopup", "dialog")
	return ui.El("section.card.request#request", ui.El("h2", r.Question), ui.Text("p.small", r.Help), field,
		ui.When(r.Command != "", []any{s.page.Commands(r.Question, r.Command), paste}))
}

// gaps divides what is missing. Beside a request, only files that could not be read stay in view.
func (s *state) gaps() (shown, folded []view.Gap) {
	commands := ""
	for _, g := range s.Gaps {
		if g.Command != "" && strings.Contains(commands, g.Command) {
			continue
		}
		commands += g.Command + "\n"
		remove := removeActions(s.page, g.Advice)
		g.Actions = append(remove, g.Actions...)
		if s.Request == nil || remove != nil {
			shown = append(shown, g)
		} else {
			folded = append(folded, g)
		}
	}
	return shown, folded
}

// otherRequests draws what else is missing.
func (s *state) otherRequests() []any {
	_, folded := s.gaps()
	content := []any{ui.El("div.notices", ui.Each(s.FileNotes, ui.Notice)), s.page.Advice("other-gaps", &view.Brief{Gaps: folded}, s.stale)}
	for _, f := range inputs {
		isOther := s.Request != nil && s.Request.Setting != f.Key
		content = append(content, ui.When(isOther && s.needs(f.Key) && !s.hasField(f.Key), ui.Ask(f)))
	}
	return content
}
