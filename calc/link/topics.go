package link

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/provider"
)

// Columns of a [Topic] that are not settings.
const (
	NameColumn      = "name"
	OverridesColumn = "overrides" // all other settings, as key=value words
)

// Topic is a row of a topic list: the text of each column, as typed.
type Topic map[string]string

// TopicList is an option that holds a list of topics, in a permanent syntax. The page edits it as rows of [Topic].
type TopicList struct {
	Key     string
	Columns []string // the settings that have their own column
	parse   func(l *TopicList, value string) []Topic
	format  func(l *TopicList, topics []Topic) string
}

// MoreList holds the scenario's topics after the main one, in the syntax of [ClusterList].
var MoreList = &TopicList{MoreTopics, ClusterList.Columns, parseCluster, formatMore}

// The lists of topics that only one view uses. Links have them; the page adds topics to [MoreList].
var (
	// orders,retention.ms:30d,produce:5MiB/s;clicks
	TieredList = &TopicList{TieredTopics, []string{"partitions", "produce", "retention.ms"}, parseTiered, formatTiered}
	// orders!12!retention.bytes:10GiB;audit!3
	ServiceList = &TopicList{ServiceTopics, []string{"partitions", "produce", "retention.bytes"}, parseService, formatService}
	// orders,12,3,2.4MiB/s,zipf 0.6,retention.ms=3d;audit,…
	ClusterList = &TopicList{ClusterTopics, []string{"partitions", "replication.factor", "topic.produce", "skew"}, parseCluster, formatCluster}
)

// Lists holds all topic lists.
var Lists = []*TopicList{MoreList, ClusterList, ServiceList, TieredList}

// ListOf returns the list that an option holds or that a field name belongs to, or nil.
func ListOf(name string) *TopicList {
	for _, l := range Lists {
		if name == l.Key || strings.HasPrefix(name, l.Key+".") {
			return l
		}
	}
	return nil
}

// Parse reads the option's value.
func (l *TopicList) Parse(value string) []Topic {
	if value == "" {
		return nil
	}
	return l.parse(l, value)
}

// Format is the inverse of Parse.
func (l *TopicList) Format(topics []Topic) string { return l.format(l, topics) }

// AllColumns returns the name, the list's own columns, and the overrides.
func (l *TopicList) AllColumns() []string {
	return slices.Concat([]string{NameColumn}, l.Columns, []string{OverridesColumn})
}

// FieldName returns the name of the field of a list's row and column.
func FieldName(list string, row, column int) string {
	return list + "." + strconv.Itoa(row) + "." + strconv.Itoa(column)
}

// Set sets a setting, in its own column if it has one.
func (l *TopicList) Set(t Topic, key, value string) {
	if slices.Contains(l.Columns, key) {
		t[key] = value
		return
	}
	words := slices.DeleteFunc(strings.Fields(t[OverridesColumn]), func(word string) bool {
		name, _, _ := strings.Cut(word, "=")
		return provider.KafkasName(name) == key
	})
	if value != "" {
		words = append(words, key+"="+asWord(key, value))
	}
	t[OverridesColumn] = strings.Join(words, " ")
}

// spacedKeys are the settings whose values need their spaces. Among overrides, an underscore stands for a space.
var spacedKeys = []string{"skew", "record.keys.distribution", "steps"}

// asWord returns a value without spaces, which separate the overrides.
func asWord(key, value string) string {
	if slices.Contains(spacedKeys, key) {
		return strings.Join(strings.Fields(value), "_")
	}
	return oneWord(value)
}

// Settings returns all settings of a topic.
func (l *TopicList) Settings(t Topic) (pairs Pairs) {
	for _, key := range l.Columns {
		pairs = pairs.With(key, t[key])
	}
	return append(pairs, WordPairs(t[OverridesColumn])...)
}

