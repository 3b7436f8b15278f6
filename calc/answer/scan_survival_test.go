package answer_test

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/partsize/partsize/calc/answer"
)

func TestAScanSurvivesALostBrokerAtTheUpperEndOfTheTraffic(t *testing.T) {
	t.Parallel()
	for disk, want := range map[string]answer.Status{"4.56TiB": answer.Fails, "7TiB": answer.OK} {
		s := exampleCluster(t, "", "survive=broker audit:retention.bytes=200GiB disk="+disk)
		assert.Equal(t, want, ask(t, s, answer.Scan{}).Status, disk)
	}
}
