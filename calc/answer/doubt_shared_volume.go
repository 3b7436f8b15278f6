package answer

import (
	"github.com/partsize/partsize/calc/conf"
	"github.com/partsize/partsize/calc/internal/base/format"
	"github.com/partsize/partsize/calc/internal/base/goal"
	"github.com/partsize/partsize/calc/internal/cluster"
	"github.com/partsize/partsize/calc/internal/parse/gap"
	"github.com/partsize/partsize/calc/internal/wording/brief"
)

// This file keeps the guess that empty log directories share a volume from deciding in silence.

// separateDisks returns the guess, and the setting that makes each of those log directories a disk. ok is false if nothing is guessed.
func (s *Scenario) separateDisks() (guess brief.SharedVolume, disk conf.Edit, ok bool) {
	c := cluster.Observed(s.in.Input.Inventory)
	if c == nil || s.in.Given("disk") != nil {
		return guess, disk, false
	}
	v, size := c.DiskIfSeparate()
	if v == nil {
		return guess, disk, false
	}
	guess = brief.SharedVolume{Paths: v.Paths(), Size: v.Total}
	return guess, conf.Disk.ToText(format.UnitsOf(v.Total, format.Decimal).SettingDown(size)), true
}

// doubtSharedVolume leaves the verdict open if separate disks would have a better one, and reports that.
func (j *job) doubtSharedVolume(q Question, a *Answer) bool {
	j, q = j.afterChange(q)
	guess, disk, guessed := j.scenario.separateDisks()
	limit := j.scenario.in.Goals.UsageLimit()
	shared := a.diskStatus(limit)
	if !guessed || shared == brief.OK {
		return false
	}
	separate := j.again(q, changing(disk))
	lengthened, apart, err := separate.question.forecast(separate.job)
	if err != nil {
		return false
	}
	apart = lengthened.withRange(separate.question, apart, noFullVolume) // beside a typed disk size, no volume counts as full
	if apart.Fullest == nil || brief.Worst(shared, apart.diskStatus(limit)) == apart.diskStatus(limit) {
		return false
	}
	a.Status = InputNeeded
	a.sharedVolume = sharedVolumeWarning(guess, disk)
	fact := brief.IfSeparate{Separate: brief.Amount{Bytes: apart.Fullest.Peak, Size: apart.Fullest.Size}, Fills: shared == brief.Fails}
	open := brief.Open{Gap: brief.DiskCountGap(gap.Set("", disk.String())), Tells: "if they are separate disks"}
	a.amend(func(d *brief.Draft) {
		d.Add(brief.Entry{
			Rank: brief.Doubt, Holds: brief.Finding{Fact: fact}, Despite: []brief.Open{open}, Causes: []brief.Part{guess},
			Refutes: brief.ItsCause | brief.ItsFixes,
		})
	})
	return true
}

// noteSharedVolume names the guess beside a solved value.
func (j *job) noteSharedVolume(a *Answer) {
	if guess, disk, guessed := j.scenario.separateDisks(); guessed {
		wants := []brief.Step{{Type: disk.String(), For: "if they are separate disks"}}
		a.amend(func(d *brief.Draft) { d.Add(brief.Entry{Rank: brief.Risk, Says: guess, Wants: wants}) })
	}
}

// diskStatus returns the status of an answer without its gaps.
func (a *Answer) diskStatus(limit goal.Limit) string {
	switch {
	case a.Status == Fails:
		return brief.Fails
	case a.Fullest == nil:
		return brief.OK
	}
	return limit.Status(a.Fullest.Peak, a.Fullest.Size)
}

func sharedVolumeWarning(guess brief.SharedVolume, disk conf.Edit) string {
	w := brief.Words{Units: format.UnitsOf(guess.Size, format.Decimal)}
	return w.Sentences(guess, w.Say("if they are separate disks, set %s", disk.String()))
}
