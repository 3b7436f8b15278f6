package scan

import (
	"cmp"
	"fmt"
	"path"
	"regexp"
	"slices"
	"strconv"

	"github.com/partsize/partsize/calc"
	"github.com/partsize/partsize/calc/internal/base/textfmt"
	"github.com/partsize/partsize/calc/internal/input/snapshot"
	"github.com/partsize/partsize/calc/internal/output/format"
	"github.com/partsize/partsize/calc/internal/output/render"
)

// findings returns all findings. Data at risk comes first, and then the kinds by the size that they affect.
func (m *model) findings() []Finding {
	all := []Finding{}
	for _, t := range m.largest {
		for _, find := range []func(*topic) *Finding{
			m.retentionBlocked, m.unlimitedGrowth, m.segmentNotRolled, m.cleanerStalled, m.openTransaction, m.uploadLags,
		} {
			if f := find(t); f != nil {
				f.Topic, f.subject, f.bytes = &t.Name, t.Name, t.bytes
				all = append(all, *f)
			}
		}
	}
	for _, v := range m.volumes {
		all = append(all, m.spaceFindings(v)...)
	}
	slices.SortStableFunc(all, func(a, b Finding) int {
		return cmp.Or(cmp.Compare(slices.Index(urgency, a.ID), slices.Index(urgency, b.ID)), descending(a.bytes, b.bytes))
	})
	all = append(m.metadataFindings(), all...)
	for i := range all {
		all[i].Commands = append([]string{}, all[i].Commands...)
	}
	return all
}

// urgency orders the findings: first what grows and should not, last what only takes space.
var urgency = []string{
	RetentionBlocked, UploadLags, OpenTransaction, CleanerStalled, UnlimitedGrowth, SegmentNotRolled, StrayDirectory, NotInReplicas,
}

// affected returns the partitions with a symptom, and the one in which it is largest.
func affected[T ~int64](t *topic, symptom func(*partition) T) (which string, worst *partition) {
	count := 0
	for i := range t.partitions {
		if p := &t.partitions[i]; symptom(p) > 0 {
			if count++; worst == nil || symptom(p) > symptom(worst) {
				worst = p
			}
		}
	}
	if count == len(t.partitions) {
		return "every partition", worst
	}
	return fmt.Sprintf("%d of %d partitions", count, len(t.partitions)), worst
}

func (m *model) retentionBlocked(t *topic) *Finding {
	retention, _ := t.today.localTime()
	key, _ := t.today.log.LocalRetentionKeys()
	if which, p := affected(t, func(p *partition) calc.Millis { return p.ahead }); p != nil {
		f := &Finding{
			ID: RetentionBlocked, Title: fmt.Sprintf("A future timestamp blocks retention in topic %s", t.Name),
			Cause: "Kafka keeps a segment, and all later ones, until its largest timestamp expires.",
			Evidence: fmt.Sprintf("In %s, records are dated up to %s ahead; %s is %s.",
				which, format.Duration(p.ahead), key, format.Duration(retention)),
			Next:     "Fix the producer's timestamps. This command makes brokers set them instead, for new records:",
			Commands: []string{m.alter(t.Name, calc.Pair{Key: "message.timestamp.type", Value: "LogAppendTime"})},
		}
		if limit := t.today.log.TimestampAfterMax; limit > calc.Hour && p.ahead > calc.Hour && t.today.version >= afterMaxSince {
			f.Next = "Fix the producer's timestamps. This command rejects records that are over 1 h ahead:"
			f.Commands = []string{m.alter(t.Name, calc.Pair{Key: "message.timestamp.after.max.ms", Value: "3600000"})}
		}
		return f
	}
	which, p := affected(t, func(p *partition) calc.Millis { return p.overdue })
	if p == nil {
		return nil
	}
	f := &Finding{
		ID: RetentionBlocked, Title: fmt.Sprintf("Retention does not delete expired segments of topic %s", t.Name),
		Cause: fmt.Sprintf("The usual cause is a future timestamp. Others are a high watermark that stands still, and a retention "+
			"that was lowered in the last %s.", format.Duration(t.today.broker.RetentionCheckInterval)),
		Evidence: fmt.Sprintf("In %s, whole segments are up to %s older than %s (%s).",
			which, format.Duration(p.overdue), key, format.Duration(retention)),
		Next: "Look for future timestamps. This command prints the offset of the largest one:",
		Commands: []string{m.tool("kafka-get-offsets.sh", "--topic-partitions", fmt.Sprintf("%s:%d", t.Name, p.ID),
			"--time", "max-timestamp")},
	}
	if p.last() != nil && p.Newest != nil { // the scan has seen the largest timestamp
		f.Cause = fmt.Sprintf("The retention was lowered in the last %s, or the broker's retention check does not run.",
			format.Duration(t.today.broker.RetentionCheckInterval))
		f.Next = "Scan again later. If the segments remain, check the replicas and the leader's log:"
		f.Commands = []string{m.tool("kafka-topics.sh", "--describe", "--topic", t.Name)}
	}
	return f
}

