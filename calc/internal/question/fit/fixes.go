package fit

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"github.com/partsize/partsize/calc"
	"github.com/partsize/partsize/calc/internal/base/format"
	"github.com/partsize/partsize/calc/internal/base/intmath"
	"github.com/partsize/partsize/calc/internal/cluster"
	"github.com/partsize/partsize/calc/internal/load/scenario"
	"github.com/partsize/partsize/calc/internal/model/usage"
	"github.com/partsize/partsize/calc/internal/wording/brief"
)

// verify returns a fix with its effect, if the disks of an evaluation are then within max.disk.usage.
func (d Disks) verify(e *usage.Evaluation, settings ...string) []brief.Fix {
	e.GiveUpAbove = d.limit().Of(e.Disk())
	e.Alive = d.Alive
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
	fixes := d.hardware(e)
	for i := range fixes {
		fixes[i].Settings = d.asTyped(fixes[i].Settings)
	}
	return fixes
}

// asTyped returns settings as the user would type them. A search has the disk of a whole broker, but beside volumes, the setting is that
// of one volume. Sizes in log.dirs would override it.
func (d Disks) asTyped(settings []string) []string {
	settings = slices.Clone(settings)
	for i, setting := range settings {
		text, isDisk := strings.CutPrefix(setting, "disk=")
		if total, err := calc.ParseBytes(text); isDisk && err == nil && d.Volumes() > 1 {
			each, _ := d.DiskSetting(total, d.Units)
			settings[i] = "disk=" + each
		}
		if isDisk && d.Scenario != nil {
			for _, p := range d.PathsWithoutSizes() {
				settings = append(settings, p.Key+"="+p.Value)
			}
		}
	}
	return settings
}

// hardware is [Disks.Hardware] with the disk of a whole broker.
func (d Disks) hardware(e *usage.Evaluation) []brief.Fix {
	worst, err := e.Worst(usage.LogDir, d.Goals.OfDisks().Survive)
	if err != nil {
		return nil
	}
	if balanced := d.balanced(e); balanced != nil {
		return append(balanced, d.largerDisk(e, worst)...)
	}
	return append(d.largerDisk(e, worst), d.moreBrokers(e)...)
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

// largerDisk proposes the smallest disk of a whole broker for the worst case.
func (d Disks) largerDisk(e *usage.Evaluation, worst usage.Case) []brief.Fix {
	dirs := int64(1)
	for _, b := range e.Brokers {
		dirs = max(dirs, int64(len(b.Dirs)))
	}
	for range 3 { // if the disks differ today, another log directory may be the fullest afterwards
		value, disk := d.DiskSetting(calc.Bytes(intmath.MulDiv(int64(d.limit().Disk(worst.Peak)), dirs, 1)), d.Units)
		if disk == 0 {
			break
		}
		if d.Volumes() > 1 {
			value = disk.Text() // see [Disks.asTyped]
		}
		larger := func() *usage.Evaluation {
			return usage.Evaluate(e.Workload, usage.NewPlacement(e.WithDisk(disk), e.Topics))
		}
		if fixes := d.verify(larger(), "disk="+value); fixes != nil {
			if dirs > 1 {
				fixes[0].Effect = fmt.Sprintf("%s, with %d disks of %s per broker", fixes[0].Effect, dirs, d.Units.Size(d.Units.Up(disk/calc.Bytes(dirs))))
			}
			return fixes
		}
		worst, _ = larger().Worst(usage.LogDir, d.Goals.OfDisks().Survive) // the replicas have been placed
	}
	return nil
}

// moreBrokers proposes the number of brokers that "size" finds, with balanced replicas if that needs clearly fewer. The replicas
// of a known assignment stay where they are, so there is no such fix for them.
func (d Disks) moreBrokers(e *usage.Evaluation) []brief.Fix {
	if d.SameBrokers || slices.ContainsFunc(e.Topics, func(t usage.Topic) bool { return t.Assignment != nil }) {
		return nil
	}
	most := usage.ReasonableBrokers(len(e.Brokers))
	count, effect := d.fewestBrokers(e, most)
	if count > 0 {
		most = usage.ClearlyFewer(count)
	}
	var placement []string
	if !e.Balanced {
		if fewer, balanced := d.fewestBrokers(e.Under(true), most); 0 < fewer && fewer <= most {
			balanced.Unbalanced = count
			count, effect = fewer, balanced
			placement = []string{"placement=balanced"}
		}
	}
	if count == 0 {
		return nil
	}
	return []brief.Fix{{Settings: append([]string{"brokers=" + strconv.Itoa(count)}, placement...), Effect: effect.Phrase(brief.Words{Units: d.Units}).String()}}
}

// fewestBrokers returns the smallest larger cluster that fits with the placement of an evaluation, or 0.
func (d Disks) fewestBrokers(e *usage.Evaluation, most int) (count int, effect brief.OnMoreBrokers) {
	search := usage.BrokerSearch{
		Workload: e.Workload, Limit: d.limit().Of(e.Disk()), Survive: d.Goals.OfDisks().Survive, Racks: len(e.Racks()), Dirs: e.FewestDirs(),
		Least: len(e.Brokers) + 1, Most: most,
		WholeRacks: d.Scenario != nil && cmp.Or(d.ServiceID, d.Inventory.Service) != "",
	}
	var planned *cluster.Description
	if d.Scenario != nil {
		planned = d.Omissions(scenario.Plan{OneTopic: d.Selected != ""}).Description
		search.Spread = cluster.AssumedCounts(planned) > 0
	}
	_, _ = search.Fewest(func(n int) (fits bool, err error) { // after an error, there is no fix
		if !d.alive() {
			return false, usage.ErrStopped
		}
		w, brokers := e.Workload, e.Resized(n)
		var assumed []calc.Assumption
		if search.Spread {
			topics := cluster.OnBrokers(planned, brokers)
			assumed = cluster.CountAssumptions(topics)
			if _, w, err = cluster.SimulateSizes(topics, nil); err != nil {
				return false, err
			}
		}
		verified := d.verify(usage.Evaluate(w, usage.NewPlacement(brokers, w.Topics)))
		if verified != nil && assumed != nil {
			verified[0].Effect = fmt.Sprintf("%s with %s partitions", verified[0].Effect, assumed[0].Value)
		}
		if verified != nil {
			count, effect = n, brief.OnMoreBrokers{Effect: verified[0].Effect}
		}
		return verified != nil, nil
	})
	return count, effect
}
