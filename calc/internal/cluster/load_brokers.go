package cluster

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"github.com/partsize/partsize/calc/conf"
	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/internal/base/intmath"
	"github.com/partsize/partsize/calc/internal/base/stable"
	"github.com/partsize/partsize/calc/internal/model/usage"
	"github.com/partsize/partsize/calc/internal/parse/gap"
	"github.com/partsize/partsize/calc/inventory"
	"github.com/partsize/partsize/calc/placement"
	"github.com/partsize/partsize/calc/units"
)

// DefaultLogDir is the log directory of a broker for which the input names none.
const DefaultLogDir = usage.DefaultLogDir

// UniformBrokers returns count brokers with IDs from 1, each with one log directory of a size (0 if
// unknown). With racks above 1, the brokers are assigned to racks in turn.
func UniformBrokers(count, racks int, size units.Bytes) []placement.BrokerSpec {
	return usage.UniformBrokers(count, racks, placement.DirSpec{Path: DefaultLogDir, Size: size})
}

// Racks returns the number of distinct racks of the brokers; brokers without a rack count as one.
func (d *Description) Racks() int { return len(usage.Cluster{Brokers: d.Brokers}.Racks()) }

// BrokersAssumed reports whether the number of brokers is an assumption.
func (d *Description) BrokersAssumed() bool { return d.brokersAssumed }

func (d *Description) assume(key, value, why string) {
	d.assumed = append(d.assumed, core.Assumption{Key: key, Value: value, Why: why})
}

// BrokerKeys are the settings that describe the cluster as a whole: its brokers, the placement of replicas, and its total
// throughput.
var BrokerKeys = []string{"brokers", "racks", "disk", "log.dirs", "volumes", "placement", RemoveBrokerKey, TotalKey}

// IsBrokerKey reports whether a key is one of [BrokerKeys].
func IsBrokerKey(key string) bool { return slices.Contains(BrokerKeys, key) }

// brokerOverrides are the parsed settings of [BrokerKeys]. A zero field is not set.
type brokerOverrides struct {
	count, racks int
	volumes      int
	disk         units.Bytes // per broker
	dirs         []string
	sizes        []units.Bytes // of dirs; see [CutDirSizes]
	counted      bool          // dirs were specified as a number
	removal      *conf.Edit    // the setting [RemoveBrokerKey]
}

// parsePlacement reports whether the value of placement is balanced.
func parsePlacement(text string) (balanced bool, err error) {
	word := strings.ToLower(strings.TrimSpace(text))
	if word != "kafka" && word != "balanced" {
		err = &units.FieldError{Value: text, Problem: "is not a placement", Hint: "use kafka or balanced"}
	}
	return word == "balanced", err
}

func (l *loader) parseBrokerOverrides(settings conf.Edits) (o brokerOverrides) {
	count := func(p conf.Edit) int {
		n, err := parseCount(p.Value)
		if err != nil || n < 1 || n > MaxDirs || new(core.Input).Set("partitions", p.Value) != nil {
			l.reject("", &units.FieldError{Key: p.Key, Value: p.Value, Problem: "is not a valid count", Hint: fmt.Sprintf("use a whole number from 1 to %d", MaxDirs)})
			return 0
		}
		return n
	}
	for _, p := range settings {
		if p.Topic != "" {
			continue
		}
		switch p.Key {
		case "brokers":
			o.count = count(p)
		case "racks":
			o.racks = count(p)
		case "disk":
			if err := new(core.Input).Set(p.Key, p.Value); err != nil {
				l.reject("", err)
			}
			o.disk, _ = units.ParseBytes(p.Value) // 0 for "unlimited"
		case "log.dirs":
			switch n, err := strconv.Atoi(strings.TrimSpace(p.Value)); {
			case err != nil:
				p.Value, o.sizes = CutDirSizes(p.Value)
				o.dirs = l.parseLogDirs(p, Place{})
				l.warnOfUnreadSizes(o.dirs)
				o.counted = false
			case n < 1 || n > MaxCountedDirs:
				l.reject("", &units.FieldError{Key: p.Key, Value: p.Value, Problem: "is not a valid count",
					Hint: fmt.Sprintf("use a whole number from 1 to %d, or paths that are separated by commas", MaxCountedDirs)})
			default:
				o.dirs = CountedDirs(n)
				o.counted = true
			}
		case "volumes":
			o.volumes = count(p)
		case RemoveBrokerKey:
			o.removal = &p
		case "placement":
			var err error
			l.Description.hasPlacement = true
			if l.Description.balanced, err = parsePlacement(p.Value); err != nil {
				l.reject("", core.Problems(err)[0].At(p.Key, p.Value))
			}
		}
	}
	if o.volumes > 0 && o.dirs != nil && len(o.dirs) != o.volumes {
		l.reject("", &units.FieldError{Key: "volumes", Value: strconv.Itoa(o.volumes),
			Problem: fmt.Sprintf("differs from the %d paths of log.dirs", len(o.dirs)), Hint: "remove one of them"})
	} else if o.volumes > 0 { // disk is then the size of each volume
		o.disk = units.Bytes(intmath.MulDiv(int64(o.disk), int64(o.volumes), 1))
	}
	return o
}

