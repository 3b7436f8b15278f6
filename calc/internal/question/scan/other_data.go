package scan

import (
	"fmt"
	"path"
	"slices"
	"strings"

	"github.com/partsize/partsize/calc"
	"github.com/partsize/partsize/calc/internal/markup/advice"
	"github.com/partsize/partsize/calc/internal/model/snapshot"
	"github.com/partsize/partsize/calc/internal/parse/shell"
	"github.com/partsize/partsize/calc/internal/wording/brief"
)

// This file explains the space on a volume that its replicas do not need.

// spaceFindings returns the findings about abandoned replicas and other files on a volume.
func (m *model) spaceFindings(v *volume) (all []Finding) {
	var kafkas calc.Bytes // the replicas that the volume does not count as such
	for _, d := range v.dirs {
		byKind := map[string][]snapshot.Entry{}
		for _, e := range d.Other {
			if isAbandoned(e, m.TakenAt) {
				byKind[e.Kind] = append(byKind[e.Kind], e)
			}
			if isAbandoned(e, m.TakenAt) || e.Kind == snapshot.KindFuture {
				kafkas = sum(kafkas, e.Bytes)
			}
		}
		for _, r := range d.replicas {
			if r.orphan {
				byKind[unassigned] = append(byKind[unassigned], snapshot.Entry{Name: r.name(), Kind: unassigned, Bytes: r.size()})
			}
		}
		if len(byKind) > 0 && m.lostMetadata() != "" { // that finding has them
			delete(byKind, snapshot.KindStray)
			delete(byKind, unassigned)
		}
		for _, kind := range []string{snapshot.KindStray, unassigned, snapshot.KindDelete, snapshot.KindFuture} {
			if entries := byKind[kind]; entries != nil {
				all = append(all, m.strayDirectory(d, entries))
			}
		}
	}
	if f := m.notInReplicas(v, kafkas); f != nil {
		all = append(all, *f)
	}
	return all
}

// notInReplicas returns the finding for the other data on a volume, or nil if that is normal. kafkas is the part that has other findings.
func (m *model) notInReplicas(v *volume, kafkas calc.Bytes) *Finding {
	d, listed := v.dirs[0], m.otherFiles(v)
	for _, dir := range v.dirs {
		if i := slices.IndexFunc(dir.Other, func(e snapshot.Entry) bool { return e.Kind == snapshot.KindMetadata && e.Bytes >= calc.MiB }); i >= 0 {
			listed = append(listed, dir.Other[i])
		}
	}
	// Without df, the space includes the file system's reserved blocks. They are 5 % on ext4.
	outside, normal := v.outside()-kafkas, v.total/10
	most, isBound := m.mostReplicas(v)
	switch {
	case isBound && d.Used != nil:
		outside, normal = *d.Used-most-kafkas, v.total/20
	case v.total == 0:
		outside = sizeOf(listed)
		normal = max(v.replicas/10, calc.GiB)
	case m.isPartial(v) && v.dirTotals() > 0 && d.Used != nil:
		outside = *d.Used - v.dirTotals()
		normal = v.total / 20
	case m.isPartial(v):
		outside = v.hiddenFromDu()
		normal = v.total / 20
	case d.Used != nil && m.disk == 0:
		outside = min(outside, *d.Used-v.replicas-kafkas)
		normal = v.total / 20
	}
	if outside <= normal {
		return nil
	}
	size := m.units.Size(outside)
	f := &Finding{
		ID: NotInReplicas, Broker: idOf(d.Broker), Path: &d.Path, subject: d.name(), bytes: outside, volume: v,
		Title:    fmt.Sprintf("%s on the volume of %s is not in replicas", size, d.name()),
		short:    brief.Text(fmt.Sprintf("%s is not in replicas", size)),
		Cause:    "Common causes are stray replicas, deleted files that are still open, and other files on the volume.",
		Evidence: fmt.Sprintf("The replicas use %s.", m.units.Size(m.storedOn(v))),
	}
	if isBound {
		f.Title = fmt.Sprintf("At least %s on the volume of %s is not in replicas", size, d.name())
		f.short = brief.Words{}.Say("at least %s is not in replicas", size)
		f.Evidence = fmt.Sprintf("Replicas use at most %s, whichever broker this is.", m.units.Size(most))
	}
	if d.Used == nil && v.total > 0 {
		f.Cause = "Common causes are reserved blocks, stray replicas, deleted files that are still open, and other files on the volume."
	}
	m.onBroker(f, "Run these on the broker, and add the output to the scan:", v.searchCommands()...)
	if d.Mount != "" {
		m.onBroker(f, "Look for other files on the volume, and for deleted files that are still open:", append(v.searchCommands(), openFilesCommand)...)
	}
	switch hidden := v.hiddenFromDu(); {
	case hidden > outside/2:
		f.Cause = "Files that were deleted while they are open still use space. So do files that du may not read."
		f.entries = fmt.Sprintf("df shows %s in use, but du finds only %s.", m.units.Size(*d.Used), m.units.Size(*d.Used-hidden))
		f.Evidence = f.entries
		m.onBroker(f, "Look for deleted files that are still open:", openFilesCommand)
	case len(listed) > 0:
		f.entries = fmt.Sprintf("The largest other entries are %s.", m.largestEntries(listed))
		f.Evidence = sentences(f.Evidence, f.entries)
		if sizeOf(m.otherFiles(v)) > outside/2 {
			f.Next, f.Commands = "Check who uses them, and move them off the volume. An open file frees nothing until it is closed.", nil
		}
	}
	return f
}

