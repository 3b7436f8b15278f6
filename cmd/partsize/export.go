package main

import (
	"cmp"
	"context"
	"errors"
	"flag"
	"io"
	"os"
	"slices"
	"strings"
	"sync"

	"github.com/partsize/partsize/calc/answer"
	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/export"
	"github.com/partsize/partsize/calc/fleet"
	"github.com/partsize/partsize/calc/inventory"
	"github.com/partsize/partsize/calc/link"
	"github.com/partsize/partsize/calc/provider"
	"github.com/partsize/partsize/cmd/partsize/internal/declaration"
)

const exportHelp = `usage: partsize export [FILE …] [key=value …] [--with key=value …] [FLAGS]

Writes a change in the format of the tool that applies it, or a one-page report.
It only prints text, and never connects to a cluster.

Replace "compare" with "export" to get the commands for that change. They have
the Kafka settings that differ from the baseline, new topics and new partitions.
The baseline is everything before --with, or else the files.

More replicas, fewer brokers and placement=balanced also need moves. The export
then prints a second command, with --format reassignment. Run that first, and
follow its steps: configs that need space must wait for the moves. Moves need
the real brokers and racks, as in a snapshot from "partsize scan --save".

A change with restore, with configs that wait for moves, or from figures over a
day old is a script that checks the old values. Its step show changes nothing.

The retention of __remote_log_metadata is exported as a change of that topic,
because brokers read their property for it only when they create the topic.

For the new topics of a table or a plan, --format strimzi or terraform prints
one resource each. If the files have the topic's KafkaTopic or Terraform
resource, it prints that resource with the change, and keeps the rest of it.

Examples:
  partsize export snapshot.json --with orders:retention=9d orders:replicas=3
  partsize export snapshot.json --with placement=balanced --format reassignment
  partsize export retention.ms=3d segment.bytes=256MiB --topic orders
  partsize export topics.yaml --topic orders retention.ms=3d --format strimzi
  partsize export topics.csv brokers=6 --format kafka-topics
  partsize export throughput=5MB/s --with retention.ms=3d --format md
  partsize export __remote_log_metadata:retention.ms=32d

Formats:
  kafka-configs     The commands for a change (the default; also text)
  kafka-topics      Commands that create all topics of a plan, and alter only
                    those whose config the files show on a running cluster
  properties        Lines for server.properties
  strimzi           A Strimzi KafkaTopic
  terraform         A Terraform resource (a new one is for Mongey/kafka)
  json              The changed settings, with their old and new values
  md                The report of "compare", or without a change of "simulate"
  cluster-md        The same, but without a change that of "cluster"
  reassignment      The moves of a change, or else those that "partsize cluster"
                    suggests, as the JSON for kafka-reassign-partitions.sh

Flags:
  --format FORMAT   Output format
  --json            Same as --format json
  --with key=value  Start of the changes
  --topic NAME      Name of the topic; selects it if the files contain several
  --service NAME    Managed service of the topics (default: the one that the
                    files name)
  --from-defaults   Compare with Kafka's defaults, and not with the files
  --site URL        Site that the report links to
  --series FILE     Measured throughput of one partition, for the report
  --horizon TIME    Simulated time, for the report
  --config FILE     Same as a FILE argument

Warnings go to standard error; read them before you apply a change. The exit
code is 0 if the output is complete, 1 if applying it would not lead to the
simulated result, and 2 for invalid input. There is one exception: no command
adds disks, or changes the brokers of a typed cluster or a table. A warning then
says what must come first, and the exit code can be 0.
`

func exportCommand(t *terminal, args []string) error {
	flags := flag.NewFlagSet("export", flag.ContinueOnError)
	source := topicFlags(flags).withService()
	output := formatFlag(flags, "kafka-configs", "kafka-topics", "properties", "strimzi", "terraform", "json", "md", "cluster-md", "reassignment", "text")
	fromDefaults := flags.Bool("from-defaults", false, "")
	siteFlag := flags.String("site", "", "")
	flags.String("with", "", "") // only for suggestions: splitAtFlag removes it
	before, after, hasWith := splitAtFlag(args, "with")
	baseArgs, err := parseArguments(flags, before)
	if err != nil {
		return t.asked(err, exportHelp)
	}
	changes, err := parseArguments(flags, after)
	if err != nil {
		return t.asked(err, exportHelp)
	}
	format, err := output.value()
	if err != nil {
		return err
	}
	baseArgs = source.takeService(baseArgs)
	if err := t.noteService(source.service, format, removesBrokers(slices.Concat(baseArgs, changes))); err != nil {
		return err
	}
	line := exportLineOf(args)
	site, err := parseSite(cmp.Or(*siteFlag, os.Getenv("PARTSIZE_SITE"), defaultSite))
	switch {
	case err != nil:
		return err
	case hasWith && len(changes) == 0:
		return bad("add the settings to change, such as --with retention.ms=3d", "--with: no changes were specified")
	case hasWith && *fromDefaults:
		return bad("remove one of them", "--from-defaults conflicts with --with")
	case len(baseArgs)+len(changes)+len(source.configs) == 0:
		return bad(`run "partsize help export" for examples`, "export: no files or settings were specified")
	case removesBrokers(slices.Concat(baseArgs, changes)) && slices.Contains(formatsWithoutBrokers, export.Format(format)):
		return bad("use --format reassignment", "remove_broker does not apply to --format %s", format)
	case format == string(answer.KafkaTopics) && *fromDefaults:
		return bad("remove the flag", "--from-defaults does not apply to --format %s", format)
	case format == string(answer.KafkaTopics):
		in := t.input(source, baseArgs)
		_, plan := changedTopic(&in, t.change(source, &in, changes))
		return t.exportTopics(plan, answer.KafkaTopics, line)
	case format == "reassignment":
		return t.exportMoves(source, baseArgs, changes, line)
	case format == "md", format == "cluster-md":
		in := t.input(source, baseArgs)
		change := t.change(source, &in, changes)
		return t.exportReport(source, newChangeExport(in, change, *fromDefaults), format, site)
	}
	in := t.input(source, baseArgs)
	change := t.change(source, &in, changes)
	return t.exportChange(newChangeExport(in, change, *fromDefaults), export.Format(format), line)
}

