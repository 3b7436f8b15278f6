package sim

import (
	"fmt"
	"strconv"
	"strings"

	"github.com/partsize/partsize/calc/internal/base/textfmt"
)

// LogConfig is the effective configuration of one log: topic settings over broker defaults, already resolved. Its fields
// are named for Kafka's topic keys and hold plain numbers in Kafka's units.
//
// Kafka: LogConfig.
type LogConfig struct {
	SegmentBytes        Bytes  // segment.bytes
	SegmentMs           Millis // segment.ms
	SegmentJitterMs     Millis // segment.jitter.ms
	SegmentIndexBytes   Bytes  // segment.index.bytes
	IndexIntervalBytes  Bytes  // index.interval.bytes
	RetentionBytes      Bytes  // retention.bytes; negative: no limit
	RetentionMs         Millis // retention.ms; negative: no limit
	LocalRetentionBytes Bytes  // local.retention.bytes; -2: as retention.bytes
	LocalRetentionMs    Millis // local.retention.ms; -2: as retention.ms
	FileDeleteDelayMs   Millis // file.delete.delay.ms
	MaxMessageBytes     Bytes  // max.message.bytes
	TimestampBeforeMax  Millis // message.timestamp.before.max.ms
	TimestampAfterMax   Millis // message.timestamp.after.max.ms
	MaxCompactionLagMs  Millis // max.compaction.lag.ms
	MinCompactionLagMs  Millis // min.compaction.lag.ms
	DeleteRetentionMs   Millis // delete.retention.ms
	MinCleanableRatio   int64  // min.cleanable.dirty.ratio, in billionths
	LogAppendTime       bool   // message.timestamp.type is LogAppendTime
	Preallocate         bool   // preallocate
	Compact             bool   // cleanup.policy contains compact
	Delete              bool   // cleanup.policy contains delete
	RemoteStorage       bool   // remote.storage.enable
	RemoteCopyDisable   bool   // remote.log.copy.disable
	CopyLagMs           Millis // remote.copy.lag.ms; -1: as local.retention.ms
	CopyLagBytes        Bytes  // remote.copy.lag.bytes; -1: as local.retention.bytes

	// KeepsActive is no config of Kafka. A service with its own cleanup never deletes the active segment.
	KeepsActive bool
}

// asTotalRetention is the value of local.retention.ms and local.retention.bytes that stands for retention.ms and
// retention.bytes.
const asTotalRetention = -2

// BrokerConfig holds the broker's settings that matter for a log and have no topic key.
type BrokerConfig struct {
	RetentionCheckInterval  Millis // log.retention.check.interval.ms
	InitialTaskDelay        Millis // log.initial.task.delay.ms
	ProducerExpiration      Millis // producer.id.expiration.ms
	ProducerExpirationCheck Millis // producer.id.expiration.check.interval.ms
	SegmentDeleteDelay      Millis // log.segment.delete.delay.ms: the delay until a deleted topic's directory is removed
}

// DefaultLogConfig returns the defaults of a topic in Kafka 4.3.
//
// Kafka: LogConfig, ServerLogConfigs.
func DefaultLogConfig() LogConfig {
	return LogConfig{
		SegmentBytes:        1 << 30,
		SegmentMs:           7 * Day,
		SegmentIndexBytes:   10 << 20,
		IndexIntervalBytes:  4096,
		RetentionBytes:      Unlimited,
		RetentionMs:         7 * Day,
		LocalRetentionBytes: asTotalRetention,
		LocalRetentionMs:    asTotalRetention,
		FileDeleteDelayMs:   Minute,
		MaxMessageBytes:     1048588,
		TimestampBeforeMax:  Never,
		TimestampAfterMax:   Hour,
		MaxCompactionLagMs:  Never,
		DeleteRetentionMs:   Day,
		MinCleanableRatio:   WholeRatio / 2,
		Delete:              true,
		CopyLagBytes:        -1, // as local.retention.bytes
	}
}

// DefaultBrokerConfig returns the defaults of a broker in Kafka 4.3.
//
// Source: Kafka 4.3.1, ServerLogConfigs and TransactionLogConfig.
func DefaultBrokerConfig() BrokerConfig {
	return BrokerConfig{
		RetentionCheckInterval:  5 * Minute,
		InitialTaskDelay:        30 * Second,
		ProducerExpiration:      Day,
		ProducerExpirationCheck: 10 * Minute,
		SegmentDeleteDelay:      Minute,
	}
}

