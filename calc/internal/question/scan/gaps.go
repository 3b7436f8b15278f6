package scan

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/partsize/partsize/calc/internal/base/textfmt"
	"github.com/partsize/partsize/calc/internal/model/snapshot"
	"github.com/partsize/partsize/calc/internal/parse/gap"
	"github.com/partsize/partsize/calc/units"
)

// This file has everything that the input lacks and that could make a disk fill up.

const (
	configsCommand = "kafka-configs.sh --describe --all --entity-type topics" //text:no
	sizesCommand   = "kafka-log-dirs.sh --describe"
	topicsCommand  = "kafka-topics.sh --describe"
	notRead        = "configs that were not read"
)

// GapsOf returns the gaps of a scan: those of the files, those of its volumes with the worst first, and those of the cluster.
func GapsOf(r *Result) []gap.Gap {
	m := r.model
	all := slices.Concat(m.brokenFiles(), m.in.Gaps)
	// A stopped broker is a failure, and cannot be asked for its sizes.
	missing := slices.DeleteFunc(m.brokersWithoutSizes(), func(id int32) bool { return slices.Contains(m.stoppedBrokers(), id) })
	isLive := m.BootstrapServer != ""
	// Files without sizes, such as a paste with only topic configs, have just this gap. A live scan goes on, to say which request failed.
	if len(r.LogDirs) == 0 && !isLive {
		return append(all, gap.Gap{Missing: "the disk usage", Next: m.toCollect(sizesCommand), About: gap.Usage})
	}
	var causes []string // volumes that lack the same have one gap
	for _, d := range r.LogDirs {
		if d.dir == nil || d.Verdict == Full {
			continue // it is offline or full today, whatever a forecast would show
		}
		for _, g := range m.gapsOf(d.dir.volume) {
			if !slices.Contains(causes, g.cause) {
				causes = append(causes, g.cause)
				all = append(all, g.Gap)
			}
		}
	}
	if len(missing) > 0 && isLive {
		all = append(all, m.unanswered("the disk usage of "+brokerList(missing), gap.Next{}, snapshot.GapBroker, snapshot.GapLogDirs))
	} else if len(missing) > 0 && m.Brokers[0].ID >= 0 { // a host without a known node.id has a negative ID, and may be any of them
		all = append(all, gap.Gap{Missing: "the disk usage of " + brokerList(missing), Next: m.toCollect(sizesCommand), About: gap.Usage})
	} else if len(missing) > 0 || m.notGiven(snapshot.GapBroker, nil) {
		all = append(all, gap.Gap{Missing: "the other brokers", Next: m.toCollect(sizesCommand), About: gap.Usage})
	}
	// A silent controller withholds an all-clear, unless the failure says already that there is none.
	if silent, _ := m.timeouts(); silent && (r.Failure == nil || !r.Failure.NoController) {
		all = append(all, gap.Gap{Missing: "an answer from the controller (a request timed out)", Next: gap.Advise("scan again")})
	}
	return all
}

const causeReplicas = "replicas"

// volumeGap is a gap with a name for its cause.
type volumeGap struct {
	cause string
	gap.Gap
}

