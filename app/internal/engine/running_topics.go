package engine

import (
	"cmp"
	"fmt"
	"strings"

	"github.com/partsize/partsize/app/internal/view"
	"github.com/partsize/partsize/calc/answer"
	"github.com/partsize/partsize/calc/units"
)

// sourceLabels say where a throughput comes from. docs/json/output.md explains the keys.
var sourceLabels = map[string]string{
	"offsets": "from offsets", "readings": "seen during the scan", "segments": "from segment dates", "idle": "no recent writes",
	"records": "assumed record size", "size": "guessed from the size", "metrics": "from metrics", "setting": "from your input",
	"estimate": "estimated from the size",
}

// measuredSources have a sentence for the whole table.
var measuredSources = view.Pairs{
	{Key: "offsets", Value: "Unless marked, the throughput is from offsets."},
	{Key: "segments", Value: "Unless marked, the throughput is from segment dates."},
	{Key: "metrics", Value: "Unless marked, the throughput is from metrics."},
	{Key: "readings", Value: "Unless marked, the throughput was seen during the scan."},
}

// addTopics adds the largest topics whose names contain a filter, and the sums of the other matches and of all topics.
func (s *scanned) addTopics(v *view.Running, shown int, filter string) {
	var rest, all topicSum
	filter = strings.ToLower(strings.TrimSpace(filter))
	for i := range s.result.Topics {
		t := &s.result.Topics[i]
		switch all.add(t); {
		case !strings.Contains(strings.ToLower(t.Name), filter):
		case len(v.Topics) < shown:
			v.Topics = append(v.Topics, s.topicRow(t, &s.measured.result.Topics[i], i))
		default:
			rest.add(t)
		}
	}
	v.MoreTopics, v.AllTopics = rest.topics, len(s.result.Topics)
	v.Rest, v.Total = s.sumRow(rest), s.sumRow(all)
	v.Total.Name = view.Count(all.topics, "%s topic in all", "%s topics in all")
	if v.TopicsNote = "Sizes include all replicas, and throughput does not."; s.result.Brokers == 1 {
		v.TopicsNote = "Sizes and throughput are those on this broker."
	}
	nameSourceOnce(v)
}

// nameSourceOnce moves the most common measured source from the rows into the note. An estimate stays marked in its row.
func nameSourceOnce(v *view.Running) {
	label, note, most := "", "", 1
	for _, source := range measuredSources {
		rows := 0
		for _, t := range v.Topics {
			if t.Source == sourceLabels[source.Key] {
				rows++
			}
		}
		if rows > most {
			label, note, most = sourceLabels[source.Key], source.Value, rows
		}
	}
	for i, t := range v.Topics {
		if t.Source == label {
			v.Topics[i].Source = ""
		}
	}
	v.TopicsNote = strings.TrimSpace(v.TopicsNote + " " + note)
}

func (s *scanned) topicRow(t, measured *answer.ScanTopic, rank int) view.RunningTopicRow {
	source := *cmp.Or(t.Source, new(""))
	row := view.RunningTopicRow{
		Rank: rank, Name: t.Name, Layout: view.Count(t.Partitions, "%s partition", "%s partitions"),
		Size: s.sizeOrDash(t.Bytes), Expected: cmp.Or(s.result.ExpectedText(t), dash), Oldest: cmp.Or(s.result.OldestText(t), dash),
		Retention: s.retention(t, measured), Throughput: s.throughput(t, measured),
		Source: sourceLabels[source], History: t.History, HistorySpan: t.HistorySpan,
		NeedsKeys: t.Bytes != nil && strings.Contains(*cmp.Or(t.Policy, new("")), "compact") && !strings.HasPrefix(t.Name, "__"),
	}
	if t.Bytes == nil {
		return row
	}
	row.Class, row.Layout = topicClass(rank), row.Layout+", "+view.Count(t.Replicas, "%s replica", "%s replicas in total")
	if most := t.Expected.High; most != nil && *most > 0 && *t.Bytes/2 >= *most && s.hasFinding(t.Name) {
		row.Excess = fmt.Sprintf("%s × expected", view.Number((*t.Bytes+*most/2) / *most))
	}
	return row
}

// retention returns the field of a topic's retention time. Its other limits are beside the field.
func (s *scanned) retention(t, measured *answer.ScanTopic) view.Editable {
	key := retentionKey(measured)
	if key == "" || t.RetentionMs == nil {
		return editable(key, s.result.RetentionText(t), s.result.RetentionText(measured))
	}
	timeOf := func(t *answer.ScanTopic) string {
		return s.result.RetentionText(&answer.ScanTopic{RetentionMs: t.RetentionMs})
	}
	e, untimed := editable(key, timeOf(t), timeOf(measured)), *t
	untimed.RetentionMs = new(units.Millis(-1))
	if others := s.result.RetentionText(&untimed); others != timeOf(&untimed) {
		e.Note = others
	}
	e.IsValue = true
	return e
}

// throughput returns the field of a topic's throughput.
func (s *scanned) throughput(t, measured *answer.ScanTopic) view.Editable {
	e := editable(t.Name+":topic.produce", s.result.ThroughputText(t), s.result.ThroughputText(measured))
	_, err := units.ParseRate(e.Text)
	e.IsValue = err == nil
	return e
}

// retentionKey returns the what-if for the retention time of a topic's local log, or "" if it has none.
func retentionKey(t *answer.ScanTopic) string {
	switch {
	case t.Policy != nil && !strings.Contains(*t.Policy, "delete"):
		return ""
	case t.Tiered:
		return t.Name + ":local.retention.ms"
	}
	return t.Name + ":retention.ms"
}

func (s *scanned) hasFinding(topic string) bool {
	for i := range s.result.Findings {
		if name := s.result.Findings[i].Topic; name != nil && *name == topic {
			return true
		}
	}
	return false
}

// topicSum adds up topics. sized and rated count those whose size and throughput are known.
type topicSum struct {
	topics, sized, rated int
	bytes                units.Bytes
	rate                 units.ByteRate
}

func (sum *topicSum) add(t *answer.ScanTopic) {
	if sum.topics++; t.Bytes != nil {
		sum.sized, sum.bytes = sum.sized+1, sum.bytes+*t.Bytes
	}
	if t.Produce != nil {
		sum.rated, sum.rate = sum.rated+1, sum.rate+units.ByteRate(*t.Produce)
	}
}

func (s *scanned) sumRow(sum topicSum) view.RunningTopicRow {
	partial := func(known int, text string) string {
		switch known {
		case 0:
			return dash
		case sum.topics:
			return text
		}
		return "≥\u00a0" + text
	}
	return view.RunningTopicRow{Size: partial(sum.sized, s.size(sum.bytes)), Throughput: view.Editable{Text: partial(sum.rated, s.result.Units.Rate(sum.rate))}}
}