// afterMaxSince is the first version with message.timestamp.after.max.ms.
const afterMaxSince calc.Version = 3_06_00

func (m *model) unlimitedGrowth(t *topic) *Finding {
	if !t.isUnlimited() {
		return nil
	}
	f := &Finding{
		ID: UnlimitedGrowth, Title: fmt.Sprintf("Topic %s grows without limit", t.Name),
		Cause: "Neither retention.ms nor retention.bytes limits it.", Evidence: "Its throughput is unknown.",
		Next:     "If that is not intended, set a retention. It deletes older records permanently:",
		Commands: []string{m.alter(t.Name, calc.Pair{Key: "retention.ms", Value: "MILLISECONDS"})},
	}
	if !t.rate.Known() && t.estimate.Records.Mean == 0 && t.estimate.AtLeast == 0 {
		f.Title = fmt.Sprintf("Topic %s has no retention limit", t.Name)
	}
	if !t.today.log.Delete {
		f.Cause, f.Commands = "Its cleanup.policy is empty.", []string{m.alter(t.Name,
			calc.Pair{Key: "cleanup.policy", Value: "delete"})}
	}
	var daily calc.Bytes
	for r := range t.replicas {
		daily = sum(daily, written(r.partition.rate.Mean, calc.Day))
	}
	if ms, bytes := t.today.log.LocalRetention(); t.today.log.TieredCopy() && (ms >= 0 || bytes >= 0) {
		f.Title = fmt.Sprintf("Topic %s grows without limit in remote storage", t.Name)
		if t.rate.Known() {
			f.Evidence = fmt.Sprintf("It grows by %s per day.", m.units.Size(written(t.rate.Mean, calc.Day)))
		}
	} else if t.rate.Known() && t.logs == 0 {
		f.Evidence = fmt.Sprintf("It receives %s per day.", m.units.Size(written(t.rate.Mean, calc.Day)))
	} else if t.rate.Known() {
		f.Evidence = fmt.Sprintf("Its replicas use %s, and grow by %s per day.", m.units.Size(t.bytes), m.units.Size(daily))
	}
	return f
}

func (m *model) segmentNotRolled(t *topic) *Finding {
	if !t.rollsLate() {
		return nil
	}
	retention, _ := t.today.localTime()
	key, _ := t.today.log.LocalRetentionKeys()
	f := &Finding{
		ID: SegmentNotRolled, Title: fmt.Sprintf("Topic %s keeps expired records, because its segments roll late", t.Name),
		Cause: fmt.Sprintf("Kafka deletes only whole segments, which roll at %s or after %s.",
			m.units.Size(t.today.log.SegmentBytes), format.Duration(t.today.log.SegmentMs)),
		Evidence: fmt.Sprintf("The oldest record is %s old; %s is %s.", format.Duration(ageOf(t.estimate.Oldest)), key,
			format.Duration(retention)),
		Next: "Roll segments sooner:", Commands: []string{m.alter(t.Name, t.fasterRoll())},
	}
	if t.today.log.SegmentMs <= retention {
		f.Cause = "The oldest segment was written with a larger segment.ms, or it has records with old timestamps."
		f.Next, f.Commands = "Kafka deletes the segment when its newest record expires.", nil
	}
	return f
}

// fasterRoll returns a segment.ms that suits the retention.
func (t *topic) fasterRoll() calc.Pair {
	retention, _ := t.today.localTime()
	return calc.Pair{Key: "segment.ms", Value: strconv.FormatInt(int64(max(roundTime(retention/4),
		min(retention, 10*calc.Minute), calc.Second)), 10)}
}

