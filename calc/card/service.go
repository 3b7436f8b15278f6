package card

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/partsize/partsize/calc/answer"
	"github.com/partsize/partsize/calc/chart"
	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/internal/model/usage"
	"github.com/partsize/partsize/calc/link"
	"github.com/partsize/partsize/calc/provider"
	"github.com/partsize/partsize/calc/report"
	"github.com/partsize/partsize/calc/units"
)

func (b *builder) service() error {
	scenario, err := b.scenario()
	errs := []error{err}
	for _, row := range link.ServiceList.Parse(b.options.Get(link.ServiceTopics)) {
		errs = append(errs, checkKeys(link.ServiceList.Settings(row))...)
	}
	if err := errors.Join(errs...); err != nil {
		return err
	}
	if id := b.options.Get(link.Service); id == "" {
		return errors.New(`no service is selected; set service=NAME to one that https://partsize.github.io/partsize/docs/services.html lists`)
	} else if _, err := provider.ServiceOf(id); err != nil {
		return errors.New(report.ProblemText(core.Problems(err)[0]))
	}
	checked, err := b.ask(b.load(), answer.Service{ID: b.options.Get(link.Service)})
	// The settings of a link are valid for Kafka. If only the service's defaults conflict with them, that is a verdict.
	if invalid, ok := errors.AsType[*answer.Invalid](err); ok && b.files == nil &&
		!slices.ContainsFunc(invalid.Problems, func(p answer.Problem) bool { return b.settings.Get(p.Key) == "" }) {
		checked, err = b.ask(b.load(), answer.Service{ID: b.options.Get(link.Service), Lenient: true})
	}
	if err != nil {
		return err
	}
	s, disk := checked.Instance, checked.Instance.Disk
	b.top(checked)

	s.Request.Topics = slices.Concat(s.Request.Topics[s.Selected:], s.Request.Topics[:s.Selected]) // the charts show the first topic
	if withDefaults, err := core.NewScenario(s.Request.Input(0)); err == nil {                     // otherwise a verdict explains why not
		scenario = withDefaults
	}
	a := new(core.RunWith(scenario, func(units.Millis) bool { return b.alive() }))
	if !b.alive() {
		return ErrStopped
	}
	b.record(a)
	b.shownOptions = b.options.Without(link.PasteKeys...).Without(link.Service, link.Plan, link.ServiceTopics, link.MoreTopics, "spread")
	for _, p := range b.restoring {
		b.shownOptions = b.shownOptions.Without(p.Key)
	}
	if len(s.Request.Topics)-1 == len(link.FurtherTopics(b.options)) {
		b.describeTopics()
	} else {
		b.otherTopics(len(s.Request.Topics) - 1)
	}
	b.assumed = checked.Assumed
	for _, p := range s.Defaults {
		if b.settings.Get(p.Target()) == "" && !slices.ContainsFunc(b.assumed, func(a core.Assumption) bool { return a.Key == p.Target() }) {
			b.assumed = append(b.assumed, core.Assumption{Key: p.Target(), Value: p.Value})
		}
	}

	switch {
	case b.drawReservation(checked), b.drawChecked(checked):
	case b.varied:
		return b.drawMainTopic()
	case disk != nil:
		b.showInstance(disk)
	default:
		b.showBars()
	}
	return nil
}

// showBars draws the bars of the headline's answer, whose disks have no plan.
func (b *builder) showBars() {
	const most = 4
	for _, bar := range b.answer.Brief().Bars {
		used := max(bar.Used, bar.Peak)
		if bar.Size == 0 || len(b.Rows) == most {
			continue
		}
		gauge := chart.Gauge{Parts: []units.Bytes{used}, Capacity: bar.Size, Limit: b.answer.UsageLimit(bar.Size), Scale: max(bar.Size, used)}
		value := strings.TrimSuffix(bar.Percent()+", "+bar.Note, ", ")
		drawn := chart.Bar(gauge)
		b.Rows = append(b.Rows, chart.Row{Label: cmp.Or(bar.Caption, bar.Label), Value: value, Emphasized: !bar.Aside, Bar: drawn})
		b.Legend = drawn.Legend
	}
}

// drawChecked draws the disks that the headline of a check is about, and reports whether it has any. An instance has them only as a curve.
func (b *builder) drawChecked(checked *answer.Answer) bool {
	switch scope := checked.Instance.Request.Limits().Scope; {
	case scope == provider.BrokerStorage:
		b.drawPlan(checked)
	case scope == provider.InstanceStorage && (checked.Status == answer.Fails || !isFromRules(b.answer, checked)): // a curve has the threshold, but no cleanup
		if b.given != nil {
			checked = cmp.Or(b.given.ofInstance, checked)
		}
		if hasInstanceCurve(checked) {
			b.drawPlan(checked)
			b.note("The chart shows the whole instance.")
		}
	}
	return b.disks != nil || b.Drawing != nil
}

// isFromRules reports whether the only bar of an answer is the usage that the rules of a service have found.
func isFromRules(said, checked *answer.Answer) bool {
	bars := said.Brief().Bars
	return len(bars) == 1 && checked.Fullest != nil && *checked.Fullest == answer.LogDir{Peak: bars[0].Peak, Size: bars[0].Size}
}

// hasInstanceCurve reports whether an answer follows the storage of an instance from today.
func hasInstanceCurve(a *answer.Answer) bool {
	plan := a.Plan()
	return plan != nil && slices.ContainsFunc(plan.Cases, func(c answer.PlanCase) bool { return c.Change != nil && usage.CourseOf(c.Change).OwnSize })
}

// showInstance charts the disk of a service that deletes by disk usage.
func (b *builder) showInstance(disk *provider.Disk) {
	levels := report.DiskLevels(disk)
	levels.Lanes = nil // the rows of events would leave no room for the plot
	b.Charts = []chart.Chart{chart.Thresholds(&levels)}
	if len(disk.Spans) > 0 && disk.Spans[0].Used.Low <= disk.Peak.Bytes/100 {
		b.note("The whole instance, from empty.")
	} else {
		b.note("The chart shows the whole instance.")
	}
	b.assumed = slices.Clone(b.assumed)
	b.omitAssumed("time.zone", "cleanup.period") // the author gets them as warnings
	if fix := b.firstFix(); fix != "" {
		b.note(fmt.Sprintf("Fix: %s.", fix))
	}
	if disk.Cut && levels.Window.To == disk.Until {
		b.note(fmt.Sprintf("The chart ends at %s, because the simulation has too many events.", report.Span(disk.Until)))
	}
	for _, assumed := range disk.Assumed {
		b.Warnings = append(b.Warnings, fmt.Sprintf("not documented by the service, so assumed: %s", assumed))
	}
}
