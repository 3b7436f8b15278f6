package cluster

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strconv"
	"strings"

	"github.com/partsize/partsize/calc/conf"
	"github.com/partsize/partsize/calc/conf/keyset"
	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/internal/base/intmath"
	"github.com/partsize/partsize/calc/internal/base/textfmt"
	"github.com/partsize/partsize/calc/internal/parse/gap"
	"github.com/partsize/partsize/calc/inventory"
	"github.com/partsize/partsize/calc/placement"
	"github.com/partsize/partsize/calc/units"
)

// DefaultTopic is the name of a topic that the input does not name.
const DefaultTopic = "topic"

// addInventory merges the settings, topics, sizes and rates of the files.
func (l *loader) addInventory() {
	d, inv := l.Description, l.Inventory
	l.Use.Parts |= inventory.BrokerSettings | inventory.Topics | inventory.Sizes | inventory.Rates
	d.hasBrokerConfig, d.unknown = inv.HasBroker, inv.Unknown
	described := d.Settings
	l.addBrokerSettings()
	known := d.numbers()
	for i := range inv.Topics {
		name := inv.Topics[i].Name
		if name == "" && len(d.Topics) == 1 {
			d.Topics[0].unnamed = false
			l.addTopic(&d.Topics[0], &inv.Topics[i], described) // it may be a group of numbered topics, which known lacks
			continue
		}
		t := d.topic(known, cmp.Or(name, DefaultTopic))
		t.unnamed = name == ""
		l.addTopic(t, &inv.Topics[i], described)
	}
	for _, r := range inv.Rates {
		if r.Topic == "" {
			l.warn(r.Place, "the measured throughput is not used, because it does not name a topic")
			continue
		}
		t := d.topic(known, r.Topic)
		if t.HasThroughput() && (t.origins.fileOf("produce") == "" || t.origins.fileOf("topic.produce") != "") {
			l.warn(r.Place, "topic %s: the measured throughput is not used, because another file specifies one", r.Topic)
			isSettled := l.isTyped(r.Topic, "topic.produce", "produce")
			if !isSettled && r.BytesPerSecond > d.dailyBytes(t)/int64(units.Day/units.Second) {
				l.omit("one throughput, on which the plan and the measurement disagree", gap.Set(r.Topic, "topic.produce=RATE"), 0)
			}
			continue
		}
		t.Produce, t.unset.produce = units.RateOf(units.Bytes(r.BytesPerSecond), units.Second), false
		t.origins.set("produce", placeIn(r.Place))
	}
	l.addSizes()
	for i := range d.Topics {
		if t := &d.Topics[i]; t.unset.partitions {
			t.Partitions = max(t.Partitions, 1)
		}
	}
}

// weighTotalRate records a gap if a measured throughput that names no topic is clearly above that of all topics together.
func (l *loader) weighTotalRate() {
	var measured, planned int64
	for _, r := range l.Inventory.Rates {
		if r.Topic == "" {
			measured = intmath.Add(measured, r.BytesPerSecond)
		}
	}
	if measured == 0 || l.Use.Overrides.Has("topic.produce") {
		return
	}
	var longest units.Millis
	for i := range l.Description.Topics {
		t := &l.Description.Topics[i]
		if !IsUserTopic(t) {
			continue
		}
		if t.Produce.Zero() && (!t.HasThroughput() || t.Settings.Has("produce.series")) {
			return // it may receive the rest
		}
		planned = intmath.Add(planned, intmath.MulDiv(l.Description.dailyBytes(t), int64(max(t.Count, 1)), int64(units.Day/units.Second)))
		kept, _ := LogOf(l.Description, t).LocalRetention()
		if kept < 0 {
			kept = PlannedTime
		}
		longest = max(longest, kept)
	}
	if rest := measured - planned; rest > planned/10 {
		missing := "the topics of the measured throughput, which exceeds that of the plan"
		l.omit(missing, gap.Advise("the throughput by topic"), units.Bytes(intmath.MulDiv(rest, int64(longest), int64(units.Second))))
	}
}

