package main

import (
	"fmt"
	"html"
	"math/rand/v2"
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/calc/answer"
	"github.com/partsize/partsize/calc/card"
	"github.com/partsize/partsize/calc/chart"
	"github.com/partsize/partsize/calc/link"
	"github.com/partsize/partsize/calc/provider"
	"github.com/partsize/partsize/cmd/internal/testsize"
)

var (
	svgText        = regexp.MustCompile(`<text([^>]*)>(.*?)</text>`)
	svgTag         = regexp.MustCompile(`<[^>]*>`)
	headlineDate   = regexp.MustCompile(`(?:after|in about) (\d[\d,]* )(day|hour|minute|month|year)`)
	headlineShares = regexp.MustCompile(`\d[\d,]* %`)
)

// marksOf returns the labels of a card's drawing in one shape, between bars.
func marksOf(c *card.Card, shape string) string {
	_, svg, _ := strings.Cut(c.SVG(chart.Light), "<g id='"+shape+"'")
	svg, _, _ = strings.Cut(svg, "<g id='")
	marks := "| "
	for _, m := range svgText.FindAllStringSubmatch(svg, -1) {
		if !strings.Contains(m[1], "headline") && !strings.Contains(m[1], "caption") {
			marks += html.UnescapeString(svgTag.ReplaceAllString(m[2], "")) + " | "
		}
	}
	return plainSpaces(marks)
}

// figureIn returns a pattern for the date of a failing headline, or else for its last percentage, or else for its date. It is "" without any.
func figureIn(c *card.Card) string {
	headline, _, _ := strings.Cut(plainSpaces(c.Headline.String()), "It is below") // a condition follows, and no level
	date, shares := headlineDate.FindStringSubmatch(headline), headlineShares.FindAllString(headline, -1)
	switch {
	case strings.Contains(headline, "autoscaling should act"): // this warning doubts the steps that the drawing assumes
	case date != nil && (c.Status == chart.Error || shares == nil):
		return `(after|in|about|\|) ` + date[1] + date[2][:1]
	case shares != nil:
		return "[ (]" + shares[len(shares)-1]
	}
	return ""
}

func assertMarksItsHeadline(t *testing.T, c *card.Card, line string) (hasFigure bool) {
	cards := map[string]*card.Card{"picture": c}
	if c.Linked {
		state, _ := link.Parse(c.Fragment)
		live, err := card.New(card.Source{State: state.With("default.fields", "1"), View: c.View})
		require.NoError(t, err, line)
		cards["live card"] = live
	}
	for kind, c := range cards {
		for _, shape := range []string{"wide", "narrow"} {
			marks := marksOf(c, shape)
			assert.True(t, regexp.MustCompile(figureIn(c)).MatchString(marks), "%s\n%s\n%s %s: %s", line, c.Headline, shape, kind, marks)
		}
	}
	return figureIn(c) != ""
}

func cardOfCommand(t *testing.T, line, fields string) *card.Card {
	figure, _, err := (&terminal{}).commandFigure(strings.Fields(line), &cardInput{fields: fields})
	require.NoError(t, err, line)
	return figure.Cards[0]
}

func TestServicePicturesMarkTheirDates(t *testing.T) {
	t.Parallel()
	const plan = " throughput=2MB/s retention=9d partitions=12 replicas=3 brokers=3 "
	for _, line := range []string{
		"check --service aiven brokers=3 disk=700GiB disk.used=64% disk.growth=3GiB/day",
		"check --service amazon-msk brokers=3 disk=800GiB disk.used=62% disk.growth=5GiB/day disk.max=2000GiB",
		"check --service apsaramq disk=3000GB disk.used=66% disk.growth=12GB/day",
		"size --service amazon-msk throughput=1MB/s retention=21d partitions=36 replicas=3 brokers=3 disk=1000GiB disk.max=5000GiB",
		"check --service amazon-msk" + plan + "disk=500GiB disk.max=4000GiB",
		"compare --service aiven brokers=3 disk=900GiB disk.used=70% disk.growth=5GiB/day retention=-1 --with retention=30d",
		"check --service huawei-dms" + plan + "disk=2500GiB",
		"check --service apsaramq" + plan + "disk=2700GiB",
		"cluster --service apsaramq" + plan + "disk=600GiB",
		"compare --service yandex" + plan + "disk=1650GiB --with retention=14d",
	} {
		assert.True(t, assertMarksItsHeadline(t, cardOfCommand(t, line, ""), line), line)
	}
}

