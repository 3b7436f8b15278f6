package shell

import (
	"fmt"
	"math/rand/v2"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/app/internal/store"
	"github.com/partsize/partsize/app/internal/testsize"
	"github.com/partsize/partsize/app/internal/ui"
	"github.com/partsize/partsize/app/internal/ui/tiered"
	"github.com/partsize/partsize/app/internal/view"
	"github.com/partsize/partsize/calc/link"
)

const tieredConfigs = "remote.storage.enable=true local.retention.ms=1d"

// planOf opens a plan with the settings of its cluster, and a line of settings for each topic that starts with its name.
func planOf(t *testing.T, cluster string, topics ...string) *visitor {
	plan := view.Document{Question: view.Fit, Cluster: link.WordPairs(cluster)}
	for _, topic := range topics {
		name, settings, _ := strings.Cut(topic, " ")
		plan.Topics = append(plan.Topics, view.Row{Name: name, Settings: link.WordPairs(settings)})
	}
	v := visit(t, store.StartOf(link.SizingView))
	v.Page.OpenPlan(plan)
	v.render()
	return v
}

func (v *visitor) openLog(row int) *visitor {
	v.Page.Store.Handover.OpenLog(row)
	v.render()
	return v
}

func (v *visitor) allText() string { return plain(control{v.main}.text()) }

func plain(text string) string { return strings.Join(strings.Fields(text), " ") }

// fixes returns the buttons of the fixes.
func (v *visitor) fixes() []control {
	return v.find(func(c control) bool { return c.attribute("data-act") == view.ActFix })
}

func (v *visitor) metadata() *view.Metadata { return tiered.Metadata(v.Page).Data }

func TestLogKeepsTheMetadataForTheLongestRetentionOfThePlan(t *testing.T) {
	t.Parallel()
	for name, metadata := range map[string]struct{ cluster, row string }{
		"a broker config":  {cluster: view.MetadataRetention + "=7d"},
		"the topic's row":  {row: "__remote_log_metadata retention.ms=7d topic.produce=1KiB/s partitions=3"},
		"safe for its own": {cluster: view.MetadataRetention + "=60d"},
	} {
		topics := []string{"orders topic.produce=6KiB/s retention.ms=30d " + tieredConfigs, "audit topic.produce=6KiB/s retention.ms=90d " + tieredConfigs, metadata.row}
		v := planOf(t, "brokers=3 disk=1TB "+metadata.cluster, slices.DeleteFunc(topics, func(row string) bool { return row == "" })...).openLog(0)
		assert.Contains(t, v.text("sentence"), "At risk", name)
		assert.Contains(t, v.allText(), "All tiered topics share this metadata. audit keeps its segments longest: 90 days.", name)
		assert.NotContains(t, v.allText(), "more topic", name)
		require.NotEmpty(t, v.fixes(), name)
		assert.Equal(t, "Keep metadata for 92 days", plain(v.fixes()[0].text()), name)
		v.use(v.fixes()[0], "")
		assert.Contains(t, v.text("apply"), "retention.ms=7948800000", name)
	}
}

func TestMetadataFixOfALoneTopicNamesItsCondition(t *testing.T) {
	t.Parallel()
	assert.Contains(t, visit(t, store.MetadataAtRiskExample.Link()).text("fixes"), "no other tiered topic has a longer retention")
}

