package engine

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"github.com/partsize/partsize/app/internal/view"
	"github.com/partsize/partsize/calc"
	"github.com/partsize/partsize/calc/answer"
	"github.com/partsize/partsize/calc/chart"
	"github.com/partsize/partsize/calc/link"
	"github.com/partsize/partsize/calc/provider"
	"github.com/partsize/partsize/calc/report"
	"github.com/partsize/partsize/calc/sizing"
)

func init() { handle(view.SizingPanel, (*job).sizing) }

// solvedThroughput is the target that package sizing has no name for.
const solvedThroughput sizing.Target = "throughput"

func (j *job) sizing() (v view.Sizing) {
	for _, s := range provider.Services() {
		v.Services = append(v.Services, view.Choice{Value: s.ID, Label: s.Name})
	}
	v.Services[0].Value = "" // self-managed Kafka

	target, example := answer.SizeOfLink(j.Settings, j.Options)
	if target != sizing.Disk && j.Settings.Get("disk") == "" {
		v.Headline = view.Plain("Enter a disk size.")
		v.Notices = []view.Notice{view.Noticef(view.Unknown, "This question needs the size of each broker's disk.").
			With(view.Action{Label: "Enter a size", Act: view.ActGo, Key: "disk"}, setAction("Try 2 TB", "disk", "2TB"))}
		return v
	}
	a, invalid := j.size(j.state())
	// The topic's settings are valid, so its only problem can be that the example never stops growing.
	if example && (invalid == nil || !slices.ContainsFunc(invalid.Problems, func(p answer.Problem) bool { return p.Topic == "" })) {
		j.askForThroughput(&v, target)
		return v
	}
	if invalid != nil {
		j.refuseSizing(&v, target, invalid)
		return v
	}
	r := a.Detail.(*sizing.Result)
	v.Notices = warningNotices(a.Warnings)
	rates := inferredRates(a)
	if r.SolvedFor == sizing.Retention && r.Fits && r.RemoteBytes == 0 {
		v.Retention = r.RetentionMs.Text()
	}
	v.Solved, v.Notes, v.Description = true, r.Notes, r.Description
	v.Headline, v.Summary = view.Sprintf("%s", view.Strong(r.Headline)), view.Plain(r.Sentence)
	v.Figures, v.Assumptions, v.Apply = sizingFigures(r), r.Assumed, j.applySolution(r, rates)
	if !r.Fits {
		v.Level = view.Error
	}
	for _, fix := range r.Fixes {
		action := j.setForTopics(fmt.Sprintf("Set %s=%s", fix.Key, fix.Value), view.Pair{Key: fix.Key, Value: fix.Value}, func(string) bool { return true }, rates)
		v.Notices = append(v.Notices, view.Noticef(view.Info, "%s", view.Sentence(fix.Text)).With(action))
	}
	v.Chart, v.Data, v.RuleOfThumb, v.Topics = chart.Sizing(r), sizingData(r), ruleOfThumb(r), sizedTopics(r)
	v.Rows = resultsOf(r)
	addCases(&v, r)
	return v
}

// askForThroughput states what is known about a topic that has only settings, and offers the ways to a result.
func (j *job) askForThroughput(v *view.Sizing, target sizing.Target) {
	if v.Headline = view.Plain("Enter a throughput or a measured size."); target != sizing.Retention {
		v.Headline, v.Summary, v.Assumptions = j.sizePerThroughput()
	}
	v.Notices = []view.Notice{view.Noticef(view.Unknown, "This question needs a throughput or a measured size.").
		With(volumeActions...).With(setAction("Solve for the throughput", link.SolveFor, string(solvedThroughput)))}
}