// formatsWithoutBrokers have only configs, and lead to no moves.
var formatsWithoutBrokers = []export.Format{export.Properties, export.Strimzi, export.Terraform, export.JSON}

func removesBrokers(args []string) bool {
	settings, _ := splitArguments(args)
	return slices.ContainsFunc(settings, isRemoval)
}

// noteService rejects an unknown service. Only the reports apply the rules of a known one.
func (t *terminal) noteService(id, format string, isRemoval bool) error {
	if id == "" {
		return nil
	}
	offer, err := provider.ServiceOf(id)
	if err != nil {
		return bad("", "--service: %v", err)
	}
	checker := "partsize check"
	if isRemoval { // check does not take it
		checker = "partsize compare"
	}
	if format != "md" && format != "cluster-md" {
		t.report(`warning: The export is not checked against the rules of %s. Run "%s" with the same settings.`, offer.Name, checker)
	}
	return nil
}

// exportTopics writes the commands or the resources that carry out a plan.
func (t *terminal) exportTopics(plan *answer.Scenario, format export.Format, line exportLine) error {
	e, err := answer.ExportTopics(context.Background(), plan, nil, format)
	t.endProgress()
	if err != nil {
		return t.refuse(err, string(format))
	}
	if e.Text == "" && !e.Incomplete {
		e.Warnings = append(e.Warnings, "No topic is new or changed. Add a table of topics, or TOPIC:key=value changes.")
	}
	return t.writeScript(withScanAge(e, plan), line)
}

// withScanAge adds a warning to the commands that rest on an old scan.
func withScanAge(e answer.Exported, s *answer.Scenario) answer.Exported {
	if warning := oldScan(s, nil); warning != "" && e.Text != "" {
		e.Warnings = append(e.Warnings, warning)
	}
	return e
}

// oldScan returns the warning for a scenario whose scan is over a day old now, or "". The answer may be nil.
func oldScan(s *answer.Scenario, a *answer.Answer) string { return s.OldScan(presentTime(), a) }

// changeExport is the export of a change of configs.
type changeExport struct {
	in           answer.Input
	change       *answer.Input // the arguments after --with; it is empty without any
	files        declaration.Files
	fromDefaults bool

	// [changeExport.write] sets these.
	after     *answer.Scenario
	unchanged bool // no topic has a text or a warning
}

func newChangeExport(in answer.Input, change *answer.Input, fromDefaults bool) *changeExport {
	return &changeExport{in: in, change: change, files: declaringFiles(in, change), fromDefaults: fromDefaults}
}

func (e *changeExport) hasWith() bool {
	return len(e.change.Settings)+len(e.change.Files)+len(e.change.Problems) > 0
}

// write returns the change in a format.
func (e *changeExport) write(format export.Format) (answer.Exported, error) {
	in, restated := &e.in, e.change.Settings
	in.KafkaDefaults = true // a service's defaults are not a change
	if name := onlyTopicOf(restated); in.Topic == "" && name != "" {
		// Moves depend on all topics, and a saved plan may change the others too.
		today := answer.Load(*in)
		topics := today.Inventory().Topics
		isNewResource := (format == export.Strimzi || format == export.Terraform) && len(topics) == 1 && topics[0].Name != "" && topics[0].Name != name
		if isNewResource || needsTopic(today) && !(isScript(format) && (today.Question() != nil || today.With(nil, restated...).MovesReplicas())) {
			in.Topic = name
		}
	}
	before, after := changedTopic(in, e.change)
	if !e.hasWith() {
		before = nil
	}
	e.after, e.unchanged = after, true
	declared := sync.OnceValue(func() map[string]bool { return declaration.Topics(e.files) })
	write := func(topic *answer.TopicChange) export.Output {
		o := (&configExport{topic, after.Inventory().Broker, e.files, e.fromDefaults, declared()}).write(format)
		e.unchanged = e.unchanged && o.Text == "" && len(o.Warnings) == 0
		return o
	}
	change := answer.Change{Before: before, After: after, Restated: link.Pairs(restated).Edits(), FromDefaults: e.fromDefaults, Write: write}
	return change.Export(context.Background(), format)
}

