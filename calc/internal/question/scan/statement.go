package scan

import (
	"cmp"
	"slices"

	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/internal/base/format"
	"github.com/partsize/partsize/calc/internal/base/textfmt"
	"github.com/partsize/partsize/calc/internal/load/observe"
	"github.com/partsize/partsize/calc/internal/parse/gap"
	"github.com/partsize/partsize/calc/internal/question/why"
	"github.com/partsize/partsize/calc/internal/wording/brief"
	"github.com/partsize/partsize/calc/internal/wording/explain"
	"github.com/partsize/partsize/calc/units"
)

// This file selects the headline of a scan in which nothing has failed: one fact and at most one cause. The next line has the
// evidence, and says whether the answer is partial.

// statement is a headline with its next line.
type statement struct {
	brief.Finding
	losses  []brief.Part // about deleted records; they always stay
	next    []brief.Part // the most important first
	caveat  brief.Part   // what a forecast assumes; may be nil
	dir     *LogDir      // the subject, or nil if there is no single one
	finding *Finding     // the one that the headline or the next line names, or nil
	hasRise bool         // the headline has the sentence about a rise of the traffic
	// isOfSizes reports that the alarm rests on today's sizes alone, and on no throughput.
	isOfSizes bool
}

// headlineEntry returns the entry with the headline, the finding that it names, and the large causes that it does not name.
func (r *Result) headlineEntry(d *brief.Draft, s summary, now units.Millis) (brief.Entry, *Finding, []largeCause) {
	// These are the gaps that the scan has found, such as an unknown throughput. A gap from reading the files is left out, because an
	// output that was skipped or replaced could make the fact itself untrue.
	scanGaps := slices.DeleteFunc(slices.Clone(d.Gaps), func(g gap.Gap) bool { return slices.Contains(r.model.in.Gaps, g) })
	entry := brief.Entry{Rank: brief.Answer}
	var st statement
	switch deleted := r.loggedDeletion(d); {
	case deleted != nil: // a pasted log with deletions asks why data is gone, so the disk usage comes second
		st = statement{Finding: deleted.Headline, losses: deleted.Causes, next: []brief.Part{s.fact()}}
		// A disk above the usage limit must not be buried, so its usage becomes an alert, which precedes the headline.
		if slices.ContainsFunc(r.LogDirs, r.isAboveLimit) {
			entry.Alerts = []brief.Part{cmp.Or(s.fullest, s.fact())}
			st.next = nil
		}
	case len(r.LogDirs) == 0:
		st = r.withoutSizes(s)
	default:
		st = r.aboutDisks(s, now, len(d.Gaps) > 0)
	}
	// Holds is the part of an answer that is true whatever the gaps hide. A statement claims no more than that.
	entry.Headline, entry.Holds = st.Finding, st.Finding
	unchecked := r.unchecked()
	// unchecked names the brokers without sizes or a forecast, so these two would repeat it.
	if unchecked != nil {
		s.unseen, s.unknown = nil, nil
	}
	beside := r.causesBeside(st.finding)
	// A general sentence would stand between the headline and a more specific one.
	if len(beside) > 0 || s.growth.Topic != "" {
		st.next = slices.DeleteFunc(st.next, isGeneral)
	}
	evidence := r.firstSentences(st.next, mostEvidence)
	switch growth := s.growth; {
	case slices.ContainsFunc(beside, func(c largeCause) bool { return c.finding == nil && c.topic.Name == growth.Topic }): // it has a line
	case st.hasRise:
		evidence = append(evidence, brief.Growth{Topic: growth.Topic, Bytes: growth.Bytes, Total: growth.Total})
	case !r.blamesFinding() && growth.Topic != "": // it is the main cause
		evidence = append(evidence[:min(len(evidence), mostEvidence-1)], growth)
	default: // the growth would repeat a finding, but a change of the traffic always stays, because the forecast rests on it
		evidence = append(evidence, brief.Text(growth.Observation))
	}
	unfreed := []brief.Part{brief.Text(r.model.tried.unfreed())}
	entry.Causes = slices.Concat(st.losses, unfreed, s.dated, evidence, []brief.Part{s.doubt, s.notice, s.unseen})
	if r.AtRisk {
		entry.Headline.Verdict = brief.AtRisk
		// An entry has one caveat. What the alarm itself rests on comes before what is unknown about other disks.
		entry.Caveat = cmp.Or(st.caveat, r.estimate(), unchecked, s.unknown)
		if st.isOfSizes {
			entry.Caveat = unchecked
		}
		// An output that could not be read may have a disk that is even fuller, which outweighs the other caveats.
		if r.model.in.Reading.SkipsSizes {
			entry.Caveat = brief.Partial{}
		}
		return entry, st.finding, beside
	}
	// With its gaps in Despite, the fact leads instead of "Unknown without …". The status is still unknown.
	for _, g := range scanGaps {
		entry.Despite = append(entry.Despite, brief.Open{Gap: g})
	}
	entry.Caveat = cmp.Or(unchecked, r.caveat(scanGaps, st.dir == nil))
	if r.Decided() || st.dir != nil && st.dir.Verdict == Fits {
		entry.Clause = r.model.seenDays()
	}
	return entry, st.finding, beside
}

