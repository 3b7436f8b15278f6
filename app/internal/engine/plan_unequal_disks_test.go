package engine_test

import (
	"fmt"
	"math/rand/v2"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/app/internal/store"
	"github.com/partsize/partsize/app/internal/testsize"
	"github.com/partsize/partsize/app/internal/view"
	"github.com/partsize/partsize/calc/link"
	"github.com/partsize/partsize/calc/units"
)

// listedDisks is a running cluster with one disk per broker. Sizes are in GB.
type listedDisks struct {
	sizes, percents []float64
	replicas        int
	growth          float64 // of the fullest disk, per day
}

var twoSizes = listedDisks{sizes: []float64{2000, 2000, 4000, 4000}, percents: []float64{85, 62, 60, 41}, replicas: 1}

// drawListedDisks returns disks of which one is above the usage limit, and none holds more than one copy of the data.
func drawListedDisks(r *rand.Rand) (d listedDisks) {
	choices := [][]float64{{2000}, {2000, 4000}, {1000, 3000, 4000}, {1000, 8000}}[r.IntN(4)]
	for range 4 + r.IntN(4) {
		d.sizes, d.percents = append(d.sizes, choices[r.IntN(len(choices))]), append(d.percents, float64(15+r.IntN(65)))
	}
	d.percents[r.IntN(len(d.sizes))] = float64(84 + r.IntN(12))
	d.growth, d.replicas = float64(r.IntN(2)*(1+r.IntN(4))), 1+r.IntN(3)
	for slices.Max(d.held()) > sumOf(d.held())/float64(d.replicas) {
		d.replicas--
	}
	return d
}

func sumOf(all []float64) (sum float64) {
	for _, x := range all {
		sum += x
	}
	return sum
}

func (d listedDisks) held() (all []float64) {
	for i, size := range d.sizes {
		all = append(all, size*d.percents[i]/100)
	}
	return all
}

// evened returns the lowest usage in percent at which the disks hold the data, and what each then holds.
func (d listedDisks) evened() (percent float64, held []float64) {
	total := sumOf(d.held())
	for held = make([]float64, len(d.sizes)); sumOf(held) < total-0.001; {
		percent += 0.001
		for i, size := range d.sizes {
			held[i] = min(size*percent/100, total/float64(d.replicas))
		}
	}
	return percent, held
}

// copied returns what the disks hold above their even levels.
func (d listedDisks) copied() (sum float64) {
	_, even := d.evened()
	for i, held := range d.held() {
		sum += max(held-even[i], 0)
	}
	return sum
}

// grown returns the factor by which all data grows in a year.
func (d listedDisks) grown() float64 {
	return 1 + 365*d.growth/d.held()[slices.Index(d.percents, slices.Max(d.percents))]
}

func (d listedDisks) open(t *testing.T) *page {
	list := func(all []float64, unit string) string {
		return strings.ReplaceAll(strings.Trim(fmt.Sprint(all), "[]"), " ", unit+", ") + unit
	}
	today := link.Pairs{{Key: "brokers", Value: strconv.Itoa(len(d.sizes))}, {Key: "disk", Value: list(d.sizes, "GB")},
		{Key: view.UsedKey, Value: list(d.percents, "%")}, {Key: "replication.factor", Value: strconv.Itoa(d.replicas)}}
	if d.growth > 0 {
		today = today.With(view.DiskGrowth, fmt.Sprint(d.growth, "GB/day"))
	}
	p := open(t, store.EmptyChangeLink())
	for _, field := range today {
		p.Plan.Enter(view.TodayField(field.Key), field.Value)
	}
	return p
}

func inGB(t *testing.T, size string) float64 {
	t.Helper()
	bytes, err := units.ParseBytes(size)
	require.NoError(t, err)
	return float64(bytes) / 1e9
}

var copiedBytes = regexp.MustCompile(`copies (?:at least|about) ([\d.]+ \w*B)`)

// checkCopied reports whether an answer has the bytes to copy.
func (d listedDisks) checkCopied(t *testing.T, v *view.PlanAnswer) bool {
	match := copiedBytes.FindStringSubmatch(plain(slices.Concat(v.Causes, v.Details)...))
	if match != nil {
		assert.InEpsilon(t, d.copied(), inGB(t, match[1]), 0.015, "the bytes to copy")
	}
	return match != nil
}

// checkSwitch compares the figures beside the switch with arithmetic, before and after the balanced placement is selected.
func (d listedDisks) checkSwitch(t *testing.T) (hasCopied bool) {
	p := d.open(t)
	before := p.plan()
	p.Plan.Enter(view.PlacementKey, view.Balanced)
	after := p.plan()
	require.Len(t, before.Placements, 2)
	assert.Equal(t, before.Placements, after.Placements)
	even, _ := d.evened()
	for i, today := range []float64{even, slices.Max(d.percents)} {
		var shown float64
		_, err := fmt.Sscan(strings.ReplaceAll(plain(view.Plain(before.Placements[i].Figure)), ",", ""), &shown)
		require.NoError(t, err)
		assert.InDelta(t, today*d.grown(), shown, 1.1, before.Placements[i].Label)
	}
	assert.True(t, d.checkCopied(t, after))
	return d.checkCopied(t, before)
}

