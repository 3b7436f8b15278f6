package scan

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"

	"github.com/partsize/partsize/calc/conf"
	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/internal/base/format"
	"github.com/partsize/partsize/calc/internal/base/stable"
	"github.com/partsize/partsize/calc/internal/base/textfmt"
	"github.com/partsize/partsize/calc/internal/markup/advice"
	"github.com/partsize/partsize/calc/internal/markup/layout"
	"github.com/partsize/partsize/calc/internal/model/estimate"
	"github.com/partsize/partsize/calc/internal/model/outcome"
	"github.com/partsize/partsize/calc/internal/model/snapshot"
	"github.com/partsize/partsize/calc/internal/question/remedy"
	"github.com/partsize/partsize/calc/internal/wording/brief"
	"github.com/partsize/partsize/calc/internal/wording/render"
	"github.com/partsize/partsize/calc/units"
)

// findings returns all findings. Data at risk comes first, then the kinds by the size that they affect, and last the minor ones.
func (m *model) findings() []Finding {
	all := []Finding{}
	detectors := []func(*model, *topic) *Finding{(*model).oldTimestamps} // it loses records, but fills no disk
	for _, row := range causeTable() {
		// The explanations are added below, because a fault in the same topic can hide them.
		if row.find != nil && row.class != classExplanation {
			detectors = append(detectors, row.find)
		}
	}
	for _, find := range detectors {
		var weight int64 // many small topics add up
		for _, t := range slices.Backward(m.largest) {
			if f := find(m, t); f != nil {
				f.Topic = &t.Name
				f.subject = t.Name
				f.bytes = t.bytes
				// Size does not matter if data is at risk, if a broker's log shows the fault, if retention does not run at all, or if
				// the input is about nothing else.
				mayBeMinor := !f.risksData() && !f.logged && !f.isPause() && !f.explainsListing
				if own := m.weight(t); mayBeMinor && weight+own < minorBelow {
					f.Minor = true
					weight += own
				}
				all = append(all, *f)
			}
		}
	}
	all = append(all, m.explanations(all)...)
	slices.Reverse(all)                          // the topics were visited from the smallest, and the stable sort below keeps ties in this order
	all = append(all, m.unmatchedStalls(all)...) // failures of the log cleaner that only a broker's log shows
	all = append(all, m.emptyBrokers()...)
	for _, v := range m.volumes {
		all = append(all, m.spaceFindings(v)...)
	}
	stable.Sort(all, func(a, b Finding) int { return cmp.Or(byUrgency(a, b), descending(a.bytes, b.bytes)) })
	all = slices.Insert(all, 0, slices.Concat(m.lossFindings(), m.metadataFindings())...)
	for i := range all {
		all[i].Commands = append([]string{}, all[i].Commands...) // [] in JSON, not null
		all[i].Undo = append([]string{}, all[i].Undo...)
	}
	return all
}

// urgency orders the findings: first what loses data, then what grows and should not, last what only takes space.
var urgency = []string{
	ExpiresOnArrival, RetentionBlocked, RetentionPaused, AboveSizeLimit, UploadLags, OpenTransaction, CleanerStalled, UnlimitedGrowth,
	SegmentNotRolled, StrayDirectory, NotInReplicas, EmptyBroker, RetentionPending, CompactionLag, ActiveSegment, RetentionIgnored, SizeLimits,
	HotPartition,
	UnevenDisks, // it needs the verdicts, so [Result.withUneven] adds it later
}

// byUrgency compares findings by [urgency], with the minor ones after all others. Those about lost data and the metadata of
// tiered storage are not in that list, and so come first.
func byUrgency(a, b Finding) int {
	rank := func(f *Finding) int {
		if f.Minor {
			return len(urgency) + slices.Index(urgency, f.ID)
		}
		return slices.Index(urgency, f.ID)
	}
	return cmp.Compare(rank(&a), rank(&b))
}

func (f Finding) risksData() bool {
	return slices.Contains([]string{MetadataLost, SegmentsEmptied, WriteFailed, MetadataAtRisk, ExpiresOnArrival}, f.ID)
}

// minorBelow is the share of a volume, in millionths (0.5 %), below which the findings of one kind cannot affect it.
const minorBelow = 5000

