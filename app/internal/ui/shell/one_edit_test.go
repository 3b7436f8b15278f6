package shell

import (
	"cmp"
	"fmt"
	"math/rand/v2"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/partsize/partsize/app/internal/store"
	"github.com/partsize/partsize/app/internal/testsize"
	"github.com/partsize/partsize/app/internal/view"
	"github.com/partsize/partsize/calc/link"
)

// edit is what a visitor does to one control of an example.
type edit struct {
	example, fragment string
	control           control
	value             string
	mayFail           bool // Kafka refuses the value, or it means nothing
}

func (e edit) String() string {
	return fmt.Sprintf("%s | %s | %s", e.example, e.control.label(), e.value)
}

// typicalValues are for a field that shows no number, by a part of its key.
var typicalValues = link.Decode("name=invoices&price=0.08&messages=5000&partitions=12&racks=3&replication=3&brokers=6&size=5GB&bytes=5GB&disk=4TB&storage=4TB" +
	"&oldest=10d&.ms=10d&restart=10d&horizon=10d&growth=2%25&produce=5MB/s")

var quantity = regexp.MustCompile(`^(\d+(?:\.\d+)?)([^.\d].*|)$`)

// editsOf returns what a visitor might do to a control: each choice, or a value that is larger, smaller, plain or empty.
func (v *visitor) editsOf(c control) (edits []edit) {
	add := func(value string, mayFail bool) {
		edits = append(edits, edit{control: c, value: value, mayFail: mayFail})
	}
	for _, choice := range c.choices() {
		add(choice, c.name() == "remote.storage.enable" && v.Page.Store.Partition.IsCompacted())
	}
	if c.Data == "button" {
		add("", c.label() == "Throughput" && v.hasLoadThatEnds()) // a fix has that value instead
	}
	if c.Data != "input" {
		return edits
	}
	f := textFieldOf(c.attribute)
	key := strings.TrimPrefix(f.key(), store.TryPrefix)
	shown := cmp.Or(f.text, f.placeholder)
	if f.text != "" {
		add("", true)
	} else if key != f.key() {
		today := v.Page.Store.Partition.VolumeField(key)
		shown = cmp.Or(today.Text, today.Placeholder)
	}
	if !quantity.MatchString(shown) {
		i := slices.IndexFunc(typicalValues, func(p view.Pair) bool { return strings.Contains(key, p.Key) })
		if i < 0 || key == view.NameKey && f.text == "" {
			return edits
		}
		shown = typicalValues[i].Value
		add(shown, v.contradicts(key, shown))
	}
	match := quantity.FindStringSubmatch(shown)
	if match == nil {
		return edits
	}
	number, _ := strconv.ParseFloat(match[1], 64)
	unit, tenth := match[2], number/10
	if unit == "" && number >= 1 {
		tenth = max(1, float64(int(tenth)))
	}
	text := func(n float64) string { return strconv.FormatFloat(n, 'f', -1, 32) }
	for _, value := range []string{text(10*number) + unit, text(tenth) + unit} {
		add(value, v.contradicts(key, value))
	}
	if unit != "" {
		isAskedAbout := key == view.FactorKey && store.FactorOrRate(text(2*number), f.unitOf) != nil
		add(text(2*number), isAskedAbout || v.contradicts(key, store.Completed(key, text(2*number), unit)))
	}
	return edits
}

// contradicts reports whether a value is out of its range, or conflicts with another field of the example.
func (v *visitor) contradicts(key, value string) bool {
	number := leadingNumber(value)
	other := func(key string) float64 {
		most := 0.0
		for _, c := range v.controls() {
			if f := textFieldOf(c.attribute); f.key() == key {
				most = max(most, leadingNumber(f.text))
			}
		}
		return most
	}
	switch key {
	case link.MaxUsage:
		return number > 100
	case view.UsedKey: // the placeholder is what the topics alone use
		return number > 100 || number < leadingNumber(v.field(view.TodayField(key)).attribute("placeholder"))
	case "produce.growth":
		return v.hasLoadThatEnds()
	case view.FactorKey: // only a higher throughput can end
		return v.hasLoadThatEnds() && number <= 1
	case "compression.ratio":
		return number < 1
	case "min.cleanable.dirty.ratio":
		return number > 1
	case "segment.bytes":
		return store.SettingProblem(key, value) != ""
	case "replication.factor":
		return number > cmp.Or(other("brokers"), 3)
	case link.Racks:
		return number > other("brokers") || number < 2 && v.Page.Store.Text(link.Survive) == "rack"
	case "brokers":
		folded := leadingNumber(v.Page.Store.Plan.Document.Topics[0].Settings.Get("replication.factor"))
		return number < max(folded, other("replication.factor"), other(link.Racks))
	case "local.retention.ms":
		return number > other("retention.ms")
	case "retention.ms":
		return number < other("local.retention.ms")
	case "c-if.1.4": // the replication factor of a scheduled topic
		return number > other("brokers")
	case "horizon": // it may end before a scheduled change
		return v.Page.Store.Text(link.ClusterSteps) != ""
	}
	return false
}

func (v *visitor) hasLoadThatEnds() bool {
	return v.Page.Store.Plan.Document.Cluster.Get(view.DurationKey) != ""
}

func leadingNumber(text string) (number float64) {
	if match := quantity.FindStringSubmatch(text); match != nil {
		number, _ = strconv.ParseFloat(match[1], 64)
	}
	return number
}

// allEdits returns the edits of each visible control of each example of Plan and Partition.
func allEdits(t *testing.T) (all []edit) {
	examples := view.Pairs{{Key: "New plan", Value: store.StartOf(link.SizingView)}}
	for _, e := range slices.Concat(store.PlanExamples, store.Examples()) {
		examples = append(examples, view.Pair{Key: e.Name, Value: e.Link()})
	}
	for _, example := range examples {
		v := visit(t, example.Value)
		assert.Empty(t, v.errors(), example.Key)
		for _, c := range v.controls() {
			for _, e := range v.editsOf(c) {
				e.example, e.fragment = example.Key, example.Value
				all = append(all, e)
			}
		}
	}
	return all
}

// Most visitors open an example, and change one control. With -v, this test prints each answer.
func TestOneEditOfAnExampleHasAnAnswer(t *testing.T) {
	t.Parallel()
	edits := allEdits(t)
	assert.Greater(t, len(edits), 800)
	rand.New(rand.NewPCG(1, 1)).Shuffle(len(edits), func(i, j int) { edits[i], edits[j] = edits[j], edits[i] })
	for _, e := range edits[:testsize.Draws(20, len(edits))] {
		t.Run(e.String(), func(t *testing.T) {
			t.Parallel()
			v := visit(t, e.fragment)
			v.use(e.control, e.value)
			errors := v.errors()
			t.Logf("%s => %s %q", e, v.text("sentence"), errors)
			if len(errors) == 0 {
				assert.NotContains(t, []string{"", "Simulating…"}, v.text("sentence"))
				assert.False(t, v.isGrey())
				return
			}
			assert.True(t, e.mayFail, "a plausible edit fails: %q", errors)
			assert.True(t, v.isGrey(), "the answer is for other input")
			if len(v.find(func(c control) bool { return c.attribute("aria-invalid") == "true" })) > 0 {
				assert.Empty(t, v.find(control.isRedNotice), "an error appears only at its field")
			}
		})
	}
}
