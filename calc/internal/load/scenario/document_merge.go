package scenario

import (
	"fmt"
	"slices"
	"strings"

	"github.com/partsize/partsize/calc/conf"
	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/internal/cluster"
	"github.com/partsize/partsize/calc/internal/load/planfile"
	"github.com/partsize/partsize/calc/link"
)

// This file adds to a merge what a plan has beyond settings.

// editsOf separates the settings that would place existing replicas anew, and returns them as edits. Invalid ones stay settings,
// so that they are reported.
func (in *Input) editsOf(settings conf.Edits) (edits cluster.Edits, rest conf.Edits) {
	if !in.KeepsReplicas() {
		return edits, settings
	}
	edits.Kept, edits.Counts = map[string]bool{}, map[string]cluster.Counts{}
	today := map[string]link.Pairs{}
	for _, row := range in.Document.Topics {
		if len(row.Today) > 0 {
			edits.Kept[row.Label()], today[row.Label()] = true, row.Today
		}
	}
	for _, p := range settings {
		count, counts := countOf(p.Value), edits.Counts[p.Topic]
		changesCount := count > 0 && p.Topic != "" && today[p.Topic].Get(p.Key) != ""
		switch {
		case count > 0 && p.Is("log.dirs") && count <= cluster.MaxCountedDirs:
			edits.Dirs = count
		case changesCount && p.Sets(conf.Partitions):
			edits.Counts[p.Topic] = cluster.Counts{Partitions: count, Replication: counts.Replication}
		case changesCount && p.Sets(conf.ReplicationFactor):
			edits.Counts[p.Topic] = cluster.Counts{Partitions: counts.Partitions, Replication: count}
		default:
			rest = append(rest, p)
		}
	}
	return edits, rest
}

// completeDocument gives a merged description the disk sizes, the limits and the scheduled changes of the plan. hasDefaults selects
// those of the service.
func (s *Scenario) completeDocument(d *cluster.Description, hasDefaults bool) (problems []*cluster.Problem) {
	options := s.Input.Document.Cluster
	f := &form{options: options, racks: d.Racks(), dirs: len(d.Brokers[0].Dirs), dirSize: d.Brokers[0].Dirs[0].Size}
	isOfInstance := f.dirSize == 0 && !s.Input.terms(s.Goals).HasBrokerDisks()                                           // the merge has left that disk out, because no broker has it
	if valueOf(s.Input.Settings, "disk") == diskPerBroker(*s.Input.Document) && !s.Input.KeepsDisks() && !isOfInstance { // otherwise a fix or the baseline has the sizes
		f.sizeDisks(d, options.Get("disk"))
		cluster.SizeTypedDirs(d)
	}
	for _, dir := range d.Brokers[0].Dirs {
		f.paths = append(f.paths, dir.Path)
	}
	for _, b := range d.Brokers {
		f.brokers = max(f.brokers, int(b.ID))
	}
	if count, inMinutes := strings.CutSuffix(options.Get("horizon"), "m"); inMinutes && countOf(count) > 0 {
		f.fail(field{name: "horizon"}, "horizon=%[1]dm may be months or minutes; use %[1]dmonths or %[1]dmin", countOf(count))
	}
	described := len(d.Changes)
	f.addOptions(d)
	editCreated(d.Changes[described:], func(t *cluster.Topic) { s.Input.completeCreated(d, t, hasDefaults) })
	for _, p := range f.problems {
		problems = append(problems, &cluster.Problem{Text: p.Text, Setting: p.Field})
	}
	return slices.Concat(problems, s.Input.unknownRetentions(d), s.Input.unresolvedPeak(d))
}

// unresolvedPeak reports an argument such as peak=3x if the files have a topic that is no row. Only a row resolves the factor, so
// that topic would have no daily peak.
func (in *Input) unresolvedPeak(d *cluster.Description) []*cluster.Problem {
	const key = "topic.peak"
	factor := valueOf(in.arguments, key)
	if factor == "" || in.KeepsReplicas() || new(core.Input).Set(key, factor) == nil {
		return nil
	}
	for _, t := range d.Topics {
		isRow := slices.ContainsFunc(in.Document.Topics, func(r planfile.Row) bool { return r.Label() == t.Name })
		if !isRow && cluster.IsUserTopic(&t) && !in.arguments.Of(t.Name).Has(key) {
			text := fmt.Sprintf("%s=%s cannot be applied to topic %s; set its peak as a rate, such as %[3]s:%[1]s=5MB/s", key, factor, core.Printable(t.Name))
			return []*cluster.Problem{{Text: text}}
		}
	}
	return nil
}

// unknownRetentions asks for today's retention time where a plan sets a new one, and only the size says how much is written.
// Otherwise the new time would explain that size, and the disks would seem to stay as full as they are.
func (in *Input) unknownRetentions(d *cluster.Description) (problems []*cluster.Problem) {
	inferred := map[string]bool{}
	for _, size := range cluster.Sizes(d) {
		inferred[size.Topic] = size.Applies() && size.Bytes > 0
	}
	for _, row := range in.Document.Topics {
		if name := row.Label(); inferred[name] && replacesUnknownRetention(row) {
			text := fmt.Sprintf("the files do not show the retention time that topic %s has today; set %s, or its throughput", name, cluster.MeasuredRetention)
			problems = append(problems, &cluster.Problem{Text: text, Topic: name, Setting: cluster.MeasuredRetention})
		}
	}
	return problems
}

func replacesUnknownRetention(row planfile.Row) bool {
	isUnknown := len(row.Today) > 0 && row.Today.Get("retention.ms") == "" && len(row.Settings.Only(cluster.MeasuredRetention, "oldest.record")) == 0
	return isUnknown && row.Settings.Get("retention.ms") != ""
}

// StepField returns the field of a plan's scheduled change for a path such as steps[2].at.
func StepField(path string) string {
	const timeColumn, firstArgument, replicationColumn = 1, 2, 4
	number, key, _ := strings.Cut(strings.TrimPrefix(path, "steps["), "]")
	switch key {
	case ".at":
		return link.FieldName(link.ClusterSteps, countOf(number), timeColumn)
	case ".replication.factor":
		return link.FieldName(link.ClusterSteps, countOf(number), replicationColumn)
	}
	return link.FieldName(link.ClusterSteps, countOf(number), firstArgument)
}
