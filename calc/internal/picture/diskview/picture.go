// Package diskview draws the disks of a plan as upright bars, grouped by broker and rack. The page and the cards show the same
// drawing.
package diskview

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"

	"github.com/partsize/partsize/calc/answer"
	"github.com/partsize/partsize/calc/chart"
	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/internal/base/format"
	"github.com/partsize/partsize/calc/internal/base/intmath"
	"github.com/partsize/partsize/calc/internal/base/stable"
	"github.com/partsize/partsize/calc/internal/base/textfmt"
	"github.com/partsize/partsize/calc/internal/picture/svgtext"
	"github.com/partsize/partsize/calc/report"
	"github.com/partsize/partsize/calc/units"
)

// Picture is the disks in one case, such as a lost broker.
type Picture struct {
	Sentence report.Words // says what it shows
	Legend   []chart.LegendItem
	Omitted  string      // says which disks are not drawn, if any
	Capacity units.Bytes // of the largest disk
	Alarm    answer.Bar  // a card marks its note, such as the date of a full disk

	capacityLabel []string    // its forms, longest first
	limit         units.Bytes // of the largest disk; 0 if there is none
	evened        units.Bytes // the best level that moves can reach on the largest disk, or 0
	disks         []disk      // from left to right
	counted       bool        // the heights are numbers of replicas
	typical       []disk      // of one broker, if all have the same counts
}

// disk is one bar.
type disk struct {
	rack          string   // "" if there is only one
	broker, name  []string // forms of the labels, longest first; name is nil if every broker has one disk, and all have one size
	title, tag    string   // the tooltip, and the label below the bar
	level         string   // the class of the tag
	fullest, lost bool
	size          units.Bytes
	room          units.Bytes // where the blocks stop fitting
	added         units.Bytes // the part at the top that is new
	excess        string      // labels what does not fit
	blocks        []block     // from the bottom up
}

// block is some replicas on a disk.
type block struct {
	fill     string
	replicas int
	bytes    units.Bytes
	label    []string // its forms, longest first
}

func (d *disk) used() (sum units.Bytes) {
	for _, b := range d.blocks {
		sum += b.bytes
	}
	return sum
}

// Classes of calc/chart/chart.css: the fills that are not those of one topic, and the levels of a tag.
const (
	otherTopics = "t5"
	reassigned  = "reassigned"
	otherFiles  = "outside"

	aboveLimit = "warn"
	full       = "bad"
)

// fillsOf returns the class of each topic. The five largest have a colour.
func fillsOf[T any](topics []T, size func(T) units.Bytes) []string {
	const colours = 5
	fills, order := make([]string, len(topics)), make([]int, len(topics))
	for i := range topics {
		fills[i], order[i] = otherTopics, i
	}
	stable.Sort(order, func(a, b int) int { return cmp.Compare(size(topics[b]), size(topics[a])) })
	for colour, i := range slices.Sorted(slices.Values(order[:min(len(order), colours)])) {
		fills[i] = "t" + strconv.Itoa(colour)
	}
	return fills
}

// stacked merges the blocks of each fill, and puts the reassigned ones on top.
func stacked(blocks []block) (merged []block) {
	for _, fill := range []string{otherFiles, "t0", "t1", "t2", "t3", "t4", otherTopics, reassigned} {
		sum := block{fill: fill}
		for _, b := range blocks {
			if b.fill == fill {
				sum.replicas += b.replicas
				sum.bytes += b.bytes
				sum.label = b.label
			}
		}
		if fill == otherTopics {
			sum.label = []string{"other topics"}
		}
		if sum.bytes > 0 {
			merged = append(merged, sum)
		}
	}
	return merged
}

// ShowEvened adds the level that evening out the disks can reach, if the answer has one.
func (p *Picture) ShowEvened(a *answer.Answer) {
	if peak, size := a.EvenedOut(); slices.ContainsFunc(p.disks, func(d disk) bool { return d.size == size }) {
		p.evened = units.Bytes(intmath.MulDiv(int64(peak), int64(p.Capacity), int64(size)))
	}
}

// EvenedNames returns the forms of the label of that level.
func EvenedNames(peak, size units.Bytes) []string {
	share := answer.Percent(peak, size)
	return []string{fmt.Sprintf("Evened out: %s at best", share), fmt.Sprintf("Even: %s", share)}
}

// explain adds an item to the legend, if the picture has that fill.
func (p *Picture) explain(present bool, fill, label string) {
	if present {
		p.Legend = append(p.Legend, chart.LegendItem{Swatch: chart.Swatch(fill), Label: label})
	}
}

// percent returns a size in percent of another.
func percent(part, whole units.Bytes) float64 { return 100 * float64(part) / float64(max(whole, 1)) }

// clip shortens a name from the input.
func clip(name string) string { return core.Printable(textfmt.Clip(name, 40)) }

// sentence formats text in which *stars* mark the figures.
func sentence(text string, args ...any) report.Words {
	return svgtext.Marked(format.KeepUnits(fmt.Sprintf(text, args...)))
}
