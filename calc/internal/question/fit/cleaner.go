package fit

import (
	"slices"

	"github.com/partsize/partsize/calc/internal/cluster"
	"github.com/partsize/partsize/calc/internal/wording/brief"
)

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
