package scan

import (
	"cmp"
	"fmt"
	"path"
	"slices"

	"github.com/partsize/partsize/calc/internal/base/stable"
	"github.com/partsize/partsize/calc/internal/base/textfmt"
	"github.com/partsize/partsize/calc/internal/load/observe"
	"github.com/partsize/partsize/calc/internal/markup/advice"
	"github.com/partsize/partsize/calc/internal/model/permit"
	"github.com/partsize/partsize/calc/internal/model/snapshot"
	"github.com/partsize/partsize/calc/inventory"
	"github.com/partsize/partsize/calc/kafkaconf"
	"github.com/partsize/partsize/calc/units"
)

// This file makes room in a log directory that is down, without losing a record. Kafka deletes nothing there, so its files
// are moved or removed by hand. free_segments.go has the last resort.

// plan is the way to make room in a log directory that is down. Each step is planned only for what the earlier ones lack.
type plan struct {
	model *model
	at    place
	size  units.Bytes // that --free has asked for, or 0

	foreign []place // see [model.foreignDirs]
	caution string  // the same

	anytime    []Step // the broker may run
	lossless   []Step // it must be stopped, as for lastResort
	lastResort []Step

	freed   units.Bytes
	gone    []*replica  // that the plan moves away or gives up
	lacking units.Bytes // after all steps that lose nothing
}

// emptyPlan returns a plan that frees nothing, so that the volume must be enlarged.
func (m *model) emptyPlan(at place, size units.Bytes) *plan {
	p := &plan{model: m, at: at, size: size}
	p.lacking = p.shortfall()
	return p
}

// newPlan returns a plan with the files that the broker does not need.
func (m *model) newPlan(at place, size units.Bytes) *plan {
	p := m.emptyPlan(at, size)
	p.foreign, p.caution = m.foreignDirs(at.broker)
	for _, d := range p.ownDirs() {
		p.removeDeleted(d)
	}
	p.moveOtherFiles()
	p.lacking = p.shortfall()
	return p
}

// onVolume returns the broker's log directories on the volume of one, including that one.
func (d place) onVolume() []place {
	return slices.DeleteFunc(placesOf(d.broker), func(other place) bool { return !other.sharesVolume(d) })
}

// ownDirs returns the log directories on the volume whose files the plan may change.
func (p *plan) ownDirs() []place {
	return slices.DeleteFunc(p.at.onVolume(), func(d place) bool { return slices.Contains(p.foreign, d) })
}

// target returns the free space to reach, once some replicas are gone.
func (p *plan) target(gone []*replica) units.Bytes {
	need := p.model.roomAt(p.at, gone)
	need.reserve = max(need.reserve, p.size)
	return p.model.roomSize(need)
}

// goal returns the free space to reach if all replicas stay.
func (p *plan) goal() units.Bytes { return p.target(nil) }

// left returns the room that a start needs after the plan.
func (p *plan) left() units.Bytes { return p.model.roomSize(p.model.roomAt(p.at, p.gone)) }

// shortfall returns what is left to free.
func (p *plan) shortfall() units.Bytes { return max(p.target(p.gone)-sum(*p.at.Usable, p.freed), 0) }

// isEnough reports whether the plan reaches its target without a larger volume.
func (p *plan) isEnough() bool { return p.lacking == 0 || p.lastResort != nil }

// stops reports whether a step must stop the broker.
func (p *plan) stops() bool {
	return !p.model.hasEnded(p.at.broker) && len(p.lossless)+len(p.lastResort) > 0
}

// frees counts a size as freed, and returns the sentence that says so.
func (p *plan) frees(size units.Bytes) string {
	p.freed = sum(p.freed, size)
	return fmt.Sprintf("This frees %s.", p.model.units.Size(p.model.units.Down(size)))
}

// owner returns what a command can check before it changes the broker's files.
func (p *plan) owner() advice.Broker {
	b := p.at.broker
	owner := advice.Broker{ID: idOf(b), Cluster: cmp.Or(p.model.ClusterID, valueOf(p.model.fileOf(b)).Cluster)}
	for _, d := range placesOf(b) {
		if !slices.Contains(p.foreign, d) {
			owner.LogDirs = append(owner.LogDirs, d.Path)
		}
	}
	// A listing may have only the full log directory.
	if configured := p.model.configuredDirs(b); slices.Contains(configured, path.Clean(p.at.Path)) {
		owner.LogDirs = append(owner.LogDirs, configured...)
	}
	return owner
}

