package advice

import (
	"fmt"
	"slices"
	"strings"

	"github.com/partsize/partsize/calc/internal/base/format"
	"github.com/partsize/partsize/calc/internal/base/textfmt"
)

// This file has the steps before and after the moves of a change. None of them stops or unregisters a broker.

// balanceManual has the parts of a removal that the steps leave to the user.
const balanceManual = "https://partsize.github.io/partsize/docs/balance.html" //text:no

// The checklists for a removal.
const (
	RemoveBrokerManual = balanceManual + "#remove-a-broker"        //text:no
	RemoveDirManual    = balanceManual + "#remove-a-log-directory" //text:no
)

// RunScript is the step that changes and creates topics.
func RunScript(script string) Step {
	return Step{Text: "Run the commands that change the topics, unless you already have.", Code: script, File: ScriptFile}
}

// SaveScript is the step before those that run a [Script] with [RunStep].
func SaveScript(script string) Step {
	return Step{
		Text: fmt.Sprintf("Save the script that changes the topics as %s.", ScriptFile), Code: script, File: ScriptFile,
		Note: "Each of its steps checks the old values first. It needs BOOTSTRAP_SERVER as an exported variable.",
	}
}

// DatedSteps returns those of a cut that follow a reassignment: the cut, if it waits for its day, and the restore.
func (s Script) DatedSteps() (steps []Step) {
	if !slices.Contains(s.StepNames(), StepRestore) {
		return nil
	}
	if s.IsLater {
		steps = append(steps, Step{Text: fmt.Sprintf("Cut the retention (%s).", s.when(StepCut)), Code: RunStep(StepCut), Note: "This deletes records."})
	}
	return append(steps, Step{Text: fmt.Sprintf("Restore the old retention (%s).", s.when(StepRestore)), Code: RunStep(StepRestore)})
}

// AddsPartitions reports whether the commands for one topic have that of [ExportPartitions].
func AddsPartitions(commands string) bool {
	return strings.Contains(commands, "kafka-topics.sh"+exportedServer)
}

// ChangedValue returns words such as "retention.ms of topic orders from 7 days to 8 days".
func ChangedValue(topic, key, before, after string) string {
	return fmt.Sprintf("%s of %s from %s to %s", key, topic, format.SpellOut(valueText(key, before)), format.SpellOut(valueText(key, after)))
}

// AwaitDeletion is the step between a deletion and the moves that rely on its space. level is that of the fullest disk by then, or "".
func AwaitDeletion(level string) Step {
	expected := ""
	if level != "" {
		expected = fmt.Sprintf("The fullest disk must be down to about %s.", level)
	}
	return Step{
		Text: "Wait until the old records are deleted, and check that the space is free.",
		Code: "kafka-log-dirs.sh" + exportedServer + " --describe", //text:no
		Note: textfmt.Sentences("Repeat the command until the sizes have dropped, and confirm with df on the brokers.", expected,
			"Otherwise Kafka copies those records too, and a disk can fill up."),
	}
}

// CheckEmptied is the last step before some brokers are removed. listLogs reports that they can list all their log directories,
// and keepsCanary that Amazon MSK's canary topics stay on them.
func CheckEmptied(names string, ids []int32, listLogs, keepsCanary bool) Step {
	step := Step{
		Text: fmt.Sprintf("Check that no replica is left on %s.", names),
		Code: "kafka-log-dirs.sh" + exportedServer + " --describe --broker-list " + joinIDs(ids, ","), //text:no
		Note: `Every log directory must be empty, and show "partitions":[] and "error":null. Check right before the removal, because new topics can still get replicas there.`,
	}
	if keepsCanary {
		step.Text = fmt.Sprintf("Check that only Amazon MSK's canary topics are left on %s.", names)
		step.Note = `Every log directory must show "error":null, and no topic but __amazon_msk_canary and __amazon_msk_canary_state, which AWS says to leave. ` +
			"Check right before the removal, because new topics can still get replicas there."
	}
	if !listLogs {
		step.Code = "kafka-topics.sh" + exportedServer + " --describe" //text:no
		step.Note = `No partition may list a removed broker under "Replicas".`
		if keepsCanary {
			step.Note = `Only partitions of __amazon_msk_canary and __amazon_msk_canary_state may list a removed broker under "Replicas".`
		}
	}
	step.Note = textfmt.Sentences(step.Note, "If a new topic has landed there, scan and export again.", "A broker may also be a controller (see process.roles). Removing it can then cost the quorum its majority.")
	return step
}
