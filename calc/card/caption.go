package card

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"github.com/partsize/partsize/calc/answer"
	"github.com/partsize/partsize/calc/conf"
	"github.com/partsize/partsize/calc/conf/keyset"
	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/internal/base/calendar"
	"github.com/partsize/partsize/calc/internal/base/format"
	"github.com/partsize/partsize/calc/internal/base/intmath"
	"github.com/partsize/partsize/calc/internal/base/stable"
	"github.com/partsize/partsize/calc/internal/base/textfmt"
	"github.com/partsize/partsize/calc/internal/cluster"
	"github.com/partsize/partsize/calc/internal/load/fields"
	"github.com/partsize/partsize/calc/internal/load/planfile"
	"github.com/partsize/partsize/calc/internal/load/planlink"
	"github.com/partsize/partsize/calc/internal/load/scenario"
	"github.com/partsize/partsize/calc/internal/model/measured"
	"github.com/partsize/partsize/calc/internal/question/fit"
	"github.com/partsize/partsize/calc/link"
	"github.com/partsize/partsize/calc/provider"
	"github.com/partsize/partsize/calc/report"
	"github.com/partsize/partsize/calc/units"
)

// leadingKeys are listed first, because every answer depends on them.
var leadingKeys = []conf.ID{conf.TopicProduce, conf.Produce, conf.TopicSize, conf.PartitionSize, conf.Partitions, conf.ReplicationFactor, conf.Brokers, conf.Disk, conf.RetentionMs, conf.RetentionBytes}

// phrase describes a setting: the main ones in words, and the others as they are typed.
func phrase(key, value string) string {
	value = textfmt.Clip(strings.TrimSpace(value), 32)
	if value == "0" && slices.Contains(keyset.ThroughputForms, key) {
		return "no writes"
	}
	switch key {
	case "topic.produce":
		return fmt.Sprintf("%s per topic", value)
	case "produce":
		return fmt.Sprintf("%s per partition", value)
	case "partitions":
		if value == "1" {
			return "1 partition"
		}
		return fmt.Sprintf("%s partitions", value)
	case "brokers":
		if value == "1" {
			return "1 broker"
		}
		return fmt.Sprintf("%s brokers", value)
	case metadataRetention:
		if time, err := units.ParseMillis(value); err == nil {
			return fmt.Sprintf("metadata retention %s", report.RetentionText(time))
		}
	case "produce.growth":
		if strings.Trim(value, "+-0123456789.%") == "" {
			return fmt.Sprintf("growth %s%%/month", strings.TrimSuffix(value, "%"))
		}
		return fmt.Sprintf("growth %s", value)
	case "replication.factor":
		return fmt.Sprintf("replication factor %s", value)
	}
	// A bare number is in milliseconds or bytes, which its author may not have meant.
	if row, synonym, ok := core.SettingOf(key); ok && synonym == nil && (row.Kind == core.KindDuration || row.Kind == core.KindSize) {
		if n, err := strconv.ParseInt(value, 10, 64); err == nil && n > 0 && row.Kind == core.KindSize {
			return key + "=" + value + " (" + report.SizeText(units.Bytes(n)) + ")"
		} else if err == nil && n > 0 && units.Millis(n) != units.Never {
			return key + "=" + value + " (" + report.Span(units.Millis(n)) + ")"
		}
	}
	return answer.UsualNames(key + "=" + cmp.Or(value, "none"))
}

func phrases(pairs []core.Pair) (all []string) {
	rank := func(p core.Pair) uint { return uint(slices.Index(leadingKeys, conf.IDOf(p.Key))) }
	pairs = slices.Clone(pairs)
	stable.Sort(pairs, func(a, b core.Pair) int { return cmp.Compare(rank(a), rank(b)) })
	for _, p := range pairs {
		if text := phrase(p.Key, p.Value); !slices.Contains(all, text) {
			all = append(all, text)
		}
	}
	return all
}

