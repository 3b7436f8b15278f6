package logview

import (
	"fmt"
	"slices"
	"strconv"

	"github.com/partsize/partsize/calc/chart"
	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/internal/model/present"
	"github.com/partsize/partsize/calc/internal/picture/svgtext"
	"github.com/partsize/partsize/calc/report"
	"github.com/partsize/partsize/calc/units"
)

// Stage draws the rows of a log, and those of a changed copy, on one scale.
type Stage struct {
	Today *Log
	Try   *Log    // may be nil
	Width float64 // in pixels
	// Height limits the height of today's picture. With 0, it has its natural height.
	Height float64

	ChangedAt units.Millis      // until then, Try equals Today
	EffectAt  units.Millis      // when Try's last old segment is gone; ChangedAt if no such moment is shown
	opening   units.Millis      // with Try
	renewed   memo[bool, int64] // Try's segments at EffectAt
	freed     point             // Try after its first deletion
	siblings  []*Row            // of the other cards of a figure, which share the scale
}

// Picture is a drawn row.
type Picture struct {
	SVG    string // elements for a viewport of the stage's width
	Height float64
}

// Element returns the picture as an svg element for a page. It shrinks if it has less than its width.
func (p Picture) Element(width int) string {
	var c canvas
	w := strconv.Itoa(width)
	c.open("svg.log-row.for-"+w, "height", number(p.Height), "viewBox", "0 0 "+w+" "+number(p.Height), "preserveAspectRatio", "xMaxYMin", "aria-hidden", "true") //text:no
	c.WriteString(p.SVG)
	c.close("svg")
	return c.String()
}

// Resize sets the size of the stage.
func (s *Stage) Resize(width, height int) {
	s.Width = float64(width)
	s.Height = float64(height)
}

// Span returns the end of the simulation, or of the part of it that is worth showing.
func (s *Stage) Span(whole bool) (span units.Millis) {
	until := s.Today.answer.Timeline.Until()
	if whole {
		return until
	}
	if s.hasEffect() {
		return min(max(s.Today.Span(), s.endAfter(s.EffectAt)), until)
	}
	for _, l := range s.logs() {
		span = max(span, l.Span())
	}
	return min(span, until)
}

// SetYield sets [Log.Yield] of both logs.
func (s *Stage) SetYield(yield func() bool) {
	for _, l := range s.logs() {
		l.Yield = yield
	}
}

// narrow is the width below which labels are shortened.
const narrow = 500

func (s *Stage) logs() []*Log {
	if s.Try == nil {
		return []*Log{s.Today}
	}
	return []*Log{s.Today, s.Try}
}

// most returns the position at the left edge.
func (s *Stage) most() (most units.Bytes) {
	logs := s.logs()
	for _, sibling := range s.siblings {
		logs = append(logs, sibling.log)
	}
	for _, l := range logs {
		most = max(most, l.peak(), l.Reserved(), 1)
		if l.Tiered() {
			total, _, _ := l.remoteCurves()
			most = max(most, slices.MaxFunc(total, byBytes).bytes+l.segmentSize()*2)
		}
	}
	return most
}

// segmentSize returns the usual size of a closed segment.
func (l *Log) segmentSize() units.Bytes {
	t := l.answer.Timeline
	return max(min(l.written(l.segmentTime()), l.answer.Scenario.Log().SegmentBytes, t.Peak().Log.Bytes), t.Peak().Log.Bytes/units.Bytes(max(t.Counts().Segments, 1)), 1)
}

// scale maps positions to pixels. It is linear between its knots.
type scale struct {
	positions, xs []float64
	folded        bool
}

func (s *scale) x(position units.Bytes) float64 {
	i, p := 1, float64(position)
	if p > s.positions[len(s.positions)-1] {
		return -1
	}
	for i < len(s.xs)-1 && p > s.positions[i] {
		i++
	}
	part := (p - s.positions[i-1]) / max(s.positions[i]-s.positions[i-1], 1e-9)
	return max(s.xs[i-1]+float64(part*(s.xs[i]-s.xs[i-1])), -1)
}

