package engine

import (
	"fmt"
	"slices"
	"strings"

	"github.com/partsize/partsize/app/internal/stable"
	"github.com/partsize/partsize/app/internal/view"
	"github.com/partsize/partsize/calc/answer"
	"github.com/partsize/partsize/calc/link"
	"github.com/partsize/partsize/calc/provider"
)

// uncheckedInstance returns the scenario at its service, without simulating it.
func (j *job) uncheckedInstance() *answer.Instance {
	return answer.LoadLink(j.Settings, j.Options, nil).Instance(view.InstanceOf(j.Options).Service)
}

// serviceThresholds returns the selected service's thresholds for the Partition view's chart,
// unless the service's defaults would change that chart, or it is only an example.
func (j *job) serviceThresholds(r *run) []provider.ChartLine {
	if j.Options.Get(link.Service) == "" {
		return nil
	}
	i := j.uncheckedInstance()
	if !r.Scenario.Input().HasThroughput() || len(i.Defaults) > 0 {
		return nil
	}
	i.Request.Topics[0].Follow(&r.Answer)
	return provider.ChartLines(i.Request)
}

func levelOf(e provider.Effect) view.Level {
	switch {
	case e == provider.Unknown:
		return view.Unknown
	case e == provider.Accepted:
		return view.OK
	case e == provider.Noted:
		return view.Info
	case e.Breach() && e != provider.Changed && e != provider.Slowed:
		return view.Error
	}
	return view.Warning
}

// outcome labels the effect that decides a whole check.
func outcome(e provider.Effect) string {
	if e == provider.Noted {
		return "Accepted with notes"
	}
	return e.Label()
}

// verdictNotice describes a verdict, with its source.
func verdictNotice(v provider.Verdict) view.Notice {
	n := view.Notice{Level: levelOf(v.Effect), ID: v.Rule, Title: v.Effect.Label(), Text: markKeys(v.Sentence)}
	if v.Topic != "" {
		n.Title += ": " + view.Clip(v.Topic)
	}
	if v.Error != "" {
		n.Details = append(n.Details, view.Sprintf("Clients receive %s.", view.Code(v.Error)))
	}
	if s := v.Source; s.URL != "" {
		n.Links = []view.Link{{Text: s.Title, URL: s.URL}}
		n.Source = strings.TrimPrefix(s.Edition+" · "+s.Confidence.Label()+", "+strings.ReplaceAll(s.Read, "-", "\u2011"), " · ")
	}
	return n
}

// servicesTable has one line for each service, with the best verdict of its plans. The best come first. label draws the name of one.
func servicesTable(a *answer.Answer, label func(name string, row provider.Row) view.Cell) view.Table {
	order := []view.Level{view.OK, view.Info, view.Warning, view.Unknown, view.Error}
	rank := func(row provider.Row) int { return slices.Index(order, levelOf(row.Verdict.Effect)) }
	rows := stable.Sorted(a.Detail.([]provider.Row), func(a, b provider.Row) int { return rank(a) - rank(b) })
	t := view.Table{Caption: "Verdict of each service", Columns: view.Columns(0, 0, "Service", "Verdict", "Reason")}
	for i, row := range rows {
		if slices.IndexFunc(rows, func(other provider.Row) bool { return other.Service == row.Service }) < i {
			continue
		}
		var alike []string
		for _, other := range rows {
			if other.Service == row.Service && other.Verdict.Effect == row.Verdict.Effect {
				alike = append(alike, other.Plan)
			}
		}
		verdict := view.Cell{Level: levelOf(row.Verdict.Effect), Text: outcome(row.Verdict.Effect)}
		if len(alike) < len(row.Service.Plans) {
			verdict.Text = fmt.Sprintf("%s: %s", verdict.Text, strings.Join(alike, ", "))
		}
		t.Rows = append(t.Rows, []view.Cell{label(row.Service.Name, row), verdict, reasonOf(row)})
	}
	return t
}

func reasonOf(row provider.Row) (reason view.Cell) {
	if missing := row.Verdict.Missing; row.Verdict.Effect == provider.Unknown && missing != nil {
		return view.Cell{Words: view.Sprintf("Needs %s.", view.Code(strings.Join(missing, ", ")))}
	}
	if row.Verdict.Effect != provider.Accepted {
		fact, _, _ := row.Verdict.Parts()
		reason.Words = markKeys(fact)
	}
	if len(row.Assumed) > 0 && row.Verdict.Effect != provider.Accepted {
		reason.Note = fmt.Sprintf("Assuming %s.", provider.ListAssumptions(row.Assumed))
	}
	return reason
}
