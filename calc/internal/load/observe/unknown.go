package observe

import (
	"cmp"
	"maps"
	"path"
	"slices"

	"github.com/partsize/partsize/calc/internal/base/intmath"
	"github.com/partsize/partsize/calc/internal/model/snapshot"
	"github.com/partsize/partsize/calc/internal/parse/newer"
	"github.com/partsize/partsize/calc/internal/parse/shell"
	"github.com/partsize/partsize/calc/inventory"
	"github.com/partsize/partsize/calc/kafkaconf"
	"github.com/partsize/partsize/calc/units"
)

// This file keeps the outputs whose broker is unknown, and records which brokers they may be from.

// addUnmatched shows the volumes of a df output as those of a broker without an ID, so that their usage counts. It returns that ID.
func (b *builder) addUnmatched(out *hostRun) int32 {
	known := slices.Sorted(maps.Keys(b.brokers))
	broker := b.broker(slices.Min(append(known, 0)) - 1)
	// The log directories of the known brokers suggest which of its volumes are Kafka's.
	var mounts []*volume
	paths := map[*volume][]string{}
	for _, id := range known {
		for _, dir := range b.brokers[id].LogDirs {
			if v := volumeOf(out.volumes, path.Clean(dir.Path), 0); v != nil && !slices.Contains(paths[v], dir.Path) {
				paths[v] = append(paths[v], dir.Path)
				if len(paths[v]) == 1 {
					mounts = append(mounts, v)
				}
			}
		}
	}
	for _, v := range mounts {
		name := paths[v][0]
		if len(paths[v]) > 1 { // as with Strimzi, whose paths have the broker's ID
			name = v.mount
		}
		index := logDir(broker, name)
		b.setVolume(broker, &broker.LogDirs[index], v)
	}
	if broker.LogDirs == nil {
		b.addBareVolumes(broker, out.volumes, false)
	}
	broker.Listing = cmp.Or(out.name, "listing")
	b.brokerGap(broker.ID, snapshot.GapLogDirs, snapshot.NotGiven, "the broker of this df output is unknown; "+idAdvice)
	b.brokerGap(broker.ID, snapshot.GapListing, snapshot.NotGiven, askForScript)
	return broker.ID
}

// leaveRoomFor removes the sizes of one of the brokers that a listing matches equally, so that its replicas count once. All
// have the same replicas, so it takes the one that the host's number or the sizes suggest. The listing keeps no ID, except
// in a plan, which needs one.
func (b *builder) leaveRoomFor(out *hostRun, m *matcher) {
	open := slices.DeleteFunc(slices.Clone(m.open[out]), func(id int32) bool {
		// In a scan, a broker without sizes has none to remove. One with an output of its own is taken.
		return (m.showsUnnamed && len(b.brokers[id].LogDirs) == 0) || slices.Contains(slices.Collect(maps.Values(m.ids)), id)
	})
	if len(open) == 0 {
		return
	}
	distance := map[int32]units.Bytes{}
	for _, d := range out.listing.logDirs {
		for _, r := range d.replicas {
			for _, log := range b.partition(r.partitionName).Logs {
				distance[log.Broker] = intmath.Add(distance[log.Broker], max(log.Bytes-r.log.Bytes, r.log.Bytes-log.Bytes))
			}
		}
	}
	id, isNumbered := numberOf(out.host)
	if !isNumbered || !slices.Contains(open, id) {
		id = slices.MinFunc(open, func(a, b int32) int { return cmp.Compare(distance[a], distance[b]) })
	}
	if !m.showsUnnamed {
		m.ids[out], m.guessed[out] = id, true
		return
	}
	m.covered = append(m.covered, id) // the listing may omit replicas, so it takes over those of that broker
	unnamed := b.broker(m.ids[out])
	unnamed.LogDirs = b.brokers[id].LogDirs
	b.brokers[id].LogDirs = nil
	m.dirs[unnamed.ID] = m.dirs[id]
	for _, p := range b.partitions {
		for i := range p.Logs {
			if p.Logs[i].Broker == id {
				p.Logs[i].Broker = unnamed.ID
			}
		}
	}
}

// Likeliest returns the candidate that an example of an ID names: the one with the number of a part's host, or else the first.
func Likeliest(name string, candidates []int32) int32 {
	if id, ok := numberOf(HostOf(name)); ok && slices.Contains(candidates, id) {
		return id
	}
	return candidates[0]
}

// fitting returns the brokers whose replicas fit in the used space of some volumes, among those that have no df. If there is
// none, the output may be older, and all are returned.
func (b *builder) fitting(out *hostRun, m *matcher) []int32 {
	var all, fit []int32
	stored := b.storedBytes()
	for _, id := range slices.Sorted(maps.Keys(b.brokers)) {
		if id < 0 || (m.ids[out] != id && m.volumesOf(id) != nil) {
			continue
		}
		all = append(all, id)
		replicas := map[*volume]units.Bytes{}
		for i, dir := range b.brokers[id].LogDirs {
			v := volumeOf(out.volumes, path.Clean(dir.Path), 0)
			replicas[v] = intmath.Add(replicas[v], stored[id][i])
		}
		delete(replicas, nil)
		fits := len(replicas) > 0 || len(b.brokers[id].LogDirs) == 0 // nothing rules out a broker whose log directories are unknown
		for v, size := range replicas {
			fits = fits && size <= v.used+v.used/50 // the replicas may exceed the used space by 2 %
		}
		if fits {
			fit = append(fit, id)
		}
	}
	if fit == nil {
		return all
	}
	return fit
}

