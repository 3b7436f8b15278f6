package collected

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestOlderConfigsHideNoChange(t *testing.T) {
	file := func(day, retention, configs string) string {
		return "# partsize-collect/1\n== k" + day + "\n# 2026-12-" + day + " 10:00:00 UTC\n" +
			"Topic: orders\tPartitionCount: 1\tReplicationFactor: 1\tConfigs: retention.ms=" + retention + "\n" +
			configs + "# partsize-collect end\n"
	}
	older := file("10", "1000", "All configs for topic orders are:\n  retention.ms=1000 sensitive=false synonyms={}\n")
	for retention, used := range map[string]int{"1000": 0, "-1": 1} {
		files, _ := Split(older + file("11", retention, "# failed: kafka-configs: timed out\n"))
		require.Len(t, files, 2)
		outputs := Tools(files)
		assert.Len(t, outputs, 1)
		assert.NotEmpty(t, outputs[files[used]], retention)
	}
}