// refuseSizing reports the problems of a question, and the results of the topics that have none.
func (j *job) refuseSizing(v *view.Sizing, target sizing.Target, invalid *answer.Invalid) {
	names, settings := []string{link.MainTopicName(j.Settings)}, map[string]view.Pairs{link.MainTopicName(j.Settings): j.Settings}
	for _, t := range link.FurtherTopics(j.Options) {
		names, settings[t.Name] = append(names, t.Name), t.Settings
	}
	for _, p := range invalid.Problems {
		_, key, _ := strings.Cut(p.Key, ":")
		key = cmp.Or(key, p.Key)
		problem := view.Problem{Field: topicField(p.Field, key), Text: view.Sentence(p.Text)}
		isSet := settings[p.Topic].Only(key) != nil
		notice := j.problemNotice(problem)
		if text := missingTexts[key]; text != "" && p.Topic != "" && !isSet {
			problem.Text, notice.Text = text, view.Sprintf("Topic %s needs a value for %s.", view.Code(view.Clip(p.Topic)), view.Code(key))
			notice.Level = view.Unknown
		}
		if key == "topic.produce" && !isSet && len(names) == 1 { // the text says why its size or limit is not enough
			notice.Level, notice.Text, problem.Text = view.Unknown, markKeys(view.Sentence(p.Text)), "This question needs the throughput."
		}
		v.Notices, v.Problems = append(v.Notices, notice), append(v.Problems, problem)
	}
	v.Headline, v.Notices = view.Plain("This cluster cannot be sized."), append(v.Notices, warningNotices(invalid.Warnings)...)
	if len(names) == 1 {
		return
	}
	if rest := j.sizeComplete(j.state()); rest != nil && len(rest.Topics) < len(names) {
		v.Headline, v.Summary = incompleteResult(names, rest)
		if target != sizing.Retention { // a solved retention, and with it every size, depends on all topics
			v.Rows = resultsOf(rest)
		}
	}
}

// missingTexts ask for a topic's missing settings. The core's messages use the CLI's syntax.
var missingTexts = map[string]string{
	"topic.produce": "Enter a throughput such as 5MB/s, or the measured size of all replicas.",
	"record.keys":   "The size of a compacted topic depends on this number.",
}

func warningNotices(warnings []string) (notices []view.Notice) {
	for _, warning := range warnings {
		notices = append(notices, view.Noticef(view.Warning, "%s", view.Sentence(warning)))
	}
	return notices
}

// setForTopics returns a button that sets a key. A topic's setting is also set for the further topics that applies selects.
// A measured size belongs to the old settings, so the throughput that it implies takes its place. rates has those by topic.
func (j *job) setForTopics(label string, p view.Pair, applies func(name string) bool, rates map[string]string) view.Action {
	if !link.IsTopicSetting(p.Key) {
		return applyAction(label, p)
	}
	changes := func(name string) []view.Pair {
		if rates[name] == "" {
			return []view.Pair{p}
		}
		return []view.Pair{p, {Key: "topic.produce", Value: rates[name]}, {Key: "topic.size"}, {Key: "partition.size"}, {Key: "oldest.record"}, {Key: view.MeasuredRetention}}
	}
	pairs, rows := changes(link.MainTopicName(j.Settings)), link.MoreList.Parse(j.Options.Get(link.MoreTopics))
	for _, row := range rows {
		if name := strings.TrimSpace(row[link.NameColumn]); applies(name) {
			for _, change := range changes(name) {
				link.MoreList.Set(row, change.Key, change.Value)
			}
		}
	}
	if len(rows) > 0 {
		pairs = append(pairs, view.Pair{Key: link.MoreTopics, Value: link.MoreList.Format(rows)})
	}
	return applyAction(label, pairs...)
}

func sizingFigures(r *sizing.Result) []view.Figure {
	size := func(id, label string, b calc.Bytes, caption string) view.Figure {
		number, unit, _ := strings.Cut(strings.ReplaceAll(r.Size(b), "\u00a0", " "), " ")
		return view.Figure{ID: id, Label: label, Value: view.Parts(number), Unit: unit, Caption: view.Parts(caption)}
	}
	figures := []view.Figure{
		size("fullest", "Fullest broker", r.FullestBrokerBytes, "in normal operation"),
		size("whole-cluster", "Whole cluster", r.ClusterBytes, "all replicas at their peak"),
	}
	if r.RemoteBytes > 0 {
		figures = append(figures, size("remote", "Remote storage", r.RemoteBytes, "at the peak"))
	}
	if r.RetentionBytes != nil {
		figures = append(figures, size("retention-bytes", "Matching size limit", *r.RetentionBytes, "retention.bytes per partition"))
	}
	if r.Cost != nil {
		figures = append(figures, view.Figure{ID: "cost", Label: "Storage cost", Value: view.Parts(r.Cost.Total.String()), Caption: view.Parts("per month")})
	}
	return figures
}

