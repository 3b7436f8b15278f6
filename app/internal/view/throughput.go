package view

import (
	"strings"

	"github.com/partsize/partsize/calc/link"
)

// SizeKeys are the settings that give a topic's measured size.
var SizeKeys = []string{"topic.size", "partition.size"}

// MeasuredRetention is the retention time that a size was measured with. If it is not set, that is retention.ms.
const MeasuredRetention = "measured.retention.ms"

// HasThroughput reports whether a topic's settings specify its throughput.
func HasThroughput(settings Pairs) bool { return link.Input(settings).HasThroughput() }

// HasSize reports whether a topic's settings have a measured size.
func HasSize(settings Pairs) bool { return len(settings.Only(SizeKeys...)) > 0 }

// HasVolume reports whether a topic's settings say how much data it has: a throughput, or a measured size.
func HasVolume(settings Pairs) bool { return HasThroughput(settings) || HasSize(settings) }

// HasSizeLimit reports whether a topic's settings, with those of the brokers, set a retention size.
func HasSizeLimit(settings Pairs) bool {
	in := link.Input(settings)
	isLimit := func(key string) bool { return !strings.HasPrefix(strings.TrimSpace(in.Get(key)), "-") }
	return isLimit("retention.bytes") || isLimit("local.retention.bytes")
}

// MeasuredPanel explains the main topic's measured size. The service's defaults apply if the request names one.
var MeasuredPanel = Panel[Measured]{Name: "measured", Background: true}

// Measured is what a measured size says about a topic.
type Measured struct {
	PerTopic, PerPartition Inferred // empty if a throughput was specified, or if the size says nothing about it
	Agreement              string   // with the specified throughput

	// The parts of the size. Meter is empty if the settings do not tell them apart.
	Title, Caption string
	Meter          []MeterPart
}

// Inferred is the throughput that a measured size implies.
type Inferred struct {
	Rate  string // the value that results use; "" if there is only a lower bound
	Range string
}
