package cluster

import (
	"cmp"

	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/internal/base/format"
	"github.com/partsize/partsize/calc/internal/model/measured"
	"github.com/partsize/partsize/calc/placement"
	"github.com/partsize/partsize/calc/units"
)

// jsonFormat is the first field of the JSON. A change that breaks readers raises its number.
const jsonFormat = "partsize-cluster-answer/1"

type courseJSON struct {
	Low  []units.Bytes `json:"low"`
	High []units.Bytes `json:"high"`
}

type crossingJSON struct {
	Percent int64         `json:"percent"`
	At      *units.Millis `json:"t_ms"`
	Surely  *units.Millis `json:"surely_t_ms"`
}

type shareJSON struct {
	Topic    string      `json:"topic"`
	Replicas int         `json:"replicas"`
	Bytes    units.Bytes `json:"bytes"`
}

type dirJSON struct {
	Broker   int32          `json:"broker"`
	Path     string         `json:"dir"`
	Size     *units.Bytes   `json:"size"`
	Offline  bool           `json:"offline"`
	Replicas int            `json:"replicas"`
	Rate     units.ByteRate `json:"bytes_per_second"`
	Peak     units.Bytes    `json:"peak_bytes"`
	PeakAt   units.Millis   `json:"peak_t_ms"`
	Crosses  []crossingJSON `json:"crosses"`
	Filling  []shareJSON    `json:"filling"`
	Internal units.Bytes    `json:"internal_bound_bytes"`
	Course   courseJSON     `json:"allocated"`
}

type brokerJSON struct {
	ID         int32       `json:"broker"`
	Peak       units.Bytes `json:"peak_bytes"`
	OpenFiles  int64       `json:"open_files"`
	MemoryMaps int64       `json:"memory_maps"`
}

type imbalanceJSON struct {
	Largest  int64 `json:"largest"`
	Smallest int64 `json:"smallest"`
	Even     int64 `json:"even"`
	Permille int64 `json:"permille"`
}

type choiceJSON struct {
	Policy string        `json:"policy"`
	Seed   int64         `json:"seed"`
	Bytes  imbalanceJSON `json:"bytes"`
	Rate   imbalanceJSON `json:"bytes_per_second"`
	Full   *units.Millis `json:"first_full_t_ms"`
	Fulls  int           `json:"full_dirs"`
}

type moveJSON struct {
	Partition string       `json:"partition"`
	Broker    int32        `json:"broker"`
	From      string       `json:"from"`
	To        string       `json:"to"`
	At        units.Millis `json:"t_ms"`
	FromPeak  units.Bytes  `json:"from_peak_bytes"`
	Bytes     units.Bytes  `json:"bytes"`
}

type copyJSON struct {
	At       units.Millis  `json:"t_ms"`
	Replicas int           `json:"replicas"`
	Bytes    units.Bytes   `json:"bytes"`
	Written  int64         `json:"bytes_per_second"`
	Takes    *units.Millis `json:"takes_ms"`
}

type returnJSON struct {
	At       units.Millis  `json:"t_ms"`
	Topic    string        `json:"topic"`
	Replicas int           `json:"replicas"`
	First    *units.Millis `json:"first_after_ms"`
	Last     *units.Millis `json:"last_after_ms"`
	Freed    units.Bytes   `json:"freed_bytes"`
}

type answerJSON struct {
	Format   string                `json:"format"`
	Version  string                `json:"kafka_version"`
	Sentence string                `json:"sentence"`
	Horizon  units.Millis          `json:"horizon_ms"`
	Span     units.Millis          `json:"span_ms"`
	Topics   int                   `json:"topics"`
	Replicas int                   `json:"replicas"`
	Classes  int                   `json:"simulated"`
	Peak     units.Bytes           `json:"peak_bytes"`
	PeakAt   units.Millis          `json:"peak_t_ms"`
	Cluster  courseJSON            `json:"allocated"`
	Internal units.Bytes           `json:"internal_bound_bytes"`
	Dirs     []dirJSON             `json:"dirs"`
	Brokers  []brokerJSON          `json:"brokers"`
	Files    *int64                `json:"ulimit"`
	Maps     *int64                `json:"max_map_count"`
	Choices  []choiceJSON          `json:"placement"`
	Seeds    []choiceJSON          `json:"seeds"`
	Moves    []moveJSON            `json:"moves"`
	Copies   []copyJSON            `json:"copies"`
	Returns  []returnJSON          `json:"returns"`
	Inferred []measured.Throughput `json:"inferred"`
	Unknown  []string              `json:"unknown_throughput"`
	Highest  *measured.PerDay      `json:"highest_produce_bytes_per_second"`
	Assumed  []core.Assumption     `json:"assumed"`
	Warnings []string              `json:"warnings"`
}

