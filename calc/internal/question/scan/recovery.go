package scan

import (
	"fmt"
	"slices"
	"strings"

	"github.com/partsize/partsize/calc/internal/base/textfmt"
	"github.com/partsize/partsize/calc/internal/markup/advice"
	"github.com/partsize/partsize/calc/internal/model/snapshot"
	"github.com/partsize/partsize/calc/internal/parse/gap"
	"github.com/partsize/partsize/calc/units"
)

// This file orders the steps after a failure. Restarts and producers stop first. Then come the ways that lose nothing, and
// only then a deletion. No broker starts before a check has found the room for its recovery. The commands of all steps form one
// sequence.

// outage is a failure, with its brokers and log directories grouped by the steps that they need.
type outage struct {
	model *model
	*Failure
	on platform

	failed  []*snapshot.Broker // they need a start or a restart
	unseen  []*snapshot.Broker // those of them with a volume that was not measured
	short   []place            // their log directories that lack room, one per volume
	serving []place            // full log directories of the other brokers
	plans   []*plan            // one for each of short
	steps   []Step
}

func (m *model) newOutage(f *Failure) *outage {
	o := &outage{model: m, Failure: f, on: m.platform}
	for i := range m.Brokers {
		b := &m.Brokers[i]
		// If the controller is silent, an unreachable broker may be a node of the lost quorum.
		if m.hasFailed(b) || f.NoController && b.State == snapshot.Unreachable {
			o.addFailed(b)
			continue
		}
		for _, d := range placesOf(b) {
			if m.isFull(d) {
				o.serving = append(o.serving, d)
			}
		}
	}
	return o
}

func (o *outage) addFailed(b *snapshot.Broker) {
	o.failed = append(o.failed, b)
	dirs := placesOf(b)
	// The room for a start follows from a listing of the replicas, and from the free space of every log directory.
	if b.Listing == "" || dirs == nil || slices.ContainsFunc(dirs, func(d place) bool { return !d.isMeasured() }) {
		o.unseen = append(o.unseen, b)
	}
	for _, d := range dirs {
		if o.model.lacksRoom(d) && !slices.ContainsFunc(o.short, d.sharesVolume) {
			o.short = append(o.short, d)
		}
	}
}

// recoverySteps returns the steps after a failure. asked are the plans that --free has asked for.
func (m *model) recoverySteps(f *Failure, asked []*plan) []Step {
	o := m.newOutage(f)
	o.plans = asked
	// Every volume that lacks room gets a plan, unless --free has made one for it.
	for _, d := range o.short {
		switch {
		case slices.ContainsFunc(o.plans, func(p *plan) bool { return p.at.sharesVolume(d) }):
		// A plan can stop its broker, and stopping several at once could take partitions offline. So after the first plan, a broker that is
		// known to run gets an empty one, which only enlarges its volume.
		case o.plans != nil && isRunning(d.broker):
			o.plans = append(o.plans, m.emptyPlan(d, 0))
		default:
			o.plans = append(o.plans, m.newPlan(d, 0))
		}
	}
	// A lost quorum, a partition without a leader and a broker's log each show a failure without showing the node. If a full log directory
	// is still online (serving), the logged error is attributed to it, and implies no further node.
	isOnlyLogged := o.serving == nil && m.logShowsFailure()
	hasSigns := f.NoController || len(f.Leaderless) > 0 || isOnlyLogged
	hidden := o.failed == nil && hasSigns // some node has failed, but not one that the input shows
	unknown := hidden || o.unseen != nil  // some volume that a start needs was not measured

	// Lost metadata alone involves no failed broker and no full disk, so it needs no stop of restarts or producers.
	if o.failed != nil || hidden || o.serving != nil {
		o.add(m.afterCheck(o.on.stopRestarts(o.which(), o.allStopped(), len(f.Full)+len(o.short) > 0 || m.logShowsFullDisk())))
	}
	if f.LostMetadata {
		o.add(saveStrays())
	}
	if o.serving != nil { // a full log directory that is still online fails at its next write, so it comes first
		o.makeRoomWhileServing()
	}
	if o.failed == nil && !hidden { // no broker needs a start
		if o.serving != nil {
			o.add(o.checkRoom(o.serving, o.largestRoom(o.serving)), o.on.removeCause())
		}
		return o.steps
	}
	if unknown {
		o.lookAtDisks()
	}
	o.makeRoom()
	if o.plans == nil && !unknown { // every volume was measured and has room, so the cause is not space
		o.add(o.repair())
		for _, b := range o.failed {
			for _, d := range placesOf(b) {
				if o.model.isDown(d) {
					o.add(o.checkRoom([]place{d}, o.model.roomSize(o.model.roomAt(d, nil))))
				}
			}
		}
	}
	o.checkPlans()
	if o.serving != nil {
		o.add(o.checkRoom(o.serving, o.largestRoom(o.serving)))
	}
	if unknown {
		o.checkUnseenRoom()
	}
	o.start()
	o.add(o.on.removeCause())
	return o.steps
}

