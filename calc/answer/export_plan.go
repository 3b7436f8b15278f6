package answer

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"hash/crc32"
	"maps"
	"slices"
	"strconv"
	"strings"

	"github.com/partsize/partsize/calc/conf"
	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/export"
	"github.com/partsize/partsize/calc/fleet"
	"github.com/partsize/partsize/calc/internal/base/textfmt"
	"github.com/partsize/partsize/calc/internal/cluster"
	"github.com/partsize/partsize/calc/internal/load/existing"
	"github.com/partsize/partsize/calc/internal/load/scenario"
	"github.com/partsize/partsize/calc/internal/markup/advice"
	"github.com/partsize/partsize/calc/internal/markup/quote"
	"github.com/partsize/partsize/calc/internal/model/effect"
	"github.com/partsize/partsize/calc/internal/question/solver"
	"github.com/partsize/partsize/calc/internal/wording/brief"
	"github.com/partsize/partsize/calc/inventory"
)

// KafkaTopics is the format of [ExportTopics] that creates topics with kafka-topics.sh.
const KafkaTopics export.Format = "kafka-topics"

// ExportTopics writes all topics of a plan, as commands or in a format of package export other than JSON. The commands create
// the topics, and alter only those whose config was read from a running cluster.
//
// With placement=balanced, the commands assign the brokers; see also [ExportPlacement].
//
// a is the plan's answer, which supplies the solved retention and the counts that nobody has specified. If it is nil, they
// are those of a saved plan's own question, or else those that every question assumes. The error is an [*Invalid].
func ExportTopics(ctx context.Context, s *Scenario, a *Answer, format export.Format) (Exported, error) {
	r, err := resolvePlan(ctx, s, a, nil)
	if err != nil {
		return Exported{}, err
	}
	if format == export.KafkaConfigs {
		format = KafkaTopics
	}
	return r.export(ctx, format)
}

// export writes the topics, and says what else the simulated result needs.
func (r *resolvedPlan) export(ctx context.Context, format export.Format) (Exported, error) {
	e, err := r.writeTopics(ctx, format)
	e.fail(r.order.postponedWarning())
	if r.newTopics != nil && format == KafkaTopics && !e.isScript {
		e.warn(advice.CreateKeepsExisting)
	}
	if r.newTopics != nil && r.source.in.Offer().OneRetention() != nil {
		e.warn(oneRetention(r.source) + " " + "Set the longest on the instance, because a topic's own retention.ms does not apply.")
	}
	switch {
	case err != nil || e.Needs != nil:
	case r.guide != nil:
		r.addPlacement(ctx, &e, format)
		e.warn(r.simulated.sharedVolume)
		e.fillsDisk = r.simulated.changeFillsDisk()
	case e.Text != "" && (r.answer == nil || r.answer.Status == Fails || r.answer.isCluster() && r.answer.ofCluster().disks.RisesAboveLimit()):
		full, fills := r.solved().fullDisk(ctx, r.today)
		e.Warnings, e.fillsDisk = append(e.Warnings, full...), fills
	case r.answer != nil:
		e.warn(withDeadline(r.answer.deadline(), nil)...)
	default:
		e.warn(r.solved().deadlineOf(ctx, r.today)...)
	}
	if err == nil && r.guide == nil && format == KafkaTopics {
		r.addUnplanned(&e)
	}
	r.warnOfOrder(ctx, &e, format)
	r.warnOfBrokers(&e)
	r.warnOfDisks(&e.Output)
	r.warnOfUnbalanced(ctx, &e, format)
	e.warnOfThroughput(ctx, r.solved(), r.today, format)
	if format == KafkaTopics {
		e.headFullDisk()
		e.headAwaited()
	}
	return e, err
}

