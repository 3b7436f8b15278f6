package scenario

import (
	"slices"

	"github.com/partsize/partsize/calc/core"
)

// This file has the shortcut of a metadata check for a picture, which draws the segments at risk, but no size of the metadata topic.

// Unbounded returns the part of the finding that follows from the settings. ok is false if any metadata can be deleted.
func (c *MetadataCheck) Unbounded() (f core.MetadataFinding, ok bool) {
	f, err := c.Check.Run(func(int64) bool { return false }) // a canceled run has only that part
	isCompacted := slices.ContainsFunc(f.Traps, func(t core.Trap) bool { return t.Kind == core.TrapCompacted })
	if err != nil || f.Retention >= 0 || f.Config.Log.RetentionBytes >= 0 || isCompacted {
		return f, false
	}
	f.Verdict, f.Covered = core.VerdictUnbounded, true
	return f, true
}
