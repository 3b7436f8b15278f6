package engine

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"github.com/partsize/partsize/app/internal/view"
	"github.com/partsize/partsize/calc"
	"github.com/partsize/partsize/calc/answer"
	"github.com/partsize/partsize/calc/chart"
	"github.com/partsize/partsize/calc/fleet"
	"github.com/partsize/partsize/calc/inventory"
	"github.com/partsize/partsize/calc/link"
	"github.com/partsize/partsize/calc/placement"
	"github.com/partsize/partsize/calc/scene"
)

func init() { handle(view.ClusterPanel, (*job).clusterView) }

// clusterCache holds the last valid cluster. A large one takes about 200 MB, so it never leaves the engine.
type clusterCache struct {
	desk     scene.Desk
	key      string // of the last question, valid or not
	brief    view.Brief
	problems []view.Problem
	decimal  bool
	idle     bool // its files have topics, but no sizes or rates
	measured bool // they have the sizes of a running cluster
}

func (j *job) clusterView() view.Cluster {
	state := j.state().ClusterState()
	j.simulateCluster(state)
	look := scene.Look{Where: j.Options.Get(link.ClusterWhere), Policy: j.Options.Get(link.ClusterPolicy), At: scene.AtPeak, Decimal: j.cluster.decimal}
	if at, err := strconv.ParseInt(j.Options.Get(link.ClusterAt), 10, 64); err == nil {
		look.At = calc.Millis(at)
	}
	look.From, _ = strconv.Atoi(j.Options.Get(link.ClusterFrom))
	s := j.cluster.desk.Look(look)
	v := drawScene(s, state)
	v.Brief, v.Problems, v.Assumptions = j.cluster.brief, j.cluster.problems, s.Assumed
	if len(s.Rows) > 0 {
		v.Bars = nil // the rows show the same
	}
	if s.Policy != placement.FewestLogs.String() && v.Simulated { // the brief is for Kafka's own policy
		headline, rest := s.Sentence.FirstSentence()
		v.Brief = view.Brief{Headline: headline, Question: slices.Concat(view.Plain("Kafka does not place replicas like this."), rest)}
	}
	j.addTables(&v, s, state)

	switch {
	case !v.Simulated:
		v.Headline = view.Plain("This cluster cannot be simulated.")
	case len(v.Problems) == 0 && j.cluster.idle && j.Options.Get(link.ClusterSteps) == "":
		v.Notices = append(v.Notices, view.Noticef(view.Unknown, "Add the output of %s, or use these topics in all views and enter their throughput.", view.Code("kafka-log-dirs.sh")))
	case len(v.Problems) > 0:
		v.Notices = append(v.Notices, view.Noticef(view.Error, "This cluster cannot be simulated. The result shown is for the last valid input."))
	}
	if j.cluster.measured && len(j.Files) > 0 {
		v.Notices = append(v.Notices, view.Noticef(view.Info, "These files are from a running cluster. Its own view lists the topics, the causes and the ways to free space.").
			With(view.Action{Label: "Open as a running cluster", Act: view.ActFilesToRunning}))
	}
	for _, p := range v.Problems[:min(len(v.Problems), 8)] {
		v.Notices = append(v.Notices, j.problemNotice(p))
	}
	for _, note := range slices.Compact(slices.Clone(s.Notes)) {
		v.Notices = append(v.Notices, view.Noticef(view.Warning, "%s", view.Sentence(note)))
	}
	if slices.ContainsFunc(j.Files, func(f view.File) bool { return fleet.IsDescription(f.Data) }) && j.Options.Get(link.ClusterSteps) != "" {
		v.Notices = append(v.Notices, view.Noticef(view.Warning, "A cluster description has its own steps, so the scheduled changes in the form are ignored."))
	}
	if slices.ContainsFunc(link.ParseSteps(j.Options.Get(link.ClusterSteps)), func(s link.Step) bool { return s.Kind == "dir" }) && v.Simulated {
		v.Notices = append(v.Notices, view.Noticef(view.Info, "Kafka puts only new replicas into a new log directory. To use it for existing ones, see the suggested moves."))
	}
	return v
}

