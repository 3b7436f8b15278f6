package cluster

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/partsize/partsize/calc/units"
)

const slowCopy = `{"at":"10d","reassign":"a-0","to":[2],"throttle":"1.3MB/s"}`

func TestEachStepEndsItsOwnCopies(t *testing.T) {
	r, _ := load(t, "horizon=40d", described(threeBrokers+`"topics":[{"name":"a","produce":"1MB/s","assignment":[[1]]},`+
		`{"name":"b","produce":"1kB/s","assignment":[[3,2]]}],"steps":[`+slowCopy+`,{"at":"11d","lose_broker":3}]`))
	assert.Len(t, r.Held(0, 20*units.Day), 2) // 605 GB at 0.3 MB/s take 23 days
	assert.Len(t, r.Held(0, 35*units.Day), 1)
}

func TestTopicCanBeDeletedDuringACopy(t *testing.T) {
	r, _ := load(t, "horizon=40d", described(threeBrokers+`"topics":[{"name":"a","produce":"1MB/s","assignment":[[1]]}],`+
		`"steps":[`+slowCopy+`,{"at":"11d","delete":"a"}]`))
	assert.Empty(t, r.Held(1, 12*units.Day))
}

func TestReassignmentThatOnlyRemovesAReplicaFreesIt(t *testing.T) {
	r, _ := load(t, "", described(threeBrokers+`"topics":[{"name":"a","produce":"1MB/s","assignment":[[1,2]]}],`+
		`"steps":[{"at":"10d","reassign":"a-0","to":[2]}]`))
	assert.Empty(t, r.Held(0, 11*units.Day))
	assert.Empty(t, r.Copies)
}

// A leader's throttle also counts what its followers in sync fetch. Each copy has about 441 GB, and receives 20 MB/s.
func TestGuardsFollowersUseTheThrottleOfAStep(t *testing.T) {
	for step, gains := range map[string]float64{
		`"reassign":"a-0","to":[1,2,4],"throttle":"40MB/s"`:      0,
		`"reassign":"a-0","to":[4,2,3],"throttle":"80MB/s"`:      20e6,
		`"lose_broker":1,"throttle":"80MB/s"`:                    40e6,
		`"move":"a-0","broker":1,"dir":"/b","throttle":"40MB/s"`: 20e6,
	} {
		r, _ := load(t, "horizon=5d", described(`"brokers":[{"id":1,"count":4,"log.dirs":["/a","/b"]}],"topics":[{"name":"a","produce":"20MB/s",`+
			`"assignment":[[1,2,3]],"settings":{"retention.ms":"6h"}}],"steps":[{"at":"1d",`+step+`}]`))
		c := r.Copies[0]
		if gains == 0 {
			assert.Equal(t, units.Never, c.Takes)
		} else {
			assert.InEpsilon(t, 1000*float64(c.Bytes)/gains, float64(c.Takes), 0.05, step)
		}
	}
}
