package provider

import (
	"fmt"
	"slices"
	"strconv"
	"strings"

	"github.com/partsize/partsize/calc/conf"
	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/internal/base/textfmt"
	"github.com/partsize/partsize/calc/units"
)

// bound checks a setting, an option or a [Fact] against a [Bound]. It returns nil if the value is within it. A fact is a derived
// quantity, such as the total partition count. A verdict without an Effect gets that of its rule from the caller.
func (r *Request) bound(rule *Rule, t *Topic) *Verdict {
	b := rule.Bound
	if b.Key == "retention.ms" && r.shared.Value != "" && r.followsInstance(t) {
		return r.boundOfShared(rule, t)
	}
	a := r.amountOf(t, b.Key)
	f, isFact := factOf(b.Key)
	partial := !a.known && (needsTraffic(b.Key) || strings.HasPrefix(b.Key, "stored.")) && a.n > b.Most // the topics without a throughput can only add to the others
	if a.known = a.known || partial; !a.known && isFact {
		// A fact, such as the peak ingress, follows from other input, which the verdict asks for.
		keys, request := r.missing(b.Key)
		return &Verdict{Effect: Unknown, Missing: keys, Sentence: fmt.Sprintf("%s limits %s. To check this limit, %s", r.who(), f.Label, request)}
	}
	name := a.label(b.Key)
	switch {
	case !a.known:
		return nil // an option or a setting without a value violates nothing
	case a.word: // text, such as cleanup.policy=compact or a flag
		return r.words(rule, t, a, name)
	case len(b.OneOf) > 0: // only some numbers are on offer, such as a throughput of 150, 300 or 450
		return r.oneOf(b, a, name)
	case len(b.With) > 0: // the values on offer depend on another option, as storage does on throughput
		return r.paired(b, a, name)
	}
	n := a.n
	if r.endless(b.Key, n) {
		n = noMost // -1 is above any maximum
		if limit, ok := r.number(t, conf.IDOf(b.EndlessWith)); ok && limit >= 0 {
			return nil // for example, Event Hubs Premium accepts retention.ms=-1 if retention.bytes is set
		}
	}
	above, below := "%s is above the maximum of %s on %s.", "%s is below the minimum of %s on %s."
	switch rule.Effect {
	case Advised:
		above, below = "%s is above the recommended maximum of %s on %s.", "%s is below the recommended minimum of %s on %s."
	case Unconfirmed:
		above, below = "%s is above the presumed maximum of %s on %s.", "%s is below the presumed minimum of %s on %s."
		if b.Key == "disk" { // a solved size has no short form
			name = fmt.Sprintf("A disk of %s", r.sizeUp(units.Bytes(n)))
		}
	case Noted: // the service accepts more, and bills the excess
		above = "%s is above the allowance of %s on %s."
	}
	// compare names the value and the limit in one sentence, because tables show only the first.
	compare := func(sentence string, limit int64) string {
		if isFact { // a fact has no key that the user would know, so its label names it
			return fmt.Sprintf(sentence, fmt.Sprintf("%s (%s)", textfmt.Capital(f.Label), r.quantity(a.kind, a.n, limit)), r.quantity(a.kind, limit, limit), r.who())
		}
		return fmt.Sprintf(sentence, name, show(a.kind, limit), r.who())
	}
	v := &Verdict{}
	nearest := b.Most // the allowed value that a fix proposes
	// A topic that never stops growing exceeds any limit on stored data sooner or later. If it is compacted, it only seems
	// to grow while the number of its keys is unknown.
	switch growing := r.growingIn(b.Key, t); {
	case n > b.Most:
		v.Sentence = compare(above, b.Most)
		if growing != nil {
			v.explain(r.growth(growing))
		}
		if growing != nil && r.lacksKeys(growing) {
			v.Missing = []string{"record.keys"} // with the real key count, the topic may stay within the limit
		}
	case growing != nil && r.lacksKeys(growing): // within the limit so far, and only the key count can tell whether it stays there
		return r.askForKeys(growing, rule.mayBreach())
	case growing != nil: // it is within the limit only because the simulation has ended
		v = stating(fmt.Sprintf("%s will exceed the limit of %s on %s.", textfmt.Capital(f.Label), r.quantity(a.kind, b.Most, b.Most), r.who()), r.growth(growing))
		if b.Key == "stored.total" && r.lastsLong(b.Most) {
			v.Effect = Noted
			v.explain("That takes more than ten years.")
			return v
		}
	case n < b.Least:
		v.Sentence = compare(below, b.Least)
		nearest = b.Least
	case Sale{Counts: b.Counts}.Next(0, n) != n:
		v.Sentence = fmt.Sprintf("%s is not available on %s.", name, r.who())
		v.explain(rule.Says)
		nearest = Sale{Counts: b.Counts}.Next(0, n)
	case b.Step > 1 && n%b.Step != 0: // Step is 0 in a bound that allows any value in its range
		v.Sentence = fmt.Sprintf("%s must be a multiple of %s on %s.", name, show(a.kind, b.Step), r.who())
		nearest = (n/b.Step + 1) * b.Step // round up: with whole hours, 90 min becomes 2 h
	default:
		return nil
	}
	v.partial = partial
	// If the limit depends on an option such as broker.size, a larger value of that option is a fix too.
	v.Fixes = append(r.suggestFixes(t, rule, a.kind, nearest), largerChoices(rule)...)
	switch rule.Effect {
	case Changed: // Redpanda, for example, raises segment.ms=1min to its minimum of 10 min
		v.explain("The service silently uses that value instead.")
	case Noted: // Says tells what happens to the excess; for other effects, it would repeat the limit
		v.explain(rule.Says)
	}
	return v
}

