package core

import (
	"fmt"

	"github.com/partsize/partsize/calc/conf"
	"github.com/partsize/partsize/calc/conf/keyset"
	"github.com/partsize/partsize/calc/sim"
	"github.com/partsize/partsize/calc/units"
)

// sameAsTotal is the value of local.retention.ms and local.retention.bytes that makes the total retention apply locally.
const sameAsTotal = -2

// emptyPolicyTieredSince is Kafka 4.2, the first version that accepts a tiered topic with an empty cleanup.policy.
const emptyPolicyTieredSince units.Version = 40200

// ValidateTopic reports whether Kafka would accept the topic and broker settings of an input. Unlike [NewScenario], it
// ignores traffic, scheduled changes and the limits of the simulation. [Problems] splits the error.
func ValidateTopic(in Input) error {
	r := newResolver(in, func(s *Setting) bool {
		// Own marks the keys of Partsize, such as produce. Of those, only these three concern Kafka.
		return !s.Own || keyset.OwnButOfKafka.Has(s.Key)
	})
	log := r.log()
	r.validateLog(&log)
	r.validateBroker()
	return r.err()
}

// validateLog checks the rules that Kafka applies between the settings of one topic.
//
// Kafka: LogConfig.validateTopicLogConfigValues.
func (r *resolver) validateLog(c *sim.LogConfig) {
	// An invalid setting is replaced by its default and has its error already, so only sound settings are compared.
	if lag := r.number(conf.MinCompactionLagMs); lag > int64(c.MaxCompactionLagMs) && r.sound(conf.MinCompactionLagMs, conf.MaxCompactionLagMs) {
		r.addTo(conf.MinCompactionLagMs, badNearest("", "is above max.compaction.lag.ms, which Kafka rejects", c.MaxCompactionLagMs.Text()))
	}
	if !c.RemoteStorage {
		return // the other rules are about tiered storage
	}
	if r.sound(metadataRetention) && r.number(metadataRetention) == 0 {
		r.addTo(metadataRetention, bad("", "is 0, but brokers start only with -1 or a positive value").WithHint("use -1 for no limit"))
	}
	switch {
	case c.Compact:
		r.addTo(conf.RemoteStorageEnable, bad("", "Kafka does not support tiered storage for compacted topics").
			WithHint("set remote.storage.enable=false; for one of several topics, write NAME:remote.storage.enable=false"))
	case !c.Delete && r.version < emptyPolicyTieredSince:
		r.addTo(conf.RemoteStorageEnable, bad("", "Kafka before 4.2 rejects a tiered topic with an empty cleanup.policy").WithHint("set cleanup.policy=delete"))
	case r.given(conf.RemoteLogStorageSystemEnable) && !r.flag(conf.RemoteLogStorageSystemEnable):
		// The default is false, but a tiered topic is assumed to run on a broker that supports it, so only an explicit false
		// counts.
		r.addTo(conf.RemoteStorageEnable, bad("", "Kafka rejects a tiered topic on a broker with remote.log.storage.system.enable=false").
			WithHint("set remote.log.storage.system.enable=true"))
	}
	r.validateLocalRetention(c)
	if c.RemoteCopyDisable { // without uploads, a shorter local retention would delete records that have no remote copy
		r.validateCopyDisabled(conf.LocalRetentionMs, conf.RetentionMs)
		r.validateCopyDisabled(conf.LocalRetentionBytes, conf.RetentionBytes)
	}
	r.validateCopyLag(conf.RemoteCopyLagMs, conf.LocalRetentionMs, conf.RetentionMs)
	r.validateCopyLag(conf.RemoteCopyLagBytes, conf.LocalRetentionBytes, conf.RetentionBytes)
}

