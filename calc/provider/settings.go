package provider

import (
	"errors"
	"slices"
	"strconv"
	"strings"

	"github.com/partsize/partsize/calc/conf"
	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/units"
)

// replicas returns the topic's replication factor.
func (r *Request) replicas(t *Topic) int64 {
	if t.Replicas > 0 {
		return t.Replicas
	}
	if n, ok := r.parseNumber(t, "replication.factor"); ok {
		return n
	}
	return 1
}

// setting returns the value of a topic setting. The order of precedence is: the instance's only retention time, the topic's value, the
// limits from daily.volume and keep, the broker's value, the service's default, Kafka's default.
func (r *Request) setting(t *Topic, key string) (text string, given bool) {
	if key == "retention.ms" && r.shared.Value != "" && r.followsInstance(t) {
		return r.shared.Value, true
	}
	if text, ok := t.Config.Given(key); ok {
		return text, true
	}
	// daily.volume and keep set both limits, but only together: 200 MB a day for 5 days on 10 partitions is retention.bytes=100MB.
	if (key == "retention.bytes" || key == "retention.ms") && r.daily(t) {
		volume, ok := r.option("daily.volume")
		keep, also := r.option("keep")
		if ok && also && key == "retention.ms" {
			return units.Millis(keep).Text(), true
		} else if ok && also {
			return RetentionBytes(units.Bytes(volume), units.Millis(keep), t.partitions()).Text(), true
		}
	}
	// The two counts are fields of the topic, where 0 means not specified.
	if key == "partitions" {
		return strconv.FormatInt(t.partitions(), 10), t.Partitions > 0
	}
	if key == "replication.factor" && t.Replicas > 0 {
		return strconv.FormatInt(t.Replicas, 10), true
	}
	if text, ok := r.defaultFor(t, key); ok && !ByBroker(&t.Config, key) {
		return text, false
	}
	return t.Config.Get(key), false
}

// ByBroker reports whether in specifies a broker setting that the topic setting key inherits from. Such a setting
// overrides the service's default.
func ByBroker(in *core.Input, key string) bool {
	row, synonym, ok := core.SettingOf(key)
	// synonym is set if key is itself a broker's name for a setting, such as log.retention.hours.
	return ok && synonym == nil && slices.ContainsFunc(row.Inherits, func(syn core.Synonym) bool { _, given := in.Given(syn.Key); return given })
}

// Defaults returns the topic defaults that differ from Kafka's: the plan's, followed by the service's.
func (r *Request) Defaults() conf.Edits {
	if p := r.Plan(); len(p.Defaults) > 0 {
		return append(slices.Clone(p.Defaults), r.service().Defaults...)
	}
	return r.service().Defaults
}

// daily reports whether daily.volume applies to t. It applies to the unnamed topic if there is one, and otherwise to
// all topics.
func (r *Request) daily(t *Topic) bool {
	return t.Name == "" || len(r.Topics) == 0 || r.Topics[0].Name != ""
}

// Default returns the service's default for a setting, if it differs from Kafka's. A default that depends on the kind of
// topic is that of the request's first topic.
func (r *Request) Default(key string) (text string, ok bool) {
	if len(r.Topics) == 0 {
		return r.defaultFor(&Topic{}, key)
	}
	return r.defaultFor(&r.Topics[0], key)
}

// defaultFor returns the service's default for a setting of a topic. A default for its kind of topic, such as tiered, comes before a
// general one, and within each the plan's comes before the service's.
func (r *Request) defaultFor(t *Topic, key string) (text string, ok bool) {
	plan, s := r.Plan(), r.service()
	for _, list := range [...][]TopicDefault{plan.TopicDefaults, s.TopicDefaults} {
		for _, d := range list {
			if d.Key == key && r.about(d.When, t) {
				return d.Value, true
			}
		}
	}
	for _, list := range [...]conf.Edits{plan.Defaults, s.Defaults} {
		for _, d := range list {
			if d.Key != key {
				continue
			}
			if key == "replication.factor" && !r.hasFixedRule(key) { // a factor that a rule fixes, as on MSK Express, stays
				return r.limitReplicas(d.Value), true
			}
			return d.Value, true
		}
	}
	return "", false
}