// drawCommand returns a verb with a plan or a running cluster at a service.
func drawCommand(random *rand.Rand, verb, service string) string {
	between := func(low, high int) int { return low + random.IntN(high-low+1) }
	disk := 100 * between(5, 30)
	line := fmt.Sprintf("%s --service %s brokers=3 disk=%dGiB retention=%dd ", verb, service, disk, between(3, 9)) + []string{
		fmt.Sprintf("disk.used=%d%% disk.growth=%dGiB/day", between(30, 92), between(1, 15)),
		fmt.Sprintf("disk.used=%d%% today=steady-state", between(30, 92)),
		fmt.Sprintf("throughput=%dkB/s partitions=12 replicas=3", 100*between(5, 30)),
		fmt.Sprintf("topic.size=%dGiB partitions=12 replicas=3", disk*between(3, 9)/10),
	}[random.IntN(4)]
	if service == "amazon-msk" && random.IntN(3) > 0 {
		line += fmt.Sprintf(" disk.max=%dGiB", 100*between(31, 60))
	}
	if verb == "compare" {
		line += fmt.Sprintf(" --with retention=%dd", between(2, 14))
	}
	return line
}

func TestADrawingMarksTheFigureOfItsHeadline(t *testing.T) {
	t.Parallel()
	testsize.Slow(t)
	marked := 0
	for i, service := range provider.Services() {
		random := rand.New(rand.NewPCG(5, uint64(i)))
		draws := 1
		if service.ID == "amazon-msk" || service.ID == "aiven" || service.ID == "apsaramq" {
			draws = 8
		}
		for n := range 4 * draws {
			line := drawCommand(random, []string{"check", "size", "cluster", "compare"}[n%4], service.ID)
			words := strings.Fields(line)
			command, _ := findCommand(words[0])
			q, err := command.inquire(&terminal{}, words[1:])
			if err == nil {
				_, err = q.answer()
			}
			if _, isRefused := err.(*answer.Invalid); isRefused { // the service sells no such disks
				continue
			}
			if assertMarksItsHeadline(t, cardOfCommand(t, line, ""), line) {
				marked++
			}
		}
	}
	assert.Greater(t, marked, 80)
}

func TestACaptionHasTheFirstNote(t *testing.T) {
	t.Parallel()
	for line, note := range map[string]string{
		"compare --service aiven brokers=3 disk=900GiB disk.used=50% disk.growth=5GiB/day retention=10d --with retention=14d":                     "from 5 GiB to 7 GiB per day",
		"compare --service amazon-msk brokers=6 disk=1000GiB disk.used=70% disk.max=3000GiB retention=5d today=steady-state --with retention=21d": "24 hours",
	} {
		c := cardOfCommand(t, line, "")
		shown := plainSpaces(svgTag.ReplaceAllString(strings.Join(svgText.FindAllString(c.SVG(chart.Light), -1), " "), ""))
		assert.GreaterOrEqual(t, strings.Count(shown, note), 2, "%s is wide and narrow: %s", line, shown)
	}
}

func TestTheFixOfACardNamesItsTime(t *testing.T) {
	t.Parallel()
	const plan = "cluster throughput=5MB/s retention=7d partitions=12 replicas=3 brokers=3 disk=2TB"
	for line, label := range map[string]string{
		"compare brokers=4 disk=1.5TB disk.used=76% disk.growth=8GB/day --with disk=4TB":             "Fits for 1 year with ",
		"compare brokers=4 disk=1.5TB disk.used=76% disk.growth=8GB/day horizon=90d --with disk=2TB": "Fits for 90 days with ",
		plan + " produce.growth=2%/month horizon=2y":                                                 "Fits for 2 years with ",
		plan: "Fits with ",
	} {
		fields, _ := cardOfCommand(t, line, "disk").Fields()
		value, got := fields[0].Fix()
		assert.Equal(t, label+value, plainSpaces(got), line)
	}
}
