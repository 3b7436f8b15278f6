package main

import (
	"encoding/json"
	"fmt"
	"maps"
	"math/rand/v2"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/cmd/internal/testsize"
)

// The tests in this file check that neither names nor the order of files decide an answer.

// everyQuestion has the command lines, without their files. BEFORE stands for the files before a change.
var everyQuestion = []string{
	"cluster",
	"compare --before BEFORE",
	"scan",
	"simulate --topic @topic",
	"size --for brokers",
	"check",
	"check --service strimzi",
	"compare --topic @topic --with segment.bytes=512MiB",
}

// sampleInput is files, as pairs of a name and a content, with the settings that complete them. Both may have @dir, @file,
// @host and @topic for a name, and «old|new» for a change.
type sampleInput struct {
	settings string
	files    []string
	verdict  string // of cluster
}

const (
	ofTopics  = "topic.produce=100kB/s brokers=3 disk=200GiB"
	ofBrokers = "@topic:topic.produce=100kB/s"
	ofSizes   = "topic.produce=100kB/s"

	raisedToADay  = "«43200000|86400000»"
	describedHead = "Topic: @topic\tPartitionCount: 2\tReplicationFactor: 1\tConfigs: retention.ms=" + raisedToADay + "\n"
	describedRows = "\tTopic: @topic\tPartition: 0\tLeader: 1\tReplicas: 1\tIsr: 1\n\tTopic: @topic\tPartition: 1\tLeader: 1\tReplicas: 1\tIsr: 1\n"
	sampleDf      = "Filesystem 1B-blocks Used Available Use% Mounted on\n/dev/sdb 200000000000 9000000000 191000000000 5% /@dir\n"
	sampleDu      = "4400000\t/@dir/@topic-0\n4400000\t/@dir/@topic-1\n"
	sampleCompose = "services:\n  @host:\n    image: apache/kafka:4.0.0\n    environment: {KAFKA_LOG_RETENTION_HOURS: 24}\n"
	sampleValues  = "controller:\n  replicaCount: 3\n  persistence: {size: 200Gi}\n  extraConfig: |\n    log.retention.hours=24\n"
)

func sampleTopic(name, retention string) string {
	return manifest(name, 3, 3, "retention.ms="+retention)
}

func terraformTopic(name, retention string) string {
	return fmt.Sprintf("resource \"kafka_topic\" \"t%d\" {\n  name = %q\n  partitions = 3\n  replication_factor = 3\n"+
		"  config = { \"retention.ms\" = %s }\n}\n", len(name)+len(retention), name, retention)
}

func createCommand(name, retention string) string {
	return fmt.Sprintf("kafka-topics.sh --create --topic %s --partitions 3 --replication-factor 3 --config retention.ms=%s\n", name, retention)
}

func nodePool(name string, brokers int, size string) string {
	return fmt.Sprintf("---\napiVersion: kafka.strimzi.io/v1beta2\nkind: KafkaNodePool\nmetadata: {name: %s}\n"+
		"spec: {replicas: %d, roles: [broker], storage: {type: persistent-claim, size: %s}}\n", name, brokers, size)
}

func sampleLogDirs(size int64, total int64) string {
	return fmt.Sprintf(`{"version":1,"brokers":[{"broker":1,"logDirs":[{"logDir":"/@dir","error":null,"totalBytes":%d,"usableBytes":%d,"partitions":[`+
		`{"partition":"@topic-0","size":%d,"offsetLag":0,"isFuture":false},{"partition":"@topic-1","size":%[3]d,"offsetLag":0,"isFuture":false}]}]}]}`+"\n",
		total, total-2*size, size)
}

