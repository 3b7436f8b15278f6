package fit

// NeedsUploadsFirst reports whether a change that turns on tiered storage fits only if the rest of it waits for the uploads. It is the
// first fix of a comparison, for an export.
func (c *Cluster) NeedsUploadsFirst() bool {
	if c.Baseline == nil || c.Disks.Again == nil || c.Worst.Size == 0 || c.Worst.Peak < c.Worst.Size {
		return false
	}
	return c.changeSearch().uploadFirst() != nil
}
