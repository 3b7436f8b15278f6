package inventory_test

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/calc/inventory"
)

func TestTheCordonsOfEachBrokerSurviveAnExtract(t *testing.T) {
	t.Parallel()
	sources := []inventory.Source{
		{Name: "brokers.txt", Data: []byte("Dynamic configs for broker 1 are:\nDynamic configs for broker 2 are:\n" +
			"  cordoned.log.dirs=/a,/b sensitive=false synonyms={DYNAMIC_BROKER_CONFIG:cordoned.log.dirs=/a,/b}\n")},
		{Name: "2.properties", Data: []byte("node.id=2\ncordoned.log.dirs=/c\n")},
		{Name: "3.properties", Data: []byte("node.id=3\ncordoned.log.dirs=*\n")},
	}
	inv := inventory.Read(sources, inventory.Options{Extracts: true})
	require.NoError(t, inv.Err())
	assert.Len(t, inv.Cordons, 2)
	assert.Equal(t, "/a,/b", inv.Cordons[2].Value)
	assert.Equal(t, "*", inv.Cordons[3].Value)
	for i, f := range inv.Files {
		sources[i].Data = []byte(f.Extract)
	}
	assert.Equal(t, inv.Cordons, inventory.Read(sources, inventory.Options{}).Cordons)
}
