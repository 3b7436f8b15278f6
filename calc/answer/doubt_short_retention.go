package answer

import (
	"cmp"
	"fmt"
	"slices"

	"github.com/partsize/partsize/calc/conf"
	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/internal/base/textfmt"
	"github.com/partsize/partsize/calc/internal/cluster"
	"github.com/partsize/partsize/calc/internal/load/scenario"
	"github.com/partsize/partsize/calc/internal/question/solver"
	"github.com/partsize/partsize/calc/internal/question/why"
	"github.com/partsize/partsize/calc/internal/wording/brief"
	"github.com/partsize/partsize/calc/provider"
	"github.com/partsize/partsize/calc/units"
)

// This file is about a retention time that the user has typed, and that a size limit ends sooner. The headline says so, and the answer names
// the limit that keeps the time, with what it costs. service_size_limit.go does that for a service's default limit.

// missedRetention is such a topic.
type missedRetention struct {
	topic  string // "" if its settings need no name
	cut    brief.CutShort
	needed units.Bytes // per partition
}

// addMissedRetention adds those topics to the answer to a plan.
func addMissedRetention(d *brief.Draft, j *job, q Question, plan scenario.Plan) {
	if j.scenario.in.Input.IsCompared() || j.scenario.in.Given("retention.ms") == nil {
		return
	}
	missed := j.missedRetentions(plan)
	if missed == nil {
		return
	}
	worst := missed[0]
	var settings conf.Edits
	for _, m := range missed {
		settings = append(settings, conf.RetentionBytes.ToText(d.Units.SettingUp(m.needed)).For(m.topic))
		if m.cut.Wanted-m.cut.Kept > worst.cut.Wanted-worst.cut.Kept {
			worst = m
		}
	}
	entry := brief.Entry{Rank: brief.Loss}
	if !d.LeadsWithShortRetention() {
		kept := brief.InTopic{Fact: brief.KeptOnly{Kept: worst.cut.Kept, Wanted: worst.cut.Wanted}}
		if worst.topic != "" {
			kept.Name = textfmt.Shown(worst.topic)
		}
		entry.Clause = kept
	}
	limits := settings
	if plan.OneTopic {
		limits = j.scenario.forMainTopic(settings)
	}
	tried := j.adviceAtService(q, limits)
	if tried.isRejected() {
		entry.Says = d.Words().Say("with a size limit that keeps the retention time, %s rejects this input", tried.check.ofService().rules.Request.Service.Name)
	} else if kept, err := j.again(q, changing(tried.settings...)).judge(); err == nil {
		with := kept.draft()
		figure := with.Answer().Headline.Fact
		if tried.check != nil && tried.check.ofService().rules.Reserves() && !kept.solvesFor(solver.Disk) { // what the topics store decides nothing
			checked := tried.check.draft()
			figure = checked.Answer().Headline.Fact
		}
		settings = append(settings, tried.settings[len(limits):]...)
		fix := brief.Fix{Settings: settings}
		fix.Effect = d.Words().Join("; ", d.Words().Say("keeps the retention time"), figure).String()
		if ceiling := j.scenario.in.Offer().Ceiling(); with.Reaches(ceiling) { // the service then deletes records, or accepts none
			acts := brief.FillsUp{Ceiling: ceiling}
			fix.Effect = d.Words().Say("needs more disk space to keep the retention time; otherwise %s", acts).String()
		}
		const mostListed = 3
		if len(limits) > mostListed {
			fix.Short = brief.AsTyped(fix.Settings[0]) + " …"
			fix.Effect = fmt.Sprintf("%s, with limits for %d topics", fix.Effect, len(limits))
		}
		if isHarmless(*d) && isHarmless(with) {
			entry.Fixes = []brief.Fix{fix}
		} else { // it is no alternative to the fixes for a full disk, and must not fill one itself
			entry.Next = []brief.Step{{Type: cmp.Or(fix.Short, brief.AsTyped(settings...)), For: fix.Effect}}
		}
	}
	d.Add(entry)
}

// isHarmless reports whether no disk of a draft is too full, and nothing else is wrong with it.
func isHarmless(d brief.Draft) bool {
	d.Gaps = nil
	return d.Brief().Status == brief.OK
}

