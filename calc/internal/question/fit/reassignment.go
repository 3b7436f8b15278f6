package fit

import (
	"cmp"
	"fmt"
	"slices"

	"github.com/partsize/partsize/calc/internal/base/format"
	"github.com/partsize/partsize/calc/internal/model/usage"
	"github.com/partsize/partsize/calc/internal/wording/brief"
	"github.com/partsize/partsize/calc/units"
)

// OnlyLostReplicas returns the finding that names the reassignment behind a figure for a lost broker. generated is the peak
// of a disk during the plan of kafka-reassign-partitions.sh --generate, or 0 if it is not known.
func OnlyLostReplicas(generated, disk units.Bytes, units format.Units) brief.Entry {
	if disk == 0 || generated < disk {
		return brief.Entry{Rank: brief.Detail, Says: brief.Text("The figure for a lost broker assumes that you move only the lost replicas. kafka-reassign-partitions.sh --generate moves all, and can need more space.")}
	}
	text := fmt.Sprintf("After a lost broker, move only the lost replicas. kafka-reassign-partitions.sh --generate moves all, which would overfill a disk of %s (%s).",
		format.Disk(units, disk), format.Share(generated, disk))
	return brief.Entry{Rank: brief.Detail, Says: brief.Text(text)}
}

// OverfillsRoomForLoss is [OnlyLostReplicas] for a solved size without room for a lost broker.
const OverfillsRoomForLoss = "After a lost broker, move only the lost replicas. kafka-reassign-partitions.sh --generate moves all, which would overfill even a disk with room for the lost ones."

// ReturnDecides names the case behind a figure for which [usage.Fullest.Returned] is true.
const ReturnDecides = "The worst case is a broker that returns with empty disks. Kafka then fills its log directories unevenly."

// AddReassignment says which repair of a failure the disks must survive.
func AddReassignment(d *brief.Draft, e *usage.Evaluation, worst usage.Case) {
	if worst.Returned() {
		d.Say(brief.Risk, ReturnDecides)
	}
	fullAnyway := worst.Failure == usage.NoFailure && worst.Size > 0 && worst.Peak >= worst.Size
	if !worst.Moved || fullAnyway {
		return
	}
	var generated usage.Fullest
	if e != nil && worst.Peak < worst.Size {
		generated, _ = e.Fullest(usage.LogDir, usage.GeneratedPlan) // the replicas have been placed
	}
	d.Add(OnlyLostReplicas(generated.Peak, generated.Size, d.Units))
}

// AddReplacement warns if the fullest log directory fits only until its broker is replaced.
func AddReplacement(d *brief.Draft, e *usage.Evaluation, fullest usage.Fullest) {
	if e == nil || fullest.Peak >= fullest.Size {
		return
	}
	dir, err := e.AfterReturn()
	if size := cmp.Or(dir.Size, fullest.Size); err == nil && dir.Peak >= size {
		d.Say(brief.Detail, fmt.Sprintf("If a broker returns with empty disks, one log directory can need %s. "+
			"Move replicas between its disks while it catches up.", format.Share(dir.Peak, size)))
	}
}

// NothingMoves explains why a failure needs no room if every broker has every partition. Otherwise it returns nil.
func NothingMoves(e *usage.Evaluation, survive usage.Failure) brief.Part {
	lacksABroker := func(t usage.Topic) bool { return t.Replication < len(e.Placement.Brokers) }
	if survive == usage.NoFailure || len(e.Placement.Brokers) < 2 || slices.ContainsFunc(e.Topics, lacksABroker) {
		return nil
	}
	return brief.OnEveryBroker(survive)
}

// OddsText says which random placements a figure is for.
func OddsText(odds usage.Odds) string {
	if odds.Most {
		return "holds for 95 of 100 placements"
	}
	return fmt.Sprintf("the worst of %d placements", odds.Drawn)
}

// BrokerNeedsMore explains why a lost broker decides, although the cluster must survive a lost rack.
const BrokerNeedsMore = "This also covers a lost rack. A lost broker needs more, because its replicas stay in its own rack."

// addCoveredRack says what became of the lost rack that the user has asked about, if the figures are those of a lost broker.
func (d Disks) addCoveredRack(draft *brief.Draft, e *usage.Evaluation, worst usage.Case) {
	if d.Goals.OfDisks().Survive != usage.RackLost || worst.Failure != usage.BrokerLost || len(d.Cluster.Racks()) < 2 || worst.Returned() {
		return
	}
	switch rack, err := e.Fullest(usage.LogDir, usage.RackLost); {
	case err != nil: // the question was canceled
	case rack.Peak == worst.Peak:
		draft.Say(brief.Risk, "A lost rack needs the same room as a lost broker.")
	case rack.Peak < worst.Peak:
		draft.Say(brief.Risk, BrokerNeedsMore)
	}
}
