package sim

import "github.com/partsize/partsize/calc/internal/base/intmath"

// task is one of the broker's periodic tasks.
type task uint8

const (
	noTask task = iota
	retentionTask
	expiryTask
	copyTask
)

// periodic is a task that is due at a time and then again every period.
type periodic struct {
	at, period Millis
	armed      Millis // when it was scheduled
	order      int64  // order of scheduling, among tasks with the same armed time
}

// before reports whether p runs before q: tasks of one time run in the order in which they were scheduled.
func (p *periodic) before(q *periodic) bool {
	if p.at != q.at {
		return p.at < q.at
	}
	if p.armed != q.armed {
		return p.armed < q.armed
	}
	return p.order < q.order
}

// tasks are the broker's periodic tasks. A task is scheduled again when its run ends.
//
// Kafka: KafkaScheduler, LogManager.startupWithConfigOverrides, UnifiedLog's PeriodicProducerExpirationCheck.
type tasks struct {
	retention, expiry, copying periodic
	scheduled                  int64
	began                      Millis // when the first retention check after a start is due
}

// schedule notes when, and in which order, a task was scheduled; see [periodic.before].
func (t *tasks) schedule(p *periodic, now Millis) {
	p.armed, p.order = now, t.scheduled
	t.scheduled++
}

// start schedules the tasks of a broker that starts now. A new log is created after the retention check is scheduled,
// and an existing log is loaded before.
func (t *tasks) start(now Millis, b BrokerConfig, fresh bool) {
	t.began = intmath.Add(now, b.InitialTaskDelay)
	t.retention = periodic{at: t.began, period: b.RetentionCheckInterval}
	t.expiry = periodic{at: intmath.Add(now, b.ProducerExpirationCheck), period: b.ProducerExpirationCheck}
	if fresh {
		t.schedule(&t.retention, now)
		t.schedule(&t.expiry, now)
		t.copying.at = Never
		return
	}
	t.schedule(&t.expiry, now)
	t.schedule(&t.retention, now)
	if t.copying.period > 0 { // the periodic upload of a [CopyEvery] step continues after a restart
		t.copyEvery(now, t.copying.period)
	}
}

// copyEvery schedules the periodic upload of closed segments. A period of 0 stops it.
func (t *tasks) copyEvery(now, period Millis) {
	t.copying = periodic{at: Never, period: period}
	if period > 0 {
		t.copying.at = intmath.Add(now, period)
		t.schedule(&t.copying, now)
	}
}

// next returns when the next task is due.
func (t *tasks) next() Millis { return min(t.retention.at, t.expiry.at, t.copying.at) }

// pop returns the next task if it is due now, and reschedules it.
func (t *tasks) pop(now Millis) task {
	kind, first := noTask, (*periodic)(nil)
	for i, p := range [...]*periodic{&t.retention, &t.expiry, &t.copying} {
		if p.at > now {
			continue
		}
		if first == nil || p.before(first) {
			kind, first = task(i+1), p // the array has the order of the constants, after noTask
		}
	}
	if first != nil {
		first.at = intmath.Add(first.at, first.period)
		t.schedule(first, now)
	}
	return kind
}

// sharePeriod reports whether the retention check has the period of another task.
func (t *tasks) sharePeriod() bool {
	return t.retention.period == t.expiry.period || t.retention.period == t.copying.period
}

// skip skips the runs of a check before a time, as if they had found nothing. It never skips the first run after a
// start. Nor does it skip if two checks have the same period, because they may always coincide, and their order then
// depends on their last runs.
func (t *tasks) skip(p *periodic, until Millis) {
	isFirstRun := p.armed != p.at-p.period
	if p.at >= until || isFirstRun || t.sharePeriod() {
		return
	}
	// Round up to whole periods. until may be Never, so it is lowered to keep the sum from overflowing.
	n := (min(until, Never-p.period) - p.at + p.period - 1) / p.period
	p.at += n * p.period
	p.armed = p.at - p.period
}
