package chart

import (
	"slices"
	"strconv"
	"unicode/utf8"

	"github.com/partsize/partsize/calc/report"
	//lint:ignore SA1019 the released charts of a cluster take its types
	"github.com/partsize/partsize/calc/scene"
)

// phoneCharacter is the width of a label's character in a bar on a phone, in units of scene.Width.
const phoneCharacter = 230

// Directory draws a log directory or a broker as a bar with one block per replica.
//
// Deprecated: Ask answer.Cluster, and draw its Plan.
func Directory(row *scene.Row) Chart {
	share := func(x int) float64 { return float64(x) * 100 / scene.Width }
	var c canvas
	b := &row.Bar
	if b.Room > 0 {
		c.bar("room", report.Bar{Width: share(b.Room), Y: .5, Height: scene.BarHeight + 1}, 0)
	}
	var paths []path
	for _, run := range b.Runs {
		paths = append(paths, path{"tint.t" + strconv.Itoa(run.Tint), run.Shape}, path{"between", run.Lines})
	}
	c.paths(1, scene.BarHeight, paths...)
	if b.Over > 0 {
		c.bar("over", report.Bar{X: share(b.Over), Width: share(max(b.End-b.Over, 20)), Height: scene.BarHeight}, 1)
	}
	for i, run := range b.Runs {
		if run.Label == "" {
			continue
		}
		end := b.End
		if i+1 < len(b.Runs) {
			end = b.Runs[i+1].X
		}
		class := "run-label.on" + strconv.Itoa(run.Tint)
		if (utf8.RuneCountInString(run.Label)+2)*phoneCharacter > end-run.X {
			class = "wide." + class
		}
		c.text(class, run.Label, "x", percent(share(run.X)), "dx", 6, "y", 18)
	}
	chart := c.chart(scene.BarHeight+2, row.Says)
	chart.Wide = true
	return chart
}

// DirectoryLegend returns the legend for the [Directory] bars of a scene.
//
// Deprecated: Ask answer.Cluster, and draw its Plan.
func DirectoryLegend(s *scene.Scene) []LegendItem {
	var l legend
	for _, key := range s.Key {
		l = append(l, LegendItem{swatch("rect.tint.swatch.t" + strconv.Itoa(key.Tint)), key.Label})
	}
	l.fill(true, "room", "Free")
	l.fill(s.Skyline != nil || slices.ContainsFunc(s.Rows, func(r scene.Row) bool { return r.Bar.Over > 0 }), "over", "Exceeds the disk size")
	l.remark(s.Skyline == nil, "Each block is one replica, drawn to scale.")
	return l
}

// Skyline draws every log directory of a large cluster as a vertical bar.
//
// Deprecated: Ask answer.Cluster, and draw its Plan.
func Skyline(k *scene.Skyline) Chart {
	var c canvas
	c.paths(0, scene.SkylineHeight, path{"sky-room", k.Free}, path{"closed", k.Used}, path{"over-flat", k.Over})
	if k.Even >= 0 {
		c.horizontal("limit", float64(k.Even))
		c.label("Even share", 100, -4, float64(k.Even-5), "end")
	}
	c.horizontal("axis", scene.SkylineHeight)
	chart := c.chart(scene.SkylineHeight, k.Summary)
	chart.Wide = true
	return chart
}