// problemNotice returns the notice for a problem of the Cluster or Sizing form. It names a topic's field, and leads to it.
func (j *job) problemNotice(p view.Problem) view.Notice {
	n := view.Noticef(view.Error, "%s", p.Text)
	list, row, column := view.ParseTopicField(p.Field)
	list = cmp.Or(list, link.MoreList)
	topics := list.Parse(link.ClusterOption(j.Options, list.Key))
	name, key := link.MainTopicName(j.Settings), ""
	if column != "" && row < len(topics) {
		name, key = topics[row][link.NameColumn], column
	}
	code := view.Code(view.Clip(name))
	switch empty := key != "" && strings.TrimSpace(topics[row][key]) == ""; {
	case p.Field == "topic.produce" && len(j.Settings.Only("produce", "topic.produce")) == 0:
		n.Text = view.Sprintf("Topic %s needs a value for %s.", code, view.Code(p.Field))
	case empty && key == link.NameColumn:
		n.Text = view.Plain("A topic has no name.")
	case empty && (key == "topic.produce" || list == link.ClusterList && key != link.OverridesColumn):
		n.Text = view.Sprintf("Topic %s needs a value for %s.", code, view.Code(key))
	case key == "" || list == link.MoreList: // the problems of the scenario name their topic
	case key == link.NameColumn || key == link.OverridesColumn:
		n.Text = view.Sprintf("Topic %s: %s", code, p.Text)
	default:
		n.Text = view.Sprintf("Topic %s, %s: %s", code, view.Code(key), p.Text)
	}
	if p.Field == "" {
		return n
	}
	return n.With(view.Action{Label: "Go to the field", Act: view.ActGo, Key: p.Field})
}

// simulateCluster answers the question of the Cluster view, unless only the part that is shown has changed.
func (j *job) simulateCluster(state link.State) {
	settings, options := view.Entered(state), state.Options.Without(link.ClusterWhere, link.ClusterAt, link.ClusterPolicy, link.ClusterFrom)
	c, key := &j.cluster, fmt.Sprint(j.FilesID, len(j.Files), settings, options)
	if key == c.key {
		return
	}
	ctx, progress := j.context()
	form := answer.LoadCluster(settings, options, answer.Input{Files: j.Files, Read: j.read, Progress: progress})
	a, invalid := j.ask(ctx, form.Scenario, answer.Cluster{})
	c.key, c.decimal, c.problems = "", form.Decimal, nil
	for _, p := range form.Problems {
		if causes := calc.Problems(p.Cause); len(causes) > 0 {
			p.Text = view.ProblemText(causes[0], "")
		}
		c.problems = append(c.problems, view.Problem{Field: p.Field, Text: view.Sentence(p.Text)})
	}
	if invalid == nil {
		c.brief = j.brief(a)
		c.desk.Show(a.Detail.(*fleet.Result), a.Warnings)
	} else if c.problems == nil {
		for _, p := range invalid.Problems {
			c.problems = append(c.problems, view.Problem{Field: p.Field, Text: view.Sentence(p.Text)})
		}
	}
	inv := form.Inventory()
	described := len(inv.Files) < len(j.Files) // a description has its own rates
	c.idle = !described && len(inv.Topics) > 0 && len(inv.Sizes)+len(inv.Loads)+len(inv.Rates)+len(inv.Series) == 0
	c.key, c.measured = key, !described && len(inv.Sizes) > 0
}

// read reads files of any format. A failure to load the second program becomes those files' error.
func (j *job) read(sources []inventory.Source, options inventory.Options) *inventory.Inventory {
	inv := inventory.Read(sources, options)
	if !inv.NeedsParser() || j.ReadAll == nil {
		return inv
	}
	all, err := j.ReadAll(sources, options)
	if err == nil {
		return all
	}
	for i := range inv.Files {
		if inv.Files[i].NeedsParser {
			inv.Files[i].Error = fmt.Sprintf("the reader for this format could not be loaded (%v); check the connection and try again", err)
		}
	}
	return inv
}

