package provider

import (
	"fmt"
	"slices"

	"github.com/partsize/partsize/calc"
	"github.com/partsize/partsize/calc/internal/base/format"
	"github.com/partsize/partsize/calc/internal/base/intmath"
)

// Sale lists the values to which an order can change a size or a count. Fixes are rounded by [Sale.Next], and a typed change must need no
// rounding. Today's value is always valid, because autoscaling or an older price list may have set it. The zero Sale has all values.
type Sale struct {
	Least     calc.Bytes // the smallest increase
	Step      calc.Bytes // a size is a multiple of it
	FromToday bool       // the steps start at today's size
	Counts    []int      // ascending; any count above the last is on sale too
}

// Next returns the smallest value on sale that is at least wanted. today is 0 for a new cluster.
func (s Sale) Next(today, wanted int64) int64 {
	if i := slices.IndexFunc(s.Counts, func(n int) bool { return int64(n) >= wanted }); i >= 0 && wanted != today {
		return int64(s.Counts[i])
	}
	if 0 < today && today < wanted {
		wanted = max(wanted, intmath.Add(today, inUnitOf(today, s.Least)))
	}
	if !s.hasSteps(today) || wanted == today {
		return wanted
	}
	step, start := int64(s.Step), int64(0)
	if s.FromToday {
		step = inUnitOf(today, s.Step)
		start = today % step
	}
	return intmath.Add(start, intmath.Mul(intmath.MulDivUp(max(wanted-start, 0), 1, step), step))
}

// Text is [Sale.Next] for a size, as the value of an option. Without steps, the size is rounded up to a few digits.
func (s Sale) Text(today, wanted int64, units format.Units) string {
	if !s.hasSteps(today) {
		return units.SettingUp(calc.Bytes(wanted))
	}
	return SizeText(calc.Bytes(s.Next(today, wanted)))
}

func (s Sale) hasSteps(today int64) bool { return s.Step > 0 && (today > 0 || !s.FromToday) }

// inUnitOf returns a number of gigabytes in the unit of a typed size, because consoles show GiB as GB.
func inUnitOf(typed int64, size calc.Bytes) int64 {
	const gib = int64(calc.GiB)
	switch n := int64(size); {
	case n%gib == 0 && typed%gib != 0 && typed%gigabyte == 0:
		return n / gib * gigabyte
	case n%gib != 0 && typed%gib == 0:
		return n / gigabyte * gib
	}
	return int64(size)
}

// sold checks a change against what is on sale.
func (r *Request) sold(rule *Rule, was, now amount) *Verdict {
	key, s := rule.Fixed.Key, rule.Fixed.Sale
	next := s.Next(was.n, now.n)
	isOtherPlan := key == "storage" && r.brokers() != r.Before.brokers() // it has its own size
	if next == now.n || isOtherPlan || s.Step > 0 && now.n%inUnitOf(now.n, s.Step) == 0 {
		return nil
	}
	v := stating(rule.Says, fmt.Sprintf("%s changes from %s to %s.", key, was.text, now.text))
	v.Fixes = []Fix{set(key, show(now.kind, next))}
	return v
}

// SaleOf returns what the request's plan sells for an option. changes is false if no order can change that option.
func (r *Request) SaleOf(key string) (s Sale, changes bool) {
	for _, rule := range r.rules() {
		switch f := rule.Fixed; {
		case f == nil || f.Key != key:
		case f.Sale != nil:
			s = *f.Sale
		case f.May == NoChange && rule.Effect == Refused:
			return s, false
		}
	}
	return s, true
}

// saleFrom returns what is on sale for an option, and its value today. Without an earlier state, the specified value stands for that.
func (r *Request) saleFrom(key string) (s Sale, today int64) {
	s, _ = r.SaleOf(key)
	if r.Before != nil {
		today, _ = r.Before.option(key)
	}
	if today == 0 && s.Least == 0 { // a new cluster needs no least increase
		today, _ = r.option(key)
	}
	return s, today
}
