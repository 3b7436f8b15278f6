package diff

import (
	"cmp"
	"encoding/json"
	"fmt"

	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/internal/base/format"
	"github.com/partsize/partsize/calc/internal/cluster"
	"github.com/partsize/partsize/calc/internal/load/pullrequest"
	"github.com/partsize/partsize/calc/units"
)

// jsonFormat names the format, which docs/json/output.md describes.
const jsonFormat = "partsize-diff/1"

type resultJSON struct {
	Format     string `json:"format"`
	Headline   string `json:"headline"`
	Fails      bool   `json:"fails"`
	Deletes    bool   `json:"deletes_records"`
	LimitBytes struct {
		Before units.Bytes `json:"before"`
		After  units.Bytes `json:"after"`
	} `json:"limit_bytes"`
	Increase         units.Bytes       `json:"increase_bytes"`
	MaxIncrease      *units.Bytes      `json:"max_increase_bytes"`
	IncreaseExceeded bool              `json:"max_increase_exceeded"`
	Disk             *diskJSON         `json:"disk"`
	Topics           []topicJSON       `json:"topics"`
	Cluster          []Setting         `json:"cluster"`
	Departures       []departureJSON   `json:"departures"`
	Unchanged        int               `json:"unchanged_topics"`
	Assumed          []core.Assumption `json:"assumed"`
	Warnings         []string          `json:"warnings"`
}

type topicJSON struct {
	Name        string       `json:"name"`
	Change      string       `json:"change"`
	Basis       Basis        `json:"basis"`
	BeforeBasis *Basis       `json:"before_basis"`
	Before      *units.Bytes `json:"before_bytes"`
	After       *units.Bytes `json:"after_bytes"`
	Settings    []Setting    `json:"settings"`
	Flags       []Flag       `json:"flags"`
}

type departureJSON struct {
	Outcome string `json:"outcome"`
	Topic   string `json:"topic,omitempty"`
	Pool    string `json:"pool,omitempty"`
}

var outcomeNames = map[pullrequest.Outcome]string{
	pullrequest.Renamed: "resource_renamed", pullrequest.Recreated: "recreated", pullrequest.Protected: "destroy_prevented",
	pullrequest.PartitionsRefused: "partitions_refused", pullrequest.NameRefused: "name_refused", pullrequest.StorageRefused: "storage_refused",
	pullrequest.CannotShrink: "cannot_shrink", pullrequest.ReplicasStay: "needs_reassignment", pullrequest.Unaltered: "not_altered",
	pullrequest.NameReplaced: "name_replaced", pullrequest.TieringRefused: "tiering_refused",
	pullrequest.Replaced: "replaced", pullrequest.Rejected: "rejected", pullrequest.MayReplace: "may_be_replaced", pullrequest.ConfigsStay: "configs_may_stay",
	pullrequest.CannotGrow: "cannot_grow", pullrequest.Ignored: "ignored", pullrequest.Retained: "retained",
}

type diskJSON struct {
	Broker    *int32  `json:"broker"`
	LogDir    *string `json:"log_dir"`
	Before    dirJSON `json:"before"`
	After     dirJSON `json:"after"`
	MaxUsage  int64   `json:"max_disk_usage_permille"`
	Exceeded  bool    `json:"exceeded"`
	Uncounted int     `json:"uncounted_topics"`
}

type dirJSON struct {
	Peak  units.Bytes `json:"peak_bytes"`
	Size  units.Bytes `json:"size_bytes"`
	Usage int64       `json:"usage_permille"`
}

// JSON returns the result as partsize-diff/1, with the verdict of the whole answer.
func (r *Result) JSON(headline string, fails bool) ([]byte, error) {
	out := resultJSON{
		Format: jsonFormat, Headline: headline, Fails: fails, Increase: r.Increase(), MaxIncrease: r.MaxIncrease,
		IncreaseExceeded: r.ExceedsMaxIncrease(), Topics: []topicJSON{}, Unchanged: r.Unchanged,
		Cluster: []Setting{}, Departures: []departureJSON{}, Assumed: list(r.Assumed), Warnings: list(r.Warnings),
	}
	out.Deletes = r.deletesRecords() || r.mayLoseRecords()
	out.LimitBytes.Before, out.LimitBytes.After = r.Before, r.After
	for _, b := range r.brokerChanges {
		out.Cluster = append(out.Cluster, Setting{b.Key, fmt.Sprint(b.Before), fmt.Sprint(b.After)})
	}
	out.Cluster = append(out.Cluster, r.defaults.Settings...)
	for _, t := range r.Topics {
		topic := topicJSON{
			Name: t.Name, Change: t.change(), Basis: cmp.Or(t.After.Basis, t.Before.Basis),
			Before: t.Before.bytesOrNull(), After: t.After.bytesOrNull(), Settings: list(t.Settings), Flags: list(t.Flags),
		}
		if t.before != nil {
			topic.BeforeBasis = &t.Before.Basis
		}
		out.Topics = append(out.Topics, topic)
	}
	for _, d := range r.Departures {
		out.Departures = append(out.Departures, departureJSON{outcomeNames[d.Outcome], d.Topic, d.Pool})
	}
	if d := r.Disk; d != nil {
		out.Disk = &diskJSON{Before: d.Before.json(), After: d.After.json(), MaxUsage: d.Limit.Share / 10, Exceeded: d.Exceeded || d.lags, Uncounted: len(d.uncounted)}
		if d.Located {
			out.Disk.Broker, out.Disk.LogDir = &d.After.Broker, &d.After.Path
		}
	}
	return format.IndentedJSON(out)
}

func (f Figure) bytesOrNull() *units.Bytes {
	if f.Basis == Unbounded {
		return nil
	}
	return &f.Bytes
}

func (d Dir) json() dirJSON {
	size := d.amount().Size
	return dirJSON{d.Peak, size, format.Permille(d.Peak, size)}
}

// ProblemsJSON returns the JSON answer for invalid input.
func ProblemsJSON(err error, warnings []string) ([]byte, error) {
	data, err := cluster.ProblemsJSON(err, warnings)
	var out struct {
		Format   string          `json:"format"`
		Problems json.RawMessage `json:"problems"`
		Warnings json.RawMessage `json:"warnings"`
	}
	if err = cmp.Or(err, json.Unmarshal(data, &out)); err != nil {
		return nil, err
	}
	out.Format = jsonFormat
	return format.IndentedJSON(out)
}

// list returns items that are encoded as [] if there are none.
func list[T any](items []T) []T { return append([]T{}, items...) }
