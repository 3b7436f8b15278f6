package placement

import (
	"errors"
	"slices"
	"strings"

	"github.com/partsize/partsize/calc/internal/model/hashorder"
	"github.com/partsize/partsize/calc/units"
)

// Config is a broker's configuration at startup.
type Config struct {
	Version          units.Version
	LogDirs          []string     // paths in configuration order, as in [LogDirs].Paths
	Cordoned         []string     // texts that are compared with the paths; before 4.3 without effect
	DeleteDelay      units.Millis // log.segment.delete.delay.ms, ≥ 0
	InitialTaskDelay units.Millis // log.initial.task.delay.ms, ≥ 0
}

// Defaults of [Config].
const (
	DefaultDeleteDelay      = units.Minute
	DefaultInitialTaskDelay = 30 * units.Second
)

// Broker models a broker's LogManager: the log directory of each partition, and the logs that await
// deletion. Its clock only moves in [Broker.Advance]. Operations that Kafka rejects return a
// [*Refusal]. After its last log directory fails the broker halts, and only its accessors may be
// called.
type Broker struct {
	version    units.Version
	deleteWait units.Millis
	taskWait   units.Millis

	configured []string
	live       []string // in configuration order
	cordoned   map[string]bool
	running    bool
	now        units.Millis

	known []string // every directory ever named, in order
	disks map[string]*disk

	current, future map[Partition]string
	counts          map[string]int
	preferred       map[Partition]string
	blocked         map[blockedName]bool
	failing         []string // directories with an error that is not handled yet
	failed          []string // taken offline by the last call

	queue   []removal
	task    units.Millis // when the removal task runs next
	removed int          // directories that were ever renamed, which is the id of the next

	among []string
}

type blockedName struct {
	p   Partition
	dir string
}

// disk is the content of a log directory, online or not.
type disk struct {
	live, future map[Partition]bool
	deleted      map[int]string // by their id, the names of -delete directories
	stray        []string
}

func newDisk() *disk {
	return &disk{live: map[Partition]bool{}, future: map[Partition]bool{}, deleted: map[int]string{}}
}

// removal is a -delete directory in the queue.
type removal struct {
	marked units.Millis
	dir    string
	id     int
}

// errDown is returned for a step of a broker that does not run.
var errDown = errors.New("the broker is not running")

// NewBroker starts a broker on empty directories. The error is a [*Refusal]: no directory, or one twice.
func NewBroker(c Config) (*Broker, error) {
	b := &Broker{
		version: c.Version, deleteWait: c.DeleteDelay, taskWait: c.InitialTaskDelay,
		configured: slices.Clone(c.LogDirs), cordoned: map[string]bool{}, disks: map[string]*disk{},
		blocked: map[blockedName]bool{}, preferred: map[Partition]string{},
	}
	for _, text := range c.Cordoned {
		b.cordoned[text] = true
	}
	for _, dir := range c.LogDirs {
		b.know(dir)
	}
	return b, b.start(Start{})
}

func (b *Broker) know(dir string) {
	if b.disks[dir] == nil {
		b.known = append(b.known, dir)
		b.disks[dir] = newDisk()
	}
}

// Start describes the conditions of a restart.
type Start struct {
	Offline []string    // directories that cannot be used
	Stray   []Partition // partitions that are no longer this broker's
}

// start loads what the directories hold.
func (b *Broker) start(s Start) error {
	b.live, b.queue, b.failing, b.failed = nil, nil, nil, nil
	b.current, b.future, b.counts = map[Partition]string{}, map[Partition]string{}, map[string]int{}
	clear(b.preferred)
	b.running = false
	for i, dir := range b.configured {
		if slices.Contains(b.configured[:i], dir) {
			return refuse(kafkaException, "Duplicate log directory found", "Duplicate log directory found: %s", strings.Join(b.configured, ", "))
		}
		if !slices.Contains(s.Offline, dir) {
			b.live = append(b.live, dir)
		}
	}
	if len(b.live) == 0 {
		return refuse(illegalState, "halt", "halt 1: none of the log directories can be used")
	}
	b.task = b.now + b.taskWait
	for _, dir := range b.live {
		if err := b.load(dir, s.Stray); err != nil {
			return err
		}
	}
	b.running = true
	return nil
}

// load reads one directory.
func (b *Broker) load(dir string, stray []Partition) error {
	d := b.disks[dir]
	ids := make([]int, 0, len(d.deleted))
	for id := range d.deleted {
		ids = append(ids, id)
	}
	slices.Sort(ids)
	for _, id := range ids {
		b.queue = append(b.queue, removal{b.now, dir, id})
	}
	for _, p := range d.partitions() {
		for _, future := range []bool{false, true} {
			on, logs := b.side(dir, future)
			switch at, there := logs[p]; {
			case !on[p]:
			case slices.Contains(stray, p):
				b.setStray(dir, p, future)
			case there:
				return refuse(illegalState, "Duplicate log directories",
					"Duplicate log directories for %s are found in both %s and %s", p, at, dir)
			default:
				logs[p] = dir
				b.counts[dir]++
			}
		}
	}
	return nil
}

