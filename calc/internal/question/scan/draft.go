package scan

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/partsize/partsize/calc/conf"
	"github.com/partsize/partsize/calc/internal/base/format"
	"github.com/partsize/partsize/calc/internal/base/money"
	"github.com/partsize/partsize/calc/internal/base/stable"
	"github.com/partsize/partsize/calc/internal/load/observe"
	"github.com/partsize/partsize/calc/internal/load/scenario"
	"github.com/partsize/partsize/calc/internal/markup/layout"
	"github.com/partsize/partsize/calc/internal/model/snapshot"
	"github.com/partsize/partsize/calc/internal/parse/gap"
	"github.com/partsize/partsize/calc/internal/question/fit"
	"github.com/partsize/partsize/calc/internal/wording/brief"
	"github.com/partsize/partsize/calc/units"
)

// Draft returns the verdict of a scan, and all that its first screen may show: the headline, a bar per volume, the findings, one
// table and the next steps. now is the present time, by which an old snapshot gets dates; see [Result.Headline].
func Draft(r *Result, goals scenario.Goals, now units.Millis) brief.Draft {
	s := r.summary(now)
	d := brief.Draft{
		Question: strings.TrimSuffix(r.scope(), "."),
		Limit:    goals.UsageLimit(), Units: r.Units, Gaps: GapsOf(r), Unused: Unused(r.model.in.Settings),
		Next: []brief.Step{{Type: "--details", For: "all rows, findings and commands"}},
	}
	// The zero value stands for "only one broker is known". That is true of every listing, and d.Question already says "1 broker".
	if s.unseen == (brief.UnseenBrokers{}) {
		d.Add(brief.Entry{Rank: brief.Detail, Says: s.unseen})
		s.unseen = nil
	}
	// An alert has named a stopped broker already, so the next sentence names its disk.
	worst := r.worstOnline()
	if usage, ok := s.state.Usage.(brief.VolumeUsage); ok && r.isOnlyDisk(worst) && worst.at.broker.State != snapshot.Stopped {
		usage.Subject = r.subject(worst)
		s.state.Usage = usage
	}
	deleted := r.addWhatIfs(&d)
	// A draft with neither a failure nor a gap has the status ok. That would be wrong while some log directory has no forecast.
	if !r.AtRisk && !r.Decided() && len(d.Gaps) == 0 {
		d.Gaps = []gap.Gap{{Missing: "a forecast", Next: gap.Pass("--details"), About: gap.Usage}}
	}
	var own brief.Entry // the scan's own answer, with the headline
	var named *Finding  // the finding that the headline or its cause mentions
	var beside []largeCause
	// An alert, such as a stopped broker or records that expire on arrival, comes before the usage of any disk. Input without any sizes has
	// an alert too, but nothing is at risk there, so it gets the ordinary headline.
	if r.AtRisk && (r.Failure != nil || len(s.alerts) > 0) {
		beside = r.causesBeside(nil)
		own = r.alarm(s)
	} else {
		own, named, beside = r.headlineEntry(&d, s, now)
	}
	for _, c := range beside {
		d.CauseLines = append(d.CauseLines, r.causeLine(c))
	}
	if r.AtRisk {
		own.Status = brief.Fails
	}
	own.Alerts = slices.Concat(own.Alerts, r.processAlerts())
	aboutReading := r.addReading(&own)
	r.addBars(&d, &own, goals.Prices)
	if request := RequestOf(r); request != nil {
		own.Request = request.forScreen()
	}
	r.addFindings(&d, named, beside)
	// What the input leaves in doubt precedes the cause. No screen leaves these sentences out, as it may do with findings.
	own.Causes = slices.Concat(r.addOtherData(&d), aboutReading, own.Causes, r.aboutIndexes(d.Words()))
	if move := r.runningMove(); move != "" {
		d.CauseLines = append(d.CauseLines, brief.Text(move))
	}
	d.Say(brief.Note, r.model.retiredBrokers())
	if r.Failure != nil && deleted != "" { // the recovery steps displace the findings, but no cause
		own.Causes = slices.Insert(own.Causes, 0, brief.Part(brief.Text(deleted)))
	}
	d.Say(brief.Note, r.model.deletedUnread())
	r.addObservations(&d, s.growth, beside)
	r.addTable(&d, deleted != "")
	if r.Failure != nil {
		d.Recovery = r.Failure.shortRecovery()
		d.Next[0].For = "other ways to make room, undo commands, all rows" // the step --details
	}
	if flags := r.flagsToFree(); flags != "" && r.Target == nil { // with a target, the user has already passed --free
		own.Next = append(own.Next, brief.Step{Type: flags, For: r.purposeOfFree()})
	}
	if unknown := r.model.unknownRetentionToday(); unknown != "" {
		d.Say(brief.Warning, unknown)
		own.Next = append(own.Next, brief.Step{Type: r.model.in.Comparison, For: "the effect of the new retention"})
	}
	d.Add(own)
	return d
}

