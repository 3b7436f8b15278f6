package shell

import (
	"cmp"
	"maps"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/app/internal/store"
	"github.com/partsize/partsize/app/internal/testsize"
	"github.com/partsize/partsize/app/internal/ui"
	"github.com/partsize/partsize/app/internal/view"
	"github.com/partsize/partsize/calc/answer"
	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/link"
	"github.com/partsize/partsize/cmd/partsize/formats"
)

// shownToday returns the value under Today, whether it is entered, assumed or from the files.
func (v *visitor) shownToday(row int, key string) string {
	id := view.ColumnID(view.TodayField(view.FieldName(row, key)))
	for _, c := range v.find(func(c control) bool { return c.attribute("id") == id }) {
		if c.Data == "input" {
			return cmp.Or(textFieldOf(c.attribute).text, c.attribute("placeholder"))
		} else if c.Data == "span" {
			_, text, _ := strings.Cut(c.text(), "today: ")
			return text
		}
	}
	return ""
}

var comparedToday = []string{"retention.ms", "retention.bytes", "replication.factor", "segment.bytes", "segment.ms", "segment.index.bytes",
	"cleanup.policy", "file.delete.delay.ms", "log.retention.check.interval.ms"}

func TestEachValueUnderTodayIsTheSimulatedOne(t *testing.T) {
	t.Parallel()
	inputs := readersInputs(t)
	for i, name := range slices.Sorted(maps.Keys(inputs)) {
		if i%testsize.Pick(25, 1) == 0 || strings.HasPrefix(name, "pasted.") {
			t.Run(name, func(t *testing.T) { checkToday(t, inputs[name]) })
		}
	}
	t.Run("broker defaults", func(t *testing.T) { checkToday(t, filesOf("kafka.yaml", clusterOfStrimzi)) })
}

func checkToday(t *testing.T, files []view.File) {
	p := newPaster(t, newPlan)
	if p.open(files...); len(p.Page.Store.Plan.Document.Files) == 0 || !view.IsChange(p.Page.Store.Plan.Document) || len(p.Page.Store.Plan.Document.Topics) > 30 {
		return // no column Today shows these files, or it has too many topics to open each
	}
	p.render()
	for row := view.ClusterRow; row < len(p.Page.Store.Plan.Document.Topics); row++ {
		for _, key := range comparedToday {
			if row == view.ClusterRow || link.IsTopicSetting(key) {
				p.handle(ui.Event{Act: ui.ActInput, Key: view.FieldName(row, "another-setting"), Value: key})
			}
		}
	}
	p.render()
	read := answer.Load(answer.Input{Files: p.Page.Store.Plan.Document.Files, Read: formats.ReadFiles}).Inventory()
	ofAll := map[string][]string{}
	for row, topic := range p.Page.Store.Plan.Document.Topics {
		simulated, err := answer.Load(answer.Input{Inventory: read, Files: p.Page.Store.Plan.Document.Files, Topic: topic.Name}).Topic(t.Context())
		if err != nil {
			return // the page shows that error
		}
		for _, key := range comparedToday {
			want, shown := simulated.Input.Get(key), p.shownToday(row, key)
			if key == "retention.ms" && simulated.Input.Get("cleanup.policy") == "compact" {
				continue
			}
			ofAll[key] = append(ofAll[key], want)
			if link.IsTopicSetting(key) {
				assertShows(t, key, want, shown, topic.Name)
			}
		}
	}
	for key, values := range ofAll {
		shown := p.shownToday(view.ClusterRow, key)
		if slices.ContainsFunc(values, func(v string) bool { return !isSame(key, v, values[0]) }) {
			assert.Contains(t, []string{"by topic", "needed"}, shown, key)
		} else {
			assertShows(t, key, values[0], shown, "all topics")
		}
	}
}

func isSame(key, a, b string) bool {
	valueOf := func(text string) string {
		var in core.Input
		_ = in.Set(key, strings.Replace(text, "none", "-1", 1)) // an invalid text differs
		value, _ := in.KafkaValue(key)
		return cmp.Or(value, text)
	}
	return a == b || new(core.Input).Set(key, strings.Replace(b, "none", "-1", 1)) == nil && valueOf(a) == valueOf(b)
}

func assertShows(t *testing.T, key, want, shown, of string) {
	t.Helper()
	isOpen := shown == "needed" || shown == "unknown" || shown == "" && key == "cleanup.policy" // that is a menu
	assert.True(t, isOpen || isSame(key, want, shown), "%s of %s is %s, but Today shows %q", key, of, want, shown)
}

