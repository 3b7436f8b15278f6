package core

import (
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/calc/sim"
	"github.com/partsize/partsize/calc/units"
)

// The public reports of testdata/cases whose class is tiered, each with the right value, from the report's "asserts". The
// one of class metadata, metadata-outlives-topics, is with the check of the metadata topic.

// tieredRun plays a tiered scenario.
func tieredRun(t *testing.T, pairs ...string) *sim.Timeline {
	t.Helper()
	line := Run(scenario(t, append([]string{"remote.storage.enable", "true"}, pairs...)...)).Timeline
	require.NoError(t, line.Err())
	return line
}

// A local limit is a cap of 4 to 5 GiB for each of 24 replicas, reached when so much was written; not a reservation.
func TestReportedLocalLimitIsACap(t *testing.T) {
	r := openReport(t, "local-limit-is-a-cap")
	line := tieredRun(t, "local.retention.bytes", "4GiB", "produce", "2MiB/s", "horizon", "2d")
	band, ok := line.Band()
	require.True(t, ok)
	inflow := 5 * 60 * 2 * units.MiB
	within(t, r.bytes("cap_min")-24*inflow, 24*band.Log.Low, r.bytes("cap_max"), "just after a check")
	within(t, r.bytes("cap_min"), 24*band.Log.High, r.bytes("cap_max")+24*(inflow+2*units.GiB), "just before one")
	assert.Less(t, 24*line.At(20*units.Minute).Usage().Log, r.bytes("cap_min"), "not there before it is written")
}

// At 4.2 to 5 MB/s, 36 min of local retention are 9 to 11 segments, and 3 h are 45 to 54 GB in the remote store.
func TestReportedSegmentsOfThirtySixMinutes(t *testing.T) {
	r := openReport(t, "local-retention-of-36-minutes")
	low, high := r.between("rate_Bps_range")
	for _, rate := range []float64{low, high} {
		line := tieredRun(t, "retention.ms", "10800000", "local.retention.ms", "2160000", "produce", units.Bytes(rate).Text()+"B/s", "horizon", "12h")
		for at := 6 * units.Hour; at < 12*units.Hour; at += 97 * units.Second {
			u := line.At(at).Usage()
			within(t, 9, u.Segments, 13, "segments")
			within(t, units.Bytes(3*3600*rate*0.95), u.Remote, units.Bytes(3*3600*rate*1.03), "remote bytes")
		}
	}
}

// 100 MiB locally with segments of 1 GiB: a healthy partition has at most both, and what comes until the next check;
// 12 GB are copies that do not finish.
func TestReportedHealthyPeak(t *testing.T) {
	r := openReport(t, "tiered-healthy-peak")
	line := tieredRun(t, "local.retention.bytes", "104857600", "produce", "500KiB/s", "horizon", "3d", "kafka.version", "3.6")
	peak := line.Peak().Log.Bytes
	inflow := (5*60 + 60) * 500 * units.KiB
	within(t, units.GiB, peak, r.bytes("healthy_peak_excl_inflow")+inflow, "healthy")
	stuck := tieredRun(t, "local.retention.bytes", "104857600", "produce", "500KiB/s", "horizon", "3d", "steps", "1h remote-down", "kafka.version", "3.6")
	assert.Greater(t, stuck.Peak().Log.Bytes, 12*units.GiB)
}

// 12 h locally and 7 d in all at 1 MB/s, 100 partitions, three replicas; at 1 kB/s nothing is tiered for 7 d.
func TestReportedTwelveHoursOfSevenDays(t *testing.T) {
	r := openReport(t, "twelve-hours-of-seven-days")
	line := tieredRun(t, "retention.ms", "604800000", "local.retention.ms", "43200000", "produce", "1MB/s", "horizon", "12d")
	low, high := r.between("local_total_TB")
	const tb = 1e12
	for at := 9 * units.Day; at < 12*units.Day; at += 7*units.Hour + 13*units.Minute {
		u := line.At(at).Usage()
		within(t, units.Bytes(low*tb*0.999), 300*u.Log, units.Bytes(high*tb), "local")
		within(t, units.Bytes(r.number("remote_total_TB")*tb*0.99), 100*u.Remote, units.Bytes(r.number("remote_total_TB")*tb*1.01), "remote")
	}
	slow := tieredRun(t, "retention.ms", "604800000", "local.retention.ms", "43200000", "produce", "1kB/s", "horizon", "6d", "record.value", "100B")
	assert.Zero(t, slow.Counts().Copied)
}

// The remote store has all closed segments, not only what left the local disk: 40 TB, not 30.
func TestReportedRemoteHoldsAllClosedSegments(t *testing.T) {
	r := openReport(t, "remote-has-all-closed-segments")
	const tb, gb = 1e12, 1e9
	line := tieredRun(t, "retention.ms", "-1", "retention.bytes", "40000000000000", "local.retention.bytes", "10000000000000",
		"produce", "500MB/s", "horizon", "2d", "remote.upload.rate", "2GB/s", "batch.records", "1000")
	u := line.At(2 * units.Day).Usage()
	within(t, units.Bytes(r.number("A_remote_TB")*tb*0.99), u.Remote, units.Bytes(r.number("A_remote_TB")*tb*1.001), "remote of A")
	line = tieredRun(t, "retention.ms", "-1", "retention.bytes", "1000000000000", "local.retention.bytes", "200000000000",
		"produce", "50MB/s", "horizon", "12h", "batch.records", "100")
	u = line.At(12 * units.Hour).Usage()
	inflow := units.Bytes(50e6 * 300)
	within(t, units.Bytes(990*gb), u.Remote, units.Bytes(1000*gb)+units.GiB, "remote of B")
	within(t, units.Bytes(r.number("B_local_per_replica_GB")*gb)-units.GiB, u.Log, units.Bytes(r.number("B_local_per_replica_GB")*gb)+2*units.GiB+inflow, "local of B")
}

// With local.retention.bytes=1 only the active segment is left once all is quiet.
func TestReportedOneByteLocally(t *testing.T) {
	r := openReport(t, "one-byte-locally")
	line := tieredRun(t, "retention.ms", "-1", "segment.bytes", "1048576", "local.retention.bytes", "1", "retention.bytes", "10000000000000",
		"log.retention.check.interval.ms", "10s", "produce", "1MiB/s", "produce.stop", "100s", "horizon", "10min")
	u := line.At(10 * units.Minute).Usage()
	within(t, 1, u.Log, r.bytes("local_after_quiet_max"), "the active segment")
	assert.Greater(t, u.Remote, 98*units.MiB)
	assert.EqualValues(t, 1, u.Segments)
}

// Every report of these classes has its test, here or with the check.
func TestEveryTieredCase(t *testing.T) {
	files, err := filepath.Glob(filepath.Join("../testdata", "cases", "*.json"))
	require.NoError(t, err)
	var found []string
	for _, file := range files {
		id := strings.TrimSuffix(filepath.Base(file), ".json")
		if class := openReport(t, id).Class; class == "tiered" || class == "metadata" {
			found = append(found, id)
		}
	}
	assert.Equal(t, []string{
		"local-limit-is-a-cap", "local-retention-of-36-minutes", "metadata-outlives-topics", "one-byte-locally",
		"remote-has-all-closed-segments", "tiered-healthy-peak", "twelve-hours-of-seven-days",
	}, found)
}