// lastsLong reports whether the stored data stays within a limit for ten years, as it must on a disk.
func (r *Request) lastsLong(limit int64) bool {
	return r.growsSteadily() && int64(afterLongestFill(r.filling(&Ladder{Whose: "instance"}))) <= limit
}

// askForKeys returns the verdict for a compacted topic whose size depends on an unknown number of keys.
// decisive says that the answer could turn out to be a violation.
func (r *Request) askForKeys(t *Topic, decisive bool) *Verdict {
	return &Verdict{Effect: Unknown, decisive: decisive, Missing: []string{"record.keys"},
		Sentence: r.growth(t) + " Specify the number of distinct keys per partition (record.keys)."}
}

// oneOf checks a number against the values on offer.
func (r *Request) oneOf(b *Bound, a amount, name string) *Verdict {
	if slices.Contains(b.OneOf, strconv.FormatInt(a.n, 10)) {
		return nil
	}
	// The values are in ascending order. Propose the next higher one, or else the highest.
	i := slices.IndexFunc(b.OneOf, func(text string) bool { n, _ := strconv.ParseInt(text, 10, 64); return n >= a.n })
	if i < 0 {
		i = len(b.OneOf) - 1
	}
	return &Verdict{Sentence: fmt.Sprintf("%s is not available on %s, which offers %s.", name, r.who(), textfmt.Or(b.OneOf)), Fixes: []Fix{set(b.Key, b.OneOf[i])}}
}

// endless reports whether a number stands for no limit. -1 does so in a setting that has a word for it (Names), such as
// retention.ms=unlimited.
func (r *Request) endless(key string, n int64) bool {
	row, _, ok := core.SettingOf(key)
	return ok && n == units.Unlimited && len(row.Names) > 0
}

// label returns a key with its value.
func (a amount) label(key string) string {
	if !a.given {
		return key + "=" + a.text + " (the default)"
	}
	return key + "=" + a.text
}

// words checks a value that consists of words, such as cleanup.policy=compact,delete. It must not contain the word Without, and must be
// in OneOf if the bound has such a list.
func (r *Request) words(rule *Rule, t *Topic, a amount, name string) *Verdict {
	b := rule.Bound
	hasForbidden := b.Without != "" && slices.Contains(strings.Split(a.text, ","), b.Without)
	isOffered := len(b.OneOf) == 0 || slices.Contains(b.OneOf, a.text)
	if !hasForbidden && isOffered {
		return nil
	}
	if rule.Effect == Noted {
		return &Verdict{Sentence: rule.Says} // the value is supported, and the rule only describes its consequence
	}
	v := stating(fmt.Sprintf("%s is not supported on %s.", name, r.who()), rule.Says)
	if b.Key == "plan" {
		v = stating(rule.Says) // who already names the plan, so the usual sentence would say that the plan is not supported on itself
	} else if rule.When == Tiered { // the rule applies only to tiered topics, so the value alone is not the problem
		v = stating(fmt.Sprintf("%s is not supported with tiered storage on %s.", name, r.who()))
	}
	if rule.When == Tiered {
		// The rule forbids a compacted topic with tiered storage, so the fix disables tiered storage. Removing compact from cleanup.policy
		// instead would let retention delete the latest value of a key.
		v.Fixes = r.withoutTiering(t)
	}
	if len(b.OneOf) > 0 { // words have no nearest value, so the first on offer is proposed
		v.Fixes = append([]Fix{set(b.Key, b.OneOf[0])}, v.Fixes...)
	}
	v.Fixes = append(v.Fixes, largerChoices(rule)...)
	return v
}

// paired checks a value that depends on another option. On IBM Event Streams, throughput=300 offers only 4, 8 or 12 TB of storage.
func (r *Request) paired(b *Bound, a amount, name string) *Verdict {
	for _, p := range b.With {
		other := r.amountOf(&Topic{}, p.Key)
		// Find the pairing for the other option's value. The number is compared too, because 300 can be written as 300MB/s.
		if !other.known || other.text != p.Value && strconv.FormatInt(other.n, 10) != p.Value {
			continue
		}
		for _, text := range p.Values {
			if readings(text, a.n) {
				return nil
			}
		}
		v := &Verdict{Sentence: fmt.Sprintf("%s is not available with %s=%s on %s, which offers %s.", name, p.Key, p.Value, r.who(), textfmt.Or(p.Values))}
		// Propose the next larger size on offer, if there is one.
		for _, text := range p.Values {
			if n, err := units.ParseBytes(text); err == nil && int64(n) >= a.n {
				v.Fixes = []Fix{set(b.Key, text)}
				break
			}
		}
		return v
	}
	return nil
}

// readings reports whether n equals text in decimal or binary units, or in IBM's notation, where 2048 GB stands for 2
// TB.
func readings(text string, n int64) bool {
	_, meant, otherwise, ok := OtherReading(text)
	inIBMNotation := int64(meant) / 1000 * 1024
	inOtherUnits := ok && n == int64(otherwise) // 2 TiB for 2 TB
	return n == int64(meant) || n == inIBMNotation || inOtherUnits
}
