// Package calc calculates how much disk space a Kafka partition uses over time, from Kafka's own
// configuration keys and a description of the workload.
//
// Most programs should start with Load and Ask of package
// [github.com/partsize/partsize/calc/answer], which ask the same questions as the CLI and the page.
// See https://partsize.github.io/partsize/docs/go-api.html, which is docs/go-api.md in the source.
//
// This package simulates one partition directly. [NewScenario] validates an [Input] and fills in the
// defaults. [Run] returns an [Answer] with the peak, the steady state and the worst case.
//
// The model is a pure function: it does no I/O, reads no clock, and gives the same result on every
// platform. The simulation itself is in package sim, and quantities are in package units.
package calc
