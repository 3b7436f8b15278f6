package advice

import (
	"fmt"
	"maps"
	"path"
	"slices"
	"strings"

	"github.com/partsize/partsize/calc/internal/base/textfmt"
	"github.com/partsize/partsize/calc/units"
)

// This file has the commands for the files of a stopped broker. A drill on real brokers runs each as it is printed.

// whileStopped returns the condition of a command from [Broker.ifStopped], which cannot see every broker that runs.
func (b Broker) whileStopped() string {
	const user = "Run it with sudo, or as Kafka's user."
	if b.ID == nil {
		return textfmt.Sentences("Run this on the broker, only while it is stopped. It first checks the broker's lock.", user)
	}
	return textfmt.Sentences(fmt.Sprintf("Run this on broker %d, only while it is stopped. It first checks the broker's ID and lock.", *b.ID), user)
}

// checkResult prints the result of a check, and keeps its exit code.
const checkResult = " && echo OK || (echo 'Not enough room'; false)" //text:no

// CheckRoom returns a command that fails unless the volume of a path has a size free.
//
//text:no
func CheckRoom(dir string, size units.Bytes) string {
	return fmt.Sprintf("%s | awk 'END { exit $4 < %d }'"+checkResult, Command("df", "-Pk", Path(dir)), size/units.KiB)
}

// CheckRoomUnlessKept is like [CheckRoom], but requires a larger size while any of some replicas' directories still exists.
//
//text:no
func CheckRoomUnlessKept(dir string, size units.Bytes, replicas []string, larger units.Bytes) string {
	var tests []string
	for _, replica := range replicas {
		tests = append(tests, Command("test", "-e", Path(replica)))
	}
	need := fmt.Sprintf("$(%s && echo %d || echo %d)", strings.Join(tests, " || "), larger/units.KiB, size/units.KiB)
	return fmt.Sprintf("%s | awk -v need=%s 'END { exit $4 < need }'"+checkResult, Command("df", "-Pk", Path(dir)), need)
}

// CopyLogDir says how to move a whole log directory to another volume. A copy of only its replicas would lack the broker's
// identity and checkpoints.
func CopyLogDir(dir string) string {
	return fmt.Sprintf("With the broker stopped, copy all of %s with cp -a. Use the new path in server.properties, and in the check below.", dir)
}

// RemoveDeleted removes what Kafka would remove at its next start: the .deleted files of a log directory if files is set,
// and some of its -delete directories. That loses nothing on any broker, so the ID may be unknown.
func RemoveDeleted(b Broker, logDir string, files bool, dirs []string) Advice {
	var commands, paths []string
	if files { // some builds of BusyBox lack -delete
		find := statement("find", Path(logDir)+"/", "-maxdepth", "2", "-type", "f", "-name", "0*.deleted")
		commands = append(commands, find+" -exec rm -f {} +") //text:no
	}
	for _, name := range dirs {
		paths = append(paths, path.Join(logDir, name))
	}
	if paths != nil {
		commands = append(commands, removeDirs(paths))
	}
	return Advice{Commands: []string{b.ifStopped([]string{logDir}, commands...)}, Notes: []string{"Nothing is lost.", b.whileStopped()}}
}

func removeDirs(paths []string) string {
	args := []string{"-r"}
	for _, dir := range paths {
		args = append(args, Path(dir))
	}
	return statement("rm", args...)
}

// MoveReplicas moves the directories of replicas to other log directories of the same broker, as pairs of paths.
//
// It first removes the marker of a clean shutdown from each destination. With it, the broker would not recover a replica that
// was never closed. Its time index then ends in zeros, and retention deletes the active segment.
//
// Kafka: LogManager.loadLogs.
func MoveReplicas(b Broker, moves [][2]string) Advice {
	var logDirs, commands []string
	sources := map[string][]string{} // by destination
	for _, m := range moves {
		logDirs = append(logDirs, path.Dir(m[0]), m[1])
		sources[m[1]] = append(sources[m[1]], Path(m[0]))
	}
	for _, to := range slices.Sorted(maps.Keys(sources)) {
		unmark := statement("rm", "-f", Path(path.Join(to, ".kafka_cleanshutdown")))
		commands = append(commands, unmark, statement("mv", append(sources[to], Path(to)+"/")...))
	}
	return Advice{Commands: []string{b.ifStopped(logDirs, commands...)}, Notes: []string{
		"Nothing is lost. The command removes .kafka_cleanshutdown, or else retention could delete the newest records of a moved replica.",
		b.whileStopped(),
	}}
}

// RemoveReplicas removes the directories that a stopped broker has left behind after a [Printer.Reassign]. It needs the broker's ID,
// because the same path on another broker can have the last copy.
func (p Printer) RemoveReplicas(b Broker, paths []string) (a Advice) {
	if !p.MayDelete || b.ID == nil {
		return a
	}
	var logDirs []string
	for _, dir := range paths {
		logDirs = append(logDirs, path.Dir(dir))
	}
	a.Commands = []string{b.ifStopped(logDirs, removeDirs(paths))}
	a.Notes = []string{"Wait until the reassignment is complete; then nothing is lost.", b.whileStopped()}
	return a
}

// Cut is the oldest segments of a replica.
type Cut struct {
	Topic  Topic
	Path   string       // of the replica's directory
	Before units.Offset // the base offset of the first segment that stays
}

// RemoveSegments removes the oldest segments of replicas, with their indexes. loss names the records in them. ok is false
// if the rules forbid it, or if the broker's ID is unknown.
func (p Printer) RemoveSegments(b Broker, cuts []Cut, loss string) (a Advice, ok bool) {
	var logDirs, commands []string
	for _, c := range cuts {
		if !p.mayDelete(c.Topic, loss) || b.ID == nil {
			return a, false
		}
		logDirs = append(logDirs, path.Dir(c.Path))
		commands = append(commands, fmt.Sprintf(`(%s && ls | awk "/^[0-9]/ && \$0<\"%020d\"" | xargs rm -f)`, //text:no
			statement("cd", Path(c.Path)), c.Before))
	}
	a.Commands = []string{b.ifStopped(logDirs, commands...)}
	a.Loss = Lost(loss)
	a.Notes = []string{"Other brokers delete their copies too, once this one leads the partition.", b.whileStopped()}
	return a, true
}
