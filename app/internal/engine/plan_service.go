package engine

import (
	"cmp"
	"fmt"
	"slices"

	"github.com/partsize/partsize/app/internal/view"
	"github.com/partsize/partsize/calc"
	"github.com/partsize/partsize/calc/answer"
	"github.com/partsize/partsize/calc/chart"
	"github.com/partsize/partsize/calc/link"
	"github.com/partsize/partsize/calc/provider"
	"github.com/partsize/partsize/calc/report"
	"github.com/partsize/partsize/calc/sizing"
)

// addService adds the rules of a service that have something to say and, unless it has disks per broker, its picture.
func (j *job) addService(v *view.Plan, a *answer.Answer) {
	const mostFindings = 50
	verdicts, isOne := a.Detail.([]provider.Verdict)
	if !isOne {
		v.Limits = new(servicesTable(a, func(name string, row provider.Row) view.Cell {
			return view.Cell{Actions: []view.Action{{Label: name, Act: view.ActRunOn, Key: row.Service.ID, Value: row.Verdict.Plan}}}
		}))
		v.Limits.Note = "Select a service to see its limits and fixes."
		return
	}
	verdicts = slices.SortedStableFunc(slices.Values(verdicts), func(a, b provider.Verdict) int { return cmp.Compare(a.Effect, b.Effect) })
	for _, verdict := range verdicts[:min(len(verdicts), mostFindings)] {
		if sumsUp := verdict.Effect == provider.Unknown && verdict.Rule == "" && verdict.Missing == nil; verdict.Effect != provider.Accepted && !sumsUp {
			v.Findings = append(v.Findings, verdictNotice(verdict))
		}
	}
	switch reservation := a.Reservation(); {
	case v.Cases != nil:
	case reservation != nil:
		j.addReservation(v, reservation, a.Instance.Units)
	case a.Instance.Disk != nil:
		addUsage(v, a.Instance)
	default:
		v.Limits = limitsOf(a.Instance, verdicts)
	}
}

// addUsage draws the disk of an instance that deletes by disk usage.
func addUsage(v *view.Plan, i *answer.Instance) {
	d := i.Disk
	plot := report.DiskLevels(d)
	v.Usage = &view.Plot{Title: "Disk usage of the instance", Sentence: withStrongFigures(plot.Summary), Chart: chart.Thresholds(&plot)}
	for _, rule := range i.Service.Rules {
		if rule.Ladder != nil && slices.Contains(rule.Plans, i.Plan().ID) {
			v.Usage.Chart.Legend = append(v.Usage.Chart.Legend, view.LegendItem{Label: rule.Says})
		}
	}
	for _, assumed := range d.Assumed {
		v.Findings = append(v.Findings, view.Notice{Text: markKeys(view.Sentence(assumed))})
	}
	if d.Cut {
		v.Notices = append(v.Notices, view.Noticef(view.Warning, "The simulation stops early, at %s, because it has too many events.", view.Span(d.Until)))
	}
}

// limitsOf lists the rules of an instance's plan, the violated ones first. The worst verdict comes first.
func limitsOf(i *answer.Instance, verdicts []provider.Verdict) *view.Table {
	var found, others [][]view.Cell
	for _, rule := range i.Service.Rules {
		says := view.Cell{Words: markKeys(rule.Says)}
		switch at := slices.IndexFunc(verdicts, func(v provider.Verdict) bool { return v.Rule == rule.ID && v.Effect != provider.Accepted }); {
		case len(rule.Plans) > 0 && !slices.Contains(rule.Plans, i.Plan().ID):
		case at >= 0:
			found = append(found, []view.Cell{says, {Level: levelOf(verdicts[at].Effect), Text: verdicts[at].Effect.Label()}})
		case !slices.ContainsFunc(slices.Concat(found, others), func(row []view.Cell) bool { return slices.Equal(row[0].Words, says.Words) }):
			others = append(others, []view.Cell{says, {Text: "No finding"}})
		}
	}
	if len(found)+len(others) == 0 {
		return nil
	}
	return &view.Table{ID: "limits", Caption: fmt.Sprintf("Limits of %s", i.Service.Name), Columns: view.Columns(0, 0, "Limit", "Verdict"), Rows: append(found, others...)}
}

// reservedPicture draws what a service reserves beside what the topics use.
type reservedPicture struct {
	*answer.Reservation
	units   answer.Units
	classes []string
}

func reservedOf(t answer.ReservedTopic) calc.Bytes { return t.Reserved }

