package engine

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/partsize/partsize/app/internal/stable"
	"github.com/partsize/partsize/app/internal/view"
	"github.com/partsize/partsize/calc/answer"
	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/inventory"
	"github.com/partsize/partsize/calc/units"
)

// This file starts a plan from the files of a running cluster.

func init() { handle(view.ScanPlanPanel, (*job).scanPlan) }

func (j *job) scanPlan() (v view.ScanPlan) {
	_, scenario := j.observed(nil)
	d, err := scenario.NewDocument()
	if err != nil {
		for line := range strings.SplitSeq(err.Error(), "\n") {
			v.Errors = append(v.Errors, view.Sentence(core.Printable(line)))
		}
		return v
	}
	if len(d.Topics) == 0 {
		d.Topics = []view.Row{{}}
	}
	d = withWhatIfs(d, j.Settings)
	if size := j.plannedDisk(d); size != "" {
		d.Cluster = d.Cluster.With("disk", size)
	}
	return view.ScanPlan{Document: d, Source: j.source(scenario)}
}

// withWhatIfs enters the what-ifs of a running cluster that a plan has a field for, apart from the disk sizes.
func withWhatIfs(d view.Document, settings view.Pairs) view.Document {
	rows := rowsByName(&d)
	for _, p := range settings {
		switch topic, key := splitKey(p.Key); {
		case isDiskSize(p) || key == "move":
		case topic == "":
			d.Cluster = d.Cluster.With(key, p.Value)
		default:
			if _, hasRow := rows[topic]; !hasRow { // such as one of Kafka's own topics
				rows[topic] = len(d.Topics)
				d.Topics = append(d.Topics, view.Row{Name: topic})
			}
			d.Topics[rows[topic]].Settings = d.Topics[rows[topic]].Settings.With(key, p.Value)
		}
	}
	return d
}

// plannedDisk returns the text of a plan's field disk for the sizes that were entered for a running cluster. That field replaces
// every measured size, so it lists the brokers if they differ. It is "" if nothing was entered, or if the field cannot hold the sizes.
func (j *job) plannedDisk(d view.Document) string {
	entered := slices.DeleteFunc(slices.Clone(j.Settings), func(p view.Pair) bool { return !isDiskSize(p) })
	if len(entered) == 0 {
		return j.typedDisk // the plan reports an invalid one
	}
	a, invalid := j.scan(entered, answer.Scan{SizesOnly: true})
	if invalid != nil {
		return ""
	}
	scan := a.Detail.(*answer.ScanResult)
	dirs := slices.DeleteFunc(slices.Clone(scan.LogDirs), func(d answer.ScanLogDir) bool { return d.Used == nil })
	sharing := map[int]units.Bytes{} // the number of log directories, by volume
	for _, dir := range dirs {
		sharing[dir.Volume]++
	}
	ofBroker := map[int32]units.Bytes{}
	for _, dir := range dirs {
		if dir.Capacity == nil {
			return ""
		}
		broker, size := *cmp.Or(dir.Broker, new(int32(-1))), *dir.Capacity/sharing[dir.Volume]
		if other, seen := ofBroker[broker]; seen && other != size {
			return ""
		}
		ofBroker[broker] = size
	}
	var sizes []string
	for _, broker := range slices.Sorted(maps.Keys(ofBroker)) {
		if typed, _ := diskSize(j.typedDisk); typed == ofBroker[broker] {
			sizes = append(sizes, j.typedDisk)
		} else {
			sizes = append(sizes, sizeSetting(scan.Units.Text(ofBroker[broker])))
		}
	}
	switch _, lacksID := ofBroker[-1]; {
	case len(slices.Compact(slices.Clone(sizes))) == 1:
		return sizes[0]
	case lacksID || strconv.Itoa(len(sizes)) != d.Today.Get("brokers"): // the list would not match the plan's brokers
		return ""
	}
	return strings.Join(sizes, ", ")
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
	stable.Sort(plan.Topics, func(a, b answer.PlanTopic) int { return rowOf(a) - rowOf(b) })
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
