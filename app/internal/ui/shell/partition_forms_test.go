package shell

import (
	"encoding/csv"
	"fmt"
	"math/rand/v2"
	"net/url"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/maxence-charriere/go-app/v10/pkg/app"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/app/internal/testsize"
	"github.com/partsize/partsize/app/internal/ui"
	"github.com/partsize/partsize/app/internal/view"
)

// drawnPartition is one partition with a change, which may be "".
type drawnPartition struct {
	rate, size    float64 // in bytes per second, and in bytes; size is 0 unless it was measured
	ageInDays     int     // 0 unless it was measured
	change, where string
}

// drawPartition returns a partition whose measurements agree with its throughput and its retention of 7 days.
func drawPartition(r *rand.Rand, n int) (d drawnPartition) {
	days, isIdle := 3+r.IntN(4), n%2 == 0
	if !isIdle {
		d.rate = pick(r, 20e3, 50e3, 100e3)
	}
	if isIdle {
		d.size = float64(3+r.IntN(7)) * 1e9
	} else if r.IntN(2) == 0 {
		d.size = d.rate * 86400 * float64(days)
	}
	if r.IntN(4) > 0 && (d.size > 0 || r.IntN(2) == 0) {
		d.ageInDays = days
	}
	changes := []string{"retention.ms=1d", "retention.ms=14d", ""}
	if d.where = pick(r, "", "", "", "service=apsaramq&edition=professional&disk=5TB", "service=amazon-msk"); !strings.Contains(d.where, "apsaramq") {
		changes = append(changes, "retention.ms=-1", "segment.ms=1h", "segment.bytes=100MB", "retention.bytes=1GB")
	}
	d.change = changes[n/2%len(changes)]
	return d
}

func (d drawnPartition) fragment() string {
	fragment := fmt.Sprintf("v=1&produce=%.0fB/s&retention.ms=7d", d.rate)
	if d.size > 0 {
		fragment += fmt.Sprintf("&partition.size=%.0fMB", d.size/1e6)
	}
	if d.ageInDays > 0 {
		fragment += fmt.Sprintf("&oldest.record=%dd", d.ageInDays)
	}
	if d.change != "" {
		fragment += "&try=" + url.QueryEscape(d.change)
	}
	return strings.TrimSuffix(fragment+"&"+d.where, "&")
}

var sizeInText = regexp.MustCompile(`([\d.]+)\p{Zs}([kMGT])(i?)B`)

// sizeAfter returns the first size after some words, in bytes, or 0.
func sizeAfter(words, text string) float64 {
	_, text, _ = strings.Cut(plain(text), words)
	match := sizeInText.FindStringSubmatch(text)
	if match == nil {
		return 0
	}
	size, _ := strconv.ParseFloat(match[1], 64)
	for range strings.Index("kMGT", match[2]) + 1 {
		size *= map[string]float64{"": 1000, "i": 1024}[match[3]]
	}
	return size
}

// assertSameSize allows for three digits, and for the index files that only some sizes include.
func assertSameSize(t *testing.T, want, got float64, what string) {
	t.Helper()
	assert.InDelta(t, want, got, want/100+1e6, what)
}

// last returns the last response of a panel.
func last[T any](v *visitor, panel view.Panel[T]) (data T) {
	require.NoError(v.t, view.DecodeData(v.responses[panel.Name].Data, &data), panel.Name)
	return data
}

// exportMenu opens the menu, and returns the markup of the page.
func (v *visitor) exportMenu() string {
	v.Page.SetOpen("export-menu", true)
	v.render()
	return app.HTMLString(v.Render())
}

// downloadCSV returns the columns of the CSV by name, or nil if the menu has none.
func (v *visitor) downloadCSV() map[string][]float64 {
	if !strings.Contains(v.exportMenu(), "Download CSV") {
		return nil
	}
	v.handle(ui.Event{Act: "export-data", Value: view.ExportCSV, DOM: app.Event{Value: app.Null()}})
	rows, err := csv.NewReader(strings.NewReader(last(v, view.DataPanel).Text)).ReadAll()
	require.NoError(v.t, err)
	columns := map[string][]float64{}
	for _, row := range rows[1:] {
		for i, cell := range row {
			if value, err := strconv.ParseFloat(cell, 64); err == nil {
				columns[rows[0][i]] = append(columns[rows[0][i]], value)
			}
		}
	}
	return columns
}

// sharedCard is one picture of the figure that Share offers.
type sharedCard struct{ headline, text, fragment string }

var (
	cardTitle = regexp.MustCompile(`(?s)<title id='title'>(.*)</title>.*<desc id='desc'>(.*)</desc>`)
	cardLink  = regexp.MustCompile(`href="https://example.com/#([^"]*)"`)
)

// sharedCards returns Today's card, and then that of Try if there is one.
func (v *visitor) sharedCards() (cards []sharedCard) {
	r := v.Page.Store.CardRequest(v.Page.Store.SharedLink(), "light")
	r.Options = r.Options.With(view.CardSite, "https://example.com/")
	figure := v.Page.Store.Use(view.CardPanel, r).Data
	require.Empty(v.t, figure.Problems)
	links := cardLink.FindAllStringSubmatch(figure.HTML, -1)
	for i, file := range figure.Files {
		svg, err := url.PathUnescape(file.URL)
		require.NoError(v.t, err)
		words := cardTitle.FindStringSubmatch(svg)
		fragment := strings.ReplaceAll(links[len(links)-len(figure.Files)+i][1], "&amp;", "&")
		cards = append(cards, sharedCard{plain(words[1]), plain(words[2]), fragment})
	}
	return cards
}

