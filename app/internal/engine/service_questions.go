package engine

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"github.com/partsize/partsize/app/internal/view"
	"github.com/partsize/partsize/calc"
	"github.com/partsize/partsize/calc/link"
	"github.com/partsize/partsize/calc/provider"
)

func init() { handle(view.QuestionsPanel, (*job).questions) }

func (j *job) questions() (v view.Questions) {
	i := j.checkedInstance()
	if account, ok := provider.NewAccount(i.Request); ok && account.Admits() && !account.Endless {
		q := admissions{&account, cmp.Or(j.Options.Get(link.AskTopic), i.Topics[0].Name)}
		v.Create, v.Set = q.create(j.Options.Get(link.AskCreate)), q.configure(j.Options.Get(link.AskSet))
		v.Add = q.addPartitions(cmp.Or(j.Options.Get(link.AskAdd), "1"))
	}
	if i.Service.Cleans {
		v.Why, v.WhyAt = j.whyExpired(i)
	}
	return v
}

func invalid(format string, args ...any) *view.Notice {
	return new(view.Noticef(view.Error, format, args...))
}

func invalidBecause(err error) *view.Notice {
	if problems := calc.Problems(err); len(problems) > 0 {
		return invalid("%s", view.ProblemText(problems[0], problems[0].Key))
	}
	return invalid("%s", view.Sentence(err.Error()))
}

// admissions answers whether a service allows an operation on a topic.
type admissions struct {
	account *provider.Account
	topic   string
}

// answer describes a decision. rephrase turns a fix into a button that changes the question, if it can.
func (q admissions) answer(d provider.Admission, err error, rephrase func(provider.Fix) (view.Action, bool)) *view.Notice {
	if err != nil {
		return invalidBecause(err)
	}
	n := view.Notice{Level: view.OK, Title: "Allowed", Text: markKeys(d.Sentence)}
	if !q.account.Known {
		n.Level, n.Title = view.Unknown, provider.Unknown.Label()
	} else if !d.Allowed {
		n.Level, n.Title = view.Error, provider.Refused.Label()
	}
	for _, fix := range d.Fixes {
		if _, isOption := provider.OptionOf(fix.Key); !isOption && fix.Key != "" {
			if action, ok := rephrase(fix); ok {
				n = n.With(action)
				continue
			}
			if q.topic != "" {
				fix.Key = q.topic + ":" + fix.Key
			}
		}
		n = withFix(n, fix)
	}
	return &n
}

func (q admissions) create(line string) *view.Notice {
	topics, problems := provider.ParseTopics(line)
	switch {
	case len(problems) > 0:
		return invalidBecause(problems[0])
	case len(topics) == 0:
		return nil
	case slices.ContainsFunc(q.account.Topics, func(t provider.Reserved) bool { return t.Topic == topics[0].Name }):
		return invalid("The topic “%s” already exists.", view.Clip(topics[0].Name))
	}
	return q.answer(q.account.Create(topics[0]), nil, func(fix provider.Fix) (view.Action, bool) {
		rows, _ := link.ServiceList.ParseLines(line)
		link.ServiceList.Set(rows[0], fix.Key, fix.Value)
		return setAction(fmt.Sprintf("Try %s=%s", fix.Key, fix.Value), link.AskCreate, link.ServiceList.Lines(rows[:1])), true
	})
}

func (q admissions) addPartitions(text string) *view.Notice {
	n, err := strconv.ParseInt(strings.TrimSpace(text), 10, 64)
	if err != nil {
		return invalid("“%s” is not a whole number.", view.Clip(text))
	}
	d, err := q.account.AddPartitions(q.topic, n)
	return q.answer(d, err, func(fix provider.Fix) (view.Action, bool) {
		total, err := strconv.ParseInt(fix.Value, 10, 64)
		at := slices.IndexFunc(q.account.Topics, func(t provider.Reserved) bool { return t.Topic == q.topic })
		if fix.Key != "partitions" || err != nil || at < 0 {
			return view.Action{}, false
		}
		fewer := strconv.FormatInt(total-q.account.Topics[at].Partitions, 10)
		return setAction(fmt.Sprintf("Add %s instead", fewer), link.AskAdd, fewer), true
	})
}

func (q admissions) configure(text string) *view.Notice {
	key, value, ok := strings.Cut(text, "=")
	if text == "" {
		return nil
	} else if !ok {
		return invalid("Enter a setting and its value, such as %s.", view.Code("retention.bytes=20GiB"))
	}
	key = strings.TrimSpace(key)
	d, err := q.account.Configure(q.topic, key, strings.TrimSpace(value))
	return q.answer(d, err, func(fix provider.Fix) (view.Action, bool) {
		return setAction(fmt.Sprintf("Try %s=%s", fix.Key, fix.Value), link.AskSet, fix.Key+"="+fix.Value), fix.Key == provider.KafkasName(key)
	})
}

// whyExpired explains why a record is still on the instance's disk. It also returns the time that
// it looks at if none is given: an hour after the record expires.
func (j *job) whyExpired(i *instance) (answer *view.Notice, defaultAt string) {
	const notTime = "“%s” is not a time. Enter a value such as 3d 4h."
	topic, text := cmp.Or(j.Options.Get(link.WhyTopic), i.Topics[0].Name), cmp.Or(j.Options.Get(link.WhyRecord), "0")
	written, err := calc.ParseMillis(text)
	if err != nil {
		return invalid(notTime, view.Clip(text)), ""
	}
	at := written + calc.Hour
	if n := slices.IndexFunc(i.Topics, func(t provider.Topic) bool { return t.Name == topic }); n >= 0 {
		if scenario, err := calc.NewScenario(i.Input(n)); err == nil {
			at += min(max(scenario.Log().RetentionMs, 0), scenario.Horizon())
		}
	}
	defaultAt = at.Text()
	if text := j.Options.Get(link.WhyAt); text != "" {
		if at, err = calc.ParseMillis(text); err != nil {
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
	return &n, defaultAt
}
