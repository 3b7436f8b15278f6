package engine_test

import (
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/app/internal/engine"
	"github.com/partsize/partsize/app/internal/store"
	"github.com/partsize/partsize/app/internal/testsize"
	"github.com/partsize/partsize/app/internal/view"
	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/inventory"
	"github.com/partsize/partsize/calc/link"
	"github.com/partsize/partsize/cmd/partsize/formats"
)

// page is a store whose requests an engine answers at once.
type page struct {
	*store.Store
	t      *testing.T
	engine engine.Engine
}

func open(t *testing.T, fragment string) *page {
	p := &page{t: t}
	p.Store = store.New(p)
	p.Open(fragment)
	return p
}

func (p *page) Send(r view.Request) {
	response := p.engine.Handle(r, func(int) bool { return true })
	require.Empty(p.t, response.Error, "%s for %s", r.Panel, p.Link())
	p.Receive(r, response)
}

func (p *page) Cancel(view.Request) {}

// get returns a panel for the whole state.
func get[T any](p *page, panel view.Panel[T], changes ...func(*view.Request)) *T {
	r := p.Partition.CursorRequest()
	r.Options = p.Partition.Options
	switch isOfPlan := strings.HasPrefix(panel.Name, view.PlanPanel.Name); {
	case isOfPlan && p.ShowsPlan():
		r = p.Plan.Request()
	case isOfPlan:
		r = view.Request{Plan: new(p.Handover.PartitionAsPlan(link.MoreList))}
	case p.ShowsPlan():
		r.Settings, r.Options = p.Scenario().Entered(), p.Scenario().Options
	}
	for _, change := range changes {
		change(&r)
	}
	return completed(p.t, p.Use(panel, r).Data, func() *view.PlanAnswer { return p.Use(view.PlanFixesPanel, r).Data })
}

// completed returns the whole answer in place of a plan's verdict, as the page does. The late parts must not change the verdict.
func completed[T any](t *testing.T, data *T, ask func() *view.PlanAnswer) *T {
	t.Helper()
	first, isPlan := any(data).(*view.PlanAnswer)
	if !isPlan || !first.LacksFixes {
		return data
	}
	whole := ask()
	verdict := func(p *view.PlanAnswer) []any { return []any{p.Status, p.Level, p.Headline, p.Solved, p.LeadsBalanced} }
	assert.Equal(t, verdict(whole), verdict(first), "the first response has the verdict of the whole answer")
	return any(whole).(*T)
}

func (p *page) press(a view.Action) {
	if a.Act == view.ActFix && p.ShowsPlan() {
		p.Plan.SetFields("", link.Decode(a.Value)...)
	} else if a.Act == view.ActApply || a.Act == view.ActFix {
		p.Apply(link.Decode(a.Value)...)
	} else {
		require.Equal(p.t, view.ActSet, a.Act)
		p.Set(a.Key, a.Value)
	}
}

func (p *page) paste(texts ...string) *view.Paste {
	result := get(p, view.PastePanel, func(r *view.Request) {
		r.FilesID = p.NewFilesID()
		for _, text := range texts {
			r.Files = append(r.Files, view.File{Data: []byte(text)})
		}
	})
	p.Apply(result.Settings...)
	return result
}

// plain returns words with ordinary spaces.
func plain(words ...view.Words) string {
	return strings.NewReplacer("\u00a0", " ", "\u202f", " ").Replace(view.Words(slices.Concat(words...)).String())
}

// text returns the headline and the causes of a brief.
func text(b view.Brief) string { return plain(append([]view.Words{b.Headline}, b.Causes...)...) }

// top returns the text of the main topic's brief.
func (p *page) top() string { return text(*get(p, view.BriefPanel)) }

// visitAll requests the panels that every view starts with. [page.Send] fails the test if one fails.
func (p *page) visitAll() {
	get(p, view.AnswerPanel)
	get(p, view.BriefPanel)
	get(p, view.LogPanel)
	get(p, view.FramePanel)
	get(p, view.ChartPanel)
	get(p, view.SegmentsPanel)
	get(p, view.CursorPanel)
	get(p, view.FilesPanel)
	get(p, view.RecordPanel, func(r *view.Request) { r.Index = -1 })
	get(p, view.TieredPanel)
	get(p, view.MetadataPanel)
	for _, name := range []string{link.SizingView, link.ClusterView, link.ServiceView} {
		p.Partition.Replace(view.LinkOfDocument(view.DocumentOfLink(p.Partition.With(link.View, name))))
		get(p, view.PlanPanel)
	}
	get(p, view.PlanDetailPanel)
}

const small = "v=1&produce=10kB/s&retention.ms=1h&horizon=3h&c-source=scenario"

var garbage = []string{"abc", "-7", "0", "1e999", "99999999999999999999", " ", "<b>&=#%", "\u202eא", "1,2;3!"}

