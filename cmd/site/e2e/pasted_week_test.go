package e2e

import (
	"fmt"
	"math/rand/v2"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
)

// weekAtFiveMinutes returns 2,017 rows around 45 MB/s, with a single one of 196 MB/s. format gets the seconds and the rate.
func weekAtFiveMinutes(format, separator string) string {
	random := rand.New(rand.NewPCG(1, 2))
	var rows []string
	for i := range 7*288 + 1 {
		rate := 30e6 + 30e6*random.Float64()
		if i == 1000 {
			rate = 196e6
		}
		rows = append(rows, fmt.Sprintf(format, 1798416000+i*300, rate))
	}
	return strings.Join(rows, separator)
}

func TestAWeekOnASecondTopicKeepsItsPeakAndHasALink(t *testing.T) {
	detail(t)
	const plan = "#v=1&view=cluster&c-source=scenario&brokers=3&disk=20TB&topic.name=clicks&topic.produce=1MB/s&retention.ms=1d&partitions=6" +
		"&replication.factor=3&more.topics=orders,12,3,2MB/s,,retention.ms=3d"
	for name, week := range map[string]string{
		"Grafana": `"Time","sum(rate(kafka_server_brokertopicmetrics_bytesin_total{topic=""orders""}[5m]))"` + "\n" + weekAtFiveMinutes("%d000,%f", "\n"),
		"Prometheus": `{"status":"success","data":{"resultType":"matrix","result":[{"metric":{"topic":"orders"},"values":[` +
			weekAtFiveMinutes(`[%d,"%f"]`, ",") + `]}]}}`,
	} {
		t.Run(name, func(t *testing.T) {
			p := visit(t, plan)
			p.drop("week", week)
			p.waitText("#paste-read", "196 MB/s")
			p.click("#paste-series")
			p.waitText("p.series", "196 MB/s")
			p.waitIdle()
			assert.Equal(t, "1MB/s", p.value(field("topic.produce")))
			answer := p.text("#sentence .title")

			p.click("#share")
			p.wait(`$("#share-link")?.value.includes("produce.series")`)
			_, fragment, _ := strings.Cut(p.value("#share-link"), "#")
			reader := visit(t, "#"+fragment)
			reader.waitText("p.series", "196 MB/s")
			reader.waitText("#sentence .title", answer)
		})
	}
}

func TestAReloadShowsThePlanOfItsOwnTab(t *testing.T) {
	detail(t)
	retention := cell(0, "retention.ms")
	first := visit(t, "")
	first.drop("topic.yaml", "apiVersion: kafka.strimzi.io/v1\nkind: KafkaTopic\nmetadata: {name: orders}\n"+
		"spec: {partitions: 12, replicas: 3, config: {retention.ms: 604800000}}\n")
	first.waitText("#plan-source", "topic.yaml")
	isKept := func(value string) string {
		return `Object.values(localStorage).some((plan) => plan.includes('"` + value + `"'))`
	}
	first.enter(retention, "10d")
	first.waitLink("document=")
	first.wait(isKept("10d"))

	second := first.sibling().load(first.url())
	second.waitValue(retention, "10d")
	second.enter(retention, "8d")
	second.wait(isKept("8d"))
	first.wait(`location.href != ` + quote(second.url()))

	first.reload().waitValue(retention, "10d")
	second.reload().waitValue(retention, "8d")
}