func isScript(format export.Format) bool { return format == export.KafkaConfigs || format == "text" }

// changedTopic returns the scenarios before and after the change of an export. Without topics to select from, --topic names the topic.
func changedTopic(in, change *answer.Input) (before, after *answer.Scenario) {
	load := func() {
		before = answer.Load(*in)
		after = before.With(change.Files, change.Settings...)
	}
	load()
	hasDescription := slices.ContainsFunc(slices.Concat(in.Files, change.Files), isDescription)
	if inv := after.Inventory(); in.Topic == "" || len(inv.Topics)+len(inv.Rates) > 0 || hasDescription {
		return before, after
	}
	unselected := *in
	unselected.Topic = ""
	if needsTopic(answer.Load(unselected)) { // several topics were typed
		return before, after
	}
	in.Settings = append([]core.Pair{{Key: "topic.name", Value: in.Topic}}, in.Settings...)
	in.Topic = ""
	load()
	return before, after
}

func isDescription(s inventory.Source) bool { return fleet.IsDescription(s.Data) }

// exportChange writes a change of configs. Resources for new topics are no change, and have all their settings.
func (t *terminal) exportChange(e *changeExport, format export.Format, line exportLine) error {
	hasWith := e.hasWith()
	if isResource := format == export.Strimzi || format == export.Terraform; isResource && !hasWith {
		if plan := answer.Load(e.in); createsTopics(plan, e.in.Topic, e.files) {
			return t.exportTopics(plan, format, line)
		}
	}
	o, err := e.write(format)
	t.endProgress()
	invalid, _ := errors.AsType[*answer.Invalid](err)
	switch {
	case invalid != nil && invalid.NeedsTopic && !hasWith && createsTopics(e.after, "", e.files):
		return bad("use --format kafka-topics, strimzi or terraform to create them, or select one with --topic NAME to change it",
			"export: the input has several topics, and --format %s changes only one", format)
	case err != nil:
		if invalid != nil && invalid.NeedsTopic && isScript(format) && !hasWith {
			last := &invalid.Problems[len(invalid.Problems)-1]
			last.Hint = strings.TrimPrefix(last.Hint+"; for several topics or the brokers, put the changes after --with", "; ")
		}
		return t.refuse(err, string(format))
	case o.Text != "" || o.Incomplete:
	case !e.unchanged:
		o.Warnings = append(o.Warnings, "The export is empty, so nothing changes.")
	case createsTopics(e.after, e.in.Topic, e.files) && !hasWith:
		o.Warnings = append(o.Warnings, "No setting differs from the files. To create the topic, use --format kafka-topics.")
	case hasWith:
		o.Warnings = append(o.Warnings, "No topic or broker setting differs from the baseline.")
	case e.fromDefaults || len(e.in.Files) == 0:
		o.Warnings = append(o.Warnings, "No topic or broker setting differs from Kafka's defaults.")
	default:
		o.Warnings = append(o.Warnings, "No topic or broker setting differs from the baseline. Add key=value changes, or use --from-defaults.")
	}
	return t.writeScript(withScanAge(o, e.after), line)
}

// onlyTopicOf returns the topic that all settings name, or "".
func onlyTopicOf(settings []core.Pair) (topic string) {
	for _, p := range settings {
		name, _, isNamed := strings.Cut(p.Key, ":")
		if !isNamed || topic != "" && name != topic {
			return ""
		}
		topic = name
	}
	return topic
}

// needsTopic reports whether a scenario has several topics to select from.
func needsTopic(s *answer.Scenario) bool {
	_, err := s.Topic(context.Background())
	return hasSeveralTopics(err)
}

// createsTopics reports whether a plan has a topic that neither runs nor has a declaration. selected is "" for any topic.
func createsTopics(plan *answer.Scenario, selected string, files declaration.Files) bool {
	declared := declaration.Topics(files)
	return slices.ContainsFunc(plan.NewTopics(), func(name string) bool { return (selected == "" || name == selected) && !declared[name] })
}

// declaringFiles returns the files of an input and its change that may declare a topic.
func declaringFiles(in answer.Input, change *answer.Input) declaration.Files {
	sources := slices.DeleteFunc(slices.Concat(in.Files, change.Files), isDescription)
	return declaration.Files{Sources: sources, Options: inventoryOptions(slices.Concat(in.Settings, change.Settings))}
}

func (t *terminal) writeExport(o export.Output) error {
	t.warn(o.Warnings)
	if _, err := io.WriteString(t.out, o.Text); err != nil || !o.Incomplete {
		return err
	}
	return errFindings
}
