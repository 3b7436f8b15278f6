package answer_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/calc/answer"
	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/internal/base/testsize"
	"github.com/partsize/partsize/calc/internal/load/scenario/servicetest"
	"github.com/partsize/partsize/calc/inventory"
	"github.com/partsize/partsize/calc/provider"
	"github.com/partsize/partsize/calc/sizing"
	"github.com/partsize/partsize/calc/units"
	"github.com/partsize/partsize/cmd/partsize/formats"
)

// distinctTopics returns a cluster description whose topics all differ in their throughput.
func distinctTopics(n int) []inventory.Source {
	var topics []string
	for i := range n {
		topics = append(topics, fmt.Sprintf(`{"name":"t%d","partitions":%d,"replication.factor":3,"produce":"%dkB/s","settings":{"retention.ms":"%dd"}}`,
			i, 3<<(i%3), 10+i*7%3001, 1+i%7))
	}
	return []inventory.Source{{Name: "cluster.json", Data: []byte(`{"format":"partsize-cluster/1","topics":[` + strings.Join(topics, ",") + `]}`)}}
}

func BenchmarkAllServices(b *testing.B) {
	const topic = "topic.produce=50MB/s replication.factor=3 brokers=6 "
	for _, c := range []struct {
		name, settings string
		files          []inventory.Source
	}{
		{"tiered", topic + "partitions=24 remote.storage.enable=true local.retention.ms=1d retention.ms=365d", nil},
		{"skew", topic + "partitions=48 skew=zipf", nil},
		{"1000 topics", "brokers=6", distinctTopics(1000)},
	} {
		for _, disk := range []string{"", " disk=8TB"} {
			b.Run(c.name+disk, func(b *testing.B) {
				for b.Loop() {
					ask(b, answer.Load(answer.Input{Files: c.files, Settings: pairs(c.settings + disk)}), answer.Service{ID: "all"})
				}
			})
		}
	}
}

func csvOf(rows ...string) []inventory.Source {
	return []inventory.Source{{Name: "topics.csv", Data: []byte(strings.Join(rows, "\n") + "\n")}}
}

// A rule that lacks input gives one verdict per topic, so their number says nothing about the other rules.
func TestTheStatusOfAServiceDoesNotDependOnTheNumberOfSmallTopics(t *testing.T) {
	rows := []string{"Topic,Partitions,retention.ms"}
	for n := range 9 {
		rows = append(rows, fmt.Sprintf("t%d,1,2d", n))
		a := ask(t, answer.Load(answer.Input{Files: csvOf(rows...), Read: formats.ReadFiles}), answer.Service{ID: "oci-streaming"})
		assert.Equal(t, answer.StatusOK, a.Brief().Status, "%d topics", n+1)
	}
}

func TestAnUnlimitedTopicGetsTheRoomThatTheOthersLeave(t *testing.T) {
	files := csvOf("Topic,Partitions,retention.bytes", "a,10,-1", "b,10,20GB")
	a := ask(t, answer.Load(answer.Input{Files: files, Read: formats.ReadFiles, Settings: pairs("storage=2TB")}), answer.Service{ID: "ibm-event-streams"})
	assert.Contains(t, serviceText(t, a), "set retention.bytes to 152GB on topic a")

	for limit, fails := range map[string]bool{"152GB": false, "154GB": true} {
		in := answer.Input{Files: files, Read: formats.ReadFiles, Settings: pairs("storage=2TB a:retention.bytes=" + limit)}
		limited := ask(t, answer.Load(in), answer.Service{ID: "ibm-event-streams"})
		assert.Equal(t, fails, limited.Brief().Status == answer.StatusFails, serviceText(t, limited))
	}
}

// Huawei uses 33 GB of each disk itself. A broker that receives 1 GB per day fills the other 67 GB in 67 days.
func TestTheTimeUntilFullLeavesOutTheSpaceOfTheService(t *testing.T) {
	for disk, want := range map[string]string{"100.5GB": "67 d", "200.5GB": "167 d"} {
		in := answer.InputOf("produce=1GB/d", "record.value=1MB", "partitions=3", "retention.ms=-1", "disk="+disk)
		assert.Contains(t, strings.Join(strings.Fields(serviceText(t, ask(t, answer.Load(in), answer.Service{ID: "huawei-dms"}))), " "), "is full after about "+want)
	}
}

func serviceText(t *testing.T, a *answer.Answer) string {
	var b strings.Builder
	require.NoError(t, a.Write(&b, answer.Text))
	return b.String()
}

// eachPlan runs a test for each plan of each service, with the setting that selects the plan.
func eachPlan(t *testing.T, test func(t *testing.T, service *provider.Service, plan string)) {
	for _, service := range provider.Services() {
		plans := []string{""}
		for i, p := range service.Plans {
			plans = append(plans[:i], "plan="+p.ID)
		}
		for _, plan := range plans {
			t.Run(service.ID+"/"+plan, func(t *testing.T) {
				t.Parallel()
				test(t, service, plan)
			})
		}
	}
}

