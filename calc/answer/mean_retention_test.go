package answer_test

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/partsize/partsize/calc/answer"
)

const mixedDashboard = "brokers=6 disk=2TB disk.used=55% throughput=8MB/s disk.growth=1GB/day"

func TestADashboardWithoutItsReplicasGetsNoAlarm(t *testing.T) {
	t.Parallel()
	assert.NotContains(t, oneLine(ask(t, load(mixedDashboard), answer.Cluster{}).Brief().Headline), "fill up")
	assert.NotEqual(t, "ok", changed(t, mixedDashboard, "throughput=3x for=2d in=0").Status, "a load rises with the replicas")
}

func TestANewRetentionSaysThatItReplacesTheMean(t *testing.T) {
	t.Parallel()
	findings := func(today string) string {
		return oneLine(strings.Join(changed(t, mixedDashboard+" replicas=3"+today, "retention=84h").Findings, " "))
	}
	assert.Contains(t, findings(""), "also get the new retention")
	assert.NotContains(t, findings(" retention=7d"), "also get the new retention")
}
