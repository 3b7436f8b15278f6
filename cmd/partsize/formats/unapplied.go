package formats

import (
	"fmt"
	"regexp"
	"slices"
	"strings"
	"unicode"

	"go.yaml.in/yaml/v4"

	"github.com/partsize/partsize/calc/kafkaconf"
)

// keyAt is a key as the file spells it.
type keyAt struct {
	key  string
	line int
}

// capacityWords occur in the names of keys for the size of a disk, in lower case and without separators.
var capacityWords = []string{"disksize", "diskspace", "volumesize", "storagesize", "volumecapacity"}

// storageWords occur in the names of keys that affect disk usage, in lower case and without separators.
var storageWords = append([]string{
	"retention", "segmentbytes", "segmentms", "segmentsize", "segmentindex", "segmentjitter", "cleanuppolicy", "logroll",
	"compactionlag", "cleanable", "logcleaner", "preallocate", "tieredstorage", "remotestorage", "remotelog", "hotset",
	"confluenttier", "redpandaremote", "redpandastorage", "deletedelay", "indexinterval", "indexsizemax", "maxmessagebytes",
	"messagemaxbytes", "messagetimestamp", "kafkacreatetopics",
	"numpartitions", "defaultreplicationfactor", "copylag", "produceridexpiration", "initialtaskdelay",
}, capacityWords...)

// storageNames are whole names of such keys.
var storageNames = []string{"partitions", "partitioncount", "partitionscount", "partitionnum", "replicationfactor", "replication"}

// isStorageKey reports whether a key in any spelling looks like one that affects disk usage.
func isStorageKey(key string) bool {
	if len(key) > 200 || strings.HasPrefix(key, "log4j") {
		return false
	}
	if strings.Contains(key, ".") && !strings.Contains(key, "/") && kafkaconf.IsStorageKey(key) {
		return true
	}
	return slices.Contains(storageNames, letters(key)) || hasWord(key, storageWords)
}

// letters returns a key in lower case and without separators.
func letters(key string) string {
	return strings.Map(func(r rune) rune {
		if r == '.' || r == '_' || r == '-' {
			return -1
		}
		return unicode.ToLower(r)
	}, key)
}

func hasWord(key string, words []string) bool {
	key = letters(key)
	return slices.ContainsFunc(words, func(word string) bool { return strings.Contains(key, word) })
}

// eachTopicHas reports whether a field is a count that all topics of the file specify, so that its default applies to none.
func (f *file) eachTopicHas(field string) bool {
	lacksIt := func(t kafkaconf.TopicSettings) bool {
		if slices.Contains(anyTopic.partitions, field) {
			return t.Partitions == nil
		}
		return t.Replication == nil
	}
	return isCountField(field) && len(f.topics) > 0 && !slices.ContainsFunc(f.topics, lacksIt)
}

// noticeOfUnapplied names some keys, and says what an answer lacks without them.
func noticeOfUnapplied(keys []keyAt) kafkaconf.Notice {
	n := kafkaconf.Notice{Line: int64(keys[0].line), Text: "not applied (unsupported key or position): " + listKeys(keys)}
	var settings []string
	for _, k := range keys {
		settings = append(settings, settingOfVariable(k.key))
	}
	switch {
	case !slices.Contains(settings, ""): // the variables cannot matter once those settings are specified
		n.Kind, n.Key = kafkaconf.UnusedVariables, strings.Join(settings, ",")
	case !slices.ContainsFunc(keys, func(k keyAt) bool { return !hasWord(k.key, capacityWords) }):
		n.Effect = kafkaconf.NoCapacity
	}
	return n
}

// variablePrefix matches the words that precede the name of a setting in a variable such as KAFKA_TOPIC_PARTITIONS.
var variablePrefix = regexp.MustCompile(`^KAFKA_(?:CFG_)?(?:TOPICS?_)?`)

// settingOfVariable returns the setting that a variable is named after, or "". Any other key may belong to a topic that was not read.
func settingOfVariable(name string) string {
	prefix := variablePrefix.FindString(name)
	if key := strings.ToLower(underscores.Replace(name[len(prefix):])); prefix != "" && isLogSetting(key) {
		return key
	}
	return ""
}

// isKafkaKey reports whether a storage-related key is Kafka's own, in any spelling, or is named after Kafka.
func isKafkaKey(key string) bool {
	name := dotted(key)
	return strings.Contains(name, "kafka") || strings.Contains(name, ".") && name != "replication.factor" && isLogSetting(name)
}

var assignment = regexp.MustCompile(`([A-Za-z][\w.-]*)\\?["']?\s*[=:]`)

// storageKeysIn returns the storage-related keys that free text assigns to. Line 1 of the text is firstLine.
func storageKeysIn(text string, firstLine int) (keys []keyAt) {
	number := firstLine - 1
	for line := range strings.Lines(text) {
		number++
		if line = strings.TrimSpace(line); strings.HasPrefix(line, "#") || strings.HasPrefix(line, "//") {
			continue
		}
		if strings.Contains(line, "kafka-topics") && strings.Contains(text[:min(len(text), 1<<16)], "--create") {
			keys = append(keys, keyAt{"kafka-topics --create", number})
		}
		if name := unreadCommandName(line); name != "" {
			keys = append(keys, keyAt{name, number})
		}
		if !strings.ContainsAny(line, "=:") {
			continue
		}
		for _, m := range assignment.FindAllStringSubmatch(line, -1) {
			if isStorageKey(m[1]) {
				keys = append(keys, keyAt{m[1], number})
			}
		}
	}
	return keys
}

