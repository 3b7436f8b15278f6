package solver

import (
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/partsize/partsize/calc/conf"
	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/internal/cluster"
	"github.com/partsize/partsize/calc/internal/model/effect"
	"github.com/partsize/partsize/calc/internal/wording/brief"
	"github.com/partsize/partsize/calc/units"
)

// This file writes the fixes and the next steps of a solution that fits.

const balancedSetting = "placement=balanced"

// choseBalanced reports whether the user has asked for a balanced placement. The solver can also switch to one by itself.
func (s *solver) choseBalanced() bool { return s.template.Balanced && !s.leadsUnchosen }

// addPlacementFixes offers what lowers the answer: balancing, more partitions, or a larger disk before autoscaling starts.
func (s *solver) addPlacementFixes(d *brief.Draft, own *brief.Entry, r *Solution, a *attempt) {
	if !s.choseBalanced() { // more partitions are an alternative to balancing, so a user who balances needs neither
		if s.balancingHelps(r) && !a.costly { // if one search takes seconds, the first screen does not wait for the balanced answer
			own.Fixes = append(own.Fixes, s.withOrder(s.balancingFix(a, r.both.balanced)))
		}
		if offer := r.MorePartitions; offer != nil {
			own.Fixes = append(own.Fixes, s.withOrder(offer.fix))
			pointToUnlistedTopics(d, offer.fix)
		}
	}
	own.Fixes = append(own.Fixes, r.largerStart...)
}

// pointToUnlistedTopics says that the details have the topics of a fix, if the first screen does not list them.
func pointToUnlistedTopics(d *brief.Draft, fixes ...brief.Fix) {
	if slices.ContainsFunc(fixes, func(f brief.Fix) bool { return f.Short != "" }) {
		d.Next[0].For = "those topics, other cases and findings"
	}
}

// balancingFix returns the fix that leads from an attempt to a balanced one. Its solved retention may still be shorter than today's.
func (s *solver) balancingFix(a, balanced *attempt) brief.Fix {
	fix, figure := brief.Fix{Settings: []string{balancedSetting}}, withAssumedCounts(s.figure(balanced), a, balanced)
	fix.Effect = fmt.Sprintf("%s, if you assign the replicas yourself", figure)
	if cluster.NamesBrokers(s.topics) { // an export needs their IDs
		fix.Effect = fmt.Sprintf(`%s; "partsize export" gives the commands`, figure)
	}
	if s.varied != nil && (s.deletes(balanced) || s.deletesIfYoung(balanced)) {
		fix.Change.Loss = effect.Retained
	}
	return fix
}

// addNextSteps adds the steps that apply the solution, and then those that narrow the question.
func (s *solver) addNextSteps(d *brief.Draft, own *brief.Entry, r *Solution, a *attempt) {
	if s.choseBalanced() && cluster.NamesBrokers(s.topics) && cluster.EmptiedDirs(s.topics) == nil {
		own.Next = append(own.Next, s.stepToBalance())
	}
	if topic := s.topicToConfigure(r, a); topic != nil {
		own.Next = append(own.Next, s.stepToConfigure(topic, r, a))
	}
	raisesLimits := s.addRaisedLimits(d, a)
	s.addStepToTraffic(d, own, a)
	changesAll := s.scenario.Input.IsCompared() && s.named == nil && s.question.Topic == "" && len(r.Varied) > 1
	if s.target == Retention && len(s.varied) > 1 || changesAll || raisesLimits {
		own.Next = append(own.Next, brief.Step{Type: "--topic NAME", For: "solve one topic, and keep the others as they are"})
	}
}

// stepToBalance returns the export that creates the topics balanced, or that moves them if all exist.
func (s *solver) stepToBalance() brief.Step {
	command := "partsize export --format reassignment" //text:no
	if slices.Contains(s.running, false) {
		command = "partsize export --format kafka-topics" //text:no
	}
	return brief.Step{Type: command, For: "the commands that balance"}
}

// topicToConfigure returns the one topic on which the user can set the solved configs. It is nil if there are several, if there is
// nothing to set, or if setting them is not safe.
func (s *solver) topicToConfigure(r *Solution, a *attempt) *TopicResult {
	solved := slices.IndexFunc(r.Topics, func(t TopicResult) bool {
		isSolved := t.Config != nil && !s.question.holds(t.Name)
		return isSolved && (a.neededLimits == nil || len(r.Topics) == 1 || t.Name == s.chosenName()) // others may need a limit too
	})
	switch {
	case solved < 0, len(r.Topics) > 1 && s.chosenName() == "":
		return nil
	case s.scenario.Input.IsDiskUsage(r.Topics[solved].Name): // it stands for the used space, and is no real topic
		return nil
	case a.keepsLimits, a.sizeLimit == noSizeLimit && !s.hasSizeLimit(), a.retention == units.Unlimited: // today's size limits fit
		return nil
	case s.scenario.Input.IsCompared() && s.mayLose(a): // the change rests on an assumed retention
		return nil
	case r.Paused != nil: // the topic must keep its retention until its move has ended
		return nil
	}
	return &r.Topics[solved]
}

// stepToConfigure returns the step that sets the solved configs on a topic, and says whether that deletes records.
func (s *solver) stepToConfigure(topic *TopicResult, r *Solution, a *attempt) brief.Step {
	config, replacesTotal := s.withoutDefaultTotal(topic.Config)
	prefix := ""
	if len(s.topics.Topics) > 1 {
		prefix = core.Printable(topic.Name) + ":"
	}
	cut := s.cutBy(a).Worded()
	purpose := brief.SetOnTopic{Deletes: s.solvedLosses(a, cut) != nil, MayDelete: replacesTotal || s.mayLose(a)}
	if limit := cut.Limit(); limit.HasThreshold && s.target == SizeLimit {
		purpose.Threshold = &limit.Threshold
	}
	step := brief.Step{Type: r.settingsOf(config, prefix), For: purpose.Phrase(brief.Words{Units: s.units}).String(), SetsValue: true}
	if s.leading(r, a) != a { // the configs are for the second figure of the headline
		step.For = fmt.Sprintf("without balancing, %s", step.For)
	}
	return step
}

// withoutDefaultTotal leaves an assumed retention.ms out of the solved configs of a tiered topic, whose real one may be longer. It
// stays if the local retention needs more than the default, which replaces reports.
func (s *solver) withoutDefaultTotal(solved map[string]int64) (config map[string]int64, replaces bool) {
	if _, tiered := solved["local.retention.ms"]; !tiered {
		return solved, false
	}
	t := &s.topics.Topics[s.varied[0]]
	in := s.topics.TopicInput(t)
	if in.IsSet("retention.ms") && !s.service.IsDefault(t, "retention.ms") {
		return solved, false
	}
	if solved["retention.ms"] != int64(in.Value(conf.RetentionMs)) {
		return solved, true
	}
	config = maps.Clone(solved)
	delete(config, "retention.ms")
	return config, false
}

// settingsOf returns the solved configs of a topic. The size limit beside a solved time is optional, and the details explain it.
func (r *Solution) settingsOf(config map[string]int64, prefix string) string {
	var settings []string
	for _, key := range slices.Backward(slices.Sorted(maps.Keys(config))) {
		if !IsOptional(r.Result, key) {
			settings = append(settings, fmt.Sprintf("%s%s=%d", prefix, key, config[key]))
		}
	}
	return strings.Join(settings, " ")
}
