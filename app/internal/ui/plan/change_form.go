package plan

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/partsize/partsize/app/internal/browser"
	"github.com/partsize/partsize/app/internal/ui"
	"github.com/partsize/partsize/app/internal/view"
	"github.com/partsize/partsize/calc/link"
)

// This file has the switch to a change of a running cluster, and the fields of that cluster.

const (
	actKind         = "plan-kind"
	actRestore      = "restore-setting"
	actClearExample = "clear-example"
)

const newCluster, runningCluster = "new", "change"

// kindSwitch draws the choice between a new cluster and a change. It stands above the form, or above the answer where that comes first.
func (v *View) kindSwitch(id string) any {
	if v.page.Embed != nil || v.change == nil && len(v.plan.Files) > 0 {
		return nil
	}
	kinds := []view.Choice{{Value: newCluster, Label: "New cluster"}, {Value: runningCluster, Label: "Change a running cluster"}}
	return ui.Switch(".fill.plan-kind#"+id, "Kind of plan", actKind, "", kinds, cmp.Or(ui.If(v.change != nil, runningCluster), newCluster))
}

func (v *View) changeCluster() ui.Node {
	title := cmp.Or(ui.If(v.example.Get(view.TodayField("disk")) != "", "Example cluster"), "Cluster")
	return ui.El("section.sides#cluster", drawHead(ui.El("h2", title), 1), drawPairs(v.clusterPairs()), drawEntries(v.runsOn()[:1]),
		ui.When(v.autoscales(), drawPairs(v.maximumPairs())))
}

// autoscales reports whether the selected service can enlarge its disks.
func (v *View) autoscales() bool {
	return slices.ContainsFunc(v.service.Options, func(o view.Field) bool { return o.Key == view.MaxDiskKey })
}

// maximumPairs returns the line below "Runs on", or nil unless the service autoscales.
func (v *View) maximumPairs() []pair {
	if !v.autoscales() {
		return nil
	}
	maximum := v.pair(view.ClusterRow, view.MaxDiskKey, view.MaxDiskLabel, notSet)
	maximum.Hint = "if autoscaling is on"
	return []pair{maximum}
}

// runsOn returns the field for the service of both sides, and then that for its plan if it has several.
func (v *View) runsOn() []field {
	fields := v.serviceFields(view.ServicesWithDisks(v.page.Store.Text(link.Service)))
	fields[0].Code = "" // the lines above it show no keys
	return fields
}

func (v *View) clusterPair(key, fallback string) pair {
	return v.pair(view.ClusterRow, key, labels[key], fallback)
}

// instancePairs returns the storage of a service without disks per broker, and any hardware that has a value nevertheless.
func (v *View) instancePairs() (pairs []pair) {
	switch v.service.Scope {
	case view.ReservedStorage:
		pairs = []pair{v.pair(view.ClusterRow, "storage", "Instance storage", notSet)}
	case view.InstanceStorage:
		disk := v.pair(view.ClusterRow, "disk", view.InstanceDiskLabel, notSet)
		if pairs = []pair{disk}; v.change.IsTyped() { // the plan keeps the brokers, in case the user selects another service
			return append(pairs, v.usagePair(disk), v.diskGrowthPair())
		}
	}
	for _, key := range diskKeys {
		if v.isInUse(key) && !slices.Contains(keysOf(pairs), key) {
			pairs = append(pairs, v.clusterPair(key, ""))
		}
	}
	return pairs
}

// isInUse reports whether a setting of the cluster has a value, or had one since the form was opened.
func (v *View) isInUse(key string) bool {
	return slices.Contains(v.change.Keys(view.ClusterRow), key) || slices.Contains(v.table.otherKeys[view.ClusterRow], key)
}

// hasBrokers reports whether the user chooses the brokers and their disks.
func (v *View) hasBrokers() bool { return v.scope() == view.BrokerStorage }

