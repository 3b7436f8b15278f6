package provider

import (
	"fmt"
	"slices"
	"strconv"
	"strings"

	"github.com/partsize/partsize/calc"
	"github.com/partsize/partsize/calc/internal/base/textfmt"
)

// bound checks a setting, an option or a [Fact] against a [Bound]. It returns nil if the value is within it.
func (r *Request) bound(rule *Rule, t *Topic) *Verdict {
	b := rule.Bound
	a := r.amountOf(t, b.Key)
	f, isFact := factOf(b.Key)
	if !a.known && isFact {
		// A fact, such as the peak ingress, follows from other input, which the verdict asks for.
		keys, request := r.missing(b.Key)
		return &Verdict{Effect: Unknown, Missing: keys, Sentence: fmt.Sprintf("%s limits %s. To check this limit, %s", r.who(), f.Label, request)}
	}
	name := a.label(b.Key)
	switch {
	case !a.known:
		return nil // an option or a setting without a value violates nothing
	case a.word:
		return r.words(rule, t, a, name)
	case len(b.OneOf) > 0:
		return r.oneOf(b, a, name)
	case len(b.With) > 0:
		return r.paired(b, a, name)
	}
	n := a.n
	if r.endless(b.Key, n) {
		n = noMost // -1 is above any maximum
		if limit, ok := r.number(t, b.EndlessWith); ok && limit >= 0 {
			return nil // the service accepts it, because another setting limits the topic
		}
	}
	above, below := "%s is above the maximum of %s on %s.", "%s is below the minimum of %s on %s."
	switch rule.Effect {
	case Advised:
		above, below = "%s is above the recommended maximum of %s on %s.", "%s is below the recommended minimum of %s on %s."
	case Noted:
		above = "%s is above the allowance of %s on %s."
	}
	// compare names the value and the limit in one sentence, because tables show only the first.
	compare := func(sentence string, limit int64) string {
		if isFact {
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
			v.Missing = []string{"record.keys"}
		}
	case growing != nil && r.lacksKeys(growing):
		return r.askForKeys(growing, rule.mayBreach())
	case growing != nil:
		v = stating(fmt.Sprintf("%s will exceed the limit of %s on %s.", textfmt.Capital(f.Label), r.quantity(a.kind, b.Most, b.Most), r.who()), r.growth(growing))
	case n < b.Least:
		v.Sentence = compare(below, b.Least)
		nearest = b.Least
	case b.Step > 1 && n%b.Step != 0:
		v.Sentence = fmt.Sprintf("%s must be a multiple of %s on %s.", name, show(a.kind, b.Step), r.who())
		nearest = (n/b.Step + 1) * b.Step
	default:
		return nil
	}
	v.Fixes = append(r.suggestFixes(t, rule, a.kind, nearest), largerChoices(rule)...)
	switch rule.Effect {
	case Changed:
		v.explain("The service silently uses that value instead.")
	case Noted:
		v.explain(rule.Says)
	}
	return v
}

// askForKeys returns the verdict for a compacted topic whose size depends on an unknown number of keys.
func (r *Request) askForKeys(t *Topic, decisive bool) *Verdict {
	return &Verdict{Effect: Unknown, decisive: decisive, Missing: []string{"record.keys"},
		Sentence: r.growth(t) + " Specify the number of distinct keys per partition (record.keys)."}
}

// oneOf checks a number against the values on offer.
func (r *Request) oneOf(b *Bound, a amount, name string) *Verdict {
	if slices.Contains(b.OneOf, strconv.FormatInt(a.n, 10)) {
		return nil
	}
	i := slices.IndexFunc(b.OneOf, func(text string) bool { n, _ := strconv.ParseInt(text, 10, 64); return n >= a.n })
	if i < 0 {
		i = len(b.OneOf) - 1
	}
	return &Verdict{Sentence: fmt.Sprintf("%s is not available on %s, which offers %s.", name, r.who(), textfmt.Or(b.OneOf)), Fixes: []Fix{set(b.Key, b.OneOf[i])}}
}

// endless reports whether a number stands for no limit.
func (r *Request) endless(key string, n int64) bool {
	row, _, ok := calc.SettingOf(key)
	return ok && n == calc.Unlimited && len(row.Names) > 0
}

// label returns a key with its value.
func (a amount) label(key string) string {
	if !a.given {
		return key + "=" + a.text + " (the default)"
	}
	return key + "=" + a.text
}

// words checks a value that consists of words.
func (r *Request) words(rule *Rule, t *Topic, a amount, name string) *Verdict {
	b := rule.Bound
	hasForbidden := b.Without != "" && slices.Contains(strings.Split(a.text, ","), b.Without)
	isOffered := len(b.OneOf) == 0 || slices.Contains(b.OneOf, a.text)
	if !hasForbidden && isOffered {
		return nil
	}
	if rule.Effect == Noted {
		return &Verdict{Sentence: rule.Says}
	}
	v := stating(fmt.Sprintf("%s is not supported on %s.", name, r.who()), rule.Says)
	if b.Key == "plan" {
		v = stating(rule.Says)
	} else if rule.When == Tiered {
		v = stating(fmt.Sprintf("%s is not supported with tiered storage on %s.", name, r.who()), rule.Says)
	}
	if rule.When == Tiered {
		// Changing cleanup.policy instead would let retention delete the latest value of a key.
		v.Fixes = r.withoutTiering(t)
	}
	if len(b.OneOf) > 0 {
		v.Fixes = append([]Fix{set(b.Key, b.OneOf[0])}, v.Fixes...)
	}
	v.Fixes = append(v.Fixes, largerChoices(rule)...)
	return v
}

// paired checks a value that depends on another option.
func (r *Request) paired(b *Bound, a amount, name string) *Verdict {
	for _, p := range b.With {
		other := r.amountOf(&Topic{}, p.Key)
		if !other.known || other.text != p.Value && strconv.FormatInt(other.n, 10) != p.Value {
			continue
		}
		for _, text := range p.Values {
			if readings(text, a.n) {
				return nil
			}
		}
		v := &Verdict{Sentence: fmt.Sprintf("%s is not available with %s=%s on %s, which offers %s.", name, p.Key, p.Value, r.who(), textfmt.Or(p.Values))}
		for _, text := range p.Values {
			if n, err := calc.ParseBytes(text); err == nil && int64(n) >= a.n {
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
	return n == int64(meant) || n == inIBMNotation || (ok && n == int64(otherwise))
}