func TestLogOfAScannedTopicKeepsTheMetadataTopic(t *testing.T) {
	t.Parallel()
	for metadata, isAtRisk := range map[string]bool{"retention.ms=5184000000": true, "cleanup.policy=delete": true, "retention.ms=8640000000": false} {
		var topics, replicas []string
		for i, topic := range []struct{ name, configs string }{
			{"orders", "remote.storage.enable=true,local.retention.ms=86400000,retention.ms=2592000000"},
			{"audit", "remote.storage.enable=true,local.retention.ms=86400000,retention.ms=7776000000"},
			{"__remote_log_metadata", metadata},
		} {
			topics = append(topics, fmt.Sprintf("Topic: %[1]s\tTopicId: AAAAAAAAAAAAAAAAAAAAA%[3]c\tPartitionCount: 1\tReplicationFactor: 1\tConfigs: %[2]s\n"+
				"\tTopic: %[1]s\tPartition: 0\tLeader: 1\tReplicas: 1\tIsr: 1\n", topic.name, topic.configs, "Qgw"[i]))
			replicas = append(replicas, fmt.Sprintf(`{"partition":"%s-0","size":%d,"offsetLag":0,"isFuture":false}`, topic.name, 1_000_000_000>>i))
		}
		v := visit(t, store.StartOf(view.RunningView))
		v.Page.Store.Running.Open([]view.File{
			{Name: "topics.txt", Data: []byte(strings.Join(topics, ""))},
			{Name: "log-dirs.txt", Data: []byte(`{"version":1,"brokers":[{"broker":1,"logDirs":[{"logDir":"/data","error":null,"partitions":[` + strings.Join(replicas, ",") + "]}]}]}\n")},
		})
		v.render()
		assertVerdict := func(from string) {
			require.Equal(t, "orders", v.Page.Store.Partition.Topic.Name)
			assert.Equal(t, isAtRisk, v.metadata().Brief.Level == view.Error, "%s, %s: %s", from, metadata, v.metadata().Brief.Headline)
			assert.Equal(t, isAtRisk, strings.Contains(v.text("sentence"), "At risk"), "%s, %s", from, metadata)
			assert.Equal(t, isAtRisk, strings.Contains(v.allText(), "Keep metadata for 92 days"), "%s, %s", from, metadata)
		}
		plan := v.Page.Store.Use(view.ScanPlanPanel, v.Page.Store.Running.Request()).Data.Document
		v.Page.Store.Open(v.Page.Store.Running.ScannedAddress(0))
		v.render()
		assertVerdict("the scan")

		v.Page.Store.Handover.PlanRunning(plan)
		v.render()
		v.openLog(slices.IndexFunc(v.Page.Store.Plan.Document.Topics, func(row view.Row) bool { return row.Name == "orders" }))
		assertVerdict("its plan")
	}
}

func TestLogOfAPlanThatIsTooLongForALinkKeepsItsVerdict(t *testing.T) {
	t.Parallel()
	testsize.Slow(t)
	topics := []string{"orders topic.produce=6KiB/s retention.ms=7d " + tieredConfigs}
	for i := range link.MaxSize / 250 {
		topics = append(topics, fmt.Sprintf("%s-%d topic.produce=1KiB/s retention.ms=90d %s", strings.Repeat("a", 200), i, tieredConfigs))
	}
	v := planOf(t, "brokers=3 disk=10TB "+view.MetadataRetention+"=30d", topics...).openLog(0)
	assert.Contains(t, v.text("sentence"), "At risk")
	assert.NotEmpty(t, v.Page.Store.SharedLink().NoLink)
	v.Page.Store.Open(v.Page.Store.Address())
	v.render()
	assert.Equal(t, "orders", v.Page.Store.Partition.Topic.Name)
	assert.Contains(t, v.text("sentence"), "At risk")
}

func TestEmbeddedPartsObeyTheCleanupOfApsaraMQ(t *testing.T) {
	t.Parallel()
	for _, parts := range []string{"answer,chart", "answer,film", "answer,table", "answer,lanes", "summary,details"} {
		for disk, isCrowded := range map[string]bool{"900GB": true, "5TB": false} {
			v := &visitor{t: t}
			v.Shell = New(store.New(v), func(func()) {}, "#v=1&service=apsaramq&produce=3MB/s&retention.ms=72h&disk="+disk+"&view="+parts, true)
			v.render()
			assert.Equal(t, isCrowded, strings.Contains(v.allText(), "Sizes and ages per partition are not shown"), "%s with %s: %s", parts, disk, v.allText())
			assert.Equal(t, isCrowded, !strings.Contains(v.allText(), "1.04 TB"), "%s with %s: %s", parts, disk, v.allText())
		}
	}
}