// unappliedKeys returns the storage-related keys that no reader used, each once, in the order of the file.
func (f *file) unappliedKeys() []keyAt {
	for _, root := range f.roots {
		f.findUnapplied(root, "")
	}
	seen := map[string]bool{}
	keys := slices.DeleteFunc(f.unapplied, func(k keyAt) bool {
		again := seen[k.key] || f.appliedText[k.key]
		seen[k.key] = true
		return again
	})
	if len(keys) == 0 {
		return nil
	}
	slices.SortStableFunc(keys, func(a, b keyAt) int { return a.line - b.line })
	return keys
}

// findUnapplied walks the value of a key. It does not follow aliases, because it visits their anchors anyway.
func (f *file) findUnapplied(n *yaml.Node, key string) {
	if f.used[n] {
		return
	}
	switch n.Kind {
	case yaml.MappingNode:
		first := len(f.unapplied)
		if isTemplate(n) && isStorageKey(key) {
			f.unapplied = append(f.unapplied, keyAt{key, n.Line})
		}
		for i := 0; i+1 < len(n.Content); i += 2 {
			inner := n.Content[i].Value
			if strings.EqualFold(key, "retention") || strings.EqualFold(key, "segment") || key == "cleanup" {
				inner = key + "." + inner // a dotted key that was written as nested maps
			}
			if !strings.EqualFold(key, "defaults") || !f.eachTopicHas(inner) {
				f.findUnapplied(n.Content[i+1], inner)
			}
		}
		if len(f.unapplied) > first && isOtherProgram(n, key) {
			found := slices.Clone(f.unapplied[first:])
			f.unapplied = f.unapplied[:first]
			f.addUnapplied("", found)
		}
	case yaml.SequenceNode:
		for _, item := range n.Content {
			f.findUnapplied(item, key)
		}
	case yaml.AliasNode:
		if isStorageKey(key) && !f.used[n.Alias] {
			f.unapplied = append(f.unapplied, keyAt{key, n.Line})
		}
	case yaml.ScalarNode:
		switch value := text(n); {
		case value == "", isControllerProperties(value):
		case isStorageKey(key):
			f.unapplied = append(f.unapplied, keyAt{key, n.Line})
		case (key == "name" || key == "key" || key == "environment" && variableName.MatchString(value)) && isSettingName(value) && isStorageKey(value):
			f.unapplied = append(f.unapplied, keyAt{value, n.Line})
		default:
			f.unapplied = append(f.unapplied, storageKeysIn(value, firstLine(n))...)
		}
	}
}

// otherStores are programs that often run beside Kafka, and have a retention of their own.
var otherStores = regexp.MustCompile(`(?i)prometheus|thanos|mimir|loki|tempo$|grafana|alertmanager|victoria|influx|elastic|opensearch|postgres|mysql|redis$|clickhouse|minio$`)

// isOtherProgram reports whether the map under a key is a container, a Kubernetes object or a subchart that is not Kafka's.
func isOtherProgram(n *yaml.Node, key string) bool {
	if image := text(child(n, "image")); image != "" && key != "" {
		return ruleOf(image).other || !kafkaName.MatchString(image+" "+key)
	}
	if kindOf(n) != "" && child(n, "apiVersion") != nil {
		kind := topicWord.ReplaceAllString(kindOf(n), "")
		return otherStores.MatchString(kind) || otherComponent.MatchString(kind) || !hasKafkaWord(fieldsText(appendFields(nil, n, nil, nil)))
	}
	return otherStores.MatchString(key)
}

var settingName = regexp.MustCompile(`^(?:[A-Z0-9]+(?:_+[A-Z0-9]+)+|\w+(?:\.\w+)+)$`)

// isSettingName reports whether text is spelled like a variable or a Kafka key.
func isSettingName(text string) bool { return len(text) <= 200 && settingName.MatchString(text) }

// use marks a node and everything in it as applied, and returns it.
func (f *file) use(n *yaml.Node) *yaml.Node {
	if n = target(n); n != nil {
		if f.used == nil {
			f.used = map[*yaml.Node]bool{}
		}
		f.used[n] = true
	}
	return n
}

// useText marks a key as applied that has no node of its own.
func (f *file) useText(key string) {
	if f.appliedText == nil {
		f.appliedText = map[string]bool{}
	}
	f.appliedText[key] = true
}

func listKeys(keys []keyAt) string {
	const limit = 40
	var names []string
	for _, k := range keys[:min(len(keys), limit)] {
		names = append(names, fmt.Sprintf("%s (line %d)", safe(k.key), k.line))
	}
	if len(keys) > limit {
		names = append(names, fmt.Sprintf("and %d more", len(keys)-limit))
	}
	return strings.Join(names, ", ")
}
