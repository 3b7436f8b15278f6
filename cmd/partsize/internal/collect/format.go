package collect

import (
	"encoding/json"
	"maps"
	"slices"
	"strings"
)

// The types in this file write the format of docs/json/snapshot.md. Their unexported fields are the state of the scan.

// none is an unknown element of an array of numbers. Kafka uses the same value.
const none = -1

type snapshot struct {
	Format          string            `json:"format"`
	TakenAt         int64             `json:"taken_at_ms"`
	ClusterID       string            `json:"cluster_id,omitempty"`
	BootstrapServer string            `json:"bootstrap_server"`
	TopicDefaults   map[string]string `json:"topic_defaults,omitempty"`
	Brokers         []*broker         `json:"brokers"`
	Topics          []*topic          `json:"topics"`
	Groups          []group           `json:"groups,omitempty"`
	Gaps            []gap             `json:"gaps,omitempty"`
}

type broker struct {
	ID           int32             `json:"id"`
	State        string            `json:"state"`
	Address      string            `json:"address,omitempty"`
	Rack         string            `json:"rack,omitempty"`
	VersionGuess string            `json:"version_guess,omitempty"`
	Config       map[string]string `json:"config,omitzero"`
	LogDirs      []logDir          `json:"log_dirs,omitempty"`

	conn    *connection
	led     []*partition // the partitions that it leads, grouped by topic
	stored  []*partition // the partitions that have a log on it
	noSizes bool         // DescribeLogDirs has failed
}

// The states of a broker.
const (
	running     = "running"
	unreachable = "unreachable"
	stopped     = "stopped"
)

type logDir struct {
	Path     string `json:"path"`
	Error    string `json:"error,omitempty"`
	Cordoned bool   `json:"cordoned,omitempty"`
	Total    *int64 `json:"total_bytes,omitempty"`
	Usable   *int64 `json:"usable_bytes,omitempty"`
}

type topic struct {
	Name           string            `json:"name"`
	ID             string            `json:"id,omitempty"`
	Internal       bool              `json:"internal,omitempty"`
	Hidden         bool              `json:"hidden,omitempty"`
	PartitionCount int               `json:"partition_count,omitempty"`
	Config         map[string]string `json:"config,omitzero"`
	Partitions     []*partition      `json:"partitions"`

	byID map[int32]*partition
}

type partition struct {
	ID         int32      `json:"id"`
	Leader     *int32     `json:"leader,omitempty"`
	Replicas   []int32    `json:"replicas,omitempty"`
	ISR        []int32    `json:"isr,omitempty"`
	Offline    []int32    `json:"offline,omitempty"`
	Adding     []int32    `json:"adding,omitempty"`
	Removing   []int32    `json:"removing,omitempty"`
	Readings   []reading  `json:"readings,omitempty"`
	LocalStart *int64     `json:"local_start_offset,omitempty"`
	LastTiered *int64     `json:"last_tiered_offset,omitempty"`
	Newest     *record    `json:"max_timestamp,omitempty"`
	Lookups    []lookup   `json:"lookups,omitempty"`
	Sizes      [][2]int64 `json:"sizes,omitempty"`
	Logs       []log      `json:"logs,omitempty"`

	topic        *topic
	sizedBy      *broker // the one whose log gives Sizes
	readingError error   // why a reading failed
	local        bool    // it is certain that a timestamp look-up does not read remote storage
}

type log struct {
	Broker    int32 `json:"broker"`
	Dir       int   `json:"dir,omitempty"`
	Bytes     int64 `json:"bytes"`
	Future    bool  `json:"future,omitempty"`
	OffsetLag int64 `json:"offset_lag,omitempty"`
}

type group struct {
	Name    string                `json:"name"`
	State   string                `json:"state,omitempty"`
	Offsets map[string][][2]int64 `json:"offsets"`
}

type gap struct {
	What    string   `json:"what"`
	Reason  string   `json:"reason"`
	Detail  string   `json:"detail,omitempty"`
	Brokers []int32  `json:"brokers,omitempty"`
	Topics  []string `json:"topics,omitempty"`
}

type reading struct{ at, start, end, stable, bytes int64 }

func (r reading) MarshalJSON() ([]byte, error) {
	return json.Marshal([]int64{r.at, r.start, r.end, r.stable, r.bytes})
}

type record struct{ offset, timestamp int64 }

func (r record) MarshalJSON() ([]byte, error) { return json.Marshal([]int64{r.offset, r.timestamp}) }

type lookup struct {
	time int64
	record
}

func (l lookup) MarshalJSON() ([]byte, error) {
	return json.Marshal([]int64{l.time, l.offset, l.timestamp})
}

// encode returns the snapshot. The order of its lists does not depend on the order of the responses.
func (s *scan) encode() ([]byte, error) {
	out := snapshot{
		Format: "partsize-snapshot/1", TakenAt: s.now(), ClusterID: s.clusterID,
		BootstrapServer: strings.Join(s.config.seeds, ","), TopicDefaults: s.topicDefaults,
		Brokers: sortedValues(s.brokers), Topics: sortedValues(s.topics), Groups: s.groups, Gaps: s.sortedGaps(),
	}
	for _, t := range out.Topics {
		t.Partitions = sortedValues(t.byID)
		for _, p := range t.Partitions {
			slices.SortStableFunc(p.Logs, func(a, b log) int { return int(a.Broker) - int(b.Broker) })
		}
	}
	slices.SortFunc(out.Groups, func(a, b group) int { return strings.Compare(a.Name, b.Name) })
	data, err := json.Marshal(out)
	return append(data, '\n'), err
}

// sortedValues returns the values of a map in order of their keys. The result is never nil.
func sortedValues[K int32 | string, V any](m map[K]V) []V {
	values := make([]V, 0, len(m))
	for _, key := range slices.Sorted(maps.Keys(m)) {
		values = append(values, m[key])
	}
	return values
}
