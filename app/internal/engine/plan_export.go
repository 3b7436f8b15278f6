package engine

import (
	"bytes"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"github.com/partsize/partsize/app/internal/view"
	"github.com/partsize/partsize/calc"
	"github.com/partsize/partsize/calc/answer"
	"github.com/partsize/partsize/calc/export"
	"github.com/partsize/partsize/calc/fleet"
	"github.com/partsize/partsize/calc/inventory"
	"github.com/partsize/partsize/calc/link"
	"github.com/partsize/partsize/calc/provider"
	"github.com/partsize/partsize/calc/sizing"
)

func init() { handle(view.PlanExportPanel, (*job).exportPlan) }

// exportPlan returns the plan in the format of the request's Item.
func (j *job) exportPlan() view.Export {
	if j.Item == view.ExportMoves {
		j.Options = j.Options.Without(link.ClusterPolicy) // moves start from Kafka's own placement
	}
	p, problems := j.askPlan()
	if problems != nil {
		return view.Export{Warnings: []string{problems[0].Text}, Incomplete: true}
	}
	sized, isSized := p.Detail.(*sizing.Result)
	switch {
	case j.Item == view.ExportMoves:
		return export.Reassignment(p.Detail.(*fleet.Result), j.read(j.Files, inventory.Options{Names: provider.Names()}))
	case j.Item == view.ExportCSV && isSized:
		return view.Export{Text: export.SizingCSV(sized)}
	case j.Item == view.ExportCSV || j.Item == view.ExportJSON:
		var text bytes.Buffer
		if err := p.Write(&text, answer.Format(j.Item)); err != nil {
			panic(err) // the menu offers only the formats of the question
		}
		return view.Export{Text: text.String()}
	}
	isAssumed := isSized && j.assumedCounts(sized) != nil
	topics := j.exportTopics(j.withSolution(p.topicSettings()))
	if isAssumed {
		topics.Warnings = slices.Insert(topics.Warnings, 0, "A partition count was assumed. Check it, because Kafka cannot lower it later.")
	}
	return topics
}

// topicSettings returns what the answer has solved or assumed about the topics.
func (p *planned) topicSettings() (settings view.Pairs) {
	counts := func(topic string, partitions, replicas string) {
		settings = append(settings, view.Pair{Key: topic + ":partitions", Value: partitions}, view.Pair{Key: topic + ":replication.factor", Value: replicas})
	}
	if sized, ok := p.Detail.(*sizing.Result); ok {
		for _, t := range sized.Topics {
			counts(t.Name, strconv.Itoa(t.Partitions), strconv.Itoa(t.Replication))
		}
	} else if i := p.Instance; i != nil && i.Service != nil {
		for n, t := range i.Topics {
			counts(t.Name, i.Input(n).Get("partitions"), i.Input(n).Get("replication.factor"))
		}
	}
	if p.target == string(sizing.Retention) || p.target == "retention.bytes" {
		settings = append(settings, p.solved...)
	}
	return settings
}

// exportTopics exports every topic of a link. The first one brings the broker settings and the metadata topic.
func (j *job) exportTopics(settings, options view.Pairs) (all view.Export) {
	if examples := j.exampleConfigs(); examples != "" {
		all.Warnings = []string{fmt.Sprintf("These values are still those of the example: %s. Check them before you apply this.", examples)}
	}
	options = options.Without(link.Baseline, link.Try, link.Example)
	_, shared := link.SplitSettings(settings)
	var texts []string
	for i, t := range view.Topics(settings, options) {
		if j.Settings, j.Options = settings, options; i > 0 {
			j.Settings = link.Override(shared, t.Settings).With(view.NameKey, t.Name)
			j.Options = slices.Concat(options.Only(link.Service, link.Plan), t.Origins)
		}
		if i > 0 && t.Name == calc.MetadataTopicName {
			continue
		}
		one := j.exportChange()
		j.check()
		all.Warnings = append(all.Warnings, slices.DeleteFunc(one.Warnings, func(w string) bool { return slices.Contains(all.Warnings, w) })...)
		if all.Incomplete = all.Incomplete || one.Incomplete; one.Text != "" {
			texts = append(texts, strings.TrimPrefix(one.Text, documentStart))
		}
	}
	if all.Text = strings.Join(texts, "\n"); j.Item == view.ExportStrimzi {
		all.Text = strings.Join(texts, documentStart)
	}
	return all
}

const documentStart = "---\n"