const clusterOfStrimzi = `apiVersion: kafka.strimzi.io/v1beta2
kind: Kafka
metadata: {name: prod}
spec:
  kafka:
    replicas: 3
    storage: {type: persistent-claim, size: 2Ti}
    config: {log.retention.hours: 72, log.segment.bytes: 536870912, log.retention.check.interval.ms: 60000}
---
apiVersion: kafka.strimzi.io/v1beta2
kind: KafkaTopic
metadata: {name: orders}
spec: {partitions: 12, replicas: 3, config: {retention.ms: 604800000}}
---
apiVersion: kafka.strimzi.io/v1beta2
kind: KafkaTopic
metadata: {name: logs}
spec: {partitions: 6, replicas: 3}
`

func TestATryForAllTopicsReplacesWhatTheyInherit(t *testing.T) {
	t.Parallel()
	p := newPaster(t, startPage)
	p.open(view.File{Data: []byte(clusterOfStrimzi)})
	p.complete()
	today := p.verdict()
	p.Page.Store.Plan.Enter("segment.bytes", "1GiB")
	assert.Greater(t, p.verdict().Peak, today.Peak)
	for _, p := range []*paster{p, newPaster(t, p.Page.Store.SharedLink().Fragment)} {
		assert.Equal(t, 2, strings.Count(p.exported(view.ExportCommand).Text, "--add-config segment.bytes=1073741824"))
	}
	p.Page.Store.Plan.Enter("segment.bytes", "")
	assert.Equal(t, today, p.verdict())
	assert.Empty(t, p.exported(view.ExportCommand).Text)
}

func TestNoLevelIsDrawnWithoutAnyLoad(t *testing.T) {
	t.Parallel()
	p := newPaster(t, startPage)
	p.open(view.File{Data: []byte(clusterOfStrimzi)})
	p.render()
	assert.NotRegexp(t, `< 1|KiB`, control{p.main}.text())
	assert.Contains(t, p.text("sentence"), "under Today")
	assert.Equal(t, "needed", p.shownToday(0, store.PerTopic))
	p.enter(p.today(0, store.PerTopic), "1MB/s")
	assert.Regexp(t, `\d.%`, p.text("picture"))
	assert.Contains(t, p.text("sentence"), "under Today")
	p.enter(p.today(1, store.PerTopic), "1MB/s")
	assert.Contains(t, p.text("sentence"), "under Try")
}

func TestAnAssumedValueNamesItsTopic(t *testing.T) {
	t.Parallel()
	const table = "Topic,Throughput (MB/s),Retention,Partitions,Replicas\norders,5,7d,12,3\naudit,1,7d,6,"
	for replicas, isAssumed := range map[string]bool{"": true, "3": false} {
		p := newPaster(t, startPage)
		p.Page.Paste([]view.File{{Data: []byte(table + replicas + "\n")}})
		assert.Equal(t, isAssumed, strings.Contains(p.dialog(), "Replication factor: 1 is assumed"))
		require.True(t, p.choose("paste-replace"))
		p.render()
		assert.Equal(t, isAssumed, strings.Contains(p.text("notices"), "Replication factor of audit: 1 is assumed"), p.text("notices"))
	}
}

func TestADashboardSpeaksOfItsFields(t *testing.T) {
	t.Parallel()
	p := newPaster(t, store.EmptyChangeLink())
	p.render()
	for _, e := range link.Decode("brokers=6&disk=4TB&disk.used=55%25&topic.produce=8MB/s&retention.ms=7d&replication.factor=3") {
		p.Page.Store.Plan.Enter(view.TodayField(e.Key), e.Value)
	}
	p.Page.Store.Plan.Enter(link.DiskPrice, "80 EUR/TB")
	p.render()
	p.enter(view.FactorKey, "11.2MB/s")
	assert.Equal(t, "1.4x", p.shows(view.FactorKey))
	for _, rate := range []string{"20MB/s", "8MB/s"} {
		p.enter(view.TodayField(store.PerTopic), rate)
		assert.Equal(t, "Some topics keep less", p.text("steady"), rate)
		assert.Contains(t, control{p.main}.text(), "would store", rate)
		assert.NotRegexp(t, `disk\.used|today=`, control{p.main}.text(), rate)
	}
	p.enter("disk", "6TB")
	assert.Regexp(t, `80.EUR per TiB`, control{p.main}.text())

	p.handle(ui.Event{Act: "add-topic"})
	p.render()
	assert.Equal(t, "8MB/s", p.shows(view.TodayField(store.PerTopic)), "it still counts")
}

