package answer

import (
	"fmt"
	"slices"
	"strings"

	"github.com/partsize/partsize/calc/conf"
	"github.com/partsize/partsize/calc/export"
	"github.com/partsize/partsize/calc/fleet"
	"github.com/partsize/partsize/calc/internal/base/names"
	"github.com/partsize/partsize/calc/internal/base/textfmt"
	"github.com/partsize/partsize/calc/internal/markup/advice"
	"github.com/partsize/partsize/calc/internal/model/effect"
	"github.com/partsize/partsize/calc/internal/wording/brief"
)

// This file turns the commands of an export into a script that checks each retention limit before it changes it.

// scriptOf returns the script for all parts of the export, with some cuts that end.
func (r *resolvedPlan) scriptOf(cuts []exportedCut) (script advice.Script) {
	byPart := map[*exportPart]exportedCut{}
	for _, c := range cuts {
		byPart[c.exportPart] = c
	}
	created := r.newTopics // in the order of their parts
	for i := range r.order.parts {
		p := &r.order.parts[i]
		t := advice.ScriptTopic{Name: p.topic, Export: p.text}
		if p.change == nil {
			t.Name, created = created[0], created[1:]
			script.Topics = append(script.Topics, t)
			continue
		}
		t.Partitions = countIn(p.change.After, conf.Partitions)
		for _, s := range p.change.advised() {
			isCut := names.HasKey(byPart[p].short, s.Key)
			switch s = p.change.withExpectedValue(s, isCut); {
			case !isCut:
				t.Lasting = append(t.Lasting, s)
			case effect.CompareKept(s.Key, s.Before, s.After) > 0: // the files may show that the topic keeps less than the baseline says
				t.Cut = append(t.Cut, s)
			}
		}
		script.Topics = append(script.Topics, t)
	}
	return script
}

// withExpectedValue gives a retention limit the old value that a script checks for. If nobody has stated it, that is the default, which the
// simulation has assumed too.
func (t *TopicChange) withExpectedValue(s advice.Setting, isCut bool) advice.Setting {
	switch {
	case s.Before != "" || !advice.IsRetentionLimit(s.Key):
	case s.After == "-1":
		s.Before = advice.AnyValue
	default:
		s.Before, _ = t.Before.KafkaValue(s.Key)
		s.Inherited = s.Inherited || isCut
	}
	return s
}

// setScript replaces the commands of an export, and keeps the comments before them.
func (e *Exported) setScript(script advice.Script) {
	var heading string
	for line := range strings.Lines(e.Text) {
		if !strings.HasPrefix(line, "#") {
			break
		}
		heading += line
	}
	e.Text, e.script = heading+script.Text(), &script
}

// divideIntoSteps makes the cuts and their restore the steps of a script, and returns how to run that. The error is an [*Invalid].
func (r *resolvedPlan) divideIntoSteps(e *Exported, cuts []exportedCut, restore brief.Restore) (usage string, _ error) {
	if slices.ContainsFunc(cuts, exportedCut.lacksRetention) {
		return "", refusal("restore: needs the retention to return to", "specify today's retention, or pass a snapshot")
	}
	script := r.scriptOf(cuts)
	if !slices.ContainsFunc(script.Topics, func(t advice.ScriptTopic) bool { return t.Cut != nil }) {
		return "", nothingToRestore() // for example, only the brokers' default changes, which is not exported
	}
	script.IsLater = restore.CutAt > 0
	e.setScript(script)
	for _, c := range cuts {
		rest := c.rest()
		if i := slices.IndexFunc(e.undone, func(t *TopicChange) bool { return t.Name == c.topic }); i >= 0 {
			e.undone[i] = rest
		}
		if script.IsLater { // the steps of a reassignment must not make the cut
			configs, _ := advice.CutConfigs(rest.Diff(rest.Before).Write(export.KafkaConfigs).Text)
			_, partitions := advice.CutConfigs(c.text)
			c.text = configs + partitions
		}
	}
	e.Undo = nil
	for _, t := range e.undone {
		e.addUndoCommands(t)
	}
	return textfmt.Sentences(script.Usage(restore.Outcome != brief.RestoreNever), leftOverride(script)), nil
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
	return names.HasKey(c.short, "retention.ms") && slices.ContainsFunc(c.change.advised(), func(s advice.Setting) bool {
		return s.Key == "retention.ms" && s.Before == "" && !s.Inherited
	})
}

// checkUnread makes the commands of a change that stays a script, if they change a retention limit of topics that only disk.used stands for.
func (r *resolvedPlan) checkUnread(e *Exported) {
	skipped := r.skippedUnread()
	if skipped == "" {
		return
	}
	e.setScript(r.scriptOf(nil))
	e.Text = fleet.Wrap(skipped, "# ", "# ") + e.Text
	for i, u := range e.Undo {
		if u.Title != advice.InheritTitle {
			e.Undo[i].Title = textfmt.Sentences("Undo only a topic that the script has changed.", u.Title)
		}
	}
}

// skippedUnread says what a script does to the topics that only disk.used stands for. It is "" unless it changes one of their limits.
func (r *resolvedPlan) skippedUnread() string {
	in := r.source.in
	if in.Input.DiskUsed() == "" || r.today == nil {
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