func (m *model) cleanerStalled(t *topic) *Finding {
	var worst *replica
	count := 0
	for r := range t.replicas {
		if r.stalled {
			if count++; worst == nil || r.Bytes > worst.Bytes {
				worst = r
			}
		}
	}
	if worst == nil {
		return nil
	}
	f := &Finding{
		ID: CleanerStalled, Title: fmt.Sprintf("The log cleaner does not compact topic %s", t.Name),
		Broker: idOf(worst.dir.Broker), Path: &worst.dir.Path,
		Cause:    "A cleaner thread has died or is behind, a partition is marked as uncleanable, or a transaction is open.",
		Next:     "Look for errors in the broker's log-cleaner.log. A restart retries all partitions.",
		Commands: []string{command("grep", "-E", "ERROR|WARN", "log-cleaner.log")},
	}
	f.Evidence = fmt.Sprintf("This affects %s. Partition %d in %s has %s",
		textfmt.Count(count, "replica", "replicas"), worst.partition.ID, worst.dir.name(), m.units.Size(worst.Bytes))
	switch peer := worst.partition.largest; {
	case m.cleanerIsOff(worst.dir.Broker):
		f.Cause, f.Evidence = "The broker's config turns the log cleaner off.", f.Evidence+"."
		f.Next, f.Commands = "Set log.cleaner.enable=true and log.cleaner.threads=1 or more, and restart the broker.", nil
	case peer != nil && peer.Bytes < worst.Bytes/2:
		f.Evidence += fmt.Sprintf("; another replica has %s.", m.units.Size(peer.Bytes))
	default:
		f.Evidence += fmt.Sprintf(" and %s that are not cleaned.",
			textfmt.Count(len(worst.Segments)-1-int(valueOf(worst.Cleaned)), "closed segment", "closed segments"))
	}
	return f
}