// partitions is the partitions of a directory, in order.
func (d *disk) partitions() []Partition {
	all := make([]Partition, 0, len(d.live)+len(d.future))
	for p := range d.live {
		all = append(all, p)
	}
	for p := range d.future {
		if !d.live[p] {
			all = append(all, p)
		}
	}
	slices.SortStableFunc(all, func(a, b Partition) int { return comparePartitions(a, b) })
	return all
}

// side is the current or the future logs: those on a directory's disk, and where the broker has each.
func (b *Broker) side(dir string, future bool) (on map[Partition]bool, logs map[Partition]string) {
	if future {
		return b.disks[dir].future, b.future
	}
	return b.disks[dir].live, b.current
}

// Restart stops the broker cleanly and starts it again. Preferred log directories are forgotten,
// and pending deletions restart their delay. The error is a [*Refusal] if all log directories are
// offline or a log exists in two of them.
func (b *Broker) Restart(s Start) error { return b.start(s) }

// AddDir restarts the broker with another log directory at position at of log.dirs; a negative
// position appends it.
func (b *Broker) AddDir(dir string, at int, s Start) error {
	if at < 0 || at > len(b.configured) {
		at = len(b.configured)
	}
	b.know(dir)
	b.configured = slices.Insert(b.configured, at, dir)
	return b.start(s)
}

// RemoveDir restarts the broker without a log directory. The logs in it are kept, and are loaded
// again if it is added back.
func (b *Broker) RemoveDir(dir string, s Start) error {
	at := slices.Index(b.configured, dir)
	if at < 0 {
		return errors.New(dir + " is not in log.dirs")
	}
	b.configured = slices.Delete(b.configured, at, at+1)
	return b.start(s)
}

// Running reports false after the last log directory failed or a start failed.
func (b *Broker) Running() bool { return b.running }

// Now returns the time since the first start.
func (b *Broker) Now() units.Millis { return b.now }

// Configured returns the log directories in configuration order.
func (b *Broker) Configured() []string { return slices.Clone(b.configured) }

// Live returns the online log directories in configuration order.
func (b *Broker) Live() []string { return slices.Clone(b.live) }

// Known returns every log directory that was ever configured, in order of appearance.
func (b *Broker) Known() []string { return slices.Clone(b.known) }

// Failed returns the log directories that the last call took offline, in configuration order.
func (b *Broker) Failed() []string { return b.failed }

// Count returns the number of current and future logs in a log directory, as Kafka counts them.
func (b *Broker) Count(dir string) int { return b.counts[dir] }

// Log returns the log directory of a partition's current log.
func (b *Broker) Log(p Partition) (dir string, ok bool) { dir, ok = b.current[p]; return dir, ok }

// FutureLog returns the log directory of a partition's future log.
func (b *Broker) FutureLog(p Partition) (dir string, ok bool) { dir, ok = b.future[p]; return dir, ok }

// Among sets the order of log directories whose paths have equal hash codes, which is not modelled.
// It only matters before Kafka 4.4.
func (b *Broker) Among(order []string) { b.among = order }

// Next returns the candidates for the next log, best first.
func (b *Broker) Next() []string {
	return nextDirs(b.version, b.live, b.isCordoned, b.Count, b.among)
}

// isCordoned reports whether a live directory takes new logs only when it is asked to.
func (b *Broker) isCordoned(dir string) bool { return b.version >= firstCordon && b.cordoned[dir] }

// offline is the configured directories that cannot be used.
func (b *Broker) offline() []string {
	var dirs []string
	for _, dir := range b.configured {
		if !slices.Contains(b.live, dir) {
			dirs = append(dirs, dir)
		}
	}
	return dirs
}

// Holdings counts the partition directories of each kind in a log directory, without
// __cluster_metadata-0.
type Holdings struct{ Logs, Future, Deleted, Stray int }

// Holds returns the content of a log directory, online or not.
func (b *Broker) Holds(dir string) Holdings {
	d := b.disks[dir]
	if d == nil {
		return Holdings{}
	}
	return Holdings{len(d.live), len(d.future), len(d.deleted), len(d.stray)}
}

// Names returns the sorted names of a log directory's partition directories. A counter of 32
// hexadecimal digits stands in for Kafka's random IDs.
func (b *Broker) Names(dir string) []string {
	d := b.disks[dir]
	if d == nil {
		return nil
	}
	var names []string
	for p := range d.live {
		names = append(names, p.String())
	}
	for p := range d.future {
		names = append(names, p.String()+"."+hexID(0)+futureSuffix)
	}
	for _, name := range d.deleted {
		names = append(names, name)
	}
	names = append(names, d.stray...)
	slices.SortStableFunc(names, hashorder.Compare)
	return names
}