func (o *outage) add(steps ...Step) { o.steps = append(o.steps, steps...) }

// repair returns the step for brokers that have room for a start.
func (o *outage) repair() Step {
	if o.model.anyMayHaveStopped() && !o.model.logShowsFailure() && len(o.Offline) == 0 { // nothing shows an error, and the stop may be planned
		return newStep(StepRepair, "Look for an error in the broker's server.log",
			`The volume has room for a start. After "No space left on device", make more room first, or the error returns.`)
	}
	return newStep(StepRepair, "Fix the error in the broker's server.log", "The volume has room for a start. If you have just made that room, skip this step.")
}

// which names the nodes that must not start yet.
func (o *outage) which() string {
	switch {
	case o.failed != nil:
		return brokerNames(slices.Concat(o.failed, brokersOf(o.serving)))
	case o.NoController:
		return "the controllers"
	case len(o.Leaderless) > 0:
		return fmt.Sprintf("the brokers that store %s", firstOf(o.Leaderless, 2))
	case o.serving == nil: // only a log shows the failure
		return "the broker"
	}
	return brokerNames(brokersOf(o.serving))
}

func (o *outage) allStopped() bool {
	return o.failed != nil && o.serving == nil && !slices.ContainsFunc(o.failed, func(b *snapshot.Broker) bool { return !o.model.hasEnded(b) })
}

func (o *outage) largestRoom(dirs []place) (largest units.Bytes) {
	for _, d := range dirs {
		largest = max(largest, o.model.roomSize(o.model.roomAt(d, nil)))
	}
	return largest
}

func brokersOf(dirs []place) (brokers []*snapshot.Broker) {
	for _, d := range dirs {
		if !slices.Contains(brokers, d.broker) {
			brokers = append(brokers, d.broker)
		}
	}
	return brokers
}

// placeList names all of some log directories, such as "/data on brokers 1 and 2".
func placeList(dirs []place) string {
	var names []string
	for _, d := range dirs {
		same := slices.DeleteFunc(slices.Clone(dirs), func(other place) bool { return other.Path != d.Path || other.broker.ID < 0 })
		if d.broker.ID < 0 {
			names = appendNew(names, d.name())
		} else {
			names = appendNew(names, fmt.Sprintf("%s on %s", shownPath(d.Path), brokerNames(brokersOf(same))))
		}
	}
	return textfmt.And(names)
}

func otherWays(d place) string { return fmt.Sprintf("--free SIZE --on %s shows other ways.", d.flag()) }

func (o *outage) makeRoomWhileServing() {
	step := o.on.enlarge(placeList(o.serving), o.model.units.Size(o.largestRoom(o.serving)))
	step.Text = sentences("The next write takes the log directory offline.", step.Text)
	if !o.serving[0].isServed() { // only files show it, and they do not show whether the broker runs
		step.Text = sentences(step.Text, "If the broker has already stopped, start it only with that much room.")
	}
	if o.model.in.Free == 0 { // the user has not used --free yet
		step.Text = sentences(step.Text, otherWays(o.serving[0]))
	}
	o.add(step)
}