// explainOtherData returns the evidence for a finding about other data that is to blame. The first step names the files.
func (m *model) explainOtherData(f *Finding) string {
	if m.candidateDirs(f.volume) != nil || f.volume.hiddenFromDu() > f.bytes/2 {
		return f.Evidence
	}
	return fmt.Sprintf("Replicas use %s of that disk.", m.units.Size(m.storedOn(f.volume)))
}

const openFilesCommand = "lsof +L1" //text:no

// searchCommands returns the commands that show the largest files and directories on a volume. Without its mount point, they first
// show that, and the log directories.
func (v *volume) searchCommands() []string {
	if mount := v.dirs[0].Mount; mount != "" {
		return []string{advice.Command("du", "-xah", "-d2", advice.Path(mount)) + " | sort -h | tail"} //text:no
	}
	return []string{lsCommand(v.paths()), v.capacityCommand()}
}

// hiddenFromDu returns the used space of a volume that du does not find below its mount point, or 0 if no file shows that.
func (v *volume) hiddenFromDu() calc.Bytes {
	d := v.dirs[0]
	total := totalOf(d.Broker, d.Mount)
	if total == 0 || d.Used == nil {
		return 0
	}
	return max(*d.Used-total, 0)
}

// storedOn returns the size of the replicas on a volume, including those that only a total of du has.
func (m *model) storedOn(v *volume) calc.Bytes {
	if m.isPartial(v) {
		return max(v.replicas, v.dirTotals())
	}
	return v.replicas
}

// dirTotals returns the size that du shows for the log directories on a volume, or 0 unless it shows all. One that is the whole volume
// does not count, because df alone names such a directory.
func (v *volume) dirTotals() (size calc.Bytes) {
	for _, d := range v.dirs {
		total := totalOf(d.Broker, path.Clean(d.Path))
		if total == 0 || len(d.replicas) == 0 || path.Clean(d.Path) == d.Mount {
			return 0
		}
		size = sum(size, total)
	}
	return size
}

// totalOf returns the size that du shows for a directory, or 0.
func totalOf(b *snapshot.Broker, dir string) calc.Bytes {
	for _, e := range b.Other {
		if e.Kind == snapshot.KindTotal && e.Name == dir {
			return e.Bytes
		}
	}
	return 0
}

// remoteIndexCache is the directory in which a broker with tiered storage caches the indexes of remote segments.
const remoteIndexCache = "remote-log-index-cache"

// isForeign reports whether an entry of a log directory is a large one that the broker does not use.
func isForeign(e snapshot.Entry) bool {
	kafkas := e.Name == "*" || e.Name == remoteIndexCache || e.Name == "meta.properties" || strings.HasSuffix(e.Name, "checkpoint") ||
		partitionDirectory.MatchString(e.Name)
	return e.Bytes >= calc.MiB && e.Kind == snapshot.KindOther && !kafkas
}

