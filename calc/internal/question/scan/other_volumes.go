package scan

import (
	"fmt"
	"slices"

	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/internal/base/format"
	"github.com/partsize/partsize/calc/internal/base/stable"
	"github.com/partsize/partsize/calc/internal/load/observe"
	"github.com/partsize/partsize/calc/internal/model/estimate"
	"github.com/partsize/partsize/calc/internal/model/snapshot"
	"github.com/partsize/partsize/calc/internal/parse/gap"
	"github.com/partsize/partsize/calc/internal/wording/brief"
	"github.com/partsize/partsize/calc/inventory"
	"github.com/partsize/partsize/calc/kafkaconf"
)

// This file names the volumes of df on which no file shows a log directory.

// aboutOtherVolumes returns a clause for the headline of an entry, and the sentences below it, about the volumes above the usage limit.
// A full volume in an output of collect.sh becomes an alert of the entry instead.
func (r *Result) aboutOtherVolumes(own *brief.Entry) (only, causes []brief.Part) {
	m, w := r.model, brief.Words{Units: r.Units}
	others := m.otherVolumes()
	if r.AtRisk { // otherwise, the gap for the inodes leads anyway
		own.Alerts = append(own.Alerts, m.inodeAlert()...)
	}
	// A nearly full volume must not be buried below a healthy headline. A failure, or a log directory that is too full, matters more.
	readsHealthy := len(others) > 0 && r.Failure == nil && r.pressed() == nil
	if readsHealthy && own.Headline.Fact != nil && isNearlyFull(others[0]) {
		name := m.volumeName(others[0])
		level := format.Share(others[0].Used, others[0].Size)
		mount := core.Printable(others[0].Mount)
		if m.isFromScript(others[0]) { // Kafka writes to it, so it comes first. A long headline would lose a clause.
			own.Alerts = append(own.Alerts, m.levelAlert(others[0]))
			causes = append(causes, w.Say("there is no log directory on %s, but Kafka may write its own logs or other files there", mount))
		} else {
			only = append(only, w.Say("but %s is %s full", name, level))
			causes = append(causes, w.Say("no log directory is known on %s", mount))
		}
		others = others[1:]
	}
	causes = append(causes, brief.Text(m.describeOthers(others)))
	return only, causes
}

// volumeAlerts names the volumes on which a write may fail, whatever the forecast for the log directories is.
func (m *model) volumeAlerts() []brief.Part {
	all := m.inodeAlert()
	if others := m.otherVolumes(); len(others) > 0 && isNearlyFull(others[0]) {
		all = append(all, m.levelAlert(others[0]))
	}
	return all
}

func (m *model) levelAlert(v observe.OtherVolume) brief.Part {
	return brief.Words{}.Say("the volume %s is %s full", m.volumeName(v), format.Share(v.Used, v.Size))
}

// inodeAlert names a volume without free inodes, which fails sooner than any forecast.
func (m *model) inodeAlert() []brief.Part {
	if inv := m.in.Inventory; inv != nil {
		if i := slices.IndexFunc(inv.Warnings, func(n inventory.Notice) bool { return n.Kind == kafkaconf.NoInodes }); i >= 0 {
			return []brief.Part{brief.Words{}.Say("the volume %s has almost no free inodes", inv.Warnings[i].Subject)}
		}
	}
	return nil
}

func isNearlyFull(v observe.OtherVolume) bool {
	return scaled(int64(1000), v.Used, v.Size) >= nearlyFull
}

// isRoomy reports whether a volume is within the usage limit. No limit excuses one that is nearly full.
func (m *model) isRoomy(v observe.OtherVolume) bool {
	return v.Used <= m.limit().Of(v.Size) && !isNearlyFull(v)
}

// isFromScript reports whether a complete output of collect.sh shows a volume. The script prints only those that Kafka writes to.
func (m *model) isFromScript(v observe.OtherVolume) bool {
	return slices.ContainsFunc(m.in.Reading.Collected, func(file observe.Collected) bool {
		return file.Broker == v.Broker && file.IsComplete && slices.Contains(file.Mounts, v.Mount)
	})
}

// otherVolumeGaps returns a gap for the fullest volume, if it is nearly full. It may hold the metadata log, or a log directory behind
// a link.
func (m *model) otherVolumeGaps() []gap.Gap {
	others := m.otherVolumes()
	if len(others) == 0 || !isNearlyFull(others[0]) {
		return nil
	}
	name := m.volumeName(others[0])
	if m.isFromScript(others[0]) {
		return []gap.Gap{{
			Missing: fmt.Sprintf("free space on %s", name), Of: name, About: gap.Usage, Aside: true,
			Next: gap.Do(fmt.Sprintf("free space on %s, and run collect.sh again", core.Printable(others[0].Mount))),
		}}
	}
	return []gap.Gap{{
		Missing: fmt.Sprintf("proof that Kafka does not write to %s", name), Of: name, About: gap.Usage, Aside: true,
		Next: gap.Do(fmt.Sprintf("free space on %s, or leave it out of df if Kafka does not use it", core.Printable(others[0].Mount))),
	}}
}

// describeSpareVolumes names the data volumes that have room, or returns "". collect.sh shows all log directories, so it leaves none.
func (m *model) describeSpareVolumes() string {
	var names []string
	for _, v := range m.in.Reading.Others {
		if v.IsData && m.isRoomy(v) && !m.hasCompleteFile(m.Broker(v.Broker)) {
			names = append(names, m.volumeLevel(v))
		}
	}
	if names == nil {
		return ""
	}
	return fmt.Sprintf("df also shows %s, with no known log directory.", firstOf(names, 3))
}

func (m *model) volumeLevel(v observe.OtherVolume) string {
	return fmt.Sprintf("%s (%s)", m.volumeName(v), format.Share(v.Used, v.Size))
}

// otherVolumes returns the volumes without room on which no file shows a log directory, the fullest first.
func (m *model) otherVolumes() []observe.OtherVolume {
	others := slices.DeleteFunc(slices.Clone(m.in.Reading.Others), m.isRoomy)
	share := func(v observe.OtherVolume) int64 { return scaled(int64(1_000_000), v.Used, v.Size) }
	stable.Sort(others, func(a, b observe.OtherVolume) int { return descending(share(a), share(b)) })
	return others
}

// asVolume returns a volume with its mount point in place of a log directory.
func (m *model) asVolume(v observe.OtherVolume) *volume {
	dir := estimate.Dir{Broker: m.Broker(v.Broker), LogDir: &snapshot.LogDir{Path: v.Mount, Mount: v.Mount}}
	return &volume{dirs: []*logDir{{Dir: dir}}, total: v.Size, usable: v.Size - v.Used}
}

func (m *model) volumeName(v observe.OtherVolume) string {
	if len(m.Brokers) > 1 { // each broker can have the same mount point
		return core.Printable(name(m.Broker(v.Broker), v.Mount))
	}
	return core.Printable(v.Mount)
}

// describeOthers returns the sentence for the result of [model.otherVolumes], or "".
func (m *model) describeOthers(others []observe.OtherVolume) string {
	if len(others) == 0 {
		return ""
	}
	var names []string
	for _, v := range others {
		names = append(names, m.volumeLevel(v))
	}
	return fmt.Sprintf("Also above the limit, with no known log directory: %s.", firstOf(names, 3))
}
