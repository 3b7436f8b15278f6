package answer_test

import (
	"bytes"
	"encoding/csv"
	"encoding/json"
	"fmt"
	"maps"
	"math/rand/v2"
	"os"
	"slices"
	"strconv"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/calc/answer"
	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/internal/base/testsize"
	"github.com/partsize/partsize/calc/inventory"
	"github.com/partsize/partsize/calc/units"
)

// csvCurves is the last column of a CSV: for each log directory as BROKER:PATH, and as the highest of them in each interval.
type csvCurves struct {
	byDir    map[string][]float64
	highest  []float64
	ends     []units.Millis
	firstLow float64 // of the first row
}

func csvCurvesOf(t *testing.T, s *answer.Scenario, q answer.Question) (*answer.Answer, csvCurves) {
	t.Helper()
	a, err := answer.Ask(t.Context(), s, q)
	require.NoError(t, err)
	var text bytes.Buffer
	require.NoError(t, a.Write(&text, answer.CSV))
	rows, err := csv.NewReader(&text).ReadAll()
	require.NoError(t, err)
	c := csvCurves{byDir: map[string][]float64{}}
	c.firstLow, _ = strconv.ParseFloat(rows[1][len(rows[1])-2], 64)
	for i, row := range rows[1:] {
		high, err := strconv.ParseFloat(row[len(row)-1], 64)
		require.NoError(t, err)
		if row[0] != rows[i][0] {
			end, _ := strconv.ParseInt(row[1], 10, 64)
			c.highest, c.ends = append(c.highest, 0), append(c.ends, units.Millis(end))
		}
		c.highest[len(c.highest)-1] = max(c.highest[len(c.highest)-1], high)
		if len(row) == 6 {
			c.byDir[row[2]+":"+row[3]] = append(c.byDir[row[2]+":"+row[3]], high)
		}
	}
	return a, c
}

func (c csvCurves) at(t units.Millis) float64 {
	i, _ := slices.BinarySearch(c.ends, t)
	return c.highest[i]
}

func TestTheCSVOfAGrowthRisesFromToday(t *testing.T) {
	t.Parallel()
	for _, service := range []string{"", "amazon-msk", "aiven"} {
		in := answer.InputOf("brokers=3", "disk=2000GB", "disk.used=40%", "disk.growth=2GB/day")
		in.Service = service
		_, c := csvCurvesOf(t, answer.Load(in), answer.Cluster{})
		assert.Len(t, c.byDir, 3, service)
		for dir, curve := range c.byDir {
			assert.InEpsilon(t, 800e9, curve[0], 0.01, "%s %s", service, dir)
			assert.InEpsilon(t, 800e9+365*2e9, curve[len(curve)-1], 0.01, "%s %s", service, dir)
		}
		assert.InEpsilon(t, 1000e9, c.at(100*units.Day), 0.01, service)
	}
}

func TestTheCSVOfAnInstanceIsOneCurve(t *testing.T) {
	t.Parallel()
	in := answer.InputOf("storage=3000GB", "disk.used=40%", "disk.growth=2GB/day")
	in.Service = "apsaramq"
	_, c := csvCurvesOf(t, answer.Load(in), answer.Cluster{})
	assert.Equal(t, []string{":"}, slices.Collect(maps.Keys(c.byDir)))
	assert.InEpsilon(t, 1200e9, c.highest[0], 0.01)
	assert.InEpsilon(t, 1400e9, c.at(100*units.Day), 0.01)
}