// addWhatIfs adds the what-ifs and their effect. It returns the sentences about the records that they delete.
func (r *Result) addWhatIfs(d *brief.Draft) (deleted string) {
	if len(r.WhatIf) == 0 {
		return ""
	}
	d.WhatIf, d.PrecedesWhatIf = r.WhatIf, r.hidesEffect()
	d.Tried = r.effect()
	deleted, _ = r.model.whatIfDeletion()
	if r.Failure == nil {
		d.Say(brief.Loss, deleted)
	}
	return deleted
}

// addObservations adds the sentences about the throughput of topics. The forecast rests on the changes, and the dips hardly affect it.
func (r *Result) addObservations(d *brief.Draft, growth brief.Growth, beside []largeCause) {
	changes, dips := r.model.observations()
	d.Say(brief.Detail, dips...)
	for _, seen := range changes {
		// The cause of the headline and the lines of the other causes have theirs.
		if seen != growth.Observation && !slices.ContainsFunc(beside, func(c largeCause) bool { return c.observation == seen }) {
			d.Say(brief.Warning, seen)
		}
	}
}

// addTable adds at most one of: the options of --free (which sets r.Target), the space that the what-ifs free, and the largest topics.
// After a failure, the screen has the recovery steps instead of a table.
func (r *Result) addTable(d *brief.Draft, deletesRecords bool) {
	switch {
	case r.Target != nil && len(r.Free) == 0 && r.Failure.freesByHand():
		// A log directory that is down has no options. The recovery steps free the space, so they answer --free.
	case r.Target != nil:
		var options layout.Terminal
		r.writeOptions(&options)
		d.Asked = options.String()
	case r.Failure == nil && r.model.tried.total > 0: // the what-ifs free that many bytes
		d.Figures = layout.Table{Indented: true, Remarks: true, Rows: [][]string{{"Freed", fmt.Sprintf("about %s", r.freedText())}}}
	case r.Failure == nil && !deletesRecords && slices.ContainsFunc(r.Topics, Topic.hasFigures): // the sentences about a loss take the table's space
		d.Figures = r.shortTopicTable()
	}
}

// shortTopicTable returns the largest topics, without the columns that the first screen has no use for.
func (r *Result) shortTopicTable() layout.Table {
	const shownTopics = 3
	const sourceColumn = 4 // where the throughput is from
	table := r.topicTable(shownTopics)
	for i, row := range table.Rows {
		table.Rows[i] = slices.Delete(row, sourceColumn, sourceColumn+1)
		if row[0] == observe.UnnamedTopic { // the placeholder for a listing of segments without their directory
			row[0] = "(unknown name)"
		}
	}
	dropUnknownColumns(table.Rows)
	return table
}

// purposeOfFree says what the step --free would show.
func (r *Result) purposeOfFree() string {
	// Only a log directory that is down has a Reserve, which is the suggested size. Its plan also makes room for the records that the
	// replicas fetch from their leaders after the start.
	if slices.ContainsFunc(r.LogDirs, func(dir LogDir) bool { return dir.Reserve != nil && r.model.roomAt(dir.at, nil).missed > 0 }) {
		return "the ways to free this, plus what the broker has missed"
	}
	c := blamedOf(r.causes)
	lacksLimit := c != nil && (c.id == UnlimitedGrowth || c.id == SizeLimits) // it has none, or one that the disk cannot hold
	// --free deletes nothing from a topic that holds state, such as a changelog.
	if lacksLimit && c.topic != nil && !c.topic.holdsState() {
		return fmt.Sprintf("what a limit for %s would delete", c.topic.Name)
	}
	return "the ways to free space, with their commands"
}

