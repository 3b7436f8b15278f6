package scenario

import (
	"context"
	"slices"

	"github.com/partsize/partsize/calc"
)

// This file has the shortcut of a metadata check for a picture, which draws the segments at risk, but no size of the metadata topic.

type onlyRiskKey struct{}

// ForRiskOnly returns a context in which a finding with [calc.VerdictUnbounded] lacks its sizes, its example and its advice. They take
// the simulation of a year. It is no field of the question, because an exported name there would be permanent.
func ForRiskOnly(ctx context.Context) context.Context {
	return context.WithValue(ctx, onlyRiskKey{}, true)
}

// RunFor is [MetadataCheck.Run], with that shortcut if ctx is from [ForRiskOnly].
func (c *MetadataCheck) RunFor(ctx context.Context, progress func(permille int64) bool) (calc.MetadataFinding, error) {
	if ctx.Value(onlyRiskKey{}) != nil {
		if finding, ok := c.unbounded(); ok {
			return finding, nil
		}
	}
	return c.Run(progress)
}

// unbounded returns the part of the finding that follows from the settings. ok is false if any metadata can be deleted.
func (c *MetadataCheck) unbounded() (f calc.MetadataFinding, ok bool) {
	f, err := c.Check.Run(func(int64) bool { return false }) // a canceled run has only that part
	isCompacted := slices.ContainsFunc(f.Traps, func(t calc.Trap) bool { return t.Kind == calc.TrapCompacted })
	if err != nil || f.Retention >= 0 || f.Config.Log.RetentionBytes >= 0 || isCompacted {
		return f, false
	}
	f.Verdict, f.Covered = calc.VerdictUnbounded, true
	return f, true
}
