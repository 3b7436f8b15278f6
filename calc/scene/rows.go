package scene

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"github.com/partsize/partsize/calc"
	"github.com/partsize/partsize/calc/fleet"
	"github.com/partsize/partsize/calc/internal/base/format"
	"github.com/partsize/partsize/calc/internal/base/intmath"
	"github.com/partsize/partsize/calc/internal/base/textfmt"
)

// rows adds the title, the breadcrumbs, the bars and their legend.
func (v *view) rows(s *Scene) {
	s.Crumbs = []Crumb{{"Cluster", ""}}
	s.Title = "Log directories of " + textfmt.Count(len(v.Brokers), "broker", "brokers")
	if v.broker >= 0 {
		id := v.Brokers[v.broker].ID
		s.Title = fmt.Sprintf("Broker %d", id)
		s.Crumbs = append(s.Crumbs, Crumb{s.Title, brokerWhere(id)})
	}
	if v.dir >= 0 {
		s.Crumbs = append(s.Crumbs, Crumb{v.Dirs[v.dir].Path, v.dirWhere(v.dir)})
		s.Title += ", " + v.Dirs[v.dir].Path
	}
	var total calc.Bytes
	dirs := v.dirsOf(v.broker)
	if v.dir >= 0 {
		dirs = []int{v.dir}
	}
	for _, i := range dirs {
		total += v.Dirs[i].High[v.span]
	}
	s.Readout = v.sizeText(total) + " on disk"
	if len(dirs) <= maxBars {
		var written calc.ByteRate
		for _, i := range dirs {
			written += v.written(v.Held(i, v.at))
		}
		s.Readout += ", " + v.rateText(written) + " written"
	}
	if v.broker < 0 && len(v.Dirs) > maxBars {
		s.Skyline = v.skyline()
		v.brokerRows(s)
	} else {
		v.dirRows(s, dirs)
	}
	v.key(s, dirs)
}

// first returns the log directory that fills up first, or -1.
func (v *view) first() int {
	first := -1
	for i := range v.Dirs {
		if v.full(i) != calc.Never && (first < 0 || v.full(i) < v.full(first)) {
			first = i
		}
	}
	return first
}

// page returns the range of rows to show.
func (v *view) page(s *Scene, all int) (from, to int) {
	s.All, s.From = all, min(v.from, max(0, all-1)/maxRows*maxRows)
	return s.From, min(all, s.From+maxRows)
}

// dirRows adds a row for each log directory.
func (v *view) dirRows(s *Scene, dirs []int) {
	slices.SortStableFunc(dirs, func(a, b int) int { return int(v.Dirs[a].Broker) - int(v.Dirs[b].Broker) })
	scale := v.scale(dirs)
	s.All = len(dirs)
	if len(dirs) > maxBars {
		from, to := v.page(s, len(dirs))
		dirs = dirs[from:to]
	}
	group, first := int32(-1), v.first()
	s.Twin = Table{Caption: "Log directories at " + s.Clock, Columns: []Column{{"Log directory", false}, {"Replicas", true}, {"Disk usage", true}, {"Size", true}, {"Used", true}, {"Throughput", true}}}
	for _, i := range dirs {
		d := &v.Dirs[i]
		held := v.Held(i, v.at)
		row := Row{Where: v.dirWhere(i), Label: d.Path, First: i == first}
		if v.broker < 0 && d.Broker != group {
			group = d.Broker
			row.Group, row.GroupCap = fmt.Sprintf("Broker %d", group), v.brokerCap(group)
		}
		var used calc.Bytes
		row.Bar, used = v.bar(held, d.Size, scale)
		row.Right, row.Cap = reached(v.full(i)), v.sizeText(used)
		size, share := "size unknown", "–"
		if d.Size > 0 {
			size, share = v.sizeText(d.Size), format.Share(used, d.Size)
			row.Cap = share + " used"
		} else {
			row.Right = v.sizeText(used)
			row.Cap = ""
		}
		if v.full(i) == calc.Never && d.Size > 0 {
			row.Right = v.notFull()
		}
		full := row.Right
		if d.Gone <= v.at {
			row.Right = "offline" //text:yes
			full += ", offline"
		} else if !d.There(v.at) {
			row.Right = "from " + day(d.Joined)
			row.Cap = "not added yet"
			full += ", not added yet"
		}
		row.Says = fmt.Sprintf("%s on broker %d. Replicas: %d. Used: %s. Capacity: %s. Full: %s.", d.Path, d.Broker, len(held), v.sizeText(used), size, full)
		s.Rows = append(s.Rows, row)
		s.Twin.Rows = append(s.Twin.Rows, []Cell{
			{Text: fmt.Sprintf("broker %d, %s", d.Broker, d.Path)}, {Text: strconv.Itoa(len(held))}, {Text: v.sizeText(used)}, {Text: size}, {Text: share}, {Text: v.rateText(v.written(held))},
		})
	}
}

