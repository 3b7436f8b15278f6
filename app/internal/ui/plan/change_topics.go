package plan

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"github.com/partsize/partsize/app/internal/store"
	"github.com/partsize/partsize/app/internal/ui"
	"github.com/partsize/partsize/app/internal/view"
)

// This file has the topics of a change.

const (
	actExpandTopic  = "expand-topic"
	actRestoreTopic = "restore-topic"
	actForgetTopic  = "forget-topic"
)

const replicas = "replication.factor"

var (
	lineKeys  = []string{view.NameKey, store.PerTopic, "retention.ms"} // in a topic's own line
	countKeys = []string{"partitions", replicas}                       // once it is opened
)

// changeTopics draws the values for all topics, and the table of those that have their own.
func (v *View) changeTopics() ui.Node {
	topics, removed, all := view.TopicsOf(v.plan), v.removedRows(), v.allTopicsPairs()
	adders := v.adders("Paste rows or files")
	if len(topics)+len(removed) == 0 {
		all = slices.Insert(all, 2, v.restorePairs(view.ClusterRow)...)
		all = slices.Insert(all, 1, append(v.durationPairs(view.ClusterRow), v.growthPair())...)
		return ui.El("section.sides#topics", drawHead(ui.El("h2", "All topics"), 1), drawPairs(all), adders).On("paste", v.onPaste)
	}
	var rows []int
	if topics != nil {
		rows = v.shownRows()
	}
	const longName = 16
	hasLongName := slices.ContainsFunc(rows, func(row int) bool { return len(topics[row].Name) > longName })
	return ui.El("section.sides.table#topics", ui.Attrs{"class", ui.If(hasLongName, "long-names")}, ui.Memo(printedID, drawPrinted),
		ui.El("div.line.groups", ui.Attrs{"aria-hidden", "true"}, ui.El("i"), ui.El("span", labels[store.PerTopic]), ui.El("i"), ui.El("span", labels["retention.ms"])),
		drawHead(ui.El("h2", "Topics"), 2), ui.Memo(v.allTopicsRow(all), drawChangedRow),
		ui.El("div", ui.Each(rows, func(row int) ui.Node { return ui.Memo(v.changedRow(row), drawChangedRow) })),
		ui.El("div", ui.Each(removed, v.drawRemoved)),
		ui.El("p.more", v.moreTopics(len(topics)-len(rows)), v.filter()), adders).On("paste", v.onPaste)
}

// offersRate reports whether the line of all topics has a field for today's throughput, which shows what the used space consists of.
// Beside topics, it has one only if that value counts. Once the setting has had a Try, it keeps its line in the fold.
func (v *View) offersRate() bool {
	t, e := &v.table, v.change.Entry(view.ClusterRow, v.rateKey())
	t.hasTriedRate, t.hasRateToday = t.hasTriedRate || e.IsChanged(), t.hasRateToday || e.Today != ""
	return v.change.IsTyped() && (view.TopicsOf(v.plan) == nil || t.hasRateToday) && !t.hasTriedRate
}

// rateKey returns the setting of that field. Beside today's topics and a used space, it is their total, unless the plan has a default for each.
func (v *View) rateKey() string {
	today := v.change.Today(view.ClusterRow)
	isDivided := v.change.IsTyped() && today.Get(view.UsedKey) != "" && view.TopicsOf(v.plan.Baseline) != nil
	if today.Get(store.PerTopic) == "" && (isDivided || today.Get(view.TotalKey) != "") {
		return view.TotalKey
	}
	return store.PerTopic
}

