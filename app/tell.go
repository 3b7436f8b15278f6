package app

import "github.com/maxence-charriere/go-app/v10/pkg/app"

// tell reads aloud what a button beside the drawings leads to, as a changed answer is, once the reader rests: the moment of a
// cursor, what happens then and what is on disk; without one what the drawing of the part of the time shows. Who moves the
// slider hears its value instead.
func (r *Root) tell(c *Cursor) {
	if !r.client {
		return
	}
	r.later(&r.told, announceAfter, func() {
		if in := &r.state.inquiries; len(in.waiting) > 0 && in.next().want.kind <= ofTable {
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
		if !r.state.isTiered() {
			for _, row := range r.state.table().Rows {
				if row.At == r.state.at && row.What != "" {
					says += row.What + ". "
				}
			}
		}
		r.announced = says + c.View.Readout.String()
	})
}
