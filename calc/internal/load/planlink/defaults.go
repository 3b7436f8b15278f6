package planlink

import (
	"cmp"
	"slices"
	"strings"

	"github.com/partsize/partsize/calc/internal/cluster"
	"github.com/partsize/partsize/calc/internal/load/planfile"
	"github.com/partsize/partsize/calc/internal/load/scenario"
	"github.com/partsize/partsize/calc/link"
)

// This file keeps the defaults of the release that wrote a link.

func lacksPartitions(r planfile.Row) bool { return r.Settings.Get("partitions") == "" }

// addLinkDefaults enters the defaults of a link that a plan does not have.
//
//text:no
func addLinkDefaults(d *planfile.Document, spread string) {
	if d.Grows() && d.Cluster.Get("horizon") == "" && spread != "auto" {
		d.Cluster = d.Cluster.With("horizon", "auto")
	}
	if horizon := d.Cluster.Get("horizon"); strings.HasSuffix(horizon, "m") { // a plan asks whether that means months
		d.Cluster = d.Cluster.With("horizon", horizon+"in")
	}
	if spread == "even" || spread == "auto" {
		return
	}
	switch {
	case spread == "none":
		d.Cluster = d.Cluster.With(spreadOption, spread)
	case !slices.ContainsFunc(d.Topics, lacksPartitions) || d.Cluster.Get("partitions") != "":
	case d.Question == planfile.Fit:
		d.Cluster = d.Cluster.With(spreadOption, "none")
	case spread != "disks" && d.DisksPerBroker() > 1:
		d.Cluster = d.Cluster.With(spreadOption, "brokers")
	}
	// A link solves for the retention of its first topic even if that has one, unless it explains a measured size.
	first := &d.Topics[0].Settings
	explainsSize := hasVolume(*first) && !link.Input(*first).HasThroughput() && first.Get(cluster.MeasuredRetention) == ""
	if d.Question == "retention" && len(d.Topics) > 1 && d.ChosenRow() < 0 && !explainsSize {
		*first = first.Without(scenario.LocalRetentionKey(d.Topics[0]))
	}
}

// addOlderDefaults enters what empty fields mean in a link without spread=auto.
//
//text:no
func addOlderDefaults(d *planfile.Document, spread string) {
	if spread == "auto" {
		return
	}
	if d.Grows() && d.Cluster.Get("horizon") == "" {
		d.Cluster = d.Cluster.With("horizon", "1y")
	}
	for i, row := range d.Topics {
		if lacksPartitions(row) && !planfile.HasSharedCount(*d) {
			d.Topics[i].Settings = row.Settings.With("partitions", "even")
		}
	}
	if spread != "even" && len(d.Topics) > 1 && d.Cluster.Get(spreadOption) == "" {
		d.Cluster = d.Cluster.With(spreadOption, planfile.Listed)
	}
}

// spreadOf returns the value of [spreadOption] that gives a link the defaults of a plan, or "" if it depends on none.
//
//text:no
func spreadOf(d planfile.Document) string {
	has := func(counts ...string) bool {
		return slices.ContainsFunc(d.Topics, func(r planfile.Row) bool {
			return slices.Contains(counts, cmp.Or(r.Settings.Get("partitions"), d.Cluster.Get("partitions")))
		})
	}
	spread, horizon := d.Cluster.Get(spreadOption), d.Cluster.Get("horizon")
	switch {
	case d.Grows() && horizon == "":
		return "auto"
	case spread == "none", spread == planfile.Listed && !has("", "auto", "even"):
		return "disks"
	case spread != "" && spread != planfile.Listed:
		return ""
	case has("", "auto"):
		return "auto"
	case has("even") || horizon == "auto":
		return "even"
	case d.Question == "retention" || len(d.Topics) > 1 || slices.ContainsFunc(d.Resolved().Topics, lacksPartitions):
		return "auto"
	}
	return ""
}