// otherFiles returns the listed files and directories on a volume that are not Kafka's. After a partial listing, any may be Kafka's,
// unless it is beside log directories whose size is known.
func (m *model) otherFiles(v *volume) (entries []snapshot.Entry) {
	isPartial := m.isPartial(v)
	if isPartial && m.candidateDirs(v) == nil && v.dirTotals() == 0 {
		return nil
	}
	for _, d := range v.dirs {
		for _, e := range d.Other {
			if isForeign(e) && !isPartial {
				entries = append(entries, e)
			}
		}
	}
	return append(entries, place{v.dirs[0].Broker, v.dirs[0].LogDir}.besideLogDirs()...)
}

// besideLogDirs returns the listed files and directories on the volume that neither are in a log directory nor contain one.
func (at place) besideLogDirs() (entries []snapshot.Entry) {
	if at.Mount == "" {
		return nil
	}
	for _, e := range at.broker.Other {
		isElsewhere := func(d snapshot.LogDir) bool { return len(d.Mount) > len(at.Mount) && isWithin(e.Name, d.Mount) }
		contains := func(d snapshot.LogDir) bool { return isWithin(path.Clean(d.Path), e.Name) }
		isInside := func(d snapshot.LogDir) bool { return isWithin(e.Name, path.Clean(d.Path)) }
		switch dirs := at.broker.LogDirs; {
		case !isWithin(e.Name, at.Mount) || slices.ContainsFunc(dirs, isElsewhere) || slices.ContainsFunc(dirs, isInside):
		case e.Kind == snapshot.KindOther && slices.ContainsFunc(dirs, contains):
			e.Name = fmt.Sprintf("the files directly in %s", e.Name)
			entries = append(entries, e)
		case e.Kind == snapshot.KindOther, e.Kind == snapshot.KindTotal && e.Bytes >= calc.MiB && !slices.ContainsFunc(dirs, contains) && !at.holdsKafkaData(e):
			entries = append(entries, e)
		}
	}
	totals := slices.DeleteFunc(slices.Clone(entries), func(e snapshot.Entry) bool { return e.Kind != snapshot.KindTotal })
	return slices.DeleteFunc(entries, func(e snapshot.Entry) bool { // a total has all that is below it
		return slices.ContainsFunc(totals, func(total snapshot.Entry) bool {
			return total != e && isWithin(e.Name, total.Name) && (total.Name != e.Name || e.Kind != total.Kind)
		})
	})
}

// otherLogDirs returns the directories on the volume in which du shows partitions, although they are no known log directory.
func (at place) otherLogDirs() []snapshot.Entry {
	return slices.DeleteFunc(slices.Clone(at.broker.Other), func(dir snapshot.Entry) bool {
		return dir.Kind != snapshot.KindTotal || !isWithin(dir.Name, at.Mount) ||
			slices.ContainsFunc(at.broker.LogDirs, func(d snapshot.LogDir) bool { return isWithin(path.Clean(d.Path), dir.Name) }) ||
			!slices.ContainsFunc(at.broker.Other, func(e snapshot.Entry) bool { return shell.IsPartition(e.Name) && path.Dir(e.Name) == dir.Name })
	})
}

// holdsKafkaData reports whether a directory is known to contain the metadata log, or a log directory that no other file shows.
func (at place) holdsKafkaData(dir snapshot.Entry) bool {
	return slices.ContainsFunc(at.broker.Other, func(e snapshot.Entry) bool {
		return (shell.IsPartition(e.Name) || shell.IsMetaFile(e.Name)) && (isWithin(e.Name, dir.Name) || isWithin(dir.Name, path.Dir(e.Name)) && path.Dir(e.Name) != at.Mount)
	})
}

// isWithin reports whether a clean path is a directory or is below it.
func isWithin(name, dir string) bool {
	return name == dir || strings.HasPrefix(name, strings.TrimSuffix(dir, "/")+"/")
}

func sizeOf(entries []snapshot.Entry) (size calc.Bytes) {
	for _, e := range entries {
		size = sum(size, e.Bytes)
	}
	return size
}

// largestEntries sorts entries by size, and names the first ones.
func (m *model) largestEntries(entries []snapshot.Entry) string {
	slices.SortStableFunc(entries, func(a, b snapshot.Entry) int { return descending(a.Bytes, b.Bytes) })
	var names []string
	for _, e := range entries {
		names = append(names, fmt.Sprintf("%s (%s)", calc.Printable(e.Name), m.units.Size(e.Bytes)))
	}
	return firstOf(names, 2)
}