// mostEvidence is the number of sentences that explain a headline. More would bury the first step.
const mostEvidence = 2

// isGeneral reports whether a sentence names no cause of its own.
func isGeneral(p brief.Part) bool {
	_, is := p.(brief.RecordsStay)
	return is
}

// firstSentences returns the first parts that say anything.
func (r *Result) firstSentences(parts []brief.Part, most int) []brief.Part {
	w := brief.Words{Units: r.Units}
	parts = slices.DeleteFunc(slices.Clone(parts), func(p brief.Part) bool { return w.Sentences(p) == "" })
	return parts[:min(len(parts), most)]
}

// unchecked names the other brokers that have no verdict, if the disk of the headline has one and all of them have an ID. Otherwise
// it is nil.
func (r *Result) unchecked() brief.Part {
	if len(r.LogDirs) == 0 || !r.HasForecast() || r.model.BootstrapServer != "" { // a live scan has checked all that it could reach
		return nil
	}
	// This is the disk of the headline: the one that fills up or exceeds the usage limit, or else the fullest.
	subject := cmp.Or(r.pressed(), r.fullestBy((*LogDir).used))
	if subject.Verdict == Unknown {
		return nil
	}
	var ids []int32
	for _, b := range r.uncheckedBrokers() {
		// "Broker N was not checked" needs an ID. It would be untrue of the headline's own broker, and of one with a complete output of
		// collect.sh.
		if b.ID < 0 || b == subject.at.broker || r.model.hasCompleteFile(b) {
			return nil
		}
		ids = append(ids, b.ID)
	}
	if ids == nil {
		return nil
	}
	slices.Sort(ids)
	return brief.Unchecked(someBrokers(ids))
}

// loggedDeletion returns the answer for the deletions in a broker's log, unless the other files decide a verdict.
func (r *Result) loggedDeletion(d *brief.Draft) *brief.Entry {
	m := r.model
	hasVerdict := r.AtRisk || len(d.Gaps) == 0
	isFromFiles := m.BootstrapServer == "" && m.in.Inventory != nil
	if hasVerdict || !isFromFiles {
		return nil
	}
	answer := why.Ask(why.Given{Listing: &why.Listing{Files: m.in.Inventory}})
	if answer == nil {
		return nil
	}
	found, _ := answer.Lead(d, false)
	return &found
}

// withoutSizes returns the statement for input that shows no log directory.
func (r *Result) withoutSizes(s summary) (st statement) {
	none := brief.NoDiskUsage{}
	if len(s.alerts) > 0 { // the first alert says whether the cluster does not report sizes at all
		none, _ = s.alerts[0].(brief.NoDiskUsage)
	}
	listed := brief.Listed{Topics: len(r.Topics)}
	for _, t := range r.Topics {
		listed.Partitions += t.Partitions
	}
	st.next = []brief.Part{none}
	switch main := r.mainFinding(); {
	case main != nil && r.model.BootstrapServer == "": // files can show a fault without sizes, as a broker's log does
		st.finding, st.Fact = main, main.fact
		if main.fact == nil {
			st.Fact = r.diagnosis(main)
		}
		st.next = append(r.explanation(main), none)
	case none.Unsupported || listed.Topics == 0: // the cluster hides its sizes, or there is nothing to count
		st.Fact, st.next = none, nil
	default:
		st.Fact = listed
	}
	return st
}

