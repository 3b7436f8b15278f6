package trace

import (
	"bytes"
	"hash/fnv"
	"math"
	"runtime"
	"strings"
	"testing"

	"github.com/partsize/partsize/calc/internal/base/testsize"
	"github.com/partsize/partsize/calc/sim"
)

// A generated scenario survives a round trip.
func TestGenerateRoundTrip(t *testing.T) {
	for seed := range uint64(500) {
		scenario := Generate(seed)
		data := scenario.AppendJSON(nil)
		read := decode(t, data)
		if again := read.Setup.AppendJSON(nil); !bytes.Equal(again, data) {
			t.Fatalf("seed %d is written differently, from byte %d on", seed, commonPrefix(again, data))
		}
		if ignored := read.Ignored(); len(ignored) > 0 {
			t.Fatalf("seed %d: the model does not know %q", seed, ignored)
		}
		if read.Log != scenario.Log || read.Server != scenario.Server {
			t.Fatalf("seed %d: other settings", seed)
		}
	}
	Generate(math.MaxUint64)
}

// A seed gives the same scenario on every platform and in every version, so that a reported difference can be
// reproduced. If the generator has to change, update the number here.
func TestGenerateIsFixed(t *testing.T) {
	hash := fnv.New64a()
	for seed := range uint64(200) {
		hash.Write(Generate(seed).AppendJSON(nil))
	}
	if got, want := hash.Sum64(), uint64(0x51b76c38172a1408); got != want {
		t.Errorf("the scenarios of seeds 0 to 199 have the hash %#x, want %#x", got, want)
	}
}

// Compacted scenarios survive a round trip, stay the same, and reach all of the cleaner's cases.
func TestGenerateCompacted(t *testing.T) {
	t.Parallel()
	hash, seen := fnv.New64a(), map[string]bool{}
	for seed := uint64(1); seed <= 60; seed++ {
		data := GenerateCompacted(seed).AppendJSON(nil)
		hash.Write(data)
		read := decode(t, data)
		if !bytes.Equal(read.Setup.AppendJSON(nil), data) || len(read.Ignored()) > 0 {
			t.Fatalf("seed %d changes when it is read", seed)
		}
		got, _ := Replay(read)
		for _, e := range got.Events {
			seen[e.Kind] = true
			if c := e.Cleaning; c != nil && e.Kind == "clean" {
				seen["full buffer"] = seen["full buffer"] || c.End < c.Limit
				seen["merge"] = seen["merge"] || c.Groups[0].Segments > 1
			}
		}
		for _, s := range got.Samples {
			seen["unlinked"] = seen["unlinked"] || s.Unlinked > 0
		}
	}
	for _, want := range []string{"clean", "delete", "reject", "start", "full buffer", "merge", "unlinked"} {
		if !seen[want] {
			t.Errorf("no scenario has %s", want)
		}
	}
	if got, want := hash.Sum64(), uint64(0x4904b71f30c8da6); got != want {
		t.Errorf("the scenarios have the hash %#x, want %#x", got, want)
	}
}

// Mistakes in the cleaner's fields are reported with their place.
func TestDecodeCleanerErrors(t *testing.T) {
	const enabled = `{"log.cleaner.enable": true}`
	for want, fields := range map[string]map[string]string{
		"dedupe.buffer.size: 47 is not between": {"broker": `{"log.cleaner.enable": true, "log.cleaner.dedupe.buffer.size": 47}`},
		"not a number from 0 to 1":              {"topic": `{"min.cleanable.dirty.ratio": 1.5}`},
		"exactly one of":                        {"steps": `[{"at": 0, "append": {"key": 8, "value": 1, "keys": {"cycle": 2, "zipf": 2}}}]`},
		`"every" is missing`:                    {"steps": `[{"at": 0, "append": {"key": 8, "value": 1, "keys": {"window": 2}}}]`},
		"at least 1 byte":                       {"steps": `[{"at": 0, "append": {"value": 1, "keys": {"cycle": 2}}}]`},
		"too many records":                      {"broker": enabled, "steps": `[{"at": 0, "append": {"value": 1, "count": 3000000, "every": 0}}]`},
	} {
		if _, err := Decode([]byte(document(fields))); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("error %v, want %q", err, want)
		}
	}
}