// limitReplicas lowers a default replication factor to the number of brokers or zones: Amazon MSK in two zones uses 2. Only
// specified numbers count, because an assumed one follows from the replication factor.
func (r *Request) limitReplicas(usual string) string {
	n, _ := strconv.ParseInt(usual, 10, 64)
	if r.text("brokers") != "" {
		brokers, _ := r.option("brokers")
		n = min(n, brokers)
	}
	if zones := r.specifiedZones(); zones > 0 {
		n = min(n, zones)
	}
	return strconv.FormatInt(n, 10)
}

// Input returns the settings of the topic with the given index, completed with the service's defaults.
func (r *Request) Input(topic int) core.Input { return r.input(&r.Topics[topic]) }

// input returns a topic's settings as the service applies them, for validation and simulation by Kafka's rules.
func (r *Request) input(t *Topic) core.Input {
	in := t.Config
	// The service's defaults fill in what is not set. The lists only supply the keys. defaultFor selects the value, and has none if the
	// default is for another kind of topic.
	_, deletes := r.policy(t)
	apply := func(key string) {
		if isRetention(key) && !deletes && !in.IsSet(conf.Steps) {
			return // Kafka ignores it, and it would be reported as the user's mistake; a step may enable deletion
		}
		if value, ok := r.defaultFor(t, key); ok && !in.IsSetByName(key) {
			_ = in.Set(key, value)
		}
	}
	for _, d := range r.Defaults() {
		apply(d.Key)
	}
	for _, d := range slices.Concat(r.Plan().TopicDefaults, r.service().TopicDefaults) {
		apply(d.Key)
	}
	for _, key := range []string{"retention.bytes", "retention.ms"} {
		// The limits that follow from daily.volume and keep are not in t.Config, and replace a default that was set above. A limit that
		// equals Kafka's default is set too, so that it counts as specified.
		if text, given := r.setting(t, key); given {
			_ = in.Set(key, text)
		}
	}
	// The counts are fields of the topic, and 0 means not specified.
	setCount := func(key conf.Key[int64], n int64) {
		if n > 0 && in.Value(key) != n {
			in.Put(key, n)
		}
	}
	setCount(conf.Partitions, t.Partitions)
	setCount(conf.ReplicationFactor, t.Replicas)

	// Where the service differs from Kafka, set the configs with which Kafka behaves most like it.
	r.applyBounds(t, &in)
	r.applyCleanup(t, &in)                      // ApsaraMQ's cleanup
	if r.service().LocalTarget && r.tiered(t) { // Redpanda accepts tiered topics that Kafka would reject
		r.applyLocalTarget(t, &in)
	}
	return in
}

// applyBounds adapts an input where a service's bounds differ from Kafka's.
func (r *Request) applyBounds(t *Topic, in *core.Input) {
	for i := range r.service().Rules {
		rule := &r.service().Rules[i]
		b := rule.Bound
		if b == nil || !rule.holdsFor(r.Plan().ID) {
			continue
		}
		if rule.Effect != Changed && b.Key != "segment.bytes" {
			continue // other bounds only give a verdict, and do not change what the log does
		}
		n, ok := r.number(t, conf.IDOf(b.Key))
		allowedBelowMiB := b.Least > 0 && b.Least <= n && n < int64(units.MiB) // a bound without a minimum has a negative Least
		switch {
		case !ok:
		case rule.Effect == Changed && (n < b.Least || n > b.Most):
			// The service silently uses the nearest allowed value, as Redpanda does for segment.ms.
			_ = in.Set(b.Key, strconv.FormatInt(min(max(n, b.Least), b.Most), 10))
		case b.Key == "segment.bytes" && allowedBelowMiB && !in.IsSet(conf.KafkaVersion):
			// The latest Kafka has a minimum of 1 MiB (KIP-1030), but IBM Event Streams allows 100 KiB. Kafka 3.9 accepts that.
			// A version that the user has specified stays.
			in.PutText(conf.KafkaVersion, "3.9")
		}
	}
}