func (l *loader) addBrokerSettings() {
	d := l.Description
	var settings conf.Edits
	for _, s := range l.Inventory.Settings(nil) {
		row, _, _ := core.SettingOf(s.Key)
		own, isDescribed := sameSetting(d.Settings, s.Key)
		switch {
		case s.Key == "kafka.version":
			if v, err := units.ParseVersion(s.Value); d.Version == 0 && err == nil {
				d.Version = v
			} else if v != d.Version {
				l.warn(s.Place, "kafka.version=%s is not used, because the description sets it", s.Value)
			}
		case isDescribed:
			l.warn(s.Place, "%s=%s is not used, because the description sets %s", s.Key, s.Value, row.Key)
			l.disagree("", own, conf.Edit{Key: s.Key, Value: s.Value})
		default:
			settings = append(settings, conf.Edit{Key: s.Key, Value: s.Value})
			d.origins.set(s.Key, placeIn(s.Place))
		}
	}
	d.Settings = append(settings, d.Settings...)
}

// sameSetting finds a key or one of its synonyms among some settings. The topic's key comes first.
func sameSetting(settings conf.Edits, key string) (conf.Edit, bool) {
	row, _, _ := core.SettingOf(key)
	keys := []string{row.Key}
	for _, synonym := range row.Inherits {
		keys = append(keys, synonym.Key)
	}
	for _, key := range append(keys, key) {
		if value, given := lastValue(settings, key); given {
			return conf.Edit{Key: key, Value: value}, true
		}
	}
	return conf.Edit{}, false
}

// addTopic merges one topic of the files into t. described are the description's settings for all topics.
func (l *loader) addTopic(t *Topic, read *inventory.Topic, described conf.Edits) {
	if t.Place.File == "" {
		t.Place = placeIn(read.Place)
	}
	t.unknown, t.declared = read.Unknown, true
	settings := l.Inventory.Settings(read)
	for i, s := range settings {
		_, own := read.Setting(s.Key)
		if shared, has := lastValue(l.Description.Settings, s.Key); !own && s.Key != "partitions" && s.Key != "replication.factor" {
			_, isDescribed := sameSetting(described, s.Key)
			replaced := slices.ContainsFunc(settings[i+1:], func(later inventory.Setting) bool { return later.Key == s.Key })
			if replaced || has && shared == s.Value || s.Key == "kafka.version" || isDescribed {
				continue // the topic has it from the cluster's settings
			}
		}
		if own && slices.ContainsFunc(settings[i+1:], func(later inventory.Setting) bool { return later.Key == s.Key }) {
			continue // the broker's value of a key that the topic overrides
		}
		old, set := lastValue(t.Settings, s.Key)
		n, _ := strconv.Atoi(s.Value)
		switch {
		case s.Key == "partitions":
			old, set = strconv.Itoa(t.Partitions), !t.unset.partitions
			if t.Partitions, t.unset.partitions = n, false; n != len(t.Assignment) {
				t.Assignment = nil
			}
		case s.Key == "replication.factor":
			if old, set = strconv.Itoa(t.Replication), !t.unset.replication; len(t.Assignment) > 0 {
				old = strconv.Itoa(len(t.Assignment[0]))
			}
			if n > 0 { // -1 selects the broker's default
				t.Replication, t.unset.replication = n, false
			}
		case s.Key == "topic.produce":
			old, set = t.Produce.ShortText(), t.HasThroughput()
			_ = t.Set(s.Key, s.Value) // the reader has validated it
			t.origins.set("produce", placeIn(s.Place))
		case s.Key == "skew":
			_ = t.Set(s.Key, s.Value) // the reader has validated it
		default:
			t.Settings = append(t.Settings, conf.Edit{Key: s.Key, Value: s.Value})
		}
		if set && old != s.Value {
			l.warn(s.Place, "topic %s: %s=%s overrides the value %s in the description", t.Name, s.Key, s.Value, old)
			l.disagree(t.Name, conf.Edit{Key: s.Key, Value: old}, conf.Edit{Key: s.Key, Value: s.Value})
		}
		t.origins.set(s.Key, placeIn(s.Place))
	}
	l.Description.assign(t, read.Replicas, &l.problems)
}