// The seeds that CI replays cover every kind of step, event and reason that random scenarios are meant to test.
func TestGenerateCoverage(t *testing.T) {
	if !testsize.Full() || runtime.GOOS == "js" {
		t.Skip("it takes seconds, and is about the generator only")
	}
	seen := make(map[string]int)
	for seed := uint64(1); seed <= 300; seed++ {
		trace := &Trace{Setup: *Generate(seed), KafkaVersion: "4.3.1"}
		for _, step := range trace.Steps {
			seen["step "+stepKind(step)]++
		}
		got, _ := Replay(trace)
		kinds := make(map[string]bool)
		for _, event := range got.Events {
			kinds[event.Kind+" "+event.Reason] = true
		}
		for kind := range kinds {
			seen[kind]++
		}
	}
	for _, kind := range []string{
		"append leader", "append follower", "configure", "delete_records", "restart", "high_watermark", "copy_every", "delete_topic",
	} {
		if seen["step "+kind] == 0 {
			t.Errorf("no seed from 1 to 300 has a step %q", kind)
		}
	}
	for _, kind := range []string{
		"roll segment.bytes", "roll segment.ms", "roll segment.index.bytes (offset)", "roll segment.index.bytes (time)",
		"roll offset overflow", "roll retention", "roll segment.bytes + segment.ms", "roll segment.ms + segment.index.bytes (time)",
		"roll segment.bytes + segment.index.bytes (time)", "replace segment.index.bytes (time)",
		"delete retention.ms", "delete retention.ms (mtime)", "delete retention.bytes", "delete local.retention.ms",
		"delete local.retention.ms (mtime)", "delete local.retention.bytes", "delete log start",
		"removed ", "removed start", "removed topic", "copied ", "stop clean", "start clean", "delete_topic ",
		"reject RecordTooLargeException", "reject RecordBatchTooLargeException", "reject InvalidTimestampException",
		"reject OffsetOutOfRangeException",
	} {
		if seen[kind] == 0 {
			t.Errorf("no seed from 1 to 300 has %q", kind)
		}
	}
}

func stepKind(step Step) string {
	switch do := step.Do.(type) {
	case sim.Append:
		if do.Follower {
			return "append follower"
		}
		return "append leader"
	case sim.Configure:
		return "configure"
	case sim.DeleteRecords:
		return "delete_records"
	case sim.Restart:
		return "restart"
	case sim.HighWatermark:
		return "high_watermark"
	case sim.CopyEvery:
		return "copy_every"
	case sim.DeleteTopic:
		return "delete_topic"
	}
	return "other"
}

func TestLog2(t *testing.T) {
	for _, x := range []int64{1, 2, 3, 5, 7, 100, 1 << 20, 1<<32 + 1, 1e15, 1 << 62, math.MaxInt64} {
		got := float64(log2(x)) / (1 << 32)
		if math.Abs(got-math.Log2(float64(x))) > 1e-6 {
			t.Errorf("log2(%d) = %f", x, got)
		}
	}
}

// All powers of two are equally likely, and both ends of the range occur.
func TestLogUniform(t *testing.T) {
	d := newDraw(1)
	counts := make(map[int64]int)
	octaves := make([]int, 10)
	for range 20_000 {
		n := d.logUniform(3, 1023)
		if n < 3 || n > 1023 {
			t.Fatalf("%d is not between 3 and 1023", n)
		}
		counts[n]++
		for o := range octaves {
			if n >= 1<<o && n < 2<<o {
				octaves[o]++
			}
		}
	}
	if counts[3] == 0 || counts[1023] == 0 {
		t.Errorf("%d times 3, %d times 1023", counts[3], counts[1023])
	}
	for o := 2; o < 10; o++ {
		if octaves[o] < 2100 || octaves[o] > 2700 {
			t.Errorf("%d numbers from %d to %d", octaves[o], 1<<o, 2<<o-1)
		}
	}
}
