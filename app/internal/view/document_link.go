package view

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"github.com/partsize/partsize/calc"
	"github.com/partsize/partsize/calc/answer"
	"github.com/partsize/partsize/calc/link"
	"github.com/partsize/partsize/calc/placement"
)

// This file converts between a plan and a link. The link has the plan's meaning in its usual keys, for cards and the other
// views. Two options restore how it was entered.

//text:no
const (
	// forAllOption holds the topic settings that were entered once for all topics, as a link. The rows repeat them.
	forAllOption = "all.topics"
	// typedOption holds the texts that the rest of the link spells differently, as a link. Each key is ROW:KEY:TEXT, with the
	// text that it replaces, so that it has no effect once that value is edited. The cluster has no row.
	typedOption = "typed"
	// spreadOption selects the partition count of topics without one.
	spreadOption = "spread"
)

// planOptions are the options of a link that are values of a plan's cluster.
var planOptions = slices.Concat(link.InstanceKeys, link.QuestionKeys, []string{
	link.Racks, "placement", LogDirs, link.MaxUsage, link.Survive, link.DiskPrice,
	link.ClusterSteps, link.ClusterPolicy, link.ClusterFiles, link.ClusterMaps, link.ClusterSeed, link.ClusterFeed,
})

// DocumentOfLink returns the plan of a link whose topics are all in the scenario. Where a link has another default than a plan,
// that becomes a value.
func DocumentOfLink(state link.State) Document {
	settings, options := Entered(state), state.Options
	d := Document{Question: questionOfLink(settings, options)}
	forAll := link.Decode(options.Get(forAllOption))
	for _, t := range Topics(settings, options) {
		own := slices.DeleteFunc(t.Settings, func(p Pair) bool { return slices.Contains(forAll, p) })
		d.Topics = append(d.Topics, Row{Name: t.Name, Settings: own, Origins: t.Origins})
	}
	d.Topics[0].Name = settings.Get(NameKey)
	if i := slices.IndexFunc(d.Topics, func(r Row) bool { return r.Label() == options.Get(link.SolveTopic) }); i >= 0 {
		d.Topics[i].Chosen = true
	}
	d.Cluster = slices.Concat(settings.Without(TopicSettings()...), forAll, options.Only(planOptions...).Without(link.ServiceTopics, "volumes"))
	d.Cluster = d.Cluster.With(LogDirs, cmp.Or(options.Get(LogDirs), options.Get("volumes"))).With("disk", eachDiskOfLink(settings, options))
	if volumes := options.Get("volumes"); volumes != "" && !InstanceOf(options).Service.Fills { // such a service joins log directories, but not volumes
		d.Cluster = d.Cluster.Without(LogDirs).With("volumes", volumes)
	}
	if ComparesServices(options) {
		d.Cluster = d.Cluster.With(link.Service, AllServices).Without(link.Plan)
	} else if options.Get(link.View) == link.ServiceView {
		d.Cluster = d.Cluster.With(link.Service, cmp.Or(options.Get(link.Service), InstanceOf(nil).Service.ID))
	} else if options.Get(link.Service) == "" {
		d.Cluster = d.Cluster.Without(link.InstanceKeys...)
	}
	if options.Get(link.View) == link.ClusterView && ViewOf(d) != link.ClusterView { // it asks about the disks, and not the service's rules
		d.Cluster = d.Cluster.With(link.ClusterPolicy, placement.FewestLogs.String())
	}
	addLinkDefaults(&d, options.Get(spreadOption))
	restoreTyped(&d, link.Decode(options.Get(typedOption)))
	addOlderDefaults(&d, options.Get(spreadOption))
	return d
}

func questionOfLink(settings, options Pairs) string {
	if name := options.Get(link.View); name == link.ClusterView || name == link.ServiceView {
		return Fit
	}
	hasVolume := func(t link.FurtherTopic) bool { return HasVolume(t.Settings) }
	if options.Get(link.SolveFor) == "" && settings.Get("disk") != "" && !slices.ContainsFunc(Topics(settings, options), hasVolume) {
		return "throughput"
	}
	return cmp.Or(options.Get(link.SolveFor), "disk")
}

