package observe

import (
	"cmp"
	"fmt"
	"maps"
	"path"
	"slices"
	"strings"

	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/internal/base/textfmt"
	"github.com/partsize/partsize/calc/internal/cluster"
	"github.com/partsize/partsize/calc/internal/model/effect"
	"github.com/partsize/partsize/calc/internal/model/snapshot"
	"github.com/partsize/partsize/calc/internal/parse/collected"
	"github.com/partsize/partsize/calc/internal/parse/newer"
	"github.com/partsize/partsize/calc/internal/parse/shell"
	"github.com/partsize/partsize/calc/inventory"
	"github.com/partsize/partsize/calc/kafkaconf"
	"github.com/partsize/partsize/calc/units"
)

// This file adds what an output of collect.sh says about its broker, beyond its volumes and its listing.

// cleanerKeys turn the log cleaner off. A scan reads them for each broker, so they never count for another one.
var cleanerKeys = []string{"log.cleaner.enable", "log.cleaner.threads"} //text:no

// settingsSource returns the file whose settings stand for the cluster, as those of the first broker do in a snapshot, or nil.
func (f *Files) settingsSource() *script {
	if i := slices.IndexFunc(f.scripts, func(s *script) bool { return s.Settings != nil && !s.MayBeUnused() }); i >= 0 {
		return f.scripts[i]
	}
	if i := slices.IndexFunc(f.scripts, func(s *script) bool { return s.Settings != nil }); i >= 0 {
		return f.scripts[i]
	}
	return nil
}

// unsharedKeys returns those of [cleanerKeys] that another broker may set differently.
func (f *Files) unsharedKeys() []string {
	source := f.settingsSource()
	return slices.DeleteFunc(slices.Clone(cleanerKeys), func(key string) bool {
		if source.Setting(key) == "" {
			return true
		}
		missing, _ := f.uncollected() // the brokers without a file, whose settings are unknown
		return missing == nil && !slices.ContainsFunc(f.scripts, func(s *script) bool { return s.Setting(key) != source.Setting(key) })
	})
}

// scriptIn returns the file that an output is, or that it was joined with, or nil.
func (r *reading) scriptIn(out *hostRun) *script {
	if i := slices.IndexFunc(r.scripts, func(s *script) bool { return slices.Contains(out.rows, s.row) }); i >= 0 {
		return r.scripts[i]
	}
	return nil
}

// addUnlistedScriptDirs adds the log directories that a file names without a listing, so that they get their volumes.
func (r *reading) addUnlistedScriptDirs(b *builder, m *matcher) {
	for _, out := range m.outputs {
		s, broker := r.scriptIn(out), b.broker(m.ids[out])
		for i := 0; s != nil && i < len(s.Dirs) && len(broker.LogDirs) < len(s.Dirs); i++ { // Kafka may know them by other paths
			logDir(broker, s.Dirs[i].Path)
		}
	}
}

// addScripts adds the rest of each file to its broker, and fills [Reading.Collected].
func (r *reading) addScripts(b *builder, m *matcher, inv *inventory.Inventory) error {
	ids := map[*script]int32{}
	for out, id := range m.ids {
		ids[r.scriptIn(out)] = id
	}
	for _, s := range r.scripts {
		if b.ClusterID != "" && s.ClusterIDs != nil && s.ClusterIDs[0] != b.ClusterID {
			return fmt.Errorf("the snapshot and %s are from different clusters: cluster.id is %s and %s; use the files of one cluster at a time",
				s.name(), textfmt.Shown(b.ClusterID), textfmt.Shown(s.ClusterIDs[0]))
		}
		id, isPlaced := ids[s]
		if !isPlaced && s.out.id != nil { // the file has no usable df or ls, but names its broker
			id, isPlaced = *s.out.id, true
		} else if !isPlaced {
			id = -1
		}
		problem := s.whyIncomplete()
		c := Collected{
			Broker: id, Host: s.Host, Output: s.row, TakenAt: s.TakenAt, HasEnd: s.HasEnd, IsComplete: problem == "", Failures: s.failures,
			Open: s.openFiles(), NoProcess: s.NoProcess && !r.hasAnswered(id, s.TakenAt, b),
		}
		if len(s.ClusterIDs) == 1 {
			c.Cluster = s.ClusterIDs[0]
		}
		if s.MayBeUnused() {
			c.UnusedFile = s.Properties
		} else {
			c.Settings = s.settingsByKey()
		}
		for _, v := range s.out.volumes {
			c.Mounts = append(c.Mounts, v.mount)
		}
		if isPlaced {
			broker := b.broker(id)
			r.addToBroker(s, b, broker, inv)
			for _, other := range slices.Concat(s.replaced, r.joinedTo(s, id, m)) {
				c.IsOutdated = r.compare(s, other, broker, inv) || c.IsOutdated
			}
			c.IsOutdated = r.compareToolSizes(s, broker, inv) || c.IsOutdated
			if problem != "" { // otherwise what is missing would count as data outside the replicas
				b.brokerGap(id, snapshot.GapLogDirs, snapshot.NotGiven, problem)
			}
		}
		if problem != "" {
			r.rows[s.row].Detail, r.rows[s.row].Withholds = problem, true
			inv.Warnings = append(inv.Warnings, inventory.Notice{Text: problem, File: s.out.name, Kind: kafkaconf.PartialBroker})
		}
		r.found.Collected = append(r.found.Collected, c)
	}
	r.addRacks(b, inv)
	if slices.ContainsFunc(r.scripts, func(s *script) bool { return s.Configs != nil }) {
		inv.Warnings = slices.DeleteFunc(inv.Warnings, r.isAboutShortPaste)
	}
	return nil
}

