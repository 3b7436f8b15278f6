package provider

import (
	"errors"
	"slices"

	"github.com/partsize/partsize/calc/conf"
	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/internal/base/stable"
	"github.com/partsize/partsize/calc/internal/model/effect"
)

// Fix is a change that resolves a finding. [Request.Apply] applies all its parts.
type Fix struct {
	Text string // an imperative clause, such as "set retention.bytes to 44GiB"
	// Main is the main change. It names its topic if there are several, and is zero if the fix only removes settings.
	Main  conf.Edit
	Also  conf.Edits // further changes, without which the main change would cause another finding
	Unset []string   // settings to remove
	Loses bool       // the topic retains less data afterwards
	// OnlyExpired limits Loses to records that are past their retention, as with a smaller segment.
	OnlyExpired bool
}

func set(key, value string) Fix {
	return Fix{Text: "set " + key + " to " + value, Main: conf.Edit{Key: key, Value: value}}
}

// of restricts a fix to one of several topics.
func (f Fix) of(t *Topic) Fix {
	if t.Name == "" {
		return f
	}
	// Options and the placement (reassign) belong to the whole instance, and a fix that only removes settings has no key. The edit may
	// have its topic already.
	if _, option := OptionOf(f.Main.Key); f.Main.Key != "" && !option && f.Main.Key != reassign.Main.Key && f.Main.Topic == "" {
		f.Main.Topic = t.Name
	}
	f.Unset = slices.Clone(f.Unset)
	for i := range f.Unset {
		f.Unset[i] = t.Name + ":" + f.Unset[i]
	}
	return f
}

// Edits returns all that the fix sets.
func (f Fix) Edits() conf.Edits {
	if f.Main.Key == "" {
		return f.Also
	}
	return append(conf.Edits{f.Main}, f.Also...)
}

// with combines two fixes. It returns false if both change the same key.
func (f Fix) with(g Fix) (Fix, bool) {
	for _, p := range g.Edits() {
		if slices.ContainsFunc(f.Edits(), p.Replaces) {
			return f, false
		}
	}
	f.Text += " and " + g.Text
	f.Also, f.Unset = slices.Concat(f.Also, g.Edits()), slices.Concat(f.Unset, g.Unset)
	return f, true
}

// Apply applies a fix and simulates the affected topics again. Copies of the request are not affected. A setting without
// a topic name applies to the unnamed topic if there is one, and otherwise to all topics.
func (r *Request) Apply(f Fix) error {
	// Copies of the request share these slices.
	r.Topics = slices.Clone(r.Topics)
	r.options = slices.Clone(r.options)
	r.play = nil // the cached disk simulation is out of date
	changed := make([]bool, len(r.Topics))
	var errs []error
	// edit calls do for the topic with a name. No name is the only way to address an unnamed topic. Without such a topic, it is for all.
	edit := func(name string, do func(t *Topic) error) {
		all := name == "" && !slices.ContainsFunc(r.Topics, func(t Topic) bool { return t.Name == "" })
		for i := range r.Topics {
			if all || r.Topics[i].Name == name {
				changed[i] = true
				errs = append(errs, do(&r.Topics[i]))
			}
		}
	}
	// A change sets the placement, a setting of topics, or an option of the instance.
	for _, p := range f.Edits() {
		if p.Key == "log.dirs" { // it only removes the sizes that the user has typed beside the paths
			continue
		}
		if p.Key == reassign.Main.Key { // placement=balanced is neither an option nor a topic setting
			r.balance(p.Value == reassign.Main.Value)
			continue
		}
		if _, option := OptionOf(p.Key); p.Topic != "" || !option {
			edit(p.Topic, func(t *Topic) error { return t.Set(p.Key, p.Value) })
			continue
		}
		// The option may be the plan. Another plan can have other topic defaults, and then every topic must be simulated again.
		old := r.Plan()
		errs = append(errs, r.Set(p.Key, p.Value))
		r.shareAgain(p)
		otherDefaults := !slices.Equal(old.Defaults, r.Plan().Defaults) || !slices.Equal(old.TopicDefaults, r.Plan().TopicDefaults)
		for i := range r.Topics {
			changed[i] = changed[i] || otherDefaults
		}
	}
	for _, key := range f.Unset {
		removed := conf.ReadEdit(key, "")
		edit(removed.Topic, func(t *Topic) error { t.unset(removed.Key); return nil })
	}
	old := r.shared
	reachesAll := r.ShareRetention() != old
	for i := range r.Topics {
		if t := &r.Topics[i]; changed[i] || reachesAll {
			if t.memo != nil { // only the topics of a running check have this cache
				t.memo = &memo{} // forget the parsed settings, which copies of the request still use
			}
			errs = append(errs, r.measureAgain(t))
		}
	}
	return errors.Join(errs...)
}

