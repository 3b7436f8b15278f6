package ui

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/partsize/partsize/app/internal/store"
	"github.com/partsize/partsize/app/internal/view"
	"github.com/partsize/partsize/calc/link"
)

// keptRows keeps a field of the form in its place while its text is replaced, until the next visit.
type keptRows struct {
	edited    []string // the names of the fields that the user has typed into
	triedRows []string // the settings that have a row for their Try
	entered   []string // the options of the service that are in view because they came with a value
}

func (k *keptRows) noteEdit(e Event) {
	if e.Act == ActInput && !slices.Contains(k.edited, e.Key) {
		k.edited = append(k.edited, e.Key)
	}
}

// TrialForm draws the form of one topic, with the columns Today and Try. results follows those columns. An embed has only Today.
func (p *Page) TrialForm(results ...any) Node {
	throughput := p.Store.Partition.ThroughputKey(cmp.Or(p.throughput, store.PerPartition))
	measured := p.measuredKeys(throughput)
	shown := p.trialKeys(throughput, measured)
	rows := Each(shown, func(key string) Node { return p.trialField(key, !slices.Contains(measured, key)) })

	service, options := p.serviceFields()
	topic := p.topicSettings(shown, throughput)
	examples := cmp.Or(If(slices.Contains(shown, "disk"), "Message size, cleanup policy"), "Partitions, message size, disk, cleanup policy")
	if view.ServiceOf(p.Store.Partition.Options).Scope == view.ReservedStorage {
		examples = "Partitions, message size, cleanup policy"
	}
	hint := cmp.Or(LinkText(link.Encode(p.Store.Partition.Valid.Only(topicKeys...).Without(shown...))), examples)
	others := p.OtherSettings(slices.Concat(shown, topicKeys, []string{If(p.Store.Partition.Topic != nil, "topic.name")}), hint, func() any {
		return El("div", topic, When(options != nil, El("div.service", options)))
	})
	origin := view.Sprintf("Grey values are Kafka %s defaults.", p.Store.KafkaVersion())
	if p.Store.Text(link.Service) != "" {
		origin = view.Plain("Grey values are the service's defaults.")
	}
	// The form is never submitted. This action keeps Chromium's slow autofill from scanning it.
	attributes := Attrs{"action", "search", "aria-label", "Settings"}
	if p.Embed != nil {
		var last any = origin
		if !slices.Equal(p.Store.Partition.Pairs(), link.State{Settings: p.Store.Partition.Home}.Entered()) { // an iframe has no room for a second line
			last = Button(".bare.cap", view.Action{Label: "Reset to this page's values", Act: ActResetAll})
		}
		return El("form.settings.trial#settings", attributes, El("div.fields", rows), results, others, El("p.cap.origin", last))
	}
	return El("form.settings.trial#settings", attributes,
		El("div", El("div.trial-head", El("h2", "Settings"), El("span", Attrs{"aria-hidden", "true"}, "Today"), El("span.tried", Attrs{"aria-hidden", "true"}, "Try")),
			rows, El("p.cap.origin", origin)),
		service, results, El("div.row", pasteButton()), others,
		When(len(p.Store.Partition.Pairs()) > 0 || p.Store.Text(link.MoreTopics) != "", El("p.cap", Button(".bare.cap", view.Action{Label: "Reset all", Act: ActResetAll}))))
}

// measuredKeys returns the fields for what was measured of the topic. An embed has only those that its author has set.
func (p *Page) measuredKeys(throughput string) []string {
	size := p.Store.Partition.SizeKey(cmp.Or(p.sizeScope, throughput))
	if p.Embed != nil {
		keys := authoredMeasures(p.Store.Partition.Home.IsSetByName)
		if len(keys) > 0 && keys[0] != store.OldestRecord { // the reader may have changed its scope
			keys[0] = size
		}
		return keys
	}
	hasMeasure := len(p.Store.Partition.Pairs().Only(size, store.OldestRecord)) > 0 || slices.Contains(p.edited, store.OldestRecord)
	if !view.HasThroughput(p.Store.Partition.Pairs()) || !p.Store.Partition.IsTiered() && !p.Store.Partition.IsCompacted() || hasMeasure {
		return []string{size, store.OldestRecord}
	}
	return []string{size}
}

func authoredMeasures(isSet func(key string) bool) []string {
	return slices.DeleteFunc([]string{store.TopicSize, store.PartitionSize, store.OldestRecord}, func(key string) bool { return !isSet(key) })
}

// trialKeys returns the settings that have a row in the form.
func (p *Page) trialKeys(throughput string, measured []string) []string {
	keys := slices.Concat([]string{throughput}, measured, p.mainKeys())
	if p.Store.Partition.CountsRecords() && !slices.Contains(keys, "record.value") {
		keys = slices.Insert(keys, 1, "record.value")
	}
	// A row keeps its place while its Try is replaced.
	tried := p.Store.Partition.Tried()
	p.triedRows = slices.DeleteFunc(p.triedRows, func(key string) bool {
		return len(tried.Only(key)) == 0 && !slices.Contains(p.edited, store.TryPrefix+key)
	})
	for _, change := range tried {
		if !slices.Contains(p.triedRows, change.Key) {
			p.triedRows = append(p.triedRows, change.Key)
		}
	}
	for _, key := range p.triedRows {
		if !slices.Contains(keys, key) {
			keys = append(keys, key)
		}
	}
	return keys
}

