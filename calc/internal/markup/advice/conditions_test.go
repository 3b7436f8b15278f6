package advice

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/partsize/partsize/calc/internal/base/format"
)

func TestUndoWarnsAlsoIfTheOldValueIsUnknown(t *testing.T) {
	assert.NotEmpty(t, UndoLoss(nil, []Setting{{Key: "retention.ms", After: "-1"}}))
	assert.NotEmpty(t, UndoLoss(nil, []Setting{{Key: "cleanup.policy", After: "compact"}}))
	assert.Empty(t, UndoLoss(nil, []Setting{{Key: "retention.ms", Before: "2000", After: "1000"}}))
}

// Without --additional, Kafka refuses a move while another is running. That protects a reassignment that the scan has not seen.
func TestMoveJoinsOnlyAReassignmentThatWasSeen(t *testing.T) {
	partitions := []Assignment{{Topic: "orders", Replicas: []int32{1}, LogDirs: []string{"any"}}}
	for others, want := range map[Reassignments]bool{NotRead: false, NoneRunning: false, Running: true} {
		plan := Plan{Moves{Others: others}, partitions}
		a, _ := Printer{}.Reassign(plan, plan, format.Binary)
		assert.Equal(t, want, strings.Contains(a.Commands[1], "--additional"), a.Commands[1])
		assert.Equal(t, want, strings.Contains(a.Undo[1], "--additional"), a.Undo[1])
	}
}