// MaxCountedDirs is the most log directories per broker that can be specified as a number.
const MaxCountedDirs = 100

// CountedDirs returns the paths of log directories that were specified as a number.
func CountedDirs(count int) []string {
	paths := make([]string, count)
	for i := range paths {
		paths[i] = CountedDir(i)
	}
	return paths
}

// CountedDir returns path number i of [CountedDirs].
func CountedDir(i int) string {
	if i < 26 {
		return "/data/" + string(rune('a'+i))
	}
	return "/data/" + strconv.Itoa(i+1)
}

func (l *loader) parseLogDirs(p conf.Edit, at Place) []string {
	dirs, err := placement.ParseLogDirs(cmp.Or(l.Description.Version, units.V4_3), &p.Value, nil, "")
	if err != nil {
		l.problems.put(&Problem{Place: at, Text: fmt.Sprintf("%s: %v", p.Key, err), Setting: p.Key})
	}
	return dirs.Paths
}

// configuredDirs returns log.dirs, or else log.dir, of the broker configuration in the files.
func (l *loader) configuredDirs() []string {
	for _, key := range [...]string{"log.dirs", "log.dir"} {
		if s := l.brokerSetting(key); s.Key != "" {
			return l.parseLogDirs(conf.Edit{Key: key, Value: s.Value}, placeIn(s.Place))
		}
	}
	return nil
}

// defineBrokers completes the brokers from the files and applies the user's overrides.
func (l *loader) defineBrokers(settings conf.Edits) {
	d := l.Description
	if d.partial {
		return
	}
	o := l.parseBrokerOverrides(settings)
	described := len(d.brokerPlaces) > 0
	if !described {
		l.addBrokers(o, len(settings) > 0 || l.Select != nil)
	}
	dirCount := l.Edits.Dirs
	changesListed := l.Edits.ChangesDirs && l.hasListedDirs()
	removesByPath := changesListed && !o.counted && l.eachKeepsOneOf(o.dirs)
	if changesListed && o.counted || l.hasMeasuredDirs() && (o.counted || o.dirs == nil && o.volumes > 0) { // the existing ones keep their paths and sizes
		dirCount = max(len(o.dirs), o.volumes)
		o.dirs = nil
		o.volumes = 0
	} else if o.dirs == nil && o.volumes > 0 && l.hasListedDirs() { // likewise, but their sizes are typed
		l.editDirs(o.volumes)
	}
	dirs := o.dirs
	if dirs == nil && len(d.Brokers) > 0 {
		dirs = l.addConfiguredDirs(described)
	}
	d.namesDirs = dirs != nil || o.volumes > 0 || l.hasListedDirs()
	l.addVolumes(dirs, o, described)
	if len(d.Brokers) == 0 {
		return
	}
	l.editDirs(dirCount)
	if removesByPath {
		l.emptyRemovedDirs()
	}
	if o.removal != nil {
		l.removeNamed(*o.removal, o.count)
	} else if o.count > 0 && o.count != len(d.Brokers) {
		l.resize(o.count)
	}
	l.addRacks(o.racks, described)
	l.assumeDisk()
	l.addCordons()
	if o.disk > 0 {
		d.Brokers = BrokersOf(d).WithDisk(o.disk).Brokers
		l.Use.Parts |= inventory.Volumes
	}
	l.applyDirSizes(o)
	l.keepDisks(o)
}

