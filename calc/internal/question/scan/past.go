package scan

import (
	"fmt"

	"github.com/partsize/partsize/calc"
	"github.com/partsize/partsize/calc/internal/base/format"
	"github.com/partsize/partsize/calc/internal/model/estimate"
	"github.com/partsize/partsize/calc/internal/model/traffic"
)

// This file describes the past throughput of the topics.

// notableGrowth is the daily change of a throughput, in thousandths, from which it is mentioned.
const notableGrowth = 5

// observation returns a sentence about a change of a topic's traffic that the forecast rests on, or "". A Doubt means that the log may hide
// traffic. [topic.doubt] has the sentence for that, and a claim that purges go on, or that the topic has stopped, would contradict it.
func (t *topic) observation() string {
	c, growth := t.estimate.Change, t.estimate.Shape.Growth()
	isPurgedByClient := t.estimate.IsPurged() && !estimate.IsRepartition(t.Name) // for a repartition topic, that is normal
	lasted := roundedDown(c.For)
	switch {
	case t.rate.Source == sourceSetting: // the forecast uses the typed throughput instead
		return ""
	case isPurgedByClient && t.rate.Mean > 0 && t.estimate.Doubt == 0: // without writes, the forecast does not depend on purges
		return fmt.Sprintf("A client deleted records of %s during the scan, and is assumed to go on doing so.", t.Name)
	case t.estimate.Repacked > 0: // the producer puts the same data into more or fewer records
		return fmt.Sprintf("The record size of %s changed %s ago, and its record count changed the other way.", t.Name, lasted)
	case t.hasRisen() && c.Live > 0: // Live is set only if the scan saw much more than the recent average
		return fmt.Sprintf("%s received %s its usual traffic during the scan, and %s in the last %s.", t.Name, multiple(c.Live), multiple(c.Ratio), lasted)
	case t.hasRisen() && c.Ratio > 0: // Ratio is 0 if there was no traffic to compare with
		return fmt.Sprintf("%s has received %s its usual traffic for %s.", t.Name, multiple(c.Ratio), lasted)
	case t.hasRisen():
		return fmt.Sprintf("%s has received traffic for %s, and none before.", t.Name, lasted)
	case c.Kind == traffic.Fell:
		return fmt.Sprintf("%s has received only %s of its usual traffic for %s, and is assumed to stay there.", t.Name, format.Percent(c.Ratio), lasted)
	case c.Kind == traffic.Dipped:
		return fmt.Sprintf("%s has received only %s of its usual traffic for %s, and is assumed to recover.", t.Name, format.Percent(c.Ratio), lasted)
	case c.Kind == traffic.Stopped && t.estimate.Doubt == 0:
		return fmt.Sprintf("%s has received nothing for %s, and is assumed to have stopped.", t.Name, lasted)
	case c.Kind == traffic.Burst:
		return fmt.Sprintf("%s received %s its usual traffic for %s, which is not expected again.", t.Name, multiple(c.Ratio), lasted)
	case growth >= notableGrowth:
		return fmt.Sprintf("The traffic of %s grows by %d.%d %% per day.", t.Name, growth/10, growth%10)
	case growth <= -notableGrowth:
		return fmt.Sprintf("The traffic of %s falls by %d.%d %% per day.", t.Name, -growth/10, -growth%10)
	}
	return ""
}

// hasRisen reports whether the traffic of a topic is above its usual level now.
func (t *topic) hasRisen() bool {
	return t.estimate.Change.Kind == traffic.Rose || t.estimate.Change.Kind == traffic.Spiked
}

// multiple formats a ratio in thousandths, such as "3 times" or "1.5 times". From 5 on, it has no decimal.
func multiple(ratio int64) string {
	if tenths := (ratio + 50) / 100; tenths < 50 && tenths%10 != 0 {
		return fmt.Sprintf("%d.%d times", tenths/10, tenths%10)
	}
	return fmt.Sprintf("%d times", (ratio+500)/1000)
}

// observations returns the sentences about the topics whose traffic can matter for a disk, the largest first. dips are the sentences that
// change no forecast noticeably.
func (m *model) observations() (changes, dips []string) {
	var total calc.Bytes
	for _, t := range m.topics {
		total = sum(total, t.bytes)
	}
	for _, t := range m.largest {
		// The sentences about a new record size and about purges come before that about a dip, and do affect the forecast.
		isOnlyDip := t.estimate.Change.Kind == traffic.Dipped && t.estimate.Repacked == 0
		switch text := t.observation(); {
		case text == "" || t.weight() <= total/minorShare: // its size and a week of its writes are a minor share of the cluster
		case t.Internal && t.bytes < calc.MiB, isOnlyDip && !t.estimate.IsPurged():
			dips = append(dips, text)
		default:
			changes = append(changes, text)
		}
	}
	const most = 5
	return changes[:min(len(changes), most)], dips[:min(len(dips), most)]
}
