package cluster

import (
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
)

// onVolume returns a listing of log directories that each have 300 GB of a topic, on a volume of 1 TB.
func onVolume(usable string, dirs int) string {
	var all []string
	for i := range dirs {
		all = append(all, fmt.Sprintf(`{"logDir":"/d%d","totalBytes":1000000000000,"usableBytes":%s,"partitions":[{"partition":"a-%[1]d","size":300000000000}]}`, i, usable))
	}
	return `{"version":1,"brokers":[{"broker":1,"logDirs":[` + strings.Join(all, ",") + `]}]}`
}

func TestOtherDataStaysWithASpecifiedSize(t *testing.T) {
	const traffic = "topic.produce=1MB/s retention.ms=7d"
	listing := onVolume("100000000000", 1)
	for settings, files := range map[string][]string{
		"":          {listing},
		" disk=1TB": {listing},
		" seed=1":   {listing, described(`"brokers":[{"id":1,"log.dirs":"/d0","size":"1TB"}]`)},
	} {
		r, _ := load(t, traffic+settings, files...)
		_, most := r.Dirs[0].Peak()
		assert.InEpsilon(t, 600e9+605e9, float64(most), 0.02, settings)
	}
}

func TestLogDirsOnOneVolumeShareItsFreeSpace(t *testing.T) {
	for usable, size := range map[string]float64{"400000000000": 500e9, "700000000000": 1e12} {
		for _, dir := range mergeTexts("", onVolume(usable, 2)).Description.Brokers[0].Dirs {
			assert.EqualValues(t, size, dir.Size, usable)
		}
	}
}
