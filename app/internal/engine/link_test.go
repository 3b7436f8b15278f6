package engine_test

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/partsize/partsize/app/internal/store"
	"github.com/partsize/partsize/app/internal/view"
	"github.com/partsize/partsize/calc/link"
)

func TestGuardsALinkOrACardWithAnotherAnswerIsRefused(t *testing.T) {
	t.Parallel()
	p := open(t, store.ChangeLink(link.Decode("brokers=6&disk=4TB&disk.used=70%25")))
	p.Plan.AddTopic()
	p.Plan.Enter(view.RowField(0, "topic.produce"), "5MB/s")
	assert.Contains(t, p.headline(), "full after")

	lossy := *p.Plan.Document
	lossy.Cluster = lossy.Cluster.Without(view.UsedKey)
	priced := *p.Plan.Document
	priced.Cluster = priced.Cluster.With("remote.price", "0.5") // no topic is tiered
	for name, c := range map[string]struct {
		plan   view.Document
		agrees bool
	}{"without the used space": {lossy, false}, "with another unused value": {priced, true}} {
		assert.Equal(t, c.agrees, *p.Use(view.LinkCheckPanel, view.Request{Plan: p.Plan.Document, Reopened: &c.plan}).Data, name)
		card := p.Use(view.CardPanel, p.CardRequest(store.SharedLink{State: view.LinkOfDocument(c.plan)}, "")).Data
		assert.Equal(t, c.agrees, card.Problems == nil, "%s: %s", name, card.Problems)
		assert.Equal(t, c.agrees, card.SVG != "", name)
	}
}

func TestSharedLinkOfAPartitionHasNoUnknownKey(t *testing.T) {
	t.Parallel()
	p := open(t, "produce=1MB/s&ssl.key.password=hunter2&try=segment.ms%3D1h%26token%3Dhunter2&more.topics=b,1,1,,,token%3Dhunter2")
	assert.Contains(t, p.Link(), "hunter2", "the address keeps what was typed")
	assert.NotContains(t, p.SharedLink().Fragment, "hunter2")
	assert.Contains(t, p.SharedLink().Fragment, "segment.ms%3D1h")
}
