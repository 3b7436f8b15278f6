package report

import (
	"github.com/partsize/partsize/calc/units"
)

// LaneFilm charts segment lifetimes, one row per segment: local in the upper half of the row, remote in the
// lower half.
type LaneFilm struct {
	Rows  []LaneRow
	Every int64 // one in Every segments is drawn
	Of    int64 // total number of segments
	// The states that occur, for the legend.
	Active, Alone, Both, Waiting, Remote, Dangling bool
}

// LaneRow is a segment.
type LaneRow struct {
	Base units.Offset
	Says string // text alternative
	Bars []LaneBar
}

// LaneState is the state of a segment in a [LaneFilm].
type LaneState uint8

// The states, local ones first.
const (
	LaneActive   LaneState = iota // being written
	LaneAlone                     // closed, local only
	LaneBoth                      // local and in remote storage
	LaneWaiting                   // deleted locally, the files wait for removal
	LaneRemote                    // in remote storage
	LaneDangling                  // in remote storage, and orphaned by a restart
)

// LaneBar is one state of a segment. X and Width are percentages.
type LaneBar struct {
	X, Width float64
	State    LaneState
}

// maxLaneRows is the maximum number of segments shown.
const maxLaneRows = 14

// laneFilm draws an evenly spaced selection of the segments.
func laneFilm(lives []laneLife, w Window, danger *Danger) *LaneFilm {
	spans := map[units.Offset][2]units.Millis{}
	for i := range danger.Windows {
		v := &danger.Windows[i]
		if from, to, ok := danger.span(v); ok {
			spans[v.Base] = [2]units.Millis{from, to}
		}
	}
	lives = append(danger.left(w), lives...)
	f := &LaneFilm{Of: int64(len(lives))}
	f.Every = max((f.Of+maxLaneRows-1)/maxLaneRows, 1)
	for i := 0; i < len(lives); i += int(f.Every) {
		f.row(&lives[i], w, spans)
	}
	return f
}

func (f *LaneFilm) row(l *laneLife, w Window, dangles map[units.Offset][2]units.Millis) {
	r := LaneRow{Base: l.base}
	bar := func(state LaneState, there *bool, from, to units.Millis) {
		from, to = max(from, w.From), min(to, w.To)
		if to < from || from > w.To || to < w.From {
			return
		}
		*there = true
		r.Bars = append(r.Bars, LaneBar{w.percent(from), w.percent(to) - w.percent(from), state})
	}
	local := min(l.deleted, l.gone)
	bar(LaneActive, &f.Active, l.begin, min(l.closed, local))
	if l.closed < min(l.copied, local) {
		bar(LaneAlone, &f.Alone, l.closed, min(l.copied, local))
	}
	if from := max(l.copied, l.closed); from < local {
		bar(LaneBoth, &f.Both, from, local)
	}
	if l.deleted < l.gone {
		bar(LaneWaiting, &f.Waiting, l.deleted, l.gone)
	}
	if l.copied != units.Never {
		if d, ok := dangles[l.base]; ok {
			bar(LaneRemote, &f.Remote, l.copied, d[0])
			bar(LaneDangling, &f.Dangling, max(d[0], l.copied), d[1])
		} else {
			bar(LaneRemote, &f.Remote, l.copied, l.expired)
		}
	}
	if len(r.Bars) > 0 {
		f.Rows = append(f.Rows, r)
	}
}