func TestAPlanOfBrokersAloneShowsTheirDefaultsAndNoLevel(t *testing.T) {
	t.Parallel()
	brokers, _, _ := strings.Cut(clusterOfStrimzi, "---")
	p := newPaster(t, startPage)
	p.open(view.File{Data: []byte(strings.Replace(brokers, "config: {", "config: {default.replication.factor: 2, num.partitions: 9, ", 1))})
	p.render()
	assert.Empty(t, p.text("picture")+p.text("breakdown"))
	require.Contains(t, plain(p.text("sentence")), "3 days of retention, 9 partitions × 2 replicas")
	for key, want := range map[string]string{"retention.ms": "3d", "partitions": "9", "replication.factor": "2"} {
		assert.Equal(t, want, p.field(view.RowField(0, key)).attribute("placeholder"), key)
	}
	p.enter(view.RowField(0, store.PerTopic), "1MB/s")
	assert.Regexp(t, `\d.%`, p.text("picture"))
}

func TestTheClusterOfAManifestNamesItsToolAndWhatIsCalculated(t *testing.T) {
	t.Parallel()
	for first, file := range map[string]string{"Strimzi": clusterOfStrimzi, "Self-managed": strings.NewReplacer("var.name", `"a"`, "var.days", "3").Replace(topicModule)} {
		p := newPaster(t, startPage)
		p.open(view.File{Data: []byte(file)})
		p.render()
		assert.True(t, strings.HasPrefix(p.field(link.Service).text(), first), p.field(link.Service).text())
		assert.Regexp(t, "usage today: "+view.NoFigure+" calculated", p.text("cluster"))
	}
}

func TestAMeasurementReplacesWhatWasTypedUnderToday(t *testing.T) {
	t.Parallel()
	// The range of a single topic would be a series.
	const rates = `{"status":"success","data":{"resultType":"matrix","result":[{"metric":{"topic":"orders"},"values":[[0,"4e6"],[90000,"4e6"]]},` +
		`{"metric":{"topic":"logs"},"values":[[0,"3e5"],[90000,"3e5"]]}]}}`
	const sizes = `{"version":1,"brokers":[{"broker":0,"logDirs":[{"logDir":"/data","error":null,"partitions":[{"partition":"orders-0","size":5000000000,"offsetLag":0,"isFuture":false}]}]}]}`
	for name, text := range map[string]string{"rates": rates, "sizes": sizes} {
		p := newPaster(t, startPage)
		p.open(view.File{Data: []byte(clusterOfStrimzi)})
		p.complete()
		p.Page.Store.Plan.Enter(view.RowField(1, "retention.ms"), "4d")
		p.Page.Paste([]view.File{{Data: []byte(text)}})
		p.choose("paste-add")
		require.False(t, p.paste.IsOpen(), p.dialog())
		if name == "rates" {
			p.reload()
			assert.Equal(t, "4MB/s", view.ChangeOf(p.Page.Store.Plan.Document).Entry(0, store.PerTopic).Today)
		}
		change := view.ChangeOf(p.Page.Store.Plan.Document)
		assert.False(t, change.HasOwnRate(0), name)
		assert.Equal(t, "300kB/s", change.Entry(1, store.PerTopic).Today, name)
		assert.Equal(t, "4d", change.Entry(1, "retention.ms").Try, name)
	}
}

func TestTheDatesOfManifestsSayThatTheyCountFromEmptyDisks(t *testing.T) {
	t.Parallel()
	p := newPaster(t, startPage)
	p.open(view.File{Data: []byte(clusterOfStrimzi)})
	p.complete()
	for rate, hasDate := range map[string]bool{"1MB/s": false, "3MB/s": true, "9MB/s": true} {
		p.Page.Store.Plan.Enter(p.today(0, store.PerTopic), rate)
		p.render()
		assert.Equal(t, hasDate, strings.Contains(p.text("sentence"), "from empty disks"), p.text("sentence"))
	}
}

func TestAPastedManifestWithAnInvalidValueCanBeCorrected(t *testing.T) {
	t.Parallel()
	p := newPaster(t, startPage)
	p.Page.Paste([]view.File{{Data: []byte(strings.Replace(clusterOfStrimzi, "604800000", "7 dayz", 1))}})
	require.True(t, p.choose("paste-correct"), p.dialog())
	assert.Regexp(t, `(?s)paste-wrong.*7 dayz`, p.dialog())
}
