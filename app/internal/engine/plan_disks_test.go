package engine_test

import (
	"html"
	"regexp"
	"strconv"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/partsize/partsize/app/internal/view"
)

// cutOff is the usage in percent at which the drawing of a disk ends.
const cutOff = 110

var (
	diskRectangle = regexp.MustCompile(`<rect class='(replica|disk-rim)[^>]* y='([-\d.]+)%`)
	diskWidth     = regexp.MustCompile(`width='([^']+)`)
	diskTag       = regexp.MustCompile(`class='tag[^>]*of-fullest[^>]*>([^<]+?)(?: each)?<`)
	capacityLabel = regexp.MustCompile(`text-anchor='start'>(?:Full: )?([\d.,]+\pZ\w*B)<`)
)

// drawnDisk is what a drawing shows of a disk. Size and Used are in percent of its height.
type drawnDisk struct {
	Size, Used    float64
	Fullest, Lost bool
	Width, Tag    string
}

func disksOf(c view.Case) (disks []drawnDisk) {
	for _, svg := range strings.Split(c.Drawing, "<svg class='slot")[1:] {
		classes, _, _ := strings.Cut(svg, "'")
		d := drawnDisk{Fullest: strings.Contains(classes, "fullest"), Lost: strings.Contains(classes, "lost"), Width: diskWidth.FindStringSubmatch(svg)[1]}
		for _, m := range diskRectangle.FindAllStringSubmatch(svg, -1) {
			if y, _ := strconv.ParseFloat(m[2], 64); m[1] == "replica" {
				d.Used = 100 - y
			} else {
				d.Size = 100 - y
			}
		}
		if d.Fullest {
			d.Tag = html.UnescapeString(diskTag.FindStringSubmatch(c.Drawing)[1])
		}
		disks = append(disks, d)
	}
	return disks
}

func TestDisksInUnequalRacksHaveEqualWidths(t *testing.T) {
	t.Parallel()
	disks := disksOf(open(t, "v=1&view=sizing&topic.produce=1MB/s&partitions=12&replication.factor=3&brokers=4&racks=3").plan().Cases[0])
	assert.Len(t, disks, 4)
	for _, d := range disks {
		assert.Equal(t, disks[0].Width, d.Width)
	}
}