// hasFigures reports whether more is known of a topic than its name, which a broker's log shows too.
func (t Topic) hasFigures() bool {
	return t.Bytes != nil || t.Produce != nil || t.Records != nil || t.RetentionMs != nil || t.Policy != nil
}

// dropUnknownColumns removes the columns that say nothing about any row. The first row is the header. The first two columns,
// the name and the size, always stay.
func dropUnknownColumns(rows [][]string) {
	for column := len(rows[0]) - 1; column > 1; column-- {
		if !slices.ContainsFunc(rows[1:], func(row []string) bool { return row[column] != "" && row[column] != unknown }) {
			for i := range rows {
				rows[i] = slices.Delete(rows[i], column, column+1)
			}
		}
	}
}

// addFindings adds one line for each kind of finding that is not minor. named is the finding that the headline or its cause already
// mentions, or nil. Its line has only what they leave out. The causes in beside have their lines already.
func (r *Result) addFindings(d *brief.Draft, named *Finding, beside []largeCause) {
	hasLine := func(f *Finding) bool {
		return slices.ContainsFunc(beside, func(c largeCause) bool { return c.finding == f })
	}
	// first[i] stands for its kind, and others[i] are the other topics or log directories with that kind of finding.
	// A finding about the placement stays among them for its next step.
	first, others := r.groupsWithout(func(f *Finding) bool { return hasLine(f) && !f.isOfPlacement() })
	rank := brief.Cause // for the first line, which is the most urgent; the others are notes
	for i, f := range first {
		// If the headline names a later finding of this kind, the two swap places, so that the line continues the headline.
		isAmongOthers := named != nil && slices.Contains(others[i], named.subject)
		if isAmongOthers && f.ID == named.ID && f.kind == named.kind { // kind tells stray directories apart, which share an ID
			others[i][slices.Index(others[i], named.subject)] = f.subject
			f = named
		}
		if f.Minor && f != named {
			continue
		}
		evidence, also := f.evidenceBesideTitle(), "Also affected: %s."
		if f.ID == NotInReplicas {
			also = "Data outside replicas also takes space on %s."
		}
		text := sentences(f.Title+".", evidence)
		switch {
		case hasLine(f), f == named && (r.explanation(f) != nil || f.isOfPlacement()): // the headline's next line or the bars have the evidence
			text = ""
		case f == named: // the headline has only the title
			text = evidence
		}
		// Where balancing is suggested is a choice of presentation. An empty broker stays empty until replicas are moved to it, whatever
		// else is done. Uneven disks get the suggestion only if the screen has no more urgent subject: a result at risk has its first
		// step (see [WithFirstStep]), and a what-if has its effect.
		isOnlyUneven := f.ID == UnevenDisks && !r.AtRisk && len(r.WhatIf) == 0
		// After a failure, the recovery comes first. So does a move that is running, which may itself be the balancing.
		mayBalance := r.Failure == nil && !r.model.isMoving()
		if mayBalance && (f.ID == EmptyBroker || isOnlyUneven) {
			step := brief.Step{Type: balancedSetting, For: "with partsize cluster, the disks after balancing"}
			if f.ID == EmptyBroker {
				step.For = "with partsize cluster, unless a broker is retiring"
			}
			d.Add(brief.Entry{Rank: rank, Next: []brief.Step{step}})
		}
		if others[i] != nil {
			text = sentences(text, fmt.Sprintf(also, firstOf(others[i], 3)))
		}
		d.Add(brief.Entry{Rank: rank, Says: brief.Text(text), IsListed: true})
		rank = brief.Note
	}
}