// weight returns the largest share of any volume, in millionths, that a topic uses at the horizon if nothing is deleted.
// The result is at most [minorBelow], which means that the topic's findings are not minor.
func (m *model) weight(t *topic) (most int64) {
	const smallestVolume = 10 * units.GiB
	sizes := map[*volume]units.Bytes{}
	for r := range t.replicas {
		v := r.dir.volume
		sizes[v] = sum(sizes[v], r.size(), written(r.partition.rate.High, m.horizon))
		// A volume of unknown capacity counts as the size of its replicas, and at least as smallestVolume.
		most = max(most, scaled(int64(1_000_000), sizes[v], cmp.Or(v.total, max(v.replicas, smallestVolume))))
	}
	if len(sizes) == 0 || !t.rate.Known() && t.bytes > units.MiB {
		// Without sizes, or without a throughput, nothing shows that the topic stays small. One that is nearly empty is exempt.
		return minorBelow
	}
	return min(most, minorBelow)
}

// affected returns the partitions with a symptom, and the one in which it is largest.
func affected[T ~int64](t *topic, symptom func(*partition) T) (which string, worst *partition) {
	count := 0
	for i := range t.partitions {
		if p := &t.partitions[i]; symptom(p) > 0 {
			count++
			if worst == nil || symptom(p) > symptom(worst) {
				worst = p
			}
		}
	}
	if count == len(t.partitions) {
		return "every partition", worst
	}
	return fmt.Sprintf("%d of %d partitions", count, len(t.partitions)), worst
}

var logAppendTime = conf.MessageTimestampType.To(conf.LogAppendTime)

// oldTimestamps returns the finding for a topic whose new records are already older than retention.ms, or nil.
func (m *model) oldTimestamps(t *topic) *Finding {
	which, p := affected(t, func(p *partition) units.Millis {
		if !p.expiresOnArrival {
			return 0
		}
		return max(p.behind(), t.today.log.RetentionMs)
	})
	if p == nil {
		return nil
	}
	f := &Finding{
		ID: ExpiresOnArrival, Title: fmt.Sprintf("New records of topic %s expire on arrival", t.Name),
		Cause: fmt.Sprintf("Retention goes by record timestamps, so Kafka deletes these records within %s.",
			format.Duration(t.today.broker.RetentionCheckInterval)),
		Evidence: fmt.Sprintf("In %s, the newest timestamps are at least %s old; retention.ms is %s.",
			which, format.Duration(max(p.behind(), t.today.log.RetentionMs)), format.Duration(t.today.log.RetentionMs)),
		Next: "Fix the producer's timestamps, or raise retention.ms. This command makes brokers set the timestamps of new records.",
	}
	m.alter(f, t.Topic, logAppendTime)
	return f
}

