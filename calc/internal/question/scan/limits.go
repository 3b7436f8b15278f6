package scan

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"github.com/partsize/partsize/calc/conf"
	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/internal/base/format"
	"github.com/partsize/partsize/calc/internal/base/textfmt"
	"github.com/partsize/partsize/calc/internal/model/estimate"
	"github.com/partsize/partsize/calc/internal/model/snapshot"
	"github.com/partsize/partsize/calc/internal/model/traffic"
)

// gapSubjects names what is missing for each kind of gap.
var gapSubjects = map[string]string{
	snapshot.GapBroker: "Log directories", snapshot.GapTopics: "Partitions and replicas", snapshot.GapBrokerConfig: "Broker configs",
	snapshot.GapTopicConfig: "Configs", snapshot.GapLogDirs: "Sizes", snapshot.GapCapacity: "Capacity",
	snapshot.GapOffsets: "Offsets and open transactions", snapshot.GapTimestamps: "Record timestamps",
	snapshot.GapReassignments: "Reassignments", snapshot.GapGroups: "Consumer groups", snapshot.GapListing: "Segment files",
	snapshot.GapSegmentDates: "Segment dates", snapshot.GapSegments: "Further segments",
}

// notChecked lists what the input does not show.
func (m *model) notChecked() []string {
	// Gaps with the same reason share a line, which names topics or brokers only if it does not apply to all.
	var details []string
	subjects := map[string][]string{}
	for _, g := range m.Gaps {
		if g.What == snapshot.GapCapacity && m.disk > 0 { // disk=SIZE supplies it
			continue
		}
		subject := cmp.Or(gapSubjects[g.What], g.What)
		detail := cmp.Or(g.Detail, g.Reason)
		if subjects[detail] != nil { // it continues the line, as in "Sizes, capacity: …"
			subject = strings.ToLower(subject)
		} else {
			details = append(details, detail)
		}
		// A broker with a negative ID is from a listing that does not show its ID, so it cannot be named.
		if len(g.Topics) > 0 && len(g.Topics) < len(m.Topics) {
			subject += " of " + topicList(g.Topics)
		} else if ids := slices.DeleteFunc(slices.Clone(g.Brokers), func(id int32) bool { return id < 0 }); len(ids) > 0 &&
			len(ids) < len(m.Brokers) {
			subject += " of " + brokerList(ids)
		}
		subjects[detail] = append(subjects[detail], subject)
	}
	all := []string{}
	for _, detail := range details {
		all = append(all, fmt.Sprintf("%s: %s.", strings.Join(subjects[detail], ", "), strings.TrimSuffix(detail, ".")))
	}
	// Kafka's API reports neither of these, so a live scan needs a listing of the files for them.
	if m.BootstrapServer != "" && slices.ContainsFunc(m.dirs, func(d *logDir) bool { return !d.Listed }) {
		text := "Stray directories, and a log cleaner that has stopped on all brokers: add the output of collect.sh."
		if m.platform == inMSK {
			text = "Stray directories, and a log cleaner that has stopped on all brokers: Amazon MSK does not show the brokers' files."
		}
		all = append(all, text)
	}
	// A live scan checks the uploads by the last offset in remote storage, which older brokers do not report.
	hidesUploads := func(t *topic) bool { return t.today.log.TieredCopy() && t.today.version < lastTieredSince }
	if old := m.topicsWhere(hidesUploads); old != "" && m.BootstrapServer != "" {
		all = append(all, fmt.Sprintf("Uploads of %s: Kafka reports them since 3.9.", old))
	}
	if m.metadataErr != nil {
		problem, _, _ := strings.Cut(m.metadataErr.Error(), "\n")
		all = append(all, fmt.Sprintf("The retention of %s: %s.", core.MetadataTopicName, problem))
	}
	return all
}

func topicList(names []string) string {
	return textfmt.Plural(len(names), "topic ", "topics ") + firstOf(names, 2) //text:yes
}

func brokerList(ids []int32) string {
	var names []string
	for _, id := range ids {
		names = append(names, strconv.Itoa(int(id)))
	}
	return textfmt.Plural(len(ids), "broker ", "brokers ") + firstOf(names, 4) //text:yes
}

// topicsWhere names the largest topics that meet a condition, or returns "" if none does.
func (m *model) topicsWhere(condition func(*topic) bool) string {
	var names []string
	for _, t := range m.largest {
		if condition(t) {
			names = append(names, t.Name)
		}
	}
	if names == nil {
		return ""
	}
	return topicList(names)
}

