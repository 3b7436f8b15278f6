package fit

import (
	"fmt"
	"slices"
	"strings"

	"github.com/partsize/partsize/calc/conf"
	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/internal/base/figure"
	"github.com/partsize/partsize/calc/internal/base/format"
	"github.com/partsize/partsize/calc/internal/base/intmath"
	"github.com/partsize/partsize/calc/internal/base/textfmt"
	"github.com/partsize/partsize/calc/internal/cluster"
	"github.com/partsize/partsize/calc/internal/load/scenario"
	"github.com/partsize/partsize/calc/internal/model/measured"
	"github.com/partsize/partsize/calc/internal/model/usage"
	"github.com/partsize/partsize/calc/internal/wording/brief"
	"github.com/partsize/partsize/calc/internal/wording/explain"
	"github.com/partsize/partsize/calc/placement"
	"github.com/partsize/partsize/calc/units"
)

// This file collects the input that an answer repeats below its headline.

// Topics describes some topics, such as "50 MB/s, 3 d of retention, 24 partitions × 3 replicas". The throughput is their total.
// names are those that only the settings have, and may be nil.
func Topics(units format.Units, names []string, topics ...core.Input) string {
	return TopicsWithout("", units, names, topics...)
}

// TopicsWithout is [Topics] without one setting, whose value is not part of the question: it is solved for, or assumed.
func TopicsWithout(key string, sizeUnits format.Units, names []string, topics ...core.Input) string {
	if slices.ContainsFunc(topics, isDiskUsage) {
		if len(topics) == 1 {
			return duringLoad(withDiskUsage(key, sizeUnits, names, topics), topics)
		}
		return withDiskUsage(key, sizeUnits, names, topics)
	}
	all := allTopics(sizeUnits, topics)
	all.Names = names
	var part brief.Part = all
	if len(topics) == 0 { // steps create them
		part = brief.Words{}.Say("no topics")
	} else if len(topics) == 1 {
		topic := oneTopic(topics[0])
		topic.Settings = slices.DeleteFunc(topic.Settings, func(setting string) bool { return strings.HasPrefix(setting, key+"=") })
		if len(names) == 1 {
			topic.Name = names[0]
		}
		if ms := topics[0].Value(conf.RetentionMs); ms > 0 && !topic.Compacted && slices.Equal(topic.Settings, []string{"retention.ms=" + ms.Text()}) {
			topic.Settings, topic.Retention = nil, ms
			if topic.Size != "" && topic.Throughput == "" && !topic.Varying && !topics[0].IsSet(conf.RetentionMs) { // a running topic need not have the default
				topic.Retention = 0
			}
		}
		part = topic
	}
	return duringLoad(part.Phrase(brief.Words{}).Capital(), topics)
}

// TypedNames returns the topics that only the settings name, without those that a step creates.
func TypedNames(s *scenario.Scenario, d *cluster.Description) (names []string) {
	for _, name := range s.Input.TypedTopics() {
		if slices.ContainsFunc(d.Topics, func(t cluster.Topic) bool { return t.Name == name }) {
			names = append(names, name)
		}
	}
	return names
}

// ListDefaults lists as assumed what [Topics] shows of a single topic, unless it was specified or is listed already.
func ListDefaults(d *brief.Draft, shown core.Input, isSpecified func(key string) bool) {
	if isDiskUsage(shown) {
		return
	}
	_, settings := retentionOf(shown)
	for _, setting := range append(settings, "partitions", "replication.factor") {
		key, _, _ := strings.Cut(setting, "=")
		isListed := slices.ContainsFunc(d.Assumed, func(a core.Assumption) bool { return a.Setting() == key })
		if !isListed && !isSpecified(key) {
			d.Assumed = append(slices.Clip(d.Assumed), core.Assumption{Key: key, Value: shown.Get(key), Why: "It was not specified, so the default is used."})
		}
	}
}

// UnitsOfText returns the units in which a size or a throughput was written.
func UnitsOfText(text string) format.Units {
	if size, _, _ := strings.Cut(text, "/"); strings.Contains(size, "i") {
		return format.Binary
	}
	return format.Decimal
}