func eachDiskOfLink(settings, options Pairs) string {
	if list := options.Get(link.ClusterSize); list != "" && options.Get(link.View) == link.ClusterView {
		return list
	}
	return ScaledSize(settings.Get("disk"), 1, SharingDirs(options))
}

// ScaledSize multiplies a size by a fraction, and keeps its unit if it can. Any other text stays as it is.
func ScaledSize(text string, times, by int) string {
	size, err := calc.ParseBytes(text)
	if err != nil || times == by {
		return text
	}
	trimmed := strings.TrimSpace(text)
	unit := strings.TrimLeft(trimmed, "0123456789.")
	number, err := strconv.ParseFloat(strings.TrimSuffix(trimmed, unit), 64)
	if err != nil || unit == "" || strings.ContainsAny(unit, "0123456789") {
		return (size * calc.Bytes(times) / calc.Bytes(by)).ShortText()
	}
	digits := strconv.FormatFloat(number*float64(times)/float64(by), 'f', 4, 64)
	return strings.TrimSuffix(strings.TrimRight(digits, "0"), ".") + unit
}

func lacksPartitions(r Row) bool { return r.Settings.Get("partitions") == "" }

// addLinkDefaults enters the defaults of a link that a plan does not have.
//
//text:no
func addLinkDefaults(d *Document, spread string) {
	if d.Grows() && d.Cluster.Get("horizon") == "" && spread != "auto" {
		d.Cluster = d.Cluster.With("horizon", "auto")
	}
	if horizon := d.Cluster.Get("horizon"); strings.HasSuffix(horizon, "m") { // a plan asks whether that means months
		d.Cluster = d.Cluster.With("horizon", horizon+"in")
	}
	if spread == "even" || spread == "auto" {
		return
	}
	switch {
	case spread == "none":
		d.Cluster = d.Cluster.With(spreadOption, spread)
	case !slices.ContainsFunc(d.Topics, lacksPartitions) || d.Cluster.Get("partitions") != "":
	case d.Question == Fit:
		d.Cluster = d.Cluster.With(spreadOption, "none")
	case spread != "disks" && d.DisksPerBroker() > 1:
		d.Cluster = d.Cluster.With(spreadOption, "brokers")
	}
	// A link solves for the retention of its first topic even if that has one, unless it explains a measured size.
	first := &d.Topics[0].Settings
	explainsSize := HasSize(*first) && !HasThroughput(*first) && first.Get(MeasuredRetention) == ""
	if d.Question == "retention" && len(d.Topics) > 1 && d.ChosenRow() < 0 && !explainsSize {
		key := "retention.ms"
		if first.Get("remote.storage.enable") == "true" && first.Get("remote.log.copy.disable") != "true" {
			key = "local.retention.ms"
		}
		*first = first.Without(key)
	}
}

// addOlderDefaults enters what empty fields mean in a link without spread=auto.
//
//text:no
func addOlderDefaults(d *Document, spread string) {
	if spread == "auto" {
		return
	}
	if d.Grows() && d.Cluster.Get("horizon") == "" {
		d.Cluster = d.Cluster.With("horizon", "1y")
	}
	for i, row := range d.Topics {
		if lacksPartitions(row) && len(d.Cluster.Only("partitions", "num.partitions", spreadOption)) == 0 {
			d.Topics[i].Settings = row.Settings.With("partitions", "even")
		}
	}
}

// spreadOf returns the value of [spreadOption] that gives a link the defaults of a plan, or "" if it depends on none.
//
//text:no
func spreadOf(d Document) string {
	has := func(counts ...string) bool {
		return slices.ContainsFunc(d.Topics, func(r Row) bool {
			return slices.Contains(counts, cmp.Or(r.Settings.Get("partitions"), d.Cluster.Get("partitions")))
		})
	}
	switch spread, horizon := d.Cluster.Get(spreadOption), d.Cluster.Get("horizon"); {
	case d.Grows() && horizon == "":
		return "auto"
	case spread == "none":
		return "disks"
	case spread != "":
		return ""
	case has("", "auto"):
		return "auto"
	case has("even") || horizon == "auto":
		return "even"
	case d.Question == "retention" || len(d.Topics) > 1 || slices.ContainsFunc(d.Resolved().Topics, lacksPartitions):
		return "auto"
	}
	return ""
}

