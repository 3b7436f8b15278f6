package running

import (
	"slices"
	"strings"

	"github.com/partsize/partsize/app/internal/ui"
	"github.com/partsize/partsize/app/internal/view"
)

// This file asks for what the files do not show: for the disk size below the headline, for one input below the picture, and for
// the rest under Assumptions.

// inputs are the what-ifs that complete the files.
var inputs = []view.Field{
	{Key: view.EachDisk, Label: "Size of each disk", Placeholder: "such as 2 TB"},
	{Key: "disk", Label: "Disk size per broker", Placeholder: "such as 2 TB"},
	{Key: view.DiskGrowth, Label: "Disk growth", Placeholder: "such as 50 GB/day"},
	{Key: "cluster.produce", Label: "Total write throughput", Placeholder: "such as 50 MB/s"},
	{Key: "record.value", Label: "Average record size", Placeholder: "such as 1 KiB"},
}

func (s *state) needs(key string) bool {
	switch key {
	case view.EachDisk:
		return s.NeedsCapacity && s.AssumedDisk == ""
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
	id := whatIfField + key + ui.Int(p.Store.Running.ID)
	if p.Store.Running.Settings.Get(key) != "" {
		p.SetOpen(id, true)
	}
	return p.IsOpen(id)
}

// inputFields draws those fields. The size of each disk is in the legend of the bars.
func (s *state) inputFields() (fields []any) {
	for _, f := range inputs {
		if s.hasField(f.Key) && (f.Key != view.EachDisk || len(s.Dirs) == 0) {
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

// request draws the input that would add most to the answer: a value, some output, or both. It leaves out what the first step,
// the legend or a row of the outputs asks for.
func (s *state) request() any {
	r, field, output := s.Request, s.askedField(), s.askedOutput()
	switch {
	case output != nil: // the question is about the output, so the field stays beside the bars that it completes
		return ui.El("div.asked#request", field, ui.El("section.card.request", ui.El("h2", r.Question), ui.Text("p.small", r.Help), output))
	case field == nil:
		return nil
	case r == nil || r.Command != "":
		return ui.El("div.asked#request", field)
	}
	return ui.El("div.asked#request", ui.El("section.card.request", ui.El("h2", r.Question), field))
}

// askForDisk draws the field for a missing disk size, without which the headline has no verdict. An assumed size is in the legend.
func (s *state) askForDisk() any {
	isMissing := s.needs(view.EachDisk) || s.asked().Key == view.EachDisk && s.AssumedDisk == ""
	return ui.When(isMissing && s.page.Store.Running.Settings.Get(view.EachDisk) == "", ui.Ask(inputs[0]))
}

// askedField draws the field of [state.asked], or returns nil. A value that has been typed has its own field, even an invalid one.
func (s *state) askedField() any {
	asked := s.asked()
	if asked.Key == "" || asked.Key == view.EachDisk || s.page.Store.Running.Settings.Get(asked.Key) != "" {
		return nil
	}
	return ui.Ask(asked)
}

// askedOutput draws how to get the output that the request is for, or returns nil.
func (s *state) askedOutput() any {
	switch r := s.Request; {
	case r == nil:
		return nil
	case r.Script:
		how := s.page.Script()
		if s.hasRunScript() {
			how = ui.El("p.small", ui.Anchor("docs/scan.html#scan-with-a-script", "How to run collect.sh"))
		}
		return []any{how, ui.El("div.row.if-folded", ui.FileChooser("request-file", ".file"), pasteButton())}
	case r.Command == "" || s.stepHasRequest():
		return nil
	default:
		return s.commandsToPaste(r.Question, r.Command)
	}
}

// hasRunScript reports whether the files have a complete output of collect.sh, so that the user knows its command.
func (s *state) hasRunScript() bool {
	return slices.ContainsFunc(s.Outputs, func(o view.Output) bool {
		return o.Kind == view.ScriptName && o.State == view.OutputRead && !o.Incomplete
	})
}

// stepHasRequest reports whether the first step has the command of the request, as it does for the log of the log cleaner.
func (s *state) stepHasRequest() bool {
	r, step := s.Request, s.remedy.Data
	return r != nil && r.Command != "" && step != nil && s.mayHaveRemedy() && strings.Contains(step.Command, r.Command)
}

// commandsToPaste draws some lines whose output the user is to paste.
func (s *state) commandsToPaste(name, lines string) any {
	return []any{s.page.Commands(name, strings.Split(lines, "\n")...), pasteButton()}
}

// replacedFiles says which files the last ones have replaced.
func (s *state) replacedFiles() (notices []view.Notice) {
	if names := s.page.Store.Running.Replaced; names != nil {
		notices = append(notices, view.Noticef(view.Info, "The new input replaces the earlier %s. Undo restores it.", view.Clip(strings.Join(names, ", "))))
	}
	return notices
}

// gaps returns what else is missing, with each command once. The request may have the script already.
func (s *state) gaps() (gaps []view.Gap) {
	commands := ""
	for _, g := range s.Gaps {
		if g.Command != "" && strings.Contains(commands, g.Command) {
			continue
		}
		commands += g.Command + "\n"
		g.Script = g.Script && (s.Request == nil || !s.Request.Script)
		g.Actions = slices.Clone(g.Actions)
		for i, a := range g.Actions {
			if a.Act == view.ActGo {
				g.Actions[i].Key = fieldOf(a.Key)
			}
		}
		gaps = append(gaps, g)
	}
	return gaps
}

// assumptions draws the fold with what the files leave open, and the ways to complete them.
func (s *state) assumptions() any {
	p, gaps := s.page, s.gaps()
	var fields []ui.Node
	for _, f := range inputs {
		if s.asked().Key != f.Key && f.Key != view.EachDisk && s.needs(f.Key) && !s.hasField(f.Key) {
			fields = append(fields, ui.Ask(f))
		}
	}
	if len(s.Assumptions)+len(s.Caveats)+len(gaps)+len(fields) == 0 {
		return nil
	}
	p.OpenWhen(assumptionsID, len(s.Dirs) == 0 && s.HasForecast && s.Request == nil && !s.NeedsRecordSize && p.Store.Running.Settings.Get("record.value") == "")
	return p.Fold(assumptionsID, "Assumptions", ui.If(len(gaps)+len(fields) > 0, "And what else you can add"), func() any {
		return []any{
			ui.El("ul.lines", ui.Each(s.Assumptions, func(a view.Assumption) ui.Node { return ui.El("li", a.Why) }),
				ui.Each(s.Caveats, func(n view.Notice) ui.Node { return ui.El("li", n.Text) })),
			p.Advice("other-gaps", &view.Brief{Gaps: gaps}, s.stale), fields}
	})
}
