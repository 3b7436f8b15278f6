package scan

import (
	"cmp"
	"fmt"
	"path"
	"slices"

	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/internal/base/textfmt"
	"github.com/partsize/partsize/calc/internal/model/snapshot"
	"github.com/partsize/partsize/calc/internal/wording/brief"
	"github.com/partsize/partsize/calc/units"
)

// This file explains the space on a volume that its replicas do not need.

// spaceFindings returns the findings about abandoned replicas and other files on a volume.
func (m *model) spaceFindings(v *volume) (all []Finding) {
	// Directories such as orders-0.ID-stray, -delete and -future are not among the volume's replicas. They are not foreign files
	// either, so their size is left out of that finding.
	var setAside units.Bytes
	for _, d := range v.dirs {
		byKind := map[string][]snapshot.Entry{}
		for _, e := range d.Other {
			if isAbandoned(e, m.TakenAt) {
				byKind[e.Kind] = append(byKind[e.Kind], e)
			}
			if isAbandoned(e, m.TakenAt) || e.Kind == snapshot.KindFuture { // a move in progress is no finding, but is Kafka's
				setAside = sum(setAside, e.Bytes)
			}
		}
		for _, r := range d.replicas {
			if r.orphan { // its name is that of a replica, but the partition is not assigned to this broker
				byKind[unassigned] = append(byKind[unassigned], snapshot.Entry{Name: r.name(), Kind: unassigned, Bytes: r.size()})
			}
		}
		// If the cluster has lost its metadata, these may be the only copies. The finding about that loss lists them.
		if len(byKind) > 0 && m.lostMetadata() != "" {
			delete(byKind, snapshot.KindStray)
			delete(byKind, unassigned)
		}
		for _, kind := range []string{snapshot.KindStray, unassigned, snapshot.KindDelete, snapshot.KindFuture} {
			if entries := byKind[kind]; entries != nil {
				all = append(all, m.strayDirectory(d, entries))
			}
		}
	}
	if f := m.notInReplicas(v, setAside); f != nil {
		all = append(all, *f)
	}
	return all
}

// notInReplicas returns the finding for the other data on a volume, or nil if its size is normal. setAside is the size
// of the stray, deleted and future replicas, which is not other data.
func (m *model) notInReplicas(v *volume, setAside units.Bytes) *Finding {
	d, shown := v.dirs[0], v.shownEntries()
	// Up to 5 % of a volume is normal. Without df's used space (d.Used), the figure is the capacity minus the free space and the
	// replicas. That includes the file system's reserved blocks, which are another 5 % on ext4.
	outside := v.outside() - setAside
	normal := v.total / 10
	most, isBound := m.mostReplicas(v)
	switch {
	// The df may be from several brokers, and most is the largest size of their replicas. The used space beyond that is other data on any
	// of them.
	case isBound && d.Used != nil:
		outside = *d.Used - most - setAside
		normal = v.total / 20
	case v.total == 0 && m.isPartial(v): // any entry may hold the replicas that were not listed
		return nil
	case v.total == 0: // without df, only the listed files are known, and they are compared with the replicas
		outside = sizeOf(shown)
		normal = max(v.replicas/10, units.GiB)
	// Some replicas are not listed, and would count as other data. du's total of each log directory includes them, and setAside too.
	case m.isPartial(v) && v.dirTotals() > 0 && d.Used != nil:
		outside = *d.Used - v.dirTotals()
		normal = v.total / 20
	// Without those totals, any file that du finds may be an unlisted replica. Only the space that du does not find is certainly other
	// data.
	case m.isPartial(v):
		outside = v.hiddenFromDu()
		normal = v.total / 20
	case d.Used != nil && m.disk == 0: // df's used space excludes the reserved blocks; a typed disk=SIZE replaces df
		outside = min(outside, *d.Used-v.replicas-setAside)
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
		Evidence: fmt.Sprintf("Replicas use %s of that disk.", m.units.Size(m.storedOn(v))),
	}
	if isBound {
		f.Title = fmt.Sprintf("At least %s on the volume of %s is not in replicas", size, d.name())
		f.short = brief.Words{}.Say("at least %s is not in replicas", size)
		f.Evidence = m.describeBound(most)
	}
	if d.Used == nil && v.total > 0 { // the size is from the free space, so it includes the reserved blocks
		f.Cause = "Common causes are reserved blocks, stray replicas, deleted files that are still open, and other files on the volume."
	}
	m.onBroker(f, m.findRest(d.Broker))
	// A more specific cause replaces the common ones if it explains most of the size.
	if hidden := v.hiddenFromDu(); hidden > outside/2 {
		f.Cause = "Files that were deleted while they are open still use space. So do files that du may not read."
		f.Evidence = fmt.Sprintf("df shows %s in use, but du finds only %s.", m.units.Size(*d.Used), m.units.Size(*d.Used-hidden))
		f.entries = f.Evidence
	}
	open := m.openFilesOn(v)
	isMostlyOpen := sizeOf(asEntries(open)) > outside/2
	if isMostlyOpen {
		shown = append(shown, asEntries(open)...)
		f.Cause = "A deleted file uses space until its process closes it."
		f.short = brief.Words{}.Say(textfmt.Plural(len(open), "a deleted file that is still open uses %s", "deleted files that are still open use %s"),
			min(sizeOf(asEntries(open)), outside))
	}
	largest := m.describeEntries(shown)
	f.entries = sentences(f.entries, largest)
	f.Evidence = sentences(f.Evidence, largest)
	if isMostlyOpen && len(open) == 1 { // the headline and the step have its size
		f.entries = fmt.Sprintf("The deleted file is %s.", core.Printable(open[0].Path))
	}
	if step := m.otherDataStep(v, outside); step != nil { // nil unless the input shows most of these files
		f.Next = sentences(step.Text, step.Note)
		f.Commands = step.Commands
	}
	return f
}

