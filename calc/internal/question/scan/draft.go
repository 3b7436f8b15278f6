package scan

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/partsize/partsize/calc"
	"github.com/partsize/partsize/calc/internal/base/format"
	"github.com/partsize/partsize/calc/internal/load/observe"
	"github.com/partsize/partsize/calc/internal/load/scenario"
	"github.com/partsize/partsize/calc/internal/markup/layout"
	"github.com/partsize/partsize/calc/internal/parse/gap"
	"github.com/partsize/partsize/calc/internal/question/fit"
	"github.com/partsize/partsize/calc/internal/wording/brief"
)

// Draft returns the verdict of a scan. now is as in [Result.Headline].
func Draft(r *Result, goals scenario.Goals, now calc.Millis) brief.Draft {
	s := r.summary(now)
	d := brief.Draft{
		Question: strings.TrimSuffix(r.scope(), "."),
		Limit:    brief.Limit(goals.UsageLimit()), Units: r.Units, Gaps: GapsOf(r), Unused: Unused(r.model.in.Settings),
		Next: []brief.Step{{Type: "--details", For: "all rows, findings and commands"}},
	}
	if s.unseen == (brief.UnseenBrokers{}) { // that is so for every listing, and the question says it
		d.Add(brief.Entry{Rank: brief.Detail, Says: s.unseen})
		s.unseen = nil
	}
	deleted := ""
	if len(r.WhatIf) > 0 {
		d.WhatIf = r.WhatIf
		d.Tried = r.effect()
		deleted, _ = r.model.whatIfDeletion()
		d.Say(brief.Loss, deleted)
	}
	if !r.AtRisk && !r.Decided() && len(d.Gaps) == 0 {
		d.Gaps = []gap.Gap{{Missing: "a forecast", Next: gap.Pass("--details"), About: gap.Usage}}
	}
	var own brief.Entry
	var named *Finding
	if r.AtRisk && (r.Failure != nil || len(s.alerts) > 0) {
		own = r.alarm(s)
	} else {
		own, named = r.headlineEntry(&d, s, now)
	}
	if r.AtRisk {
		own.Status = brief.Fails
	}
	r.addReading(&own)
	r.addBars(&d, &own, goals.Price)
	if request := RequestOf(r); request != nil {
		own.Request = request.forScreen()
	}
	r.addFindings(&d, named)
	r.addOtherData(&d, &own)
	d.Say(brief.Note, r.model.deletedUnread())
	changes, dips := r.model.observations()
	d.Say(brief.Detail, dips...)
	for _, seen := range changes { // the forecast rests on them
		if seen != s.growth.Observation {
			d.Say(brief.Warning, seen)
		}
	}
	switch {
	case r.Target != nil && len(r.Free) == 0 && r.Failure.freesByHand(): // the recovery steps are the answer
	case r.Target != nil:
		var options layout.Terminal
		r.writeOptions(&options)
		d.Asked = options.String()
	case r.Failure == nil && r.model.tried.total > 0:
		d.Figures = layout.Table{Indented: true, Remarks: true, Rows: [][]string{{"Freed", fmt.Sprintf("about %s", r.freedText())}}}
	case r.Failure == nil && deleted == "" && slices.ContainsFunc(r.Topics, Topic.hasFigures): // the loss needs the room
		d.Figures = r.topicTable(3)
		for i, row := range d.Figures.Rows {
			d.Figures.Rows[i] = slices.Delete(row, 4, 5) // the source of the throughput
			if row[0] == observe.UnnamedTopic {
				row[0] = "(unknown name)"
			}
		}
		dropUnknownColumns(d.Figures.Rows)
	}
	if r.Failure != nil {
		d.Recovery = r.Failure.shortRecovery()
		d.Next[0].For = "other ways to make room, undo commands, all rows"
	}
	if flags := r.flagsToFree(); flags != "" && r.Target == nil {
		step := brief.Step{Type: flags, For: "the ways to free space, with their commands"}
		if c := blamedOf(r.causes); c != nil && c.topic != nil && !c.topic.holdsState() && (c.id == UnlimitedGrowth || c.id == SizeLimits) {
			step.For = fmt.Sprintf("what a limit for %s would delete", c.topic.Name)
		}
		if slices.ContainsFunc(r.LogDirs, func(dir LogDir) bool { return dir.Reserve != nil && r.model.roomAt(dir.at, nil).missed > 0 }) {
			step.For = "the ways to free this, plus what the broker has missed"
		}
		own.Next = append(own.Next, step)
	}
	d.Add(own)
	return d
}

