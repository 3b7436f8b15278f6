package store

import (
	"cmp"
	"regexp"
	"strconv"
	"strings"

	"github.com/partsize/partsize/app/internal/view"
	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/link"
	"github.com/partsize/partsize/calc/provider"
	"github.com/partsize/partsize/calc/units"
)

// This file gives a unit to a plain number that is typed into a field. Links, files and key=value texts never pass through it.

// usualUnits are for a field that shows no unit. Without one, the number keeps Kafka's unit, as for linger.ms.
//
//text:no
var usualUnits = map[string]string{
	"retention.ms": "d", "local.retention.ms": "d", view.MeasuredRetention: "d", view.MetadataRetention: "d", OldestRecord: "d",
	"segment.ms": "d", "max.compaction.lag.ms": "d", "horizon": "d", "restart.all": "d", "keep": "d",
	"min.compaction.lag.ms": "h", "remote.outage.tolerated": "h",
	"retention.bytes": "GB", "local.retention.bytes": "GB", TopicSize: "GB", PartitionSize: "GB",
	"stored": "GB", "min.free": "GB", "daily.volume": "GB",
	view.FactorKey: "x", "disk": "TB", "segment.bytes": "GiB", "record.value": "kB", view.DiskGrowth: "GB/day",
}

// smallerUnits apply from a number that nobody means in a larger unit, such as a message of 500 kB or a disk of 500 TB.
//
//text:no
var smallerUnits = map[string]struct {
	from float64
	unit string
}{"record.value": {32, "B"}, "disk": {100, "GB"}, "segment.bytes": {2, "MiB"}}

// readLike names the setting whose units another key has.
var readLike = map[string]string{
	view.EachDisk: "disk", "storage": "disk", "disk.max": "disk", view.TotalKey: PerTopic, view.DurationKey: "horizon", view.StartKey: "horizon",
	view.RestoreKey: "horizon",
}

// From these numbers on, a value is in Kafka's own unit: milliseconds or bytes.
const rawTime, rawSize = 10_000, 100_000

var (
	plainNumber    = regexp.MustCompile(`^(\d[\d,]*\.?\d*|\.\d+)$`)
	numberWithUnit = regexp.MustCompile(`^[\d.,]+[\x{a0}\x{202f}]?(\D+)$`)
)

// typing is the field that the user is typing into.
type typing struct {
	field, text string
	first       string // the text before the first key
	unit        string // the last one that the field has shown in full
	lender      string // the text of another field that has that unit, or ""
}

// ReadTyped returns the value that a text in a field stands for. key is the field's setting. shown are the texts that may have its
// unit, such as its value and its placeholder. They count only for the first key, so the unit survives deleting them.
func (s *Store) ReadTyped(field, key, text string, shown ...string) string {
	t := &s.typing
	if t.field != field {
		*t = typing{field: field}
		for i, before := range shown {
			if i > 0 && t.unit == "" {
				t.lender = before
			}
			t.text, t.unit = cmp.Or(t.text, before), cmp.Or(t.unit, unitIn(key, before))
		}
		t.first = t.text
		if key == PerTopic && view.IsFactor(t.text) && !strings.Contains(t.text, "%") && s.ShowsPlan() && view.HasToday(s.Plan.Document) {
			t.unit = "x" //text:no
		}
	}
	if isDeletion := strings.HasPrefix(t.text, text); !isDeletion { // deleting from 5min passes through 5m
		if typed := unitIn(key, withPeriod(key, text, t.unit)); typed != "" {
			t.unit, t.lender = typed, ""
		}
	}
	t.text = text
	return Completed(key, text, nearestUnit(text, t.unit, t.lender))
}

// largerRates follow the units below the usual one of a throughput.
var largerRates = map[string]string{"kB/s": "MB/s", "KB/s": "MB/s", "KiB/s": "MiB/s"} //text:no

