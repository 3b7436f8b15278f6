package observe

import (
	"cmp"
	"fmt"
	"maps"
	"path"
	"slices"
	"strings"

	"github.com/partsize/partsize/calc/internal/base/intmath"
	"github.com/partsize/partsize/calc/internal/base/textfmt"
	"github.com/partsize/partsize/calc/internal/model/snapshot"
	"github.com/partsize/partsize/calc/internal/parse/shell"
	"github.com/partsize/partsize/calc/inventory"
	"github.com/partsize/partsize/calc/kafkaconf"
	"github.com/partsize/partsize/calc/units"
)

// This file lets an output of collect.sh replace the other outputs of its broker, in any order, without hiding a fuller disk.

// samePercent is the number of percentage points by which two runs of df may differ without contradicting each other.
const samePercent = 2

// replacedRun is an output in whose place one of collect.sh counts.
type replacedRun struct {
	*hostRun
	// isOlder reports that dates prove that. isAbove and isBelow only suggest an order, such as that within one text.
	isOlder, isAbove, isBelow bool
}

// replaceScript lets a file replace another of its broker. Without cluster.id, the same ID on another host may be that of another
// cluster, so its date proves nothing.
func (s *script) replaceScript(other *script) {
	isSameDisk := s.Host == other.Host || (s.ClusterIDs != nil && other.ClusterIDs != nil)
	isOlder := isSameDisk && other.TakenAt > 0 && other.TakenAt < s.TakenAt
	other.isReplaced = true
	s.replaced = append(s.replaced, replacedRun{hostRun: other.out, isOlder: isOlder, isBelow: other.TakenAt > s.TakenAt})
}

// replacePastes removes the outputs of df, du and ls that a file of collect.sh replaces, and adds those files to the outputs.
func (f *Files) replacePastes() {
	if f.scripts == nil {
		return
	}
	hosts, unnamed := map[string][]*hostRun{}, map[string]bool{}
	for _, out := range f.outputs {
		hosts[out.hostKey] = append(hosts[out.hostKey], out)
		if out.anyID() == nil && out.host == "" {
			unnamed[out.hostKey] = true
		}
	}
	missing, isKnown := f.uncollected()
	hasAll := isKnown && len(missing) == 0 // every broker that Kafka's tools show has a file
	owners := map[string][]*script{}
	for key, outputs := range hosts {
		owners[key] = f.scriptsNamedBy(outputs[0])
		if owners[key] == nil {
			owners[key] = f.scriptShownBy(outputs, hasAll, len(unnamed) == 1)
		}
	}
	var kept []*hostRun
	for _, out := range f.outputs {
		if own := owners[out.hostKey]; own == nil {
			kept = append(kept, out)
		} else if rest := f.replacePaste(out, own); rest != nil {
			kept = append(kept, rest)
		}
	}
	for _, s := range f.scripts {
		kept = append(kept, s.out)
	}
	f.outputs = kept
	for i, r := range f.rows {
		isUnreadPaste := r.problem != nil && r.pasted != nil && r.Kind != scriptKind // "du: cannot read '/data': Permission denied"
		if isUnreadPaste && f.makesUpFor(r.pasted, hasAll) {
			f.replaceRow(i)
		}
	}
	f.inputs = slices.DeleteFunc(f.inputs, func(in input) bool { return f.rows[in.rows[0]].isCollected })
}

func (f *Files) replaceRow(i int) {
	f.rows[i].State = inventory.OutputReplaced
	f.rows[i].Detail = "the output of collect.sh shows the same"
	f.rows[i].isCollected = true
	f.rows[i].problem = nil
}

