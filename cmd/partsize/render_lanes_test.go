package main

import (
	"encoding/xml"
	"fmt"
	"math"
	"math/rand/v2"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"sync"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/calc/chart"
	"github.com/partsize/partsize/calc/report"
	"github.com/partsize/partsize/calc/units"
	"github.com/partsize/partsize/cmd/internal/testsize"
)

// svgNode is an element of a picture.
type svgNode struct {
	XMLName  xml.Name
	Attrs    []xml.Attr `xml:",any,attr"`
	Text     string     `xml:",chardata"`
	Children []svgNode  `xml:",any"`
}

func (n svgNode) attr(name string) string {
	if i := slices.IndexFunc(n.Attrs, func(a xml.Attr) bool { return a.Name.Local == name }); i >= 0 {
		return n.Attrs[i].Value
	}
	return ""
}

func (n svgNode) is(classes ...string) bool {
	return slices.ContainsFunc(strings.Fields(n.attr("class")), func(c string) bool { return slices.Contains(classes, c) })
}

// length returns an attribute in pixels. A percentage is of the whole.
func (n svgNode) length(name string, whole float64) float64 {
	number, isShare := strings.CutSuffix(n.attr(name), "%")
	value, _ := strconv.ParseFloat(number, 64)
	if isShare {
		return value * whole / 100
	}
	return value
}

type pixelBox struct{ x, y, width, height float64 }

func (b pixelBox) meets(o pixelBox) bool {
	return b.x < o.x+o.width && o.x < b.x+b.width && b.y < o.y+o.height && o.y < b.y+b.height
}

type drawnLabel struct {
	pixelBox
	text    string
	isPlain bool
}

// drawnShape is what one shape of a card shows, in pixels.
type drawnShape struct {
	labels   []drawnLabel
	plots    []pixelBox
	dots     [][2]float64
	segments [][4]float64 // of the curves
	hasToday bool
	full     float64 // the height of that line
}

func (s *drawnShape) read(n svgNode, view pixelBox) {
	x, y := view.x+n.length("x", view.width), view.y+n.length("y", view.height)
	switch tag := n.XMLName.Local; {
	case tag == "svg":
		inner := pixelBox{x, y, view.width, view.height}
		if n.attr("width") != "" {
			inner.width = n.length("width", view.width)
		}
		if n.attr("height") != "" {
			inner.height = n.length("height", view.height)
		}
		if view = inner; strings.HasPrefix(n.attr("viewBox"), "0 0 10000") {
			s.plots = append(s.plots, view)
		}
	case tag == "rect" && n.is("disk-space"):
		s.plots = append(s.plots, pixelBox{x, y, n.length("width", view.width), n.length("height", view.height)})
	case tag == "circle" && n.is("moment"):
		s.dots = append(s.dots, [2]float64{view.x + n.length("cx", view.width), view.y + n.length("cy", view.height)})
	case tag == "line" && n.attr("class") == "l-size":
		s.full = view.y + n.length("y1", view.height)
	case tag == "path" && n.is("l-now", "l-changed"):
		s.readCurve(n.attr("d"), view)
	case tag == "text" && !n.is("headline", "caption", "block-label") && n.Text != "":
		width := chart.TextWidth(report.Words{{Text: n.Text, Strong: n.is("strong", "of-fullest")}})
		x += n.length("dx", 0) - width*map[string]float64{"middle": .5, "end": 1}[n.attr("text-anchor")]
		s.labels = append(s.labels, drawnLabel{pixelBox{x, y + n.length("dy", 0) - 9, width, 10}, plainSpaces(n.Text), n.attr("class") == ""})
		s.hasToday = s.hasToday || n.Text == "Today"
	}
	for _, child := range n.Children {
		s.read(child, view)
	}
}

func (s *drawnShape) readCurve(data string, view pixelBox) {
	for part := range strings.SplitSeq(data[1:], "M") {
		var last [2]float64
		for i, corner := range strings.Split(part, "L") {
			var x, y float64
			_, _ = fmt.Sscan(corner, &x, &y)
			x, y = view.x+x*view.width/10000, view.y+y/10
			if i > 0 {
				s.segments = append(s.segments, [4]float64{last[0], last[1], x, y})
			}
			last = [2]float64{x, y}
		}
	}
}

// namesFull reports whether the solid line is the size of the disk, and no threshold.
func (s *drawnShape) namesFull() bool {
	return slices.ContainsFunc(s.labels, func(l drawnLabel) bool { return l.isPlain && strings.HasPrefix(l.text, "Full") })
}

