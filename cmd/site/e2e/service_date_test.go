package e2e

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestFourFiguresGiveTheDateOfAService(t *testing.T) {
	journey(t)
	const figures = " disk=4TB disk.used=2.6TB disk.growth=15GB/day"
	for _, c := range firstIfShort([]struct{ service, brokers, date, level string }{
		{"aiven", " brokers=6", "80 days", "95 %"}, // 3.8 TB
		{"amazon-msk", " brokers=6", "93 days", "Full"},
		{"apsaramq", "", "53 days", "85 %"}, // 3.4 TB
	}) {
		t.Run(c.service, func(t *testing.T) {
			headline := strings.Join(strings.Fields(askCLI(t, repo, "check --service "+c.service+c.brokers+figures).Headline), " ")
			require.Contains(t, headline, c.date)
			answers := func(p *tab) {
				p.t.Helper()
				p.waitText("#sentence .title", headline)
				p.waitText("#picture", c.level)
				p.waitValue(field("service"), c.service)
				p.waitValue(field("today.disk"), "4 TB")
				p.waitValue(field("today.disk.used"), "2.6 TB")
				p.waitValue(field("today.disk.growth"), "15 GB a day")
				assert.Equal(p.t, c.brokers != "", p.count(field("today.brokers")) > 0, "the field for the brokers")
			}
			p := typeDashboard(t)
			assert.True(t, p.is(`$("#cluster #f-service").checkVisibility()`), "the service is in no fold")
			p.fill("service", c.service)
			answers(p)
			p.run(recordExports)
			file := p.export("#plan-save")
			p.click("#share")
			p.wait(`$("#share-link")?.value`)
			link := p.value("#share-link")

			t.Run("link", func(t *testing.T) { answers(newTab(t).load(link)) })
			t.Run("saved plan", func(t *testing.T) {
				p := visit(t, planLink)
				p.drop("plan.json", file)
				answers(p)
			})
		})
	}
}
