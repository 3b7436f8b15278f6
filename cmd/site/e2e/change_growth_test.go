package e2e

import (
	"strings"
	"testing"
)

func TestAChangeBesideAGrowthShowsItsLevelAndBothDates(t *testing.T) {
	detail(t)
	const today = " disk=4TB disk.used=2.6TB disk.growth=15GB/day retention=7d --with "
	for _, c := range firstIfShort([]struct{ service, arguments, cut, enlarged string }{
		{"", "brokers=6", "47 %", "43 %"},
		{"aiven", "--service aiven brokers=6", "47 %", "43 %"},
		{"apsaramq", "--service apsaramq", "48 %", "44 %"},
	}) {
		t.Run(c.arguments, func(t *testing.T) {
			p := typeDashboard(t)
			saysAsCLI := func(change string) {
				t.Helper()
				p.waitText("#sentence .title", strings.Join(strings.Fields(askCLI(t, repo, "compare "+c.arguments+today+change).Headline), " "))
			}
			if c.service != "" {
				p.fill("service", c.service)
			}
			p.typeAll("today.retention.ms=7d retention.ms=5d")
			saysAsCLI("retention=5d")
			p.waitText("#picture", "After "+c.cut)
			p.wait(`/Without|No change/.test($("#picture").textContent)`)

			p.fill("retention.ms", "")
			p.fill("disk", "6TB")
			saysAsCLI("disk=6TB")
			p.waitText("#picture", "After "+c.enlarged)
		})
	}
}