// makesUpFor reports whether the files have what an output that cannot be read should have shown. One of df may have a higher level.
func (f *Files) makesUpFor(o *shell.Output, hasAll bool) bool {
	return slices.ContainsFunc(f.scripts, func(s *script) bool {
		switch cmp.Or(o.Failed, o.Kind) {
		case shell.Du, shell.Ls:
			mustBeCollected := o.Label == "" && hasAll // "$ du /data/*" names no host, but every broker has a file
			return s.listsAll() && (isSameHost(o.Label, s.Host) || mustBeCollected)
		case shell.Topics, shell.Configs:
			return o.Failed != shell.Text && s.Configs != nil
		case shell.LogDirs:
			return s.LogDirs != nil
		}
		return false
	})
}

// isSameHost reports whether two names are those of one host. A prompt shows kafka-1 for kafka-1.example.com.
func isSameHost(a, b string) bool {
	a = strings.ToLower(a)
	b = strings.ToLower(b)
	if a == "" {
		return false
	}
	return a == b || strings.HasPrefix(a, b+".") || strings.HasPrefix(b, a+".")
}

// scriptsNamedBy returns the files whose broker an output names: by its ID, its host, or the name of its file. A host can have
// several brokers.
func (f *Files) scriptsNamedBy(out *hostRun) []*script {
	hasID := func(s *script, id *int32) bool { return id != nil && s.out.id != nil && *id == *s.out.id }
	for _, names := range []func(*script) bool{
		func(s *script) bool { return hasID(s, out.id) },
		func(s *script) bool { return (out.id == nil || s.out.id == nil) && isSameHost(out.host, s.Host) },
		func(s *script) bool { return out.id == nil && !out.isGuess && hasID(s, out.named) },
		func(s *script) bool { // df-kafka-1.txt beside kafka-1.txt
			hasOnlyFileName := out.id == nil && out.host == "" && out.file != s.out.file
			return hasOnlyFileName && stem(out.name) != "" && stem(out.name) == stem(s.out.name)
		},
	} {
		if found := slices.DeleteFunc(slices.Clone(f.scripts), func(s *script) bool { return !names(s) }); len(found) > 0 {
			return found
		}
	}
	return nil
}

// scriptShownBy returns the file whose disks the outputs of a host show, if they name no file's broker. Brokers look alike, so unless
// each has a file (hasAll), the host must have no name, and its level must agree. If it is the only one without a name, it may also
// be emptier, as it was before.
func (f *Files) scriptShownBy(outputs []*hostRun, hasAll, isOnlyUnnamed bool) []*script {
	first := outputs[0]
	hasName := first.host != "" || first.named != nil // "k@kafka-4:~$ df", or a file such as broker-4.txt
	if first.id != nil || (!hasAll && hasName) {
		return nil
	}
	var best *script
	bestDistance := 0
	for _, s := range f.scripts {
		shared, foreign := 0, 0 // the volumes and replicas that agree with the file, and those that contradict it
		fuller, emptier := 0, 0 // the largest differences from the file's df, in percentage points
		listed := s.out.replicaSizes()
		for _, out := range outputs {
			for _, v := range out.volumes {
				if own := s.volumeLike(v); own != nil && v.hasSizeOf(*own) {
					shared++
					fuller = max(fuller, v.percent-own.percent)
					emptier = max(emptier, own.percent-v.percent)
				} else if own != nil {
					foreign++
				}
			}
			for name := range out.replicaSizes() {
				if _, has := listed[name]; has {
					shared++
				} else if s.listsAll() {
					foreign++
				}
			}
		}
		isOnlyBroker := hasAll && len(f.scripts) == 1 && first.host == ""
		isAlike := shared > 3*foreign || isOnlyBroker // over three quarters agree
		// Beside 90 % in the file, a df with 88 % to 92 % agrees. One with 60 % agrees only if no other host lacks a name.
		hasSameLevel := fuller <= samePercent && (emptier <= samePercent || isOnlyUnnamed)
		agrees := hasAll || hasSameLevel
		distance := max(fuller, emptier)
		isClosest := best == nil || distance < bestDistance
		if isAlike && agrees && isClosest {
			best, bestDistance = s, distance
		}
	}
	if best == nil {
		return nil
	}
	return []*script{best}
}

