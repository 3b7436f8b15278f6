// Package filesplan restates the files of a scenario as a plan, and says what they leave to the user.
package filesplan

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"github.com/partsize/partsize/calc/conf"
	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/internal/base/format"
	"github.com/partsize/partsize/calc/internal/base/stable"
	"github.com/partsize/partsize/calc/internal/cluster"
	"github.com/partsize/partsize/calc/internal/load/planfile"
	"github.com/partsize/partsize/calc/internal/load/scenario"
	"github.com/partsize/partsize/calc/internal/model/measured"
	"github.com/partsize/partsize/calc/inventory"
	"github.com/partsize/partsize/calc/link"
	"github.com/partsize/partsize/calc/units"
)

var settings = core.Settings()

// Of returns a plan that starts from the scenario's files, and changes nothing yet. Its largest topic comes first. The
// error is as in [scenario.Scenario.Cluster].
func Of(s *scenario.Scenario) (planfile.Document, error) {
	c, err := s.Cluster()
	if err != nil {
		return planfile.Document{}, err
	}
	extracts, err := Extracts(&s.Input)
	if err != nil {
		return planfile.Document{}, err
	}
	configures := onlyConfigures(&s.Input, extracts)
	declares := configures && s.Input.Inventory.OnlyDeclares()
	lacksBrokers := configures && len(c.Description.Brokers) == 0 || declares && c.Description.BrokersAssumed()
	brokers := c
	if lacksBrokers && len(c.Description.Brokers) == 0 { // any count shows the log directories
		if brokers, err = s.With(nil, conf.Edits{conf.Brokers.ToText(someBrokers)}).Cluster(); err != nil {
			return planfile.Document{}, err
		}
	}
	if len(brokers.Description.Brokers) == 0 {
		return planfile.Document{}, cluster.InputError("brokers", "the files show no brokers; add the output of kafka-log-dirs.sh --describe")
	}
	disk := cluster.BrokersOf(brokers.Description).Disk()
	units := s.Units.For(disk, format.Decimal)
	d := planfile.Document{Question: planfile.Fit, Files: extracts, Today: brokersToday(brokers.Description, s.Units.For(disk, format.Binary))} // as in the answer
	if lacksBrokers {
		d.Today = d.Today.Without("brokers")
	}
	if declares {
		d.Extracts = d.Files
	}
	if s.Input.Inventory.Service != "" {
		d.Cluster = link.Pairs{{Key: link.Service, Value: s.Input.Inventory.Service}}
		for _, o := range s.Input.Inventory.ServiceOptions {
			d.Cluster = d.Cluster.With(o.Key, o.Value)
		}
	}
	hasRow := map[string]bool{}
	if plan := s.Input.Document; plan != nil { // its values are not today's
		d.Question = cmp.Or(plan.Question, d.Question)
		d.Cluster = plan.Cluster
		for _, p := range plan.Cluster {
			d.Today = d.Today.With(p.Key, plan.Today.Get(p.Key))
		}
		d.Topics = slices.Clone(plan.Topics)
		for _, row := range plan.Topics {
			hasRow[row.Label()] = true
		}
	}
	topics := stable.Sorted(c.Description.Topics, func(a, b cluster.Topic) int { return cmp.Compare(storedBytes(&b), storedBytes(&a)) })
	lacksCounts := configures && lacksCounts(s)
	for _, t := range topics {
		if !cluster.IsUserTopic(&t) || hasRow[t.Name] {
			continue
		}
		row := planfile.Row{Name: t.Name, Origins: link.Pairs{}.With(link.Today, s.Today().Topic(t.Name).LinkText(false)), Today: rowToday(c.Description, t, units)}
		if lacksCounts {
			row.Today = withoutAssumedCounts(row.Today, c.Description, &t)
		}
		if configures && c.Description.TopicInput(&t).IsUnknown("retention.ms") {
			row.Origins = row.Origins.With(link.Unknown, "retention.ms")
		}
		d.Topics = append(d.Topics, row)
	}
	return d, nil
}

// withoutAssumedCounts leaves the counts that no file shows to the user.
func withoutAssumedCounts(today link.Pairs, d *cluster.Description, t *cluster.Topic) link.Pairs {
	hasPartitions, hasReplicas := cluster.Specified(t)
	if !hasPartitions || cluster.CountAssumed(t) {
		today = today.Without("partitions")
	}
	if !hasReplicas {
		today = today.Without("replication.factor")
	}
	if len(today) == 0 { // the row would be that of a new topic
		return today.With("cleanup.policy", d.TopicInput(t).Text(conf.CleanupPolicy))
	}
	return today
}

