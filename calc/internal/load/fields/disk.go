package fields

import (
	"github.com/partsize/partsize/calc/conf"
	"github.com/partsize/partsize/calc/internal/load/planfile"
	"github.com/partsize/partsize/calc/internal/load/planlink"
	"github.com/partsize/partsize/calc/link"
)

// This file converts between the disk of a command or a link, which is that of a broker, and the disk of a plan, which is one log directory.

// sharingDirs returns the number of log directories that share a broker's disk. Beside volumes, every disk is the size of one.
func sharingDirs(d planfile.Document) int {
	if d.Cluster.Get("volumes") != "" || planfile.DiskSizes(d.Cluster.Get("disk")) != nil {
		return 1
	}
	return d.DisksPerBroker()
}

// keepsDisks reports whether a plan is a change that leaves each of today's log directories its size, however many it has.
func keepsDisks(d planfile.Document) bool {
	return d.Baseline != nil && len(d.Baseline.Cluster.Only("log.dirs", "volumes")) > 0 && d.Baseline.Cluster.Get("disk") == d.Cluster.Get("disk")
}

// WithDiskPerDir returns the plan for one whose disk is that of a broker.
func WithDiskPerDir(d planfile.Document) planfile.Document {
	d.Cluster = d.Cluster.With("disk", planlink.ScaledSize(d.Cluster.Get("disk"), 1, sharingDirs(d)))
	return d
}

// WithDiskPerBroker undoes [WithDiskPerDir], and its rounding: three directories of 1.3333TB are 4TB.
func WithDiskPerBroker(d planfile.Document) planfile.Document {
	each, dirs := d.Cluster.Get("disk"), sharingDirs(d)
	total := planlink.ScaledSize(each, dirs, 1)
	number, unit := cutUnit(total)
	if round := withUnit((number+hundredth/2)/hundredth*hundredth, unit); planlink.ScaledSize(round, 1, dirs) == each {
		total = round
	}
	d.Cluster = d.Cluster.With("disk", total)
	return d
}

// PlanOf is [planlink.Read], but keeps the key volumes, beside which a typed disk is the size of each.
func PlanOf(state link.State) planfile.Document {
	d := planlink.Read(state)
	if volumes := state.Options.Get("volumes"); volumes != "" && d.Cluster.Get("log.dirs") == volumes {
		d.Cluster = d.Cluster.Without("log.dirs").With("volumes", volumes)
	}
	return d
}

// LinkOf is [planlink.Write] with the disk of [WithDiskPerBroker].
func LinkOf(d planfile.Document) link.State {
	state := planlink.Write(d)
	if sharingDirs(d) > 1 && d.Cluster.Get("disk") != "" {
		state.Settings.PutText(conf.Disk, WithDiskPerBroker(d).Cluster.Get("disk")) // the question reports an invalid one
	}
	return state
}
