package answer_test

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"

	"github.com/partsize/partsize/calc/answer"
	"github.com/partsize/partsize/calc/export"
	"github.com/partsize/partsize/calc/inventory"
	"github.com/partsize/partsize/calc/link"
	"github.com/partsize/partsize/calc/sizing"
	"github.com/partsize/partsize/cmd/partsize/formats"
)

// This file runs a case that is written as a command line.

// described returns the output of kafka-topics.sh --describe for a topic with two partitions and two replicas.
func described(name, configs string) string {
	return fmt.Sprintf("Topic: %s\tPartitionCount: 2\tReplicationFactor: 2\tConfigs: %s\n", name, configs) +
		fmt.Sprintf("\tTopic: %s\tPartition: 0\tLeader: 1\tReplicas: 1,2\tIsr: 1,2\n\tTopic: %[1]s\tPartition: 1\tLeader: 2\tReplicas: 2,3\tIsr: 2,3\n", name)
}

// exportedFiles are the files that an [exportCase] can name.
var exportedFiles = map[string]string{
	"orders":       described("orders", "retention.ms=604800000"),
	"clicks":       described("clicks", "retention.ms=604800000"),
	"plain":        described("plain", ""),
	"listed":       described("orders", "min.insync.replicas=2,retention.ms=604800000,segment.bytes=536870912"),
	"overrides":    "Dynamic configs for topic orders are:\n",
	"offsets":      described("__consumer_offsets", "cleanup.policy=compact"),
	"metadata":     described("__remote_log_metadata", "retention.ms=-1"),
	"broker":       "node.id=1\nlog.retention.hours=168\nlog.retention.check.interval.ms=600000\n",
	"sizes":        twoListings("1,2", "1,2 1,2")[1],
	"table":        "name,partitions,replication.factor,retention.ms\nfraud,6,2,2d\n",
	"shorter":      "name,retention.ms\norders,1d\n",
	"measured":     "name,partitions,size,retention.ms\norders,1,1GB,30d\n",
	"unread":       "name,partitions,Desired retention\nfraud,6,90d\n",
	"inherited":    "All configs for topic plain are:\n  retention.ms=86400000 sensitive=false synonyms={STATIC_BROKER_CONFIG:log.retention.ms=86400000}\n",
	"rolling":      described("orders", "segment.ms=86400000"),
	"tuned":        "node.id=1\ncompression.type=lz4\nnum.partitions=3\n",
	"underlined":   described("a_b", ""),
	"wide":         strings.ReplaceAll(twoListings("1,2", "1,2 1,2", "1,2 1,2", "1,2 1,2")[0], "259200000", "604800000"),
	"invalid":      "node.id=1\nlog.retention.ms=soon\n",
	"named":        "name,partitions,retention.ms\ntopic,1,1d\nother,1,1d\n",
	"tiered":       described("tiered", "remote.storage.enable=true,retention.ms=604800000"),
	"internal":     "name,partitions,cleanup.policy\n__consumer_offsets,50,compact\nother,1,delete\n",
	"offset-sizes": strings.ReplaceAll(twoListings("1,2", "1,2 1,2")[1], "orders", "__consumer_offsets"),
	"strict":       "node.id=1\nmin.insync.replicas=3\n",
	"durable":      "name,partitions,min.insync.replicas\nfraud,1,3\n",
	"dotted":       described("a.b", ""),
	"colliding":    "name,partitions\na_b,1\n",
	"more":         "name,partitions\norders,4\n",
	"fewer":        "name,partitions\norders,1\n",
	"assigned":     description(`"assignment":[[1,2]]`, ""),
	"everywhere":   description(`"assignment":[[1,2,3]]`, ""),
	"scheduled":    description(`"partitions":1`, `{"at":"1d","settings":{"retention.ms":"3d"}}`),
	"limited":      described("limited", "retention.ms=604800000,retention.bytes=50000000000"),
	"compacted":    described("compacted", "cleanup.policy=compact"),
	"repartition":  described("app-x-repartition", "retention.ms=-1"),
	"local":        described("local", "remote.storage.enable=true,retention.ms=2592000000,local.retention.ms=86400000"),
	"counted":      strings.Replace(description(`"partitions":1,"count":3`, ""), `}],"steps"`, `},{"name":"b","produce":"1MB/s","partitions":1}],"steps"`, 1),
	"pasted":       "All configs for topic orders are:\n  retention.ms=604800000 sensitive=false synonyms={DYNAMIC_TOPIC_CONFIG:retention.ms=604800000}\n",
	"stray":        strings.Replace(strings.Join(twoListings("1,2,3", "1,2 1,2", "1,2 1,2", "1,2 1,2"), nextFile), `"partitions":[]`, `"partitions":[{"partition":"old-0.`+strings.Repeat("a", 32)+`-stray-0","size":1000000000,"offsetLag":0,"isFuture":false}]`, 1),
	"mixed":        strings.Replace(strings.Join(twoListings("1,2", "1,2 1,2"), nextFile), `,{"logDir":"/b","error":null,"partitions":[]}`, "", 1),
	"clicked":      strings.ReplaceAll(strings.Join(twoListings("1,2", "1,2 1,2"), nextFile), "orders", "clicks"),
	"two-racks":    "All configs for broker 1 are:\n  broker.rack=a sensitive=false synonyms={}\nAll configs for broker 2 are:\n  broker.rack=b sensitive=false synonyms={}\n",
	"running":      strings.Replace(strings.Join(twoListings("1,2,3", "1,2 1,2", "1,2 1,2"), nextFile), "Replicas: 1,2\tIsr: 1,2", "Replicas: 1,2,3\tIsr: 1,2\tAdding Replicas: 3\tRemoving Replicas: 2", 1),
	"level":        strings.ReplaceAll(strings.Join(twoListings("1,2", "1,2 1,2", "2,1 2,1"), nextFile), `,{"logDir":"/b","error":null,"partitions":[]}`, ""),
	"failed":       strings.Replace(strings.Join(twoListings("1,2,3", "1,2 1,2", "2,3 2,3"), nextFile), `"/b","error":null`, `"/b","error":"KafkaStorageException"`, 1),
	"racked":       `{"format":"partsize-cluster/1","brokers":[{"id":1,"count":3,"racks":["a","b","b"],"log.dirs":["/a","/b"]}]}`,
	"cordon":       "node.id=1\nlog.retention.hours=168\ncordoned.log.dirs=*\n",
	"last-cordon":  "node.id=3\nlog.retention.hours=168\ncordoned.log.dirs=*\n",

	"declared":        "apiVersion: kafka.strimzi.io/v1\nkind: KafkaTopic\nmetadata: {name: orders}\nspec: {partitions: 2, replicas: 2, config: {retention.ms: 604800000}}\n",
	"declared-plain":  "apiVersion: kafka.strimzi.io/v1\nkind: KafkaTopic\nmetadata: {name: plain, labels: {strimzi.io/cluster: prod}}\nspec: {partitions: 2, replicas: 2}\n",
	"strimzi-cluster": "apiVersion: kafka.strimzi.io/v1\nkind: Kafka\nmetadata: {name: prod}\nspec: {kafka: {config: {log.retention.hours: 168}}}\n",
	"looped":          "resource \"kafka_topic\" \"all\" {\n  for_each = toset([\"a\", \"b\"])\n  name = each.key\n  partitions = 2\n  replication_factor = 2\n  config = { \"retention.ms\" = \"604800000\" }\n}\n",
	"metadata-broker": "node.id=1\nrlmm.config.remote.log.metadata.topic.retention.ms=2592000000\n",
	"metadata-table":  "name,partitions,retention.ms\n__remote_log_metadata,50,40d\norders,2,7d\n",
	"metadata-all":    "All configs for topic __remote_log_metadata are:\n  retention.ms=86400000 sensitive=false synonyms={STATIC_BROKER_CONFIG:log.retention.ms=86400000}\n",
	"full-broker":     "node.id=1\nprocess.roles=broker\nlisteners=PLAINTEXT://:9092\nlog.dirs=/a\n",

	// These are pairs of listings. Each broker has all its replicas in one of two log directories.
	"uneven":  strings.Join(twoListings("1,2,3", "1,2 1,2", "1,2 1,2", "1,2 1,2", "2,3 2,3"), nextFile),
	"skewed":  strings.Replace(strings.Join(twoListings("1,2,3", "2,3 2,3", "1,2 1,2", "1,2 1,2"), nextFile), `-0","size":1`, `-0","size":3`, 2),
	"spare":   strings.Join(twoListings("1,2,3", "1,2 1,2"), nextFile),
	"lagging": strings.Join(twoListings("1,2,3", "1,2 1", "2,3 2,3"), nextFile),
	"down":    strings.Join(twoListings("1,2", "1,3 1", "1,2 1,2"), nextFile),

	// Each broker has one log directory, and broker 3 is empty.
	"one-disk": strings.ReplaceAll(strings.Join(twoListings("1,2,3", "1,2 1,2", "1,2 1,2", "1,2 1,2"), nextFile), `,{"logDir":"/b","error":null,"partitions":[]}`, ""),
}