func (s *drawnShape) distanceToCurve(dot [2]float64) float64 {
	least := math.Inf(1)
	for _, l := range s.segments {
		dx, dy := l[2]-l[0], l[3]-l[1]
		along := max(0, min(((dot[0]-l[0])*dx+(dot[1]-l[1])*dy)/max(dx*dx+dy*dy, 1e-9), 1))
		least = min(least, math.Hypot(l[0]+along*dx-dot[0], l[1]+along*dy-dot[1]))
	}
	return least
}

// drawChartCommand returns a command whose picture has disks or their curve.
func drawChartCommand(random *rand.Rand, kind int) string {
	between := func(low, high int) int { return low + random.IntN(high-low+1) }
	pick := func(values ...string) string { return values[random.IntN(len(values))] }
	tb := between(1, 4)
	cluster := fmt.Sprintf("brokers=6 disk=%dTB disk.used=%d%% ", tb, between(35, 84))
	growth := fmt.Sprintf("disk.growth=%dGB/day ", tb*between(1, 5))
	today := fmt.Sprintf("compare %sreplicas=3 retention=%dd %s--with ", cluster, between(3, 7), pick("today=steady-state ", growth))
	kinds := []string{
		"size " + cluster + growth,
		today + fmt.Sprintf("retention=%sd", pick("2", "10", "14")),
		today + fmt.Sprintf("throughput=%sx for=%dd%s", pick("1.5", "2", "3"), between(1, 4), pick("", " in=6weeks", " in=10months")),
		today + pick(fmt.Sprintf("disk=%dTB", 2*tb), "brokers=9 placement=balanced"),
		today + "throughput=" + pick("+30%", "2x"),
		today + fmt.Sprintf("fraud:throughput=%dkB/s fraud:retention=7d fraud:partitions=18", 300*tb*between(1, 4)),
		fmt.Sprintf("size --service msk %s%sdisk.max=%dTB", cluster, growth, tb+between(1, 3)),
		"size --service aiven " + cluster + growth,
		fmt.Sprintf("size brokers=3 disk=%dTB disk.used=%d%%,%d%%,%d%% %s", tb, between(70, 88), between(35, 65), between(35, 65), pick("today=steady-state", growth)),
		fmt.Sprintf("cluster throughput=%dMB/s retention=3d partitions=%d replicas=3 brokers=3 disk=%dTB log.dirs=/a,/b", between(2, 9), between(8, 16), tb),
		fmt.Sprintf("compare brokers=6 disk=4TB throughput=8MB/s partitions=36 replicas=3 retention=7d produce.growth=%d%% --with throughput=9MB/s", between(2, 20)),
	}
	return kinds[kind%len(kinds)]
}

var (
	labelFigure = regexp.MustCompile(`\d[\d,.]* (%|[kMGT]i?B|(month|year|d|h|min)\w*( \d+ (h|min)\w*)?)`)
	unitWord    = regexp.MustCompile(`\b(d|h|min|month|year)(ay|our|ute)?s?\b`)
	tickLabel   = regexp.MustCompile(`^\d+ (min|h|d|mo|years?)$`)
	firstDate   = regexp.MustCompile(`after (?:about )?(\d[\d,]* (?:d|h|min|month)\b)`)
)

// inShortUnits makes "3 days" equal to "3 d".
func inShortUnits(text string) string { return unitWord.ReplaceAllString(plainSpaces(text), "$1") }

// figuresOfAnswer returns a function that looks for a figure in the outputs of a command. It runs the later ones only if it must.
func figuresOfAnswer(t *testing.T, line string) (isPrinted func(figure string) bool) {
	text := func(flags string) func() string {
		return sync.OnceValue(func() string {
			_, out, _ := runWords(t, line+flags)
			return inShortUnits(out)
		})
	}
	dateOfLimit := sync.OnceValue(func() string { // the text leaves it out if the disk is full soon afterwards
		at := briefOfLine(t, line).AboveLimit.At
		if at >= units.Day {
			return fmt.Sprintf("%d d %d h", at/units.Day, at%units.Day/units.Hour)
		}
		return fmt.Sprintf("%d h %d min", at/units.Hour, at%units.Hour/units.Minute)
	})
	outputs := []func() string{text(""), dateOfLimit, text(" --details"), text(" --format md")}
	return func(figure string) bool {
		pattern := regexp.MustCompile(`(^|[^\d.,])` + strings.ReplaceAll(regexp.QuoteMeta(inShortUnits(figure)), " ", " ?"))
		return slices.ContainsFunc(outputs, func(output func() string) bool { return pattern.MatchString(output()) })
	}
}

