package scan

import (
	"fmt"
	"path"
	"slices"

	"github.com/partsize/partsize/calc"
	"github.com/partsize/partsize/calc/internal/model/snapshot"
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
	d, other := v.dirs[0], m.otherFiles(v)
	listed := slices.Concat(other.movable, other.zooKeepers)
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
	m.onBroker(f, m.findRest(d.Broker))
	switch hidden := v.hiddenFromDu(); {
	case hidden > outside/2:
		f.Cause = "Files that were deleted while they are open still use space. So do files that du may not read."
		f.entries = fmt.Sprintf("df shows %s in use, but du finds only %s.", m.units.Size(*d.Used), m.units.Size(*d.Used-hidden))
		f.Evidence = f.entries
	case len(listed) > 0:
		f.entries = fmt.Sprintf("The largest other entries are %s.", m.largestEntries(listed))
		f.Evidence = sentences(f.Evidence, f.entries)
	}
	if step := m.otherDataStep(v, outside); step != nil {
		f.Next, f.Commands = sentences(step.Text, step.Note), step.Commands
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

// findRest says how to find the data on a broker that the input does not explain.
func (m *model) findRest(b *snapshot.Broker) string {
	if m.hasCompleteFile(b) {
		return "Look for files that collect.sh could not read, and for snapshots of the file system."
	}
	return "Run collect.sh on the broker. It lists the other files, and the deleted files that are still open."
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
