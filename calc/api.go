package calc

import (
	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/units"
)

type (
	// Input is the settings of one topic and its workload, as text. Its supported methods are [core.Input.Set], [core.Input.Get] and
	// [core.Input.Changed].
	Input = core.Input
	// Pair is one setting, with the fields Key and Value.
	Pair = core.Pair
	// Scenario is a validated [Input]. Its supported methods are [core.Scenario.Log], [core.Scenario.LargestBatch],
	// [core.Scenario.MostBytes] and [core.Scenario.Plan].
	Scenario = core.Scenario
	// Answer is the result of [Run]. Its supported field is Timeline.
	Answer = core.Answer
)

// Day is 24 hours.
const Day = units.Day

// Defaults returns an input in which every setting has its default.
func Defaults() Input { return core.Defaults() }

// NewScenario validates an input, and fills in the defaults.
func NewScenario(in Input) (Scenario, error) { return core.NewScenario(in) }

// Run simulates one partition.
func Run(s Scenario) Answer { return core.Run(s) }

// ParseBytes calls [units.ParseBytes].
func ParseBytes(text string) (units.Bytes, error) { return units.ParseBytes(text) }
