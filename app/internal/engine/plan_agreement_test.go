package engine_test

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/app/internal/store"
	"github.com/partsize/partsize/app/internal/testsize"
	"github.com/partsize/partsize/app/internal/view"
	"github.com/partsize/partsize/calc/answer"
	"github.com/partsize/partsize/calc/card"
	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/link"
	"github.com/partsize/partsize/calc/units"
)

// drawnPlan is a random plan, as fields of the form and as arguments of the CLI.
type drawnPlan struct {
	fields view.Pairs
	cli    answer.Input
	asks   string
}

func drawPlan(r *rand.Rand) (d drawnPlan) {
	pick := func(values ...string) string { return values[r.IntN(len(values))] }
	number := func(from, to int) string { return strconv.Itoa(from + r.IntN(to-from+1)) }
	enter := func(field, text, key, value string) {
		d.fields, d.cli.Settings = d.fields.With(field, text), append(d.cli.Settings, core.Pair{Key: key, Value: value})
	}
	topics := 1 + r.IntN(3)
	for row := range topics {
		name, prefix := fmt.Sprintf("t%d", row), ""
		if topics > 1 {
			prefix = name + ":"
		}
		set := func(key, value string) { enter(view.RowField(row, key), value, prefix+key, value) }
		d.fields, d.cli.Topics = d.fields.With(view.RowField(row, view.NameKey), name), append(d.cli.Topics, name)
		set("partitions", number(1, 20))
		set("replication.factor", number(1, 3))
		set("retention.ms", pick("12h", "1d", "3d", "7d"))
		switch count := number(100, 3000); r.IntN(7) {
		case 0:
			enter(view.RowField(row, store.Messages), count, prefix+"topic.produce", count+"/s")
			set("record.value", pick("200B", "1kB"))
		case 1:
			set("topic.size", count+"GB")
			set(view.MeasuredRetention, pick("1d", "3d", "30d"))
		case 2:
			enter(view.RowField(row, "remote.storage.enable"), "true", prefix+"remote.storage.enable", "true")
			set("local.retention.ms", "6h")
			set("topic.produce", count+"kB/s")
		case 3:
			set("retention.bytes", pick("5GB", "50GB"))
			set("topic.produce", count+"kB/s")
		case 4:
			set("cleanup.policy", "compact")
			set("record.keys", count+"000")
			set("topic.produce", number(10, 400)+"kB/s")
		case 5:
			set("skew", "zipf")
			set("topic.produce", count+"kB/s")
		default:
			set("topic.produce", number(10, 400)+"GB/d")
		}
	}
	set := func(key, value string) { enter(key, value, key, value) }
	dirs := 1 + r.IntN(3)
	set("brokers", number(4, 9))
	set(link.Racks, number(2, 3))
	set(link.Survive, pick("none", "broker", "rack"))
	set(link.MaxUsage, pick("70%", "80%"))
	set(view.LogDirs, strconv.Itoa(dirs))
	if d.asks = pick("disk", view.Fit); d.asks == view.Fit {
		each := 100 * (1 + r.IntN(20))
		total := fmt.Sprintf("%dGB", each)
		if dirs > 1 { // a total alone could also mean the size of each, which the page's field rules out
			total = fmt.Sprintf("%dx%dGB", dirs, each)
		}
		enter("disk", fmt.Sprintf("%dGB", each), "disk", total)
	}
	return d
}

// enter types the plan over the first example, in a random order.
func (d drawnPlan) enter(t *testing.T, r *rand.Rand) *page {
	p := open(t, "view=sizing")
	p.Plan.SolveFor(d.asks)
	for range d.cli.Topics[1:] {
		p.Plan.AddTopic()
	}
	for _, i := range r.Perm(len(d.fields)) {
		p.typeInto(d.fields[i].Key, d.fields[i].Value)
	}
	return p
}

