package advice

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/partsize/partsize/calc/conf"
	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/internal/base/regexp"
	"github.com/partsize/partsize/calc/internal/markup/quote"
	"github.com/partsize/partsize/calc/internal/model/effect"
)

// Setting is a change of one config, in Kafka's units.
type Setting struct {
	Key, Before, After string // Before is "" if it is unknown
	Overridden         bool   // Before is the topic's own value
	Inherited          bool   // the topic is known to have no value of its own
	MayInherit         bool   // the input cannot tell whether it is that, or the brokers' default
	Remove             bool   // the override is removed
}

// EffectOf returns what some settings do to a topic. known has its other configs, as far as they are known.
func EffectOf(known effect.Config, settings ...Setting) effect.Effect {
	before, after := effect.Config{}, effect.Config{}
	maps.Copy(before, known)
	for _, s := range settings {
		before[s.Key] = cmp.Or(s.Before, effect.Unknown)
		after[s.Key] = s.After
		if s.Remove {
			after[s.Key] = effect.Unknown
		}
	}
	return effect.Of(before, after)
}

// CanUndo reports whether it is known for each setting what the topic had before.
func CanUndo(settings []Setting) bool {
	return !slices.ContainsFunc(settings, func(s Setting) bool { return !s.Overridden && !s.Inherited })
}

// undo returns the settings that restore the old values. It leaves tiered storage on, because Kafka rejects the whole
// command otherwise; [effect.TieringStays] says so.
func undo(settings []Setting) (back []Setting) {
	for _, s := range settings {
		if s.Key != "remote.storage.enable" || s.After != "true" {
			back = append(back, Setting{Key: s.Key, After: s.Before, Remove: !s.Overridden})
		}
	}
	return back
}

