package engine

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/partsize/partsize/app/internal/view"
	"github.com/partsize/partsize/calc"
	"github.com/partsize/partsize/calc/answer"
	"github.com/partsize/partsize/calc/inventory"
)

// This file starts a plan from the files of a running cluster.

func init() { handle(view.ScanPlanPanel, (*job).scanPlan) }

func (j *job) scanPlan() (v view.ScanPlan) {
	_, scenario := j.observed(nil)
	d, err := scenario.NewDocument()
	if err != nil {
		for line := range strings.SplitSeq(err.Error(), "\n") {
			v.Errors = append(v.Errors, view.Sentence(calc.Printable(line)))
		}
		return v
	}
	if len(d.Topics) == 0 {
		d.Topics = []view.Row{{}}
	}
	if d = withWhatIfs(d, j.Settings); j.typedDisk != "" {
		d.Cluster = d.Cluster.With("disk", j.typedDisk)
	}
	return view.ScanPlan{Document: d, Source: j.source(scenario)}
}

// withWhatIfs enters the what-ifs of a running cluster that a plan has a field for.
func withWhatIfs(d view.Document, settings view.Pairs) view.Document {
	rows := rowsByName(&d)
	for _, p := range settings {
		topic, key := splitKey(p.Key)
		if row, isTopic := rows[topic]; isTopic {
			d.Topics[row].Settings = d.Topics[row].Settings.With(key, p.Value)
		} else if p.Key == "disk" {
			d.Cluster = d.Cluster.With(key, view.ScaledSize(p.Value, 1, d.DisksPerBroker()))
		} else if topic == "" && key != view.DiskGrowth {
			d.Cluster = d.Cluster.With(key, p.Value)
		}
	}
	return d
}

// source names the request's files, or returns "".
func (j *job) source(s *answer.Scenario) string {
	switch server, at := s.Scanned(); {
	case len(j.Files) == 0:
		return ""
	case server != "" && at > 0:
		const layout = "2 Jan 2006" //text:no
		return fmt.Sprintf("From the scan of %s, %s", view.Clip(server), time.UnixMilli(int64(at)).UTC().Format(layout))
	case len(j.Files) == 1:
		return fmt.Sprintf("From %s", view.FileName(j.Files[0]))
	}
	return fmt.Sprintf("From %d files", len(j.Files))
}

// markNewDisks marks the log directories that the running cluster does not list.
func (j *job) markNewDisks(p *planned) {
	listed := p.scenario.Inventory().LogDirs
	for _, c := range p.plan.Cases {
		for i, d := range c.Disks {
			isListed := func(dir inventory.LogDir) bool { return dir.Broker == d.Broker && dir.Path == d.Path }
			c.Disks[i].New = len(listed) > 0 && !slices.ContainsFunc(listed, isListed)
		}
	}
}

// sortAsRows puts the topics of a running cluster in the order of their rows, which is by today's size. They then have the same
// colours as on its own tab.
func (j *job) sortAsRows(plan *answer.Plan) {
	if len(j.Plan.Today) == 0 {
		return
	}
	rows, before := rowsByName(j.Plan), slices.Clone(plan.Topics)
	rowOf := func(t answer.PlanTopic) int {
		if row, ok := rows[t.Name]; ok {
			return row
		}
		return len(rows)
	}
	slices.SortStableFunc(plan.Topics, func(a, b answer.PlanTopic) int { return rowOf(a) - rowOf(b) })
	indexes := map[string]int{}
	for i, t := range plan.Topics {
		indexes[t.Name] = i
	}
	for _, c := range plan.Cases {
		for _, d := range c.Disks {
			for i, part := range d.Parts {
				d.Parts[i].Topic = indexes[before[part.Topic].Name]
			}
		}
	}
}
