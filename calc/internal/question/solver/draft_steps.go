package solver

import (
	"fmt"
	"maps"
	"slices"
	"strconv"
	"strings"

	"github.com/partsize/partsize/calc/conf"
	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/internal/cluster"
	"github.com/partsize/partsize/calc/internal/model/effect"
	"github.com/partsize/partsize/calc/internal/question/solver/search"
	"github.com/partsize/partsize/calc/internal/wording/brief"
	"github.com/partsize/partsize/calc/units"
)

// This file writes the fixes and the next steps of a solution that fits.

// choseBalanced reports whether the user has asked for a balanced placement. The solver can also switch to one by itself.
func (dr *drafter) choseBalanced() bool {
	return dr.problem.Template().Balanced && !dr.solution.leadsUnchosen
}

// addPlacementFixes offers what lowers the answer: balancing, more partitions, or a larger disk before autoscaling starts.
func (dr *drafter) addPlacementFixes(d *brief.Draft, own *brief.Entry) {
	r := dr.solution
	if !dr.choseBalanced() { // more partitions are an alternative to balancing, so a user who balances needs neither
		if r.both.balancingHelps() && !dr.attempt.Costly { // if one search takes seconds, the first screen does not wait for the balanced answer
			own.Fixes = append(own.Fixes, dr.withOrder(dr.balancingFix(r.both.balanced)))
		}
		if offer := r.MorePartitions; offer != nil {
			own.Fixes = append(own.Fixes, dr.withOrder(offer.fix))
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
func (dr *drafter) balancingFix(balanced *search.Attempt) brief.Fix {
	fix, figure := brief.Fix{Settings: conf.Edits{brief.Balancing}}, withAssumedCounts(dr.words.figure(balanced), dr.attempt, balanced)
	fix.Effect = fmt.Sprintf("%s, if you assign the replicas yourself", figure)
	if cluster.NamesBrokers(dr.problem.Topics()) { // an export needs their IDs
		fix.Effect = fmt.Sprintf(`%s; "partsize export" gives the commands`, figure)
	}
	if dr.problem.Varied() != nil && (dr.losses.deletes(balanced) || dr.losses.deletesIfYoung(balanced)) {
		fix.Change.Loss = effect.Retained
	}
	return fix
}

// addNextSteps adds the steps that apply the solution, and then those that narrow the question.
func (dr *drafter) addNextSteps(d *brief.Draft, own *brief.Entry) {
	p := dr.problem
	if dr.choseBalanced() && cluster.NamesBrokers(p.Topics()) && cluster.EmptiedDirs(p.Topics()) == nil {
		own.Next = append(own.Next, dr.stepToBalance())
	}
	if topic := dr.topicToConfigure(); topic != nil {
		own.Next = append(own.Next, dr.stepToConfigure(topic))
	}
	raisesLimits := dr.addRaisedLimits(d)
	dr.addStepToTraffic(d, own)
	changesAll := p.Input().IsChange && p.Named() == nil && p.Question().Topic == "" && len(dr.solution.Varied) > 1
	if p.Target() == Retention && len(p.Varied()) > 1 || changesAll || raisesLimits {
		own.Next = append(own.Next, brief.Step{Type: "--topic NAME", For: "solve one topic, and keep the others as they are"})
	}
}

// stepToBalance returns the export that creates the topics balanced, or that moves them if all exist.
func (dr *drafter) stepToBalance() brief.Step {
	command := "partsize export --format reassignment" //text:no
	if slices.Contains(dr.problem.Running(), false) {
		command = "partsize export --format kafka-topics" //text:no
	}
	return brief.Step{Type: command, For: "the commands that balance"}
}

// topicToConfigure returns the one topic on which the user can set the solved configs. It is nil if there are several, if there is
// nothing to set, or if setting them is not safe.
func (dr *drafter) topicToConfigure() *TopicResult {
	p, r, a := dr.problem, dr.solution, dr.attempt
	solved := slices.IndexFunc(r.Topics, func(t TopicResult) bool {
		isSolved := t.Config != nil && p.HeldConfig(t.Name) == nil
		return isSolved && (a.NeededLimits == nil || len(r.Topics) == 1 || t.Name == p.ChosenName()) // others may need a limit too
	})
	switch {
	case solved < 0, len(r.Topics) > 1 && p.ChosenName() == "":
		return nil
	case p.Input().IsDiskUsage(r.Topics[solved].Name): // it stands for the used space, and is no real topic
		return nil
	case a.KeepsLimits, a.SizeLimit == search.NoSizeLimit && !dr.hasSizeLimit(), a.Retention == units.Unlimited: // today's size limits fit
		return nil
	case p.Input().IsChange && dr.losses.mayLose(a): // the change rests on an assumed retention
		return nil
	case r.Paused != nil: // the topic must keep its retention until its move has ended
		return nil
	}
	return &r.Topics[solved]
}

// stepToConfigure returns the step that sets the solved configs on a topic, and says whether that deletes records.
func (dr *drafter) stepToConfigure(topic *TopicResult) brief.Step {
	p, a := dr.problem, dr.attempt
	config, replacesTotal := dr.withoutDefaultTotal(topic.Config)
	name := ""
	if len(p.Topics().Topics) > 1 {
		name = core.Printable(topic.Name)
	}
	cut := dr.losses.cutBy(a).Worded()
	purpose := brief.SetOnTopic{Deletes: dr.losses.solvedLosses(a, cut) != nil, MayDelete: replacesTotal || dr.losses.mayLose(a)}
	if limit := cut.Limit(); limit.HasThreshold && p.Target() == SizeLimit {
		purpose.Threshold = &limit.Threshold
	}
	step := brief.Step{Type: dr.solution.settingsOf(config, name), For: purpose.Phrase(brief.Words{Units: p.Units()}).String(), SetsValue: true}
	if dr.leading() != a { // the configs are for the second figure of the headline
		step.For = fmt.Sprintf("without balancing, %s", step.For)
	}
	return step
}

// withoutDefaultTotal leaves an assumed retention.ms out of the solved configs of a tiered topic, whose real one may be longer. It
// stays if the local retention needs more than the default, which replaces reports.
func (dr *drafter) withoutDefaultTotal(solved map[string]int64) (config map[string]int64, replaces bool) {
	p := dr.problem
	if _, tiered := solved["local.retention.ms"]; !tiered {
		return solved, false
	}
	t := &p.Topics().Topics[p.Varied()[0]]
	in := p.Topics().TopicInput(t)
	if in.IsSet(conf.RetentionMs) && !p.Service().IsDefault(t, "retention.ms") {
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
func (r *Solution) settingsOf(config map[string]int64, name string) string {
	var settings []string
	for _, key := range slices.Backward(slices.Sorted(maps.Keys(config))) {
		if !IsOptional(r.Result, key) {
			settings = append(settings, conf.Edit{Topic: name, Key: key, Value: strconv.FormatInt(config[key], 10)}.String())
		}
	}
	return strings.Join(settings, " ")
}