func TestChartsKeepTheirTextOutsideThePlotAndAgreeWithTheAnswer(t *testing.T) {
	t.Parallel()
	lines := []string{
		"compare brokers=6 disk=4TB disk.used=60% disk.growth=3GB/day retention=3d --with throughput=3x for=4d in=10months",
		"compare brokers=6 disk=4TB disk.used=58% replicas=3 retention=5d disk.growth=20GB/day --with throughput=2x for=2d",
	}
	for seed := range testsize.Pick(2, 33) {
		lines = append(lines, drawChartCommand(rand.New(rand.NewPCG(7, uint64(seed))), seed))
	}
	for _, line := range lines {
		c := cardOfCommand(t, line, "")
		var picture svgNode
		require.NoError(t, xml.Unmarshal([]byte(c.SVG(chart.Light)), &picture))
		isPrinted := figuresOfAnswer(t, line)
		for _, g := range picture.Children {
			if g.XMLName.Local != "g" {
				continue
			}
			frame := pixelBox{0, 0, g.Children[0].length("width", 0) + 1, g.Children[0].length("height", 0) + 1}
			var s drawnShape
			s.read(g, frame)
			name := fmt.Sprintf("%s shape of %s", g.attr("id"), line)
			s.checkPlaces(t, frame, name)
			s.checkFigures(t, isPrinted, inShortUnits(c.Headline.String()), name)
		}
	}
}

func (s *drawnShape) checkPlaces(t *testing.T, frame pixelBox, name string) {
	require.NotEmpty(t, s.plots, name)
	for i, l := range s.labels {
		assert.False(t, slices.ContainsFunc(s.plots, l.meets), "%q is in the plot: %s", l.text, name)
		assert.False(t, slices.ContainsFunc(s.labels[:i], func(o drawnLabel) bool { return l.meets(o.pixelBox) }), "%q meets a label: %s", l.text, name)
		assert.True(t, l.x >= 0 && l.y >= 0 && l.x+l.width <= frame.width && l.y+l.height <= frame.height, "%q leaves the frame: %s", l.text, name)
		assert.NotContains(t, l.text, "…", name)
	}
	for _, dot := range s.dots {
		assert.LessOrEqual(t, s.distanceToCurve(dot), 2.0, "the curve misses the mark at %.0f: %s", dot, name)
	}
}

func (s *drawnShape) checkFigures(t *testing.T, isPrinted func(string) bool, headline, name string) {
	plot := s.plots[0]
	axis, all, onAxis := plot.y+plot.height, "", 0
	for i, l := range s.labels {
		isOnAxis := l.y > axis && l.y < axis+20
		if isOnAxis {
			onAxis++
		}
		if isOnAxis && l.isPlain && tickLabel.MatchString(l.text) {
			continue
		}
		all += " " + l.text
		if l.text == "Today" && s.segments != nil && strings.HasSuffix(s.labels[i+1].text, " %") && s.namesFull() {
			share, _ := strconv.ParseFloat(strings.TrimSuffix(s.labels[i+1].text, " %"), 64)
			first := s.dots[len(s.dots)-1]
			assert.InDelta(t, share, 100*(axis-first[1])/(axis-s.full), 1, "the height of today's share: %s", name)
		}
	}
	for _, figure := range labelFigure.FindAllString(all, -1) {
		assert.True(t, isPrinted(figure), "the answer has no %q: %s", figure, name)
	}
	if s.segments == nil {
		return
	}
	if s.namesFull() {
		assert.LessOrEqual(t, plot.height, 1.25*(axis-s.full)+1, "the plot ends at 125 %%: %s", name)
	}
	assert.True(t, s.hasToday || strings.Contains(all, "Today:"), "today has a dot, or before a late event a label: %s", name)
	assert.GreaterOrEqual(t, onAxis, 2, name)
	if date := firstDate.FindStringSubmatch(headline); date != nil {
		assert.Contains(t, inShortUnits(all), " "+date[1], name)
	}
}

func TestAChangeThatTakesNoTimeHasBars(t *testing.T) {
	t.Parallel()
	for line, labels := range map[string]string{
		"compare brokers=6 disk=2TB disk.used=73% replicas=3 retention=7d today=steady-state --with retention=3d": "73 % | Today | 31 % | After",
		"compare brokers=6 disk=2TB disk.used=84% replicas=3 retention=7d today=steady-state --with disk=4TB":     "84 % | Today | 42 % | After",
		"size brokers=4 disk=2TB disk.used=82%,47%,38%,36% today=steady-state":                                    "51 % at best | 82 % | 47 % | 38 % | 36 %",
	} {
		assert.Contains(t, strings.ReplaceAll(marksOf(cardOfCommand(t, line, ""), "wide"), "| at best", "at best"), labels, line)
	}
}
