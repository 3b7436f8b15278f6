package ui

import (
	"cmp"

	"github.com/partsize/partsize/app/internal/browser"
	"github.com/partsize/partsize/app/internal/view"
)

// This file relates the log of a plan's topic to that plan: its verdict, and the edits that it lacks.

const (
	actApplyLog   = "apply-log"
	actDiscardLog = "discard-log"
	leaveDialog   = "leave-log" // it is also the key of the dialog's buttons
)

var applyLog, discardLog = view.Action{Label: "Apply to the plan", Act: actApplyLog}, view.Action{Label: "Discard", Act: actDiscardLog}

// TroubleOfPlan returns the brief of the open log's plan if that is no all-clear, and otherwise nil.
func (p *Page) TroubleOfPlan() *view.Brief {
	switch plan := p.Store.Handover.PlanOfLog().Data; {
	case plan == nil:
		return nil
	case plan.Problems != nil || p.Store.Plan.LacksUnit():
		return &view.Brief{Status: "unknown", Level: view.Unknown, Headline: view.Plain("The plan has an invalid value, so it has no answer")}
	case plan.Status == "ok" && plan.Level != view.Warning:
		return nil
	default:
		return &view.Brief{Status: cmp.Or(plan.Status, "unknown"), Level: cmp.Or(plan.Level, view.Unknown), Headline: plan.Headline}
	}
}

// ScopeOfLog says that the log of a plan's topic lacks the disks. It is "" if the log has their size, and for any other log.
func (p *Page) ScopeOfLog() string {
	return If(p.Store.Handover.PlanOfLog().Data != nil && p.Store.Text("disk")+p.Store.Text("storage") == "", "This answer leaves out the disks. Only the plan checks them.")
}

// EditNotices says that the answer of the open log is not that of its plan.
func (p *Page) EditNotices() []view.Notice {
	valid, invalid := p.Store.Handover.EditsOfLog()
	n := view.Noticef(view.Warning, "This log differs from the plan: %s.", view.Code(view.EditsText(append(valid, invalid...))))
	switch {
	case valid != nil:
		return []view.Notice{n.With(applyLog, discardLog)}
	case invalid != nil:
		return []view.Notice{n.With(discardLog)}
	}
	return nil
}

// leaving is what the user was about to do when the page asked about the edits of a log.
type leaving struct {
	leave  func()
	toPlan bool // applying the edits leads there already
}

// LeaveLog calls a function that shows something else. If the open log has edits for its plan, the user first applies or discards them.
func (p *Page) LeaveLog(leave func()) {
	if edits, _ := p.Store.Handover.EditsOfLog(); len(edits) == 0 || p.AtStart {
		leave()
		return
	}
	p.leaving = leaving{leave: leave}
	p.ShowDialog(leaveDialog, leaveDialog+"-apply")
}

// Follow is [Page.Navigate] for a link that the user has selected, which may leave an edited log.
func (p *Page) Follow(fragment string) {
	p.LeaveLog(func() { p.Navigate(fragment) })
	p.leaving.toPlan = fragment == p.Store.Plan.Address()
}

// LeaveDialog draws the question of [Page.LeaveLog]. Closing it keeps the log open.
func (p *Page) LeaveDialog() any {
	return When(p.Store.Partition.Topic != nil, p.Dialog(leaveDialog, "Apply your edits to the plan?", func() any {
		valid, invalid := p.Store.Handover.EditsOfLog()
		apply, discard := applyLog, discardLog
		apply.Key, discard.Key = leaveDialog, leaveDialog
		return El("div.rows", El("p", view.Sprintf("This log differs from the plan: %s.", view.Code(view.EditsText(valid)))),
			When(invalid != nil, El("p", view.Sprintf("Invalid values are not applied: %s.", view.Code(view.EditsText(invalid))))),
			El("div.row", Button(".solid#"+leaveDialog+"-apply", apply), Button("#"+leaveDialog+"-discard", discard)))
	}))
}

func (p *Page) handleLogEdits(e Event) bool {
	if e.Act != actApplyLog && e.Act != actDiscardLog {
		return false
	}
	if valid, invalid := p.Store.Handover.EditsOfLog(); valid == nil && invalid == nil { // a second click came before the render
		return true
	}
	p.SetOpen(leaveDialog, false)
	browser.CloseDialog(leaveDialog)
	if e.Act == actApplyLog {
		p.Visit(p.Store.Handover.ApplyLog)
	} else {
		p.Store.Handover.DiscardLogEdits()
	}
	if e.Key == leaveDialog && !(p.leaving.toPlan && p.Store.ShowsPlan()) {
		p.leaving.leave()
	}
	return true
}