func (j *job) addReservation(v *view.Plan, r *answer.Reservation, units answer.Units) {
	p := reservedPicture{r, units, classesOf(r.Topics, reservedOf)}
	for i := range r.Topics {
		t, result := &r.Topics[i], view.TopicResult{Class: p.classes[i]}
		if i == r.Rejected {
			result.Rejection = fmt.Sprintf("Rejected: only %d of its %d partitions fit.", r.Fitting, t.Partitions)
		}
		t.Name = cmp.Or(t.Name, link.MainTopicName(j.Settings))
		v.Topics[t.Name] = result
	}
	v.Cases = []view.Case{
		p.layOut(sizing.Normal, func(t answer.ReservedTopic) calc.Bytes { return t.Used }),
		p.layOut(sizing.TrafficDoubled, func(t answer.ReservedTopic) calc.Bytes { return t.Doubled }),
	}
	v.Breakdown = sumLines(r.Breakdown)
}

// total returns the sum over all topics, or 0 if it is unknown for one.
func (p reservedPicture) total(of func(answer.ReservedTopic) calc.Bytes) (sum calc.Bytes) {
	for _, t := range p.Topics {
		if of(t) == 0 {
			return 0
		}
		sum += of(t)
	}
	return sum
}

// share formats a size as a share of the storage, if that is known.
func (p reservedPicture) share(b calc.Bytes) string {
	if p.Storage == 0 {
		return p.units.Size(b)
	}
	return answer.Percent(b, p.Storage)
}

func (p reservedPicture) layOut(kind sizing.Kind, usedBy func(answer.ReservedTopic) calc.Bytes) view.Case {
	reserved, used := p.total(reservedOf), p.total(usedBy)
	v := view.Case{ID: string(kind), Label: caseLabels[kind], Figure: "Needs a throughput"}
	if used == 0 && kind != sizing.Normal {
		return v
	}
	strong := func(b calc.Bytes) view.Strong { return view.Strong(sizeText(p.units, b)) }
	whole := cmp.Or(p.Storage, max(reserved, used))
	v.Figure, v.Caption, v.Capacity = p.share(reserved), "reserved", p.units.Size(whole) //text:yes
	v.Sentence = view.Sprintf("The topics reserve %s.", strong(reserved))
	bars := []view.Broker{p.bar("Reserved", reservedOf, whole, true)}
	if used > 0 {
		bars, v.Caption = append(bars, p.bar("Used at the peak", usedBy, whole, false)), fmt.Sprintf("reserved, %s used", p.share(used))
		v.Sentence = view.Sprintf("The topics reserve %s, and use %s.", strong(reserved), strong(used))
	}
	if p.Storage > 0 {
		v.Level, v.Limit, v.LimitLabel = view.OK, height(p.Limit, whole), limitLabel(p.Limit, whole)
		v.Sentence = append(v.Sentence, view.Sprintf(" The service rejects a new topic if the reserved total would exceed %s.", strong(p.Limit))...)
	}
	if bar := &bars[0].Disks[0]; p.Rejected >= 0 {
		v.Level, bar.Level, bar.Room, bar.Excess = view.Error, view.Error, v.Limit, fmt.Sprintf("%s too much", p.units.Size(reserved-p.Limit))
	}
	if kind != sizing.Normal {
		v.Sentence = view.Sprintf("Producers write twice as much, and the topics use %s. %s", strong(used), view.Strong("The reservation does not change."))
	}
	for i, t := range p.Topics {
		if p.classes[i] != otherTopics {
			v.Legend = append(v.Legend, legendItem(p.classes[i], view.Clip(t.Name)))
		}
	}
	if slices.Contains(p.classes, otherTopics) {
		v.Legend = append(v.Legend, legendItem(otherTopics, "Other topics"))
	}
	v.Racks, v.Disks = []view.Rack{{Brokers: bars}}, len(bars)
	return v
}

// bar stacks the topics. If it is striped, each stripe is a partition.
func (p reservedPicture) bar(name string, of func(answer.ReservedTopic) calc.Bytes, whole calc.Bytes, striped bool) view.Broker {
	var blocks []view.Block
	for i, t := range p.Topics {
		block := view.Block{Class: p.classes[i], Height: height(of(t), whole)}
		if striped {
			block.Replicas = int(t.Partitions)
		}
		if block.Class != otherTopics {
			block.Label = fmt.Sprintf("%.12s %s", view.Clip(t.Name), p.units.Size(of(t))) //text:no
		}
		blocks = append(blocks, block)
	}
	tag := p.units.Size(p.total(of))
	if p.Storage > 0 {
		tag += ", " + p.share(p.total(of))
	}
	return view.Broker{Name: name, Disks: []view.Disk{{Title: name, Tag: tag, Fullest: true, Size: 100, Room: 100, Blocks: stacked(blocks)}}}
}
