package answer

import (
	"github.com/partsize/partsize/calc"
	"github.com/partsize/partsize/calc/internal/base/format"
	"github.com/partsize/partsize/calc/internal/cluster"
	"github.com/partsize/partsize/calc/internal/parse/gap"
	"github.com/partsize/partsize/calc/internal/wording/brief"
)

// This file keeps the guess that empty log directories share a volume from deciding in silence.

// separateDisks returns the guess, and the setting that makes each of those log directories a disk. ok is false if nothing is guessed.
func (s *Scenario) separateDisks() (guess brief.SharedVolume, disk calc.Pair, ok bool) {
	c := cluster.Observed(s.in.Inventory)
	if c == nil || s.in.Given("disk") != nil {
		return guess, disk, false
	}
	v, size := c.DiskIfSeparate()
	if v == nil {
		return guess, disk, false
	}
	guess = brief.SharedVolume{Paths: v.Paths(), Size: v.Total}
	return guess, calc.Pair{Key: "disk", Value: format.UnitsOf(v.Total, format.Decimal).SettingDown(size)}, true
}

// doubtSharedVolume leaves the verdict open if separate disks would have a better one. A solved value only gets a note.
func (j *job) doubtSharedVolume(q Question, a *Answer) {
	switch q.(type) {
	case Partition, Cluster, Service, Size, Compare:
	default:
		return
	}
	j, q = j.afterChange(q)
	guess, disk, guessed := j.separateDisks()
	if !guessed {
		return
	}
	var entry brief.Entry
	if _, solves := q.(Size); solves {
		entry = brief.Entry{Rank: brief.Risk, Says: guess, Wants: []brief.Step{{Type: disk.Key + "=" + disk.Value, For: "if they are separate disks"}}}
	}
	limit := brief.Limit(j.in.Goals.UsageLimit())
	if shared := a.diskStatus(limit); shared != brief.OK {
		separate := j.again(q, changing(disk))
		apart, err := separate.job.askWithRange(separate.question)
		if err == nil && apart.Fullest != nil && brief.Worst(shared, apart.diskStatus(limit)) != apart.diskStatus(limit) {
			a.Status = InputNeeded
			a.sharedVolume = sharedVolumeWarning(guess, disk)
			fact := brief.IfSeparate{Separate: brief.Amount{Bytes: apart.Fullest.Peak, Size: apart.Fullest.Size}, Fills: shared == brief.Fails}
			open := brief.Open{Gap: brief.DiskCountGap(gap.Set("", disk.Key+"="+disk.Value)), Tells: "if they are separate disks"}
			entry = brief.Entry{
				Rank: brief.Doubt, Holds: brief.Finding{Fact: fact}, Despite: []brief.Open{open}, Causes: []brief.Part{guess},
				Refutes: brief.ItsCause | brief.ItsFixes,
			}
		}
	}
	if draft := a.draft; entry.Says != nil || entry.Causes != nil {
		a.draft = func() brief.Draft {
			d := draft()
			d.Add(entry)
			return d
		}
	}
}

// diskStatus returns the status of an answer without its gaps.
func (a *Answer) diskStatus(limit brief.Limit) string {
	switch {
	case a.Status == Fails:
		return brief.Fails
	case a.Fullest == nil:
		return brief.OK
	}
	return limit.Status(a.Fullest.Peak, a.Fullest.Size)
}

func sharedVolumeWarning(guess brief.SharedVolume, disk calc.Pair) string {
	w := brief.Words{Units: format.UnitsOf(guess.Size, format.Decimal)}
	return w.Sentences(guess, w.Say("if they are separate disks, set %s", disk.Key+"="+disk.Value))
}