// verifyFixes replaces the proposed fixes of a verdict with those that work, at most one per key. all are the verdicts of the
// request.
func (r *Request) verifyFixes(v *Verdict, all []Verdict) {
	proposed := v.proposals()
	if v.Breach() {
		// A higher plan may have a higher limit. It is proposed only if the topic does not work as configured (Breach). Advice and notes get
		// only fixes within the plan.
		for _, plan := range r.Plan().Upgrades {
			proposed = append(proposed, set("plan", plan))
		}
	}
	v.Fixes = nil
	v.propose = nil
	if len(proposed) > 0 {
		// The trial needs the verdicts before the fix, to tell a side effect from a finding that was there already.
		trial := trial{request: *r, finding: v, before: all}
		if v.topic > 0 { // the finding is on one topic, so the other topics need no check
			trial = r.newTrial(v)
		}
		for _, f := range proposed {
			if slices.ContainsFunc(v.Fixes, func(g Fix) bool { return g.Main.Target() == f.Main.Target() }) {
				continue // the first value that works is the closest
			}
			if f, ok := trial.verify(f, mostRepairs); ok && !(f.Loses && v.Effect == Unconfirmed) { // that limit may not exist
				v.Fixes = append(v.Fixes, f)
			}
		}
	}
	stable.Sort(v.Fixes, func(a, b Fix) int { return rank(a) - rank(b) })
	if len(v.Fixes) == 0 && len(v.Missing) == 0 && v.Breach() { // with missing input, the next step is to specify it
		v.explain("No change of settings was found that fixes this.")
	}
}

// rank puts fixes that delete retained records last.
func rank(f Fix) int {
	if f.Loses && !f.OnlyExpired {
		return 1
	}
	return 0
}

// proposals returns the unverified fixes of a verdict, including those that are calculated only on demand.
func (v *Verdict) proposals() []Fix {
	if v.propose == nil {
		return slices.Clone(v.Fixes)
	}
	return slices.Concat(v.Fixes, v.propose())
}

// require adds the size for which a verdict was calculated to each of its fixes. A fix that sets another size is left out.
func (v *Verdict) require(size Fix) {
	unsized := *v
	v.Fixes = nil
	v.propose = func() (fixes []Fix) {
		for _, f := range unsized.proposals() {
			if both, ok := f.with(size); ok {
				fixes = append(fixes, both)
			}
		}
		return fixes
	}
}

// mostRepairs is the number of further changes that may be added to a fix.
const mostRepairs = 2

// trial tests fixes for one finding.
type trial struct {
	request Request
	finding *Verdict
	before  []Verdict
}

// newTrial starts a trial. For a finding on one topic, rules on single topics check only that topic.
func (r *Request) newTrial(v *Verdict) trial {
	t := trial{request: *r, finding: v}
	t.request.only = v.topic
	t.before = t.request.evaluate()
	return t
}

// verify simulates a fix, and reports whether it removes the finding without causing another. If it causes one, verify adds a
// fix for that, up to repairs times. The result also says whether the fix deletes records.
func (t *trial) verify(f Fix, repairs int) (Fix, bool) {
	r := t.request
	if !r.goOn() {
		return f, false
	}
	err := r.Apply(f)
	after := r.evaluate()
	if slices.ContainsFunc(after, t.remains) || len(r.Problems()) > len(t.request.Problems()) {
		return f, false // it does not help, or it makes the request invalid
	}
	// Retaining less is acceptable only as the stated purpose of a fix, never as a side effect, as when a default changes with
	// the plan.
	loss, shortened := t.request.lossIn(&r)
	f.Loses = loss != effect.NoLoss
	f.OnlyExpired = loss == effect.Expired
	if len(shortened) > 0 && !shortensRetention(f) || slices.ContainsFunc(shortened, (*Topic).protected) {
		return f, false
	}
	i := slices.IndexFunc(after, t.caused)
	if i < 0 {
		return f, err == nil && !r.ended // a fix that could not be applied, or whose check was stopped, is not proven
	}
	if repairs > 0 && after[i].Effect != Unknown { // no fix can supply missing input
		for _, repair := range after[i].proposals() {
			// A repair must not reduce the retention, and usually must not overwrite a key of the fix either.
			both, ok := f.with(repair)
			if repair.Main.Target() == f.Main.Target() && f.Also == nil && t.correctsPurchase() { // a larger size on sale takes the place of the nearest
				both, ok = repair, true
			}
			if ok && !shortensRetention(repair) {
				if both, ok = t.verify(both, repairs-1); ok {
					return both, true
				}
			}
		}
	}
	return f, false
}

