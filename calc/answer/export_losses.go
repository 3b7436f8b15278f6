package answer

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"

	"github.com/partsize/partsize/calc/conf"
	"github.com/partsize/partsize/calc/internal/base/format"
	"github.com/partsize/partsize/calc/internal/base/textfmt"
	"github.com/partsize/partsize/calc/internal/cluster"
	"github.com/partsize/partsize/calc/internal/load/scenario"
	"github.com/partsize/partsize/calc/internal/markup/advice"
	"github.com/partsize/partsize/calc/internal/model/effect"
	"github.com/partsize/partsize/calc/internal/question/fit"
)

// This file says once which records an export deletes, and words a size limit as a comparison does.

// sizeLimits returns what the size limit of a topic does. "" is the selected topic.
type sizeLimits func(topic string) fit.SizeLimit

// sizeLimitsOf judges the size limits of a change on their first use, because that simulates today's cluster. before may be nil.
func sizeLimitsOf(ctx context.Context, before, after *Scenario, oneTopic bool) sizeLimits {
	var byTopic map[string]fit.SizeLimit
	return func(topic string) fit.SizeLimit {
		if byTopic != nil {
			return byTopic[topic]
		}
		if before != nil {
			_, after = compared(ctx, before.asToday(), after.asToday(), oneTopic)
		}
		o := after.in.Omissions(scenario.Plan{OneTopic: oneTopic})
		byTopic = map[string]fit.SizeLimit{}
		for i, t := range fit.CutOf(after.in, o.Description, o.Selected, (&job{ctx, after}).alive).Topics {
			byTopic[t.Name] = t.Limit
			if i == o.Selected || len(o.Description.Topics) == 1 {
				byTopic[""] = t.Limit
			}
		}
		return byTopic[topic]
	}
}

// sizeLimits is [sizeLimitsOf] for all topics of a plan.
func (r *resolvedPlan) sizeLimits(ctx context.Context) sizeLimits {
	if r.today == nil {
		return sizeLimitsOf(ctx, nil, r.solved(), false)
	}
	return sizeLimitsOf(ctx, r.source.derived(r.baseline()), r.solved(), false)
}

// sizeLimits is [sizeLimitsOf] for the export of one topic.
func (c Change) sizeLimits(ctx context.Context) sizeLimits {
	before := c.Before
	if today := c.today(); today != nil {
		before = c.After.derived(today)
	}
	limits := sizeLimitsOf(ctx, before, c.After, true)
	return func(string) fit.SizeLimit { return limits("") }
}

// exportLosses collects what the changes of existing topics delete.
type exportLosses struct {
	limits sizeLimits

	limit   fit.SizeLimit // of all topics that have a threshold
	limited []string      // those topics
	lowered []loweredRetention
	named   []advice.TopicLoss
	reasons []string // the warnings of those topics about all that they lose, each once
}

// loweredRetention is what the lower retention of one topic does, as far as its config shows.
type loweredRetention struct {
	topic string
	effect.Effect
}

// hasThreshold reports whether a change lowers the size limit of a topic, and a comparison gives that a threshold.
func (l *exportLosses) hasThreshold(t *TopicChange) bool {
	return t.retentionEffect().LosesBy("retention.bytes") && l.limits(t.Name).HasThreshold
}

// retentionEffect returns what the changes of the retention time and the size limit can do. Only a value that is known for today rules out
// a loss.
func (t *TopicChange) retentionEffect() effect.Effect {
	var settings []advice.Setting
	known := t.known()
	for _, s := range t.Diff(t.Before).Settings {
		if s.Key == "retention.ms" || s.Key == "retention.bytes" {
			settings = append(settings, advice.Setting{Key: s.Key, Before: known[s.Key], After: s.After, Remove: s.Remove})
		}
	}
	return advice.EffectOf(known, settings...)
}

// name notes the records that an effect deletes from a topic, apart from those above a threshold. It reports whether there are any.
func (l *exportLosses) name(t *TopicChange, e effect.Effect) bool {
	if l.hasThreshold(t) {
		e = e.Without("retention.bytes")
	}
	if e.Loss != effect.Retained {
		return false
	}
	loss := advice.LossOf(t.Name, e)
	if t.isForBrokers || t.Name == cluster.DefaultTopic && t.Read == nil {
		loss.Topic = ""
	}
	l.named = append(l.named, loss)
	return true
}