// volumeLike returns the file's volume with the mount point of another. A container has other mount points for the same devices.
func (s *script) volumeLike(v volume) *volume {
	i := slices.IndexFunc(s.out.volumes, func(own volume) bool { return own.mount == v.mount })
	if i < 0 && strings.HasPrefix(v.device, "/dev/") { //text:no
		i = slices.IndexFunc(s.out.volumes, func(own volume) bool { return own.device == v.device && v.hasSizeOf(own) })
	}
	if i < 0 {
		return nil
	}
	return &s.out.volumes[i]
}

// hasSizeOf reports whether a volume has the size of an exact one. df -h rounds up by as much as a tenth.
func (v volume) hasSizeOf(exact volume) bool {
	return max(v.total-exact.total, exact.total-v.total) <= exact.total/10
}

// replicaSizes returns the size of each replica that an output of ls or du shows.
func (out *hostRun) replicaSizes() map[partitionName]units.Bytes {
	sizes := map[partitionName]units.Bytes{}
	for _, p := range out.pieces {
		if p.Kind != shell.Du {
			continue
		}
		for _, e := range p.entries(false) {
			if name, ok := parsePartitionDir(path.Base(e.Name)); ok && p.hasSizes {
				sizes[name] = e.Bytes
			}
		}
	}
	if out.listing != nil && !out.listing.unnamed {
		for _, d := range out.listing.logDirs {
			for _, r := range d.replicas {
				sizes[r.partitionName] = cmp.Or(r.log.DiskBytes, r.log.Bytes)
			}
		}
	}
	return sizes
}

// replacePaste lets the files of a host replace a pasted output. It returns the part of it that they lack, or nil.
func (f *Files) replacePaste(out *hostRun, owners []*script) (rest *hostRun) {
	s := owners[0]
	keepsListing, keepsVolumes := !s.listsAll(), s.out.volumes == nil
	for _, s := range owners {
		s.replaced = append(s.replaced, f.orderOf(out, s))
	}
	for _, i := range out.rows {
		kind := f.rows[i].kind()
		isReplacedDf := kind == shell.Df && !keepsVolumes
		isReplacedListing := kind.IsOfHost() && kind != shell.Df && !keepsListing // du, ls, or a line such as node.id=2
		if isReplacedDf || isReplacedListing {
			f.replaceRow(i)
			f.rows[i].Broker = s.out.id
		}
	}
	f.twins = slices.DeleteFunc(f.twins, func(i int) bool { return slices.Contains(out.rows, i) })
	if !keepsListing && !keepsVolumes {
		return nil
	}
	rest = new(*out)
	rest.id = cmp.Or(s.out.id, out.id)
	rest.hostKey = s.out.hostKey
	s.out.id = cmp.Or(s.out.id, out.id)
	if !keepsVolumes {
		rest.volumes = nil
	} else if !keepsListing {
		rest.listing, rest.duDirs = nil, nil
	}
	rest.pieces = slices.DeleteFunc(slices.Clone(out.pieces), func(p *piece) bool { return f.rows[p.row].State == inventory.OutputReplaced })
	return rest
}

// orderOf returns a pasted output with what is known about its age.
func (f *Files) orderOf(out *hostRun, s *script) replacedRun {
	row := f.rows[out.rows[0]]
	isDated := out.listedAt > 0 && s.out.listedAt > 0 // both have the dates of ls --full-time
	isInSameText := row.source == s.source
	isLaterInText := isInSameText && row.FirstLine > s.First
	isLaterByDate := isDated && out.listedAt > s.out.listedAt
	return replacedRun{
		hostRun: out, isOlder: isDated && out.listedAt < s.out.listedAt, isAbove: isInSameText && row.FirstLine < s.First,
		isBelow: isLaterInText || isLaterByDate,
	}
}