// aboutDisks returns the statement for input with sizes. undecided reports that there are gaps.
func (r *Result) aboutDisks(s summary, now units.Millis, undecided bool) (st statement) {
	worst := &r.LogDirs[0]
	// A shift is the usage before and after the what-ifs. If they change it, that is the answer.
	shift, shifts := r.shift()
	hasAllClear := !undecided && s.allClear != nil // the input is complete, and no log directory fills up
	switch {
	case shifts && !r.IsOld(now):
		st.Fact = shift
		// This is an all-clear, so it needs input without gaps. The log directories are sorted worst first, so all fit if the first does.
		if !undecided && worst.Verdict == Fits {
			st.next = []brief.Part{brief.NoneFullWithin(r.Horizon)}
		}
	case shifts: // an old snapshot: the outlook counts from that day, so it gets dates
		shift.Still = brief.Outlook{}
		st.Fact, st.next = shift, []brief.Part{s.fact()}
		if past, isDated := s.state.Outlook.(brief.PastOutlook); isDated && worst.fillsUp() && !s.state.Unmeasured {
			st.Fact, st.next = brief.Words{Units: r.Units}.Say("%s, but it %s", shift, past), []brief.Part{s.state.Usage}
		}
	case r.model.overfillOf(worst) > 0:
		st = r.aboutOverfill(worst, s, r.IsOld(now))
	case worst.flood() != nil:
		st = r.aboutFlood(worst, s, r.IsOld(now))
	case r.AtRisk:
		st = r.atRisk(s, r.IsOld(now))
	// A disk at 91 % that no longer grows would read like a healthy one, so today's usage leads if any is above the usage limit. An
	// all-clear would also bury a finding that is to blame.
	case hasAllClear && !r.blamesFinding() && !slices.ContainsFunc(r.LogDirs, r.isAboveLimit):
		st.Fact = s.allClear
		if d := r.causeDir(); d != nil { // it will exceed the usage limit
			st.next = []brief.Part{r.whyRecordsStay(d, false)}
		}
	// The fact of the summary has the date of the snapshot. With gaps, [Result.today] gives the dated usage instead, with its cause.
	case !undecided && r.IsOld(now):
		st.Fact = s.fact()
	default:
		st = r.today(s, now)
	}
	if small := r.smallTopics(); small != nil && shifts {
		st.next = append(st.next, brief.AtTodaysSize(topicList(small)))
	}
	if r.blamesFinding() && st.finding == nil { // the headline does not name the cause, so the next line begins with it
		st.finding = r.causes[0].finding
		st.next = slices.Concat([]brief.Part{brief.Text(st.finding.Title)}, r.explanation(st.finding), st.next)
	}
	// r.Cause is set if a disk is too full. With a what-if, the next line is about its effect, and names no finding.
	isUnexplained := st.finding == nil && r.Cause != nil && len(r.WhatIf) == 0
	// Retention that does not run, and a broker that could take replicas, matter even if they explain little of the disk.
	isAlwaysShown := func(f Finding) bool { return f.isPause() || f.ID == EmptyBroker }
	if i := slices.IndexFunc(r.Findings, isAlwaysShown); i >= 0 && isUnexplained {
		st.finding = &r.Findings[i]
		st.next = slices.Insert(st.next, 0, brief.Part(brief.Text(st.finding.Title)))
	}
	// The time at which the setting disk.growth fills a disk is stated once. It may already be the headline's cause, or its fact.
	if _, named := st.Reason.Cause.(brief.FullAtGrowth); !named && !r.model.isByGrowth(worst.FullIn) {
		st.next = append(st.next, r.fullAtGrowth(st.dir))
	}
	return st
}