// assumptions lists what the forecast takes for granted.
func (m *model) assumptions() []core.Assumption {
	all := []core.Assumption{}
	add := func(key, value, why string) { all = append(all, core.Assumption{Key: key, Value: value, Why: why}) }
	// about adds an assumption that names the topics to which it applies. It matters only for those with replicas and traffic.
	about := func(key conf.ID, value, why string, condition func(*topic) bool) {
		if list := m.topicsWhere(func(t *topic) bool { return t.logs > 0 && t.rate.Mean > 0 && condition(t) }); list != "" {
			add(key.String(), value, fmt.Sprintf(why, list))
		}
	}
	if len(m.dirs) == 0 { // then there is no forecast
		return all
	}
	add("horizon", m.horizon.Text(), fmt.Sprintf("Traffic follows its history for %s. Configs, faults and the space that is not in replicas stay as they are.",
		format.Horizon(m.horizon)))
	changes, dips := m.observations()
	for _, text := range append(changes, dips...) {
		add("topic.produce", "", text)
	}
	about(conf.RetentionMs, "", "An application deletes the records of %s, and goes on doing so.", func(t *topic) bool {
		return t.estimate.IsPurged() && t.Name != estimate.ShareStateTopic
	})
	about(conf.RetentionMs, "", "Kafka goes on pruning %s.", func(t *topic) bool { return t.estimate.IsPurged() && t.Name == estimate.ShareStateTopic })
	// UnseenMargin is in thousandths.
	about(conf.TopicProduce, "", "The throughput may be "+strconv.Itoa(traffic.UnseenMargin/10)+" %% lower or higher for %s, with under a day of history.", m.hasMargin)
	about(conf.RecordValue, "1KiB", "The scan saw no record of %s, so the record size is a guess.",
		func(t *topic) bool { return t.rate.Source == estimate.RecordCount })
	about(conf.TopicProduce, "", "The throughput of %s was not measured, and is a guess from the size.",
		func(t *topic) bool { return t.rate.Source == estimate.StoredSize })
	// The key count of a compacted topic is assumed unless the user has set it. The three cases follow: the log shows that keys repeat, it
	// shows that they do not, or it is too young to show either.
	compacted := func(t *topic) bool { return t.planned.log.Compact && t.keyBytes == 0 }
	about(conf.RecordKeys, "", "The key count does not grow in %s. Set TOPIC:topic.keys if you know it.",
		func(t *topic) bool { return compacted(t) && t.keysRepeat() })
	about(conf.RecordKeysDistribution, "unique", "Compaction has removed little from %s, so the peak takes every key as new.",
		func(t *topic) bool { return compacted(t) && !t.keysRepeat() && !t.guessesKeys })
	about(conf.RecordKeys, "", "The first compaction of %s is still to come, so the key count is unknown and decides no verdict.",
		func(t *topic) bool { return t.guessesKeys })
	about(conf.RetentionMs, "", "The retention of %s is unknown. The peak uses the age of the oldest segment, or no limit if none was deleted.",
		func(t *topic) bool { return !t.planned.timeKnown && t.planned.log.Delete })
	// Kafka reports only the capacity and the free space of a log directory. A mount point from df proves a shared volume, but only within
	// one broker.
	isSharingGuessed := func(v *volume) bool {
		isShownByDf := v.dirs[0].Mount != "" && v.isOnOneBroker()
		return len(v.dirs) > 1 && !isShownByDf
	}
	if slices.ContainsFunc(m.volumes, isSharingGuessed) {
		add("volumes", "", "Log directories with the same capacity and free space share a volume.")
	}
	isTyped := func(v *volume) bool { // its capacity is from a setting, and its broker has other log directories
		return v.total > 0 && v.dirs[0].Total == nil && len(v.dirs[0].Broker.LogDirs) > 1
	}
	// disk=SIZE is per broker, and is divided equally if a broker has several volumes. BROKER:PATH:disk=SIZE sets only one.
	if m.disk > 0 && len(m.volumes) > len(m.Brokers) {
		add("disk", m.disk.ShortText(), "Each log directory of a broker is assumed to have its own disk, and all of them the same size.")
	} else if slices.ContainsFunc(m.volumes, isTyped) {
		add("disk", "", "Each log directory of a broker is assumed to have its own disk.")
	}
	for _, t := range m.topics {
		if slices.ContainsFunc(t.partitions, partition.isMoving) {
			add("reassignment", "", "A replica that is being moved counts at its full size in both places.")
			break
		}
	}
	return all
}

func (v *volume) isOnOneBroker() bool { return v.dirs[0].Broker == v.dirs[len(v.dirs)-1].Broker }

// isMoving reports whether a reassignment, or a move between log directories, is in progress.
func (p partition) isMoving() bool {
	return len(p.Adding)+len(p.Removing) > 0 || slices.ContainsFunc(p.Logs, func(l snapshot.Log) bool { return l.Future })
}
