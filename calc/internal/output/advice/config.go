package advice

import (
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/partsize/partsize/calc"
	"github.com/partsize/partsize/calc/internal/output/quote"
)

// Setting is a change of one config, in Kafka's units.
type Setting struct {
	Key, Before, After string // Before is "" if it is unknown
	Overridden         bool   // Before is the topic's own value
	Remove             bool   // the override is removed
}

// lowers reports whether a limit may fall. A negative limit is none.
func (s Setting) lowers() bool {
	from, unknown := strconv.ParseInt(s.Before, 10, 64)
	to, _ := strconv.ParseInt(s.After, 10, 64)
	return s.Remove || to >= 0 && (unknown != nil || from < 0 || to < from)
}

// Deletion says which records a setting deletes, or returns "" if it deletes none.
func (s Setting) Deletion() string {
	switch s.Key {
	case "retention.ms", "retention.bytes":
		if s.lowers() {
			return fmt.Sprintf("Kafka permanently deletes the records beyond the new %s at the next retention check, "+
				"also from remote storage.", s.Key)
		}
	case "segment.ms", "segment.bytes":
		if s.lowers() {
			return fmt.Sprintf("With a lower %s, Kafka deletes expired records sooner.", s.Key)
		}
	case "delete.retention.ms":
		if s.lowers() {
			return "With a lower delete.retention.ms, Kafka deletes tombstones that a slow consumer may not have read."
		}
	case "cleanup.policy":
		for policy := range strings.SplitSeq(s.After, ",") {
			if !strings.Contains(s.Before, policy) {
				return fmt.Sprintf("Adding %s to cleanup.policy can permanently delete existing records.", policy)
			}
		}
	case "remote.log.delete.on.disable":
		if s.After == "true" {
			return "With remote.log.delete.on.disable=true, turning tiered storage off permanently deletes the remote records."
		}
	}
	return ""
}

// sideEffect says what else a setting changes, or returns "".
func (s Setting) sideEffect() string {
	switch {
	case s.Key == "message.timestamp.type" && s.After == "LogAppendTime":
		return "Consumers then see the broker's time, and no longer the producer's."
	case s.Key == "message.timestamp.after.max.ms" && s.lowers():
		return "Producers get an error for each rejected batch."
	case s.Key == "retention.bytes" && s.lowers():
		return "A size limit deletes newer records when the throughput rises."
	case s.Key == "unclean.leader.election.enable" && s.After == "true":
		return "An unclean leader election loses the records that the new leader lacks."
	}
	return ""
}

// undo returns the settings that restore the old values.
func undo(settings []Setting) (back []Setting) {
	for _, s := range settings {
		back = append(back, Setting{Key: s.Key, After: s.Before, Remove: !s.Overridden})
	}
	return back
}

// configFlags returns the flags of kafka-configs.sh for some settings, each with its value.
//
//text:no
func configFlags(settings []Setting) (flags []string) {
	var add, remove []string
	for _, s := range settings {
		switch {
		case s.Remove:
			remove = append(remove, s.Key)
		case s.After == "" || strings.Contains(s.After, ","):
			add = append(add, s.Key+"=["+s.After+"]")
		default:
			add = append(add, s.Key+"="+s.After)
		}
	}
	if add != nil {
		flags = append(flags, "--add-config "+quote.Shell(strings.Join(add, ",")))
	}
	if remove != nil {
		flags = append(flags, "--delete-config "+strings.Join(remove, ","))
	}
	return flags
}

// Alter changes the configs of a topic. loss names the records that are deleted at most. ok is false if the rules forbid
// the change.
func (p Printer) Alter(t Topic, loss string, changes ...calc.Pair) (a Advice, ok bool) {
	var settings []Setting
	for _, c := range changes {
		_, overridden := t.Overrides[c.Key]
		s := Setting{Key: c.Key, Before: t.Values[c.Key], After: c.Value, Overridden: overridden}
		if s.Deletion() != "" {
			if a.Loss = Lost(loss); !p.mayDelete(t, loss) {
				return Advice{}, false
			}
		}
		if effect := s.sideEffect(); effect != "" {
			a.Notes = append(a.Notes, effect)
		}
		settings = append(settings, s)
	}
	alter := p.Tool("kafka-configs.sh", "--alter", "--entity-type", "topics", "--entity-name", t.Name) + " "
	a.Commands = []string{alter + strings.Join(configFlags(settings), " ")}
	a.Undo = []string{alter + strings.Join(configFlags(undo(settings)), " ")}
	return a, true
}

// UndoTitle introduces [Advice.Undo].
func UndoTitle(deletes bool) string {
	if deletes {
		return "To restore the old setting (deleted records do not return):"
	}
	return "To restore the old setting:"
}

// Consequences returns what some settings delete, and their side effects. It is for a change that the user has specified.
func Consequences(settings []Setting) (sentences []string) {
	deletes := false
	for _, s := range settings {
		sentences, deletes = append(sentences, s.Deletion(), s.sideEffect()), deletes || s.Deletion() != ""
	}
	if deletes {
		sentences = append(sentences, "Deleted records do not return when the old setting is restored.")
	}
	return slices.DeleteFunc(sentences, func(s string) bool { return s == "" })
}

// The parts of an exported command. It has no comments, because an interactive zsh would run them.
//
//text:no
const (
	exportedServer = ` --bootstrap-server "$BOOTSTRAP_SERVER" --alter`
	nextLine       = " \\\n  "
)

// Export returns the command for a change that the user has specified. The caller adds the [Consequences] and [ExportUndo].
func Export(topic string, settings []Setting) string {
	return strings.Join(exported(topic, settings), nextLine) + "\n"
}

//text:no
func exported(topic string, settings []Setting) []string {
	return append([]string{"kafka-configs.sh" + exportedServer, "--entity-type topics --entity-name " + quote.Shell(topic)},
		configFlags(settings)...)
}

// ExportUndo says how to undo an [Export]. The input may not show every override of the topic.
func ExportUndo(topic string, settings []Setting) string {
	command := strings.Join(exported(topic, undo(settings)), " ")
	if slices.ContainsFunc(settings, func(s Setting) bool { return !s.Overridden }) {
		return fmt.Sprintf("First note the topic's overrides (kafka-configs.sh --describe), because Kafka keeps no old values. "+
			"Unless it already overrides these settings, this undoes the change: %s", command)
	}
	return fmt.Sprintf("This undoes the change: %s", command)
}

// RevertFile is the way back from an exported file.
const RevertFile = "Keep the old file, and apply it again to undo the change."

// MorePartitions is the side effect of [ExportPartitions].
const MorePartitions = "Adding partitions changes which partition a key is written to, and cannot be undone."

// ExportPartitions returns the command that raises a topic's partition count. The tool selects topics by a pattern.
//
//text:no
func ExportPartitions(topic string, count int64) string {
	return fmt.Sprintf("kafka-topics.sh%s%s--topic %s --partitions %d\n", exportedServer, nextLine, quote.Shell(regexp.QuoteMeta(topic)), count)
}