// rateOf returns the throughput of a whole topic, and the text that specifies it, which is "" if there is none.
func rateOf(in core.Input) (units.Rate, string) {
	if text, given := in.Given("topic.produce"); given {
		return in.Value(conf.TopicProduce), text
	}
	if text, given := in.Given("produce"); given {
		return in.Value(conf.Produce).Scaled(max(in.Value(conf.Partitions), 1), 1), text
	}
	return units.Rate{}, ""
}

func perDay(rate units.Rate) measured.PerDay {
	return measured.Over(units.Bytes(rate.Amount()), rate.Per())
}

func allTopics(units format.Units, topics []core.Input) explain.Topics {
	all := explain.Topics{Count: len(topics)}
	var total measured.PerDay
	complete := true
	for _, in := range topics {
		rate, text := rateOf(in)
		all.Partitions = intmath.Add(all.Partitions, in.Value(conf.Partitions))
		complete = complete && text != "" && !rate.Records()
		total = intmath.Add(total, perDay(rate))
	}
	if complete {
		all.Throughput = total.Text(units)
	}
	return all
}

func oneTopic(in core.Input) explain.Topic {
	t := explain.Topic{Varying: in.IsSet(conf.ProduceSeries), Partitions: in.Value(conf.Partitions), Replicas: in.Value(conf.ReplicationFactor)}
	if !in.IsSet(conf.Partitions) && t.Replicas > 1 { // Kafka's default of one would read as a proposal
		t.Partitions = 0
	}
	t.Compacted, t.Settings = retentionOf(in)
	t.Age = in.Value(conf.OldestRecord) // 0 if it is not set
	sizeKey := conf.TopicSize
	if !in.Has(sizeKey) {
		sizeKey, t.OfReplica = conf.PartitionSize, in.Has(conf.PartitionSize)
	}
	if bytes, ok := in.Lookup(sizeKey); ok {
		t.Size = format.UnitsOf(bytes, format.Binary).Size(bytes)
		if typed, _ := in.Given(sizeKey.String()); strings.ContainsAny(typed, "kKMGTP") {
			t.Size = UnitsOfText(typed).Size(bytes)
		}
	}
	switch rate, text := rateOf(in); {
	case text == "":
	case rate.Records():
		t.Throughput = throughputText(rate, text)
		record := RecordOf(in)
		t.Record = record.Size(UnitsOfText(in.Text(conf.RecordValue)))
		t.Compression = record.Shrinks()
	case in.Has(conf.TopicProduce) && (strings.HasSuffix(text, "/d") || strings.HasSuffix(text, "/day")) && t.Size == "":
		t.Throughput = UnitsOfText(text).Size(units.Bytes(perDay(rate))) + "/d"
	default:
		t.Throughput = throughputText(rate, text)
	}
	if peak, length := DailyPeakOf(in); !peak.Zero() {
		t.Peak = throughputText(peak, in.Text(conf.TopicPeak))
		t.PeakTime = length
		t.Average = IncludesPeak(in)
	}
	t.Bursts, t.Backlog = withTotal("burst.rate", in.Text(conf.BurstRate), t.Partitions), withTotal("backlog", in.Text(conf.Backlog), t.Partitions)
	t.Keys = in.Value(conf.TopicKeys)
	return t
}

// throughputText formats a rate in the units of the text that specifies it.
func throughputText(rate units.Rate, written string) string {
	if !rate.Records() {
		return perDay(rate).Text(UnitsOfText(written))
	}
	if perDay(rate) < 100 { // whole records per day would be too coarse
		return rate.Decimal()
	}
	count, period := format.PerPeriod(int64(perDay(rate)))
	return fmt.Sprintf("%s records%s", count, period)
}

// retentionOf returns the settings that decide how long a topic keeps its records. compacted reports that only compaction does.
func retentionOf(in core.Input) (compacted bool, settings []string) {
	if in.Value(conf.CleanupPolicy) == conf.Compact { // Kafka ignores its retention settings
		return true, nil
	}
	if policy := strings.ToLower(in.Text(conf.CleanupPolicy)); strings.TrimSpace(policy) != "delete" {
		settings = append(settings, "cleanup.policy="+policy)
	}
	size, ok := in.Lookup(conf.RetentionBytes)
	limited := ok && size >= 0
	if in.IsSet(conf.RetentionMs) || !limited {
		value := "-1"
		if ms, ok := in.Lookup(conf.RetentionMs); ok && ms >= 0 {
			value = ms.Text()
		}
		settings = append(settings, "retention.ms="+value)
	}
	if limited {
		settings = append(settings, sizeSetting(in, "retention.bytes", size))
	}
	if !in.Value(conf.RemoteStorageEnable) {
		return false, settings
	}
	total := len(settings)
	if ms, ok := in.Lookup(conf.LocalRetentionMs); ok && ms >= 0 {
		settings = append(settings, "local.retention.ms="+ms.Text())
	}
	if size, ok := in.Lookup(conf.LocalRetentionBytes); ok && size >= 0 {
		settings = append(settings, sizeSetting(in, "local.retention.bytes", size))
	}
	if len(settings) == total {
		settings = append(settings, "remote.storage.enable=true")
	}
	return false, settings
}