// flagsToFree suggests the flags that list the ways to free space, such as "--free 100GiB". It returns "" if no disk needs space, or
// if --free could find no option.
func (r *Result) flagsToFree() string {
	// A log directory has a Reserve if it is down: the free space that its broker needs to start. One that lacks the room comes first.
	down := false
	for _, dir := range r.LogDirs {
		down = down || dir.Reserve != nil
		if dir.Reserve != nil && r.model.lacksRoom(dir.at) {
			return "--free " + r.Units.SettingUp(Amount(r, dir.Name))
		}
	}
	var d *LogDir
	// r.Cause is about the disk of the headline, which pressed returns. A result with a failure has no Cause, so it gets the worst disk
	// that is full, fills up or will exceed the usage limit.
	if i := slices.IndexFunc(r.LogDirs, func(d LogDir) bool {
		return d.Verdict == Full || d.fillsUp() || d.expectedPeak() > r.model.limit().Of(valueOf(d.Capacity))
	}); r.Cause != nil {
		d = r.pressed()
	} else if i >= 0 {
		d = &r.LogDirs[i]
	}
	if d == nil || down { // a directory that is down has room, or the loop would have returned; it only needs a start
		return ""
	} else if r.Failure == nil && (r.model.overfillOf(d) > 0 || d.flood() != nil) { // a copy is no reason to delete records
		return ""
	}
	// A deletion needs the topic's config, and a move needs its assignment.
	mayHaveOptions := slices.ContainsFunc(r.model.topics, func(t *topic) bool { return t.today.timeKnown || t.PartitionCount > 0 })
	isFreed := r.model.tried.total > 0 && !r.AtRisk // the user's what-ifs already free enough
	// After a failure, --free is suggested even if it may find no option. The user then gets its notes, such as which input to add.
	if r.Failure == nil && (!mayHaveOptions || isFreed) {
		return ""
	}
	return r.freeStep(d, Amount(r, d.Name))
}

// alarm returns the entry for a failure, or for data at risk. The alerts come first.
func (r *Result) alarm(s summary) brief.Entry {
	s.state.OneSentence = r.Failure == nil
	if r.Failure == nil { // "Broker 2 is down" is a verdict in itself, but the title of a finding needs one before it
		s.alerts[0] = brief.Finding{Verdict: brief.AtRisk, Fact: s.alerts[0]}
	}
	state := brief.Finding{Fact: s.fact(), Also: []brief.Part{s.allClear, s.unknown}}
	causes := append(s.dated, s.doubt, s.notice, s.growth, s.unseen)
	if s.fact() != nil { // an estimate only matters if the state of a disk is shown
		causes = append(causes, r.estimate())
	}
	if s.fullest != nil { // the state is about an emptier disk that has no forecast
		s.alerts = append(s.alerts, s.fullest)
	}
	return brief.Entry{Rank: brief.Answer, Alerts: s.alerts, Headline: state, Holds: state, Causes: causes}
}

// estimate names the topics on the worst disk whose throughput is estimated, or is nil.
func (r *Result) estimate() brief.Part {
	d := r.worstOnline()
	if d == nil {
		return nil
	}
	if names := d.dir.volume.estimatedTopics(); names != nil {
		return brief.EstimatedThroughput{Topics: topicList(names)}
	}
	return nil
}