// hasListedDirs reports whether the files show the log directories of all brokers, and the replicas in them.
func (l *loader) hasListedDirs() bool {
	lacksDirs := slices.ContainsFunc(l.Description.Brokers, func(b placement.BrokerSpec) bool { return len(b.Dirs) == 0 })
	return !lacksDirs && len(l.Description.brokerPlaces) == 0 && slices.ContainsFunc(l.Description.Topics, func(t Topic) bool { return t.Dirs != nil })
}

// hasMeasuredDirs reports whether the brokers are those of a running cluster, with the capacity of their volumes.
func (l *loader) hasMeasuredDirs() bool {
	return len(l.Description.brokerPlaces) == 0 && slices.ContainsFunc(l.Description.Brokers, func(b placement.BrokerSpec) bool {
		return len(b.Dirs) > 0 && b.Dirs[0].Size > 0
	})
}

// addConfiguredDirs returns the log directories of the broker configuration, and adds them to the brokers for which a
// listing such as du shows only some of them. kafka-log-dirs.sh and a description show all.
func (l *loader) addConfiguredDirs(described bool) (paths []string) {
	listed := map[int32]bool{}
	for _, dir := range l.Inventory.LogDirs {
		listed[dir.Broker] = true
	}
	open := func(b placement.BrokerSpec) bool { return b.Dirs == nil || !described && !listed[b.ID] }
	if slices.ContainsFunc(l.Description.Brokers, open) {
		paths = l.configuredDirs()
	}
	index, used := l.Description.brokerIndex(), false
	for _, b := range l.Description.Brokers {
		if paths == nil || !open(b) || slices.ContainsFunc(b.Dirs, func(d placement.DirSpec) bool { return !slices.Contains(paths, d.Path) }) {
			continue
		}
		if used = true; b.Dirs != nil {
			for _, path := range paths {
				l.Description.addDir(index, b.ID, placement.DirSpec{Path: path})
			}
		}
	}
	if used {
		l.Use.BrokerKeys = append(l.Use.BrokerKeys, "log.dirs", "log.dir")
	}
	return paths
}

// addRacks assigns the brokers to the user's racks, or else to those of the files or of the service.
func (l *loader) addRacks(racks int, described bool) {
	d := l.Description
	d.racked = racks > 0 || d.Brokers[0].Racked
	switch read := l.Inventory.Racks; {
	case racks > len(d.Brokers):
		l.reject("", &units.FieldError{
			Key: "racks", Value: strconv.Itoa(racks), Problem: fmt.Sprintf("exceeds the number of brokers, %d", len(d.Brokers)), Hint: "use fewer racks or more brokers",
		})
		return
	case d.racked:
	case read != nil && !described:
		racks, d.racked = int(min(read.N, int64(len(d.Brokers)))), true
		l.Use.Parts |= inventory.RackCounts
	case l.zones != nil:
		var assumed core.Assumption
		racks, assumed = l.zones(len(d.Brokers))
		d.assumed = append(d.assumed, assumed)
	}
	if i := slices.IndexFunc(d.unknown, func(u inventory.Unknown) bool { return u.Key == "racks" }); i >= 0 && !l.Use.Overrides.Has("racks") {
		d.assume("racks", strconv.Itoa(max(racks, 1)), d.unknown[i].Why)
	}
	if racks > 0 {
		positions, all := PositionsOf(d)
		inTurn := UniformBrokers(all, racks, 0)
		for i, at := range positions {
			d.Brokers[i].Rack, d.Brokers[i].Racked = inTurn[at].Rack, inTurn[at].Racked
		}
	}
}

