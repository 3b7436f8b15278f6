package partition

import (
	"cmp"
	"fmt"
	"slices"

	"github.com/partsize/partsize/app/internal/ui"
	"github.com/partsize/partsize/app/internal/view"
	"github.com/partsize/partsize/calc/link"
)

const (
	segmentSelect = "which"
	actAskRecord  = "ask-record"
	oldestSegment = int64(-1)
)

func (v *View) explain(p *ui.Page, base int64) {
	v.segment = &base
	p.Store.Set(link.Record, "")
}

// explanation draws why a segment or a record is still on disk, once the user or the link has asked.
func (v *View) explanation(p *ui.Page, request view.Request) ui.Node {
	const title = "When is a record or a segment deleted?"
	if v.segment == nil && p.Store.Text(link.Record) == "" {
		return ui.El("p", ui.Button(".bare#ask-record", view.Action{Label: title, Act: actAskRecord}))
	}
	v.segment = cmp.Or(v.segment, new(oldestSegment))
	request.Index = *v.segment
	record := p.Store.Use(view.RecordPanel, request).Data
	field := view.Field{Key: link.Record, Label: "Record", Text: p.Store.Text(link.Record), Reading: "An offset (4199168), a time (3h 6min) or an age (2h ago)"}
	r := cmp.Or(record, &view.Record{})
	field.Problem = p.NoteProblem(field.Key, r.Problem)
	question := ui.El("div.pick", ui.Cell(field))
	var answer, steps any = ui.Working(), nil
	if len(r.Segments) > 0 {
		answer, steps = ui.Memo(r, drawRecord), ui.El("div.legend", ui.Events(r.Steps))
	} else if record != nil {
		answer = ui.El("p.small", "There is no segment at the cursor.")
	}
	return ui.El("div.pair#why", ui.El("div.sub", ui.El("h3", title), question, answer), steps)
}

func drawRecord(r *view.Record) ui.Node {
	return ui.El("div.legend",
		ui.Cell(view.Field{Key: segmentSelect, Label: "Segment at the cursor", Choices: r.Segments, Text: ui.Int(r.Base)}),
		ui.El("p#stay-says", r.Answer))
}

// moment draws the files at the cursor, and what tools report about them.
func (v *View) moment(p *ui.Page, r view.Request) ui.Node {
	if v.allFiles {
		r.Index = 1
	}
	m := p.Store.Use(view.FilesPanel, r).Data
	if m == nil {
		return ui.Working()
	}
	return ui.Memo(m, drawMoment)
}

func drawMoment(m *view.Moment) ui.Node {
	const command = "$ ls -l"                 //text:no
	total := fmt.Sprintf("total %s", m.Total) //text:no
	files := ui.El("table.files", ui.El("caption.cap.mono", ui.El("span", command), ui.El("span", total)),
		ui.El("thead.vh", ui.El("tr", ui.Each([]string{"Bytes", "File", "State"}, func(label string) ui.Node { return ui.El("th", ui.Attrs{"scope", "col"}, label) }))),
		ui.El("tbody", ui.Each(m.Files, drawFile)))
	toggle := view.Action{Label: fmt.Sprintf("Show all %s files", view.Number(m.FileCount)), Act: actAllFiles}
	if m.Listing != nil {
		toggle.Label = "Show fewer files"
		files = ui.El("pre.files", ui.Attrs{"tabindex", "0", "role", "region", "aria-label", command}, command+"\n"+total+"\n",
			ui.Each(m.Listing, func(chunk string) ui.Node { return ui.El("span", chunk) }))
	}
	return ui.El("div.sub#files", ui.El("h3", fmt.Sprintf("Files at %s", m.Clock)), files,
		ui.When(m.Listing != nil || slices.ContainsFunc(m.Files, func(f view.DirEntry) bool { return f.Omitted }), ui.El("p", ui.Button(".bare#files-all", toggle))),
		ui.El("div.tools", ui.Table(&m.Tools)))
}

func drawFile(f view.DirEntry) ui.Node {
	if f.Omitted {
		return ui.El("tr", ui.El("td.n", "…"), ui.El("th.more", ui.Attrs{"scope", "row", "colspan", "2"}, f.Name))
	}
	return ui.El("tr", ui.Attrs{"class", ui.If(f.Deleted, "gone")}, ui.El("td.n", f.Bytes),
		ui.El("th", ui.Attrs{"scope", "row"}, ui.Text("span.z", f.Zeros), f.Name),
		ui.El("td.st.wide", ui.When(f.Note != "", ui.Swatch(f.Swatch)), f.Note))
}