// hasFigures reports whether more is known of a topic than its name, which a broker's log shows too.
func (t Topic) hasFigures() bool {
	return t.Bytes != nil || t.Produce != nil || t.Records != nil || t.RetentionMs != nil || t.Policy != nil
}

// dropUnknownColumns removes the columns that say nothing about any row. The first row is the header.
func dropUnknownColumns(rows [][]string) {
	for column := len(rows[0]) - 1; column > 1; column-- {
		if !slices.ContainsFunc(rows[1:], func(row []string) bool { return row[column] != "" && row[column] != unknown }) {
			for i := range rows {
				rows[i] = slices.Delete(rows[i], column, column+1)
			}
		}
	}
}

// addFindings adds the findings that are not minor. named is the one that the headline or the cause has, or nil.
func (r *Result) addFindings(d *brief.Draft, named *Finding) {
	first, others := r.FindingGroups()
	rank := brief.Cause // of the worst
	for i, f := range first {
		if named != nil && slices.Contains(others[i], named.subject) && f.ID == named.ID && f.kind == named.kind { // it takes the first place
			others[i][slices.Index(others[i], named.subject)] = f.subject
			f = named
		}
		if f.Minor && f != named {
			continue
		}
		evidence, also := f.Evidence, "Also affected: %s."
		if f.ID == NotInReplicas { // the size of the replicas would read as that of all the log directories
			evidence, also = f.entries, "Data outside replicas also takes space on %s."
		}
		text := sentences(f.Title+".", evidence)
		switch {
		case f == named && (r.explanation(f) != nil || f.isOfPlacement()): // the cause has the rest
			text = ""
		case f == named:
			text = evidence
		case f.fact != nil && f.ID == CleanerStalled: // its title does not name the fault
			text = sentences(f.Title+".", f.Cause, f.Evidence)
		}
		if r.Failure == nil && !r.model.hasMovingReplica() && (f.ID == EmptyBroker || f.ID == UnevenDisks && !r.AtRisk && len(r.WhatIf) == 0) {
			d.Add(brief.Entry{Rank: rank, Next: []brief.Step{{Type: balancedSetting, For: "with partsize cluster, the disks after balancing"}}})
		}
		if others[i] != nil {
			text = sentences(text, fmt.Sprintf(also, firstOf(others[i], 3)))
		}
		d.Say(rank, text)
		rank = brief.Note
	}
}

// flagsToFree suggests the flags that list the ways to free space, or returns "".
func (r *Result) flagsToFree() string {
	down := false
	for _, dir := range r.LogDirs {
		down = down || dir.Reserve != nil
		if dir.Reserve != nil && r.model.lacksRoom(dir.at) {
			return "--free " + r.Units.SettingUp(Amount(r, dir.Name))
		}
	}
	var d *LogDir
	if i := slices.IndexFunc(r.LogDirs, func(d LogDir) bool {
		return d.Verdict == Full || d.fillsUp() || d.expectedPeak() > r.model.limit().Of(valueOf(d.Capacity))
	}); r.Cause != nil {
		d = r.pressed()
	} else if i >= 0 {
		d = &r.LogDirs[i]
	}
	if d == nil || down {
		return ""
	}
	// A deletion needs the topic's config, and a move needs its assignment.
	mayHaveOptions := slices.ContainsFunc(r.model.topics, func(t *topic) bool { return t.today.timeKnown || t.PartitionCount > 0 })
	isFreed := r.model.tried.total > 0 && !r.AtRisk
	if r.Failure == nil && (!mayHaveOptions || isFreed) {
		return ""
	}
	return r.freeStep(d, Amount(r, d.Name))
}