// writeTopics writes the selected topic, or else all.
func (r *resolvedPlan) writeTopics(ctx context.Context, format export.Format) (Exported, error) {
	s := r.source
	if r.describesToday {
		s = s.forSelected()
	}
	topics, warnings, err := s.in.StatedTopics()
	if err == nil {
		err = collidingNames(topics)
	}
	if name := s.in.Input.Selected; err == nil && name != "" && !s.in.Input.SelectsItself {
		topics = slices.DeleteFunc(topics, func(t scenario.StatedTopic) bool { return t.Name != name })
		if len(topics) == 0 {
			err = cluster.InputError("--topic", "--topic %s: the files do not contain this topic", name)
		}
	}
	if err != nil {
		return Exported{}, s.invalid(ctx, err, warnings)
	}
	p := planExport{resolved: r, format: format, current: func(string) effect.Config { return nil }}
	p.losses.limits, p.shared = r.sizeLimits(ctx), topicsByResource(s.Inventory())
	if r.today != nil {
		p.current = existing.Configs(r.baseline())
	}
	r.read = map[string]*inventory.Topic{}
	for i, t := range s.Inventory().Topics {
		p.resolved.read[t.Name] = &s.Inventory().Topics[i]
	}
	r.order = newExportOrder(r.guide != nil && r.guide.Down != nil)
	if !r.describesToday {
		p.typedToday = s.in.ExistingTopics()
	} else if err := p.readBaseline(ctx); err != nil {
		return Exported{}, err
	}
	if lone := p.resolved.answered[""]; lone != nil && len(topics) == 1 { // the check of a service does not name it
		p.resolved.answered[topics[0].Name] = lone
	}
	if asked := p.askForPartitions(topics); asked.Incomplete {
		return asked, nil
	}
	if unused := s.in.Input.UnreadConfigs(); unused != nil {
		const loss = "No topic is exported, because the files may set %s in a way that was not read. Without it, a topic can lose records."
		p.warn(fmt.Sprintf(loss, textfmt.And(textfmt.First(unused, 3))))
		p.warn(warnings...)
		p.Incomplete = true
		return p.Exported, nil
	}
	if solution := r.solution(); solution != nil && solution.Paused != nil {
		p.warn(textfmt.Sentences("No topic is exported.", solver.PausedWarning(solution.Paused)))
		p.Incomplete = true
		return p.Exported, nil
	}
	p.addMetadata()
	if format == KafkaTopics && s.in.Input.Selected == "" && (s.in.Input.AddedTopics() != nil || s.in.Input.HasRows) {
		p.addUndescribed()
	}
	for _, t := range topics {
		if !cluster.IsCreatedByKafka(t.Name) || (t.Runs || r.describesToday) && t.Name != core.MetadataTopicName {
			p.add(t)
		}
	}
	if err := p.unnamedLoss(); err != nil {
		return Exported{}, err
	}
	r.newTopics = p.created
	r.weigh(ctx)
	p.review()
	if err := r.addRestore(ctx, &p.Exported, format); err != nil {
		return Exported{}, err
	}
	p.warn(warnings...) // what the commands do matters more than how the files were read
	p.Warnings = slices.Concat(s.risks(ctx, p.losing), p.Warnings)
	return p.Exported, nil
}

// collidingNames returns a problem for each new topic that Kafka would refuse beside another.
//
// Kafka: Topic.hasCollision.
func collidingNames(topics []scenario.StatedTopic) error {
	var problems []error
	seen := map[string]scenario.StatedTopic{}
	for _, t := range topics {
		key := strings.ReplaceAll(t.Name, ".", "_")
		if other, taken := seen[key]; taken && (!t.Runs || !other.Runs) {
			problems = append(problems, cluster.InputError("topic.name",
				"the topic names %s and %s collide, because Kafka treats a dot as an underscore; rename one", other.Name, t.Name))
		}
		seen[key] = t
	}
	return errors.Join(problems...)
}

var countKeys = []string{"partitions", "replication.factor"}

func countSettings(partitions, replicas string) conf.Edits {
	return conf.Edits{conf.Partitions.ToText(partitions), conf.ReplicationFactor.ToText(replicas)}
}

// answeredSettings returns the counts and the solved retention of each topic of an answer, which may be nil.
func answeredSettings(a *Answer) map[string]conf.Edits {
	all := map[string]conf.Edits{}
	if a == nil {
		return all
	}
	count := func(topic, partitions, replicas string) { all[topic] = countSettings(partitions, replicas) }
	switch r := a.result.(type) {
	case *sizeResult:
		for _, t := range r.solution.Topics {
			count(t.Name, strconv.Itoa(t.Partitions), strconv.Itoa(t.Replication))
		}
		for _, p := range solvedConfigs(a) {
			all[p.Topic] = all[p.Topic].With(p.Key, p.Value)
		}
	case *clusterResult:
		for _, t := range cluster.EvaluationOf(r.logDirs).Topics {
			count(t.Name, strconv.Itoa(len(t.Profiles)), strconv.Itoa(t.Replicas(0)))
		}
	}
	if i := a.Instance; i != nil {
		for n, t := range i.Request.Topics {
			count(t.Name, i.Request.Input(n).Text(conf.Partitions), i.Request.Input(n).Text(conf.ReplicationFactor))
			if i.Request.Service == nil && t.Replicas == 0 { // each service has its own default
				all[t.Name] = all[t.Name].Only("partitions")
			}
		}
	}
	return all
}

