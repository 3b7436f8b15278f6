package answer

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/partsize/partsize/calc/export"
	"github.com/partsize/partsize/calc/internal/cluster"
	"github.com/partsize/partsize/calc/internal/markup/advice"
	"github.com/partsize/partsize/calc/internal/markup/layout"
	"github.com/partsize/partsize/calc/internal/wording/rollout"
)

// Moves is the file for kafka-reassign-partitions.sh, with the steps that run it. The steps are not among the warnings.
type Moves struct {
	export.Output
	Summary string          // how much is copied, and how full the disks get; may be ""
	Steps   []PlacementStep // nil unless they may be run. If there is a file, the first has it.
	// Script is the commands that change the topics, or "". If there are steps, it is the Code of one.
	Script     string
	RunsSteps  bool // other steps run it from that file, each with an argument
	NeedsRacks bool // racks=1 would complete the input, if the brokers have no racks
}

func movesOf(r rollout.Reassignment) Moves {
	m := Moves{Text: r.File, Warnings: r.Warnings, Incomplete: r.Incomplete, Summary: r.Summary}
	for _, step := range r.Steps {
		m.Steps = append(m.Steps, PlacementStep(step))
	}
	return m
}

// ExportMoves returns the reassignment of a scenario. With placement=balanced, it belongs to the commands of [ExportTopics].
// a is the scenario's answer to [Cluster], or nil. The error is an [*Invalid].
func ExportMoves(ctx context.Context, s *Scenario, a *Answer) (Moves, error) {
	r := &resolvedPlan{source: s, today: Change{After: s}.today()}
	r.findNeeds()
	if !r.needs.Needed && !r.needs.Planned && !s.isBalanced() {
		return suggestedMoves(ctx, s, a)
	}
	r, err := resolvePlan(ctx, s, a, nil)
	if err == nil && r.guide == nil && r.needs.Planned {
		err = r.place(ctx, a)
	}
	if err != nil {
		return Moves{}, err
	}
	return r.moves(ctx)
}

// Moves returns the reassignment that a comparison of both sides simulates, and no suggested move. Its steps include the commands of
// [Change.Export]. Without a baseline, it is [ExportMoves]. The error is an [*Invalid].
func (c Change) Moves(ctx context.Context) (Moves, error) {
	if c.Before == nil || c.After.in.Input.MayBeExample {
		return ExportMoves(ctx, c.After, nil)
	}
	r, err := c.resolve(ctx, true)
	if err != nil {
		return Moves{}, err
	}
	return r.moves(ctx)
}

func (r *resolvedPlan) moves(ctx context.Context) (m Moves, err error) {
	topics, err := r.writeTopics(ctx, KafkaTopics)
	if err != nil {
		return m, err
	}
	configs := r.configs(ctx, topics)
	if r.guide != nil {
		m = r.movesWith(configs)
		if configs.After != "" { // the steps replace the config export, so nobody would see its warnings
			all := Exported{Output: m.Output}
			all.warn(topics.Flat().Warnings...)
			m.Output = all.Output
		}
		r.warnOfDisks(&m.Output)
		return m, nil
	}
	m.Script = configs.Script
	m.Warnings = nonEmpty(r.unplanned())
	m.Incomplete = m.Warnings != nil || m.Script != "" || topics.Incomplete
	if m.Warnings == nil {
		m.Warnings = []string{"The change moves no replica. To balance the disks too, add placement=balanced."}
	}
	r.warnOfDisks(&m.Output)
	return m, nil
}

// movesWith returns the planned moves, with the commands for the topics around them.
func (r *resolvedPlan) movesWith(configs rollout.Configs) Moves {
	g := r.guide
	if r.shortfall != "" {
		return movesOf(rollout.Reassignment{Warnings: r.missing(), Incomplete: true})
	}
	m, unset := movesOf(g.Reassignment(configs)), r.unsetMinInSync()
	m.NeedsRacks = g.LacksOnlyRacks()
	if m.Steps != nil || !m.Incomplete {
		m.Script, m.RunsSteps = configs.Script, configs.HasSteps()
		m.Warnings = slices.Concat(m.Warnings, r.caveats(), unset)
		m.Incomplete = m.Incomplete || unset != nil || m.Steps == nil && m.Script != ""
	}
	m.Warnings = slices.Concat(m.Warnings, nonEmpty(r.simulated.uploadFirst()), r.simulated.Warnings)
	return m
}

// HasStepsOf reports whether a config export can stand for the script that the steps of some moves run.
func (e Exported) HasStepsOf(m Moves) bool {
	return e.isScript && advice.SameSteps(e.On(time.Time{}).Text, m.Script)
}

// Instructions returns the summary and the numbered steps for a terminal. Each command has a line of its own.
func (m Moves) Instructions() string {
	var t layout.Terminal
	if m.Summary != "" {
		t.Paragraph(m.Summary)
	}
	for i, step := range m.Steps {
		t.WriteString("\n")
		t.Item(fmt.Sprintf("%d.", i+1), step.Text, step.Note, nil)
		if step.File == "" {
			const indent = "     "
			t.WriteString(indent + strings.ReplaceAll(step.Code, "\n", "\n"+indent) + "\n")
		}
	}
	return strings.TrimPrefix(t.String(), "\n")
}

// suggestedMoves returns the moves that even out the log directories of each broker.
func suggestedMoves(ctx context.Context, s *Scenario, a *Answer) (_ Moves, err error) {
	if a == nil || !a.isCluster() {
		if a, err = Ask(ctx, s.forSelected(), Cluster{}); err != nil {
			return Moves{}, err
		}
	}
	r := a.ofCluster()
	refused := func(reason string) (Moves, error) {
		return movesOf(rollout.Reassignment{Warnings: []string{reason}, Incomplete: true}), nil
	}
	if !s.in.Offer().HasBrokerDisks() {
		return refused(rollout.PlacedByService(s.in.Offer().Service.Name))
	} else if d := r.disks.Description(); cluster.Reassigns(d) || cluster.ChangesReplication(d) {
		return refused(rollout.NeedsScan) // the moves would start from replicas that are not there yet
	}
	o := rollout.Suggested(r.logDirs, s.Inventory(), r.disks.FullAt())
	o.Warnings = append(o.Warnings, a.Warnings...)
	if o.File != "" && s.changesConfigs() {
		o.Warnings = append(o.Warnings, notApplied)
	}
	if o.File == "" && !o.Incomplete {
		o.Warnings = append(o.Warnings, "No moves are suggested within any broker. For moves between brokers, set placement=balanced.")
	}
	return movesOf(o), nil
}
