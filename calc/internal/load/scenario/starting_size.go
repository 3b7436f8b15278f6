package scenario

import (
	"fmt"
	"slices"

	"github.com/partsize/partsize/calc/internal/base/format"
	"github.com/partsize/partsize/calc/internal/base/names"
	"github.com/partsize/partsize/calc/internal/parse/gap"
	"github.com/partsize/partsize/calc/inventory"
	"github.com/partsize/partsize/calc/units"
)

// This file handles a volume size beside which the files turn on autoscaling. It is only the size that the disks have started with.

// startingSize returns that volume, unless the user has entered today's size or chosen another service.
func (s *Scenario) startingSize() (_ inventory.Volume, mayHaveGrown bool) {
	inv := s.Input.Inventory
	volume, isDeclared := inv.SmallestVolume()
	if !isDeclared || names.HasKey(s.Input.Settings, "disk") || s.Input.ServiceID != "" && s.Input.ServiceID != inv.Service {
		return volume, false
	}
	return volume, slices.ContainsFunc(inv.ServiceOptions, func(o inventory.Setting) bool {
		most, _ := units.ParseBytes(o.Value)
		return o.Key == "disk.max" && most > volume.Bytes
	})
}

// StartingSizeGaps returns the gap of a percentage in [UsedKey] that was taken to be of the starting size. On disks that have grown, it
// stands for more data, which is closer to their maximum.
func (in *Input) StartingSizeGaps() []gap.Gap {
	if !in.used.isOfStartingSize {
		return nil
	}
	size := format.Disk(format.Binary, in.used.disk)
	return []gap.Gap{{
		Missing: "the size of today's disks", Next: gap.Set("", "disk=SIZE"), About: gap.Usage | gap.Capacity, Small: true, OfToday: true,
		If:   fmt.Sprintf("if the disks still have %s", size),
		Says: fmt.Sprintf("This assumes that the disks still have their starting size of %s. If they have grown, set disk.", size),
	}}
}