// onFiles returns a step whose commands change the broker's files.
func (p *plan) onFiles(kind StepKind, title, text string, a advice.Advice) Step {
	return newStep(kind, title, sentences(text, a.Note(), p.caution, p.model.platform.shell()), a.Commands...)
}

// removeDeleted removes the segments and the replicas that Kafka has deleted, but whose files are still there. Kafka first
// renames a segment to *.deleted and a replica to *-delete, and removes them after a delay, which a failed broker does not reach.
func (p *plan) removeDeleted(at place) {
	var files, dirs units.Bytes
	var names []string
	for _, r := range p.model.dirAt(at).replicas {
		files = sum(files, r.DeletedBytes)
	}
	for _, e := range at.Other {
		if e.Kind == snapshot.KindDelete && e.Bytes > 0 {
			dirs = sum(dirs, e.Bytes)
			names = append(names, e.Name)
		}
	}
	if sum(files, dirs) < units.MiB { // not worth a step
		return
	}
	title := "Remove the files that Kafka has already deleted"
	p.freed = sum(p.freed, files, dirs)
	var text string
	if files > 0 {
		text = fmt.Sprintf("The .deleted files use %s.", p.model.units.Size(files))
	}
	if dirs > 0 {
		text = sentences(text, fmt.Sprintf("The -delete directories use %s.", p.model.units.Size(dirs)))
	}
	p.lossless = append(p.lossless, p.onFiles(StepRemoveDeleted, title, text, advice.RemoveDeleted(p.owner(), at.Path, files > 0, names)))
}

// otherFiles returns the listed entries on the volume that the broker does not use, and whether any is a replica.
func (p *plan) otherFiles() (entries []snapshot.Entry, replicas bool) {
	files := p.model.besideLogDirs(p.at)
	for _, at := range p.ownDirs() {
		d := p.model.dirAt(at)
		files.addFrom(d, p.model.liveNames(at.broker))
		add := func(e snapshot.Entry) {
			if at.LogDir != p.at.LogDir { // the steps name only the plan's own log directory
				e.Name = path.Join(at.Path, e.Name)
			}
			if e.Bytes >= units.MiB { // a smaller one is not worth a step
				entries = append(entries, e)
			}
		}
		for _, e := range at.Other {
			if e.Kind == snapshot.KindStray {
				add(e)
			}
		}
		for _, r := range d.replicas {
			if r.orphan { // a replica that is not assigned to this broker is stray too
				add(snapshot.Entry{Name: r.name(), Bytes: r.Bytes})
			}
		}
	}
	return append(entries, worthMoving(files.movable)...), entries != nil
}

// unlisted returns the used space of the volume that no listing explains, or 0 if that is little.
func (p *plan) unlisted() units.Bytes {
	rest := valueOf(p.at.Used)
	for _, d := range p.at.onVolume() {
		if !d.Listed { // its replicas may use the rest
			return 0
		}
		for _, r := range p.model.dirAt(d).replicas {
			rest -= max(r.DiskBytes, r.Bytes+r.DeletedBytes)
		}
		for _, e := range d.Other {
			rest -= e.Bytes
		}
	}
	beside := p.model.besideLogDirs(p.at)
	rest -= sizeOf(beside.movable) + sizeOf(beside.zooKeepers) + sizeOf(asEntries(p.openFiles()))
	if rest <= *p.at.Total/20 { // 5 %, as for the finding about data outside replicas
		return 0
	}
	return rest
}

// openFiles returns the deleted files on the volume whose space a process frees when it ends. A segment is not among them, because
// its records would be lost.
func (p *plan) openFiles() []observe.OpenFile {
	return p.model.openFilesWhere(p.at.broker, func(f observe.OpenFile) bool { return f.Mount == p.at.Mount && f.Mount != "" && !isLiveSegment(f) })
}

