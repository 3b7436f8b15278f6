package planfile

import (
	"encoding/base64"
	"encoding/json"
	"maps"
	"slices"
	"strconv"
	"strings"
	"unicode/utf8"

	"github.com/partsize/partsize/calc/internal/cluster"
	"github.com/partsize/partsize/calc/inventory"
	"github.com/partsize/partsize/calc/link"
)

// Encode returns the plan as a file. Each topic has one line, so that two versions are easy to compare. Its Files
// are written with any secrets, so take them from Scenario.NewDocument or Scenario.Extracts of package answer.
//
//text:no
func (d Document) Encode() []byte {
	var file, brokers object
	file.add("format", quoted(cluster.Format))
	file.add("question", quoted(d.Question))
	rest := brokers.addFields(brokerFields, file.addFields(clusterFields, d.Cluster))
	if d.Grows() && len(d.Cluster.Only("horizon")) == 0 {
		file.add("horizon", "null") // without it, a plan with growth is for one year
	}
	if brokers != nil {
		if len(d.Cluster.Only("brokers")) == 0 {
			brokers.add("count", "null") // without it, there is one broker
		}
		file.add("brokers", "["+brokers.String()+"]")
	}
	file.addPairs("settings", rest)
	file.add("topics", lines(d.Topics, d.encodeRow))
	file.addPairs("today", d.Today)
	if d.Baseline != nil {
		file.add("baseline", strings.ReplaceAll(strings.TrimSpace(string(d.Baseline.Encode())), "\n", "\n  "))
	}
	if len(d.Files) > 0 {
		file.add("files", lines(d.Files, encodeFile))
	}
	return []byte("{\n  " + strings.Join(file, ",\n  ") + "\n}\n")
}

//text:no
func (d Document) encodeRow(r Row) (topic object) {
	topic.add("name", quoted(r.Name))
	if r.Chosen {
		topic.add("solve", "true")
	}
	settings, word := r.Settings, link.Pairs(nil)
	if count := settings.Only("partitions"); count.Get("partitions") == Automatic || count.Get("partitions") == Even && HasSharedCount(d) {
		word = count // in the field, it stands for an empty one
	} else if len(count)+len(r.Today) == 0 {
		settings = settings.With("partitions", Automatic)
	}
	rest := topic.addFields(topicFields, settings)
	topic.addPairs("settings", append(rest, word...))
	topic.addPairs("origins", r.Origins)
	topic.addPairs("today", r.Today)
	return topic
}

//text:no
func encodeFile(f inventory.Source) (file object) {
	file.add("name", quoted(f.Name))
	if utf8.Valid(f.Data) {
		file.add("text", quoted(string(f.Data)))
	} else {
		file.add("base64", quoted(base64.StdEncoding.EncodeToString(f.Data)))
	}
	return file
}

// object is the members of a JSON object, in order.
type object []string

func (o object) String() string { return "{" + strings.Join(o, ", ") + "}" }

func (o *object) add(name, value string) { *o = append(*o, quoted(name)+": "+value) }

// addFields adds the pairs that have a field, and returns the others.
func (o *object) addFields(fields []field, pairs link.Pairs) link.Pairs {
	values := byKey(pairs)
	for _, f := range fields {
		if value, ok := values[f.key]; ok {
			o.add(f.name, scalar(value))
		}
	}
	return pairs.Without(keysOf(fields)...)
}

// addPairs adds an object, unless it is empty.
func (o *object) addPairs(name string, pairs link.Pairs) {
	if len(pairs) == 0 {
		return
	}
	var inner object
	values := byKey(pairs)
	for _, key := range slices.Sorted(maps.Keys(values)) {
		inner.add(key, scalar(values[key]))
	}
	o.add(name, inner.String())
}

// lines returns a JSON array with one item per line.
func lines[T any](items []T, encode func(T) object) string {
	texts := make([]string, len(items))
	for i, item := range items {
		texts[i] = "\n    " + encode(item).String()
	}
	return "[" + strings.Join(texts, ",") + "\n  ]"
}

// scalar returns a small whole number as a JSON number, and any other text as a string.
func scalar(text string) string {
	if n, err := strconv.ParseInt(text, 10, 32); err == nil && strconv.FormatInt(n, 10) == text {
		return text
	}
	return quoted(text)
}

func quoted(text string) string {
	data, _ := json.Marshal(text) // a string always has an encoding
	return string(data)
}