// addBrokers adds the brokers of a cluster whose description has none.
func (l *loader) addBrokers(o brokerOverrides, hasSettings bool) {
	d, inv := l.Description, l.Inventory
	index := d.brokerIndex()
	for _, load := range inv.Loads {
		d.broker(index, load.Broker)
	}
	// Topics without replicas or a throughput say nothing about brokers, and kafka-log-dirs.sh lists its brokers itself.
	informed := hasSettings || inv.HasBroker || len(inv.Pools)+len(inv.Sizes)+len(inv.Rates)+len(inv.Loads) > 0 ||
		slices.ContainsFunc(d.Topics, func(t Topic) bool { return t.HasThroughput() || t.Assignment != nil })
	if !informed || len(inv.LogDirs) > 0 {
		return
	}
	replication := 1
	for _, t := range d.Topics {
		replication = max(replication, t.Replication)
		for _, ids := range t.Assignment {
			for _, id := range ids {
				d.broker(index, id)
			}
		}
	}
	count := o.count
	if declared := inv.BrokerCount(); declared > 0 {
		l.Use.Parts |= inventory.BrokerCounts
		if declared > MaxDirs {
			l.problems.add(placeIn(inv.Pools[0].Place), "%d log directories exceed the limit of %d", declared, MaxDirs)
			l.incomplete = true
			return
		}
		count = int(declared)
	}
	if count == 0 && len(d.Brokers) == 0 {
		racks := o.racks
		if inv.Racks != nil && racks == 0 {
			racks = int(inv.Racks.N)
		}
		var assumed core.Assumption
		count, assumed = AssumedBrokers(replication, racks, d.leastBrokers)
		d.assumed, d.brokersAssumed = append(d.assumed, assumed), true
	}
	id := int32(1)
	if len(inv.Pools) > 0 {
		id = 0 // as Kubernetes numbers pods
	}
	for ; len(d.Brokers) < count; id++ {
		d.broker(index, id)
	}
	stable.Sort(d.Brokers, func(a, b placement.BrokerSpec) int { return cmp.Compare(a.ID, b.ID) })
}

// AssumedBrokers returns the number of brokers that every question assumes if none is specified. It is the smallest cluster
// that the highest replication factor and the racks allow, so no larger one has a fuller disk. least is that of a service.
func AssumedBrokers(replication, racks, least int) (int, core.Assumption) {
	count, why := min(max(replication, racks, least), MaxDirs), "No broker count was specified."
	if count == replication {
		why = "No broker count was specified, so each broker holds one replica of every partition."
	} else if count == racks {
		why = "No broker count was specified, so each rack has one."
	}
	return count, core.Assumption{Key: "brokers", Value: strconv.Itoa(count), Why: why}
}

// LeastBrokers returns the lowest number of brokers to assume at a service, which may be "". Managed clusters span three zones.
func LeastBrokers(service string) int {
	if IsManaged(service) {
		return 3
	}
	return 1
}

// IsManaged reports whether somebody else runs the brokers of a service, which may be "".
func IsManaged(service string) bool {
	return service != "" && service != "apache-kafka" && service != "strimzi"
}

// AssumeAtLeast sets the lowest number of brokers to assume for a description.
func AssumeAtLeast(d *Description, brokers int) { d.leastBrokers = brokers }

