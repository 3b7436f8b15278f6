package store

import (
	"cmp"
	"slices"

	"github.com/partsize/partsize/app/internal/view"
	"github.com/partsize/partsize/calc/link"
	"github.com/partsize/partsize/calc/units"
)

// notices says what is wrong with the input; see [Store.NoticesBeside].
func (t *PartitionTab) notices(hasForm bool) (notices []view.Notice) {
	const maxUnknown, maxProblems = 10, 4
	unknown := 0
	for key, value := range t.Settings.Unknown() {
		if unknown++; unknown > maxUnknown {
			notices = append(notices, view.Noticef(view.Warning, "The link has more unknown settings."))
			break
		}
		n := view.Noticef(view.Warning, "Unknown setting %s. It is ignored, but stays in the link.", view.Code(view.Clip(key)+"="+view.Clip(value)))
		if nearest := nearestName(key); nearest != "" {
			n = n.With(view.Action{Label: "Use " + nearest, Act: view.ActRename, Key: key, Value: nearest})
		}
		notices = append(notices, n.With(view.Action{Label: "Remove " + view.Clip(key), Act: view.ActReset, Key: key}))
	}

	notices = append(notices, t.scopeNotices()...)
	if hasForm && len(t.problems) > 0 && !slices.ContainsFunc(t.problems, func(p *units.FieldError) bool { return !IsSetting(p.Key) }) {
		text := view.Count(len(t.problems), "%s field needs attention.", "%s fields need attention.")
		n := view.Noticef(view.Info, "%s The grey result is for other values.", text)
		return append(notices, n.With(view.Action{Label: "Go to the field", Act: view.ActGo, Key: RowKey(t.problems[0].Key)}))
	}
	if t.Outdated && len(t.Valid) == 0 {
		notices = append(notices, view.Noticef(view.Error, "This scenario cannot be simulated. The result shown is for Kafka's defaults."))
	} else if t.Outdated {
		notices = append(notices, view.Noticef(view.Error, "This scenario cannot be simulated. The result shown is for the last valid input."))
	}
	for i, p := range t.problems {
		if i == maxProblems-1 && len(t.problems) > maxProblems {
			return append(notices, view.Noticef(view.Error, "%d more settings are invalid.", len(t.problems)-i))
		}
		notices = append(notices, t.problemNotice(p))
	}
	return notices
}

// Problems returns what is wrong with both columns of the Partition tab, while that is shown.
func (t *PartitionTab) Problems() (problems []view.Problem) {
	if !t.isShown() {
		return nil
	}
	for _, p := range slices.Concat(t.problems, t.tryProblems) {
		problems = append(problems, view.Problem{Field: p.Key, Text: p.Error()})
	}
	return problems
}

func (t *PartitionTab) problemNotice(p *units.FieldError) view.Notice {
	key := RowKey(p.Key)
	n := view.Noticef(view.Error, "%s %s", view.Code(p.Key), view.Suggesting(view.ProblemText(p, p.Key), p.Nearest))
	used := t.Valid.Get(p.Key)
	if key != "brokers" && key != "disk" { // these have no default
		used = cmp.Or(used, t.scenario.Input().Get(key))
	}
	if !t.Outdated && used != "" {
		n.Text = append(n.Text, view.Sprintf(" The result uses %s instead.", view.Code(view.Clip(used)))...)
	} else if !t.Outdated {
		n.Text = append(n.Text, view.Sprintf(" The result ignores this setting.")...)
	}
	return n.With(view.Action{Label: "Go to the field", Act: view.ActGo, Key: key})
}

// scopeNotices says where the current view and the scenario differ, and offers to end that.
func (t *PartitionTab) scopeNotices() []view.Notice {
	switch {
	case t.store.Embedded:
		return nil
	case t.Options.Get(link.ClusterReplica) != "":
		return []view.Notice{view.Noticef(view.Info, "This is a copy of replica %s. Changes here do not affect the cluster.", view.Code(view.Clip(t.Options.Get(link.ClusterReplica))))}
	case t.Topic != nil:
		return t.instanceNotices()
	}
	return t.listNotices()
}

// instanceNotices says that the instance of a plan's topic holds the other topics too. The check of the metadata names what tiered topics share.
func (t *PartitionTab) instanceNotices() []view.Notice {
	others := len(link.MoreList.Parse(t.text(link.MoreTopics)))
	if others == 0 || !isOfInstance(view.InstanceOf(t.Options).Limits().Scope) {
		return nil
	}
	return []view.Notice{view.Noticef(view.Info, "%s", view.Count(others, "The instance also holds %s other topic of the plan.", "The instance also holds %s other topics of the plan."))}
}

// listNotices reports the topics of a link that the view does not list.
func (t *PartitionTab) listNotices() (notices []view.Notice) {
	add := func(list *link.TopicList, one, many string) {
		if n := len(list.Parse(t.text(list.Key))); n > 0 {
			notices = append(notices, view.Noticef(view.Info, "%s", view.Count(n, one, many)).
				With(view.Action{Label: "Open all topics as a plan", Act: view.ActShareTopics, Key: list.Key}))
		}
	}
	add(link.MoreList, "This scenario has %s more topic on the same disks.", "This scenario has %s more topics on the same disks.")
	add(link.ServiceList, "This link has %s topic that only the check of a service uses.", "This link has %s topics that only the check of a service uses.")
	add(link.TieredList, "This link has %s topic that only the metadata check uses.", "This link has %s topics that only the metadata check uses.")
	return notices
}