func TestPlanAgreesWithItselfAndTheCLI(t *testing.T) {
	t.Parallel()
	seeds := testsize.Draws(2, 120)
	for seed := range uint64(seeds) {
		t.Run(fmt.Sprint(seed), func(t *testing.T) {
			t.Parallel()
			r := rand.New(rand.NewPCG(seed, 0))
			d := drawPlan(r)
			p := d.enter(t, r)
			t.Log(p.Link())
			plan := p.plan()
			assert.Equal(t, plan, d.enter(t, r).plan(), "in another order")
			assert.Equal(t, plan, open(t, p.Link()).plan(), "from its link")

			cli, err := answer.Ask(t.Context(), answer.Load(d.cli), map[string]answer.Question{"disk": answer.Size{}, view.Fit: answer.Cluster{}}[d.asks])
			require.NoError(t, err)
			assert.Equal(t, plain(view.Plain(cli.Brief().Headline)), plain(plan.Headline))
			leading := cli
			if plan.LeadsBalanced {
				leading, err = answer.Ask(t.Context(), answer.Load(d.cli).With(nil, view.Pair{Key: view.PlacementKey, Value: view.Balanced}), answer.Size{})
				require.NoError(t, err)
			}
			assert.InDelta(t, min(100*float64(leading.Fullest.Peak)/float64(leading.Fullest.Size), cutOff), tallest(t, plan.Cases[0]), 0.05)
			assertSameJSON(t, cli, get(p, view.PlanExportPanel, asJSON))
			shared, err := card.New(card.Source{State: p.Scenario()})
			require.NoError(t, err)
			assert.Equal(t, plain(plan.Headline), plain(shared.Headline), "its card")

			deciding := plan.Cases[slices.IndexFunc(plan.Cases, func(c view.Case) bool { return c.Deciding })]
			peak, disk := checkSum(t, plan.Breakdown)
			capacity := bytesOf(t, capacityLabel.FindStringSubmatch(deciding.Drawing)[1])
			assert.InEpsilon(t, min(100*peak/capacity, cutOff), tallest(t, deciding), 0.02, "the breakdown is that of the fullest disk")
			if d.asks == "disk" {
				assert.Equal(t, disk, capacity)
				assert.Equal(t, disk, bytesOf(t, plan.Solved.Get("disk")))
				if plan.Status != "fails" { // a lost only replica takes the headline
					figure := quantities.FindString(plain(plan.Headline))
					perBroker := bytesOf(t, figure)
					assert.InEpsilon(t, perBroker, disk*float64(p.Plan.Document.DisksPerBroker()), 0.01, "both are rounded up")
				}
			}
		})
	}
}

// tallest returns the height of the fullest disk that is drawn, and checks that it is the marked one.
func tallest(t *testing.T, c view.Case) (most float64) {
	var marked float64
	for _, d := range disksOf(c) {
		most = max(most, d.Used)
		if d.Fullest {
			marked = d.Used
			assert.Equal(t, c.Figure, d.Tag)
		}
	}
	assert.InDelta(t, most, marked, 0.05)
	return most
}

func bytesOf(t *testing.T, figure string) float64 {
	text, negative := strings.CutPrefix(strings.NewReplacer(" ", "", "\u00a0", "", "+", "", ",", "").Replace(figure), "-")
	b, err := units.ParseBytes(text)
	require.NoError(t, err)
	if negative {
		return -float64(b)
	}
	return float64(b)
}

// checkSum adds up a breakdown as a reader would, and returns its last subtotal and its result.
func checkSum(t *testing.T, lines []view.SumLine) (subtotal, result float64) {
	first := slices.IndexFunc(lines, func(l view.SumLine) bool { return l.Class == "subtotal" })
	sum := bytesOf(t, lines[first].Figure)
	for _, l := range lines[first+1:] {
		if l.Class == "result" && lines[0].Class == "head" { // the storage for a reservation continues no sum
			assert.Greater(t, bytesOf(t, l.Figure), sum, "%v", lines)
			continue
		}
		switch l.Class {
		case "head":
			sum = 0
		case "item", "term":
			sum += bytesOf(t, l.Figure)
		case "subtotal", "result":
			assert.Equal(t, sum, bytesOf(t, l.Figure), "%s in %v", l.Label, lines)
			subtotal, result = result, sum
		}
	}
	return subtotal, result
}
