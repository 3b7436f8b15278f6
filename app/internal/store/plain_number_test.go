package store

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/partsize/partsize/app/internal/view"
	"github.com/partsize/partsize/calc/link"
)

func TestPlainNumberKeepsTheUnitThatTheFieldShowed(t *testing.T) {
	for _, c := range []struct{ key, shown, typed, want string }{
		{PerTopic, "10MB/s", "50", "50MB/s"},
		{PerTopic, "400GB/d", " 1.5", "1.5GB/d"},
		{PerTopic, "", "50", "50MB/s"},
		{PerPartition, "20/s", "200000", "200000/s"},
		{"orders:topic.produce", "2.10\u00a0MiB/s", "3", "3MiB/s"},
		{"retention.ms", "36 hours", "3", "3 hours"},
		{"retention.ms", "7 d", "3", "3d"},
		{"retention.ms", "-1", "3", "3d"},
		{"retention.ms", "604800000", "3", "3d"},
		{"retention.ms", "1d12h", "3", "3d"},
		{"retention.ms", "4dq", "3", "3d"},
		{"restart.all", "never", "52", "52d"},
		{"retention.bytes", "none", "50", "50GB"},
		{Peak, "3x", "4", "4x"},
		{"produce.growth", "30% per year", "20", "20% per year"},
		{link.MaxUsage, "80%", "70", "70%"},
		{link.MaxUsage, "80%", "0.57", "57%"},
		{view.EachDisk, "such as 2 TB", "4", "4TB"},

		{view.FactorKey, "1x", "2", "2x"},
		{view.UsedKey, "", "60", "60%"},

		// A smaller unit
		{"record.value", "1KiB", "31", "31KiB"},
		{"record.value", "1KiB", "32", "32B"},
		{"disk", "5TB", "99", "99TB"},
		{"disk", "5TB", "100", "100GB"},
		{"2:/data/a:disk", "500\u00a0GiB", "900", "900GiB"},
		{"storage", "", "900", "900GB"},
		{"segment.bytes", "1GiB", "0.5", "0.5GiB"},
		{"segment.bytes", "1GiB", "512", "512MiB"},

		// Kafka's own values
		{"retention.ms", "7d", "-1", "-1"},
		{"retention.ms", "7d", "0", "0"},
		{"retention.ms", "7d", "9999", "9999d"},
		{"retention.ms", "7d", "10000", "10000"},
		{"retention.bytes", "4GiB", "100000", "100000"},
		{PerTopic, "10MB/s", "100000", "100000B/s"},
		{"linger.ms", "5", "20", "20"},

		// A disk as the answers print it
		{"disk", "5TB", "1,500 TB", "1,500 TB"},

		// No quantity
		{"partitions", "12", "24", "24"},
		{view.NameKey, "30d", "7", "7"},
		{PeakHours, "1h", "4", "4"},
		{"overrides", "retention.ms=7d", "3", "3"},
	} {
		assert.Equal(t, c.want, New(nil).ReadTyped("field", c.key, c.typed, c.shown), "%+v", c)
	}
}

func TestUnitSurvivesDeletingKeyByKey(t *testing.T) {
	s := New(nil)
	for _, text := range []string{"5mi", "5m", "5", "", "3"} {
		s.ReadTyped("field", "segment.ms", text, "5min")
	}
	assert.Equal(t, "30min", s.ReadTyped("field", "segment.ms", "30", "3min"))
	s.ReadTyped("field", "segment.ms", "30h")
	assert.Equal(t, "2h", s.ReadTyped("field", "segment.ms", "2"), "the unit that was typed last")
	s.EndTyping()
	assert.Equal(t, "2d", s.ReadTyped("field", "segment.ms", "2", "", "7d"), "the placeholder")
}

func TestAThroughputBorrowsTheUnitInWhichItIsNearest(t *testing.T) {
	for _, c := range []struct{ above, typed, want string }{
		{"500kB/s", "1.5", "1.5MB/s"},
		{"500KiB/s", "2", "2MiB/s"},
		{"500kB/s", "300", "300kB/s"},
		{"500kB/s", "20", "20kB/s"},
		{"6kB/s", "1.5", "1.5kB/s"},
		{"400GB/d", "1.5", "1.5GB/d"},
		{"500MB/s", "1.5", "1.5MB/s"},
	} {
		s, got := New(nil), ""
		for i := range c.typed {
			got = s.ReadTyped("field", PerTopic, c.typed[:i+1], "", c.above)
		}
		assert.Equal(t, c.want, got, "%+v", c)
	}
	s := New(nil)
	s.ReadTyped("field", PerTopic, "3kB/s", "", "500kB/s")
	assert.Equal(t, "2kB/s", s.ReadTyped("field", PerTopic, "2"), "the unit was typed")
	assert.Equal(t, "2kB/s", New(nil).ReadTyped("field", PerTopic, "2", "500kB/s"), "the field's own")
}
