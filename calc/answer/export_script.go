package answer

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/partsize/partsize/calc/conf"
	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/export"
	"github.com/partsize/partsize/calc/internal/base/textfmt"
	"github.com/partsize/partsize/calc/internal/markup/advice"
	"github.com/partsize/partsize/calc/internal/model/effect"
	"github.com/partsize/partsize/calc/internal/wording/brief"
)

// This file turns the commands of an export into a script that checks each old value before it changes it.

// scriptOf returns the script for all parts of the export, with some cuts that end.
func (r *resolvedPlan) scriptOf(cuts []exportedCut) (script advice.Script) {
	short := map[*exportPart]conf.Edits{}
	for _, c := range cuts {
		short[c.exportPart] = c.short
	}
	for i := range r.order.parts {
		switch p := &r.order.parts[i]; {
		case p.created != nil:
			script.Topics = append(script.Topics, advice.ScriptTopic{Name: p.created.Name, Created: p.created})
		case p.text != "":
			script.Topics = append(slices.Insert(script.Topics, 0, p.change.metadataInScript()...), r.inScript(p, short[p]))
		}
	}
	script.Notes = nonEmpty(r.orderWarning(), r.brokersWarning())
	return script
}

// inScript returns the change of a topic that exists. short are its limits that are cut.
func (r *resolvedPlan) inScript(p *exportPart, short conf.Edits) advice.ScriptTopic {
	c := p.change
	t := advice.ScriptTopic{Name: p.topic, Known: c.known(), Waits: r.waitsForMoves(*p)}
	for _, s := range c.advised() {
		isCut := short.Has(s.Key)
		switch s = c.withExpectedValue(s, isCut); {
		case !isCut:
			t.Lasting = append(t.Lasting, s)
		case effect.CompareKept(s.Key, s.Before, s.After) > 0: // the files may show that the topic keeps less than the baseline says
			t.Cut = append(t.Cut, s)
		}
	}
	for _, key := range advice.EnforcedBy(t.Lasting) {
		if !slices.ContainsFunc(slices.Concat(t.Cut, t.Lasting), func(s advice.Setting) bool { return s.Key == key }) {
			assumed, _ := c.After.KafkaValue(key)
			t.Enforced = append(t.Enforced, conf.Edit{Key: key, Value: cmp.Or(t.Known[key], assumed)})
		}
	}
	if advice.AddsPartitions(p.text) {
		t.Partitions = &advice.AddedPartitions{Before: max(countIn(c.today.Input(), conf.Partitions), countIn(c.Before, conf.Partitions)), After: countIn(c.After, conf.Partitions)}
		if r.guide != nil && r.needs.Planned {
			t.Partitions.Brokers = r.guide.Extended[p.topic]
		}
	}
	return t
}

// metadataInScript returns the change of __remote_log_metadata that a broker property among the topic's settings stands for, if there is one.
func (t *TopicChange) metadataInScript() []advice.ScriptTopic {
	for _, s := range t.Diff(t.Before).Settings {
		if s.Key == effect.MetadataRetention {
			retention := advice.Setting{Key: conf.RetentionMs.String(), Before: cmp.Or(s.Before, advice.AnyValue), After: s.After, Remove: s.Remove}
			if s.After == "-1" {
				retention.Before = advice.AnyValue
			}
			return []advice.ScriptTopic{{Name: core.MetadataTopicName, Lasting: []advice.Setting{retention}}}
		}
	}
	return nil
}

// waitsForMoves reports whether the lasting configs of a topic are a step after a reassignment. Without the steps of that, only those wait that are
// known to need space.
func (r *resolvedPlan) waitsForMoves(p exportPart) bool {
	if r.ordersMoves() {
		return p.follows()
	}
	return p.grows() && r.reassigns()
}

// ordersMoves reports whether the steps of a reassignment say when each config is set.
func (r *resolvedPlan) ordersMoves() bool {
	return r.isChange() && r.guide != nil && r.guide.HasFile() && r.guide.Copies > 0
}

// withExpectedValue gives a config the old value that a script checks for. If nobody has stated that of a limit, it is the default, which the
// simulation has assumed too.
func (t *TopicChange) withExpectedValue(s advice.Setting, isCut bool) advice.Setting {
	switch {
	case s.Before != "":
	case s.After == "-1", !advice.IsRetentionLimit(s.Key) && effect.RuleOf(s.Key).Loss != effect.Retained: // no old value keeps more records
		s.Before = advice.AnyValue
	default:
		s.Before, _ = t.Before.KafkaValue(s.Key)
		s.Inherited = s.Inherited || isCut
	}
	return s
}

// setScript replaces the script, which copies of the export may share.
func (e *Exported) setScript(script advice.Script) {
	if e.script = &script; e.isScript {
		e.Text = script.Text()
	}
}

// Checked returns the export as a script that checks the old values, if it has commands that change an existing topic.
func (e Exported) Checked() Exported {
	if e.script != nil {
		e.isScript = true
		e.setScript(*e.script)
	}
	return e
}