// allTopicsPairs returns the throughput, the retention and the replicas of all topics.
func (v *View) allTopicsPairs() []pair {
	hasTopics := view.TopicsOf(v.plan) != nil
	hasRemainder := !hasTopics || v.change.Today(view.ClusterRow).Get(view.UsedKey) != ""
	rate := v.pair(view.ClusterRow, view.FactorKey, labels[store.PerTopic], cmp.Or(ui.If(hasRemainder, "not set"), v.answer.RateToday))
	rate.Today.IsOutput, rate.Try.UnitOf = true, v.answer.RateToday
	switch today := v.change.Today(view.ClusterRow); {
	case v.offersRate():
		rate.Today = v.clusterPair(v.rateKey(), optional).Today
		rate.Try.UnitOf = cmp.Or(rate.Today.Text, rate.Try.UnitOf)
	case !hasTopics && today.Get(store.PerTopic) != "":
		rate.Today.Placeholder = view.Clip(today.Get(store.PerTopic))
	case hasTopics && hasRemainder:
		rate.Today.Placeholder = byTopic
	}
	if both := store.FactorOrRate(rate.Try.Text, rate.Try.UnitOf); both != nil && rate.Try.Problem != "" {
		rate.Try.Problem, rate.Try.Readings = both.Question(), []string{both.Factor, both.RateAsFactor}
	}
	if rate.Try.Text == "" {
		rate.Hint, rate.Try.Placeholder = "such as +30% or 2x", cmp.Or(rate.Try.Placeholder, ui.If(hasTopics, "e.g. 2x"))
	}
	pairs := []pair{rate}
	for _, key := range view.AllTopicsKeys {
		fallback := optional
		if !hasRemainder {
			fallback = v.todayOfAll(key, "")
		}
		pairs = append(pairs, v.clusterPair(key, fallback))
	}
	for i, p := range pairs {
		pairs[i].Today.Label, pairs[i].Try.Label = fmt.Sprintf("%s of all topics today", p.Label), fmt.Sprintf("%s of all topics to try", p.Label)
	}
	return pairs
}

// durationPairs returns the lines that end the throughput of a topic or of all, and that delay it. It is nil until one is tried.
func (v *View) durationPairs(row int) []pair {
	p := v.pair(row, view.DurationKey, "Load lasts for", "")
	if p.Entry.Try == "" && (!v.change.TriesRate(row) || v.plan.Question == "throughput") {
		return v.startPairs(row)
	}
	p.Today.IsOutput, p.Today.Placeholder, p.Try.Placeholder = true, "", "always" //text:yes
	p.Try.Locked = p.Try.Locked || v.page.Store.IsLocked(store.PerTopic)
	p.Hint = "such as 4d, for a sale"
	if !v.change.Exists(row) {
		p.Hint = "such as 2d, for a backfill"
	}
	return append([]pair{p}, v.startPairs(row)...)
}

// startPairs returns the line for the start of all loads, if a row has the first of them. Without a load, it stays while it has a value.
func (v *View) startPairs(row int) []pair {
	first, ends := v.change.FirstDuration()
	if row != first || !ends && v.plan.Cluster.Get(view.StartKey) == "" {
		return nil
	}
	p := v.pair(view.ClusterRow, view.StartKey, view.StartLabel, "")
	p.Today.IsOutput, p.Today.Placeholder, p.Try.Placeholder = true, "", "today" //text:yes
	p.Try.Locked = p.Try.Locked || v.page.Store.IsLocked(store.PerTopic)
	p.Hint = "such as 10 months, or a date as YYYY-MM-DD"
	return []pair{p}
}

// changedRow is what is on screen of a topic of a change, or of all.
type changedRow struct {
	Index           int
	Name            field
	Facts, Changes  string // on the button that opens it, and what that hides
	Rate, Retention pair
	Duration        []pair // see [View.durationPairs] and [View.restorePairs]
	Growth          pair   // only of all topics
	Series          [2]ui.SeriesLine
	Details         []pair
	Menu            []view.Choice // see [settingChoices]; nil unless all details are shown
	Rejection       string
	HasLog          bool
	CanRemove       bool
}

func (v *View) allTopicsRow(pairs []pair) changedRow {
	d := changedRow{Index: view.ClusterRow, Facts: "Replicas", Rate: pairs[0], Retention: pairs[1], Growth: v.growthPair(),
		Duration: append(v.durationPairs(view.ClusterRow), v.restorePairs(view.ClusterRow)...)}
	d.Name.Placeholder = "All topics"
	if d.Rate.Entry.Try != "" && d.Rate.Try.Note == "" {
		d.Rate.Try.Note = v.exceptions()
	}
	counts := pairs[2:]
	if v.unfolds(slices.ContainsFunc(counts, pair.needsAttention)) {
		v.table.opened[d.Index] = true
	}
	if v.table.opened[d.Index] {
		d.Details = counts
	} else {
		d.Changes = strings.Join(changesIn(counts), ", ")
	}
	return d
}

