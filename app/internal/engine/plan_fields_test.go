package engine

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/partsize/partsize/app/internal/view"
	"github.com/partsize/partsize/calc/conf"
)

func TestAFixCountsManyTopicsWithOneValue(t *testing.T) {
	t.Parallel()
	settings := conf.Edits{conf.RetentionMs.ToText("7d").For("audit")}
	for i := range 130 {
		settings = append(settings, conf.RetentionMs.ToText("57h").For(fmt.Sprint("t", i)))
	}
	j := job{Plan: &view.Document{}}
	assert.Equal(t, "Keep audit for 7 days. Keep 130 topics for 2\u00a0d\u00a09\u00a0h", j.fixLabels(settings))
	assert.Equal(t, "Keep t0 for 2\u00a0d\u00a09\u00a0h. Keep t1 for 2\u00a0d\u00a09\u00a0h", j.fixLabels(settings[1:3]))
}
