package view

import (
	"slices"

	"github.com/partsize/partsize/calc/link"
)

// This file has what the page needs to know of a plan that changes a running cluster.

// Keys of a plan's cluster.
const (
	FactorKey = "throughput.factor" // multiplies the throughput of today's topics
	UsedKey   = "disk.used"         // of a typed baseline: the usage of its disks, in place of its topics
)

// HasToday reports whether a plan starts from a running cluster, which was either typed or read from files.
func HasToday(d *Document) bool { return d.Baseline != nil || len(d.Today) > 0 }

// MatchRows returns for each row the index of the earlier row with its name, or -1. Equal names match in their order.
func MatchRows(earlier, rows []Row) []int {
	byName := make(map[string][]int, len(earlier))
	for i, row := range earlier {
		byName[row.Label()] = append(byName[row.Label()], i)
	}
	matches := make([]int, len(rows))
	for i, row := range rows {
		if matches[i] = -1; len(byName[row.Label()]) > 0 {
			matches[i], byName[row.Label()] = byName[row.Label()][0], byName[row.Label()][1:]
		}
	}
	return matches
}

// Change is a plan beside the cluster that it starts from.
type Change struct {
	Before Document
	Rows   []int // as in [MatchRows]
}

// ChangeOf returns nil unless a plan has a cluster of today.
func ChangeOf(d *Document) *Change {
	before, ok := d.BeforeChange()
	if !ok {
		return nil
	}
	return &Change{before, MatchRows(before.Topics, d.Topics)}
}

// Today returns a row as it is today, or nil if it is new. c may be nil.
func (c *Change) Today(row int) *Row {
	if c == nil || c.Rows[row] < 0 {
		return nil
	}
	return &c.Before.Topics[c.Rows[row]]
}

// OnlyMovesReplicas reports whether a plan differs from today, and only in its brokers, its disks or its placement.
func (c *Change) OnlyMovesReplicas(d *Document) bool {
	hardware := []string{"brokers", link.Racks, LogDirs, "volumes", "disk", PlacementKey, link.Survive}
	before, after := c.Before, *d
	before.Question, after.Baseline = after.Question, nil
	if before.Equal(after) {
		return slices.Contains(hardware, d.Question)
	}
	before.Cluster, after.Cluster = before.Cluster.Without(hardware...), after.Cluster.Without(hardware...)
	return before.Equal(after)
}
