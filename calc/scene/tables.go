package scene

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/partsize/partsize/calc"
	"github.com/partsize/partsize/calc/fleet"
	"github.com/partsize/partsize/calc/internal/model/cluster"
	"github.com/partsize/partsize/calc/internal/output/layout"
)

// tables adds the detail tables for the scope. The replicas of a log directory, or the moves for the cluster, come first.
func (v *view) tables(s *Scene) {
	if v.dir >= 0 {
		s.Tables = append(s.Tables, v.replicas(s))
	}
	if v.lacksThroughput() { // the other tables are forecasts
		s.Tables = append(s.Tables, v.fills())
		return
	}
	shared := cluster.Tables{Result: v.Result, Units: v.units}
	add := func(t Table) {
		if t.Rows != nil && v.broker < 0 {
			s.Tables = append(s.Tables, t)
		}
	}
	add(tableOf("Suggested moves", shared.SuggestedMoves(), 0, 3, 4))
	if s.Tables = append(s.Tables, v.fills()); v.dir < 0 {
		s.Tables = append(s.Tables, v.limits(shared))
	}
	strategies := shared.Strategies()
	strategies.Note = strings.TrimSpace(strategies.Note + " " + v.UnevenPlacement())
	add(tableOf("Placement strategies compared", strategies, 0))
	add(tableOf("Random placements", shared.RandomPlacements(), 0))
	add(tableOf("Replica copies", shared.ReplicaCopies(), 0))
	add(tableOf("Space freed by config changes", shared.FreedSpace(), 0, 1))
}

// replicas lists the replicas in the selected log directory, largest first.
func (v *view) replicas(s *Scene) Table {
	held := v.Held(v.dir, v.at)
	slices.SortStableFunc(held, func(a, b fleet.Held) int {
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

// fills lists when each log directory reaches each usage threshold, earliest first.
func (v *view) fills() Table {
	t := Table{Name: "Usage thresholds", Caption: "When each log directory reaches a usage threshold",
		Says:    "Earliest time each usage threshold is reached.",
		Columns: []Column{{"Log directory", false}}} // the thresholds follow, so that a phone shows them
	for _, l := range fleet.Levels {
		t.Columns = append(t.Columns, Column{fmt.Sprintf("%d %%", l), true})
	}
	t.Columns = append(t.Columns, Column{"Peak", true}, Column{"Throughput", true}, Column{"Largest topics", false})
	if len(v.Changes) > 0 {
		t.Says += " Throughput is for the final replica placement, before any throughput change."
	}
	dirs := v.dirsOf(v.broker)
	if v.dir >= 0 {
		dirs = []int{v.dir}
	}
	slices.SortStableFunc(dirs, func(a, b int) int {
		x, y := &v.Dirs[a], &v.Dirs[b]
		for i := len(fleet.Levels) - 1; i >= 0; i-- {
			if c := cmp.Compare(x.Crosses[i], y.Crosses[i]); c != 0 {
				return c
			}
		}
		_, xPeak := x.Peak()
		_, yPeak := y.Peak()
		return cmp.Compare(yPeak, xPeak)
	})
	if more := len(dirs) - maxTable; more > 0 {
		t.More = fmt.Sprintf("Log directories with lower usage not shown: %d.", more)
		dirs = dirs[:maxTable]
	}
	for _, i := range dirs {
		d := &v.Dirs[i]
		_, peak := d.Peak()
		row := []Cell{{Text: fmt.Sprintf("broker %d, %s", d.Broker, d.Path), Where: v.dirWhere(i)}}
		for _, at := range d.Crosses {
			if at > 0 && v.lacksThroughput() {
				row = append(row, Cell{Text: v.notFull()})
			} else {
				row = append(row, Cell{Text: reached(at)})
			}
		}
		peakText := v.sizeText(peak)
		if cluster.GapsIn(v.Result).Open != nil {
			peakText = "≥\u00a0" + peakText
		}
		row = append(row, Cell{Text: peakText}, Cell{Text: v.rateText(d.Rate())})
		var parts []string
		for _, f := range d.Filling[:min(len(d.Filling), 2)] {
			parts = append(parts, f.Topic+" "+v.sizeText(f.Bytes))
		}
		t.Rows = append(t.Rows, append(row, Cell{Text: strings.Join(parts, ", ")}))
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
	t := tableOf("Open files and memory maps", shared.BrokerLimits(brokers), 0)
	for i, row := range t.Rows {
		row[0].Where = brokerWhere(brokers[i].ID)
	}
	return t
}

// tableOf converts a table of the text. The columns with the given indexes have words, and the others numbers.
func tableOf(name string, from layout.Table, words ...int) Table {
	t := Table{Name: name, Caption: name, More: strings.TrimPrefix(from.More+". "+from.Note, ". ")}
	if from.Title != name {
		t.Says = from.Title
	}
	for i, row := range from.Rows {
		var cells []Cell
		for k, text := range row {
			if cells = append(cells, Cell{Text: text}); i == 0 {
				t.Columns = append(t.Columns, Column{text, !slices.Contains(words, k)})
			}
		}
		if i > 0 {
			t.Rows = append(t.Rows, cells)
		}
	}
	return t
}
