package solver

import (
	"fmt"
	"slices"
	"strings"

	"github.com/partsize/partsize/calc/internal/base/format"
	"github.com/partsize/partsize/calc/internal/base/intmath"
	"github.com/partsize/partsize/calc/internal/base/textfmt"
	"github.com/partsize/partsize/calc/internal/cluster"
	"github.com/partsize/partsize/calc/internal/question/fit"
	"github.com/partsize/partsize/calc/units"
)

// This file writes the factors of a sum's products, so that a reader can check them.

// topicFormula returns the factors of a topic's product, which is printed in some unit.
func (s *sheet) topicFormula(c *clusterSum, t topicSum, unit format.Unit) string {
	l, replicas := c.first(t), textfmt.Count(t.Replication, "replica", "replicas")
	p := &format.Product{Unit: unit, Bytes: t.product}
	if used := cluster.DiskUsageOf(s.problem.Topics()); used != nil && used.Name == t.Name && cluster.SizeOf(used).Applies() {
		isChanged := func(c cluster.TopicChange) bool { return c.Name == t.Name && c.IsTouched }
		if delta := cluster.DeltaOf(s.problem.Topics()); delta != nil && slices.ContainsFunc(delta.Topics(), isChanged) {
			return "today's data at the new settings, with all replicas"
		}
		return "from today's usage, with all replicas"
	}
	if slices.Contains(cluster.NamesOf(cluster.UnsizedTopics(s.problem.Topics())), t.Name) {
		return "counted with the stored data"
	}
	switch t.basis {
	case byMeasuredSize:
		return "current size, without a throughput"
	case bySizeLimit:
		size := p.Size(format.UnitsOf(l.limit, s.problem.Units()), int64(l.limit), 1)
		return fmt.Sprintf("%s limit × %s × %s", size, textfmt.Count(len(t.Profiles), "partition", "partitions"), replicas)
	case byKeys:
		k, _ := l.Scenario.Compaction()
		return fmt.Sprintf("%s keys × %s × %s", p.Count(intmath.Mul(k.Keys, int64(len(t.Profiles))), 1), s.recordFactors(p, l.record), replicas)
	}
	rate, _ := c.rates(t)
	return fmt.Sprintf("%s × %s × %s", s.rateFactors(p, t.Name, l, rate), format.ExactDuration(l.retention), replicas)
}

var periodsPerDay = map[string]int64{"/s": 86_400, "/min": 1440, "/h": 24, "/d": 1}

// rateFactors formats a throughput, with the size of a record if it counts records.
func (s *sheet) rateFactors(p *format.Product, topic string, l *replicaLoad, rate units.Rate) string {
	const days = 1000 // whole records per day would be too coarse
	perDay, sizeUnits := during(rate, units.Day), s.rateUnits(topic)
	switch {
	case rate.Records():
		// The rate is shown for the shortest period in which it is a round number. Less than one record a day is shown per day.
		_, period := format.PerPeriod(perDay)
		if perDay == 0 {
			period = "/d"
		}
		return fmt.Sprintf("%s%s × %s", p.Count(during(rate, days*units.Day), days*periodsPerDay[period]), period, s.recordFactors(p, l.record))
	case isDailyVolume(sizeUnits, units.Bytes(perDay)) || 0 < perDay && perDay < periodsPerDay["/s"]:
		// 400 GB/d is clearer than 4.63 MB/s, and less than 1 B/s can only be shown per day.
		return p.Size(sizeUnits, perDay, 1) + "/d"
	}
	return p.Size(sizeUnits, perDay, periodsPerDay["/s"]) + "/s"
}

// rateUnits returns the units in which a topic's throughput was typed, and otherwise those of the answer.
func (s *sheet) rateUnits(topic string) format.Units {
	// The topic's own setting comes first. A value without a prefix, such as 500/s, does not tell decimal units from binary ones.
	for _, name := range []string{topic, ""} {
		for _, key := range []string{"topic.produce", "produce"} {
			text := s.problem.Input().Typed.Of(name).Get(key)
			if size, _, _ := strings.Cut(text, "/"); strings.ContainsAny(strings.ToUpper(size), "KMGTP") {
				return fit.UnitsOfText(text)
			}
		}
	}
	return s.problem.Units()
}

// isDailyVolume reports whether the bytes of a day are a round figure, unlike those of a second.
func isDailyVolume(units format.Units, daily units.Bytes) bool {
	return daily%86_400 != 0 && daily == units.Down(daily)
}

// recordFactors returns a record's part of a formula, such as "500 B ÷ 4".
func (s *sheet) recordFactors(p *format.Product, r fit.Record) string {
	if r.Compressed == r.Plain { // no compression, so there is no ratio to divide by
		return r.Size(s.problem.Units())
	}
	return fmt.Sprintf("%s ÷ %s", r.Size(s.problem.Units()), p.Divisor(r.Plain, max(r.Compressed, 1)))
}

// dividend returns the total of the topics as it is divided among the disks. It is as precise as the unit of the result.
func dividend(total format.Sum, result format.Unit) format.Sum {
	if total.Unit.Size <= result.Size {
		return total
	}
	return format.Sum{Unit: result, Bytes: total.Bytes, IsWhole: total.Bytes >= 1000*result.Size}
}
