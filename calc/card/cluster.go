package card

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/partsize/partsize/calc"
	"github.com/partsize/partsize/calc/chart"
	"github.com/partsize/partsize/calc/fleet"
	"github.com/partsize/partsize/calc/internal/textfmt"
	"github.com/partsize/partsize/calc/link"
	"github.com/partsize/partsize/calc/placement"
	"github.com/partsize/partsize/calc/report"
	"github.com/partsize/partsize/calc/request"
	"github.com/partsize/partsize/calc/scene"
)

func (b *builder) cluster() error {
	d, decimal, err := b.description()
	if err != nil {
		return err
	}
	var desk scene.Desk
	const name = "description" //text:no
	desk.Work(scene.Job{Form: name, Files: []fleet.File{{Name: name, Data: d.AppendJSON(nil)}}}, func(int, int) bool { return b.alive() })
	if b.stopped {
		return ErrStopped
	}
	s := desk.Look(scene.Look{At: scene.AtPeak, Policy: b.options.Get(link.ClusterPolicy), Decimal: decimal})
	var errs []error
	for _, p := range s.Problems {
		errs = append(errs, errors.New(p.Text))
	}
	if len(errs) > 0 {
		return errors.Join(errs...)
	}
	b.Warnings, b.assumed = append(b.Warnings, s.Notes...), append(b.assumed, s.Assumed...)
	b.Headline, b.Summary = firstSentence(s.Sentence)
	if slices.ContainsFunc(s.Rows, func(r scene.Row) bool { return r.First }) {
		// The headline has the earliest time. The simulation knows it only to within an interval.
		if b.Status = chart.Error; s.FullBy > 0 && s.FullBy != calc.Never {
			text := fmt.Sprintf("The directory fills up after %s to %s.", minutes(s.FullFrom), minutes(s.FullBy+calc.Minute-1))
			b.Summary = append(b.Summary, report.Word{Text: " " + text})
		}
	}
	if s.Skyline != nil {
		b.Charts = []chart.Chart{chart.Skyline(s.Skyline)}
		b.Legend = []chart.LegendItem{{Label: fmt.Sprintf("Each bar is one log directory, on %s.", s.Clock)}}
	} else {
		b.directories(s)
	}
	return nil
}

// minutes formats a time, rounded down to minutes.
func minutes(m calc.Millis) string {
	text := fmt.Sprintf("%d h %02d min", m%calc.Day/calc.Hour, m%calc.Hour/calc.Minute)
	if m >= calc.Day {
		text = fmt.Sprintf("%d d %s", m/calc.Day, text)
	}
	return strings.ReplaceAll(text, " ", "\u00a0")
}

// description returns the cluster of the files or of the link, and whether its sizes are decimal.
func (b *builder) description() (d *fleet.Description, decimal bool, err error) {
	if policy := b.options.Get(link.ClusterPolicy); policy != "" {
		if !slices.ContainsFunc(placement.Policies(), func(p placement.Policy) bool { return p.String() == policy }) {
			return nil, false, fmt.Errorf("%s: unknown placement policy; remove it", link.ClusterPolicy)
		}
		b.inputs = append(b.inputs, fmt.Sprintf("placement by %s", policy))
	}
	if b.files != nil {
		input := *b.files
		b.shownOptions = b.options.Only(link.Racks)
		input.Settings = slices.Concat(input.Settings, b.shownOptions)
		d, warnings, err := fleet.Load(input)
		if b.Warnings = warnings; err == nil {
			_, err = fleet.Run(d, func(int, int) bool { return b.alive() }) // its errors name the user's files
		}
		return d, false, err
	}
	if _, err := b.scenario(); err != nil {
		return nil, false, err
	}
	c := request.NewCluster(link.State{Settings: request.Input(b.settings, b.options), Options: b.options}, false)
	var errs []error
	for _, p := range c.Problems {
		errs = append(errs, errors.New(strings.TrimPrefix(p.Field+": "+p.Text, ": ")))
	}
	if len(errs) > 0 {
		return nil, false, errors.Join(errs...)
	}
	d = c.Description
	b.Warnings, b.assumed = c.Warnings, c.Assumed
	if b.options.Get(link.ClusterSource) != link.FromScenario || b.options.Get(link.ClusterBrokers) != "" {
		b.inputs, b.unused = append(b.inputs, textfmt.Count(len(d.Brokers), "broker", "brokers")), "brokers"
	}
	if d.Brokers[0].Racked {
		b.shownOptions = b.options.Only(link.Racks)
	}
	b.shownOptions = append(b.shownOptions, b.options.Only(link.Service, link.Plan)...)
	if dirs := d.Brokers[0].Dirs; dirs[0].Size > 0 && (len(dirs) > 1 || b.settings.Get("disk") == "" || b.options.Get(link.ClusterSize) != "") {
		b.inputs = append(b.inputs, fmt.Sprintf("%s of %s per broker", textfmt.Count(len(dirs), "log directory", "log directories"), dirs[0].Size.Text()))
	}
	topics := d.Topics
	if b.options.Get(link.ClusterSource) == link.FromScenario {
		topics = topics[1:] // the settings describe it
	} else { // the cluster has its own topics and brokers
		b.settings = b.settings.Without("produce", "topic.produce", "skew", "partitions", "replication.factor", "brokers", "disk", "topic.name")
	}
	if len(topics) > 3 {
		b.inputs, topics = append(b.inputs, fmt.Sprintf("%d topics", len(d.Topics))), nil
	}
	for _, t := range topics {
		details := []string{t.Produce.String(), fmt.Sprintf("%d × %d", t.Partitions, t.Replication)}
		b.inputs = append(b.inputs, fmt.Sprintf("%s (%s)", textfmt.Clip(t.Name, 24), strings.Join(append(details, phrases(t.Settings)...), ", ")))
	}
	if n := len(d.Changes); n > 0 {
		b.inputs = append(b.inputs, textfmt.Count(n, "scheduled change", "scheduled changes"))
	}
	b.assumed = append(b.assumed, calc.Assumption{Key: "seed", Value: fmt.Sprint(d.Seed)})
	return d, c.Decimal, nil
}

// directories shows the fullest log directories.
func (b *builder) directories(s *scene.Scene) {
	const maxRows = 6
	rows := slices.Clone(s.Rows)
	for i := range rows {
		if i > 0 && rows[i].Group == "" {
			rows[i].Group = rows[i-1].Group
		}
	}
	fullness := func(r scene.Row) int {
		if r.First {
			return 1 << 30
		}
		return r.Bar.End * scene.Width / cmp.Or(r.Bar.Room, scene.Width)
	}
	slices.SortStableFunc(rows, func(x, y scene.Row) int { return cmp.Compare(fullness(y), fullness(x)) })
	for _, r := range rows[:min(len(rows), maxRows)] {
		b.Rows = append(b.Rows, chart.Row{Label: strings.TrimSpace(r.Group + " " + r.Label), Value: cmp.Or(r.Cap, r.Right), Emphasized: r.First, Bar: chart.Directory(&r)})
	}
	scope := fmt.Sprintf("On %s.", s.Clock)
	if len(rows) > maxRows {
		scope = fmt.Sprintf("The %d fullest of %d log directories, on %s.", maxRows, len(rows), s.Clock)
	}
	b.Legend = chart.DirectoryLegend(s)
	b.Legend[len(b.Legend)-1].Label = scope
}
