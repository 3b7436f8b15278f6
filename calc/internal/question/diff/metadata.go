package diff

import (
	"slices"

	"github.com/partsize/partsize/calc/internal/question/fit"
	"github.com/partsize/partsize/calc/internal/wording/brief"
	"github.com/partsize/partsize/calc/internal/wording/changes"
	"github.com/partsize/partsize/calc/units"
)

// This file has the risk that remote segments outlive their metadata (KAFKA-15682).

// orphans reports whether the change causes the risk, or makes it worse.
func (r *Result) orphans() bool {
	old, now := r.metadata.Before, r.metadata.After
	switch {
	case now == nil || !now.Orphans:
		return false
	case old == nil || !old.Orphans || isLonger(old.Retention, now.Retention) || isLonger(now.Kept, old.Kept):
		return true
	}
	return slices.ContainsFunc(now.Topics, func(name string) bool { return !slices.Contains(old.Topics, name) }) ||
		slices.ContainsFunc(r.Topics, func(t Topic) bool {
			return t.before != nil && t.after != nil && slices.Contains(now.Topics, t.Name) && isLonger(t.after.log.RetentionMs, t.before.log.RetentionMs)
		})
}

// isLonger compares two retention times or sizes. A negative one is unlimited.
func isLonger[T units.Millis | units.Bytes](a, b T) bool { return b >= 0 && (a < 0 || a > b) }

// limitsMetadata reports whether the change gives the metadata a size limit, which is unsafe at a higher throughput.
func (r *Result) limitsMetadata() bool {
	old, now := r.metadata.Before, r.metadata.After
	return now != nil && now.SizeLimited && (old == nil || !old.SizeLimited)
}

// metadataFinding says why the metadata is at risk after the change, or returns "".
func (r *Result) metadataFinding(q quote) string {
	if r.metadata.After == nil || !r.metadata.After.Orphans && !r.metadata.After.SizeLimited {
		return ""
	}
	risk := *r.metadata.After
	risk.Topics = quoted(risk.Topics, q)
	causes := fit.MetadataCauses(&risk)
	if risk.Orphans && !r.orphans() { // the headline has no alert
		causes = slices.Insert(causes, 0, brief.Part(brief.Finding{Fact: brief.Orphans{}, Only: []brief.Part{changes.AlsoBefore{}}}))
	}
	return r.words().Sentences(causes...)
}
