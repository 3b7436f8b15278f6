package provider

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/partsize/partsize/calc/internal/base/textfmt"
)

// Verdict is the result of checking a request against one rule.
type Verdict struct {
	Service  string // ID
	Plan     string // ID; "" if the service has a single plan
	Rule     string // ID; "" for the summary, and for Kafka's own limits
	Topic    string // "" if the verdict is for the instance or for an unnamed topic
	Effect   Effect
	Error    string // the error that a client receives, if known
	Sentence string
	// Fixes are alternatives. Each has been simulated: it removes this finding and causes no worse one.
	Fixes  []Fix
	Source Source // of the rule
	// Missing lists the keys to ask for if Effect is [Unknown].
	Missing []string
	// IsOfToday marks a note on a value that exceeds a limit, but that the cluster already has.
	IsOfToday bool `json:"-"`

	statement, threshold, details string // see [Verdict.Parts]

	kind     string       // identifies the finding across plans; see [Rule.kind]
	topic    int          // index of the topic plus one; 0 for the instance
	decisive bool         // an [Unknown] verdict that could turn out to be a violation
	partial  bool         // the topics with a throughput exceed a limit, and there are others without one
	propose  func() []Fix // unverified fixes that are expensive to calculate
}

// Parts returns the parts of Sentence: the statement that names the value and the limit, and the sentences that explain it. For
// a disk that reaches a threshold, threshold is a sentence about what happens there.
func (v Verdict) Parts() (statement, threshold, details string) {
	return cmp.Or(v.statement, v.Sentence), v.threshold, v.details
}

// stating returns a verdict with its statement, and the sentences that explain it.
func stating(statement string, details ...string) *Verdict {
	v := &Verdict{Sentence: statement}
	v.explain(details...)
	return v
}

// explain adds sentences after the statement.
func (v *Verdict) explain(details ...string) {
	v.statement = cmp.Or(v.statement, v.Sentence)
	for _, text := range details {
		v.Sentence = textfmt.Sentences(v.Sentence, strings.TrimSpace(text))
		v.details = textfmt.Sentences(v.details, strings.TrimSpace(text))
	}
}

// Breach reports whether the request violates the rule. See [Effect.Breach].
func (v Verdict) Breach() bool { return v.Effect.Breach() }

// mostVerdicts limits the verdicts of one rule. The last one states how many were omitted.
const mostVerdicts = 20

// Check checks a request against the rules of its service, in order, and then against Kafka's own limits. Call
// [Request.Measure] first. A rule that needs more input yields an [Unknown] verdict.
//
// If there are no findings, the first verdict is a summary, unless every rule has an [Unknown] verdict. The summary is
// [Accepted] and names the [Assumptions], or it is [Unknown] if an unchecked rule could be violated.
func Check(r Request) []Verdict {
	r.prepare()
	all := r.summarize(r.evaluate())
	for i := range all {
		r.verifyFixes(&all[i], all)
	}
	if r.ended { // Yield stopped the check, and an incomplete result must not read as accepted
		return []Verdict{{Service: r.service().ID, Plan: r.Plan().ID, Effect: Unknown}}
	}
	return all
}

// evaluate returns the findings of all rules, with unverified fixes.
func (r *Request) evaluate() []Verdict {
	r.lacks = &lacks{} // an empty cache, because a fix may have changed the request
	var all []Verdict
	for _, rule := range r.rules() {
		if r.ended {
			return all
		}
		all = append(all, r.checkRule(rule)...)
	}
	// Kafka's own limits apply on every service.
	all = append(all, r.collect(&Rule{Effect: Refused}, kindKafka, r.rejectedByKafka)...)
	all = append(all, r.collect(&Rule{Effect: Refused, Error: "InvalidConfigurationException"}, kindUnknownConfig, r.unknownConfig)...)
	all = append(all, r.collect(&Rule{Effect: Refused, Error: "InvalidPartitionsException"}, kindFewerPartitions, r.fewerPartitions)...)
	if v := r.full(); v != nil {
		v.Service, v.Plan, v.kind = r.service().ID, r.Plan().ID, kindFull
		all = append(all, *v)
	}
	return all
}

// Kinds of the findings that belong to no rule.
//
//text:no
const (
	kindKafka           = "kafka"
	kindFull            = "full"
	kindUnknownConfig   = "unknown config"
	kindFewerPartitions = "fewer partitions"
)