const nextFile = "\f"

// description returns a cluster description with three brokers and one topic.
func description(topic, step string) string {
	return `{"format":"partsize-cluster/1","brokers":[{"id":1,"count":3,"log.dirs":["/a"]}],` +
		`"topics":[{"name":"a","produce":"1kB/s",` + topic + `}],"steps":[` + step + `]}`
}

// exportCase is a command line, with patterns for all that its export prints. That starts with the exit code of the CLI.
// The name of a case is the fault to prevent, such as "an override is removed", so its patterns assert the opposite.
// A healthy twin is named for what holds.
type exportCase struct{ line, says, neverSays string }

// caseInput is one side of the --with of a case.
type caseInput struct {
	answer.Input
	flags link.Pairs
}

func readCaseInput(words string) (in caseInput) {
	for word := range strings.FieldsSeq(words) {
		switch text, isFile := exportedFiles[word]; {
		case strings.HasPrefix(word, "--"):
			in.flags = append(in.flags, pairs(word)...)
		case isFile:
			for i, part := range strings.Split(text, nextFile) {
				in.Files = append(in.Files, inventory.Source{Name: fmt.Sprint(word, i), Data: []byte(part)})
			}
		default:
			in.Settings = append(in.Settings, pairs(word)...)
		}
	}
	in.Topic, in.Service, in.Read = in.flags.Get("--topic"), in.flags.Get("--service"), formats.ReadFiles
	return in
}

