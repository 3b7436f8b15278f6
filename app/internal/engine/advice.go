package engine

import (
	"fmt"

	"github.com/partsize/partsize/app/internal/view"
	"github.com/partsize/partsize/calc"
	"github.com/partsize/partsize/calc/fleet"
)

// relief is the effect of the first of a cluster's suggested moves.
type relief struct {
	moves         int
	before, after calc.Millis // when the first log directory is full at the earliest; calc.Never if none is
}

// reliefOf returns the fewest of the suggested moves that delay the first full log directory as much as all of them do.
func reliefOf(r *fleet.Result) relief {
	best := relief{before: calc.Never, after: calc.Never}
	times := map[int][]calc.Millis{} // of each directory that fills up: after none of its moves, after the first, and so on
	moves := map[int][]int{}
	for i := range r.Dirs {
		d := &r.Dirs[i]
		full := d.Crosses[len(fleet.Levels)-1]
		if full == calc.Never {
			continue
		}
		for k, m := range r.Moves {
			if m.Broker == d.Broker && m.From == d.Path && r.MovesAt <= full {
				moves[i] = append(moves[i], k)
			}
		}
		times[i] = fullAfterMoves(r, i, full, moves[i])
		best.before, best.after = min(best.before, full), min(best.after, times[i][len(times[i])-1])
	}
	for i := range times {
		for k := 0; times[i][k] < best.after; k++ {
			best.moves = max(best.moves, moves[i][k]+1)
		}
	}
	return best
}

// fullAfterMoves returns when a log directory is full: first without a move, and then after each of the given ones. The
// list ends early if the directory does not fill up any more. A suggested move never fills its target.
func fullAfterMoves(r *fleet.Result, dir int, full calc.Millis, moves []int) []calc.Millis {
	d, times := &r.Dirs[dir], []calc.Millis{full}
	moved := map[string]map[int32]bool{}
	remaining := func(span int) calc.Bytes {
		bytes := d.High[span]
		for _, h := range r.Held(dir, max(calc.Millis(span)*r.Span, r.MovesAt)) {
			if moved[h.Topic][h.Partition] {
				bytes -= h.Bytes
			}
		}
		return bytes
	}
	span := int(full / r.Span)
	for _, k := range moves {
		m := &r.Moves[k]
		if moved[m.Partition.Topic] == nil {
			moved[m.Partition.Topic] = map[int32]bool{}
		}
		moved[m.Partition.Topic][m.Partition.Number] = true
		for m.FromPeak >= d.Size && span < len(d.High) && (d.High[span] < d.Size || remaining(span) < d.Size) {
			span++
		}
		if m.FromPeak < d.Size || span == len(d.High) {
			return append(times, calc.Never)
		}
		times = append(times, max(full, calc.Millis(span)*r.Span))
	}
	return times
}

// movesFix returns the fix that leads to the suggested moves, or nothing if they do not help. id is that of their table.
func movesFix(r *fleet.Result, id string) []view.Action {
	gain := reliefOf(r)
	fix := view.Action{Label: view.Count(gain.moves, "Move %s replica", "Move %s replicas") + "…", Act: view.ActUnfold, Key: id}
	switch {
	case !r.Full() || gain.after != calc.Never && gain.after-gain.before < calc.Hour:
		return nil
	case gain.after == calc.Never:
		fix.Effect = fmt.Sprintf("no log directory fills up within %s", view.Span(r.Horizon))
	default:
		fix.Effect = fmt.Sprintf("gains %s; a log directory still fills up after %s", wholeUnits(gain.after-gain.before), wholeUnits(gain.after))
	}
	if gain.moves < len(r.Moves) {
		fix.Effect += "; " + fmt.Sprintf("they are the first of %s suggested moves", view.Number(len(r.Moves)))
	}
	return []view.Action{fix}
}

// wholeUnits formats a time in whole days or, below two days, in whole hours. It rounds down.
func wholeUnits(m calc.Millis) string {
	if m >= 2*calc.Day {
		return view.Count(m/calc.Day, "%s day", "%s days")
	}
	return view.Count(m/calc.Hour, "%s hour", "%s hours")
}