// summarize puts a summary in front of verdicts that contain no finding. Effects are ordered from the most severe, so a finding is any
// effect below Accepted. Only Unknown is above it.
func (r *Request) summarize(all []Verdict) []Verdict {
	rules := len(r.rules())
	hasFinding := slices.ContainsFunc(all, func(v Verdict) bool { return v.Effect < Accepted })
	// Without a finding, each verdict is an Unknown one. A service without rules has none, and still gets a summary.
	wasChecked := func(rule *Rule) bool {
		return !slices.ContainsFunc(all, func(v Verdict) bool { return v.Rule == rule.ID })
	}
	nothingChecked := rules > 0 && !slices.ContainsFunc(r.rules(), wasChecked)
	if hasFinding || nothingChecked {
		return all // a finding is the answer itself, and without any checked rule there is nothing to accept
	}
	summary := Verdict{Service: r.service().ID, Plan: r.Plan().ID, Effect: Accepted}
	open := textfmt.Count(len(all), "check needs", "checks need")
	if slices.ContainsFunc(all, Verdict.mayBreach) {
		// A rule that was not checked could still reject a topic or lose data, so the summary must not accept.
		summary.Effect = Unknown
		summary.Sentence = fmt.Sprintf("No known limit of %s is exceeded, but %s more input.", r.who(), open)
		return append([]Verdict{summary}, all...)
	}
	summary.Sentence = r.who() + " accepts this configuration."
	if assumed := r.assumptions(); len(assumed) > 0 {
		summary.Sentence = fmt.Sprintf("%s accepts this configuration, assuming %s.", r.who(), ListAssumptions(assumed))
	}
	switch {
	case len(all) > 0: // the unchecked rules could at worst throttle, override a value or advise
		summary.explain(fmt.Sprintf("No known limit is exceeded, but %s more input.", open))
	case rules == 0:
		summary.explain("Only Kafka's own limits apply.")
	default:
		summary.explain("No known limit is exceeded.")
	}
	// Say what the acceptance leaves out, or rests on. Fills marks a service whose disks can fill up although no rule covers that, so no
	// other verdict asks for the disk size.
	if _, known := r.diskSize(); !known && r.service().Fills {
		summary.explain("Disk usage is not checked without a disk size.")
	} else if known && r.Limits().Scope == BrokerStorage && !r.service().AlwaysTiered {
		// The topics fit on the brokers' disks. That may rest on size limits in place of a throughput (limited).
		// The usage below is that of the fullest broker, so it means nothing for storage that is bought per instance.
		// An AlwaysTiered service decides itself what stays on its disks, so this usage would not be the real one.
		u := r.usage(&Ladder{Whose: "broker"})
		if u.known && u.limited {
			summary.explain(fmt.Sprintf("Without a throughput, disk usage is %s.", u.basis) + u.caveat())
		}
	}
	return append([]Verdict{summary}, all...)
}

// checkRule returns the findings of one rule.
func (r *Request) checkRule(rule *Rule) []Verdict {
	var v *Verdict
	switch {
	case rule.Reservation != nil: // storage that is reserved per partition
		v = r.reserve(rule)
	case rule.Ladder != nil: // thresholds of disk usage
		v = r.climbLadder(rule)
	case rule.Staircase != nil: // storage autoscaling
		v = r.outgrown(rule)
	case !rule.ofInstance():
		return r.collect(rule, rule.kind(), func(t *Topic) *Verdict { return r.single(rule, t) })
	case len(r.Topics) > 0 || rule.Fixed == nil:
		// A rule on the instance is checked once. Without topics, its bounds are checked, but not its rules on changes (Fixed).
		v = r.single(rule, &Topic{})
	}
	if v == nil {
		return nil
	}
	r.attribute(v, rule, rule.kind())
	return []Verdict{*v}
}

// collect runs a check on each topic that a rule applies to. It returns at most mostVerdicts verdicts.
func (r *Request) collect(rule *Rule, kind string, check func(*Topic) *Verdict) []Verdict {
	var all []Verdict
	first, end := 0, len(r.Topics)
	omitted := 0
	if r.only > 0 { // a fix for one topic is being tried, and only is that topic's index plus one
		first, end = r.only-1, r.only
	}
	for i := first; i < end && !r.ended; i++ { // ended is set when Yield stops the check
		t := &r.Topics[i]
		if !r.about(rule.When, t) { // the rule is for another kind of topic, such as tiered ones
			continue
		}
		v := check(t)
		if v == nil {
			continue
		}
		r.attribute(v, rule, kind)
		v.Topic, v.topic = t.Name, i+1
		if len(r.Topics) > 1 { // a fix must name its topic
			for j := range v.Fixes {
				v.Fixes[j] = v.Fixes[j].of(t)
			}
		}
		if len(all) < mostVerdicts {
			all = append(all, *v)
			continue
		}
		// The limit must not hide a finding that is more severe than those listed.
		omitted++
		if v.Effect < all[len(all)-1].Effect {
			all[len(all)-1] = *v
		}
	}
	if omitted > 0 {
		all[len(all)-1].explain(fmt.Sprintf("This rule also affects %s.", textfmt.Count(omitted, "more topic", "more topics")))
	}
	return all
}

