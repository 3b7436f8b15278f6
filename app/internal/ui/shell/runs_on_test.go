package shell

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/partsize/partsize/app/internal/store"
	"github.com/partsize/partsize/app/internal/view"
)

func TestChoosingAServiceKeepsTheFourFigures(t *testing.T) {
	t.Parallel()
	for name, v := range map[string]*visitor{"typed": growing(t), "example": visit(t, store.GrowthExample.Link())} {
		figures := func() []string { return []string{v.shows("today:disk"), v.shows(usedToday), v.shows(growthToday)} }
		typed, plan, headline := figures(), *v.Page.Store.Plan.Document, v.text("sentence")
		assert.Contains(t, v.text("cluster"), "Runs on", name)
		for _, service := range []string{"aiven", "apsaramq", "amazon-msk", "apsaramq"} {
			assert.Contains(t, v.field("service").choices(), service, name)
			v.enter("service", service)
			assert.Equal(t, typed, figures(), "%s on %s", name, service)
			assert.Equal(t, view.Fit, v.Page.Store.Plan.Document.Question, "%s on %s", name, service)
			assert.Empty(t, v.errors(), "%s on %s", name, service)
			brokers := v.find(func(c control) bool { return c.name() == "today:brokers" })
			assert.Equal(t, service == "apsaramq", brokers == nil, "%s on %s", name, service)
			assert.NotRegexp(t, "empty storage|brokers=\\d+ is ignored", control{v.main}.text(), "%s on %s", name, service)
		}
		v.enter("service", "")
		assert.True(t, v.Page.Store.Plan.Document.Equal(plan), name)
		assert.Equal(t, headline, v.text("sentence"), name)
	}
}

func TestTheFourFiguresGiveTheDateOfTheService(t *testing.T) {
	t.Parallel()
	for service, want := range map[string]struct{ date, level string }{
		"aiven": {"80 days", "95 %"}, "amazon-msk": {"93 days", "Full"}, "apsaramq": {"53 days", "85 %"},
	} {
		v := growing(t)
		v.enter("service", service)
		for _, v := range []*visitor{v, visit(t, v.Page.Store.Link())} {
			assert.Contains(t, v.text("sentence"), want.date, service)
			assert.Contains(t, v.text("picture"), want.level, service)
		}
	}
}

func TestAnInstanceNeedsNoBrokers(t *testing.T) {
	t.Parallel()
	for name, link := range map[string]string{"empty": store.EmptyChangeLink(), "example": store.GrowthExample.Link()} {
		v := visit(t, link)
		v.enter("service", "apsaramq")
		assert.NotContains(t, v.text("sentence"), "rokers", name)
		v.enter("today:disk", "4 TB")
		v.enter(growthToday, "15 GB a day")
		assert.Regexp(t, "^(Example|Enter your cluster)", v.text("sentence"), name)
		v.enter(usedToday, "2.6 TB")
		assert.Regexp(t, "^At this growth.* 53 days", v.text("sentence"), name)
	}
}
