package scan

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"github.com/partsize/partsize/calc/internal/base/textfmt"
	"github.com/partsize/partsize/calc/internal/input/snapshot"
	"github.com/partsize/partsize/calc/internal/output/advice"
)

// This file has the state of a cluster after a failure, and the way out. TestRealBrokersFullDisk follows its steps.

// place is a log directory of a broker, online or not.
type place struct {
	broker *snapshot.Broker
	*snapshot.LogDir
}

func (d place) name() string { return name(d.broker, d.Path) }

// isFull reports whether the volume was measured as full.
func (d place) isFull() bool {
	return d.Total != nil && d.Usable != nil && *d.Usable < fullBelow(*d.Total)
}

// isDown reports whether Kafka does not serve a log directory, and so runs no retention check in it. If only a listing
// shows a full volume, it has stopped the directory.
func (d place) isDown() bool {
	return d.Error != "" || d.broker.State == snapshot.Stopped || d.broker.State != snapshot.Running && d.Listed && d.isFull()
}

// flag returns the value of --on.
func (d place) flag() string {
	if d.broker.ID < 0 {
		return d.Path
	}
	return fmt.Sprintf("%d:%s", d.broker.ID, d.Path)
}

func brokerName(b *snapshot.Broker) string {
	if b.ID < 0 {
		return "the broker"
	}
	return brokerList([]int32{b.ID})
}

// leaderless returns the partitions of a topic that have no leader.
func leaderless(t *snapshot.Topic) (names []string) {
	for _, p := range t.Partitions {
		if valueOf(p.Leader) < 0 {
			names = append(names, fmt.Sprintf("%s-%d", t.Name, p.ID))
		}
	}
	return names
}

// failure returns what has failed, or nil.
func (m *model) failure() *Failure {
	f := &Failure{Stopped: append([]int32{}, m.stoppedBrokers()...), Offline: []string{}, Full: []string{}, Leaderless: []string{}}
	for i := range m.Brokers {
		b := &m.Brokers[i]
		for k := range b.LogDirs {
			d := place{b, &b.LogDirs[k]}
			if d.Error != "" {
				f.Offline = append(f.Offline, d.name())
			}
			if d.isFull() {
				f.Full = append(f.Full, d.name())
			}
		}
	}
	for _, t := range m.largest {
		f.Leaderless = append(f.Leaderless, leaderless(t.Topic)...)
	}
	if len(f.Stopped)+len(f.Offline)+len(f.Full)+len(f.Leaderless) == 0 {
		return nil
	}
	f.Steps = m.wayOut(f, nil, nil)
	return f
}

// failed returns the brokers that are stopped or have a log directory that is down, and those of their log directories that
// are offline or full. full are the full log directories that Kafka still serves.
func (m *model) failed() (brokers []*snapshot.Broker, down, full []place) {
	for i := range m.Brokers {
		b, before := &m.Brokers[i], len(down)
		for k := range b.LogDirs {
			if d := (place{b, &b.LogDirs[k]}); d.isDown() && (d.Error != "" || d.isFull()) {
				down = append(down, d)
			} else if d.isFull() {
				full = append(full, d)
			}
		}
		if len(down) > before || b.State == snapshot.Stopped {
			brokers = append(brokers, b)
		}
	}
	return brokers, down, full
}

func placeList(dirs []place) string {
	var names []string
	for _, d := range dirs {
		names = append(names, d.name())
	}
	return firstOf(names, 2)
}

