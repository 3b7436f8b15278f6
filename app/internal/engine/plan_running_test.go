package engine_test

import (
	"os"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/app/internal/testsize"
	"github.com/partsize/partsize/app/internal/view"
	"github.com/partsize/partsize/calc/link"
)

func examplePlan(t *testing.T, cluster string) view.Document {
	snapshot, err := os.ReadFile("../../../docs/examples/snapshot.json")
	require.NoError(t, err)
	d := planFrom(t, string(snapshot))
	d.Cluster = link.Decode(cluster)
	return d
}

// /data/a on broker 2 stores 1.65 TiB, and gains 91 GiB per day.
func TestSnapshotPlanLooksBeyondTheScan(t *testing.T) {
	testsize.Slow(t)
	t.Parallel()
	for _, c := range []struct{ cluster, status, says string }{
		{"disk=6TiB", "fails", `^With the change, /data/a on broker 2 is full after 4[89] days instead of 3 days 19 hours, and above the 80 % limit after 3[56] days\n`},
		{"disk=40TiB", "fails", `may fill up in 3[56]\d days.*\n.*upper end`},
		{"disk=42TiB", "tight", `^Above the 80 % limit after 11 months: (?s:.*)/data/a on broker 2`},
		{"disk=6TiB&horizon=30d", "ok", `/data/a on broker 2 is full in about 4[89] days`},
		{"disk=6TiB&service=strimzi", "fails", `4[89] days`},
		{"disk=6TiB&service=amazon-msk", "fails", `^Amazon MSK Provisioned rejects this input. Each broker has one data volume\n`},
	} {
		t.Run(c.cluster, func(t *testing.T) {
			t.Parallel()
			shown := panelOf(t, view.PlanPanel, examplePlan(t, c.cluster))
			lines := []string{plain(shown.Headline)}
			for _, cause := range shown.Causes {
				lines = append(lines, plain(cause))
			}
			assert.Equal(t, c.status, shown.Status)
			assert.Regexp(t, c.says, strings.Join(lines, "\n"))
		})
	}
}

func TestSnapshotPlanAboveItsLimitHasAFix(t *testing.T) {
	testsize.Slow(t)
	t.Parallel()
	shown := panelOf(t, view.PlanFixesPanel, examplePlan(t, ""))
	require.Len(t, shown.Fixes, 2)
	assert.Regexp(t, "^Retention size of .* per partition for audit", shown.Fixes[0].Label, "the disk is full within seven days")
	assert.Equal(t, "Deletes records", shown.Fixes[0].Caution)
	assert.Contains(t, shown.Fixes[1].Effect, "30 d only")

	fixed := examplePlan(t, "")
	fixed.Topics[1].Settings = view.Pairs{{Key: "retention.bytes", Value: link.Decode(shown.Fixes[0].Value)[0].Value}}
	assert.Regexp(t, `^The change deletes records of audit\. The data fits at 7\d %`, plain(panelOf(t, view.PlanPanel, fixed).Headline))
}

func TestBothTabsAgreeOnASnapshot(t *testing.T) {
	t.Parallel()
	d := examplePlan(t, "")
	d.Question = "disk"
	d.Cluster = d.Cluster.With("horizon", "30d") // that of a scan
	plan := panelOf(t, view.PlanPanel, d)
	assert.Equal(t, "5.39TiB", plan.Solved.Get("disk"))
	assert.Contains(t, panelOf(t, view.FreeSpacePanel, d).Lasting, "retention.bytes of audit")
	for name, class := range map[string]string{"orders": "t0", "audit": "t1", "clicks": "t2"} {
		assert.Equal(t, class, plan.Topics[name].Class, name)
	}
}

func TestLogDirsDoNotShowTheRetention(t *testing.T) {
	t.Parallel()
	d, today := planFrom(t, unevenDirs()), view.RowField(0, view.MeasuredRetention)
	d.Cluster, d.Topics = link.Decode("disk=4TB"), d.Topics[:1]
	shown := savedAnswer(t, d)
	assert.NotContains(t, plain(shown.Question), "retention")
	assert.NotContains(t, allText(t, shown.Breakdown), "Other topics")
	assert.Equal(t, view.Unknown, shown.Cases[0].Level)
	assert.Equal(t, today, shown.Gaps[0].Actions[1].Key)

	for settings, usage := range map[string]string{"measured.retention.ms=3d": "20 %", "measured.retention.ms=3d&retention.ms=6d": "40 %"} {
		d.Topics[0].Settings = link.Decode(settings)
		assert.Equal(t, usage, plain(view.Plain(savedAnswer(t, d).Cases[0].Figure)), settings)
	}
	d.Topics[0].Settings = link.Decode("retention.ms=6d")
	asked := savedAnswer(t, d)
	assert.Equal(t, []string{"today:topics.0.retention.ms"}, asked.Needed)
	assert.Empty(t, asked.Cases)
}

func TestOnlyATopicOfTodayLosesRecords(t *testing.T) {
	t.Parallel()
	d := planFrom(t, unevenDirs())
	d.Cluster = link.Decode("disk=4TB&measured.retention.ms=7d")
	d.Topics = append(d.Topics, view.Row{Name: "fraud", Settings: link.Decode("topic.produce=1MB/s&retention.ms=1d&partitions=3&replication.factor=1")})
	assert.Regexp(t, "^The change fits", plain(savedAnswer(t, d).Headline))
	d.Topics[0].Settings = link.Decode("retention.ms=1d")
	assert.Regexp(t, "^The change deletes records", plain(savedAnswer(t, d).Headline))
}
