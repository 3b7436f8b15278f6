package cluster

import (
	"fmt"
	"math"
	"path"
	"slices"
	"strings"

	"github.com/partsize/partsize/calc/conf"
	"github.com/partsize/partsize/calc/internal/base/figure"
	"github.com/partsize/partsize/calc/internal/base/strictjson"
	"github.com/partsize/partsize/calc/placement"
	"github.com/partsize/partsize/calc/units"
)

// stepKinds are the keys that say what happens.
//
//text:no
const stepKinds = "traffic, settings, create, add_partitions, delete, lose_broker, lose_rack, fail_dir, add_broker, add_dir, move, reassign"

// stepFields holds the parsed fields of a step.
type stepFields struct {
	kind, topic, dir, rack string
	ids                    []int32
	broker, number         int64
	sizes                  []dirSize
	settings               conf.Edits
	factor                 Traffic
	stay, racked           bool
	dirs                   []string
	ofPaths                []units.Bytes // the sizes in dirs
	created                Topic
}

// step reads a change: its time, its kind, and what the kind has.
func (d *decoder) step() {
	f := stepFields{broker: -1, number: 1, factor: Traffic{Num: 1, Den: 1}}
	c := Change{At: -1}
	before := len(d.Noted)
	given := map[string]bool{}
	var keys []string
	is := false
	if c.Place, is = d.object(func(key string) bool {
		given[key] = true
		keys = append(keys, key)
		return d.stepField(&c, &f, key)
	}); !is {
		return
	}
	for _, key := range append([]string{"at"}, stepNeeds(f.kind)...) {
		if !given[key] && !(key == "dir" && given["log.dirs"]) {
			d.wrong(c.Place, "%q is missing", key)
		}
	}
	if len(d.Noted) == before && f.kind != "" {
		d.checkPlace(c.Place, f.kind, keys)
	}
	d.checkSizes(c.Place, f.allDirs(), f.sizes)
	if (f.kind == "add_dir" || f.kind == "fail_dir" || f.kind == "move") && f.dir == "" && len(d.Noted) == before {
		d.wrong(c.Place, "the log directory path is empty")
	}
	if f.kind == "" {
		d.wrong(c.Place, "a step must have one of %s", stepKinds)
	}
	if f.kind == "move" || f.kind == "reassign" {
		if _, ok := placement.ParsePartition(f.topic); !ok && len(d.Noted) == before {
			d.wrong(c.Place.Key(f.kind), "%s: %q is not a partition name such as orders-0", f.kind, strictjson.Shorten(f.topic))
		}
	}
	if len(d.Noted) > before || d.Err != nil {
		return
	}
	c.Do = f.change()
	if k := stepNamer(f.kind); k != "" {
		c.Place = c.Place.Key(k)
	}
	d.out.Changes = append(d.out.Changes, c)
}

// stepNeeds returns the required keys of a kind of step.
func stepNeeds(kind string) []string {
	switch kind {
	case "fail_dir", "add_dir":
		return []string{"broker"}
	case "add_broker":
		return []string{"dir"}
	case "add_partitions":
		return []string{"topic"}
	case "move":
		return []string{"broker", "dir"}
	case "reassign":
		return []string{"to"}
	}
	return nil
}

// stepTakes returns the allowed keys of a kind of step, apart from its own key and "at".
func stepTakes(kind string) []string {
	switch kind {
	case "traffic", "settings", "add_partitions":
		return []string{"topic"}
	case "lose_broker", "lose_rack":
		return []string{"throttle", "replace"}
	case "fail_dir":
		return []string{"broker"}
	case "add_broker":
		return []string{"dir", "log.dirs", "size", "rack"}
	case "add_dir":
		return []string{"broker", "size"}
	case "move":
		return []string{"broker", "dir", "throttle"}
	case "reassign":
		return []string{"to", "throttle"}
	}
	return nil
}

// checkPlace rejects keys that a kind of step would ignore.
func (d *decoder) checkPlace(at Place, kind string, keys []string) {
	takes := append([]string{"at", kind}, stepTakes(kind)...)
	for _, key := range keys {
		if !slices.Contains(takes, key) {
			d.wrong(at.Key(key), "not allowed in a %s step, which accepts %s", kind, strings.Join(takes, ", "))
		}
	}
}

// stepNamer returns the key that errors about a kind of step point to, or "".
func stepNamer(kind string) string {
	switch kind {
	case "add_partitions":
		return "topic"
	case "reassign":
		return "to"
	case "traffic", "settings":
		return ""
	}
	return kind
}