// explainOtherData returns the evidence for a finding about other data that is to blame. If the first step names the files, the evidence
// omits them.
func (m *model) explainOtherData(f *Finding) string {
	if m.otherDataStep(f.volume, f.bytes) == nil {
		return f.Evidence
	} else if most, isBound := m.mostReplicas(f.volume); isBound {
		return m.describeBound(most)
	}
	return fmt.Sprintf("Replicas use %s of that disk.", m.units.Size(m.storedOn(f.volume)))
}

func (m *model) describeBound(most units.Bytes) string {
	return fmt.Sprintf("Replicas use at most %s, whichever broker this is.", m.units.Size(most))
}

// addOtherData adds the facts about the disks that are in no finding. It returns the facts that must precede the cause.
func (r *Result) addOtherData(d *brief.Draft) (first []brief.Part) {
	m := r.model
	d.Gaps = slices.Concat(d.Gaps, m.otherVolumeGaps())
	for i := range m.Brokers {
		if warning := m.warnOfOpenSegments(&m.Brokers[i]); warning != "" {
			first = append(first, brief.Text(warning))
		}
	}
	for _, fact := range []string{r.describeUnplaced(), m.describeSpareVolumes()} {
		if r.blamesFinding() { // its evidence matters more
			d.Say(brief.Note, fact)
		} else if fact != "" {
			first = append(first, brief.Text(fact))
		}
	}
	return first
}

// describeUnplaced names the largest entries on the fullest volume, if it is unknown which of them are replicas. It may return "".
func (r *Result) describeUnplaced() string {
	m := r.model
	if len(r.LogDirs) == 0 || slices.ContainsFunc(r.LogDirs, func(dir LogDir) bool { return dir.Verdict == Offline }) {
		return ""
	}
	v := cmp.Or(r.pressed(), r.fullestBy((*LogDir).used)).dir.volume
	if others := m.otherVolumes(); r.pressed() == nil && len(others) > 0 {
		v = m.asVolume(others[0]) // no log directory is too full, so the volume in question is one without any
	} else if !m.isPartial(v) || slices.ContainsFunc(r.Findings, func(f Finding) bool { return f.ID == NotInReplicas && f.volume == v }) {
		return "" // all replicas are known, or that finding names the entries
	}
	if shown := v.shownEntries(); sizeOf(shown) > v.used()/20 { // less does not explain the usage
		return m.describeEntries(shown)
	}
	return ""
}

// findRest says how to find the data on a broker that the input does not explain.
func (m *model) findRest(b *snapshot.Broker) string {
	if m.hasCompleteFile(b) {
		return "Look for files that collect.sh could not read, and for snapshots of the file system."
	}
	return "Run collect.sh on the broker. It lists the other files, and the deleted files that are still open."
}

// hiddenFromDu returns the used space of a volume that du does not find below its mount point, or 0 if no file shows that.
func (v *volume) hiddenFromDu() units.Bytes {
	d := v.dirs[0]
	total := totalOf(d.Broker, d.Mount)
	if total == 0 || d.Used == nil {
		return 0
	}
	return max(*d.Used-total, 0)
}

// storedOn returns the size of the replicas on a volume, including those that only a total of du has.
func (m *model) storedOn(v *volume) units.Bytes {
	if m.isPartial(v) {
		return max(v.replicas, v.dirTotals())
	}
	return v.replicas
}

// dirTotals returns the size that du shows for the log directories on a volume, or 0 unless it shows all. One that is the whole volume
// does not count, because df alone names such a directory. Nor does one that is all but empty, which may be a link.
func (v *volume) dirTotals() (size units.Bytes) {
	for _, d := range v.dirs {
		total := totalOf(d.Broker, path.Clean(d.Path))
		mayBeLink := total < units.MiB && len(d.replicas) == 0
		if mayBeLink || total == 0 || path.Clean(d.Path) == d.Mount {
			return 0
		}
		size = sum(size, total)
	}
	return size
}
