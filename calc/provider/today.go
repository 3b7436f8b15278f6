package provider

import (
	"slices"
	"strings"

	"github.com/partsize/partsize/calc/internal/cluster"
)

// This file accepts what a running cluster already has. A limit applies when a value is set, and the service has allowed this one.

// today returns the cluster as it runs on the service, or nil.
func (r *Request) today() *Request {
	if r.Today == nil {
		return nil
	}
	return r.Today()
}

// unlessOfToday turns the verdict of a bound into a note if the cluster already has the value. v may be nil.
func (r *Request) unlessOfToday(rule *Rule, t *Topic, v *Verdict) *Verdict {
	if v == nil || v.Effect != 0 || !rule.rejects() || !r.hasToday(rule, t) {
		return v
	}
	statement, _, _ := v.Parts()
	note := stating(statement + " " + "The cluster already has this value.")
	note.Effect, note.IsOfToday = Noted, true
	return note
}

// rejects reports whether the service rejects a violation of the rule, or may do so.
func (r *Rule) rejects() bool { return r.Effect == Refused || r.Effect == Unconfirmed }

// hasToday reports whether today's cluster is subject to a bound too, and has the same value. That never holds for the traffic or the
// stored data, which nobody sets.
func (r *Request) hasToday(rule *Rule, t *Topic) bool {
	key := rule.Bound.Key
	if needsTraffic(key) || strings.HasPrefix(key, "stored.") || r.statesChangeOf(key) {
		return false
	}
	today := r.today()
	if today == nil || !slices.Contains(today.rules(), rule) {
		return false
	}
	old := &Topic{}
	if !rule.ofInstance() {
		if old = today.topicFor(t); old == nil || !today.about(rule.When, old) {
			return false
		}
	}
	isSame := func(key string) bool {
		was, now := today.amountOf(old, key), r.amountOf(t, key)
		return was.known && was.n == now.n && (!now.word || sorted(was.text) == sorted(now.text))
	}
	return isSame(key) && !slices.ContainsFunc(rule.Bound.With, func(p Pairing) bool { return !isSame(p.Key) })
}

// statesChangeOf reports whether the request has was:key, so that its own value of the key is a new one.
func (r *Request) statesChangeOf(key string) bool {
	if r.Before == nil || !r.Before.onlyStated {
		return false
	}
	if strings.HasPrefix(key, "partitions.") {
		key = "partitions"
	}
	return r.Before.text(key) != "" || slices.ContainsFunc(r.Before.Topics, func(t Topic) bool { return t.Config.IsSetByName(key) })
}

// topicFor returns the request's own topic that stands for one of another request, or nil.
func (r *Request) topicFor(t *Topic) *Topic {
	i := slices.IndexFunc(r.Topics, func(own Topic) bool { return own.Name == t.Name })
	if i >= 0 {
		return &r.Topics[i]
	}
	if len(r.Topics) == 1 && r.Topics[0].Name == "" && t.Name == cluster.DefaultTopic {
		return &r.Topics[0]
	}
	return nil
}
