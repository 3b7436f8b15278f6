package engine_test

import (
	"fmt"
	"math/rand/v2"
	"regexp"
	"strconv"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/app/internal/view"
	"github.com/partsize/partsize/calc/link"
	"github.com/partsize/partsize/calc/units"
)

// sharedFigure returns the figure that Share offers for the Partition tab.
func (p *page) sharedFigure() *view.Card {
	figure := get(p, view.CardPanel, func(r *view.Request) {
		r.Item, r.Options = link.PartLog, p.Partition.Options.With(view.CardSite, "https://example.com/")
	})
	require.Empty(p.t, figure.Problems)
	return figure
}

// topOfTry is [page.top] for the changes that are tried.
func (p *page) topOfTry() string {
	return text(*get(p, view.BriefPanel, func(r *view.Request) { r.Item = view.TryItem }))
}

var gigabytes = regexp.MustCompile(`([\d.]+).GB`)

// firstGigabytes returns the first size in a text that is in GB, or 0.
func firstGigabytes(text string) (size float64) {
	if match := gigabytes.FindStringSubmatch(text); match != nil {
		size, _ = strconv.ParseFloat(match[1], 64)
	}
	return size
}

func TestIdleLogKeepsItsSizeUntilARuleDeletesIt(t *testing.T) {
	t.Parallel()
	const segment = float64(units.GiB) / 1e9
	random := rand.New(rand.NewPCG(1, 2))
	for i := range 12 {
		size, age := float64(3+random.IntN(7)), 3+random.IntN(4) // in GB and in days
		fragment := fmt.Sprintf("v=1&produce=0&partition.size=%.0fGB&retention.ms=7d", size)
		tried, kept := []string{"-1", "10d", "20d", "1d"}[i%4], size
		if tried == "1d" { // Kafka deletes the whole segments that are older
			kept -= float64(int(size*float64(age-1)/float64(age)/segment)) * segment
		}
		if tried == "1d" || random.IntN(4) > 0 {
			fragment += fmt.Sprintf("&oldest.record=%dd", age)
		}
		if tried != "-1" && tried != "1d" && random.IntN(2) == 0 {
			fragment += "&service=apsaramq&edition=professional"
		}
		fragment += "&try=retention.ms%3D" + tried

		p := open(t, fragment)
		assert.InDelta(t, kept, firstGigabytes(figureText(get(p, view.LogPanel).Try.Figures, "peak")), 0.06, "the table of %s", fragment)
		picture := get(p, view.FramePanel).Parts[view.PartTryTotal]
		if kept == size {
			assert.InDelta(t, size, firstGigabytes(picture), 0.06, "the picture of %s", fragment)
			assert.NotContains(t, p.topOfTry(), "falls by", fragment)
		} else {
			_, fall, _ := strings.Cut(p.topOfTry(), "frees about")
			assert.InDelta(t, size-kept, firstGigabytes(fall), 0.06, "%s: %s", fragment, p.topOfTry())
		}
		figure := p.sharedFigure().Markdown
		assert.NotRegexp(t, "(?i)empty partition|is empty|explain record ages", figure, fragment)
		for _, address := range regexp.MustCompile(`example\.com/#\S+`).FindAllString(figure, -1) {
			assert.Contains(t, address, "partition.size=", fragment)
		}
		assert.Equal(t, kept < size, strings.Contains(figure, "The change deletes records"), "%s: %s", fragment, figure)
	}
}

func TestApsaraMQKeepsTheActiveSegmentOfAnIdleLog(t *testing.T) {
	t.Parallel()
	const emptied = "The log is empty"
	for _, size := range []string{"500MB", "2500MB"} {
		for service, keeps := range map[string]bool{"": false, "&service=apsaramq": true} {
			p := open(t, "v=1&produce=0&retention.ms=1d&oldest.record=20h&partition.size="+size+service)
			end := get(p, view.LogPanel).Whole.To
			last := get(p, view.FramePanel, func(r *view.Request) { r.Cursor = end }).Parts[view.PartWhy]
			last = regexp.MustCompile(`<.*?>`).ReplaceAllString(last, "")
			assert.Equal(t, !keeps, strings.Contains(p.top(), "deletes all"), p.top())
			assert.Equal(t, !keeps, strings.Contains(last, emptied), last)
			assert.Equal(t, keeps, strings.Contains(last, "it is not full"), last)
		}
	}
}

func TestSharedFigureWarnsOfALoss(t *testing.T) {
	t.Parallel()
	for tried, warnings := range map[string]bool{"1d": true, "14d": false} {
		p := open(t, "v=1&produce=100kB/s&retention.ms=7d&try=retention.ms%3D"+tried)
		figure := p.sharedFigure()
		assert.Equal(t, warnings, strings.Contains(p.topOfTry(), "The change deletes records"), p.topOfTry())
		assert.Equal(t, warnings, strings.Contains(figure.Markdown, "The change deletes records"), figure.Markdown)
		assert.Equal(t, warnings, strings.Contains(figure.Alt, "The change deletes records. Today:"), figure.Alt)
	}
}

func TestSharedFigureSaysThatAnIdleLogIsEmptied(t *testing.T) {
	t.Parallel()
	for tried, isEmptied := range map[string]bool{"1d": true, "-1": false} {
		figure := open(t, "v=1&produce=0&partition.size=5GB&oldest.record=5d&retention.ms=7d&try=retention.ms%3D"+tried).sharedFigure()
		assert.Equal(t, isEmptied, strings.Contains(figure.Markdown, "retention deletes the rest"), figure.Markdown)
	}
}
