package logview

import (
	"fmt"

	"github.com/partsize/partsize/calc/internal/base/format"
	"github.com/partsize/partsize/calc/internal/base/textfmt"
	"github.com/partsize/partsize/calc/internal/model/present"
	"github.com/partsize/partsize/calc/internal/picture/svgtext"
	"github.com/partsize/partsize/calc/report"
	"github.com/partsize/partsize/calc/sim"
	"github.com/partsize/partsize/calc/units"
)

// Sentence says how long the oldest segment stays, and why.
func (r *Row) Sentence() report.Words {
	if r.Wait.Reason >= NothingUploaded {
		return svgtext.Marked(r.remoteSentence())
	}
	return svgtext.Marked(r.localSentence())
}

// stay returns how long the wait lasts.
func (r *Row) stay() string {
	if r.Wait.Until == units.Never {
		return "*beyond the simulated time*"
	}
	return fmt.Sprintf("for another *%s*", r.in(r.Wait.Until))
}

// in formats the time until a later moment, in whole seconds at least.
func (r *Row) in(at units.Millis) string {
	if left := at - r.At; left < 10*units.Second {
		return report.Span((left + units.Second - 1) / units.Second * units.Second)
	}
	return report.Span(at - r.At)
}

func (r *Row) localSentence() string {
	w, limit := &r.Wait, r.Local.Limit
	subject := "The oldest segment"
	if r.log.Tiered() {
		subject = "The oldest local segment"
	}
	var cause string
	switch w.Reason {
	case NoFiles:
		return "The topic *is deleted*, and the partition has no files left."
	case Unpredicted:
		return r.unpredicted()
	case Empty:
		return "The log *is empty*. Kafka always keeps an active segment, and appends new records to it."
	case DeleteDelay:
		return fmt.Sprintf("The oldest segment *is deleted*, but its files stay %s, because Kafka waits for `file.delete.delay.ms`.", r.stay())
	case ReplaceDelay:
		return fmt.Sprintf("The old segments *are replaced*, but their files stay %s, because Kafka waits for `file.delete.delay.ms`.", r.stay())
	case Cleaner:
		return fmt.Sprintf("The oldest segment keeps its overwritten records %s, because %s.", r.stay(), r.cleanerCause())
	case NoCleaner:
		cause = "*no log cleaner runs*, and `cleanup.policy` does not include delete"
	case Unlimited:
		cause = "*no limit applies*: `retention.ms` and `retention.bytes` are both unlimited"
		if !r.config.Delete {
			cause = "*no limit applies*: `cleanup.policy` does not include delete"
		} else if w.Until == units.Never {
			return "The oldest segment *is never deleted*, because `retention.ms` and `retention.bytes` *are both unlimited*."
		}
	case Writing:
		cause = "*it is still being written*"
		if r.config.KeepsActive && r.log.source.Daily == 0 {
			cause = "*it is not full*, and the service deletes only full segments"
		}
	case WithinTime, WithinSize, InFuture:
		if w.Oldest.State == Future && w.Reason == InFuture {
			return fmt.Sprintf("The oldest segment has *a timestamp %s in the future*. Until that expires, it *holds back all later segments*.", r.in(w.Oldest.newest))
		}
		cause = r.retainedBy(limit)
	case NotUploaded:
		cause = "*it is not uploaded yet*, and Kafka deletes only local segments that are in remote storage"
	case NotReplicated:
		cause = "*it is not fully replicated*, and Kafka deletes only below the high watermark"
	case Check:
		interval := r.log.answer.Scenario.Broker().RetentionCheckInterval
		cause = fmt.Sprintf("Kafka *checks retention only every %s*", report.Span(interval))
		if r.log.DailyCleanup {
			cause = "the service *deletes expired segments only once a day, at 04:00*"
		} else if r.config.Compact {
			cause = "*the log cleaner has not visited it yet*, which applies retention to compacted topics"
		} else if w.Until != units.Never && w.Until-r.At > interval {
			cause = "*no retention check deletes it* before then"
		}
	}
	return fmt.Sprintf("%s stays %s, because %s.", subject, r.stay(), cause)
}

// unpredicted says why the log has no future.
func (r *Row) unpredicted() string {
	switch source := r.log.source; {
	case source.Outlook == present.Unexplained:
		return "These settings *do not explain this log*, so its deletions cannot be predicted."
	case source.Outlook == present.NoRetention:
		return "The files do not show the topic's retention. *Enter* `retention.ms` to see what is deleted next."
	case source.Undated && !r.config.Compact:
		return "The size does not show how fast this log is written. *Enter the age of its oldest record* to see what happens next."
	}
	return "The size does not show how fast this log is written. *Enter a throughput* to see what happens next."
}

// retainedBy says why a limit keeps the oldest segment.
func (r *Row) retainedBy(limit Limit) string {
	oldest := r.Wait.Oldest
	switch {
	case limit.BySize:
		return fmt.Sprintf("*the log would be only %s without it*, and `%s` is %s", r.log.Size(oldest.Near), limit.Key, r.log.setting(limit.Size))
	case oldest.newest > r.At:
		return fmt.Sprintf("*its newest timestamp is %s in the future*, and `%s` (%s) counts from then", r.in(oldest.newest), limit.Key, report.Span(limit.Time))
	}
	age, _ := report.Spans((r.At-oldest.newest)/units.Second*units.Second, limit.Time)
	if ahead := r.log.answer.Scenario.MostAhead(); ahead > 0 {
		return fmt.Sprintf("*its newest timestamp is only %s old*, and `%s` is %s. Timestamps are up to %s ahead", age, limit.Key, report.Span(limit.Time), report.Span(ahead))
	}
	if r.At-oldest.newest < units.Second {
		return fmt.Sprintf("*its newest record is only a moment old*, and `%s` is %s", limit.Key, report.Span(limit.Time))
	}
	return fmt.Sprintf("*its newest record is only %s old*, and `%s` is %s", age, limit.Key, report.Span(limit.Time))
}