// missedRetentions returns the topics whose typed retention time is ended by a size limit that is no default of their service.
func (j *job) missedRetentions(plan scenario.Plan) (missed []missedRetention) {
	o := j.scenario.in.Omissions(plan)
	for i := range o.Description.Topics {
		t := &o.Description.Topics[i]
		isTyped := j.isTypedFor(t.Name, conf.RetentionMs)
		// Beside a measured size, the retention time describes today, and is no requirement.
		if !isTyped || plan.OneTopic && i != o.Selected || cluster.SizeOf(t) != nil || cluster.LogOf(o.Description, t).RetentionBytes < 0 {
			continue
		}
		in := cluster.InputOf(o.Description, t)
		s, err := core.NewScenario(in)
		if err != nil || !in.HasThroughput() || in.IsSet(conf.Steps) || !j.hasOwnSizeLimit(t) {
			continue
		}
		log := s.Log()
		needed := max(s.MeanBytes(log.RetentionMs), s.MostBytes(log.RetentionMs))
		// Kafka deletes a segment only if the log exceeds the limit by all of it.
		segment := min(log.SegmentBytes, s.MeanBytes(log.SegmentMs))
		if cut := why.CutShort(s); cut != nil && !log.Compact && needed-segment > log.RetentionBytes {
			m := missedRetention{cut: *cut, needed: needed}
			needsNoName := plan.OneTopic && j.scenario.in.Input.SelectionNeedsNoName
			isOwnLimit := func(p conf.Edit) bool { return p.Topic == t.Name && p.Sets(conf.RetentionBytes) }
			if !needsNoName && (len(o.Description.Topics) > 1 || slices.ContainsFunc(j.scenario.in.Input.Settings, isOwnLimit)) {
				m.topic = t.Name
			}
			missed = append(missed, m)
		}
	}
	return missed
}

// hasOwnSizeLimit reports whether the settings or the files have a retention.bytes for a topic.
func (j *job) hasOwnSizeLimit(t *cluster.Topic) bool {
	today := j.scenario.in.Today().Topic(t.Name)
	inFiles := today.Overrides.Get("retention.bytes") != "" || today.Brokers.Get("log.retention.bytes") != ""
	return inFiles || j.isTypedFor(t.Name, conf.RetentionBytes) || j.scenario.in.Input.Settings.Has("log.retention.bytes")
}

// isTypedFor reports whether the settings have a key for a topic, with its name or for all topics.
func (j *job) isTypedFor(topic string, key conf.ID) bool {
	return slices.ContainsFunc(j.scenario.in.Input.Settings, func(p conf.Edit) bool { return p.Sets(key) && (p.Topic == "" || p.Topic == topic) })
}

// checkedAdvice is some settings, as a service judges them.
type checkedAdvice struct {
	settings conf.Edits
	check    *Answer // of the input with the settings; nil without a service
}

// isRejected reports whether the service rejects the input with the settings.
func (a checkedAdvice) isRejected() bool {
	return a.check != nil && a.check.ofService().rules.Decides.Effect == provider.Refused
}

// adviceAtService checks some settings, and adds more storage if the service accepts them only with that.
func (j *job) adviceAtService(q Question, settings conf.Edits) checkedAdvice {
	id := j.scenario.in.Input.ServiceID
	if asked, isCheck := q.(Service); isCheck {
		id = asked.ID
	}
	with := func(settings conf.Edits) checkedAdvice {
		a, err := j.again(Service{ID: id, FirstScreen: true}, changing(settings...)).judge()
		if err != nil { // the question itself reports what is invalid
			a = nil
		}
		return checkedAdvice{settings, a}
	}
	if id == "" {
		return checkedAdvice{settings: settings}
	}
	alone := with(settings)
	if !alone.isRejected() {
		return alone
	}
	for _, f := range alone.check.ofService().rules.Decides.Fixes {
		if f.Main.Key != "storage" {
			continue
		}
		if larger := with(slices.Concat(settings, f.Edits())); larger.check != nil && !larger.isRejected() {
			return larger
		}
	}
	return alone
}
