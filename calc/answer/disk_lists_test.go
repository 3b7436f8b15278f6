package answer_test

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/partsize/partsize/calc/answer"
)

func TestDisksThatDoNotMatchTheLogDirsGetAHint(t *testing.T) {
	t.Parallel()
	const topic = "partitions=20 throughput=2MB/s "
	for disks, hint := range map[string]string{
		"log.dirs=/d1,/d2 add_dir=/d3 disk=3x1TB":   "write disk=2x1TB, without the disk of add_dir",
		"log.dirs=/d1 add_dir=/d2 disk=2x1TB":       "write disk=1TB, without the disk of add_dir",
		"log.dirs=2 disk=3x1TB":                     "write disk=2x1TB for one disk per log directory, or disk=3TB",
		"log.dirs=/k1,/k2,/k3 disk=1.5TB,1.5TB,1TB": "log.dirs=/k1:1.5TB,/k2:1.5TB,/k3:1TB",
		"disk=2TB,1TB":                              "log.dirs=/data1:2TB,/data2:1TB",
	} {
		_, err := answer.Ask(t.Context(), load(topic+disks), answer.Cluster{})
		assert.ErrorContains(t, err, hint, disks)
	}
	for _, disks := range []string{"log.dirs=/d1,/d2 add_dir=/d3 disk=2x1TB", "log.dirs=/raid disk=2x500GB"} {
		assert.EqualValues(t, 1e12, ask(t, load(topic+disks), answer.Cluster{}).Fullest.Size, disks)
	}
}
