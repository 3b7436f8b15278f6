package engine

import (
	"fmt"
	"slices"
	"strings"

	"github.com/partsize/partsize/app/internal/view"
	"github.com/partsize/partsize/calc/answer"
	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/kafkaconf"
	"github.com/partsize/partsize/calc/link"
)

// This file asks for the values of today that a change lacks, and finds those that are invalid.

// missingToday returns the empty fields of today's cluster without which no change to it has an answer.
func (j *job) missingToday() (fields []string) {
	today := j.Plan.Baseline
	if today == nil {
		return j.undeclaredBrokers()
	}
	hasTopics := view.TopicsOf(today) != nil || view.HasVolume(today.Cluster)
	hardware := []string{"brokers", "disk"}
	switch scope := view.InstanceOf(j.Plan.Cluster).Limits().Scope; {
	case j.Plan.View() == link.ClusterView || scope == view.BrokerStorage:
	case scope == view.InstanceStorage && (j.hasUsage() || !hasTopics):
		hardware = []string{"disk"}
	case scope == view.ReservedStorage || !j.hasUsage():
		return nil
	}
	needsHardware := !hasTopics || j.hasUsage() || j.Plan.View() == link.ClusterView
	for _, key := range hardware {
		isImplied := key == "disk" && (strings.Contains(today.Cluster.Get(view.LogDirs), ":") || today.Cluster.Get("storage") != "") ||
			key == "brokers" && view.ListsDisks(today.Cluster.Get(view.UsedKey))
		if needsHardware && today.Cluster.Get(key) == "" && !isImplied {
			fields = append(fields, view.TodayField(key))
		}
	}
	if !hasTopics && !j.hasUsage() {
		fields = append(fields, view.TodayField(view.UsedKey))
	}
	return fields
}

// undeclaredBrokers returns the fields for the brokers and their disks, if the plan's files declare only topics.
func (j *job) undeclaredBrokers() (fields []string) {
	values := j.valuesOf(view.ClusterRow)
	if !view.IsChange(j.Plan) || j.Plan.View() != link.ClusterView || values.Get("brokers") != "" {
		return nil
	}
	if fields = []string{view.TodayField("brokers")}; j.lacksDisk() {
		fields = append(fields, view.TodayField("disk"))
	}
	return fields
}

// askForToday returns the request for [job.missingToday].
func (j *job) askForToday(fields []string) view.PlanAnswer {
	v := view.PlanAnswer{Incomplete: true,
		Headline: view.Plain("Enter your cluster as it is today")}
	if j.Plan.Baseline == nil {
		_, files := j.observed(nil)
		v.Question, v.Needed, v.Source = view.Plain("The files show the topics, but not the brokers."), fields, j.source(files)
		v.IsOfStrimzi = files.Inventory().Strimzi.IsStrimzi()
		var unread []string // such as a module that may have the brokers
		for _, n := range files.Inventory().Warnings {
			if n.Effect == kafkaconf.Incomplete {
				unread = append(unread, n.String())
			}
		}
		v.Notices = warningNotices(unread)
		return v
	}
	v.Question = view.Plain("Brokers, disk size and usage are enough to start. Add the growth to get a date.")
	hasLoad := slices.ContainsFunc(j.Plan.Topics, func(r view.Row) bool { return view.HasVolume(r.Settings) })
	if hasLoad || len(j.Plan.Cluster.Without("brokers", "disk", view.UsedKey)) > 0 { // the user has passed them
		v.Needed = fields
	}
	if view.TopicsOf(j.Plan.Baseline) != nil {
		v.Question = view.Plain("The answer needs the number of brokers and the size of their disks.")
	}
	if view.InstanceOf(j.Plan.Cluster).Limits().Scope == view.InstanceStorage {
		v.Question = view.Plain("The size and the usage of the instance are enough to start. Add the growth to get a date.")
	}
	if j.hasUsage() && slices.Equal(fields, []string{view.TodayField("brokers")}) { // as after the output of df
		question, _ := j.request("brokers")
		v.Headline, v.Question, v.Needed = view.Plain(question), view.Plain("All their disks are assumed to be like the fullest one."), fields
	}
	return v
}

// unchanged returns a change with an empty column Try.
func (j *job) unchanged() view.Document {
	before, _ := j.Plan.BeforeChange()
	same := before
	if j.Plan.Baseline != nil {
		same.Baseline, same.Cluster = &before, before.Cluster.With(view.UsedKey, j.Plan.Cluster.Get(view.UsedKey))
	}
	return same
}

