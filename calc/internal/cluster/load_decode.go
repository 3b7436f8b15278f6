package cluster

import (
	"bytes"
	"encoding/json"
	"fmt"
	"math"
	"strings"
	"unicode/utf8"

	"github.com/partsize/partsize/calc/conf"
	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/internal/base/regexp"
	"github.com/partsize/partsize/calc/internal/base/strictjson"
	"github.com/partsize/partsize/calc/internal/base/textfmt"
	"github.com/partsize/partsize/calc/internal/model/snapshot"
	"github.com/partsize/partsize/calc/kafkaconf"
	"github.com/partsize/partsize/calc/placement"
	"github.com/partsize/partsize/calc/units"
)

// Format is the first field of a description.
const Format = "partsize-cluster/1"

// MaxSize is the maximum size of an input file in bytes.
const MaxSize = 64 << 20

// maxListed is the most brokers, topics, keys and so on of one list.
const maxListed = 1_000_000

// IsDescription reports whether a file looks like a cluster description, valid or not.
func IsDescription(data []byte) bool {
	if snapshot.Is(data) {
		return false
	}
	if len(data) <= MaxSize && bytes.IndexByte(data[:min(len(data), 64)], 0) >= 0 { // UTF-16
		data = normalized(data)
	}
	if bytes.Contains(data, []byte(`"partsize-cluster/`)) {
		return true
	}
	// Without the format field, by the keys that no other JSON format has.
	has := func(key string) bool { return bytes.Contains(data, []byte(`"`+key+`"`)) }
	return bytes.HasPrefix(bytes.TrimLeft(data, "\ufeff \t\r\n"), []byte("{")) && !has("logDir") && !bytes.Contains(data, []byte(`-trace/`)) &&
		(has("topics") && has("produce") || brokerList.Match(data[:min(len(data), 64<<10)]) && !has("DiskMB") && (has("log.dirs") || !has("version")))
}

// brokerList matches a top-level list of brokers.
var brokerList = regexp.MustCompile(`^[^{]*\{[^{]*"brokers"\s*:\s*\[`)

// normalized returns a pasted or re-encoded description as plain UTF-8 JSON, with its lines kept. It removes the
// comments above the JSON.
func normalized(data []byte) []byte {
	if utf8.Valid(data) && json.Valid(data) {
		return data
	}
	text, err := kafkaconf.Normalize(data)
	if err != nil {
		return data
	}
	body := []byte(text.Body)
	comments := leadingComments.Find(body)
	return append(bytes.Repeat([]byte("\n"), bytes.Count(comments, []byte("\n"))), body[len(comments):]...)
}

var leadingComments = regexp.MustCompile(`\A(?:\s*(?:#|//).*\n)+`)

// Decode parses a description in the format of docs/input-formats.md. The error joins one [*Problem]
// per mistake, each with its line and key.
func Decode(data []byte) (*Description, error) {
	d, _, problems := decodeAll("", data)
	if err := problems.err(); err != nil {
		return nil, err
	}
	return d, nil
}

// decodeAll parses a description and keeps the valid parts. whole is false if a syntax error
// stopped the parser.
func decodeAll(name string, data []byte) (out *Description, whole bool, problems Problems) {
	note := func(e *strictjson.Error) {
		problems.put(&Problem{File: name, Path: e.Place, Line: e.Line, Text: e.Problem})
	}
	data, problem := TextOf(data)
	if problem != nil {
		note(problem)
		return nil, false, problems
	}
	if tooManyTopics(data) {
		note(&strictjson.Error{Place: "topics", Problem: fmt.Sprintf("the list exceeds the limit of %d objects; use count for identical topics", maxListed)})
		return nil, false, problems
	}
	d := decoder{Reader: strictjson.NewReader(data), file: name, out: &Description{Internal: true, Seed: 1}, ids: map[int32]int{}}
	d.Most = maxProblems
	format := false
	d.Object(func(key string) bool {
		if key == "format" {
			format = true
			if before := len(d.Noted); d.Text() != Format && before == len(d.Noted) {
				d.Note("expected %q", Format)
			}
			return true
		}
		return d.field(key)
	})
	d.End()
	if !format && d.Err == nil {
		d.NoteAt("", 1, `"format" is missing; a description begins with {"format": %q`, Format)
	}
	for _, e := range d.Noted {
		note(e)
	}
	if d.Err != nil {
		note(d.Err)
		return nil, false, problems
	}
	return d.out, true, problems
}

