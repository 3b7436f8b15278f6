package scan

import (
	"slices"

	"github.com/partsize/partsize/calc/internal/base/stable"
)

// This file searches for the changes that free enough space with the smallest loss.

const (
	maxCandidates = 10 // the largest topics of the log directory
	maxCombined   = 5  // topics in one option
	maxLocal      = 50 // the same for a local retention, if fewer do not free enough
	cuts          = 20 // a retention is lowered in steps of a twentieth
)

// localOptions returns the option that lowers the local retention of tiered topics, if there is one.
func (p *planner) localOptions() []Option {
	local := slices.DeleteFunc(p.shrinkable(), func(t *topic) bool { return !t.today.log.TieredCopy() })
	changes := p.smallestCut(local[:min(len(local), maxCombined)], nil)
	if freedBy(changes) < p.need && len(local) > maxCombined { // many commands are better than an option that deletes records
		if more := p.smallestCut(local[:min(len(local), maxLocal)], nil); freedBy(more) >= p.need {
			changes = more
		}
	}
	if o, ok := p.option(changes); ok {
		return []Option{o}
	}
	return nil
}

// expiredOption returns the option that deletes only the expired records of a topic, if the input shows that in all its partitions.
func (p *planner) expiredOption(t *topic) (o Option, ok bool) {
	if !slices.Contains(p.candidates(), t) || t.today.log.TieredCopy() { // a tiered topic has [planner.localOptions] instead
		return o, false
	}
	c := p.removeExpired(t)
	if c.freed == 0 {
		return o, false
	}
	o, ok = p.option([]change{c})
	// A first step is shown without --free, so it must never delete an unexpired record. removeExpired already ensures that, and the last two
	// terms are only a second safeguard.
	return o, ok && o.Kind == KindExpired && o.Bounded
}

// retentionChanges returns the options that change topic configs: for one topic that is enough, for the local retention of tiered
// topics, for expired records, and last for several topics together.
func (p *planner) retentionChanges() (options []Option) {
	var plain, dated []*topic    // the candidates that are not tiered, and those of them for which the age of the lost records is known
	var expired, rolled []change // a faster roll takes a retention time, so it is not combined with other changes
	// Two searches can end with the same changes, which are then offered once.
	offer := func(o Option) {
		options = slices.DeleteFunc(options, func(other Option) bool { return o.ofCause && slices.Equal(o.Commands, other.Commands) })
		if !slices.ContainsFunc(options, func(other Option) bool { return slices.Equal(o.Commands, other.Commands) }) {
			options = append(options, o)
		}
	}
	add := func(changes []change) {
		if o, ok := p.option(changes); ok {
			offer(o)
		}
	}
	for _, t := range p.candidates() {
		if t.today.log.TieredCopy() { // localOptions has these, below
			continue
		}
		plain = append(plain, t)
		if c := p.removeExpired(t); c.freed > 0 && c.isByOffset() {
			expired = append(expired, c)
		} else if c.freed > 0 {
			rolled = append(rolled, c)
		}
	}
	for _, t := range plain {
		changes := p.smallestCut([]*topic{t}, nil)
		if len(changes) > 0 && !changes[0].unbounded {
			dated = append(dated, t)
		}
		// A topic is cut only for the space that expired records do not free, unless it is to blame for another reason.
		if expired != nil && (t != p.blamed || t.isBlocked()) {
			changes = p.smallestCut([]*topic{t}, expired)
			if freedBy(expired) >= p.need {
				continue
			}
		}
		if freedBy(changes) >= p.need {
			add(changes)
		}
	}
	least := noBoundedLoss // the smallest bounded loss of one topic that is enough
	for _, o := range options {
		if o.Bounded {
			least = min(least, o.lost)
		}
	}
	single := len(options) > 0 // one topic is enough
	options = append(options, p.localOptions()...)
	// Each of the two lists becomes one option, with the fewest changes that free enough.
	for _, changes := range [][]change{expired, rolled} {
		stable.Sort(changes, func(a, b change) int { return descending(a.freed, b.freed) })
		n := 0
		for n < len(changes) && freedBy(changes[:n]) < p.need {
			n++
		}
		add(changes[:n])
	}
	if freedBy(expired) >= p.need { // no combination needs to lose unexpired records
		return options
	}
	// If nothing shows which records of a blocked topic have expired, it still frees all that it can before another topic adds the rest.
	first := expired
	if slices.Contains(plain, p.blamed) && p.blamed.isBlocked() && !slices.ContainsFunc(expired, func(c change) bool { return c.topic == p.blamed }) {
		first = p.smallestCut([]*topic{p.blamed}, expired)
	}
	if i := slices.Index(plain, p.blamed); i >= 0 && !slices.ContainsFunc(options, func(o Option) bool { return o.ofCause && o.Enough }) {
		// The blamed topic is not enough, so others add the rest. smallestCut leaves out a topic that frees nothing or is not needed, and an
		// option without the blamed topic must not rank as that of the cause.
		topics := slices.Insert(slices.Delete(slices.Clone(plain), i, i+1), 0, p.blamed)
		if o, ok := p.option(p.smallestCut(topics[:min(len(topics), maxCombined)], first)); ok && slices.Contains(o.Topics, p.blamed.Name) {
			o.ofCause = true
			offer(o)
		}
	}
	// Several topics together lose a smaller share each. Those of unknown age are combined only if nothing else is enough.
	changes := p.smallestCut(dated[:min(len(dated), maxCombined)], expired)
	if freedBy(changes) < p.need && !single {
		changes = p.smallestCut(plain[:min(len(plain), maxCombined)], first)
	}
	// If one topic is enough, changing several is worth the trouble only if that halves the loss. Otherwise, the combination is offered
	// whatever it loses, because no single topic can replace it.
	if 2*lossOf(changes) < least || !single {
		add(changes)
	}
	return options
}

// smallestCut lowers the retention of topics by the smallest common share that frees enough, or by the largest. A topic
// keeps its change in lossless if that frees more. It prefers a time to a size, unless that loses a tenth of a topic more.
func (p *planner) smallestCut(topics []*topic, lossless []change) []change {
	search := func(byTime bool) (changes []change) {
		for step := int64(1); step < cuts && len(topics) > 0; step++ {
			// Each step cuts another twentieth. changes are those of the previous step, and proceed is false once the user has cancelled.
			if isEnough := step > 1 && freedBy(changes) >= p.need; isEnough || !p.proceed() {
				break
			}
			changes = slices.Clone(lossless)
			for _, t := range topics {
				c := p.cut(t, step, byTime)
				// A topic has at most one change: its cut, or its change from lossless.
				if i := slices.IndexFunc(changes, func(other change) bool { return other.topic == t }); i < 0 && c.freed > 0 {
					changes = append(changes, c)
				} else if i >= 0 && c.freed > changes[i].freed {
					changes[i] = c
				}
			}
		}
		// The last topics are the smallest, and may not be needed. A change that deletes only expired records costs nothing, and stays.
		for i, change := range slices.Backward(changes) {
			if change.kind != KindExpired && freedBy(changes)-change.freed >= p.need {
				changes = slices.Delete(changes, i, i+1)
			}
		}
		return changes
	}
	byTime, bySize := search(true), search(false)
	var prefersTime bool
	if freedBy(bySize) >= p.need {
		prefersTime = freedBy(byTime) >= p.need && lossOf(byTime) <= lossOf(bySize)+wholeTopic/10
	} else { // the sizes are not enough, so the one that frees more wins
		prefersTime = freedBy(byTime) > freedBy(bySize)
	}
	if prefersTime {
		return byTime
	}
	return bySize
}