func drawScene(s *scene.Scene, state link.State) view.Cluster {
	v := view.Cluster{Simulated: s.Horizon > 0, Title: s.Title, At: s.At, Step: s.Span, Horizon: s.Horizon, Clock: s.Clock, Readout: s.Readout}
	if !v.Simulated {
		return v
	}
	linkTo := func(where string) string { return "#" + view.Fragment(state.InCluster(where)) }
	for _, c := range s.Crumbs {
		v.Path = append(v.Path, view.Link{Text: c.Label, URL: linkTo(c.Where)})
	}
	for _, policy := range placement.Policies() {
		v.Policies = append(v.Policies, view.Choice{Value: policy.String(), Label: [...]string{"As Kafka", "By size", "By load"}[policy]})
	}
	v.Policies[placement.FewestLogs].Value = "" // the default

	inDirectory := len(s.Crumbs) == 3
	for i := range s.Rows {
		r := &s.Rows[i]
		row := view.ClusterRow{Group: r.Group, GroupNote: r.GroupCap, Gauge: view.Gauge{Label: r.Label, Amount: r.Right, Share: r.Cap, Emphasized: r.First, Chart: chart.Directory(r)}}
		if !inDirectory {
			row.Link = linkTo(r.Where)
		}
		v.Rows = append(v.Rows, row)
	}
	v.Legend = chart.DirectoryLegend(s)
	if s.Skyline != nil {
		v.Skyline, v.SkylinePlaces = chart.Skyline(s.Skyline), s.Skyline.Wheres
	}

	pageSize := len(s.Rows)
	if inDirectory {
		pageSize = 50 // the pages are those of the table of replicas
	}
	if here := state.InCluster(s.Crumbs[len(s.Crumbs)-1].Where); pageSize > 0 && (s.From > 0 || s.All > pageSize) {
		v.Range = fmt.Sprintf("%d to %d of %d", s.From+1, min(s.From+pageSize, s.All), s.All)
		if s.From > 0 {
			v.Pages = append(v.Pages, view.Link{Text: "Previous", URL: "#" + view.Fragment(here.With(link.ClusterFrom, strconv.Itoa(max(0, s.From-pageSize))))})
		}
		if s.From+pageSize < s.All {
			v.Pages = append(v.Pages, view.Link{Text: "Next", URL: "#" + view.Fragment(here.With(link.ClusterFrom, strconv.Itoa(s.From+pageSize)))})
		}
	}
	v.Data = sceneTable(s.Twin, state)
	return v
}

// addTables adds the tables of a scene, and the fix that leads to the moves. The first table is that of the replicas for a log directory,
// and that of the suggested moves, if there are any, for the cluster.
func (j *job) addTables(v *view.Cluster, s *scene.Scene, state link.State) {
	for i, t := range s.Tables {
		table := view.ClusterTable{Table: sceneTable(t, state)}
		if i == 0 && len(s.Crumbs) == 3 {
			v.Replicas = &table.Table
			continue
		}
		table.ID = "table-" + strings.ToLower(strings.Join(strings.Fields(t.Name), "-"))
		table.Alarming = slices.ContainsFunc(slices.Concat(t.Rows...), func(c scene.Cell) bool { return strings.HasPrefix(c.Text, "⚠") })
		v.Tables = append(v.Tables, table)
	}
	// The moves start from Kafka's own placement. A scene without a throughput has only one figure, and no moves.
	if r, ok := j.cluster.desk.Result(""); ok && v.Problems == nil && len(s.Crumbs) == 1 && len(s.Figures) > 1 && len(r.Moves) > 0 && s.Policy == r.Policy.String() {
		v.Fixes = slices.Concat(movesFix(r, v.Tables[0].ID), v.Fixes)
	}
	for i := 0; i < len(v.Fixes) && len(j.Files) > 0; i++ {
		if v.Fixes = slices.Clone(v.Fixes); v.Fixes[i].Act == view.ActFix {
			v.Fixes[i].Act = "" // the page cannot edit files
		}
	}
}

func sceneTable(t scene.Table, state link.State) view.Table {
	v := view.Table{Title: t.Name, Intro: t.Says, Caption: t.Caption, Note: forPage(t.More)}
	for _, c := range t.Columns {
		v.Columns = append(v.Columns, view.Column{Label: c.Label, Numeric: c.Number})
	}
	for _, row := range t.Rows {
		cells := make([]view.Cell, len(row))
		for i, c := range row {
			if cells[i].Text = c.Text; c.Where != "" {
				cells[i].Link = "#" + view.Fragment(state.InCluster(c.Where))
			} else if c.Input != "" {
				cells[i].Link = "#" + view.Fragment(replicaState(state, c))
			}
		}
		v.Rows = append(v.Rows, cells)
	}
	return v
}

// replicaState returns the Partition view of a replica.
func replicaState(cluster link.State, replica scene.Cell) link.State {
	var in calc.Input
	for line := range strings.Lines(replica.Input) {
		key, value, _ := strings.Cut(strings.TrimSuffix(line, "\n"), "=")
		if rate, err := calc.ParseRate(value); key == "produce" && err == nil {
			value = rate.ShortText()
		}
		_ = in.Set(key, value) // the cluster was simulated with it
	}
	return cluster.ReplicaState(replica.Text, in)
}
