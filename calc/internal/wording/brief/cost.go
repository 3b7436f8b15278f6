package brief

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/partsize/partsize/calc/internal/base/figure"
	"github.com/partsize/partsize/calc/internal/base/intmath"
	"github.com/partsize/partsize/calc/internal/base/money"
	"github.com/partsize/partsize/calc/internal/base/textfmt"
	"github.com/partsize/partsize/calc/units"
)

// Cost is the monthly cost of the storage, and of the brokers if they have a price. Amounts are in cents, and rounded as by [money.Total].
// The fields that end in Before are those of today's cluster in a comparison, or 0.
type Cost struct {
	money.Prices
	Cents, Before int64
	// Enlarged is the total once autoscaling has enlarged the disks, or 0 if it does not. Cents has the disks as they are bought.
	Enlarged, EnlargedBefore int64

	Disks, DisksBefore     units.Bytes // the size of all disks
	Brokers, BrokersBefore int         // 0 if unknown

	EnlargedDisks, EnlargedDisksBefore units.Bytes // the size that Enlarged is for
	RemoteBytes, RemoteBytesBefore     units.Bytes // the size that Remote is for
	RemotePerGiB                       int64

	Servers, Remote int64 // the parts of Cents that are for brokers and for remote storage
	// WithoutRemote reports that remote storage is left out, because its price is unknown or in another currency.
	WithoutRemote bool
	// Apart is the cost of remote storage if that is in another currency, ApartIn. Otherwise it is 0.
	Apart, ApartBefore int64
	ApartIn            figure.Currency
}

// Since returns the cost of a change to a cluster that has another cost, which may be empty.
func (c Cost) Since(today Cost) Cost {
	c.Before, c.EnlargedBefore, c.DisksBefore, c.BrokersBefore, c.ApartBefore = today.Cents, today.Enlarged, today.Disks, today.Brokers, today.Apart
	c.EnlargedDisksBefore, c.RemoteBytesBefore, c.RemotePerGiB = today.EnlargedDisks, today.RemoteBytes, cmp.Or(c.RemotePerGiB, today.RemotePerGiB)
	c.WithoutRemote = c.WithoutRemote || today.WithoutRemote
	if c.Apart == 0 {
		c.ApartIn = today.ApartIn
	}
	return c
}

// Money writes an amount in the currency of the prices, such as "5,082 USD".
func (c Cost) Money(cents int64) string { return money.Text(cents, c.Currency) }

// difference returns the monthly cost minus today's, such as "+894 USD" or "0".
func (c Cost) difference() string { return money.Signed(c.Cents-c.Before, c.Currency) }

// YearlyDifference returns twelve times that.
func (c Cost) YearlyDifference() string { return money.Signed(12*(c.Cents-c.Before), c.Currency) }

// Yearly returns the total per year, such as "60,984 USD".
func (c Cost) Yearly() string { return c.Money(intmath.Mul(12, c.Cents)) }

// amounts returns what the total is for, in the units of the prices.
func (c Cost) amounts() string {
	all := []string{money.GiB(c.Disks)}
	if c.PerBroker > 0 && c.Brokers > 0 {
		all = append(all, textfmt.Count(c.Brokers, "broker", "brokers"))
	}
	if c.RemoteBytes > 0 {
		all = append(all, fmt.Sprintf("%s remote", money.GiB(c.RemoteBytes)))
	}
	return strings.Join(all, ", ")
}