// TextOf returns a description as plain UTF-8, or the reason why it cannot be parsed.
func TextOf(data []byte) ([]byte, *strictjson.Error) {
	if len(data) > MaxSize {
		return nil, &strictjson.Error{Problem: "the file exceeds the limit of 64 MiB"}
	}
	if data = normalized(data); !utf8.Valid(data) {
		return nil, &strictjson.Error{Problem: "the file is not UTF-8 text", Line: 1 + bytes.Count(data[:validUTF8(data)], []byte("\n"))}
	}
	return bytes.TrimPrefix(data, []byte("\ufeff")), nil
}

// tooManyTopics counts the objects in topics without allocating them, so that a refusal needs little memory.
func tooManyTopics(data []byte) bool {
	var description struct{ Topics []struct{} }
	return len(data) > maxListed && json.Unmarshal(data, &description) == nil && len(description.Topics) > maxListed
}

// validUTF8 is how much of a text is UTF-8.
func validUTF8(data []byte) (n int) {
	for n < len(data) {
		r, size := utf8.DecodeRune(data[n:])
		if r == utf8.RuneError && size <= 1 {
			break
		}
		n += size
	}
	return n
}

type decoder struct {
	strictjson.Reader
	file   string
	out    *Description
	listed int           // weights and assigned replicas of all topics
	dirs   int64         // of all brokers
	ids    map[int32]int // of brokers that are read, and in which line
	at     *Place        // the object whose keys are noted
}

// object reads an object, and notes where it and its keys are; is is false for anything else.
func (d *decoder) object(field func(key string) bool) (p Place, is bool) {
	is = d.Peek() == '{'
	p = d.here()
	outer := d.at
	d.at = &p
	d.Object(func(key string) bool {
		d.noteLine(key)
		return field(key)
	})
	d.at = outer
	return p, is && d.Err == nil
}

func (d *decoder) here() Place { return Place{File: d.file, Path: string(d.Path), Line: d.Line()} }

// noteLine notes the line of a key where it is not that of its object.
func (d *decoder) noteLine(key string) {
	if line := d.Line(); line != d.at.Line {
		d.at.keys = append(d.at.keys, keyLine{key, line})
	}
}

// wrong notes a problem with what was read before.
func (d *decoder) wrong(at Place, format string, args ...any) {
	d.NoteAt(at.Path, at.Line, format, args...)
}

func (d *decoder) field(key string) bool {
	out := d.out
	switch key {
	case "kafka.version":
		out.Version = d.quantity(units.ParseVersion)
	case "horizon":
		if d.Word("null") {
			break
		}
		before := len(d.Noted)
		if out.Horizon = d.quantity(units.ParseMillis); out.Horizon == 0 && before == len(d.Noted) {
			d.Note("must be greater than 0")
		} else if before == len(d.Noted) {
			var in core.Input
			if err := in.Set("horizon", out.Horizon.Text()); err != nil {
				d.Note("%v", err)
				out.Horizon = 0 // told once
			}
		}
	case "seed":
		out.Seed, out.pinned = d.Number(math.MinInt64, math.MaxInt64), true
	case "placement":
		out.balanced, out.hasPlacement = d.quantity(parsePlacement), true
	case "question", "service", "survive", "max.disk.usage", "disk.price":
		d.Scalar() // package planfile reads them
	case "internal":
		out.Internal = d.flag()
	case "settings":
		out.settings = d.here()
		d.at = &out.settings
		out.Settings = d.settings("")
	case "ulimit":
		out.Limits.OpenFiles = d.Number(1, math.MaxInt64)
	case "max_map_count":
		out.Limits.MemoryMaps = d.Number(1, math.MaxInt64)
	case "brokers":
		d.Array(maxListed, func(int) { d.brokers() })
	case "topics":
		d.Array(maxListed, func(int) { out.Topics = append(out.Topics, d.topic()) })
	case "steps":
		d.Array(MaxChanges, func(int) { d.step() })
	default:
		return false
	}
	return true
}

