package store

import (
	"slices"

	"github.com/partsize/partsize/app/internal/view"
	"github.com/partsize/partsize/calc/link"
)

// This file keeps one set of files for the running cluster and the plan that was started from it. Any other plan has its own.

// PlanRunning is [PlanTab.Open] for a plan that starts from the running cluster, and shares its files from then on.
func (h *Handover) PlanRunning(plan view.Document) {
	plan.Files = h.running.Files
	id := h.running.FilesID
	h.plan.openThen(plan, func() { h.running.planID, h.plan.filesID = h.plan.ID, id })
}

// planIsOfRunning reports whether the open plan is about the running cluster.
func (h *Handover) planIsOfRunning() bool { return h.running.planID == h.plan.ID }

// PlanIsOfExample reports whether the open plan is about the example cluster, which no file can join.
func (h *Handover) PlanIsOfExample() bool { return h.planIsOfRunning() && h.running.Example }

// ClusterFiles returns the files that show the real brokers of the open plan.
func (h *Handover) ClusterFiles() []view.File {
	if h.planIsOfRunning() {
		return h.running.Files
	}
	return h.plan.Document.Files
}

// AwaitsFiles reports whether the open plan does not have the latest files of its cluster yet.
func (h *Handover) AwaitsFiles() bool {
	return h.planIsOfRunning() && len(h.plan.Document.Files) > 0 && h.plan.filesID != h.running.FilesID && h.running.refused == nil
}

// followRunning gives the open plan the latest files of its cluster. That is no undo step, because adding them was one.
func (h *Handover) followRunning() {
	if !h.store.ShowsPlan() || !h.AwaitsFiles() || h.store.stopped || h.store.IsAsking(view.ScanPlanPanel) {
		return
	}
	id, files := h.running.FilesID, h.running.Files
	h.replan(files, id, func(plan view.Document, problems []string) {
		switch {
		case h.running.FilesID != id || !h.planIsOfRunning():
		case problems != nil:
			h.running.refused = problems
		case !SharesTopics(plan, *h.plan.Document): // it is another cluster
			h.running.planID = ""
		default:
			h.setPlanFiles(plan, id)
		}
	})
}

// FilesNotices says why the open plan does not have the latest files of its cluster.
func (h *Handover) FilesNotices() []view.Notice {
	if !h.planIsOfRunning() || h.running.refused == nil {
		return nil
	}
	return []view.Notice{view.Noticef(view.Error, "This plan still uses the earlier files, because it cannot use those under Running cluster. %s",
		h.running.refused[0])}
}

// AddToPlan adds files to the cluster of the open plan, in one undo step. If the plan cannot use them, it changes nothing, and passes
// the problems to done. A plan for a new cluster stays as it is, and the files become the running cluster.
// A resource in a manifest replaces an earlier one of the same kind, namespace and name.
func (h *Handover) AddToPlan(files []view.File, done func(problems []string)) {
	if len(h.plan.Document.Files) == 0 {
		if !h.planIsOfRunning() {
			h.running.Open(files)
			h.running.planID = h.plan.ID
		} else {
			h.running.Add(files)
		}
		done(nil)
		return
	}
	planID := h.plan.ID
	kept, replaced := withoutOldVersions(h.ClusterFiles(), files)
	if !view.AreDeclarations(files) || slices.ContainsFunc(files, view.IsInFolder) { // a folder may have patches
		h.usePlanFiles(withAll(kept, files), replaced, done)
		return
	}
	r := view.Request{Files: slices.Concat(kept, files), FilesID: h.store.NewFilesID(), Index: int64(len(kept))}
	h.store.Ask(view.SupersedePanel, r, func(rest *[]view.File) {
		if h.plan.ID == planID {
			h.usePlanFiles(withAll(*rest, files), replaced, done)
		}
	})
}

// usePlanFiles ends [Handover.AddToPlan], once it knows all files of the cluster, and the names of those that they replace.
func (h *Handover) usePlanFiles(all []view.File, replaced []string, done func(problems []string)) {
	id := h.store.nextFilesID(h.plan.filesID)
	if h.planIsOfRunning() {
		id = h.store.nextFilesID(h.running.FilesID)
	}
	h.replan(all, id, func(plan view.Document, problems []string) {
		if problems == nil {
			if h.store.remember(""); h.planIsOfRunning() {
				h.running.runningInput = h.running.withAdded(all, id, replaced)
			}
			h.setPlanFiles(plan, id)
		}
		done(problems)
	})
}

// BalancingRequest returns the request for the steps of a balanced plan; see [view.BalancingPanel].
func (h *Handover) BalancingRequest() view.Request {
	r := h.plan.Request()
	if len(r.Files) == 0 && h.planIsOfRunning() {
		r.Files, r.FilesID, r.Index = h.running.Files, h.running.FilesID, int64(len(h.running.Files))
	}
	return r
}

