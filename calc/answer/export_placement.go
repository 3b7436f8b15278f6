package answer

import (
	"context"
	"fmt"
	"slices"
	"strings"

	"github.com/partsize/partsize/calc"
	"github.com/partsize/partsize/calc/export"
	"github.com/partsize/partsize/calc/fleet"
	"github.com/partsize/partsize/calc/internal/base/intmath"
	"github.com/partsize/partsize/calc/internal/cluster"
	"github.com/partsize/partsize/calc/internal/load/scenario"
	"github.com/partsize/partsize/calc/internal/markup/advice"
	"github.com/partsize/partsize/calc/internal/wording/rollout"
	"github.com/partsize/partsize/calc/inventory"
	"github.com/partsize/partsize/calc/link"
	"github.com/partsize/partsize/calc/sizing"
)

// Placement is the steps that give a real cluster the balanced placement. Its texts are ready to show.
type Placement struct {
	Title   string
	Summary string // who receives how much; "" if nothing is copied
	Brokers string // describes the real brokers; "" if they are unknown

	Missing    []string // what to add or change. There may still be steps, for moves within brokers.
	NeedsScan  bool     // a scan of the cluster would complete the input
	NeedsRacks bool     // so would racks=1, if the brokers have no racks

	Figures    []PlacementFigure // nil if nothing is copied
	Warnings   []string
	Steps      []PlacementStep
	Incomplete bool // the steps do not lead to the simulated result
}

// PlacementFigure is a number about a move, such as the bytes to copy.
type PlacementFigure struct{ Label, Value, Note string }

// PlacementStep is a step of a [Placement].
type PlacementStep struct {
	Text string // what to do
	Code string // commands, or the content of File
	File string // the name under which to save Code, or ""
	Note string // conditions and side effects
}

// ExportPlacement returns the steps that create a plan's new topics and move its existing replicas, as placement=balanced
// assumes. a is the answer with that placement, as in [ExportTopics]. scan has further files of the real cluster, whose brokers
// replace those of a plan for a new cluster. The error is an [*Invalid].
func ExportPlacement(ctx context.Context, s *Scenario, a *Answer, scan ...inventory.Source) (Placement, error) {
	if link.Pairs(s.in.Settings).Get("placement") != "balanced" {
		s = s.With(nil, calc.Pair{Key: "placement", Value: "balanced"})
	}
	r, err := resolvePlan(ctx, s, a, scan)
	if err != nil {
		return Placement{}, err
	}
	g := r.guide
	p := Placement{
		Title: g.Title(), Summary: g.Summary(), Brokers: g.Cluster(), Missing: r.missing(), NeedsRacks: g.LacksRacks,
		Warnings: slices.Concat(nonEmpty(rollout.Outage(g.Down)), g.Warnings(), r.caveats()),
	}
	p.NeedsScan = p.Missing != nil
	p.Incomplete = g.Incomplete() || p.NeedsScan
	for _, f := range g.Figures() {
		p.Figures = append(p.Figures, PlacementFigure(f))
	}
	if len(g.Created) > 0 {
		if p.NeedsScan {
			return Placement{Title: p.Title, Missing: p.Missing, NeedsScan: true, NeedsRacks: p.NeedsRacks, Incomplete: true}, nil
		}
		topics, err := r.writeTopics(ctx, KafkaTopics)
		p.Incomplete = p.Incomplete || topics.Incomplete
		p.Warnings = append(p.Warnings, topics.Flat().Warnings...)
		if err != nil || topics.Text == "" {
			return p, err
		}
		create := PlacementStep{Text: "Create the topics before any producer starts.", Code: topics.Text, File: "create-topics.sh"}
		create.Note = advice.CreateKeepsExisting
		p.Steps = []PlacementStep{create, PlacementStep(advice.CheckCreation())}
	}
	for _, step := range g.Steps() {
		p.Steps = append(p.Steps, PlacementStep(step))
	}
	return p, nil
}

func nonEmpty(sentences ...string) (all []string) {
	for _, sentence := range sentences {
		if sentence != "" {
			all = append(all, sentence)
		}
	}
	return all
}

// isBalanced reports whether a setting, a description or an edit of a plan selects the balanced placement.
func (s *Scenario) isBalanced() bool {
	c, _ := s.in.Cluster() // the export reports the problems
	return c.Description != nil && cluster.BrokersOf(c.Description).Balanced
}

// missing says why the balanced placement cannot be exported in full.
func (r *resolvedPlan) missing() []string { return nonEmpty(r.guide.Missing(), r.shortfall) }

func (r *resolvedPlan) caveats() []string {
	return slices.Concat(r.simulated.fullOtherwise(), nonEmpty(r.simulated.sharedVolume), r.pendingConfigs())
}