// quantity reads a text by the rules of the settings.
func (d *decoder) quantity[T any](parse func(string) (T, error)) (v T) {
	before := len(d.Noted)
	text := d.Scalar()
	if d.Err != nil || len(d.Noted) > before {
		return v
	}
	v, err := parse(text)
	if err != nil {
		d.Note("%v", err)
	}
	return v
}

func (d *decoder) flag() bool {
	switch text := d.Scalar(); text {
	case "true":
		return true
	case "false", "":
	default:
		d.Note("expected true or false")
	}
	return false
}

// settings reads an object of Kafka's own keys, which lies under such a key of its own object.
func (d *decoder) settings(under string) (pairs conf.Edits) {
	d.Object(func(key string) bool {
		d.noteLine(under + key)
		before := len(d.Noted)
		if value := d.Scalar(); key == "record.keys" && value == "0" {
			return true // stored descriptions use 0 for an unknown number of keys
		} else if before == len(d.Noted) {
			d.checkSetting(key, value)
			pairs = append(pairs, conf.Edit{Key: key, Value: value})
		}
		return true
	})
	return pairs
}

// ownKeys maps the settings that the cluster simulation controls to a hint. Those without a hint are
// accepted; they apply to each partition.
var ownKeys = map[string]string{
	"kafka.version":      "set kafka.version at the top level of the description",
	"horizon":            "set horizon at the top level of the description",
	"partitions":         "set partitions on the topic",
	"replication.factor": "set replication.factor on the topic",
	"produce":            "set produce on the topic",
	"topic.produce":      "set produce on the topic",
	"skew":               "set skew on the topic",
	"produce.series":     "", "steps": "", "role": "", "backlog": "", "backlog.rate": "", "backlog.age": "",
}

// ignoredKeys maps the settings that have no meaning for a topic in a cluster to the reason.
var ignoredKeys = map[string]string{
	"disk":          "the size of a log directory is set on the broker",
	"brokers":       "the brokers are defined separately",
	"role":          "followers are counted at the size of their leader",
	"fetch.batches": "followers are counted at the size of their leader",
}

// checkSetting validates one entry of a settings object.
func (d *decoder) checkSetting(key, value string) {
	if hint, own := ownKeys[key]; own && hint != "" {
		d.Note("not allowed in settings; %s", hint)
		return
	}
	var in core.Input
	if err := in.Set(key, value); err != nil {
		d.Note("%v", err)
	}
}

