package trace

import (
	"errors"
	"math"
	"slices"
	"strconv"

	"github.com/partsize/partsize/calc/internal/base/strictjson"
	"github.com/partsize/partsize/calc/sim"
	"github.com/partsize/partsize/calc/units"
)

// topicSetting is a topic setting that affects files, with Kafka's default and its numeric bounds.
//
// Kafka: LogConfig.SERVER_CONFIG_DEF.
type topicSetting struct {
	key, otherwise string
	stated         bool // a trace lists it even if the scenario does not set it
	least, most    int64
}

// topicSettings is in the order of a trace. The minimum of segment.bytes is the lowest value that the recorder can set
// through Kafka's internal key.
var topicSettings = []topicSetting{
	{"segment.bytes", "1073741824", true, 1, math.MaxInt32},
	{"segment.ms", "604800000", true, 1, math.MaxInt64},
	{"segment.jitter.ms", "0", true, 0, math.MaxInt64},
	{"segment.index.bytes", "10485760", true, 4, math.MaxInt32},
	{"index.interval.bytes", "4096", true, 0, math.MaxInt32},
	{"retention.ms", "604800000", true, -1, math.MaxInt64},
	{"retention.bytes", "-1", true, math.MinInt64, math.MaxInt64},
	{"file.delete.delay.ms", "60000", true, 0, math.MaxInt64},
	{"cleanup.policy", "delete", true, 0, 0},
	{"preallocate", "false", true, 0, 0},
	{"message.timestamp.type", "CreateTime", true, 0, 0},
	{"message.timestamp.before.max.ms", "9223372036854775807", true, 0, math.MaxInt64},
	{"message.timestamp.after.max.ms", "3600000", true, 0, math.MaxInt64},
	{"max.message.bytes", "1048588", true, 0, math.MaxInt32},
	{"remote.storage.enable", "false", true, 0, 0},
	{"local.retention.ms", "-2", true, -2, math.MaxInt64},
	{"local.retention.bytes", "-2", true, -2, math.MaxInt64},
	{"max.compaction.lag.ms", "9223372036854775807", false, 1, math.MaxInt64},
	{"remote.log.copy.disable", "false", false, 0, 0},
	{"min.compaction.lag.ms", "0", false, 0, math.MaxInt64},
	{"delete.retention.ms", "86400000", false, 0, math.MaxInt64},
	{ratioKey, "0.5", false, 0, 0},
}

// cleanerTopicKeys are the topic settings that a trace also states when a log cleaner runs.
var cleanerTopicKeys = []string{"max.compaction.lag.ms", "min.compaction.lag.ms", "delete.retention.ms", ratioKey}

// brokerDefault is a broker setting that affects a log.
type brokerDefault struct {
	key, otherwise string
	stated         bool
	least, most    int64
	field          func(*sim.BrokerConfig) *units.Millis
}

var brokerSettings = []brokerDefault{
	{"log.retention.check.interval.ms", "300000", true, 1, math.MaxInt64,
		func(b *sim.BrokerConfig) *units.Millis { return &b.RetentionCheckInterval }},
	{"log.initial.task.delay.ms", "30000", true, 0, math.MaxInt64,
		func(b *sim.BrokerConfig) *units.Millis { return &b.InitialTaskDelay }},
	{"producer.id.expiration.ms", "86400000", true, 1, math.MaxInt32,
		func(b *sim.BrokerConfig) *units.Millis { return &b.ProducerExpiration }},
	{"producer.id.expiration.check.interval.ms", "600000", true, 1, math.MaxInt32,
		func(b *sim.BrokerConfig) *units.Millis { return &b.ProducerExpirationCheck }},
	{"log.segment.delete.delay.ms", "60000", false, 0, math.MaxInt64,
		func(b *sim.BrokerConfig) *units.Millis { return &b.SegmentDeleteDelay }},
}

func brokerSetting(key string) *brokerDefault {
	for i := range brokerSettings {
		if brokerSettings[i].key == key {
			return &brokerSettings[i]
		}
	}
	return nil
}

// filledTopic returns the settings as a trace lists them: the standard keys, with Kafka's defaults for those that are
// not set, and then all other keys.
func filledTopic(given Settings, cleaner bool) Settings {
	var filled Settings
	for _, s := range topicSettings {
		text, ok := given.Get(s.key)
		if !ok && (s.stated || cleaner && slices.Contains(cleanerTopicKeys, s.key)) {
			text, ok = s.otherwise, true
		}
		if ok {
			filled = append(filled, Setting{s.key, text})
		}
	}
	return filled.withOthers(given)
}

// filledBroker is like [filledTopic], for the broker settings.
func filledBroker(given Settings) Settings {
	var filled Settings
	for _, s := range brokerSettings {
		text, ok := given.Get(s.key)
		if s.stated && !ok {
			text, ok = s.otherwise, true
		}
		if ok {
			filled = append(filled, Setting{s.key, text})
		}
	}
	if hasCleaner(given) {
		for _, s := range cleanerSettings {
			if text, ok := given.Get(s.Key); ok {
				s.Text = text
			}
			filled = append(filled, s)
		}
	}
	return filled.withOthers(given)
}

// withOthers appends the settings of given that s lacks.
func (s Settings) withOthers(given Settings) Settings {
	for _, setting := range given {
		if _, ok := s.Get(setting.Key); !ok {
			s = append(s, setting)
		}
	}
	return s
}

// configureLog applies topic settings, and ignores keys that the model does not know. On an error it also returns the
// key.
func configureLog(c *sim.LogConfig, settings Settings) (key string, err error) {
	for _, s := range settings {
		known, err := c.Set(s.Key, s.Text)
		if err != nil {
			return s.Key, plainError(err, s.Text)
		}
		if !known {
			continue
		}
		for i := range topicSettings {
			if t := &topicSettings[i]; t.key == s.Key && t.least < t.most {
				if err := inBounds(s.Text, t.least, t.most); err != nil {
					return s.Key, err
				}
			}
		}
	}
	return "", nil
}

// configureBroker is like [configureLog], for the broker settings.
func configureBroker(b *sim.BrokerConfig, settings Settings) (key string, err error) {
	for _, s := range settings {
		known := brokerSetting(s.Key)
		if known == nil {
			continue
		}
		if err := inBounds(s.Text, known.least, known.most); err != nil {
			return s.Key, err
		}
		n, _ := strconv.ParseInt(s.Text, 10, 64)
		*known.field(b) = units.Millis(n)
	}
	return "", nil
}

func inBounds(text string, least, most int64) error {
	n, err := strconv.ParseInt(text, 10, 64)
	if err != nil {
		return plainError(err, text)
	}
	if n < least || n > most {
		return errors.New(strconv.FormatInt(n, 10) + " is not between " + strconv.FormatInt(least, 10) + " and " +
			strconv.FormatInt(most, 10))
	}
	return nil
}

// plainError rewords a parse error so that it names no function of strconv.
func plainError(err error, text string) error {
	var parse *strconv.NumError
	if !errors.As(err, &parse) {
		return err
	}
	switch {
	case parse.Func == "ParseBool":
		return errors.New(strconv.Quote(strictjson.Shorten(text)) + " is neither true nor false")
	case errors.Is(parse, strconv.ErrRange):
		return errors.New(strictjson.Shorten(text) + " does not fit in 64 bits")
	}
	return errors.New(strconv.Quote(strictjson.Shorten(text)) + " is not a whole number")
}
