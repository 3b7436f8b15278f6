package shell

import (
	"fmt"
	"maps"
	"math/rand/v2"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/maxence-charriere/go-app/v10/pkg/app"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"golang.org/x/net/html"

	"github.com/partsize/partsize/app/internal/store"
	"github.com/partsize/partsize/app/internal/testsize"
	"github.com/partsize/partsize/app/internal/ui"
	"github.com/partsize/partsize/app/internal/ui/share"
	"github.com/partsize/partsize/app/internal/view"
	"github.com/partsize/partsize/calc/link"
)

// releasedOptions are those that the page reads from released links, but never writes. app/testdata/links pins them.
var releasedOptions = []string{
	link.Change, link.Baseline, link.Example, "main.row", link.ServiceTopics, link.TieredTopics, link.ClusterBrokers, link.ClusterDirs,
	link.ClusterTopics, link.ClusterFeed, link.ClusterWhere, link.ClusterAt, link.ClusterFrom, link.ClusterReplica, link.ClusterBase,
}

// memory is a browser's storage.
type memory map[string]string

func (m memory) Keys() []string            { return slices.Sorted(maps.Keys(m)) }
func (m memory) Get(key string) string     { return m[key] }
func (m memory) Remove(key string)         { delete(m, key) }
func (m memory) Set(key, text string) bool { m[key] = text; return true }

// browse opens an address without drawing the page.
func browse(t *testing.T, local memory, fragment string) *visitor {
	v := &visitor{t: t}
	v.Shell = New(store.New(v), func(func()) {}, "#"+fragment, false)
	v.Page.Store.UseStorage(local, memory{})
	v.Page.Store.Open(fragment)
	return v
}

// verdictOf returns the headline, the status and the levels of an answer, which may be nil.
func verdictOf(plan *view.PlanAnswer) []any {
	if plan == nil {
		return nil
	}
	verdict := []any{plan.Headline.String(), plan.Status, plan.Level, plan.UsageToday, plan.Solved}
	for _, c := range plan.Cases {
		verdict = append(verdict, c.Figure)
	}
	for _, bar := range plan.Bars {
		verdict = append(verdict, bar.Share)
	}
	return verdict
}

// handedOver is what leaves the page.
type handedOver struct {
	link, report string
	card         view.Card
}

var linkInReport = regexp.MustCompile(`#(v=1[^\s>]*)\)`)

// handOver opens Share and Export.
func (v *visitor) handOver() (h handedOver) {
	v.handle(ui.Event{Act: share.ActOpen, DOM: app.Event{Value: app.Null()}})
	v.Page.SetOpen("export-menu", true)
	page, err := html.Parse(strings.NewReader(app.HTMLString(v.Render())))
	require.NoError(v.t, err)
	for n := range page.Descendants() {
		if c := (control{n}); c.attribute("id") == "share-link" {
			_, h.link, _ = strings.Cut(strings.TrimSuffix(c.attribute("data-text"), "]"), "#")
		}
	}
	var report view.Export
	for panel, data := range map[string]any{view.ReportPanel.Name: &report, view.CardPanel.Name: &h.card} {
		if response, asked := v.responses[panel]; asked {
			require.NoError(v.t, view.DecodeData(response.Data, data))
		}
	}
	h.report = report.Text
	return h
}

// checkWaysOut checks that everything that leaves the page reopens the answer of the open plan. It returns the link.
func (v *visitor) checkWaysOut(local memory) string {
	t, shown := v.t, verdictOf(v.answer())
	reopens := func(way string, opened *visitor) {
		t.Helper()
		if assert.Empty(t, opened.Page.Store.LinkProblems, "%s of %s", way, v.Page.Store.Link()) && !opened.Page.Store.Plan.Document.Equal(*v.Page.Store.Plan.Document) {
			assert.Equal(t, shown, verdictOf(opened.answer()), "%s of %s", way, v.Page.Store.Link())
		}
	}
	h := v.handOver()
	if assert.NotEmpty(t, h.link, "Share has no link for %s", v.Page.Store.Link()) {
		reopens("Share's link", browse(t, memory{}, h.link))
	}
	if found := linkInReport.FindStringSubmatch(h.report); assert.NotNil(t, found, "the report has no link for %s", v.Page.Store.Link()) {
		reopens("the report's link", browse(t, memory{}, found[1]))
	}
	if v.Page.Store.Text(link.Service) != view.AllServices && assert.Empty(t, h.card.Problems, "the card of %s", v.Page.Store.Link()) {
		reopens("the card's link", browse(t, memory{}, h.card.Link))
		assert.Contains(t, strings.Join(strings.Fields(h.card.Text), " "), strings.Join(strings.Fields(shown[0].(string)), " "), "the card of %s", v.Page.Store.Link())
	}
	v.Page.Store.Plan.Save(func(file string) {
		saved, err := view.DecodeDocument("plan.json", []byte(file))
		require.NoError(t, err, v.Page.Store.Link())
		opened := browse(t, memory{}, newPlan)
		opened.Page.OpenPlan(saved)
		reopens("the saved file", opened)
	})
	if v.Page.Store.Keep(); len(local) > 0 { // the plan of a link is kept once it is edited
		reopens("the kept plan", browse(t, local, store.KeptAddress(v.Page.Store.Plan.ID)))
	}
	return h.link
}