func (r *Row) cleanerCause() string {
	switch state := r.Wait.Cleaner; {
	case state.Waits == sim.WaitsForPass:
		return fmt.Sprintf("the cleaner *looks for work only every %s*", report.Span(r.log.backoff()))
	case state.Waits == sim.WaitsForRatio:
		return fmt.Sprintf("*the dirty ratio is only %s* and the cleaner waits for more than %s", percent(state.Ratio), percent(r.leastDirty()))
	case state.Waits == sim.WaitsForLag:
		return "*the newer records are too young to clean*, by `min.compaction.lag.ms`"
	case state.Waits == sim.WaitsForHighWatermark:
		return "*the newer records are not fully replicated*"
	}
	return "*the cleaner never touches the active segment*"
}

// leastDirty returns min.cleanable.dirty.ratio, in billionths.
func (r *Row) leastDirty() int64 { return r.config.MinCleanableRatio }

func percent(billionths int64) string {
	return report.Number(billionths/(sim.WholeRatio/100)) + "\u00a0%"
}

func (r *Row) remoteSentence() string {
	var cause string
	switch w := &r.Wait; w.Reason {
	case NothingUploaded:
		return fmt.Sprintf("Remote storage stays empty %s, because *only closed segments are uploaded*.", r.stay())
	case Uploading:
		return fmt.Sprintf("Remote storage stays empty %s, because *no upload has finished yet*.", r.stay())
	case RemoteDownAndEmpty:
		return fmt.Sprintf("Remote storage stays empty %s, because *it is unavailable*.", r.stay())
	case MetadataFirst:
		return fmt.Sprintf("The oldest remote segment should stay %s, but *its metadata is deleted first*, in *%s*.", r.stay(), r.in(w.Step))
	case RestartAhead:
		return fmt.Sprintf("The oldest remote segment *has lost its metadata*, so the restart in *%s* orphans it. Kafka then *never deletes it*.", r.in(w.Step))
	case MetadataLost:
		return fmt.Sprintf("The oldest remote segment *has lost its metadata*. It stays %s, and *a restart before then orphans it*.", r.stay())
	case Forgotten:
		return "The oldest remote segment stays *until you delete it by hand*, because the restarted brokers *no longer know that it exists*."
	case RemoteUnlimited:
		cause = "*no limit applies*: `retention.ms` and `retention.bytes` are both unlimited"
	case RemoteDown:
		cause = "*remote storage is unavailable*"
	case RemoteTask:
		cause = "it *waits for the expiration task* of remote storage"
	default:
		cause = r.retainedBy(r.Remote.Limit)
	}
	return fmt.Sprintf("The oldest remote segment stays %s, because %s.", r.stay(), cause)
}

// Clock returns the age of the topic or, for a stored log, the time from now.
func (r *Row) Clock() string {
	at := r.At - r.log.source.Now
	clock := report.Clock(at, units.Second)
	switch {
	case at%units.Hour == 0 && at < 100*units.Day:
		clock = report.Span(at)
	case at >= units.Day && r.Wait.Length == 0, at%units.Minute == 0:
		clock = report.Clock(at, units.Minute)
	}
	switch {
	case !r.log.source.Stored:
		return clock
	case at == 0:
		return "now" //text:yes
	}
	return fmt.Sprintf("in %s", clock)
}

// Total says how much the partition stores.
func (r *Row) Total() report.Words {
	if r.log.Tiered() {
		return svgtext.Marked(fmt.Sprintf("*%s* local, *%s* remote", r.log.Size(r.Usage.Allocated), r.log.Size(r.Remote.Bytes())))
	}
	return svgtext.Marked(fmt.Sprintf("*%s* in %s", r.log.Size(r.log.total(r.Usage)), segments(r.Local.Count())))
}

// Moment says in one sentence what the partition stores.
func (r *Row) Moment() report.Words {
	local, clock := r.log.Size(r.log.total(r.Usage)), format.SpellOut(r.Clock())
	stored := fmt.Sprintf("*%s* in *%s*", local, segments(r.Local.Count()))
	if r.log.Tiered() {
		stored = fmt.Sprintf("*%s* on disk and *%s* in remote storage", local, r.log.Size(r.Remote.Bytes()))
	}
	if r.log.source.Stored {
		return svgtext.Marked(fmt.Sprintf("*%s*, the partition holds %s.", textfmt.Capital(clock), stored))
	}
	return svgtext.Marked(fmt.Sprintf("After *%s*, the partition holds %s.", clock, stored))
}

// TotalWithAge is [Row.Total], with the age of a stored log.
func (r *Row) TotalWithAge() report.Words {
	source := r.log.source
	hasAge := !r.config.Compact || source.Basis >= present.Scanned || present.Age(source.Scenario.Input()) > 0
	if source.Stored && !source.Undated && hasAge && r.age() >= units.Second {
		return append(r.Total(), svgtext.Marked(fmt.Sprintf(", up to *%s* old", report.Span(r.age())))...)
	}
	return r.Total()
}

// total returns the size to show. That of a stored log is without indexes, as it was measured.
func (l *Log) total(u sim.Usage) units.Bytes {
	if l.source.Stored {
		return u.Log + u.AwaitingLog
	}
	return u.Allocated
}

func segments(n int64) string {
	if n == 1 {
		return "1 segment"
	}
	return fmt.Sprintf("%s segments", report.Number(n))
}