// blamesFinding reports whether a finding is the cause of a disk that is too full today. A what-if leads with its effect instead.
func (r *Result) blamesFinding() bool {
	return r.Cause != nil && blamedOf(r.causes) != nil && len(r.WhatIf) == 0
}

// atRisk returns the statement about when the worst log directory fills up, and why. A time that rests on a typed or an estimated
// throughput does not displace the measured usage. A time from disk.growth does, and its evidence is on the next line.
func (r *Result) atRisk(s summary, isOld bool) statement {
	m, d := r.model, &r.LogDirs[0]
	v, byGrowth := d.dir.volume, m.isByGrowth(d.FullIn)
	// The state is the usage with the outlook. If the time is reliable, it is replaced below by the outlook alone: "DISK fills up in 3 d".
	s.state.OneSentence = true
	st := statement{Fact: s.state, dir: d}
	// A throughput that is estimated from a size has sourceSetting too, so this excludes both typed and estimated ones.
	isMeasured := !s.state.Unmeasured && v.topicsWithPartition(func(p *partition) bool { return p.rate.Source == sourceSetting }) == nil
	// "In 3 d" counts from the snapshot, so it would be wrong for an old one. A result can also be at risk without a disk that fills up, as
	// when a finding risks data, and then there is no time to state.
	if !isOld && d.fillsUp() && (byGrowth || isMeasured) {
		st.Fact = brief.Due{Disk: r.subject(d), Outlook: s.state.Outlook}
	}
	if c := blamedOf(r.causes); c != nil {
		st.finding = c.finding
		st.Reason = c.finding.reason()
		// "Because" needs the blamed topic to be the one that grows most. Segments that only await the next retention check do not make a
		// disk fill up.
		if c.topic != nil && c.topic.Name == r.growth.Topic && c.id != RetentionPending {
			st.Reason.Link = brief.Because
		}
		switch {
		case isOld: // the fact has the date of the snapshot, which a shorter one would lose, so the cause gets its own sentence
			st.Reason, st.next = brief.Reason{}, []brief.Part{st.Reason.Cause}
		case s.state.Unmeasured: // the condition of the outlook would leave no room for the cause
			st.Fact = s.state.Usage
			st.Reason.Link = brief.And
			st.Reason.ShortFact = brief.Stored{Disk: r.shortSubject(d), Level: v.level()}
			st.next = []brief.Part{brief.Forecast{Outlook: s.state.Outlook, Unmeasured: true}}
		// ShortFact replaces the fact if the headline is too long for the cause.
		case d.fillsUp():
			st.Reason.ShortFact = brief.Due{Disk: r.shortSubject(d), Outlook: s.state.Outlook}
		}
		st.next = append(st.next, r.explanation(c.finding)...)
	} else if r.growth.Topic != "" && isMeasured && len(v.guessed) == 0 && len(r.WhatIf) == 0 {
		st.Reason, st.hasRise = r.growthAsReason(d)
		if !isOld {
			st.Reason.ShortFact = brief.Due{Disk: r.shortSubject(d), Outlook: s.state.Outlook}
		}
	}
	// The forecast lets topics of unknown retention grow. If only its upper end fills the disk, their retention may prevent that. The
	// headline says so, unless it already has a finding as its cause, or its time is from disk.growth, which no retention changes.
	dependsOnRetention := len(v.guessed) > 0 && d.Verdict == MayFill
	isGuess := st.finding == nil && !byGrowth && dependsOnRetention
	switch {
	// A headline has no room for two conditions, so the outlook moves to the next line. That of an old snapshot stays with its date.
	case isGuess && s.state.Unmeasured && !isOld:
		st.Fact = s.state.Usage
		st.next = []brief.Part{brief.Forecast{Outlook: s.state.Outlook, Unmeasured: true}}
	case isGuess:
		st.Only = []brief.Part{brief.IfRetentionAllows{}}
	}
	if isGuess {
		st.caveat = brief.RetentionGuessed(topicList(v.guessedTopics()))
	}
	if st.finding == nil { // no fault explains the usage, so the configs may: a large retention.bytes, or the retention time
		st.next = append(st.next, r.generousLimit(d), r.whyRecordsStay(d, true))
	}
	if byGrowth { // the time is the free space divided by disk.growth, so those two are the evidence
		st.next = slices.Insert(st.next, 0, brief.Part(brief.FreeSpace{Bytes: m.freeOn(v), Growth: brief.DailyGrowth(m.growth)}))
	}
	return st
}

