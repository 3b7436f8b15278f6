package engine_test

import (
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/app/internal/view"
	"github.com/partsize/partsize/calc/link"
)

func (p *page) export(format string) (text, warnings string) {
	o := get(p, view.ConfigPanel, func(r *view.Request) { r.Item = format })
	for _, u := range o.Undo {
		o.Warnings = slices.Concat(o.Warnings, u.Commands)
	}
	return o.Text, strings.Join(o.Warnings, " ")
}

func TestExportedResourceKeepsTheBaselinesOverrides(t *testing.T) {
	p := open(t, "v=1&cleanup.policy=compact&min.insync.replicas=2")
	p.Set(link.Baseline, p.Partition.State.String())
	p.Set("segment.bytes", "256MiB")
	for _, format := range []string{view.ExportStrimzi, view.ExportTerraform} {
		text, _ := p.export(format)
		assert.Regexp(t, `(?s)cleanup.policy.*"compact"`, text)
		assert.Regexp(t, `min.insync.replicas.*"2"`, text)
		assert.Contains(t, text, "the existing one: segment.bytes\n")
	}
}

func TestExportWritesEnteredDefaults(t *testing.T) {
	p := open(t, "v=1&segment.bytes=256MiB")
	p.Set("retention.ms", "7d")
	for _, page := range []*page{p, open(t, p.Link())} {
		text, warnings := page.export(view.ExportCommand)
		assert.Contains(t, text, "retention.ms=604800000")
		assert.NotContains(t, warnings, "retention.ms=")
	}
	p.Reset("retention.ms")
	text, _ := p.export(view.ExportCommand)
	assert.NotContains(t, text, "retention.ms")
}

func TestExportOmitsInheritedValues(t *testing.T) {
	p := open(t, "")
	p.paste("All configs for topic orders are:\n" +
		"  retention.ms=86400000 sensitive=false synonyms={STATIC_BROKER_CONFIG:log.retention.ms=86400000}\n" +
		"  segment.bytes=1073741824 sensitive=false synonyms={DEFAULT_CONFIG:log.segment.bytes=1073741824}\n" +
		"  cleanup.policy=compact sensitive=false synonyms={DYNAMIC_TOPIC_CONFIG:cleanup.policy=compact, DEFAULT_CONFIG:log.cleanup.policy=delete}\n")
	text, _ := p.export(view.ExportCommand)
	assert.Empty(t, text, "the topic has these values")

	p.Set("segment.ms", "1d")
	text, _ = p.export(view.ExportCommand)
	assert.Contains(t, text, "--add-config segment.ms=86400000\n")

	p.Reset("segment.ms")
	p.Set("topic.name", "orders")
	text, _ = p.export(view.ExportCommand)
	assert.Empty(t, text, "it is still that topic")

	p.Set("topic.name", "copy")
	text, _ = p.export(view.ExportCommand)
	assert.Contains(t, text, "--add-config cleanup.policy=compact\n")
}