// drawSharedPlan returns a plan whose topics share an instance, or the metadata of tiered storage.
func drawSharedPlan(random *rand.Rand, service string) (cluster string, topics []string) {
	pick := func(values ...string) string { return values[random.IntN(len(values))] }
	for i := range 1 + random.IntN(3) {
		var configs string
		switch service {
		case "ibm-event-streams":
			configs = fmt.Sprintf("topic.produce=50KiB/s retention.ms=1d partitions=%s retention.bytes=%s", pick("10", "200", "400"), pick("1GB", "4GB"))
		case "apsaramq":
			configs = fmt.Sprintf("topic.produce=%s retention.ms=%s partitions=%s", pick("100kB/s", "1MB/s", "3MB/s"), pick("24h", "72h"), pick("1", "12"))
		default:
			configs = fmt.Sprintf("topic.produce=20KiB/s partitions=3 retention.ms=%s %s", pick("7d", "30d", "90d"), pick(tieredConfigs, tieredConfigs, ""))
		}
		topics = append(topics, fmt.Sprintf("topic-%d %s", i, configs))
	}
	switch service {
	case "ibm-event-streams":
		return "service=" + service + " storage=" + pick("2TB", "4TB"), topics
	case "apsaramq":
		return "service=" + service + " disk=" + pick("900GB", "3TB") + " edition=" + pick("standard", "professional"), topics
	case "":
		return "brokers=3 disk=1TB " + view.MetadataRetention + "=" + pick("14d", "45d", "120d"), topics
	}
	return "service=" + service + " brokers=3 disk=1000GiB " + view.MetadataRetention + "=" + pick("14d", "45d", "120d"), topics
}

func TestLogAgreesWithItsPlan(t *testing.T) {
	t.Parallel()
	services := []string{"", "apsaramq", "ibm-event-streams", "amazon-msk", "aiven"}
	for draw := range testsize.Pick(10, 60) {
		service := services[draw%len(services)]
		cluster, topics := drawSharedPlan(rand.New(rand.NewPCG(184, uint64(draw))), service)
		t.Run(fmt.Sprint(draw), func(t *testing.T) {
			t.Parallel()
			t.Log(cluster, topics)
			v := planOf(t, cluster, topics...)
			plan := v.Page.Store.Use(view.PlanPanel, v.Page.Store.Plan.Request()).Data.Brief
			require.NotEmpty(t, plan.Headline, v.allText())
			address := v.Page.Store.Address()
			for row, topic := range topics {
				v.Page.Store.Open(address) // from another log, a metadata retention that was applied there would stay
				v.render()
				v.openLog(row)
				require.Empty(t, v.errors())
				switch {
				case strings.Contains(topic, tieredConfigs):
					assertSameMetadata(t, v, plan)
				case service == "apsaramq" || service == "ibm-event-streams":
					assertSameInstance(t, v, plan)
				}
			}
		})
	}
}

func assertSameMetadata(t *testing.T, v *visitor, plan view.Brief) {
	isAtRisk := strings.Contains(plan.Headline.String(), "At risk")
	require.Equal(t, isAtRisk, v.metadata().Brief.Level == view.Error, "%s\n%s", plan.Headline, v.metadata().Brief.Headline)
	assert.Equal(t, isAtRisk, strings.Contains(v.text("sentence"), "At risk"), v.text("sentence"))
	if !isAtRisk {
		return
	}
	fix := link.Decode(v.metadata().Brief.Fixes[0].Value)
	assert.Contains(t, plain(fmt.Sprint(plan.Causes)), "Set retention.ms="+fix[0].Value+" on", "the plan has the same fix")
	v.Page.Store.Apply(fix...)
	v.render()
	assert.Equal(t, view.OK, v.metadata().Brief.Level)
}