func (in caseInput) has(flag string) bool { return len(in.flags.Only(flag)) > 0 }

// addTo returns a plan with the settings of the input.
func (in caseInput) addTo(d answer.Document) answer.Document {
	d.Topics = slices.Clone(d.Topics)
	for _, p := range in.Settings {
		topic, key, isNamed := strings.Cut(p.Key, ":")
		if !isNamed {
			d.Cluster = slices.Clone(d.Cluster).With(p.Key, p.Value)
			continue
		}
		i := slices.IndexFunc(d.Topics, func(row answer.DocumentRow) bool { return row.Name == topic })
		if i < 0 {
			i, d.Topics = len(d.Topics), append(d.Topics, answer.DocumentRow{Name: topic})
		}
		row := &d.Topics[i]
		if slices.Contains(link.PasteKeys, key) {
			row.Origins = slices.Clone(row.Origins).With(key, p.Value)
		} else {
			row.Settings = slices.Clone(row.Settings).With(key, p.Value)
		}
	}
	return d
}

// changeBetween returns the change from one input to another. With --plan=QUESTION, a saved plan has both, and with --saved=QUESTION
// it has the first. With --link=OPTION, each input is a link.
func changeBetween(today, changes caseInput) (c answer.Change, err error) {
	isChange := changes.Settings != nil || changes.Files != nil
	c = answer.Change{After: answer.Load(today.Input), FromDefaults: today.has("--from-defaults")}
	switch {
	case today.has("--link"):
		options := pairs(today.flags.Get("--link"))
		if c.After = answer.LoadLink(link.Override(today.Settings, changes.Settings), options, nil); isChange {
			c.Before = answer.LoadLink(today.Settings, options, nil)
		}
		return c, nil
	case today.has("--plan"):
		plan := today.addTo(answer.Document{})
		if today.Files != nil {
			plan, err = c.After.NewDocument()
		} else if isChange {
			plan.Baseline = new(plan)
		}
		plan = changes.addTo(plan)
		plan.Question = today.flags.Get("--plan")
		c.After = answer.LoadDocument(plan, answer.Input{Topic: today.Topic, Service: today.Service, Read: today.Read})
	case today.has("--saved"):
		plan := today.addTo(answer.Document{Question: today.flags.Get("--saved")})
		c.After = answer.LoadDocument(plan, answer.Input{Topic: today.Topic})
	}
	if isChange && !today.has("--plan") {
		c.Before, c.After, c.Restated = c.After, c.After.With(changes.Files, changes.Settings...), link.Pairs(changes.Settings).Edits()
	}
	return c, err
}