// LinkOfDocument returns the link to a plan without files. [DocumentOfLink] returns the same plan for it.
func LinkOfDocument(d Document) link.State {
	if len(d.Topics) == 0 {
		d.Topics = []Row{{}}
	}
	state := meaningOf(d.Resolved(), spreadOf(d)).With(forAllOption, link.Encode(d.Cluster.Only(TopicSettings()...)))
	read := DocumentOfLink(state)
	typed := differences("", read.Cluster, d.Cluster)
	for i, row := range read.Topics {
		typed = append(typed, differences(strconv.Itoa(i), nil, d.Topics[i].Origins.Only(TypedMessages))...)
		if want := d.Topics[i]; row.Name != want.Name || !slices.Equal(row.Settings, want.Settings) {
			typed = append(typed, differences(strconv.Itoa(i), row.Settings.With(NameKey, row.Name), want.Settings.With(NameKey, want.Name))...)
		}
	}
	return state.With(typedOption, link.Encode(typed))
}

// meaningOf returns the link that has the answer of a resolved plan.
//
//text:no
func meaningOf(d Document, spread string) link.State {
	first, disk := d.Topics[0], d.Cluster.Get("disk")
	options := link.Override(d.Cluster.Only(planOptions...), first.Origins)
	switch {
	case d.Cluster.Get(link.Service) == AllServices:
		options = options.Without(link.Service).With(link.SolveFor, AllServices)
	case d.Question != Fit:
		options = options.With(link.SolveFor, d.Question).With(link.SolveTopic, d.ChosenTopic())
	case ViewOf(d) == link.ClusterView:
		options = options.With(link.ClusterSource, link.FromScenario)
	}
	if sizes := answer.DiskSizes(disk); sizes != nil {
		options, disk = options.With(link.ClusterSize, disk), slices.Min(sizes).ShortText()
	}
	options = options.With(spreadOption, spread)
	var further []link.Topic
	for _, row := range d.Topics[1:] {
		if first.Settings.Get("produce.growth") != "" { // a link applies the growth of its first topic to those without their own
			row.Settings = row.Settings.With("produce.growth", cmp.Or(row.Settings.Get("produce.growth"), d.Cluster.Get("produce.growth"), "0%"))
		}
		further = append(further, link.MoreList.NewTopic(row.Label(), slices.Concat(row.Settings, row.Origins)))
	}
	shared := slices.DeleteFunc(slices.Clone(d.Cluster), func(p Pair) bool { return link.IsOption(p.Key) })
	settings := slices.Concat(shared.With("disk", ScaledSize(disk, SharingDirs(options), 1)), first.Settings.With(NameKey, first.Name))
	options = slices.Concat(Pairs{{Key: link.View, Value: ViewOf(d)}}, options).With(link.MoreTopics, link.MoreList.Format(further))
	return link.State{Settings: link.Input(settings), Options: options}
}

// differences returns the entries of [typedOption] that turn the values of a row into the wanted ones.
func differences(row string, read, want Pairs) (typed Pairs) {
	for _, p := range slices.Concat(want, read) {
		if has, wanted := read.Get(p.Key), want.Get(p.Key); has != wanted {
			if entry := (Pair{Key: row + ":" + p.Key + ":" + has, Value: wanted}); !slices.Contains(typed, entry) {
				typed = append(typed, entry)
			}
		}
	}
	return typed
}

func restoreTyped(d *Document, typed Pairs) {
	for _, p := range typed {
		number, rest, _ := strings.Cut(p.Key, ":")
		key, replaced, _ := strings.Cut(rest, ":")
		switch i, err := strconv.Atoi(number); {
		case number == "" && d.Cluster.Get(key) == replaced:
			d.Cluster = d.Cluster.With(key, p.Value)
		case err != nil || i < 0 || i >= len(d.Topics):
		case key == TypedMessages:
			d.Topics[i].Origins = d.Topics[i].Origins.With(key, p.Value)
		case key == NameKey && d.Topics[i].Name == replaced:
			d.Topics[i].Name = p.Value
		case key != NameKey && d.Topics[i].Settings.Get(key) == replaced:
			d.Topics[i].Settings = d.Topics[i].Settings.With(key, p.Value)
		}
	}
}
