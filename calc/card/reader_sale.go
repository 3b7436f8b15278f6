package card

import (
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/partsize/partsize/calc/answer"
	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/internal/cluster"
	"github.com/partsize/partsize/calc/internal/load/fields"
	"github.com/partsize/partsize/calc/internal/load/planfile"
	"github.com/partsize/partsize/calc/internal/load/scenario"
)

// This file handles a reader's edits that conflict with the times of a load or a cut. The reader may have no field for those.

// withoutCut returns the card of a reader who has removed the author's cut, so that its end has nothing to restore. It is nil for other edits.
func withoutCut(source Source, varied bool) *builder {
	if source.State.Options.Get(planfile.RestoreKey) == "" {
		return nil
	}
	source.Changes = append(slices.Clip(source.Changes), core.Pair{Key: cluster.RestoreKey, Value: scenario.Never})
	if b, err := newBuilder(source, varied).withLink(source); err == nil && len(b.answer.Brief().Shortened) == 0 {
		return b
	}
	return nil
}

// conflicts say why an edit does not suit the setting of each time.
var conflicts = map[string]string{
	cluster.ForKey:     "does not suit a load that ends, which must raise the throughput",
	cluster.InKey:      "leaves the load outside the time that the chart covers",
	cluster.RestoreKey: "does not suit the restore, which must follow the cut within a year",
}

// inReadersTerms restates the problem of such a time as that of an edit, without the advice about other settings.
func inReadersTerms(err error, edits []core.Pair) error {
	invalid, ok := errors.AsType[*answer.Invalid](err)
	if !ok {
		return err
	}
	for _, p := range invalid.Problems {
		conflict := conflicts[p.Key]
		if conflict == "" {
			continue
		}
		if slices.ContainsFunc(edits, func(edit core.Pair) bool { return fields.Named(edit.Key).Key == fields.Named(p.Key).Key }) {
			problem, _, _ := strings.Cut(p.Text, "; ")
			return errors.New(problem)
		}
		last := edits[len(edits)-1]
		return fmt.Errorf("%s=%s: %s", last.Key, last.Value, conflict)
	}
	return err
}