// growthAsReason names the topic that causes most of the growth, as the second half of a headline. hasRise reports that the reason is
// the sentence about the rise of its traffic.
func (r *Result) growthAsReason(d *LogDir) (_ brief.Reason, hasRise bool) {
	w, name := brief.Words{}, core.Printable(r.growth.Topic)
	if r.risenTopic(d) != nil {
		return brief.Reason{Link: brief.Because, Cause: brief.Text(r.growth.Observation), Stays: true, Short: w.Say("the cause is topic %s", name)}, true
	}
	return brief.Reason{Link: brief.Because, Cause: w.Say("topic %s is growing", name), Stays: true}, false
}

// today returns the usage of the fullest log directory and its cause. It is for input that decides no verdict, and for a disk that does not
// fill up, but is above the usage limit or has a finding to blame.
func (r *Result) today(s summary, now units.Millis) statement {
	m := r.model
	d := cmp.Or(r.pressed(), r.fullestBy((*LogDir).used)) // pressed is nil unless a disk is or will be above the usage limit
	main := r.mainFinding()
	st := statement{dir: d}
	// If some replicas are not listed, the usage is only a lower bound, unless df has measured the whole volume.
	partial := m.isPartial(d.dir.volume) && d.dir.Usable == nil
	st.Fact = brief.Stored{Disk: r.subject(d), Level: d.levelOf(d.used()), Partial: partial}
	// The disk fits, and no disk exceeds the usage limit. An incomplete output of collect.sh could hide a disk that does.
	hasRoom := d.Verdict == Fits && r.pressed() == nil && r.model.brokenFiles() == nil
	switch {
	case r.IsOld(now):
		st.Fact = r.usage(d, r.date(0))
	case hasRoom:
		st.Fact = brief.Forecast{Usage: st.Fact, Outlook: r.outlook(Fits, d.FullIn), OneSentence: true}
	case r.isSameOnEachBroker((*LogDir).used): // naming one disk would suggest that it differs from the others
		st.Fact = brief.Stored{Disk: brief.EachBroker{}, Level: d.levelOf(d.used()), Partial: partial}
		st.dir = nil
	case main != nil && main.ID == EmptyBroker && r.equallyFull(d) > 1: // the same beside an empty broker, as with 80 %, 80 % and 0 %
		st.Fact = brief.EquallyFull{Brokers: r.equallyFull(d), Amount: brief.Amount(d.levelOf(d.used()))}
		st.dir = nil
	}
	share := r.largestShare(st.dir)
	timeLeft := cmp.Or(r.fullAtGrowth(st.dir), r.roomFor(now))
	// With du | tail, the largest listed topic can be a small part of the disk, and its share of the listing would blame it.
	listed := m.storedOn(d.dir.volume)
	isMostlyUnlisted := m.isPartial(d.dir.volume) && listed < d.used()/2
	// With nothing listed on this disk, as with df alone, the sentence would only report 0 bytes.
	if share != nil && listed > 0 && isMostlyUnlisted {
		share = brief.Words{Units: r.Units}.Say("the listed replicas use only %s", listed)
	}
	// A df without a broker ID may be from any of several brokers, so only a cause that holds for all of them is stated.
	onAll, isOfUnknownBroker := r.causeOnAll(d, main)
	isOneDirOfUnknownSize := len(r.LogDirs) == 1 && d.Capacity == nil
	switch {
	case isOfUnknownBroker:
		st.Reason.Cause, st.next = onAll, []brief.Part{timeLeft}
	case main != nil:
		r.addFinding(&st, main, d)
		if main.ID == UnevenDisks { // that finding names no topic
			st.next = append(st.next, share)
		}
		st.next = append(st.next, r.roomFor(now))
	case hasRoom: // the headline has its answer
	case d.dir.volume.mayFillOnWorkingDays():
		st.Reason, st.next = brief.Reason{Cause: brief.Text("it may fill up on working days"), Stays: true}, []brief.Part{share}
	case timeLeft != nil:
		st.Reason.Cause, st.next = timeLeft, []brief.Part{share}
	// A listing alone has no percentage to report, and no other disk to compare with, so the largest topic is the answer. An empty
	// directory has no such topic, and an old snapshot must keep the fact with its date.
	case isOneDirOfUnknownSize && *d.Used > 0 && !r.IsOld(now):
		st.Fact = r.largestTopic()
		if r.Topics[0].Name == observe.UnnamedTopic && len(r.Topics) == 1 { // ls inside a partition's directory shows no topic name
			st.Fact = brief.Stored{Disk: brief.Text("this partition"), Level: d.levelOf(d.used())}
		}
		if !m.largest[0].planned.limitKnown() { // without its retention, the sentence names Kafka's default
			st.next = []brief.Part{brief.RecordsStay{}}
		}
	default:
		st.Reason.Cause = share
	}
	// With hasRoom, the headline already says that the disk fits. Otherwise, an all-clear for all brokers comes before the reasons.
	// s.allClear is nil unless all disks fit.
	if !hasRoom && r.Decided() {
		st.next = slices.Insert(st.next, 0, s.allClear)
		s.allClear = nil // so that it is not added again below
	}
	if main == nil && !hasRoom { // the usage needs an explanation, and no fault gives one, so the retention configs may
		st.next = append(st.next, r.generousLimit(d), r.whyRecordsStay(d, false), r.pastTypedRetention())
	}
	// With df alone, the free space is the only further fact. Beside other volumes above the usage limit, it would seem to be about one of
	// those.
	if d.Capacity != nil && d.Replicas == 0 && len(m.otherVolumes()) == 0 {
		st.next = append(st.next, brief.FreeSpace{Bytes: m.freeOn(d.dir.volume)})
	}
	// Without a capacity, the peak shows how large the disk must be. It is left out if it rests on an unknown retention, or on a throughput
	// that was estimated from a size (steady).
	isGuess := len(d.dir.volume.guessed) > 0 || slices.ContainsFunc(m.topics, func(t *topic) bool { return t.steady })
	if d.Capacity == nil && d.PeakHigh != nil && !isGuess {
		st.next = append(st.next, brief.PeaksAt{Bytes: *r.fullestBy(func(d *LogDir) units.Bytes { return valueOf(d.PeakHigh) }).PeakHigh, Horizon: r.Horizon})
	}
	if !hasRoom { // with some brokers unseen, the all-clear covers only the others, so it comes last
		st.next = append(st.next, s.allClear)
	}
	return st
}