// exceptions names the topics whose throughput the factor for all does not multiply.
func (v *View) exceptions() string {
	const longest = 20
	var names []string
	for _, row := range v.changedRows {
		if v.change.HasOwnRate(row) {
			names = append(names, v.plan.Topics[row].Label())
		}
	}
	switch list := strings.Join(names, ", "); {
	case names == nil:
		return ""
	case len(list) <= longest:
		return fmt.Sprintf("except %s", list)
	}
	return view.Count(len(names), "except %s topic", "except %s topics")
}

// hasOwnChange reports whether a topic is new, or whether it or the cluster has a Try.
func (v *View) hasOwnChange(row int) bool {
	entered, _ := v.change.Entered(row)
	if !v.change.IsTyped() && len(*entered) == 0 {
		return !v.change.Exists(row)
	}
	return !v.change.Exists(row) || slices.ContainsFunc(v.change.Keys(row), func(key string) bool { return v.change.Entry(row, key).IsChanged() })
}

func (v *View) topicPair(row int, key string) pair {
	fallback := v.fallbackIn(v.change.Today(view.ClusterRow), v.defaultsToday, key)
	isMeasured := view.HasSize(v.change.Today(row)) && !view.HasThroughput(v.change.Today(row))
	if key == "retention.ms" && isMeasured && v.change.Today(view.ClusterRow).Get(key) == "" {
		fallback = cmp.Or(v.plan.Cluster.Get(view.MeasuredRetention), unknown)
	}
	if v.change.IsLoadSize(row, key) {
		return v.loadSizePair(row)
	}
	p := v.pair(row, key, labels[key], fallback)
	switch key {
	case policy:
		return p.withChoices(policies)
	case keyCount: // it describes the data, so no change alters it
		p.Try.IsOutput = v.change.Exists(row) && !p.Entry.IsChanged()
	case tiering:
		return p.withChoices(switches)
	case "retention.ms":
		if v.applied(v.plan.Topics[row], policy) == "compact" && !p.Entry.IsChanged() && !p.needsAttention() {
			p.Today.IsOutput, p.Try.IsOutput, p.Try.Placeholder = true, true, ""
			p.Today.Text, p.Today.Placeholder = "", "compact"
		}
	}
	return p
}

// loadSizePair returns the size of an added topic. Under Today, it would be that of a topic that exists.
func (v *View) loadSizePair(row int) pair {
	if v.change.IsTyped() && v.change.Entry(row, store.TopicSize).Try == "" {
		p := v.pair(row, store.TopicSize, labels[store.TopicSize], "")
		p.Hint = "with all replicas; under Try, a one-time load"
		return p
	}
	return v.pair(row, store.TopicSize, "One-time load", "")
}

// ratePair returns the throughput of a topic. Where that is not typed as a rate, it shows the one that is simulated.
func (v *View) ratePair(row int) pair {
	result := v.answer.Topics[v.plan.Topics[row].Label()]
	p := v.pair(row, store.PerTopic, labels[store.PerTopic], result.RateToday)
	p.Try.UnitOf = cmp.Or(p.Entry.Today, result.RateToday, p.Try.UnitOf)
	factor := view.Clip(cmp.Or(v.page.Store.Plan.Solved.Get(view.FactorKey), v.page.Store.Text(view.FactorKey)))
	var notes []string
	if result.Rate != "" && (view.IsFactor(p.Entry.Try) || view.InRecords(p.Entry.Try)) {
		notes = append(notes, "= "+result.Rate)
	}
	switch {
	case v.page.Store.Plan.IsSolved(p.Try.Key):
		return p
	case factor == "" || !v.change.Exists(row):
	case v.change.HasOwnRate(row):
		notes = append(notes, fmt.Sprintf("instead of %s", factor))
	case result.Rate != "":
		p.Try.Placeholder, p.Try.Look = result.Rate, tried+" "+follows
		notes = append(notes, factor)
	}
	p.Try.Note = strings.Join(notes, ", ")
	return p
}

