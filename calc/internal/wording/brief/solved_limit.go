package brief

import (
	"slices"

	"github.com/partsize/partsize/calc/internal/base/textfmt"
)

// This file words a solved size limit. The headline names it, and the sentences that have no room there refer to it.

// SolvedLimit is the largest size limit that fits.
type SolvedLimit struct {
	Setting string // as key=value; "" if the disks need no limit
	IsLocal bool   // all its topics are tiered
	// HasBothKeys reports that only some are. The key of Setting would delete their remote segments.
	HasBothKeys bool
	// KeepsTodays reports that the disks fit with the limits that the topics have, and may not fit without them. Setting is "".
	KeepsTodays bool
	// AtTraffic reports that it fits only at the known traffic, and not if every partition reaches it.
	AtTraffic bool
	Topics    string // those that it applies to, unless that is all
	Count     int    // of those

	isShort bool
}

// Phrase returns words such as "the disks allow up to retention.bytes=52GiB per partition".
func (l SolvedLimit) Phrase(w Words) (p Phrase) {
	switch {
	case l.KeepsTodays:
		p = w.Say("the disks need no new size limit")
	case l.Setting == "" && l.IsLocal:
		p = w.Say("the disks need no local size limit")
	case l.Setting == "":
		p = w.Say("the disks need no size limit")
	case l.isShort:
		p = w.Say("the disks allow %s", l.Setting)
	default:
		p = w.Say("the disks allow up to %s per partition", l.Setting)
	}
	if l.Topics != "" && l.isShort {
		p = w.Say("%s for %s", p, textfmt.Count(l.Count, "topic", "topics"))
	} else if l.Topics != "" {
		p = w.Say("%s for %s", p, l.Topics)
	}
	if l.HasBothKeys {
		p = w.Say("%s, as local.retention.bytes on tiered topics", p)
	}
	if l.AtTraffic {
		p = w.Say("at today's traffic, %s", p)
	}
	return p
}

// limitIn returns the size limit that a fact names, and a function that returns the fact with another. That is nil if it names none.
func limitIn(fact Part) (_ SolvedLimit, with func(SolvedLimit) Part) {
	switch f := fact.(type) {
	case SolvedLimit:
		if f.Setting != "" {
			return f, func(l SolvedLimit) Part { return l }
		}
	case IfBalanced:
		if limit, inner := limitIn(f.Balanced); inner != nil {
			return limit, func(l SolvedLimit) Part { f.Balanced = inner(l); return f }
		}
	case Priced:
		if limit, inner := limitIn(f.Fact); inner != nil {
			return limit, func(l SolvedLimit) Part { f.Fact = inner(l); return f }
		}
	}
	return SolvedLimit{}, nil
}

// hasLongLimit reports whether the fact of a headline is a size limit that has shorter words.
func (h *headline) hasLongLimit() bool {
	limit, with := limitIn(h.finding.Fact)
	return with != nil && !limit.isShort
}

// shortenLimit keeps the value in the headline, and moves its scope below.
func (h *headline) shortenLimit() {
	limit, with := limitIn(h.finding.Fact)
	if limit.Topics == "" {
		h.moveBelow(h.Say("this limit is per partition"))
	} else {
		h.moveBelow(h.Say("this limit is per partition, for %s", limit.Topics))
	}
	limit.isShort = true
	h.finding.Fact = with(limit)
}

// LossOfTopics is an alert that names the topics which lose records. [DeletesRecords] can stand for it.
type LossOfTopics interface {
	Part
	NamesTopics()
}

// namesLossBesideLimit reports whether the only alert has such names, and the fact is a size limit.
func (h *headline) namesLossBesideLimit() bool {
	_, with := limitIn(h.finding.Fact)
	return with != nil && len(h.alerts) == 1 && is[LossOfTopics](h.alerts[0])
}

// moveConditionOfLimit is [headline.moveCondition] for a size limit. What it keeps is no condition, so that leaves first.
func (h *headline) moveConditionOfLimit() {
	f := &h.finding
	i := slices.IndexFunc(f.Only, is[Keeps])
	if i < 0 {
		i = len(f.Only) - 1
	}
	switch p := f.Only[i].(type) {
	case shownBelow:
	case Keeps:
		if !p.IsInLoss {
			h.moveBelow(p.sentence(h.Words))
		}
	case Assuming:
		h.moveBelow(furtherCondition{p})
	default:
		h.moveBelow(h.Say("this limit fits %s", p))
	}
	f.Only = slices.Delete(slices.Clone(f.Only), i, i+1)
}

// GuaranteedLimit follows a [SolvedLimit] for the known traffic.
type GuaranteedLimit struct {
	Setting       string // as key=value
	IsLocal       bool
	OnlyItDeletes bool // the answer for that traffic deletes no records
}

// Phrase returns the limit with its price.
func (g GuaranteedLimit) Phrase(w Words) Phrase {
	fits := w.Say("the limit %s fits even if every partition reaches it", g.Setting)
	switch {
	case g.IsLocal:
		return w.Say("%s, but keeps less on the brokers", fits)
	case g.OnlyItDeletes:
		return w.Say("%s, but deletes records", fits)
	}
	return w.Say("%s, but deletes more records", fits)
}

// FitsIfAllReachIt follows a guaranteed limit that leads although the known traffic may allow more.
const FitsIfAllReachIt Text = "This limit fits even if every partition reaches it."

// RaisesLimitOf is the topics, in words, that have a lower limit today than the solved one.
type RaisesLimitOf string

// Phrase returns the sentence.
func (topics RaisesLimitOf) Phrase(w Words) Phrase {
	return w.Say("this raises today's size limit of %s", string(topics))
}

// WithConditions appends the conditions that the parts which continue a fact do not have yet.
func WithConditions(only []Part, conditions ...Part) []Part {
	only = slices.Clone(only)
	for _, c := range conditions {
		isSame := func(p Part) bool { return p.Phrase(Words{}).String() == c.Phrase(Words{}).String() }
		if !slices.ContainsFunc(only, isSame) {
			only = append(only, c)
		}
	}
	return only
}
