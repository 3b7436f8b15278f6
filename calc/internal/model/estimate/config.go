package estimate

import (
	"slices"
	"strconv"
	"strings"

	"github.com/partsize/partsize/calc/conf"
	"github.com/partsize/partsize/calc/internal/model/snapshot"
	"github.com/partsize/partsize/calc/units"
)

// config has the topic configs that decide how to measure.
type config struct {
	policyKnown, compacted, tiered bool
	fewKeys                        bool // one of Kafka's own topics, whose keys repeat
	repartition                    bool // see [IsRepartition]

	retention      units.Millis // units.Never if unlimited; 0 if unknown
	localRetention units.Millis // as retention
	sizeLimit      units.Bytes  // negative if unlimited
	segmentBytes   units.Bytes
	segmentTime    units.Millis
	compactionLag  units.Millis
	cleanShare     ratio // 1 − min.cleanable.dirty.ratio
}

func configOf(s *snapshot.Snapshot, t *snapshot.Topic) config {
	values := s.TopicConfig(t)
	number := func(key conf.ID, standard int64) int64 {
		if n, err := strconv.ParseInt(values[key.String()], 10, 64); err == nil {
			return n
		}
		return standard
	}
	c := config{
		repartition:   IsRepartition(t.Name),
		policyKnown:   t.KnowsConfig("cleanup.policy"),
		compacted:     conf.PolicyIn(values["cleanup.policy"]).Compacts(),
		retention:     units.Millis(number(conf.RetentionMs, 0)),
		sizeLimit:     units.Bytes(number(conf.RetentionBytes, -1)),
		segmentBytes:  units.Bytes(max(number(conf.SegmentBytes, int64(units.GiB)), 0)),
		segmentTime:   units.Millis(max(number(conf.SegmentMs, int64(7*units.Day)), 0)),
		compactionLag: units.Millis(number(conf.MinCompactionLagMs, 0)),
		cleanShare:    ratio{1, 2},
	}
	if _, shown := values["retention.ms"]; !shown && t.KnowsConfig("retention.ms") {
		c.retention = 7 * units.Day // Kafka's default
	}
	if c.retention < 0 {
		c.retention = units.Never
	}
	switch local := units.Millis(number(conf.LocalRetentionMs, -2)); {
	case local == -2:
		c.localRetention = c.retention
	case local < 0:
		c.localRetention = units.Never
	default:
		c.localRetention = local
	}
	if dirty, err := units.ParseScaled(values["min.cleanable.dirty.ratio"], 1000, false); err == nil {
		c.cleanShare = ratio{1000 - dirty, 1000}
	}
	c.fewKeys = t.Name == "__consumer_offsets" || t.Name == "__transaction_state"
	if !c.policyKnown && c.fewKeys {
		c.policyKnown, c.compacted = true, true
	}
	keys := []string{"remote.storage.enable", "confluent.tier.enable", "redpanda.remote.read", "redpanda.remote.write"}
	c.tiered = slices.ContainsFunc(keys, func(key string) bool { return strings.EqualFold(values[key], "true") })
	return c
}
