package kafkaconf

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestAFullVolumeDiffersFromUnknownFreeSpace(t *testing.T) {
	for field, want := range map[string]int64{`"usableBytes":0,`: 1, `"usableBytes":500,`: 500, `"usableBytes":-1,`: 0, "": 0} {
		text := `{"version":1,"brokers":[{"broker":1,"logDirs":[{"logDir":"/data","error":null,"totalBytes":1000,` + field +
			`"partitions":[{"partition":"orders-0","size":100,"offsetLag":0,"isFuture":false}]}]}]}`
		result, err := Parse([]byte(text), Options{})
		require.NoError(t, err)
		require.Len(t, result.Read.LogDirs, 1)
		assert.Equal(t, want, result.Read.LogDirs[0].Usable, field)
	}
}
