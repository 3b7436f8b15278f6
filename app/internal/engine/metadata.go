package engine

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/partsize/partsize/app/internal/view"
	"github.com/partsize/partsize/calc/answer"
	"github.com/partsize/partsize/calc/chart"
	"github.com/partsize/partsize/calc/conf"
	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/link"
	"github.com/partsize/partsize/calc/report"
	"github.com/partsize/partsize/calc/units"
)

func init() { handle(view.MetadataPanel, (*job).metadata) }

func (j *job) metadata() (v view.Metadata) {
	input := view.Orphans{Settings: j.Settings, Options: j.Options.Only(link.MoreTopics, link.TieredTopics, link.Unknown, link.Inherited)}
	ctx, scenario := j.load(input.Settings, input.Options)
	a, invalid := j.ask(ctx, scenario, answer.Metadata{})
	if invalid != nil {
		for _, p := range invalid.Problems {
			v.Problems = append(v.Problems, view.Problem{Text: view.Sentence(p.Text)})
		}
		return v
	}
	f := *a.Detail.(*core.MetadataFinding) // a link always has a topic to check
	hasMain := f.Topics[0].Name == link.MainTopicName(j.Settings)
	v.Premise = j.metadataPremise(a.Assumed, hasMain)
	v.Brief, v.Tables = j.brief(a), tables(a)
	if len(f.Topics) > 1 {
		v.Shared = sharedMetadata(f.Topics)
	} else if f.Least.Advised > 0 { // an unlimited retention is safe beside any topic
		for i := range v.Brief.Fixes {
			v.Brief.Fixes[i].Effect = fmt.Sprintf("%s; only if no other tiered topic has a longer retention", v.Brief.Fixes[i].Effect)
		}
	}
	if lives := report.LivesOf(&f); lives.OK {
		v.Lifetimes = chart.Lifetimes(&lives)
	}
	for _, step := range report.MetadataSteps(&f) {
		v.Steps = append(v.Steps, view.Event{Text: step.Words, Current: step.Now})
	}
	if curve, ok := report.CurveOf(&f); ok && (!hasMain || j.input().HasThroughput()) {
		v.Curve = chart.Orphans(&curve, f.Restart.At)
	}
	v.Restart, v.RestartAt, v.Horizon = report.RestartWords(&f), min(f.Restart.At, f.Horizon), f.Horizon
	v.Findings = j.findingNotices(report.MetadataTraps(&f))
	if len(f.Windows) > 0 {
		v.Orphans = &input
		j.risks = riskCache{fmt.Sprint(input), report.DangerOf(&f)}
	}
	return v
}

// sharedMetadata names the tiered topic that needs the metadata for the longest time.
func sharedMetadata(topics []core.TopicRisk) string {
	longest := slices.MaxFunc(topics, func(a, b core.TopicRisk) int { return cmp.Compare(a.Retention, b.Retention) })
	name := core.Printable(view.Clip(longest.Name))
	if longest.Retention == units.Never {
		return fmt.Sprintf("All tiered topics share this metadata. %s has no retention time.", name)
	}
	return fmt.Sprintf("All tiered topics share this metadata. %s keeps its segments longest: %s.", name, spelledOut(longest.Retention))
}

// riskCache holds the remote segments at risk of the last metadata check.
type riskCache struct {
	key    string
	danger report.Danger
}

// orphans returns the remote segments that the request's chart marks as being at risk.
func (j *job) orphans() report.Danger {
	if j.Orphans == nil {
		return report.Danger{}
	}
	if key := fmt.Sprint(*j.Orphans); j.risks.key != key {
		ctx, scenario := j.load(j.Orphans.Settings, j.Orphans.Options)
		a, _ := j.ask(ctx, scenario, answer.Metadata{}) // this input has been checked before
		j.risks = riskCache{key, report.DangerOf(a.Detail.(*core.MetadataFinding))}
	}
	return j.risks.danger
}

// metadataPremise says which topics were checked, and with which throughput. hasMain reports whether the main topic is one.
func (j *job) metadataPremise(assumed []core.Assumption, hasMain bool) string {
	var sentences []string
	if !hasMain {
		sentences = append(sentences, "This topic is not tiered, so the check covers only the other topics that are.")
	}
	for _, a := range assumed {
		if a.Key == "remote.storage.enable" || a.Key == link.MoreTopics+":produce" {
			sentences = append(sentences, a.Why)
		}
	}
	if in := j.input(); hasMain && !in.HasThroughput() {
		sentences = append(sentences, fmt.Sprintf("The throughput is unknown, so the sizes and costs are an example at %s per partition.", in.Text(conf.Produce)))
	}
	return strings.Join(sentences, " ")
}