// hasAnswered reports whether a scan or Kafka's tools have seen a broker running at some time, or after it.
func (r *reading) hasAnswered(id int32, since units.Millis, b *builder) bool {
	if broker := b.brokers[id]; b.scanned && broker != nil && broker.State == snapshot.Running && b.TakenAt >= since {
		return true
	}
	return slices.ContainsFunc(r.suppliers(), func(s *script) bool { return s.TakenAt >= since && s.Running()[id] })
}

// describeUnusedFile returns the problem of a file for which [collected.File.MayBeUnused] holds.
func (s *script) describeUnusedFile() string {
	return fmt.Sprintf("collect.sh found no Kafka process, and no replica in the log directories of %s; "+
		`to name another properties file, replace "sh" with "sh -s -- FILE"`, core.Printable(textfmt.Clip(s.Properties, 300)))
}

// addRacks gives the brokers their racks, if the files show all of them. A broker without one would count as being in a rack of its own.
func (r *reading) addRacks(b *builder, inv *inventory.Inventory) {
	racks := map[int32]string{}
	for i, s := range r.scripts {
		// A config provider, as in Strimzi's "${strimzidir:/opt/kafka/init:rack.id}", has the same text on all brokers.
		if rack := s.Setting("broker.rack"); rack != "" && !strings.Contains(rack, "${") && !s.MayBeUnused() { //text:no
			racks[r.found.Collected[i].Broker] = rack
		}
	}
	maps.Copy(racks, cluster.ReportedRacks(inv)) // a properties file may be waiting for a restart
	for id := range b.brokers {
		if b.scanned || id < 0 || racks[id] == "" { // a snapshot has the racks that Kafka reports
			return
		}
	}
	for id, broker := range b.brokers {
		broker.Rack = racks[id]
	}
}

// isAboutShortPaste reports whether a notice says that a pasted description of the topics is incomplete, as it is after "| head".
func (r *reading) isAboutShortPaste(n inventory.Notice) bool {
	if n.Kind != kafkaconf.General || n.Effect != kafkaconf.Incomplete || n.Line == 0 {
		return n.Kind == kafkaconf.SomeTopics
	}
	i := r.rowAt(n.Place)
	if i < 0 {
		return false
	}
	isDescription := r.rows[i].kind() == shell.Topics || r.rows[i].kind() == shell.Configs // "Topic: orders PartitionCount: 3 …"
	return isDescription && r.supplierOf(i) == nil
}

// supplierOf returns the file that the output of one of Kafka's tools is part of, or nil.
func (r *reading) supplierOf(row int) *script {
	for _, s := range r.suppliers() {
		if slices.Contains(s.inputs, r.rows[row].pasted) {
			return s
		}
	}
	return nil
}

// joinedTo returns the pasted outputs that have turned out to be of a file's broker, once Kafka's tools were read. The file's volumes
// were added after theirs.
func (r *reading) joinedTo(s *script, broker int32, m *matcher) (all []replacedRun) {
	for _, out := range m.outputs {
		if m.ids[out] == broker && r.scriptIn(out) == nil {
			all = append(all, r.orderOf(out, s))
		}
	}
	return all
}

// settingsByKey returns the settings of the properties file, or nil if they are unknown.
func (s *script) settingsByKey() map[string]string {
	if s.Settings == nil {
		return nil
	}
	values := map[string]string{}
	for _, setting := range s.Settings {
		values[setting.Key] = setting.Value
	}
	return values
}

// valueInEffect returns the value that a key of the properties file stands for, so that an omitted key equals its default, and
// log.retention.hours=1 equals log.retention.minutes=60. A value that cannot be read stays as it is.
func (s *script) valueInEffect(key string) string {
	var in core.Input
	text := s.Setting(key)
	row, _, known := core.SettingOf(key)
	if !known || text != "" && in.Set(key, text) != nil {
		return text
	}
	if len(row.Inherits) > 0 {
		value, _, _ := effect.Inherited(row.Key, func(key string) (string, bool) { return s.Setting(key), s.Setting(key) != "" })
		return value
	}
	if value, ok := in.KafkaValue(key); ok {
		return value
	}
	return text
}