// moveOtherFiles names the files that the broker does not use. Their purpose is unknown, so no command removes them.
func (p *plan) moveOtherFiles() {
	entries, replicas := p.otherFiles()
	// Three things can take space: listed entries, space that no listing explains, and deleted files that a process still has open.
	unlisted, open := p.unlisted(), p.openFiles()
	if entries == nil && unlisted == 0 && len(open) == 0 {
		return
	}
	step := newStep(StepMoveOtherFiles, "Move other files off the volume", "")
	if entries != nil {
		var size units.Bytes
		for _, e := range entries {
			size = sum(size, e.Bytes)
		}
		step.Text = sentences(fmt.Sprintf("The broker does not use %s.", p.model.largestEntries(entries)), p.frees(size))
	}
	// A directory whose content was not listed may hold the data of another broker, a controller or ZooKeeper. The command looks for that.
	step.Commands = append(step.Commands, findLiveData(entries)...)
	if len(step.Commands) > 0 {
		step.Text = sentences(step.Text, "Check who else uses them.", liveDataStays)
	}
	if replicas {
		step.Text = sentences(step.Text, "Do not delete a stray replica, which may be the only copy.", p.caution)
	}
	if entries != nil && p.size > 0 { // with --free, the later steps count these files as freed
		step.Text = sentences(step.Text, "If the files must stay, add their size to the space that you ask for.")
	}
	if len(open) > 0 {
		p.freed = sum(p.freed, sizeOf(asEntries(open)))
		step.Text = sentences(step.Text, fmt.Sprintf("Stopping %s frees the deleted %s.", processesOf(open), p.model.largestEntries(asEntries(open))))
	}
	if unlisted > 0 {
		step.Text = sentences(step.Text, fmt.Sprintf("The listing does not explain %s.", p.model.units.Size(unlisted)), p.model.findRest(p.at.broker))
	}
	p.anytime = append(p.anytime, step)
}

func (r *replica) name() string { return fmt.Sprintf("%s-%d", r.partition.topic.Name, r.partition.ID) }

func (r *replica) path() string { return path.Join(r.dir.Path, r.name()) }

// plansByHand returns the plans for a log directory that is down and for some others, and the directories that were tried.
// Only the first may move replicas, because two plans would count on the same free space and the same other replicas. Any other plan that
// moves one is left out.
func (p *planner) plansByHand(first place, others []place) (plans []*plan, tried []place) {
	size := p.need // saved, because [planner.relocate] lowers p.need
	tried = []place{first}
	if plan := p.byHand(first); plan != nil {
		plans = append(plans, plan)
	}
	for _, at := range others {
		// Work by hand needs a listing and a stopped broker, so a broker that still runs gets no further plan. Neither does a log directory on
		// the volume of the first, whose plan makes room for both.
		needsWorkByHand := at.Listed && p.model.isDown(at) && !isRunning(at.broker)
		if at.sharesVolume(first) || !needsWorkByHand {
			continue
		}
		other := &planner{forecaster: p.forecaster, dir: p.model.dirAt(at), need: size, down: true, progress: p.progress}
		if plan := other.byHand(at); plan != nil && plan.gone == nil { // it moves no replica
			plans = append(plans, plan)
			tried = append(tried, at)
			for _, note := range other.notes {
				p.notes = appendNew(p.notes, note)
			}
		}
		p.stopped = p.stopped || other.stopped
	}
	p.notes = slices.Insert(p.notes, 0, "Kafka runs no retention check in a failed log directory until its broker starts again. "+
		"A lower retention would free nothing here, and delete the other copies.")
	return plans, tried
}