// addSizes merges log directories and replica sizes. If nothing else defines the brokers, each file
// of sizes without broker IDs, such as the output of du, stands for one broker.
func (l *loader) addSizes() {
	d, inv := l.Description, l.Inventory
	if tooManyPartitions(inv.Sizes) {
		l.problems.add(Place{File: inv.Sizes[0].File}, "the cluster would exceed the limit of %d replicas", MaxReplicas)
		l.incomplete = true
		return
	}
	index := d.brokerIndex()
	shares := sharesOfVolumes(inv.LogDirs, listedBytes(inv.Sizes))
	for i, dir := range inv.LogDirs {
		if dir.Error != "" {
			l.warn(dir.Place, "log directory %s of broker %d is offline and is not simulated", dir.Path, dir.Broker)
			l.omit("the replicas in an offline log directory", gap.Run("partsize scan"), 0)
			continue
		}
		d.addDir(index, dir.Broker, placement.DirSpec{Path: dir.Path, Size: shares[i].size})
		l.noteOtherData(dir, shares[i])
	}
	sizes := slices.Clone(inv.Sizes)
	anonymous := len(d.Brokers)+len(inv.Pools)+len(inv.Loads) == 0 &&
		!slices.ContainsFunc(sizes, func(s inventory.Size) bool { return s.Broker != nil }) &&
		!slices.ContainsFunc(d.Topics, func(t Topic) bool { return t.Assignment != nil })
	if anonymous && len(sizes) > 0 && !l.isTyped("", "brokers") {
		d.brokersAssumed = true
		d.assume("brokers", strconv.Itoa(numberBrokers(sizes)),
			"The sizes do not name a broker. Each file is treated as one broker, or as several if it lists a partition more than once.")
	}
	for _, s := range sizes {
		switch {
		case s.Future:
			l.warn(s.Place, "%s-%d is being moved; its future replica is not simulated", s.Topic, s.Partition)
			l.omit("the replicas that are being moved", gap.Advise("measure again after the move"), 0) // without retention, nothing bounds them
		case s.Broker != nil && s.Dir != "":
			d.addDir(index, *s.Broker, placement.DirSpec{Path: s.Dir})
		case s.Broker != nil:
			d.broker(index, *s.Broker)
		}
	}
	d.addSizes(sizes, &l.problems)
	l.warnMissingSizes()
}

// tooManyPartitions reports whether the topics of some sizes have more than [MaxReplicas] partitions,
// counting those below the highest listed number. It needs little memory.
func tooManyPartitions(sizes []inventory.Size) bool {
	partitions, sum := map[string]int64{}, int64(0)
	for _, s := range sizes {
		more := max(0, min(int64(s.Partition)+1, maxPartitions)-partitions[s.Topic])
		partitions[s.Topic] += more
		if sum += more; sum > MaxReplicas {
			return true
		}
	}
	return false
}

// numberBrokers assigns broker IDs to sizes that have none, and returns the number of brokers. A file
// is one broker. A broker has at most one replica of a partition, so in a file that repeats a partition
// each log directory is a broker, and so is each repetition within a log directory.
func numberBrokers(sizes []inventory.Size) int {
	type replica struct {
		file, dir string
		placement.Partition
	}
	repeats, inFile := map[string]bool{}, map[replica]bool{}
	for _, s := range sizes {
		if r := (replica{file: s.File, Topic: s.Topic, Number: s.Partition}); !s.Future {
			repeats[s.File], inFile[r] = repeats[s.File] || inFile[r], true
		}
	}
	type broker struct {
		file, dir string
		copy      int
	}
	ids, copies := map[broker]*int32{}, map[replica]int{}
	for i, s := range sizes {
		b := broker{file: s.File}
		if r := (replica{s.File, s.Dir, placement.Partition{Topic: s.Topic, Number: s.Partition}}); repeats[s.File] && !s.Future {
			b.dir, b.copy = s.Dir, copies[r]
			copies[r]++
		}
		if ids[b] == nil {
			ids[b] = new(int32(len(ids) + 1))
		}
		sizes[i].Broker = ids[b]
	}
	return len(ids)
}

