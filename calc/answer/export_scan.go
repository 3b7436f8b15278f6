package answer

import (
	"fmt"
	"strings"

	"github.com/partsize/partsize/calc/internal/markup/advice"
	"github.com/partsize/partsize/calc/internal/question/scan"
	"github.com/partsize/partsize/calc/internal/wording/brief"
	"github.com/partsize/partsize/calc/units"
)

// ExportWhatIfs returns the commands that carry out the what-ifs of a [Scan]. Moves need waiting and checking, so they are steps, and no part
// of the script. It is incomplete if a what-if has no command. measured is the same scan without them.
func ExportWhatIfs(a, measured *Answer) (e Exported, moves ScanMove) {
	var deletes bool
	for _, c := range scan.Changes(a.ofScan().scanned, true) {
		title := brief.AsTyped(c.Settings...)
		switch {
		case c.Move.Steps != nil:
			moves = c.Move
			e.warn(c.Move.Note)
		case c.Commands == nil:
			e.fail(strings.TrimSpace(fmt.Sprintf("%s has no command. %s", title, c.Note)))
		default:
			e.Text += strings.Join(c.Commands, "\n") + "\n"
			e.warn(c.Loss, c.Note)
			deletes = deletes || c.Loss != ""
			undo := fmt.Sprintf("This undoes %s, and deletes any records that only the new value keeps.", title)
			if c.Loss != "" {
				undo = fmt.Sprintf("This undoes %s. Deleted records do not return.", title)
			}
			if c.Undo != nil {
				e.Undo = append(e.Undo, Undo{Title: undo, Commands: c.Undo})
			}
		}
	}
	e.fillsDisk = firstFull(a.ofScan().scanned) < firstFull(measured.ofScan().scanned)
	e.headFullDisk()
	if deletes {
		e.Text = advice.DeletesComment + e.Text
	}
	return e, moves
}

// firstFull returns the earliest time at which a log directory may be full, or Never.
func firstFull(r *scan.Result) units.Millis {
	first := units.Never
	for i := range r.LogDirs {
		if at := r.LogDirs[i].FullIn.Earliest; at != nil {
			first = min(first, *at)
		}
	}
	return first
}