// memo caches the parsed settings of one topic during a check.
type memo struct {
	numbers      []parsedSetting
	hasPolicy    bool
	compact, del bool
}

type parsedSetting struct {
	key conf.ID
	n   int64
	ok  bool
}

// number returns a topic setting as a number. Unlimited is −1, and a local limit of −2 resolves to the total limit. ok
// is false if the value is not a number.
func (r *Request) number(t *Topic, key conf.ID) (n int64, ok bool) {
	if t.memo == nil {
		return r.parseNumber(t, key.String())
	}
	for _, p := range t.memo.numbers {
		if p.key == key {
			return p.n, p.ok
		}
	}
	n, ok = r.parseNumber(t, key.String())
	t.memo.numbers = append(t.memo.numbers, parsedSetting{key, n, ok})
	return n, ok
}

func (r *Request) parseNumber(t *Topic, key string) (n int64, ok bool) {
	r.looked++
	if r.looked%looksBetween == 0 {
		r.ended = !r.goOn() || r.ended // all long loops pass through here
	}
	row, _, known := core.SettingOf(key)
	if !known {
		return 0, false
	}
	text, given := r.setting(t, key)
	n, err := parseSetting(&row, text)
	if err != nil && given {
		// Set has reported the invalid value. The rules continue with the default.
		standard, ok := r.defaultFor(t, key)
		if !ok {
			standard = row.Default
		}
		n, err = parseSetting(&row, standard)
	}
	// In local.retention.ms and local.retention.bytes, Kafka's default of -2 means the value of retention.ms or retention.bytes.
	if whole, local := strings.CutPrefix(key, "local."); local && n == -2 && err == nil {
		return r.number(t, conf.IDOf(whole))
	}
	return n, err == nil
}

// parseSetting reads a setting's value as a number, without checking its bounds. A flag is 1 or 0.
func parseSetting(row *core.Setting, text string) (int64, error) {
	trimmed := strings.ToLower(strings.TrimSpace(text))
	for _, w := range row.Names { // such as "unlimited"
		if trimmed == w.Word {
			return w.Value, nil
		}
	}
	// A plain number, which may be negative, as in -1.
	if last := len(trimmed) - 1; last >= 0 && trimmed[last] <= '9' { // skip values with a unit, to avoid allocating an error
		if n, err := strconv.ParseInt(trimmed, 10, 64); err == nil {
			return n, nil
		}
	}
	switch row.Kind {
	case core.KindSize, core.KindLength, core.KindDuration, core.KindShift:
		return row.Kind.Number(text)
	case core.KindFlag:
		switch trimmed {
		case "true":
			return 1, nil
		case "false":
			return 0, nil
		}
	}
	return 0, errNoNumber // a word such as cleanup.policy=compact, or an invalid value
}

var errNoNumber = errors.New("not a number")

// policy returns the parts of the topic's cleanup.policy.
func (r *Request) policy(t *Topic) (compact, del bool) {
	if t.memo != nil && t.memo.hasPolicy {
		return t.memo.compact, t.memo.del
	}
	text, _ := r.setting(t, "cleanup.policy")
	policy := conf.PolicyIn(text)
	compact, del = policy.Compacts(), policy.Deletes()
	if t.memo != nil {
		t.memo.hasPolicy = true
		t.memo.compact, t.memo.del = compact, del
	}
	return compact, del
}

// tiered reports whether the topic uses tiered storage.
func (r *Request) tiered(t *Topic) bool {
	n, _ := r.number(t, conf.RemoteStorageEnable)
	return n == 1
}

// about reports whether w selects t.
func (r *Request) about(w When, t *Topic) bool {
	compact, del := r.policy(t)
	switch w {
	case Tiered:
		return r.tiered(t)
	case Compacting:
		return compact
	case OnlyKeys:
		return compact && !del
	case Deleting:
		return del
	}
	return true
}