// solvedConfigs returns the topic configs that a [Size] question has solved, as topic:key.
func solvedConfigs(a *Answer) (settings conf.Edits) {
	sized, isSize := a.result.(*sizeResult)
	if !isSize || !sized.solution.Fits {
		return nil
	}
	r := sized.solution.Leading().Result
	for _, t := range r.Topics {
		for _, key := range slices.Sorted(maps.Keys(t.Config)) {
			if solver.IsOptional(r, key) {
				continue
			}
			settings = append(settings, conf.Edit{Topic: t.Name, Key: key, Value: strconv.FormatInt(t.Config[key], 10)})
		}
	}
	return settings
}

// planExport is the export of a plan in progress.
type planExport struct {
	Exported
	resolved   *resolvedPlan
	format     export.Format
	typedToday map[string]scenario.TypedToday
	compared   comparedTopics
	stated     statedLimits
	losses     exportLosses
	current    func(topic string) effect.Config // see [TopicChange.startFrom]
	// hasTemplate reports that [planExport.addUndescribed] has written a command.
	hasTemplate bool
	hasLines    bool // the text has lines to copy into a resource, and cannot be applied as a file
	shared      map[sharedResource][]string

	// Names of topics, for the warnings.
	created, existing, losing, assumedPartitions, assumedReplicas, defaultRetention, unread, refused []string
	altered                                                                                          conf.Edits // as topic:key
}

// askForPartitions asks for the count of each new topic that a plan leaves open and has sized as one replicated partition. One
// broker would lead the whole topic, and more partitions need more space than the answer has. The other topics wait too, because
// a tool may delete a topic that its file lacks.
func (p *planExport) askForPartitions(topics []scenario.StatedTopic) (asked Exported) {
	if !p.resolved.source.in.Input.Planned().ChoosesCounts || p.format == export.Properties {
		return asked
	}
	var names []string
	for _, t := range topics {
		counts := p.resolved.answered[t.Name]
		replicas := cmp.Or(counts.Get("replication.factor"), "1")
		_, exists := p.typedToday[t.Name]
		exists = exists || p.compared.before[t.Name].Name != ""
		if counts.Get("partitions") == "1" && replicas != "1" && !exists && !t.Runs && !t.Today.Complete && t.Origin("partitions") == scenario.Assumed {
			names = append(names, t.Name)
			asked.Needs = append(asked.Needs, conf.Partitions.ToText(replicas).For(t.Name))
		}
	}
	if names != nil {
		asked.Incomplete = true
		asked.Warnings = []string{fmt.Sprintf("Set the number of partitions of %s first. The answer assumes one, and each further partition can need more space.", cluster.TopicList(names))}
	}
	return asked
}

// addMetadata adds the settings of __remote_log_metadata, which the brokers create.
func (p *planExport) addMetadata() {
	t := Change{After: p.resolved.source}.ofMetadata(p.format)
	if p.resolved.describesToday {
		t = p.resolved.change.ofMetadata(p.format)
	}
	switch {
	case t == nil:
	case p.format != KafkaTopics || p.resolved.describesToday || p.resolved.source.in.Today().Topic(t.Name).Complete:
		p.alterExisting(t)
	default:
		p.unread = append(p.unread, t.Name)
		if retention, _ := t.After.KafkaValue("retention.ms"); t.After.IsSet(conf.RetentionMs) {
			p.warn(fmt.Sprintf("On a new cluster, set %s=%s before the brokers first start.", effect.MetadataRetention, retention))
		}
	}
}

// addUndescribed adds the change of the topics that only disk.used stands for, with a placeholder for the name.
func (p *planExport) addUndescribed() {
	change := p.resolved.undescribedChange()
	if p.hasTemplate = change.settings() != nil; p.hasTemplate {
		p.noteLoss(change, effect.SetIn)
		change.Name = ""
		p.alter(change)
		p.existing = append(p.existing, advice.PlaceholderTopic)
	}
}