// NewTopic returns a row with some settings. A throughput per partition is converted if the list has
// a column for the topic's.
func (l *TopicList) NewTopic(name string, settings Pairs) Topic {
	if settings.Get("produce") != "" && settings.Get("partitions") != "" && settings.Get("topic.produce") == "" && slices.Contains(l.Columns, "topic.produce") {
		in := Input(settings.Only("produce", "partitions").With("horizon", "1s"))
		if _, err := core.NewScenario(in); err == nil {
			settings = settings.Without("produce").With("topic.produce", TopicThroughput(in))
		}
	}
	row := Topic{NameColumn: name}
	for _, p := range settings {
		switch {
		case p.Key == "skew" && p.Value == "even": // the default
		case slices.Contains(l.Columns, p.Key):
			row[p.Key] = p.Value
		default:
			l.Set(row, p.Key, p.Value)
		}
	}
	return row
}

// WordPairs reads words of the form key=value. A word without = has an empty value.
func WordPairs(text string) (pairs Pairs) {
	for word := range strings.FieldsSeq(text) {
		key, value, _ := strings.Cut(word, "=")
		if slices.Contains(spacedKeys, key) {
			value = strings.ReplaceAll(value, "_", " ")
		}
		pairs = append(pairs, core.Pair{Key: key, Value: value})
	}
	return pairs
}

// unnamed stands for an empty name where words are separated by spaces. Kafka rejects it as a name.
const unnamed = "?"

// Lines returns topics as text, one per line: NAME [PARTITIONS] [key=value …].
func (l *TopicList) Lines(topics []Topic) string {
	lines := make([]string, len(topics))
	for i, t := range topics {
		words := []string{cmp.Or(oneWord(t[NameColumn]), unnamed)}
		for _, key := range l.Columns {
			switch value := t[key]; {
			case value == "":
			case key == "partitions" && isDigits(value):
				words = append(words, value)
			default:
				words = append(words, key+"="+asWord(key, value))
			}
		}
		lines[i] = strings.Join(append(words, strings.Fields(t[OverridesColumn])...), " ")
	}
	return strings.Join(lines, "\n")
}

// ParseLines is the inverse of Lines. ok is false if the text looks like another format.
func (l *TopicList) ParseLines(text string) (topics []Topic, ok bool) {
	ok = true
	for line := range strings.Lines(text) {
		words := strings.Fields(line)
		if len(words) == 0 || words[0][0] == '#' {
			continue
		}
		ok = ok && !strings.ContainsAny(words[0], "=:{[\"")
		t := Topic{NameColumn: strings.TrimPrefix(words[0], unnamed)}
		var overrides []string
		for _, word := range words[1:] {
			key, value, isPair := strings.Cut(word, "=")
			switch {
			case isDigits(word):
				t["partitions"] = word
			case key == "skew" && slices.Contains(l.Columns, key):
				t[key] = strings.ReplaceAll(value, "_", " ")
			case value != "" && slices.Contains(l.Columns, key):
				t[key] = value
			default:
				ok = ok && isPair
				overrides = append(overrides, word)
			}
		}
		t[OverridesColumn] = strings.Join(overrides, " ")
		topics = append(topics, t)
	}
	return topics, ok
}

func oneWord(text string) string { return strings.Join(strings.Fields(text), "") }

func isDigits(text string) bool { return text != "" && strings.Trim(text, "0123456789") == "" }

// The service list is the text of Lines with ; ! : in place of line breaks, spaces and equals signs,
// which would need escaping. A text that contains one of those characters is stored unchanged.

// ServiceLines returns the service list as text for provider.ParseTopics.
func ServiceLines(value string) string {
	if strings.ContainsAny(value, "\n =") {
		return strings.ReplaceAll(value, ";", "\n")
	}
	return strings.NewReplacer(";", "\n", "!", " ", ":", "=").Replace(value)
}

func parseService(l *TopicList, value string) []Topic {
	topics, _ := l.ParseLines(ServiceLines(value))
	return topics
}

func formatService(l *TopicList, topics []Topic) string {
	text := strings.ReplaceAll(l.Lines(topics), ";", "")
	if strings.ContainsAny(text, "!:") {
		return text + "\n" // the line break marks the text as unchanged
	}
	return strings.NewReplacer("\n", ";", " ", "!", "=", ":").Replace(text)
}