// noteBrokers records the broker of each output, or its candidates, and what the outputs that it has replaced showed.
func (r *reading) noteBrokers(b *builder, m *matcher, inv *inventory.Inventory) {
	hosts := map[int32]bool{}
	for _, out := range slices.Concat(m.outputs, m.unmatched) {
		id, isPlaced := m.ids[out]
		if !isPlaced {
			continue
		}
		hosts[id] = true
		if out.listing != nil {
			r.found.LargestIndex = max(r.found.LargestIndex, out.listing.index)
		}
		if l := out.listing; l != nil && l.mirrors != nil {
			if r.found.Mirrors == nil {
				r.found.Mirrors = map[int32][]string{}
			}
			r.found.Mirrors[id] = append(r.found.Mirrors[id], l.mirrors...)
		}
		r.found.Others = append(r.found.Others, otherVolumes(b.broker(id), out)...)
		isUnstated := !out.isStated && out.named == nil    // neither a line "node.id=2" nor a name such as broker-2.txt
		isChosen := out.id != nil && id >= 0 && isUnstated // by the user, who can change that choice
		isUnknownDf := id < 0 && out.listing == nil
		isUncertain := m.guessed[out] || isChosen || isUnknownDf
		candidates := m.open[out] // the brokers whose replicas its listing matches equally
		if candidates == nil && isUncertain {
			candidates = b.fitting(out, m)
			if id >= 0 && !slices.Contains(candidates, id) {
				candidates = append(candidates, id)
			}
		}
		if id < 0 && candidates != nil {
			r.found.Candidates[id] = candidates
		} else if m.guessed[out] {
			r.found.Guessed = append(r.found.Guessed, id)
		}
		// Beside brokers with IDs, one without an ID is named after its host.
		isBesideIDs := id < 0 && (candidates != nil || m.assigned)
		if broker := b.broker(id); isBesideIDs && out.host != "" && HostOf(broker.Listing) == "" {
			broker.Listing = FileOf(out.name) + hostMark + out.host + ")"
		}
		for _, i := range out.rows {
			row := &r.rows[i]
			if id >= 0 {
				row.Broker, row.Guessed = &id, m.guessed[out]
			}
			// Only the first row that is in use lists the candidates. A line such as "node.id=2" does not.
			isInUse := row.State == inventory.OutputRead && row.problem == nil && !row.isSuperseded
			if isInUse && (row.pasted == nil || row.kind() != shell.ID) {
				row.Candidates = candidates
				candidates = nil
			}
		}
		for _, level := range out.earlier {
			inv.Warnings = append(inv.Warnings, r.earlierNotice(level, b.broker(id))...)
		}
	}
	r.found.Hosts = len(hosts)
	r.found.Covered = m.covered
	for _, d := range b.outvoting { // replicas that exceed df: their sizes are from ls or du, or else from kafka-log-dirs.sh
		d.Output = -1
		if i := slices.IndexFunc(m.outputs, func(out *hostRun) bool { return m.ids[out] == d.Broker && out.listing != nil }); i >= 0 {
			d.Output = r.listingRows(m.outputs[i])[0]
		} else if i := slices.IndexFunc(inv.LogDirs, func(dir inventory.LogDir) bool { return dir.Broker == d.Broker }); i >= 0 {
			d.Output = r.rowAt(inv.LogDirs[i].Place)
		}
		if d.Output >= 0 {
			r.found.Disputed = append(r.found.Disputed, d)
		}
	}
}

// earlierNotice returns the notice for a level on one of a broker's log directories, or nil. A volume may have grown since, so
// df's level is scaled to today's size.
func (r *reading) earlierNotice(level earlierUsage, broker *snapshot.Broker) []inventory.Notice {
	i := slices.IndexFunc(broker.LogDirs, func(d snapshot.LogDir) bool {
		isOnVolume := d.Mount == level.mount && d.Total != nil && level.mount != "" // a level of df has a mount point
		return isOnVolume || path.Clean(d.Path) == level.dir                        // a level of du or ls has a directory
	})
	switch {
	case i < 0 && (level.mount != "" || len(broker.LogDirs) == 0):
		return nil
	case i < 0: // the listing has another path
		i = 0
	case level.mount != "":
		level.used = units.Bytes(intmath.MulDiv(int64(level.used), int64(*broker.LogDirs[i].Total), int64(level.total)))
	}
	dir, row := newer.Dir(broker.ID, broker.LogDirs[i].Path), r.rows[level.row]
	at := inventory.Place{File: row.File}
	if row.FirstLine > 1 { // the first output is named like a saved one
		at.Line = int64(row.FirstLine)
	}
	return []inventory.Notice{{
		Text: newer.Showed(dir, level.used), Place: at,
		Effect: kafkaconf.Harmless, Kind: kafkaconf.EarlierUsage, Subject: dir, AtMost: level.used,
	}}
}