// wayOut returns the steps after a failure, in order. byHand are those that make room in target; both may be nil.
func (m *model) wayOut(f *Failure, target *place, byHand []Step) (steps []Step) {
	add := func(title, text string, commands ...string) {
		steps = append(steps, Step{Title: title, Text: text, Commands: append([]string{}, commands...)})
	}
	brokers, down, full := m.failed()
	if full != nil {
		add("Make room in "+placeList(full)+" now", fmt.Sprintf("The next write takes it offline. Pause its producers. "+
			"Then enlarge the volume; otherwise, --free SIZE --on %s shows the options.", full[0].flag()))
	}
	if len(brokers) == 0 {
		if len(f.Leaderless) > 0 {
			add("Start the brokers that store "+firstOf(f.Leaderless, 2), keepElectionsClean)
		}
		return steps
	}
	var ids []int32
	for _, b := range brokers {
		ids = append(ids, b.ID)
	}
	which := brokerList(ids)
	if ids[0] < 0 {
		which = brokerName(brokers[0])
	}
	unseen := slices.IndexFunc(brokers, func(b *snapshot.Broker) bool {
		return b.Listing == "" || slices.ContainsFunc(b.LogDirs, func(d snapshot.LogDir) bool { return d.Total == nil })
	})
	if unseen >= 0 && byHand == nil {
		add("Check whether the disk is full", fmt.Sprintf("Run this on %s, and add the file to the scan.", brokerName(brokers[unseen])),
			listingCommand(brokers[unseen]))
	}
	const noShortcut = "A lower retention frees nothing there yet, and Kafka copies a deleted replica back."
	filled := slices.DeleteFunc(down, func(d place) bool { return !d.isFull() })
	switch {
	case byHand != nil:
		if target.broker.State != snapshot.Stopped {
			add("Stop "+brokerName(target.broker), sentences("Wait until its process has ended.", m.stopEffect(target.broker)))
		}
		steps = append(steps, byHand...)
		if filled = slices.DeleteFunc(filled, func(d place) bool { return d.LogDir == target.LogDir }); len(filled) == 0 {
			break
		}
		fallthrough
	case len(filled) > 0:
		add("Make room in "+placeList(filled), fmt.Sprintf("Enlarge the volume, or remove files that are not Kafka's. Otherwise, "+
			"--free SIZE --on %s shows what to move or delete. %s", filled[0].flag(), noShortcut))
	case unseen >= 0:
		add("Make room, or repair the disk", "Enlarge a full volume. Otherwise, fix the error in the broker's server.log. "+noShortcut)
	default:
		add("Fix the error in the broker's server.log", "The volume is not full now. If you have already made room, skip this step.")
	}
	title, text := "Start "+which, ""
	for _, b := range brokers {
		if b.State != snapshot.Stopped && (byHand == nil || b != target.broker) {
			title, text = "Restart "+which, sentences("A log directory stays offline until then.", m.stopEffect(b))
		}
	}
	if len(f.Leaderless) > 0 {
		text = sentences(text, keepElectionsClean)
	}
	add(title, cmp.Or(text, "It recovers its logs, and copies the records that it missed."))
	add("Scan again", "The disk fills up again unless the cause is removed. --free SIZE shows the ways to free more.")
	return steps
}

const keepElectionsClean = "Partitions without a leader return with their broker. Do not force an unclean election, which loses records."

// listingCommand returns the command that lists a broker's log directories and volumes.
func listingCommand(b *snapshot.Broker) string {
	var paths []string
	for _, d := range b.LogDirs {
		paths = append(paths, advice.Path(d.Path))
	}
	if paths == nil {
		paths = []string{"LOG_DIRS"}
	}
	return fmt.Sprintf("(%s; %s) > broker%s.txt", advice.Command("ls", append([]string{"-lR", "--full-time"}, paths...)...), //text:no
		advice.Command("df", append([]string{"-B1"}, paths...)...), strings.TrimSuffix("-"+strconv.Itoa(int(max(b.ID, -1))), "--1"))
}

// stopEffect names the partitions that are offline while a broker is stopped, or returns "".
func (m *model) stopEffect(b *snapshot.Broker) string {
	var names []string
	for _, t := range m.largest {
		for _, p := range t.Partitions {
			if valueOf(p.Leader) == b.ID && slices.Equal(p.ISR, []int32{b.ID}) {
				names = append(names, fmt.Sprintf("%s-%d", t.Name, p.ID))
			}
		}
	}
	if names == nil {
		return ""
	}
	return fmt.Sprintf("While the broker is stopped, %s %s no leader.", firstOf(names, 2), textfmt.Plural(len(names), "has", "have"))
}