func (p *planExport) add(t scenario.StatedTopic) {
	answered := p.resolved.answered[t.Name]
	chosen := func() conf.Edits {
		return slices.Concat(t.With(scenario.Typed, scenario.Solved), answered.Without(countKeys...))
	}
	own := func() conf.Edits {
		return slices.Concat(t.With(scenario.Typed, scenario.Read, scenario.Solved), answered.Without(countKeys...))
	}
	if was, exists := p.compared.before[t.Name]; exists || p.resolved.describesToday && cluster.IsCreatedByKafka(t.Name) {
		p.addCompared(was, t, own())
		return
	}
	if today, exists := p.typedToday[t.Name]; exists {
		p.addTyped(t, own(), today)
		return
	}
	if !t.Runs {
		p.addNew(t, own(), answered.Only(countKeys...))
	}
	if t.Runs || t.Today.Complete && p.format == KafkaTopics { // a pasted topic may be planned for its own cluster or for a new one
		p.addExisting(t, chosen())
	}
}

// addNew adds a topic with all its settings. counts apply unless it has its own.
func (p *planExport) addNew(t scenario.StatedTopic, own, counts conf.Edits) {
	p.created = append(p.created, t.Name)
	if t.Origin("partitions") == scenario.Assumed {
		p.assumedPartitions = append(p.assumedPartitions, t.Name)
	}
	isAssumed := t.Origin("replication.factor") == scenario.Assumed
	replicas := p.resolved.source.in.Offer().Replicas()
	if isAssumed && replicas != "" {
		counts = counts.With("replication.factor", replicas)
	} else if isAssumed {
		p.assumedReplicas = append(p.assumedReplicas, t.Name)
	}
	shared := slices.DeleteFunc(slices.Clone(t.Shared), func(s conf.Edit) bool {
		row, _, _ := core.SettingOf(s.Key)
		isOfToday := p.resolved.describesToday && row.Broker && !p.compared.names("", s.Key)
		return isOfToday || t.IsPastedDefault(s) || s.Sets(conf.RlmmConfigRemoteLogMetadataTopicRetentionMs) && p.format != export.Properties
	})
	all := slices.DeleteFunc(slices.Concat(shared, counts, own), func(s conf.Edit) bool { return p.inherits(t.Name, s) })
	change := &TopicChange{Name: t.Name, Typed: all, After: core.InputOf(all), today: t.Today}
	if p.format != KafkaTopics {
		change.Before = core.InputOf(t.Today.Overrides.Only(countKeys...))
		p.write(change)
		if len(t.Today.Overrides) > 0 || p.format == export.Properties { // a new topic has no old values to restore
			p.addUndo(change, p.format)
		}
		return
	}
	if t.Origin("retention.ms") == scenario.Assumed && !change.After.IsSet(conf.RetentionMs) && change.After.Text(conf.CleanupPolicy) != "compact" {
		p.defaultRetention = append(p.defaultRetention, t.Name)
	}
	p.create(change)
}

// inherits reports whether a new topic has a config only from the brokers in the files. Some broker defaults, such as
// min.insync.replicas, have the name of the topic config.
func (p *planExport) inherits(topic string, s conf.Edit) bool {
	_, isDeclared := cmp.Or(p.resolved.read[topic], &inventory.Topic{}).Setting(s.Key)
	typed := p.resolved.source.in.Input.Settings
	isTyped := typed.Has(s.Key) || typed.Of(topic).Has(s.Key)
	isDefault := func(b inventory.Setting) bool { return conf.Edit{Key: b.Key, Value: b.Value} == s }
	return !isDeclared && !isTyped && slices.ContainsFunc(p.resolved.source.Inventory().Broker, isDefault)
}

// addFiles gives the change of a topic what the files say about it.
func (p *planExport) addFiles(t *TopicChange) {
	t.Read, t.files, t.shared = cmp.Or(t.Read, p.resolved.read[t.Name]), p.resolved.source.Inventory(), p.shared
	t.isForBrokers = p.format == export.Properties
}

