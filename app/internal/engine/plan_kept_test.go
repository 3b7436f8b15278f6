package engine_test

import (
	"fmt"
	"maps"
	"slices"
	"strconv"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/app/internal/store"
	"github.com/partsize/partsize/app/internal/view"
	"github.com/partsize/partsize/calc/link"
)

// storage is a browser's storage in memory.
type storage struct {
	texts map[string]string
	full  bool
}

func newStorage() *storage               { return &storage{texts: map[string]string{}} }
func (s *storage) Keys() []string        { return slices.Sorted(maps.Keys(s.texts)) }
func (s *storage) Get(key string) string { return s.texts[key] }
func (s *storage) Remove(key string)     { delete(s.texts, key) }

func (s *storage) Set(key, text string) bool {
	if !s.full {
		s.texts[key] = text
	}
	return !s.full
}

// browserTab is a page with storage.
type browserTab struct {
	*page
	local, session *storage
}

func newBrowserTab(t *testing.T, local *storage, fragment string) *browserTab {
	b := &browserTab{&page{t: t}, local, newStorage()}
	b.load(fragment)
	return b
}

func (b *browserTab) load(fragment string) {
	b.Store = store.New(b.page)
	b.UseStorage(b.local, b.session)
	b.Open(fragment)
	b.ForgetHistory()
}

func (b *browserTab) reload() {
	b.Keep()
	b.load(b.Address())
}

func (p *page) save() (file string) {
	p.Plan.Save(func(text string) { file = text })
	require.NotEmpty(p.t, file, p.LinkProblems)
	return file
}

func (p *page) openFile(file string) {
	plan, err := view.DecodeDocument("plan.json", []byte(file))
	require.NoError(p.t, err, file)
	p.Plan.Open(plan)
}

func (b *browserTab) keepWithBrokers(count string) {
	b.Plan.Enter("brokers", count)
	b.Keep()
}

// keptBrokers returns the broker count of each kept plan, as another tab finds them.
func keptBrokers(t *testing.T, local *storage) (counts []string) {
	for _, kept := range newBrowserTab(t, local, "").Plan.Kept {
		counts = append(counts, newBrowserTab(t, local, store.KeptAddress(kept.ID)).Text("brokers"))
	}
	return counts
}

func TestEveryChangedPlanIsKept(t *testing.T) {
	t.Parallel()
	b := newBrowserTab(t, newStorage(), "view=sizing")
	b.local.Set("partsize.recent", "v=1&produce=1MB/s")
	b.local.Set("partsize.plan.damaged", "{")
	for count := 11; count <= 16; count++ {
		b.keepWithBrokers("1")
		b.reload()
		b.Plan.Enter("brokers", strconv.Itoa(count))
		for _, e := range store.PlanExamples { // asking about them adds no entry
			b.Open(e.Link())
			b.Plan.SolveFor("retention")
		}
		b.Plan.Open(store.NewPlan())
	}
	assert.Equal(t, []string{"16", "15", "14", "13", "12", "11"}, keptBrokers(t, b.local))
	assert.Equal(t, "v=1&produce=1MB/s", b.local.Get("partsize.recent"))
}

func TestNoTabOverwritesThePlanOfAnother(t *testing.T) {
	t.Parallel()
	local := newStorage()
	first := newBrowserTab(t, local, "view=sizing")
	first.keepWithBrokers("4")
	newBrowserTab(t, local, first.Link()).keepWithBrokers("5")
	first.Plan.StorageChanged()
	assert.ElementsMatch(t, []string{"4", "5"}, keptBrokers(t, local))

	newBrowserTab(t, local, first.Plan.Address()).keepWithBrokers("6")
	first.Plan.StorageChanged()
	assert.ElementsMatch(t, []string{"4", "5", "6"}, keptBrokers(t, local), "the plan was still open")

	newBrowserTab(t, local, first.Plan.Address()).keepWithBrokers("7")
	first.keepWithBrokers("8")
	assert.ElementsMatch(t, []string{"5", "6", "7", "8"}, keptBrokers(t, local), "the first tab has missed the event")
}

func TestFullStorageOffersToSave(t *testing.T) {
	t.Parallel()
	b := newBrowserTab(t, newStorage(), "view=sizing")
	b.keepWithBrokers("4")
	b.local.full = true
	b.keepWithBrokers("5")
	require.Len(t, b.Notices(), 1)
	assert.Equal(t, view.ActSavePlan, b.Notices()[0].Actions[0].Act)
	assert.Equal(t, []string{"4"}, keptBrokers(t, b.local))
	b.reload()
	assert.True(t, b.Plan.IsUnsaved(), "a reload does not keep it")
	b.local.full = false
	b.Keep()
	assert.Empty(t, b.Notices())
	assert.Equal(t, "5", keptBrokers(t, b.local)[0])
}

