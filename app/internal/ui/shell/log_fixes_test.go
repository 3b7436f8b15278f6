package shell

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/app/internal/store"
	"github.com/partsize/partsize/app/internal/view"
	"github.com/partsize/partsize/calc/link"
)

const (
	rejectedByIBM  = "v=1&service=ibm-event-streams&storage=2TB&partitions=400&replication.factor=3&retention.bytes=5GiB&produce=5KiB/s&retention.ms=1d"
	crowdedApsara  = "v=1&service=apsaramq&plan=local-storage&produce=3MB/s&retention.ms=72h&disk=2700GB"
	assumedEdition = "v=1&service=apsaramq&produce=3MB/s&retention.ms=10d&disk=1500GB"
)

func TestGuardsAFixOnPartitionIsATrialThatNamesItsCost(t *testing.T) {
	t.Parallel()
	for _, address := range []string{rejectedByIBM, crowdedApsara, assumedEdition} {
		v := visit(t, address)
		today := v.Page.Store.Partition.With(link.Try, "")
		require.Greater(t, len(v.fixes()), 1, address)
		for i := range v.fixes() {
			label := plain(v.fixes()[i].text())
			v.use(v.fixes()[i], "")
			assert.Equal(t, today, v.Page.Store.Partition.With(link.Try, ""), label)
			assert.Empty(t, v.errors(), label)
			headline := plain(v.text("sentence"))
			assert.Regexp(t, "accepts|advises against|deletes records older|needs a new topic", headline, label)
			for said, onButton := range map[string]string{"deletes records older": "deletes records", "needs a new topic": "new topic", "advises against": "above the recommended"} {
				if strings.Contains(headline, said) {
					assert.Contains(t, label, onButton, headline)
					assert.NotContains(t, v.markupOf("sentence"), "i-ok", headline)
				}
			}
			if address == rejectedByIBM {
				assert.NotRegexp(t, `reserves [\d.]+ GiB`, headline, "today's answer has GB")
			}
		}
	}
}

func TestATriedStorageHasBothColumns(t *testing.T) {
	t.Parallel()
	v := visit(t, rejectedByIBM)
	v.use(v.fixes()[0], "")
	assert.Len(t, v.find(func(c control) bool { return c.name() == "storage" }), 1)
	assert.Equal(t, []string{"2TB", "4TB"}, []string{v.shows("storage"), v.shows(store.TryPrefix + "storage")})
	assert.Equal(t, "ok", v.verdictOf("sentence"))
	assert.Contains(t, v.text("apply"), "no command")

	v.enter(store.TryPrefix+"storage", "much")
	assert.NotEmpty(t, v.errors())
	v.enter(store.TryPrefix+"storage", "2TB")
	assert.Equal(t, "fails", v.verdictOf("sentence"))
	v.enter(link.Service, "aiven")
	assert.Empty(t, v.Page.Store.Partition.Tried())
}

func TestLocalStorageOffersOnlyItsEdition(t *testing.T) {
	t.Parallel()
	assert.Equal(t, "professional professional", visit(t, crowdedApsara).field("edition").text())
	assert.Contains(t, visit(t, assumedEdition).field("edition").text(), "standard")
}

func TestATriedStorageHasAFigure(t *testing.T) {
	t.Parallel()
	v := visit(t, rejectedByIBM)
	v.use(v.fixes()[0], "")
	r := v.Page.Store.CardRequest(v.Page.Store.SharedLink(), "")
	r.Options = r.Options.With(view.CardSite, "https://example.org/")
	assert.Empty(t, v.Page.Store.Use(view.CardPanel, r).Data.Problems)
}

func TestNewPartitionsNameTheirBroker(t *testing.T) {
	t.Parallel()
	const oneOfThree = "v=1&view=cluster&c-source=scenario&topic.name=orders&partitions=12&replication.factor=1&brokers=3&log.dirs=2&disk=2TB&c-if=dir,5,,2,,;create,5,,clicks,9,3,"
	assert.Contains(t, plain(visit(t, oneOfThree).text("sentence")), "Of 9 new partitions on broker 2, /data/c gets 9")
	assert.NotContains(t, visit(t, store.CountedDirsExample.Link()).text("sentence"), "on broker", "the cluster has only one")
}

func TestOnlyAChangeNamesItsCurveAtAThreshold(t *testing.T) {
	t.Parallel()
	const blocked = "v=1&view=sizing&for=fit&service=aiven&brokers=3&disk=900GB&topic.produce=4MB/s&retention.ms=3d&partitions=12&replication.factor=3"
	v := visit(t, blocked)
	require.Contains(t, plain(v.text("picture")), "writes blocked")
	assert.NotRegexp(t, "With (it|the change)", plain(v.text("picture")))

	v.enter("topics.0.retention.ms", "1d")
	v.click("Change a running cluster").enter("topics.0.retention.ms", "3d")
	assert.Regexp(t, "With (it|the change)", plain(v.text("picture")))
}

func TestAFixNamesItsGainAndLeavesTheSentenceToToday(t *testing.T) {
	t.Parallel()
	v := visit(t, "v=1&produce=1KiB/s&retention.ms=1d&segment.index.bytes=1KiB")
	assert.NotContains(t, v.text(view.PartWhy), "Today")
	assert.Regexp(t, `1\d segments per partition, not 24\d`, plain(v.fixes()[0].text()))
	v.use(v.fixes()[0], "")
	assert.Regexp(t, "^Today:", v.text(view.PartWhy))
}
