package formats

import (
	"cmp"
	"regexp"
	"slices"
	"strings"

	"github.com/partsize/partsize/calc/inventory"
	"github.com/partsize/partsize/calc/kafkaconf"
)

// This file reports the commands and options that can change topics, records or a broker's storage, and that are not applied.

const (
	restOfCommand = `(?:\\\n|[^\n;&|])*?`
	// deletingCommands matches the calls that delete records.
	deletingCommands = `\bkafka-(?:delete-records|streams-application-reset)(?:\.sh|\.bat)?(?:[\s\\]+[-$]|$)|` +
		`\bkafka-topics\b` + restOfCommand + `\s--?delete(?:[^\w-]|$)|\brpk\b` + restOfCommand + `\btopic +(?:delete|trim)\b|` +
		`\b(?:confluent|ccloud) +kafka +topic +delete\b|\bkafkactl +delete +(?:topic|records)\b`
	// unreadCommands also matches those that move replicas, and the tools whose topics are not read.
	unreadCommands = deletingCommands + `|\bkafka-reassign-partitions\b` + restOfCommand + `\s--?(?:execute|cancel)\b|` +
		`\bkafka-remove-brokers\b` + restOfCommand + `\s--?delete\b|\b(?:confluent|ccloud) +kafka +topic +(?:create|update)\b|` +
		`\bkafkactl +(?:create|alter) +(?:topic|partition)\b`
)

var (
	deletingCommand = regexp.MustCompile(deletingCommands)
	unreadCommand   = regexp.MustCompile(unreadCommands)
	// option matches the name of an option. Kafka's tools accept one dash as well as two.
	option = regexp.MustCompile(`^(?:--|-[a-z][a-z-]+(?:=|$))`)
	// knownOptions are those of kafka-topics.sh and kafka-configs.sh that are applied, or that change no topic.
	knownOptions = keys(`--create --alter --delete --topic --partitions --replication-factor --replica-assignment --config --add-config
		--add-config-file --delete-config --entity-type --entity-name --entity-default --broker --broker-defaults --if-exists --if-not-exists
		--force --disable-rack-aware --zookeeper --command-config --zk-tls-config-file`)
	// otherEntities are the options with which kafka-configs.sh selects neither a topic nor a broker's config.
	otherEntities = keys("--user --user-defaults --client --client-defaults --ip --ip-defaults --group --client-metrics --broker-logger")
	// printers only show or look up their arguments.
	printers = keys("echo printf which type ls chmod test [ [[")
)

// unreadCommandName names the first of the [unreadCommands] in a text, without its arguments. It returns "" if there is none.
func unreadCommandName(text string) string {
	if !strings.Contains(text, "kafka") && !strings.Contains(text, "rpk") {
		return ""
	}
	words := strings.Fields(unreadCommand.FindString(text))
	switch {
	case len(words) == 0:
		return ""
	case len(words) == 1 || len(words[len(words)-1]) == 1: // the tool does nothing else
		return words[0]
	case strings.HasPrefix(words[len(words)-1], "-"):
		return words[0] + " " + strings.TrimRight(words[len(words)-1], `"')`)
	}
	if words[0] == "rpk" { // its flags may precede the action
		words = append(words[:1], words[len(words)-2:]...)
	}
	return strings.Join(words, " ")
}

// skipUnread warns of one of the [unreadCommands], and reports whether the words are one.
func (s *script) skipUnread(words []keyAt) bool {
	command := commandWords(words)
	if command == nil || slices.Contains(printers, command[0].key) {
		return false
	}
	var all []string
	for _, w := range command {
		all = append(all, s.expand(w.key))
	}
	text := strings.Join(all, " ")
	name := unreadCommandName(text)
	if name == "" || slices.Contains(all, "--dry-run") || slices.Contains(all, "--help") {
		return false
	}
	n := kafkaconf.Notice{Line: int64(command[0].line), Text: safe(name) + " is not applied", Subject: safe(name)}
	if deletingCommand.MatchString(text) {
		n.Kind = kafkaconf.DeletesRecords
	}
	if m := deletedTopic.FindStringSubmatch(text); m != nil {
		topic := cmp.Or(m[1], m[2])
		if i, known := s.index[topic]; known && !s.function.isOpen() {
			s.declared[i].created = false
		}
		n.Subject = safe(topic)
	}
	s.file.notice(n)
	s.hasGap = true
	return true
}

var deletedTopic = regexp.MustCompile(`\s--?topic[= ](\S+)|\btopic (?:delete|trim\S*) ([^\s-]\S*)`)

// warnOfOptions warns of the options of kafka-topics.sh or kafka-configs.sh that may change a topic, and that are not applied. open are
// the variables that may hold further options.
func (s *script) warnOfOptions(options map[string][]keyAt, open []keyAt) {
	var unknown []keyAt
	for name, values := range options {
		entity := values[len(values)-1].key
		if slices.Contains(inspections, name) || slices.Contains(otherEntities, name) ||
			name == "--entity-type" && entity != "topics" && entity != "brokers" && !reference.MatchString(entity) {
			return
		}
		if !slices.Contains(knownOptions, name) && !strings.HasPrefix(name, "--bootstrap") {
			unknown = append(unknown, keyAt{name, values[0].line})
		}
	}
	slices.SortFunc(unknown, func(a, b keyAt) int { return cmp.Compare(a.key, b.key) })
	for _, o := range unknown {
		s.warnOfHidden(o.line, "the option %s is not known, and is not applied; correct its name, or remove it", safe(o.key))
	}
	for _, w := range open {
		s.warnOfHidden(w.line, "the options in %s are not applied, because its value is unknown; write them into the command", safe(w.key))
	}
}

// warnOfHidden warns of a part that is not understood. Any other line of the script can then change a topic.
func (s *script) warnOfHidden(line int, format string, args ...any) {
	s.file.warn(kafkaconf.Incomplete, line, format, args...)
	s.hasGap, s.hidesTopics = true, true
}

// describeHidden lets a comparison see each change of a script whose topics are not all known.
func (s *script) describeHidden(commands string, line int) {
	if s.hidesTopics && s.file.set.options.Resources {
		s.file.addResource(inventory.Resource{Fields: []inventory.Field{{Value: withoutComments(commands), Line: int64(line)}}}, line)
	}
}
