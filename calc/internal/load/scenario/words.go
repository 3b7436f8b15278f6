package scenario

import (
	"fmt"
	"maps"
	"slices"
	"strconv"
	"strings"

	"github.com/partsize/partsize/calc/conf"
	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/internal/base/figure"
	"github.com/partsize/partsize/calc/internal/base/intmath"
	"github.com/partsize/partsize/calc/internal/base/names"
	"github.com/partsize/partsize/calc/internal/base/textfmt"
	"github.com/partsize/partsize/calc/internal/cluster"
	"github.com/partsize/partsize/calc/internal/parse/notation"
	"github.com/partsize/partsize/calc/kafkaconf"
	"github.com/partsize/partsize/calc/link"
	"github.com/partsize/partsize/calc/units"
)

// This file applies what the words of a setting say beyond its key and its value.

// words is what a scenario remembers of them.
type words struct {
	ignored     []IgnoredKey
	ambiguous   []Ambiguity
	readings    []Reading
	averages    []string // the topics, or "" for all, whose throughput includes the daily peak
	equalTopics int64    // topics=N, or 0
	factors     []peakFactor
	limit       conf.Edit // a name with two meanings, and the usage limit that it has set
	// brokerGrowth is a disk.growth that was typed per broker, until [draft.withCheckedGrowth] has seen the disks.
	brokerGrowth conf.Edit
	// statedIgnored and statedLimits are like ignored and limit, for the names that [statedTopics] remember.
	statedIgnored []IgnoredKey
	statedLimits  conf.Edits
}

// peakFactor is a daily peak that was typed as a multiple of the throughput, such as 3x.
type peakFactor struct{ typed, rate conf.Edit }

// peakRates turns each peak that is a multiple of a throughput into a rate.
func peakRates(settings conf.Edits) conf.Edits {
	return link.Pairs(notation.WithPeakRates(link.PairsOf(settings))).Edits()
}

// withPeakFactors returns new settings with the daily peak for each throughput among them, if the old peak was a multiple of the old one.
func (r *reader) withPeakFactors(settings conf.Edits) conf.Edits {
	for _, peak := range r.in.words.factors {
		if !slices.Contains(r.in.Settings, peak.rate) || settings.Of(peak.rate.Topic).Has(peak.rate.Key) {
			continue
		}
		if rate := peakRates(slices.Concat(conf.Edits{peak.typed}, settings))[0]; rate != peak.typed {
			settings = append(settings, rate)
			r.in.words.factors = append(slices.Clip(r.in.words.factors), peakFactor{peak.typed, rate})
		}
	}
	return settings
}

// IgnoredKey is a name that looks like a broker's key, but that Kafka ignores.
type IgnoredKey struct {
	Typed, Real string
	Applied     bool // the answer still uses its value, because it is not from a config file
}

// Reading is a setting whose value may be meant otherwise, such as 2mb/s, with the warning that says how it was read.
type Reading struct {
	Typed   conf.Edit
	Warning string
}

// Readings returns those of the input, and of today's side if it is a plan with a change.
func (s *Scenario) Readings() []Reading {
	if today, _ := s.PlannedChange(); today != nil {
		return slices.Concat(s.Input.words.readings, today.Input.words.readings)
	}
	return s.Input.words.readings
}

// noteWords records and reports what the reading of a typed setting has found.
func (r *reader) noteWords(p conf.Edit, reading notation.Reading, service string) {
	name := p.Key
	if reading.Doubt != "" {
		doubt := fmt.Sprintf("%s=%s is %s", textfmt.Shown(p.Target()), textfmt.Shown(p.Value), notation.Renamed(reading.Doubt, reading.Key, names.WithTopic(p.Topic, ""), name))
		r.in.warn("%s", doubt)
		r.in.words.readings = append(slices.Clip(r.in.words.readings), Reading{p, doubt})
		r.noteAmbiguity(p, reading, doubt)
	}
	if name != reading.Key && reading.Key == "topic.produce" && reading.Figure.Scope == "" && strings.HasPrefix(names.Dotted(name)+".", "produce.") {
		r.in.warn("%s is read as the throughput of the whole topic; the key produce is per partition", textfmt.Shown(p.Target()))
	}
	if notation.MayMeanToday(name, reading.Key) {
		r.in.words.limit = conf.Edit{Key: name, Value: reading.Value}
		r.in.warn("%s", limitReading(r.in.words.limit))
	}
	if reading.IsGrowthOfBroker() {
		r.in.words.brokerGrowth = p
	}
	isOfService := service != "" && KafkaKey(name) != name
	if key := notation.RealKey(name, reading.Key); key != "" && !isOfService {
		r.in.words.ignored = append(slices.Clip(r.in.words.ignored), IgnoredKey{name, key, true})
		r.in.warn("%s", notation.IgnoredText(name, key))
	}
	isField := name == reading.Key && (r.in.Document != nil || r.in.stated != nil) // the page labels it as off-peak
	if reading.IsAverageThroughput() && !isField {
		r.in.words.averages = append(slices.Clip(r.in.words.averages), p.Topic)
	}
}

// IgnoredKeys returns the names in all input that look like a broker's storage settings, but that Kafka ignores.
func (in *Input) IgnoredKeys() (all []IgnoredKey) {
	found, tables := slices.Concat(in.words.ignored, in.words.statedIgnored), in.tables()
	for _, n := range in.Inventory.Warnings {
		if n.Kind == kafkaconf.IgnoredKey {
			found = append(found, IgnoredKey{n.Subject, n.Key, tables[n.File]})
		}
	}
	for _, key := range found {
		if row, _, _ := core.SettingOf(key.Real); row.Followed && !slices.Contains(all, key) {
			all = append(all, key)
		}
	}
	return all
}

