package scan

import (
	"fmt"
	"slices"
	"strings"

	"github.com/partsize/partsize/calc/internal/model/snapshot"
)

// This file has the steps for data that is not in replicas.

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

// smallerGains names the data outside replicas that a step leaves alone, or returns "". done is the cause that it removes, or nil.
func (a *adviser) smallerGains(done *cause) string {
	var small []string
	for i := range a.causes {
		if c := &a.causes[i]; c != done && c.finding.kind == snapshot.KindStray && !c.finding.Minor {
			small = append(small, fmt.Sprintf("%s of stray replicas", a.Units.Size(c.today)))
		}
	}
	if files := a.model.otherFiles(a.d.dir.volume); (done == nil || done.id != NotInReplicas) && millionths(sizeOf(files), valueOf(a.d.Capacity)) >= minorBelow {
		small = append(small, a.model.largestEntries(files))
	}
	if small == nil {
		return ""
	}
	return fmt.Sprintf("Also check whether you can move %s off the volume.", strings.Join(small, ", and "))
}
