package observe

import (
	"cmp"
	"path"
	"slices"

	"github.com/partsize/partsize/calc/internal/parse/newer"
	"github.com/partsize/partsize/calc/inventory"
	"github.com/partsize/partsize/calc/kafkaconf"
)

// This file lets a later output of df, du or ls replace an earlier one of the same broker.

// isSameBroker reports whether two outputs name the same broker, or else the same host.
func (out *output) isSameBroker(other *output) bool {
	if a, b := out.anyID(), other.anyID(); a != nil && b != nil {
		return *a == *b
	}
	return out.host != "" && out.host == other.host
}

// withoutOlder returns copies of some outputs, without what later ones replace. It adds a warning for each replacement.
func withoutOlder(outputs []*output, inv *inventory.Inventory) (all []*output) {
	filters := filtersOf(inv)
	for _, out := range outputs {
		out = new(*out)
		for _, earlier := range all {
			if !earlier.isSameBroker(out) {
				continue
			}
			older, next := earlier, out
			if a, b := older.listing, next.listing; a != nil && b != nil && a.zoned && b.zoned && a.latest > b.latest { // the dates know better
				older, next = next, older
			}
			inv.Warnings = append(inv.Warnings, next.replaceVolumes(older)...)
			inv.Warnings = append(inv.Warnings, next.replaceListing(older, filters[filter{next.name, kafkaconf.SomeReplicas}])...)
		}
		all = append(all, out)
	}
	return all
}

// replaceVolumes takes the volumes of an older output, and keeps its own where both have one.
func (out *output) replaceVolumes(older *output) []inventory.Notice {
	kept := slices.DeleteFunc(slices.Clone(older.volumes), func(old volume) bool {
		return slices.ContainsFunc(out.volumes, func(v volume) bool { return v.mount == old.mount })
	})
	if len(kept) == len(older.volumes) {
		return nil
	}
	for _, old := range older.volumes { // the newer command may not have named the log directory
		if i := slices.IndexFunc(out.volumes, func(v volume) bool { return v.mount == old.mount }); i >= 0 && old.asked != out.volumes[i].asked {
			same := out.volumes[i]
			same.asked = old.asked
			kept = append(kept, same)
		}
	}
	older.volumes, out.volumes = nil, slices.Concat(kept, out.volumes)
	return out.replaces(older, "df", false)
}

// replaceListing takes what only an older listing of the same command shows. filtered reports that the newer command leaves
// out partitions.
func (out *output) replaceListing(older *output, filtered bool) []inventory.Notice {
	next, old := out.listing, older.listing
	if next == nil || old == nil || next.ofDu != old.ofDu || next.unnamed || old.unnamed {
		return nil
	}
	listed, topics := map[partitionName]bool{}, map[string]bool{}
	for _, d := range next.logDirs {
		for _, r := range d.replicas {
			listed[r.partitionName], topics[r.topic] = true, true
		}
	}
	merged, replaced, partly := *next, false, false
	merged.logDirs = nil
	for _, d := range next.logDirs {
		merged.logDirs = append(merged.logDirs, new(*d))
	}
	for _, d := range old.logDirs {
		// Relative paths may be those of different directories.
		isSame := path.IsAbs(d.path) || slices.ContainsFunc(d.replicas, func(r replica) bool { return listed[r.partitionName] })
		i := slices.IndexFunc(next.logDirs, func(other *listedDir) bool { return other.path == d.path })
		if i >= 0 && !isSame {
			return nil
		}
		isWhole := i >= 0 && (next.logDirs[i].complete || next.logDirs[i].hasMetaFile && !filtered)
		kept := slices.DeleteFunc(slices.Clone(d.replicas), func(r replica) bool {
			return isWhole || listed[r.partitionName] || i >= 0 && next.ofDu && !filtered && topics[r.topic]
		})
		replaced, partly = replaced || isWhole || len(kept) < len(d.replicas), partly || len(kept) > 0
		if !isWhole && (i >= 0 || len(kept) > 0 || len(d.replicas) == 0) {
			dir := merged.logDir(d.path)
			dir.replicas, dir.complete = slices.Concat(dir.replicas, kept), d.complete
			if dir.other == nil {
				dir.other = d.other
			}
		}
	}
	if !replaced {
		return nil
	}
	if partly {
		merged.missing, merged.rounded = merged.missing+old.missing, merged.rounded || old.rounded
	}
	older.listing, out.listing = nil, &merged
	if next.ofDu {
		return out.replaces(older, "du", partly)
	}
	return out.replaces(older, "ls", partly)
}

// replaces gives an output the broker of the one that it replaces, and returns the warning.
func (out *output) replaces(older *output, command string, partly bool) []inventory.Notice {
	out.id, out.named = cmp.Or(out.id, older.id), cmp.Or(out.named, older.named)
	return []inventory.Notice{{
		Text: newer.Replaces(command, older.name, partly), Place: inventory.Place{File: out.name}, Other: inventory.Place{File: older.name},
		Effect: kafkaconf.Harmless, Kind: kafkaconf.Replaced,
	}}
}
