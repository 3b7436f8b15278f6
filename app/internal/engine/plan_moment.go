package engine

import (
	"fmt"
	"strconv"

	"github.com/partsize/partsize/app/internal/view"
	"github.com/partsize/partsize/calc"
	"github.com/partsize/partsize/calc/fleet"
	"github.com/partsize/partsize/calc/link"
	"github.com/partsize/partsize/calc/scene"
)

// moment lists the disks, or the replicas of one, at the time that the link selects.
func (j *job) moment(r *fleet.Result) *view.PlanMoment {
	look := scene.Look{Where: j.Options.Get(link.ClusterWhere), Policy: r.Policy.String(), At: scene.AtPeak}
	if at, err := strconv.ParseInt(j.Options.Get(link.ClusterAt), 10, 64); err == nil {
		look.At = calc.Millis(at)
	}
	look.From, _ = strconv.Atoi(j.Options.Get(link.ClusterFrom)) // otherwise the list starts at its top
	var desk scene.Desk
	desk.Show(r, nil)
	s := desk.Look(look)

	m := &view.PlanMoment{At: s.At, Step: s.Span, Horizon: s.Horizon, Title: s.Title, Readout: fmt.Sprintf("%s: %s", s.Clock, s.Readout)}
	if isOneDisk := len(s.Crumbs) == 3; isOneDisk {
		m.Table = sceneTable(s.Tables[0])
	} else {
		m.Table = sceneTable(s.Twin)
		m.Table.Note = "Replica counts include the internal topics."
		for i, row := range s.Rows {
			name := &m.Table.Rows[i][0]
			*name = view.Cell{Actions: []view.Action{lookAt(name.Text, row.Where)}}
		}
	}
	for _, crumb := range s.Crumbs {
		if crumb.Where != look.Where || s.From > 0 {
			m.Actions = append(m.Actions, lookAt(crumb.Label, crumb.Where))
		}
	}
	if next := s.From + len(m.Table.Rows); next < s.All {
		m.Actions = append(m.Actions, setAction("Next rows", link.ClusterFrom, strconv.Itoa(next)))
	}
	return m
}

func lookAt(label, where string) view.Action {
	return applyAction(label, view.Pair{Key: link.ClusterWhere, Value: where}, view.Pair{Key: link.ClusterFrom})
}

func sceneTable(t scene.Table) view.Table {
	v := view.Table{Caption: t.Caption}
	for _, c := range t.Columns {
		v.Columns = append(v.Columns, view.Column{Label: c.Label, Numeric: c.Number})
	}
	for _, row := range t.Rows {
		cells := make([]view.Cell, len(row))
		for i, c := range row {
			cells[i].Text = c.Text
		}
		v.Rows = append(v.Rows, cells)
	}
	return v
}
