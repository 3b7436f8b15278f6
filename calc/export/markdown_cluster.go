package export

import (
	"github.com/partsize/partsize/calc/fleet"
	"github.com/partsize/partsize/calc/internal/cluster"
	"github.com/partsize/partsize/calc/report"
)

// ClusterReport returns the report of a cluster, without inputs and URL. It lists the fullest log directories first.
func ClusterReport(r *fleet.Result) *Report {
	rows := cluster.Tables{Result: r, Units: cluster.UnitsOf(r)}.LogDirs(cluster.ByUrgency(r)).Rows
	table := Table{Columns: rows[0], Rows: rows[1:]}
	out := &Report{
		Title: "Disk usage of a Kafka cluster", Summary: report.Words{{Text: r.Sentence()}}, Tables: []Table{table},
		Assumed: r.Assumed, Version: r.Version.String(),
	}
	if text := r.UnevenPlacement(); text != "" {
		out.Findings = append(out.Findings, report.Words{{Text: text}})
	}
	return out
}