// nearestUnit returns the unit in which a number is nearest to the throughput of another field. Below 500kB/s, 1.5 is in MB/s.
func nearestUnit(text, unit, lender string) string {
	const halfway = 32 // to a factor of 1,000
	number, _ := positiveNumber(text)
	if other, _ := positiveNumber(strings.TrimSuffix(strings.TrimSpace(lender), unit)); number*halfway < other {
		return cmp.Or(largerRates[unit], unit)
	}
	return unit
}

// EndTyping makes the next call of [Store.ReadTyped] start from what its field shows.
func (s *Store) EndTyping() { s.typing = typing{} }

// Completed returns a plain number with a unit, or with the usual one of its setting if unit is "". A size that stands for a
// growth gets the period of that unit. Any other text stays as it is.
func Completed(key, text, unit string) string {
	isOfSchedule := key == view.StartKey || key == view.RestoreKey // a large number is a date without hyphens, and no milliseconds
	key, kind := quantityOf(key)
	if percentage := strings.TrimSpace(text) + "%"; key == view.FactorKey && view.IsFactor(percentage) { // it has a sign
		return percentage
	}
	number, ok := positiveNumber(text)
	if !ok {
		return withPeriod(key, text, unit)
	}
	unit = cmp.Or(unit, usualUnits[key])
	switch kind {
	case core.KindDuration:
		if number >= rawTime && !isOfSchedule {
			return text
		}
	case core.KindSize:
		if number >= rawSize {
			return text
		}
		if smaller, ok := smallerUnits[key]; ok && number >= smaller.from && sizeOf(unit) > 2*sizeOf(smaller.unit) { // GiB is as good as GB
			unit = smaller.unit
		}
	case core.KindRate:
		if unit = cmp.Or(unit, "MB/s"); number >= rawSize && key == view.DiskGrowth { //text:no
			unit = "B" + periodOf(unit) //text:no
		} else if number >= rawSize && !view.InRecords("1"+unit) {
			unit = "B/s" //text:no
		}
	case core.KindPercent:
		if (key == link.MaxUsage || key == view.UsedKey) && number < 1 && !view.IsSize("1"+unit) { // a fraction, as in the CLI
			return strconv.FormatFloat(100*number, 'f', -1, 32) + "%"
		}
		unit = cmp.Or(unit, "%")
	}
	if unit == "" {
		return text
	}
	return strings.TrimSuffix(strings.TrimSpace(text), ".") + unit
}

// withPeriod completes a growth of the disks that is only a size. unit is as in [Completed].
func withPeriod(key, text, unit string) string {
	if key, _ = quantityOf(key); key != view.DiskGrowth || !view.IsSize(text) {
		return text
	}
	return strings.TrimSpace(text) + periodOf(unit)
}

// periodOf returns what follows the size in a unit such as "GB/week" or " GB a day". Without one, it is a day.
func periodOf(unit string) string {
	unit = strings.TrimSpace(unit)
	if i := strings.IndexAny(unit, "/ "); i >= 0 {
		return unit[i:]
	}
	return "/day" //text:no
}

// FactorOf returns a throughput as a multiple of today's, such as 1.5x. It returns "" unless both are rates of bytes.
func FactorOf(tried, today string) string {
	perSecond := func(text string) float64 {
		rate, err := units.ParseRate(text)
		if err != nil || rate.Records() || IsPlainNumber(text) {
			return 0
		}
		return float64(rate.PerSecond())
	}
	if perSecond(tried) == 0 || perSecond(today) == 0 {
		return ""
	}
	return factorText(perSecond(tried), perSecond(today))
}

// RawReading says what a plain number of milliseconds or bytes amounts to, such as "7 d". It returns "" for any other text.
func RawReading(key, text string) string {
	if _, ok := positiveNumber(text); !ok {
		return ""
	}
	switch _, kind := quantityOf(key); kind {
	case core.KindDuration:
		if time, err := units.ParseMillis(text); err == nil && time != units.Never {
			return view.Span(time)
		}
	case core.KindSize:
		if size, err := units.ParseBytes(text); err == nil {
			return size.String()
		}
	}
	return ""
}

