package fit

import (
	"slices"

	"github.com/partsize/partsize/calc/internal/base/textfmt"
	"github.com/partsize/partsize/calc/internal/cluster"
	"github.com/partsize/partsize/calc/internal/model/outcome"
	"github.com/partsize/partsize/calc/internal/wording/brief"
)

// This file compares the open files and memory maps of all replicas on a broker with the limits of its process.

// IsTooManyMaps reports whether an entry of [Faults] is about a topic that alone exceeds the default of vm.max_map_count. No other
// fault of a topic makes a broker fail.
func IsTooManyMaps(e brief.Entry) bool { return e.Rank == brief.Failure }

// withProcessLimits adds the limits that a broker exceeds to the faults of the topics. The counts are maximums, so a limit that the user
// has chosen makes the answer tight. Linux's default is often raised, so it changes no status.
func (c *Cluster) withProcessLimits(faults []brief.Entry, w brief.Words) []brief.Entry {
	var files, maps int64
	for _, b := range c.result.Brokers {
		files = max(files, b.OpenFiles)
		maps = max(maps, b.MemoryMaps)
	}
	limits := cluster.ChosenLimits(c.result.Limits)
	exceeds := func(clause, says brief.Part) {
		if c.Fails() { // the headline is about the full disks
			clause = nil
		}
		faults = append(faults, brief.Entry{Rank: brief.Failure, Status: brief.Tight, Clause: clause, Says: says})
	}
	isMeasurable := !cluster.UnknownRatesIn(c.result).Any() && c.result.Growing == nil
	switch {
	case limits.MemoryMaps > 0:
		faults = slices.DeleteFunc(faults, IsTooManyMaps) // the default does not apply
		if maps > limits.MemoryMaps {
			exceeds(brief.Text("a broker can exceed vm.max_map_count"), w.Say("a broker maps up to %s index files, and fails above %s. Raise vm.max_map_count, or use larger segments",
				textfmt.Number(maps), textfmt.Number(limits.MemoryMaps)))
		}
	case isMeasurable && c.input.Service.Offer == nil:
		rank := brief.Failure
		if c.Fails() { // the count is for data that the disks cannot hold
			rank = brief.Detail
		}
		faults = WithDefaultMapLimit(faults, maps, rank)
	}
	if 0 < limits.OpenFiles && limits.OpenFiles < files {
		exceeds(brief.Text("a broker can exceed its limit on open files"), w.Say("a broker opens up to %s files, and fails above %s. Raise ulimit -n, or use larger segments",
			textfmt.Number(files), textfmt.Number(limits.OpenFiles)))
	}
	return faults
}

// WithDefaultMapLimit adds a warning if the memory maps of a broker exceed Linux's default, and no single topic's fault says so.
func WithDefaultMapLimit(faults []brief.Entry, maps int64, rank brief.Rank) []brief.Entry {
	if maps <= outcome.MapLimit || slices.ContainsFunc(faults, IsTooManyMaps) {
		return faults
	}
	says := brief.Words{}.Say("with all topics together, a broker maps up to %s index files. Raise vm.max_map_count, which is %s by default",
		textfmt.Number(maps), textfmt.Number(outcome.MapLimit))
	return append(faults, brief.Entry{Rank: rank, Says: says})
}
