package brief

import (
	"github.com/partsize/partsize/calc/internal/model/usage"
	"github.com/partsize/partsize/calc/units"
)

// nearThreshold is a disk that stays just below the threshold of its service.
type nearThreshold struct {
	ceiling usage.Ceiling
	room    units.Bytes // between the peak and the threshold
}

// Phrase returns the room, and what the service does at its threshold.
func (n nearThreshold) Phrase(w Words) Phrase {
	level := w.Say("%d %% usage", n.ceiling.Percent)
	if n.ceiling.Percent == 0 {
		level = w.Say("%s of free space", n.ceiling.Free)
	}
	acts := FillsUp{Ceiling: n.ceiling}
	return Several{w.Say("the peak is only %s below the threshold of %s", n.room, level), w.Say("at that threshold, %s", acts)}.Phrase(w)
}

// AddNearThreshold names the threshold of a service if no disk reaches it, and one comes within 5 % of its size. The date of a
// growth names it already.
func (d *Draft) AddNearThreshold(c usage.Ceiling) {
	if !c.IsThreshold() || d.ReachesCeiling || d.UsesGrowth || d.Reaches(c) {
		return
	}
	var nearest *nearThreshold
	for _, bar := range d.Bars {
		room := c.Of(bar.Size) - max(bar.Peak, bar.Used)
		if !bar.Aside && 0 < room && room <= bar.Size/20 && (nearest == nil || room < nearest.room) {
			nearest = &nearThreshold{c, room}
		}
	}
	if nearest != nil {
		d.Add(Entry{Rank: Risk, Says: *nearest})
	}
}