// calculation returns words such as "3,000 GiB × 0.08 USD + 3 brokers × 400 USD = 1,440 USD".
func (c Cost) calculation() string {
	terms := []string{fmt.Sprintf("%s × %s", money.GiB(c.Disks), money.Price(c.PerGiB, c.Currency))}
	if c.PerBroker > 0 && c.Brokers > 0 {
		each := money.Price(c.PerBroker, c.Currency)
		if c.Hourly > 0 {
			each = fmt.Sprintf("%s × %d h", money.Price(c.Hourly, c.Currency), money.HoursPerMonth)
		}
		terms = append(terms, fmt.Sprintf("%s × %s", textfmt.Count(c.Brokers, "broker", "brokers"), each))
	}
	if c.RemoteBytes > 0 {
		terms = append(terms, fmt.Sprintf("%s of remote storage × %s", money.GiB(c.RemoteBytes), money.Price(c.RemotePerGiB, c.Currency)))
	}
	return fmt.Sprintf("%s = %s", strings.Join(terms, " + "), c.Money(c.Cents))
}

// OfFix returns what a fix with this cost adds to today's, such as "+894 USD per month", or "" if that is nothing or not known.
func (c Cost) OfFix() string {
	switch {
	case c.Cents == 0 || c.Before == 0 || c.Cents == c.Before:
		return ""
	case c.changesServers():
		return fmt.Sprintf("%s per month for the disks", c.difference())
	}
	return fmt.Sprintf("%s per month", c.difference())
}

// yearlyCost is the cost per year of a screen, or what a change adds to it.
type yearlyCost Cost

func (y yearlyCost) Phrase(w Words) Phrase {
	switch c := Cost(y); {
	case c.Cents == 0, c.Cents == c.Before:
		return Phrase{}
	case c.Before > 0:
		return w.Say("the difference is %s per year", c.YearlyDifference())
	default:
		return w.Say("the yearly cost is %s", c.Yearly())
	}
}

// changesServers reports whether the difference from today lacks the cost of brokers that are added or removed.
func (c Cost) changesServers() bool {
	return c.Servers == 0 && c.Brokers > 0 && c.BrokersBefore > 0 && c.Brokers != c.BrokersBefore
}

// Phrase returns words such as "the storage costs 3,638 USD per month". It is empty for a change that costs nothing.
func (c Cost) Phrase(w Words) Phrase {
	total := w.Say("the storage costs %s", c.Monthly())
	if c.Servers > 0 {
		total = w.Say("brokers and storage cost %s", c.Monthly())
	}
	if c.PerTiB > 0 {
		total = w.Say("%s %s", total, c.unitPrice())
	}
	switch {
	case c.Before == 0:
	case c.changesServers():
		total = w.Say("%s, not %s (%s; brokers are not priced)", total, c.Money(c.Before), c.difference())
	case c.Before != c.Cents:
		total = w.Say("%s, not %s (%s)", total, c.Money(c.Before), c.difference())
	case c.Enlarged == c.EnlargedBefore:
		return Phrase{}
	}
	switch {
	case c.Before > 0 && c.EnlargedBefore > 0 && c.Enlarged != c.EnlargedBefore:
		return w.Say("%s; after autoscaling %s, not %s", total, c.Money(max(c.Enlarged, c.Cents)), c.Money(c.EnlargedBefore))
	case c.Enlarged > 0:
		return w.Say("%s, and %s after autoscaling", total, c.Money(c.Enlarged))
	}
	return total
}

// RemoteApart returns the sentence about remote storage whose price is in another currency, or nil.
func (c Cost) RemoteApart() Part {
	now, before := money.Text(c.Apart, c.ApartIn), money.Text(c.ApartBefore, c.ApartIn)
	switch {
	case c.Apart == 0 && c.ApartBefore == 0:
		return nil
	case c.Before > 0 && c.Apart != c.ApartBefore:
		return Words{}.Say("remote storage adds %s per month, not %s; set remote.price in %s to include it", now, before, c.Currency.Name)
	}
	return Words{}.Say("remote storage adds %s per month; set remote.price in %s to include it", now, c.Currency.Name)
}

// Cost returns the cost of the answer, wherever a screen states it. It is empty without one.
func (d *Draft) Cost() Cost {
	if cost, ok := d.Price.(Cost); ok {
		return cost
	}
	return d.SolvedCost
}

