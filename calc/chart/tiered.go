package chart

import (
	"fmt"
	"strconv"

	"github.com/partsize/partsize/calc/report"
	"github.com/partsize/partsize/calc/units"
)

// Lanes draws local usage above the time axis and remote usage below it.
func Lanes(l *report.Lanes) Chart {
	const axis = float64(PlotTop + report.UpHeight)
	const remote = axis + report.LaneGap
	const bottom = remote + report.DownHeight
	var c canvas
	for _, o := range l.Outages {
		c.bar("outage", report.Bar{X: o.X, Width: max(o.Width, 0.2), Height: bottom - PlotTop}, PlotTop)
	}
	c.sizeAxis(l.Up.Sizes, PlotTop)
	c.sizeAxis(l.Down.Sizes, remote)
	c.lane(&l.Up, PlotTop, "a-log", "closed")
	for _, b := range l.Past {
		b.Width += 0.05 // no hairline between neighbours
		c.bar("hatch", b, PlotTop)
	}
	c.lane(&l.Down, remote, "a-remote", "remote")
	c.orphaned(&l.Down, remote)
	c.lanes.Top, c.lanes.Bottom = PlotTop, bottom
	for _, o := range l.Outages {
		c.lanes.Above = append(c.lanes.Above, Label{X: o.X + o.Width/2, Y: PlotTop, Text: []string{o.Label}, Ink: "harm-text", Rank: Usual})
	}
	c.name(PlotTop+report.UpHeight/2, Major, "", "Local disk")
	c.name(remote+report.DownHeight/2, Major, "", "Remote storage")
	if disk := l.Disk; disk != nil {
		c.horizontal("limit", PlotTop+disk.Y)
		c.name(PlotTop+disk.Y, Usual, "", limitName(&l.Overview, *disk))
	}
	c.timeAxis(l.Times, axis)
	c.horizontal("axis", remote)
	c.peak(l.Peak)
	c.lanesLegend(l)
	return c.chart(bottom+8, l.Summary)
}

func (c *canvas) lane(l *report.Lane, top float64, both, alone string) {
	c.paths(top, l.Height, path{both, l.Both}, path{alone, l.Alone}, path{"a-index", l.Rest}, path{"a-wait", l.Awaiting}, path{"l-total", l.Total})
}

// orphaned draws the orphaned part of the remote lane. Its pattern must not stretch, so the pattern
// fills the lane and is clipped to the area.
func (c *canvas) orphaned(l *report.Lane, top float64) {
	if l.Dangling == "" {
		return
	}
	c.open("clipPath", "id", "dangling-area", "clipPathUnits", "objectBoundingBox")
	c.element("path", "transform", "scale(.0001 "+strconv.FormatFloat(1/(l.Height*10), 'f', 7, 64)+")", "d", l.Dangling) //text:no
	c.close("clipPath")
	c.bar("dangling-all", report.Bar{Width: 100, Height: l.Height}, top)
	c.paths(top, l.Height, path{"l-bad", l.Dangling})
}

func (c *canvas) lanesLegend(l *report.Lanes) {
	detailed := l.Up.Both != "" && l.Lives != nil
	c.legend.fill(detailed, "a-log", "Local, uploaded")
	c.legend.fill(detailed, "closed", "Local, not yet uploaded")
	c.legend.fill(!detailed, "closed", "Local disk")
	c.legend.fill(len(l.Past) > 0, "hatch", "Past local retention, awaiting upload")
	c.legend.fill(detailed && l.Up.Rest != "", "a-index", "Indexes and snapshots")
	c.legend.fill(detailed && l.Up.Awaiting != "", "a-wait", "Deleted, not yet freed")
	c.legend.fill(detailed && l.Stored > 0, "a-remote", "Remote and local")
	c.legend.fill(l.Stored > 0, "remote", "Remote only")
	orphaned := "Orphaned if all brokers restart at that time"
	if l.Danger.Chosen() {
		orphaned = fmt.Sprintf("Orphaned by the restart at %s", report.Span(l.Danger.Restart))
	}
	c.legend.fill(l.Dangling > 0 || l.Lives != nil && l.Lives.Dangling, "dangling", orphaned)
	c.legend.fill(len(l.Outages) > 0, "outage", "Remote storage outage")
	c.legend.remark(true, "The two scales differ.")
	c.legend.remark(l.Column > 0, fmt.Sprintf("Each point is the maximum of %s.", report.Span(l.Column)))
	c.legend.remark(len(l.Danger.Windows) > 0 && l.Danger.Until < l.Window.To,
		fmt.Sprintf("Orphaned segments were checked up to %s.", report.Span(l.Danger.Until)))
}

// LaneSegments draws one row per segment: its time on the local disk above its time in remote storage.
func LaneSegments(f *report.LaneFilm) Chart {
	const rowHeight, barHeight = 15, 6
	classes := [...]string{report.LaneActive: "active", report.LaneAlone: "closed", report.LaneBoth: "both",
		report.LaneWaiting: "waiting", report.LaneRemote: "remote", report.LaneDangling: "dangling"}
	var c canvas
	height := float64(len(f.Rows) * rowHeight)
	c.rowLabels(height)
	for i, row := range f.Rows {
		for _, b := range row.Bars {
			y := float64(i * rowHeight)
			if b.State >= report.LaneRemote {
				y += barHeight
			}
			c.bar(classes[b.State], report.Bar{X: b.X, Width: max(b.Width, 0.15), Y: y, Height: barHeight}, SegmentsTop)
		}
	}
	c.legend.fill(f.Active, "active", "Active segment")
	c.legend.fill(f.Waiting, "waiting", "Awaiting file deletion")
	c.legend.remark(f.Every > 1, fmt.Sprintf("One in %s segments is shown.", report.Number(f.Every)))
	return c.chart(SegmentsTop+height+segmentsBottom, "Location of each segment over time")
}

// Orphans draws the orphaned bytes by the time at which all brokers restart, with a cursor at restart.
func Orphans(curve *report.DanglingCurve, restart units.Millis) Chart {
	const top = 8
	var c canvas
	bottom := top + curve.Height
	c.sizeAxis(curve.Sizes, top)
	c.paths(top, curve.Height, path{"a-bad", curve.Area}, path{"l-bad", curve.Line})
	c.timeAxis(curve.Times, bottom)
	c.vertical("cursor-halo", percent(curve.Window.X(restart)), top, bottom)
	c.vertical("cursor", percent(curve.Window.X(restart)), top, bottom)
	return c.chart(bottom+timeAxisHeight, fmt.Sprintf("Orphaned bytes by restart time. The maximum is %s.", report.SizeText(curve.Max)))
}