// scaleFor returns the scale of today's row. If its segments would be too narrow to read, the newest ones, those at the
// retention line and the oldest of a stored log keep their width, and those between them fold.
func (s *Stage) scaleFor(r *Row) *scale {
	const readable, beyond = 24, 1.2 // pixels; segments left of the line
	most, one := float64(s.most()), float64(s.Today.segmentSize())
	// Different logs would fold in different places.
	compared := slices.ContainsFunc(s.siblings, func(other *Row) bool { return other.log.peak() != r.log.peak() })
	if compared || s.Today.Tiered() || s.Today.Account != nil || one/most*s.Width >= readable {
		return &scale{positions: []float64{0, most}, xs: []float64{s.Width, 0}}
	}
	each, kept := clamp(s.Width/7.5, 56, 132), 2.0
	if s.Width < narrow {
		kept = 1.25
	}
	own := float64(r.log.peak())
	line := own - one
	if r.Local.Limit.Key != "" {
		line = min(float64(r.Local.Limit.Line), own)
	}
	// The parts between these positions alternate: in full width, and folded.
	positions := []float64{0, kept * one, line - (kept-.25)*one, line + beyond*one}
	if far := float64(r.Local.Bytes()); r.log.source.Stored {
		each *= .7
		if r.Local.Limit.Key == "" || far < positions[2] {
			positions = positions[:2]
		}
		positions = append(positions, far-beyond*one, far)
	}
	positions = append(positions, most)
	var lengths [2]float64
	for i := 1; i < len(positions); i++ {
		positions[i] = max(positions[i], positions[i-1])
		lengths[i%2] += positions[i] - positions[i-1]
	}
	perByte := [2]float64{max(s.Width-lengths[1]*each/one, 0) / max(lengths[0], 1), each / one}
	folded := &scale{folded: true, positions: positions, xs: []float64{s.Width}}
	for i := 1; i < len(positions); i++ {
		folded.xs = append(folded.xs, max(folded.xs[i-1]-float64((positions[i]-positions[i-1])*perByte[i%2]), 0))
	}
	return folded
}

// drawing is a row that is being drawn.
type drawing struct {
	canvas
	*Row
	*scale
	width float64
}

// Draw draws a row of today's log with all its labels.
func (s *Stage) Draw(r *Row) Picture {
	d := &drawing{Row: r, scale: s.scaleFor(r), width: s.Width}
	if r.log.Tiered() {
		const margins = 3*30 + 22
		height := 28.0
		if s.Height > 0 {
			height = clamp((s.Height-margins)/3, 6, 44)
		} else if s.Try == nil && s.Width >= narrow {
			height = 44
		}
		bottom := d.lanes(height, true)
		d.axis(bottom, r.Remote.Limit, s.most())
		return Picture{d.String(), bottom + 22}
	}
	const top, below, axis = 30, 32, 26
	height := 112.0
	if s.Height > 0 {
		height = clamp(s.Height-top-below-axis, 24, height)
	} else if s.Width < narrow || s.Try != nil {
		height = 88
	}
	d.lane(&r.Local, top, height, below)
	d.spare(top, height)
	d.braces(top)
	d.arrow(top, height)
	if r.log.Account != nil {
		d.terms(top + height + below)
	} else {
		d.axis(top+height+below, r.Local.Limit, s.most())
	}
	return Picture{d.String(), top + height + below + axis}
}

// Drawing returns a row as the drawing of a card. It has the same scale as each of all.
func (r *Row) Drawing(all []*Row) func(width, height float64) (svg string, used float64) {
	return func(width, height float64) (string, float64) {
		picture := (&Stage{Today: r.log, Width: width, Height: height, siblings: all}).Draw(r)
		return picture.SVG, picture.Height
	}
}

