package scan

import (
	"fmt"
	"slices"
	"strconv"
	"strings"

	"github.com/partsize/partsize/calc"
	"github.com/partsize/partsize/calc/internal/base/format"
	"github.com/partsize/partsize/calc/internal/model/snapshot"
	"github.com/partsize/partsize/calc/internal/wording/brief"
)

// This file has the steps that remove a cause. Each is one cell of [causeTable].

// removes returns a step that frees all that a cause explains.
func (a *adviser) removes(c *cause, kind, text string, notes ...string) *FirstStep {
	return &FirstStep{Kind: kind, Text: format.SpellOut(text), Note: format.SpellOut(sentences(notes...)), enough: c.peak >= a.need, within: byHand}
}

// levelWithout returns the usage of the disk without some bytes, such as "about 45 %".
func (a *adviser) levelWithout(bytes calc.Bytes) brief.Phrase {
	return a.w.Say("about %s", a.d.levelOf(max(a.d.used()-bytes, 0)))
}

// asking adds commands whose output tells more.
func (s *FirstStep) asking(commands ...string) *FirstStep {
	s.Commands = commands
	s.typed = strings.Join(commands, "; ")
	s.asks = len(commands) > 0
	return s
}

func (a *adviser) awaitCheck(c *cause) *FirstStep {
	wait := c.topic.today.deletionTime()
	step := a.removes(c, FirstWait,
		fmt.Sprintf("Scan again in %s. The next retention check should free %s of %s, which brings the disk to %s.",
			roundedUp(wait), a.Units.Size(c.today), c.topic.Name, a.levelWithout(c.today)),
		"If it does not, look for errors in the broker's log. Do not lower another retention meanwhile.")
	step.within = wait
	return step
}

func (a *adviser) awaitMove(c *cause) *FirstStep {
	r, _ := c.topic.largestWhere(isMovingReplica)
	return a.removes(c, FirstWait, fmt.Sprintf("Wait until %s has moved, and scan again.", r.name()),
		"If its copy does not catch up, raise replica.alter.log.dirs.io.max.bytes.per.second on the broker, or cancel the move.")
}

func (a *adviser) moveStrays(c *cause) *FirstStep {
	offline := fmt.Sprintf("Stopping %s takes its partitions offline, unless they have another replica in sync.", brokerName(a.d.dir.Broker))
	level := a.levelWithout(c.today)
	switch kind := c.finding.kind; {
	case kind == snapshot.KindFuture:
		return a.removes(c, FirstCheck, c.finding.Next)
	case kind == unassigned:
		return a.removes(c, FirstWait, c.finding.Next)
	case kind == snapshot.KindDelete:
		step := a.removes(c, FirstWait, fmt.Sprintf("Scan again in a minute. Kafka should remove the -delete directories, which brings the disk to %s.", level),
			"If they remain, look for errors in the broker's log.", offline, "Stop it only to move them off the volume.")
		step.within = calc.Minute
		return step
	}
	return a.removes(c, FirstMoveFiles, sentences(offline, fmt.Sprintf("Stop it, move the -stray directories off the volume, and start it. That brings the disk to %s.", level)),
		"Each may be the only copy. Delete one only if its topic was deleted on purpose, or its partition is in sync elsewhere.")
}

func (a *adviser) moveOtherFiles(c *cause) *FirstStep {
	m, v := a.model, a.d.dir.volume
	size, broker := a.Units.Size(c.today), brokerName(v.dirs[0].Broker)
	switch files := m.otherFiles(v); {
	case m.platform == inMSK:
		return a.makeRoom()
	case v.hiddenFromDu() > c.today/2:
		step := a.removes(c, FirstCheck, fmt.Sprintf("Run this as root on %s, to find deleted files that are still open.", broker),
			"Their space is freed when their process closes them. If that is the broker, make room before you restart it.")
		step.Commands, step.typed = []string{openFilesCommand}, openFilesCommand
		return step
	case sizeOf(files) > c.today/2:
		freed := min(sizeOf(files), c.today)
		check := fmt.Sprintf("Check who uses %s.", m.largestEntries(files))
		if slices.ContainsFunc(files, func(e snapshot.Entry) bool { return e.Modified == 0 }) { // du does not show what is below a name
			check = sentences(check, "A directory with a meta.properties is Kafka's, and must stay.")
		}
		step := a.removes(c, FirstMoveFiles, sentences(check, fmt.Sprintf("Moving the other data off the volume brings it to %s.", a.levelWithout(freed))),
			"An open file frees nothing until it is closed.")
		step.enough = freed >= a.need
		return step
	}
	if dirs := (place{v.dirs[0].Broker, v.dirs[0].LogDir}).otherLogDirs(); sizeOf(dirs) > c.today/2 {
		return a.removes(c, FirstCheck, fmt.Sprintf("Check whether a broker or controller has %s in log.dirs or metadata.log.dir.", m.largestEntries(dirs)),
			"If so, add the output of ls -lR --full-time for it. If not, move it off the volume, but do not delete it: its partitions may be the only copy.")
	}
	if d := v.dirs[0]; totalOf(d.Broker, d.Mount) > 0 { // du has already run
		return a.removes(c, FirstCheck, fmt.Sprintf("Look for the %s below the largest directories that du shows.", size),
			"If one has partitions, it is a log directory: add the output of ls -lR --full-time for it.")
	}
	commands := v.searchCommands()
	if id := idOf(v.dirs[0].Broker); id != nil && len(m.Brokers) > 1 {
		commands = slices.Insert(commands, 0, idCommand(*id))
	}
	return a.removes(c, FirstCheck, fmt.Sprintf("To find the %s, run this on %s, and add its output.", size, broker),
		"Common causes are application logs and stray replicas, which retention does not delete.",
		fmt.Sprintf("If it finds too little, %s lists deleted files that are still open.", openFilesCommand)).asking(commands...)
}