// In the tiered list, a backslash escapes the separators. The key * holds the overrides verbatim.
const verbatim = "*"

func parseTiered(l *TopicList, value string) (topics []Topic) {
	for _, row := range splitUnescaped(value, ';') {
		fields := splitUnescaped(row, ',')
		t := Topic{NameColumn: removeBackslashes(fields[0])}
		var overrides []string
		for _, field := range fields[1:] {
			switch key, text, _ := strings.Cut(removeBackslashes(field), ":"); {
			case field == "":
			case slices.Contains(l.Columns, key):
				t[key] = text
			case key == verbatim:
				overrides = append(overrides, text)
			default:
				overrides = append(overrides, key+"="+text)
			}
		}
		t[OverridesColumn] = strings.Join(overrides, " ")
		topics = append(topics, t)
	}
	return topics
}

func formatTiered(l *TopicList, topics []Topic) string {
	protect := strings.NewReplacer(`\`, `\\`, ",", `\,`, ";", `\;`).Replace
	rows := make([]string, len(topics))
	for i, t := range topics {
		rows[i] = protect(t[NameColumn])
		for _, key := range l.Columns {
			if t[key] != "" {
				rows[i] += "," + key + ":" + protect(t[key])
			}
		}
		if text := t[OverridesColumn]; text != "" {
			rows[i] += "," + verbatim + ":" + protect(text)
		}
		rows[i] = cmp.Or(rows[i], ",") // an empty row must not vanish while it is edited
	}
	return strings.Join(rows, ";")
}

func splitUnescaped(text string, separator byte) (parts []string) {
	from := 0
	for i := 0; i < len(text); i++ {
		switch text[i] {
		case '\\':
			i++
		case separator:
			parts, from = append(parts, text[from:i]), i+1
		}
	}
	return append(parts, text[from:])
}

func removeBackslashes(text string) string {
	var b strings.Builder
	for i := 0; i < len(text); i++ {
		if text[i] == '\\' && i+1 < len(text) {
			i++
		}
		b.WriteByte(text[i])
	}
	return b.String()
}

func parseCluster(l *TopicList, value string) (topics []Topic) {
	for _, row := range parseRows(value) {
		t := Topic{}
		for i, column := range l.AllColumns()[:min(len(row), len(l.Columns)+2)] {
			if t[column] = row[i]; column == OverridesColumn {
				t[column] = withSeries(row[i], Unpack)
			}
		}
		topics = append(topics, t)
	}
	return topics
}

func formatCluster(l *TopicList, topics []Topic) string {
	rows := make([][]string, len(topics))
	for i, t := range topics {
		for _, column := range l.AllColumns() {
			text := t[column]
			if column == OverridesColumn {
				text = withSeries(text, Pack)
			}
			rows[i] = append(rows[i], text)
		}
	}
	return formatRows(rows)
}

func formatMore(l *TopicList, topics []Topic) string {
	if len(topics) == 0 {
		return ""
	}
	return formatCluster(l, topics)
}

// noRows is a cluster's list without rows. An absent list means the example.
const noRows = "-"

func parseRows(value string) (rows [][]string) {
	if value == "" || value == noRows {
		return nil
	}
	for row := range strings.SplitSeq(value, ";") {
		fields := strings.Split(row, ",")
		for i := range fields {
			fields[i], _ = unescape(fields[i])
		}
		rows = append(rows, fields)
	}
	return rows
}

func formatRows(rows [][]string) string {
	protect := strings.NewReplacer("%", "%25", ",", "%2C", ";", "%3B").Replace
	texts := make([]string, len(rows))
	for i, row := range rows {
		fields := make([]string, len(row))
		for k := range row {
			fields[k] = protect(row[k])
		}
		texts[i] = strings.Join(fields, ",")
	}
	return cmp.Or(strings.Join(texts, ";"), noRows)
}
