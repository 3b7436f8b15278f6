package shell

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/app/internal/view"
)

// This file checks that another question, tab or kind of plan changes nothing else.

func (v *visitor) selectsBalanced() bool {
	v.t.Helper()
	pressed := v.find(func(c control) bool {
		return c.attribute("data-key") == view.PlacementKey && c.attribute("aria-pressed") == "true"
	})
	require.Len(v.t, pressed, 1, v.text("sentence"))
	return pressed[0].attribute("data-value") == view.Balanced
}

func TestSolveForKeepsThePlacement(t *testing.T) {
	t.Parallel()
	const uneven = "brokers=6&disk=2TB&topic.name=a&topic.produce=1MB/s&retention.ms=7d&partitions=2&replication.factor=2&more.topics=b,2,2,1MB/s;c,2,2,1MB/s"
	seen := map[bool]bool{}
	for _, start := range []string{"view=cluster&c-source=scenario&", "view=sizing&"} {
		v := visit(t, start+uneven)
		first := v.selectsBalanced()
		seen[first] = true
		for _, question := range []string{"Retention", "Does it fit?", "Disk size", "Brokers"} {
			assert.Equal(t, first, v.click(question).selectsBalanced(), start+question)
		}
	}
	assert.Len(t, seen, 2, "each placement has led")
	assert.Empty(t, visit(t, "view=sizing").click("Retention").Page.Store.Text(view.PlacementKey), "there was no choice")
}

func TestPlanOfAScanKeepsItsForecast(t *testing.T) {
	t.Parallel()
	v := visit(t, "view=running")
	const dates = "3 to 6 days"
	require.Contains(t, v.text("sentence"), dates)
	const size = "6.10 TiB"
	require.Contains(t, v.text("findings"), size)
	v.click(view.PlanLink)
	assert.Contains(t, v.text("sentence"), dates)
	assert.Contains(t, v.text("picture"), "Full in 3 to 6 d")
	assert.Equal(t, "30d", v.Page.Store.Text("horizon"))
	assert.Contains(t, v.text("fixes"), "Disks of "+size)
	v.click("Disks of")
	assert.NotContains(t, v.text("sentence"), dates)
	assert.Contains(t, v.text("sentence"), "71 %", "after 30 days at the mean throughput")
	assert.Equal(t, "27 %", v.usage(), "82 % of 2 TiB")
	assert.Contains(t, v.text("cluster"), "before further growth")
}

func TestChangeAtAServiceKeepsItsFields(t *testing.T) {
	t.Parallel()
	for service, key := range map[string]string{"ibm": "storage", "apsaramq": "disk"} {
		v := visit(t, "view=service&topic.produce=1MB/s&retention.ms=3d&partitions=12&retention.bytes=20GB&service="+service+"&"+key+"=2TB")
		v.click("Change a running cluster")
		assert.Equal(t, "2TB", v.shows(view.TodayField(key)), service)
		assert.NotContains(t, v.text("cluster"), "Brokers", service)
		assert.NotContains(t, v.text("settings"), "80% limit", service)
		assert.Empty(t, v.fill(key+"=4").errors(), service)
	}
}

func TestBothKindsOfPlanNameTheirFixesAlike(t *testing.T) {
	t.Parallel()
	v := visit(t, "view=cluster&c-source=scenario&brokers=6&disk=4TB&topic.produce=12MB/s&partitions=84&replication.factor=3&retention.ms=7d")
	assert.NotContains(t, v.text("fixes"), "existing topics")
	for _, kind := range []string{"New cluster", "Change a running cluster"} {
		for _, words := range []string{`Disks of [\d.]+ TB`, `\d brokers`, `Keep topic for \d`, "Deletes records"} {
			assert.Regexp(t, words, v.click(kind).text("fixes"), kind)
		}
	}
	assert.Contains(t, v.text("fixes"), "existing topics need a reassignment")
	measured := visit(t, "view=cluster&c-source=scenario&brokers=6&disk=4TB&topic.size=22TB&partitions=84&replication.factor=3&retention.ms=7d")
	assert.Contains(t, measured.text("fixes"), "existing topics need a reassignment")
}

func TestTheReadingOfANameFollowsTheHeadline(t *testing.T) {
	t.Parallel()
	const fits = "view=cluster&c-source=scenario&topic.produce=1MB/s&retention.ms=4d&partitions=6&brokers=6&disk=6TB&"
	assert.Contains(t, visit(t, fits+"disk.usage=70%25").text("sentence"), "disk.used")
	assert.NotContains(t, visit(t, fits+"max.disk.usage=70%25").text("sentence"), "disk.used")
}
