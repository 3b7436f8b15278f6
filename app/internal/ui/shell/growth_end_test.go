package shell

import (
	"net/url"
	"testing"

	"github.com/stretchr/testify/assert"
)

// changeOfUsedSpace opens a change to three or more brokers whose data is known only from their usage. Each side adds its settings.
func changeOfUsedSpace(t *testing.T, disks, usage, today, tried string) *visitor {
	side := func(settings string) string {
		return "view=cluster&c-source=scenario&spread=auto&" + disks + "&" + settings + "&all.topics=" + url.QueryEscape("v=1&"+settings)
	}
	used := url.QueryEscape(usage)
	return visit(t, side(tried)+"&typed="+url.QueryEscape("v=1&:disk.used:="+used)+"&baseline.plan="+url.QueryEscape("v=1&"+side(today)+"&disk.used="+used))
}

// At 21.6 GB a day, a disk holds 65 days of records, and is full after 28 days.
func TestThePageTreatsAnUnreachableRetentionAsForever(t *testing.T) {
	t.Parallel()
	try := func(retention string) *visitor {
		return changeOfUsedSpace(t, "brokers=6&disk=2TB&disk.growth=21.6GB/day", "70%", "replication.factor=3&retention.ms=365d", "replication.factor=3&retention.ms="+retention)
	}
	month := try("30d")
	assert.Equal(t, "33 %", month.usage())
	assert.Contains(t, month.text("sentence"), "if the growth is in these topics")
	assert.Contains(t, try("120d").text("sentence"), "full after 27 days")
}

func TestThePageNamesTheKeyThatOverridesAChange(t *testing.T) {
	t.Parallel()
	said := changeOfUsedSpace(t, "brokers=3&disk=500GB", "60%", "retention.ms=3d", "retention.ms=3d&log.retention.hours=168").text("sentence")
	assert.Contains(t, said, "retention.ms overrides it")
	assert.NotContains(t, said, "fits")
}

func TestThePageDatesADiskThatLastsMinutes(t *testing.T) {
	t.Parallel()
	v := visit(t, "view=cluster&c-source=scenario&partitions=3&replication.factor=3&brokers=3&disk=20GB&topic.produce=60MB/s&retention.ms=7d")
	assert.Contains(t, v.text("sentence"), "full after 5 minutes", "20 GB at 60 MB/s")
}
