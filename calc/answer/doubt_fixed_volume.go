package answer

import (
	"github.com/partsize/partsize/calc/conf"
	"github.com/partsize/partsize/calc/internal/cluster"
	"github.com/partsize/partsize/calc/internal/wording/brief"
	"github.com/partsize/partsize/calc/units"
)

// This file is about volumes whose storage class allows no expansion. A pull request keeps their old size while it is loaded.

const beforeExpansion = "Set allowVolumeExpansion: true if the driver supports it, or add a pool or a volume." //text:yes

// rejectExpansion fails a typed change that enlarges such a volume. before is nil without a change.
func rejectExpansion(d *brief.Draft, s, before *Scenario) {
	if fixed, exists := s.in.Input.Inventory.SmallestFixedVolume(); exists && before != nil && s.enlarges(fixed.Bytes, before) {
		d.Add(brief.Entry{
			Rank: brief.Failure, Status: brief.Fails, Unconditional: true, Refutes: brief.ItsFixes, Causes: []brief.Part{brief.Text(beforeExpansion)},
			Headline: brief.Finding{Fact: d.Words().Say("the volumes cannot grow, because their storage class does not allow that")},
		})
	}
}

// qualifyLargerDisk says what must precede a fix that enlarges such a volume.
func qualifyLargerDisk(d *brief.Draft, s *Scenario) {
	if _, exists := s.in.Input.Inventory.SmallestFixedVolume(); exists && d.Proposed(conf.Disk.String()) != nil {
		d.Add(brief.Entry{Rank: brief.Warning, Says: d.Words().Say("the storage class does not let an existing volume grow. %s", beforeExpansion)})
	}
}

// enlarges reports whether the setting disk makes a declared volume larger than it is today.
func (s *Scenario) enlarges(declared units.Bytes, today *Scenario) bool {
	if !s.in.SettingsSince(today.in).Has(conf.Disk.String()) {
		return false
	}
	if today.in.Input.Settings.Has(conf.Disk.String()) {
		declared = today.largestVolume()
	}
	return s.largestVolume() > declared
}

// largestVolume returns the size of the largest log directory, or 0 if the scenario is invalid.
func (s *Scenario) largestVolume() (largest units.Bytes) {
	c, err := s.in.Cluster()
	if err != nil { // the question reports it
		return 0
	}
	for _, b := range cluster.BrokersOf(c.Description).Brokers {
		for _, dir := range b.Dirs {
			largest = max(largest, dir.Size)
		}
	}
	return largest
}