func TestGarbageInSettingsKeepsTheLastResult(t *testing.T) {
	testsize.Slow(t)
	t.Parallel()
	p := open(t, small)
	valid := p.Partition.Valid
	for _, row := range core.Settings() {
		for _, value := range garbage {
			p.Set(row.Key, value)
			again, problems := link.Parse(p.Link())
			assert.Empty(t, problems, p.Link())
			assert.Equal(t, p.Partition.Pairs(), again.Entered())
			if p.Partition.Field(row.Key).Problem != "" {
				assert.Equal(t, valid, p.Partition.Valid, p.Link())
				assert.NotEmpty(t, p.Notices(), p.Link())
			}
			p.Open(small)
		}
	}
}

func TestGarbageInOptions(t *testing.T) {
	testsize.Slow(t)
	t.Parallel()
	keys := slices.Concat([]string{link.View, link.Unknown, link.At, link.Record, link.Change, link.Baseline, link.Try, link.Example, link.MoreTopics, link.TieredTopics},
		link.SizingKeys, link.InstanceKeys, link.QuestionKeys, link.ClusterKeys)
	values := 2
	for _, base := range []string{"&service=ibm-event-streams", "&service=apsaramq", "&remote.storage.enable=true"} {
		t.Run(base, func(t *testing.T) {
			t.Parallel()
			p := open(t, "")
			for i, key := range keys {
				for k := range values {
					p.Open(small + base + "&" + link.Encode(view.Pairs{{Key: key, Value: garbage[(i+k*4+len(base))%len(garbage)]}}))
					p.visitAll()
				}
			}
		})
	}
}

func TestBadLinks(t *testing.T) {
	t.Parallel()
	for fragment, want := range map[string]string{
		"v=1&retention.ms=soon":                          "retention.ms",
		"v=1&retention.mss=1d":                           "retention.ms",
		"v=1&retention.ms=1d&segm":                       "truncated",
		"v=1&segment.bytes=51%2":                         "damaged",
		"v=9&retention.ms=1d":                            "version 9",
		"v=1&produce=1MB/s&topic.produce=2MB/s":          "produce",
		"v=1&steps=" + strings.Repeat("x", link.MaxSize): "not opened",
	} {
		p := open(t, fragment)
		var notices []string
		for _, n := range p.Notices() {
			notices = append(notices, plain(n.Text))
		}
		assert.Contains(t, strings.Join(notices, "\n"), want)
		assert.NotEmpty(t, p.top(), want)
	}
}

func TestViewsWithAnExampleListItsThroughput(t *testing.T) {
	t.Parallel()
	p := open(t, "v=1&remote.storage.enable=true&retention.ms=1h&c-source=scenario&service=ibm-event-streams")
	results := []view.Result{get(p, view.AnswerPanel).Result, get(p, view.TieredPanel).Result}
	for _, r := range results {
		assert.True(t, slices.ContainsFunc(r.Assumptions, func(a view.Assumption) bool { return a.Key == "produce" }))
	}
}

func TestPlannedClusterPredictsNothingWithoutAThroughput(t *testing.T) {
	t.Parallel()
	for settings, want := range map[string]string{
		"partitions=12&disk=4TB":                       "Writes above 6.56 MB/s for the topic",
		"partitions=12&disk=4TB&retention.bytes=10GiB": "the size limits keep the disk at 4 %",
		"partitions=12":                                "Each 1 MB/s written needs",
	} {
		v := get(open(t, "v=1&view=cluster&c-source=scenario&"+settings), view.PlanPanel)
		assert.Contains(t, text(v.Brief), want)
		assert.Empty(t, v.Fixes, settings)
	}
}

func TestCanceledRequestLeavesNoPartialResult(t *testing.T) {
	t.Parallel()
	settings := link.Decode("produce=20MiB/s&segment.bytes=16MiB&retention.ms=1h&produce.daily=20,100&horizon=1d&partitions=2")
	for _, panel := range []string{view.AnswerPanel.Name, view.PlanPanel.Name} {
		var fresh, interrupted engine.Engine
		r := view.Request{Panel: panel, Settings: settings, Options: link.Decode("c-source=scenario")}
		r.Plan = new(view.DocumentOfLink(link.State{Settings: link.Input(settings)}))
		assert.True(t, interrupted.Handle(r, func(int) bool { return false }).Canceled, panel)
		want := fresh.Handle(r, func(int) bool { return true })
		require.NoError(t, view.DecodeData(want.Data, new(any)), panel)
		assert.Equal(t, want, interrupted.Handle(r, func(int) bool { return true }), panel)
	}
}

func TestCompactedChart(t *testing.T) {
	t.Parallel()
	chart := get(open(t, "cleanup.policy=compact&produce=200KiB/s&record.keys=100000&horizon=1d"), view.ChartPanel).Detail
	assert.Contains(t, chart.Plot, "a-dirty")
	assert.Contains(t, chart.Plot, "cleaning")
}