// replan passes the open plan with other files to a function, unless another plan is open by then.
func (h *Handover) replan(files []view.File, id int, then func(plan view.Document, problems []string)) {
	planID := h.plan.ID
	h.store.Ask(view.ScanPlanPanel, view.Request{Files: h.plan.Document.Files, FilesID: h.plan.filesID}, func(before *view.ScanPlan) {
		h.store.Ask(view.ScanPlanPanel, view.Request{Files: files, FilesID: id}, func(after *view.ScanPlan) {
			if h.plan.ID == planID {
				plan := withToday(*h.plan.Document, before.Document, after.Document)
				plan.Files = files
				then(plan, after.Errors)
			}
		})
	})
}

func (h *Handover) setPlanFiles(plan view.Document, id int) {
	hadEdits := h.plan.IsUnsaved()
	h.plan.filesID = id
	plan.Cluster = plan.Cluster.Without(view.SteadyKey) // it was about the earlier measurements
	h.plan.setDocument(plan.Dated(*h.plan.Document, PresentDay().Value))
	h.plan.renumberRows()
	if !hadEdits && h.planIsOfRunning() { // the cluster has the files, so leaving the plan loses nothing
		h.plan.saved = h.plan.Document
	}
}

// withToday returns a plan with what newer files show. before and after are the unchanged plans of the earlier and the newer
// files. Typed values stay, and so does the removal of a row; but see [withoutGuesses].
func withToday(plan, before, after view.Document) view.Document {
	known, shown := existingRows(before), existingRows(after)
	earlier, rows := plan, plan.Topics
	plan.Today, plan.Extracts, plan.Topics = after.Today, after.Extracts, nil
	plan.Cluster = withServiceOfFiles(plan.Cluster, before.Cluster, after.Cluster)
	for _, row := range rows {
		now, exists := shown[row.Name]
		isEdited := len(row.Settings) > 0
		if !exists && !isEdited && (row.Today != nil || row.Name == "") {
			continue
		}
		known[row.Name] = row
		if exists {
			row.Origins = row.Origins.With(link.Unknown, now.Origins.Get(link.Unknown))
		}
		row.Today, row.Origins = now.Today, row.Origins.With(link.Today, now.Origins.Get(link.Today))
		plan.Topics = append(plan.Topics, row)
	}
	for _, row := range after.Topics {
		if _, isKnown := known[row.Name]; !isKnown && row.Today != nil {
			plan.Topics = append(plan.Topics, row)
		}
	}
	return withoutGuesses(plan, earlier)
}

// withServiceOfFiles returns a plan's cluster with the service and its options that newer files show, where the user has chosen no others.
func withServiceOfFiles(cluster, before, after view.Pairs) view.Pairs {
	switch service := cluster.Get(link.Service); {
	case service == before.Get(link.Service):
		for _, key := range link.InstanceKeys {
			if cluster.Get(key) == before.Get(key) {
				cluster = cluster.With(key, after.Get(key))
			}
		}
	case service == "" && after.Get(link.Service) != before.Get(link.Service):
		return link.Override(after.Only(link.InstanceKeys...), cluster)
	}
	return cluster
}

// withoutGuesses removes the values that were typed under Today in an earlier plan, where the files now have their own. They would
// become a change.
func withoutGuesses(plan, earlier view.Document) view.Document {
	was, now := view.ChangeOf(&earlier), view.ChangeOf(&plan)
	if was == nil || now == nil {
		return plan
	}
	remove := func(rowBefore, row int) {
		typed, _ := now.Entered(row)
		*typed = slices.DeleteFunc(slices.Clone(*typed), func(p view.Pair) bool {
			return was.Completion(rowBefore, p.Key) == p.Key && now.Exists(row) && now.Completion(row, p.Key) == ""
		})
	}
	remove(view.ClusterRow, view.ClusterRow)
	for row, rowBefore := range view.MatchRows(earlier.Topics, plan.Topics) {
		if rowBefore >= 0 {
			remove(rowBefore, row)
		}
	}
	return plan
}

// existingRows returns the rows of the topics that a plan's files show, by name.
func existingRows(plan view.Document) map[string]view.Row {
	rows := map[string]view.Row{}
	for _, row := range plan.Topics {
		if row.Today != nil {
			rows[row.Name] = row
		}
	}
	return rows
}

// SharesTopics reports whether the files of two plans can be those of one cluster: they have a topic in common, or one has none.
func SharesTopics(a, b view.Document) bool {
	ofA, ofB := existingRows(a), existingRows(b)
	for name := range ofA {
		if _, shared := ofB[name]; shared {
			return true
		}
	}
	return len(ofA) == 0 || len(ofB) == 0
}
