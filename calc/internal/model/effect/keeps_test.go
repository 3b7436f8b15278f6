package effect

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/partsize/partsize/calc/core"
)

func TestEverySettingHasItsDefaultWithoutBrokerSettings(t *testing.T) {
	for _, row := range core.Settings() {
		want, _ := core.Defaults().KafkaValue(row.Key)
		value, _, isSet := Inherited(row.Key, func(string) (string, bool) { return "", false })
		assert.Equal(t, want, value, row.Key)
		assert.False(t, isSet, row.Key)
	}
}
