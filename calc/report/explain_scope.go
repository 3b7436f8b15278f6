package report

import (
	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/internal/base/textfmt"
	"github.com/partsize/partsize/calc/internal/model/outcome"
	"github.com/partsize/partsize/calc/units"
)

// Copies describes the number of replicas in the topic, such as "12 partitions × 3 replicas".
func Copies(s core.Scenario) string {
	p, r := s.Partitions(), s.ReplicationFactor()
	return Number(p) + textfmt.Plural(p, " partition", " partitions") + " × " + Number(r) + textfmt.Plural(r, " replica", " replicas")
}

// perPartition states the scope of a figure from the timeline. It starts with a space.
func perPartition(a *core.Answer) string {
	if a.Scenario.Skewed() {
		return " for the hottest partition"
	}
	return " per partition"
}

// BatchText describes the average batch, such as "15 records per batch, 1037 B per record on disk".
func BatchText(a *core.Answer) string {
	b := a.Scenario.Batch()
	records := thousandthsText(b.MilliRecords) + " records per batch"
	if (b.MilliRecords+50)/100 == 10 {
		records = "1 record per batch"
	}
	return records + ", " + thousandthsText(b.MilliBytesPerRecord) + space + "B per record on disk"
}

// Assumptions returns the inputs that the answer depends on and that nobody specified. The result is never nil.
func Assumptions(a *core.Answer) []core.Assumption { return outcome.Assumptions(a) }

// TopicPeak returns the peak disk usage of all partitions and replicas.
func TopicPeak(a *core.Answer) units.Bytes { return outcome.TopicPeak(a) }

// BrokerPeak returns the peak disk usage of the fullest broker. If no broker count was given, that broker has
// one replica of every partition.
func BrokerPeak(a *core.Answer) units.Bytes { return outcome.BrokerPeak(a) }

// Times returns b × n, saturating at the largest int64.
func Times(b units.Bytes, n int64) units.Bytes { return outcome.Times(b, n) }
