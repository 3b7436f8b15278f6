package core

import (
	"encoding/json"
	"fmt"
	"math"
	"os"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/calc/sim"
	"github.com/partsize/partsize/calc/units"
)

// recording is a recording of a real broker.
type recording struct {
	Config   map[string]any `json:"config"`
	Workload struct {
		Records int64 `json:"records"`
		Rate    int64 `json:"throughput_rec_s"`
	} `json:"workload"`
	Events []struct {
		T    units.Millis `json:"t_ms"`
		Kind string       `json:"kind"`
		Base units.Offset `json:"base_offset"`
	} `json:"events"`
	Ticks []struct {
		T        units.Millis `json:"t_ms"`
		Size     units.Bytes  `json:"size"`
		Segments []struct {
			Base    units.Offset `json:"base_offset"`
			Log     units.Bytes  `json:"log_bytes"`
			Deleted bool         `json:"deleted_suffix"`
		} `json:"segments"`
		RemoteSegments int64       `json:"remote_segments"`
		Remote         units.Bytes `json:"remote_log_bytes"`
		RemoteStored   units.Bytes `json:"remote_total_bytes"`
		Metadata       units.Bytes `json:"rlmm_log_bytes"`
	} `json:"ticks"`
}

func record(t *testing.T, name string) (r recording) {
	t.Helper()
	data, err := os.ReadFile("../testdata/golden/recorded/" + name + ".json")
	require.NoError(t, err)
	require.NoError(t, json.Unmarshal(data, &r))
	return r
}

// asRecorded plays a recording: segments of the bytes and offsets that were measured, each as one batch that comes when the
// broker rolled, with timestamps from then to the next roll. The checks are put to the phase of the recording.
func asRecorded(r recording, check, beat, last, gone units.Millis) (*sim.Simulation, *sim.RemoteHistory) {
	p := sim.Plan{Log: sim.DefaultLogConfig(), Broker: sim.DefaultBrokerConfig(), Version: units.V4_3, Epoch: Epoch, Until: 500_000}
	for key, v := range r.Config {
		text := fmt.Sprint(v)
		if n, ok := v.(float64); ok {
			text = fmt.Sprint(int64(n))
		}
		_, _ = p.Log.Set(key, text)
	}
	p.Broker.InitialTaskDelay, p.Broker.RetentionCheckInterval = check, 10_000
	p.Remote = &sim.RemoteConfig{TaskInterval: 5000, UploadLatency: 100, DeleteLatency: 50, CopyQuota: math.MaxInt64}
	sizes := map[units.Offset]units.Bytes{}
	for _, tick := range r.Ticks {
		for _, g := range tick.Segments {
			sizes[g.Base] = max(sizes[g.Base], g.Log)
		}
	}
	rolls := []units.Offset{0}
	at := []units.Millis{1000}
	for _, e := range r.Events {
		if e.Kind == "roll" {
			rolls, at = append(rolls, e.Base), append(at, e.T)
		}
	}
	steps := sim.StepList{{At: beat, Do: sim.CopyEvery{Period: 5000}}}
	for i, base := range rolls {
		end, until := units.Offset(r.Workload.Records), last
		if i+1 < len(rolls) {
			end, until = rolls[i+1], min(at[i+1], last)
		}
		if end == base {
			continue
		}
		a := one300
		a.Batch, a.Records = sizes[base], int64(end-base)
		a.Timestamp = sim.Timestamp{Kind: sim.FixedTimestamp, From: until}
		a.Producer = 0
		steps = append(steps, sim.Step{At: at[i], Do: a})
	}
	if gone > 0 {
		steps = append(steps, sim.Step{At: gone, Do: sim.DeleteTopic{}})
	}
	p.Log.TimestampAfterMax, p.Log.MaxMessageBytes = units.Never, math.MaxInt32
	p.Log.SegmentBytes = 1 << 20
	p.Steps = &steps
	s := sim.NewSimulation(p)
	course := s.RecordRemoteHistory()
	return s, course
}

// Recordings of real brokers agree in what happens to each segment, in which order, and in time within a beat of the tasks
// (5 s) and the half second in which the recorder looks; in the bytes of segments, local and remote; in the bytes of events.
//
// Reference: 16a, 16b up to the deletion of its topic, 16j.
func TestRecordedBrokers(t *testing.T) {
	for _, c := range []struct {
		name        string
		check, beat units.Millis
		last        units.Millis // of the newest record
		topic       int
		before      units.Bytes  // in the metadata topic when it began
		gone        units.Millis // when the topic was deleted; 0: not
	}{
		{"16a_tiered_broker", 37_300, 2900, 201_000, len("tiered"), 0, 0},
		{"16b_tiered_topic_delete", 24_600, 3900, 21_000, 4, 6314, 46_500},
		{"16j_tiered_retention_bytes", 30_000, 4900, 101_500, len("tbytes"), 10_920, 0},
	} {
		t.Run(c.name, func(t *testing.T) {
			r := record(t, c.name)
			s, course := asRecorded(r, c.check, c.beat, c.last, c.gone)
			type what struct {
				kind string
				base units.Offset
			}
			got, order := map[what]units.Millis{}, map[string][]units.Offset{}
			names := map[sim.EventKind]string{sim.Delete: "retention_delete", sim.Remove: "file_deleted", sim.CopyFinished: "remote_copy_visible",
				sim.RemoteDeleteFinished: "remote_delete", sim.Roll: "roll"}
			for {
				if _, ok := s.Next(); !ok {
					break
				}
				for _, e := range s.Step() {
					if n := names[e.Kind]; n != "" {
						got[what{n, e.Base}] = e.At
						order[n] = append(order[n], e.Base)
					}
				}
			}
			const sampling = 600
			recorded := map[string][]units.Offset{}
			for _, e := range r.Events {
				if c.gone > 0 && e.T > c.gone && e.Kind != "remote_delete" {
					continue // the directory is renamed
				}
				recorded[e.Kind] = append(recorded[e.Kind], e.Base)
				at, ok := got[what{e.Kind, e.Base}]
				if assert.True(t, ok, "%s %d", e.Kind, e.Base) {
					assert.InDelta(t, int64(e.T), int64(at), 5000+sampling, "%s %d", e.Kind, e.Base)
				}
			}
			assert.Equal(t, recorded, order)

			end := r.Ticks[len(r.Ticks)-1]
			assert.Equal(t, end.Size, s.Usage().Log)
			assert.Equal(t, end.Remote, s.Usage().Remote)
			assert.Equal(t, end.RemoteSegments, s.Usage().RemoteSegments)
			if c.name[:3] == "16j" {
				// Its 128 or so batches a segment make index files that the one batch here does not.
				assert.Less(t, s.Usage().RemoteStored, end.RemoteStored)
			}
			_, events := courseOf(course, EventShape{Topic: c.topic, Epochs: 1, TxnTag: true}, 500_000, nil).Events()
			if c.gone > 0 {
				// The ten events of the deletion came within the producer's linger, and share batches.
				events += 812 - 10*EventShape{Topic: c.topic}.Batch(sim.DeleteSegmentStarted)
			}
			assert.Equal(t, end.Metadata-c.before, events)
		})
	}
}