// attribute fills in the fields of a verdict that come from its rule.
func (r *Request) attribute(v *Verdict, rule *Rule, kind string) {
	v.Service, v.Plan = r.service().ID, r.Plan().ID
	v.Rule, v.Source = rule.ID, rule.Source
	v.kind = kind
	if v.Effect == 0 { // a check sets the effect only if it differs from that of the rule
		v.Effect = rule.Effect
	}
	// Clients get the rule's error only for a violation. Among the disk thresholds of a ladder, only the one that blocks writes has it.
	if v.Effect == Blocked || rule.Ladder == nil && v.Effect.Breach() {
		v.Error = rule.Error
	}
	if rule.Source.Confidence == Unverified && v.Effect < Accepted && !v.IsOfToday {
		v.explain("This rule is unverified: " + rule.Doubt + ".")
	}
}

// key returns the setting, option or fact that the rule limits, if there is a single one.
func (r *Rule) key() string {
	switch {
	case r.Bound != nil:
		return r.Bound.Key
	case r.Fixed != nil:
		return r.Fixed.Key
	}
	return ""
}

// kind identifies what a rule limits. The same limit on two plans has two IDs, but one kind.
func (r *Rule) kind() string {
	// Amazon MSK has two bounds on brokers with the same effect: a multiple of the zones, and the quota. They must stay two kinds.
	if r.Bound != nil && r.Bound.Key != "brokers" {
		return r.Bound.Key + "/" + r.Effect.String()
	}
	return r.ID
}

// ofInstance reports whether the rule applies to the instance as a whole.
func (r *Rule) ofInstance() bool {
	if _, ok := OptionOf(r.key()); ok {
		return true
	}
	f, ok := factOf(r.key())
	return ok && f.Instance
}

// single checks one topic against a rule. For a rule on the instance, t is empty.
func (r *Request) single(rule *Rule, t *Topic) *Verdict {
	switch {
	// These three bounds have checks of their own: ApsaraMQ's slowly filling segments, the write limit of Amazon MSK, and the
	// zones and the quota of brokers.
	case rule.key() == "segment.fill":
		return r.keptLonger(rule, t)
	case rule.key() == "traffic.broker":
		return r.brokerWrites(rule)
	case rule.key() == "brokers" && rule.Bound != nil && (rule.Bound.Step > 0 || rule.Bound.Quota != ""):
		return r.unlessOfToday(rule, t, r.brokerCount(rule))
	case rule.Bound != nil:
		var note *Verdict
		for _, stage := range r.stages(t) {
			if v := r.unlessOfToday(rule, stage, r.bound(rule, stage)); v != nil && !v.IsOfToday {
				return v
			} else if v != nil {
				note = v // a later stage may still set another value
			}
		}
		return note
	case rule.isShared():
		return r.cutAlone(t)
	case rule.Tier != nil:
		return r.tier(rule, t)
	case rule.Editable != nil:
		return r.notEditable(rule, t)
	}
	return r.fixed(rule, t)
}

// who returns the names of the service and the plan.
func (r *Request) who() string {
	s, p := r.service(), r.Plan()
	if p.Name == "" { // the service has a single plan
		return s.Name
	}
	return s.Name + " " + p.Name
}

// Decide returns the verdict that determines the overall result: the first of the most severe. If nothing is violated
// but an unchecked rule could be, it returns that [Unknown] verdict, so that the result never reads as accepted.
func Decide(all []Verdict) Verdict {
	worst := slices.MinFunc(all, func(a, b Verdict) int { return cmp.Compare(a.Effect, b.Effect) })
	if i := slices.IndexFunc(all, Verdict.mayBreach); i >= 0 && worst.Effect >= Noted {
		return all[i]
	}
	return worst
}

// mayBreach reports whether the verdict is [Unknown] for a rule that matters for planning.
func (v Verdict) mayBreach() bool {
	// A check can mark its Unknown verdict as decisive itself. For any other Unknown verdict, the worst effect of its rule decides.
	if v.Effect != Unknown || v.decisive {
		return v.decisive
	}
	s, err := ServiceOf(v.Service)
	if err != nil {
		return false
	}
	rule, ok := s.RuleOf(v.Rule)
	return ok && rule.mayBreach()
}

// mayBreach reports whether the rule can reject a topic, block writes, delete data or let a disk fill up. Throttling does
// not count.
func (r *Rule) mayBreach() bool {
	severe := func(e Effect) bool { return e <= Outgrown } // Refused, Blocked, Lost or Outgrown
	if r.Ladder == nil {
		return severe(r.Effect)
	}
	return slices.ContainsFunc(r.Ladder.Rungs, func(g Rung) bool { return severe(g.Effect) })
}
