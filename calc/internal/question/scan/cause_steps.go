package scan

import (
	"fmt"
	"strconv"
	"strings"

	"github.com/partsize/partsize/calc/conf"
	"github.com/partsize/partsize/calc/internal/base/format"
	"github.com/partsize/partsize/calc/internal/model/estimate"
	"github.com/partsize/partsize/calc/internal/wording/brief"
	"github.com/partsize/partsize/calc/units"
)

// This file has the steps that remove a cause. Each is one cell of [causeTable].

// removes returns a step that is expected to free all the bytes that a cause explains.
func (a *adviser) removes(c *cause, kind, text string, notes ...string) *FirstStep {
	return &FirstStep{Kind: kind, Text: format.SpellOut(text), Note: format.SpellOut(sentences(notes...)), enough: c.peak >= a.need, within: byHand}
}

// levelWithout returns the usage of the disk without some bytes, such as "about 45 %".
func (a *adviser) levelWithout(bytes units.Bytes) brief.Phrase {
	level := a.d.levelOf(max(a.d.used()-bytes, 0))
	if level.Bytes < level.Size/100 { // instead of "about 0 %"
		return a.w.Say("less than %s", format.Share(units.Bytes(1), 100))
	}
	return a.w.Say("about %s", level)
}

// awaitCheck is the step for segments that the next retention check should delete.
func (a *adviser) awaitCheck(c *cause) *FirstStep {
	wait := c.topic.today.deletionTime()
	step := a.removes(c, FirstWait,
		fmt.Sprintf("Scan again in %s. The next retention check should free %s of %s, which brings the disk to %s.",
			roundedUp(wait), a.result.Units.Size(c.today), c.topic.Name, a.levelWithout(c.today)),
		"If it does not, look for errors in the broker's log. Do not lower another retention meanwhile.")
	step.within = wait
	return step
}

// awaitMove is the step for a replica that moves between log directories, which pauses its retention.
func (a *adviser) awaitMove(c *cause) *FirstStep {
	r, _ := c.topic.largestWhere(isMovingReplica)
	return a.removes(c, FirstWait, fmt.Sprintf("Wait until %s has moved, and scan again.", r.name()),
		"If its copy does not catch up, raise replica.alter.log.dirs.io.max.bytes.per.second on the broker, or cancel the move.")
}

// deleteExpired offers the change that deletes a topic's expired records, if the input shows that no other record is deleted.
// The cause is either RetentionBlocked or SegmentNotRolled.
func (a *adviser) deleteExpired(c *cause) *FirstStep {
	p, t := a.planner, c.topic
	hasFuture := t.any(func(p *partition) bool { return p.ahead > 0 }) // the scan has seen a future timestamp
	mayBePending := format.SpellOut(fmt.Sprintf("If the retention of %s has just changed, scan again in %s.", t.Name, roundedUp(t.today.deletionTime())))
	if o, ok := p.expiredOption(t); ok {
		step := a.fromOption(&o, FirstExpire)
		step.Loss = format.SpellOut(o.Loss)
		step.enough = o.Freed >= a.need-(c.peak-c.today) // the growth that the need includes ends with the cause
		if c.id == RetentionBlocked && !hasFuture {      // without that proof, the retention may just have been lowered
			step.Text = sentences(mayBePending, fmt.Sprintf("Otherwise, %s.", brief.Title(step.Text).Phrase(a.w)))
			step.checks = mayBePending
		}
		if c.id == RetentionBlocked {
			step.Note = "Check the producers' timestamps too, because any future timestamp blocks retention again."
			step.checks = sentences(step.checks, fmt.Sprintf("Check the timestamps of the producers of %s.", t.Name))
		}
		step.expires = t.Name
		return step
	}
	// No change is known to delete only expired records, so the step removes the reason, or looks for it.
	f := c.finding
	step := a.removes(c, FirstCheck, f.Next)
	if c.id == RetentionBlocked && a.mayDelete {
		step.Note = p.askForOffsets(t)
	}
	switch {
	case c.id == SegmentNotRolled: // the finding's own advice applies, because no timestamp is to blame
	case hasFuture: // the reason is known, so there is nothing to look for
		step.Text = fmt.Sprintf("Fix the timestamps of the producers of %s.", t.Name)
		step.Note = sentences("The blocked segments stay.", step.Note)
	default: // the reason is unknown; if it is a pending deletion, the space is freed, so the step may be enough
		step.Text = sentences(mayBePending, "Otherwise, look for future timestamps. The command prints the offset of the largest one.")
		step.Commands = f.Commands
		step.typed = strings.Join(f.Commands, "; ")
		return step
	}
	step.enough, step.freesNothing = false, c.id == RetentionBlocked // the expired segments stay for now
	return step
}

// endGrowth is the step for a topic without a limit. Only Kafka Streams can empty a repartition topic without a loss.
func (a *adviser) endGrowth(c *cause) *FirstStep {
	if !estimate.IsRepartition(c.topic.Name) || !c.topic.today.log.Delete {
		return a.makeRoomForGrowth(c)
	}
	step := a.removes(c, FirstCheck, "Check that the Kafka Streams application is running, and that it works off its backlog.",
		"Do not set a limit on its repartition topic, which would delete unprocessed records.")
	step.mayFail = true
	return step
}

// checkProducers returns the step for a topic whose traffic has jumped. room is its fallback.
func (a *adviser) checkProducers(t *topic, room *FirstStep) *FirstStep {
	step := &FirstStep{Kind: FirstCheck, Text: fmt.Sprintf("Check why the producers of %s write more, and stop or throttle them if that is not intended.", t.Name), within: byHand}
	if ends := t.shape().RiseEnds(); 0 < ends && ends < a.result.Horizon { // room is for that forecast
		step.fallBackOn(room, "if the rise ends within %s, %s", format.SpellOut(format.RoundedDown(ends))) //text:yes
		return step
	}
	step.fallBackOn(room, "if the traffic stays, %s") //text:yes
	return step
}

