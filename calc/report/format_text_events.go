package report

import (
	"fmt"
	"io"
	"strconv"

	"github.com/partsize/partsize/calc/internal/markup/layout"
	"github.com/partsize/partsize/calc/sim"
	"github.com/partsize/partsize/calc/units"
)

// Outline is a value of [Options.Events] that makes [Text] list the first events and those from the first deletion on.
const Outline = -1

// The number of events in each part of an outline.
const (
	outlineStart    = 3
	outlineDeletion = 5
)

// listEvents streams the first limit events, or an outline. There can be millions.
func listEvents(w io.Writer, t *sim.Timeline, limit int64) error {
	if limit == 0 || t.Counts().Events == 0 {
		return nil
	}
	if _, err := io.WriteString(w, "\n"); err != nil {
		return err
	}
	header := layout.Table{Rows: [][]string{{"Events", "Kind", "Base offset", "Reason"}}, Words: []int{1, 3}}
	return layout.Stream(w, header, []int{30, 8, 13, 0}, func(yield func([]string) bool) {
		for _, part := range eventParts(t, limit) {
			if !part.rows(t, yield) {
				return
			}
		}
	})
}

// eventPart is the first events between two times.
type eventPart struct {
	from, to units.Millis
	limit    int64
	more     string // the row that stands for the others
}

func eventParts(t *sim.Timeline, limit int64) []eventPart {
	counts := t.Counts()
	if first := counts.FirstDeletion; limit < 0 && first != units.Never && counts.Events > outlineStart+outlineDeletion {
		return []eventPart{
			{0, first - 1, outlineStart, "…"},
			{first, t.Until(), outlineDeletion, fmt.Sprintf("… %s events in total", Number(counts.Events))},
		}
	}
	if limit < 0 {
		limit = outlineStart + outlineDeletion
	}
	return []eventPart{{0, t.Until(), limit, fmt.Sprintf("… %s more", Number(counts.Events-limit))}}
}

// rows yields the rows of the part, and reports whether more are wanted.
func (p eventPart) rows(t *sim.Timeline, yield func([]string) bool) bool {
	var listed int64
	for e := range t.Events(p.from, p.to) {
		if listed++; listed > p.limit {
			return yield([]string{plainSpaces(p.more)})
		}
		base := ""
		if hasBase(e) {
			base = strconv.FormatInt(int64(e.Base), 10)
		}
		if !yield([]string{plainSpaces(Clock(e.At, 1)), e.Kind.String(), base, string(e.Reason)}) {
			return false
		}
	}
	return true
}
