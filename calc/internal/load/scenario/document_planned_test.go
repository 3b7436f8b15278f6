package scenario

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/partsize/partsize/calc/internal/load/planfile"
	"github.com/partsize/partsize/calc/link"
)

func TestWhatAPlanSaysBesideItsSettings(t *testing.T) {
	rows := []planfile.Row{{Name: "old", Today: link.Pairs{{Key: "partitions", Value: "3"}}}, {Name: "new", Chosen: true}}
	withStep := func(kind string) link.Pairs {
		return link.Pairs{{Key: link.ClusterSteps, Value: link.FormatSteps([]link.Step{{Kind: kind, Day: "1d", Args: []string{"new", "2"}}})}}
	}
	for name, c := range map[string]struct {
		plan *planfile.Document
		want Planned
	}{
		"no plan":         {},
		"a chosen row":    {&planfile.Document{Question: "retention", Topics: rows}, Planned{ChosenTopic: "new", NewRows: []string{"new"}, ChoosesCounts: true}},
		"no choice":       {&planfile.Document{Question: "disk", Topics: rows}, Planned{NewRows: []string{"new"}, ChoosesCounts: true}},
		"an older link":   {&planfile.Document{Cluster: link.Pairs{{Key: "spread", Value: "none"}}}, Planned{}},
		"more traffic":    {&planfile.Document{Cluster: withStep("traffic")}, Planned{ChoosesCounts: true, HasSteps: true, StepsAddData: true}},
		"a deleted topic": {&planfile.Document{Cluster: withStep("delete")}, Planned{ChoosesCounts: true, HasSteps: true}},
		"a typed today":   {&planfile.Document{Baseline: &planfile.Document{}}, Planned{ChoosesCounts: true, HasTypedToday: true}},
	} {
		assert.Equal(t, c.want, (&Input{Document: c.plan}).Planned(), name)
	}
}

func TestAChangeEndsTheConventionsOfAForm(t *testing.T) {
	linked := Load(Request{Link: &LinkParts{Settings: link.Pairs{{Key: "retention.ms", Value: "3d"}}}})
	assert.True(t, linked.Input.MayBeExample)
	assert.Equal(t, linked.Input.AsEntered, linked.Edited(func(*Input) {}).Input.AsEntered, "a doubt keeps them")
	assert.Zero(t, linked.With(nil, nil).Input.AsEntered)
	assert.Zero(t, Load(inputWith("", "retention=3d")).Input.AsEntered)
}
