package view

import (
	"strings"

	"github.com/partsize/partsize/calc/answer"
	"github.com/partsize/partsize/calc/link"
	"github.com/partsize/partsize/calc/units"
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

// AsksOnlyAboutMetadata is [answer.AsksOnlyAboutMetadata] for a topic's settings.
func AsksOnlyAboutMetadata(settings Pairs) bool {
	return answer.AsksOnlyAboutMetadata(link.Input(settings))
}

// MeasuredPanel has the throughput that the main topic's measured size implies, in both scopes. It is empty if there is none.
var MeasuredPanel = Panel[Pairs]{Name: "measured", Batched: true}

// RecordsPerSecond completes a count that is typed into a field for messages.
const RecordsPerSecond = " records/s" //text:no

// InRecords reports whether a throughput counts records, even if that count is invalid.
func InRecords(throughput string) bool {
	rate, err := units.ParseRate(throughput)
	return err == nil && rate.Records() || strings.HasSuffix(throughput, RecordsPerSecond)
}

// IsFactor reports whether a throughput is relative to today's, such as 2x or +30%.
func IsFactor(text string) bool { return answer.IsThroughputFactor(text) }
