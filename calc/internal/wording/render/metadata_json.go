package render

import (
	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/internal/base/intmath"
	"github.com/partsize/partsize/calc/internal/base/textfmt"
	"github.com/partsize/partsize/calc/sim"
	"github.com/partsize/partsize/calc/units"
)

const metadataFormat = "partsize-metadata-check/1"

// metadataJSON is the format partsize-metadata-check/1. Times are milliseconds from the start, and sizes are bytes.
// null means never, unlimited or unknown.
type metadataJSON struct {
	Format    string              `json:"format"`
	Verdict   string              `json:"verdict"`
	Sentence  string              `json:"sentence"`
	Unsafe    bool                `json:"unsafe"`
	From      *units.Millis       `json:"at_risk_from_ms"`
	Covered   bool                `json:"safe_in_any_traffic"`
	Retention *units.Millis       `json:"retention_ms"`
	Horizon   units.Millis        `json:"horizon_ms"`
	Topics    []metadataTopicJSON `json:"topics"`
	Restart   *restartJSON        `json:"restart"`
	Least     *leastJSON          `json:"least_safe"`
	Disk      *metadataDisksJSON  `json:"disk"`
	Traps     []trapJSON          `json:"traps"`
	Assumed   []core.Assumption   `json:"assumed"`
	Warnings  []string            `json:"warnings"`
}

type metadataTopicJSON struct {
	Topic      string      `json:"topic"`
	Partitions int64       `json:"partitions"`
	AtRisk     bool        `json:"at_risk"`
	Segments   int64       `json:"segments_at_risk"`
	Stored     units.Bytes `json:"bytes_at_risk"`
	First      *windowJSON `json:"first,omitempty"`
}

type windowJSON struct {
	Partition int64         `json:"partition"`
	Metadata  int64         `json:"metadata_partition"`
	Base      units.Offset  `json:"base"`
	Stored    units.Bytes   `json:"bytes"`
	Newest    units.Millis  `json:"newest_record_ms"`
	Started   units.Millis  `json:"copy_started_ms"`
	Lost      units.Millis  `json:"lost_ms"`
	By        sim.Reason    `json:"lost_by"`
	Deleted   *units.Millis `json:"deleted_ms"`
}

type restartJSON struct {
	At       units.Millis `json:"t_ms"`
	Chosen   bool         `json:"chosen"`
	Segments int64        `json:"segments"`
	Stored   units.Bytes  `json:"bytes"`
	Cost     string       `json:"cost_a_month"`
	Price    string       `json:"price"` // per GiB-month
}

type leastJSON struct {
	Retention *units.Millis  `json:"retention_ms"`
	Why       string         `json:"why,omitempty"`
	Advised   *units.Millis  `json:"recommended_ms"`
	Terms     []timeTermJSON `json:"terms"`
	Without   []timeTermJSON `json:"not_counted"`
}

type timeTermJSON struct {
	Name string        `json:"name"`
	Time *units.Millis `json:"ms,omitempty"`
	Why  string        `json:"why"`
	Keys []string      `json:"keys"`
}

type metadataDisksJSON struct {
	Now       metadataDiskJSON `json:"now"`
	Advised   metadataDiskJSON `json:"recommended"`
	Unlimited metadataDiskJSON `json:"unlimited"`
	PerYear   units.Bytes      `json:"bytes_written_a_year"`
	Events    int64            `json:"events_a_year"`
}

type metadataDiskJSON struct {
	Retention *units.Millis `json:"retention_ms"`
	PerBroker units.Bytes   `json:"bytes_a_broker"`
	Total     units.Bytes   `json:"bytes"`
}

type trapJSON struct {
	Kind  core.TrapKind `json:"kind"`
	Topic string        `json:"topic,omitempty"`
	Key   string        `json:"key"`
	Value string        `json:"value"`
	Why   string        `json:"why"`
	Way   string        `json:"fix"`
}

// some returns nil for a time that is never reached or unlimited.
func some(m units.Millis) *units.Millis {
	if m == units.Never || m < 0 {
		return nil
	}
	return &m
}

func metadataJSONOf(f *core.MetadataFinding, assumed []core.Assumption, warnings []string) metadataJSON {
	j := metadataJSON{
		Format: metadataFormat, Verdict: verdictCodes[f.Verdict], From: some(f.From), Covered: f.Covered,
		Retention: some(f.Retention), Horizon: f.Horizon, Topics: []metadataTopicJSON{}, Traps: []trapJSON{},
		Restart: &restartJSON{f.Restart.At, f.Chosen, f.Restart.Segments, f.Restart.Stored, money(f.Restart.Cost), textfmt.Decimal(f.Price, 9)},
		Least:   &leastJSON{Retention: some(f.Least.Time), Why: f.Least.Why, Advised: some(f.Least.Advised)},
		Disk: &metadataDisksJSON{diskOfMetadata(f.Disk), diskOfMetadata(f.Advised), diskOfMetadata(f.Default),
			f.PerYear, f.Events},
		Assumed:  append([]core.Assumption{}, assumed...),
		Warnings: append([]string{}, warnings...),
	}
	for i := range f.Topics {
		t := &f.Topics[i]
		one := metadataTopicJSON{Topic: t.Name, Partitions: t.Partitions, AtRisk: t.AtRisk(), Segments: t.Segments, Stored: t.Stored}
		if w := t.First; t.AtRisk() {
			one.First = &windowJSON{w.Partition, w.MetadataPartition, w.Base, w.Stored, w.Newest, w.Started, w.Lost, w.LostBy, some(w.Deleted)}
		}
		j.Topics = append(j.Topics, one)
	}
	for _, term := range f.Least.Terms {
		j.Least.Terms = append(j.Least.Terms, timeTermJSON{term.Name, &term.Time, term.Why, term.Keys})
	}
	for _, term := range f.Least.Without {
		j.Least.Without = append(j.Least.Without, timeTermJSON{term.Name, nil, term.Why, term.Keys})
	}
	for _, trap := range f.Traps {
		j.Traps = append(j.Traps, trapJSON{trap.Kind, trap.Topic, trap.Key, trap.Found, trap.Why, trap.Way})
	}
	return j
}

func diskOfMetadata(d core.MetadataDisk) metadataDiskJSON {
	return metadataDiskJSON{some(d.Retention), d.PerBroker, d.Total}
}

// money formats billionths with two decimals, rounded up.
func money(billionths int64) string {
	return textfmt.Fixed(intmath.MulDivUp(billionths, 1, 10_000_000), 2)
}

// verdictCodes are the values of "verdict". Unlike the names of the verdicts, they are never translated.
//
//text:no
var verdictCodes = [...]string{core.VerdictSafe: "safe", core.VerdictAtRisk: "at risk", core.VerdictUnbounded: "unbounded growth"}
