package observe

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"

	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/internal/base/format"
	"github.com/partsize/partsize/calc/internal/base/textfmt"
	"github.com/partsize/partsize/calc/internal/model/effect"
	"github.com/partsize/partsize/calc/inventory"
	"github.com/partsize/partsize/calc/units"
)

// Difference is a default of topics for which the properties files of some brokers have another value than Kafka reports. Without a
// report, they are compared with the other brokers' files.
type Difference struct {
	Key           string  // of the topic config
	InFile, Other string  // in Kafka's notation
	Brokers       []int32 // nil if the file may be that of any broker
	Topics        []string

	IsUnset        bool // the file leaves the default to Kafka
	IsReported     bool // Other is from kafka-configs.sh
	AppliesAtStart bool // the brokers may run with Other until they start again

	place inventory.Place
}

func (d Difference) isLike(other Difference) bool {
	return d.InFile == other.InFile && d.Other == other.Other && d.IsUnset == other.IsUnset
}

// IsOf reports whether the file may be that of a broker. A broker with a negative ID may be any.
func (d Difference) IsOf(broker int32) bool {
	return d.Brokers == nil || broker < 0 || slices.Contains(d.Brokers, broker)
}

// Lost returns the records that a start deletes, as a noun phrase, or "".
func (d Difference) Lost() string {
	if !d.AppliesAtStart || !effect.MayKeepLess(d.Key, d.Other, d.InFile) {
		return ""
	}
	topics := cmp.Or(textfmt.And(textfmt.First(d.Topics, 2)), "any topic without an override")
	switch d.Key {
	case "retention.ms":
		return fmt.Sprintf("the records of %s that are older than %s", topics, d.shown(d.InFile))
	case "retention.bytes":
		return fmt.Sprintf("the records of %s beyond %s per partition", topics, d.shown(d.InFile))
	case "cleanup.policy":
		return fmt.Sprintf("the records of %s that the policy %s does not keep", topics, d.InFile)
	case "min.compaction.lag.ms":
		return fmt.Sprintf("the replaced values of %s that are older than %s", topics, d.shown(d.InFile))
	case "delete.retention.ms":
		return fmt.Sprintf("the tombstones of %s after %s", topics, d.shown(d.InFile))
	}
	return "" // a local retention leaves the records in remote storage, and a roll deletes none
}

// Restoring returns the line of a properties file that keeps the reported value. Its unit wins over the others.
func (d Difference) Restoring() string {
	row, _, _ := core.SettingOf(d.Key)
	return row.Inherits[0].Key + "=" + d.Other
}

// Clause names both values, and what a start would delete.
func (d Difference) Clause() string {
	file, value := "the properties file", d.shown(d.InFile)
	if d.Brokers != nil {
		var ids []string
		for _, id := range d.Brokers {
			ids = append(ids, strconv.Itoa(int(id)))
		}
		file = fmt.Sprintf(textfmt.Plural(len(ids), "the properties file of broker %s", "the properties file of each of the brokers %s"),
			textfmt.And(textfmt.First(ids, 4)))
	}
	if d.IsUnset {
		value = fmt.Sprintf("Kafka's default of %s", value)
	}
	switch lost := d.Lost(); {
	case lost != "":
		return fmt.Sprintf("kafka-configs.sh reports %s for %s, but %s has %s, so a start deletes %s", d.shown(d.Other), d.Key, file, value, lost)
	case d.IsReported:
		return fmt.Sprintf("kafka-configs.sh reports %s for %s, but %s has %s; the value that keeps more data counts", d.shown(d.Other), d.Key, file, value)
	}
	return fmt.Sprintf("%s has %s for %s, and another one has %s; the value that keeps more data counts for all brokers", file, value, d.Key, d.shown(d.Other))
}

// shown returns a value with its unit.
func (d Difference) shown(value string) string {
	row, _, _ := core.SettingOf(d.Key)
	n, err := strconv.ParseInt(value, 10, 64)
	switch {
	case err != nil:
		return cmp.Or(value, "no policy")
	case n == -2:
		return "no local limit"
	case n < 0:
		return "no limit"
	case row.Kind == core.KindSize:
		return format.Binary.Size(units.Bytes(n))
	}
	return format.Duration(units.Millis(n))
}
