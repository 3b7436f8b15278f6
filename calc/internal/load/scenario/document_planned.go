package scenario

import (
	"slices"

	"github.com/partsize/partsize/calc/link"
)

// Planned is what an input says beside its settings and its files. The zero value says nothing, so a question need not ask whether the
// input is a plan.
type Planned struct {
	// ChosenTopic is the only topic whose retention or throughput is solved for, or "".
	ChosenTopic string
	// NewRows are the topics that have a row, and that no file shows.
	NewRows []string
	// ChoosesCounts reports that the answer chooses the partition count of a topic without one.
	ChoosesCounts bool
	// HasSteps reports that changes are scheduled, and StepsAddData that one of them can add data.
	HasSteps, StepsAddData bool
	// FilesCameLater reports that the brokers were planned without the files, as when a scan is added for an export.
	FilesCameLater bool
	// HasTypedToday reports that today's side was typed, and is not that of the files.
	HasTypedToday bool
}

// Planned returns that part of the input.
func (in *Input) Planned() (p Planned) {
	d := in.Document
	if d == nil {
		return p
	}
	for _, row := range d.Topics {
		if len(row.Today) == 0 {
			p.NewRows = append(p.NewRows, row.Label())
		}
	}
	steps := d.Cluster.Get(link.ClusterSteps)
	p.HasSteps = steps != ""
	p.StepsAddData = slices.ContainsFunc(link.ParseSteps(steps), func(step link.Step) bool {
		return slices.Contains([]string{"traffic", "set", "partitions", "create"}, step.Kind)
	})
	p.ChosenTopic = d.ChosenTopic()
	p.ChoosesCounts = d.Cluster.Get("spread") != "none"
	p.FilesCameLater = len(d.Today) == 0 && len(in.Files) > 0
	p.HasTypedToday = d.Baseline != nil
	return p
}

// Unset removes some settings of the cluster, so that the files supply them.
func (in *Input) Unset(keys ...string) {
	in.Settings = in.Settings.Without(keys...)
	if in.Document != nil {
		in.Document = new(*in.Document)
		in.Document.Cluster = in.Document.Cluster.Without(keys...)
	}
}
