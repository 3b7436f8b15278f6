package core

import (
	"encoding/json"
	"fmt"
	"math"
	"os"
	"strconv"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/calc/internal/base/testsize"
	"github.com/partsize/partsize/calc/sim"
	"github.com/partsize/partsize/calc/units"
)

// secondHalf returns the extremes of a plan's log from half of its time on.
func secondHalf(p sim.Plan) (figures map[string]float64) {
	figures = map[string]float64{"low": math.Inf(1)}
	raise := func(name string, b units.Bytes) { figures[name] = max(figures[name], float64(b)) }
	s := sim.NewSimulation(p)
	for _, ok := s.Next(); ok; _, ok = s.Next() {
		before := s.Usage()
		events := s.Step()
		if s.Now() < p.Until/2 {
			continue
		}
		u := s.Usage()
		raise("peak_log", u.Log+u.AwaitingLog)
		raise("peak_disk", u.Allocated)
		for _, e := range events {
			if e.Kind == sim.Cleaned {
				figures["cleanings"]++
			}
			if e.Kind == sim.Cleaned || e.Kind == sim.Delete {
				raise("high", before.Log)
				figures["low"] = min(figures["low"], float64(u.Log))
			}
		}
	}
	return figures
}

// expected.json holds the figures of ten workloads with random keys, followed record by record with
// five seeds each. For the first seed, Kafka agreed with them to the byte.
func TestExpectedValuesMatchRandomKeys(t *testing.T) {
	t.Parallel()
	data, err := os.ReadFile("../testdata/golden/compaction/expected.json")
	require.NoError(t, err)
	type figure struct{ Mean, Min, Max float64 }
	var file struct {
		Workloads []struct {
			Name                 string
			Low, High, Cleanings figure
			PeakLog              figure `json:"peak_log"`
			PeakDisk             figure `json:"peak_disk"`
			Scenario             struct {
				Topic map[string]json.RawMessage
				Until int64 `json:"until_ms"`
				Steps []struct {
					Append struct {
						Every, Records, Key, Value, Tombstones int64
						Keys                                   map[string]int64
					}
				}
			}
		}
	}
	require.NoError(t, json.Unmarshal(data, &file))
	require.Len(t, file.Workloads, 10)
	for _, w := range file.Workloads {
		a := w.Scenario.Steps[0].Append
		distribution := "uniform"
		if a.Keys["zipf"] > 0 {
			distribution = "zipf"
		}
		given := []string{
			"horizon", fmt.Sprint(w.Scenario.Until, "ms"), "produce", fmt.Sprint(a.Records*1000/a.Every, "/s"), "batch.records", fmt.Sprint(a.Records),
			"record.key", fmt.Sprint(a.Key), "record.value", fmt.Sprint(a.Value), "enable.idempotence", "false",
			"record.keys", fmt.Sprint(a.Keys[distribution]), "record.keys.distribution", distribution,
		}
		if a.Tombstones > 0 {
			given = append(given, "record.tombstones", fmt.Sprint(100/a.Tombstones, "%"))
		}
		for key, value := range w.Scenario.Topic {
			text, err := strconv.Unquote(string(value))
			if err != nil {
				text = string(value)
			}
			given = append(given, key, text)
		}
		got := secondHalf(scenario(t, given...).Plan())
		for name, want := range map[string]figure{"high": w.High, "peak_log": w.PeakLog, "peak_disk": w.PeakDisk} {
			assert.InEpsilon(t, want.Mean, got[name], 0.005, "%s: %s", w.Name, name)
			t.Logf("%s %s %+.2f %%", w.Name, name, 100*got[name]/want.Mean-100)
		}
		assert.Equal(t, w.Cleanings.Mean, got["cleanings"], w.Name)
		// Chance decides when one of these logs is cleaned, so the seeds' own lows are far apart.
		assert.True(t, got["low"] > 0.995*w.Low.Min && got["low"] < 1.005*w.Low.Max, "%s: low %v, want %v", w.Name, got["low"], w.Low)
	}
}

