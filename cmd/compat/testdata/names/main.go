// Command names uses every name that docs/go-api.md supports, with the type that it had in e708c724 or when it was added. If it no
// longer builds, a user's program does not either.
//
// A test finds fields as pkg.Type{}.Field, and methods as pkg.Type.Method or (*pkg.Type).Method.
package main

import (
	"context"
	"io"
	"iter"
	"log"
	"strings"

	"github.com/partsize/partsize/calc"
	"github.com/partsize/partsize/calc/answer"
	"github.com/partsize/partsize/calc/card"
	"github.com/partsize/partsize/calc/export"
	"github.com/partsize/partsize/calc/inventory"
	"github.com/partsize/partsize/calc/sim"
	"github.com/partsize/partsize/calc/units"
	"github.com/partsize/partsize/cmd/partsize/formats"
)

// Input. testdata/edit shows what a program does with Scenario.Inventory.
var (
	_ func(answer.Input) *answer.Scenario                                       = answer.Load
	_ func(...string) answer.Input                                              = answer.InputOf
	_ []inventory.Source                                                        = answer.Input{}.Files
	_ []calc.Pair                                                               = answer.Input{}.Settings
	_ bool                                                                      = answer.Input{}.ReadOnlyInventory
	_ func(*answer.Scenario, []inventory.Source, ...calc.Pair) *answer.Scenario = (*answer.Scenario).With
	_                                                                           = (*answer.Scenario).Inventory
	_                                                                           = append(listOf(answer.Input{}.Read), formats.ReadFiles)
	_ string                                                                    = inventory.Source{}.Name
	_ []byte                                                                    = inventory.Source{}.Data
	_ []string                                                                  = listOf(calc.Pair{}.Key, calc.Pair{}.Value)
)

// Questions.
var (
	_ func(context.Context, *answer.Scenario, answer.Question) (*answer.Answer, error)  = answer.Ask
	_ func(context.Context, *answer.Scenario, *answer.Scenario) (*answer.Answer, error) = answer.CompareClusters

	_ = []answer.Question{answer.Size{}, answer.Cluster{}, answer.Scan{}, answer.Partition{}, answer.Compare{}, answer.Diff{}, answer.Service{}, answer.Metadata{}}

	_ *answer.Scenario     = answer.Compare{}.With
	_ [][]inventory.Source = listOf(answer.Diff{}.Before, answer.Diff{}.After)
	_ string               = answer.Service{}.ID
	_ error                = &answer.Invalid{}
)

// Answers and verdicts.
var (
	_ func(*answer.Answer) answer.Brief                    = (*answer.Answer).Brief
	_ func(*answer.Answer) *answer.Plan                    = (*answer.Answer).Plan
	_ func(*answer.Answer, io.Writer, answer.Format) error = (*answer.Answer).Write

	_                 = listOf(answer.Answer{}.Status, answer.OK, answer.Fails, answer.InputNeeded)
	_ string          = answer.Answer{}.Summary
	_ *answer.LogDir  = answer.Answer{}.Fullest
	_ []units.Bytes   = listOf(answer.LogDir{}.Peak, answer.LogDir{}.Size)
	_                 = len(answer.Plan{}.Cases) + len(answer.Plan{}.Breakdown)
	_ []answer.Format = listOf(answer.Text, answer.JSON)
	_ []string        = listOf(answer.Brief{}.Status, answer.StatusOK, answer.StatusTight, answer.StatusUnknown, answer.StatusFails)
	_ string          = answer.Brief{}.Headline
	_ []answer.Bar    = answer.Brief{}.Bars
	_ []answer.Fix    = answer.Brief{}.Fixes
	_ string          = answer.Bar{}.Label
	_ []string        = answer.Fix{}.Settings
	_ bool            = answer.Fix{}.DeletesRecords
)

// Changes.
var (
	_ func(context.Context, answer.Change, export.Format) (export.Output, error) = answer.Export

	_ []*answer.Scenario = listOf(answer.Change{}.Before, answer.Change{}.After)
	_ []export.Format    = listOf(export.KafkaConfigs, export.Properties, export.Strimzi, export.Terraform, export.JSON)
	_ string             = export.Output{}.Text
	_ []string           = export.Output{}.Warnings
	_ bool               = export.Output{}.Incomplete
)