// mainKeys returns the settings that matter most for the kind of the topic.
func (p *Page) mainKeys() []string {
	keys := []string{"retention.ms", "retention.bytes", "segment.ms", "segment.bytes"}
	switch {
	case p.Store.Partition.IsTiered():
		return []string{"retention.ms", "local.retention.ms", view.MetadataRetention, "restart.all"}
	case p.Store.Partition.IsCompacted() && p.Store.Partition.Deletes():
		return append(keys, "record.keys", "record.value", "min.cleanable.dirty.ratio")
	case p.Store.Partition.IsCompacted():
		return []string{"record.keys", "record.value", "min.cleanable.dirty.ratio", "segment.ms", "segment.bytes"}
	case view.InstanceOf(p.Store.Partition.Options).Service.Cleans: // it deletes by disk usage, and not by retention.bytes
		if p.Embed != nil { // its height is fixed
			return []string{"retention.ms", "segment.bytes"}
		}
		return []string{"retention.ms", "segment.bytes", "partitions", "disk"}
	case p.Store.Text(link.Service) != "":
		return []string{"retention.ms", "retention.bytes", "segment.bytes"}
	}
	return keys
}

var topicKeys = []string{"partitions", "replication.factor", "record.value", "brokers", "disk", "cleanup.policy", "remote.storage.enable"}

// topicSettings draws the settings of topicKeys that are not shown elsewhere.
func (p *Page) topicSettings(shown []string, throughput string) []any {
	keys := slices.DeleteFunc(slices.Clone(topicKeys), func(key string) bool { return slices.Contains(shown, key) })
	if view.ServiceOf(p.Store.Partition.Options).Scope == view.ReservedStorage && p.Store.Text("disk") == "" && !slices.Contains(p.edited, "disk") { // its size is storage
		keys = slices.DeleteFunc(keys, func(key string) bool { return key == "disk" })
	}
	if !p.Shows(OtherSettingsID) {
		return nil
	}
	return []any{When(!p.Store.IsLocked(store.PerTopic) && !p.Store.IsLocked(store.PerPartition), scopeSwitch(throughput)),
		Each(keys, func(key string) Node { return Field(p.Store.Partition.Field(key)) }),
		When(p.Store.Text(link.Service) == "" && p.Embed == nil, p.serviceField())}
}

// trial is a setting with its value today and the one that is tried.
type trial struct {
	view.Field
	Origin            string // the class of a value that the user has not typed
	CanTry            bool
	Tried, TryProblem string
	Unset             bool // the trial removes today's value
}

// trialField draws a setting in both columns. A value that the user has not typed is a placeholder, so typing replaces it.
func (p *Page) trialField(key string, canTry bool) Node {
	tried := p.Store.Partition.Tried().Only(key)
	t := trial{Field: p.fieldOfToday(key), CanTry: p.Embed == nil && (canTry || slices.Contains(p.triedRows, key)), Tried: tried.Get(key), TryProblem: p.Store.Partition.TryProblem(key)}
	p.NoteProblem(key, t.Problem)
	t.Unset = len(tried) > 0 && t.Tried == ""
	typed := p.Store.Text(key) != ""
	if !typed && t.Text != "" && !t.Set && t.Choices == nil {
		t.Origin = "default" //text:no
		t.Text, t.Placeholder, t.Set, t.Changed = "", t.Text, false, false
	}
	isDefault := t.Origin != "" && !t.Locked && key != store.PerPartition && key != store.PerTopic // a throughput has only an example
	if !t.Ignored && (isDefault || typed && t.Changed) {
		t.Mark, t.Changed = "", false // the look of the field says it
	}
	if label, scope, ok := strings.Cut(t.Label, " ("); ok { // two columns leave no room for it in the label
		t.Label, t.Scope = label, strings.TrimSuffix(scope, ")")
	}
	return Memo(t, func(t trial) Node {
		var try any
		id := "t" + strings.TrimPrefix(t.ID, "f")
		if t.CanTry {
			class := "tried" + If(t.Tried != "" || t.Unset, " given") //text:no
			try = Input(id, store.TryPrefix+t.Key, t.Tried, "class", class,
				"aria-label", fmt.Sprintf("Try: %s", t.Label), "placeholder", If(t.Unset, "Not set"),
				"aria-invalid", Bool(t.TryProblem != ""), "aria-describedby", If(t.TryProblem != "", id+"-err"))
		}
		var below any
		if t.TryProblem != "" {
			below = []any{El("p.err", Attrs{"id", id + "-err"}, t.TryProblem),
				ReadingButtons(view.Field{ID: id, Key: store.TryPrefix + t.Key, Text: t.Tried, Problem: t.TryProblem})}
		} else if reading := store.RawReading(t.Key, t.Tried); reading != "" {
			below = El("p.cap.tried-reading", "= "+reading)
		}
		isExplained := t.Mark != "" || store.RawReading(t.Key, t.Text) != ""
		return fieldWith(t.Field, t.Origin+If(isExplained, " marked"), try, below) //text:no
	})
}

// fieldOfToday returns the field of a setting, or of an option of the service.
func (p *Page) fieldOfToday(key string) view.Field {
	if !view.IsInstanceOption(key) {
		return p.Store.Partition.VolumeField(key)
	}
	options := p.Store.Partition.OptionFields([]string{key})
	return p.withAssumedValue(options[slices.IndexFunc(options, func(f view.Field) bool { return f.Key == key })])
}

// handleTrial reacts to the fields of the column Try.
func (p *Page) handleTrial(e Event) bool {
	key, ok := strings.CutPrefix(e.Key, store.TryPrefix)
	if ok && e.Act == ActKey {
		e.Key, e.Value = key, cmp.Or(e.Value, p.Store.Text(key), p.Store.Partition.Field(key).Text)
		if value, steps := SteppedValue(e); steps {
			p.Store.Partition.SetTry(key, value)
		}
	} else if ok && e.Act == ActInput {
		p.Store.Partition.SetTry(key, e.Value)
	}
	return ok
}
