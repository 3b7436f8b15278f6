package advice

import (
	"fmt"
	"path"
	"slices"
	"strings"

	"github.com/partsize/partsize/calc/internal/markup/quote"
)

// This file has the check that precedes every change of a broker's files. All brokers usually have the same paths, and a host can have
// several, so the command itself must find out where it runs.

// Broker is what is known about the owner of some log directories.
type Broker struct {
	ID      *int32   // nil if it is unknown
	Cluster string   // the cluster's ID, or ""
	LogDirs []string // all that are known
}

// The statements of [Broker.ifStopped]. $dir is a log directory. They have no single quotes, because the whole script is between those.
//
//text:no
const (
	defineRefuse = `refuse() { echo "$1" >&2; exit 1; }`

	// A container sees only its own locks, so the list is empty in a temporary pod.
	canReadLocks = `cat /proc/locks >/dev/null ||
  refuse "Cannot check for a running broker"`

	// cat prints the reason, such as a denied permission.
	canReadIDs = `meta=$dir/meta.properties
cat "$meta" >/dev/null || refuse "Cannot read $meta"`

	hasID       = `grep -qxE "(node|broker)\.id=%d" "$meta" || refuse "Not broker %[1]d"`
	isInCluster = `! grep "^cluster\.id=" "$meta" |
  grep -vxF %s ||
  refuse "Another cluster"`

	// The first log directory sets $first.
	hasSameIDs = `ids=$(grep -E "^(node|broker|cluster)\.id=" "$meta" | sort)
[ -n "$ids" ] && [ "$ids" = "${first:=$ids}" ] ||
  refuse "Not the log directories of one broker"`

	// A clean shutdown removes .lock, and a crash leaves it unlocked. flock would not see Kafka's kind of lock. A dead disk shows no
	// .lock either, so it does not block a change in another log directory.
	//
	// $lock is how the file's name ends in /proc/locks, which has major:minor:inode. Fresh volumes have equal inode numbers, so it keeps
	// the last byte of the minor number too. It does not if the major number is 0, as with Btrfs, where stat can report another device
	// than /proc/locks.
	//
	// Kafka: LogManager.lockLogDirs.
	isReleased = `[ -e "$dir/.lock" ] || continue
lock=$(stat -c %D:%i "$dir/.lock" |
  sed -E "s/^(.*000)?.?.:/:/; s/.*(..:)/\1/")
! grep "$lock " /proc/locks || refuse "The broker is running"`
)

// ifStopped returns one command that makes some changes, until one fails. They are statements, as from [statement]. It makes none unless
// the log directories that they touch belong to the broker, and no process has locked any of the broker's. A broker unlocks a log
// directory that has failed, and keeps running with the others. The command does not see a broker in another container.
//
// The command is a call of sh, so that sudo can precede it, and a refusal does not end the user's shell. The changes are one list, which
// ends with the parenthesis that the first line opens. So a paste that lacks either end is a syntax error, and changes nothing.
//
//text:no
func (b Broker) ifStopped(touched []string, changes ...string) string {
	touched = distinct(touched)
	all := distinct(slices.Concat(touched, b.LogDirs))
	script := []string{defineRefuse, canReadLocks}
	var checks []string
	if b.ID != nil {
		checks = append(checks, fmt.Sprintf(hasID, *b.ID))
	}
	if b.Cluster != "" { // old releases do not store it
		checks = append(checks, fmt.Sprintf(isInCluster, quote.InScript("cluster.id="+b.Cluster)))
	}
	if len(touched) > 1 && (b.ID == nil || b.Cluster == "") {
		script = append(script, "first=")
		checks = append(checks, hasSameIDs)
	}
	if checks != nil {
		checks = slices.Insert(checks, 0, canReadIDs)
	}
	if checks != nil && len(all) > len(touched) { // the other log directories may be unreadable
		script = append(script, forEachDir(touched, checks))
		checks = nil
	}
	script = append(script, forEachDir(all, append(checks, isReleased)), strings.Join(changes, " &&\n"))
	return "sh -c '(\n" + strings.ReplaceAll(indented(script), "'", `'\''`) + ")'"
}

func distinct(dirs []string) (cleaned []string) {
	for _, dir := range dirs {
		cleaned = append(cleaned, path.Clean(dir))
	}
	slices.Sort(cleaned)
	return slices.Compact(cleaned)
}

//text:no
func forEachDir(dirs, statements []string) string {
	var paths []string
	for _, dir := range dirs {
		paths = append(paths, Path(dir))
	}
	return statement("for dir in", paths...) + "; do\n" + indented(statements) + "\ndone"
}

func indented(statements []string) string {
	return "  " + strings.ReplaceAll(strings.Join(statements, "\n"), "\n", "\n  ")
}

// statement is [Command] for the script of [Broker.ifStopped].
func statement(program string, args ...string) string {
	return withArguments(program, args, quote.InScript)
}
