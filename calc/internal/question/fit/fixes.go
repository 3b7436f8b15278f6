package fit

import (
	"fmt"
	"strconv"

	"github.com/partsize/partsize/calc"
	"github.com/partsize/partsize/calc/internal/base/intmath"
	"github.com/partsize/partsize/calc/internal/model/usage"
	"github.com/partsize/partsize/calc/internal/output/brief"
	"github.com/partsize/partsize/calc/internal/output/format"
)

// verify returns a fix with its effect, if the disks of an evaluation are then within max.disk.usage.
func (d Disks) verify(e *usage.Evaluation, settings ...string) []brief.Fix {
	e.GiveUpAbove = d.limit().Of(e.Disk())
	worst, err := e.Worst(usage.LogDir, d.Goals.OfDisks().Survive)
	if err != nil || worst.Scaled > e.GiveUpAbove {
		return nil
	}
	return []brief.Fix{{Settings: settings, Effect: d.peaksAt(worst)}}
}

func (d Disks) peaksAt(c usage.Case) string {
	if d.limited {
		return fmt.Sprintf("the limits allow %s", format.Share(c.Peak, c.Size))
	}
	return fmt.Sprintf("peaks at %s", format.Share(c.Peak, c.Size))
}

// Hardware returns the fixes that change no topic: a reassignment, a larger disk, and otherwise more brokers.
func (d Disks) Hardware(e *usage.Evaluation) []brief.Fix {
	worst, err := e.Worst(usage.LogDir, d.Goals.OfDisks().Survive)
	if err != nil {
		return nil
	}
	if balanced := d.balanced(e); balanced != nil {
		return append(balanced, d.largerDisk(e, worst)...)
	}
	return append(d.largerDisk(e, worst), d.moreBrokers(e, worst)...)
}

// balanced proposes a reassignment.
func (d Disks) balanced(e *usage.Evaluation) []brief.Fix {
	if e.Balanced {
		return nil
	}
	fixes := d.verify(e.Under(true), "placement=balanced")
	for i := range fixes {
		fixes[i].Effect = fmt.Sprintf("%s after a reassignment", fixes[i].Effect)
	}
	return fixes
}

// largerDisk proposes the smallest disk for the worst case.
func (d Disks) largerDisk(e *usage.Evaluation, worst usage.Case) []brief.Fix {
	dirs := int64(1)
	for _, b := range e.Brokers {
		dirs = max(dirs, int64(len(b.Dirs)))
	}
	for range 3 { // if the disks differ today, another log directory may be the fullest afterwards
		value := d.Units.SettingUp(calc.Bytes(intmath.MulDiv(int64(d.limit().Disk(worst.Peak)), dirs, 1)))
		disk, err := calc.ParseBytes(value)
		if err != nil {
			break
		}
		larger := func() *usage.Evaluation {
			return usage.Evaluate(e.Workload, usage.NewPlacement(e.WithDisk(disk), e.Topics))
		}
		if fixes := d.verify(larger(), "disk="+value); fixes != nil {
			return fixes
		}
		worst, _ = larger().Worst(usage.LogDir, d.Goals.OfDisks().Survive) // the replicas have been placed
	}
	return nil
}

// moreBrokers proposes the fewest brokers, of a few that are tried. Existing replicas would stay where they are, so there is
// no such fix for them.
func (d Disks) moreBrokers(e *usage.Evaluation, worst usage.Case) []brief.Fix {
	for _, t := range e.Topics {
		if t.Assignment != nil {
			return nil
		}
	}
	step := len(e.Racks())
	even := intmath.MulDivUp(int64(len(e.Brokers)), int64(worst.Scaled), int64(max(1, d.limit().Of(e.Disk()))))
	from := (int(min(even, usage.MaxDirs)) + step - 1) / step * step
	for n := from; n < from+4*step && n*e.FewestDirs() <= usage.MaxDirs; n += step {
		if fixes := d.verify(usage.Evaluate(e.Workload, usage.NewPlacement(e.Resized(n), e.Topics)), "brokers="+strconv.Itoa(n)); fixes != nil {
			return fixes
		}
	}
	return nil
}