// addToBroker adds the settings, the rows of du, and the volume of the metadata log.
func (r *reading) addToBroker(s *script, b *builder, broker *snapshot.Broker, inv *inventory.Inventory) {
	for _, e := range s.Du {
		broker.Other = append(broker.Other, snapshot.Entry{Name: e.Path, Kind: snapshot.KindTotal, Bytes: e.Bytes})
	}
	for _, v := range s.out.volumes {
		if !v.holdsLogDir(broker) {
			r.addOther(OtherVolume{Broker: broker.ID, Mount: v.mount, Used: v.used, Size: v.used + v.usable})
		}
	}
	if b.scanned { // it has the configs and its own date
		return
	}
	b.TakenAt = max(b.TakenAt, s.TakenAt)
	if s.Settings == nil {
		return
	}
	source, own := r.settingsSource(), s.settingsByKey()
	for _, setting := range slices.Concat(s.Settings, source.Settings) {
		key := setting.Key
		used, unused := source.valueInEffect(key), s.valueInEffect(key)
		// Keys such as node.id always differ, and the number of cleaner threads matters only if it is 0.
		isCleanerKey := slices.Contains(cleanerKeys, key)
		isOff := func(value string) bool { return value == "false" || value == "0" } //text:no
		if used == unused || collected.IsIdentity(key) || isCleanerKey && !isOff(used) && !isOff(unused) {
			continue
		}
		n := inventory.Notice{
			Text: fmt.Sprintf("the brokers of %s and %s differ in %s; the settings of the first are used for all", source.name(), s.name(), key),
			Key:  key, Effect: kafkaconf.EffectOfOverride(key, used, unused),
		}
		if isCleanerKey {
			n.Text = fmt.Sprintf("the brokers of %s and %s differ in %s; only a scan follows a log cleaner that is off on some brokers", source.name(), s.name(), key)
		}
		if !slices.ContainsFunc(inv.Warnings, func(known inventory.Notice) bool { return known.Key == key && known.Effect == n.Effect }) {
			inv.Warnings = append(inv.Warnings, n)
		}
	}
	maps.Copy(own, broker.Config)
	broker.Config = own
}

// compareToolSizes reports whether kafka-log-dirs.sh in a later file shows that a broker has grown. It removes the notices about
// what an earlier file has shown.
func (r *reading) compareToolSizes(s *script, broker *snapshot.Broker, inv *inventory.Inventory) (isOutdated bool) {
	inv.Warnings = slices.DeleteFunc(inv.Warnings, func(n inventory.Notice) bool {
		id, name := newer.ParseDir(n.Subject)
		if n.Kind != kafkaconf.EarlierUsage || id != broker.ID {
			return false
		}
		i := r.rowAt(n.Place)
		if i < 0 || r.rows[i].kind() != shell.LogDirs {
			return false
		} else if other := r.supplierOf(i); other != nil && 0 < other.TakenAt && other.TakenAt < s.TakenAt {
			return true
		}
		v := volumeOf(s.out.volumes, path.Clean(name), 0)
		isAbove := r.rows[i].source == s.source && r.rows[i].FirstLine < s.First
		// The replicas in kafka-log-dirs.sh exceed the used space in the file's df by more than two runs may differ.
		hasGrown := v != nil && !isAbove && n.AtMost > v.used+v.total/100*samePercent
		isOutdated = isOutdated || hasGrown
		return false
	})
	return isOutdated
}

// openFiles returns each deleted file once, with its volume. The first script printed every descriptor, without the name of its
// process, and a file can grow between two of them. It also printed the files on volumes that its df does not show.
func (s *script) openFiles() (all []OpenFile) {
	var volumes []volume
	for _, other := range s.replaced {
		volumes = append(volumes, other.volumes...)
	}
	volumes = append(volumes, s.out.volumes...)
	byPath := map[string][]collected.Open{}
	for _, o := range s.Open {
		if slices.ContainsFunc(byPath[o.Path], func(known collected.Open) bool {
			hasGrownSlightly := o.Bytes > known.Bytes && o.Bytes-known.Bytes <= known.Bytes/100 // by at most 1 % between two descriptors
			// A line with a name is of a file of its own, although rotated logs can have the same path and size.
			return o.Process == "" && (o.Bytes == known.Bytes || hasGrownSlightly)
		}) {
			continue
		}
		byPath[o.Path] = append(byPath[o.Path], o)
		file := OpenFile{Path: o.Path, Bytes: o.Bytes, PID: o.PID, Process: o.Process}
		isInMemory := slices.ContainsFunc([]string{"/dev/", "/run/", "/memfd:", "/SYSV"}, func(start string) bool { return strings.HasPrefix(o.Path, start) }) //text:no
		if v := volumeOf(volumes, o.Path, 0); v != nil {
			// Every path is below "/", but "/dev/shm/x" is not stored there, and nor is a file larger than its used space.
			isOnUnshownVolume := v.mount == "/" && (isInMemory || o.Bytes > v.used)
			if !isOnUnshownVolume {
				file.Mount = cmp.Or(s.volumeLike(*v), v).mount
			}
		}
		all = append(all, file)
	}
	return all
}
