package observe

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/calc/units"
)

func TestDisksOfDifferentSizesAreNotOneDisk(t *testing.T) {
	const first = "$ df -h /data\nFilesystem Size Used Avail Use% Mounted on\n/dev/sdb 100G 75G 25G 75% /data\n"
	for second, want := range map[string]int{
		"$ df -h /data\nFilesystem Size Used Avail Use% Mounted on\n/dev/sdb 2.0T 1.5T 500G 75% /data\n":                    2,
		"$ df /data\nFilesystem 1K-blocks Used Available Use% Mounted on\n/dev/sdb 104857600 78643200 26214400 75% /data\n": 1,
	} {
		assert.Len(t, mustScan(t, first+second).Cluster.Brokers, want, second)
	}
}

func TestAListingOfIndexesKeepsTheSegments(t *testing.T) {
	const file = "-rw-r--r-- 1 kafka kafka 2000000 2026-10-13 06:10:00.000000000 +0000 /data/k/orders-0/00000000000001000000"
	o := mustScan(t, "k@kafka-1:~$ ls -l --full-time /data/k/orders-0/*.log\n"+file+".log\n"+
		"k@kafka-1:~$ ls -l --full-time /data/k/orders-0/*.timeindex\n"+file+".timeindex\n")
	require.Len(t, o.Cluster.Topics, 1)
	assert.Equal(t, units.Bytes(2000000), o.Cluster.Topics[0].Partitions[0].Logs[0].Bytes)
}