// withAverages adds topic.peak.included for the topics that have an average throughput and a daily peak.
func (r *reader) withAverages(settings conf.Edits) conf.Edits {
	const peak = "topic.peak"
	all, included := slices.Concat(r.in.Settings, settings), notation.PeakIncluded
	if all.Has(included.Key) || !slices.ContainsFunc(all, func(p conf.Edit) bool { return p.Sets(conf.TopicPeak) }) {
		return settings
	}
	for _, topic := range r.in.words.averages {
		if (topic == "" || all.Has(peak) || all.Of(topic).Has(peak)) && !all.Of(topic).Has(included.Key) {
			settings = append(settings, conf.Edit{Topic: topic, Key: included.Key, Value: included.Value})
		}
	}
	if r.in.words.averages == nil && len(r.in.tables()) > 0 {
		r.in.warn("the table's throughput is read as that outside the peak; if it is the average, add %s=%s", included.Key, included.Value)
	}
	return settings
}

// shareTotals divides the settings that were typed as the sum of all topics. The peak of such a throughput is a sum too.
func (r *reader) shareTotals(settings conf.Edits, typed map[int]conf.Edit) conf.Edits {
	isShared := false
	for _, i := range slices.Sorted(maps.Keys(typed)) {
		if r.in.words.equalTopics == 0 && totalIn(settings[i]) > 0 && settings.Has(UsedKey) { // its account divides the total
			continue
		}
		settings[i] = r.shareOf(typed[i], settings[i])
		isShared = isShared || settings[i].SetsUnnamed(conf.TopicProduce)
	}
	for i, p := range settings {
		if _, isTotal := typed[i]; !isTotal && r.in.words.equalTopics > 0 && p.SetsUnnamed(conf.TopicPeak) && isShared {
			settings[i] = r.shareOf(p, p)
		}
	}
	return without(settings, func(p conf.Edit) bool { return p == refusedTotal })
}

// shareOf returns the setting of each topic for a total. Only equal topics can share one.
func (r *reader) shareOf(typed, total conf.Edit) conf.Edit {
	count := r.in.words.equalTopics
	if count == 0 {
		return r.doubtTotal(typed, total)
	}
	switch total.Key {
	case "topic.produce", cluster.TotalKey:
		total.Key = "topic.produce"
		fallthrough
	case "topic.peak":
		if rate, err := units.ParseRate(total.Value); err == nil { // a factor without a throughput is reported later
			total.Value = rate.Scaled(1, count).ShortText()
		}
	case "topic.size":
		size, _ := units.ParseBytes(total.Value) // it has been read
		total.Value = units.Bytes(intmath.MulDivUp(int64(size), 1, count)).ShortText()
	case "partitions":
		n, _ := units.ParseCount(total.Value) // it has been read
		total.Value = strconv.FormatInt(intmath.MulDivUp(n, 1, count), 10)
	default:
		return r.doubtTotal(typed, total)
	}
	return total
}

// refusedTotal stands in for a total that cannot be divided, until it is removed.
var refusedTotal = conf.Edit{Key: "="}

// doubtTotal reports a total that would apply to each of several topics, and returns the setting to use.
func (r *reader) doubtTotal(typed, total conf.Edit) conf.Edit {
	count := len(r.in.Topics)
	if r.in.Document != nil {
		count = max(count, len(r.in.Document.Topics))
	}
	if r.in.Inventory != nil {
		count = max(count, len(r.in.Inventory.Topics), r.topicsInFiles())
	}
	switch {
	case count < 2 || r.in.Selected != "":
	case total.SetsUnnamed(conf.TopicKeys): // its usual name is total.keys
		r.in.warn("%s is read as the keys of each topic; use TOPIC:%s to divide them", textfmt.Shown(typed.Key), total.Key)
	case total.Sets(conf.TopicProduce, conf.TopicPeak, conf.TopicSize, conf.Partitions):
		name := names.InHints(total.Key, typed.Key)
		hint := fmt.Sprintf("use TOPIC:%s for the share of each, or %s if each has that much", name, figure.Argument(name, total.Value))
		r.in.reject(invalid(typed, fmt.Sprintf("is a total of %d topics that may differ", count), hint))
		return refusedTotal
	}
	return total
}

// topicsInFiles counts the user's topics that the files list, measure or describe.
func (r *reader) topicsInFiles() (count int) {
	for _, t := range cluster.Merge(cluster.Input{Files: r.in.Files, Inventory: r.in.Inventory}, cluster.Options{AsEntered: true, ForScan: true}).Description.Topics {
		if cluster.IsUserTopic(&t) {
			count += max(t.Count, 1)
		}
	}
	return count
}

// withOverhead adds one setting for the overheads of all names, each on top of the others. They are in hundredths of a percent.
func withOverhead(settings conf.Edits, overheads map[string]int64) conf.Edits {
	if len(overheads) == 0 {
		return settings
	}
	factor := int64(figure.Whole)
	for _, share := range slices.Sorted(maps.Values(overheads)) {
		factor = intmath.MulDivUp(factor, figure.Whole+share, figure.Whole)
	}
	return append(settings, conf.Overhead.ToText(textfmt.Decimal(factor-figure.Whole, 2)+"%"))
}