// UndoLoss returns a sentence if restoring the old values deletes records that the new ones keep, or "".
func UndoLoss(known effect.Config, settings []Setting) string {
	var back []Setting
	for _, s := range settings {
		if s.Key != "remote.storage.enable" {
			back = append(back, Setting{Key: s.Key, Before: s.After, After: s.Before, Remove: s.Before == ""})
		}
	}
	if EffectOf(known, back...).Loss != effect.Retained {
		return ""
	}
	return "Restoring the old setting later deletes any records that only the new one keeps."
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
func (p Printer) Alter(t Topic, loss string, changes ...conf.Edit) (a Advice, ok bool) {
	var settings []Setting
	for _, c := range changes {
		own, overridden := t.Overrides[c.Key]
		settings = append(settings, Setting{Key: c.Key, Before: cmp.Or(own, t.Values[c.Key]), After: c.Value, Overridden: overridden, Inherited: !overridden && t.Complete})
	}
	e := EffectOf(t.Values, settings...)
	if e.Deletes() {
		if !p.mayDelete(t, loss) {
			return Advice{}, false
		}
		a.Loss = Lost(loss)
	}
	a.Notes = SideEffects(e)
	// A fix lowers a limit whose value is unknown, unless it removes the limit.
	raised := slices.DeleteFunc(slices.Clone(settings), func(s Setting) bool { return s.Before == "" && s.After != "-1" })
	if text := UndoLoss(t.Values, raised); text != "" {
		a.Notes = append(a.Notes, text)
	}
	alter := p.Tool("kafka-configs.sh", "--alter", "--entity-type", "topics", "--entity-name", t.Name) + " "
	a.Commands = []string{alter + strings.Join(configFlags(settings), " ")}
	if p.IsOld {
		a.Commands[0] = p.ifUnchanged(t, settings, a.Commands[0])
	}
	if !CanUndo(settings) {
		a.Commands = slices.Insert(a.Commands, 0, p.Tool("kafka-configs.sh", "--describe", "--entity-type", "topics", "--entity-name", t.Name))
		a.Notes = append(a.Notes, "Keep the output of --describe to undo the change, because Kafka keeps no old values.")
	} else if back := undo(settings); back != nil {
		a.Undo = []string{alter + strings.Join(configFlags(back), " ")}
	}
	return a, true
}

// ifUnchanged returns a command that fails instead of changing some settings, unless those and the limits that they bring into force still have
// their old values. As in a [Script], a value that nobody has read must be Kafka's default.
//
//text:no
func (p Printer) ifUnchanged(t Topic, settings []Setting, command string) string {
	keys := EnforcedBy(settings)
	for _, s := range settings {
		keys = append(keys, s.Key)
	}
	var patterns []string
	for _, key := range slices.Compact(slices.Sorted(slices.Values(keys))) {
		kafkas, _ := core.Input{}.KafkaValue(key)
		patterns = append(patterns, "-e "+quote.Shell(" "+key+"="+cmp.Or(t.Overrides[key], t.Values[key], kafkas)+" "))
	}
	describe := p.Tool("kafka-configs.sh", "--describe", "--all", "--entity-type", "topics", "--entity-name", t.Name)
	return fmt.Sprintf("if %s | grep -cF %s | grep -qx %d; then %s; else echo 'Nothing was changed, because the old config was not found. Scan again.' >&2; false; fi",
		describe, strings.Join(patterns, " "), len(patterns), command)
}

// UndoTitle introduces [Advice.Undo].
func UndoTitle(deletes bool) string {
	if deletes {
		return "To restore the old setting (deleted records do not return):"
	}
	return "To restore the old setting:"
}

// The parts of an exported command. It has no comments, because an interactive zsh would run them.
//
//text:no
const (
	exportedServer = ` --bootstrap-server "$BOOTSTRAP_SERVER"`
	nextLine       = " \\\n  "
)

// Export returns the command for a change that the user has specified. The caller adds the [Consequences] and [ExportUndo].
func Export(topic string, settings []Setting) string {
	return strings.Join(exported(topic, settings), nextLine) + "\n"
}

//text:no
func exported(topic string, settings []Setting) []string {
	return append([]string{"kafka-configs.sh" + exportedServer + " --alter", "--entity-type topics --entity-name " + quote.Shell(topic)},
		configFlags(settings)...)
}

// PlaceholderTopic stands for a topic whose name is unknown. Nobody takes it for a real one.
const PlaceholderTopic = "TOPIC_NAME" //text:no

// ExportUndo returns the command that undoes an [Export], or the one that shows the old values if they are unknown. It returns
// none if nothing can be undone.
func ExportUndo(topic string, settings []Setting, undoDeletes bool) (title, command string) {
	caution := "deleted records do not return"
	if undoDeletes {
		caution = "this deletes any records that only the new value keeps"
	}
	topic = cmp.Or(topic, PlaceholderTopic)
	switch back := undo(settings); {
	case back == nil:
		return "", ""
	case CanUndo(settings) && len(back) < len(settings):
		title = fmt.Sprintf("To restore the old settings except tiered storage, which stays on (%s):", caution)
		return title, strings.Join(exported(topic, back), " ")
	case CanUndo(settings):
		return fmt.Sprintf("To restore the old setting (%s):", caution), strings.Join(exported(topic, back), " ")
	}
	command = "kafka-configs.sh" + exportedServer + " --describe --entity-type topics --entity-name " + quote.Shell(topic) //text:no
	return "To be able to undo the change, first save the output of this command:", command
}

// InheritTitle introduces [ExportInherit].
const InheritTitle = "If the topic had inherited its old value from the brokers, run this instead:"

// ExportInherit returns the other command that may undo an [Export]. It is "" if the input shows which one does.
func ExportInherit(topic string, settings []Setting) string {
	if !CanUndo(settings) || !slices.ContainsFunc(settings, func(s Setting) bool { return s.MayInherit }) {
		return ""
	}
	settings = slices.Clone(settings)
	for i, s := range settings {
		settings[i].Overridden = s.Overridden && !s.MayInherit
	}
	if back := undo(settings); back != nil {
		return strings.Join(exported(cmp.Or(topic, PlaceholderTopic), back), " ")
	}
	return ""
}

// CreateKeepsExisting is the condition of [ExportCreate].
const CreateKeepsExisting = "If a topic already exists, --create leaves it unchanged, even if its settings differ from the plan."

// NewTopic is a topic to create. An empty count is left to the brokers.
type NewTopic struct {
	Name, Partitions, Replicas string
	Brokers                    [][]int32 // of each partition, or nil
	Configs                    conf.Edits
}

// flags returns those of kafka-topics.sh after the name: the counts, and then each config. Kafka refuses counts beside an assignment.
//
//text:no
func (t NewTopic) flags() []string {
	var counts []string
	if t.Partitions != "" {
		counts = append(counts, "--partitions "+t.Partitions)
	}
	if t.Replicas != "" {
		counts = append(counts, "--replication-factor "+t.Replicas)
	}
	if t.Brokers != nil {
		counts = []string{assignmentFlag(t.Brokers)}
	}
	flags := []string{strings.Join(counts, " ")}
	for _, c := range t.Configs {
		flags = append(flags, "--config "+quote.Shell(c.Key+"="+c.Value))
	}
	return flags
}

// ExportCreate returns the command that creates a topic unless it exists.
//
//text:no
func ExportCreate(t NewTopic) string {
	lines := slices.Concat([]string{"kafka-topics.sh" + exportedServer + " --create --if-not-exists"}, t.flags())
	lines[1] = strings.TrimSpace("--topic " + quote.Shell(t.Name) + " " + lines[1])
	return strings.Join(lines, nextLine) + "\n"
}

// MetadataBeforeRestart is the condition of a longer retention for __remote_log_metadata.
const MetadataBeforeRestart = "Change __remote_log_metadata before you restart a broker or raise a topic's retention. The change needs no restart. " +
	"It does not restore metadata that Kafka has already deleted. All tiered topics share it, so it must outlast the longest retention among them."

// LosesUnprocessed is the loss of a retention limit or of compaction on a repartition topic.
const LosesUnprocessed = "This is a Kafka Streams repartition topic. The change can delete unprocessed records whenever the application " +
	"stops or lags, which corrupts its results."

// RevertFile is the way back from an exported file.
const RevertFile = "Keep the old file, and apply it again to restore the settings."

// MorePartitions is the side effect of [ExportPartitions].
const MorePartitions = "Adding partitions changes which partition a key is written to, and cannot be undone."

// ExportPartitions returns the command that raises a topic's partition count. The tool selects topics by a pattern.
//
//text:no
func ExportPartitions(topic string, count int64) string {
	return fmt.Sprintf("kafka-topics.sh%s --alter%s--topic %s --partitions %d\n", exportedServer, nextLine, quote.Shell(regexp.QuoteMeta(topic)), count)
}

// LosesCoordinatorState warns of a change that deletes records of __consumer_offsets or __transaction_state.
const LosesCoordinatorState = "This internal topic must have cleanup.policy=compact. " +
	"If retention deletes its records, committed offsets or transactions are lost."

// DeletesComment starts a script that deletes records, because a saved one is read without the warnings. An interactive zsh runs a
// comment as a command, so it has no character that means anything to a shell.
const DeletesComment = "# This script can delete records permanently.\n"

// FillsComment is like [DeletesComment], for a script whose change fills a disk.
const FillsComment = "# This change can fill a disk.\n"

// These are like [DeletesComment], for a script that fills today's disks without the rest of its change.
const (
	DisksFirstComment   = "# Add the new disk space first. Without it, this script can fill a disk.\n"
	BrokersFirstComment = "# Add the new brokers and reassign replicas to them first. Without them, this script can fill a disk.\n"
	MovesFirstComment   = "# Reassign the replicas first. Without that, this script can fill a disk.\n"
)

// ThroughputFirstComment is like [DeletesComment], for a change that counts on a lower throughput.
const ThroughputFirstComment = "# Lower the throughput first. This change does not fit until the producers write less.\n"
