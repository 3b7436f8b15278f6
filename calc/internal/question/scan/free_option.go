package scan

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/partsize/partsize/calc/internal/base/format"
	"github.com/partsize/partsize/calc/internal/base/textfmt"
	"github.com/partsize/partsize/calc/internal/markup/advice"
	"github.com/partsize/partsize/calc/units"
)

// This file turns changes into an option: its title, loss, commands and forecast.

// option describes some changes that are applied together. ok is false if there are none, or if the rules forbid one.
func (p *planner) option(changes []change) (o Option, ok bool) {
	if len(changes) == 0 {
		return o, false
	}
	o = Option{Kind: changes[0].kind, Unread: []string{}, Bounded: true, lost: lossOf(changes), ofCause: len(changes) == 1 && changes[0].topic == p.blamed}
	var titles, changed, expired, losses, notes []string // changed and expired are topics
	for _, c := range changes {
		t := c.topic
		title, loss := p.describe(&c)
		a, allowed := p.commandsFor(&c, loss)
		if !allowed {
			return o, false
		}
		losses = append(losses, loss)
		o.Topics = append(o.Topics, t.Name)
		o.Within = max(o.Within, c.within)
		o.Commands = append(o.Commands, a.Commands...)
		o.Undo = append(o.Undo, a.Undo...)
		if c.isByOffset() {
			expired = append(expired, t.Name)
		} else {
			titles = append(titles, title)
			changed = append(changed, t.Name)
			o.Settings = append(o.Settings, c.whatIf())
		}
		if c.kind == KindRetention { // one change that loses unexpired records decides the kind of the whole option
			o.Kind = KindRetention
			o.LostHistory = max(o.LostHistory, c.lostHistory())
		}
		if c.kind != KindLocal { // after a local deletion, consumers still read the records from remote storage
			o.Unread = append(o.Unread, p.model.groupsBehind(t, func(p *partition) units.Offset { return c.firstKept[p] })...)
		}
		if c.unbounded {
			o.Bounded = false
			a.Notes = append(a.Notes, p.whyUnbounded(t))
		} else if retention, limited := t.today.localTime(); c.key == "retention.ms" && (!limited || c.history < retention-retention/10) {
			// The topic is unlimited, or has under nine tenths of its retention, such as 3 of 7 days. So it would still have grown.
			a.Notes = append(a.Notes, fmt.Sprintf("Topic %s holds less than its retention allows, so the new limit also stops growth.", t.Name))
		} else if kept := t.keptAtPresentRate(units.Bytes(c.value)); c.key == "retention.bytes" && kept < c.safe-c.safe/5 {
			// The loss promises "nothing from the last" c.safe for today's records. After a rise of the throughput, the same limit
			// keeps new records for less time, which is noted from a fifth less on.
			a.Notes = append(a.Notes, fmt.Sprintf("At the present throughput, the limit keeps only about %s of %s.", roundedDown(kept), t.Name))
		}
		if c.key == "segment.ms" {
			if remote := t.remoteSegmentsWith(units.Millis(c.value)); remote != "" {
				a.Notes = append(a.Notes, remote)
			}
		}
		for _, note := range a.Notes {
			notes = appendNew(notes, note)
		}
	}
	o.Title = optionTitle(titles, changed, expired)
	o.Loss = advice.Lost(strings.Join(losses, "; "))
	o.Note = sentences(notes...)
	if expired != nil { // no what-if deletes by offset, and the other settings alone would show too little
		o.Settings = nil
		o.Undo = append([]string{}, o.Undo...)
	}
	if !o.Bounded {
		o.Loss += " This may include recent records that have not expired."
	}
	slices.Sort(o.Unread)
	o.Unread = slices.Compact(o.Unread)
	if o.Kind == KindLocal {
		o.Loss = "Nothing is lost; older records are read from remote storage."
	} else if len(o.Unread) == 0 && !p.model.sawAllGroups() {
		o.Unread = nil // unknown, unlike an empty list
	}
	p.finish(&o, freedBy(changes), func() trajectory { return p.usageWith(changes) })
	return o, true
}

// noteFirst puts a condition before the others.
func (o *Option) noteFirst(text string) {
	o.Note = sentences(text, o.Note)
	if o.Kind == KindMove {
		o.Move.Note = sentences(text, o.Move.Note)
	}
}

// commandsFor returns the commands of a change. ok is false if the rules forbid it.
func (p *planner) commandsFor(c *change, loss string) (a advice.Advice, ok bool) {
	t := p.model.adviceOn(c.topic.Topic)
	if !c.isByOffset() {
		return p.model.alterTopic(p.printer(), t, loss, c.setting())
	}
	a, ok = p.printer().DeleteRecords(t, c.starts, loss)
	a.Notes = append(a.Notes, "Any future timestamp in the newer records still blocks retention.")
	return a, ok
}

