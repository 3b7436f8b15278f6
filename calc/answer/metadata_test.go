package answer_test

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/partsize/partsize/calc/answer"
	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/units"
)

// A broker config that is pasted into the page says nothing about the tiered topics.
func TestMetadataOfALinkWithoutTopics(t *testing.T) {
	const brokers = "remote.log.storage.system.enable=true rlmm.config.remote.log.metadata.topic.retention.ms=14d "
	for _, c := range []struct {
		settings, status string
		advised          units.Millis
	}{
		{"", "unknown", units.Unlimited},
		{"log.retention.hours=72", "unknown", units.Unlimited},
		{"log.retention.hours=720", "fails", units.Unlimited},
		{"retention.ms=10d", "ok", 12 * units.Day},
		{"remote.storage.enable=true", "ok", 9 * units.Day},
	} {
		a := ask(t, answer.LoadLink(pairs(brokers+c.settings), nil, nil), answer.Metadata{})
		assert.Equal(t, c.status, a.Brief().Status, c.settings)
		assert.Equal(t, c.advised, a.Detail.(*core.MetadataFinding).Least.Advised, c.settings)
	}
}

func TestTheNameOfATopicDoesNotMakeItTiered(t *testing.T) {
	t.Parallel()
	finding := func(setting string) *core.MetadataFinding {
		return ask(t, load("brokers=3 disk=2TB "+setting), answer.Metadata{}).Detail.(*core.MetadataFinding)
	}
	for _, name := range []string{"sensors", "remote-sensors", "local.sensors"} {
		assert.Nil(t, finding(name+":topic.produce=5MB/s"), name)
	}
	assert.NotNil(t, finding("sensors:topic.produce=5MB/s sensors:remote.storage.enable=true"))
	assert.NotNil(t, finding("__remote_log_metadata:retention.ms=7d"))
}
