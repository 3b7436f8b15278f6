package answer

import (
	"fmt"
	"slices"

	"github.com/partsize/partsize/calc/internal/base/format"
	"github.com/partsize/partsize/calc/internal/load/scenario"
	"github.com/partsize/partsize/calc/internal/wording/brief"
	"github.com/partsize/partsize/calc/link"
	"github.com/partsize/partsize/calc/sizing"
)

// addTodaysNeed completes the answer that the disks are too small for today's throughput. The user has not asked for the highest
// throughput, and needs to know how full the disks get, and which size would do.
func addTodaysNeed(d *brief.Draft, j *job) {
	if !slices.Contains(d.Answer().Alerts, brief.Part(brief.TooSmallToday{})) {
		return
	}
	today := j.resultWith(Cluster{})
	if today == nil {
		return
	}
	d.Add(brief.Entry{Rank: brief.Risk, Causes: []brief.Part{d.Words().Say("at today's throughput, %s", today)}, Fixes: j.largerDisk(d.Units)})
}

// largerDisk returns the smallest value of the setting disk that fits. It is nil if the disks have their size from elsewhere.
func (j *job) largerDisk(units format.Units) []brief.Fix {
	if j.in.Given("disk") == nil {
		return nil
	}
	withoutDisk := func(s *Scenario) *Scenario {
		return s.edited(func(in *scenario.Input) { in.Settings = link.Pairs(in.Settings).Without("disk") })
	}
	a, err := j.again(Size{For: sizing.Disk}, withoutDisk).ask()
	if err != nil || a.Status == Fails || a.Fullest.Size == 0 {
		return nil
	}
	size := *a.Detail.(*sizing.Result).DiskBytes
	if j.in.Given("volumes") != nil { // the setting is then the size of each
		size = a.Fullest.Size
	}
	return []brief.Fix{{
		Settings: []string{"disk=" + units.SettingUp(size)},
		Effect:   fmt.Sprintf("peaks at %s", format.Share(a.Fullest.Peak, a.Fullest.Size)),
	}}
}