// pendingConfigs warns if the moves were planned for configs that the cluster may not have yet.
func (r *resolvedPlan) pendingConfigs() []string {
	if r.guide.Copies == 0 || len(r.guide.Created) > 0 { // the commands for new topics have the changes
		return nil
	}
	if r.source.changesConfigs() || r.answer != nil && solvedConfigs(r.answer) != nil {
		return []string{notApplied}
	}
	return nil
}

const notApplied = "The moves are planned for your changed settings, but do not apply them. Export those separately."

// changesConfigs reports whether a setting, a file or a plan has configs that the running cluster may not have.
func (s *Scenario) changesConfigs() bool {
	isConfig := func(p calc.Pair) bool {
		row, _, known := calc.SettingOf(p.Key[strings.LastIndexByte(p.Key, ':')+1:])
		return known && !row.Own
	}
	topics, _, _ := s.in.StatedTopics() // the export has reported any problem
	return slices.ContainsFunc(s.in.Settings, isConfig) || slices.ContainsFunc(topics, func(t scenario.StatedTopic) bool {
		typed := t.With(scenario.Typed).Without(countKeys...)
		return t.Runs && slices.ContainsFunc(typed, isConfig) && changeFromToday(t, typed).settings() != nil
	})
}

// place simulates the balanced placement on the real brokers. a is the plan's answer, or nil if it has none for these files.
func (r *resolvedPlan) place(ctx context.Context, a *Answer) (err error) {
	s, sized := r.solved(), 0
	if r.answer != nil {
		if solution, ok := r.answer.Detail.(*sizing.Result); ok && solution.Brokers != nil {
			sized = *solution.Brokers
		}
	}
	if d := s.in.Document; d != nil && len(d.Today) == 0 && len(s.in.Files) > 0 {
		s = s.onRealBrokers()
		a = nil
	}
	if a != nil {
		if result, ok := a.Detail.(*fleet.Result); ok {
			r.simulated = a
			r.guide = rollout.Of(result)
		}
	}
	if r.guide == nil {
		r.simulated, err = Ask(ctx, s, Cluster{Seeds: 1, AnswerOnly: true})
		if err != nil {
			return err
		}
		r.guide = rollout.Of(r.simulated.Detail.(*fleet.Result))
	}
	g := r.guide
	limit := calc.Bytes(intmath.MulDiv(int64(g.Peak.Size), s.in.Goals.UsageLimit(), 100*100))
	if g.Proof == cluster.Proven && len(g.Created) > 0 && len(g.Brokers) < sized && g.Peak.Used > limit {
		r.shortfall = fmt.Sprintf("The plan needs %d brokers, but the cluster has %d. Even if balanced, the fullest disk would reach %s. "+
			"Add brokers and scan again, or change the plan.", sized, len(g.Brokers), g.Level(g.Peak))
	}
	return nil
}

// onRealBrokers returns the plan for a new cluster without the counts and sizes that its files show.
func (s *Scenario) onRealBrokers() *Scenario {
	c, _ := s.in.Cluster() // the plan's own brokers need not be valid
	if c.Description == nil {
		return s
	}
	keys := cluster.LiveKeys(c.Description)
	return s.edited(func(in *scenario.Input) {
		in.Document = new(*in.Document)
		in.Document.Cluster = in.Document.Cluster.Without(keys...)
		in.Settings = link.Pairs(in.Settings).Without(keys...)
	})
}

// addPlacement adds to the export of a plan's topics what else its balanced placement needs.
func (r *resolvedPlan) addPlacement(e *Exported, format export.Format) {
	g := r.guide
	var needs []string
	switch {
	case format == export.Properties:
		return
	case len(g.Created) > 0 && format != KafkaTopics:
		needs = []string{cannotAssign}
	case len(g.Created) > 0 && r.missing() != nil:
		*e = Exported{} // plain commands would give Kafka's own placement
		needs = r.missing()
	case g.Copies > 0 || g.Proof != cluster.Proven || g.LacksRacks:
		needs = []string{"The balanced placement also moves existing replicas. Export the reassignment for the same input too."}
	case g.Moves != nil:
		needs = []string{"These commands cannot choose log directories. " +
			"Export the reassignment for the same input too, and run it before any producer starts."}
	}
	e.Incomplete = e.Incomplete || needs != nil
	e.Warnings = slices.Concat(nonEmpty(rollout.Outage(g.Down)), needs, e.Warnings, g.Warnings(), r.simulated.fullOtherwise())
}

const cannotAssign = "This format cannot assign replicas to brokers, so it does not give the balanced placement. " +
	"Use the commands for Kafka's own tools, or size the cluster for Kafka's own placement."