// lookAtDisks adds the steps for volumes that may or may not be full.
func (o *outage) lookAtDisks() {
	title := "Check whether the disk is full"
	// If df already shows that all these brokers lack room, only a listing is missing, and their plans have the step that enlarges them.
	// Without any such broker, the failed nodes are not in the input, so nothing is known about their disks.
	isKnownFull := o.unseen != nil && !slices.ContainsFunc(o.unseen, o.mayHaveRoom)
	if isKnownFull {
		title = "Find out how much room a start needs"
	}
	enlarge := o.on.enlarge("", "")
	switch {
	case o.on == inMSK: // there is no shell to list the files
		enlarge.Text = sentences("KafkaDataLogsDiskUsed in CloudWatch shows that.", enlarge.Text)
	case o.unseen == nil: // the input does not show the failed nodes, so the paths are those in the logs
		text := fmt.Sprintf("Run this on %s, and add the files to the scan.", o.which())
		if o.NoController {
			text = "Run this on each controller, and add the files to the scan."
		}
		b := &snapshot.Broker{ID: -1}
		for _, dir := range o.model.loggedDirs() {
			b.LogDirs = append(b.LogDirs, snapshot.LogDir{Path: dir})
		}
		o.add(o.listFiles(title, text, b))
	default:
		b := o.unseen[0]
		text := fmt.Sprintf("Run this on %s, and add the file to the scan.", brokerName(b))
		if len(o.unseen) > 1 {
			text = sentences(text, fmt.Sprintf("Do the same for %s.", brokerNames(o.unseen[1:])))
		}
		o.add(o.listFiles(title, text, b))
	}
	if isKnownFull {
		return
	}
	if o.on != inMSK { // there, the user has no access to server.log
		enlarge.Text = sentences(enlarge.Text, "If it is not full, fix the error in server.log.")
	}
	o.add(enlarge)
}

// mayHaveRoom reports whether a broker has no volume that is known to lack room, or one that was not measured.
func (o *outage) mayHaveRoom(b *snapshot.Broker) bool {
	return !slices.Contains(brokersOf(o.short), b) || slices.ContainsFunc(placesOf(b), func(d place) bool { return !d.isMeasured() })
}

// listFiles returns the step that shows a broker's log directories and volumes.
func (o *outage) listFiles(title, text string, b *snapshot.Broker) Step {
	if o.on.isKubernetes() { // collect.sh needs the broker's properties file, which a temporary pod does not have
		return newStep(StepListFiles, title, sentences(text, o.on.shell()), listingCommand(b))
	}
	return newStep(StepListFiles, title, text, gap.Collect().Text, o.on.collectCommand(b, retry{}))
}

// listingCommand returns the command that lists a broker's log directories and volumes.
func listingCommand(b *snapshot.Broker) string {
	var paths []string
	for _, d := range b.LogDirs {
		paths = append(paths, advice.Path(shownPath(d.Path)))
	}
	if paths == nil { // a scan gets no paths from a stopped broker
		paths = []string{"LOG_DIRS"}
	}
	file := "broker.txt"
	if b.ID >= 0 {
		file = fmt.Sprintf("broker-%d.txt", b.ID)
	}
	args := []string{"-lR", "--full-time"}
	for _, path := range paths {
		if strings.HasPrefix(path, "/") { // without the final slash, ls would show only a symbolic link
			path = strings.TrimSuffix(path, "/") + "/"
		}
		args = append(args, path)
	}
	ls := advice.Command("ls", args...)
	df := advice.Command("df", append([]string{"-B1"}, paths...)...)
	return fmt.Sprintf("(%s; %s) > %s", ls, df, file) //text:no
}

// stop returns the step that stops some brokers.
func (o *outage) stop(brokers []*snapshot.Broker) Step {
	effect, blocked := o.model.stopEffect(brokers[0])
	title := fmt.Sprintf("Stop %s", brokerNames(brokers))
	switch {
	case len(brokers) > 1: // the effect is calculated for one stopped broker, and does not hold for several
		return newStep(StepStop, title, sentences("Do this for each that still runs.", o.on.stop(), "Partitions that have too few other replicas then reject writes."))
	case blocked != nil:
		title = fmt.Sprintf("Stop %s, which blocks writes to %s", brokerNames(brokers), firstOf(blocked, 1))
	}
	return newStep(StepStop, title, sentences(o.on.stop(), effect))
}

// checkRoom returns the step that checks that each of dirs has at least size free.
func (o *outage) checkRoom(dirs []place, size units.Bytes) Step {
	title := fmt.Sprintf("Check that %s is free in %s", o.model.units.Size(size), placeList(dirs))
	step := newStep(StepCheckRoom, title, o.on.shell())
	if slices.ContainsFunc(dirs, func(d place) bool { return o.model.roomAt(d, nil).copies > 0 }) {
		step.Text = sentences("The log cleaner needs room too, because it repeats its unfinished copy (.log.cleaned) after the start.", step.Text)
	}
	for _, d := range dirs {
		if o.on != inMSK { // it has no shell
			step.Commands = appendNew(step.Commands, advice.CheckRoom(d.Path, size))
		}
	}
	return step
}