// problemsOfToday returns the problems that a typed cluster has without its change, at the fields of the column Today.
func (j *job) problemsOfToday() []view.Problem {
	if j.Plan.Baseline == nil {
		return nil
	}
	change := view.ChangeOf(j.Plan)
	defer func() { j.Plan = change.Plan }()
	j.Plan = new(j.unchanged())
	ctx, scenario := j.loadPlan(*j.Plan)
	_, invalid := j.ask(ctx, scenario, answer.Cluster{AnswerOnly: true})
	problems := j.problemsOf(invalid)
	if slices.ContainsFunc(problems, func(p view.Problem) bool { return p.Field == "disk" || p.Field == "brokers" }) {
		// The usage is a share of those, so it cannot be checked yet.
		problems = slices.DeleteFunc(problems, func(p view.Problem) bool { return p.Field == view.UsedKey })
	}
	for i, p := range problems {
		was, key := view.ParseField(p.Field)
		switch row := slices.Index(change.Rows, was); {
		case key == "" || key == view.NameKey || view.IsGoal(key):
		case was == view.ClusterRow:
			problems[i].Field = view.TodayField(key)
		case row >= 0:
			problems[i].Field = view.TodayField(view.RowField(row, key))
		default:
			problems[i] = view.Problem{Text: fmt.Sprintf("Restore %s to correct it. %s", view.Clip(j.Plan.Topics[was].Label()), p.Text)}
		}
	}
	return problems
}

// questionsAboutToday ask for a value of today, and say why.
var questionsAboutToday = map[string]struct{ question, reason string }{
	"retention.ms":       {"What is the retention time today?", "It decides how much data the change adds or deletes."},
	"replication.factor": {"What is the replication factor today?", "It decides whether the change adds or removes replicas."},
	"partitions":         {"How many partitions are there today?", "The change applies to each partition."},
}

// neededToday returns the empty fields of the column Today that the figures of a change depend on.
func (j *job) neededToday(b answer.Brief) (fields []string) {
	change := view.ChangeOf(j.Plan)
	for _, g := range b.Gaps {
		if !g.OfToday {
			continue
		}
		row, key := view.ParseField(j.fieldOfToday(g))
		_, isAsked := questionsAboutToday[key]
		if isAsked && change.Exists(row) && change.Entry(row, key).Today == "" && (change.IsTyped() || change.Completion(row, key) != "") {
			fields = append(fields, view.TodayField(view.FieldName(row, key)))
		}
	}
	return fields
}

// unshownRetentions returns the fields for today's retention times if the files lack them, and there is no other problem.
func (j *job) unshownRetentions(problems []view.Problem) (fields []string) {
	for _, p := range problems {
		row, key := view.ParseField(p.Field)
		if key != view.MeasuredRetention || row == view.ClusterRow || !j.Plan.Topics[row].LacksRetention() || j.valuesOf(row).Get(key) != "" {
			return nil
		}
		fields = append(fields, view.TodayField(view.RowField(row, "retention.ms")))
	}
	return fields
}

// fieldOfToday returns the field for a value of today that a gap names. A default of the brokers is entered for all topics.
func (j *job) fieldOfToday(g answer.Gap) string {
	topic, key := splitKey(g.Setting)
	if setting, _, isKnown := core.SettingOf(key); isKnown {
		key = setting.Key
	}
	if row, hasRow := rowsByName(j.Plan)[topic]; hasRow && !j.isRemainder(topic) {
		return view.RowField(row, key)
	}
	if len(view.TopicsOf(j.Plan)) == 1 && !j.isRemainder(topic) {
		return view.RowField(0, key)
	}
	return key
}

// askForValues returns the request for [job.neededToday], with the picture of today in place of one that rests on a guess.
func (j *job) askForValues(fields []string) view.PlanAnswer {
	defer func(plan *view.Document) { j.Plan = plan }(j.Plan)
	j.Plan = new(j.unchanged())
	v := view.PlanAnswer{Topics: map[string]view.TopicResult{}}
	if p, _ := j.askPlan(); p != nil && p.plan != nil {
		j.addDisks(&v, p)
	}
	_, key := view.ParseField(fields[0])
	brief := view.Brief{Headline: view.Plain(questionsAboutToday[key].question), Question: view.Plain(questionsAboutToday[key].reason)}
	return view.PlanAnswer{Brief: brief, Incomplete: true, Needed: fields, Course: v.Course, UsageToday: v.UsageToday}
}