// detailPairs returns the settings of a topic beyond its line: first its counts, and then those with a value or, with all, the usual ones.
func (v *View) detailPairs(row int, all bool) (pairs []pair) {
	used, topic := v.change.Keys(row), v.plan.Topics[row]
	if view.InRecords(topic.Settings.Get(store.PerTopic)) {
		used = append(used, "record.value", "compression.ratio")
	}
	if v.applied(topic, tiering) == "true" {
		used = append(used, localRetention)
	}
	if v.change.IsTyped() && !view.HasThroughput(topic.Settings) || v.change.IsLoadSize(row, store.TopicSize) { // operators often know a topic's size instead
		used = append(used, store.TopicSize)
	}
	usual := []string{store.TopicSize, "retention.bytes", policy, keyCount, tiering, localRetention, peak, peakHours, "record.value", "compression.ratio"}
	for _, key := range slices.Concat(countKeys, usual) {
		if all || slices.Contains(countKeys, key) || slices.Contains(used, key) || slices.Contains(v.table.otherKeys[row], key) {
			pairs = append(pairs, v.topicPair(row, key))
		}
	}
	return append(pairs, v.otherPairs(row, slices.Concat(lineKeys, countKeys, usual))...)
}

func (v *View) changedRow(row int) changedRow {
	t, topic := &v.table, v.plan.Topics[row]
	d := changedRow{Index: row, Name: v.cell(row, view.NameKey), Facts: v.facts(row), Rate: v.ratePair(row), Retention: v.topicPair(row, "retention.ms"),
		Duration: append(v.durationPairs(row), v.restorePairs(row)...), Rejection: v.answer.Topics[topic.Label()].Rejection, HasLog: v.page.Embed == nil}
	d.CanRemove = len(v.plan.Topics) > 1 || !v.change.Exists(row) || v.page.Store.Text(view.UsedKey) != ""
	d.Series = v.seriesLines(row)
	if d.Series[0].Series != nil {
		d.Rate.Today.Placeholder = fromSeries
	}
	if d.Series[1].Series != nil {
		d.Rate.Try.Placeholder = fromSeries
	}
	details := v.detailPairs(row, t.expanded[row])
	if v.unfolds(slices.ContainsFunc(details, pair.needsAttention)) {
		t.opened[row] = true
	}
	switch {
	case t.opened[row] && t.expanded[row]:
		d.Details, d.Menu = details, settingChoices(row, details)
	case t.opened[row]:
		d.Details = details
	case v.change.Exists(row):
		d.Changes = strings.Join(changesIn(details), ", ")
	default:
		d.Changes = strings.Join(changesIn(details[len(countKeys):]), ", ")
	}
	return d
}

// facts returns a topic's measured size, or else its partitions and replicas.
func (v *View) facts(row int) string {
	if size := v.change.Today(row).Get(store.TopicSize); size != "" {
		return fmt.Sprintf("%s measured", view.Clip(size))
	}
	topic := v.plan.Topics[row]
	count := view.Clip(v.applied(topic, replicas))
	copies := cmp.Or(ui.If(count == "1", "1 replica"), fmt.Sprintf("%s replicas", count))
	if partitions := store.ValuesOf(topic).Get("partitions"); store.IsPlainNumber(partitions) {
		return view.Clip(partitions) + " × " + copies
	}
	return copies
}

