package fit

import (
	"github.com/partsize/partsize/calc"
	"github.com/partsize/partsize/calc/internal/base/intmath"
	"github.com/partsize/partsize/calc/internal/input/scenario"
	"github.com/partsize/partsize/calc/internal/model/cluster"
	"github.com/partsize/partsize/calc/internal/output/brief"
)

// AddShortened says what is deleted if topics have a lower retention than they were measured with, and what the disks hold
// until then. disk is that of one broker. It and brokers are 0 if they are unknown.
func AddShortened(d *brief.Draft, o scenario.Omissions, brokers int, disk calc.Bytes) {
	today, loss, shrinks := shortened(o)
	if brokers > 0 {
		today.PerBroker = today.Bytes / calc.Bytes(brokers)
		today.Exceeds = disk > 0 && today.PerBroker > disk
	}
	if loss != nil {
		d.Add(brief.Entry{Rank: brief.Loss, Alerts: []brief.Part{brief.DeletesRecords{}}, Causes: []brief.Part{loss, today}})
	} else if shrinks {
		d.Add(brief.Entry{Rank: brief.Risk, Says: today})
	}
}

// ShortenedLoss returns only the loss of [AddShortened], or nil.
func ShortenedLoss(o scenario.Omissions) brief.Part {
	_, loss, _ := shortened(o)
	return loss
}

// shortened returns what the measured topics store, which records they lose, and whether any has a lower retention.
func shortened(o scenario.Omissions) (today brief.StoredToday, lost brief.Part, shrinks bool) {
	var losers []string
	var clause string
	for i := range o.Topics {
		t := &o.Topics[i]
		size := cluster.SizeOf(t)
		if size == nil || o.Selected >= 0 && i != o.Selected {
			continue
		}
		copies := max(size.Replicas, 1) * int64(max(t.Count, 1))
		today.Bytes = intmath.Add(today.Bytes, calc.Bytes(intmath.MulDiv(int64(size.Bytes), copies, 1)))
		before, lower := cluster.RetentionBefore(o.Description, t)
		now := cluster.LogOf(o.Description, t)
		if !lower || !now.Delete {
			continue
		}
		shrinks = true
		old := now
		old.RetentionMs = before
		if loss := Deletes(old, now); loss != "" { // a lower local retention alone leaves the records in remote storage
			if losers != nil && loss != clause {
				loss = "their retention is lower than when they were measured" //text:yes
			}
			losers = append(losers, t.Name)
			clause = loss
		}
	}
	if losers != nil {
		lost = brief.DeletesRecordsOf{Topics: cluster.TopicList(losers), Loss: clause}
	}
	return today, lost, shrinks
}
