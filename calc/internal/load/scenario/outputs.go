package scenario

import (
	"fmt"
	"path"
	"slices"

	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/internal/base/format"
	"github.com/partsize/partsize/calc/internal/cluster"
	"github.com/partsize/partsize/calc/internal/load/observe"
	"github.com/partsize/partsize/calc/internal/parse/gap"
	"github.com/partsize/partsize/calc/internal/parse/newer"
	"github.com/partsize/partsize/calc/inventory"
	"github.com/partsize/partsize/calc/kafkaconf"
	"github.com/partsize/partsize/calc/units"
)

// This file has what the outputs in the files leave open.

// Split returns the files with each paste split into its outputs.
func (in *Input) Split() *observe.Files {
	sources := cluster.Sources(in.Files)
	if in.split != nil && in.split.AreOf(sources) {
		return in.split
	}
	return observe.Split(sources, in.Brokers)
}

// hasDescription reports whether a file describes a cluster. The inventory has the others, with an entry for each output.
func (in *Input) hasDescription() bool {
	return slices.ContainsFunc(in.Files, func(f cluster.File) bool { return cluster.IsDescription(f.Data) })
}

// InFile names some lines, or else their file. Standard input and pasted text need no name.
func InFile(lines, file string) string {
	switch name := BaseName(observe.FileOf(file)); {
	case lines == "" && (name == "" || name == "-"):
		return "the input"
	case lines == "":
		return name
	case name == "" || name == "-":
		return lines
	default:
		return fmt.Sprintf("%s of %s", lines, name)
	}
}

// gapOfSkipped returns the gap for a notice of the kind [kafkaconf.SkippedOutput].
func gapOfSkipped(n inventory.Notice) gap.Gap {
	where := InFile(n.Subject, n.File)
	return gap.Gap{
		Missing: fmt.Sprintf("the skipped %s", where), Of: n.File, Next: gap.Advise("see the warnings"), Aside: true,
	}
}

// GapOfReplaced returns the gap for a replaced output in which a disk is above the usage limit.
func GapOfReplaced(where, disk string, used, size units.Bytes) gap.Gap {
	level := format.Share(min(used, size), size)
	return gap.Gap{
		Missing: fmt.Sprintf("proof that the earlier %s is outdated", level), About: gap.Usage, Aside: true,
		Next: gap.Do(fmt.Sprintf("remove %s, if that output is outdated", where)),
		Says: fmt.Sprintf("A replaced output shows %s at %s, and no date proves that it is older.", core.Printable(disk), level),
	}
}

// replacedLevels returns a gap for each replaced output in which a log directory of a description is above the usage limit.
func (s *Scenario) replacedLevels(d *cluster.Description) (gaps []gap.Gap) {
	var places []inventory.Place
	for _, n := range s.Input.Inventory.Warnings {
		if n.Kind != kafkaconf.EarlierUsage || slices.Contains(places, n.Place) {
			continue
		}
		id, dir := newer.ParseDir(n.Subject)
		size := sizeOfDir(d, id, dir)
		var now units.Bytes
		for _, replica := range s.Input.Inventory.Sizes {
			if size > 0 && replica.Broker != nil && *replica.Broker == id && replica.Dir == dir {
				now += replica.Bytes
			}
		}
		if size > 0 && n.AtMost > now && n.AtMost > s.Goals.UsageLimit().Of(size) {
			where := InFile(fmt.Sprintf("the output at line %d", max(n.Line, 1)), n.File)
			gaps, places = append(gaps, GapOfReplaced(where, dir, n.AtMost, size)), append(places, n.Place)
		}
	}
	return gaps
}

// sizeOfDir returns the size of a log directory, or else of the smallest one. It is 0 if none is known.
func sizeOfDir(d *cluster.Description, broker int32, name string) (smallest units.Bytes) {
	for _, b := range d.Brokers {
		for _, dir := range b.Dirs {
			if b.ID == broker && path.Clean(dir.Path) == path.Clean(name) {
				return dir.Size
			} else if smallest == 0 || dir.Size > 0 && dir.Size < smallest {
				smallest = dir.Size
			}
		}
	}
	return smallest
}
