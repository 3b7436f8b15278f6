package sheet

import (
	"fmt"
	"slices"
	"strings"

	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/internal/base/figure"
	"github.com/partsize/partsize/calc/internal/parse/notation"
	"github.com/partsize/partsize/calc/internal/parse/tabular"
	"github.com/partsize/partsize/calc/kafkaconf"
	"github.com/partsize/partsize/calc/units"
)

// This file decides how each row is read. [Read] and [Report] show the same decisions.

// reading is the meaning of a row.
type reading struct {
	row
	used   bool
	note   string // a clause: why it is not used, or why it may be no topic
	warn   bool   // the answer must show the note
	effect kafkaconf.Effect

	name     string
	values   []value // one per setting
	problem  string  // of the whole row
	problems []value // of its cells
}

// value is a cell, and the index of its column.
type value struct {
	cell
	column int
}

// rowReader reads the rows of all tables of a text.
type rowReader struct {
	use   map[int]bool   // the user's decisions, by row number
	rowOf map[string]int // by topic
}

// prepare decides everything that depends on several rows.
func (t *table) prepare() {
	t.chooseMeanings()
	t.inferMarks()
	t.findTotals()
	t.width = maxColumns // all rows may end in a delimiter
	for _, r := range t.rows {
		t.width = max(len(t.columns), min(t.width, len(r.cells)))
	}
}

func (rr *rowReader) read(t *table, r row) reading {
	read := t.classify(r)
	if use, decided := rr.use[r.number]; decided {
		read.used = use
	}
	if !read.used {
		return read
	}
	switch extra := strings.Join(r.cells[min(len(r.cells), len(t.columns)):], ""); {
	case extra != "" && t.headerRow == 0:
		read.problem = fmt.Sprintf("row %d has more than a topic, throughput, retention, partitions and replication factor; add a header", r.number)
	case extra != "" || t.delimiter == ',' && len(r.cells) > t.width:
		read.problem = fmt.Sprintf("row %d has more cells than the header; name every column, and quote the values that contain %q", r.number, string(t.delimiter))
	}
	rr.readName(t, &read)
	t.readValues(&read)
	t.compareWithRecords(&read)
	read.includePeak()
	t.findSuspects(&read)
	return read
}

// classify decides whether a row is a topic.
func (t *table) classify(r row) reading {
	read := reading{row: r, effect: kafkaconf.Harmless}
	name := t.nameIn(r)
	written, remark := figure.CutRemark(figure.TrimMarkup(tabular.CellAt(r.cells, t.name)))
	isComment := r.text[0] == '#' && (core.CheckTopicName(name) != nil || !t.hasValues(r)) && !slices.ContainsFunc(r.cells[1:], isFigure)
	switch {
	case r.isTotal:
		read.note, read.warn = "sum of the rows", r.label != saysTotal
		if averageLabel.MatchString(name) {
			read.note = "average of the rows"
		}
	case isComment, t.delimiter == '|' && len(r.cells) == 1, !t.hasValues(r) && core.CheckTopicName(name) != nil && !slices.ContainsFunc(r.cells[1:], isFigure):
		read.note = "no topic or value"
	case !t.hasValues(r) && name == "":
		read.note, read.warn = "no topic or value", true
	case strings.HasPrefix(name, "#"):
		read.note = "its name starts with #"
		read.warn = true
		read.effect = kafkaconf.Incomplete
	case r.label == saysTotal:
		read.used = true
		read.note = "its figures are not the sums of the other rows"
		read.warn = true
	case remark != "" && !strings.HasPrefix(written, "[") && notation.HasFigure(remark):
		read.used = true
		read.note = "the number in its name is not used"
		read.warn = true
		read.effect = kafkaconf.Incomplete
	case r.equalsSum:
		read.used = true
		read.note = "it has a value in every column, unlike a total"
		read.warn = true
	default:
		read.used = true
	}
	return read
}

// nameIn returns the name of a row without its decoration.
func (t *table) nameIn(r row) string {
	name, _ := figure.CutRemark(figure.TrimMarkup(tabular.CellAt(r.cells, t.name)))
	if strings.HasPrefix(name, "[") && strings.HasSuffix(name, "]") { // a link in Markdown
		name = name[1 : len(name)-1]
	}
	return name
}

// readName finds the topic of a row. A plan may name it in several words.
func (rr *rowReader) readName(t *table, read *reading) {
	name := strings.Join(strings.Fields(strings.TrimLeft(t.nameIn(read.row), "#")), "-")
	var problem *units.FieldError
	switch err := core.CheckTopicName(name); {
	case name == "":
		problem = units.Invalid("", "the cell is empty").WithHint("enter a topic name, or remove the row")
	case err != nil:
		problem = core.Problems(err)[0].At("", name)
	case rr.rowOf[name] > 0:
		problem = units.Invalid(name, fmt.Sprintf("is also in row %d", rr.rowOf[name])).WithHint("keep one row per topic")
	}
	if problem != nil {
		read.problems = append(read.problems, value{cell{problem: problem}, t.name})
	}
	read.name, rr.rowOf[name] = name, read.number
}