// brokers reads a broker, or several of the same kind.
func (d *decoder) brokers() {
	b := placement.BrokerSpec{}
	count, racks := int64(1), []string(nil)
	var dirs []string
	var sizes []dirSize
	var ofPaths []units.Bytes
	given := map[string]bool{}
	before := len(d.Noted)
	place, is := d.object(func(key string) bool {
		given[key] = true
		switch key {
		case "id":
			b.ID = int32(d.Number(0, math.MaxInt32))
		case "count":
			count = d.Number(1, 100_000)
		case "rack":
			b.Rack, b.Racked = d.Text(), true
		case "racks":
			d.Array(maxListed, func(int) { racks = append(racks, d.Text()) })
		case "fenced":
			b.Fenced = d.flag()
		case "log.dirs":
			dirs, ofPaths = d.logDirs()
		case "size":
			sizes = d.sizes()
		default:
			return false
		}
		return true
	})
	d.checkSizes(place, dirs, sizes)
	if is && !given["log.dirs"] {
		d.wrong(place, "%q is missing; every broker needs a log directory", "log.dirs")
	}
	if d.out.partial = d.out.partial || len(d.Noted) > before; d.out.partial {
		return // who goes where cannot be said
	}
	if !given["id"] {
		b.ID = 1
		for _, other := range d.out.Brokers {
			b.ID = max(b.ID, other.ID+1)
		}
	}
	if count-1 > math.MaxInt32-int64(b.ID) {
		d.Fail("%d brokers starting at ID %d exceed the maximum broker ID, %d", count, b.ID, math.MaxInt32)
		return
	}
	if d.dirs += int64(len(dirs)) * count; d.dirs > MaxDirs {
		d.Fail("%d log directories exceed the limit of %d", d.dirs, MaxDirs)
		return
	}
	for i := range count {
		next := b
		next.ID += int32(i)
		if line, again := d.ids[next.ID]; again {
			d.wrong(place.Key("id"), "duplicate broker %d; first defined in line %d", next.ID, line)
			d.out.partial = true
			return
		}
		d.ids[next.ID] = place.Line
		if len(racks) > 0 {
			next.Rack, next.Racked = racks[int(i)%len(racks)], true
		}
		next.Dirs = withSizesOfPaths(d.out.sizedDirs(next.ID, dirs, sizes), ofPaths)
		d.out.Brokers = append(d.out.Brokers, next)
	}
	d.out.brokerPlaces = append(d.out.brokerPlaces, brokerPlace{b.ID, int32(count), given["id"], place})
}

// sizes reads the size of every directory, or a list with one for each.
func (d *decoder) sizes() (all []dirSize) {
	if d.Peek() != '[' {
		before := len(d.Noted)
		size := d.quantity(parseDirSize)
		if size.total == 0 && before == len(d.Noted) && d.Err == nil {
			d.Note("must be greater than 0; omit it if the size is unknown")
		}
		return []dirSize{size}
	}
	d.Array(MaxDirs, func(int) { all = append(all, d.quantity(parseDirSize)) })
	return all
}

func (d *decoder) checkSizes(at Place, dirs []string, sizes []dirSize) {
	if len(sizes) > 1 && dirs != nil && len(sizes) != len(dirs) {
		d.wrong(at.Key("size"), "%d sizes for %d log directories; specify one size, or one per log directory", len(sizes), len(dirs))
	}
}

// specsOf is directories with their sizes.
func specsOf(dirs []string, sizes []units.Bytes) []placement.DirSpec {
	specs := make([]placement.DirSpec, len(dirs))
	for i, path := range dirs {
		specs[i].Path = path
		switch {
		case len(sizes) == 1:
			specs[i].Size = sizes[0]
		case i < len(sizes):
			specs[i].Size = sizes[i]
		}
	}
	return specs
}

// logDirs reads directories as server.properties has them, or a list of paths. sizes is as in [CutDirSizes].
func (d *decoder) logDirs() (paths []string, sizes []units.Bytes) {
	text, before := "", len(d.Noted)
	if d.Peek() == '[' {
		var list []string
		d.Array(MaxDirs, func(int) { list = append(list, d.Text()) })
		text = strings.Join(list, ",")
	} else {
		text = d.Text()
	}
	if d.Err != nil || len(d.Noted) > before {
		return nil, nil
	}
	text, sizes = CutDirSizes(text)
	version := d.out.Version
	if version == 0 {
		version = units.V4_3
	}
	dirs, err := placement.ParseLogDirs(version, &text, nil, "")
	if err != nil {
		d.Note("%v", err)
	}
	return dirs.Paths, sizes
}

