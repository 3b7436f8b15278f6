package engine_test

import (
	"bytes"
	"encoding/json"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/app/internal/store"
	"github.com/partsize/partsize/app/internal/view"
	"github.com/partsize/partsize/calc/answer"
	"github.com/partsize/partsize/calc/link"
)

func asJSON(r *view.Request) { r.Item = view.ExportJSON }

// assertSameJSON reports the first difference in each field, because some are too long for a diff.
func assertSameJSON(t *testing.T, cli *answer.Answer, page *view.Export) {
	t.Helper()
	var text bytes.Buffer
	require.NoError(t, cli.Write(&text, answer.JSON))
	var want, got map[string]json.RawMessage
	require.NoError(t, json.Unmarshal(text.Bytes(), &want))
	require.NoError(t, json.Unmarshal([]byte(page.Text), &got))
	assert.Equal(t, len(want), len(got))
	// A link has defaults for these limits. The CLI reads them only from a description.
	delete(want, "ulimit")
	delete(want, "max_map_count")
	for key, a := range want {
		b, i := got[key], 0
		for i < min(len(a), len(b)) && a[i] == b[i] {
			i++
		}
		near := func(value []byte) string { return string(value[max(0, i-60):min(len(value), i+140)]) }
		assert.Equal(t, near(a), near(b), key)
	}
}

// TestPlanAgreesWithItselfAndTheCLI covers size and cluster.
func TestJSONIsThatOfTheCLI(t *testing.T) {
	t.Parallel()
	const topic = "topic.name=a&topic.produce=100kB/s&partitions=6&replication.factor=3&retention.ms=2d"
	partition := answer.Partition{Events: 10_000}
	for _, c := range []struct {
		options, settings string
		panel             view.Panel[view.Export]
		question          answer.Question
	}{
		{"v=1", topic, view.DataPanel, partition},
		{"v=1", topic + "&brokers=4&disk=20GB&survive=broker", view.DataPanel, partition},
		{"view=tiered", topic + "&remote.storage.enable=true&local.retention.ms=1d", view.DataPanel, partition},
		{"view=service&service=amazon-msk", topic + "&brokers=3&disk=20GB", view.PlanExportPanel, answer.Service{ID: "amazon-msk"}},
		{"view=service&service=ibm-event-streams", topic + "&storage=2TB", view.PlanExportPanel, answer.Service{ID: "ibm-event-streams"}},
	} {
		t.Run(c.options, func(t *testing.T) {
			cli, err := answer.Ask(t.Context(), answer.Load(answer.Input{Settings: link.Decode(c.settings)}), c.question)
			require.NoError(t, err)
			assertSameJSON(t, cli, get(open(t, c.options+"&"+c.settings), c.panel, asJSON))
		})
	}
}

func TestOnlyTheAnswerBesideTheFormNamesItsButton(t *testing.T) {
	t.Parallel()
	p := open(t, store.ChangeLink(link.Decode("brokers=6&disk=2TB&disk.used=55%25&retention.ms=7d&replication.factor=3&topic.produce=8MB/s")))
	assert.Regexp(t, `but the disks hold .* If it is not, select “Some topics keep less”\.`, text(p.plan().Brief))
	assert.Regexp(t, `but disk\.used shows .* If some topics keep less, add today=steady-state\.`, get(p, view.PlanExportPanel, asJSON).Text)
}