func (m *model) openTransaction(t *topic) *Finding {
	which, p := affected(t, func(p *partition) calc.Offset {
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
		Next:     "Find the transaction, and then abort it with the same tool:",
		Commands: []string{m.tool("kafka-transactions.sh", "find-hanging", "--topic", t.Name, "--partition", strconv.Itoa(int(p.ID)))},
	}
}

func (m *model) uploadLags(t *topic) *Finding {
	which, p := affected(t, func(p *partition) calc.Bytes { return p.notUploaded })
	if p == nil {
		return nil
	}
	f := &Finding{
		ID: UploadLags, Title: fmt.Sprintf("Uploads of topic %s to remote storage lag", t.Name),
		Cause:    "Kafka deletes a local segment only after its upload. Remote storage may be slow, throttled or unreachable.",
		Evidence: fmt.Sprintf("In %s, up to %s is not uploaded.", which, m.units.Size(p.notUploaded)),
		Next:     "Look for errors in the leader's log. Check RemoteCopyLagBytes and remote.log.manager.copy.max.bytes.per.second.",
		Commands: []string{command("grep", "RemoteLogManager", "server.log")},
	}
	if p.last() == nil {
		f.Evidence = fmt.Sprintf("In %s, closed segments are older than the local retention.", which)
		f.Cause += " A future timestamp has the same effect."
	}
	return f
}

// isAbandoned reports whether a directory holds a replica that Kafka neither uses nor deletes.
func isAbandoned(e snapshot.Entry, now calc.Millis) bool {
	return e.Kind == snapshot.KindStray || e.Kind == snapshot.KindFuture && e.Modified > 0 && now-e.Modified > calc.Day
}

// spaceFindings explains the space on a volume that its replicas do not need.
func (m *model) spaceFindings(v *volume) (all []Finding) {
	var listed []snapshot.Entry // neither replicas nor abandoned
	var abandoned calc.Bytes
	for _, d := range v.dirs {
		var strays []snapshot.Entry
		for _, e := range d.Other {
			if isAbandoned(e, m.TakenAt) {
				strays, abandoned = append(strays, e), abandoned+e.Bytes
			} else if e.Bytes >= calc.MiB && e.Name != "*" {
				listed = append(listed, e)
			}
		}
		for _, r := range d.replicas {
			if r.orphan {
				strays = append(strays, snapshot.Entry{Name: fmt.Sprintf("%s-%d", r.partition.topic.Name, r.partition.ID),
					Bytes: r.size()})
			}
		}
		if strays != nil {
			all = append(all, m.strayDirectory(d, strays))
		}
	}
	// Without df, the space includes the file system's reserved blocks. They are 5 % on ext4.
	d, outside, normal := v.dirs[0], v.outside()-abandoned, v.total/10
	if d.Used != nil && m.disk == 0 {
		outside, normal = min(outside, *d.Used-v.replicas-abandoned), v.total/20
	}
	if v.total == 0 {
		outside, normal = 0, max(v.replicas/10, calc.GiB)
		for _, e := range listed {
			outside += e.Bytes
		}
	}
	if outside <= normal {
		return all
	}
	f := Finding{
		ID: NotInReplicas, Broker: idOf(d.Broker), Path: &d.Path, subject: d.name(), bytes: outside,
		Title:    fmt.Sprintf("%s on the volume of %s is not in replicas", m.units.Size(outside), d.name()),
		Cause:    "Common causes are stray replicas, deleted files that are still open, and other files on the volume.",
		Evidence: fmt.Sprintf("The replicas use %s.", m.units.Size(v.replicas)),
		Next:     "Run these on the broker, and add the output to the scan:",
		Commands: []string{command("ls", "-lR", "--full-time", pathArgument(d.Path)), command("df", "-B1", pathArgument(d.Path))},
	}
	if d.Used == nil && v.total > 0 {
		f.Cause = "Common causes are reserved blocks, stray replicas, deleted files that are still open, and other files on the volume."
	}
	if d.Listed {
		f.Next = "Look for other files on the volume, and for deleted files that are still open:"
		f.Commands = []string{command("du", "-xh", "--max-depth", "2", pathArgument(cmp.Or(d.Mount, d.Path))), "lsof +L1"} //text:no
	}
	if len(listed) > 0 {
		f.Evidence += " The largest other entries are " + m.largestEntries(listed) + "."
	}
	return append(all, f)
}

// largestEntries sorts entries by size, and names the first ones.
func (m *model) largestEntries(entries []snapshot.Entry) string {
	slices.SortStableFunc(entries, func(a, b snapshot.Entry) int { return descending(a.Bytes, b.Bytes) })
	var names []string
	for _, e := range entries {
		names = append(names, fmt.Sprintf("%s (%s)", e.Name, m.units.Size(e.Bytes)))
	}
	return firstOf(names, 2)
}

func (m *model) strayDirectory(d *logDir, strays []snapshot.Entry) Finding {
	var size calc.Bytes
	for _, e := range strays {
		size += e.Bytes
	}
	list := m.largestEntries(strays)
	f := Finding{
		ID: StrayDirectory, Broker: idOf(d.Broker), Path: &d.Path, subject: d.name(), bytes: size,
		Title:    fmt.Sprintf("Stray replicas use %s in %s", m.units.Size(size), d.name()),
		Cause:    "The broker is no longer a replica of these partitions, and Kafka does not delete their directories.",
		Evidence: "It has " + list + ".",
		Next: fmt.Sprintf("Delete %s by hand once the topic is gone, or has all its replicas in sync:",
			path.Join(d.Path, strays[0].Name)),
	}
	if match := partitionDirectory.FindStringSubmatch(strays[0].Name); match != nil {
		f.Topic = &match[1]
		f.Commands = []string{m.tool("kafka-topics.sh", "--describe", "--topic", match[1])}
	}
	if strays[0].Kind == "" { // the broker still has it open
		f.Next = "Scan again, because a reassignment may just have ended. A restart of the broker marks the replica as stray."
	}
	return f
}

var partitionDirectory = regexp.MustCompile(`^(.+)-\d+(?:\.[\w-]+-(?:stray|future))?$`) //text:no

// firstOf joins the first few names, and counts the others.
func firstOf(names []string, most int) string {
	if len(names) > most+1 {
		names = append(slices.Clone(names[:most]), fmt.Sprintf("%s more", textfmt.Number(len(names)-most)))
	}
	return textfmt.And(names)
}

func (m *model) isTiered() bool {
	return slices.ContainsFunc(m.topics, func(t *topic) bool { return t.planned.log.RemoteStorage })
}

func (m *model) checkMetadata() {
	if m.in.Metadata != nil && m.isTiered() {
		m.metadata, m.metadataSummary, m.metadataErr = m.in.Metadata()
	}
}

// metadataFindings returns the result of the metadata check if it is a violation.
func (m *model) metadataFindings() []Finding {
	check := m.metadata
	if check == nil || !render.Unsafe(check) {
		return nil
	}
	fix := calc.Pair{Key: "retention.ms", Value: "-1"}
	if check.Least.OK {
		fix.Value = strconv.FormatInt(int64(check.Least.Advised), 10)
	}
	if check.Config.Log.RetentionBytes >= 0 {
		fix.Value += ",retention.bytes=-1"
	}
	all := []Finding{{
		ID: MetadataAtRisk, Topic: new(calc.MetadataTopicName), Title: "Remote segments can outlive their metadata",
		Cause: "Brokers rebuild their list of remote segments from __remote_log_metadata.", Evidence: m.metadataSummary,
		Next: `Retain the metadata longer. "partsize check SNAPSHOT" has the details.`, Commands: []string{m.alter(calc.MetadataTopicName, fix)},
	}}
	for _, group := range check.TrapGroups() {
		for _, trap := range group.All {
			topic := cmp.Or(trap.Topic, calc.MetadataTopicName)
			all = append(all, Finding{
				ID: string(trap.Kind), Topic: &topic, subject: topic, Title: trap.Kind.Title(), Cause: trap.Why,
				Evidence: fmt.Sprintf("Topic %s has %s=%s.", topic, trap.Key, trap.Found), Next: trap.Way,
			})
		}
	}
	return all
}