type listedDir struct {
	broker int32
	path   string
}

func listedBytes(sizes []inventory.Size) map[listedDir]units.Bytes {
	listed := map[listedDir]units.Bytes{}
	for _, s := range sizes {
		if s.Broker != nil {
			listed[listedDir{*s.Broker, s.Dir}] += s.Bytes
		}
	}
	return listed
}

// warnMissingSizes reports topics for which the files show only some of the partitions or replicas.
func (l *loader) warnMissingSizes() {
	var partial []string
	for _, t := range l.Description.Topics {
		if (len(t.unmeasured) > 0 || t.lacksReplicas()) && !l.lacksOnlyNewPartitions(&t) {
			partial = append(partial, t.Name)
		}
	}
	if partial != nil {
		l.warn(inventory.Place{}, "the files do not show every replica of %s; the missing data is not counted", TopicList(partial))
	}
}

// addTopics adds the named topics. Settings without any topic define a single one.
func (l *loader) addTopics(topicNames []string, settings conf.Edits) {
	d := l.Description
	definesTopic := settings.Has("topic.produce", "produce", "produce.series", "partitions", "topic.size", "partition.size", TotalKey)
	if l.createdAfterDir(settings) == nil { // otherwise these are only their defaults
		definesTopic = definesTopic || settings.Has("retention.ms", "retention.bytes", "topic.keys", "record.keys")
	}
	definesTopic = definesTopic || l.Series != nil || len(l.Inventory.Series) > 0
	mainName, _ := lastValue(settings, "topic.name")
	if mainName = cmp.Or(mainName, DefaultTopic); len(topicNames)+len(d.Topics) == 0 && definesTopic && l.Select == nil {
		topicNames = []string{mainName}
	}
	known, named := d.numbers(), map[string]bool{}
	d.Topics = slices.Grow(d.Topics, max(len(topicNames)-len(d.Topics), 0)) // a topic is large to copy
	for _, name := range topicNames {
		if err := core.CheckTopicName(name); err != nil {
			l.problems.put(&Problem{Text: fmt.Sprintf("topic %v", err), Setting: "topic.name", Topic: name})
		} else if named[name] {
			l.problems.put(&Problem{Text: fmt.Sprintf("duplicate topic %q", name), Setting: "topic.name", Topic: name})
		}
		named[name] = true
		t := d.topic(known, name)
		t.Partitions = max(t.Partitions, 1)
	}
	l.addNewTopics(l.typedNew(settings))
	if l.Select != nil {
		if l.Selected = l.Select(d); l.Selected < 0 {
			known = d.numbers()
			t := d.topic(known, mainName)
			t.Partitions, l.Selected = max(t.Partitions, 1), known[mainName]
		}
	}
	l.addNewTopics(l.Edits.New) // after the selection, because the topic of a comparison is one of its baseline
}

