package fit

import (
	"github.com/partsize/partsize/calc/internal/cluster"
	"github.com/partsize/partsize/calc/internal/markup/layout"
	"github.com/partsize/partsize/calc/internal/model/usage"
	"github.com/partsize/partsize/calc/internal/wording/brief"
	"github.com/partsize/partsize/calc/units"
)

// This file has what the answer about one topic and that about its cluster take from each other.

// Level is the fullest disk of a cluster in normal operation.
type Level struct {
	Broker, Dir units.Bytes
	PeakAt      units.Millis
	Full        brief.Date
	Sentence    string // says when it is full
}

// Levels returns the fullest disk of the [Cluster.Baseline], if there is one, and of the cluster. b is the cluster's brief.
// Both are nil unless the disks have a size.
func (c *Cluster) Levels(b *brief.Brief) (before, after *Level) {
	if c.Worst.Size == 0 || c.isInstance() {
		return nil, nil
	}
	after = c.levelOf(c.level())
	after.Full, after.Sentence = b.LeadingDates().Full, b.Headline+"."
	if c.Baseline == nil {
		return nil, after
	}
	if without := c.WithoutChange(); without != nil {
		before = c.Baseline.levelOf(c.futureWithoutChange().Peak())
		before.Full = brief.Date{IsKnown: true, At: units.Never}
		full := without.Full
		if deadline := c.Deadline(); deadline != nil {
			full = &deadline.FullAt
		}
		if w := b.Words(); full != nil {
			before.Full.At, before.Sentence = full.At, w.Sentences(brief.FillsUp{Disk: c.Baseline.fullestName(), FullAt: *full})
		}
	}
	return before, after
}

// levelOf returns the level of a bar, unless that is for a failure.
func (c *Cluster) levelOf(bar usage.Case) *Level {
	l := &Level{Dir: bar.Peak}
	if dir, peak := cluster.FullestDir(c.Shown()); dir != nil {
		span, _ := dir.Peak()
		l.PeakAt = units.Millis(span) * c.result.Span
		if bar.Failure != usage.NoFailure {
			l.Dir = peak
		}
	}
	l.Broker = l.Dir
	if c.Disks.Cluster.DirCount() > len(c.Disks.Cluster.Brokers) {
		for _, b := range c.result.Brokers {
			_, peak := b.Peak()
			l.Broker = max(l.Broker, peak)
		}
	}
	return l
}

// AddFigures adds the figures of a topic to the draft of the cluster that judges its disks. before is nil outside a comparison.
func (t *Topic) AddFigures(d *brief.Draft, before *Topic) {
	var rows layout.Table
	if before == nil && t.input.HasThroughput() {
		rows = t.Draft(TopicAdvice{}).Figures
	} else if t.input.HasThroughput() && before.input.HasThroughput() {
		rows = changedFigures(d.Words(), before.answer, t.answer, t.Worst.Size > 0)
	}
	if len(rows.Rows) > 0 {
		d.Figures = rows
	}
}