// gapsOf returns what the input lacks to show that a volume does not fill up, the most basic first.
func (m *model) gapsOf(v *volume) (all []volumeGap) {
	add := func(cause, missing string, next gap.Next, requests ...string) {
		all = append(all, volumeGap{cause, m.unanswered(missing, next, requests...)})
	}
	if names := v.topicsWhere((*topic).isUnmodeled); names != nil { // no further input would give a forecast
		return []volumeGap{{"storage", m.unmodeledGap(names[0])}}
	}
	where := shownPath(v.dirs[0].Path)
	if len(m.Brokers) > 1 {
		where = v.dirs[0].name()
	}
	capacity := gap.Collect()
	if m.platform == inMSK { // Kafka's tools do not print it
		capacity = gap.Set("", "disk=SIZE")
	}
	// The growth needs all replicas, and then a throughput for each. v.unmeasured lists the topics without one. After a live scan, only a
	// listing could show more. If the input has one (hasDates), or Amazon MSK allows none, the user must set the throughput.
	if m.isPartial(v) {
		add(causeReplicas, "all replicas of "+where, m.toCollect(sizesCommand))
	} else if v.unmeasured != nil && m.BootstrapServer != "" && (v.hasDates() || m.platform == inMSK) {
		add("rates", "the throughput of "+firstOf(v.unmeasured, 2), gap.Set(v.unmeasured[0], "topic.produce=RATE"), rateRequests...)
	} else if v.unmeasured != nil {
		add("rates", "the throughput of "+firstOf(v.unmeasured, 2), m.rateAdvice(v), rateRequests...)
	} else if steady := v.assumedSteady(); steady != nil {
		// Their throughput is their size divided by the retention. That is too low for a topic that is younger than its retention.
		add("rates", "the age of the records of "+firstOf(steady, 2), m.rateAdvice(v))
	}
	// The remaining gaps matter only if the volume could fill up, and that needs its capacity.
	if v.total == 0 && m.isPartial(v) { // the script that shows the replicas shows the capacity too
		return all
	} else if v.total == 0 {
		return append(all, volumeGap{"capacity", gap.Gap{Missing: "the capacity of " + where, Of: where, Next: capacity, About: gap.Capacity}})
	}
	if v.fall != nil {
		all = append(all, volumeGap{"fall", fallGap(v.fall.topics)})
	}
	if unread := m.unreadConfigs(v); unread != nil {
		add("configs", "the retention of "+firstOf(unread, 2), m.toCollect(configsCommand), snapshot.GapTopicConfig)
	}
	if names := m.fillingIfKept(v, func(p *partition) bool { return p.topic.unexplained }); names != nil {
		add("rates", "the age of the records of "+firstOf(names, 2), m.rateAdvice(v), snapshot.GapTimestamps)
	}
	if names := v.undecidedKeys(); names != nil {
		all = append(all, volumeGap{"keys", keysGap(names)})
	}
	if v.sharingDecides { // its log directories may be separate disks, which would have a better verdict
		all = append(all, volumeGap{"sharing", m.sharingGap()})
	}
	if v.batch != nil {
		all = append(all, volumeGap{"batch", v.batch.gap()})
	}
	if v.doubtful != nil { // topics that may write faster than their measured throughput shows
		all = append(all, volumeGap{"hidden", hiddenGap(v.doubtful)})
	}
	if pending := m.pendingTopics(v); pending != nil && !v.has(exceedsLimit) { // pauseGaps then asks for the same later scan
		all = append(all, volumeGap{"pending", pendingGap(pending)})
	}
	return append(all, m.pauseGaps(v)...)
}

func (t *topic) isUnmodeled() bool { return t.estimate.Unmodeled != "" }

// unmodeledGap returns the gap for a topic whose storage Partsize does not simulate. No input completes it.
func (m *model) unmodeledGap(name string) gap.Gap {
	return gap.Gap{Missing: fmt.Sprintf("the rules of this storage (%s)", m.Estimate(name).Unmodeled), About: gap.Usage}
}

var scanAfterIt = gap.Advise("scan again after it")

func pendingGap(names []string) gap.Gap {
	return gap.Gap{Missing: "the next retention check of " + firstOf(names, 2), Next: scanAfterIt, About: gap.Usage}
}

func keysGap(names []string) gap.Gap {
	subject := names[0]
	if len(names) > 1 || len(subject) > 30 { // the names of Kafka Streams do not fit in a headline
		subject = textfmt.Count(len(names), "compacted topic", "compacted topics")
	}
	return gap.Gap{Missing: "the key count of " + subject, Of: names[0], Next: gap.Set(names[0], "topic.keys=N"), About: gap.Usage}
}

// undecidedKeys returns the topics before their first compaction, if the volume fills up in case none of their keys repeats.
func (v *volume) undecidedKeys() []string {
	if _, peak := v.usage.peak(); peak < sum(v.replicas, v.usable) {
		return nil
	}
	return v.topicsWhere(func(t *topic) bool { return t.guessesKeys })
}

// rateRequests are the requests that a throughput is measured with.
var rateRequests = []string{snapshot.GapOffsets, snapshot.GapTimestamps, snapshot.GapTopics, snapshot.GapLogDirs}

// unanswered returns a gap in the usage. If a request for one of some subjects has failed, the gap says how.
func (m *model) unanswered(missing string, next gap.Next, subjects ...string) gap.Gap {
	g := gap.Gap{Missing: missing, Next: next, About: gap.Usage}
	for _, s := range m.Gaps {
		switch {
		case !slices.Contains(subjects, s.What) || m.BootstrapServer == "": // another subject, or files, which need no request
		case s.Reason == snapshot.Failed && isTimeout(s.Detail):
			return gap.Gap{Missing: missing + " (a request timed out)", Next: gap.Advise("scan again"), About: gap.Usage}
		case s.Reason == snapshot.Failed:
			g.Missing = missing + " (a request failed)"
			g.Next = gap.Advise("scan again")
		case s.Reason == snapshot.Denied:
			g.Missing = missing + " (access is denied)"
			g.Next = gap.Advise(s.Detail)
		}
	}
	return g
}

