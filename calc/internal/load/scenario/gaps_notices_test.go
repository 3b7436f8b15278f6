package scenario

import (
	"encoding/json"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/calc/conf"
	"github.com/partsize/partsize/calc/internal/cluster"
	"github.com/partsize/partsize/calc/internal/parse/gap"
	"github.com/partsize/partsize/calc/inventory"
	"github.com/partsize/partsize/calc/kafkaconf"
	"github.com/partsize/partsize/calc/units"
)

func withSettings(settings string) *Scenario {
	var in Request
	for setting := range strings.FieldsSeq(settings) {
		key, value, _ := strings.Cut(setting, "=")
		in.Settings = append(in.Settings, conf.ReadEdit(key, value))
	}
	return Load(in)
}

func overrideOf(effect kafkaconf.Effect, topic, key string) inventory.Notice {
	return inventory.Notice{
		Effect: effect, Kind: kafkaconf.Override, Subject: topic, Key: key,
		File: "new", Other: inventory.Place{File: "old"},
	}
}

func TestGapsOfNotices(t *testing.T) {
	baseline := func(files ...string) Plan {
		s := &Scenario{}
		for _, name := range files {
			s.Input.Files = append(s.Input.Files, cluster.File{Name: name})
		}
		return Plan{Baseline: s}
	}
	const none, anything = gap.Subject(255), gap.Subject(0)
	conflict, scan := overrideOf(kafkaconf.Conflict, "a", "retention.ms"), Plan{Observes: true}
	for name, c := range map[string]struct {
		notice   inventory.Notice
		settings string
		plan     Plan
		about    gap.Subject
	}{
		"no effect":             {inventory.Notice{Text: "it is ignored"}, "disk=1TB brokers=3", Plan{}, anything},
		"no effect in a scan":   {inventory.Notice{}, "", scan, anything},
		"a later effect":        {inventory.Notice{Effect: 200}, "", Plan{}, anything},
		"harmless":              {inventory.Notice{Text: "skipped", Effect: kafkaconf.Harmless}, "", Plan{}, none},
		"no capacity":           {inventory.Notice{Effect: kafkaconf.NoCapacity}, "brokers=3", Plan{}, gap.Capacity},
		"typed capacity":        {inventory.Notice{Effect: kafkaconf.NoCapacity}, "disk=1TB", Plan{}, none},
		"measured capacity":     {inventory.Notice{Effect: kafkaconf.NoCapacity}, "", scan, none},
		"no brokers":            {inventory.Notice{Effect: kafkaconf.NoBrokers}, "disk=1TB", Plan{}, gap.Capacity},
		"typed brokers":         {inventory.Notice{Effect: kafkaconf.NoBrokers}, "brokers=3", Plan{}, none},
		"pools without disks":   {inventory.Notice{Effect: kafkaconf.NoPools}, "brokers=3", Plan{}, gap.Capacity},
		"pools without brokers": {inventory.Notice{Effect: kafkaconf.NoPools}, "disk=1TB", Plan{}, gap.Capacity},
		"typed pools":           {inventory.Notice{Effect: kafkaconf.NoPools}, "brokers=3 disk=1TB", Plan{}, none},
		"conflict":              {conflict, "", Plan{}, gap.Configs | gap.Usage},
		"lower value unused":    {overrideOf(kafkaconf.Overridden, "a", "retention.ms"), "", Plan{}, gap.Configs},
		"typed for all":         {conflict, "retention.ms=1d", Plan{}, none},
		"typed for its topic":   {conflict, "a:retention.ms=1d", Plan{}, none},
		"typed for another":     {conflict, "b:retention.ms=1d", Plan{}, gap.Configs | gap.Usage},
		"typed as a topic key":  {overrideOf(kafkaconf.Conflict, "", "log.retention.hours"), "retention.ms=1d", Plan{}, none},
		"intended override":     {conflict, "", baseline("old"), none},
		"two added files":       {conflict, "", baseline("other"), gap.Configs | gap.Usage},
		"two old files":         {conflict, "", baseline("old", "new"), gap.Configs | gap.Usage},
		"unused series":         {inventory.Notice{Kind: kafkaconf.Unused}, "", Plan{}, anything},
		"series in a scan":      {inventory.Notice{Kind: kafkaconf.Unused}, "", scan, none},
		"one cleaner off":       {inventory.Notice{Effect: kafkaconf.Conflict, Key: "log.cleaner.threads"}, "", scan, none},
	} {
		gaps := withSettings(c.settings).GapsOf([]inventory.Notice{c.notice}, c.plan)
		if c.about == none {
			assert.Empty(t, gaps, name)
		} else if assert.Len(t, gaps, 1, name) {
			assert.Equal(t, c.about, gaps[0].About, name)
		}
	}
}

func TestGapsOfOneKeyAddUp(t *testing.T) {
	bounded := overrideOf(kafkaconf.Conflict, "", "disk")
	unbounded := bounded
	bounded.AtMost = 5
	for want, notices := range map[units.Bytes][]inventory.Notice{10: {bounded, bounded}, 0: {bounded, unbounded, bounded}} {
		gaps := withSettings("").GapsOf(notices, Plan{})
		require.Len(t, gaps, 1)
		assert.Equal(t, want, gaps[0].AtMost)
	}
	gaps := withSettings("").GapsOf([]inventory.Notice{
		overrideOf(kafkaconf.Overridden, "a", "retention.ms"), overrideOf(kafkaconf.Conflict, "b", "retention.ms"),
	}, Plan{})
	require.Len(t, gaps, 1)
	assert.Equal(t, gap.Configs|gap.Usage, gaps[0].About)
}

// The page receives its inventory as JSON.
func TestNoticesSurviveJSON(t *testing.T) {
	inv := inventory.Read([]inventory.Source{
		{Name: "a.properties", Data: []byte("log.retention.hours=48\nlog.retention.hour=1\n")},
		{Name: "b.properties", Data: []byte("log.retention.hours=24\n")},
	}, inventory.Options{})
	require.Len(t, inv.Warnings, 2)
	assert.Equal(t, kafkaconf.Harmless, inv.Warnings[0].Effect)
	assert.Equal(t, kafkaconf.Conflict, inv.Warnings[1].Effect)
	data, err := json.Marshal(inv)
	require.NoError(t, err)
	var again inventory.Inventory
	require.NoError(t, json.Unmarshal(data, &again))
	assert.Equal(t, inv.Warnings, again.Warnings)
}