// divideIntoSteps makes the cuts and their restore the steps of a script. event may be nil. The error is an [*Invalid].
func (r *resolvedPlan) divideIntoSteps(e *Exported, cuts []exportedCut, restore brief.Restore, event *brief.Event) error {
	if slices.ContainsFunc(cuts, exportedCut.lacksRetention) {
		return refusal("restore: needs the retention to return to", "specify today's retention, or pass a snapshot")
	}
	script := r.scriptOf(cuts)
	if !slices.ContainsFunc(script.Topics, func(t advice.ScriptTopic) bool { return t.Cut != nil }) {
		return nothingToRestore() // for example, only the brokers' default changes, which is not exported
	}
	var w brief.Words
	script.WaitsForSpace = restore.WaitsForSpace && restore.Outcome != brief.RestoreNever
	if script.IsLater = restore.CutAt > 0; event != nil {
		cut, restored := event.LevelsOfSteps(w)
		script.CutLevels, script.RestoreLevels = cut.String(), restored.String()
	}
	script.Notes = slices.Concat([]string{w.Sentences(brief.RestoreBesideStages(restore))}, script.Notes, []string{leftOverride(script)})
	if skipped := r.skippedUnread(); skipped != "" {
		script.Notes = append(script.Notes, textfmt.Sentences(skipped, "Restore only a topic that it has cut."))
	}
	if repeat := r.repeatedCut(); repeat != "" {
		script.Notes = append(script.Notes, textfmt.Sentences(repeat, neverShorten))
		e.warn(repeat)
	}
	e.isScript = true
	e.setScript(script)
	for _, c := range cuts {
		if script.IsLater {
			c.cutsLater = c.rest()
		}
		if i := slices.IndexFunc(e.undone, func(t *TopicChange) bool { return t.Name == c.topic }); i >= 0 {
			e.undone[i] = c.rest()
		}
	}
	e.Undo = nil
	for _, t := range e.undone {
		e.addUndoCommands(t)
	}
	return nil
}

// leftOverride returns "" if the input shows which topics have overrides of their own. Otherwise the restore removes none.
func leftOverride(script advice.Script) string {
	isUnclear := func(s advice.Setting) bool { return s.MayInherit || !s.Overridden && !s.Inherited }
	if !slices.ContainsFunc(script.Topics, func(t advice.ScriptTopic) bool { return slices.ContainsFunc(t.Cut, isUnclear) }) {
		return ""
	}
	return "The restore sets the old value as an override, even if the topic had inherited it."
}

// lacksRetention reports whether nobody has stated the retention time that is cut.
func (c exportedCut) lacksRetention() bool {
	return c.short.Has("retention.ms") && slices.ContainsFunc(c.change.advised(), func(s advice.Setting) bool {
		return s.Key == "retention.ms" && s.Before == "" && !s.Inherited
	})
}

// plainCommands is the commands for one topic, and the comment with their values.
type plainCommands struct{ text, comment string }

// addChecks prepares the script of a change that stays. It becomes the text if a part waits for a reassignment, or if it changes a retention limit of
// topics that only disk.used stands for.
func (r *resolvedPlan) addChecks(e *Exported, format export.Format) {
	e.day = r.source.figuresDay()
	for _, p := range r.order.parts {
		if isCommand(format) && p.change != nil && p.text != "" {
			e.commands = append(e.commands, plainCommands{p.text, advice.ValuesComment(p.topic, p.change.advised())})
		}
	}
	if e.commands == nil {
		return
	}
	script, skipped := r.scriptOf(nil), r.skippedUnread()
	script.Notes = append(script.Notes, skipped)
	e.isScript = skipped != "" || slices.Contains(script.StepNames(), advice.StepMoved)
	e.setScript(script)
	for i, u := range e.Undo {
		if skipped != "" && u.Title != advice.InheritTitle {
			e.Undo[i].Title = textfmt.Sentences("Undo only a topic that the script has changed.", u.Title)
		}
	}
}

func isCommand(format export.Format) bool {
	return format == KafkaTopics || format == export.KafkaConfigs
}

// commentValues puts the old and the new values above the plain commands of each topic.
func (e *Exported) commentValues() {
	var text strings.Builder
	rest := e.Text
	for _, c := range e.commands {
		if before, after, found := strings.Cut(rest, c.text); found {
			text.WriteString(before + c.comment + c.text)
			rest = after
		}
	}
	e.Text = text.String() + rest
}

// skippedUnread says what a script does to the topics that only disk.used stands for. It is "" unless it changes one of their limits.
func (r *resolvedPlan) skippedUnread() string {
	in := r.source.in
	if in.Today().DiskUsed() == "" || r.today == nil {
		return ""
	}
	for _, p := range r.order.parts {
		isListed := slices.Contains(in.Input.Topics, p.topic) && !in.Input.IsDiskUsage(p.topic)
		if p.change == nil || p.change.Read != nil || p.change.today.Complete || isListed {
			continue
		}
		for _, s := range p.change.advised() {
			if s = p.change.withExpectedValue(s, false); advice.IsRetentionLimit(s.Key) && s.Before != advice.AnyValue && s.Before != s.After {
				return fmt.Sprintf("This script leaves a topic alone unless it has %[1]s=%[2]s. To include a topic that keeps more, "+
					"replace %[2]s below with its value, or export from a snapshot.", s.Key, s.Before)
			}
		}
	}
	return ""
}