// followFinding returns a step with the commands of a finding. They only read.
func (a *adviser) followFinding(c *cause, text string, notes ...string) *FirstStep {
	if len(c.finding.Commands) == 0 { // such as for a log cleaner that is switched off; the finding has its own advice then
		text = c.finding.remedy
	}
	step := a.removes(c, FirstCheck, text, notes...)
	step.Commands = c.finding.Commands
	step.typed = strings.Join(c.finding.Commands, "; ")
	return step
}

func (a *adviser) checkUploads(c *cause) *FirstStep {
	return a.followFinding(c, fmt.Sprintf("Look for failed uploads of %s in the leader's log.", c.topic.Name),
		"Also check remote.log.manager.copy.max.bytes.per.second. Kafka deletes a local segment only after its upload.")
}

func (a *adviser) findTransaction(c *cause) *FirstStep {
	return a.followFinding(c, "Find the hanging transaction. Compaction resumes once it has ended.")
}

func (a *adviser) checkCleaner(c *cause) *FirstStep {
	step := a.followFinding(c, fmt.Sprintf("Look for errors of the log cleaner on %s, and add the output.", brokerName(a.d.dir.Broker)),
		"Do not delete the topic's files, which hold current state.")
	step.asks = len(step.Commands) > 0 // the output of the commands is further input
	// A log cleaner that is switched off logs no error. Only collect.sh or a live scan would have shown that config.
	if step.asks && !a.result.model.hasCompleteFile(a.d.dir.Broker) && a.result.model.BootstrapServer == "" {
		step.Text = sentences(step.Text, "If there are none, check that log.cleaner.enable is not false.")
	}
	if room := a.roomForCleaner(c.topic); room > 0 {
		step.Note = sentences(step.Note, fmt.Sprintf("Make %s of room before any restart, because a start on a full disk can erase records.", a.result.Units.Size(room)))
	}
	return step
}

// roomForCleaner returns the free space that compacting a topic needs, or 0 if the disk has it. The log cleaner writes a copy before
// it frees anything, for which this allows two segments. A disk of unknown capacity gets 0.
func (a *adviser) roomForCleaner(t *topic) units.Bytes {
	v, segment := a.d.dir.volume, t.today.log.SegmentBytes
	if room := a.result.Units.Up(sum(segment, segment)); v.total > 0 && v.usable < room {
		return room
	}
	return 0
}

// tenthOfAge returns a round time that is at most a tenth of the age of a topic's records, or of a limit if that is shorter. For
// example, 7 days give 6 h.
func (t *topic) tenthOfAge(limit units.Millis) units.Millis {
	if oldest := t.estimate.Oldest; oldest != nil && ageOf(oldest) > 0 {
		limit = min(limit, ageOf(oldest))
	}
	for _, round := range []units.Millis{units.Day, 6 * units.Hour, units.Hour, 10 * units.Minute, units.Minute, units.Second} {
		if round <= limit/10 {
			return round
		}
	}
	return 0
}

func (a *adviser) lowerLag(c *cause) *FirstStep {
	step := a.compactSooner(c, "min.compaction.lag.ms", c.topic.tenthOfAge(c.topic.today.log.MinCompactionLagMs))
	if step.Kind == FirstCompact { // Kafka Streams sets the lag to keep the history of a versioned store
		step.Text = sentences(step.Text, "Do that only if no consumer needs the older values of a key for that long.")
	}
	return step
}

// rollSegments is the step for a compacted topic that is mostly in its active segments. It advises no segment.ms below an hour.
func (a *adviser) rollSegments(c *cause) *FirstStep {
	today := c.topic.today.log.MaxSegmentMs()
	value := max(c.topic.tenthOfAge(today), units.Hour)
	if value >= today { // the segments already roll that soon
		return a.makeRoom()
	}
	return a.compactSooner(c, "segment.ms", value)
}

// compactSooner returns the step that lowers a time which delays compaction.
func (a *adviser) compactSooner(c *cause, key string, value units.Millis) *FirstStep {
	t, p := c.topic, a.planner
	loss := fmt.Sprintf("the older values of each key of %s", t.Name)
	change, allowed := p.model.alterTopic(p.printer(), p.model.adviceOn(t.Topic), loss, conf.Edit{Key: key, Value: strconv.FormatInt(int64(value), 10)})
	// Compaction deletes older values, so the rules for a deletion apply: the topic's storage must be known, and no output that was
	// skipped or only guessed to be this broker's may affect it.
	if !allowed || a.result.model.readingObstacle(t) != "" {
		return a.makeRoom()
	}
	step := a.removes(c, FirstCompact, fmt.Sprintf("Lower %s of %s to %s, so that the log cleaner compacts it.", key, t.Name, format.Duration(value)))
	step.Loss = "Every key keeps its latest value, but consumers that are behind lose older values."
	step.Settings = []string{fmt.Sprintf("%s:%s=%s", t.Name, key, value.Text())}
	step.free = p.need
	step.typed = a.result.freeStep(a.d, step.free)
	if room := a.roomForCleaner(t); room > 0 {
		step.Text = format.SpellOut(fmt.Sprintf("Enlarge the disk until %s is free, because the log cleaner first writes a copy. Then lower %s of %s to %s.",
			a.result.Units.Size(room), key, t.Name, format.Duration(value)))
	}
	if a.mayDelete { // only --free prints commands that delete; otherwise, step.typed suggests that flag
		step.Note = change.Note()
		step.Commands = change.Commands
		step.Undo = change.Undo
	}
	return step
}
