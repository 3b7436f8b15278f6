package engine

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"github.com/partsize/partsize/app/internal/view"
	"github.com/partsize/partsize/calc/answer"
	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/link"
	"github.com/partsize/partsize/calc/provider"
	"github.com/partsize/partsize/calc/units"
)

// addServiceAnswers answers the questions of a link about its service: whether it admits a change, and why it keeps a record.
func (j *job) addServiceAnswers(v *view.PlanDetail, i *answer.Instance) {
	if i.Request.Service.Cleans {
		why, at := j.whyExpired(i)
		v.Answers, v.WhyAt = []view.Notice{why}, at
	}
	account, ok := provider.NewAccount(i.Request)
	if !ok || !account.Admits() || account.Endless {
		return
	}
	for _, question := range j.Plan.Cluster.Only(link.AskCreate, link.AskAdd, link.AskSet) {
		decision, err := admit(&account, cmp.Or(j.Plan.Cluster.Get(link.AskTopic), i.Request.Topics[0].Name), question)
		n := view.Notice{Level: view.OK, Title: "Allowed", Text: markKeys(decision.Sentence)}
		switch {
		case err != nil:
			n = invalidBecause(err)
		case !account.Known:
			n.Level, n.Title = view.Unknown, provider.Unknown.Label()
		case !decision.Allowed:
			n.Level, n.Title = view.Error, provider.Refused.Label()
		}
		n.Details = []view.Words{view.Sprintf("The link asks: %s", view.Code(question.Key+"="+view.Clip(question.Value)))}
		v.Answers = append(v.Answers, n.With(setAction("Dismiss", question.Key, "")))
	}
}

func admit(account *provider.Account, topic string, question view.Pair) (none provider.Admission, err error) {
	switch question.Key {
	case link.AskAdd:
		n, err := strconv.ParseInt(strings.TrimSpace(question.Value), 10, 64)
		if err != nil {
			return none, fmt.Errorf("“%s” is not a whole number", view.Clip(question.Value))
		}
		return account.AddPartitions(topic, n)
	case link.AskSet:
		key, value, _ := strings.Cut(question.Value, "=")
		return account.Configure(topic, strings.TrimSpace(key), strings.TrimSpace(value))
	}
	topics, problems := provider.ParseTopics(question.Value)
	if len(problems) > 0 {
		return none, problems[0]
	}
	if len(topics) == 0 || slices.ContainsFunc(account.Topics, func(t provider.Reserved) bool { return t.Topic == topics[0].Name }) {
		return none, fmt.Errorf("“%s” names no new topic", view.Clip(question.Value))
	}
	return account.Create(topics[0]), nil
}

func invalid(format string, args ...any) view.Notice {
	return view.Notice{Level: view.Error, Title: "No answer", Text: view.Sprintf(format, args...)}
}

func invalidBecause(err error) view.Notice {
	if problems := core.Problems(err); len(problems) > 0 {
		return invalid("%s", view.ProblemText(problems[0], problems[0].Key))
	}
	return invalid("%s", view.Sentence(err.Error()))
}

// whyExpired explains why a record is still on the instance's disk. It also returns the time that
// it looks at if none is given: an hour after the record expires.
func (j *job) whyExpired(i *answer.Instance) (_ view.Notice, defaultAt string) {
	const notTime = "“%s” is not a time. Enter a value such as 3d 4h."
	topic, text := cmp.Or(j.Plan.Cluster.Get(link.WhyTopic), i.Request.Topics[0].Name), cmp.Or(j.Plan.Cluster.Get(link.WhyRecord), "0")
	written, err := units.ParseMillis(text)
	if err != nil {
		return invalid(notTime, view.Clip(text)), "?"
	}
	at := written + units.Hour
	if n := slices.IndexFunc(i.Request.Topics, func(t provider.Topic) bool { return t.Name == topic }); n >= 0 {
		if scenario, err := core.NewScenario(i.Request.Input(n)); err == nil {
			at += min(max(scenario.Log().RetentionMs, 0), scenario.Horizon())
		}
	}
	defaultAt = at.Text()
	if text := j.Plan.Cluster.Get(link.WhyAt); text != "" {
		if at, err = units.ParseMillis(text); err != nil {
			return invalid(notTime, view.Clip(text)), defaultAt
		}
	}
	stay, err := provider.ExplainRecord(i.Request, topic, written, at)
	if err != nil {
		return invalidBecause(err), defaultAt
	}
	n := view.Notice{Level: view.OK, Title: "Deleted", Text: markKeys(stay.Because), Details: []view.Words{view.Plain(stay.Segments())}}
	if stay.Still {
		n.Level, n.Title = view.Info, "Still on disk"
	}
	return n, defaultAt
}
