package provider

import (
	"fmt"
	"strconv"

	"github.com/partsize/partsize/calc/conf"
	"github.com/partsize/partsize/calc/internal/base/intmath"
	"github.com/partsize/partsize/calc/internal/base/stable"
	"github.com/partsize/partsize/calc/internal/base/textfmt"
	"github.com/partsize/partsize/calc/units"
)

// Admission is the response of a service with storage reservation to one operation.
type Admission struct {
	Allowed bool
	// Unverified reports that the source only implies the rejection. This is the case for configuration changes.
	Unverified    bool
	Error         string // PolicyViolation if the operation is rejected
	Sentence      string
	Before, After units.Bytes // reserved
	Limit         units.Bytes
	Over          units.Bytes // by how much After is above Limit
	Fit           int64       // how many more partitions like these fit before the operation
	Fixes         []Fix       // each enough by itself
}

// Create checks whether a topic can be created.
func (a *Account) Create(t Topic) Admission {
	more := a.rule.Reservation.of(a.req, &t)
	after := *a.req
	after.Topics = append(append([]Topic(nil), a.req.Topics...), t)
	return a.admit(after, t, operation{each: more.Each, least: 1, what: fmt.Sprintf("Creating %s with %s", named(t.Name), textfmt.Count(t.partitions(), "partition", "partitions"))})
}

// AddPartitions checks whether n partitions can be added to a topic. The error is a [*units.FieldError] if the topic
// does not exist or n is below 1.
func (a *Account) AddPartitions(topic string, n int64) (Admission, error) {
	i, err := a.find(topic)
	if err != nil {
		return Admission{}, err
	}
	if n < 1 {
		return Admission{}, &units.FieldError{Key: "partitions", Value: strconv.FormatInt(n, 10), Problem: "must be at least 1", Nearest: "1"}
	}
	after := *a.req
	after.Topics = append([]Topic(nil), a.req.Topics...)
	t := after.Topics[i]
	least := t.partitions() + 1 // a fix must still add a partition
	t.Partitions = intmath.Add(t.partitions(), n)
	t.Config.Put(conf.Partitions, t.Partitions)
	after.Topics[i] = t
	return a.admit(after, t, operation{each: a.Topics[i].Each, least: least, what: fmt.Sprintf("Adding %s to %s", textfmt.Count(n, "partition", "partitions"), named(topic))}), nil
}

// Configure checks whether a topic setting can be changed. The error is a [*units.FieldError].
func (a *Account) Configure(topic, key, value string) (Admission, error) {
	i, err := a.find(topic)
	if err != nil {
		return Admission{}, err
	}
	after := *a.req
	after.Topics = append([]Topic(nil), a.req.Topics...)
	t := after.Topics[i]
	if err := t.Set(key, value); err != nil {
		return Admission{}, err
	}
	after.Topics[i] = t
	return a.admit(after, t, operation{each: a.rule.Reservation.each(&after, &t), config: true,
		what: fmt.Sprintf("Setting %s=%s on %s", KafkasName(key), value, named(topic))}), nil
}

func (a *Account) find(topic string) (int, error) {
	for i := range a.Topics {
		if a.Topics[i].Topic == topic {
			return i, nil
		}
	}
	return 0, &units.FieldError{Key: "topic", Value: topic, Problem: "unknown topic"}
}

// named returns the words for a topic in a sentence. A request that is built from settings alone has one topic without a name.
func named(topic string) string {
	if topic == "" {
		return "the topic"
	}
	return "topic " + topic
}

// operation is a requested change to an instance.
type operation struct {
	what   string      // the beginning of a sentence
	each   units.Bytes // reservation per partition of the topic
	least  int64       // fewest partitions that a fix may suggest; 0: the count is not part of the operation
	config bool        // it changes a configuration alone
}