// roomFor returns the least time until a disk is full, if that is known although the verdict is not. Otherwise it is nil.
func (r *Result) roomFor(now units.Millis) brief.Part {
	// The time counts from the snapshot, so it is of no use for an old one. An undecided disk without an earliest time could be full sooner.
	if r.IsOld(now) || slices.ContainsFunc(r.LogDirs, func(d LogDir) bool { return d.Verdict == Unknown && d.FullIn.Earliest == nil }) {
		return nil
	}
	if first := r.LogDirs[0].FullIn.Earliest; first != nil {
		return brief.RoomFor(*first)
	}
	return nil
}

// addFinding makes a finding the cause of a statement about a log directory. Without a capacity, one with a figure is the fact.
func (r *Result) addFinding(st *statement, f *Finding, d *LogDir) {
	st.finding = f
	st.next = r.explanation(f)
	diagnosis := r.diagnosis(f)
	switch {
	case f.ID == UnevenDisks: // the emptiest disk is the contrast to the fullest
		st.Reason = brief.Reason{Link: brief.While, Cause: brief.Emptiest(r.spread.emptiest.level())}
	case f.fact != nil && d.Capacity == nil:
		st.Fact = f.fact
	case diagnosis.Oldest > 0 && d.Capacity == nil:
		st.Fact = diagnosis
	case f.volume != nil && f.volume != d.dir.volume: // it is about another disk, which only the full title names
		st.Reason.Cause = brief.Title(f.Title)
	default:
		st.Reason = f.reason()
		if stored, ok := st.Fact.(brief.Stored); ok && st.dir != nil { // a long path is dropped before the cause is
			stored.Disk = r.shortSubject(d)
			st.Reason.ShortFact = stored
		}
	}
}