func TestCheckAcceptsTheRecommendedSize(t *testing.T) {
	testsize.Slow(t)
	t.Parallel()
	eachPlan(t, func(t *testing.T, service *provider.Service, plan string) {
		if service.AlwaysTiered {
			return // only compacted topics can be sized
		}
		for _, topic := range []string{
			"topic.produce=5MB/s partitions=12 brokers=6", "topic.produce=2kB/s partitions=90 brokers=3",
			"topic.produce=3MB/s partitions=7 brokers=6 skew=zipf max.disk.usage=99%",
		} {
			settings := pairs(plan + " retention.ms=2d replication.factor=3 " + topic)
			sized := ask(t, answer.Load(answer.Input{Service: service.ID, Settings: settings}), answer.Size{})
			r := sized.Detail.(*sizing.Result)
			settings = slices.DeleteFunc(settings, func(p core.Pair) bool { return p.Key == "max.disk.usage" })
			if r.StorageBytes != nil {
				settings = append(settings, core.Pair{Key: r.StorageKey, Value: r.StorageBytes.Text()})
			} else if r.DiskBytes != nil {
				settings = append(settings, core.Pair{Key: "disk", Value: r.DiskBytes.Text()})
			}
			s := answer.Load(answer.Input{Service: service.ID, Settings: settings})
			for _, needed := range r.Fixes {
				if r.Fits { // the answer holds with these settings, such as more units
					s = s.With(nil, core.Pair{Key: needed.Key, Value: needed.Value})
				}
			}
			checked := ask(t, s, answer.Service{ID: service.ID})
			// A service accepts a default size limit that cannot keep the retention time, but that is not ok.
			isCutShort := checked.Status != answer.Fails && checked.Brief().Status == answer.StatusUnknown && r.StorageBytes == nil
			if r.Fits || !isCutShort {
				require.Equal(t, r.Fits, checked.Status != answer.Fails, "%s: %s\n%s", topic, r.Sentence, checked.Summary)
			}
			for _, v := range checked.Detail.([]provider.Verdict) {
				if rule, ok := service.RuleOf(v.Rule); ok && (rule.Ladder != nil || rule.Reservation != nil && rule.Reservation.Of == "disk") {
					assert.GreaterOrEqual(t, v.Effect, provider.Noted, "%s: %s", topic, v.Sentence)
				}
			}
		}
	})
}

// Every question gives a topic the defaults of the service that its files name.
func TestServiceOfFilesSuppliesDefaults(t *testing.T) {
	t.Parallel()
	eachPlan(t, func(t *testing.T, service *provider.Service, plan string) {
		read := func([]inventory.Source, inventory.Options) *inventory.Inventory {
			inv := &inventory.Inventory{Service: service.ID, Topics: []inventory.Topic{{Name: "orders", Partitions: &inventory.Count{N: 3}}}}
			for _, p := range pairs(plan) {
				inv.ServiceOptions = append(inv.ServiceOptions, inventory.Setting{Key: p.Key, Value: p.Value})
			}
			return inv
		}
		request, err := servicetest.Request(service, plan+" partitions=3 produce=100kB/s")
		require.NoError(t, err)
		defaults := request.Input(0)
		explicit := pairs("partitions=3 produce=100kB/s brokers=3")
		for _, key := range []string{"replication.factor", "retention.ms", "retention.bytes", "segment.bytes", "segment.ms",
			"log.retention.check.interval.ms", "log.initial.task.delay.ms"} {
			explicit = append(explicit, core.Pair{Key: key, Value: defaults.Get(key)})
		}
		named := answer.Load(answer.Input{Read: read, Settings: pairs("produce=100kB/s brokers=3")})
		plain := answer.Load(answer.Input{Settings: explicit})
		own := request.Limits().Overhead // a solved disk has it in its headroom
		for q, more := range map[answer.Question]units.Bytes{answer.Partition{}: own, answer.Cluster{}: own, answer.Size{For: "disk"}: 0} {
			assert.Equal(t, ask(t, plain, q).Fullest.Peak+more, ask(t, named, q).Fullest.Peak, "%T", q)
		}
	})
}