// written returns the total throughput of replicas at the selected time.
func (v *view) written(held []fleet.Held) (sum calc.ByteRate) {
	for _, h := range held {
		sum += v.Rate(h, v.at)
	}
	return sum
}

// brokerCap formats the total usage and size of a broker's log directories.
func (v *view) brokerCap(id int32) string {
	var used, size calc.Bytes
	known, there := true, false
	for i := range v.Dirs {
		if d := &v.Dirs[i]; d.Broker == id && d.There(v.at) {
			there = true
			used += d.High[v.span]
			size += d.Size
			known = known && d.Size > 0
		}
	}
	switch {
	case !there:
		return "not available"
	case !known:
		return v.sizeText(used)
	}
	return v.sizeText(used) + " of " + v.sizeText(size)
}

// scale returns the bytes at the full width of a bar: the largest size, plus room to show an overflow.
func (v *view) scale(dirs []int) (scale calc.Bytes) {
	var most calc.Bytes
	for _, i := range dirs {
		_, peak := v.Dirs[i].Peak()
		scale, most = max(scale, v.Dirs[i].Size), max(most, peak)
	}
	if scale == 0 {
		return max(most, 1)
	}
	// The bar shows that usage exceeds the size, and the text says by how much.
	return max(scale, min(most, scale+scale/8))
}

// along converts bytes to a position on a bar.
func along(b, scale calc.Bytes) int {
	return int(min(intmath.MulDiv(int64(b), Width, int64(scale)), Width))
}

// The minimum widths of a replica with a separating line, and of a topic with a label.
const (
	minBlock = 18
	minLabel = 700
)

// bar draws the replicas of a directory, the topics with a color first.
func (v *view) bar(held []fleet.Held, size, scale calc.Bytes) (bar Bar, used calc.Bytes) {
	byColor := make([][]fleet.Held, colors)
	for _, h := range held {
		if h.Internal {
			continue // the size of an internal topic is only an upper bound
		}
		t := v.desk.colorOf(h.Topic)
		byColor[t] = append(byColor[t], h)
	}
	bar.Room = along(size, scale)
	for t, all := range byColor {
		var lines strings.Builder
		from := used
		last := along(used, scale)
		for _, h := range all {
			used += h.Bytes
			if x := along(used, scale); x-last >= minBlock {
				fmt.Fprintf(&lines, "M%d 0v%d", x, BarHeight*10)
				last = x
			}
		}
		x, to := along(from, scale), along(used, scale)
		if to <= x {
			continue
		}
		run := Run{Tint: t, Shape: fmt.Sprintf("M%d 0h%dv%dh-%dz", x, to-x, BarHeight*10, to-x), X: x}
		if name := v.desk.name(t); to-x >= minLabel && len([]rune(name))*130 < to-x {
			run.Label = name
		}
		run.Lines = lines.String()
		bar.Runs = append(bar.Runs, run)
	}
	bar.End = along(used, scale)
	if size > 0 && used > size {
		bar.Over = bar.Room
	}
	return bar, used
}

// name returns the label of a color.
func (d *Desk) name(color int) string {
	if color < len(d.names) {
		return d.names[color]
	}
	return "other topics"
}

// key adds the legend: each color with its topic and that topic's bytes in dirs.
func (v *view) key(s *Scene, dirs []int) {
	if s.Skyline != nil {
		return
	}
	var bytes [colors]calc.Bytes
	for _, i := range dirs {
		for _, h := range v.Held(i, v.at) {
			if !h.Internal {
				bytes[v.desk.colorOf(h.Topic)] += h.Bytes
			}
		}
	}
	for t, b := range bytes {
		if b > 0 {
			s.Key = append(s.Key, Key{t, v.desk.name(t) + ", " + v.sizeText(b)})
		}
	}
}