// DrawTry draws a row of the changed log. It names its limit only if that differs from today's.
func (s *Stage) DrawTry(r, today *Row) Picture {
	d := &drawing{Row: r, scale: s.scaleFor(today), width: s.Width}
	if r.log.Tiered() {
		before, after := s.Today.peak(), s.Try.peak() // these include the time before the change, and differ by a few batches
		changesLocal := s.Today.answer.Scenario.Log() != s.Try.answer.Scenario.Log() || s.Today.source.Daily != s.Try.source.Daily ||
			max(before-after, after-before) > before/100
		bottom := d.lanes(22, changesLocal)
		return Picture{d.String(), bottom}
	}
	const height = 36
	top := 10.0
	if limit, old := r.Local.Limit, today.Local.Limit; limit.Key != old.Key || limit.Time != old.Time || limit.Size != old.Size {
		top = 28
		d.windowLabel(limit, top)
	}
	d.lane(&Lane{d.unstacked(r.Local.Files), r.Local.Limit}, top, height, 6)
	d.spare(top, height)
	return Picture{d.String(), top + height + 10}
}

// Legend returns the legend of the stage's rows.
func (s *Stage) Legend() (items []chart.LegendItem) {
	states := []State{Active, Closed, Expired, Deleted}
	config := s.Today.answer.Scenario.Log()
	if s.Today.Tiered() {
		states = []State{Active, Closed, Expired, Uploaded}
		if danger := s.Today.danger(); danger.Chosen() {
			states = append(states, AtRisk, Orphaned)
		} else if len(danger.Windows) > 0 {
			states = append(states, AtRisk)
		}
	} else if s.Today.dates.Outlier >= 0 {
		states = append(states, Future)
	} else if config.Compact && s.Today.source.Outlook == present.Continues {
		states = []State{Active, Dirty, Cleaned, Deleted}
	}
	for _, state := range states {
		items = append(items, legendItem(state))
	}
	if !s.Today.Tiered() { // the lanes are too low for index files
		var swatch canvas
		swatch.open("svg.sw", "aria-hidden", "true")
		swatch.path("index-file", indexIcon(2.5, 10.5))
		swatch.close("svg")
		label := fmt.Sprintf("Index files (%s preallocated)", s.Today.setting(2*config.SegmentIndexBytes)) // the active segment may be too narrow to say it
		items = append(items, chart.LegendItem{Swatch: swatch.String(), Label: label})
	}
	return items
}

func legendItem(state State) chart.LegendItem {
	return chart.LegendItem{Swatch: chart.Swatch(classes[state]), Label: [...]string{
		Active: "Active", Closed: "Closed", Expired: "Past retention", Deleted: "Deleted", Cleaned: "Cleaned", Dirty: "Dirty",
		Future: "Future timestamp", Uploaded: "Remote", AtRisk: "At risk", Orphaned: "Orphaned",
	}[state]}
}

// lanes draws the lanes of a tiered log, and returns where they end.
func (d *drawing) lanes(height float64, withLocal bool) (bottom float64) {
	lane := func(n *Lane, harm string, names ...string) {
		top := bottom + 26
		bottom = top + height + 4
		d.lane(n, top, height, 4)
		limit := "no limit"
		if n.Limit.Key != "" {
			d.brace("", max(d.x(n.Limit.Line), 0), d.width, top-8, 0)
			limit = d.limitLabel(n.Limit)
			if d.width < narrow {
				limit = fmt.Sprintf("keeps *%s*", d.limitValue(n.Limit))
			}
		}
		name := svgtext.Fit(d.width-svgtext.Width(limit+harm)-16, names...)
		d.text("", d.width, top-13, end, limit)
		d.text("", 0, top-13, start, name)
		d.text("harm-text", svgtext.Width(name)+8, top-13, start, harm)
	}
	var harm string
	switch orphaned, atRisk := d.Remote.Count(Orphaned), d.Remote.Count(AtRisk); {
	case orphaned > 0 && atRisk > 0 && d.width >= narrow:
		harm = fmt.Sprintf("*%s orphaned, %s at risk*", report.Number(orphaned), report.Number(atRisk))
	case orphaned > 0:
		harm = fmt.Sprintf("*%s orphaned*", report.Number(orphaned))
	case atRisk > 0:
		harm = fmt.Sprintf("*%s at risk*", report.Number(atRisk))
	}
	if withLocal {
		lane(&d.Local, "", "*Local disk*")
	}
	lane(&d.Remote, harm, "*Remote storage*", "*Remote*")
	if d.log.Metadata != nil {
		lane(&d.Metadata, "", "*"+core.MetadataTopicName+"*", "*Metadata*")
	}
	return bottom
}