// alarm returns the entry for a failure, or for data at risk. The alerts come first.
func (r *Result) alarm(s summary) brief.Entry {
	s.state.OneSentence = r.Failure == nil
	if r.Failure == nil { // a failure is its own verdict
		s.alerts[0] = brief.Finding{Verdict: brief.AtRisk, Fact: s.alerts[0]}
	}
	state := brief.Finding{Fact: s.fact(), Also: []brief.Part{s.allClear, s.unknown}}
	causes := append(s.dated, s.doubt, s.notice, s.growth, s.unseen)
	if s.fact() != nil {
		causes = append(causes, r.estimate())
	}
	return brief.Entry{Rank: brief.Answer, Alerts: s.alerts, Headline: state, Holds: state, Causes: causes}
}

// estimate names the topics on the worst disk whose throughput is estimated, or is nil.
func (r *Result) estimate() brief.Part {
	i := slices.IndexFunc(r.LogDirs, func(d LogDir) bool { return d.dir != nil })
	if i < 0 {
		return nil
	}
	if names := r.LogDirs[i].dir.volume.topicsWithPartition(func(p *partition) bool { return p.estimated }); names != nil {
		return brief.EstimatedThroughput{Topics: topicList(names)}
	}
	return nil
}

// addBars adds a bar per volume, the cost of the volumes, and a larger disk if no finding is to blame.
func (r *Result) addBars(d *brief.Draft, own *brief.Entry, price int64) {
	var capacity calc.Bytes
	seen := map[int]bool{}
	for _, dir := range r.LogDirs {
		bar := brief.Bar{Label: shownPath(dir.Path), Used: valueOf(cmp.Or(dir.VolumeUsed, dir.Used)), Size: valueOf(dir.Capacity)}
		if bar.Label != dir.Path { // only commands need a placeholder
			bar.Label = "(unknown path)"
		}
		if dir.Broker != nil {
			bar.Label = fmt.Sprintf("%d %s", *dir.Broker, bar.Label)
		} else if host := observe.HostOf(dir.at.broker.Listing); host != "" {
			bar.Label = host + " " + bar.Label
		} else if r.Brokers > 1 {
			bar.Label = dir.Name
		}
		switch when := r.FullInText(dir.Verdict, dir.FullIn); dir.Verdict {
		case Offline:
			bar = brief.Bar{Label: bar.Label, Note: when, Status: brief.Fails}
		case Full:
			bar.Status, bar.Note = brief.Fails, "full" //text:yes
		case Fills, MayFill:
			bar.Status = brief.Fails
			bar.Peak = valueOf(dir.VolumePeakHigh)
			bar.Note = fmt.Sprintf("full in %s", when)
			if when == unknown {
				bar.Note = "may fill up"
			}
		case Fits:
			bar.Peak = valueOf(dir.VolumePeak)
			if bar.Peak > 0 {
				bar.Note = fmt.Sprintf("peaks at %s", format.Share(max(bar.Used, bar.Peak), bar.Size))
			}
		}
		if dir.Verdict != Offline && seen[dir.Volume] {
			continue
		}
		d.Bars = append(d.Bars, bar)
		if dir.Verdict != Offline {
			seen[dir.Volume] = true
			capacity = sum(capacity, bar.Size)
		}
	}
	// A measured disk says more than a size without a capacity, even if only the measured one is known to fit.
	lacksCapacity := func(b brief.Bar) int {
		if b.Size == 0 && b.Status != brief.Fails {
			return 1
		}
		return 0
	}
	slices.SortStableFunc(d.Bars, func(a, b brief.Bar) int { return lacksCapacity(a) - lacksCapacity(b) })
	d.Price = fit.Storage{Disks: capacity}.Price(price)
	if len(d.Bars) > 0 {
		d.BarsTitle = "Broker, log directory, and usage now"
	}
	explained := slices.ContainsFunc(r.Findings, func(f Finding) bool { return !f.Minor && !f.isOfPlacement() && !f.isExplanation() })
	tooFull := slices.ContainsFunc(d.Bars, func(b brief.Bar) bool { return d.Limit.Status(b.Peak, b.Size) != brief.OK })
	isGuess := len(d.Gaps) > 0 || r.causeDir() != nil && r.needsEvidence(r.causeDir())
	if tooFull && !explained && !isGuess && r.Failure == nil && r.Target == nil {
		own.Fixes = []brief.Fix{{Settings: []string{r.diskFix()}, Effect: fmt.Sprintf("per broker; stays within %s for %s", d.Limit, format.Duration(r.Horizon))}}
	}
}