// byHand returns the plan that leaves the size free in a log directory that is down, after its replicas have caught up. It
// returns nil if there is nothing to plan.
func (p *planner) byHand(at place) *plan {
	if !at.isMeasured() {
		p.notes = append(p.notes, "Nothing shows that the volume is full. Add the output of collect.sh.")
		return nil
	}
	plan := p.model.newPlan(at, p.need)
	if *at.Usable >= plan.goal() {
		// Only the recovery steps start a broker, because another of its volumes may be full.
		p.notes = append(p.notes, fmt.Sprintf("The volume already has %s free. Follow the recovery steps, and scan again.", p.model.units.Size(*at.Usable)))
		return nil
	}
	var dirs []*logDir
	for _, d := range plan.ownDirs() {
		dirs = append(dirs, p.model.dirAt(d))
	}
	p.dir = p.dir.withReplicasOf(dirs)
	p.foreign = plan.foreign
	for _, d := range plan.foreign {
		p.notes = append(p.notes, fmt.Sprintf("No step changes %s, which may be another broker's log directory. "+
			"If it is not, add the output of collect.sh.", shownPath(d.Path)))
	}
	hasMore := p.relocate(plan)
	plan.lacking = plan.shortfall()
	switch unchecked := p.uncheckedCopies(plan); {
	case plan.lacking == 0:
	case hasMore:
		p.notes = append(p.notes, fmt.Sprintf("Another %s is needed. No segment is deleted, because more replicas can leave than one step lists. "+
			"Enlarge the volume, or follow the other ways in --details, and then list the files and scan again.", p.model.units.Size(plan.lacking)))
	case bytesOf(unchecked) >= units.MiB: // less is not worth a scan
		p.notes = append(p.notes, p.askForLiveScan(unchecked))
	default:
		p.deleteSegments(plan)
	}
	return plan
}

// relocate adds the steps that take whole replicas off the volume without losing a record. It moves replicas to other volumes, then
// gives up followers if that is not enough, and last removes the directories that stay behind. hasMore reports that a step has
// reached [maxMoves], so that a later plan may take further replicas away.
func (p *planner) relocate(plan *plan) (hasMore bool) {
	p.need = plan.shortfall()
	if p.need == 0 { // the earlier steps free enough
		return false
	}
	// The target shrinks by what the replicas that leave have missed, and is then rounded up again, by at most a hundredth. Without a
	// margin, the last resort would delete a segment for that rest.
	var margin units.Bytes
	if p.model.roomAt(plan.at, nil).missed > 0 {
		margin = plan.goal() / 100
	}
	p.need += margin
	p.leastToMove = p.leastWorthMoving()
	notes := p.notes
	moves, _, _ := p.planMoves()
	p.notes = notes // the plan has other ways, so it does not say why no replica moves
	// Within the broker, the files move by hand. Another broker copies the replica from its leader instead.
	var local, remote []move
	var left []*replica // their directories stay behind
	for _, m := range moves {
		plan.gone = append(plan.gone, m.replica)
		if m.to.Broker == p.dir.Broker {
			local = append(local, m)
		} else {
			remote = append(remote, m)
			left = append(left, m.replica)
		}
	}
	if local != nil {
		plan.moveLocally(local)
	}
	if remote != nil {
		o := p.moveOption(remote)
		title := fmt.Sprintf("Reassign %s", replicaList(left))
		text := sentences(o.Title+".", o.Loss)
		step := newStep(StepReassign, title, sentences(text, o.Note), o.Commands...)
		step.Move = advice.MoveSteps{Note: sentences(text, o.Move.Note), Steps: o.Move.Steps}
		plan.lossless = append(plan.lossless, step)
	}
	// The reassigned replicas count as freed only in the last step, so their size is subtracted here.
	var dropped []*replica
	if rest := plan.shortfall() - bytesOf(left); rest > 0 {
		dropped = p.followersToDrop(plan, rest+margin)
	}
	if dropped != nil {
		plan.lossless = append(plan.lossless, p.dropFollowers(dropped))
		left = append(left, dropped...)
	}
	hasMore = max(len(moves), len(dropped)) >= maxMoves
	if left == nil {
		return hasMore
	}
	var paths []string
	for _, r := range left {
		paths = append(paths, r.path())
	}
	title := fmt.Sprintf("Then remove the old %s", textfmt.Plural(len(left), "copy", "copies")) //text:yes
	step := plan.onFiles(StepRemoveReplicas, title, plan.frees(bytesOf(left)), p.printer().RemoveReplicas(plan.owner(), paths))
	plan.lossless = append(plan.lossless, step)
	return hasMore
}

