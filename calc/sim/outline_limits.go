package sim

// The rolls of an [outline] do not depend on retention. So its limits may change on the way, as they do for a cut that ends.

// limitChange is a [Configure] step of a log without remote storage that changes nothing but retention.ms and retention.bytes.
type limitChange struct {
	at, ms Millis
	bytes  Bytes
}

// listLimits takes the next step of the plan, which sets a config. It returns false unless that is a [limitChange].
func (w *writes) listLimits(c LogConfig) bool {
	s, change := w.sim, limitChange{w.sim.ahead.At, c.RetentionMs, c.RetentionBytes}
	c.RetentionMs, c.RetentionBytes = s.log.config.RetentionMs, s.log.config.RetentionBytes
	keepsActive := change.bytes != 0
	if c != s.log.config || s.remote != nil || !keepsActive || change.at < s.log.now {
		return false
	}
	w.limits = append(w.limits, change)
	s.ahead, s.more = s.steps.Next()
	return true
}

// nextLimits returns when the limits change next, as far as the writes are listed, or [Never].
func (o *outline) nextLimits() Millis {
	if len(o.limits) == 0 {
		return Never
	}
	return o.limits[0].at
}

// changeLimits makes that change.
func (o *outline) changeLimits() {
	change, c := o.limits[0], &o.sim.log.config
	c.RetentionMs, c.RetentionBytes = change.ms, change.bytes
	o.limits, o.limitsSince, o.limiting = o.limits[1:], change.at+1, o.expiring
}
