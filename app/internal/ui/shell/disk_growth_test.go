package shell

import (
	"fmt"
	"math/rand/v2"
	"regexp"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/app/internal/store"
	"github.com/partsize/partsize/app/internal/view"
)

const usedToday, growthToday = "today:disk.used", "today:disk.growth"

// growing has 1.4 TB free on each disk, which last for 93 days.
func growing(t *testing.T) *visitor {
	v := sixBrokers(t)
	v.enter(usedToday, "2.6 TB")
	v.enter(growthToday, "15 GB a day")
	return v
}

func TestFourFiguresGiveADateAndAreKeptAsTyped(t *testing.T) {
	t.Parallel()
	typed := growing(t)
	file, err := view.DecodeDocument("plan.json", typed.Page.Store.Plan.Document.Encode())
	require.NoError(t, err)
	opened := visit(t, store.EmptyChangeLink())
	opened.Page.OpenPlan(file)
	opened.render()
	switched := growing(t).click("New cluster")
	assert.Empty(t, switched.Page.Store.Plan.Document.Cluster.Get(view.DiskGrowth), "nobody has observed a new cluster")

	for name, v := range map[string]*visitor{"typed": typed, "link": visit(t, typed.Page.Store.Link()), "file": opened, "switched": switched.click("Change a running")} {
		assert.True(t, v.Page.Store.Plan.Document.Equal(*typed.Page.Store.Plan.Document), name)
		assert.Equal(t, []string{"2.6 TB", "15 GB a day"}, []string{v.shows(usedToday), v.shows(growthToday)}, name)
		assert.Contains(t, v.text("cluster"), "= 65 %", name)
		assert.Contains(t, v.text("sentence"), "93 days", name)
		assert.Contains(t, v.text("picture"), "93 days full", name)
	}
	assert.Regexp(t, `10\.[12] TB`, typed.click("Disk size").text("sentence"))
}

func TestTryLeavesTheDiskGrowthToTheHeadline(t *testing.T) {
	t.Parallel()
	v := growing(t).fill("disk=12")
	assert.Equal(t, "22 %", v.usage(), "2.6 TB of 12 TB")
	assert.Contains(t, v.text("cluster"), "before further growth")
	assert.Contains(t, v.text("sentence"), "67 %", "2.6 TB and 365 × 15 GB")

	onlyToday := *v.Page.Store.Plan.Document
	onlyToday.Cluster = onlyToday.Cluster.Without(view.DiskGrowth)
	assert.Contains(t, visit(t, view.Fragment(view.LinkOfDocument(onlyToday))).text("sentence"), "67 %", "a change does not end the growth")

	assert.Equal(t, "22 %", v.fill(growthToday+"=0").usage())
	assert.NotContains(t, v.text("sentence"), "stopped growing")
	assert.Contains(t, v.fill(growthToday+"=").text("sentence"), "The usage has stopped growing")
}

func TestPlainNumbersKeepTheUnitOfUsageAndGrowth(t *testing.T) {
	t.Parallel()
	v := visit(t, store.EmptyChangeLink())
	for _, c := range []struct{ field, shown, typed, want string }{
		{usedToday, "", "65", "65%"},
		{usedToday, "", "0.65", "65%"},
		{usedToday, "65%", "2.6", "2.6%"},
		{usedToday, "2.6 TB", "3", "3TB"},
		{usedToday, "2.6 TB", "0.9", "90%"}, // the fuller of its two readings
		{usedToday, "2.6 TB", "70%", "70%"},
		{usedToday, "800GiB", "90", "90%"},
		{growthToday, "", "15", "15GB/day"},
		{growthToday, "", "15 GiB", "15 GiB/day"},
		{growthToday, "", "15000000000", "15000000000B/day"},
		{growthToday, "15 GB a day", "20", "20 GB a day"},
		{growthToday, "15 GB a day", "0", "0"},
		{growthToday, "100GB/week", "1TB", "1TB/week"},
		{growthToday, "400 GB per month", "1 TB", "1 TB per month"},
	} {
		v.enter(c.field, c.shown)
		v.enter(c.field, c.typed)
		assert.Equal(t, c.want, v.shows(c.field), "%+v", c)
	}
}

func TestAWrongUsageOrGrowthIsMarkedAtItsField(t *testing.T) {
	t.Parallel()
	for _, c := range []struct{ field, text, want string }{
		{"today:produce.growth", "15GB/day", "“Disk growth”"},
		{"today:produce.growth", "450 GB", "“Disk growth”"},
		{"produce.growth", "15 GB a day", "“Disk growth”"},
		{growthToday, "5%", "Disk growth today"},
		{growthToday, "fast", "Disk growth today"},
		{usedToday, "15.6 TB", "more than one disk holds"},
	} {
		v := growing(t)
		v.enter(c.field, c.text)
		assert.Equal(t, "true", v.field(c.field).attribute("aria-invalid"), "%+v", c)
		require.Len(t, v.errors(), 1, "%+v", c)
		assert.Contains(t, v.errors()[0], c.want)
	}
	v := visit(t, store.PlanExamples[0].Link()).fill("produce.growth=15GB/day")
	assert.Contains(t, fmt.Sprint(v.errors()), "select “Change a running cluster”")
	assert.Empty(t, v.fill("produce.growth=5").errors())
}

func TestDfCarriesItsDateOverToPlan(t *testing.T) {
	t.Parallel()
	random, date := rand.New(rand.NewPCG(1, 2)), regexp.MustCompile(`\d+ days`)
	for range 8 {
		df, leastFree := "$ df -k\nFilesystem 1K-blocks Used Available Use% Mounted on\n", int64(1<<62)
		for i := range 1 + random.IntN(3) {
			size := 200e6 + random.Int64N(4e9)
			used, reserved := size*(30+random.Int64N(60))/100, size/20*random.Int64N(2)
			df += fmt.Sprintf("/dev/sdb%d %d %d %d %d%% /data%[1]d\n", i, size, used, size-used-reserved, 100*used/(size-reserved)+1)
			leastFree = min(leastFree, size-used-reserved)
		}
		days := 15 + random.Int64N(70)
		v := visit(t, store.ExampleCluster)
		v.Page.Store.Running.Open([]view.File{{Data: []byte(df)}})
		v.Page.Store.Running.SetWhatIfs("", view.Pair{Key: view.DiskGrowth, Value: fmt.Sprintf("%dKiB/day", leastFree*10/(10*days+2))})
		v.render()
		want := fmt.Sprintf("%d days", days)
		require.Contains(t, date.FindAllString(v.text("sentence"), -1), want, df+v.text("sentence"))

		v = visit(t, v.find(func(c control) bool { return c.Data == "a" && c.text() == "Change a running cluster" })[0].attribute("href")[1:])
		assert.Contains(t, v.text("sentence"), "How many brokers")
		assert.True(t, v.field("today:brokers").is("needed"))
		assert.Contains(t, v.fill("today:brokers=3").text("sentence"), "full after "+want, "%s%v", df, v.Page.Store.Plan.Document.Cluster)
	}
}

func TestTheLevelOfAChangeStandsBesideTheDatesOfAGrowth(t *testing.T) {
	t.Parallel()
	const level = "Without further growth, the usage changes from"
	v := sixBrokers(t).fill("today:disk.used=55 today:disk.growth=1 today:retention.ms=7d")
	assert.NotContains(t, v.text("sentence"), level)
	assert.Contains(t, plain(v.fill("throughput.factor=+40%").text("sentence")), level+" 55 % to 77 %")
	assert.NotContains(t, v.fill("throughput.for=4d").text("sentence"), level, "a load that ends has its stages")
}
