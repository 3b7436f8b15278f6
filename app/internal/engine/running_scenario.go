package engine

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"github.com/partsize/partsize/app/internal/view"
	"github.com/partsize/partsize/calc"
	"github.com/partsize/partsize/calc/answer"
	"github.com/partsize/partsize/calc/link"
	"github.com/partsize/partsize/calc/request"
)

func init() { handle(view.WhatIfPanel, (*job).whatIf) }

// planningSettings returns the request's what-ifs for a question other than a scan, without the horizon.
func (j *job) planningSettings() (view.Pairs, *answer.ScanResult, *answer.Invalid) {
	a, invalid := j.scan(answer.Scan{SizesOnly: true})
	if invalid != nil {
		return nil, nil, invalid
	}
	settings, scan := j.Settings.Without("horizon"), a.Detail.(*answer.ScanResult)
	for _, t := range scan.Topics {
		// A scan also derives a throughput from an entered record size.
		if t.Source != nil && *t.Source == "setting" && settings.Get(t.Name+":topic.produce") == "" {
			settings = append(settings, view.Pair{Key: t.Name + ":topic.produce", Value: fmt.Sprintf("%dB/s", *t.Produce)}) //text:no
		}
	}
	return settings, scan, nil
}

// loadFiles reads the request's files with some settings, as the CLI does.
func (j *job) loadFiles(settings view.Pairs) (context.Context, *answer.Scenario) {
	ctx, progress := j.context()
	return ctx, answer.Load(answer.Input{Files: j.Files, Read: j.read, Settings: settings, Progress: progress})
}

// runningScenario returns the topics and brokers of the request's running cluster, the largest topic first.
func (j *job) runningScenario() (request.Scenario, error) {
	settings, scan, invalid := j.planningSettings()
	if invalid != nil {
		return request.Scenario{}, invalid
	}
	rank := map[string]int{}
	for i, t := range scan.Topics {
		rank[t.Name] = i
	}
	_, observed := j.loadFiles(settings)
	s, err := observed.Link()
	for i := range s.Topics {
		s.Topics[i].Settings = withUnits(s.Topics[i].Settings)
	}
	slices.SortStableFunc(s.Topics, func(a, b link.FurtherTopic) int { return rank[a.Name] - rank[b.Name] })
	return s, err
}

// estimated returns a warning about the topics of a copy whose throughput the scan has not measured, or "".
func (j *job) estimated(topics ...link.FurtherTopic) string {
	_, scan, _ := j.planningSettings() // they were valid for the copy
	unmeasured := map[string]bool{}
	for _, t := range scan.Topics {
		unmeasured[t.Name] = t.Produce == nil || *t.Source == "estimate"
	}
	topics = slices.DeleteFunc(slices.Clone(topics), func(t link.FurtherTopic) bool {
		return !unmeasured[t.Name] || t.Settings.Only("topic.produce", "partition.size") == nil || t.Settings.Get("retention.ms") == "-1"
	})
	if len(topics) == 0 {
		return ""
	}
	names := view.Clip(topics[0].Name)
	if len(topics) > 1 {
		names += " " + view.Count(len(topics)-1, "and %s more topic", "and %s more topics")
	}
	return fmt.Sprintf("The throughput of %s is not measured. It is estimated from the size, assuming that the log already holds its whole retention time. "+
		"If the log is still filling up, the real throughput and peak are higher.", names)
}

// withUnits writes Kafka's plain numbers as a user would, such as 1d for 86400000.
func withUnits(settings view.Pairs) view.Pairs {
	settings = slices.Clone(settings)
	for i, p := range settings {
		row, synonym, _ := calc.SettingOf(p.Key)
		switch n, err := strconv.ParseInt(p.Value, 10, 64); {
		case err != nil || n <= 0 || synonym != nil:
		case row.Kind == calc.KindDuration && calc.Millis(n)%calc.Second == 0:
			settings[i].Value = calc.Millis(n).Text()
		case row.Kind == calc.KindSize:
			settings[i].Value = calc.Bytes(n).ShortText()
		}
	}
	return settings
}

func (j *job) whatIf() (v view.WhatIf) {
	s, err := j.runningScenario()
	name := j.Options.Get(view.RunningTopic)
	i := slices.IndexFunc(s.Topics, func(t link.FurtherTopic) bool { return t.Name == name })
	if err == nil && i < 0 {
		err = errors.New("the files do not show its partitions")
	}
	if err != nil {
		first, _, _ := strings.Cut(err.Error(), "\n")
		return view.WhatIf{Problem: fmt.Sprintf("Topic %s cannot be opened: %s.", view.Clip(name), calc.Printable(first))}
	}
	// The other topics use the disks too, so a share of the disk would mislead.
	shared := slices.DeleteFunc(s.Shared.Without("disk"), func(p view.Pair) bool { return link.IsOption(p.Key) })
	return view.WhatIf{Settings: link.Override(shared, s.Topics[i].Settings).With("topic.name", name), Estimated: j.estimated(s.Topics[i])}
}

// pasteRunning reads the whole running cluster into the scenario.
func (j *job) pasteRunning() (v view.Paste) {
	s, err := j.runningScenario()
	if err != nil {
		for line := range strings.SplitSeq(err.Error(), "\n") {
			v.Errors = append(v.Errors, view.Sentence(line))
		}
		return v
	}
	// Sizing has its own figures for idle internal topics, and the retention of the metadata is a broker setting.
	s.Topics = slices.DeleteFunc(s.Topics, func(t link.FurtherTopic) bool {
		if retention := t.Settings.Get("retention.ms"); t.Name == calc.MetadataTopicName && retention != "" {
			s.Shared = s.Shared.With("rlmm.config.remote.log.metadata.topic.retention.ms", retention)
		}
		return t.Name == calc.MetadataTopicName || strings.HasPrefix(t.Name, "__") && t.Settings.Get("topic.produce") == ""
	})
	if len(s.Topics) == 0 {
		return view.Paste{Errors: []string{"The running cluster has no topics of its own."}}
	}
	for _, t := range s.Topics {
		if shift := t.Settings.Get("timestamp.shift"); shift != "" {
			s.Warnings = append(s.Warnings, fmt.Sprintf("topic %s keeps its future timestamps, which block retention; "+
				"to plan without that fault, remove timestamp.shift=%s from its settings", view.Clip(t.Name), shift))
		}
	}
	isTiered := func(t link.FurtherTopic) bool { return t.Settings.Get("remote.storage.enable") == "true" }
	if i := slices.IndexFunc(s.Topics, isTiered); i > 0 && j.Options.Get(link.View) == link.TieredView {
		s.Topics[0], s.Topics[i] = s.Topics[i], s.Topics[0]
	}
	v = j.pasteScenario(s, "a running cluster") //text:yes
	v.Estimated = j.estimated(s.Topics...)
	return v
}