// Inputs returns the input of each topic of a description.
func Inputs(d *cluster.Description) (all []core.Input) {
	for i := range d.Topics {
		all = append(all, slices.Repeat([]core.Input{cluster.InputOf(d, &d.Topics[i])}, max(d.Topics[i].Count, 1))...)
	}
	return all
}

// knownInputs is [Inputs] without the throughputs that rest on an assumed retention.
func knownInputs(d *cluster.Description) (all []core.Input) {
	for i := range d.Topics {
		t := &d.Topics[i]
		in := cluster.InputOf(d, t)
		if cluster.RetentionAssumed(t) && !cluster.SizeOf(t).Specified {
			in.Reset("topic.produce")
		}
		all = append(all, slices.Repeat([]core.Input{in}, max(t.Count, 1))...)
	}
	return all
}

func hasSeveralDirs(b placement.BrokerSpec) bool { return len(b.Dirs) > 1 }

// Brokers continues the words of [Topics], such as ", on 6 brokers in 3 racks with 2 TB".
func Brokers(c usage.Cluster, units format.Units) string {
	if len(c.Brokers) == 0 {
		return ""
	}
	return ", " + brokersOf(c).Phrase(brief.Words{Units: units}).String()
}

func brokersOf(c usage.Cluster) explain.Brokers {
	c = c.AsBought()
	brokers := explain.Brokers{Count: len(c.Brokers), Racks: len(c.Racks())}
	first := c.Brokers[0].Dirs
	differs := func(b placement.BrokerSpec) bool {
		return len(b.Dirs) != len(first) || slices.ContainsFunc(b.Dirs, func(d placement.DirSpec) bool { return d.Size != first[0].Size })
	}
	if len(first) > 0 && !slices.ContainsFunc(c.Brokers, differs) {
		brokers.Dirs = len(first)
		brokers.Size = first[0].Size
	}
	return brokers
}

// Between formats a time that is only known to lie in an interval, in whole units, such as "16 to 19 h" or "about 5 d".
func Between(from, to units.Millis) string {
	unit, name := units.Minute, "min"
	if from >= 4*units.Day {
		unit, name = units.Day, "d"
	} else if from >= 2*units.Hour {
		unit, name = units.Hour, "h"
	}
	if to-from < unit/2 {
		return fmt.Sprintf("about %d %s", max((from+to+unit)/2/unit, 1), name)
	}
	return fmt.Sprintf("%d to %d %s", from/unit, (to+unit-1)/unit, name)
}

// sizeSetting writes a setting as it was typed if that has a fraction, such as 18.7GB, and otherwise in its largest whole unit.
func sizeSetting(in core.Input, key string, size units.Bytes) string {
	if typed, _ := in.Given(key); strings.Contains(typed, ".") {
		return key + "=" + typed
	}
	return key + "=" + size.ShortText()
}

// typedGrowth returns the produce.growth of a validated input in the user's period, such as "45 % per year".
func typedGrowth(in core.Input) string {
	text, _ := in.Given("produce.growth")
	f, _ := figure.Parse(text, figure.Context{Want: figure.Growth})
	growth, period := f.GrowthAsTyped()
	share := textfmt.Decimal(growth, 2) + " %"
	switch period {
	case "day":
		return fmt.Sprintf("%s per day", share)
	case "week":
		return fmt.Sprintf("%s per week", share)
	case "month":
		return fmt.Sprintf("%s per month", share)
	case "quarter":
		return fmt.Sprintf("%s per quarter", share)
	case "year":
		return fmt.Sprintf("%s per year", share)
	}
	return fmt.Sprintf("%s every %s", share, format.SpellOut(format.Duration(units.Millis(f.Period))))
}
