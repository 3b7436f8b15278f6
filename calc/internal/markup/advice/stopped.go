package advice

import (
	"fmt"
	"slices"
	"strings"

	"github.com/partsize/partsize/calc/internal/markup/quote"
)

// This file has the check that precedes every change of a broker's files. All brokers usually have the same paths, and a host can have
// several, so the command itself must find out where it runs.

// Broker is what is known about the owner of some log directories.
type Broker struct {
	ID      *int32 // nil if it is unknown
	Cluster string // the cluster's ID, or ""
}

// The parts of [Broker.ifStopped]. $dir is a log directory. No space is between double quotes, unless it is in $( ), because a terminal's
// layout can break the line there.
//
//text:no
const (
	defineRefuse = `refuse() { echo "$1" >&2; exit 1; }`
	metaFile     = `"$dir/meta.properties"`

	// A container sees only its own locks, so the list is empty in a temporary pod.
	canReadLocks = `cat /proc/locks >/dev/null || refuse 'Cannot check for a running broker'`

	// The first log directory sets $first.
	hasSameIDs = `ids=$(grep -E '^(node|broker|cluster)\.id=' ` + metaFile + ` | sort); ` +
		`[ -n "$ids" ] && [ "$ids" = "${first:=$ids}" ] || refuse 'Not the log directories of one broker'`

	// lockedFile prints how the name of .lock ends in /proc/locks, which has major:minor:inode. Fresh volumes have equal inode numbers, so
	// it keeps the last byte of the minor number too. It does not if the major number is 0, as with Btrfs, where stat can report another
	// device than /proc/locks.
	lockedFile = `stat -c %D:%i "$dir/.lock" | sed -E 's/^(.*000)?.?.:/:/; s/.*(..:)/\1/'`

	// A clean shutdown removes .lock, and a crash leaves it unlocked. flock would not see Kafka's kind of lock.
	//
	// Kafka: LogManager.lockLogDirs.
	isReleased = `[ ! -e "$dir/.lock" ] || ! grep "$(` + lockedFile + `)"' ' /proc/locks || refuse 'The broker is running'`
)

// ifStopped returns one command that runs others, until one fails. It runs none unless all log directories belong to the broker, and no
// process has locked them. It is a subshell, so that a refusal does not end the user's shell.
//
// It does not see a broker in another container, or one that has unlocked a failed log directory and still runs.
//
//text:no
func (b Broker) ifStopped(logDirs []string, commands ...string) string {
	parts := []string{defineRefuse, canReadLocks}
	var dirs, checks []string
	for _, dir := range slices.Compact(slices.Sorted(slices.Values(logDirs))) {
		dirs = append(dirs, quote.Shell(Path(dir)))
	}
	if b.ID != nil {
		checks = append(checks, fmt.Sprintf(`grep -qxE '(node|broker)\.id=%d' %s || refuse 'Not broker %[1]d'`, *b.ID, metaFile))
	}
	if b.Cluster != "" { // old releases do not store it
		checks = append(checks, fmt.Sprintf(`! grep '^cluster\.id=' %s | grep -vxF %s || refuse 'Another cluster'`,
			metaFile, quote.Shell("cluster.id="+b.Cluster)))
	}
	if len(dirs) > 1 && (b.ID == nil || b.Cluster == "") {
		parts = append(parts, "first=")
		checks = append(checks, hasSameIDs)
	}
	checks = append(checks, isReleased)
	loop := fmt.Sprintf("for dir in %s; do %s; done", strings.Join(dirs, " "), strings.Join(checks, "; "))
	parts = append(parts, loop, strings.Join(commands, " && "))
	return "(" + strings.Join(parts, "; ") + ")"
}
