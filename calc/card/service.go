package card

import (
	"errors"
	"fmt"
	"slices"

	"github.com/partsize/partsize/calc"
	"github.com/partsize/partsize/calc/answer"
	"github.com/partsize/partsize/calc/chart"
	"github.com/partsize/partsize/calc/internal/model/usage"
	"github.com/partsize/partsize/calc/link"
	"github.com/partsize/partsize/calc/provider"
	"github.com/partsize/partsize/calc/report"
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
		return errors.New(report.ProblemText(calc.Problems(err)[0]))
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

	s.Topics = slices.Concat(s.Topics[s.Selected:], s.Topics[:s.Selected]) // the charts show the first topic
	if withDefaults, err := calc.NewScenario(s.Input(0)); err == nil {     // otherwise a verdict explains why not
		scenario = withDefaults
	}
	a := new(calc.RunWith(scenario, func(calc.Millis) bool { return b.alive() }))
	if !b.alive() {
		return ErrStopped
	}
	b.record(a)
	b.shownOptions = b.options.Without(link.PasteKeys...).Without(link.Service, link.Plan, link.ServiceTopics, link.MoreTopics, "spread")
	for _, p := range b.restoring {
		b.shownOptions = b.shownOptions.Without(p.Key)
	}
	if len(s.Topics)-1 == len(link.FurtherTopics(b.options)) {
		b.describeTopics()
	} else {
		b.otherTopics(len(s.Topics) - 1)
	}
	b.assumed = checked.Assumed
	for _, p := range s.Defaults {
		if b.settings.Get(p.Key) == "" && !slices.ContainsFunc(b.assumed, func(a calc.Assumption) bool { return a.Key == p.Key }) {
			b.assumed = append(b.assumed, calc.Assumption{Key: p.Key, Value: p.Value})
		}
	}

	switch {
	case b.drawReservation(checked), b.drawBrokers(checked):
	case b.varied:
		return b.drawMainTopic()
	case disk != nil:
		b.showInstance(disk)
	case scenario.Input().HasThroughput(): // an example would seem to reach the thresholds, or to stay below them
		levels := s.Units.Look(a).Levels(provider.ChartLines(s.Request))
		b.show(chart.Thresholds(&levels))
		b.note("The chart shows one partition.")
	}
	return nil
}

// drawBrokers draws the disks of a service that has one for each broker, or any that grow, and reports whether it did. They come from a second
// answer, which must agree with the check.
func (b *builder) drawBrokers(checked *answer.Answer) bool {
	scope := checked.Instance.Limits().Scope
	if checked.Fullest == nil || scope != provider.BrokerStorage && scope != provider.InstanceStorage {
		return false
	}
	if b.given != nil && b.given.ofInstance != nil {
		b.drawPlan(b.given.ofInstance)
		b.note("The chart shows the whole instance.")
		return true
	}
	a, err := answer.Ask(b.ctx, b.load(), answer.Cluster{SameBrokers: true})
	if err != nil || a.Fullest == nil {
		return false
	}
	if hasGrowthCurve(a) || scope == provider.InstanceStorage && hasInstanceCurve(a) || scope == provider.BrokerStorage && (b.isChange() || *a.Fullest == *checked.Fullest) {
		b.drawPlan(a)
	}
	return b.disks != nil || b.Drawing != nil
}

// hasGrowthCurve reports whether an answer follows disk.growth over time.
func hasGrowthCurve(a *answer.Answer) bool {
	plan := a.Plan()
	return plan != nil && slices.ContainsFunc(plan.Cases, func(c answer.PlanCase) bool { return c.Change != nil && usage.CourseOf(c.Change).IsObserved })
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
