package export

import (
	"github.com/partsize/partsize/app/internal/view"
	"github.com/partsize/partsize/calc/link"
)

// onScreen returns the values that a plan's form shows: today's, then the entered ones, then the solved ones.
func onScreen(d *view.Document, solved view.Pairs) (cluster view.Pairs, rows []view.Pairs) {
	cluster = link.Override(d.Today, d.Cluster)
	for _, row := range d.Topics {
		rows = append(rows, link.Override(row.Today, row.Settings))
	}
	for _, field := range solved {
		if row, key := view.ParseField(field.Key); row == view.ClusterRow {
			cluster = cluster.Without(key) // it is the answer, and no input
		} else if row < len(rows) {
			rows[row] = rows[row].With(key, field.Value)
		}
	}
	// As a setting, disk is that of a whole broker.
	return cluster.With("disk", view.ScaledSize(cluster.Get("disk"), d.DisksPerBroker(), 1)), rows
}