// note adds a sentence to the start of the caption.
func (b *builder) note(text string) { b.Note = plain(strings.TrimSpace(b.Note.String() + " " + text)) }

// omitAssumed removes assumptions from the caption.
func (b *builder) omitAssumed(keys ...string) {
	b.assumed = slices.DeleteFunc(b.assumed, func(a core.Assumption) bool { return slices.Contains(keys, a.Key) })
}

// omitUndecisive removes the assumptions that decide nothing in a card about one partition.
func (b *builder) omitUndecisive(a *core.Answer) {
	if !keyset.DescribesCluster.Any(a.Scenario.Input().IsSetByName) && b.options.Get("storage") == "" {
		b.omitAssumed("partitions", "replication.factor", "copies", "edition")
	}
}

// describeTopics states the total of a link's topics, if it has several. The caption then lists only the settings that all have.
func (b *builder) describeTopics() {
	others := link.FurtherTopics(b.options)
	if len(others) == 0 {
		return
	}
	own, shared := link.SplitSettings(b.settings)
	topics := []core.Input{link.Input(b.settings)}
	for _, t := range others {
		topics = append(topics, link.Input(slices.Concat(shared, t.Settings)))
	}
	total := textfmt.Count(len(topics), "topic", "topics")
	if !slices.ContainsFunc(topics, func(in core.Input) bool { return !in.IsSet(conf.Partitions) }) {
		total = fit.Topics(unitsOf(b.settings), nil, topics...)
	} else if rate, known := totalRate(topics); known {
		total = fmt.Sprintf("%s with %s in total", total, rate.Text(unitsOf(b.settings)))
	}
	b.inputs = append(b.inputs, total)
	b.unlisted = append(b.unlisted, "produce", "topic.produce", "partitions", "topic.name", "topic.size")
	for _, p := range own {
		if slices.ContainsFunc(topics, func(in core.Input) bool { return !isCurrent(in, p) }) {
			b.unlisted = append(b.unlisted, p.Key)
		}
	}
	for _, t := range append(others, link.FurtherTopic{Settings: own}) {
		for _, p := range t.Settings {
			row, _, _ := core.SettingOf(p.Key)
			isCommon := own.Get(p.Key) != "" && !slices.Contains(b.unlisted, p.Key)
			if !row.Own && !isCommon && p.Key != "partitions" && !slices.Contains(b.perTopic, p.Key) {
				b.perTopic = append(b.perTopic, p.Key)
			}
		}
	}
}

// totalRate adds the throughputs of some topics. known is false unless each has one in bytes for the whole topic.
func totalRate(topics []core.Input) (total measured.PerDay, known bool) {
	for _, in := range topics {
		rate, ok := in.Lookup(conf.TopicProduce)
		if !ok || rate.Records() {
			return 0, false
		}
		total = intmath.Add(total, measured.Over(units.Bytes(rate.Amount()), rate.Per()))
	}
	return total, true
}

// unitsOf returns the units in which the size or the throughput of a topic was written.
func unitsOf(settings link.Pairs) format.Units {
	written := cmp.Or(settings.Get("topic.size"), settings.Get("partition.size"), settings.Get("topic.produce"), settings.Get("produce"))
	if size, _, _ := strings.Cut(written, "/"); strings.Contains(size, "i") {
		return format.Binary
	}
	return format.Decimal
}

// sharedRetention returns the one retention time that a service applies in place of those of the topics, or "".
func (b *builder) sharedRetention() string {
	service, err := provider.ServiceOf(b.options.Get(link.Service))
	if err != nil || !service.Cleans {
		return ""
	}
	return b.load().Instance(service).Request.ShareRetention().Value
}

// isRetentionTime reports whether a key, which may name a topic, sets retention.ms.
func isRetentionTime(key string) bool { return fields.Named(key).Key == "retention.ms" }

