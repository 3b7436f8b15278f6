package cluster

import (
	"os"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/calc/conf"
)

// What kafka-log-dirs.sh prints about a cluster is its start.
func TestFromTools(t *testing.T) {
	t.Parallel()
	data, err := os.ReadFile("../../kafkaconf/testdata/inputs/log-dirs-1.txt")
	require.NoError(t, err)
	d, _, err := Load(Input{Files: []File{{Name: "log-dirs-1.txt", Data: data}}})
	require.NoError(t, err)
	r, err := Run(d, nil)
	require.NoError(t, err)
	require.Len(t, r.Dirs, 2)
	assert.Equal(t, "/data/k", r.Dirs[0].Path)
	assert.Equal(t, []int{2, 1}, []int{r.Dirs[0].Replicas, r.Dirs[1].Replicas})
	_, peak := r.Dirs[1].Peak()
	assert.InEpsilon(t, 415_000_000_000, int64(peak), 0.01, "present bytes, with the indexes")
}

func TestADirectoryThatIsSmallerThanItsReplicasIsNamed(t *testing.T) {
	t.Parallel()
	listing := `{"version":1,"brokers":[{"broker":1,"logDirs":[{"logDir":"/a","partitions":[{"partition":"t-0","size":200000000000}]}]}]}`
	d, _, err := Load(Input{Files: []File{{Name: "x", Data: []byte(listing)}}, Settings: conf.Edits{{Key: "disk", Value: "100GiB"}}})
	if err == nil {
		_, err = Run(d, nil)
	}
	assert.ErrorContains(t, err, "broker 1: /a contains 186 GiB of records, which exceeds its size of 100 GiB")
}