// retentionBlocked returns the finding for a topic whose expired segments stay, or nil. It names the future timestamp if the scan saw
// one, and otherwise the possible causes.
func (m *model) retentionBlocked(t *topic) *Finding {
	retention, _ := t.today.localTime()
	key, _ := t.today.log.LocalRetentionKeys()
	// ahead is how far a partition's largest timestamp is in the future, and overdue for how long a segment should have been deleted.
	if which, p := affected(t, func(p *partition) units.Millis { return p.ahead }); p != nil {
		f := &Finding{
			ID: RetentionBlocked, Title: fmt.Sprintf("A future timestamp blocks retention in topic %s", t.Name),
			Cause: "Kafka keeps a segment, and all later ones, until its largest timestamp expires.",
			Evidence: fmt.Sprintf("In %s, records are dated up to %s ahead; %s is %s.",
				which, format.Duration(p.ahead), key, format.Duration(retention)),
		}
		fix, effect := logAppendTime, "This command makes brokers set the timestamps of new records."
		// A limit keeps the producers' timestamps, but helps only if it is stricter than today's, and would have rejected these records.
		// The limit that is advised is 1 h, and older brokers lack the config.
		if limit := t.today.log.TimestampAfterMax; limit > units.Hour && p.ahead > units.Hour && t.today.version >= afterMaxSince {
			fix, effect = conf.MessageTimestampAfterMaxMs.ToText("3600000"), "This command rejects new records that are over 1 h ahead."
		}
		f.Next = "The blocked segments stay; --free SIZE shows how to delete them. Fix the producer's timestamps."
		if !t.today.log.LogAppendTime { // otherwise brokers already set the timestamps, and neither fix changes anything
			f.Next = sentences(f.Next, effect)
			m.alter(f, t.Topic, fix)
		}
		return f
	}
	which, p := affected(t, func(p *partition) units.Millis { return p.overdue })
	if p == nil {
		return nil
	}
	f := &Finding{
		ID: RetentionBlocked, Title: fmt.Sprintf("Retention does not delete expired segments of topic %s", t.Name),
		usualCause: "The usual cause is a future timestamp.",
		Evidence:   overdueText(t, which, p.overdue),
		Next:       "Look for future timestamps. This command prints the offset of the largest one:",
		Commands: []string{m.tool("kafka-get-offsets.sh", "--topic-partitions", fmt.Sprintf("%s:%d", t.Name, p.ID),
			"--time", "max-timestamp")},
	}
	if !t.today.policyKnown { // the topic may be compacted only, and then retention.ms does not apply
		f.usualCause = "The usual causes are a future timestamp, and a cleanup.policy without delete."
	}
	f.Cause = sentences(f.usualCause, fmt.Sprintf("Others are a high watermark that stands still, and a retention that was lowered in the last %s.",
		format.Duration(t.today.broker.RetentionCheckInterval)))
	return f
}

func overdueText(t *topic, which string, overdue units.Millis) string {
	retention, _ := t.today.localTime()
	key, _ := t.today.log.LocalRetentionKeys()
	return fmt.Sprintf("In %s, whole segments are up to %s older than %s (%s).", which, format.Duration(overdue), key, format.Duration(retention))
}

func (m *model) retentionPending(t *topic) *Finding {
	which, p := affected(t, func(p *partition) units.Millis { return p.pending })
	if p == nil {
		return nil
	}
	return &Finding{
		ID: RetentionPending, Title: fmt.Sprintf("The retention of topic %s was probably just lowered", t.Name),
		Cause:    "No timestamp is in the future, so the next retention check should delete the expired segments.",
		Evidence: overdueText(t, which, p.pending),
		Next: fmt.Sprintf("Scan again in %s. If the segments remain, the check does not run; look for errors in the leader's log.",
			roundedUp(t.today.deletionTime())),
	}
}

// afterMaxSince is the first version with message.timestamp.after.max.ms.
const afterMaxSince units.Version = 3_06_00

// unlimitedGrowth returns the finding for a topic from which nothing is ever deleted, or nil.
func (m *model) unlimitedGrowth(t *topic) *Finding {
	if !t.isUnlimited() {
		return nil
	}
	f := &Finding{
		ID: UnlimitedGrowth, Title: fmt.Sprintf("Topic %s grows without limit", t.Name),
		Cause: "Neither retention.ms nor retention.bytes limits it.", Evidence: fmt.Sprintf("The throughput of %s is unknown.", t.Name),
		Next: "If that is not intended, --free SIZE shows what a retention would delete.",
	}
	if !t.rate.Known() && t.estimate.Records.Mean == 0 && t.estimate.AtLeast == 0 { // nothing shows that it grows
		f.Title = fmt.Sprintf("Topic %s has no retention limit", t.Name)
	}
	// In four cases, a retention is not the fix. In the first, the policy lacks delete. isUnlimited has ruled out compact, so it is empty.
	if !t.today.log.Delete {
		f.Cause, f.Next = "Its cleanup.policy is empty.", "If that is not intended, add delete to it. That deletes the records beyond its retention."
	} else if estimate.IsRepartition(t.Name) {
		f.Cause = "Kafka Streams deletes the records that it has processed, but this topic has a backlog."
		f.Next = "Check that the application is running. A limit on the topic would delete unprocessed records."
	} else if t.Name == estimate.ShareStateTopic {
		f.Cause = "Kafka normally prunes this topic every five minutes, but it has a backlog."
		f.Next = "Look for errors of the share coordinator in the brokers' logs. A limit on the topic would delete the state of share groups."
	} else if t.holdsState() { // such as a changelog, or a topic whose name starts with _
		f.Next = "Its owner probably needs every record, so plan disk space for it."
	}
	var daily units.Bytes
	for r := range t.replicas {
		daily = sum(daily, written(r.partition.rate.Mean, units.Day))
	}
	if t.hasLocalLimit() { // remote storage has one copy of each record, so the growth does not count the replicas
		f.Title = fmt.Sprintf("Topic %s grows without limit in remote storage", t.Name)
		if t.rate.Known() {
			f.Evidence = fmt.Sprintf("It grows by %s per day.", m.units.Size(written(t.rate.Mean, units.Day)))
		}
	} else if t.rate.Known() && t.logs == 0 { // the input has no sizes of its replicas
		f.Evidence = fmt.Sprintf("It receives %s per day.", m.units.Size(written(t.rate.Mean, units.Day)))
	} else if t.rate.Known() {
		f.Evidence = fmt.Sprintf("With all replicas, it uses %s, and grows by %s per day.", m.units.Size(t.bytes), m.units.Size(daily))
	}
	return f
}

