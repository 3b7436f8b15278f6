package scan

import (
	"slices"
	"strings"

	"github.com/partsize/partsize/calc/internal/base/textfmt"
	"github.com/partsize/partsize/calc/internal/wording/brief"
	"github.com/partsize/partsize/calc/units"
)

// This file states what holds for a disk of an unknown broker, whichever of the candidates that is.

// candidateDirs returns, for each broker that a df may be from, the log directories that would be on its volume. It is nil if
// the broker is known, or if the sizes of some candidate are not.
func (m *model) candidateDirs(v *volume) (all [][]*logDir) {
	if len(v.dirs) == 0 { // that of an offline log directory
		return nil
	}
	if v.replicas > 0 || v.total == 0 { // a df alone gives a volume with a capacity and no replicas
		return nil
	}
	own := v.dirs[0]
	for _, id := range m.in.Reading.Candidates[own.Broker.ID] {
		dirs := slices.DeleteFunc(slices.Clone(m.dirs), func(d *logDir) bool { return d.Broker.ID != id })
		if len(dirs) == 0 || slices.ContainsFunc(dirs, func(d *logDir) bool { return m.isPartial(d.volume) }) {
			return nil
		}
		// Only the log directories below the mount point count. If there is none, any may reach the volume through a symbolic link.
		if within := slices.DeleteFunc(slices.Clone(dirs), func(d *logDir) bool { return !strings.HasPrefix(d.Path+"/", strings.TrimSuffix(own.Mount, "/")+"/") }); len(within) > 0 {
			dirs = within
		}
		all = append(all, dirs)
	}
	return all
}

// mostReplicas returns the largest size that the replicas of any candidate have on a volume. ok is false without candidates.
func (m *model) mostReplicas(v *volume) (most units.Bytes, ok bool) {
	for _, dirs := range m.candidateDirs(v) {
		var size units.Bytes
		for _, d := range dirs {
			size = sum(size, d.Replicas)
		}
		most = max(most, size)
		ok = true
	}
	return most, ok
}

// largestOnAll returns the topic that is the largest on a volume for every candidate, and its least size there, or nil.
func (m *model) largestOnAll(v *volume) (largest *topic, least units.Bytes) {
	for i, dirs := range m.candidateDirs(v) {
		own, sizes := m.largestIn(dirs)
		if own == nil || i > 0 && own != largest {
			return nil, 0
		} else if i == 0 || sizes[own] < least {
			largest, least = own, sizes[own]
		}
	}
	return largest, least
}

// causeOnAll returns the cause for the disk of an unknown broker, which may be nil. ok is false if the broker is known, or if the
// main finding holds for every candidate.
func (r *Result) causeOnAll(d *LogDir, main *Finding) (cause brief.Part, ok bool) {
	m, v := r.model, d.dir.volume
	isAboutVolume := main != nil && main.volume == v // such as other files on it; that holds for any broker
	if d.Candidates == nil || v.replicas > 0 || isAboutVolume {
		return nil, false
	}
	t, least := m.largestOnAll(v)
	if t == nil || least > d.used() { // a larger topic cannot be on this volume
		return nil, true
	}
	// A main finding about that same topic holds for every candidate, so the caller shows the finding instead.
	return brief.Words{Units: r.Units}.Say("%s uses at least %s of it", textfmt.Clip(t.Name, 60), least), main == nil || main.Topic == nil || *main.Topic != t.Name
}