// checkLog is [visitor.checkWaysOut] for the log of a row, whose answer follows from its state.
func (v *visitor) checkLog(row int) string {
	v.Page.Store.Plan.Solved = v.answer().Solved
	v.Page.Store.Handover.OpenLog(row)
	v.Page.Store.Partition.SetTry("segment.ms", "6h")
	v.Page.Store.Set(link.Record, "1h")
	v.Page.Store.Partition.Cursor = 1 << 27
	fragment := v.Page.Store.SharedLink().Fragment
	assert.Equal(v.t, v.Page.Store.Link(), fragment)
	assert.Equal(v.t, v.Page.Store.Link(), browse(v.t, memory{}, fragment).Page.Store.Link())
	return fragment
}

// keysIn returns the keys of the open plan, and those of its link.
func keysIn(plan *view.Document, fragment string) (keys []string) {
	pairs := slices.Concat(link.Decode(fragment), plan.Cluster)
	for _, row := range plan.Topics {
		pairs = append(pairs, row.Settings...)
	}
	for _, p := range pairs {
		keys = append(keys, p.Key)
	}
	return keys
}

// Each plan gets some of the keys that no earlier one has had, until none is left.
func TestEveryWayOutOfThePageReopensItsAnswer(t *testing.T) {
	t.Parallel()
	for seed := range uint64(testsize.Draws(1, 12)) {
		t.Run(fmt.Sprint(seed), func(t *testing.T) {
			t.Parallel()
			const mostPlans, keysPerPlan = 48, 16
			r := rand.New(rand.NewPCG(seed, 0))
			undrawn := slices.DeleteFunc(linkKeys(), func(key string) bool { return slices.Contains(releasedOptions, key) })
			for n := 0; n < mostPlans && (n < len(planShapes) || len(undrawn) > 0); n++ {
				local := memory{}
				p := &planner{browse(t, local, store.EmptyChangeLink()), r}
				planShapes[n%len(planShapes)](p)
				require.NotNil(t, p.answer(), p.Page.Store.Link())
				keys := slices.DeleteFunc(shuffled(r, undrawn), func(key string) bool { return !hasField(key) || n < len(planShapes) && isServiceOption(key) })
				keys = keys[:min(len(keys), keysPerPlan)]
				if n >= len(planShapes) { // the first plan of each shape keeps its question
					p.attempt(func() { otherEdits[(n+int(seed))%len(otherEdits)](p) })
				}
				if i := slices.IndexFunc(keys, isServiceOption); i >= 0 {
					p.attempt(func() { p.runOnServiceWith(keys[i]) })
				}
				p.enterKeys(keys)
				drawn := keysIn(p.Page.Store.Plan.Document, p.checkWaysOut(local))
				if rows := len(view.TopicsOf(p.Page.Store.Plan.Document)); rows > 0 {
					drawn = append(drawn, keysIn(p.Page.Store.Plan.Document, p.checkLog(rows-1))...)
				}
				undrawn = slices.DeleteFunc(undrawn, func(key string) bool { return slices.Contains(drawn, key) })
				t.Logf("%d keys are left after plan %d, such as %v", len(undrawn), n, undrawn[:min(len(undrawn), 5)])
			}
			assert.Empty(t, undrawn, "no plan with these keys has an answer; add a value or a shape that suits them")
		})
	}
}

// hasField reports whether a user types the value of a key.
func hasField(key string) bool {
	return key != link.Service && key != link.Plan && (store.IsClusterKey(key) || view.IsObserved(key) || key == view.NameKey)
}

func TestAUsageLimitAloneIsNoChangeOnThePageOrOnItsCard(t *testing.T) {
	t.Parallel()
	for _, typed := range []string{"", "max.disk.usage=75%"} {
		local := memory{}
		p := &planner{visitor: browse(t, local, store.EmptyChangeLink())}
		planShapes[len(planShapes)-1](p)
		p.Page.Store.Plan.SwitchToChange()
		p.typeAll(0, typed)
		assert.Contains(t, p.answer().Headline.String(), "The data fits", typed)
		p.checkWaysOut(local)
	}
}