// growthOn states the size of a topic's replicas on a volume, and how much is written to them per day.
func (m *model) growthOn(t *topic, v *volume) brief.Part {
	var size, daily units.Bytes
	for r := range t.replicas {
		if r.dir.volume == v && !r.orphan {
			size = sum(size, r.Bytes)
			daily = sum(daily, written(r.partition.rate.Mean, units.Day))
		}
	}
	w := brief.Words{Units: m.units}
	if daily == 0 {
		return w.Say("on that disk, the topic uses %s", size)
	}
	return w.Say("on that disk, the topic uses %s, and grows by %s per day", size, daily)
}

// hasLocalLimit reports whether a topic is tiered, and a local retention limits what the brokers keep.
func (t *topic) hasLocalLimit() bool {
	ms, bytes := t.today.log.LocalRetention()
	return t.today.log.TieredCopy() && (ms >= 0 || bytes >= 0)
}

func (m *model) segmentNotRolled(t *topic) *Finding {
	isOnlyListed := m.isOnlyListed(t)
	isLate := t.rollsLate() || isOnlyListed && t.rollsLateWith((*partition).expiredByDefault)
	// Segments that await their upload stay however soon they roll.
	if !isLate || t.any(func(p *partition) bool { return p.notUploaded > 0 }) {
		return nil
	}
	retention, _ := t.today.localTime()
	key, _ := t.today.log.LocalRetentionKeys()
	f := &Finding{
		ID: SegmentNotRolled, Title: fmt.Sprintf("Topic %s keeps expired records, because its segments roll late", t.Name),
		short: brief.Words{}.Say("the segments of topic %s roll late", core.Printable(t.Name)),
		Cause: fmt.Sprintf("Kafka deletes only whole segments, which roll at %s or after %s.",
			m.units.Size(t.today.log.SegmentBytes), format.Duration(t.today.log.SegmentMs)),
		Evidence: fmt.Sprintf("The oldest record is %s old; %s is %s.", format.Duration(ageOf(t.estimate.Oldest)), key,
			format.Duration(retention)),
		Next: fmt.Sprintf("With a segment.ms of %s, Kafka deletes them sooner; --free SIZE prints the command.", format.Duration(t.fasterRoll())),

		explainsListing: isOnlyListed,
	}
	if !t.today.policyKnown { // the brokers' defaults are unknown, and --free deletes nothing without the policy
		f.Cause = "Kafka deletes only whole segments, which roll at segment.bytes or after segment.ms."
		f.Next = fmt.Sprintf("With a segment.ms of %s, Kafka deletes them sooner, if cleanup.policy includes delete.", format.Duration(t.fasterRoll()))
	}
	f.Next = sentences(f.Next, t.remoteSegmentsWith(t.fasterRoll()))
	if t.today.log.SegmentMs <= retention { // today's config cannot be the reason, so a lower one would not help
		f.Cause = "The oldest segment was written with a larger segment.ms, or it has records with old timestamps."
		f.Next = "Kafka deletes the segment when its newest record expires."
	}
	return f
}

