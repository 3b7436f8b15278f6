package observe

import (
	"cmp"
	"fmt"
	"path"
	"regexp"
	"slices"

	"github.com/partsize/partsize/calc/internal/base/textfmt"
	"github.com/partsize/partsize/calc/internal/model/snapshot"
	"github.com/partsize/partsize/calc/inventory"
	"github.com/partsize/partsize/calc/kafkaconf"
)

// This file uses what people have at hand, such as du, df and the listing of one partition.

// withDiskUsage returns the outputs with those of du, which the inventory has read. The sizes of Kafka's tools are more
// exact, and replace them.
func withDiskUsage(outputs []*output, inv *inventory.Inventory) ([]*output, error) {
	var files []string
	byFile, seen := map[string]*listing{}, map[inventory.Size]bool{}
	if len(inv.LogDirs) > 0 {
		return outputs, nil
	}
	for _, size := range inv.Sizes {
		if size.Broker != nil || size.Dir == "" {
			continue
		}
		if byFile[size.File] == nil {
			byFile[size.File], files = &listing{ofDu: true}, append(files, size.File)
		}
		key := inventory.Size{Topic: size.Topic, Partition: size.Partition, Place: inventory.Place{File: size.File}}
		if seen[key] {
			return nil, errorIn(size.File, fmt.Errorf("line %d: the partition %s-%d is listed twice; %s",
				size.Line, textfmt.Shown(size.Topic), size.Partition, splitAdvice))
		}
		dir := byFile[size.File].logDir(size.Dir)
		if seen[key] = true; kindOf(size.Topic) == snapshot.KindStray {
			dir.other = append(dir.other, snapshot.Entry{Name: size.Topic, Kind: snapshot.KindStray, Bytes: size.Bytes})
		} else if name := fmt.Sprintf("%s-%d", size.Topic, size.Partition); name == metadataDir {
			dir.other = append(dir.other, snapshot.Entry{Name: name, Kind: snapshot.KindMetadata, Bytes: size.Bytes})
		} else {
			dir.replicas = append(dir.replicas, replica{partitionName: partitionName{size.Topic, size.Partition}, log: snapshot.Log{Bytes: size.Bytes}})
		}
	}
	all := slices.Clone(outputs)
	for _, out := range outputs {
		if l := byFile[out.name]; l != nil || out.duDirs != nil {
			l = cmp.Or(l, &listing{ofDu: true})
			for _, dir := range out.duDirs {
				l.logDir(dir).hasMetaFile = true
			}
			all = append(all, &output{name: out.name, id: out.id, named: out.named, host: out.host, listing: l})
			delete(byFile, out.name)
		}
	}
	for _, name := range files { // these have du beside the output of a Kafka tool
		if byFile[name] != nil {
			out := newOutput(name)
			out.listing, all = byFile[name], append(all, out)
		}
	}
	return all, nil
}

// logDir returns the log directory at a path, and adds it if it is new.
func (l *listing) logDir(name string) *listedDir {
	i := slices.IndexFunc(l.logDirs, func(d *listedDir) bool { return d.path == name })
	if i < 0 {
		i, l.logDirs = len(l.logDirs), append(l.logDirs, &listedDir{path: name})
	}
	return l.logDirs[i]
}

// joinOutputs joins the outputs that are evidently from one broker: those with the same ID or a similar name, or all of
// them if no two show the same thing. sized reports whether Kafka's tools show the log directories.
func joinOutputs(outputs []*output, sized bool) (joined []*output) {
	outputs = slices.DeleteFunc(slices.Clone(outputs), func(o *output) bool { return o.listing == nil && o.volumes == nil })
	single := !sized && !slices.ContainsFunc(outputs, func(a *output) bool {
		return slices.ContainsFunc(outputs, func(b *output) bool { return a != b && !a.complements(b) })
	})
	for _, out := range outputs {
		i := slices.IndexFunc(joined, func(o *output) bool {
			sameID := o.anyID() != nil && out.anyID() != nil && !sized
			sameHost := o.host != "" && o.host == out.host && (o.listing == nil || out.listing == nil)
			return single || o.complements(out) && (sameID || sameHost || out.listing != nil && out.listing.ofDu && stem(duWord.ReplaceAllString(out.name, "$1")) == stem(o.name))
		})
		if i < 0 {
			joined = append(joined, new(*out))
			continue
		}
		o := joined[i]
		if o.listing == nil && out.listing != nil {
			o.name = out.name
		}
		o.id, o.named, o.volumes = cmp.Or(o.id, out.id), cmp.Or(o.named, out.named), slices.Concat(o.volumes, out.volumes)
		o.listing = joinListings(o.listing, out.listing)
	}
	return joined
}

var duWord = regexp.MustCompile(`(?i)(^|[^a-z])du`)

func (out *output) anyID() *int32 { return cmp.Or(out.id, out.named) }

// complements reports whether two outputs can be from one broker.
func (out *output) complements(other *output) bool {
	a, b := out.listing, other.listing
	switch {
	case out.anyID() != nil && other.anyID() != nil && *out.anyID() != *other.anyID(), out.volumes != nil && other.volumes != nil:
		return false
	case a == nil || b == nil || a.ofDu != b.ofDu:
		return true
	}
	isPartition := func(l *listing) bool {
		return len(l.logDirs) == 1 && len(l.logDirs[0].replicas) == 1 && !l.logDirs[0].complete
	}
	return !a.ofDu && isPartition(a) && isPartition(b) && a.logDirs[0].replicas[0].partitionName != b.logDirs[0].replicas[0].partitionName
}