// override applies the user's settings: first those for all topics, then those for one.
func (l *loader) override(settings conf.Edits) {
	d := l.Description
	shared, own := l.sortByScope(settings)
	hasFiles := len(l.Inventory.Files) > 0 || slices.ContainsFunc(d.Topics, func(t Topic) bool { return t.Place.File != "" })
	l.warnOfSharedAmounts(shared, hasFiles)
	isNamed := len(d.Topics)-len(NewTopics(d)) == 1 && !hasFiles // the user has entered its name, so the settings are for it
	topicNames := convert(d.Topics, func(t Topic) string { return t.Name })
	if warning := SharedWithNone(topicNames, shared); warning != "" && !isNamed {
		l.warn(inventory.Place{}, "%s", warning)
	}
	for i := range d.Topics {
		t := &d.Topics[i]
		switch {
		case t.isStray():
			continue
		case t.isNew:
			l.overrideTopic(t, forNewTopic(shared), "")
		case isNamed:
			l.overrideTopic(t, shared, "")
		default:
			l.overrideTopic(t, SharedWith(t.Name, shared), "")
		}
		l.overrideOwn(t, own[t.Name])
	}
	d.Changes = slices.Clone(d.Changes)
	for i, c := range d.Changes {
		if create, ok := c.Do.(Create); ok {
			t := &create.Topic
			l.overrideTopic(t, forNewTopic(shared), "")
			l.overrideOwn(t, own[t.Name])
			d.Changes[i].Do, topicNames = create, append(topicNames, t.Name)
		}
	}
	l.checkTopicNames(own, topicNames)
}

// sortByScope returns the settings for all topics, and those for one by its name. It applies those of the cluster, and rejects invalid ones.
func (l *loader) sortByScope(settings conf.Edits) (shared conf.Edits, own map[string]conf.Edits) {
	d := l.Description
	shared, own = make(conf.Edits, 0, len(settings)), map[string]conf.Edits{}
	ofSelected := 0 // the number of settings without a name in own; those with the name follow, and win
	for _, p := range settings {
		switch isNamed := p.Topic != ""; {
		case isNamed && (IsBrokerKey(p.Key) || p.Sets(conf.Horizon, conf.KafkaVersion)):
			l.reject(p.Topic, &units.FieldError{Key: p.Key, Value: p.Value, Problem: "applies to the whole cluster", Hint: "set it once, and not for a topic"})
		case isNamed && p.Sets(conf.TopicName) && p.Value == p.Topic && l.Select == nil: // it would keep equal topics from sharing a simulation
		case isNamed:
			own[p.Topic] = append(own[p.Topic], p.For(""))
		case IsBrokerKey(p.Key) || p.Sets(conf.TopicName) && l.Select == nil:
		default:
			if err := new(core.Input).Set(p.Key, p.Value); err != nil {
				l.reject("", err)
			} else if l.Select != nil && l.OfTopic(p.Key) {
				name := d.Topics[l.Selected].Name
				own[name] = slices.Insert(own[name], ofSelected, p)
				ofSelected++
			} else if !d.setClusterKey(p) {
				shared = append(shared, p)
			}
		}
	}
	return shared, own
}

// warnOfSharedAmounts warns of a throughput or a size that applies to each topic, and may be meant as their total.
func (l *loader) warnOfSharedAmounts(shared conf.Edits, hasFiles bool) {
	d := l.Description
	if len(d.Topics) > 1 && shared.Has("topic.produce") && hasFiles {
		l.warn(inventory.Place{}, "topic.produce applies to each topic; use NAME:topic.produce for one, or %s for the total of measured topics", TotalKey)
	}
	for _, key := range keyset.Measurement {
		if len(d.Topics)-len(NewTopics(d)) > 1 && shared.Has(key) {
			l.warn(inventory.Place{}, "%s applies to each topic; use NAME:%s to set it for one", key, key)
		}
	}
}