// applySolution returns the button that puts the solved value into the scenario, or nil if there is nothing to change.
func (j *job) applySolution(r *sizing.Result, rates map[string]string) *view.Action {
	var p view.Pair
	switch {
	case !r.Fits:
		return nil
	case r.SolvedFor == sizing.Disk && r.StorageBytes != nil:
		p = view.Pair{Key: r.StorageKey, Value: roundUp(*r.StorageBytes, r.BinaryUnits)}
	case r.SolvedFor == sizing.Disk && r.DiskBytes != nil:
		volumes, _ := strconv.Atoi(j.Options.Get("volumes"))                     // with this option, disk is the size of one
		inGiB := j.Options.Get(link.Service) != "" && *r.DiskBytes%calc.GiB == 0 // as the service sells it
		p = view.Pair{Key: "disk", Value: roundUp((*r.DiskBytes-1)/calc.Bytes(max(volumes, 1))+1, r.BinaryUnits || inGiB)}
	case r.SolvedFor == sizing.Brokers && r.Brokers != nil:
		p = view.Pair{Key: "brokers", Value: strconv.Itoa(*r.Brokers)}
	case r.SolvedFor == sizing.Retention && r.RetentionMs != nil && r.RemoteBytes == 0:
		p = view.Pair{Key: "retention.ms", Value: r.RetentionMs.Text()}
	default:
		return nil
	}
	solved := map[string]bool{}
	for _, t := range r.Topics {
		solved[t.Name] = t.Config != nil
	}
	if j.Settings.Get(p.Key) == p.Value {
		return nil
	}
	label := fmt.Sprintf("Use %s=%s in the other views", p.Key, p.Value)
	if p.Key == "disk" && !view.HasVolume(j.Settings) { // with a disk, the default would be to solve for the throughput
		return new(applyAction(label, p, view.Pair{Key: link.SolveFor, Value: string(sizing.Disk)}))
	}
	return new(j.setForTopics(label, p, func(name string) bool { return solved[name] }, rates))
}

// roundUp returns a size as input text: whole GiB or MiB, or three decimal digits.
func roundUp(b calc.Bytes, binary bool) string {
	if binary && b >= 100*calc.GiB {
		return fmt.Sprintf("%dGiB", (b-1)/calc.GiB+1)
	} else if binary {
		return fmt.Sprintf("%dMiB", (b-1)/calc.MiB+1)
	}
	step := calc.Bytes(1)
	for b/step >= 1000 {
		step *= 10
	}
	return strings.Join(strings.Fields((((b-1)/step + 1) * step).Decimal()), "")
}

func sizingData(r *sizing.Result) view.Table {
	const rows = 12
	t := view.Table{Caption: "Peak disk usage of the fullest broker in each interval", Columns: view.Columns(1, 2, "Until", "Disk usage")}
	n := len(r.Chart.Bytes)
	for i := range rows {
		if from, to := n*i/rows, n*(i+1)/rows; from < to {
			t.Rows = append(t.Rows, view.Cells(report.Clock(r.Chart.Span*calc.Millis(to), calc.Minute), r.Size(slices.Max(r.Chart.Bytes[from:to]))))
		}
	}
	return t
}