func TestEveryFormOfAPartitionShowsOneAnswer(t *testing.T) {
	t.Parallel()
	random := rand.New(rand.NewPCG(3, 4))
	for n := range testsize.Pick(14, 84) {
		d := drawPartition(random, n)
		t.Run(d.fragment(), func(t *testing.T) {
			t.Parallel()
			v := visit(t, d.fragment())
			require.Empty(t, v.errors())
			log, columns := last(v, view.LogPanel), v.downloadCSV()
			d.checkScreen(v)
			if assert.Equal(t, v.text("log-chart") != "", columns != nil, "there is a CSV if there is a chart") && columns != nil {
				d.checkCSV(v, log, columns)
			}
			d.checkCards(v, v.sharedCards())
		})
	}
}

func saysLoss(text string) bool { return strings.Contains(text, "The change deletes records") }

// checkScreen compares the headline, the table and the picture.
func (d drawnPartition) checkScreen(v *visitor) {
	t, headline := v.t, v.text("sentence")
	if d.size > 0 {
		assertSameSize(t, d.size, sizeAfter("", v.text(view.PartTodayTotal)), "today's row")
	}
	if d.change == "" {
		return
	}
	if d.size > 0 {
		assertSameSize(t, d.size, sizeAfter("", v.text(view.PartTryTotal)), "the tried row starts from the same log")
	}
	assert.Equal(t, d.change == "retention.ms=1d" || d.change == "retention.bytes=1GB", saysLoss(headline), headline)
	today, tried := sizeAfter("", v.text("peak")), sizeAfter("", v.text("peak-try"))
	freed := d.size * sizeAfter("frees about", headline) / sizeAfter("of today's", headline) // the headline counts all replicas
	if left := sizeAfter("falls to", v.text(view.PartTryTotal)); d.size > 0 && left > 0 && freed > 0 && d.rate == 0 {
		assertSameSize(t, d.size-left, freed, "what the headline and the picture free")
		assertSameSize(t, left, tried, "what the table and the picture keep")
	}
	if d.rate == 0 && !saysLoss(headline) {
		assert.NotRegexp(t, "rises|falls", headline)
		assert.Equal(t, v.text("peak"), v.text("peak-try"), "no rule deletes or adds anything")
		assert.Equal(t, v.text("segments"), v.text("segments-try"))
	}
	if strings.Contains(headline, "per partition, from") && today > 0 {
		assertSameSize(t, today, sizeAfter("per partition, from", headline), "today's peak in the headline and in the table")
		assertSameSize(t, tried, sizeAfter("B to", headline), "the tried peak in the headline and in the table")
	}
}

// checkCSV compares the CSV with the chart, the table and the headline.
func (d drawnPartition) checkCSV(v *visitor, log view.Log, columns map[string][]float64) {
	t := v.t
	assert.EqualValues(t, log.Window.From, columns["from_ms"][0], "the start of the chart")
	assert.EqualValues(t, log.Window.To, slices.Max(columns["to_ms"]), "the end of the chart")
	highest, top := slices.Max(columns["allocated_high"]), sizeAfter("0–", log.History.Summary)
	assert.InDelta(t, top, highest, top/10, "the top of the chart, which may be a later peak")
	assert.LessOrEqual(t, highest, sizeAfter("", v.text("peak"))*1.01, "the peak in the table")
	if d.size > 0 {
		assertSameSize(t, d.size, columns["log_low"][0], "the log at the start")
	}
	tried := columns["try_log_low"]
	if !assert.Equal(t, d.change != "", tried != nil, "the columns of Try") || tried == nil {
		return
	}
	require.Len(t, tried, len(columns["log_low"]))
	isLost := func(i int) bool { return columns["try_log_high"][i] < columns["log_low"][i]*.9 }
	losesRecords := false
	for i := range tried {
		losesRecords = losesRecords || isLost(i)
	}
	if !strings.HasPrefix(d.change, "segment.") { // smaller segments expire sooner
		assert.Equal(t, saysLoss(v.text("sentence")), losesRecords, "Try has less than Today")
	}
	if d.size > 0 {
		assertSameSize(t, d.size, columns["try_log_high"][0]-d.rate*columns["to_ms"][0]/1000, "the tried log at the start")
	}
}

// checkCards compares the cards and their links with the screen.
func (d drawnPartition) checkCards(v *visitor, cards []sharedCard) {
	t, headline := v.t, plain(v.text("sentence"))
	require.Equal(t, d.change != "", len(cards) == 2)
	isStored := d.size > 0 || d.ageInDays > 0
	for i, c := range cards {
		assert.Equal(t, saysLoss(headline), saysLoss(c.headline), "card %d: %s", i, c.headline)
		assert.NotContains(t, c.headline+c.text, "empty")
		peak, opened := []string{"peak", "peak-try"}[i], visit(t, c.fragment)
		if size := sizeAfter("A partition peaks at", c.headline); size > 0 {
			assertSameSize(t, sizeAfter("", v.text(peak)), size, "the peak of the table and of the card")
		}
		if !isStored {
			assert.Equal(t, v.text(peak), opened.text("peak"), "the link of card %d", i)
			continue
		}
		assert.Equal(t, v.text(view.PartTodayTotal), opened.text(view.PartTodayTotal), "the link of card %d has the stored log", i)
		assert.Equal(t, v.text(peak), opened.text(peak), "the link of card %d", i)
		if i == len(cards)-1 {
			fullStop := regexp.MustCompile(`\.(\D|$)`) // the screen's headline has none
			assert.Contains(t, fullStop.ReplaceAllString(squeezed(headline), "$1"), fullStop.ReplaceAllString(squeezed(strings.ReplaceAll(c.headline, "&#39;", "'")), "$1"))
			assert.Equal(t, view.Tried(v.Page.Store.Partition.Options), view.Tried(opened.Page.Store.Partition.Options))
		}
	}
}
