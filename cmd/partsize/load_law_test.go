package main

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
)

func TestNoOutputNamesTheSettingThatCarriesALoad(t *testing.T) {
	t.Parallel()
	const sale = " brokers=6 disk=2TB replicas=3 partitions=12 throughput=5MB/s retention=5d --with throughput=3x for=2d in=45d retention=4d"
	for _, line := range []string{
		"compare --details" + sale, "compare --json" + sale, "compare --format md" + sale, "compare --for disk --details" + sale, "compare --for disk --json" + sale,
		"compare --service apsaramq --for disk --json" + sale, "export" + sale, "export --format json" + sale, "settings", "simulate produce.loa=1",
	} {
		_, stdout, stderr := runIn(t, strings.Fields(line)...)
		assert.NotEmpty(t, stdout+stderr, line)
		assert.NotContains(t, stdout+stderr, "produce.load", line)
	}
}

// Each line has the load's records: 5 MB/s × 2 days × 3 replicas, and on the disks a sixth of that.
func TestTheSumHasARowForALoad(t *testing.T) {
	t.Parallel()
	const today, sale = "compare replicas=3 partitions=12 throughput=5MB/s retention=5d today=steady-state ", " --with throughput=2x for=2d --for disk"
	for line, says := range map[string]string{
		today + "brokers=6 disk=2TB" + sale:                                  `0\.43 TB Temporary load|43\d GB Temporary load`,
		today + "brokers=6 disk=2TB growth=2%/month" + sale + " in=10months": `0\.24 TB Growth: until the end of the load.* 0\.5\d TB Temporary load|0\.5\d TB Temporary load.* 0\.24 TB Growth: until the end of the load`,
		today + "--service apsaramq disk=12TB" + sale:                        `during a load of 2 days.* 2\.59 TB Temporary load`,
	} {
		_, out, _ := runWords(t, line)
		assert.Regexp(t, says, out, line)
	}
}
