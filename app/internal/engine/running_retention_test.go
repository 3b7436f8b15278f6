package engine_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/app/internal/view"
)

// onDefaultRetention returns the size of a topic of 700 GB, and its description with some configs.
func onDefaultRetention(configs string) string {
	const sizes = `{"version":1,"brokers":[{"broker":1,"logDirs":[{"logDir":"/data","error":null,"partitions":[` +
		`{"partition":"orders-0","size":700000000000,"offsetLag":0,"isFuture":false}]}]}]}`
	return sizes + "\nTopic: orders\tPartitionCount: 1\tReplicationFactor: 1\tConfigs: " + configs + "\n\tTopic: orders\tPartition: 0\tLeader: 1\tReplicas: 1\tIsr: 1\n"
}

func triedRetention(t *testing.T, text string) *page {
	p := openRunning(t)
	p.Running.Open([]view.File{{Name: "paste.txt", Data: []byte(text)}})
	p.whatIf(view.EachDisk, "1TB")
	p.whatIf("orders:retention.ms", "3d")
	return p
}

func TestATriedRetentionIsNotTakenAsTodays(t *testing.T) {
	t.Parallel()
	p := triedRetention(t, onDefaultRetention("min.insync.replicas=1"))
	v := scanned(p, view.RunningPanel)
	assert.Equal(t, "unknown", v.Topics[0].Throughput.Text)
	assert.True(t, v.Tried.NeedsToday)
	assert.False(t, v.Tried.HasCommands)
	assert.Equal(t, "kafka-configs.sh --bootstrap-server HOST:PORT --describe --all --entity-type topics", v.Tried.Check)

	plan := scanned(p, view.ScanPlanPanel).Document
	plan.Files = p.Running.Files
	assert.Equal(t, []string{"today:topics.0.retention.ms"}, savedAnswer(t, plan).Needed)
	plan.Topics[0].Settings = plan.Topics[0].Settings.With(view.MeasuredRetention, "7d")
	assert.Regexp(t, "fits at 30 %", plain(savedAnswer(t, plan).Headline), "3/7 of 700 GB")
}

func TestTodaysRetentionGivesAWhatIfItsCommand(t *testing.T) {
	t.Parallel()
	var listed strings.Builder
	listed.WriteString("All configs for topic orders are:\n")
	for _, config := range []string{"cleanup.policy=delete", "remote.storage.enable=false", "retention.bytes=-1", "retention.ms=604800000"} {
		fmt.Fprintf(&listed, "  %s sensitive=false synonyms={}\n", config)
	}
	for _, text := range []string{onDefaultRetention("retention.ms=604800000"), onDefaultRetention("") + listed.String()} {
		v := scanned(triedRetention(t, text), view.RunningPanel)
		require.False(t, v.Tried.NeedsToday, text)
		assert.Regexp(t, `^1\.1\d MB/s`, plain(view.Plain(v.Topics[0].Throughput.Text)), "700 GB in 7 days")
	}
	v := scanned(triedRetention(t, onDefaultRetention("")+listed.String()), view.RunningPanel)
	assert.True(t, v.Tried.HasCommands)
	assert.Empty(t, v.Tried.Check)
}