func (v *View) clusterPairs() []pair {
	if !v.hasBrokers() {
		return v.instancePairs()
	}
	disk := v.clusterPair("disk", "")
	if dirs := v.plan.DisksPerBroker(); dirs > 1 {
		disk.Hint = view.Count(dirs, "%s disk per broker", "%s disks per broker")
	}
	usage := v.usagePair(disk)
	if size := v.course().Reached; size != "" && usage.Try.Text != "" { // that level is a share of this size
		if disk.Try.Text+disk.Try.Placeholder == "" {
			disk.Try.Placeholder, disk.Try.Look, disk.Hint = size, disk.Try.Look+" "+follows, "with autoscaling"
		} else {
			disk.Hint = fmt.Sprintf("grows to %s", size)
		}
		disk.Try.Hint = disk.Hint
	}
	return []pair{v.clusterPair("brokers", ""), disk, usage, v.diskGrowthPair()}
}

// usagePair returns the used space of the fullest disk, or of the instance.
func (v *View) usagePair(disk pair) pair {
	usage := v.pair(view.ClusterRow, view.UsedKey, cmp.Or(ui.If(!v.hasBrokers(), "Instance usage"), labels[view.UsedKey]), v.answer.UsageToday)
	if !usage.Today.IsOutput { // as it would be typed
		usage.Today.Placeholder = cmp.Or(strings.Join(strings.Fields(usage.Today.Placeholder), ""), "% or size")
	}
	if v.plan.Extracts != nil && usage.Today.Placeholder == "" { // the files show no usage
		usage.Today.Placeholder = view.NoFigure
		if cases := v.answer.Cases; len(cases) > 0 && !v.isChanged && v.answer.Solved == nil && v.answer.Needed == nil {
			usage.Today.Placeholder = cmp.Or(cases[0].Figure, view.NoFigure)
		}
	}
	if share := view.UsedShare(usage.Entry.Today, disk.Entry.Today); share != "" {
		usage.Today.Note = "= " + share
	} else if usage.Today.Problem != "" && v.hasBrokers() && view.IsSize(usage.Entry.Today) && view.IsSize(disk.Entry.Today) { // the core names a key that has no field here
		usage.Today.Problem = "This is more than one disk holds. Enter the size of the fullest disk minus its available space, or a percentage such as 65%."
	}
	switch hasTopics := v.change.IsTyped() && view.TopicsOf(v.plan.Baseline) != nil; {
	case hasTopics && usage.Entry.Today != "":
		usage.Hint = "with the topics below"
	case v.plan.Extracts != nil: // it has no field
		usage.Hint = "calculated from the throughputs below"
	case hasTopics:
		usage.Hint = "from the topics below"
	case v.change.IsTyped() && usage.Entry.Today == "":
		usage.Hint = "size minus available, or add topics"
	case v.change.IsTyped() && v.hasBrokers() && view.ListsDisks(usage.Entry.Today):
		usage.Hint = "each disk holds its own value"
	case v.change.IsTyped() && v.hasBrokers():
		usage.Hint = "size minus available, or the % of each disk"
	case v.change.IsTyped():
		usage.Hint = "size minus available"
	}
	if cases := v.answer.Cases; len(cases) > 0 && v.problems == nil && (v.isChanged || v.answer.Solved != nil) {
		usage.Try.Text = cases[0].Figure
		if course := v.course(); course.WithCut != "" {
			usage.Try.Text = cmp.Or(course.Restored, usage.Try.Text)
			usage.Hint = fmt.Sprintf("after the restore; %s with the cut", course.WithCut)
		} else if course.GrowthEnds {
			usage.Hint = "after the change"
		} else if course.After != "" {
			usage.Hint = "before further growth"
		} else if course.Period != "" {
			usage.Hint = fmt.Sprintf("within %s", course.Period)
		}
	}
	return usage
}

// course returns an empty course if the answer has none.
func (v *View) course() *view.Course { return cmp.Or(v.answer.Course, &view.Course{}) }