func assertSameInstance(t *testing.T, v *visitor, plan view.Brief) {
	log, _ := v.Page.TopicBrief(view.Result{}, link.Baseline)
	require.Equal(t, plan.Level == view.Error, log.Level == view.Error, "%s\n%s", plan.Headline, log.Headline)
	if plan.Level != view.Error {
		return
	}
	if strings.Contains(plan.Headline.String(), "deletes records early") {
		topic := regexp.MustCompile(`topic-\d|, not [^,]+`) // of two that keep records equally long, a log names its own
		assert.Equal(t, topic.ReplaceAllString(plan.Headline.String(), ""), topic.ReplaceAllString(log.Headline.String(), ""))
		assert.Empty(t, *v.Page.Store.Use(view.FixesPanel, v.Page.Store.Partition.Request()).Data, "no finding rests on Kafka's own deletion")
		assert.Empty(t, v.Page.Store.Use(view.AnswerPanel, v.Page.Store.Partition.Request(link.Baseline)).Data.Figures)
		assert.Empty(t, v.text("results"))
	}
	today := v.Page.Store.Partition.State
	for _, fix := range log.Fixes {
		v.Page.Store.Partition.Replace(store.Applied(today, link.Decode(fix.Value)))
		fixed, _ := v.Page.TopicBrief(view.Result{}, link.Baseline)
		assert.NotEqual(t, view.Error, fixed.Level, "%s: %s", fix.Label, fixed.Headline)
	}
}

func TestApsaraMQHasOneAgeAndNoRetentionCheckInterval(t *testing.T) {
	t.Parallel()
	v := visit(t, "v=1&produce=20KiB/s&retention.ms=24h&service=apsaramq")
	for _, fold := range []string{"all-findings", "detail", ui.OtherSettingsID} {
		v.Page.SetOpen(fold, true)
	}
	v.render()
	assert.Contains(t, plain(v.text("sentence")), "up to 2 days 14 hours")
	assert.Contains(t, plain(v.text("all-findings")), "up to 2 d 14 h")
	assert.Contains(t, plain(v.text("receipt")), "checks run every 1d")
	assert.NotContains(t, v.allText(), view.CheckInterval)
}

func TestPlanAppliesAFixOfTheTotalStorage(t *testing.T) {
	t.Parallel()
	for _, service := range []string{"aiven", "tencent-ckafka"} {
		v := planOf(t, "service="+service+" brokers=3 storage=600GB", "orders topic.produce=40GB/d retention.ms=7d partitions=6 replication.factor=3")
		require.NotEmpty(t, v.fixes(), service)
		require.Equal(t, "storage", v.fixes()[0].attribute("data-key"), service)
		v.use(v.fixes()[0], "")
		assert.Empty(t, v.Page.Store.Plan.Document.Cluster.Get("disk"), service)
		assert.Equal(t, view.OK, v.Page.Store.Use(view.PlanPanel, v.Page.Store.Plan.Request()).Data.Level, "%s: %s", service, v.text("sentence"))
	}
}

func TestLogOfAChangeHasThePlannedRetentionOfTheOtherTopics(t *testing.T) {
	t.Parallel()
	const orders, audit = "orders topic.produce=6KiB/s retention.ms=7d " + tieredConfigs, "audit topic.produce=6KiB/s " + tieredConfigs
	const cluster = "brokers=3 disk=1TB " + view.MetadataRetention + "=30d"
	for planned, isAtRisk := range map[string]bool{"90d": true, "14d": false} {
		v := planOf(t, cluster, orders, audit+" retention.ms="+planned)
		change := *v.Page.Store.Plan.Document
		change.Baseline = planOf(t, cluster, orders, audit+" retention.ms=7d").Page.Store.Plan.Document
		v.Page.OpenPlan(change)
		v.render()
		assert.Equal(t, isAtRisk, strings.Contains(v.openLog(0).text("sentence"), "At risk"), planned)
	}
}