// ruleOfThumb compares a result with the rule of thumb. It is empty if no topic has the throughput that the rule needs.
func ruleOfThumb(r *sizing.Result) view.Breakdown {
	if r.RuleOfThumbBytes == 0 {
		return view.Breakdown{}
	}
	c := &r.RuleOfThumb
	b := view.Breakdown{
		Lines: []view.BreakdownLine{{Label: "Rule of thumb, per broker", Note: c.Formula, Amount: r.Size(c.BrokerBytes)}},
		Total: view.BreakdownLine{Label: "Simulated, fullest broker", Amount: r.Size(c.SimulatedBytes)},
	}
	if r.Brokers != nil {
		b.Lines[0].Note += " ÷ " + view.Count(*r.Brokers, "%s broker", "%s brokers")
	}
	for _, term := range c.Differences {
		amount := "+" + r.Size(term.Bytes)
		if term.Bytes < 0 {
			amount = "−" + r.Size(-term.Bytes)
		}
		b.Lines = append(b.Lines, view.BreakdownLine{Label: term.Label, Note: term.Why, Amount: amount})
	}
	return b
}

func sizedTopics(r *sizing.Result) *view.Table {
	const maxRows = 100
	if len(r.Topics) < 2 {
		return nil
	}
	t := &view.Table{Title: "Largest topics", Caption: "Sum of the peaks of each topic's replicas", Columns: view.Columns(1, 4, "Topic", "Partitions", "Replication factor", "Disk usage")}
	topics := slices.SortedStableFunc(slices.Values(r.Topics), func(a, b sizing.TopicResult) int { return cmp.Compare(b.Bytes, a.Bytes) })
	for _, topic := range topics[:min(len(topics), maxRows)] {
		t.Rows = append(t.Rows, view.Cells(view.Clip(topic.Name), view.Number(topic.Partitions), view.Number(topic.Replication), r.Size(topic.Bytes)))
	}
	if more := len(topics) - maxRows; more > 0 {
		t.Note = view.Count(more, "%s smaller topic is not shown.", "%s smaller topics are not shown.")
	}
	return t
}

// splitAt cuts a size into consecutive parts at the marks that lie within it.
func splitAt(total calc.Bytes, marks ...calc.Bytes) (parts []calc.Bytes) {
	from := calc.Bytes(0)
	for _, mark := range slices.Sorted(slices.Values(marks)) {
		if from < mark && mark < total {
			parts, from = append(parts, mark-from), mark
		}
	}
	return append(parts, total-from)
}

// addCases adds one bar for normal operation and for each failure, all on one scale.
func addCases(v *view.Sizing, r *sizing.Result) {
	cases, disk := append([]sizing.Case{r.Normal}, r.Failures...), calc.Bytes(0)
	if r.DiskBytes != nil {
		disk = *r.DiskBytes
	}
	scale := max(disk, r.LimitBytes)
	for _, c := range cases {
		if c.Bytes != nil {
			scale = max(scale, *c.Bytes)
		}
	}
	for _, c := range cases {
		g := view.Gauge{Label: c.Title, Note: c.Sentence, Amount: "–", Emphasized: c.Limiting}
		if c.Limiting {
			g.Label = fmt.Sprintf("%s (limiting case)", c.Title)
		}
		if c.Bytes != nil {
			unmoved := *cmp.Or(c.UnmovedBytes, c.Bytes)
			g.Chart = chart.Bar(chart.Gauge{Label: c.Title, Parts: splitAt(*c.Bytes, unmoved, r.LimitBytes), Light: true, Moved: unmoved,
				Capacity: disk, Limit: r.LimitBytes, Scale: scale})
			g.Amount, g.Share = r.Size(*c.Bytes), fmt.Sprintf("%s used", answer.Percent(calc.Bytes(c.UsagePermille), 1000))
			g.Chart.Summary = c.Title + ": " + g.Amount
			if len(g.Chart.Legend) > len(v.Legend) {
				v.Legend = g.Chart.Legend
			}
		}
		v.Cases = append(v.Cases, g)
	}
	if n := len(v.Legend); n > 0 { // in the result's units
		v.Legend[n-1].Label = fmt.Sprintf("Maximum usage: %s", r.Size(r.LimitBytes))
	}
}