// diskKeys describe the disks and how full they are.
var diskKeys = []string{"brokers", "disk", view.UsedKey, view.DiskGrowth}

// firstScreenKeys are the settings of the cluster that stand above its fold.
var firstScreenKeys = slices.Concat(diskKeys, []string{view.FactorKey, growthKey}, view.AllTopicsKeys)

// foldedPairs returns the other settings of the cluster, and those for all topics.
func (v *View) foldedPairs() []pair {
	setting := func(key, label string) pair {
		return v.pair(view.ClusterRow, key, label, v.defaultToday(view.ClusterRow, key))
	}
	pairs := []pair{
		v.clusterPair(view.LogDirs, "1"), v.clusterPair(link.Racks, cmp.Or(ui.If(v.service.Zoned, automatic), none)),
		v.clusterPair(view.PlacementKey, view.KafkaPlaces).withChoices(placements),
	}
	pairs = slices.DeleteFunc(pairs, func(p pair) bool { return !v.hasBrokers() && !v.isInUse(p.Key) })
	pairs = append(pairs, setting("segment.bytes", "Segment size"), setting("segment.ms", "Segment roll time"))
	above := slices.Concat(firstScreenKeys, keysOf(v.clusterPairs()), keysOf(v.maximumPairs()))
	for _, o := range v.service.Options {
		if o.Key != "volumes" && o.Key != link.Plan && !slices.Contains(above, o.Key) {
			p := v.pair(view.ClusterRow, o.Key, o.Label, v.optionDefault(o))
			if len(o.Choices) > 0 {
				p = p.withChoices(o.Choices)
			}
			pairs = append(pairs, p)
		}
	}
	shown := slices.Concat(above, keysOf(pairs))
	if v.offersRate() {
		shown = append(shown, v.rateKey())
	}
	for _, key := range []string{link.Service, link.Plan} {
		if !v.change.Entry(view.ClusterRow, key).IsChanged() {
			shown = append(shown, key)
		}
	}
	return append(pairs, v.otherPairs(view.ClusterRow, shown)...)
}

// goalFields returns the fields that apply to both sides of a change.
func (v *View) goalFields() []field {
	ofDisks := slices.DeleteFunc([]field{v.maxUsage(), v.survive()}, func(f field) bool { return !v.hasBrokers() && f.Text == "" })
	fields := slices.Concat(v.runsOn()[1:], ofDisks, []field{v.horizon()}, v.prices())
	for _, key := range []string{link.ClusterSeed, link.ClusterFiles, link.ClusterMaps} {
		if v.page.Store.Text(key) != "" {
			fields = append(fields, v.option(key, key, ""))
		}
	}
	return fields
}

// changeSettings draws the fold below the topics. Closed, it names the changes in it, or else what it assumes.
func (v *View) changeSettings() ui.Node {
	p, pairs, goals := v.page, v.foldedPairs(), v.goalFields()
	v.unfoldOthers(slices.ContainsFunc(pairs, pair.needsAttention) ||
		slices.ContainsFunc(goals, func(f field) bool { return f.Problem != "" }))
	precedence := cmp.Or(ui.If(v.change.IsTyped(), "A topic's own value takes precedence."), "A topic's own value under Try takes precedence.")
	facts := changesIn(pairs)
	hasChanges := facts != nil
	if !hasChanges {
		facts = v.foldedFacts(pairs, goals)
	}
	return ui.El("div.others", ui.Attrs{"class", ui.If(hasChanges, "has-changes")},
		p.Fold(ui.OtherSettingsID, "All other settings", strings.Join(facts, ", "), func() any {
			return []any{drawEntries(goals), ui.El("div.sides", drawHead(ui.El("i"), 1), drawPairs(pairs),
				drawSettingMenu(view.ClusterRow, settingChoices(view.ClusterRow, pairs))),
				ui.El("p.cap", precedence, " ", ui.AllKeysLink()), ui.When(!v.hasSteps(), v.steps())}
		}))
}

