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

// The oldest segment has a timestamp in the future, and is marked as uploaded without a remote copy. The copy of the next one
// expires first, and moves the log start offset past both.
func TestASurveyMissesNoDeletionOfASegmentWithoutARemoteCopy(t *testing.T) {
	ahead := one300
	ahead.Timestamp.Shift = Hour
	p := small(func(p *Plan) {
		p.Log.RetentionMs, p.Log.LocalRetentionBytes, p.Log.TimestampAfterMax = Minute, GiB, Day
		p.Until, p.Remote = 2*Hour, &RemoteConfig{TaskInterval: 30 * Second, CopyQuota: 1<<63 - 1}
		p.Steps = &StepList{{1, ahead}, {1, one300}, {1, one300}, {1, CopiedTo{0}}}
	}).plan
	all, surveyed := RunPlan(p, Regular{}, nil), Survey(p, nil)
	require.Zero(t, all.envelope[len(all.envelope)/4].Log.High, "everything is deleted after half an hour")
	require.Equal(t, all.envelope, surveyed.envelope)
}
