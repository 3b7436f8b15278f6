package scenario

import (
	"cmp"
	"strings"

	"github.com/partsize/partsize/calc/conf"
	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/internal/cluster"
	"github.com/partsize/partsize/calc/internal/load/planfile"
	"github.com/partsize/partsize/calc/link"
	"github.com/partsize/partsize/calc/units"
)

// This file selects the rules by which a merge completes the input. Stored links and plans keep those of their release.

// Rules returns the rules of the input.
func (in Input) Rules() cluster.Rules {
	if in.rules != nil {
		return *in.rules
	}
	return cluster.Rules{Partitions: cluster.Automatic, Sorted: true, FollowsGrowth: true}
}

// WithRules returns the scenario with changed rules.
func (s *Scenario) WithRules(edit func(*cluster.Rules)) *Scenario {
	rules := s.Input.Rules()
	edit(&rules)
	return s.Edited(func(in *Input) { in.rules = &rules })
}

// Solving returns the scenario for a question that chooses the disks, the brokers or the load.
func (s *Scenario) Solving() *Scenario {
	if s.Input.Rules().Solving {
		return s
	}
	return s.WithRules(func(r *cluster.Rules) {
		r.Solving = true
		r.Partitions = cmp.Or(r.SolvedPartitions, r.Partitions, cluster.OnePerDir) // older links spread their topics only in such a question
	})
}

// rulesOfLink returns the rules that the option spread selects.
func rulesOfLink(options link.Pairs) *cluster.Rules {
	switch options.Get("spread") {
	case planfile.Automatic:
		return nil
	case planfile.Even:
		return &cluster.Rules{Partitions: cluster.OnePerDir, Sorted: true}
	}
	return &cluster.Rules{}
}

// rulesOfPlan returns the rules of a plan as it was typed.
func rulesOfPlan(d planfile.Document) *cluster.Rules {
	rules := &cluster.Rules{FollowsGrowth: strings.TrimSpace(d.Cluster.Get("horizon")) != planfile.Automatic}
	spread := d.Cluster.Get("spread")
	rules.Sorted = spread == "" // otherwise, the plan is from an older link
	if spread == "" || spread == planfile.Listed {
		rules.Partitions = cluster.Automatic
	}
	if spread == "brokers" {
		rules.SolvedPartitions = cluster.OnePerBroker
	}
	rules.PartitionsOf = map[string]cluster.PartitionRule{}
	for _, row := range d.Topics {
		switch strings.ToLower(strings.TrimSpace(cmp.Or(row.Settings.Get("partitions"), d.Cluster.Get("partitions")))) {
		case planfile.Even:
			rules.PartitionsOf[row.Label()] = cluster.OnePerDir
		case planfile.Automatic:
			rules.PartitionsOf[row.Label()] = cluster.Automatic
		}
	}
	return rules
}

// addRules completes the options of a merge.
func (s *Scenario) addRules(o *cluster.Options) {
	like := o.Like
	o.Rules = s.Input.Rules()
	o.Survive = s.Goals.OfDisks().Survive
	if like.Partitions != nil {
		o.Like = like
	} else if o.Select != nil { // a question about one topic
		o.NeedsDisk = !s.Input.keepsCounts && o.Like.Partitions == nil // a comparison has made its choices
		o.AsEntered = o.AsEntered || s.Input.KafkaDefaults
	}
	o.Shown = func(topic string) (core.Input, bool) {
		today := s.topicToday(topic)
		return today.Input(), today.Complete
	}
}

// WhatIfHorizon returns the time for which a scan follows changed settings, or 0 if they are invalid.
func (s *Scenario) WhatIfHorizon(settings conf.Edits) units.Millis {
	return s.merge(settings, cluster.Options{ForScan: true}).Description.Horizon
}

// CurrentInput is [cluster.CurrentInput] for the topic.
func (t *Topic) CurrentInput() core.Input {
	if t.merged == nil {
		return t.Input
	}
	return cluster.CurrentInput(t.merged.Description, &t.merged.Description.Topics[t.merged.Selected])
}

// Merged returns the topic in the description that it was selected from. Both are nil if it has none.
func (t *Topic) Merged() (*cluster.Description, *cluster.Topic) {
	if t.merged == nil {
		return nil, nil
	}
	return t.merged.Description, &t.merged.Description.Topics[t.merged.Selected]
}

// WithSeries returns a description in which a topic has the series from a file, or nil if there is none.
func (s *Scenario) WithSeries() *cluster.Description {
	if s.Input.Series == nil && len(s.Input.Inventory.Series) == 0 {
		return nil
	}
	for _, selects := range []bool{false, true} { // only the selection may say whose series it is
		if d := s.mergeAll(selects).Description; cluster.EndOfSeries(d).At > 0 {
			return d
		}
	}
	return nil
}
