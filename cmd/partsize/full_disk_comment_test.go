package main

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
)

// A saved script is read without the warnings.
func TestGuardsAnExportThatFillsADiskStartsWithAComment(t *testing.T) {
	t.Parallel()
	const (
		planned = "brokers=3 disk=1TB throughput=5MB/s partitions=6 replicas=3 " // 432 GB on each broker per day
		several = "brokers=3 disk=1TB a:throughput=4MB/s b:throughput=1MB/s partitions=6 replicas=3 retention=1d "
		growing = "brokers=3 disk=1TB disk.used=60% disk.growth=5GB/d retention=7d "
	)
	snapshot := repository + "/docs/examples/snapshot.json "
	for line, fills := range map[string]bool{
		planned + "retention=1d --with retention=3d":                                                 true,
		planned + "retention=1d --with retention=2d":                                                 false, // tight
		planned + "retention=3d --format kafka-topics":                                               true,
		planned + "retention=1d --format kafka-topics":                                               false,
		repository + "/docs/examples/new-broker.json --with placement=balanced orders:retention=60d": true,
		several + "--with a:retention=3d b:retention=2d":                                             true,
		several + "--with a:retention=30h b:retention=2d":                                            false,
		growing + "--with retention=9d":                                                              true,
		growing + "--with retention=6d":                                                              false, // it only postpones the full disk
		snapshot + "--with orders:retention=60d":                                                     true,
		snapshot + "--with orders:retention=1d":                                                      false,
		snapshot + "--with orders:retention=60d payments:retention=60d":                              true,
	} {
		_, script, warnings := runIn(t, strings.Fields("export "+line)...)
		assert.Contains(t, script, "kafka-", "%s\n%s", line, warnings)
		comments, _, _ := strings.Cut(script, "kafka-")
		assert.Equal(t, fills, strings.Contains(comments, "# This change can fill a disk.\n"), "%s\n%s%s", line, script, warnings)
	}
}
