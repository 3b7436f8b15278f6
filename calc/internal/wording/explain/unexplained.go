package explain

import (
	"cmp"

	"github.com/partsize/partsize/calc/conf"
	"github.com/partsize/partsize/calc/internal/base/textfmt"
	"github.com/partsize/partsize/calc/internal/model/measured"
	"github.com/partsize/partsize/calc/internal/wording/brief"
	"github.com/partsize/partsize/calc/units"
)

// This file has the observations that the settings do not explain, and their possible causes.

// Suspect is a kind of cause.
type Suspect uint8

// The possible causes.
const (
	Stalled          Suspect = iota // the high watermark or the retention task
	MorePartitions                  // Count of them
	MoreReplicas                    // Count of them
	AllReplicas                     // partition.size counts them
	RatePerPartition                // topic.produce is that of one partition
	HigherRate                      // Rate
	QuietOnce                       // a segment stayed active for longer than the average throughput implies
	Burst                           // Rate, between two retention checks
	Override
	OverrideOrCompaction
	FutureRecord
	OldTimestamp
	MoreKeys
	CleanerStopped
	OpenTransaction
	UploadsBehind
	IncludesRemote
	RemoteDeletionLags
	Lowered // Setting, after the measurement

	// These explain records that are gone early.
	SizeLimit
	LowerRetention
	ExpiredEarly
	DeleteRecords
)

// Hypothesis is a cause that is large enough to explain an observation.
type Hypothesis struct {
	Suspect Suspect
	Count   int64
	Rate    measured.PerDay
	Setting conf.Edit
}

// Phrase returns the cause in a few words.
func (h Hypothesis) Phrase(w brief.Words) brief.Phrase {
	switch h.Suspect {
	case MorePartitions:
		return w.Say("the topic has %s or more partitions", textfmt.Number(h.Count))
	case MoreReplicas, AllReplicas:
		return w.Say("the size counts %s replicas", textfmt.Number(h.Count))
	case RatePerPartition:
		return w.Say("the throughput is per partition")
	case HigherRate:
		return w.Say("the throughput is higher")
	case QuietOnce:
		return w.Say("the topic was quieter earlier")
	case Burst:
		return w.Say("a burst came between two checks")
	case Override, OverrideOrCompaction:
		return w.Say("the topic has other settings")
	case FutureRecord:
		return w.Say("a future timestamp blocks retention")
	case OldTimestamp:
		return w.Say("the record has an old timestamp")
	case MoreKeys:
		return w.Say("the topic has more keys")
	case CleanerStopped:
		return w.Say("the log cleaner has stopped")
	case OpenTransaction:
		return w.Say("a transaction is open")
	case UploadsBehind:
		return w.Say("uploads fall behind")
	case IncludesRemote:
		return w.Say("the size includes remote storage")
	case RemoteDeletionLags:
		return w.Say("deletions in remote storage fall behind")
	case Lowered:
		return w.Say("%s was higher earlier", h.Setting.Key)
	}
	return w.Say("retention has stalled")
}

