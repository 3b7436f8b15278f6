package core

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/calc/sim"
	"github.com/partsize/partsize/calc/units"
)

// While the store is down the disk takes all that is produced; after it is back one check frees what was copied.
func TestOutageEffect(t *testing.T) {
	s := scenario(t, "remote.storage.enable", "true", "produce", "1MiB/s", "retention.ms", "1d", "local.retention.ms", "1h",
		"segment.bytes", "64MiB", "horizon", "2d", "steps", "10h remote-down 3h")
	line := Run(s).Timeline
	require.Equal(t, []sim.Outage{{From: 10 * units.Hour, To: 13 * units.Hour}}, s.Outages())
	e := line.OutageEffect(s.Outages()[0])
	within(t, 3600*units.MiB, e.Healthy, 4200*units.MiB, "healthy: an hour, and what waits")
	within(t, 3*3600*units.MiB, e.Peak.Bytes, 3*3700*units.MiB, "peak: three hours, for what was copied before goes on expiring")
	within(t, 13*units.Hour, e.Peak.At, 13*units.Hour+15*units.Minute, "peak")
	within(t, 13*units.Hour, e.Back, 13*units.Hour+20*units.Minute, "back, once 10 GiB are uploaded, a check has come, and the files are gone")
	full := line.FullAt(8 * units.GiB)
	within(t, 10*units.Hour+8100*units.Second, full, 10*units.Hour+8192*units.Second, "full")
	assert.GreaterOrEqual(t, line.At(full).Usage().Allocated, 8*units.GiB)
	assert.Equal(t, units.Never, line.FullAt(100*units.GiB))

	// One that never ends: the disk grows to the end, past retention.ms.
	s = scenario(t, "remote.storage.enable", "true", "produce", "1MiB/s", "retention.ms", "6h", "local.retention.ms", "1h",
		"segment.bytes", "64MiB", "horizon", "2d", "steps", "10h remote-down")
	line = Run(s).Timeline
	require.Equal(t, []sim.Outage{{From: 10 * units.Hour, To: units.Never}}, s.Outages())
	e = line.OutageEffect(s.Outages()[0])
	assert.Equal(t, units.Never, e.Back)
	assert.Greater(t, e.Peak.Bytes, 38*3500*units.MiB)
}

// What the store holds of a segment is all its files, the producers' snapshot at its end, and the leader epochs.
//
// Reference: 16a, whose first segment is 1047916 + 1784 + 2688 + 56 + 8 bytes.
func TestStoredBytes(t *testing.T) {
	s := scenario(t, "remote.storage.enable", "true", "produce", "1MiB/s", "segment.bytes", "16MiB", "horizon", "1min", "record.value", "1000")
	sim := sim.NewSimulation(s.Plan())
	for {
		if _, ok := sim.Next(); !ok {
			break
		}
		sim.Step()
	}
	files, remote := sim.Directory().Segments, sim.RemoteSegments()
	require.NotEmpty(t, remote)
	for i, g := range remote {
		f := files[i]
		require.Equal(t, f.Base, g.Base)
		assert.Equal(t, f.Log+f.Index+f.TimeIndex+files[i+1].Snapshot+8, g.Stored)
		assert.EqualValues(t, 56, files[i+1].Snapshot)
	}
}

// The oldest record of a tiered topic that can be read is in the remote store: retention.ms old, and a segment and a beat.
func TestReadableInTheRemoteStore(t *testing.T) {
	line := Run(scenario(t, "remote.storage.enable", "true", "produce", "1MiB/s", "retention.ms", "1d", "local.retention.ms", "1h",
		"segment.bytes", "64MiB", "horizon", "3d")).Timeline
	ages := line.Ages()
	within(t, units.Day-units.Minute, ages.Readable.Low, units.Day+units.Second, "youngest")
	within(t, units.Day, ages.Readable.High, units.Day+64*units.Second+31*units.Second, "oldest")
	within(t, units.Hour, ages.OnDisk.High, units.Hour+10*units.Minute, "on disk")
}

