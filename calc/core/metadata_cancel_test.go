package core

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/partsize/partsize/calc/internal/base/chunked"
	"github.com/partsize/partsize/calc/sim"
	"github.com/partsize/partsize/calc/units"
)

func TestLongCourseCanBeGivenUp(t *testing.T) {
	c := &sim.RemoteHistory{}
	for i := range chunked.Length {
		c.Events.Push(sim.RemoteEvent{At: units.Millis(i)})
	}
	assert.Nil(t, courseOf(c, EventShape{}, units.Day, func(units.Millis) bool { return false }))
	count, _ := courseOf(c, EventShape{}, units.Day, func(units.Millis) bool { return true }).Events()
	assert.EqualValues(t, chunked.Length, count)
}
