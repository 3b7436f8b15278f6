package e2e

import (
	"os"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
)

func TestPartitionHasTheVerdictOfItsService(t *testing.T) {
	detail(t)
	const settings = "partitions=12 brokers=3 replication.factor=3 disk=3.2TB produce=1MB/s retention.ms=72h"
	checked := strings.Join(strings.Fields(askCLI(t, t.TempDir(), "check --service yandex "+settings).Headline), " ")
	p := visit(t, "#v=1&service=yandex&"+strings.ReplaceAll(settings, " ", "&"))
	assert.Contains(t, checked, "blocks writes after")
	p.waitText("#sentence", checked)
	p.waitText("main", "peaks at 98 %")
	assert.NotContains(t, p.text("#sentence"), "fits")
	if os.Getenv("PARTSIZE_SHOTS") != "" {
		p.saveScreenshots("threshold of Yandex")
	}
	p.fill("disk", "4.2TB")
	p.waitText("#sentence", "fits")
}

func TestPartitionOffersNoMorePartitionsThanThePlanAllows(t *testing.T) {
	detail(t)
	p := visit(t, "#v=1&service=ibm-event-streams&plan=gen2&storage=2TB&partitions=10&topic.produce=1MB/s&retention.bytes=100MiB&segment.bytes=100MiB")
	p.waitText("#admitted", "3000")
}