// withContents gives the appends of a scenario's plan the records that its key model describes, and
// a cleaner that follows each of them.
func withContents(s Scenario) sim.Plan {
	p, model := s.Plan(), s.keyModel()
	var steps sim.StepList
	written := int64(0)
	for step, ok := p.Steps.Next(); ok; step, ok = p.Steps.Next() {
		if a, ok := step.Do.(sim.Append); ok {
			first := written
			written += a.Count * a.Batches * a.Records
			a.Batch = model.Shape.BatchBytes(a.Records, 0)
			a.Contents = &sim.Contents{Key: model.Shape.Key, Values: []units.Bytes{model.Shape.Value}, KeyNumber: func(j int64) uint64 {
				if model.Distribution == sim.CycleKeys {
					return uint64((first + j) % model.Keys)
				}
				return uint64(first + j)
			}}
			if model.Tombstones > 0 {
				a.Contents.Tombstones = sim.WholeRatio / model.Tombstones
			}
			step.Do = a
		}
		steps = append(steps, step)
	}
	p.Steps, p.Cleaner = &steps, &sim.CleanerConfig{Backoff: p.Cleaner.Backoff, MapKeys: p.Cleaner.MapKeys}
	return p
}

// Cycling and unique keys leave nothing to chance, so expected values must agree with the cleaner
// that follows each record.
func TestExpectedValuesMatchOracle(t *testing.T) {
	testsize.Slow(t)
	t.Parallel()
	for name, given := range map[string][]string{
		"plain":              nil,
		"single records":     {"batch.records", "1"},
		"large batches":      {"batch.records", "100", "record.value", "20"},
		"few keys":           {"record.keys", "7"},
		"low ratio":          {"min.cleanable.dirty.ratio", "0.05"},
		"minimum lag":        {"min.compaction.lag.ms", "11min"},
		"maximum lag":        {"max.compaction.lag.ms", "3min", "min.cleanable.dirty.ratio", "0.9"},
		"rolled by time":     {"segment.ms", "100s"},
		"small buffer":       {"log.cleaner.dedupe.buffer.size", "100kB"},
		"tombstones":         {"record.tombstones", "20%", "delete.retention.ms", "15min"},
		"sparse tombstones":  {"record.tombstones", "10%", "delete.retention.ms", "15min", "batch.records", "5"},
		"only tombstones":    {"record.tombstones", "100%", "delete.retention.ms", "5min", "record.key", "100"},
		"retention by time":  {"cleanup.policy", "compact,delete", "retention.ms", "13min"},
		"retention by size":  {"cleanup.policy", "compact,delete", "retention.bytes", "2MiB"},
		"no delay":           {"file.delete.delay.ms", "0"},
		"long delay":         {"file.delete.delay.ms", "25min"},
		"no timestamps":      {"timestamps", "none", "min.compaction.lag.ms", "5min"},
		"bursts":             {"batch.records", "0", "linger.ms", "100", "burst.rate", "200/s", "burst.every", "10min", "burst.for", "1min"},
		"traffic stops":      {"produce.stop", "50min"},
		"compacted later":    {"cleanup.policy", "delete", "steps", "40min cleanup.policy=compact"},
		"changes":            {"steps", "20min min.cleanable.dirty.ratio=0.1; 30min restart 2min; 50min cleanup.policy=delete retention.ms=10min"},
		"backlog of rounds":  {"cleanup.policy", "delete", "steps", "50min cleanup.policy=compact", "log.cleaner.dedupe.buffer.size", "200kB"},
		"follower's fetches": {"role", "follower", "fetch.batches", "4"},
	} {
		for _, distribution := range []string{"cycle", "unique"} {
			t.Run(name+" "+distribution, func(t *testing.T) {
				t.Parallel()
				s := scenario(t, append([]string{
					"cleanup.policy", "compact", "segment.bytes", "1MiB", "produce", "20/s", "batch.records", "10", "record.key", "16",
					"record.value", "200", "record.keys", "11003", "record.keys.distribution", distribution, "horizon", "2h",
				}, given...)...)
				want, got := sim.RunPlan(withContents(s), sim.Regular{}, nil), sim.RunPlan(s.Plan(), sim.Regular{}, nil)
				assert.Equal(t, want.Counts().Cleanings, got.Counts().Cleanings)
				near := func(what string, want, got units.Bytes) {
					assert.InDelta(t, int64(want), int64(got), max(float64(want)/1000, 200), what) // a tombstone saves 200 bytes
				}
				near("peak log", want.Peak().Log.Bytes, got.Peak().Log.Bytes)
				near("peak allocated", want.Peak().Allocated.Bytes, got.Peak().Allocated.Bytes)
				near("peak apparent", want.Peak().Apparent.Bytes, got.Peak().Apparent.Bytes)
				for i, b := range want.Envelope() {
					if near(fmt.Sprint("log at ", b.From), b.Log.High, got.Envelope()[i].Log.High); t.Failed() {
						break
					}
				}
			})
		}
	}
}
