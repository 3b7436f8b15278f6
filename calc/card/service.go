package card

import (
	"errors"
	"fmt"
	"slices"

	"github.com/partsize/partsize/calc"
	"github.com/partsize/partsize/calc/answer"
	"github.com/partsize/partsize/calc/chart"
	"github.com/partsize/partsize/calc/internal/output/format"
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
		return errors.New(`no service is selected; set service=NAME to one that docs/services.md lists`)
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
	b.shownOptions = b.options.Without(link.PasteKeys...).Without(link.Service, link.Plan, link.ServiceTopics, link.MoreTopics)
	b.otherTopics(len(s.Topics) - 1)
	b.assumed = checked.Assumed
	for _, p := range s.Defaults {
		if b.settings.Get(p.Key) == "" && !slices.ContainsFunc(b.assumed, func(a calc.Assumption) bool { return a.Key == p.Key }) {
			b.assumed = append(b.assumed, calc.Assumption{Key: p.Key, Value: p.Value})
		}
	}

	if account, ok := provider.NewAccount(s.Request); ok && account.Admits() && !account.Endless {
		b.reservation(s.Request, &account)
		return nil
	}
	if !scenario.Input().HasThroughput() && disk == nil { // an example would seem to reach the thresholds, or to stay below them
		return nil
	}
	var levels report.LevelPlot
	if disk != nil {
		levels = report.DiskLevels(disk)
		if disk.Cut {
			b.Warnings = append(b.Warnings, fmt.Sprintf("the simulation stops early, at %s, because it has too many events", report.Span(disk.Until)))
		}
		for _, assumed := range disk.Assumed {
			b.Warnings = append(b.Warnings, fmt.Sprintf("not documented by the service, so assumed: %s", assumed))
		}
	} else {
		levels = s.Units.Look(a).Levels(provider.ChartLines(s.Request))
	}
	b.show(chart.Thresholds(&levels))
	scope := "The chart shows one partition."
	if disk != nil {
		scope = "The chart shows the whole instance."
	}
	b.Legend = append(b.Legend, chart.LegendItem{Label: scope})
	return nil
}

// reservation compares the storage that the service reserves with the simulated usage.
func (b *builder) reservation(r provider.Request, a *provider.Account) {
	reserved := chart.Gauge{Label: "Reserved", Light: true, Parts: []calc.Bytes{a.Reserved}}
	const maxBlocks = 60
	if own := a.Topics[0]; own.Partitions <= maxBlocks {
		reserved.Parts = slices.Repeat([]calc.Bytes{own.Each}, int(own.Partitions))
		if others := a.Reserved - own.Total; others > 0 {
			reserved.Parts = append(reserved.Parts, others)
		}
	}
	use, simulated := provider.ReservedUse(r)
	if reserved.Scale = max(a.Storage, a.Reserved, use.Simulated); a.Known {
		reserved.Capacity, reserved.Limit = a.Storage, a.Limit
	}
	units := format.UnitsOf(a.Storage, format.Binary) // as in the verdict
	row := func(g chart.Gauge, amount calc.Bytes) {
		b.Rows = append(b.Rows, chart.Row{Label: g.Label, Value: units.Size(amount), Emphasized: g.Light, Bar: chart.Bar(g)})
	}
	row(reserved, a.Reserved)
	if simulated {
		row(chart.Gauge{Label: "Simulated peak", Parts: []calc.Bytes{use.Simulated}, Capacity: reserved.Capacity, Scale: reserved.Scale}, use.Simulated)
	}
	if b.Legend = b.Rows[0].Bar.Legend; a.Known {
		b.Legend[len(b.Legend)-1].Label = fmt.Sprintf("Limit: %s", units.Size(a.Limit))
	}
	b.Legend = append(b.Legend, chart.LegendItem{Label: "Sizes are for one replica of each partition."})
}
