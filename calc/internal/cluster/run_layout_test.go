package cluster

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/partsize/partsize/calc"
)

const slowCopy = `{"at":"10d","reassign":"a-0","to":[2],"throttle":"1.3MB/s"}`

func TestEachStepEndsItsOwnCopies(t *testing.T) {
	r, _ := load(t, "horizon=40d", described(threeBrokers+`"topics":[{"name":"a","produce":"1MB/s","assignment":[[1]]},`+
		`{"name":"b","produce":"1kB/s","assignment":[[3,2]]}],"steps":[`+slowCopy+`,{"at":"11d","lose_broker":3}]`))
	assert.Len(t, r.Held(0, 20*calc.Day), 2) // 605 GB at 0.3 MB/s take 23 days
	assert.Len(t, r.Held(0, 35*calc.Day), 1)
}

func TestTopicCanBeDeletedDuringACopy(t *testing.T) {
	r, _ := load(t, "horizon=40d", described(threeBrokers+`"topics":[{"name":"a","produce":"1MB/s","assignment":[[1]]}],`+
		`"steps":[`+slowCopy+`,{"at":"11d","delete":"a"}]`))
	assert.Empty(t, r.Held(1, 12*calc.Day))
}

func TestReassignmentThatOnlyRemovesAReplicaFreesIt(t *testing.T) {
	r, _ := load(t, "", described(threeBrokers+`"topics":[{"name":"a","produce":"1MB/s","assignment":[[1,2]]}],`+
		`"steps":[{"at":"10d","reassign":"a-0","to":[2]}]`))
	assert.Empty(t, r.Held(0, 11*calc.Day))
	assert.Empty(t, r.Copies)
}