// caption states the inputs, the assumptions, and the settings that are not simulated.
func (b *builder) caption() {
	given := b.settings
	if b.files != nil && b.showsCluster() || b.given != nil && b.given.listsArguments {
		given = slices.DeleteFunc(applied(b.files.Settings, b.changes), func(p core.Pair) bool { return b.shownOptions.Get(p.Key) != "" })
		b.hasOthers = false // an argument may be for all topics
		for _, f := range b.files.Files {
			name := f.Name[strings.LastIndexAny(f.Name, `/\`)+1:] // the directory differs between machines
			b.inputs = append(b.inputs, textfmt.Clip(name, 40))
		}
	}
	given = given.Without("kafka.version", b.unused).Without(b.unlisted...)
	if shared := b.sharedRetention(); shared != "" { // the answer uses none of the others
		given = slices.DeleteFunc(given, func(p core.Pair) bool { return isRetentionTime(p.Key) })
		b.inputs = append(b.inputs, fmt.Sprintf("%s for all topics", phrase("retention.ms", shared)))
		b.perTopic = slices.DeleteFunc(b.perTopic, isRetentionTime)
	}
	if rate := given.Get("topic.produce"); rate != "" && b.hasOthers {
		name := textfmt.Clip(cmp.Or(given.Get("topic.name"), "this topic"), 24)
		b.inputs = append(b.inputs, fmt.Sprintf("%s for %s", textfmt.Clip(rate, 32), name))
		given = given.Without("topic.produce", "topic.name")
	}
	if inputs := slices.Concat(b.inputs, phrases(append(given, b.shownOptions.Without(link.Service, link.SolveTopic, scenario.TodayOption, planlink.BaselineOption)...))); len(inputs) > 0 {
		b.Inputs = strings.Join(inputs, ", ") + "."
	}
	if b.trial.Player != nil { // the note has the change
		b.Inputs = fmt.Sprintf("Today: %s", b.Inputs)
	}
	var sentences []string
	if day := calendar.Parse(b.options.Get(planfile.DayKey)); !day.IsZero() {
		sentences = append(sentences, fmt.Sprintf("Times count from %s.", calendar.Text(day)))
	}
	if b.inferred {
		sentences = append(sentences, "The throughput is inferred from today's size.")
	}
	if len(b.perTopic) > 0 {
		sentences = append(sentences, fmt.Sprintf("Set per topic: %s.", strings.Join(b.perTopic, ", ")))
	}
	if len(b.ignored) > 0 {
		sentences = append(sentences, fmt.Sprintf("Not simulated: %s.", strings.Join(b.ignored, ", ")))
	}
	if b.answer.Brief().IfSteady || b.options.Get(scenario.TodayOption) != "" { // the headline says that, or the author has confirmed it
		b.omitAssumed("oldest.record", scenario.TodayKey)
	}
	var assumed []core.Pair
	for _, a := range b.assumed {
		if a.Key == "oldest.record" && b.showsAllTopics() { // each topic has another age
			a = cluster.SteadyToday
		}
		if a.Key == "record.keys" && a.Value == "" {
			a.Key, a.Value = "record.keys.distribution", "unique"
		}
		if a.Key != "topic.produce" || a.Value != "" { // the size limits may take its place
			assumed = append(assumed, core.Pair{Key: a.Key, Value: a.Value})
		}
	}
	if len(assumed) > 0 {
		sentences = append(sentences, fmt.Sprintf("Assumed: %s.", strings.Join(phrases(assumed), ", ")))
	}
	if service, err := provider.ServiceOf(b.options.Get(link.Service)); err == nil && len(service.Rules) > 0 {
		sentences = append(sentences, fmt.Sprintf("Otherwise the defaults of %s.", service.Name))
	} else if b.version != 0 {
		sentences = append(sentences, fmt.Sprintf("Otherwise Kafka %s defaults.", b.version))
	}
	b.Assumptions = strings.Join(sentences, " ")
}