func (p *plan) moveLocally(moves []move) {
	var pairs [][2]string
	var size units.Bytes
	for _, m := range moves {
		pairs = append(pairs, [2]string{m.path(), m.to.Path})
		size += m.Bytes
	}
	const title = "Move replicas to another log directory"
	p.lossless = append(p.lossless, p.onFiles(StepMoveReplicas, title, p.frees(size), advice.MoveReplicas(p.owner(), pairs)))
}

func bytesOf(replicas []*replica) (size units.Bytes) {
	for _, r := range replicas {
		size += r.Bytes
	}
	return size
}

func replicaList(replicas []*replica) string {
	var names []string
	for _, r := range replicas {
		names = append(names, r.name())
	}
	return firstOf(names, 3)
}

// leastWorthMoving returns the size from which a replica of a log directory that is down frees enough to justify a command. With
// maxMoves at 50, that is a hundredth of the need. If the log directory has many small replicas, half of their average is enough. If the
// smaller ones add up to half of the need, every replica counts, because they can save segments from the last resort.
func (p *planner) leastWorthMoving() units.Bytes {
	least := min(p.need/(2*maxMoves), p.dir.Replicas/units.Bytes(2*max(len(p.dir.replicas), 1)))
	smaller := slices.DeleteFunc(slices.Clone(p.dir.replicas), func(r *replica) bool { return r.Bytes >= least })
	if bytesOf(smaller) >= p.need/2 {
		return 0
	}
	return least
}

// hasOtherCopy reports whether a running leader on another broker has all committed records of a listed replica.
func (m *model) hasOtherCopy(r *replica) bool {
	p := r.partition
	hasOtherLeader := p.Leader != nil && *p.Leader != r.Broker
	if !hasOtherLeader || !m.mayReassign(r) || len(r.Segments) == 0 {
		return false
	}
	// After lost metadata, or a recovery that emptied a segment, this replica may have records that the leader lacks.
	if valueOf(m.Broker(*p.Leader)).State != snapshot.Running || m.lostMetadata() != "" || m.wasEmptied(p) {
		return false
	}
	// A leader whose high watermark has not reached this replica's active segment has lost records. Only the last batch of that segment, of
	// up to about 1 MiB, may never have been committed.
	active := r.Segments[len(r.Segments)-1]
	return p.last() == nil || p.last().End > active.Base || p.last().End == active.Base && active.Bytes <= units.MiB
}

// uncheckedCopies returns the replicas that a plan keeps, although a broker that may run has a copy. Only that broker's answer to a scan
// shows whether the copy is complete. Without a controller, no replica can be given up.
func (p *planner) uncheckedCopies(plan *plan) []*replica {
	own := plan.at.broker.ID
	anyUnreachable := slices.ContainsFunc(p.model.Brokers, func(b snapshot.Broker) bool { return b.State == snapshot.Unreachable })
	if own < 0 || p.model.lacksController(anyUnreachable) { // without its ID, any broker of an assignment may be this one
		return nil
	}
	mayRun := func(id int32) bool { return id != own && p.model.mayRunUnasked(id) }
	return slices.DeleteFunc(slices.Clone(p.dir.replicas), func(r *replica) bool {
		part := r.partition
		if r.orphan || r.Future || valueOf(part.Leader) < 0 || slices.Contains(plan.gone, r) {
			return true
		}
		isListedElsewhere := slices.ContainsFunc(part.Logs, func(log snapshot.Log) bool { return !part.disowns(&log) && mayRun(log.Broker) })
		return !isListedElsewhere && !slices.ContainsFunc(part.Replicas, mayRun)
	})
}

// mayRunUnasked reports whether no scan has reached a broker, and nothing shows that it has stopped.
func (m *model) mayRunUnasked(id int32) bool {
	b := m.Broker(id)
	if b == nil { // only an assignment names it
		return true
	}
	hasNotAnswered := b.State == "" || b.State == snapshot.Unreachable
	isAllDown := len(b.LogDirs) > 0 && !slices.ContainsFunc(placesOf(b), func(d place) bool { return !m.isDown(d) })
	return hasNotAnswered && !isAllDown && !valueOf(m.fileOf(b)).NoProcess
}

