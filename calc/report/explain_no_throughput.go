package report

import (
	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/internal/base/format"
	"github.com/partsize/partsize/calc/internal/model/measured"
	"github.com/partsize/partsize/calc/internal/model/outcome"
	"github.com/partsize/partsize/calc/units"
)

// This file describes an answer without a throughput. Its simulation is only an example, so nothing may predict from it.

// atExample introduces a statement about the example.
func atExample(a *core.Answer) string {
	return "At an example throughput of " + format.NoBreak(a.Scenario.TopicRate().Scaled(1, a.Scenario.Partitions()).String()) + " per partition"
}

// whyNoThroughput returns the sentences that say why an answer is an example.
func whyNoThroughput(a *core.Answer) string {
	size := outcome.Placed(a).Measured
	if size == nil {
		return "No throughput was specified. " + measured.HowToSpecify("")
	}
	why, next := size.WhyUnknown("")
	text := "The measured " + sizeText(a, size.AllReplicas()) + " does not give the throughput, because " + why + "."
	if size.Low > 0 {
		text += " The throughput is " + size.Range(outcome.SizesOf(a).Units) + "."
	}
	return text + " " + next
}

type jsonSizeLimit struct {
	Replica units.Bytes  `json:"replica_bytes"`
	Dir     *units.Bytes `json:"fullest_log_dir_bytes,omitempty"`
}

// limitOf returns the size limit of an example, or nil.
func limitOf(a *core.Answer) *jsonSizeLimit {
	l, limited := outcome.SizeLimitOf(a)
	if !limited || !outcome.IsExample(a) {
		return nil
	}
	out := &jsonSizeLimit{Replica: l.Replica}
	if l.Dir.Peak > 0 {
		out.Dir = &l.Dir.Peak
	}
	return out
}