// admit checks the instance after an operation on topic t.
func (a *Account) admit(after Request, t Topic, o operation) Admission {
	b := a.with(&after, t)
	d := Admission{Before: a.Reserved, After: b.Reserved, Limit: a.Limit, Over: b.Over(), Fit: a.Fit(o.each), Unverified: o.config}
	// Without a storage size (Known), there is no limit to exceed. An instance that is above its limit still accepts an operation that
	// reserves no more than before, such as a lower retention.bytes.
	d.Allowed = !a.Known || d.Over == 0 || d.After <= d.Before
	share := fmt.Sprintf("%s, or %s %% of %s", after.size(d.After), b.Percent(), after.size(b.Storage))
	switch {
	case !a.Known:
		d.Sentence = fmt.Sprintf("%s brings the reserved storage to %s. Specify the storage size to check whether it fits.", o.what, after.size(d.After))
		return d
	case d.Allowed:
		d.Unverified = false // only a rejection is in doubt
		d.Sentence = fmt.Sprintf("%s is allowed. Reserved storage will be %s. That leaves room for %s of this size.", o.what, share, morePartitions(b.Fit(o.each)))
		return d
	}
	d.Error = a.rule.Error
	d.Sentence = fmt.Sprintf("%s is rejected with %s. Reserved storage would be %s, and the limit is %d %%.",
		o.what, d.Error, share, a.rule.Reservation.Percent)
	if o.config { // the service documents the rejection only for new topics and partitions
		d.Sentence += " " + configDoubt
	}
	d.Sentence += fmt.Sprintf(" There is room for %s of this size.", morePartitions(d.Fit))
	d.Fixes = a.verified(after, &t, b.waysFor(&after, &t, o.least))
	return d
}

// with returns the account after topic t was changed or appended. Other topics are not recalculated.
func (a *Account) with(after *Request, t Topic) Account {
	b := *a
	b.req, b.Topics = after, make([]Reserved, len(after.Topics))
	copy(b.Topics, a.Topics)
	for i := range b.Topics {
		if i >= len(a.Topics) || after.Topics[i].Name == t.Name {
			b.Topics[i] = a.rule.Reservation.of(after, &after.Topics[i])
		}
	}
	b.addUp()
	return b
}

// waysFor proposes fixes for a rejected operation on t: fewer partitions, a lower retention.bytes, or more storage. least
// is the lowest useful partition count, or 0 if the count must stay.
func (a *Account) waysFor(r *Request, t *Topic, least int64) []Fix {
	var all []Fix
	others := a.Reserved // by the other topics
	for i := range r.Topics {
		if r.Topics[i].Name == t.Name {
			others -= a.Topics[i].Total
		}
	}
	each := a.rule.Reservation.each(r, t)
	// n partitions fit into the space that the other topics leave, which is none if they alone exceed the limit. A count below least
	// would undo the operation, and the requested count is the one that was rejected.
	if n := int64(max(a.Limit-others, 0) / max(each, 1)); least > 0 && n >= least && n < t.partitions() {
		all = append(all, set("partitions", strconv.FormatInt(n, 10)))
	}
	room := int64(a.Limit-others) / t.partitions() // per partition
	now, _ := r.number(t, conf.RetentionBytes)
	// Search for the largest retention.bytes that fits. With cleanup.policy=compact alone, no reservation depends on retention.bytes, so
	// the search finds nothing. The condition skips it for such a topic with a size limit, and does not change the result.
	compact, del := r.policy(t)
	if onlyCompacts := compact && !del; now < 0 || !onlyCompacts {
		if now < 0 {
			now = hugeRetentionBytes // -1 means unlimited, and the search needs an upper end
		}
		n, ok := largest(0, now, func(n int64) bool {
			c := *t
			c.Config.Put(conf.RetentionBytes, units.Bytes(n))
			return int64(a.rule.Reservation.each(r, &c)) <= room
		})
		if ok && n >= leastRetentionBytes { // the service rejects a value below its minimum
			all = append(all, set("retention.bytes", r.units().SettingDown(units.Bytes(n))))
		}
	}
	return append(all, a.buy(r)...)
}

func morePartitions(n int64) string { return textfmt.Count(n, "more partition", "more partitions") }

// verified returns the proposed fixes that work. Their settings apply to t and keep their plain keys.
func (a *Account) verified(after Request, t *Topic, proposed []Fix) []Fix {
	after.prepare()
	finding := Verdict{Effect: Refused, kind: a.rule.kind()}
	trial := after.newTrial(&finding)
	var all []Fix
	for _, f := range proposed {
		// The trial may add no further changes, because each fix of an Admission must be enough by itself.
		if g, ok := trial.verify(f.of(t), 0); ok {
			f.Loses, f.OnlyExpired = g.Loses, g.OnlyExpired
			all = append(all, f)
		}
	}
	stable.Sort(all, func(a, b Fix) int { return rank(a) - rank(b) })
	return all
}