func TestBaselineOfAnEmbed(t *testing.T) {
	t.Parallel()
	p := open(t, "")
	p.Embedded = true
	p.Open("v=1&baseline=v%3D1%26retention.ms%3D2d&retention.ms=1d")
	a := get(p, view.AnswerPanel)
	assert.Equal(t, "2d", a.Before.Get("retention.ms"))
	assert.Equal(t, "1d", a.After.Get("retention.ms"))
	assert.Contains(t, a.Figures[0].Delta, "−")
}

const cluster = "v=1&topic.produce=50MB/s&partitions=24&replication.factor=3&brokers=6&racks=3&retention.ms=3d"

func TestSizing(t *testing.T) {
	t.Parallel()
	for change, want := range map[string]string{
		"survive=broker":       "Each broker needs 16.3 TB",
		"for=brokers&disk=9TB": "6 brokers",
		"more.topics=b,24,3,50MB/s,even,retention.ms%3D3d": "Each broker needs 16.3 TB",
		"for=retention&disk=8.2TB&racks=":                  "3 d",
	} {
		t.Run(change, func(t *testing.T) {
			t.Parallel()
			p := open(t, cluster)
			p.Apply(link.Decode(change)...)
			assert.Contains(t, plain(get(p, view.PlanPanel).Headline), want)
		})
	}
}

func TestInheritedSettingIsNoOverride(t *testing.T) {
	t.Parallel()
	p := open(t, "")
	p.paste("All configs for topic orders are:\n  min.insync.replicas=2 sensitive=false synonyms={STATIC_BROKER_CONFIG:min.insync.replicas=2}\n")
	p.Apply(view.Pair{Key: link.Service, Value: "ibm-event-streams"}, view.Pair{Key: link.View, Value: link.ServiceView})
	rejected := func() bool {
		s := get(p, view.PlanPanel)
		return s.Level == view.Error && strings.Contains(text(s.Brief), "min.insync.replicas")
	}
	assert.False(t, rejected())
	p.Set("min.insync.replicas", "3")
	assert.True(t, rejected())
}

func TestPasteSelectsTheDeclaredService(t *testing.T) {
	t.Parallel()
	p := open(t, "")
	p.engine.ReadAll = readAll
	assert.Empty(t, p.paste(`resource "aws_msk_cluster" "main" {
  number_of_broker_nodes = 6
  broker_node_group_info {
    instance_type  = "kafka.t3.small"
    client_subnets = ["a", "b", "c"]
  }
}`).Warnings)
	for key, want := range map[string]string{link.Service: "amazon-msk", "broker.size": "small", link.Racks: "3", "brokers": "6"} {
		assert.Equal(t, want, p.Text(key), key)
	}
}

func TestPastedManifests(t *testing.T) {
	t.Parallel()
	const manifests = `apiVersion: kafka.strimzi.io/v1beta2
kind: KafkaNodePool
metadata: {name: brokers}
spec:
  replicas: 5
  roles: [broker]
  storage: {type: jbod, volumes: [{id: 0, type: persistent-claim, size: 500Gi}, {id: 1, type: persistent-claim, size: 500Gi}]}
---
apiVersion: kafka.strimzi.io/v1beta2
kind: KafkaTopic
metadata: {name: orders}
spec: {partitions: 12, replicas: 3, config: {retention.ms: 3600000}}
`
	p := open(t, "cleanup.policy=compact&topic.produce=10MB/s")
	p.engine.ReadAll = readAll
	p.paste(manifests)
	for key, want := range map[string]string{"cleanup.policy": "", "topic.produce": "10MB/s", "brokers": "5", "disk": "1000GiB", link.ClusterDirs: "2"} {
		assert.Equal(t, want, p.Text(key), key)
	}
	assert.Regexp(t, `^[\d.]+[GM]iB$`, get(p, view.PlanPanel).Solved.Get("disk"))

	read := p.readForPlan(manifests)
	assert.Subset(t, read.Cluster, link.Decode("brokers=5&log.dirs=2&disk=500GiB"))
	assert.Equal(t, "1h", read.Topics[0].Settings.Get("retention.ms"))
}

func readAll(sources []inventory.Source, options inventory.Options) (*inventory.Inventory, error) {
	return formats.ReadFiles(sources, options), nil
}

func TestPaste(t *testing.T) {
	t.Parallel()
	p := open(t, "")
	result := p.paste("log.retention.hours=24\n", "Topic: orders\tPartitionCount: 12\tReplicationFactor: 3\tConfigs: segment.bytes=104857600\n")
	assert.Empty(t, result.Errors)
	assert.Equal(t, "12", p.Partition.Field("partitions").Text)
	assert.Equal(t, "1d", p.Partition.Field("retention.ms").Text)

	before := p.Link()
	assert.NotEmpty(t, p.paste("\x00\x01").Errors)
	assert.NotEmpty(t, p.paste("apiVersion: kafka.strimzi.io/v1beta2\nkind: KafkaTopic\n").Errors, "this engine has no YAML reader")
	assert.Equal(t, before, p.Link())
}