func TestPlanBeyondTheSizeOfALinkIsKept(t *testing.T) {
	t.Parallel()
	const prefix = "prod.eu-central.checkout.payment-events.v"
	var rows []view.Row
	for i := range 1200 {
		rows = append(rows, view.Row{Name: prefix + strconv.Itoa(i), Settings: link.Decode("topic.produce=500kB/s&retention.ms=3d")})
	}
	b := newBrowserTab(t, newStorage(), "view=sizing")
	b.Plan.ReplaceTopics(rows, nil)
	require.Greater(t, len(b.Link()), link.MaxSize)
	plan, address := *b.Plan.Document, b.Address()
	b.Handover.OpenLog(999)
	b.reload()
	assert.Equal(t, prefix+"999", b.Text(view.NameKey))
	b.Open(address)
	assert.True(t, plan.Equal(*b.Plan.Document))
	assert.True(t, plan.Equal(*newBrowserTab(t, b.local, address).Plan.Document))
	assert.NotEmpty(t, newBrowserTab(t, newStorage(), address).LinkProblems, "another browser")
}

func TestScannedPlanStaysOutOfAddressAndStorage(t *testing.T) {
	t.Parallel()
	b := newBrowserTab(t, newStorage(), "v=1")
	b.Plan.Open(view.Document{Question: view.Fit, Files: []view.File{view.ExampleSnapshot()}, Topics: []view.Row{{Name: "orders", Today: link.Decode("partitions=6")}}})
	b.keepWithBrokers("4")
	address := b.Address()
	written := address + b.Link()
	b.Handover.OpenLog(0)
	b.Keep()
	assert.NotContains(t, fmt.Sprint(written, b.Address(), b.local.texts, b.session.texts), "orders")

	b.Open(store.PlanExamples[0].Link())
	b.Plan.Discard()
	b.Open(address)
	assert.Equal(t, "4", b.Text("brokers"), "Back returns to it")
	b.reload()
	assert.NotEmpty(t, b.LinkProblems)
}

func TestPinOutlastsAReload(t *testing.T) {
	t.Parallel()
	b := newBrowserTab(t, newStorage(), "view=sizing")
	shown := panelOf(t, view.PlanPanel, *b.Plan.Document)
	b.Plan.PinAnswer(&shown)
	b.Plan.Enter("brokers", "6")
	b.reload()
	require.NotNil(t, b.Plan.Pin)
	assert.Equal(t, shown.Headline.String(), b.Plan.Pin.Headline)
	assert.Equal(t, shown.Cases[0].Figure, b.Plan.Pin.Figures["none"])
	assert.Equal(t, "3", b.Plan.Pin.Plan.Cluster.Get("brokers"))

	b.Plan.Unpin()
	b.reload()
	assert.Nil(t, b.Plan.Pin)

	running := store.NewPlan()
	running.Files = []view.File{{Name: "snapshot.json"}}
	b.Plan.Open(running)
	b.Plan.PinAnswer(&shown)
	assert.NotNil(t, b.Plan.Pin)
	assert.NotContains(t, b.session.Keys(), "partsize.pin")
}

func TestOnlyAPlanThatNothingKeepsIsUnsaved(t *testing.T) {
	t.Parallel()
	b := newBrowserTab(t, newStorage(), "view=sizing")
	b.keepWithBrokers("4")
	assert.False(t, b.Plan.IsUnsaved())
	b.local.full = true
	b.keepWithBrokers("5")
	assert.True(t, b.Plan.IsUnsaved())

	running := store.NewPlan()
	running.Files = []view.File{view.ExampleSnapshot()}
	b.Plan.Open(running)
	b.Plan.Discard()
	assert.False(t, b.Plan.IsUnsaved())
	b.keepWithBrokers("6")
	b.Plan.Open(store.NewPlan())
	b.Plan.Discard()
	b.Undo()
	b.Open(b.Partition.Address())
	assert.True(t, b.Plan.IsUnsaved())
	b.save()
	assert.False(t, b.Plan.IsUnsaved())
}

func TestAListingKeepsTheEnteredConfig(t *testing.T) {
	t.Parallel()
	paste := func(p *page) {
		p.Handover.OpenListing([]view.File{{Data: []byte(oneListing)}})
		p.openTopic("orders")
	}
	p := open(t, store.StartOf(link.PartitionView))
	paste(p)
	assert.Empty(t, p.Text("retention.ms"), "the example's is not the user's")

	p.Open(p.Partition.Address())
	p.Set("retention.ms", "4d")
	p.Partition.SetTry("segment.ms", "1h")
	for range 2 {
		paste(p)
		assert.Equal(t, []string{"4d", "1h", ""}, []string{p.Text("retention.ms"), p.Partition.Tried().Get("segment.ms"), p.Text("produce")})
		_, parts := p.scannedLog()
		assert.Contains(t, parts[view.PartWhy], "12 h")
	}
	p.Partition.SetTry("retention.ms", "5d")
	log, _ := p.scannedLog()
	assert.Regexp(t, "According to your input, this raises retention.ms", log.Try.Command.Warnings)
	assert.NotRegexp(t, "permanently", log.Try.Command.Warnings)
	p.Partition.SetTry("retention.ms", "3d")
	log, _ = p.scannedLog()
	assert.Regexp(t, "permanently", log.Try.Command.Warnings)
}