// checkDiskFix selects the fix with larger disks.
func (d listedDisks) checkDiskFix(t *testing.T, placement string) (found bool) {
	p := d.open(t)
	p.Plan.Enter(view.PlacementKey, placement)
	fixes := p.plan().Fixes
	i := slices.IndexFunc(fixes, func(fix view.Action) bool { return fix.Key == "disk" })
	if i < 0 {
		assert.Equal(t, view.OK, p.plan().Cases[0].Level, "disks that are too full have that fix")
		return false
	}
	sizes := strings.Split(link.Decode(fixes[i].Value).Get("disk"), ",")
	enough := slices.Max(d.held()) * d.grown() / 0.8 * 1.02
	for k, old := range d.sizes {
		size := inGB(t, sizes[k%len(sizes)])
		assert.GreaterOrEqual(t, size, old, "%s shrinks a disk", fixes[i].Label)
		assert.True(t, placement != "" || size <= max(old, enough), "%s buys more than any disk needs", fixes[i].Label)
	}
	p.press(fixes[i])
	assert.NotContains(t, []string{"fails", "tight"}, p.plan().Status, fixes[i].Label)
	return true
}

func TestEachListedDiskKeepsItsSizeInTheFigures(t *testing.T) {
	t.Parallel()
	var copies, fixes int
	for seed := range uint64(testsize.Pick(8, 40)) {
		d := drawListedDisks(rand.New(rand.NewPCG(seed, 3)))
		t.Run(fmt.Sprint(seed, d), func(t *testing.T) {
			if d.checkSwitch(t) {
				copies++
			}
			for _, placement := range []string{"", view.Balanced} {
				if d.checkDiskFix(t, placement) {
					fixes++
				}
			}
		})
	}
	assert.Greater(t, copies, 4)
	assert.Greater(t, fixes, 8)
}

func TestTheSwitchOfGrowingDisksKeepsItsFigures(t *testing.T) {
	t.Parallel()
	d := twoSizes
	d.sizes, d.growth = slices.Repeat([]float64{2000}, 4), 5
	d.checkSwitch(t)
	shown := d.open(t).plan().Placements
	assert.Equal(t, "129 %, 176 %", plain(view.Plain(shown[0].Figure+", "+shown[1].Figure)))
}

func TestDisksOfTwoSizes(t *testing.T) {
	t.Parallel()
	v := twoSizes.open(t).plan()
	assert.Regexp(t, "copies at least 68[67] GB", text(v.Brief))
	assert.Equal(t, "Disks of at least 2.13 TB", plain(view.Plain(v.Fixes[1].Label)))
	assert.Equal(t, "2.13TB,2.13TB,4000GB,4000GB", link.Decode(v.Fixes[1].Value).Get("disk"))
	for _, drawing := range []string{v.Course.Charts[2].HTML(), v.Cases[0].Drawing} {
		drawing = plain(view.Plain(drawing))
		assert.NotContains(t, drawing, "Full: 2 TB")
		assert.Contains(t, drawing, "2 TB<")
		assert.Contains(t, drawing, "4 TB<")
	}
}

// The large brokers can have only two of the three replicas of a partition.
func TestBalancingLeavesAReplicaOnTheSmallDisks(t *testing.T) {
	t.Parallel()
	d := listedDisks{sizes: []float64{2000, 2000, 16000, 16000}, percents: []float64{85, 35, 15, 15}, replicas: 3}
	d.checkSwitch(t)
	assert.Equal(t, "60 %", plain(view.Plain(d.open(t).plan().Placements[0].Figure)))
}

func TestNoFixOfASearchShrinksADisk(t *testing.T) {
	t.Parallel()
	for _, largest := range []float64{2000, 16000} {
		p := listedDisks{sizes: []float64{2000, 2000, largest, largest}, percents: []float64{85, 35, 15, 15}, replicas: 3, growth: 5}.open(t)
		p.Plan.SolveFor("retention")
		fixes := p.plan().Fixes
		i := slices.IndexFunc(fixes, func(fix view.Action) bool { return fix.Key == "disk" })
		require.GreaterOrEqual(t, i, 0, "%v", fixes)
		size := inGB(t, link.Decode(fixes[i].Value).Get("disk"))
		assert.GreaterOrEqual(t, size, largest, fixes[i].Label)
		assert.Equal(t, largest == 2000, size < 16000, "%s: equal disks need less", fixes[i].Label)
	}
}
