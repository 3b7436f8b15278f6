package export

import (
	"cmp"
	"fmt"
	"slices"

	"github.com/partsize/partsize/calc"
	"github.com/partsize/partsize/calc/fleet"
	"github.com/partsize/partsize/calc/internal/model/cluster"
	"github.com/partsize/partsize/calc/report"
)

// ClusterReport returns the report of a cluster, without inputs and URL. It lists the fullest log directories first.
func ClusterReport(r *fleet.Result) *Report {
	dirs, units := slices.Clone(r.Dirs), cluster.UnitsOf(r)
	peak := func(d *fleet.Dir) calc.Bytes {
		_, most := d.Peak()
		return most
	}
	full := func(d *fleet.Dir) calc.Millis { return d.Crosses[len(fleet.Levels)-1] }
	slices.SortStableFunc(dirs, func(a, b fleet.Dir) int {
		return cmp.Or(cmp.Compare(full(&a), full(&b)), cmp.Compare(peak(&b), peak(&a)))
	})
	table := Table{Columns: []string{"Broker", "Log directory", "Peak", "Size", "Full after (earliest)"}}
	for i := range dirs {
		d, size, after := &dirs[i], "–", "–"
		if d.Size > 0 {
			size = units.Text(d.Size)
		}
		if full(d) != calc.Never {
			after = report.Span(full(d))
		}
		table.Rows = append(table.Rows, []string{fmt.Sprint(d.Broker), d.Path, units.Text(peak(d)), size, after})
	}
	out := &Report{
		Title: "Disk usage of a Kafka cluster", Summary: report.Words{{Text: r.Sentence()}}, Tables: []Table{table},
		Assumed: r.Assumed, Version: r.Version.String(),
	}
	if text := r.UnevenPlacement(); text != "" {
		out.Findings = append(out.Findings, report.Words{{Text: text}})
	}
	return out
}