// addBars adds a bar per volume, the cost of the volumes, and a larger disk if no finding is to blame.
func (r *Result) addBars(d *brief.Draft, own *brief.Entry, prices money.Prices) {
	var capacity units.Bytes
	seen := map[int]bool{} // the volumes that have a bar
	for _, dir := range r.LogDirs {
		bar := brief.Bar{Label: shownPath(dir.Path), Used: valueOf(cmp.Or(dir.VolumeUsed, dir.Used)), Size: valueOf(dir.Capacity)}
		if bar.Label != dir.Path { // a listing of "." has the placeholder LOG_DIR, which only commands need
			bar.Label = "(unknown path)"
		}
		// The label starts with the broker's ID, or else with its host. With neither, dir.Name tells several brokers apart by their files.
		if dir.Broker != nil {
			bar.Label = fmt.Sprintf("%d %s", *dir.Broker, bar.Label)
		} else if host := observe.HostOf(dir.at.broker.Listing); host != "" {
			bar.Label = host + " " + bar.Label
		} else if r.Brokers > 1 {
			bar.Label = dir.Name
		}
		switch when := r.FullInText(dir.Verdict, dir.FullIn); dir.Verdict {
		case Offline: // a note instead of a usage
			bar = brief.Bar{Label: bar.Label, Note: when, Status: brief.Fails}
		case Full:
			bar.Status, bar.Note = brief.Fails, "full" //text:yes
		case Fills, MayFill:
			bar.Status = brief.Fails
			bar.Peak = valueOf(dir.VolumePeakHigh)
			bar.Note = fmt.Sprintf("full in %s", when)
			if when == unknown { // neither an earliest nor a latest time is known
				bar.Note = "may fill up"
			}
			if r.model.overfillOf(&dir) > 0 {
				bar.Note = "the move does not fit"
			}
		case Fits:
			bar.Peak = valueOf(dir.VolumePeak)
			if bar.Peak > 0 && r.model.tried.freedOn(dir.dir.volume) > 0 { // the minutes before the deletion are no peak of the what-ifs
				bar.Peak = r.model.peakAfterDrop(&dir)
				bar.Note = fmt.Sprintf("then peaks at %s", format.Share(bar.Peak, bar.Size))
			} else if bar.Peak > 0 {
				bar.Note = fmt.Sprintf("peaks at %s", format.Share(max(bar.Used, bar.Peak), bar.Size))
			}
		}
		if dir.Cordoned {
			bar.Note = brief.Words{}.Join(", ", brief.Text(bar.Note), brief.Text(cordoned)).String()
		}
		// Log directories on one volume have the same figures, so they get one bar, and the price counts the volume once. Every offline
		// one is shown.
		if dir.Verdict != Offline && seen[dir.Volume] {
			continue
		}
		d.Bars = append(d.Bars, bar)
		if dir.Verdict != Offline {
			seen[dir.Volume] = true
			capacity = sum(capacity, bar.Size)
		}
	}
	// r.LogDirs has an unknown verdict before one that fits. But a bar with a capacity says more than a bare size, so those without
	// one move to the end, unless they fail.
	lacksCapacity := func(b brief.Bar) int {
		if b.Size == 0 && b.Status != brief.Fails {
			return 1
		}
		return 0
	}
	stable.Sort(d.Bars, func(a, b brief.Bar) int { return lacksCapacity(a) - lacksCapacity(b) })
	d.Price = fit.Storage{Disks: capacity, Brokers: r.brokerCount()}.Price(prices, nil)
	if len(d.Bars) > 0 {
		d.BarsTitle = "Broker, log directory, and usage now"
	}
	// A larger disk is the fix only if no fault takes the space. Uneven disks, and topics that work as configured, are no faults.
	hasFault := slices.ContainsFunc(r.Findings, func(f Finding) bool { return !f.Minor && !f.isOfPlacement() && !f.isExplanation() })
	tooFull := slices.ContainsFunc(d.Bars, func(b brief.Bar) bool { return d.Limit.Status(b.Peak, b.Size) != brief.OK })
	// With input missing, or a cause that collect.sh has yet to show, any disk size would be a guess.
	isGuess := len(d.Gaps) > 0 || r.causeDir() != nil && r.needsEvidence(r.causeDir()) || r.unknownRetentions() != nil
	needsLargerDisk := tooFull && !hasFault && !isGuess
	hasOtherAdvice := r.Failure != nil || r.Target != nil // the recovery steps, or the options of --free
	if needsLargerDisk && !hasOtherAdvice {
		own.Fixes = []brief.Fix{{Settings: conf.Edits{r.diskFix()}, Effect: fmt.Sprintf("per broker; stays within %s for %s", d.Limit, format.Horizon(r.Horizon))}}
		if _, needed := r.diskSizes(); needed < r.largestDisk() {
			own.Fixes[0] = own.Fixes[0].WithRemark("; ", "a smaller size would shrink a disk")
		}
	}
}

// brokerCount returns the number of brokers that have a log directory. It is 0 if one of them is unknown.
func (r *Result) brokerCount() int {
	ids := map[int32]bool{}
	for _, dir := range r.LogDirs {
		if dir.Broker == nil {
			return 0
		}
		ids[*dir.Broker] = true
	}
	return len(ids)
}
