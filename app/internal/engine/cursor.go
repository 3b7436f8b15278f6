package engine

import (
	"fmt"
	"slices"
	"strconv"
	"strings"

	"github.com/partsize/partsize/app/internal/view"
	"github.com/partsize/partsize/calc/link"
	"github.com/partsize/partsize/calc/report"
	"github.com/partsize/partsize/calc/units"
)

// The panels in this file describe the partition at the cursor.
func init() {
	handle(view.FilesPanel, (*job).files)
	handle(view.RecordPanel, (*job).record)

}

// swatches holds the chart class of each state of a segment.
var swatches = map[report.State]string{report.Active: "active", report.Closed: "closed", report.Deleted: "waiting"}

func (j *job) files() view.Moment {
	r := j.run()
	m := report.MomentOf(r.look, j.window(r), j.seek(r), j.Index == 1)
	v := view.Moment{Clock: m.Clock, Total: m.Total, FileCount: m.All}
	for _, f := range m.Files {
		entry := view.DirEntry{Bytes: f.Bytes, Zeros: f.Zeros, Name: f.Name, Swatch: swatches[f.State], Note: f.Note, Deleted: f.State == report.Deleted}
		switch {
		case f.Gap > 0 && entry.Deleted:
			entry = view.DirEntry{Omitted: true, Name: view.Count(f.Gap, "%s more deleted segment.", "%s more deleted segments.")}
		case f.Gap > 0:
			entry = view.DirEntry{Omitted: true, Name: view.Count(f.Gap, "%s more closed segment.", "%s more closed segments.")}
		}
		v.Files = append(v.Files, entry)
	}
	if j.Index == 1 {
		v.Files, v.Listing = nil, listing(v.Files)
	}
	v.Tools = view.Table{Caption: "What the tools report", Columns: view.Columns(1, 2, "Tool", "Size", "What it counts")}
	for _, tool := range m.Tools {
		v.Tools.Rows = append(v.Tools.Rows, []view.Cell{{Words: view.Sprintf("%s", view.Code(tool.Name))}, {Text: tool.Size, Note: tool.Exact}, {Text: tool.Note}})
	}
	return v
}

// listing formats files as ls does, in chunks of 100 lines. web/style.css lays out only the visible chunks.
func listing(files []view.DirEntry) (chunks []string) {
	width := 0
	for i := range files {
		files[i].Bytes = strings.ReplaceAll(files[i].Bytes, "\u202f", "")
		width = max(width, len(files[i].Bytes))
	}
	for chunk := range slices.Chunk(files, 100) {
		var b strings.Builder
		for _, f := range chunk {
			b.WriteString(strings.TrimRight(fmt.Sprintf("%*s %s%s  %s", width, f.Bytes, f.Zeros, f.Name, f.Note), " ") + "\n")
		}
		chunks = append(chunks, b.String())
	}
	return chunks
}

func (j *job) record() (v view.Record) {
	r := j.run()
	at, record := j.seek(r), units.Offset(-1)
	if text := j.Options.Get(link.Record); text != "" {
		record, v.Problem = report.Asked(&r.Answer, r.look, at, text)
	}
	stay, ok := report.StayOf(&r.Answer, r.look, at, units.Offset(j.Index), record, j.alive)
	if !ok {
		return v
	}
	v.Base, v.Selected, v.Answer = int64(stay.Base), j.Index >= 0 || stay.Record >= 0, stay.Answer
	for _, c := range stay.Choices {
		v.Segments = append(v.Segments, view.Choice{Value: strconv.FormatInt(int64(c.Base), 10), Label: c.Label})
	}
	for _, step := range stay.Steps {
		v.Steps = append(v.Steps, view.Event{Text: step.Words, Key: step.Key, Current: step.Now})
	}
	return v
}
