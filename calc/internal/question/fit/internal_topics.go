package fit

import (
	"slices"

	"github.com/partsize/partsize/calc/internal/cluster"
	"github.com/partsize/partsize/calc/internal/load/metadatarisk"
	"github.com/partsize/partsize/calc/internal/wording/brief"
)

// This file has the findings about Kafka's own topics.

// AddCleanerOff says that __consumer_offsets has no limit if the brokers have no log cleaner. ofDisks reports that the answer
// judges or sizes a disk, which then lasts for an unknown time.
func AddCleanerOff(d *brief.Draft, all *cluster.Description, ofDisks bool) {
	setting, isOff := cluster.CleanerOff(all)
	if !isOff {
		return
	}
	entry := brief.Entry{Rank: brief.Warning, Says: brief.CleanerOff(setting)}
	if ofDisks {
		entry.Rank = brief.Risk
		entry.Status = brief.Tight
		entry.Clause = brief.OffsetsGrow{}
	}
	d.Add(entry)
	d.Unused = slices.DeleteFunc(slices.Clone(d.Unused), func(key string) bool { return key == setting.Key })
}

// OrphansAlert leads the headline of an input whose remote segments can outlive their metadata.
var OrphansAlert brief.Part = brief.Finding{Verdict: brief.AtRisk, Fact: brief.Orphans{}}

// MetadataCauses returns why the metadata is at risk, with the fix, or else that it is safe.
func MetadataCauses(r *metadatarisk.Risk) (causes []brief.Part) {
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
