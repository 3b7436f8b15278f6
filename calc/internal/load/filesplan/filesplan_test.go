package filesplan

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/calc/internal/load/scenario/scenariotest"
)

func TestAPlanStartsFromTheListedBrokersWithTheLargestTopic(t *testing.T) {
	const listed = `{"version":1,"brokers":[{"broker":1,"logDirs":[{"logDir":"/a","error":null,"partitions":[
		{"partition":"audit-0","size":1000000,"offsetLag":0,"isFuture":false},
		{"partition":"orders-0","size":5000000,"offsetLag":0,"isFuture":false},
		{"partition":"orders-1","size":5000000,"offsetLag":0,"isFuture":false}]}]}]}`
	s := scenariotest.Load("", listed)
	d, err := Of(s)
	require.NoError(t, err)
	assert.Equal(t, "1", d.Today.Get("brokers"))
	var rows [][2]string
	for _, row := range d.Topics {
		rows = append(rows, [2]string{row.Name, row.Today.Get("partitions")})
	}
	assert.Equal(t, [][2]string{{"orders", "2"}, {"audit", "1"}}, rows)
	assert.False(t, OnlyDeclares(&s.Input))
}
