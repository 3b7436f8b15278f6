package fit

import (
	"github.com/partsize/partsize/calc/internal/load/scenario"
	"github.com/partsize/partsize/calc/internal/wording/brief"
)

// OrphansAlert leads the headline of an input whose remote segments can outlive their metadata.
var OrphansAlert brief.Part = brief.Finding{Verdict: brief.AtRisk, Fact: brief.Orphans{}}

// MetadataCauses returns why the metadata is at risk, with the fix, or else that it is safe.
func MetadataCauses(r *scenario.MetadataRisk) (causes []brief.Part) {
	if r.Compacted {
		causes = append(causes, brief.CompactedMetadata{})
	}
	if r.TooShort() {
		causes = append(causes, brief.ShortMetadata{Topics: r.Topics, Kept: r.Kept, Retention: r.Retention, Advised: r.Advised})
	}
	if r.SizeLimited {
		causes = append(causes, brief.LimitedMetadata{})
	}
	if causes == nil && !r.Orphans {
		causes = append(causes, brief.SafeMetadata{Retention: r.Retention, HasTopics: r.HasTopics})
	}
	return causes
}