// fasterRoll returns a segment.ms that suits the retention. It is at least 10 min, or the retention if that is shorter, and never
// under a second.
func (t *topic) fasterRoll() units.Millis {
	retention, _ := t.today.localTime()
	return max(remedy.SegmentTime(retention), min(retention, 10*units.Minute), units.Second)
}

// remoteSegmentsWith returns the sentence with the number of remote segments if a segment.ms multiplies it, or else "".
func (t *topic) remoteSegmentsWith(roll units.Millis) string {
	var remote outcome.RemoteSegments
	for i := range t.partitions {
		remote.AddLogs(t.today.log, written(t.partitions[i].rate.Mean, units.Day), 1, conf.Edits{conf.SegmentMs.To(roll)})
	}
	if clause := remote.Clause(); clause != "" {
		return fmt.Sprintf("If that setting stays, topic %s gets %s.", t.Name, clause)
	}
	return ""
}

// cleanerStalled returns the finding for a topic that the log cleaner does not compact, or nil. Its evidence is a broker's log if that
// shows the failure, and otherwise the largest stalled replica.
func (m *model) cleanerStalled(t *topic) *Finding {
	var worst *replica
	count := 0
	for r := range t.replicas {
		if r.stalled {
			count++
			if worst == nil || r.Bytes > worst.Bytes {
				worst = r
			}
		}
	}
	if worst == nil { // one of Kafka's own topics can still be suspect by its size alone
		return m.suspectedStall(t)
	}
	for r := range t.replicas {
		if incident := m.cleanerFailure(r); incident != nil {
			f := loggedStall(incident)
			f.Title = fmt.Sprintf("The log cleaner does not compact topic %s", t.Name)
			return &f
		}
	}
	f := &Finding{
		ID: CleanerStalled, Title: fmt.Sprintf("The log cleaner does not compact topic %s", t.Name),
		Broker: idOf(worst.dir.Broker), Path: &worst.dir.Path,
		Cause: "A cleaner thread has died or is behind, a partition is marked as uncleanable, or a transaction is open.",
	}
	m.onBroker(f, "Add the broker's log-cleaner.log to the scan, or look for errors in it. A restart retries all partitions.",
		advice.Command("grep", "-E", "ERROR|WARN", "log-cleaner.log"))
	f.Evidence = fmt.Sprintf("This affects %s. Partition %d in %s has %s",
		textfmt.Count(count, "replica", "replicas"), worst.partition.ID, worst.dir.name(), m.units.Size(worst.Bytes))
	switch peer := worst.partition.largest; { // the largest replica that is not stalled
	case m.cleanerIsOff(worst.dir.Broker):
		f.Evidence += "."
		m.blameCleanerConfig(f, worst.dir.Broker)
	case peer != nil && peer.Bytes < worst.Bytes/2: // each broker compacts its own replica, so a much smaller one shows the stall
		f.Evidence += fmt.Sprintf("; another replica has %s.", m.units.Size(peer.Bytes))
	case !t.today.leavesDirty(worst.Log): // no listing shows the stall, so findStalled has compared it with the smallest replica
		f.Evidence += fmt.Sprintf("; another replica has %s.", m.units.Size(worst.partition.smallestInSync()))
	default: // it counts the listed segments, without the active one and the cleaned ones
		f.Evidence += fmt.Sprintf(" and %s that are not cleaned.",
			textfmt.Count(len(worst.Segments)-1-int(valueOf(worst.Cleaned)), "closed segment", "closed segments"))
	}
	return f
}

func (m *model) openTransaction(t *topic) *Finding {
	which, p := affected(t, func(p *partition) units.Offset {
		if !p.openTransaction {
			return 0
		}
		return p.last().End - p.last().Stable
	})
	if p == nil {
		return nil
	}
	return &Finding{
		ID: OpenTransaction, Title: fmt.Sprintf("A transaction in topic %s hangs", t.Name),
		Cause: "Compaction, uploads and read_committed consumers stop at an open transaction.",
		Evidence: fmt.Sprintf("In %s, the last stable offset stands still at a record that is older than transaction.max.timeout.ms (%s). "+
			"In partition %d, it is %s behind.", which, format.Duration(m.transactionTimeout(p)), p.ID,
			textfmt.Count(p.last().End-p.last().Stable, "offset", "offsets")),
		Next:     "Find the transaction. The same tool can abort it, which discards its records:",
		Commands: []string{m.tool("kafka-transactions.sh", "find-hanging", "--topic", t.Name, "--partition", strconv.Itoa(int(p.ID)))},
	}
}

