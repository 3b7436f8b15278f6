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
		j.askForThroughput(&v)
		return v
	}
	if invalid != nil {
		j.refuseSizing(&v, target, invalid)
		return v
	}
	r := a.Detail.(*sizing.Result)
	if r.SolvedFor == sizing.Retention && r.Fits && r.RemoteBytes == 0 {
		v.Retention = r.RetentionMs.Text()
	}
	v.Brief, v.Notices, v.Assumptions, v.Figures = j.brief(a), warningNotices(a.Warnings), r.Assumed, sizingFigures(r)
	v.Solved, v.Apply, v.Rows = true, j.applySolution(a, r), resultsOf(r)
	for i, fix := range v.Fixes { // one without a topic is for all
		v.Fixes[i].Value = link.Encode(j.forTopics(a, link.Decode(fix.Value)[0], func(string) bool { return true }))
	}
	v.Chart, v.Data, v.Tables = chart.Sizing(r), sizingData(r), tables(a)
	for _, c := range append([]sizing.Case{r.Normal}, r.Failures...) {
		v.Notes = append(v.Notes, c.Title+": "+c.Sentence)
	}
	v.Notes = append(v.Notes, r.Notes...)
	return v
}

// askForThroughput states what is known about a topic that has only settings, and offers the ways to a result.
func (j *job) askForThroughput(v *view.Sizing) {
	v.Brief = j.sizePerThroughput()
	for i := range v.Gaps[:min(len(v.Gaps), 1)] {
		v.Gaps[i].Actions = append(slices.Clip(v.Gaps[i].Actions), setAction("Solve for the throughput", link.SolveFor, string(solvedThroughput)))
	}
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
		v.Headline, v.Question = incompleteResult(names, rest)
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

// forTopics returns the settings that set a key. A topic's setting is also set for the further topics that applies selects.
func (j *job) forTopics(a *answer.Answer, p view.Pair, applies func(name string) bool) view.Pairs {
	pairs, rows := j.settingsFor(a, p), link.MoreList.Parse(j.Options.Get(link.MoreTopics))
	if !link.IsTopicSetting(p.Key) || len(rows) == 0 {
		return pairs
	}
	for _, row := range rows {
		if name := strings.TrimSpace(row[link.NameColumn]); applies(name) {
			for _, change := range j.settingsFor(a, view.Pair{Key: name + ":" + p.Key, Value: p.Value}) {
				link.MoreList.Set(row, strings.TrimPrefix(change.Key, name+":"), change.Value)
			}
		}
	}
	return append(pairs, view.Pair{Key: link.MoreTopics, Value: link.MoreList.Format(rows)})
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
func (j *job) applySolution(a *answer.Answer, r *sizing.Result) *view.Action {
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
	} else if p.Key == "disk" {
		return new(applyAction(label, p))
	}
	return new(applyAction(label, j.forTopics(a, p, func(name string) bool { return solved[name] })...))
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
