package card

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/partsize/partsize/calc/answer"
	"github.com/partsize/partsize/calc/chart"
	"github.com/partsize/partsize/calc/conf/keyset"
	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/internal/base/format"
	"github.com/partsize/partsize/calc/internal/cluster"
	"github.com/partsize/partsize/calc/internal/load/planlink"
	"github.com/partsize/partsize/calc/internal/load/scenario"
	"github.com/partsize/partsize/calc/internal/model/usage"
	"github.com/partsize/partsize/calc/internal/picture/curveview"
	"github.com/partsize/partsize/calc/internal/picture/diskview"
	"github.com/partsize/partsize/calc/inventory"
	"github.com/partsize/partsize/calc/link"
	"github.com/partsize/partsize/calc/placement"
	"github.com/partsize/partsize/calc/report"
	"github.com/partsize/partsize/calc/sizing"
	"github.com/partsize/partsize/calc/units"
)

// Disks is the drawing of the [Sizing], [Cluster] and [Service] cards in one case, for a page that includes [chart.CSS].
type Disks struct {
	Kind            sizing.Kind
	Figure, Caption string // the usage of the fullest disk, and a remark on it
	Sentence        report.Words
	Drawing         string // an svg element of the class disks; "" if the case does not apply
	Legend          []chart.LegendItem
}

// PlanDisks draws each case of a plan. It also returns the class that fills each topic.
func PlanDisks(plan *answer.Plan, units answer.Units) (cases []Disks, fills []string) {
	p := diskview.OfPlan(plan, units)
	for _, c := range plan.Cases {
		drawn := disksOf(c.Kind, p.Picture(c))
		if c.Disks != nil {
			drawn.Figure = cmp.Or(c.Percent, units.Size(c.Disks[c.Fullest].Peak))
		}
		cases = append(cases, drawn)
	}
	return cases, p.Fills
}

// Outlook returns the fullest disk in one case of an answer's plan over time, with the figures of that answer.
func Outlook(a *answer.Answer, plan *answer.Plan, c answer.PlanCase) chart.Outlook {
	return curveview.Of(a, plan, c)
}

// CountedDisks draws the number of replicas in each log directory. It replaces [PlanDisks] if the answer has no sizes to draw.
// Otherwise its Drawing is "". isAnswered reports that the headline needs no sizes either, so that it gets no question mark.
func CountedDisks(a *answer.Answer) (_ Disks, isAnswered bool) {
	counts := diskview.OfCounts(a)
	return disksOf(sizing.Normal, counts), counts != nil && placesNewReplicas(a.Detail.(*cluster.Result))
}

// placesNewReplicas reports whether a result says where Kafka puts new replicas.
func placesNewReplicas(r *cluster.Result) bool {
	return cluster.NewReplicasOf(r).Paths != nil && r.Policy == placement.FewestLogs
}

// ReservedDisks is like [PlanDisks] for the storage that a service reserves.
func ReservedDisks(reservation *answer.Reservation, units answer.Units) (cases []Disks, fills []string) {
	r := diskview.OfReservation(reservation, units)
	for _, kind := range []sizing.Kind{sizing.Normal, sizing.TrafficDoubled} {
		drawn := disksOf(kind, r.Picture(kind))
		if drawn.Drawing != "" {
			drawn.Figure, drawn.Caption = r.Share(diskview.Reserved), "reserved" //text:yes
		}
		if used := diskview.Used(kind); r.Total(used) > 0 {
			drawn.Caption = fmt.Sprintf("reserved, %s used", r.Share(used))
		}
		cases = append(cases, drawn)
	}
	return cases, r.Fills
}

// disksOf draws a picture, which may be nil.
func disksOf(kind sizing.Kind, p *diskview.Picture) Disks {
	if p == nil {
		return Disks{Kind: kind}
	}
	return Disks{Kind: kind, Sentence: p.Sentence, Drawing: p.HTML(), Legend: p.Legend}
}

// drawPlan makes the deciding case of an answer the card's drawing, and returns that case. The answer may have no disks, or
// no sizes.
func (b *builder) drawPlan(a *answer.Answer) (deciding answer.PlanCase) {
	plan := a.Plan()
	if plan == nil {
		return deciding
	}
	b.secondResult = remoteStorageOf(plan)
	deciding = plan.Cases[max(0, slices.IndexFunc(plan.Cases, func(c answer.PlanCase) bool { return c.Deciding }))]
	grows := deciding.Change != nil && usage.CourseOf(deciding.Change).IsObserved
	b.plannedFor = b.timeOfGrowth(deciding)
	startsToday := grows || deciding.Change != nil && (b.isChange() || usage.CourseOf(deciding.Change).ChangesNothing)
	if grows {
		b.omitAssumed("oldest.record", scenario.TodayKey)
	}
	if b.disks = diskview.OfCounts(a); b.disks != nil {
		b.describeCounts(a.Detail.(*cluster.Result))
		return answer.PlanCase{}
	}
	if startsToday && (!b.varied || b.variesToday || usage.CourseOf(deciding.Change).Rises) { // the disks would be those of a later day
		b.drawCurve(curveview.Of(a, plan, deciding))
		b.omitAssumed(link.MaxUsage) // the chart labels it
	} else if b.disks = diskview.OfPlan(plan, a.Units()).Picture(deciding); b.disks != nil {
		b.Summary = b.disks.Sentence
		b.disks.Alarm = alarmOf(b.answer, deciding)
		b.disks.ShowEvened(b.answer)
		b.note(b.disks.Omitted)
		b.omitAssumed(link.MaxUsage) // the drawing labels it
		b.nameTopics(len(plan.Topics))
	}
	if !b.verbatim { // the card of a command has the whole cause
		b.note(b.answer.Brief().Outlay)
	}
	if startsToday {
		b.describeChange(a)
	} else if deciding.Change == nil && fillsFromEmpty(a, deciding) {
		b.note("Times count from empty disks.")
	}
	b.assumed = slices.DeleteFunc(b.assumed, func(a core.Assumption) bool { // the drawing has no lost broker and no racks
		return a.Key == link.Survive && a.Value == "none" || a.Key == link.Racks && a.Value == "1"
	})
	return deciding
}

