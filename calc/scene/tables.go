package scene

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/partsize/partsize/calc"
	"github.com/partsize/partsize/calc/fleet"
	"github.com/partsize/partsize/calc/internal/base/stable"
	"github.com/partsize/partsize/calc/internal/cluster"
	"github.com/partsize/partsize/calc/internal/markup/layout"
)

// tables adds the detail tables for the scope. The replicas of a log directory, or the moves for the cluster, come first.
func (v *view) tables(s *Scene) {
	if v.dir >= 0 {
		s.Tables = append(s.Tables, v.replicas(s))
	}
	shared := cluster.Tables{Result: v.Result, Units: v.units}
	if v.lacksThroughput() { // the other tables are forecasts
		s.Tables = append(s.Tables, v.thresholds(shared))
		return
	}
	add := func(t Table) {
		if t.Rows != nil && v.broker < 0 {
			s.Tables = append(s.Tables, t)
		}
	}
	add(tableOf("Suggested moves", shared.SuggestedMoves()))
	if s.Tables = append(s.Tables, v.thresholds(shared)); v.dir < 0 {
		s.Tables = append(s.Tables, v.limits(shared))
	}
	strategies := shared.Strategies()
	strategies.Note = strings.TrimSpace(strategies.Note + " " + v.UnevenPlacement())
	add(tableOf("Placement strategies compared", strategies))
	add(tableOf("Random placements", shared.RandomPlacements()))
	add(tableOf("Replica copies", shared.ReplicaCopies()))
	add(tableOf("Space freed by config changes", shared.FreedSpace()))
}

// replicas lists the replicas in the selected log directory, largest first.
func (v *view) replicas(s *Scene) Table {
	held := v.Held(v.dir, v.at)
	stable.Sort(held, func(a, b fleet.Held) int {
		return cmp.Or(cmp.Compare(b.Bytes, a.Bytes), strings.Compare(a.Topic, b.Topic), cmp.Compare(a.Partition, b.Partition))
	})
	t := Table{
		Name: "Replicas", Caption: "Replicas in " + v.Dirs[v.dir].Path + ", largest first",
		Columns: []Column{{"Replica", false}, {"Disk usage", true}, {"Throughput", true}, {"Role", false}},
	}
	s.All, s.From = len(held), min(v.from, max(0, len(held)-1)/maxHeld*maxHeld)
	for _, h := range held[s.From:min(len(held), s.From+maxHeld)] {
		role := "follower" //text:yes
		switch {
		case h.Copying:
			role = "being copied"
		case h.Leader:
			role = "leader" //text:yes
		}
		name := Cell{Text: fmt.Sprintf("%s-%d", h.Topic, h.Partition)}
		size, rate := v.sizeText(h.Bytes), v.rateText(v.Rate(h, v.at))
		if h.Internal {
			size, rate = "≤ "+size, "–"
		} else {
			name.Input = inputText(v.Input(h))
		}
		t.Rows = append(t.Rows, []Cell{name, {Text: size}, {Text: rate}, {Text: role}})
	}
	return t
}

// inputText formats settings as key=value lines. It keeps only the last value of each key.
func inputText(pairs []calc.Pair) string {
	var b strings.Builder
	for i, p := range pairs {
		if !slices.ContainsFunc(pairs[i+1:], func(later calc.Pair) bool { return later.Key == p.Key }) {
			b.WriteString(p.Key + "=" + p.Value + "\n")
		}
	}
	return b.String()
}

// thresholds returns the log directories in the scope, each with the way to it. The thresholds come first, so that a phone shows them.
func (v *view) thresholds(shared cluster.Tables) Table {
	scope := v.dirsOf(v.broker)
	if v.dir >= 0 {
		scope = []int{v.dir}
	}
	dirs := slices.DeleteFunc(cluster.ByUrgency(v.Result), func(i int) bool { return v.broker >= 0 && !slices.Contains(scope, i) })
	from := shared.LogDirs(dirs[:min(len(dirs), maxTable)])
	from.Title, from.Remarks = "Earliest time each usage threshold is reached.", true
	for i, row := range from.Rows {
		name, rest := "Log directory", []string{"Peak", "Throughput", "Largest topics"}
		if i > 0 {
			d := &v.Dirs[dirs[i-1]]
			name = fmt.Sprintf("broker %d, %s", d.Broker, d.Path)
			rest = []string{row[cluster.PeakColumn], row[cluster.RateColumn], shared.Largest(d)}
			for level, at := range d.Crosses {
				if at == 0 {
					row[cluster.LevelColumn+level] = reached(at)
				}
			}
		}
		from.Rows[i] = slices.Concat([]string{name}, row[cluster.LevelColumn:], rest)
	}
	if more := len(dirs) - maxTable; more > 0 {
		from.Note = fmt.Sprintf("Log directories with lower usage not shown: %d.", more)
	}
	t := tableOf("Usage thresholds", from)
	for i, row := range t.Rows {
		row[0].Where = v.dirWhere(dirs[i])
	}
	return t
}

func (v *view) rateText(r calc.ByteRate) string {
	switch text := v.sizeText(calc.Bytes(r)) + "/s"; {
	case !v.lacksThroughput():
		return text
	case r > 0:
		return "≥\u00a0" + text
	}
	return "unknown" //text:yes
}

// limits returns the open files and memory maps of the brokers in the scope, each with the way to its broker.
func (v *view) limits(shared cluster.Tables) Table {
	brokers := slices.Clone(v.Brokers)
	if v.broker >= 0 {
		brokers = brokers[v.broker : v.broker+1]
	}
	t := tableOf("Open files and memory maps", shared.BrokerLimits(brokers))
	for i, row := range t.Rows {
		row[0].Where = brokerWhere(brokers[i].ID)
	}
	return t
}

// tableOf converts a table of the text.
func tableOf(name string, from layout.Table) Table {
	t := Table{Name: name, Caption: name, More: strings.TrimPrefix(from.More+". "+from.Note, ". ")}
	if from.Title != name {
		t.Says = from.Title
	}
	for i, row := range from.Rows {
		var cells []Cell
		for k, text := range row {
			if cells = append(cells, Cell{Text: text}); i == 0 {
				t.Columns = append(t.Columns, Column{text, from.Numeric(k)})
			}
		}
		if i > 0 {
			t.Rows = append(t.Rows, cells)
		}
	}
	return t
}

// reached formats the time at which a log directory reaches a threshold.
func reached(at calc.Millis) string {
	if at == 0 {
		return "at start"
	}
	return day(at)
}
