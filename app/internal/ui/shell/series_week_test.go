package shell

import (
	"fmt"
	"math/rand/v2"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/app/internal/store"
	"github.com/partsize/partsize/app/internal/testsize"
	"github.com/partsize/partsize/app/internal/ui"
	"github.com/partsize/partsize/app/internal/view"
	"github.com/partsize/partsize/calc/link"
)

// everyFiveMinutes returns the rows of some days around 45 MB/s, with a single one of 196 MB/s. format gets the seconds and the rate.
func everyFiveMinutes(days int, format string) (rows []string) {
	random := rand.New(rand.NewPCG(1, 2))
	for i := range days*288 + 1 {
		rate := 30e6 + 30e6*random.Float64()
		if i == 1000 {
			rate = 196e6
		}
		rows = append(rows, fmt.Sprintf(format, 1798416000+i*300, rate))
	}
	return rows
}

func fromGrafana(days int) view.File {
	return view.File{Data: []byte("Time,bytes/s\n" + strings.Join(everyFiveMinutes(days, "%d000,%f"), "\n"))}
}

// fromPrometheus has one result for each set of labels.
func fromPrometheus(days int, labels ...string) view.File {
	var results []string
	for _, l := range labels {
		results = append(results, `{"metric":{`+l+`},"values":[`+strings.Join(everyFiveMinutes(days, `[%d,"%f"]`), ",")+`]}`)
	}
	return view.File{Data: []byte(`{"status":"success","data":{"resultType":"matrix","result":[` + strings.Join(results, ",") + `]}}`)}
}

const twoTopics = ordersPlan + "&more.topics=clicks,6,3,100kB/s,,retention.ms=1d"

func (p *paster) useSeriesFor(row int, series view.File) {
	p.t.Helper()
	p.Page.Paste([]view.File{series})
	p.handle(ui.Event{Act: ui.ActInput, Key: "paste-series-topic", Value: fmt.Sprint(row)})
	require.True(p.t, p.choose("paste-series"), p.dialog())
	p.render()
}

// checkLink checks that the plan has a link, which opens the same plan.
func (p *paster) checkLink(when string) {
	p.t.Helper()
	shared := p.Page.Store.SharedLink()
	require.Empty(p.t, shared.NoLink, when)
	state, problems := link.Parse(shared.Fragment)
	assert.Empty(p.t, problems, when)
	assert.True(p.t, view.DocumentOfLink(state).Equal(*p.Page.Store.Plan.Document), when)
}

func TestAWeekAtFiveMinutesKeepsItsPeakAndHasALink(t *testing.T) {
	t.Parallel()
	for row := testsize.Pick(1, 0); row < 2; row++ {
		var verdicts []verdict
		for _, week := range []view.File{fromGrafana(7), fromPrometheus(7, `"topic":"orders"`), fromPrometheus(7, "")} {
			p := newPaster(t, twoTopics)
			p.useSeriesFor(row, week)
			require.Len(t, p.seriesLines(), 1)
			assert.Contains(t, p.seriesLines()[0].text(), "196 MB/s")
			p.checkLink("a new cluster")
			verdicts = append(verdicts, p.verdict())
			if len(verdicts) == 1 {
				verdicts = append(verdicts, newPaster(t, p.Page.Store.SharedLink().Fragment).verdict())
			}
		}
		assert.NotZero(t, verdicts[0].Peak)
		assert.Equal(t, []verdict{verdicts[0], verdicts[0], verdicts[0], verdicts[0]}, verdicts)
	}
}

func TestAChangeWithAWeekAtFiveMinutesHasALink(t *testing.T) {
	testsize.Slow(t)
	t.Parallel()
	inRecords := view.File{Data: []byte("Time,records/s\n" + strings.Join(everyFiveMinutes(7, "%d000,%.0fe-5"), "\n"))}
	for row := range 2 {
		for _, week := range []view.File{fromGrafana(7), inRecords} {
			p := newPaster(t, twoTopics)
			p.Page.Store.Plan.SwitchToChange()
			p.useSeriesFor(row, week)
			p.checkLink("unchanged")
			for _, tried := range []string{"2x", "5MB/s"} {
				p.Page.Store.Plan.Enter(view.RowField(row, store.PerTopic), tried)
				p.checkLink(tried)
			}
		}
	}

	p := newPaster(t, twoTopics)
	p.Page.Store.Plan.SwitchToChange()
	p.useSeriesFor(0, fromGrafana(7))
	p.useSeriesFor(1, fromGrafana(7))
	p.checkLink("two weeks")
}