// alarmOf returns the most urgent bar whose note says more than the levels of a case: one that fails, or that autoscaling may not save.
func alarmOf(a *answer.Answer, drawn answer.PlanCase) (none answer.Bar) {
	isEnlarged := slices.ContainsFunc(drawn.Disks, func(d answer.PlanDisk) bool { return d.Maximum > 0 })
	for _, bar := range a.Brief().Bars {
		if !bar.Aside && (bar.Status == answer.StatusFails || bar.Status == answer.StatusTight && isEnlarged) {
			return bar
		}
	}
	return none
}

// timeOfGrowth returns the time for which a case counts a growth that goes on afterwards, or 0.
func (b *builder) timeOfGrowth(c answer.PlanCase) units.Millis {
	grows := func(settings link.Pairs) bool {
		return strings.ContainsAny(settings.Get("produce.growth"), "123456789")
	}
	goesOn := grows(b.settings) || slices.ContainsFunc(link.FurtherTopics(b.options), func(t link.FurtherTopic) bool { return grows(t.Settings) })
	if c.Change != nil {
		course := usage.CourseOf(c.Change)
		goesOn = goesOn || course.IsObserved && course.SettlesAt == units.Never
	}
	if !goesOn {
		return 0
	}
	return c.Span * units.Millis(len(c.Course)) / units.Hour * units.Hour
}

// describeCounts captions a drawing of replica counts. If the headline says where new replicas go, that needs no throughput, and so
// nothing is unknown.
func (b *builder) describeCounts(r *cluster.Result) {
	const mostLabelled = 9 // more bars have no room for the names of their topics
	isAnswered := placesNewReplicas(r) && !b.isChange()
	if isAnswered && b.Status == chart.Unknown {
		b.Status, b.Note, b.requests = chart.NoStatus, nil, nil
	}
	b.note(b.disks.Sentence.String())
	b.note(b.disks.Omitted)
	if len(r.Dirs) > mostLabelled {
		b.nameTopics(len(b.disks.Legend))
	}
	if !isAnswered {
		return
	}
	b.note("Kafka picks the one with the fewest.")
	if n := len(cluster.NewReplicasOf(r).Assumed); n > 0 {
		b.note(fmt.Sprintf("Assumes %d partitions of internal topics.", n*usage.InternalPartitions))
	}
	b.assumed = slices.DeleteFunc(slices.Clone(b.assumed), func(a core.Assumption) bool {
		return !keyset.Placement.Has(a.Key)
	})
	b.version = 0
}

// fillsFromEmpty reports whether a disk fills up in a cluster that starts without data. Readers may take it for their running one.
func fillsFromEmpty(a *answer.Answer, drawn answer.PlanCase) bool {
	if bar := alarmOf(a, drawn); bar.Note != "" && bar.Used == 0 && drawn.Kind == sizing.Normal {
		return true
	}
	r, isCluster := a.Detail.(*cluster.Result)
	hasData := func(measured units.Bytes) bool { return measured > 0 }
	return isCluster && r.Full() && !slices.ContainsFunc(cluster.MeasuredByDir(r), hasData)
}

// drawCurve makes the course of a change the card's drawing.
func (b *builder) drawCurve(o chart.Outlook) {
	b.Summary = plain(o.Summary)
	b.Drawing = curveview.Drawing(o)
}

// describeChange makes the caption name the change and today's cluster, in place of the settings after the change.
func (b *builder) describeChange(a *answer.Answer) {
	if b.given != nil {
		a = b.given.said
	} else if b.verbatim && b.isChange() { // as in the picture of its command
		b.version = 0
	}
	b.note(format.Sentence(answer.UsualNames(a.Brief().Question)))
	b.inputs, b.perTopic, b.shownOptions = nil, nil, b.shownOptions.Only(link.Survive)
	for _, p := range slices.Concat(b.settings, cmp.Or(b.files, &answer.Input{}).Settings) {
		b.unlisted = append(b.unlisted, p.Key)
	}
}

// isChange reports whether the card's link or saved plan has a typed cluster of today beside the changed one.
func (b *builder) isChange() bool {
	if b.given != nil {
		return b.given.compares
	}
	return b.options.Get(planlink.BaselineOption) != "" || b.files != nil && slices.ContainsFunc(b.files.Files, func(f inventory.Source) bool {
		if !answer.IsDocument(f.Data) {
			return false
		}
		plan, _ := answer.DecodeDocument(f.Name, f.Data) // the question reports a problem
		return plan.Baseline != nil
	})
}

// nameTopics gives the drawing of several topics its legend.
func (b *builder) nameTopics(count int) {
	if count > 1 {
		b.Legend = slices.DeleteFunc(slices.Clone(b.disks.Legend), func(item chart.LegendItem) bool { return item.Swatch == "" }) // the caption has that
	}
}