// validateLocalRetention checks that the local retention is not above the total retention.
//
// Kafka: LogConfig.validateRemoteStorageRetentionSize, validateRemoteStorageRetentionTime.
func (r *resolver) validateLocalRetention(c *sim.LogConfig) {
	check := func(key, totalKey conf.ID, local, total int64) {
		if local == sameAsTotal || total < 0 || !r.sound(key, totalKey) {
			return // no local value exceeds an unlimited total, and an invalid setting has its error already
		}
		limit := settings[slotRow(key.String())].text(total)
		switch {
		case (local < 0 || local > total) && !r.given(totalKey): // the real total may be a broker default that was not entered
			r.addTo(key, bad("", fmt.Sprintf("is above the default %s=%s, which Kafka rejects", totalKey, limit)).
				WithHint(fmt.Sprintf("set %s to at least this value, or add the broker configuration", totalKey)))
		case local < 0:
			r.addTo(key, badNearest("", fmt.Sprintf("is unlimited while %s is %s, which Kafka rejects", totalKey, limit), "-2").
				WithHint(fmt.Sprintf("use -2 to follow %s, or at most %s", totalKey, limit)))
		case local > total:
			r.addTo(key, badNearest("", fmt.Sprintf("is above %s=%s, which Kafka rejects", totalKey, limit), limit))
		}
	}
	check(conf.LocalRetentionMs, conf.RetentionMs, int64(c.LocalRetentionMs), int64(c.RetentionMs))
	check(conf.LocalRetentionBytes, conf.RetentionBytes, int64(c.LocalRetentionBytes), int64(c.RetentionBytes))
}

// validateCopyDisabled checks that a topic without uploads has no separate local retention.
//
// Kafka: LogConfig.validateRetentionConfigsWhenRemoteCopyDisabled.
func (r *resolver) validateCopyDisabled(key, totalKey conf.ID) {
	if local := r.number(key); local != sameAsTotal && local != r.number(totalKey) && r.sound(key, totalKey) {
		r.addTo(key, badNearest("", fmt.Sprintf("differs from %s, which Kafka rejects with remote.log.copy.disable=true", totalKey), "-2").
			WithHint(fmt.Sprintf("set %s=-2 in the same change", key)))
	}
}

// validateCopyLag checks that segments are uploaded before local retention would delete them.
//
// Kafka: LogConfig.validate of 4.4.
func (r *resolver) validateCopyLag(key, localKey, totalKey conf.ID) {
	if r.number(localKey) == sameAsTotal {
		localKey = totalKey
	}
	if lag, local := r.number(key), r.number(localKey); local >= 0 && lag > local && r.sound(key, localKey) {
		limit := settings[slotRow(key.String())].text(local)
		r.addTo(key, badNearest("", fmt.Sprintf("is above %s=%s, which Kafka rejects", localKey, limit), limit))
	}
}

// validateBroker checks the broker's own defaults. A broker with tiered storage does not start if they contradict each
// other, whatever a topic overrides.
//
// Kafka: LogConfig.validateBrokerLogConfigValues.
func (r *resolver) validateBroker() {
	if !r.flag(conf.RemoteLogStorageSystemEnable) {
		return
	}
	// Without the topic's overrides, the broker defaults apply.
	broker := *r
	for _, key := range keyset.RetentionLimits {
		broker.in.Reset(key)
	}
	defaults := broker.log()
	broker.validateLocalRetention(&defaults)
	r.problems = broker.problems
}

// validateChange checks the rules that Kafka applies when a topic's configuration is altered.
//
// Kafka: LogConfig.validateTurningOffRemoteStorageWithDelete.
func (r *resolver) validateChange(before, after *sim.LogConfig) {
	if !before.RemoteStorage || after.RemoteStorage || r.flag(conf.RemoteLogDeleteOnDisable) {
		return // the change does not turn tiered storage off, or it agrees to the deletion of the remote data
	}
	e := bad("", "is rejected by Kafka unless remote.log.delete.on.disable=true").
		WithHint("set remote.log.copy.disable=true to keep the remote data, or add remote.log.delete.on.disable=true to delete it")
	if !settings[slotRow("remote.log.delete.on.disable")].Known(r.version) {
		e = bad("", "is rejected by Kafka before 3.9, which cannot turn tiered storage off").WithHint("remove this change, or set kafka.version=3.9 or later")
	}
	r.addTo(conf.RemoteStorageEnable, e)
}
