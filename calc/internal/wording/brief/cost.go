package brief

import (
	"fmt"

	"github.com/partsize/partsize/calc/internal/base/format"
)

// Cost is the monthly cost of the storage, in cents.
type Cost struct {
	Cents  int64
	Before int64 // that of the baseline of a comparison, or 0
	// WithoutRemote reports that remote storage is left out, because its price is unknown.
	WithoutRemote bool
	Brokers       int // 0 if unknown; no cost includes the servers
	BrokersBefore int

	Remote int64 // the part of Cents that is for remote storage
	PerGiB int64 // disk.price, in billionths
}

// Since returns the cost of a change to a cluster that has another cost, which may be empty.
func (c Cost) Since(today Cost) Cost {
	c.Before, c.BrokersBefore = today.Cents, today.Brokers
	c.WithoutRemote = c.WithoutRemote || today.WithoutRemote
	return c
}

// changesServers reports whether the difference from the baseline lacks the cost of brokers that are added or removed.
func (c Cost) changesServers() bool {
	return c.Brokers > 0 && c.BrokersBefore > 0 && c.Brokers != c.BrokersBefore
}

// difference returns the cost minus that of the baseline, with its sign.
func (c Cost) difference() string {
	switch {
	case c.Cents > c.Before:
		return "+" + format.Money(c.Cents-c.Before)
	case c.Cents < c.Before:
		return "−" + format.Money(c.Before-c.Cents)
	}
	return format.Money(0)
}

// Phrase returns words such as "the storage costs 3,638.00 per month".
func (c Cost) Phrase(w Words) Phrase {
	switch {
	case c.Before == 0:
		return w.Say("the storage costs %s", c.Monthly())
	case c.changesServers():
		return w.Say("the storage costs %s, not %s (%s, servers not priced)", c.Monthly(), format.Money(c.Before), c.difference())
	case c.Before == c.Cents:
		return w.Say("the storage still costs %s", c.Monthly())
	}
	return w.Say("the storage costs %s, not %s (%s)", c.Monthly(), format.Money(c.Before), c.difference())
}

// Cost returns the cost of the answer, wherever a screen states it. It is empty without one.
func (d *Draft) Cost() Cost {
	if cost, ok := d.Price.(Cost); ok {
		return cost
	}
	return d.SolvedCost
}

// Monthly returns words such as "3,638.00 per month", and says what that leaves out.
func (c Cost) Monthly() string {
	if c.WithoutRemote {
		return fmt.Sprintf("%s per month without remote storage", format.Money(c.Cents))
	}
	return fmt.Sprintf("%s per month", format.Money(c.Cents))
}

// InTotal is [Cost.Monthly] beside a figure for one broker.
func (c Cost) InTotal() string {
	if c.WithoutRemote {
		return fmt.Sprintf("%s per month for all disks, without remote storage", format.Money(c.Cents))
	}
	return fmt.Sprintf("%s per month in total", format.Money(c.Cents))
}