func TestKeptPlansHaveDifferentTitles(t *testing.T) {
	t.Parallel()
	b := newBrowserTab(t, newStorage(), "view=sizing")
	for _, field := range []view.Pair{{Key: view.RowField(0, "retention.ms"), Value: "3d"}, {Key: view.RowField(0, "retention.ms"), Value: "5d"}, {Key: "racks", Value: "3"}} {
		b.Plan.Open(store.NewPlan())
		b.Plan.Enter(field.Key, field.Value)
		b.Keep()
		assert.Len(t, slices.Compact(slices.Sorted(maps.Values(b.Plan.KeptTitles()))), len(b.Plan.Kept))
	}
	assert.Contains(t, b.Plan.KeptTitles()[b.Plan.Kept[1].ID], "retention.ms=5d")
}

func TestOpeningAKeptPlanAddsNoEntry(t *testing.T) {
	t.Parallel()
	b := newBrowserTab(t, newStorage(), "view=sizing")
	b.keepWithBrokers("4")
	file, shared := b.save(), b.Link()
	for _, question := range store.Questions(nil) {
		b.openFile(file)
		b.Plan.SolveFor(question)
		b.reload()
		other := newBrowserTab(t, b.local, shared)
		other.Plan.SolveFor("throughput")
		other.Keep()
		b.Plan.StorageChanged()
	}
	assert.Equal(t, []string{"4"}, keptBrokers(t, b.local))

	b.Plan.Open(store.NewPlan())
	b.keepWithBrokers("4")
	b.reload()
	b.keepWithBrokers("40")
	assert.Equal(t, []string{"40", "4"}, keptBrokers(t, b.local), "editing never merges entries")
}

func TestKeptPlanIsDeletedAndRestored(t *testing.T) {
	t.Parallel()
	b := newBrowserTab(t, newStorage(), "view=sizing")
	b.keepWithBrokers("4")
	b.Plan.DeleteKept(b.Plan.ID)
	b.Plan.SolveFor(view.Fit)
	b.Keep()
	assert.Empty(t, keptBrokers(t, b.local))
	b.Plan.RestoreKept()
	assert.Equal(t, []string{"4"}, keptBrokers(t, b.local))
	assert.Zero(t, b.Plan.Deleted())
}

func TestUnsavedEditsAreDiscardedOnlyOnRequest(t *testing.T) {
	t.Parallel()
	for name, leave := range map[string]func(*browserTab){
		"New":         func(b *browserTab) { b.Plan.Open(store.NewPlan()) },
		"an example":  func(b *browserTab) { b.Open(store.PlanExamples[0].Link()) },
		"a kept plan": func(b *browserTab) { b.Open(store.KeptAddress(b.Plan.Kept[0].ID)) },
	} {
		for _, plan := range []view.Document{store.NewPlan(), planFrom(t, unevenDirs())} {
			b := newBrowserTab(t, newStorage(), "view=sizing")
			b.keepWithBrokers("4")
			b.Plan.Open(plan)
			b.local.full = plan.Files == nil
			b.Plan.SolveFor("retention")
			b.Keep()
			assert.False(t, b.Plan.IsUnsaved(), "a question is no edit")
			b.Plan.Enter("brokers", "17")
			leave(b)
			require.True(t, b.Plan.AsksToDiscard(), name)
			b.Plan.CancelDiscard()
			b.Plan.Discard()
			assert.Equal(t, "17", b.Text("brokers"), name)
			leave(b)
			b.Plan.Discard()
			assert.NotEqual(t, "17", b.Text("brokers"), name)
		}
	}
}

// The link of a report has the storage as it was typed, which stands for the size of each disk.
func TestTodaysStorageNeedsNoDiskSize(t *testing.T) {
	t.Parallel()
	const link = "v=1&view=cluster&service=aiven&disk.growth=3GiB/day&storage=2400GiB&c-source=scenario&typed=v%3D1%26:disk.used:%3D67%2525&spread=auto&" +
		"baseline.plan=v%3D1%26view%3Dservice%26service%3Daiven%26disk.growth%3D3GiB/day%26storage%3D2400GiB%26spread%3Dauto%26brokers%3D3%26disk.used%3D67%2525&brokers=3"
	assert.Regexp(t, `Aiven blocks writes after 74.days`, newBrowserTab(t, newStorage(), link).headline())
}
