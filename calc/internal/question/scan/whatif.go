package scan

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/partsize/partsize/calc/conf"
	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/internal/base/format"
	"github.com/partsize/partsize/calc/internal/load/scenario"
	"github.com/partsize/partsize/calc/internal/markup/advice"
	"github.com/partsize/partsize/calc/internal/model/permit"
	"github.com/partsize/partsize/calc/internal/model/throttle"
	"github.com/partsize/partsize/calc/units"
)

// This file has the what-ifs about log directories, and the commands that would carry out any what-if.

// moveKey is the key of the what-if PARTITION@BROKER:move=BROKER:PATH.
const moveKey = "move"

// OfLogDir reports whether a setting is a what-if about a log directory, which no other question accepts.
func OfLogDir(p conf.Edit) bool {
	return p.Topic != "" && p.Key == moveKey || scenario.IsDirSize(p.Target())
}

// dirNamed returns the online log directory that is named BROKER:PATH or as in a sentence, or nil.
func (m *model) dirNamed(name string) *logDir {
	if i := slices.IndexFunc(m.dirs, func(d *logDir) bool { return name == d.name() || name == d.flag() }); i >= 0 {
		return m.dirs[i]
	}
	return nil
}

func (d *logDir) flag() string { return place{d.Broker, d.LogDir}.flag() }

func (mv move) setting() conf.Edit {
	return conf.Edit{Topic: fmt.Sprintf("%s@%d", mv.name(), mv.Broker), Key: moveKey, Value: mv.to.flag()}
}

// changeLogDirs resizes volumes and moves replicas.
func (m *model) changeLogDirs() (problems []error) {
	for _, p := range m.in.Settings {
		if !OfLogDir(p) {
			continue
		}
		apply := m.moveReplica
		if p.Key != moveKey {
			apply = m.resize
		}
		if problem, hint := apply(p); problem != "" {
			problems = append(problems, &units.FieldError{Key: p.Target(), Value: p.Value, Problem: problem, Hint: hint})
		}
	}
	return problems
}

const unknownDir = "no such log directory is online"

// resize applies a what-if such as 2:/data:disk=2TiB. The used space of the volume stays the same.
func (m *model) resize(p conf.Edit) (problem, hint string) {
	d := m.dirNamed(p.Topic)
	size, isSize := core.ParseAmount(conf.Disk, p.Value)
	switch {
	case d == nil:
		return unknownDir, "name it as BROKER:PATH"
	case !isSize || size < units.MiB: // such as 500, which is in bytes
		return "is not the size of a disk", "specify one with a unit, such as 2TiB"
	}
	if m.disk == 0 && d.Total == nil { // neither disk=SIZE nor a measurement gives a capacity, so this size selects GB or GiB
		m.units = format.UnitsOf(size, m.units)
	}
	used := d.volume.used() // before the total changes
	d.volume.total = size
	d.volume.usable = size - used
	return "", ""
}

// replacesCapacity reports whether a setting of the disk size replaces a known one. dir is the log directory in its key, or "".
func (m *model) replacesCapacity(dir string) bool {
	if d := m.dirNamed(dir); dir != "" && d != nil {
		return m.disk > 0 || d.Total != nil
	}
	return slices.ContainsFunc(m.dirs, func(d *logDir) bool { return d.Total != nil })
}

// moveReplica applies a what-if such as orders-0@1:move=2:/data. The replica and its size then count in the destination.
func (m *model) moveReplica(p conf.Edit) (problem, hint string) {
	to := m.dirNamed(p.Value)
	if to == nil {
		return unknownDir, "name it as BROKER:PATH"
	}
	for _, from := range m.dirs {
		i := slices.IndexFunc(from.replicas, func(r *replica) bool { return move{r, to}.setting().Topic == p.Topic })
		if i < 0 {
			continue
		}
		r := from.replicas[i]
		ledger, _ := m.triedLedger()
		obstacle := ledger.Check(m.permitOf(move{r, to}))
		// These obstacles mean only that a copy could fill a disk, or that the room is unknown. A what-if may show that, so the move is
		// applied, and [Changes] shows no command for it.
		isPossible := slices.Contains([]permit.Obstacle{permit.None, permit.NoRoom, permit.Exposes, permit.Unseen}, obstacle)
		// Kafka's tool cannot move a replica without a leader, or beside a stopped broker (mayReassign). [model.permitOf] describes a move
		// from the observed assignment, so a partition can have only one.
		if !m.mayReassign(r) || !isPossible || slices.ContainsFunc(m.moved, func(other move) bool { return other.partition == r.partition }) {
			return "this replica cannot move there", "move one replica per partition, to a running broker in a free rack"
		}
		from.replicas = slices.Delete(from.replicas, i, i+1)
		to.replicas = append(to.replicas, r)
		r.dir = to
		for _, part := range []struct {
			*logDir
			bytes units.Bytes
		}{{from, -r.size()}, {to, r.size()}} {
			part.Replicas += part.bytes
			part.volume.replicas += part.bytes
			part.volume.usable -= part.bytes
		}
		m.moved = append(m.moved, move{r, to})
		return "", ""
	}
	return "no such replica is online", "name it as TOPIC-PARTITION@BROKER"
}