func TestTheCSVOfAChangeKeepsTheLevelOfEachDisk(t *testing.T) {
	t.Parallel()
	data, err := os.ReadFile("../../docs/examples/snapshot.json")
	require.NoError(t, err)
	today := answer.Load(answer.Input{Files: []inventory.Source{{Name: "snapshot.json", Data: data}}})
	_, measured := csvCurvesOf(t, today, answer.Cluster{})
	plan, err := today.NewDocument()
	require.NoError(t, err)
	orders := slices.IndexFunc(plan.Topics, func(r answer.DocumentRow) bool { return r.Name == "orders" })
	plan.Topics[orders].Settings = plan.Topics[orders].Settings.With("retention.ms", "1d")
	_, changed := csvCurvesOf(t, answer.LoadDocument(plan, answer.Input{}), answer.Cluster{})
	require.Len(t, changed.byDir, 6)
	for dir, curve := range changed.byDir {
		assert.InEpsilon(t, measured.byDir[dir][0], curve[0], 0.03, dir)
		assert.Less(t, slices.Min(curve), 0.9*curve[0], "%s has replicas of orders", dir)
	}
}

// dashboardPlan returns one side of a saved plan for the figures of a dashboard.
func dashboardPlan(question string, brokers, gigabytes int, settings map[string]string) map[string]any {
	return map[string]any{
		"format": "partsize-cluster/1", "question": question, "settings": settings,
		"brokers": []any{map[string]any{"count": brokers, "size": fmt.Sprint(gigabytes, "GB")}},
		"topics":  []any{map[string]any{"name": "", "partitions": "auto"}},
	}
}

func TestTheCSVOfAChangeIsTheCurveOfItsPicture(t *testing.T) {
	t.Parallel()
	for seed := range testsize.Pick(16, 120) {
		random := rand.New(rand.NewPCG(uint64(seed), 182))
		brokers, size, percent := 3+random.IntN(6), 500+random.IntN(4000), 30+random.IntN(45)
		today := map[string]string{"disk.used": fmt.Sprint(percent, "%"), "retention.ms": "7d", "replication.factor": "2"}
		if random.IntN(2) == 0 {
			today["disk.growth"] = fmt.Sprint(1+size/1000, "GB/day")
		}
		tried, question, count, disk := maps.Clone(today), "fit", brokers, size
		switch seed % 4 {
		case 0:
			count += []int{-1, 1, 3}[random.IntN(3)]
		case 1:
			disk += 100 + random.IntN(2000)
		case 2:
			tried["retention.ms"] = fmt.Sprint([]int{2, 5, 9, 20}[random.IntN(4)], "d")
		case 3:
			tried["retention.ms"], question = "10d", "disk"
		}
		plan := dashboardPlan(question, count, disk, tried)
		plan["baseline"] = dashboardPlan("fit", brokers, size, today)
		data, err := json.Marshal(plan)
		require.NoError(t, err)
		s := answer.Load(answer.Input{Files: []inventory.Source{{Name: "plan.json", Data: data}}})
		a, c := csvCurvesOf(t, s, s.Question())

		used := float64(size) * float64(percent) * 1e7
		drawn := a.Plan().Cases[0].Course
		assert.InEpsilon(t, max(used, float64(drawn[0])), c.highest[0], 0.01, "%s", data)
		if question == "fit" {
			assert.Len(t, c.byDir, count, "%s", data)
			assert.InEpsilon(t, min(used, float64(drawn[0])), c.firstLow, 0.01, "%s", data)
		}
		require.Len(t, c.highest, len(drawn), "%s", data)
		for i := 1; i < len(drawn); i++ {
			require.InEpsilon(t, float64(drawn[i]), c.highest[i], 0.001, "interval %d of %s", i, data)
		}
	}
}

func TestTheCSVOfATieredTopicHasItsRemoteStorage(t *testing.T) {
	t.Parallel()
	in := answer.InputOf("produce=1MB/s", "remote.storage.enable=true", "local.retention.ms=1h", "horizon=2d")
	a, c := csvCurvesOf(t, answer.Load(in), answer.Partition{})
	assert.EqualValues(t, a.Detail.(*core.Answer).Timeline.Peak().Remote.Bytes, slices.Max(c.highest))
	assert.InEpsilon(t, 2*86.4e9, slices.Max(c.highest), 0.02)
}
