package sim

import "slices"

// FullAt returns the first millisecond after which the log's blocks use at least disk bytes, or [Never].
func (t *Timeline) FullAt(disk Bytes) Millis {
	return t.firstReaches(disk, func(u Usage) Bytes { return u.Allocated })
}

// ApparentFullAt is [Timeline.FullAt] for the lengths of the files, as on a file system without
// sparse files.
func (t *Timeline) ApparentFullAt(disk Bytes) Millis {
	return t.firstReaches(disk, func(u Usage) Bytes { return u.Apparent })
}

// firstReaches is [Timeline.FullAt] for either way of counting.
func (t *Timeline) firstReaches(disk Bytes, measure func(Usage) Bytes) Millis {
	for _, b := range t.envelope {
		if measure(Usage{Allocated: b.Allocated.High, Apparent: b.Apparent.High}) < disk {
			continue // usage stays below disk throughout this bucket
		}
		// Step through the bucket until usage reaches disk. That happens between the time before and the end of the last step.
		start, before := t.At(b.From), b.From
		sim := start.Clone()
		for measure(sim.Usage()) < disk {
			if _, ok := sim.Next(); !ok {
				return Never
			}
			before = max(b.From, sim.Now())
			sim.StepBefore(b.To, false)
		}
		t.advance(start, before) // a log with many segments has no checkpoints, so another seek would start from the beginning
		if t.pause != nil {      // this copy has one user, whose next seek is to that time
			t.checkpoints = append(slices.Clip(t.checkpoints), start.Clone())
		}
		return reached(start, disk, measure, before, max(b.From, sim.Now()))
	}
	return Never
}

// reached returns the first millisecond between from and to after which usage is at least disk. Only appends happen in
// that range, so usage only rises. sim is the state just after from.
func reached(sim *Simulation, disk Bytes, measure func(Usage) Bytes, from, to Millis) Millis {
	if measure(sim.Usage()) >= disk {
		return from
	}
	for from+1 < to {
		mid := from + (to-from)/2
		later := sim.Clone()
		for {
			if next, ok := later.Next(); !ok || next > mid {
				break
			}
			later.StepBefore(mid+1, false)
		}
		if measure(later.Usage()) >= disk {
			to = mid
		} else {
			sim, from = later, mid
		}
	}
	return to
}
