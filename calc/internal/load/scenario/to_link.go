package scenario

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/internal/cluster"
	"github.com/partsize/partsize/calc/internal/model/effect"
	"github.com/partsize/partsize/calc/inventory"
	"github.com/partsize/partsize/calc/kafkaconf"
	"github.com/partsize/partsize/calc/link"
	"github.com/partsize/partsize/calc/placement"
	"github.com/partsize/partsize/calc/units"
)

// Link is the part of a scenario that a link can hold.
type Link struct {
	Topics []link.FurtherTopic
	Shared link.Pairs // settings and options for all topics
	Lost   []string   // warnings that name what was left out
}

// Link returns the scenario as a link. With [Input.KafkaDefaults], the link names the service in place of its defaults. A topic
// that the input does not name has no name, and an invalid value in a file stays as it was written. The other results are
// as in [Scenario.Cluster].
func (s *Scenario) Link() (l Link, warnings []string, err error) {
	var declared, selected int
	c, err := s.cluster(!s.Input.KafkaDefaults, nil, cluster.Options{
		AsEntered: true,
		OfTopic:   func(key string) bool { return s.Input.Selected != "" && link.IsTopicSetting(key) },
		Select: func(d *cluster.Description) int {
			declared, selected = len(d.Topics), max(0, slices.IndexFunc(d.Topics, func(t cluster.Topic) bool { return t.Name == s.Input.Selected }))
			return min(selected, declared-1)
		},
	})
	l, inv := LinkOf(c.Description), s.Input.Inventory
	if declared == 0 || len(c.Description.Topics) == 1 && cluster.Unnamed(&c.Description.Topics[0]) {
		l.Topics[0].Name = ""
	}
	if v := inv.Version; v != nil && !s.Input.Settings.Has("kafka.version") {
		if version, _ := units.ParseVersion(v.Value); version == c.Description.Version {
			l.Shared = l.Shared.With("kafka.version", v.Value) // as written: "3.6" does not name a patch release
		}
	}
	if inv.Service != "" && s.Input.KafkaDefaults && cmp.Or(s.Input.ServiceID, inv.Service) == inv.Service {
		l.Shared = slices.Insert(l.Shared, 0, core.Pair{Key: link.Service, Value: inv.Service}) // first, because a service resets the plan
		for _, o := range inv.ServiceOptions {
			l.Shared = l.Shared.With(o.Key, o.Value)
		}
		if start, mayHaveGrown := s.Input.startingSize(); mayHaveGrown { // a link cannot tell it from today's size
			c.Warnings = append(c.Warnings, fmt.Sprintf("%s is only the starting size of the disks; if autoscaling has enlarged them, use today's size", start))
		}
	}
	if p, isOne := s.OneVolume(); isOne && p.Volumes == p.Count && s.Offer().Volumes() == 1 { // its total would say that it is one volume
		l.Shared = l.Shared.With("disk", p.Text())
	}
	if end := cluster.EndOfSeries(c.Description); end.At > 0 {
		c.Warnings = append(c.Warnings, end.Text())
	}
	l.addOrigins(s, c.Description.Topics[selected].Name)
	if s.Input.hasMetadataProperty() {
		main := &l.Topics[max(0, slices.IndexFunc(l.Topics, func(t link.FurtherTopic) bool { return t.Name == c.Description.Topics[selected].Name }))]
		main.Origins = main.Origins.Listing(link.Inherited, effect.MetadataRetention)
	}
	return l, c.Warnings, err
}

