package running

import (
	"fmt"
	"slices"
	"strings"

	"github.com/partsize/partsize/app/internal/ui"
	"github.com/partsize/partsize/app/internal/view"
)

// This file asks for what the files do not show: for one input below the picture, and for the rest under Files.

// inputs are the what-ifs that complete the files.
var inputs = []view.Field{
	{Key: view.EachDisk, Label: "Size of each disk", Placeholder: "such as 2 TB"},
	{Key: "disk", Label: "Disk size per broker", Placeholder: "such as 2 TB"},
	{Key: view.DiskGrowth, Label: "Growth per day", Placeholder: "such as 50 GB"},
	{Key: "cluster.produce", Label: "Total write throughput", Placeholder: "such as 50 MB/s"},
	{Key: "record.value", Label: "Average record size", Placeholder: "such as 1 KiB"},
}

func (s *state) needs(key string) bool {
	switch key {
	case view.EachDisk:
		return s.NeedsCapacity
	case view.DiskGrowth:
		return !s.NeedsCapacity && len(s.Dirs) > 0
	case "cluster.produce":
		return s.NeedsThroughput
	}
	return key == "record.value" && s.NeedsRecordSize
}

// fieldOf returns the key of the field for a setting that the engine asks for. The page asks for the size of each disk.
func fieldOf(setting string) string {
	if setting == "disk" || strings.HasSuffix(setting, ":disk") {
		return view.EachDisk
	}
	return setting
}

// hasField reports whether an input has been typed. Once shown, its field stays, because it may have the focus.
func (s *state) hasField(key string) bool {
	p := s.page
	id := whatIfField + key + ui.Int(p.Running.FilesID)
	if p.Running.Settings.Get(key) != "" {
		p.SetOpen(id, true)
	}
	return p.IsOpen(id)
}

// inputFields draws those fields.
func (s *state) inputFields() (fields []any) {
	for _, f := range inputs {
		if s.hasField(f.Key) {
			fields = append(fields, ui.El("label.small", f.Label, " ", editable{Field: s.field(f.Key, f.Label, f.Placeholder)}.draw()))
		}
	}
	return fields
}

// asked returns the field that the request has, or the zero Field. Without a request, that is the first input that no file shows.
func (s *state) asked() view.Field {
	key := ""
	if s.Request != nil {
		key = fieldOf(s.Request.Setting)
	} else if s.HasForecast && len(s.WayOut) == 0 {
		if i := slices.IndexFunc(inputs, func(f view.Field) bool { return f.Key != view.DiskGrowth && s.needs(f.Key) && !s.hasField(f.Key) }); i >= 0 {
			key = inputs[i].Key
		}
	}
	if i := slices.IndexFunc(inputs, func(f view.Field) bool { return f.Key == key }); i >= 0 {
		return inputs[i]
	}
	return view.Field{Key: key, Label: key}
}

// request draws the one input that would add most to the answer.
func (s *state) request() any {
	r, p := s.Request, s.page
	var field any
	if f := s.asked(); f.Key != "" && p.Running.Settings.Get(f.Key) == "" { // an invalid value has its own field
		field = ui.Ask(f)
	}
	if r == nil {
		return ui.When(field != nil, ui.El("div.request#request", field))
	}
	var commands any
	if r.Command != "" {
		paste := ui.Button(".drop#request-paste", view.Action{Label: "Paste the output", Act: ui.ActPaste}, "aria-haspopup", "dialog")
		commands = []any{p.Commands(r.Question, strings.Split(r.Command, "\n")...), paste}
	}
	content := []any{ui.Text("p.small", r.Help), field, commands, s.brokerChoices()}
	if field != nil && commands != nil { // the help introduces the commands
		content[0], content[1] = content[1], content[0]
	}
	return ui.El("section.card.request#request", ui.El("h2", r.Question), content)
}

// brokerChoices draws a button for each broker that an output may be from.
func (s *state) brokerChoices() any {
	r := s.Request.Choice
	if r == nil {
		return nil
	} else if !slices.ContainsFunc(s.page.Running.Files, func(f view.File) bool { return f.Name == r.File }) {
		return ui.El("p.small", "This file has several hosts. Put a line such as node.id=2 before the output of each, and add it again.")
	}
	return ui.El("div.row", ui.Attrs{"data-focus-after", "answer"}, ui.Each(r.Brokers, func(id int32) ui.Node {
		return ui.Button("", view.Action{Label: fmt.Sprintf("Broker %d", id), Act: ui.ActSetBroker, Key: r.File, Value: ui.Int(int(id))})
	}))
}

// replacedFiles says which files the last ones have replaced.
func (s *state) replacedFiles() (notices []view.Notice) {
	if names := s.page.Running.Replaced; names != nil {
		notices = append(notices, view.Noticef(view.Info, "The new input replaces the earlier %s. Undo restores it.", view.Clip(strings.Join(names, ", "))))
	}
	return notices
}

// gaps divides what is missing. Only files that could not be read stay in view.
func (s *state) gaps() (shown, folded []view.Gap) {
	commands := ""
	for _, g := range s.Gaps {
		if g.Command != "" && strings.Contains(commands, g.Command) {
			continue
		}
		commands += g.Command + "\n"
		remove := removeActions(s.page, g.Advice)
		g.Actions = append(remove, g.Actions...)
		for i, a := range g.Actions {
			if a.Act == view.ActGo {
				g.Actions[i].Key = fieldOf(a.Key)
			}
		}
		if remove != nil {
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
		content = append(content, ui.When(s.asked().Key != f.Key && s.needs(f.Key) && !s.hasField(f.Key), ui.Ask(f)))
	}
	return content
}