// namedInputs returns complete and incomplete files of every reader.
func namedInputs() map[string]sampleInput {
	topic, described := sampleTopic("@topic", raisedToADay), describedHead+describedRows
	beside := func(verdict, settings string, files ...string) sampleInput {
		return sampleInput{settings, append([]string{"@dir/@file.topic.yaml", topic}, files...), verdict}
	}
	running := func(verdict string, files ...string) sampleInput {
		return sampleInput{ofSizes, append([]string{"@file.topics.txt", described}, files...), verdict}
	}
	metric := func(labels string) string { return "kafka_log_log_size{pod=\"@host-1\"," + labels + "} 4.5e9\n" }
	metrics := metric(`topic="@topic",partition="0"`) + metric(`topic="@topic",partition="1"`)
	return map[string]sampleInput{
		"Strimzi":           beside("ok", ofBrokers, "@file.yaml", nodePool("@host", 3, "200Gi"), "@file.md", "retention.ms=1"),
		"unread base":       beside("unknown", ofTopics, "@dir/kustomization.yaml", "resources: [@file.topic.yaml, ../../@file-team]\n"),
		"unread size":       beside("unknown", ofBrokers, "@file.yaml", nodePool("@host", 3, "200Gi")+nodePool("@host-b", 1, "'${@host}'")),
		"unread template":   beside("unknown", ofTopics, "@file.yaml.j2", "kind: KafkaTopic\n"),
		"misspelled kind":   beside("unknown", ofTopics, "@file.yaml", nodePool("@host", 3, "200Gi")+strings.Replace(topic, "KafkaTopic", "Kafkatopic", 1)),
		"repeated topic":    beside("ok", ofTopics, "@file.yaml", topic+topic),
		"Compose":           beside("ok", ofTopics, "@file.yaml", sampleCompose),
		"unread mount":      beside("unknown", ofTopics, "@file.yaml", sampleCompose+"    volumes: [./@dir/@file:/etc/kafka/server.properties]\n"),
		"unread variables":  beside("unknown", ofTopics, "@file.yaml", sampleCompose+"    env_file: @file.env\n"),
		"Helm":              beside("ok", ofBrokers, "@file.yaml", sampleValues),
		"unread Secret":     beside("unknown", ofTopics, "@file.yaml", sampleValues+"extraEnvVarsSecret: @host\n"),
		"properties":        beside("ok", ofTopics, "@file.properties", "log.dirs=/@dir\nlog.retention.hours=24\n@host.port=1\n"),
		"wrapped line":      beside("unknown", ofTopics, "@file.properties", "log.retention.hours=24\n@host\n"),
		"Terraform":         {ofTopics, []string{"@dir/@file.tf", terraformTopic("@topic", raisedToADay)}, "ok"},
		"unread module":     beside("unknown", ofTopics, "@file.tf", terraformTopic("@topic-b", "1000")+"module \"@host\" { source = \"x/@dir/kafka\" }\n"),
		"commands":          {ofTopics, []string{"@file.sh", createCommand("@topic", raisedToADay)}, "ok"},
		"unread configs":    {ofTopics, []string{"@file.sh", createCommand("@topic", raisedToADay) + "kafka-configs.sh --alter --topic @topic --add-config-file '@file'\n"}, "unknown"},
		"log directories":   running("ok", "@file.txt", sampleLogDirs(4.5e9, 200e9)),
		"cut listing":       {ofSizes, []string{"@file.topics.txt", described + "Topic: @topic-b\tPartitionCount: 2\n", "@file.txt", sampleLogDirs(4.5e9, 200e9)}, "unknown"},
		"du and df":         running("ok", "@file.du", "kafka@@host:~$ du -s /@dir/*\n"+sampleDu, "@file.df", sampleDf),
		"du with an error":  running("unknown", "@file.du", sampleDu+"du: cannot read directory '/@dir/@topic-2': Permission denied\n", "@file.df", sampleDf),
		"metrics":           {ofSizes + " disk=200GB", []string{"@file.topics.txt", described, "@file.prom", metrics}, "ok"},
		"metric of no size": {ofSizes + " disk=200GB", []string{"@file.topics.txt", described, "@file.prom", metrics + metric(`topic="@topic"`)}, "unknown"},
	}
}

// figuresAndStatus is everything about an answer that is not words.
type figuresAndStatus struct {
	Exit    int
	Status  string
	Figures []float64
}

var changeMark = regexp.MustCompile(`«(.*?)\|(.*?)»`)

// ask writes the files with some names, and asks a question. It passes the files one by one, unless only their directory
// shows all of them.
func (in sampleInput) ask(t *testing.T, question string, names *strings.Replacer) (o figuresAndStatus, output string) {
	side := func(version string) (arguments []string) {
		var files []string
		for _, text := range in.files {
			files = append(files, names.Replace(changeMark.ReplaceAllString(text, version)))
		}
		dir := tree(t, files...)
		for pair := range slices.Chunk(files, 2) {
			if extension := filepath.Ext(pair[0]); extension == ".md" || extension == ".j2" {
				return []string{dir}
			}
			arguments = append(arguments, filepath.Join(dir, pair[0]))
		}
		return arguments
	}
	args := strings.Fields(names.Replace(question + " --json " + in.settings))
	if question == "scan" { // it takes the brokers from the files
		args = slices.DeleteFunc(args, func(a string) bool { return strings.HasPrefix(a, "brokers=") })
	}
	if i := slices.Index(args, "BEFORE"); i >= 0 {
		args = slices.Delete(args, i-1, i+1)
		for _, name := range side("$1") {
			args = append(args, "--before", name)
		}
	}
	exit, stdout, stderr := runIn(t, append(args, side("$2")...)...)
	if o.Exit = exit; exit == exitBad {
		return o, stderr
	}
	var document map[string]any
	require.NoError(t, json.Unmarshal([]byte(stdout), &document), stderr)
	o.Status, _ = jsonAt(document, "brief.status").(string)
	o.Figures = slices.Sorted(slices.Values(figuresOf(document)))
	return o, fmt.Sprint(jsonAt(document, "brief.headline"), "\n", stderr)
}