// deleteExpired offers the change that lets Kafka delete a topic's expired records, if the input shows that no other record is deleted.
func (a *adviser) deleteExpired(c *cause) *FirstStep {
	p, t := a.planner, c.topic
	hasFuture := t.any(func(p *partition) bool { return p.ahead > 0 })
	mayBePending := format.SpellOut(fmt.Sprintf("If the retention of %s has just changed, scan again in %s.", t.Name, roundedUp(t.today.deletionTime())))
	if o, ok := p.expiredOption(t); ok {
		step := a.fromOption(&o, FirstExpire)
		step.Loss = format.SpellOut(o.Loss)
		step.enough = o.Freed >= a.need-(c.peak-c.today)
		if c.id == RetentionBlocked && !hasFuture {
			step.Text = sentences(mayBePending, fmt.Sprintf("Otherwise, %s.", brief.Title(step.Text).Phrase(a.w)))
		}
		if c.id == RetentionBlocked {
			step.Note = "Remove the limit afterwards, because rising traffic makes it delete newer records. Check the producers' timestamps too."
		}
		return step
	}
	f := c.finding
	step := a.removes(c, FirstCheck, f.Next)
	switch {
	case c.id == SegmentNotRolled:
	case hasFuture:
		step.Text = fmt.Sprintf("Fix the timestamps of the producers of %s.", t.Name)
		step.Note = "The blocked segments stay."
	default:
		step.Text = sentences(mayBePending, "Otherwise, look for future timestamps. The command prints the offset of the largest one.")
		step.Commands = f.Commands
		step.typed = strings.Join(f.Commands, "; ")
		return step
	}
	step.enough = false
	return step
}

// followFinding returns a step with the commands of a finding. They only read.
func (a *adviser) followFinding(c *cause, text string, notes ...string) *FirstStep {
	if len(c.finding.Commands) == 0 {
		text = c.finding.Next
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
	step.asks = len(step.Commands) > 0
	if room := a.roomForCleaner(c.topic); room > 0 {
		step.Note = sentences(step.Note, fmt.Sprintf("Make %s of room before any restart, because a start on a full disk can erase records.", a.Units.Size(room)))
	}
	return step
}

// roomForCleaner returns the free space that compacting a topic needs, or 0 if the disk has it. The log cleaner writes a copy before
// it frees anything.
func (a *adviser) roomForCleaner(t *topic) calc.Bytes {
	v, segment := a.d.dir.volume, t.today.log.SegmentBytes
	if room := a.Units.Up(sum(segment, segment)); v.total > 0 && v.usable < room {
		return room
	}
	return 0
}

// tenthOfAge returns a round time that is a tenth of the age of a topic's records, or of a limit if that is shorter.
func (t *topic) tenthOfAge(limit calc.Millis) calc.Millis {
	if oldest := t.estimate.Oldest; oldest != nil && ageOf(oldest) > 0 {
		limit = min(limit, ageOf(oldest))
	}
	for _, round := range []calc.Millis{calc.Day, 6 * calc.Hour, calc.Hour, 10 * calc.Minute, calc.Minute, calc.Second} {
		if round <= limit/10 {
			return round
		}
	}
	return 0
}

func (a *adviser) lowerLag(c *cause) *FirstStep {
	return a.compactSooner(c, "min.compaction.lag.ms", c.topic.tenthOfAge(c.topic.today.log.MinCompactionLagMs))
}

func (a *adviser) rollSegments(c *cause) *FirstStep {
	today := c.topic.today.log.MaxSegmentMs()
	value := max(c.topic.tenthOfAge(today), calc.Hour)
	if value >= today {
		return a.makeRoom()
	}
	return a.compactSooner(c, "segment.ms", value)
}

// compactSooner returns the step that lowers a time which delays compaction.
func (a *adviser) compactSooner(c *cause, key string, value calc.Millis) *FirstStep {
	t, p := c.topic, a.planner
	loss := fmt.Sprintf("the older values of each key of %s", t.Name)
	change, allowed := p.alterTopic(p.printer(), p.adviceOn(t.Topic), loss, calc.Pair{Key: key, Value: strconv.FormatInt(int64(value), 10)})
	if !allowed || a.model.readingObstacle(t) != "" {
		return a.makeRoom()
	}
	step := a.removes(c, FirstCompact, fmt.Sprintf("Lower %s of %s to %s, so that the log cleaner compacts it.", key, t.Name, format.Duration(value)))
	step.Loss = "Every key keeps its latest value, but consumers that are behind lose older values."
	step.Settings = []string{fmt.Sprintf("%s:%s=%s", t.Name, key, value.Text())}
	step.free = p.need
	step.typed = a.freeStep(a.d, step.free)
	if room := a.roomForCleaner(t); room > 0 {
		step.Text = format.SpellOut(fmt.Sprintf("Enlarge the disk until %s is free, because the log cleaner first writes a copy. Then lower %s of %s to %s.",
			a.Units.Size(room), key, t.Name, format.Duration(value)))
	}
	if a.mayDelete {
		step.Note = change.Note()
		step.Commands = change.Commands
		step.Undo = change.Undo
	}
	return step
}