// exportOf returns the export of a command line. It has the value that --for solves for, and --advice returns that answer instead.
// With --checked, it is the script that old figures get. --on=DATE completes it for that day.
func exportOf(ctx context.Context, line string) (e answer.Exported, err error) {
	first, second, _ := strings.Cut(line, "--with")
	today := readCaseInput(first)
	format, isPlan := strings.CutPrefix(today.flags.Get("--format"), "all-")
	today.KafkaDefaults = !isPlan && !today.has("--advice") && !today.has("--plan")
	change, err := changeBetween(today, readCaseInput(second))
	if err != nil {
		return e, err
	}
	var a *answer.Answer
	switch {
	case today.has("--for"):
		q := answer.Size{For: sizing.Target(today.flags.Get("--for")), Topic: today.Topic, Baseline: change.Before, FirstScreen: true}
		a, err = answer.Ask(ctx, change.After, q)
	case today.has("--advice") && change.Before != nil:
		a, err = answer.CompareClusters(ctx, change.Before, change.After)
	case today.has("--advice"):
		a, err = answer.Ask(ctx, change.After, cmp.Or[answer.Question](change.After.Question(), answer.Cluster{AnswerOnly: true}))
	}
	switch {
	case err != nil:
	case today.has("--advice"):
		var text strings.Builder
		err = a.Write(&text, answer.Text)
		e.Text = fmt.Sprint(plainSpaces(text.String()), " LOSES ", a.Brief().Shortened)
	case isPlan:
		e, err = answer.ExportTopics(ctx, change.After, a, export.Format(format))
	case format == "placement":
		var p answer.Placement
		p, err = answer.ExportPlacement(ctx, change.After, a)
		e.Incomplete, e.Warnings, e.Undo = p.Incomplete, slices.Concat(p.Missing, p.Warnings), p.Undo
		for _, step := range p.Steps {
			e.Text += "STEP " + step.Text + " " + step.Code + " "
		}
	case format == "reassignment":
		var m answer.Moves
		m, err = change.Moves(ctx)
		e.Output = m.Output
		if m.RunsSteps {
			for i, step := range m.Steps {
				m.Steps[i].Code = commandsOfStep(m, step)
			}
			m.Script = ""
		}
		e.Text += m.Script + m.Instructions()
	default:
		e, err = change.Export(ctx, cmp.Or(export.Format(format), export.KafkaConfigs))
	}
	if today.has("--checked") {
		e = e.Checked()
	}
	if day, invalid := time.Parse(time.DateOnly, today.flags.Get("--on")); invalid == nil {
		e = e.On(day)
	}
	return e, err
}

func saidBy(e answer.Exported, err error) string {
	said := fmt.Sprintf("%d %s WARNINGS %s UNDO %v", map[bool]int{true: 1}[e.Incomplete], e.Text, strings.Join(e.Warnings, " "), e.Undo)
	if err != nil {
		said = fmt.Sprint("2 ", err)
	}
	return strings.Join(strings.Fields(strings.ReplaceAll(said, "\\\n", "")), " ")
}

func (c exportCase) check(t *testing.T) {
	e, err := exportOf(t.Context(), c.line)
	c.checkOutput(t, e, err)
}

func (c exportCase) checkOutput(t *testing.T, e answer.Exported, err error) {
	said := saidBy(e, err)
	assert.Regexp(t, c.says, said)
	if c.neverSays != "" {
		assert.NotRegexp(t, c.neverSays, said)
	}
}

func checkExports(t *testing.T, cases map[string]exportCase) {
	t.Parallel()
	for name, c := range cases {
		t.Run(name, c.check)
	}
}
