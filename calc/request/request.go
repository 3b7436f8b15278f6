// Package request turns a link into the input of each simulation.
//
// This package is frozen, and gains no new names. New programs should use package answer.
package request

import (
	"github.com/partsize/partsize/calc"
	"github.com/partsize/partsize/calc/internal/load/scenario"
	"github.com/partsize/partsize/calc/link"
)

// Input returns the main topic of a link, with the settings that its source did not show marked as unknown.
func Input(settings, options link.Pairs) calc.Input { return scenario.InputOfLink(settings, options) }

// Scenario is the part of a cluster that a link can hold.
type Scenario struct {
	Topics   []link.FurtherTopic
	Shared   link.Pairs // settings and options for all topics
	Warnings []string   // name what was left out
}