// figuresOf returns the numbers of a JSON value, without positions in files and the list of outputs.
func figuresOf(value any) (all []float64) {
	switch value := value.(type) {
	case float64:
		return []float64{value}
	case []any:
		for _, item := range value {
			all = append(all, figuresOf(item)...)
		}
	case map[string]any:
		for key, item := range value {
			if key != "line" && key != "outputs" {
				all = append(all, figuresOf(item)...)
			}
		}
	}
	return all
}

// naming gives files, folders, hosts and topics one name. Only a file's name may have a space.
func naming(name string) *strings.Replacer {
	word := strings.ReplaceAll(name, ". ", "-")
	return strings.NewReplacer("@file", name, "@dir", word, "@host", word, "@topic", strings.ReplaceAll(name, " ", ""))
}

// some returns all of a list, or with the small counts the first element and another that depends on a number.
func some(all []string, number int) []string {
	if !testsize.Full() {
		return []string{all[0], all[1+number%(len(all)-1)]}
	}
	return all
}

func TestNamesDecideNothing(t *testing.T) {
	testsize.Slow(t)
	t.Parallel()
	inputs := namedInputs()
	for i, name := range slices.Sorted(maps.Keys(inputs)) {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			for _, question := range some(everyQuestion, i) {
				want, output := inputs[name].ask(t, question, naming("orders"))
				if question == "cluster" {
					require.Equal(t, inputs[name].verdict, want.Status, output)
				}
				for _, other := range some([]string{"storage", "skipped", "disk", "volumes", "a. b", "unresolved"}, i) {
					got, output := inputs[name].ask(t, question, naming(other))
					assert.Equal(t, want, got, "%s with the name %q: %s", question, other, output)
				}
			}
		})
	}
}

// arrangements returns the input with its files in other orders, each also with the files of one format joined.
func (in sampleInput) arrangements(random *rand.Rand) (all []sampleInput) {
	pairs := slices.Collect(slices.Chunk(in.files, 2))
	orders := testsize.Pick(2, 4)
	for i := range orders {
		if i == 1 {
			slices.Reverse(pairs)
		} else if i > 1 {
			random.Shuffle(len(pairs), func(a, b int) { pairs[a], pairs[b] = pairs[b], pairs[a] })
		}
		var joined []string
		for _, pair := range pairs {
			// The files that can be joined are named like a.part.yaml.
			_, format, isPart := strings.Cut(pair[0], ".part.")
			if k := slices.Index(joined, "all."+format); isPart && k >= 0 {
				joined[k+1] += pair[1]
			} else if isPart {
				joined = append(joined, "all."+format, pair[1])
			} else {
				joined = append(joined, pair...)
			}
		}
		for _, files := range [][]string{slices.Concat(pairs...), joined} {
			if !slices.ContainsFunc(all, func(other sampleInput) bool { return slices.Equal(other.files, files) }) {
				all = append(all, sampleInput{in.settings, files, in.verdict})
			}
		}
	}
	return all
}