// explanation returns the sentences that follow a finding in the headline. It is nil if the bars show the evidence, or if
// that needs a line of its own.
func (r *Result) explanation(f *Finding) []brief.Part {
	isBlamed := r.blamesFinding() && f == r.causes[0].finding
	switch {
	case f.fact != nil: // the headline has only the measured fact, so its probable cause follows
		return []brief.Part{brief.Text(f.Cause), brief.Text(f.Evidence)}
	case f.ID == RetentionBlocked && r.Cause == nil: // there is no first step, which would name the reason
		return []brief.Part{brief.Text(f.Evidence), brief.Text(cmp.Or(f.usualCause, f.Cause))}
	case f.explainsListing && r.Cause == nil: // the table has the age and the retention
		return []brief.Part{brief.Text(f.Cause), brief.Text(f.Next)}
	case f.isOfPlacement(), f.ID == NotInReplicas && !isBlamed:
		return nil
	case f.ID == UnlimitedGrowth && isBlamed: // the table has its size in the whole cluster
		return []brief.Part{r.model.growthOn(r.causes[0].topic, r.pressed().dir.volume)}
	// The first step may be about another cause, so it cannot be left to name the files.
	case f.ID == NotInReplicas && f.entries != "" && r.model.otherDataStep(f.volume, f.bytes) != nil && len(r.causesBeside(f)) > 0:
		return []brief.Part{brief.Text(f.entries)}
	case f.ID == NotInReplicas:
		return []brief.Part{brief.Text(r.model.explainOtherData(f))}
	}
	return []brief.Part{brief.Text(f.Evidence)}
}

// caveat returns the one sentence that keeps a fact from reading as a promise, or nil if none is needed. several reports that the fact is
// not about a single disk.
func (r *Result) caveat(gaps []gap.Gap, several bool) brief.Part {
	m := r.model
	// A caveat about gaps needs a forecast that they weaken. For files without sizes, the statement already says that the usage is unknown.
	isFilesWithoutSizes := len(r.LogDirs) == 0 && m.BootstrapServer == ""
	if len(gaps) == 0 || isFilesWithoutSizes || !r.HasForecast() {
		return r.estimate()
	}
	isPartlyListed := func(v *volume) bool { return v.replicas > 0 && m.isPartial(v) }
	doubt := brief.MayStillFill{Several: several && len(r.LogDirs) > 1}
	switch {
	case slices.ContainsFunc(m.topics, (*topic).isUnmodeled): // no input completes that gap, so no step names it
		return brief.UnknownWithout(gaps...)
	// The cases below blame one assumption. That would mislead if replicas are missing from a listing, and a live scan does not estimate a
	// throughput from the retention time, so both get the general caveat.
	case m.BootstrapServer != "" || slices.ContainsFunc(m.volumes, isPartlyListed):
		return brief.Partial{}
	// Without a simulated peak, the only forecast is the free space divided by disk.growth, which needs a capacity.
	case r.LogDirs[0].Peak == nil && m.growth > 0 && r.LogDirs[0].Capacity != nil:
		doubt.Because = brief.OnlyGrowth
	// The remaining cases blame a throughput that was estimated from a size (steady). They need a forecast with such a topic.
	case r.LogDirs[0].Peak == nil, !m.assumesSteadyState():
		return brief.Partial{}
	case m.tried.estimated: // the size that a what-if frees rests on that estimate too
		doubt.Because = brief.EstimatedDeletion
	default:
		doubt.Because = brief.Estimated
	}
	return doubt
}

