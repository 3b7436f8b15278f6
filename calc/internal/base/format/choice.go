package format

import (
	"slices"
	"strings"

	"github.com/partsize/partsize/calc/units"
)

// Choice is the family of units that the settings of a scenario ask for. The zero value asks for none.
type Choice struct {
	units  Units
	byDisk bool // the size of the disks was written with a unit
	bySize bool // so was a measured size, a throughput or a size limit
	byTime bool // there is only a retention time, so the answer is a size for each MB/s
}

// Choose reads the units from the way in which the settings were written. given returns the text of a setting.
func Choose(given func(key string) (string, bool)) Choice {
	if family, known := writtenIn(given("disk")); known {
		return Choice{units: family, byDisk: true}
	}
	has := func(keys ...string) bool {
		return slices.ContainsFunc(keys, func(key string) bool {
			_, ok := given(key)
			return ok
		})
	}
	keys := []string{"topic.size", "partition.size"}
	if !has(keys...) { // otherwise the throughput may have been inferred
		keys = []string{"topic.produce", "produce", "cluster.produce"}
	}
	keys = append(keys, "retention.bytes", "log.retention.bytes")
	for _, key := range keys {
		if family, known := writtenIn(given(key)); known {
			return Choice{units: family, bySize: true}
		}
	}
	for _, key := range keys {
		if text, ok := given(key); ok && countsRecords(text) {
			family, _ := writtenIn(given("record.value"))
			return Choice{units: family, bySize: true}
		}
	}
	sizes := append(keys, "produce.series", "segment.bytes", "log.segment.bytes", "local.retention.bytes")
	return Choice{byTime: has("retention.ms", "log.retention.ms", "log.retention.minutes", "log.retention.hours") && !has(sizes...)}
}

// PerThroughput is the choice for an answer whose sizes are all for each MB/s.
func PerThroughput() Choice { return Choice{units: Decimal, bySize: true} }

// Made reports whether some setting was written with a unit.
func (c Choice) Made() bool { return c.byDisk || c.bySize }

// countsRecords reports whether a text is a throughput in records.
func countsRecords(text string) bool {
	rate, err := units.ParseRate(text)
	return err == nil && rate.Records()
}

// writtenIn returns the family of a size or a throughput, such as "8TB" or "5MiB/s". known is false for a plain number, or if
// nothing was given.
func writtenIn(text string, given bool) (family Units, known bool) {
	size, _, isRate := strings.Cut(text, "/")
	if !given || !strings.ContainsAny(size, "kKmMgGtTpPeE") || isRate && countsRecords(text) {
		return Decimal, false
	}
	if _, err := units.ParseBytes(size); err != nil {
		return Decimal, false
	}
	if strings.ContainsAny(size, "iI") {
		return Binary, true
	}
	return Decimal, true
}

// For returns the units of an answer: those of the disk setting, else those that suit a disk from a file, else those of the
// other sizes. disk is 0 if there is none.
func (c Choice) For(disk units.Bytes, otherwise Units) Units {
	switch {
	case c.byDisk:
		return c.units
	case c.bySize:
		return UnitsOf(disk, c.units)
	}
	return UnitsOf(disk, otherwise)
}

// Sizes is [Choice.For] with binary units as the default, for an answer that also shows the values of settings.
func (c Choice) Sizes(disk units.Bytes) Sizes {
	family := c.For(disk, Binary)
	if c.byTime && disk == 0 {
		family = Decimal
	}
	return Sizes{Units: family, HasDisk: disk > 0 || family == Decimal}
}