// Set parses the value of a topic setting in Kafka's notation, in which numbers have no units. It does not check bounds;
// calc.NewScenario does. known is false, and c unchanged, for a key that has no field in LogConfig.
func (c *LogConfig) Set(key, text string) (known bool, err error) {
	number := func(to *int64) { *to, err = strconv.ParseInt(text, 10, 64) }
	flag := func(to *bool) { *to, err = strconv.ParseBool(text) }
	switch key {
	case "segment.bytes":
		number((*int64)(&c.SegmentBytes))
	case "segment.ms":
		number((*int64)(&c.SegmentMs))
	case "segment.jitter.ms":
		number((*int64)(&c.SegmentJitterMs))
	case "segment.index.bytes":
		number((*int64)(&c.SegmentIndexBytes))
	case "index.interval.bytes":
		number((*int64)(&c.IndexIntervalBytes))
	case "retention.bytes":
		number((*int64)(&c.RetentionBytes))
	case "retention.ms":
		number((*int64)(&c.RetentionMs))
	case "local.retention.bytes":
		number((*int64)(&c.LocalRetentionBytes))
	case "local.retention.ms":
		number((*int64)(&c.LocalRetentionMs))
	case "file.delete.delay.ms":
		number((*int64)(&c.FileDeleteDelayMs))
	case "max.message.bytes":
		number((*int64)(&c.MaxMessageBytes))
	case "message.timestamp.before.max.ms":
		number((*int64)(&c.TimestampBeforeMax))
	case "message.timestamp.after.max.ms":
		number((*int64)(&c.TimestampAfterMax))
	case "max.compaction.lag.ms":
		number((*int64)(&c.MaxCompactionLagMs))
	case "min.compaction.lag.ms":
		number((*int64)(&c.MinCompactionLagMs))
	case "delete.retention.ms":
		number((*int64)(&c.DeleteRetentionMs))
	case "min.cleanable.dirty.ratio":
		c.MinCleanableRatio, err = parseDirtyRatio(text)
	case "message.timestamp.type":
		switch text {
		case "CreateTime":
			c.LogAppendTime = false
		case "LogAppendTime":
			c.LogAppendTime = true
		default:
			err = fmt.Errorf("%q is neither CreateTime nor LogAppendTime", text)
		}
	case "preallocate":
		flag(&c.Preallocate)
	case "cleanup.policy":
		c.Compact, c.Delete, err = parseCleanupPolicy(text)
	case "remote.storage.enable":
		flag(&c.RemoteStorage)
	case "remote.log.copy.disable":
		flag(&c.RemoteCopyDisable)
	case "remote.copy.lag.ms":
		number((*int64)(&c.CopyLagMs))
	case "remote.copy.lag.bytes":
		number((*int64)(&c.CopyLagBytes))
	default:
		return false, nil
	}
	return true, err
}

// MaxSegmentMs returns the time after which an append rolls a segment, before jitter.
//
// Kafka: LogConfig.maxSegmentMs.
func (c *LogConfig) MaxSegmentMs() Millis {
	if c.Compact {
		return min(c.SegmentMs, c.MaxCompactionLagMs)
	}
	return c.SegmentMs
}

// TieredCopy reports whether closed segments are copied to remote storage and local retention applies.
//
// Kafka: UnifiedLog.remoteLogEnabledAndRemoteCopyEnabled.
func (c *LogConfig) TieredCopy() bool { return c.RemoteStorage && !c.RemoteCopyDisable }

// localRetention returns the retention that the broker's own check applies to local segments.
//
// Kafka: UnifiedLog.localRetentionMs, localRetentionSize.
func (c *LogConfig) localRetention() (ms Millis, bytes Bytes) {
	ms, bytes = c.RetentionMs, c.RetentionBytes
	if c.TieredCopy() {
		if c.LocalRetentionMs != asTotalRetention {
			ms = c.LocalRetentionMs
		}
		if c.LocalRetentionBytes != asTotalRetention {
			bytes = c.LocalRetentionBytes
		}
	}
	return ms, bytes
}

// LocalRetentionKeys returns the settings from which localRetention takes its two values.
func (c *LogConfig) LocalRetentionKeys() (ms, bytes string) {
	ms, bytes = "retention.ms", "retention.bytes"
	if c.TieredCopy() && c.LocalRetentionMs != asTotalRetention {
		ms = "local.retention.ms"
	}
	if c.TieredCopy() && c.LocalRetentionBytes != asTotalRetention {
		bytes = "local.retention.bytes"
	}
	return ms, bytes
}

// LocalRetention returns the retention of the local log: local.retention.* for a tiered topic, and otherwise
// retention.*. A negative value means unlimited.
func (c LogConfig) LocalRetention() (ms Millis, bytes Bytes) { return c.localRetention() }

// parseDirtyRatio reads a decimal number from 0 to 1, with or without an exponent, as billionths. It
// rounds up, so that 0.3333333333333333 is not below one third, as in Kafka's floating point.
func parseDirtyRatio(text string) (int64, error) {
	invalid := fmt.Errorf("%q is not a number from 0 to 1", textfmt.Clip(text, 40))
	mantissa, exponent, scientific := strings.Cut(strings.ToLower(text), "e")
	shift, err := strconv.ParseInt(exponent, 10, 8)
	whole, fraction, _ := strings.Cut(mantissa, ".")
	digits := whole + fraction
	badExponent := scientific && err != nil
	if badExponent || digits == "" || strings.Trim(digits, "0123456789") != "" {
		return 0, invalid
	}
	// Move the decimal point by the exponent, and by nine more places: "2.5e-1" becomes 250000000.
	const decimals = 9
	point := max(0, len(whole)+int(shift)+decimals)
	digits += strings.Repeat("0", max(0, point-len(digits)))
	n, err := strconv.ParseInt("0"+digits[:point], 10, 32)
	if strings.Trim(digits[point:], "0") != "" { // there are digits beyond the billionths, so round up
		n++
	}
	if err != nil || n > WholeRatio {
		return 0, invalid
	}
	return n, nil
}

// parseCleanupPolicy parses cleanup.policy: compact, delete, both separated by a comma, or an empty list.
func parseCleanupPolicy(text string) (compact, del bool, err error) {
	for word := range textfmt.SplitList(text) {
		switch word {
		case "compact":
			compact = true
		case "delete":
			del = true
		default:
			return compact, del, fmt.Errorf("%q is neither compact nor delete", word)
		}
	}
	return compact, del, nil
}