// checkTopicNames rejects the settings for a topic that is not among topicNames.
func (l *loader) checkTopicNames(own map[string]conf.Edits, topicNames []string) {
	others := maps.Clone(own)
	for _, name := range topicNames {
		delete(others, name)
	}
	for _, name := range slices.Sorted(maps.Keys(others)) {
		switch {
		case l.incomplete:
		case name == core.MetadataTopicName:
			l.checkMetadataLimits(own[name])
		case slices.ContainsFunc(own[name], hasUnknownKey): // with the right key, the settings may add the topic
			p := own[name][slices.IndexFunc(own[name], hasUnknownKey)]
			l.reject(name, new(core.Input).Set(p.Key, p.Value))
		default:
			known := topicNames
			if l.Select != nil && len(topicNames) > 1 && topicNames[l.Selected] == DefaultTopic { // it stands in for a selection that was not found
				known = slices.Delete(slices.Clone(topicNames), l.Selected, l.Selected+1)
			}
			if len(known) > 1 {
				known = slices.DeleteFunc(slices.Clone(known), func(name string) bool { return name == l.DiskUsage.Topic })
			}
			l.rejectUnknownTopic(name, known, own[name].Has("topic.produce", "produce"))
		}
	}
}

func hasUnknownKey(p conf.Edit) bool {
	return slices.ContainsFunc(core.Problems(new(core.Input).Set(p.Key, p.Value)), func(e *units.FieldError) bool { return e.Problem == core.ProblemUnknownSetting })
}

// overrideOwn applies the settings for one topic, after those for all.
func (l *loader) overrideOwn(t *Topic, settings conf.Edits) {
	l.overrideTopic(t, settings, t.Name)
	// produce is per partition, so it depends on the final partition count.
	if value, ok := lastValue(t.Settings, "produce"); ok {
		t.Settings = slices.DeleteFunc(t.Settings, func(p conf.Edit) bool { return p.Sets(conf.Produce) })
		l.Description.inheritCountsOf(t)
		l.setPartitionRate(t, value)
	}
}

func (l *loader) rejectUnknownTopic(name string, known []string, hasRate bool) {
	l.problems.put(&Problem{Text: fmt.Sprintf("unknown topic %q; %s", name, unknownTopicHint(name, known, hasRate)), Topic: name})
}

// unknownTopicHint says what to write in place of a name that is not among the known ones. hasRate reports that it has a throughput.
func unknownTopicHint(name string, known []string, hasRate bool) string {
	switch meant := MeantInternal(name); {
	case meant != "":
		return fmt.Sprintf("did you mean %s?", meant)
	case IsCreatedByKafka(name):
		return fmt.Sprintf(`to simulate this internal topic, use "partsize simulate topic.name=%s", and its settings without the prefix`, name)
	case strings.HasPrefix(name, "__"):
		return "a name that starts with __ is taken for an internal topic, so use another name for a new one"
	case slices.Equal(known, []string{DefaultTopic}):
		return fmt.Sprintf("the input has one topic, without a name; to add one, set %[1]s:throughput and %[1]s:partitions; "+
			"if it exists today, a comparison needs them before --with", textfmt.Shown(name))
	case hasRate:
		return fmt.Sprintf("the input has %s; to add it, also set %[2]s:partitions and %[2]s:replicas", TopicList(known), textfmt.Shown(name))
	}
	return fmt.Sprintf("the input has %s; to add a topic, set %[2]s:throughput and %[2]s:partitions", TopicList(known), textfmt.Shown(name))
}

// checkMetadataLimits validates the settings of the metadata topic if no file describes it. The topic is then not simulated, but
// every question checks its retention, and must accept the fix for it.
func (l *loader) checkMetadataLimits(settings conf.Edits) {
	for _, p := range settings {
		err := new(core.Input).Set(p.Key, p.Value)
		if err == nil && !p.Sets(conf.RetentionMs, conf.RetentionBytes) {
			err = &units.FieldError{Key: p.Key, Value: p.Value, Problem: "needs a file that describes this topic",
				Hint: "add the output of kafka-topics.sh --describe"}
		}
		if err != nil {
			l.problems.put(&Problem{Text: fmt.Sprintf("topic %q: %v", core.MetadataTopicName, err), Topic: core.MetadataTopicName})
		}
	}
}