// brokerRows adds a row for each broker of a large cluster, ordered by when it fills up. Each log directory is a lane.
func (v *view) brokerRows(s *Scene) {
	dirs := make([][]int, len(v.Brokers))
	index := map[int32]int{}
	for i := range v.Brokers {
		index[v.Brokers[i].ID] = i
	}
	fulls, most := make([]calc.Millis, len(v.Brokers)), make([]int64, len(v.Brokers))
	for i := range fulls {
		fulls[i] = calc.Never
	}
	for i := range v.Dirs {
		b := index[v.Dirs[i].Broker]
		dirs[b] = append(dirs[b], i)
		fulls[b] = min(fulls[b], v.full(i))
		_, peak := v.Dirs[i].Peak()
		most[b] = max(most[b], format.Permille(peak, v.Dirs[i].Size))
	}
	urgent := make([]int, len(v.Brokers))
	for i := range urgent {
		urgent[i] = i
	}
	slices.SortStableFunc(urgent, func(a, b int) int { return cmp.Or(cmp.Compare(fulls[a], fulls[b]), cmp.Compare(most[b], most[a])) })
	scale, first := v.scale(v.dirsOf(-1)), v.first()
	from, to := v.page(s, len(urgent))
	s.Twin = Table{Caption: "Brokers at " + s.Clock, Columns: []Column{{"Broker", false}, {"Log directories", true}, {"Disk usage", true}, {"Fullest", true}, {"First full", true}}}
	for _, b := range urgent[from:to] {
		id := v.Brokers[b].ID
		row := Row{Where: brokerWhere(id), Label: fmt.Sprintf("Broker %d", id), Right: reached(fulls[b])}
		if fulls[b] == calc.Never {
			row.Right = v.notFull()
		}
		height := BarHeight * 10 / max(len(dirs[b]), 1)
		var shape strings.Builder
		fullest, share := int64(-1), "–"
		for k, i := range dirs[b] {
			row.First = row.First || i == first
			used := v.Dirs[i].High[v.span]
			x := along(used, scale)
			if size := v.Dirs[i].Size; size > 0 && format.Permille(used, size) > fullest {
				fullest, share = format.Permille(used, size), format.Share(used, size)
			}
			fmt.Fprintf(&shape, "M0 %dh%dv%dh-%dz", k*height+4, x, max(height-8, 4), x)
			row.Bar.Room = max(row.Bar.Room, along(v.Dirs[i].Size, scale))
			row.Bar.End = max(row.Bar.End, x)
			if used > v.Dirs[i].Size && v.Dirs[i].Size > 0 {
				row.Bar.Over = along(v.Dirs[i].Size, scale)
			}
		}
		row.Bar.Runs = []Run{{Shape: shape.String()}}
		row.Cap = fmt.Sprintf("fullest %s", share)
		row.Says = fmt.Sprintf("Broker %d. Log directories: %d. Used: %s. Fullest: %s. First full: %s.", id, len(dirs[b]), v.brokerCap(id), share, row.Right)
		s.Rows = append(s.Rows, row)
		s.Twin.Rows = append(s.Twin.Rows, []Cell{
			{Text: row.Label}, {Text: strconv.Itoa(len(dirs[b]))}, {Text: v.brokerCap(id)}, {Text: share}, {Text: row.Right},
		})
	}
}

// skyline draws every log directory as a vertical bar, ordered by broker.
func (v *view) skyline() *Skyline {
	dirs := v.dirsOf(-1)
	slices.SortStableFunc(dirs, func(a, b int) int { return int(v.Dirs[a].Broker) - int(v.Dirs[b].Broker) })
	scale := v.scale(dirs)
	var free, used, over strings.Builder
	var total calc.Bytes
	live, above := 0, 0
	k := Skyline{Even: -1}
	const high = SkylineHeight * 10
	for n, i := range dirs {
		d := &v.Dirs[i]
		x, to := n*Width/len(dirs), (n+1)*Width/len(dirs)
		width := max(to-x-max((to-x)/6, 2), 2)
		draw := func(b *strings.Builder, from, until calc.Bytes) {
			y, h := along(from, scale)*high/Width, along(until, scale)*high/Width
			if h > y {
				fmt.Fprintf(b, "M%d %dh%dv%dh-%dz", x, high-h, width, h-y, width)
			}
		}
		now := d.High[v.span]
		draw(&free, 0, d.Size)
		if d.Size > 0 && now > d.Size {
			draw(&used, 0, d.Size)
			draw(&over, d.Size, now)
			above++
		} else {
			draw(&used, 0, now)
		}
		if !d.Offline {
			total += now
			live++
		}
		k.Wheres = append(k.Wheres, v.dirWhere(i))
	}
	if live > 0 {
		k.Even = SkylineHeight - along(total/calc.Bytes(live), scale)*SkylineHeight/Width
	}
	k.Free, k.Used, k.Over = free.String(), used.String(), over.String()
	k.Summary = fmt.Sprintf("%d log directories on %d brokers. Average usage: %s. Over capacity: %d.", len(dirs), len(v.Brokers), v.sizeText(total/calc.Bytes(max(live, 1))), above)
	return &k
}