// readValues finds one value for each setting that a row has.
func (t *table) readValues(read *reading) {
	read.values = make([]value, 0, min(len(t.columns), 8))
	for i, c := range t.columns {
		found, ok := t.cellAt(read.row, i)
		if !ok {
			continue
		}
		v := value{found, i}
		k := slices.IndexFunc(read.values, func(other value) bool { return other.setting == v.setting })
		if k < 0 {
			read.values = append(read.values, v)
		} else if other := t.columns[read.values[k].column]; c.precedence() < other.precedence() {
			read.values[k] = v
		} else if c.precedence() == other.precedence() && v.problem == nil && read.values[k].problem == nil && !agree(v.stored, read.values[k].stored) {
			v.problem = units.Invalid("", fmt.Sprintf("the column %q has another value for %s", other.header, v.setting)).WithHint("remove or rename one of them")
		}
		if v.problem != nil {
			read.problems = append(read.problems, v)
		}
	}
	for i, v := range read.values {
		t.columns[v.column].used = true
		if v.factor {
			read.resolvePeak(&read.values[i])
		}
	}
}

// bestCompression is how many times larger a row's records may be than its throughput in bytes, which may be compressed.
const bestCompression = 10

// compareWithRecords finds a rate of records that a throughput in bytes replaces, although the records need far more.
func (t *table) compareWithRecords(read *reading) {
	at := slices.IndexFunc(read.values, func(v value) bool { return v.setting == throughputKey && !v.records && v.problem == nil })
	size, err := units.ParseBytes(read.stored(recordSizeKey))
	if at < 0 || err != nil || read.stored("compression.ratio") != "" {
		return
	}
	used := read.values[at]
	bytes, _ := units.ParseRate(used.stored)
	for i, c := range t.columns {
		v, ok := t.cellAt(read.row, i)
		if !ok || !v.records || v.Key != used.Key || v.problem != nil || c.peak || c.derived {
			continue
		}
		if records, _ := units.ParseRate(v.stored); records.Scaled(int64(size), bestCompression).Counting(false).Above(bytes) {
			v.problem = units.Invalid("", fmt.Sprintf("these messages need far more than the throughput in the column %q", t.columns[used.column].header)).
				WithHint("correct or remove one of them")
			read.problems = append(read.problems, value{v, i})
		}
	}
}

// stored returns the row's value of a setting, or "".
func (read *reading) stored(setting string) string {
	for _, v := range read.values {
		if v.setting == setting {
			return v.stored
		}
	}
	return ""
}

// includePeak adds topic.peak.included to a row that has a peak and an average.
func (read *reading) includePeak() {
	included := notation.PeakIncluded
	i := slices.IndexFunc(read.values, func(v value) bool { return v.average })
	if i >= 0 && read.stored(peakKey) != "" && read.stored(included.Key) == "" {
		flag := cell{Pair: included, setting: included.Key, stored: included.Value, workload: true}
		read.values = append(read.values, value{flag, read.values[i].column})
	}
}

// growsWithPartitions reports whether a row has a load or a limit per partition.
func (read *reading) growsWithPartitions() bool {
	keys := []string{"produce", "partition.size", "record.keys", "retention.bytes", "local.retention.bytes"}
	return slices.ContainsFunc(read.values, func(v value) bool { return slices.Contains(keys, v.Key) && v.stored != "-1" })
}

// resolvePeak multiplies a peak such as 3x by the row's throughput. Without one, it stays a factor, which a plan may complete.
func (read *reading) resolvePeak(peak *value) {
	settings := []core.Pair{peak.Pair}
	for _, v := range read.values {
		if v.Key == throughputKey {
			settings = append(settings, v.Pair)
		}
	}
	peak.stored = notation.WithPeakRates(settings)[0].Value
}

// assumed returns the keys that decide a topic's size, and for which its row has no value.
func (read *reading) assumed() (keys []string) {
	has := func(key string) bool {
		return slices.ContainsFunc(read.values, func(v value) bool { return v.setting == key })
	}
	compacted := slices.ContainsFunc(read.values, func(v value) bool { return v.stored == "compact" })
	for _, e := range essentials {
		switch {
		case has(e.key), e.key == "topic.peak.hours" && !has(peakKey):
		case e.key == throughputKey && (has("topic.size") || has("partition.size")):
		case e.key == recordSizeKey && !slices.ContainsFunc(read.values, func(v value) bool { return v.records }):
		case e.key == "retention.ms" && compacted, e.key == "topic.keys" && (!compacted || has("record.keys")):
		default:
			keys = append(keys, e.key)
		}
	}
	return keys
}

// essentials are the settings that decide a topic's size, and the headers that supply them.
//
//text:no
var essentials = []struct {
	key     string
	headers []string
}{
	{throughputKey, []string{"Throughput (MB/s)", "Topic size (GB)"}},
	{recordSizeKey, []string{"Message size (kB)"}},
	{"retention.ms", []string{"Retention (days)"}},
	{"topic.peak.hours", []string{"Peak hours"}},
	{"topic.keys", []string{"Total keys"}},
	{"partitions", []string{"Partitions"}},
	{replicasKey, []string{"Replication factor"}},
}

// clause returns the problem of a cell and its fix.
func clause(e *units.FieldError) string { return strings.TrimSuffix(e.Problem+"; "+e.WayOut(), "; ") }