func TestAMergedSeriesStatesThePeakOfItsFile(t *testing.T) {
	testsize.Slow(t)
	t.Parallel()
	for _, series := range []view.File{fromGrafana(14), fromPrometheus(30, `"topic":"orders"`)} {
		p := newPaster(t, ordersPlan)
		p.Page.Paste([]view.File{series})
		assert.Regexp(t, `(?s)Peak.*196 MB/s.*Period.*merged.*peak of 196 MB/s`, p.dialog())
		require.True(t, p.choose("paste-series"))
		p.render()
		assert.Contains(t, p.seriesLines()[0].text(), "196 MB/s")
		p.checkLink("merged")
	}
}

func TestTheRangeOfSeveralTopicsGivesTheirAverages(t *testing.T) {
	t.Parallel()
	p := newPaster(t, twoTopics)
	p.Page.Paste([]view.File{fromPrometheus(1, `"topic":"orders"`, `"topic":"clicks"`)})
	assert.Contains(t, p.dialog(), "is the average")
	require.True(t, p.choose("paste-add"), p.dialog())
	for i, retention := range []string{"3d", "1d"} {
		settings := p.Page.Store.Plan.Document.Topics[i].Settings
		assert.Regexp(t, `^4[45]`, settings.Get(store.PerTopic))
		assert.Equal(t, retention, settings.Get("retention.ms"))
	}
	assert.Equal(t, "fails", p.status())
}

func TestASeriesEndsOnlyTheGrowthOfItsTopic(t *testing.T) {
	t.Parallel()
	const growth = "produce.growth"
	series := twoDays("bytes/s", "")
	for _, fragment := range []string{ordersPlan, twoTopics} {
		for _, field := range []string{growth, view.RowField(0, growth), "try:" + growth, view.TodayField(growth), view.TodayField(view.RowField(0, growth))} {
			p := newPaster(t, fragment)
			key, isTried := strings.CutPrefix(field, "try:")
			if isTried || view.IsTodayField(field) {
				p.Page.Store.Plan.SwitchToChange()
			}
			p.Page.Store.Plan.Enter(key, "5%")
			p.Page.Paste([]view.File{series})
			p.handle(ui.Event{Act: ui.ActInput, Key: "paste-series-topic", Value: "0"})
			assert.Contains(t, p.dialog(), "the growth of 5% no longer applies", field)
			assert.NotContains(t, p.dialog(), "The other values stay", field)
			require.True(t, p.choose("paste-series"))
			p.render()
			assert.Empty(t, p.errors(), field)
			assert.Equal(t, "ok", p.status(), field)
			assert.Empty(t, p.Page.Store.Plan.GrowthOf(0), field)
			if row, _ := view.ParseField(key); fragment == twoTopics && row == view.ClusterRow {
				assert.Equal(t, "5%", p.Page.Store.Plan.GrowthOf(1), field)
				assert.Contains(t, p.seriesLines()[0].text(), "without growth", field)
			}
			p.checkLink(field)
		}
	}

	p := newPaster(t, twoTopics)
	p.Page.Store.Plan.Enter(view.RowField(1, growth), "5%")
	p.Page.Paste([]view.File{twoDays(summedColumn, "")})
	assert.Contains(t, p.dialog(), "The other values stay", "another topic grows")

	p = newPaster(t, "v=1&produce=1MB/s&partitions=12&retention.ms=3d&produce.growth=5%25")
	p.Page.Paste([]view.File{series})
	assert.Contains(t, p.dialog(), "the growth of 5% no longer applies")
	require.True(t, p.choose("paste-series"))
	p.render()
	assert.Empty(t, p.errors(), "on Partition")
}
