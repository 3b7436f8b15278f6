package shell

import (
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/assert"

	"github.com/partsize/partsize/app/internal/view"
)

// inJanuary2000 runs a test whose clock starts on 2000-01-02, and moves only while it sleeps.
func inJanuary2000(t *testing.T, test func(*testing.T)) {
	t.Parallel()
	synctest.Test(t, func(t *testing.T) {
		time.Sleep(time.Until(time.Date(2000, time.January, 2, 12, 0, 0, 0, time.Local)))
		test(t)
	})
}

const aDay = 24 * time.Hour

// saleInOctober has 300 days of 2 GB before the sale, so a disk of 4 TB then has 45 % + 15 %. The sale adds 45 % × 2 ÷ 7.
func saleInOctober(t *testing.T) *visitor {
	return sixBrokers(t).fill("today:disk.used=45 today:disk.growth=2 today:retention.ms=7 throughput.factor=2 throughput.for=2 throughput.in=2000-10-28")
}

// remarks returns the notices, and the hints beside the fields.
func (v *visitor) remarks() (text string) {
	for _, c := range v.find(func(c control) bool { return c.is("notice") || c.is("aside") }) {
		text += c.text() + "\n"
	}
	return text
}

func TestATypedDateStaysThatDate(t *testing.T) {
	inJanuary2000(t, func(t *testing.T) {
		v := saleInOctober(t)
		v.Page.Store.Plan.Enter("horizon", "2000-12-01")
		v.render()
		assert.Empty(t, v.errors())
		assert.Equal(t, "2000-10-28", v.shows(view.StartKey))
		assert.Equal(t, "2000-01-02", v.Page.Store.Plan.Document.Cluster.Get(view.DayKey))
		level, link := v.usage(), v.Page.Store.Link()
		assert.Regexp(t, "^7[3-8] %", level)
		assertKept(t, v)

		time.Sleep(295 * aDay)
		v = visit(t, link)
		assert.Equal(t, level, v.usage())
		assert.Equal(t, "2000-12-01", v.Page.Store.Text("horizon"))
		assert.Contains(t, v.remarks(), "figures are 295 days old")
		assert.NotContains(t, v.remarks(), "has passed")
		assert.Equal(t, level, v.fill("throughput.in= throughput.in=2000-10-28").usage(), "retyping the date leaves the figures as old as they are")

		assert.Regexp(t, "^6[56] %", v.fill("today:disk.used=50").usage(), "50 % × 9 ÷ 7, after five days of growth")
		assert.Equal(t, "2000-10-28", v.shows(view.StartKey))
		assert.NotContains(t, v.remarks(), "days old")

		time.Sleep(30 * aDay)
		v = visit(t, link)
		assert.Equal(t, level, v.usage())
		assert.Contains(t, v.remarks(), "2000-10-28, has passed")
		assert.Contains(t, strings.Join(v.fill("today:disk.used=50").errors(), ""), "as passed")
	})
}

func TestAPlanWithoutADateHasNoDay(t *testing.T) {
	inJanuary2000(t, func(t *testing.T) {
		assert.NotContains(t, saleInOctober(t).fill("throughput.in=300").Page.Store.Link(), view.DayKey)
	})
}

func TestTheFormOfACutTakesDatesAndSaysWhenItStarts(t *testing.T) {
	inJanuary2000(t, func(t *testing.T) {
		v := saleInOctober(t).fill("retention.ms=3")
		assert.Contains(t, v.remarks(), "Without one, the cut starts today")
		assert.Empty(t, v.fill("retention.restore=2000-11-03").errors())
		assert.Contains(t, v.remarks(), "The cut starts with the load.")
		assertKept(t, v)
		for _, field := range []string{view.RestoreKey, view.StartKey} {
			valid := v.shows(field)
			for _, text := range []string{"28.10.2000", "20001028", "10/28/2000"} {
				assert.Contains(t, strings.Join(v.fill(field+"="+text).errors(), ""), "YYYY-MM-DD", text)
			}
			v.fill(field + "=" + valid)
		}

		assert.Empty(t, v.click("Keep 7 days").errors())
		assert.False(t, v.hasField(view.RestoreKey))
	})
}

func TestTheLinkOfAReportHasTheDateOfADelayedLoadOnALaterDay(t *testing.T) {
	inJanuary2000(t, func(t *testing.T) {
		v := saleInOctober(t).fill("throughput.in=300d")
		assert.NotContains(t, v.Page.Store.Link(), view.DayKey, "any other link counts from the day on which it is opened")
		_, address, _ := strings.Cut(v.report("2000-01-02"), "example.com/#")
		address, _, _ = strings.Cut(address, ")")

		time.Sleep(294 * aDay)
		report := visit(t, address).report("2000-10-22")
		assert.Contains(t, report, "| Load starts | | 2000-10-28 |")
		assert.NotRegexp(t, "in (10 months|300 days)", report)
	})
}