func TestSizeCanBeOrdered(t *testing.T) {
	testsize.Slow(t)
	t.Parallel()
	const topic = "racks=3 partitions=36 replication.factor=3 brokers=9 topic.produce=80MB/s retention.ms=5d"
	for settings, wants := range map[string][]string{
		topic:                     {"On Amazon MSK Provisioned, use 9 brokers in 3 zones with 13,455 GiB each."},
		topic + " survive=broker": {"No available disk is large enough", "the maximum on Amazon MSK is 16,384 GiB", "13,455 GiB per broker; existing topics"},
		"topic.produce=200MB/s retention.ms=7d brokers=3":                 {"No available disk is large enough", "With brokers=27:"},
		"topic.produce=6MB/s partitions=1800 retention.ms=1d brokers=3":   {"(broker.size=2xlarge), use 3 brokers"},
		"topic.produce=6MB/s partitions=1800 retention.ms=1d disk=16TiB":  {"use 6 brokers", "1,000 replicas per broker"},
		"topic.produce=600MB/s partitions=180 retention.ms=7d disk=16TiB": {"Nothing fits", "90 brokers exceed the quota of 60"},
	} {
		text := serviceText(t, ask(t, answer.Load(answer.Input{Service: "amazon-msk", Settings: pairs(settings)}), answer.Size{}))
		for _, want := range wants {
			assert.Contains(t, strings.Join(strings.Fields(text), " "), want, settings)
		}
	}
}

func TestServiceAnswerHasTheUnitsOfTheDisk(t *testing.T) {
	testsize.Slow(t)
	t.Parallel()
	asTyped := strings.NewReplacer("source says 1 GB", "", "80 GB limit ×", "") // a quotation, and the typed factor of a sum
	eachPlan(t, func(t *testing.T, service *provider.Service, plan string) {
		for size, other := range map[string]string{"2TB": `\d [KMGT]iB`, "2TiB": `\d [kMGT]B($|[^/])`} {
			settings := pairs(plan + " topic.produce=9MB/s partitions=60 retention.ms=7d retention.bytes=80GB disk=" + size + " storage=" + size)
			a := ask(t, answer.Load(answer.Input{Settings: settings}), answer.Service{ID: service.ID})
			if request, _ := servicetest.Request(service, plan); request.Limits().Scope != provider.NoStorage { // other limits are quoted as published
				assert.NotRegexp(t, other, asTyped.Replace(serviceText(t, a)))
			}
		}
	})
}

func TestCheckAgreesWithClusterOnManyTopics(t *testing.T) {
	t.Parallel()
	s := answer.Load(answer.Input{Files: distinctTopics(80), Settings: pairs("brokers=6 disk=8TB")})
	assert.InEpsilon(t, int64(ask(t, s, answer.Cluster{}).Fullest.Peak), int64(ask(t, s, answer.Service{ID: "apache-kafka"}).Fullest.Peak), 0.004)
}

func TestUnknownTopicConfig(t *testing.T) {
	t.Parallel()
	const create = "kafka-topics.sh --create --topic a --partitions 3 --replication-factor 3 --config retention.bytes=1073741824 --config "
	for _, c := range []struct {
		service, file string
		want          answer.Status
	}{
		{"apache-kafka", create + "retension.ms=1000", answer.Fails},
		{"strimzi", create + "log.retention.hours=1", answer.Fails},
		{"aiven", create + "confluent.tier.enable=true", answer.Fails},
		{"amazon-msk", create + "redpanda.remote.read=true", answer.Fails},
		{"confluent-cloud", create + "retension.ms=1000", answer.Fails},
		{"confluent-cloud", create + "confluent.value.schema.validation=true", answer.OK},
		{"apache-kafka", "Topic: a\tPartitionCount: 1\tReplicationFactor: 1\tConfigs: confluent.tier.enable=true\n", answer.OK}, // it exists
	} {
		s := answer.Load(answer.Input{Files: []inventory.Source{{Name: "topic.txt", Data: []byte(c.file)}}, Read: formats.ReadFiles})
		a := ask(t, s, answer.Service{ID: c.service})
		assert.Equal(t, c.want, a.Status, "%s: %s: %s", c.service, c.file, a.Summary)
	}
}

func TestMetadataCheckHasTheDefaultsOfTheService(t *testing.T) {
	t.Parallel()
	const topic = `resource "aws_msk_topic" "a" {
  name            = "a"
  partition_count = 3
}`
	s := answer.Load(answer.Input{
		Files: []inventory.Source{{Name: "main.tf", Data: []byte(topic)}}, Read: formats.ReadFiles,
		Settings: pairs("remote.storage.enable=true produce=10kB/s"),
	})
	assert.Contains(t, ask(t, s, answer.Metadata{}).Assumed, core.Assumption{Key: "segment.bytes", Value: "128MiB", Why: "This is the default of Amazon MSK."})
}

func TestServiceBlamesALostBrokerOnlyIfThatFillsTheDisk(t *testing.T) {
	t.Parallel()
	headline := func(brokers string) string {
		const topic = "topic.produce=5MB/s retention.ms=3d partitions=12 survive=broker "
		return ask(t, load(topic+brokers), answer.Service{ID: "amazon-msk"}).Brief().Headline
	}
	assert.NotContains(t, headline("brokers=3 disk=1TiB"), "lost broker")
	assert.Regexp(t, `^[^;]*broker \d is full after [^;,]*$`, headline("brokers=6 disk=500GiB"))
	assert.Regexp(t, `lost broker.*\)$`, headline("brokers=6 disk=1TiB"))
}