// JSON returns the result in the format of docs/json/output.md. Times are milliseconds, sizes are
// bytes, and null means never.
func (r *Result) JSON(sentence string, warnings []string) ([]byte, error) {
	span, peak := r.Cluster.Peak()
	return format.JSON(answerJSON{
		Format: jsonFormat, Version: r.Version.String(), Sentence: sentence, Horizon: r.Horizon, Span: r.Span,
		Topics: r.Topics, Replicas: r.Replicas, Classes: r.Classes, Internal: r.Internal,
		Peak: peak, PeakAt: units.Millis(span) * r.Span, Cluster: courseJSON(r.Cluster),
		Files: orNull(r.Limits.OpenFiles), Maps: orNull(r.Limits.MemoryMaps),
		Dirs: convert(r.Dirs, r.dirToJSON),
		Brokers: convert(r.Brokers, func(b Broker) brokerJSON {
			_, peak := b.Peak()
			return brokerJSON{b.ID, peak, b.OpenFiles, b.MemoryMaps}
		}),
		Choices: convert(r.Choices, choiceToJSON),
		Seeds:   convert(r.Draws, choiceToJSON),
		Moves: convert(r.Moves, func(m placement.LevelMove) moveJSON {
			return moveJSON{m.Partition.String(), m.Broker, m.From, m.To, r.MovesAt, m.FromPeak, m.Bytes}
		}),
		Copies: convert(r.Copies, func(c Copy) copyJSON {
			return copyJSON{r.Changes[c.Change].At, c.Replicas, c.Bytes, int64(c.Written), format.TimeOrNull(c.Takes)}
		}),
		Returns: convert(r.Returns, func(t TopicReturn) returnJSON {
			return returnJSON{r.Changes[t.Change].At, t.Topic, t.Replicas, format.TimeOrNull(t.First), format.TimeOrNull(max(t.Last, t.First)), t.Freed}
		}),
		Inferred: measured.Inferred(Sizes(r.layout.runner.d)...), Unknown: r.layout.runner.unknownRates.Names(), Highest: orNull(r.layout.runner.highest),
		Assumed:  append([]core.Assumption{}, r.Assumed...),
		Warnings: append(append([]string{}, warnings...), r.Warnings...),
	})
}

func (r *Result) dirToJSON(d Dir) dirJSON {
	span, peak := d.Peak()
	out := dirJSON{
		Broker: d.Broker, Path: d.Path, Offline: d.Offline, Replicas: d.Replicas, Rate: d.Load.Rate, Peak: peak,
		PeakAt: units.Millis(span) * r.Span, Crosses: []crossingJSON{}, Internal: d.Internal, Course: courseJSON(d.Course),
		Filling: convert(d.Filling, func(s Share) shareJSON { return shareJSON(s) }),
	}
	if d.Size > 0 {
		out.Size = &d.Size
		for k, at := range d.Crosses {
			out.Crosses = append(out.Crosses, crossingJSON{Levels[k], format.TimeOrNull(at), format.TimeOrNull(d.Surely[k])})
		}
	}
	return out
}

func choiceToJSON(c Choice) choiceJSON {
	of := func(i placement.Imbalance) imbalanceJSON {
		return imbalanceJSON{i.Largest, i.Smallest, i.Even, i.Permille()}
	}
	return choiceJSON{c.Policy.String(), c.Seed, of(c.Bytes), of(c.Rate), format.TimeOrNull(c.Full), c.Fulls}
}

// convert maps a slice. The result is never nil, so an empty list is encoded as [].
func convert[From, To any](items []From, f func(From) To) []To {
	out := make([]To, len(items))
	for i, item := range items {
		out[i] = f(item)
	}
	return out
}

func orNull[T ~int64](n T) *T {
	if n == 0 {
		return nil
	}
	return &n
}

// ProblemsJSON returns the JSON answer for invalid input.
func ProblemsJSON(err error, warnings []string) ([]byte, error) {
	type problem struct {
		File string `json:"file"`
		Line *int   `json:"line"`
		Key  string `json:"key"`
		Text string `json:"problem"`
	}
	out := struct {
		Format   string    `json:"format"`
		Problems []problem `json:"problems"`
		Warnings []string  `json:"warnings"`
	}{jsonFormat, []problem{}, append([]string{}, warnings...)}
	for _, p := range ProblemsOf(err) {
		one := problem{File: p.File, Key: cmp.Or(p.Path, p.Setting), Text: p.Says()}
		if p.Line > 0 {
			one.Line = &p.Line
		}
		out.Problems = append(out.Problems, one)
	}
	return format.JSON(out)
}
