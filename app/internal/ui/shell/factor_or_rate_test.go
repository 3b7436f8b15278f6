package shell

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/partsize/partsize/app/internal/view"
)

func TestANumberBesideTodaysThroughputIsAskedAbout(t *testing.T) {
	t.Parallel()
	for name, v := range map[string]*visitor{
		"all topics": sixBrokers(t).fill("today:disk.used=55 today:topic.produce=12MB/s"),
		"one topic":  withOrders(t).fill("today:topics.0.topic.produce=12MB/s"),
	} {
		for _, text := range []string{"1", "16", "16.", "16.8"} {
			v.key(v.field(view.FactorKey), text)
		}
		v.fill("throughput.factor=16.8")
		assert.Equal(t, "16.8", v.shows(view.FactorKey), name)
		assert.Equal(t, []string{"16.8x", "1.4x"}, v.readings(), name)
		assert.Contains(t, strings.Join(v.errors(), ""), "1.4x for 16.8MB/s", name)
		assert.True(t, v.isGrey(), name)
		assert.NotEmpty(t, visit(t, v.Page.Store.Link()).errors(), name)

		assert.Equal(t, "1.4x", v.click("Use 1.4x").shows(view.FactorKey), name)
		assert.Empty(t, v.errors(), name)
		for text, want := range map[string]string{"16.8MB/s": "1.4x", "2": "2x", "0.5": "0.5x", "+30": "+30%", "16.8x": "16.8x"} {
			assert.Equal(t, want, v.fill("throughput.factor="+text).shows(view.FactorKey), name)
			assert.Empty(t, v.errors(), "%s: %s", name, text)
		}
	}
}

func TestANumberThatMayRaiseALowThroughputIsNoLowerFactor(t *testing.T) {
	t.Parallel()
	v := sixBrokers(t).fill("today:disk.used=55 today:topic.produce=0.5MB/s throughput.factor=0.8")
	assert.Equal(t, []string{"0.8x", "1.6x"}, v.readings())
}