// mainFinding returns the finding that is to blame. If none is and no disk is too full, it returns the first that is not minor, or nil.
func (r *Result) mainFinding() *Finding {
	if c := blamedOf(r.causes); c != nil {
		return c.finding
	}
	i := slices.IndexFunc(r.Findings, func(f Finding) bool { return !f.Minor })
	if i < 0 || r.Cause != nil {
		return nil
	}
	return &r.Findings[i]
}

// diagnosis returns the title of a finding. For one about segments that outlive their retention, it adds the age of the oldest record.
func (r *Result) diagnosis(f *Finding) explain.Diagnosis {
	d := explain.Diagnosis{Title: f.Title}
	for _, t := range r.Topics {
		isAboutAge := f.ID == RetentionBlocked || f.ID == SegmentNotRolled
		if f.Topic != nil && t.Name == *f.Topic && isAboutAge {
			d.Oldest = valueOf(t.Oldest)
		}
	}
	return d
}

// largestTopic returns the largest topic of input that has one.
func (r *Result) largestTopic() explain.Largest {
	largest := explain.Largest{Topic: core.Printable(r.Topics[0].Name), Bytes: valueOf(r.Topics[0].Bytes), Dirs: len(r.LogDirs)}
	for _, t := range r.Topics {
		largest.Total = sum(largest.Total, valueOf(t.Bytes))
	}
	largest.Total = sum(largest.Total, r.onlyInTotals())
	if len(r.LogDirs) == 1 {
		largest.Path = shownPath(r.LogDirs[0].Path)
	}
	return largest
}

// onlyInTotals returns the size that du shows in the totals of log directories, without a line for its replicas.
func (r *Result) onlyInTotals() (size units.Bytes) {
	for _, d := range r.LogDirs {
		if d.dir != nil {
			size = sum(size, *d.Used-d.dir.Replicas)
		}
	}
	return size
}

// largestShare returns the share of the largest topic, or nil if there is no other one to compare it with. d is the disk that
// it must explain, or nil.
func (r *Result) largestShare(d *LogDir) brief.Part {
	if len(r.Topics) < 2 || valueOf(r.Topics[1].Bytes) == 0 {
		return nil
	}
	if m := r.model; d != nil && !m.isPartial(d.dir.volume) {
		// The largest topic of the cluster may be mostly on other disks. It stays the answer if it is nearly the largest on this one.
		if own, sizes := m.largestIn(d.dir.volume.dirs); sizes[m.largest[0]] < sizes[own]-sizes[own]/10 {
			return brief.Words{Units: r.Units}.Say("%s uses %s of that disk", textfmt.Clip(core.Printable(own.Name), 60), sizes[own])
		}
	}
	t := r.largestTopic()
	if r.onlyInTotals() > 0 { // the omitted lines may be its replicas too
		return brief.Words{}.Say("%s uses at least %s of the data", textfmt.Clip(t.Topic, 60), format.Share(t.Bytes, t.Total))
	}
	return brief.TopicShare{Topic: t.Topic, Bytes: t.Bytes, Total: t.Total, Partial: r.model.unlistedReplicas() != nil}
}

// unlistedReplicas returns the gaps of the volumes that are listed only in part. Another topic may be the largest there.
func (m *model) unlistedReplicas() (gaps []gap.Gap) {
	for _, v := range m.volumes {
		for _, g := range m.gapsOf(v) {
			if g.cause == causeReplicas {
				gaps = append(gaps, g.Gap)
			}
		}
	}
	return gaps
}

// aboutIndexes explains the listing of a single topic whose index files are nearly all of its apparent size.
func (r *Result) aboutIndexes(w brief.Words) []brief.Part {
	index := r.model.in.Reading.LargestIndex
	if r.AtRisk || len(r.Topics) != 1 || r.Topics[0].Bytes == nil || *r.Topics[0].Bytes >= index/5 { // a tenth of both indexes
		return nil
	}
	return []brief.Part{explain.PreallocatedIndexes(index), w.Say("they use no space on a file system with sparse files")}
}
