package engine_test

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/partsize/partsize/app/internal/view"
)

func TestAPastedPropertyDoesNotMakeRemoteDataSafe(t *testing.T) {
	t.Parallel()
	const (
		tiered = "v=1&remote.storage.enable=true&retention.ms=30d&topic.produce=10kB/s"
		topic  = "Topic: orders\tPartitionCount: 1\tReplicationFactor: 1\tConfigs: remote.storage.enable=true,retention.ms=2592000000\n"
		unsure = "safe only if __remote_log_metadata"
	)
	verdict := func(p *page) string { return text(get(p, view.MetadataPanel).Brief) }
	p := open(t, tiered)
	p.paste("remote.log.storage.system.enable=true\n" + view.MetadataRetention + "=3456000000\n")
	assert.Contains(t, verdict(p), unsure)
	assert.Contains(t, verdict(open(t, p.Link())), unsure, "its link")
	p.paste(topic)
	assert.Contains(t, verdict(p), unsure, "another topic says nothing about it")
	p.Set(view.MetadataRetention, "41d")
	assert.Equal(t, view.OK, get(p, view.MetadataPanel).Brief.Level, "the field is the topic's own value")
	assert.Equal(t, view.OK, get(open(t, tiered+"&"+view.MetadataRetention+"=40d"), view.MetadataPanel).Brief.Level, "so is that of a link")
}

func TestAFieldWithTwoMeaningsGivesNoAllClear(t *testing.T) {
	t.Parallel()
	const cluster = "v=1&brokers=3&disk=1TB&replication.factor=3&partitions=12&retention.ms=3d"
	for throughput, status := range map[string]string{"1.500 MB/s": "unknown", "1.5 MB/s": "ok"} {
		p := open(t, cluster)
		p.Set("topic.produce", throughput)
		assert.Equal(t, status == "ok", get(p, view.BriefPanel).Level == view.OK, p.top())
		assert.Equal(t, status == "ok", get(open(t, p.Link()), view.BriefPanel).Level == view.OK, p.Link())
		assert.Equal(t, status, open(t, p.Link()+"&view=sizing&for=fit").plan().Status, throughput)
	}
}
