package observe

import (
	"cmp"
	"path"
	"slices"

	"github.com/partsize/partsize/calc/internal/base/intmath"
	"github.com/partsize/partsize/calc/internal/parse/newer"
	"github.com/partsize/partsize/calc/internal/parse/paste"
	"github.com/partsize/partsize/calc/internal/parse/shell"
	"github.com/partsize/partsize/calc/inventory"
	"github.com/partsize/partsize/calc/kafkaconf"
	"github.com/partsize/partsize/calc/units"
)

// This file lets a later output of df, du or ls replace an earlier one of the same broker.

// earlierUsage is the usage of a volume or a log directory in a replaced output. No date proves that it is outdated.
type earlierUsage struct {
	row         int
	mount, dir  string // one of them is set
	used, total units.Bytes
}

// withoutOlder returns copies of some outputs, without what later ones replace. It adds a warning for each replacement.
func (r *reading) withoutOlder(outputs []*hostRun, inv *inventory.Inventory) (all []*hostRun) {
	for _, out := range outputs {
		out = new(*out)
		for _, earlier := range all {
			if !earlier.isSameBroker(out) {
				continue
			}
			older, next := earlier, out
			isDated := older.listedAt > 0 && next.listedAt > 0 && older.listedAt != next.listedAt
			if isDated && older.listedAt > next.listedAt { // the dates of the listings overrule the order of the files
				older, next = next, older
			}
			before := *older
			wasFiltered := next.listing != nil && next.listing.filtered
			notices := append(next.replaceVolumes(older), next.replaceListing(older)...)
			inv.Warnings = append(inv.Warnings, notices...)
			if wasFiltered && !next.listing.filtered {
				// The earlier output has what a pipe has cut from this one.
				inv.Warnings = slices.DeleteFunc(inv.Warnings, func(n inventory.Notice) bool {
					return n.File == next.name && (n.Kind == kafkaconf.SomeReplicas || n.Kind == kafkaconf.Unexplained)
				})
			}
			if notices != nil {
				next.earlier = slices.Concat(next.earlier, older.earlier, r.noteReplaced(before, older, next, isDated))
				older.earlier = nil
			}
		}
		all = append(all, out)
	}
	return all
}

// noteReplaced marks what the output next has replaced of an older one, and returns its usage, unless the order is dated.
func (r *reading) noteReplaced(before hostRun, older, next *hostRun, isDated bool) (levels []earlierUsage) {
	kept := map[int]bool{} // by row: a data volume of that output of df still counts
	for _, v := range next.volumes {
		kept[v.row] = kept[v.row] || !v.isSystem()
	}
	for _, v := range before.volumes {
		if older.volumes == nil && !kept[v.row] { // [hostRun.replaceVolumes] has moved the volumes to next
			r.replace(v.row)
		}
		if older.volumes == nil {
			levels = append(levels, earlierUsage{row: v.row, mount: v.mount, used: v.total - v.usable, total: v.total})
		}
	}
	if l := before.listing; l != nil && older.listing == nil {
		rows := r.listingRows(&before)
		for _, d := range l.logDirs {
			level := earlierUsage{row: rows[0], dir: d.path}
			for _, replica := range d.replicas {
				level.used = intmath.Add(level.used, cmp.Or(replica.log.DiskBytes, replica.log.Bytes))
			}
			levels = append(levels, level)
		}
		for _, i := range rows {
			if !next.listing.keepsOlder { // otherwise some replicas of the older output still count
				r.replace(i)
			}
		}
	}
	if isDated {
		return nil
	}
	return levels
}

// listingRows returns the rows of the listing of an output, or else its first row.
func (r *reading) listingRows(out *hostRun) []int {
	rows := slices.DeleteFunc(slices.Clone(out.rows), func(i int) bool {
		kind := r.rows[i].kind()
		isUsedDu := kind == shell.Du && (out.listing.ofDu || out.listing.withDu) // "5G /data/orders-0" supplies sizes
		isUsedLs := kind == shell.Ls && !out.listing.ofDu
		return !isUsedDu && !isUsedLs
	})
	if len(rows) == 0 {
		return out.rows[:1]
	}
	return rows
}

