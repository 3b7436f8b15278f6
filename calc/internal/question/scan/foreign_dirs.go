package scan

import (
	"cmp"
	"fmt"
	"path"
	"slices"
	"strconv"

	"github.com/partsize/partsize/calc/internal/base/textfmt"
	"github.com/partsize/partsize/calc/internal/model/snapshot"
)

// A listing counts as one broker's, but a host can have several. This file finds the log directories that no step may change by hand,
// because stopping the failed broker does not stop their owner.

// foreignDirs returns the listed log directories of a broker that the input attributes to another. If nothing shows that the others
// belong together, caution asks the user to check that.
func (m *model) foreignDirs(b *snapshot.Broker) (foreign []place, caution string) {
	dirs := placesOf(b)
	if m.hasCompleteFile(b) { // collect.sh lists only the broker's own
		return nil, ""
	}
	configured := m.configuredDirs(b)
	isConfigured := func(d place) bool { return slices.Contains(configured, path.Clean(d.Path)) }
	// Of a partition that is listed twice, only the copy that was written last counts. That may be a running broker's.
	mirrors := m.in.Reading.Mirrors[b.ID]
	ownsMirror := slices.ContainsFunc(mirrors, func(dir string) bool { return slices.Contains(configured, dir) })
	if ownsMirror || slices.ContainsFunc(dirs, isConfigured) { // otherwise, the listing has other paths, as on the host of a container
		return slices.DeleteFunc(dirs, isConfigured), ""
	}
	var unproven []string
	for _, d := range dirs {
		if m.isReportedByOther(d) {
			foreign = append(foreign, d)
		} else {
			unproven = append(unproven, shownPath(d.Path))
		}
	}
	for _, dir := range mirrors {
		if !slices.ContainsFunc(dirs, func(d place) bool { return d.Path == dir }) {
			unproven = append(unproven, shownPath(dir))
		}
	}
	if len(unproven) > 1 && !isRunning(b) { // a running broker has reported its log directories
		caution = fmt.Sprintf("First check that %s belong to the same broker.", firstOf(unproven, 3))
	}
	return foreign, caution
}

// configuredDirs returns log.dirs from the properties files, or nil if they are another broker's.
func (m *model) configuredDirs(b *snapshot.Broker) (dirs []string) {
	values := map[string]string{}
	for _, s := range slices.Concat(m.in.Inventory.Broker, m.in.Reading.Properties) {
		values[s.Key] = s.Value
	}
	if id := cmp.Or(values["node.id"], values["broker.id"]); id != "" && b.ID >= 0 && id != strconv.Itoa(int(b.ID)) {
		return nil
	}
	for dir := range textfmt.SplitList(cmp.Or(values["log.dirs"], values["log.dir"])) {
		dirs = append(dirs, path.Clean(dir))
	}
	return dirs
}

// isReportedByOther reports whether another broker has all replicas of a listed log directory, in what looks like the same directory.
func (m *model) isReportedByOther(at place) bool {
	if at.Error != "" || !at.isMeasured() { // only its own broker reports an error
		return false
	}
	replicas := m.dirAt(at).replicas
	return len(replicas) > 0 && slices.ContainsFunc(m.dirs, func(other *logDir) bool {
		return m.looksLike(at, place{other.Broker, other.LogDir}) && !slices.ContainsFunc(replicas, func(r *replica) bool {
			return !slices.ContainsFunc(r.partition.replicas, func(peer replica) bool { return peer.dir == other })
		})
	})
}

// looksLike reports whether a listed log directory may be one that another broker has reported. Brokers on separate hosts usually have equal
// paths and capacities, so it takes a further sign: the other broker lacks some path of the listing, or is full to the same byte.
func (m *model) looksLike(at, other place) bool {
	isReported := other.broker != at.broker && other.broker.Listing == "" && other.isMeasured()
	if !isReported || other.Path != at.Path || *other.Total != *at.Total {
		return false
	}
	lacksPath := slices.ContainsFunc(at.broker.LogDirs, func(d snapshot.LogDir) bool {
		return !slices.ContainsFunc(other.broker.LogDirs, func(own snapshot.LogDir) bool { return own.Path == d.Path })
	})
	return lacksPath || m.isFull(at) && *other.Usable == *at.Usable
}