func (v *View) foldedFacts(pairs []pair, goals []field) (facts []string) {
	if v.hasBrokers() {
		facts = []string{view.Count(v.plan.DisksPerBroker(), "%s disk per broker", "%s disks per broker")}
	}
	for _, p := range pairs {
		switch {
		case p.Key == link.Racks && p.Today.value() == none:
			facts = append(facts, "no racks")
		case p.Entry.Today != "" && p.Key != view.LogDirs:
			facts = append(facts, p.Label+": "+view.Clip(p.Entry.Today))
		}
	}
	for _, f := range goals {
		if f.Key == link.MaxUsage {
			facts = append(facts, fmt.Sprintf("%s limit", view.Clip(f.value())))
		} else if f.Text != "" {
			facts = append(facts, f.Label+": "+view.Clip(f.Text))
		}
	}
	return facts
}

// columnOf returns the field of a change that shows a value of the plan. Without a Try, that value is today's.
func (v *View) columnOf(name string) string {
	row, key := view.ParseField(name)
	switch {
	case v.change == nil || row >= len(view.TopicsOf(v.plan)) || view.IsGoal(key) || key == view.FactorKey:
		return name
	case key == view.MeasuredRetention && v.change.Today(row).Get(key) == "":
		return view.TodayField(view.FieldName(row, "retention.ms"))
	case view.IsTodayField(name) || !isSettingField(key) || !v.change.Exists(row):
		return name
	}
	switch e := v.change.Entry(row, key); {
	case e.Follows != "":
		return key
	case e.IsChanged() || !v.change.IsTyped() && v.change.Completion(row, key) == "":
		return name
	}
	return view.TodayField(name)
}

// goToColumn focuses a field of a change, after unfolding what hides it.
func (v *View) goToColumn(name string) {
	row, key := view.ParseField(name)
	t := &v.table
	switch {
	case row >= len(view.TopicsOf(v.plan)):
		return
	case row != view.ClusterRow:
		t.kept[row] = true
		t.opened[row] = t.opened[row] || !slices.Contains(lineKeys, key)
		t.expanded[row] = t.expanded[row] || !slices.Contains(slices.Concat(lineKeys, countKeys), key)
	case key == v.rateKey() && v.offersRate():
	case key == replicas:
		t.opened[row] = true
	case !slices.Contains(slices.Concat(firstScreenKeys, keysOf(v.maximumPairs())), key):
		v.page.SetOpen(ui.OtherSettingsID, true)
	}
	if isSettingField(key) && !view.IsGoal(key) && !slices.Contains(t.otherKeys[row], key) {
		t.otherKeys[row] = append(t.otherKeys[row], key)
	}
	v.page.AfterRender(func() {
		_ = browser.Focus(view.ColumnID(name)) || browser.Focus(ui.ElementID(key))
	})
}

func (v *View) handleChange(e ui.Event) bool {
	p := v.page
	switch row, key := view.ParseField(e.Key); {
	case e.Act == actKind && e.Value == runningCluster:
		p.Store.Plan.SwitchToChange()
	case e.Act == actKind:
		p.Store.Plan.SwitchToNewCluster()
	case v.change == nil:
		return false
	case e.Act == actClearExample:
		p.Store.Plan.ClearExample()
		p.AfterRender(func() {
			if !browser.IsInField() { // after a click before the program ran, the user may have gone on to type
				browser.Focus(view.ColumnID(view.TodayField("brokers")))
			}
		})
	case e.Act == actRestore:
		p.Store.Plan.Enter(e.Key, "")
		p.Focus(view.ColumnID(e.Key))
	case key == anotherSetting:
		if e.Act == ui.ActInput && e.Value != "" {
			v.goToColumn(v.columnOf(view.FieldName(row, e.Value)))
		}
	case e.Act == view.ActGo:
		v.goToColumn(v.columnOf(e.Key))
	default:
		return v.handleChangedTopics(e)
	}
	return true
}