func (p *planExport) write(t *TopicChange) {
	exists := !slices.Contains(p.created, t.Name)
	p.addFiles(t)
	if exists {
		t.onlyChanged = t.onlyChanged || p.resolved.source.in.Input.HasRows && t.Read != nil && t.Read.Declared // a plan lacks the resource's text
		p.resolved.order.postponeMinInSync(t, p.resolved.today != nil)
		p.stated.add(t)
		p.losses.add(t)
	}
	whole := *t // its text may leave the replicas to the moves
	o := p.textOf(t)
	p.hasLines = p.hasLines || t.onlyChanged && (p.format == export.Strimzi || p.format == export.Terraform)
	if o.Text == "" && o.Incomplete {
		p.refused = append(p.refused, t.Name)
	}
	if exists {
		p.resolved.order.add(&whole, o.Text)
	} else {
		p.resolved.order.parts = append(p.resolved.order.parts, exportPart{text: o.Text})
	}
	// Names such as a.b and a-b have the same label. The first keeps it, because Terraform replaces a topic whose label changes.
	start := `resource "kafka_topic" "` + quote.TerraformLabel(t.Name) //text:no
	if strings.Contains(p.Text, start+`"`) {
		o.Text = strings.Replace(o.Text, start, fmt.Sprintf("%s_%08x", start, crc32.ChecksumIEEE([]byte(t.Name))), 1)
	}
	p.join(o, p.format)
	p.warn(p.resolved.source.tieringWarning(t))
}

// textOf writes the change of a topic. With a planned placement, that has the replicas and the brokers of added partitions.
func (p *planExport) textOf(t *TopicChange) (o export.Output) {
	isPlaced := p.resolved.guide != nil && p.resolved.needs.Planned && p.format == KafkaTopics
	if isPlaced {
		p.resolved.extends = p.resolved.extends || countIn(t.After, conf.Partitions) > countIn(t.Before, conf.Partitions)
		copySetting(&t.Before, t.After, "replication.factor")
	}
	if p.resolved.change != nil && p.resolved.change.Write != nil {
		o = p.resolved.change.Write(t)
	} else {
		o = t.Diff(t.Before).Write(p.format)
	}
	if isPlaced && p.resolved.guide.Extended[t.Name] != nil {
		brokers := p.resolved.guide.Extended[t.Name]
		o.Text = strings.Replace(o.Text, advice.ExportPartitions(t.Name, int64(len(brokers))), advice.ExportPartitionsOn(t.Name, brokers), 1)
	}
	return o
}

func (p *planExport) create(t *TopicChange) {
	var configs conf.Edits
	elsewhere := map[export.Scope]conf.Edits{}
	for _, s := range t.Diff(core.Input{}).Settings {
		if s.Scope != export.TopicScope {
			elsewhere[s.Scope] = append(elsewhere[s.Scope], conf.Edit{Key: s.Key, Value: s.After})
		} else if !s.Remove {
			configs = append(configs, conf.Edit{Key: s.Key, Value: s.After})
		}
	}
	count := func(key string) string {
		if value, valid := t.After.KafkaValue(key); valid && t.After.IsSetByName(key) {
			return value
		}
		return ""
	}
	name, _ := t.After.Given("topic.name")
	name = cmp.Or(name, t.Name)
	created := advice.NewTopic{Name: name, Partitions: count("partitions"), Replicas: count("replication.factor"), Configs: configs}
	if p.resolved.guide != nil {
		created.Brokers = p.resolved.guide.Created[t.Name]
	}
	command := advice.ExportCreate(created)
	p.Text += command
	p.resolved.order.parts = append(p.resolved.order.parts, exportPart{text: command, created: &created})
	p.warn(p.resolved.source.tieringWarning(t))
	if settings := elsewhere[export.BrokerScope]; settings != nil {
		p.leaveToBrokers(settings)
	}
	if settings := elsewhere[export.ProducerScope]; settings != nil {
		p.warn(fmt.Sprintf("Set %s in the producers. Producer settings are not included.", textfmt.And(brief.Arguments(settings))))
	}
	if t.After.Value(conf.Steps) != "" {
		p.warn("Scheduled changes (steps) are not included. Export each of them as a change of its own.")
		p.Incomplete = true
	}
}

