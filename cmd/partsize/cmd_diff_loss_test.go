package main

import (
	"testing"

	"github.com/stretchr/testify/assert"
)

// A workflow stops on this field, because a loss does not change the exit code.
func TestDiffReportsALossAsAField(t *testing.T) {
	t.Parallel()
	kept := manifest("audit", 3, 3, "retention.ms=604800000")
	before := kept + manifest("orders", 3, 3, "retention.ms=604800000")
	for name, c := range map[string]struct {
		orders  string
		deletes bool
	}{
		"a deleted topic":     {"", true},
		"a shorter retention": {manifest("orders", 3, 3, "retention.ms=86400000"), true},
		"a longer retention":  {manifest("orders", 3, 3, "retention.ms=1209600000"), false},
		"more partitions":     {manifest("orders", 6, 3, "retention.ms=604800000"), false},
	} {
		assert.Equal(t, c.deletes, diffOf(t, before, kept+c.orders).Deletes, name)
	}
}