// add notes the change of a topic that exists.
func (l *exportLosses) add(t *TopicChange) {
	e := t.retentionEffect()
	if l.name(t, t.effectOf(t.After, effect.SetIn)) || l.name(t, e) { // an override that nobody has read can be higher
		if reason, _ := t.Diff(t.Before).Consequences(); !slices.Contains(l.reasons, reason) {
			l.reasons = append(l.reasons, reason)
		}
	}
	if e.Loss != effect.Retained {
		return
	}
	l.lowered = append(l.lowered, loweredRetention{t.Name, e})
	if l.hasThreshold(t) {
		l.limit = l.limit.And(l.limits(t.Name))
		l.limited = append(l.limited, t.Name)
	}
}

// statedLosses is the losses of an export in words. Each text may be "".
type statedLosses struct {
	records   string // which records are deleted, with their topics and ages
	threshold string

	// repeats are the warnings about a lower retention that single topics have. general are the warnings about losses that add a fact.
	repeats, general []string
}

// undescribed returns the named losses of all but some topics, each once. inheriting are as in [exportLosses.state].
func (l *exportLosses) undescribed(described, inheriting []string) (losses []advice.TopicLoss) {
	named := l.named
	if inheriting != nil {
		var ofBrokers advice.TopicLoss
		if len(named) > 0 {
			ofBrokers = named[0]
		}
		named = nil
		for _, ofBrokers.Topic = range inheriting {
			named = append(named, ofBrokers)
		}
	}
	isSaid := map[string]bool{}
	for _, topic := range described {
		isSaid[topic], isSaid[""] = true, true
	}
	for _, loss := range named {
		if !isSaid[loss.Topic] && loss != (advice.TopicLoss{}) {
			losses, isSaid[loss.Topic] = append(losses, loss), true
		}
	}
	return losses
}

// state words the losses. running has the files of the cluster, and altered are all changed configs as topic:key. inheriting are the
// topics that can lose records to lines for the brokers.
func (l *exportLosses) state(running *Scenario, altered conf.Edits, inheriting []string) (s statedLosses) {
	certain := slices.DeleteFunc(slices.Clone(altered), func(p conf.Edit) bool {
		return p.Sets(conf.RetentionBytes) && slices.Contains(l.limited, p.Topic)
	})
	deletion := running.deletion(certain)
	s.records = format.SpellOut(deletion.Text)
	if others := advice.LostRecords(l.undescribed(deletion.Topics, inheriting), advice.MostLosses); others != nil {
		s.records = textfmt.Sentences(s.records, format.SpellOut(fmt.Sprintf("This export can delete %s.", strings.Join(others, "; "))))
	}
	if l.limit.HasThreshold {
		s.threshold = format.SpellOut(l.limit.Sentences(l.limit.Words()))
	}
	for _, t := range l.lowered {
		t.Untiered = true // a warning that also names remote storage repeats nothing
		warning, _ := advice.Consequences(t.Effect)
		s.repeats = append(s.repeats, warning)
		isOpen := func(c effect.Change) bool {
			isDescribed := c.Before != effect.Unknown && slices.Contains(deletion.Topics, t.topic)
			hasThreshold := c.Key == "retention.bytes" && slices.Contains(l.limited, t.topic)
			return c.Loss == effect.Retained && !isDescribed && !hasThreshold
		}
		if slices.ContainsFunc(t.Changes, isOpen) {
			s.general = append(s.general, warning)
		}
	}
	s.general = append(s.general, slices.DeleteFunc(slices.Clone(l.reasons), func(reason string) bool { return slices.Contains(s.repeats, reason) })...)
	return s
}

// take returns the warnings about the losses, and removes their repetitions from an export.
func (s statedLosses) take(e *Exported) []string {
	if cmp.Or(s.records, s.threshold) == "" {
		return nil
	}
	loss := []string{s.records}
	var others []string
	for _, warning := range e.Warnings {
		if slices.Contains(s.general, warning) {
			loss = append(loss, warning)
		} else if !slices.Contains(s.repeats, warning) {
			others = append(others, warning)
		}
	}
	e.Warnings = others
	return nonEmpty(textfmt.Sentences(loss...), s.threshold)
}