// quantityOf returns the setting whose units a key has, and their kind. The key may start with a topic or a log directory.
func quantityOf(key string) (string, core.Kind) {
	key = key[strings.LastIndexByte(key, ':')+1:]
	key = cmp.Or(readLike[key], key)
	row, synonym, isSetting := core.SettingOf(key)
	switch {
	case key == link.MaxUsage || key == view.UsedKey:
		return key, core.KindPercent
	case key == view.DiskGrowth:
		return key, core.KindRate
	case key == PeakHours || synonym != nil: // the label or the key names the unit
		return key, core.KindCount
	case row.Kind == core.KindLength:
		return key, core.KindSize
	case isSetting:
		return key, row.Kind
	}
	if option, ok := provider.OptionOf(key); ok {
		return key, option.Kind
	}
	return key, core.KindText
}

// IsPlainNumber reports whether a text is a number without a unit.
func IsPlainNumber(text string) bool { return plainNumber.MatchString(strings.TrimSpace(text)) }

// positiveNumber reads a text without a unit. Kafka's -1 and 0 need none.
func positiveNumber(text string) (number float64, ok bool) {
	if !IsPlainNumber(text) {
		return 0, false
	}
	number, err := strconv.ParseFloat(strings.ReplaceAll(strings.TrimSpace(text), ",", ""), 64)
	return number, err == nil && number > 0
}

// unitIn returns what follows the number in a valid text of a setting, or "".
func unitIn(key, text string) string {
	match := numberWithUnit.FindStringSubmatch(strings.TrimSpace(text))
	if match == nil || strings.Trim(match[1], ".,") == "" {
		return ""
	}
	unit, isValid := match[1], false
	switch key, kind := quantityOf(key); kind {
	case core.KindDuration:
		_, err := units.ParseMillis("1" + unit)
		isValid = err == nil
	case core.KindSize:
		isValid = sizeOf(unit) > 0
	case core.KindRate:
		_, err := units.ParseRate("1" + unit)
		isValid = err == nil || key == Peak && unit == "x"
	case core.KindPercent:
		isShare := strings.HasPrefix(strings.TrimSpace(unit), "%")
		if isShare && key == view.UsedKey { // the rest of a list is no unit
			return "%"
		}
		isValid = isShare || key == view.UsedKey && sizeOf(unit) > 0
	}
	const longestSymbol = 3
	switch symbol := strings.TrimSpace(unit); {
	case !isValid:
		return ""
	case len(symbol) <= longestSymbol || strings.Contains(symbol, "/"): // only a word keeps its space
		return symbol
	}
	return unit
}

// sizeOf returns the bytes in a unit, or 0 if it is no unit of size.
func sizeOf(unit string) units.Bytes {
	size, _ := units.ParseBytes("1" + unit)
	return size
}

// ReadTypedUsage is [Store.ReadTyped] for the usage of today's fullest disk. A plain number over a size may be a size or a percentage, and gets
// the fuller reading. disk is the size of that disk, or "" for the one in the plan.
func (s *Store) ReadTypedUsage(field, text, disk string, shown ...string) string {
	asSize, asShare := s.ReadTyped(field, view.UsedKey, text, shown...), Completed(view.UsedKey, text, "")
	used, err := units.ParseBytes(asSize)
	percent, _ := positiveNumber(text)
	if err != nil || percent == 0 || percent > 100 {
		return asSize
	}
	if percent < 1 { // a fraction
		percent *= 100
	}
	if disk == "" {
		disk = cmp.Or(s.Plan.Document.Baseline, s.Plan.Document).Cluster.Get("disk")
	}
	size, err := units.ParseBytes(disk)
	if err != nil { // the disk is at least as large as what it held before
		size, _ = units.ParseBytes(s.typing.first)
	}
	// A size somewhat above the disk's gets its error, because the user may be about to enter a larger disk.
	const mostDisks = 3
	if share := 100 * float64(used) / float64(size); size > 0 && (share < percent || share > 100*mostDisks) {
		return asShare
	}
	return asSize
}