// setClusterKey applies a valid setting if it belongs to the cluster and not to a topic.
func (d *Description) setClusterKey(p conf.Edit) bool {
	switch p.Key {
	case "horizon":
		d.Horizon, _ = units.ParseMillis(p.Value)
	case "kafka.version":
		d.Version, _ = units.ParseVersion(p.Value)
	case "seed":
		seed, _ := parseCount(p.Value)
		d.Seed, d.pinned = int64(seed), true
	default:
		return false
	}
	return true
}

// overrideTopic applies settings to a topic. scope is the topic's name if they are for it alone.
func (l *loader) overrideTopic(t *Topic, settings conf.Edits, scope string) {
	if value, ok := lastValue(settings, "produce"); ok && settings.Has("topic.produce") {
		l.reject(scope, &units.FieldError{Key: "produce", Value: value, Problem: "conflicts with topic.produce", Hint: "set only one of them"})
	}
	for _, p := range settings {
		if err := t.Set(p.Key, p.Value); err != nil {
			l.reject(scope, err)
		}
	}
}

func (l *loader) setPartitionRate(t *Topic, value string) {
	rate, _ := units.ParseRate(value)
	total, ok := scale(rate, int64(t.Partitions), 1)
	if !ok {
		l.reject(t.Name, &units.FieldError{Key: "produce", Value: value, Problem: "is out of range", Hint: "use a lower rate"})
	}
	t.Produce, t.unset.produce, t.perPartition = total, false, true
}

// reject reports an invalid setting of the user.
func (l *loader) reject(topic string, err error) {
	for _, p := range core.Problems(err) {
		text := p.Error()
		if topic != "" {
			text = fmt.Sprintf("topic %q: %s", topic, text)
		}
		problem := &Problem{Text: text, Setting: p.Key, Topic: topic, ResemblesNoKey: p.Problem == core.ProblemUnknownSetting && p.WayOut() == ""}
		if l.problems.put(problem); l.problems.causes == nil {
			l.problems.causes = map[*Problem]*units.FieldError{}
		}
		l.problems.causes[problem] = p
	}
	l.incomplete = true
}

// Set overrides one setting of the topic. It accepts the keys of [core.Input.Set]; partitions,
// replication.factor, topic.produce and skew set the topic's fields. The error is a
// [*units.FieldError].
func (t *Topic) Set(key, value string) error {
	if err := new(core.Input).Set(key, value); err != nil {
		return err
	}
	t.origins.set(key, Place{})
	t.Settings = slices.DeleteFunc(slices.Clone(t.Settings), func(p conf.Edit) bool { // copies of the topic share the slice
		return p.Key == key || p.Sets(conf.Produce) && key == "topic.produce"
	})
	setCount := func(field *int, unset *bool) {
		n, _ := parseCount(value)
		if n != *field {
			t.Assignment, t.Dirs = nil, nil
		}
		*field, *unset = n, false
	}
	switch key {
	case "partitions":
		setCount(&t.Partitions, &t.unset.partitions)
		t.countAssumed = false
	case "replication.factor":
		setCount(&t.Replication, &t.unset.replication)
	case "topic.produce":
		t.Produce, _ = units.ParseRate(value)
		t.unset.produce = false
	case "skew":
		t.Skew, _ = ParseSkew(value)
		t.hasSkew = true
	default:
		t.Settings = append(t.Settings, conf.Edit{Key: key, Value: value})
	}
	return nil
}

// parseCount parses a whole number in the notation of settings.
func parseCount(text string) (int, error) {
	n, err := units.ParseCount(text)
	return int(n), err
}

// TopicList names the first few of some topics: "topic a" or "topics a, b and c".
func TopicList(names []string) string {
	if len(names) == 0 {
		return "no topics"
	} else if len(names) == 1 && names[0] == DefaultTopic {
		return "the topic"
	}
	shown := convert(textfmt.First(names, 3), func(name string) string { return textfmt.Clip(core.Printable(name), 60) })
	return textfmt.Plural(len(names), "topic ", "topics ") + textfmt.And(shown) //text:yes
}
