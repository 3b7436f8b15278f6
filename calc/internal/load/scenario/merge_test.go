package scenario

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/calc"
	"github.com/partsize/partsize/calc/internal/cluster"
)

func pairsOf(settings string) (pairs []calc.Pair) {
	for setting := range strings.FieldsSeq(settings) {
		key, value, _ := strings.Cut(setting, "=")
		pairs = append(pairs, calc.Pair{Key: key, Value: value})
	}
	return pairs
}

func inputWith(file, settings string) (in Input) {
	if in.Settings = pairsOf(settings); file != "" {
		in.Files = []cluster.File{{Name: "input", Data: []byte(file)}}
	}
	return in
}

// described returns a description, or a plan, with some fields.
func described(fields string) string { return `{"format": "partsize-cluster/1", ` + fields + `}` }

const (
	threeBrokers = `"brokers": [{"count": 3, "log.dirs": ["/a"], "size": "2TB"}]`
	topicA       = `{"name": "a", "produce": "1MB/s", "partitions": 3, "replication.factor": 3}`
)

func TestInstanceDiskOfAPlanCountsOnce(t *testing.T) {
	for service, want := range map[string]string{"apsaramq": "2TB", "amazon-msk": "6TB"} {
		plan := described(`"question": "fit", "service": "` + service + `", "brokers": [{"count": 3, "log.dirs": 3, "size": "2TB"}], "topics": [` + topicA + `]`)
		s := Load(inputWith(plan, ""))
		assert.Equal(t, want, valueOf(s.Settings, "disk"), service)
		c, err := s.Cluster()
		require.NoError(t, err)
		assert.Equal(t, want, cluster.BrokersOf(c.Description).Disk().ShortText(), service)
	}
}
