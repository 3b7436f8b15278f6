package store

import (
	"encoding/json"

	"github.com/partsize/partsize/app/internal/view"
)

// Pin is an answer that stays on screen for a comparison. It is never calculated again.
type Pin struct {
	Plan     *view.Document    `json:"-"`
	Headline string            `json:"headline"`
	Figures  map[string]string `json:"figures"` // by [view.Case.ID]
}

// storedPin is a pin in the storage of a browser tab.
type storedPin struct {
	Pin
	File string `json:"file"`
}

// PinAnswer pins the answer to the open plan. The pin outlasts a reload, unless the plan is that of a running cluster.
func (t *PlanTab) PinAnswer(answer *view.PlanAnswer) {
	t.Unpin()
	t.Pin = &Pin{t.Document, answer.Headline.String(), map[string]string{}}
	for _, c := range answer.Cases {
		if c.Drawing != "" {
			t.Pin.Figures[c.ID] = c.Figure
		}
	}
	if t.session != nil && view.IsKeepable(t.Document) {
		record, _ := json.Marshal(storedPin{*t.Pin, t.writtenPlan().File}) // plain data
		t.session.Set(sessionPin, string(record))
	}
}

// Unpin removes the pin.
func (t *PlanTab) Unpin() {
	if t.Pin = nil; t.session != nil {
		t.session.Remove(sessionPin)
	}
}

// readPin returns a stored pin, or nil if it is missing or damaged.
func readPin(record string) *Pin {
	var stored storedPin
	if json.Unmarshal([]byte(record), &stored) != nil {
		return nil
	}
	plan, err := view.DecodeDocument("", []byte(stored.File))
	if err != nil {
		return nil
	}
	stored.Plan = &plan
	return &stored.Pin
}