func drawChangedRow(d changedRow) ui.Node {
	name, index, isOpen := view.Clip(d.Name.value()), ui.Int(d.Index), d.Details != nil
	title, kind := ui.Node(ui.El("span.name", name)), ".all"
	var actions any
	if d.Index != view.ClusterRow {
		title, kind = d.Name.control(), ""
		more := "More settings"
		if d.Menu != nil {
			more = "Fewer settings"
		}
		actions = ui.El("p.row-actions",
			ui.Button(".bare", view.Action{Label: more, Act: actExpandTopic, Value: index}, "aria-expanded", ui.Bool(d.Menu != nil)),
			ui.When(d.HasLog, ui.LogLink(d.Index, d.Name.value())),
			ui.When(d.CanRemove, ui.Button(".bare", view.Action{Label: "Remove this topic", Act: actRemoveTopic, Value: index})))
	}
	open := ui.Button(".bare", view.Action{Label: d.Facts, Act: actOpenTopic, Value: index}, "aria-expanded", ui.Bool(isOpen))
	return ui.El("div.changed-topic"+kind, ui.Attrs{"role", "group", "aria-label", name, "data-topic", ui.If(kind == "", d.Name.value())},
		ui.El("div.line.topic", ui.El("div", title, open), d.Rate.namedCells("Throughput"), ui.El("i"), d.Retention.namedCells("Retention")),
		d.Series[0].Draw(), d.Series[1].Draw(),
		ui.El("p.folded-changes", d.Changes, d.Rate.restoreButton(), d.Retention.restoreButton()),
		drawProblems([]field{d.Name, d.Rate.Today, d.Rate.Try, d.Retention.Today, d.Retention.Try}),
		ui.Each(d.Duration, func(p pair) ui.Node { return p.line(p.namedCells("")) }),
		ui.When(d.Index == view.ClusterRow, d.Growth.line(d.Growth.namedCells(""))),
		ui.When(isOpen, ui.El("div.opened", drawHead(ui.El("i"), 1), drawPairs(d.Details), ui.When(d.Menu != nil, drawSettingMenu(d.Index, d.Menu)), actions)),
		ui.When(d.Rejection != "", ui.El("p.err", ui.Verdict(view.Error, d.Rejection))))
}

// removedRows returns the topics that the change deletes, as indexes of [View.topicsToday].
func (v *View) removedRows() (rows []int) {
	if v.change.IsTyped() {
		v.topicsToday = v.plan.Baseline.Topics
		return v.change.Removed()
	}
	r := v.page.Store.Plan.Request()
	r.Plan, v.topicsToday = nil, nil
	if shown := v.page.Store.Use(view.FileTopicsPanel, r); !shown.Stale {
		v.topicsToday = *shown.Data
	}
	for was, row := range view.MatchRows(v.plan.Topics, v.topicsToday) {
		if row < 0 && len(v.topicsToday[was].Today) > 0 {
			rows = append(rows, was)
		}
	}
	return rows
}

func (v *View) drawRemoved(was int) ui.Node {
	topic := v.topicsToday[was]
	name, values := view.Clip(topic.Label()), store.ValuesOf(topic)
	cells := func(today string) []any {
		return []any{ui.El("span.derived", view.Clip(today)), ui.El("span.derived.tried", isRemoved)}
	}
	button := func(label, act string) ui.Node {
		return ui.Button(".bare", view.Action{Label: label, Act: act, Value: ui.Int(was)})
	}
	return ui.El("div.changed-topic.removed", ui.Attrs{"role", "group", "aria-label", name, "data-removed", topic.Label()},
		ui.El("div.line", ui.El("s", name), cells(values.Get(store.PerTopic)), ui.El("i"), cells(values.Get("retention.ms"))),
		ui.El("p.row-actions", button("Restore", actRestoreTopic), ui.When(v.change.IsTyped(), button("Remove from Today too", actForgetTopic))))
}

func (v *View) handleChangedTopics(e ui.Event) bool {
	p, t := v.page, &v.table
	switch index, _ := strconv.Atoi(e.Value); {
	case e.Act == actAddTopic:
		row := len(view.TopicsOf(v.plan))
		t.kept[row], t.opened[row], t.touched = true, true, true
		p.Store.Plan.AddTopic()
		// Until something describes today's data, a topic is more likely one of today's.
		field := view.RowField(row, store.PerTopic)
		if v.change.IsTyped() && row == 0 && p.Store.Text(view.UsedKey) == "" {
			field = view.TodayField(field)
		}
		p.Focus(view.ColumnID(field))
	case e.Act == actExpandTopic:
		t.expanded[index] = !t.expanded[index]
	case e.Act == actRestoreTopic && slices.Contains(v.removedRows(), index):
		p.Store.Plan.RestoreTopic(v.topicsToday, index)
		p.Focus(actAddTopic)
	case e.Act == actForgetTopic && slices.Contains(v.change.Removed(), index):
		p.Store.Plan.ForgetTopic(index)
		p.Focus(actAddTopic)
	default:
		return false
	}
	return true
}