// Extracts returns the scenario's files as a saved plan has them; see [scenario.Input.Split].
func Extracts(in *scenario.Input) ([]inventory.Source, error) {
	read := in.Read
	if read == nil {
		read = inventory.Read
	}
	files, err := in.Split().Extracts(scenario.ReadOptions(in.Settings), read)
	for _, f := range in.Files {
		if cluster.IsDescription(f.Data) {
			text, _ := cluster.TextOf(f.Data) // without comments; the question reports a problem
			files = append(files, inventory.Source{Name: f.Name, Data: text})
		}
	}
	return files, err
}

// storedBytes returns the measured size of a topic with all replicas.
func storedBytes(t *cluster.Topic) units.Bytes {
	return cluster.MeanSize(t) * units.Bytes(t.Partitions*t.Replication)
}

func withoutSpaces(text string) string { return strings.Join(strings.Fields(text), "") }

// brokersToday describes the brokers. Where they differ, it has the range.
func brokersToday(d *cluster.Description, sizeUnits format.Units) link.Pairs {
	var counts []int
	var sizes []units.Bytes
	for _, b := range d.Brokers {
		counts = append(counts, len(b.Dirs))
		for _, dir := range b.Dirs {
			sizes = append(sizes, dir.Size)
		}
	}
	today := link.Pairs{}.With("brokers", strconv.Itoa(len(d.Brokers))).With("log.dirs", rangeOf(counts, strconv.Itoa))
	if d.Racks() > 1 {
		today = today.With(link.Racks, strconv.Itoa(d.Racks()))
	}
	if slices.Min(sizes) > 0 {
		today = today.With("disk", rangeOf(sizes, func(b units.Bytes) string {
			return withoutSpaces(strings.ReplaceAll(format.Disk(sizeUnits, b), ",", ""))
		}))
	}
	return today
}

func rangeOf[T cmp.Ordered](values []T, text func(T) string) string {
	return strings.Join(slices.Compact([]string{text(slices.Min(values)), text(slices.Max(values))}), "–")
}

// rowToday returns the counts, the load and the retention of a topic, and its other configs that differ from Kafka's defaults.
func rowToday(d *cluster.Description, t cluster.Topic, sizeUnits format.Units) link.Pairs {
	t, _ = cluster.Configured(t)
	cluster.Unassign(&t) // this counts its replicas
	today := link.Pairs{}.With("partitions", strconv.Itoa(t.Partitions)).With("replication.factor", strconv.Itoa(t.Replication))
	if t.Count > 1 {
		today = today.With(planfile.CopiesKey, strconv.Itoa(t.Count))
	}
	isGuessed := cluster.RetentionAssumed(&t) && cluster.SizeOf(&t).Source == measured.FromSize // from Kafka's default retention
	switch {
	case t.Produce.Records():
		today = today.With("topic.produce", t.Produce.ShortText())
	case t.HasThroughput() && !isGuessed:
		today = today.With("topic.produce", measured.Over(units.Bytes(t.Produce.Amount()), t.Produce.Per()).Setting(sizeUnits))
	case storedBytes(&t) > 0:
		today = today.With("topic.size", withoutSpaces(sizeUnits.Size(storedBytes(&t))))
	}
	in := d.TopicInput(&t)
	for _, row := range settings {
		if row.Own || !link.IsTopicSetting(row.Key) || !in.IsSetByName(row.Key) {
			continue
		}
		value, _ := in.KafkaValue(row.Key)
		if standard, _ := new(core.Input).KafkaValue(row.Key); value != standard || row.Key == "retention.ms" {
			today = today.With(row.Key, withUnit(row, value))
		}
	}
	return today
}

// withUnit writes Kafka's value of a time or a size as a user would.
func withUnit(row core.Setting, value string) string {
	switch n, err := strconv.ParseInt(value, 10, 64); {
	case err != nil || n <= 0:
	case row.Kind == core.KindDuration:
		return units.Millis(n).Text()
	case row.Kind == core.KindSize:
		return units.Bytes(n).ShortText()
	}
	return value
}