// stepField reads a field of a step.
func (d *decoder) stepField(c *Change, f *stepFields, key string) bool {
	if strings.Contains(", "+stepKinds+",", ", "+key+",") {
		if f.kind != "" {
			d.Note("a step must have only one of %s", stepKinds)
		}
		f.kind = key
	}
	switch key {
	case "at":
		c.At = d.quantity(units.ParseMillis)
	case "topic", "delete", "move", "reassign":
		f.topic = d.Text()
	case "broker", "lose_broker", "add_broker":
		f.broker = d.Number(0, math.MaxInt32)
	case "dir", "fail_dir", "add_dir":
		f.dir = cleanDir(d.Text())
	case "log.dirs":
		f.dirs, f.ofPaths = d.logDirs()
	case "rack", "lose_rack":
		f.rack, f.racked = d.Text(), true
	case "size":
		f.sizes = d.sizes()
	case "to":
		f.ids = d.replicas()
	case "throttle":
		before := len(d.Noted)
		c.Throttle = units.ByteRate(d.quantity(units.ParseRate).PerSecond())
		if c.Throttle == 0 && before == len(d.Noted) && d.Err == nil {
			d.Note("must be greater than 0; omit it for an unthrottled copy")
		}
	case "replace":
		f.stay = !d.flag()
	case "traffic":
		f.factor.Num, f.factor.Den = d.factor()
	case "settings":
		f.settings = d.settings("settings.")
	case "add_partitions":
		f.number = d.Number(1, maxPartitions)
	case "create":
		f.created = d.topic()
	default:
		return false
	}
	return true
}

// cleanDir spells an absolute path as [decoder.logDirs] does, so that "/a/" in a step names the log directory "/a".
func cleanDir(dir string) string {
	if !path.IsAbs(dir) {
		return dir
	}
	return path.Clean(dir)
}

// allDirs is the directories of a step.
func (f *stepFields) allDirs() []string {
	if f.dir != "" {
		return append([]string{f.dir}, f.dirs...)
	}
	return f.dirs
}

// addedDirs returns the log directories that a step adds. Their sizes are written as those of a broker.
func (f *stepFields) addedDirs() []placement.DirSpec {
	paths := f.allDirs()
	dirs := withSizesOfPaths(specsOf(paths, totals(perDir(f.sizes, len(paths)))), f.ofPaths)
	if dir, sizes := CutDirSizes(f.dir); len(sizes) == 1 {
		dirs[0] = placement.DirSpec{Path: cleanDir(dir), Size: sizes[0]}
	}
	return dirs
}

// change converts complete, valid fields to a change.
func (f *stepFields) change() any {
	id := int32(f.broker)
	partition, _ := placement.ParsePartition(f.topic)
	switch f.kind {
	case "traffic":
		f.factor.Topic = f.topic
		return f.factor
	case "settings":
		return Set{f.topic, f.settings}
	case "create":
		return Create{f.created}
	case "lose_broker":
		return placement.LoseBroker{Broker: id, Move: !f.stay}
	case "lose_rack":
		return placement.LoseRack{Rack: f.rack, Move: !f.stay}
	case "fail_dir":
		return placement.FailDir{Broker: id, Path: f.dir}
	case "add_broker":
		return placement.AddBroker{Broker: placement.BrokerSpec{ID: id, Rack: f.rack, Racked: f.racked, Dirs: f.addedDirs()}}
	case "add_dir":
		return placement.AddDir{Broker: id, Dir: f.addedDirs()[0]}
	case "add_partitions":
		return AddPartitions{f.topic, int(f.number)}
	case "delete":
		return placement.DeleteTopic{Topic: f.topic}
	case "move":
		return placement.MoveLog{Partition: partition, Broker: id, Path: f.dir}
	default:
		return placement.Reassign{Partition: partition, Replicas: f.ids}
	}
}

// factor reads 2, "0.5" or "3/2".
func (d *decoder) factor() (num, den int64) {
	before := len(d.Noted)
	text := d.Scalar()
	if len(d.Noted) > before || d.Err != nil {
		return 1, 1
	}
	num, den, err := ParseFactor(text)
	if err != nil {
		d.Note("%v", err)
	}
	return num, den
}

// ParseFactor reads 2, 0.5 or 3/2. The error is a clause.
func ParseFactor(text string) (num, den int64, err error) {
	f, invalid := figure.Parse(text, figure.Context{Want: figure.Factor})
	if invalid != nil || max(f.Value, f.Divisor) > math.MaxInt32 {
		return 1, 1, fmt.Errorf(`%q is not a factor; use 2, "0.5" or "3/2"`, strictjson.Shorten(text))
	}
	return f.Value, f.Divisor, nil
}