// Each origin of a retention time passes through Plan, a shared link, the topic's log and both exports.
func TestOnlyAFileSaysWhatATopicHasToday(t *testing.T) {
	t.Parallel()
	const (
		oneDay    = "retention.ms=86400000"
		describe  = "--describe --entity-type topics"
		read      = "Dynamic configs for topic a are:\n  " + oneDay + " sensitive=false synonyms={DYNAMIC_TOPIC_CONFIG:" + oneDay + "}\n"
		inherited = "All configs for topic a are:\n  " + oneDay + " sensitive=false synonyms={STATIC_BROKER_CONFIG:log." + oneDay + "}\n" +
			"  cleanup.policy=delete sensitive=false synonyms={DEFAULT_CONFIG:log.cleanup.policy=delete}\n"
	)
	for origin, c := range map[string]struct {
		link, pasted, key, typed string

		created, altered, inLog bool   // whether the plan's commands and the log's export have a retention time
		undo                    string // of raising it to 25 days
	}{
		"assumed":           {undo: describe},
		"typed":             {key: "retention.ms", typed: "1d", created: true, inLog: true, undo: describe},
		"a stored example":  {link: "&retention.ms=1d&example=retention.ms", created: true, inLog: true, undo: describe},
		"a spreadsheet":     {pasted: "name,partitions,retention.ms\na,5,1d\n", created: true, inLog: true, undo: describe},
		"solved":            {link: "&for=retention&disk=2TB", created: true, undo: describe},
		"inherited":         {pasted: inherited, undo: "--delete-config retention.ms"},
		"read":              {pasted: read, created: true, inLog: true, undo: "--add-config " + oneDay},
		"read, and edited":  {pasted: read, key: "retention.ms", typed: "2h", created: true, altered: true, inLog: true, undo: "--add-config " + oneDay},
		"read, and renamed": {pasted: read, key: view.NameKey, typed: "b", created: true, inLog: true, undo: describe},
	} {
		p := open(t, "view=sizing&topic.name=a&topic.produce=70kB/s&replication.factor=3&brokers=5"+c.link)
		if c.pasted != "" {
			files := p.readForPlan(c.pasted)
			p.Plan.ReplaceTopics(p.Plan.PastedTopics(files, nil), p.Plan.PastedFields(files))
			p.typeInto("topic.produce", "70kB/s")
		}
		if c.key != "" {
			p.Plan.Enter(view.RowField(0, c.key), c.typed)
		}
		p = open(t, p.Link())
		script := get(p, view.PlanExportPanel, func(r *view.Request) { r.Item = view.ExportCommand }).Text
		assert.Contains(t, script, "--create --if-not-exists", origin)
		assert.Equal(t, c.created, strings.Contains(script, "--config retention.ms="), "%s: %s", origin, script)
		assert.Equal(t, c.altered, strings.Contains(script, "--alter"), "%s: %s", origin, script)

		log := p.logOf(0)
		resource, _ := log.export(view.ExportStrimzi)
		assert.Equal(t, c.inLog, strings.Contains(resource, "retention.ms:"), "%s: %s", origin, resource)
		assert.Equal(t, origin == "a spreadsheet", strings.Contains(resource, "partitions:"), "%s: %s", origin, resource)
		log.Partition.SetTry("retention.ms", "25d")
		_, warnings := log.export(view.ExportCommand)
		assert.Contains(t, warnings, c.undo, origin)
		isUnstated := origin == "solved" || origin == "assumed"
		assert.Equal(t, isUnstated, strings.Contains(warnings, "permanently deletes"), "%s: %s", origin, warnings)
		assert.Equal(t, c.undo == describe && !isUnstated, strings.Contains(warnings, "According to your input, this raises"), "%s: %s", origin, warnings)
	}
}

func TestSimilarTopicsGetDifferentTerraformLabels(t *testing.T) {
	p := open(t, "view=sizing&topic.name=order.events&topic.produce=1kB/s&more.topics=order-events,1,1,1kB/s,,")
	text := get(p, view.PlanExportPanel, func(r *view.Request) { r.Item = view.ExportTerraform }).Text
	assert.Regexp(t, `(?s)"kafka_topic" "order_events" .*"kafka_topic" "order_events_\w+"`, text)
}

func TestLogOfAScannedTopicNamesWhoIsBehind(t *testing.T) {
	t.Parallel()
	p := openRunning(t)
	p.Open(p.Running.ScannedAddress(0))
	require.True(t, p.Handover.LoadScannedTopic())
	p.Partition.SetTry("retention.ms", "3d")
	command := get(p, view.LogPanel, func(r *view.Request) { *r = p.Handover.WithScannedLog(*r) }).Try.Command
	assert.Contains(t, command.Warnings[0], "Not yet read by group warehouse")
	assert.Contains(t, command.Undo[0].Commands[0], "--alter")
}

func TestAnEvenTopicIsExportedAsItWasSized(t *testing.T) {
	t.Parallel()
	for cluster, count := range map[string]string{
		"brokers=3": "3", "brokers=6": "6", "brokers=3&log.dirs=2": "6", "brokers=3&service=amazon-msk": "3", "brokers=6&service=amazon-msk": "6",
		"brokers=6&service=strimzi": "6",
	} {
		for _, question := range []string{"disk", view.Fit} {
			p := open(t, "view=sizing")
			p.Plan.Open(documentOf(question, cluster+"&disk=1TB", "a topic.produce=1MB/s&retention.ms=1d&replication.factor=3"))
			commands := func(r *view.Request) { r.Item = view.ExportCommand }
			first := get(p, view.PlanExportPanel, commands)
			assert.Equal(t, count == "3", first.Text == "" && first.Incomplete, "%s %s", question, cluster)
			p.Apply(first.Needs...)
			assert.Contains(t, get(p, view.PlanExportPanel, commands).Text, "--partitions "+count+" ", "%s %s", question, cluster)
		}
	}
	p := open(t, "view=sizing")
	p.Plan.Open(documentOf(view.Fit, "brokers=6&service="+view.AllServices, "a topic.produce=1kB/s&retention.ms=1d&partitions=even"))
	assert.Contains(t, get(p, view.PlanExportPanel, func(r *view.Request) { r.Item = view.ExportCommand }).Text, "--partitions 6 \\\n")
}