// CauseIsCost reports whether the sentences below the headline only state the cost.
func (b *Brief) CauseIsCost() bool {
	saysMore := func(p Part) bool {
		return p != nil && !isAboutCost(p) && b.Words().Sentences(p) != ""
	}
	return b.Cause != "" && !slices.ContainsFunc(slices.Concat(b.causes, b.nextLines()), saysMore)
}

// Outlay returns the sentences about the data that a change copies, and about its cost. It is "" outside a comparison.
func (b *Brief) Outlay() string {
	if b.Change == nil {
		return ""
	}
	return b.Words().Sentences(b.Change.Copies, b.Price, yearlyCost(b.Cost()), pricedSize(b.Cost()), b.OtherCost)
}

// Monthly returns words such as "3,638 USD per month", and says what that leaves out.
func (c Cost) Monthly() string {
	if c.WithoutRemote {
		return fmt.Sprintf("%s per month without remote storage", c.Money(c.Cents))
	}
	return fmt.Sprintf("%s per month", c.Money(c.Cents))
}

// unitPrice names the unit of a price per TB, which many take for 1,000 GB.
func (c Cost) unitPrice() string {
	return fmt.Sprintf("at %s per TiB", money.Price(c.PerTiB, c.Currency))
}

// InTotal is [Cost.Monthly] beside a figure for one broker.
func (c Cost) InTotal() string {
	total := fmt.Sprintf("%s per month in total", c.Money(c.Cents))
	if c.WithoutRemote {
		total = fmt.Sprintf("%s per month in total, without remote storage", c.Money(c.Cents))
	}
	if c.PerTiB > 0 {
		total = fmt.Sprintf("%s, %s", total, c.unitPrice())
	}
	if c.Enlarged > 0 {
		return fmt.Sprintf("%s; %s after autoscaling", total, c.Money(c.Enlarged))
	}
	return total
}

// pricedSize is the storage behind the cost of a screen.
type pricedSize Cost

func (p pricedSize) Phrase(w Words) Phrase {
	c := Cost(p)
	if c.Cents == 0 || c.Phrase(w).String() == "" {
		return Phrase{}
	}
	return w.Say("the cost is for %s", c.Sizes())
}

// Sizes returns words such as "3,000 GiB (today 2,000 GiB)".
func (c Cost) Sizes() string {
	sizes := money.GiB(c.Disks)
	if c.DisksBefore > 0 && c.DisksBefore != c.Disks {
		sizes = fmt.Sprintf("%s (today %s)", sizes, money.GiB(c.DisksBefore))
	}
	if c.EnlargedDisks > 0 {
		sizes = fmt.Sprintf("%s, or %s after autoscaling", sizes, money.GiB(c.EnlargedDisks))
	}
	if c.RemoteBytes > 0 {
		sizes = fmt.Sprintf("%s, and %s of remote storage", sizes, money.GiB(c.RemoteBytes))
	}
	return sizes
}

// SoldInGiB is the cost of a disk that was specified in GB, if its number is meant in the GiB that the service sells.
type SoldInGiB struct {
	Setting string // such as disk=1000GiB
	Cost    Cost   // as specified
	Disks   units.Bytes
}

// Phrase returns words such as "the service sells GiB; with disk=1000GiB, the cost is $300 per month".
func (s SoldInGiB) Phrase(w Words) Phrase {
	c := s.Cost
	others := intmath.Add(money.OfCount(c.Brokers, c.PerBroker), money.OfSize(c.RemoteBytes, c.RemotePerGiB))
	total := money.Total(intmath.Add(money.OfSize(s.Disks, c.PerGiB), others))
	return w.Say("the service sells GiB; with %s, the cost is %s per month", s.Setting, c.Money(total))
}

// isAboutCost reports whether a sentence belongs to the cost, which a report states in its own words.
func isAboutCost(p Part) bool {
	return is[Cost](p) || is[yearlyCost](p) || is[pricedSize](p) || is[SoldInGiB](p)
}