// item returns the cause in full, with the command that tests it.
func (h Hypothesis) item(w brief.Words, topic string) brief.Item {
	const server = " --bootstrap-server HOST:PORT" //text:no
	var (
		configs  = "kafka-configs.sh" + server + " --describe --all --topic " + topic //text:no
		describe = "kafka-topics.sh" + server + " --describe --topic " + topic        //text:no
		reasons  = "partsize scan server.log"                                         //text:no
		scan     = "partsize scan" + server                                           //text:no
	)
	item := func(command string, p brief.Phrase) brief.Item {
		return brief.Item{Title: w.Sentences(p), Commands: []string{command}}
	}
	switch h.Suspect {
	case MorePartitions:
		return item(describe, w.Say("this fits %s partitions, and one was assumed. Set partitions", textfmt.Number(h.Count)))
	case MoreReplicas:
		return item(describe, w.Say("this fits %s replicas, and one was assumed. Set replication.factor", textfmt.Number(h.Count)))
	case AllReplicas:
		return item(scan, w.Say("the size counts all replicas, but partition.size is that of one"))
	case RatePerPartition:
		return item(scan, w.Say("the throughput is that of one partition, but topic.produce is for all"))
	case HigherRate:
		return item(scan, w.Say("the throughput is about %s, or was in the past", rate(h.Rate)))
	case QuietOnce:
		return item(scan, w.Say("at a lower throughput, the oldest segment stayed active for longer"))
	case Burst:
		return item(scan, w.Say("about %s was written since the last retention check", rate(h.Rate)))
	case Override:
		return item(configs, w.Say("the topic has or had a higher retention.ms or retention.bytes"))
	case OverrideOrCompaction:
		return item(configs, w.Say("the topic has or had a higher retention, or cleanup.policy=compact"))
	case FutureRecord:
		return item(scan, w.Say("a future timestamp keeps its segment and all later ones"))
	case OldTimestamp:
		return item(scan, w.Say("the record has an old timestamp, but was written later"))
	case MoreKeys:
		return item(scan, w.Say("there are more keys than record.keys, or the records are larger"))
	case CleanerStopped:
		return item("grep -i error log-cleaner.log", w.Say("the log cleaner has stopped, or falls behind"))
	case OpenTransaction:
		return item("kafka-transactions.sh"+server+" list", w.Say("an open transaction keeps the log cleaner from newer segments"))
	case UploadsBehind:
		return item(scan, w.Say("uploads fall behind, and Kafka deletes only uploaded segments"))
	case IncludesRemote:
		return item("kafka-log-dirs.sh"+server+" --describe", w.Say("the size includes remote storage"))
	case RemoteDeletionLags:
		command := "kafka-get-offsets.sh" + server + " --time earliest-local --topic " + topic //text:no
		return item(command, w.Say("the old records are only in remote storage, whose deletions fall behind (RemoteDeleteLagBytes). Their offsets are then below the first local one"))
	case Lowered:
		command := "partsize compare … --with " + h.Setting.String() //text:no
		return item(command, w.Say("the segments were written before %s was lowered, and stay until retention deletes them. To see the result, move the setting after --with", h.Setting.Key))
	case SizeLimit:
		return item(reasons, w.Say("the size limit deletes them first. Raise retention.bytes to keep more"))
	case LowerRetention:
		return item(configs, w.Say("the topic has a lower retention.ms, or a retention.bytes"))
	case ExpiredEarly:
		return item(reasons, w.Say("the producer sets old timestamps, for example in seconds"))
	case DeleteRecords:
		return item(reasons, w.Say("a client calls DeleteRecords. The broker's log has the reason for each deletion"))
	}
	return item(scan, w.Say("the high watermark is stuck, or the broker's retention task has failed"))
}

// Unexplained is an observed age or size above what the settings explain. It has either the ages or the sizes.
type Unexplained struct {
	Age, MostAge   units.Millis
	Size, MostSize units.Bytes
	Topic          string       // as a word of a shell command, or ""
	Hypotheses     []Hypothesis // the likeliest first
	omitted        int          // of the two hypotheses that the headline names
}

// Bound returns the observation without its causes.
func (u Unexplained) Bound() Unexplained {
	u.omitted = 2
	return u
}

// Phrase returns the bound, the observation and the likeliest causes.
func (u Unexplained) Phrase(w brief.Words) brief.Phrase {
	bound := w.Say("%s is more than the %s that these settings explain", u.Size, u.MostSize)
	if u.Age > 0 {
		bound = w.Say("these settings explain record ages up to %s, not %s", about(u.MostAge), u.Age)
	}
	switch min(len(u.Hypotheses), 2) - u.omitted {
	case 2:
		return w.Say("%s. Most likely %s, or %s", bound, u.Hypotheses[0], u.Hypotheses[1])
	case 1:
		return w.Say("%s. Most likely %s", bound, u.Hypotheses[0])
	}
	return bound
}

// Abridged names only the likeliest cause.
func (u Unexplained) Abridged() brief.Part {
	u.omitted++
	if u.omitted >= min(len(u.Hypotheses), 2) {
		return nil
	}
	return u
}