// leaveToBrokers names broker settings that the plan was sized with.
func (p *planExport) leaveToBrokers(settings conf.Edits) {
	p.warn(fmt.Sprintf("Set %s on the brokers. Broker settings are not included.", textfmt.And(brief.Arguments(settings))))
	p.Incomplete = true
}

// review adds the warnings that name several topics.
func (p *planExport) review() {
	var first []string
	about := func(topics []string, sentence string) {
		if topics != nil {
			first = append(first, fmt.Sprintf(sentence, cluster.TopicList(topics)))
		}
	}
	about(p.assumedPartitions, "The partition count was assumed for %s. Check it, because Kafka cannot lower it later.")
	about(p.assumedReplicas, "The replication factor was assumed for %s. With one replica, a lost disk loses records.")
	about(p.defaultRetention, "No retention time is set for %s. Check that the brokers' default is the one that the plan assumes.")
	about(p.unread, "Not changed, because the config was not read: %s. Add the output of kafka-configs.sh --describe --all.")
	assigned, scheduled := p.onlyDescribed()
	if scheduled || p.resolved.source.in.Input.Planned().HasSteps {
		first = append(first, "The plan's scheduled changes are not included.")
	}
	about(assigned, "The replica assignment of %s is not included, so Kafka chooses the brokers.")
	p.Incomplete = p.Incomplete || p.unread != nil || assigned != nil || scheduled
	if p.hasTemplate {
		first = append(first, fmt.Sprintf("The plan has only the disk usage of the existing topics, so repeat the command with %s for %s. %s",
			advice.PlaceholderTopic, p.resolved.eachUndescribed(), neverShorten))
		p.Incomplete = true
	} else if existing.ChangesUndescribed(p.resolved.source.in) {
		first = append(first, "Changes to the existing topics are not included, because the plan has only their disk usage.")
		p.Incomplete = true
	}
	p.warn(p.stated.warning())
	said := p.losses.state(p.resolved.source, p.altered, nil)
	losses := said.take(&p.Exported)
	p.existing = slices.DeleteFunc(p.existing, func(name string) bool { return slices.Contains(p.refused, name) })
	p.Warnings = slices.Concat(losses, nonEmpty(p.resolved.orderWarning()), first, p.Warnings)
	isExpected := p.resolved.describesToday && p.losing == nil && said.threshold == "" // a change is meant to alter topics
	if len(p.existing) > 0 && p.Text != "" && p.format != export.Properties && !isExpected {
		p.Text = p.heading(nonEmpty(said.records, said.threshold, p.resolved.orderWarning(), p.resolved.brokersWarning(), p.resolved.movesFirst())) + p.Text
	}
}

// onlyDescribed returns what a cluster description has and no export does: the new topics whose brokers it lists, and whether its
// steps change a topic.
func (p *planExport) onlyDescribed() (assigned []string, scheduled bool) {
	in := p.resolved.source.in
	if !slices.ContainsFunc(in.Input.Files, func(f cluster.File) bool { return cluster.IsDescription(f.Data) }) {
		return nil, false
	}
	c, err := in.Cluster()
	if err != nil {
		return nil, false
	}
	for _, step := range c.Description.Changes {
		switch step.Do.(type) {
		case cluster.Set, cluster.Create, cluster.AddPartitions:
			scheduled = true
		}
	}
	if p.resolved.guide != nil || p.format == export.Properties {
		return nil, scheduled
	}
	for i := range c.Description.Topics {
		if t := &c.Description.Topics[i]; t.Assignment != nil && len(c.Description.Brokers) > t.Replication && slices.Contains(p.created, t.Name) {
			assigned = append(assigned, t.Name)
		}
	}
	return assigned, scheduled
}

// heading returns the comment that starts an export which alters existing topics. A saved file is read without the warnings.
func (p *planExport) heading(cautions []string) (comment string) {
	const mostNames = 10
	names := textfmt.And(textfmt.First(p.existing, mostNames))
	sentences := []string{fmt.Sprintf("This script alters existing topics: %s.", names)}
	if p.hasLines {
		sentences[0] = fmt.Sprintf("These lines alter existing topics: %s. Copy them into the resources.", names)
	} else if p.format != KafkaTopics {
		sentences[0] = fmt.Sprintf("Applying this file alters existing topics: %s.", names)
	}
	for _, sentence := range append(sentences, cautions...) {
		comment += fleet.Wrap(sentence, "# ", "# ")
	}
	return comment
}
