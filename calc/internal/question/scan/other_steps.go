package scan

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/partsize/partsize/calc/internal/markup/advice"
	"github.com/partsize/partsize/calc/internal/model/snapshot"
	"github.com/partsize/partsize/calc/units"
)

// This file has the steps for data that is not in replicas.

// moveOtherFiles returns the step for a disk that is filled by data outside the replicas. c.today is the size of that data.
func (a *adviser) moveOtherFiles(c *cause) *FirstStep {
	m, v := a.result.model, a.d.dir.volume
	if m.platform == inMSK { // Amazon MSK gives no access to the files
		return a.makeRoom()
	}
	known := m.otherDataStep(v, c.today)
	if known == nil {
		return a.removes(c, FirstCheck, fmt.Sprintf("Find out what uses the %s before you change any retention.", a.result.Units.Size(c.today)), c.finding.Cause)
	}
	freed := min(known.frees, c.today) // the listed sizes are only an upper bound
	step := a.removes(c, known.Kind, known.Text, known.Note)
	if known.Kind == FirstMoveFiles {
		step.Text = sentences(step.Text, fmt.Sprintf("That brings the disk to %s.", a.levelWithout(freed)))
	}
	step.Commands = known.Commands
	step.typed = strings.Join(known.Commands, "; ")
	// The disk is then within the usage limit, or a new scan is ok: it expects that, and the disk does not fill up at the upper end.
	step.enough = freed >= a.need || a.d.Verdict != Unknown && a.isClearedBy(freed)
	return step
}

// isClearedBy reports whether a forecast without some other data would stay within the usage limit, and raise no alarm.
func (a *adviser) isClearedBy(freed units.Bytes) bool {
	d := a.d
	if d.Capacity == nil || d.VolumePeakHigh == nil || *d.VolumePeakHigh-freed >= *d.Capacity {
		return false
	}
	expected := max(d.expectedPeak(), sum(a.result.grownUsage(d), d.dir.volume.moved.toReceive))
	return expected-freed <= a.result.model.limit().Of(*d.Capacity)
}

// dataStep is what to do about some data that is not in replicas.
type dataStep struct {
	FirstStep
	frees units.Bytes // at most
}

// otherDataStep returns the step for the largest kind of other data on a volume, or nil unless the input shows over half of a size.
func (m *model) otherDataStep(v *volume, size units.Bytes) *dataStep {
	files := m.otherFiles(v)
	closing := m.closeStep(v)
	steps := []dataStep{m.moveStep(files.movable), m.purgeStep(files.zooKeepers), closing}
	var shown units.Bytes
	for _, step := range steps {
		shown = sum(shown, step.frees)
	}
	if shown <= size/2 {
		return nil
	}
	step := slices.MaxFunc(steps, func(a, b dataStep) int { return cmp.Compare(a.frees, b.frees) })
	open := slices.DeleteFunc(m.openFilesOn(v), isLiveSegment)
	if len(open) > 0 && open[0].Bytes > size/10 && step.frees > closing.frees {
		step.Note = sentences(step.Note, fmt.Sprintf("The deleted %s is still open in %s.", m.largestEntries(asEntries(open[:1])), processesOf(open[:1])))
	}
	return &step
}

func (m *model) moveStep(entries []snapshot.Entry) dataStep {
	entries = worthMoving(entries)
	step := dataStep{frees: sizeOf(entries),
		Kind: FirstMoveFiles}
	move := "Then move the unused files off the volume."
	step.Note = "An open file frees nothing until it is closed."
	step.Commands = findLiveData(entries)
	if step.Commands != nil {
		move = sentences(liveDataStays, "Otherwise, move the unused files off the volume.")
	}
	step.Text = sentences(fmt.Sprintf("Check who uses %s.", m.largestEntries(entries)), move)
	return step
}

func (m *model) purgeStep(entries []snapshot.Entry) dataStep {
	step := dataStep{frees: sizeOf(entries),
		Kind: FirstCheck,
		Text: fmt.Sprintf("Check who uses %s. If that is ZooKeeper, set autopurge.purgeInterval=1 and autopurge.snapRetainCount=3 in its config, "+
			"and restart its servers one at a time. They then purge their old snapshots.", m.largestEntries(entries)),
		Note: "Do not move or delete ZooKeeper's files, which hold the cluster's metadata."}
	return step
}

// worthMoving returns the largest entries. The command of [findLiveData] stays short, because it gets at most ten.
func worthMoving(entries []snapshot.Entry) (kept []snapshot.Entry) {
	const mostPaths = 10
	for i, e := range largeAmong(entries) {
		if i < mostPaths || !mayHideData(e) {
			kept = append(kept, e)
		}
	}
	return kept
}

// mayHideData reports whether an entry is a line of du, which does not show what is below a name.
func mayHideData(e snapshot.Entry) bool { return e.Kind == snapshot.KindTotal }

const liveDataStays = "The command looks for the data of Kafka and ZooKeeper: a match or an error means that a directory must stay."

// findLiveData returns the command that looks for the files of a broker, a controller or ZooKeeper below some entries, or nil if ls
// has shown all that they have.
//
//text:no
func findLiveData(entries []snapshot.Entry) []string {
	var paths []string
	// meta.properties is never inside a replica, which a link in a log directory can place below any name.
	names := " -name meta.properties -o -name myid -o -name version-2 -o -name leader-epoch-checkpoint"
	for _, e := range entries {
		if mayHideData(e) {
			paths = append(paths, advice.Path(e.Name))
		}
	}
	if paths == nil {
		return nil
	}
	return []string{advice.Command("sudo find -L", paths...) + names}
}

// smallerGains names the data outside replicas that a step leaves alone, or returns "". done is the cause that it removes, or nil.
func (a *adviser) smallerGains(done *cause) string {
	var small []string
	for i := range a.causes {
		if c := &a.causes[i]; c != done && c.finding.kind == snapshot.KindStray && !c.finding.Minor {
			small = append(small, fmt.Sprintf("%s of stray replicas", a.result.Units.Size(c.today)))
		}
	}
	// A note has no room for the command that a line of du needs.
	files := slices.DeleteFunc(a.result.model.otherFiles(a.d.dir.volume).movable, mayHideData)
	// The files are named unless the step is already about them, or they are a negligible share of the disk.
	if (done == nil || done.id != NotInReplicas) && millionths(sizeOf(files), valueOf(a.d.Capacity)) >= minorBelow {
		small = append(small, a.result.model.largestEntries(files))
	}
	if small == nil {
		return ""
	}
	return fmt.Sprintf("Also check whether you can move %s off the volume.", strings.Join(small, ", and "))
}
