package chart

import (
	"fmt"
	"html"
	"math/rand/v2"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/partsize/partsize/calc/internal/base/format"
	"github.com/partsize/partsize/calc/internal/model/usage"
	"github.com/partsize/partsize/calc/report"
	"github.com/partsize/partsize/calc/units"
)

var textElement = regexp.MustCompile(`<text([^>]*)>([^<]*)</text>`)

// textsOf returns the texts of a chart that have some attribute, with ordinary spaces.
func textsOf(o Outlook, attribute string) (texts []string) {
	for _, m := range textElement.FindAllStringSubmatch(o.Chart().Plot, -1) {
		if strings.Contains(m[1], attribute) {
			texts = append(texts, strings.Join(strings.Fields(html.UnescapeString(m[2])), " "))
		}
	}
	return texts
}

func TestEachLineAndCurveHasItsName(t *testing.T) {
	t.Parallel()
	random := rand.New(rand.NewPCG(4, 0))
	for range 150 {
		used, daily := 30+random.IntN(50), 1+random.IntN(12)
		after := 10 * used * (2 + random.IntN(2)) / 4
		for _, room := range []point{{320, 288}, {480, 320}, {590, 396}} {
			o := changeBesideGrowth(used, daily, 1000, after)
			course := usage.CourseOf(o.Change)
			course.Threshold, course.Action, course.Limit = 850*units.GiB, "Early deletion", 700*units.GiB
			o.Width, o.Height = room.x, room.y
			name := fmt.Sprintf("%d %% and %d GiB a day, then %d GiB, at %v", used, daily, after, room)
			texts := "|" + strings.Join(textsOf(o, ""), "|")
			assert.Regexp(t, `\|(Early deletion at )?85 %`, texts, name)
			assert.Regexp(t, `\|70 %( limit|\|)`, texts, name)

			c := o.drawChange(format.Binary)
			isName := func(b box) bool { // no other label has that width
				level, _ := c.outcome()
				width := textWidth(report.Words{{Text: strings.TrimSuffix("With the change: "+level, ": "), Strong: true}}, labelSize)
				return max(b.right-b.left-width, width-b.right+b.left) < .01
			}
			label := c.labelled[slices.IndexFunc(c.labelled, isName)]
			assert.LessOrEqual(t, label.gapTo(c.changed), labelHeight/3, name)
		}
	}
}

// autoscaled returns a disk of 1,000 GiB whose maximum is raised from 2,500 to 4,000 GiB.
func autoscaled() Outlook {
	o := changeBesideGrowth(58, 6, 4000, 580)
	c := usage.CourseOf(o.Change)
	c.Today.Size, c.Deadline, c.OwnSize = 2500*units.GiB, "", true
	c.Enlarged.Today, c.Enlarged.After, c.Enlarged.Unchanged, c.Enlarged.Changed = 1000*units.GiB, 1000*units.GiB, 2500*units.GiB, 3949*units.GiB
	o.BinaryUnits, o.Width, o.Height = true, 640, 190
	return o
}

func TestTheMaximumIsNotCalledTheDisk(t *testing.T) {
	t.Parallel()
	o := autoscaled()
	assert.Subset(t, textsOf(o, ""), []string{"Today's maximum: 2,500 GiB", "Today 58 % of 1,000 GiB"})
	readings := o.drawChange(format.Binary).readings()
	assert.Regexp(t, "^58.% of 1,000", readings[0].Level)
	assert.Regexp(t, "% of the maximum", readings[1].Level)

	usage.CourseOf(o.Change).Enlarged.Today = 0
	assert.Contains(t, textsOf(o, ""), "Today's disks: 2,500 GiB")
}

func TestNoLabelBesideThePlotIsCut(t *testing.T) {
	t.Parallel()
	lines := textsOf(autoscaled(), " dx=")
	assert.Contains(t, strings.Join(lines, " "), "With the change reaches 70 % of 3,949 GiB")
	for _, line := range lines {
		assert.LessOrEqual(t, sideIndent+textWidth(plain(line), labelSize), besideWidth+4, line)
	}
}