// One partition and its log.
var (
	_ func() calc.Input                                                  = calc.Defaults
	_ func(*calc.Input, string, string) error                            = (*calc.Input).Set
	_ func(calc.Input, string) string                                    = calc.Input.Get
	_ func(calc.Input) iter.Seq2[string, string]                         = calc.Input.Changed
	_ func(calc.Input) (calc.Scenario, error)                            = calc.NewScenario
	_ func(calc.Scenario) sim.LogConfig                                  = calc.Scenario.Log
	_ func(calc.Scenario) units.Bytes                                    = calc.Scenario.LargestBatch
	_ func(calc.Scenario, units.Millis) units.Bytes                      = calc.Scenario.MostBytes
	_ func(calc.Scenario) sim.Plan                                       = calc.Scenario.Plan
	_ func(calc.Scenario) calc.Answer                                    = calc.Run
	_ *sim.Timeline                                                      = calc.Answer{}.Timeline
	_ func(sim.Plan, sim.Regular, func(units.Millis) bool) *sim.Timeline = sim.RunPlan
	_ func(sim.Plan) *sim.Simulation                                     = sim.NewSimulation
	_ func(*sim.Simulation) (units.Millis, bool)                         = (*sim.Simulation).Next
	_ units.Millis                                                       = sim.LogConfig{}.RetentionMs
	_ units.Bytes                                                        = sim.LogConfig{}.SegmentBytes
)

// Quantities.
var (
	_ []func(string) (units.Bytes, error) = listOf(units.ParseBytes, calc.ParseBytes)
	_ func(string) (units.Millis, error)  = units.ParseMillis
	_ func(string) (units.Rate, error)    = units.ParseRate
	_ []func(units.Bytes) string          = listOf(units.Bytes.Decimal, units.Bytes.Exact, units.Bytes.Text)
	_ units.Millis                        = calc.Day
)

// Pictures.
var (
	_ answer.Input                                            = card.Command{}.Input
	_ func(s, today *answer.Scenario) (*answer.Answer, error) = card.Command{}.Ask
	_ func(card.Command) (*card.Figure, error)                = card.Command.Figure
	_ []func(*card.Figure, card.Placement) string             = listOf((*card.Figure).HTML, (*card.Figure).Markdown)
	_ string                                                  = card.Placement{}.Site
)

func listOf[T any](values ...T) []T { return values }

// main uses the packages that have no example of their own.
func main() {
	simulate()
	draw()
	exportChange()
}

func simulate() {
	in := calc.Defaults()
	for key, value := range map[string]string{"produce": "1MB/s", "retention.ms": "1d"} {
		if err := in.Set(key, value); err != nil {
			log.Fatal(err)
		}
	}
	plan := must(calc.NewScenario(in)).Plan()
	peak := (*sim.Timeline).Peak(sim.RunPlan(plan, sim.Regular{}, nil)).Log.Bytes
	var stepped units.Bytes
	for s := sim.NewSimulation(plan); stepped < peak; (*sim.Simulation).Step(s) {
		if _, ok := s.Next(); !ok {
			break
		}
		stepped = max(stepped, (*sim.Simulation).Usage(s).Log)
	}
	if day := must(units.ParseBytes("86.4GB")); min(peak, stepped) < day || max(peak, stepped) > day+day/10 {
		log.Fatalf("one day at 1 MB/s peaks at %s, and step by step at %s", peak, stepped)
	}
}

var cluster = answer.InputOf("throughput=10MB/s", "partitions=12", "replicas=3", "brokers=3", "disk=2TB", "retention=1d")

func draw() {
	ask := func(s, _ *answer.Scenario) (*answer.Answer, error) {
		return answer.Ask(context.Background(), s, answer.Cluster{})
	}
	figure := must(card.Command{Input: cluster, Ask: ask}.Figure())
	expect(figure.Markdown(card.Placement{Site: "https://example.com/"}), "https://example.com/#v=1")
}

func exportChange() {
	before := answer.Load(cluster)
	change := answer.Change{Before: before, After: before.With(nil, calc.Pair{Key: "retention.ms", Value: "2d"})}
	expect(must(answer.Export(context.Background(), change, export.KafkaConfigs)).Text, "retention.ms=172800000")
}

func expect(text, part string) {
	if !strings.Contains(text, part) {
		log.Fatalf("%q is missing in:\n%s", part, text)
	}
}

func must[T any](value T, err error) T {
	if err != nil {
		log.Fatal(err)
	}
	return value
}
