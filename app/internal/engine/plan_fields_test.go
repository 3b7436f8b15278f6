package engine

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/partsize/partsize/app/internal/view"
)

func TestAFixCountsManyTopicsWithOneValue(t *testing.T) {
	t.Parallel()
	settings := []string{"audit:retention.ms=7d"}
	for i := range 130 {
		settings = append(settings, fmt.Sprintf("t%d:retention.ms=57h", i))
	}
	j := job{Request: view.Request{Plan: &view.Document{}}}
	assert.Equal(t, "Set retention.ms of audit to 7d. Set retention.ms of 130 topics to 57h", j.fixLabels(settings))
	assert.Equal(t, "Set retention.ms of t0 to 57h. Set retention.ms of t1 to 57h", j.fixLabels(settings[1:3]))
}