// askForLiveScan says why no segment is deleted while some replicas may be given up instead.
func (p *planner) askForLiveScan(replicas []*replica) string {
	stable.Sort(replicas, func(a, b *replica) int { return descending(a.Bytes, b.Bytes) })
	text := fmt.Sprintf("Giving up followers may free up to %s without a loss, because other brokers have copies of %s. "+
		"No segment is deleted until a live scan reaches those brokers: run partsize scan --bootstrap-server HOST:PORT with these files.",
		p.model.units.Size(bytesOf(replicas)), replicaList(replicas))
	if p.model.hasOnlyFilesOf(p.dir.Broker) {
		return text
	}
	return sentences(text, fmt.Sprintf("If no broker answers, scan only the files of %s.", brokerName(p.dir.Broker)))
}

// hasOnlyFilesOf reports whether the input is a broker's output of collect.sh, and at most logs and properties.
func (m *model) hasOnlyFilesOf(b *snapshot.Broker) bool {
	file := m.fileOf(b)
	if file == nil {
		return false
	}
	outputs := m.in.Reading.Outputs
	return !slices.ContainsFunc(outputs, func(o inventory.Output) bool {
		isOwn := o.File == outputs[file.Output].File || o.Kind == string(kafkaconf.FormatBrokerLog) || o.Kind == string(kafkaconf.FormatProperties)
		return !isOwn || o.Broker != nil && *o.Broker != b.ID
	})
}

// mayDrop reports whether a partition still accepts writes without one of its replicas.
func (m *model) mayDrop(r *replica) bool {
	p := r.partition
	if p.topic.Internal || p.topic.Config == nil { // without its config, min.insync.replicas is unknown
		return false
	}
	if p.isMoving() || !m.hasOtherCopy(r) {
		return false
	}
	inSync := len(p.ISR)
	if slices.Contains(p.ISR, r.Broker) {
		inSync--
	}
	return inSync >= m.minInSync(p.topic)
}

// followersToDrop returns the fewest followers that free a size, or all that may be dropped.
func (p *planner) followersToDrop(plan *plan, need units.Bytes) (dropped []*replica) {
	var candidates []*replica
	for _, r := range p.dir.replicas {
		freesSpace := r.Bytes > 0 && r.Bytes >= p.leastToMove && !slices.Contains(plan.gone, r)
		if freesSpace && p.model.mayDrop(r) {
			candidates = append(candidates, r)
		}
	}
	stable.Sort(candidates, func(a, b *replica) int { return descending(a.Bytes, b.Bytes) })
	for need > 0 && len(candidates) > 0 && len(dropped) < maxMoves {
		i := bestFit(candidates, need)
		r := candidates[i]
		dropped = append(dropped, r)
		need -= r.Bytes + r.missed()
		candidates = slices.Delete(candidates, i, i+1)
	}
	plan.gone = append(plan.gone, dropped...)
	return dropped
}

// dropFollowers takes a broker out of the assignments of some partitions.
func (p *planner) dropFollowers(replicas []*replica) Step {
	plan, back := p.model.planWith(permit.Precautions{}), p.model.planWith(permit.Precautions{}) // nothing is copied to another broker
	var topics []string
	fewest := len(replicas[0].partition.Replicas)
	for _, r := range replicas {
		others := slices.DeleteFunc(slices.Clone(r.partition.Replicas), func(id int32) bool { return id == r.Broker })
		plan.Partitions = append(plan.Partitions, r.partition.assignedTo(others))
		back.Partitions = append(back.Partitions, r.partition.assignedTo(r.partition.Replicas))
		topics = appendNew(topics, r.partition.topic.Name)
		fewest = min(fewest, len(others))
	}
	title := fmt.Sprintf("Give up this broker's follower of %s", replicaList(replicas))
	text := fmt.Sprintf("No record is lost, and min.insync.replicas still holds. The replication factor falls to %d, "+
		"so restore it once the broker has room.", fewest)
	a, shown := p.reassigner().Reassign(plan, back, p.model.units, sentences(text, p.model.replicationOwner(topics)))
	step := newStep(StepDropFollowers, title, a.Note(), a.Commands...)
	step.Move = shown
	step.Undo = a.Undo
	return step
}