// joinListings returns one listing for two, of which either may be nil. Segments replace the size that du shows.
func joinListings(a, b *listing) *listing {
	if a == nil || b == nil {
		return cmp.Or(a, b)
	} else if a.ofDu {
		a, b = b, a
	}
	if a.unnamed && b.ofDu { // it is one of those partitions
		return b
	}
	l := *a
	l.logDirs, l.latest, l.rounded, l.withDu = nil, max(a.latest, b.latest), a.rounded || b.rounded, a.withDu || b.ofDu
	listed, cut, paths := map[partitionName]*listedDir{}, map[partitionName]bool{}, map[string]string{}
	for _, d := range a.logDirs {
		own := new(*d)
		l.logDirs, own.replicas = append(l.logDirs, own), slices.Clip(d.replicas)
		for _, r := range d.replicas {
			listed[r.partitionName], cut[r.partitionName] = own, r.cut
		}
	}
	for _, d := range b.logDirs {
		for _, r := range d.replicas { // one of the two paths may be relative
			if own := listed[r.partitionName]; own != nil && path.IsAbs(own.path) {
				paths[d.path] = own.path
			} else if own != nil {
				own.path = d.path
			}
		}
		dir := l.logDir(cmp.Or(paths[d.path], d.path))
		if !dir.complete {
			dir.replicas = append(dir.replicas, slices.DeleteFunc(slices.Clone(d.replicas), func(r replica) bool {
				return listed[r.partitionName] != nil && !cut[r.partitionName]
			})...)
			dir.other = slices.Concat(dir.other, d.other)
		}
	}
	return &l
}

// identify gives an ID to the outputs that need no match with other files. An unknown broker gets a negative one.
func (b *builder) identify(m *matcher, sized bool) {
	listings := slices.ContainsFunc(m.outputs, func(o *output) bool { return o.listing != nil })
	for i, out := range m.outputs {
		unnamed := new(int32(-1 - i))
		switch {
		case out.id != nil:
		case out.listing == nil && !sized && !listings && (len(b.brokers) != 1 || len(m.outputs) > 1):
			out.id = cmp.Or(out.named, unnamed)
		case out.listing == nil || len(m.outputs) > 1:
		case len(b.brokers) == 0:
			out.id = out.named
		case out.named != nil && slices.Contains(m.candidates(out), *out.named):
			out.id = out.named
		case !sized && len(m.candidates(out)) > 1:
			out.id = unnamed
		}
	}
}

// addBareVolumes shows the volumes of a broker on which no file shows a log directory. Beside known log directories, only
// those count that evidently are Kafka's. sized is as in [joinOutputs].
func (b *builder) addBareVolumes(broker *snapshot.Broker, volumes []volume, sized bool) {
	located := slices.ContainsFunc(broker.LogDirs, func(d snapshot.LogDir) bool { return d.Total != nil || path.IsAbs(d.Path) })
	if len(volumes) == 0 || b.scanned && len(broker.LogDirs) > 0 {
		return
	}
	paths := b.configuredDirs
	if !slices.ContainsFunc(paths, func(dir string) bool { return volumeOf(volumes, dir, 0) != nil }) || len(broker.LogDirs) > 0 {
		paths = nil
		for _, v := range dataVolumes(volumes) {
			unmatched := v.used > v.total/100 && !slices.ContainsFunc(broker.LogDirs, func(d snapshot.LogDir) bool { return d.Total != nil })
			unlisted := v.isNearlyFull() && !v.holdsLogDir(broker) && !sized &&
				(b.configuredDirs == nil || slices.ContainsFunc(b.configuredDirs, func(dir string) bool { return isWithin(dir, v.mount) }))
			if !located || v.namesKafka() && (unmatched || unlisted) {
				paths = append(paths, v.mount)
			}
		}
	}
	for _, dir := range paths {
		index := logDir(broker, dir)
		b.setVolume(broker, &broker.LogDirs[index], volumeOf(volumes, dir, 0))
		b.brokerGap(broker.ID, snapshot.GapLogDirs, snapshot.NotGiven, "df shows no replicas; "+listingAdvice)
	}
}

func (v volume) holdsLogDir(broker *snapshot.Broker) bool {
	return slices.ContainsFunc(broker.LogDirs, func(d snapshot.LogDir) bool { return d.Mount == v.mount })
}

// skippedVolumes returns a warning for each volume that is nearly full, and that the answer does not show.
func skippedVolumes(broker *snapshot.Broker, out *output) (warnings []inventory.Notice) {
	for _, v := range out.volumes {
		if v.isNearlyFull() && !v.isSystem() && !v.holdsLogDir(broker) {
			warnings = append(warnings, inventory.Notice{Place: inventory.Place{File: out.name}, Effect: kafkaconf.Harmless, Text: fmt.Sprintf(
				"the volume %s is %d %% full, but is skipped, because no file shows a log directory on it", textfmt.Shown(v.mount), v.percent)})
		}
	}
	return warnings
}

const listingAdvice = "add the output of ls -lR --full-time on the log directories"