func (m *model) uploadLags(t *topic) *Finding {
	which, p := affected(t, func(p *partition) units.Bytes { return p.notUploaded })
	if p == nil {
		return nil
	}
	f := &Finding{
		ID: UploadLags, Title: fmt.Sprintf("Uploads of topic %s to remote storage lag", t.Name),
		Cause:    "Kafka deletes a local segment only after its upload. Remote storage may be slow, throttled or unreachable.",
		Evidence: fmt.Sprintf("In %s, up to %s is not uploaded.", which, m.units.Size(p.notUploaded)),
	}
	m.onBroker(f, "Look for errors in the leader's log. Check RemoteCopyLagBytes and remote.log.manager.copy.max.bytes.per.second.",
		advice.Command("grep", "RemoteLogManager", "server.log"))
	if p.last() == nil { // a listing shows only old segments, and not whether they were uploaded
		f.Evidence = fmt.Sprintf("In %s, closed segments are older than the local retention.", which)
		f.Cause += " A future timestamp has the same effect."
	}
	return f
}

// firstOf joins the first few names, and counts the others unless there is only one.
func firstOf(names []string, most int) string {
	return textfmt.And(textfmt.First(names, len(layout.FirstRows(names, most))))
}

func (m *model) isTiered() bool {
	return slices.ContainsFunc(m.topics, func(t *topic) bool { return t.planned.log.RemoteStorage })
}

func (m *model) checkMetadata() {
	if m.in.Metadata != nil && m.isTiered() {
		m.metadata, m.metadataSummary, m.metadataErr = m.in.Metadata()
	}
}

// metadataFindings returns the result of the metadata check if it is a violation: __remote_log_metadata can lose the records of
// remote segments that still exist. The first finding has the fix, and one follows for each harmful config that the check lists.
func (m *model) metadataFindings() []Finding {
	check := m.metadata
	if check == nil || !render.Unsafe(check) {
		return nil
	}
	fix := conf.Edits{conf.RetentionMs.To(units.Unlimited)}
	// The input may not show the topic, and the command then needs only its name. check.Least is the shortest retention that is safe.
	t := cmp.Or(m.Topic(core.MetadataTopicName), &snapshot.Topic{Name: core.MetadataTopicName})
	longer := advice.Setting{Key: "retention.ms", Before: m.TopicConfig(t)["retention.ms"], After: strconv.FormatInt(int64(check.Least.Advised), 10)}
	// A finite retention is advised only if one is enough, and if it is no shorter than today's, which would delete metadata.
	if check.Least.OK && !advice.EffectOf(nil, longer).Deletes() {
		fix[0].Value = longer.After
	}
	if check.Config.Log.RetentionBytes >= 0 { // a size limit deletes metadata of any age
		fix = append(fix, conf.RetentionBytes.To(units.Unlimited))
	}
	all := []Finding{{
		ID: MetadataAtRisk, Topic: new(core.MetadataTopicName), Title: "Remote segments can outlive their metadata",
		Cause: "Brokers rebuild their list of remote segments from __remote_log_metadata.", Evidence: m.metadataSummary,
		Next: `Retain the metadata longer, which uses more disk space. "partsize check SNAPSHOT" has the details.`,
	}}
	if check.Config.Log.Compact { // compaction removes records whatever the retention is, so no command is offered
		all[0].Next = `"partsize check SNAPSHOT" has the settings that are safe.`
	} else {
		m.alter(&all[0], t, fix...)
	}
	for _, group := range check.TrapGroups() {
		for _, trap := range group.All {
			topic := cmp.Or(trap.Topic, core.MetadataTopicName)
			all = append(all, Finding{
				ID: string(trap.Kind), Topic: &topic, subject: topic, Title: trap.Kind.Title(), Cause: trap.Why,
				Evidence: fmt.Sprintf("Topic %s has %s=%s.", topic, trap.Key, trap.Found), Next: trap.Way,
			})
		}
	}
	return all
}