// remains reports whether v is the finding under test. All thresholds of a disk are one finding. A fix that lowers the usage to a
// threshold that is only noted, such as the first alert of Amazon MSK at 60 %, still resolves a more severe one.
func (t *trial) remains(v Verdict) bool {
	if t.finding.partial && v.Effect == Unknown {
		return false // the known throughput is within the limit now
	}
	if t.finding.Breach() && t.request.service().Cleans && v.Effect == Advised {
		return false // reaching the recommended usage may take more records than the service deletes
	}
	return v.sameFinding(t.finding) && (v.Effect != Noted || t.finding.Effect == Noted)
}

// correctsPurchase reports whether the finding is about a size or a count that the service does not sell.
func (t *trial) correctsPurchase() bool {
	rule, ok := t.request.service().RuleOf(t.finding.Rule)
	return ok && rule.isOnPurchase()
}

// caused reports whether v is a side effect that rules a fix out.
func (t *trial) caused(v Verdict) bool {
	if v.kind == kindKafka && (v.topic == t.finding.topic || len(t.request.Topics) == 1) {
		// Kafka rejects the topic that the fix is for, so the fix cannot be applied, even if that problem is not new. A finding on the
		// instance names no topic, but with a single topic it is about that one.
		return true
	}
	if rule, ok := t.request.service().RuleOf(v.Rule); v.Effect < Noted && (v.kind == kindFull || ok && rule.Ladder != nil) && t.correctsPurchase() {
		return true // the purchase was meant to make room, so today's size is no fix if that is too full
	}
	if slices.ContainsFunc(t.before, func(old Verdict) bool { return old.sameFinding(&v) && old.Effect <= v.Effect }) {
		return false // the finding was there before, and is no worse: a lower Effect is more severe
	}
	if slices.Contains(v.Missing, "record.keys") && t.request.Limits().Scope == ReservedStorage {
		return false // a reservation ignores keys, and the question for them only follows once it fits
	}
	// A new finding rules the fix out if it is a violation, or could be one once its input is known (decisive). Milder findings do so
	// only if they are at least as severe as the one under test, and a note never does.
	asSevere := v.Effect < Noted && v.Effect <= t.finding.Effect
	return v.Breach() || v.Effect == Unconfirmed || v.decisive || asSevere
}

func (v *Verdict) sameFinding(w *Verdict) bool { return v.kind == w.kind && v.topic == w.topic }

func shortensRetention(f Fix) bool { return isRetention(f.Main.Key) }

func isRetention(key string) bool { return key == "retention.ms" || key == "retention.bytes" }

// protected reports whether no fix may shorten the topic's retention.
func (t *Topic) protected() bool { return !effect.MayCut(t.Name, t.Config) }

// lossIn returns the worst loss of any topic in the other request, which has the same topics. shortened are the topics in which a
// retention limit or the cleanup policy deletes records that were kept before.
func (r *Request) lossIn(other *Request) (loss effect.Loss, shortened []*Topic) {
	for i := range r.Topics {
		before, after := &r.Topics[i], &other.Topics[i]
		if before.memo != nil && before.memo == after.memo {
			continue // Apply gives each changed topic a new memo, so this one is unchanged
		}
		for _, c := range effect.Of(r.config(before), other.config(after)).Changes {
			if c.Loss == effect.Retained && (isRetention(c.Key) || c.Key == "cleanup.policy") {
				shortened = append(shortened, before)
			}
			loss = max(loss, c.Loss)
		}
	}
	return loss, shortened
}

// config returns the settings of a topic whose change can delete records, with the service's defaults.
func (r *Request) config(t *Topic) effect.Config {
	c := effect.Config{}
	for _, key := range effect.DeletingKeys() {
		var in core.Input
		text, _ := r.setting(t, key)
		if text != "" {
			_ = in.Set(key, text) // an invalid value is reported elsewhere, and left out here
		}
		if value, valid := in.KafkaValue(key); valid {
			c[key] = value
		}
	}
	return c
}