// addOrigins marks the settings that are or may be broker defaults, and adds the invalid values. A default must not
// silently take their place.
func (l *Link) addOrigins(s *Scenario, main string) {
	read := map[string]*inventory.Topic{}
	for i, t := range s.Input.Inventory.Topics {
		read[t.Name] = &s.Input.Inventory.Topics[i]
	}
	_, problems := s.Input.Inventory.Review(inventory.Use{Overrides: s.Input.Settings})
	for i := range l.Topics {
		t := &l.Topics[i]
		for _, p := range problems {
			switch _, _, known := core.SettingOf(p.Key); {
			case !known:
			case p.Topic == "" && !link.IsTopicSetting(p.Key):
				l.Shared = l.Shared.With(p.Key, cmp.Or(p.Value, "?"))
			case p.Topic == "" || p.Topic == t.Name:
				t.Settings = t.Settings.With(p.Key, cmp.Or(p.Value, "?"))
			}
		}
		if read[t.Name] == nil {
			continue
		}
		keys := map[kafkaconf.Origin][]string{}
		for _, v := range read[t.Name].Settings {
			typed := t.Name != "" && s.Input.Settings.Of(t.Name).Has(v.Key) || s.Input.Settings.Has(v.Key) && cmp.Or(s.Input.Selected, t.Name) == t.Name
			if !typed && (t.Name == main || t.Settings.Get(v.Key) != "") { // an export of the main topic needs them all
				keys[v.Origin] = append(keys[v.Origin], v.Key)
			}
		}
		today := s.Today().Topic(t.Name)
		for _, p := range today.reported {
			if _, isOwn := read[t.Name].Setting(p.Key); today.Complete && !isOwn && today.Overrides.Get(p.Key) == "" && effect.HasValue(t.Settings.Edits(), p) {
				keys[kafkaconf.OriginUnclear] = append(keys[kafkaconf.OriginUnclear], p.Key)
			}
		}
		t.Origins = t.Origins.With(link.Inherited, strings.Join(keys[kafkaconf.OriginInherited], ",")).
			With(link.MaybeInherited, strings.Join(keys[kafkaconf.OriginUnclear], ","))
		t.Origins = t.Origins.With(link.Today, today.LinkText(t.Name == main))
	}
}

// LinkOf returns the topics and brokers of a description.
func LinkOf(d *cluster.Description) (l Link) {
	defaults, shared := link.SplitSettings(link.PairsOf(d.Settings))
	l.Shared = link.Override(nil, shared)
	if d.Version != 0 {
		l.Shared = l.Shared.With("kafka.version", d.Version.String())
	}
	if d.Horizon != 0 {
		l.Shared = l.Shared.With("horizon", d.Horizon.Text())
	}
	placed, anew, emptied := l.addBrokers(d), false, false
	for _, t := range d.Topics {
		t, inferred := cluster.Configured(t)
		if inferred != nil {
			l.Lost = append(l.Lost, fmt.Sprintf("the logs of %s suggest another %s than its config shows; that is not used", t.Name, inferred[0]))
		}
		topic := topicOfLink(d, &t, defaults)
		for i := range max(t.Count, 1) {
			if t.Count > 1 {
				topic.Name = t.Name + "-" + strconv.Itoa(i+1)
			}
			l.Topics = append(l.Topics, topic)
		}
		anew = anew || t.Assignment != nil && placed(t.Replication)
		emptied = emptied || cluster.MeanSize(&t) > 0 && len(topic.Settings.Only("topic.size", "partition.size")) == 0
	}
	if len(d.Changes) > 0 {
		l.Lost = append(l.Lost, "the description's steps are not used")
	}
	if anew {
		l.Lost = append(l.Lost, "the replicas are placed as for new topics")
	}
	if emptied {
		l.Lost = append(l.Lost, "topics with a throughput start empty, and not at their measured size")
	}
	return l
}

