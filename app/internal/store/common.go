package store

import (
	"slices"

	"github.com/partsize/partsize/app/internal/view"
	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/link"
)

type tab int

const (
	partitionTab tab = iota
	planTab
	runningTab
)

// common is all that a tab sees of the store. Every edit takes the same steps: it calls [common.remember], changes its tab's input,
// and calls [common.changed]. It sets Edited if the address must follow.
type common struct {
	panels

	Revision int  // counts the changes of the input
	Edited   bool // the address bar is to be written; a link that was only opened stays as it is

	Embedded     bool     // the page is in an iframe, and shows a single view
	Locked       []string // settings that an embedding page has fixed
	LinkProblems []string

	tab     tab // the one on screen
	history history

	// A tab cannot reach another one, so it asks the [Store] or the [Handover] for what depends on several.
	whole interface {
		snapshot() input
		Address() string
	}
	handover interface {
		closeLog()
		followingPlan(next link.State) link.State
		PlanIsOfExample() bool
	}
}

// remember starts an undo step, unless the change continues a gesture.
func (c *common) remember(gesture string) {
	h := &c.history
	if !h.continues(gesture) {
		h.past = append(h.past[max(0, len(h.past)-maxUndo+1):], c.whole.snapshot())
	}
	h.gesture, h.future = gesture, nil
}

// EndGesture makes the next change a new undo step, even if it is to the same field.
func (c *common) EndGesture() { c.history.gesture = "" }

// changed notes a change of the input, which also ends a [panels.Stop].
func (c *common) changed() {
	c.Revision++
	c.stopped = false
}

// show switches to a tab, and closes the log of a row.
func (c *common) show(t tab) {
	c.handover.closeLog()
	c.tab = t
	c.changed()
}

// ShowsPlan reports whether the view is the Plan tab.
func (c *common) ShowsPlan() bool { return c.tab == planTab }

// ShowsRunning reports whether the view is that of a running cluster.
func (c *common) ShowsRunning() bool { return c.tab == runningTab }

// IsLocked reports whether the user cannot change a setting.
func (c *common) IsLocked(key string) bool {
	return slices.Contains(c.Locked, RowKey(key)) || key == view.FactorKey && c.IsLocked(PerTopic)
}

// RowKey returns the topic setting that a broker key belongs to, or key itself.
func RowKey(key string) string {
	if row, _, ok := core.SettingOf(key); ok {
		return row.Key
	}
	return key
}
