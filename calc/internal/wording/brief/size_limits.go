package brief

import "github.com/partsize/partsize/calc/internal/base/goal"

// This file has the parts of an answer of "size" about retention.bytes.

// LimitsFit is the verdict on size limits, for topics without a throughput.
type LimitsFit struct {
	Status string     // OK or Tight; anything else does not fit
	Limit  goal.Limit // the one that Tight exceeds
	Topics string     // those that have a limit, unless that is all
}

// Phrase returns words such as "the size limits fit:".
func (f LimitsFit) Phrase(w Words) Phrase {
	limits := w.Say("the size limits")
	if f.Topics != "" {
		limits = w.Say("the size limits of %s", f.Topics)
	}
	switch f.Status {
	case OK:
		return w.Say("%s fit:", limits)
	case Tight:
		return w.Say("%s exceed the %s usage limit:", limits, f.Limit)
	}
	return w.Say("%s do not fit:", limits)
}

// CanReach is the usage of a disk whose partitions are all at their size limits.
type CanReach struct {
	Disk Fullest
	Amount
	Lost Part // the failure that decides, or nil
}

// Phrase returns words such as "the fullest broker can reach 612 % (612 GiB of 100 GiB)".
func (c CanReach) Phrase(w Words) Phrase {
	if c.Lost != nil {
		return w.Say("%s can reach %s after %s", c.Disk, c.Amount, c.Lost)
	}
	return w.Say("%s can reach %s", c.Disk, c.Amount)
}
