package cluster

import (
	"maps"
	"slices"
	"strings"
	"sync"
	"sync/atomic"

	"github.com/partsize/partsize/calc/conf"
	"github.com/partsize/partsize/calc/inventory"
)

// This file starts every merge. Both sides of a change, and all its fixes, have the same files, so they start from copies of one result.
// That does not apply to cluster descriptions, or to an inventory that a Go program can edit.

// Filed is the topics and brokers of an inventory, before any setting. It is merged on demand, and safe for concurrent use.
type Filed struct {
	inventory *inventory.Inventory
	isLent    atomic.Bool // see [Filed.Lend]
	isKept    bool        // see [Filed.KeepAlways]

	mutex  sync.Mutex
	result *Merged
	asked  map[conf.Edit]bool // what result depends on; see [loader.isTyped]
}

// For returns f if it is for an inventory, and otherwise a new one. That is lent if f is, because the same reader supplies it. f may be nil.
func (f *Filed) For(inv *inventory.Inventory) *Filed {
	if f != nil && f.inventory == inv {
		return f
	}
	other := &Filed{inventory: inv, isKept: f != nil && f.isKept}
	other.isLent.Store(f.IsLent())
	return other
}

// Lend notes that another program has the address of the inventory, and may edit it between two questions. No merge of it is reused then.
// f may be nil.
func (f *Filed) Lend() {
	if f != nil && !f.isKept {
		f.isLent.Store(true)
	}
}

// KeepAlways makes [Filed.Lend] do nothing, because the program has promised not to edit the inventory. Call it before f is shared.
func (f *Filed) KeepAlways() { f.isKept = true }

// IsKept reports whether [Filed.KeepAlways] was called. f may be nil.
func (f *Filed) IsKept() bool { return f != nil && f.isKept }

// IsLent reports whether [Filed.Lend] was called. f may be nil.
func (f *Filed) IsLent() bool { return f != nil && f.isLent.Load() }

// merged returns the merged files of an input, which the caller may change. f may be nil. A description is read anew each time, because it
// is not a part of the inventory.
func (f *Filed) merged(in Input, o Options) *Merged {
	isDescribed := o.Described != nil || slices.ContainsFunc(in.Files, func(f File) bool { return IsDescription(f.Data) })
	if f == nil || f.inventory != in.Inventory || f.IsLent() || isDescribed {
		return mergeFiles(in, o).Merged
	}
	f.mutex.Lock()
	defer f.mutex.Unlock()
	if !f.holdsFor(in.Settings) {
		l := mergeFiles(in, o)
		f.result, f.asked = l.Merged, l.asked
	}
	return f.result.clone()
}

func (f *Filed) holdsFor(settings conf.Edits) bool {
	for target, isTyped := range f.asked {
		if slices.ContainsFunc(settings, target.Replaces) != isTyped {
			return false
		}
	}
	return f.result != nil
}

// mergeFiles merges the description and the inventory. It must read the settings only through [loader.isTyped].
func mergeFiles(in Input, o Options) *loader {
	l := &loader{Merged: &Merged{Inventory: in.Inventory, Use: inventory.Use{Overrides: in.Settings}, Selected: -1}, asked: map[conf.Edit]bool{}}
	l.Described, l.SeparatesDisks = o.Described, o.SeparatesDisks
	l.readDescription(in.Files)
	for _, f := range l.Inventory.Files {
		if f.Error != "" {
			for line := range strings.SplitSeq(f.Error, "\n") {
				l.problems.add(Place{File: f.Name}, "%s", line)
			}
			l.incomplete = true
		}
	}
	l.addInventory()
	l.logs = logsIn(l.Inventory.Sizes)
	return l
}

// isTyped reports whether the settings have one of some keys, for a topic or without one, and notes that the merged files depend
// on that.
func (l *loader) isTyped(topic string, keys ...string) (isTyped bool) {
	if l.typedKeys == nil { // a plan has several settings for each topic
		l.typedKeys = make(map[conf.Edit]bool, len(l.Use.Overrides))
		for _, p := range l.Use.Overrides {
			l.typedKeys[conf.Edit{Topic: p.Topic, Key: p.Key}] = true
		}
	}
	for _, key := range keys {
		for _, target := range [...]conf.Edit{{Key: key}, {Topic: topic, Key: key}} {
			if l.asked != nil {
				l.asked[target] = l.typedKeys[target]
			}
			isTyped = isTyped || l.typedKeys[target]
		}
	}
	return isTyped
}

// clone returns a copy that can be merged further, reviewed or edited. No baseline must have handed over its data.
func (m *Merged) clone() *Merged {
	c := *m
	c.Description = m.Description.clone()
	c.Warnings, c.Unused, c.Gaps = ownList(m.Warnings), ownList(m.Unused), ownList(m.Gaps)
	c.problems = m.problems.clone()
	return &c
}

func (d *Description) clone() *Description {
	c := *d
	c.Settings, c.Brokers, c.Topics, c.Changes = ownList(d.Settings), ownList(d.Brokers), ownList(d.Topics), ownList(d.Changes)
	c.brokerPlaces, c.assumed = ownList(d.brokerPlaces), ownList(d.assumed)
	c.other, c.dirSizes, c.products = maps.Clone(d.other), maps.Clone(d.dirSizes), maps.Clone(d.products)
	for i := range c.Brokers {
		b := &c.Brokers[i]
		b.Dirs, b.Cordoned = ownList(b.Dirs), ownList(b.Cordoned)
	}
	for i := range c.Topics {
		c.Topics[i].detach()
	}
	for i, change := range c.Changes {
		if create, ok := change.Do.(Create); ok {
			create.Topic.detach()
			c.Changes[i].Do = create
		}
	}
	return &c
}

// detach gives a copied topic its own lists.
func (t *Topic) detach() {
	t.Settings, t.Present, t.unmeasured = ownList(t.Settings), ownList(t.Present), ownList(t.unmeasured)
	t.replaced, t.inferred, t.defaults = ownList(t.replaced), ownList(t.inferred), ownList(t.defaults)
	t.Assignment, t.Dirs = ownLists(t.Assignment), ownLists(t.Dirs)
}

func (p *Problems) clone() Problems {
	c := Problems{all: ownList(p.all), seen: maps.Clone(p.seen), causes: maps.Clone(p.causes)}
	for i, err := range c.all {
		if old, ok := err.(*Problem); ok { // a caller may change it
			copied := new(*old)
			c.all[i] = copied
			if cause := p.causes[old]; cause != nil {
				c.causes[copied] = new(*cause)
			}
		}
	}
	return c
}

// ownList returns a copy of a list without room to append to.
func ownList[T any](list []T) []T { return slices.Clip(slices.Clone(list)) }

// ownLists is [ownList] for a list and its lists, which share one allocation.
func ownLists[T any](lists [][]T) [][]T {
	lists = ownList(lists)
	all := slices.Concat(lists...)
	for i, list := range lists {
		if n := len(list); n > 0 {
			lists[i], all = all[:n:n], all[n:]
		}
	}
	return lists
}
