package answer_test

import (
	"os"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/calc/answer"
	"github.com/partsize/partsize/calc/inventory"
)

func TestATableChangesARunningTopicAsASettingDoes(t *testing.T) {
	t.Parallel()
	data, err := os.ReadFile("../../docs/examples/snapshot.json")
	require.NoError(t, err)
	briefOf := func(settings string, tables ...inventory.Source) answer.Brief {
		files := append([]inventory.Source{{Name: "snapshot.json", Data: data}}, tables...)
		s := answer.Load(answer.Input{Files: files, Settings: decisionSettings("disk=100TB horizon=3d " + settings)})
		a, err := answer.Ask(t.Context(), s, answer.Cluster{Seeds: 1})
		require.NoError(t, err)
		return a.Brief()
	}
	want := briefOf("orders:retention=1d")
	got := briefOf("", inventory.Source{Name: "plan.csv", Data: []byte("Topic,Retention\norders,1d")})
	assert.Contains(t, want.Headline, "deletes records")
	assert.Equal(t, want, got)
}