// Explain lists the causes.
func (u Unexplained) Explain(w brief.Words) Explanation {
	return Explanation{Hypotheses: items(w, u.Hypotheses[:min(len(u.Hypotheses), 3)], u.Topic)}
}

// Describe implements [Fault].
func (u Unexplained) Describe(w brief.Words) Description {
	var causes []brief.Part
	for i, h := range u.Hypotheses {
		causes = append(causes, w.Say("(%d) %s", i+1, brief.Text(h.item(w, "").Title)))
	}
	list := w.Say("possible causes, the most likely first: %s", w.Join(". ", causes...))
	if u.Age > 0 {
		return describe("The oldest record is older than it should be", "retention.ms", RuleByTime, list)
	}
	return describe("The log is larger than it should be", "retention.ms", RuleDeletable, list)
}

// Overdue is the closed segments in a listing that retention should have deleted.
type Overdue struct {
	Segments       int
	Bytes          units.Bytes
	Age, Retention units.Millis // Age is the time since the last write to the oldest
	Causes         Unexplained  // only its topic and its hypotheses
}

// Phrase returns words such as "2 closed segments with 2 GiB are overdue: the oldest is 21 d old, but retention.ms is 7 d".
func (o Overdue) Phrase(w brief.Words) brief.Phrase {
	if o.Segments == 1 {
		return w.Say("a closed segment with %s is overdue: it is %s old, but retention.ms is %s", o.Bytes, about(o.Age), o.Retention)
	}
	return w.Say("%d closed segments with %s are overdue: the oldest is %s old, but retention.ms is %s", o.Segments, o.Bytes, about(o.Age), o.Retention)
}

// Explain lists the causes.
func (o Overdue) Explain(w brief.Words) Explanation { return o.Causes.Explain(w) }

// Smaller is a measured size below what the throughput explains.
type Smaller struct{ Size, Least units.Bytes }

// Phrase implements [brief.Part].
func (f Smaller) Phrase(w brief.Words) brief.Phrase {
	return w.Say("the topic has %s, but this throughput gives at least %s", f.Size, f.Least)
}

// Describe implements [Fault].
func (f Smaller) Describe(w brief.Words) Description {
	return describe("The log is smaller than expected", "retention.ms", RuleDeletable, w.Say("most likely the log is still filling up"),
		w.Say("the throughput may also be a peak, or measured before compression or with replication, or the topic may have a shorter retention"))
}

// items writes some hypotheses. A command follows the last of the causes that it tests.
func items(w brief.Words, hypotheses []Hypothesis, topic string) (all []brief.Item) {
	for i, h := range hypotheses {
		all = append(all, h.item(w, cmp.Or(topic, "NAME")))
		if i > 0 && all[i-1].Commands[0] == all[i].Commands[0] {
			all[i-1].Commands = nil
		}
	}
	return all
}

// UnexplainedTopic is a topic of a cluster that keeps more than its settings explain.
type UnexplainedTopic struct {
	Topic string     // in words
	Now   brief.Part // today's usage
}

// Phrase returns words such as "the disk is at 40 % now, and may keep growing: topic audit keeps more than its settings explain".
func (u UnexplainedTopic) Phrase(w brief.Words) brief.Phrase {
	return w.Say("%s, and may keep growing: %s keeps more than its settings explain", u.Now, u.Topic)
}

// IfRetentionWorks is the label of a simulated peak beside an observation that the settings do not explain.
const IfRetentionWorks = "If retention works"

// TellsCause is what a scan adds to an observation that is not explained.
const TellsCause = "to find the cause"

// SizeExplained says that a measured size agrees with the throughput and the settings.
type SizeExplained struct {
	Roughly bool // the size is above their range, but within the tolerance of a measurement
}

// Phrase returns the verdict on the measurement.
func (e SizeExplained) Phrase(w brief.Words) brief.Phrase {
	if e.Roughly {
		return w.Say("the measured size is slightly higher, but normal for these settings")
	}
	return w.Say("the measured size is normal for these settings")
}