// triedLedger returns the ledger with the moves of the what-ifs, and whether all are permitted.
func (m *model) triedLedger() (ledger *permit.Ledger, permitted bool) {
	ledger = m.newLedger()
	permitted = true
	for v, bytes := range m.movedFrom() { // the volumes count the moves as done
		for _, d := range v.dirs {
			if dir := ledger.Dir(permit.Place{Broker: d.Broker.ID, Path: d.Path}); dir != nil {
				dir.Used += bytes
			}
		}
	}
	for _, mv := range m.moved {
		permitted = permitted && ledger.Check(m.permitOf(mv)) == permit.None
		ledger.Add(m.permitOf(mv))
	}
	return ledger, permitted
}

// Change is a group of what-ifs that one command carries out, or a single what-if that has no command.
type Change struct {
	Settings conf.Edits
	Note     string // conditions and side effects
	Loss     string // "" if no record is deleted
	Commands []string
	Undo     []string
	Check    string // the command that lists the configs without which there are no Commands, or ""
	Move     advice.MoveSteps
}

// Changes returns the what-ifs of a result. Those that delete records have commands only with mayDelete.
func Changes(r *Result, mayDelete bool) (changes []Change) {
	m := r.model
	if m.moved != nil {
		var c Change
		for _, mv := range m.moved {
			c.Settings = append(c.Settings, mv.setting())
		}
		if ledger, permitted := m.triedLedger(); permitted {
			a, shown := m.reassign(m.printer(), m.moved, ledger, throttle.NoForecast)
			c.Move = shown
			c.Commands = a.Commands
			c.Undo = a.Undo
			c.Note = a.Note()
		} else {
			c.Note = "No command is shown, because a copy could fill a disk."
		}
		changes = append(changes, c)
	}
	for _, p := range m.whatIf() {
		c := Change{Settings: conf.Edits{p}}
		row, _, known := core.SettingOf(p.Key)
		// Only TOPIC:key with a topic config of Kafka has a command. Partsize's own keys and broker configs have none.
		isTopicConfig := known && !row.Own && !row.Broker
		if i := slices.IndexFunc(m.topics, func(t *topic) bool { return t.Name == p.Topic }); i >= 0 && isTopicConfig {
			m.addCommands(&c, m.topics[i], p.For(""))
		}
		if c.Loss != "" && !mayDelete {
			c.Commands, c.Undo = nil, nil
		}
		if p.Key != moveKey { // the first change has all moves
			changes = append(changes, c)
		}
	}
	return changes
}

// addCommands adds the commands that change a topic's config. If the change could delete unknown data or an application's state, it adds
// only a note.
func (m *model) addCommands(c *Change, t *topic, p conf.Edit) {
	in, _ := core.Alone(p.Key, p.Value) // readSettings has checked it
	row, _, _ := core.SettingOf(p.Key)
	p.Key = row.Key // a topic does not accept a broker's key, such as log.retention.hours
	p.Value, _ = in.KafkaValue(p.Key)
	log := t.today.log
	_, _ = log.Set(p.Key, p.Value) // a config that the log does not have deletes nothing
	// The loss is stated in general terms, unless the input shows which records are deleted and who has not read them.
	loss := noLongerKept(t, p.Key)
	unread := "Check that all consumers have read them."
	if d := m.deletionBy(t, log); d.records != nil {
		loss = strings.Join(d.records, "; ")
		unread = m.unreadText(d.groups)
	}
	printer := m.printer()
	printer.MayDelete = !t.holdsState() // an application may need all records of such a topic to restore its state
	today := m.adviceOn(t.Topic)
	today.Values = maps.Clone(today.Values) // it is changed below
	// Unknown is empty only if the topic's retention.ms is known, but Values lacks a default that no file states. Without today's value,
	// the printer could not tell whether the change lowers or raises it.
	if today.Unknown == "" {
		today.Values["retention.ms"] = fmt.Sprint(int64(t.today.log.RetentionMs))
	}
	// A value above the one in the input may still be below today's: that of another broker if their defaults differ, or that of a skipped
	// output. The latter may also have replaced an override.
	key, skips := m.disputedDefault(t), m.in.Reading.SkipsConfigs
	if key != "" || skips {
		for _, key := range []string{key, "retention.ms", "retention.bytes"} {
			delete(today.Values, key)
			if skips {
				delete(today.Overrides, key)
			}
		}
		today.Unknown = cmp.Or(today.Unknown, m.readingObstacle(t))
	}
	a, ok := m.alterTopic(printer, today, loss, p)
	switch {
	case !ok:
		c.Note = fmt.Sprintf("This can delete records. There is no command, because of %s.",
			cmp.Or(today.Unknown, "the state that an application keeps in this topic"))
		if today.Unknown == notRead {
			c.Check = m.listConfigs()
		}
	case a.Loss != "":
		a.Loss += " " + unread
		fallthrough
	default:
		c.Commands = a.Commands
		c.Undo = a.Undo
		c.Note = a.Note()
		c.Loss = a.Loss
	}
}
