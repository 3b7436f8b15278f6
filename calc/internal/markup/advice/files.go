package advice

import (
	"fmt"
	"path"
	"slices"
	"strings"

	"github.com/partsize/partsize/calc"
)

// This file has the commands for the files of a stopped broker. A drill on real brokers runs each as it is printed.

const whileStopped = "Run this on the broker, only while it is stopped."

// checkResult prints the result of a check, and keeps its exit code.
const checkResult = " && echo OK || (echo 'Not enough room'; false)" //text:no

// CheckRoom returns a command that fails unless the volume of a path has a size free.
//
//text:no
func CheckRoom(dir string, size calc.Bytes) string {
	return fmt.Sprintf("%s | awk 'END { exit $4 < %d }'"+checkResult, Command("df", "-Pk", Path(dir)), size/calc.KiB)
}

// CheckRoomUnlessKept is like [CheckRoom], but requires a larger size while any of some replicas' directories still exists.
//
//text:no
func CheckRoomUnlessKept(dir string, size calc.Bytes, replicas []string, larger calc.Bytes) string {
	var tests []string
	for _, replica := range replicas {
		tests = append(tests, Command("test", "-e", Path(replica)))
	}
	need := fmt.Sprintf("$(%s && echo %d || echo %d)", strings.Join(tests, " || "), larger/calc.KiB, size/calc.KiB)
	return fmt.Sprintf("%s | awk -v need=%s 'END { exit $4 < need }'"+checkResult, Command("df", "-Pk", Path(dir)), need)
}

// CopyLogDir says how to move a whole log directory to another volume. A copy of only its replicas would lack the broker's
// identity and checkpoints.
func CopyLogDir(dir string) string {
	return fmt.Sprintf("With the broker stopped, copy all of %s with cp -a. Use the new path in server.properties, and in the check below.", dir)
}

// RemoveDeleted removes what Kafka would remove at its next start: the .deleted files of a log directory if files is set,
// and some of its -delete directories.
func RemoveDeleted(logDir string, files bool, dirs []string) Advice {
	a := Advice{Notes: []string{"Nothing is lost.", whileStopped}}
	if files {
		find := Command("find", Path(logDir)+"/", "-maxdepth", "2", "-type", "f", "-name", "0*.deleted", "-delete")
		a.Commands = append(a.Commands, find)
	}
	for _, name := range dirs {
		a.Commands = append(a.Commands, Command("rm", "-r", Path(path.Join(logDir, name))))
	}
	return a
}

// MoveReplicas moves the directories of replicas to other log directories of the same broker, as pairs of paths.
//
// It first removes the marker of a clean shutdown from each destination. With it, the broker would not recover a replica that
// was never closed. Its time index then ends in zeros, and retention deletes the active segment.
//
// Kafka: LogManager.loadLogs.
func MoveReplicas(moves [][2]string) Advice {
	a := Advice{Notes: []string{
		"Nothing is lost if you run all commands. Without the first, the broker skips the recovery of a moved replica, " +
			"and retention can delete its newest records.",
		whileStopped,
	}}
	for _, m := range moves {
		unmark := Command("rm", "-f", Path(path.Join(m[1], ".kafka_cleanshutdown")))
		if !slices.Contains(a.Commands, unmark) {
			a.Commands = append(a.Commands, unmark)
		}
	}
	if len(a.Commands) > 1 {
		a.Commands = []string{strings.Join(a.Commands, " && ")}
	}
	for _, m := range moves {
		a.Commands = append(a.Commands, Command("mv", Path(m[0]), Path(m[1])+"/"))
	}
	return a
}

// RemoveReplicas removes the directories that a stopped broker has left behind after a [Printer.Reassign].
func (p Printer) RemoveReplicas(paths []string) (a Advice) {
	if !p.MayDelete {
		return a
	}
	a.Notes = []string{"Wait until the reassignment is complete; then nothing is lost.", whileStopped}
	for _, dir := range paths {
		a.Commands = append(a.Commands, Command("rm", "-r", Path(dir)))
	}
	return a
}

// Cut is the oldest segments of a replica.
type Cut struct {
	Topic  Topic
	Path   string      // of the replica's directory
	Before calc.Offset // the base offset of the first segment that stays
}

// RemoveSegments removes the oldest segments of replicas, with their indexes. loss names the records in them. ok is false
// if the rules forbid it.
func (p Printer) RemoveSegments(cuts []Cut, loss string) (a Advice, ok bool) {
	for _, c := range cuts {
		if !p.mayDelete(c.Topic, loss) {
			return Advice{}, false
		}
		a.Commands = append(a.Commands, fmt.Sprintf(`(%s && ls | awk '/^[0-9]/ && $0 < "%020d"' | xargs rm -f)`, //text:no
			Command("cd", Path(c.Path)), c.Before))
	}
	a.Loss = Lost(loss)
	a.Notes = []string{"Other brokers delete their copies too, once this one leads the partition.", whileStopped}
	return a, true
}