// topicOfLink converts a topic. defaults are the description's topic settings for all topics.
func topicOfLink(d *cluster.Description, t *cluster.Topic, defaults link.Pairs) link.FurtherTopic {
	inherited := link.PairsOf(cluster.SharedWith(t.Name, defaults.Edits()))
	settings := link.Override(link.Override(nil, inherited), link.PairsOf(t.Settings)).With("skew", cluster.SkewText(t.Skew))
	if series := cluster.WholeSeries(t); series != "" { // it keeps its total with any partition count
		settings = settings.With("produce.series", series)
	}
	replicas := t.Replication
	for _, brokers := range t.Assignment {
		replicas = max(replicas, len(brokers))
	}
	hasPartitions, hasReplicas := cluster.Specified(t)
	if hasPartitions {
		settings = settings.With("partitions", strconv.Itoa(t.Partitions))
	}
	if hasReplicas || t.Assignment != nil {
		settings = settings.With("replication.factor", strconv.Itoa(replicas))
	}
	// An inferred throughput is no setting, so the link gets the size from which it is inferred again. Any other throughput is stored.
	measured := cluster.SizeSettings(t)
	if settings = link.Override(settings, link.PairsOf(measured)); t.HasThroughput() && measured == nil && settings.Get("produce.series") == "" {
		settings = settings.With("topic.produce", t.Produce.ShortText())
	}
	// Data that the throughput would never produce needs its size too, or the link would lose it.
	if size := cluster.MeanSize(t); size > 0 && settings.Get("topic.size") == "" && keepsOldData(d, t) {
		settings = settings.With("partition.size", size.ShortText())
		weights := cluster.MeasuredWeights(d, t) // the mean size alone would hide a hot partition
		if weights != nil && len(weights) == t.Partitions && !t.HasThroughput() && t.Skew.Kind == cluster.Even {
			settings = settings.With("skew", cluster.SkewText(cluster.Skew{Kind: cluster.Weights, Weights: weights}))
		}
	}
	var unknown []string
	for _, a := range d.TopicInput(t).Assumed() {
		unknown = append(unknown, a.Key)
	}
	return link.FurtherTopic{Name: t.Name, Settings: settings, Origins: link.Pairs{}.With(link.Unknown, strings.Join(unknown, ","))}
}

// keepsOldData reports whether a topic's throughput and retention would never produce what it stores today.
func keepsOldData(d *cluster.Description, t *cluster.Topic) bool {
	log := cluster.LogOf(d, t)
	return !t.HasThroughput() || t.Produce.Zero() || t.Settings.Get("timestamp.shift") != "" ||
		!log.Compact && log.RetentionMs < 0 && log.RetentionBytes < 0
}

// addBrokers makes all brokers like the smallest one. placed reports whether the placement matters for a replication factor.
func (l *Link) addBrokers(d *cluster.Description) (placed func(replication int) bool) {
	var sizes []units.Bytes
	var counts []int
	for _, b := range d.Brokers {
		counts = append(counts, len(b.Dirs))
		for _, dir := range b.Dirs {
			sizes = append(sizes, dir.Size)
		}
	}
	placed = func(replication int) bool { return replication < len(sizes) }
	if sizes == nil {
		return placed
	}
	size, dirs := slices.Min(sizes), slices.Min(counts)
	if !d.BrokersAssumed() {
		l.Shared = l.Shared.With("brokers", strconv.Itoa(len(d.Brokers)))
	}
	if size > 0 {
		l.Shared = l.Shared.With("disk", (size * units.Bytes(dirs)).ShortText())
	}
	if racks := d.Racks(); racks > 1 {
		l.Shared = l.Shared.With(link.Racks, strconv.Itoa(racks))
	}
	if cluster.BrokersOf(d).Balanced {
		l.Shared = l.Shared.With("placement", "balanced")
	}
	if dirs > 1 {
		l.Shared = l.Shared.With(link.ClusterSource, link.FromScenario).With(link.ClusterDirs, strconv.Itoa(dirs))
	}
	if slices.ContainsFunc(d.Brokers, func(b placement.BrokerSpec) bool { return b.Cordoned != nil }) {
		l.Lost = append(l.Lost, "cordoned.log.dirs is not used")
	}
	if size != slices.Max(sizes) || dirs != slices.Max(counts) {
		l.Lost = append(l.Lost, "the brokers' log directories differ; every broker gets the lowest count and the smallest size")
	}
	return placed
}
