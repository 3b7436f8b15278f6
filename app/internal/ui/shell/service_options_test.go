package shell

import (
	"slices"
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/partsize/partsize/app/internal/store"
	"github.com/partsize/partsize/app/internal/ui"
	"github.com/partsize/partsize/app/internal/view"
	"github.com/partsize/partsize/calc/link"
	"github.com/partsize/partsize/calc/provider"
)

const ibmTopic = "v=1&produce=5KiB/s&retention.bytes=4GB&retention.ms=1d&segment.bytes=512MB&partitions=400&service=ibm-event-streams&storage=2TB"

func (v *visitor) has(name string) bool {
	return v.find(func(c control) bool { return c.name() == name }) != nil
}

// chosen returns the label of a select's choice.
func (v *visitor) chosen(name string) string {
	for n := range v.field(name).ChildNodes() {
		if option := (control{n}); option.attribute("selected") != "" {
			return option.text()
		}
	}
	return ""
}

func (v *visitor) unfoldSettings() {
	v.Page.SetOpen(ui.OtherSettingsID, true)
	v.render()
}

func TestPartitionHasAFieldForEachOptionOfItsService(t *testing.T) {
	t.Parallel()
	for _, service := range provider.Services()[1:] {
		for _, plan := range service.Plans {
			v := visit(t, "v=1&produce=1KiB/s&service="+service.ID+"&plan="+plan.ID)
			v.unfoldSettings()
			assert.Equal(t, len(service.Plans) > 1, v.has(link.Plan), service.ID)
			for _, option := range view.ServiceOf(v.Page.Store.Partition.Options).Options {
				assert.True(t, v.has(option.Key), "%s on %s %s", option.Key, service.ID, plan.ID)
			}
		}
	}
}

func TestTheInstanceOfIBMHasOneSize(t *testing.T) {
	t.Parallel()
	v := visit(t, ibmTopic)
	assert.Equal(t, "2TB", v.shows("storage"))
	assert.Contains(t, v.text("sentence"), "reject")
	v.enter("storage", "4")
	assert.Equal(t, "4TB", v.shows("storage"))
	assert.NotContains(t, v.text("sentence"), "reject")
	v.unfoldSettings()
	assert.False(t, v.has("disk"))

	v.enter("storage", "much")
	assert.Contains(t, v.text("f-storage-err"), "much")
}

func TestAForeignOptionOfALinkHasAField(t *testing.T) {
	t.Parallel()
	v := visit(t, "v=1&produce=1KiB/s&service=apsaramq&storage=2TB&copies=2")
	for _, key := range []string{"storage", "copies"} {
		v.enter(key, "")
		assert.True(t, v.has(key), "%s stays while it is empty", key)
	}
}

func TestAnAssumedEditionIsShownAsAssumed(t *testing.T) {
	t.Parallel()
	v := visit(t, "v=1&service=apsaramq&disk=900GB&produce=3MB/s&retention.ms=72h")
	assert.Equal(t, "standard (assumed)", v.chosen("edition"))
	v.enter("try:retention.ms", "8d")
	assert.Equal(t, "professional (assumed)", v.chosen("edition"))
	v.enter("try:retention.ms", "")
	v.enter("retention.ms", "8d")
	assert.Equal(t, "professional (assumed)", v.chosen("edition"))
	v.enter("edition", "standard")
	assert.Equal(t, "standard", v.chosen("edition"))

	v = visit(t, "v=1&view=service&service=apsaramq&disk=900GB&topic.produce=3MB/s&retention.ms=8d")
	v.unfoldSettings()
	assert.Equal(t, "professional (assumed)", v.chosen("edition"))
	assert.Contains(t, v.field("edition").choices(), "standard")
}

func TestNoOptionOfOneServiceActsOnAnother(t *testing.T) {
	t.Parallel()
	const msk = "&service=amazon-msk&disk=1000GiB&brokers=3&disk.max=4000GiB&broker.size=2xlarge&plan=provisioned"
	for _, fragment := range []string{
		ibmTopic,
		"v=1&produce=1MB/s&service=apsaramq&plan=local-storage&disk=900GB&edition=professional",
		"v=1&produce=1MB/s" + msk,
		"v=1&view=cluster&topic.produce=1MB/s&partitions=6" + msk,
	} {
		for _, other := range visit(t, fragment).field(link.Service).choices() {
			v := visit(t, fragment)
			options := func() view.Pairs {
				return slices.SortedFunc(slices.Values(v.Page.Store.Scenario().Options.Only(link.InstanceKeys...).With("disk", v.Page.Store.Text("disk"))),
					func(a, b view.Pair) int { return slices.Compare([]byte(a.Key), []byte(b.Key)) })
			}
			service, before := v.Page.Store.Text(link.Service), options()
			if v.enter(link.Service, other); other != view.AllServices {
				assert.Empty(t, options().Without(link.Service, "disk"), "%s on %s", fragment, other)
			}
			v.unfoldSettings()
			v.enter(link.Service, service)
			assert.Equal(t, before, options(), "%s after %s", fragment, other)
		}
	}
}

func TestSwitchingBackRestoresBothColumnsOfAChange(t *testing.T) {
	t.Parallel()
	for _, today := range []string{"", "6TB"} {
		v := growing(t)
		v.enter(link.Service, "amazon-msk")
		v.enter("today:disk.max", today)
		v.enter("disk.max", "8TB")
		headline := v.text("sentence")
		v.enter(link.Service, "aiven")
		v.enter(link.Service, ui.EmptyChoice)
		assert.NotContains(t, v.Page.Store.Link(), "disk.max")
		v.enter(link.Service, "amazon-msk")
		assert.Equal(t, []string{today, "8TB"}, []string{v.shows("today:disk.max"), v.shows("disk.max")})
		assert.Equal(t, headline, v.text("sentence"))
	}
}

func TestTheMaximumDiskSizeTakesTheUnitOfTheDisk(t *testing.T) {
	t.Parallel()
	for _, tab := range []string{"view=cluster&topic.produce=1MB/s", "produce=1MB/s"} {
		for disk, want := range map[string]string{"1000GiB": "4000GiB", "1000GB": "4000GB"} {
			v := visit(t, "v=1&service=amazon-msk&brokers=3&disk="+disk+"&"+tab)
			v.enter("disk.max", "4000")
			assert.Equal(t, want, v.shows("disk.max"), tab)
		}
	}
}

func TestAnEmptiedRowKeepsItsPlace(t *testing.T) {
	t.Parallel()
	const fragment = "v=1&produce=2kB/s&retention.ms=1d&oldest.record=5d&cleanup.policy=compact,delete&try=disk%3D1TB%26brokers%3D2"
	names := func(v *visitor) (all []string) {
		for _, c := range v.find(func(c control) bool { return c.Data == "input" && c.attribute("type") == "text" }) {
			all = append(all, c.name())
		}
		return all
	}
	for _, name := range []string{store.OldestRecord, "try:disk", "try:brokers"} {
		v := visit(t, fragment)
		before := names(v)
		v.enter(name, "")
		assert.Equal(t, before, names(v), name)
		v.open("#" + v.Page.Store.Link())
		v.render()
		assert.False(t, v.has(name), "%s after the next visit", name)
	}
}