// An outage is changed in the text of the steps, and nothing else is.
func TestOutageInTheSteps(t *testing.T) {
	for steps, want := range map[string][]sim.Outage{
		"":                                   nil,
		"1h remote-down 2h":                  {{From: units.Hour, To: 3 * units.Hour}},
		"1h remote-down; 5h remote-up":       {{From: units.Hour, To: 5 * units.Hour}},
		"1h remote-down":                     {{From: units.Hour, To: units.Never}},
		"6h remote-down 1h; 1h remote-down;": {{From: 6 * units.Hour, To: 7 * units.Hour}, {From: units.Hour, To: units.Never}},
		"soon remote-down; 1d restart":       nil,
	} {
		assert.Equal(t, want, GivenOutages(steps), steps)
	}
	for _, c := range []struct {
		steps string
		i     int
		to    sim.Outage
		want  string
	}{
		{"", 0, sim.Outage{From: units.Hour, To: 3 * units.Hour}, "1h remote-down 2h"},
		{"5h restart 60s; 1h remote-down 2h", 0, sim.Outage{From: 90 * units.Minute, To: units.Never}, "5h restart 60s; 90min remote-down"},
		{"1h remote-down; 5h remote-up; 6h restart", 0, sim.Outage{From: units.Hour, To: 7 * units.Hour}, "1h remote-down 6h; 6h restart"},
		{"1h remote-down; 5h remote-up", 0, sim.Outage{From: units.Hour, To: 3 * units.Hour}, "1h remote-down 2h"},
		{"1h remote-down 2h; 8h remote-up; 9h remote-down 1h", 1, sim.Outage{From: 10 * units.Hour, To: 11 * units.Hour}, "1h remote-down 2h; 8h remote-up; 10h remote-down 1h"},
		{"1h remote-down 2h", 1, sim.Outage{From: 5 * units.Hour, To: 6 * units.Hour}, "1h remote-down 2h; 5h remote-down 1h"},
		{"what ever;1h remote-down 2h", 0, sim.Outage{From: units.Hour, To: units.Hour}, "what ever"},
	} {
		got := WithOutage(c.steps, c.i, c.to)
		assert.Equal(t, c.want, got, c.steps)
		if all := GivenOutages(got); c.to.To > c.to.From && assert.Greater(t, len(all), c.i) {
			assert.Equal(t, c.to, all[c.i], c.steps)
		}
	}
}

func TestChangingAnOutageKeepsTheOthers(t *testing.T) {
	random := rand.New(rand.NewPCG(1, 2))
	for range 200 {
		var steps []string
		for hour := 1; hour < 12; hour += 1 + random.IntN(3) {
			steps = append(steps, fmt.Sprintf("%dh %s", hour, []string{"remote-down", "remote-down 3h", "remote-up"}[random.IntN(3)]))
		}
		text := strings.Join(steps, "; ")
		before := GivenOutages(text)
		for i := range before {
			from := units.Millis(1+random.IntN(12)) * units.Hour
			want := slices.Clone(before)
			want[i] = sim.Outage{From: from, To: from + units.Millis(1+random.IntN(4))*units.Hour}
			changed := WithOutage(text, i, want[i])
			assert.Equal(t, want, GivenOutages(changed), "%s became %s", text, changed)
		}
	}
}

// Without a simulated copy task, an outage would stop nothing, and the disk usage would be far too low.
func TestAnOutageBesideCopiesByHandIsRefusedInAnyOrder(t *testing.T) {
	for _, byHand := range []string{"copy-every 1min", "copied-to 100"} {
		for _, steps := range []string{"1h " + byHand + "; 2h remote-down", "1h remote-down; 2h " + byHand} {
			in := Defaults()
			require.NoError(t, in.Set("remote.storage.enable", "true"))
			require.NoError(t, in.Set("steps", steps))
			_, err := NewScenario(in)
			assert.ErrorContains(t, err, "cannot be combined with copied-to or copy-every", steps)
		}
	}
}

// Nobody waits for an effect that is no longer wanted.
func TestOutageEffectStops(t *testing.T) {
	s := scenario(t, "remote.storage.enable", "true", "produce", "1MiB/s", "segment.bytes", "1MiB", "horizon", "1d", "steps", "1h remote-down")
	asked := 0
	e := Run(s).Timeline.OutageEffectWith(s.Outages()[0], func(at units.Millis) bool { asked++; return asked < 3 })
	assert.Equal(t, 3, asked)
	assert.Less(t, e.Peak.At, 3*units.Hour)
}