// isTimeout recognizes the collector's words for a timeout, and those of Kafka's error. Saved snapshots have no field for it.
func isTimeout(detail string) bool {
	return strings.Contains(detail, "no response in time") || strings.Contains(detail, "timed out") //text:no
}

// notGiven reports whether the files lack a subject for a broker, or for any if it is nil.
func (m *model) notGiven(what string, b *snapshot.Broker) bool {
	return slices.ContainsFunc(m.Gaps, func(g snapshot.Gap) bool {
		return g.What == what && g.Reason == snapshot.NotGiven && (b == nil || slices.Contains(g.Brokers, b.ID))
	})
}

// isPartial reports whether a volume may have replicas that no file shows.
func (m *model) isPartial(v *volume) bool {
	isUnlisted := func(d snapshot.LogDir) bool { return !d.Listed }
	return slices.ContainsFunc(v.dirs, func(d *logDir) bool {
		// The broker's gap is about another log directory if this one has a listing, and that one does not.
		elsewhere := d.Listed && slices.ContainsFunc(d.Broker.LogDirs, isUnlisted)
		return m.notGiven(snapshot.GapLogDirs, d.Broker) && !elsewhere
	})
}

// unreadConfigs returns the topics of unknown retention on a volume, if it fills up in case they have none.
func (m *model) unreadConfigs(v *volume) []string {
	isUnread := func(p *partition) bool { return !p.topic.planned.limitKnown() }
	unbounded := v.has(func(r *replica) bool { return !r.orphan && isUnread(r.partition) && r.partition.lacksRate() })
	if !unbounded && m.fillingIfKept(v, isUnread) == nil {
		return nil
	}
	return v.topicsWhere(func(t *topic) bool {
		return !t.planned.limitKnown() && (t.rate.High+t.estimate.AtLeast > 0 || t.any((*partition).lacksRate))
	})
}

// topicsWhere returns the names of the topics on a volume that meet a condition, the largest first.
func (v *volume) topicsWhere(condition func(*topic) bool) []string {
	return v.topicsWithPartition(func(p *partition) bool { return condition(p.topic) })
}

// topicsWithPartition is [volume.topicsWhere] for a condition that one of a topic's partitions on this volume must meet.
func (v *volume) topicsWithPartition(condition func(*partition) bool) (names []string) {
	var topics []*topic
	for _, d := range v.dirs {
		for _, r := range d.replicas {
			if t := r.partition.topic; (topics == nil || topics[len(topics)-1] != t) && condition(r.partition) {
				topics = append(topics, t)
			}
		}
	}
	slices.SortFunc(topics, func(a, b *topic) int { return cmp.Or(descending(a.bytes, b.bytes), cmp.Compare(a.Name, b.Name)) })
	for _, t := range slices.Compact(topics) {
		names = append(names, t.Name)
	}
	return names
}

// hasDates reports whether a listing shows the dates of all segments on a volume.
func (v *volume) hasDates() bool {
	return !slices.ContainsFunc(v.dirs, func(d *logDir) bool {
		return slices.ContainsFunc(d.replicas, func(r *replica) bool { return r.ListedAt <= 0 })
	})
}

// rateAdvice returns what gives the throughputs on a volume. A listing does not if no segment has rolled.
func (m *model) rateAdvice(v *volume) gap.Next {
	if v.hasDates() || m.platform == inMSK || m.hasCompleteFile(v.dirs[0].Broker) {
		return gap.Run(liveScan)
	}
	return gap.Collect()
}

// lacksConfigs reports whether the topics of unknown retention have over a twentieth of the data. Others, such as deleted topics,
// cannot hide the cause of a full disk.
func (m *model) lacksConfigs() bool {
	var all, lacking units.Bytes
	for _, t := range m.topics {
		all = sum(all, t.bytes, 1) // the added byte makes topics of unknown size count
		if !t.planned.limitKnown() || !t.planned.policyKnown {
			lacking = sum(lacking, t.bytes, 1)
		}
	}
	return lacking > all/20
}

// lacking returns a sentence for each of the first gaps, unless a log directory has its verdict without them.
func (r *Result) lacking(d *LogDir) (text string) {
	if d.Verdict == Fits || d.Verdict == Full && !r.model.isPartial(d.dir.volume) {
		return ""
	}
	gaps := GapsOf(r)
	for _, g := range gaps[:min(len(gaps), 2)] {
		if g.Next.Text == "" {
			text = sentences(text, fmt.Sprintf("The forecast lacks %s.", g.Missing))
		} else {
			text = sentences(text, fmt.Sprintf("The forecast lacks %s (%s).", g.Missing, g.Next.Text))
		}
	}
	return text
}