// topic reads a topic, or several of the same kind.
func (d *decoder) topic() Topic {
	t := Topic{Count: 1, Partitions: 1, Replication: 1, unset: unsetFields{true, true, true}}
	before, named, is := len(d.Noted), false, false
	partitions, skewed := 0, ""
	t.Place, is = d.object(func(key string) bool {
		switch key {
		case "skew", "weights", "keys":
			if skewed != "" {
				d.Note("conflicts with %s; use only one of skew, weights and keys", skewed)
			}
			skewed = key
		}
		switch key {
		case "name":
			named = true
			noted := len(d.Noted)
			if t.Name = d.Text(); t.Name == "" && noted == len(d.Noted) {
				d.Note("must not be empty")
			}
		case "count":
			t.Count = int(d.Number(1, maxListed))
		case "partitions":
			if d.Word(`"even"`) {
				t.rule = OnePerDir
				break
			}
			if d.Word(`"auto"`) {
				t.rule = Automatic
				break
			}
			partitions = int(d.Number(1, maxPartitions))
			t.Partitions, t.unset.partitions = max(partitions, 1), false
		case "replication.factor":
			t.Replication, t.unset.replication = int(d.Number(1, math.MaxInt16)), false
		case "produce", "topic.produce":
			if !t.unset.produce {
				d.Note("use only one of produce and topic.produce")
			}
			t.Produce, t.unset.produce = d.quantity(units.ParseRate), false
		case "skew":
			t.Skew, t.hasSkew = d.skew(), true
		case "weights":
			t.Skew.Kind = Weights
			d.Array(maxPartitions, func(int) {
				d.countListed()
				t.Skew.Weights = append(t.Skew.Weights, d.Number(0, maxWeight))
			})
		case "keys":
			t.Skew.Kind = Keyed
			d.Object(func(key string) bool {
				t.Skew.Keys = append(t.Skew.Keys, Key{key, d.Number(0, maxWeight)})
				return true
			})
		case "settings":
			t.Settings = d.settings("settings.")
		case "assignment":
			t.Assignment = [][]int32{}
			d.Array(maxPartitions, func(int) {
				noted, ids := len(d.Noted), d.replicas()
				if len(ids) == 0 && noted == len(d.Noted) {
					d.Note("a partition needs at least one broker")
				}
				t.Assignment = append(t.Assignment, ids)
			})
		default:
			return false
		}
		return true
	})
	if is && !named {
		d.wrong(t.Place, "%q is missing", "name")
	}
	if t.Assignment != nil {
		t.unset.partitions, t.unset.replication = false, false
		t.Replication = max(longestList(t.Assignment), 1) // the lists win over a replication.factor that contradicts them
		if t.Partitions = len(t.Assignment); partitions > 0 && partitions != t.Partitions {
			d.wrong(t.Place.Key("assignment"), "lists %s, but partitions is %d", textfmt.Count(t.Partitions, "partition", "partitions"), partitions)
		}
	}
	t.partial = len(d.Noted) > before
	return t
}

func (d *decoder) replicas() (ids []int32) {
	d.Array(maxListed, func(int) {
		d.countListed()
		ids = append(ids, int32(d.Number(0, math.MaxInt32)))
	})
	return ids
}

// countListed counts one weight or assigned replica, and stops the parser when the cluster is
// certain to be too large.
func (d *decoder) countListed() {
	if d.listed++; d.listed > 2*MaxReplicas {
		d.Fail("the cluster would exceed the limit of %d replicas", MaxReplicas)
	}
}

// skew reads how traffic spreads, as a text.
func (d *decoder) skew() Skew {
	before := len(d.Noted)
	text := d.Text()
	if len(d.Noted) > before || d.Err != nil {
		return Skew{}
	}
	skew, err := ParseSkew(text)
	if err != nil {
		d.Note("%v", err)
	}
	return skew
}

// OwnKey reports whether the cluster simulation derives a setting from the description, so that it
// should not be copied into a topic's settings.
func OwnKey(key string) bool {
	_, own := ownKeys[key]
	return own || ignoredKeys[key] != ""
}
