package app

import (
	"github.com/maxence-charriere/go-app/v10/pkg/app"

	"github.com/partsize/partsize/calc/report"
)

// tell reads aloud what a button beside the drawings leads to, as a changed answer is, once the reader rests: the moment of a
// cursor, what happens then and what is on disk; without one what the drawing of the part of the time shows. Who moves the
// slider hears its value instead.
func (r *Root) tell(c *Cursor) {
	if !r.client {
		return
	}
	r.later(&r.told, announceAfter, func() {
		s := r.state
		var rows []report.Row
		if c != nil && !s.isTiered() {
			rows = s.table().Rows // a frame without the table has not asked for it yet
		}
		if !s.playing && s.inquiries.waitsFor(ofGauge, ofEvent, ofChart, ofTable, ofLanes) {
			r.tell(c)
			return
		}
		if c == nil {
			if drawing := app.Window().Get("document").Call("querySelector", ".drawings > :not(.overview) [role=img]"); drawing.Truthy() {
				r.announced = drawing.Call("getAttribute", "aria-label").String()
			}
			return
		}
		says := c.View.Clock + ": "
		for _, row := range rows {
			if row.At == s.at && row.What != "" {
				says += row.What + ". "
			}
		}
		r.announced = says + c.View.Readout.String()
	})
}