func TestOrderDecidesNothing(t *testing.T) {
	testsize.Slow(t)
	t.Parallel()
	const year = "31536000000"
	topic, described := sampleTopic("@topic", raisedToADay), describedHead+describedRows
	other := strings.ReplaceAll(described, "@topic", "b")
	pair := func(name, first, second string) []string { return []string{"a." + name, first, "b." + name, second} }
	withTopic := func(files ...string) []string { return append([]string{"topic.yaml", topic}, files...) }
	inputs := map[string]sampleInput{
		"Strimzi":      {ofSizes, append(pair("part.yaml", topic, manifest("b", 4, 2, "retention.ms=3600000")), "c.part.yaml", strimziCluster("200Gi")), "ok"},
		"node pools":   {ofSizes, withTopic(pair("part.yaml", nodePool("a", 2, "200Gi"), nodePool("b", 2, "100Gi"))...), "ok"},
		"invalid size": {ofSizes, withTopic(pair("part.yaml", nodePool("a", 3, "200Gi"), nodePool("b", 2, "big"))...), "unknown"},
		"Terraform":    {ofTopics, pair("part.tf", terraformTopic("@topic", raisedToADay), terraformTopic("b", "3600000")), "ok"},
		"Terraform overrides": {ofTopics, []string{
			"main.tf", "variable \"ms\" {}\n" + terraformTopic("@topic", "var.ms"), "terraform.tfvars", "ms = " + year, "a.auto.tfvars", "ms = " + raisedToADay,
			"override.tf", "resource \"kafka_topic\" \"t12\" { partitions = 6 }\n",
		}, "ok"},
		"Compose override": {ofTopics, []string{
			"topic.yaml", manifest("@topic", 3, 3), "compose.yaml", strings.Replace(sampleCompose, "24", "9000", 1),
			"compose.override.yaml", "services:\n  @host:\n    environment: [KAFKA_LOG_RETENTION_HOURS=«12|24»]\n",
		}, "ok"},
		"Helm":          {ofBrokers, withTopic("a.yaml", sampleValues, "b.yaml", "broker: {replicaCount: 0}\ncontroller: {controllerOnly: false}\n"), "ok"},
		"commands":      {ofTopics, pair("part.sh", createCommand("@topic", raisedToADay), createCommand("b", "3600000")), "ok"},
		"properties":    {ofTopics, withTopic(pair("part.properties", "log.segment.bytes=536870912\n", "log.retention.bytes=90000000000\n")...), "ok"},
		"Kafka's tools": {ofSizes + " disk=200GB", pair("part.txt", described, other), "ok"},
		"cut listing":   {ofSizes + " disk=200GB", pair("part.txt", described, "Topic: b\tPartitionCount: 2\n"), "unknown"},
		"sizes":         {ofSizes, []string{"a.txt", described, "b.txt", sampleLogDirs(4.5e9, 200e9), "c.txt", sampleDf}, "ok"},
		"du":            {ofSizes, []string{"a.txt", described, "b.txt", sampleDu, "c.txt", sampleDf}, "ok"},

		// In these, two files set one key, and one of the values fills a disk.
		"two retentions":     {ofTopics, pair("part.yaml", topic, sampleTopic("@topic", year)), "fails"},
		"two counts":         {"topic.produce=1MB/s brokers=3 disk=70GB", pair("part.yaml", topic, manifest("@topic", 3, 1, "retention.ms="+raisedToADay)), "fails"},
		"two disks":          {ofSizes, withTopic(pair("part.yaml", nodePool("a", 3, "200Gi"), nodePool("a", 3, "5Gi"))...), "fails"},
		"two broker counts":  {ofSizes, append([]string{"topic.yaml", manifest("@topic", 12, 1, "retention.ms="+raisedToADay)}, pair("part.yaml", nodePool("a", 12, "5Gi"), nodePool("a", 1, "5Gi"))...), "fails"},
		"two resources":      {ofTopics, pair("part.tf", terraformTopic("@topic", raisedToADay), terraformTopic("@topic", year)), "fails"},
		"two creations":      {ofTopics, pair("part.sh", createCommand("@topic", raisedToADay), createCommand("@topic", year)), "fails"},
		"two broker configs": {ofTopics, append([]string{"topic.yaml", manifest("@topic", 3, 3)}, pair("properties", "log.retention.hours=24\n", "log.retention.hours=9000\n")...), "fails"},
		"two Helm strings": {"topic.produce=1MB/s", []string{
			"topic.yaml", manifest("@topic", 3, 3), "a.yaml", sampleValues, "b.yaml", "controller:\n  extraConfig: log.segment.bytes=536870912\n",
		}, "fails"},
	}
	for i, name := range slices.Sorted(maps.Keys(inputs)) {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			all := inputs[name].arrangements(rand.New(rand.NewPCG(uint64(i), 6)))
			for _, question := range some(everyQuestion, i) {
				var outcomes []figuresAndStatus
				var statuses []string
				var outputs string
				for _, in := range all {
					o, output := in.ask(t, question, naming("orders"))
					outcomes, statuses, outputs = append(outcomes, o), append(statuses, o.Status), outputs+output
				}
				if question == "cluster" {
					assert.Contains(t, statuses, inputs[name].verdict, outputs)
				}
				if inputs[name].verdict != "fails" {
					for k, o := range outcomes {
						assert.Equal(t, outcomes[0], o, "%s with %q: %s", question, all[k].files, outputs)
					}
				} else if slices.Contains(statuses, "fails") {
					assert.NotContains(t, statuses, "ok", "%s: %s", question, outputs)
					assert.NotContains(t, statuses, "tight", "%s: %s", question, outputs)
				}
			}
		})
	}
}