// addVolumes gives each broker its log directories and their sizes. paths, which may be nil, are for
// brokers without log directories, or for all brokers if the user specifies them.
func (l *loader) addVolumes(paths []string, o brokerOverrides, described bool) {
	d, inv := l.Description, l.Inventory
	capacity := map[int32]units.Bytes{}
	for _, load := range inv.Loads {
		capacity[load.Broker] = load.Capacity
	}
	if len(inv.Loads) > 0 {
		l.Use.Parts |= inventory.Loads
		l.warn(inventory.Place{File: inv.Loads[0].File}, "only the brokers and their capacity are used; the disk usage per broker is not, because it is not broken down by partition")
		if len(inv.Sizes) == 0 {
			fullest := slices.MaxFunc(inv.Loads, func(a, b inventory.Load) int { return cmp.Compare(a.Used, b.Used) })
			l.omit("the partitions behind the brokers' disk usage", gap.Advise("the output of kafka-log-dirs.sh"), max(fullest.Used, 1))
		}
	}
	allUsed := true
	replace := replaceDirs
	if l.hasMeasuredDirs() {
		replace = keepSizes
	}
	for i := range d.Brokers {
		b := &d.Brokers[i]
		volumes := l.volumesOf(i)
		if o.volumes > 0 && o.volumes != len(b.Dirs) && len(paths) != o.volumes {
			b.Dirs = replace(b.Dirs, VolumeDirs(o.volumes))
		} else if b.Dirs == nil || o.dirs != nil {
			b.Dirs = replace(b.Dirs, newDirs(paths, len(volumes)))
		}
		for k := range b.Dirs {
			dir, size := &b.Dirs[k], capacity[b.ID]/units.Bytes(len(b.Dirs))
			switch {
			case len(volumes) == len(b.Dirs):
				size = volumes[k].Bytes
			case len(volumes) > 0 && o.volumes > 0:
				size = volumes[0].Bytes
			case len(volumes) == 1: // the log directories share it
				size = volumes[0].Bytes / units.Bytes(len(b.Dirs))
			}
			dir.Size = cmp.Or(dir.Size, size)
			allUsed = allUsed && size > 0 && dir.Size == size
		}
	}
	if allUsed && len(d.Brokers) > 0 {
		l.Use.Parts |= inventory.Volumes
	}
	if described && inv.BrokerCount() == int64(len(d.Brokers)) {
		l.Use.Parts |= inventory.BrokerCounts
	}
}

// replaceDirs gives new log directories the total size of the old ones.
func replaceDirs(old, dirs []placement.DirSpec) []placement.DirSpec {
	var total units.Bytes
	for _, d := range old {
		total = intmath.Add(total, d.Size)
	}
	for i := range dirs {
		dirs[i].Size = total / units.Bytes(len(dirs))
		if k := slices.IndexFunc(old, func(d placement.DirSpec) bool { return d.Path == dirs[i].Path }); k >= 0 && len(old) == len(dirs) {
			dirs[i].Size = old[k].Size
		}
	}
	return dirs
}

// keepSizes gives log directories their measured sizes. A new one is as large as the last.
func keepSizes(measured, dirs []placement.DirSpec) []placement.DirSpec {
	for i := range dirs {
		for _, old := range measured {
			dirs[i].Size = old.Size
			if old.Path == dirs[i].Path {
				break
			}
		}
	}
	return dirs
}

// volumesOf returns the volumes of broker number i, counting through the pools in order. Brokers
// beyond the pools have the volumes of the last pool.
func (l *loader) volumesOf(i int) (volumes []inventory.Volume) {
	left := int64(i)
	for _, pool := range l.Inventory.Pools {
		if volumes, left = pool.Volumes, left-pool.Brokers; left < 0 {
			break
		}
	}
	return volumes
}

// newDirs returns log directories with the given paths, or else one for each volume.
func newDirs(paths []string, volumes int) []placement.DirSpec {
	if len(paths) > 0 {
		return specsOf(paths, nil)
	}
	return VolumeDirs(volumes)
}

// VolumeDirs returns one log directory of unknown size for each of a broker's volumes.
func VolumeDirs(volumes int) []placement.DirSpec {
	if volumes <= 1 {
		return []placement.DirSpec{{Path: DefaultLogDir}}
	}
	dirs := make([]placement.DirSpec, volumes)
	for i := range dirs {
		dirs[i].Path = DefaultLogDir + "-" + strconv.Itoa(i)
	}
	return dirs
}

// assumeDisk lists a disk size that is the default of a chart.
func (l *loader) assumeDisk() {
	d := l.Description
	if i := slices.IndexFunc(d.unknown, func(u inventory.Unknown) bool { return u.Key == "disk" }); i >= 0 && !l.Use.Overrides.Has("disk") {
		d.assume("disk", BrokersOf(d).SmallestDir().ShortText(), d.unknown[i].Why)
	}
}
