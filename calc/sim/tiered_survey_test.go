package sim

import (
	"testing"

	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"
)

// A survey skips the retention checks of a tiered log that is below its local size limit.
func TestASurveyOfATieredLogMissesNothing(t *testing.T) {
	check(t, 1_000, func(t *rapid.T, p Plan) {
		p.Log.RemoteStorage, p.Log.RetentionBytes = true, -1
		p.Log.LocalRetentionBytes = near(t, "local.retention.bytes", p.Log.SegmentBytes, 4)
		p.Remote = &RemoteConfig{TaskInterval: 1 + p.Until/pick(t, "tasks", Millis(3), 17, 50), UploadLatency: p.Until / 40, CopyQuota: 1<<63 - 1}
		all, surveyed := RunPlan(p, Regular{}, nil), Survey(p, nil)
		require.Equal(t, all.Counts(), surveyed.Counts(), describe(p))
		require.Equal(t, all.envelope, surveyed.envelope, describe(p))
	})
}
