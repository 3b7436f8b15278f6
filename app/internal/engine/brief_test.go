package engine_test

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/app/internal/store"
	"github.com/partsize/partsize/app/internal/testsize"
	"github.com/partsize/partsize/app/internal/view"
	"github.com/partsize/partsize/calc/link"
)

// briefOf returns the brief of the view that the link names.
func briefOf(p *page) view.Brief {
	switch p.ViewName() {
	case link.SizingView, link.ClusterView, link.ServiceView:
		return p.plan().Brief
	case link.TieredView:
		return get(p, view.MetadataPanel).Brief
	}
	return *get(p, view.BriefPanel)
}

func TestEveryViewOpensWithAnAnswer(t *testing.T) {
	t.Parallel()
	for name, want := range map[string]string{
		link.SizingView: "Each broker needs 7.61 TB", link.ClusterView: "The data fits", link.ServiceView: "Enterprise accepts",
		link.PartitionView: "whole segments", link.TieredView: "Remote data is safe",
	} {
		p := open(t, store.StartOf(name))
		assert.Contains(t, text(briefOf(p)), want)
		assert.NotContains(t, []string{"unknown", "fails"}, briefOf(p).Status, name)
	}
}

func TestServicesThatAcceptHaveNoErrorSignAboveThem(t *testing.T) {
	t.Parallel()
	b := briefOf(open(t, "view=service&service=all&topic.produce=10MB/s&retention.ms=7d&replication.factor=3&brokers=3"))
	assert.Contains(t, text(b), "service plans accept")
	assert.Empty(t, b.Level)
}

func TestEveryFixRemovesTheFailure(t *testing.T) {
	testsize.Slow(t)
	t.Parallel()
	for _, fragment := range []string{
		cluster + "&disk=4TB", cluster + "&disk=2TB&volumes=2", "topic.size=3TB&oldest.record=2d&partitions=6&replication.factor=3&disk=2TB",
		cluster + "&view=cluster&c-source=scenario&disk=4TB&more.topics=b,12,3,90MB/s,,",
		cluster + "&view=sizing&for=retention&disk=1GB", cluster + "&view=sizing&for=brokers&disk=100GB&more.topics=b,12,3,10MB/s,,",
		cluster + "&view=cluster&c-source=scenario&volumes=2&disk=2TB", smallDisks,
		"view=service&service=ibm-event-streams&storage=4TB&more.topics=audit,1,3,,,retention.bytes%3D3TB",
		overbooked, cluster + "&view=service&service=amazon-msk&disk=2TiB", openExample(t, "KAFKA-15682").Link(),
		"view=service&service=confluent-cloud&produce=1MB/s&partitions=3&segment.jitter.ms=5min",
	} {
		b := briefOf(open(t, fragment))
		require.Equal(t, "fails", b.Status, fragment)
		assert.NotEmpty(t, b.Fixes, fragment)
		for _, fix := range b.Fixes {
			p := open(t, fragment)
			p.press(fix)
			assert.True(t, p.Partition.IsValid(), p.Link())
			assert.NotEqual(t, "fails", briefOf(p).Status, "%s with %s", fragment, fix.Label)
		}
	}
}

func TestViewsAssumeTheSameBrokers(t *testing.T) {
	t.Parallel()
	const fragment = "partitions=12&disk=4TB&produce=1MiB/s&c-source=scenario"
	assert.Contains(t, open(t, fragment).top(), "full after 3 days 16 hours")
	assert.Contains(t, text(briefOf(open(t, fragment+"&view=cluster"))), "full after 3 days 1")
}

func TestPastedSizesReachThePlan(t *testing.T) {
	t.Parallel()
	p := open(t, "")
	files := openRunning(t, checkFiles+"running-cluster-a.topics.txt", checkFiles+"running-cluster-a.log-dirs.txt").Running.Files
	pasted := p.paste(string(files[0].Data), string(files[1].Data))
	p.Partition.Replace(p.Partition.WithFurtherTopics(pasted.Others))
	assert.True(t, p.Partition.InfersThroughput(), p.Link())
	assert.Len(t, p.plan().Topics, 3)
}

func TestAFixShowsItsSettingApartFromItsEffect(t *testing.T) {
	t.Parallel()
	fixes := briefOf(open(t, cluster+"&disk=4TB")).Fixes
	require.NotEmpty(t, fixes)
	for _, fix := range fixes {
		assert.Regexp(t, `^(\S+=\S+ ?)+$`, fix.Label)
		assert.NotEmpty(t, fix.Effect, fix.Label)
	}
}
