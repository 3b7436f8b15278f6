package format

import (
	"testing"

	"github.com/stretchr/testify/assert"
)

func TestSpellOut(t *testing.T) {
	for short, want := range map[string]string{
		"1 d 5 h, not 11 min.":      "1 day 5 hours, not 11 minutes.",
		"in 3 to 6 d (4 h 01 min)":  "in 3 to 6 days (4 hours 1 minute)",
		"1.5\u00a0s":                "1.5\u00a0seconds",
		"400 GB/d, retention.ms=7d": "400 GB/d, retention.ms=7d",
		"2 min.insync.replicas":     "2 min.insync.replicas",
		"orders-1 d and 3 disks":    "orders-1 d and 3 disks",
	} {
		assert.Equal(t, want, SpellOut(short))
	}
}
