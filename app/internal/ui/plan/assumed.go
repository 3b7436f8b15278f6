package plan

import (
	"fmt"
	"slices"

	"github.com/partsize/partsize/app/internal/store"
	"github.com/partsize/partsize/app/internal/view"
)

// assumedNotices names the topics for which the answer assumes a value that other topics have.
func (v *View) assumedNotices() (notices []view.Notice) {
	if len(v.plan.Topics) < 2 || v.outdated {
		return nil
	}
	for _, a := range v.answer.Assumptions {
		if a.Key != replicas && a.Key != "retention.ms" {
			continue
		}
		var rows []int
		for row, topic := range v.plan.Topics {
			values := store.ValuesOf(topic)
			isMeasured := a.Key == "retention.ms" && (values.Get(policy) == "compact" || values.Get(view.MeasuredRetention) != "")
			if values.Get(a.Key) == "" && !isMeasured {
				rows = append(rows, row)
			}
		}
		if rows == nil || len(rows) == len(v.plan.Topics) || slices.Contains(v.answer.Needed, v.columnOf(view.RowField(rows[0], a.Key))) {
			continue
		}
		topics := view.Clip(v.plan.Topics[rows[0]].Label())
		if len(rows) > 1 {
			topics = fmt.Sprintf("%s and %s", topics, view.Count(len(rows)-1, "%s more topic", "%s more topics"))
		}
		notices = append(notices, view.Noticef(view.Info, "%s of %s: %s is assumed.", labels[a.Key], topics, view.Clip(a.Value)).
			With(view.Action{Label: "Enter it", Act: view.ActGo, Key: view.RowField(rows[0], a.Key)}))
	}
	return notices
}