// compare records the levels of a replaced output that are higher than those of a file, and its other volumes. It reports whether
// the file may be outdated. A disk usually grows, so a lower level counts as the earlier one unless it follows the file.
func (r *reading) compare(s *script, other replacedRun, broker *snapshot.Broker, inv *inventory.Inventory) (isOutdated bool) {
	if other.isOlder {
		return false
	}
	if other.exhausted != nil {
		inv.Warnings = append(inv.Warnings, noInodes([]*hostRun{other.hostRun})...)
	}
	for i, v := range other.volumes {
		own := s.volumeLike(v)
		if own == nil || slices.ContainsFunc(other.volumes[:i], func(shown volume) bool { return shown.mount == v.mount }) {
			continue
		}
		excess := v.percent - own.percent
		if excess > 0 {
			level := earlierUsage{row: v.row, mount: own.mount, used: v.total - v.usable, total: v.total}
			inv.Warnings = append(inv.Warnings, r.earlierNotice(level, broker)...)
		}
		if max(excess, -excess) > samePercent && own.holdsLogDir(broker) {
			mayBeLater := other.isBelow || (excess > 0 && !other.isAbove) // df.txt with 96 % beside a file with 60 %
			isOutdated = isOutdated || mayBeLater
			inv.Warnings = append(inv.Warnings, inventory.Notice{
				Text: fmt.Sprintf("df shows %s at %d %%, but the %d %% from collect.sh (%s) are used", textfmt.Shown(v.mount), v.percent, own.percent, s.name()),
				File: r.rows[v.row].File, Line: int64(r.rows[v.row].FirstLine), Effect: kafkaconf.Harmless,
			})
		}
	}
	for _, v := range otherVolumes(broker, other.hostRun) {
		i := slices.IndexFunc(other.volumes, func(shown volume) bool { return shown.mount == v.Mount })
		isLogVolume := func(neighbour *script) bool {
			own := neighbour.volumeLike(other.volumes[i])
			if neighbour.Host != s.Host || own == nil {
				return false
			}
			// A host can have several brokers, and its df then shows the volumes of the others too.
			return neighbour != s || own.holdsLogDir(broker)
		}
		if i < 0 || !slices.ContainsFunc(r.scripts, isLogVolume) {
			r.addOther(v)
		}
	}
	if other.volumes == nil && s.listsAll() { // otherwise df has shown the level
		r.compareReplicas(s, other.hostRun, broker, inv)
	}
	return isOutdated
}

// compareReplicas records each log directory in which a replaced output of ls or du shows clearly more than a file.
func (r *reading) compareReplicas(s *script, other *hostRun, broker *snapshot.Broker, inv *inventory.Inventory) {
	shown, dirs := other.replicaSizes(), s.out.listing.logDirs
	for i, d := range dirs {
		var now, then units.Bytes
		for _, replica := range d.replicas {
			now = intmath.Add(now, replica.log.DiskBytes)
			then = intmath.Add(then, shown[replica.partitionName])
			delete(shown, replica.partitionName)
		}
		if i == len(dirs)-1 { // nothing says where the replicas are that the file does not have
			for size := range maps.Values(shown) {
				then = intmath.Add(then, size)
			}
		}
		if then-then/10 > now { // du -h rounds up by as much as a tenth
			inv.Warnings = append(inv.Warnings, r.earlierNotice(earlierUsage{row: other.rows[0], dir: d.path, used: then}, broker)...)
		}
	}
}

// addOther adds a volume without a log directory. Of two outputs that show it, the fuller counts.
func (r *reading) addOther(v OtherVolume) {
	i := slices.IndexFunc(r.found.Others, func(other OtherVolume) bool { return other.Broker == v.Broker && other.Mount == v.Mount })
	if i < 0 {
		r.found.Others = append(r.found.Others, v)
	} else if known := &r.found.Others[i]; intmath.MulDiv(int64(v.Used), int64(known.Size), max(int64(v.Size), 1)) > int64(known.Used) {
		*known = v
	}
}