// optionTitle names the config changes of some topics, and the deletion of the expired records of others.
func optionTitle(changes, changed, expired []string) string {
	const mostNamed = 2 // more would make the title too long
	switch {
	case expired == nil && len(changes) > mostNamed:
		return fmt.Sprintf("Lower the retention of %s", topicList(changed))
	case expired == nil:
		return fmt.Sprintf("Set %s", textfmt.And(changes))
	case changes == nil:
		return fmt.Sprintf("Delete the expired records of %s", firstOf(expired, mostNamed))
	case len(changes) > 1:
		return fmt.Sprintf("Delete the expired records of %s, and lower the retention of %s", firstOf(expired, mostNamed), topicList(changed))
	}
	return fmt.Sprintf("Delete the expired records of %s, and set %s", firstOf(expired, mostNamed), changes[0])
}

// usageWith returns the forecast for the target's volume with some changes.
func (p *planner) usageWith(changes []change) trajectory {
	after := slices.Clone(p.dir.volume.usage)
	for _, c := range changes {
		t := c.topic
		changed := t.planned
		if !c.isByOffset() {
			_, _ = changed.log.Set(c.key, c.setting().Value) // a number for a known key
		}
		for r := range t.replicas {
			if r.dir.volume != p.dir.volume {
				continue
			}
			after.add(p.usageOf(r, &t.planned), 0, -1)
			if c.isByOffset() {
				after.add(p.withoutOldest(r, c.freedOn[r.Log]), 0, 1)
			} else {
				after.add(p.usageOf(r, &changed), 0, 1)
			}
		}
	}
	return after
}

// keptAtPresentRate returns how long a size limit keeps the records of the busiest partition, or Never.
func (t *topic) keptAtPresentRate(limit units.Bytes) units.Millis {
	kept := units.Never
	for i := range t.partitions {
		if daily := written(t.partitions[i].rate.Mean, units.Day); daily > 0 {
			kept = min(kept, scaled(units.Day, limit, daily))
		}
	}
	return kept
}

// whyUnbounded returns the sentence that says why the loss of a change has no bound.
func (p *planner) whyUnbounded(t *topic) string {
	if t.any((*partition).isBackdated) || t.any((*partition).isReplay) {
		return fmt.Sprintf("Records of %s arrive with old timestamps, so those that were just written can be lost too.", t.Name)
	}
	if t.PartitionCount == 0 || len(t.partitions) < int(t.PartitionCount) || t.any(func(p *partition) bool { return p.largest == nil }) {
		return fmt.Sprintf("Not all partitions of %s were seen.", t.Name)
	}
	if p.model.platform == inMSK || p.model.hasCompleteFile(p.dir.Broker) { // no further output would show it
		return fmt.Sprintf("Nothing shows how old these records of %s are.", t.Name)
	}
	return fmt.Sprintf("Nothing shows how old these records of %s are; add the output of collect.sh.", t.Name)
}

// describe returns a change and the records that it deletes at most, each as a noun phrase.
func (p *planner) describe(c *change) (title, loss string) {
	name, value := c.topic.Name, p.model.units.Size(units.Bytes(c.value))
	if strings.HasSuffix(c.key, ".ms") {
		value = format.Duration(units.Millis(c.value))
	}
	share := (c.lost + 9) / 10 // from thousandths to percent, rounded up
	title = fmt.Sprintf("%s of %s to %s", c.key, name, value)
	switch {
	case c.lastWrite > 0: // a date stays true even if the retention was misread
		return title, fmt.Sprintf("the records of %s that were written before %s", name, p.model.minuteAfter(c.lastWrite))
	case c.kind == KindExpired:
		return title, fmt.Sprintf("the records of %s that are past its retention time", name)
	case c.key == "retention.ms" && share == 100:
		return title, fmt.Sprintf("the records of %s that are older than %s (possibly all that it has now)", name, value)
	case c.key == "retention.ms":
		return title, fmt.Sprintf("the records of %s that are older than %s (at most %d %% of its records)", name, value, share)
	case c.unbounded:
		return title, fmt.Sprintf("all but the newest %s of each partition of %s", value, name)
	}
	// c.safe is Never if nothing is deleted today, so the period is capped at the topic's history. An empty topic has none.
	kept := min(c.safe, cmp.Or(c.history, c.safe))
	if kept == units.Never {
		return title, fmt.Sprintf("all but the newest %s of each partition of %s (nothing that it has now)", value, name)
	}
	return title, fmt.Sprintf("all but the newest %s of each partition of %s (at most %d %% of it, and nothing from the last %s)",
		value, name, share, roundedDown(kept))
}