// checkRoomAfter adds the check that follows a plan. The user may skip the steps that take replicas away. Those replicas then
// copy what they have missed, which needs more room.
func (o *outage) checkRoomAfter(p *plan) {
	step := o.checkRoom([]place{p.at}, p.left())
	if kept := o.model.roomAt(p.at, nil); kept.afterStart() > o.model.roomAt(p.at, p.gone).afterStart() && step.Commands != nil {
		var paths []string
		for _, r := range p.gone {
			paths = append(paths, r.path())
		}
		larger := o.model.roomSize(kept)
		step.Commands = []string{advice.CheckRoomUnlessKept(p.at.Path, p.left(), paths, larger)}
		step.Text = sentences(fmt.Sprintf("With %s still there, the command requires %s.",
			replicaList(p.gone), o.model.units.Size(larger)), step.Text)
	}
	o.add(step)
}

// checkUnseenRoom adds the check for volumes that were not measured or listed. Without their capacity, it asks for the largest reserve.
func (o *outage) checkUnseenRoom() {
	size := o.model.roomSize(room{reserve: maxVolumeReserve})
	for _, b := range o.unseen {
		size = max(size, o.model.roomSize(o.model.unseenRoom(b)))
	}
	title := fmt.Sprintf("Check that each log directory has %s free, plus what it has missed", o.model.units.Size(size))
	if o.failed == nil && o.NoController {
		title = fmt.Sprintf("Check that each metadata log directory has %s free", o.model.units.Size(size))
	}
	text := "A scan with the listing prints the exact size and a command."
	// Amazon MSK gives no listing, and a scan calculates the room only for brokers.
	if o.on == inMSK || o.failed == nil && o.NoController {
		text = ""
	}
	o.add(newStep(StepCheckRoom, title, text))
}

// start adds the steps that start the stopped brokers, and that restart the running ones.
func (o *outage) start() {
	var stopped, running []*snapshot.Broker
	for _, b := range o.failed {
		if isRunning(b) && !o.stops(b) { // otherwise it is down, or an earlier step has stopped it
			running = append(running, b)
		} else {
			stopped = append(stopped, b)
		}
	}
	var caution string // only the first step has it
	if o.NoController {
		caution = "A majority of the controllers must run. Never format their storage again."
	} else if len(o.Leaderless) > 0 {
		caution = "Partitions without a leader return with their broker. Do not force an unclean election, which loses records."
	}
	if stopped != nil || o.failed == nil { // without a failed broker, the step is for the nodes that the input does not show
		which := o.which()
		if stopped != nil {
			which = brokerNames(stopped)
		}
		var restart string
		// Files do not show whether a broker runs (State is ""). With several log directories, it outlives the failure of one, and a start
		// alone would leave that directory offline. No restart is needed if its process is known to have ended, or if a step has stopped it.
		if i := slices.IndexFunc(stopped, func(b *snapshot.Broker) bool { return b.State == "" && !o.model.hasEnded(b) && !o.stops(b) }); i >= 0 {
			effect, _ := o.model.stopEffect(stopped[i])
			restart = sentences(textfmt.Plural(len(stopped), "If it still runs, restart it.", "Restart any that still runs, one at a time."), effect)
		}
		o.add(newStep(StepStart, fmt.Sprintf("Only then start %s", which), sentences(o.model.recoveryLoss(stopped...), o.on.start(false), restart, caution)))
		caution = ""
	}
	for _, b := range running {
		effect, blocked := o.model.stopEffect(b)
		title := fmt.Sprintf("Only then restart %s", brokerName(b))
		if blocked != nil {
			title = fmt.Sprintf("Only then restart %s, which blocks writes to %s", brokerName(b), firstOf(blocked, 1))
		}
		o.add(newStep(StepRestart, title, sentences(o.model.recoveryLoss(b), "A log directory stays offline until then.", o.on.start(true), effect, caution)))
		caution = ""
	}
}
