package scene

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"github.com/partsize/partsize/calc"
	"github.com/partsize/partsize/calc/fleet"
	"github.com/partsize/partsize/calc/internal/base/textfmt"
	"github.com/partsize/partsize/calc/internal/model/cluster"
	"github.com/partsize/partsize/calc/internal/output/format"
	"github.com/partsize/partsize/calc/placement"
	"github.com/partsize/partsize/calc/report"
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
	if v.broker < 0 && len(v.Moves) > 0 {
		s.Tables = append(s.Tables, v.moves())
	}
	s.Tables = append(s.Tables, v.fills())
	if v.dir < 0 {
		s.Tables = append(s.Tables, v.limits())
	}
	if v.broker >= 0 {
		return
	}
	s.Tables = append(s.Tables, v.choices())
	if t := v.draws(); t.Rows != nil {
		s.Tables = append(s.Tables, t)
	}
	if len(v.Copies) > 0 {
		s.Tables = append(s.Tables, v.copies())
	}
	if len(v.Returns) > 0 {
		s.Tables = append(s.Tables, v.returns())
	}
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

// limits compares each broker's open files and memory maps with their limits.
func (v *view) limits() Table {
	t := Table{Name: "Open files and memory maps", Caption: "Maximum open files and memory maps per broker",
		Columns: []Column{{"Broker", false}, {"Peak", true}, {"Open files", true}, {"Memory maps", true}}}
	brokers := make([]int, 0, len(v.Brokers))
	for i := range v.Brokers {
		if v.broker < 0 || i == v.broker {
			brokers = append(brokers, i)
		}
	}
	slices.SortStableFunc(brokers, func(a, b int) int { return cmp.Compare(v.Brokers[b].OpenFiles, v.Brokers[a].OpenFiles) })
	if more := len(brokers) - maxTable; more > 0 {
		t.More = fmt.Sprintf("Brokers with fewer open files not shown: %d.", more)
		brokers = brokers[:maxTable]
	}
	for _, i := range brokers {
		b := &v.Brokers[i]
		_, peak := b.Peak()
		t.Rows = append(t.Rows, []Cell{
			{Text: fmt.Sprintf("broker %d", b.ID), Where: brokerWhere(b.ID)}, {Text: v.sizeText(peak)},
			{Text: against(b.OpenFiles, v.Limits.OpenFiles)}, {Text: against(b.MemoryMaps, v.Limits.MemoryMaps)},
		})
	}
	return t
}

// against formats a number with its limit.
func against(n, limit int64) string {
	switch {
	case limit == 0:
		return report.Number(n)
	case n > limit:
		return "⚠ " + report.Number(n) + " > " + report.Number(limit)
	}
	return report.Number(n) + " of " + report.Number(limit)
}

// policyNames are the labels of the placement policies.
var policyNames = [...]string{
	placement.FewestLogs: "fewest partitions (Kafka)", placement.LeastBytes: "least data", placement.LeastLoad: "lowest throughput",
}

// choices compares the placement policies.
func (v *view) choices() Table {
	t := Table{Name: "Placement strategies compared", Caption: "The fullest and the busiest log directory for each placement strategy",
		Says:    "Peak usage of the fullest log directory and throughput of the busiest, relative to the average of all online log directories.",
		Columns: []Column{{"Strategy", false}, {"Fullest", true}, {"× average", true}, {"Busiest", true}, {"× average", true}, {"First full", true}}}
	t.More = v.UnevenPlacement()
	for _, c := range v.Choices {
		full := day(c.Full)
		if c.Fulls > 1 {
			full += fmt.Sprintf(", %d in total", c.Fulls)
		}
		t.Rows = append(t.Rows, []Cell{
			{Text: policyNames[c.Policy]}, {Text: v.sizeText(calc.Bytes(c.Bytes.Largest))}, {Text: format.Factor(c.Bytes.Permille())},
			{Text: v.rateText(calc.ByteRate(c.Rate.Largest))}, {Text: format.Factor(c.Rate.Permille())}, {Text: full},
		})
	}
	return t
}