// replaceVolumes takes the volumes of an older output, and keeps its own where both have one.
func (out *hostRun) replaceVolumes(older *hostRun) []inventory.Notice {
	kept := slices.DeleteFunc(slices.Clone(older.volumes), func(old volume) bool {
		return slices.ContainsFunc(out.volumes, func(v volume) bool { return v.mount == old.mount })
	})
	if len(kept) == len(older.volumes) { // the two have no mount point in common
		return nil
	}
	for _, old := range older.volumes { // the newer command may not have named the log directory
		if i := slices.IndexFunc(out.volumes, func(v volume) bool { return v.mount == old.mount }); i >= 0 && old.asked != out.volumes[i].asked {
			same := out.volumes[i]
			same.asked = old.asked
			kept = append(kept, same)
		}
	}
	older.volumes = nil
	out.volumes = slices.Concat(kept, out.volumes)
	return out.replaces(older, "df", false)
}

// replaceListing takes what only an older listing of the same command shows.
func (out *hostRun) replaceListing(older *hostRun) []inventory.Notice {
	next, old := out.listing, older.listing
	if next == nil || old == nil {
		return nil
	}
	// du does not replace ls, nor ls du. An "ls -l" that does not name its directory may be of any partition.
	if next.ofDu != old.ofDu || next.unnamed || old.unnamed {
		return nil
	}
	filtered := next.filtered // as by "du -sh /data/* | head"
	listed, topics := map[partitionName]bool{}, map[string]bool{}
	for _, d := range next.logDirs {
		for _, r := range d.replicas {
			listed[r.partitionName] = true
			topics[r.topic] = true
		}
	}
	merged := *next
	replaced := false // something of the older listing is outdated
	partly := false   // some of its replicas still count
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
		isListedAgain := i >= 0
		// "ls -lR /data" shows the whole directory. So does a du with "4.0K /data/meta.properties", unless a pipe has cut it.
		isWholeDu := isListedAgain && next.logDirs[i].hasMetaFile && !filtered
		isWhole := isWholeDu || (isListedAgain && next.logDirs[i].complete)
		// An uncut du shows all partitions of its topics, so one that it lacks was removed.
		hasWholeTopics := isListedAgain && next.ofDu && !filtered
		kept := slices.DeleteFunc(slices.Clone(d.replicas), func(r replica) bool {
			isRemoved := hasWholeTopics && topics[r.topic]
			return isWhole || listed[r.partitionName] || isRemoved
		})
		replaced = replaced || isWhole || len(kept) < len(d.replicas)
		partly = partly || len(kept) > 0
		// A directory is dropped if the newer listing has all its replicas under another path, such as "." for /data.
		hasMoved := !isListedAgain && len(kept) == 0 && len(d.replicas) > 0
		if !isWhole && !hasMoved {
			dir := merged.logDir(d.path)
			dir.replicas = slices.Concat(dir.replicas, kept)
			dir.complete = d.complete
			if dir.other == nil {
				dir.other = d.other
			}
		}
	}
	if !replaced {
		return nil
	}
	isNew := func(d *listedDir) bool {
		return !slices.ContainsFunc(old.logDirs, func(other *listedDir) bool { return other.path == d.path })
	}
	// An uncut older listing supplies what a pipe has cut from the newer one, but only in its own log directories.
	merged.filtered = next.filtered && (old.filtered || slices.ContainsFunc(next.logDirs, isNew))
	merged.keepsOlder = partly
	if partly {
		merged.missing = merged.missing + old.missing
		merged.rounded = merged.rounded || old.rounded
	}
	older.listing = nil
	out.listing = &merged
	if next.ofDu {
		return out.replaces(older, "du", partly)
	}
	return out.replaces(older, "ls", partly)
}

// replaces gives an output the broker of the one that it replaces, and returns the warning.
func (out *hostRun) replaces(older *hostRun, command string, partly bool) []inventory.Notice {
	out.id = cmp.Or(out.id, older.id)
	out.named = cmp.Or(out.named, older.named)
	out.isStated = out.isStated || older.isStated
	n := inventory.Notice{File: out.name, Other: inventory.Place{File: older.name}, Effect: kafkaconf.Harmless, Kind: kafkaconf.Replaced}
	earlier := older.name
	firstOf := func(o *hostRun) int {
		return slices.IndexFunc(o.pieces, func(p *piece) bool { return p.Kind.String() == command })
	}
	// Within one file, the warning names the two outputs by their lines.
	if i, k := firstOf(older), firstOf(out); out.file == older.file && i >= 0 && k >= 0 {
		earlier = paste.Lines(older.pieces[i].First, older.pieces[i].Last)
		n.Place = inventory.Place{File: FileOf(out.name), Line: int64(out.pieces[k].First)}
	}
	n.Text = newer.Replaces(command, earlier, partly)
	return []inventory.Notice{n}
}