// draws compares the placements of different seeds.
func (v *view) draws() Table {
	most, middle, least, ok := fleet.Spread(v.Draws)
	if !ok {
		return Table{}
	}
	n, shown := len(v.Draws), v.Draws[max(0, slices.IndexFunc(v.Draws, func(c fleet.Choice) bool { return c.Seed == v.Seed }))]
	t := Table{Name: "Random placements", Caption: "The fullest and the busiest log directory for each random seed",
		Says:    fmt.Sprintf("The controller assigns the replicas of a new topic with random offsets. Results for %d seeds, starting at %d:", n, v.Draws[0].Seed),
		Columns: []Column{{"Placement", false}, {"Seed", true}, {"Fullest", true}, {"× average", true}, {"Busiest", true}, {"× average", true}, {"First full", true}}}
	for _, one := range []struct {
		name string
		fleet.Choice
	}{{"shown here", shown}, {"most even", most}, {"median case", middle}, {"least even", least}} {
		c := one.Choice
		t.Rows = append(t.Rows, []Cell{
			{Text: one.name}, {Text: strconv.FormatInt(c.Seed, 10)}, {Text: v.sizeText(calc.Bytes(c.Bytes.Largest))}, {Text: format.Factor(c.Bytes.Permille())},
			{Text: v.rateText(calc.ByteRate(c.Rate.Largest))}, {Text: format.Factor(c.Rate.Permille())}, {Text: day(c.Full)},
		})
	}
	fulls, first, last := fleet.Fulls(v.Draws)
	switch {
	case fulls > 0 && first == last:
		t.More = fmt.Sprintf("A log directory fills up in %d of %d random placements. Earliest: %s.", fulls, n, day(first))
	case fulls > 0:
		t.More = fmt.Sprintf("A log directory fills up in %d of %d random placements, first between %s and %s.", fulls, n, day(first), day(last))
	}
	return t
}

// moves lists the moves that would balance the log directories of each broker.
func (v *view) moves() Table {
	var sum calc.Bytes
	for _, m := range v.Moves {
		sum += m.Bytes
	}
	t := Table{Name: "Suggested moves", Caption: "Moves between the log directories of a broker, most useful first",
		Says:    fmt.Sprintf("%s (%s) would balance the log directories of each broker. During a move, both copies use disk space.", textfmt.Count(len(v.Moves), "move", "moves"), v.sizeText(sum)),
		Columns: []Column{{"Replica", false}, {"Size", true}, {"Broker", true}, {"From", false}, {"To", false}, {"Source peak after the move", true}}}
	if v.MovesAt > 0 {
		t.Says += " " + fmt.Sprintf("The moves apply to the placement after the last scheduled change (%s).", clockOf(v.MovesAt))
	}
	for _, m := range v.Moves[:min(len(v.Moves), maxTable)] {
		t.Rows = append(t.Rows, []Cell{
			{Text: m.Partition.String()}, {Text: v.sizeText(m.Bytes)}, {Text: strconv.Itoa(int(m.Broker))}, {Text: m.From}, {Text: m.To}, {Text: v.sizeText(m.FromPeak)},
		})
	}
	if more := len(v.Moves) - maxTable; more > 0 {
		t.More = fmt.Sprintf("Moves not shown: %d.", more)
	}
	return t
}

// copies lists the data that scheduled changes copy.
func (v *view) copies() Table {
	t := Table{Name: "Replica copies", Caption: "Data copied by scheduled changes",
		Columns: []Column{{"At", false}, {"Replicas", true}, {"Size", true}, {"Duration", true}}}
	for _, c := range v.Copies {
		takes := "no throttle"
		switch {
		case c.Takes == calc.Never:
			takes = "never catches up with writes of " + v.rateText(c.Written)
		case c.Takes > 0:
			takes = report.Span(c.Takes)
		}
		t.Rows = append(t.Rows, []Cell{
			{Text: clockOf(v.Changes[c.Change].At)}, {Text: report.Number(int64(c.Replicas))}, {Text: v.sizeText(c.Bytes)}, {Text: takes},
		})
	}
	return t
}

// returns lists when config changes free disk space.
func (v *view) returns() Table {
	t := Table{Name: "Space freed by config changes", Caption: "Time from a config change until the first files are deleted",
		Columns: []Column{{"Topic", false}, {"Changed", false}, {"First files deleted after", true}, {"Space freed", true}}}
	for _, r := range v.Returns[:min(len(v.Returns), maxTable)] {
		after, freed := "not within 2 h", "–"
		if r.First != calc.Never {
			after, freed = report.Span(r.First), v.sizeText(r.Freed)
			if r.Last > r.First {
				after += " to " + report.Span(r.Last)
			}
		}
		t.Rows = append(t.Rows, []Cell{{Text: r.Topic}, {Text: clockOf(v.Changes[r.Change].At)}, {Text: after}, {Text: freed}})
	}
	if more := len(v.Returns) - maxTable; more > 0 {
		t.More = fmt.Sprintf("Topics not shown: %d.", more)
	}
	return t
}
