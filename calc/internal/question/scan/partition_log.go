package scan

import (
	"fmt"

	"github.com/partsize/partsize/calc/conf"
	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/internal/model/estimate"
	"github.com/partsize/partsize/calc/internal/model/present"
	"github.com/partsize/partsize/calc/internal/model/snapshot"
	"github.com/partsize/partsize/calc/internal/model/traffic"
	"github.com/partsize/partsize/calc/units"
)

// drawnParts is [topic.parts] for a log whose segments are drawn. It is large, so that [run.coarsen] keeps the segment size of most logs.
const drawnParts = 50_000

// PartitionLog returns the log of a topic's largest partition, with the plan that continues it under the settings of a
// scenario. A partition whose retention is blocked comes first. It returns nil if the files show no more than the scenario.
func PartitionLog(r *Result, name string, s core.Scenario) *present.Log {
	m := r.model
	i, found := m.TopicIndex(name)
	if !found {
		return nil
	}
	// The topic, its partition and its replica are copied, because the drawing needs finer segments than the shared model has.
	t := *m.topics[i]
	t.parts = drawnParts
	t.grain = 0
	t.isSmall = false
	p, found := t.shownPartition()
	if !found {
		return nil
	}
	p.topic = &t
	replica := *p.fullest()
	replica.partition = &p
	config := t.configUnder(s)
	l, history := m.storedLog(&p, replica.standIn())
	// If the files show only a size, a simulation from the known retention shows the ages of the segments better. A listing is drawn even
	// without dates, because it has the real segments. Without a known retention, the size is all that can be drawn.
	if l.Undated && l.Basis != present.Listed && config.limitKnown() {
		return nil
	}

	p.rediagnose(config)
	// A throughput that the user has set replaces the observed one; without one, the scenario's is only an example. The forecast needs
	// bytes, so a throughput in records is ignored. A throughput of 0 is ignored too, which is the
	// cautious side: the drawn log keeps growing as it was observed to.
	if rate := s.TopicRate(); s.Input().HasThroughput() && !rate.Zero() && !rate.Records() {
		p.setTopicRate(scaled(estimate.PerDay(rate.Amount()), units.Day, rate.Per()))
	}
	l.Scenario = s
	l.Outlook = p.outlook(&config, l.Undated)
	l.Daily = written(p.rate.Mean, units.Day)
	next := (&forecaster{model: m}).continuation(&replica, &config).runOn(traffic.Mean)
	next.history = history // without what a forecast assumes
	// If the retention is unknown, no default may delete the segments that the files show.
	if l.Outlook == present.NoRetention {
		next.log.RetentionMs = -1
	}
	next.coarsen(m.horizon, t.parts)
	l.Plan, l.Now = next.plan(m.horizon, config.broker.RetentionCheckInterval)
	return l
}

// storedLog returns the description of a log as the files show it, and its content from the oldest record to the newest.
func (m *model) storedLog(p *partition, log *snapshot.Log) (l *present.Log, history []piece) {
	l = &present.Log{Basis: present.Scanned, Stored: true, Partition: fmt.Sprintf("%s-%d", p.topic.Name, p.ID)}
	switch {
	case p.last() != nil: // a live scan has read its offsets
		return l, withOutlierFirst(m.history(p, log), p.topic.today.log.SegmentBytes)
	case len(log.Segments) == 0: // only its size is known
		l.Undated = true
		return l, []piece{{bytes: log.Bytes}}
	}
	l.Basis = present.Listed
	for _, segment := range log.Segments {
		l.Undated = l.Undated || segment.Modified <= 0
		if segment.Bytes > 0 { // the simulation cannot write an empty segment; an empty active one is added below
			l.Bases = append(l.Bases, segment.Base)
			history = append(history, piece{bytes: segment.Bytes, rolls: true, closed: true})
		}
	}
	if !l.Undated { // the pieces above have only sizes
		history = m.history(p, log)
	}
	if active := log.Segments[len(log.Segments)-1]; active.Bytes == 0 { // the simulation rolls only for a record, so it gets one
		l.Bases = append(l.Bases, active.Base)
		history = append(history, piece{bytes: 1, rolls: true})
	}
	return l, history
}

// shownPartition returns the largest partition whose retention is blocked, or else the largest of all. It skips the empty ones.
func (t *topic) shownPartition() (shown partition, found bool) {
	for _, p := range t.partitions {
		switch {
		case p.largestBytes() == 0 || p.fullest() == nil:
		case !found, p.blocked() && !shown.blocked(), p.blocked() == shown.blocked() && p.largestBytes() > shown.largestBytes():
			shown, found = p, true
		}
	}
	return shown, found
}

// configUnder returns the topic's config with the settings of a scenario. A cleanup.policy that was inferred from the logs stays, unless
// the scenario sets one.
func (t *topic) configUnder(s core.Scenario) config {
	c, in := t.today, s.Input()
	c.log = s.Log()
	c.broker = s.Broker()
	if in.IsSet(conf.RetentionMs) {
		c.timeKnown, c.policyKnown = true, true
	}
	if !in.IsSet(conf.CleanupPolicy) {
		c.log.Compact, c.log.Delete = t.today.log.Compact, t.today.log.Delete
	}
	return c
}

// withOutlierFirst puts a future record into the oldest segment, if it fits there. Retention would have deleted an earlier one.
func withOutlierFirst(history []piece, segment units.Bytes) []piece {
	var before units.Bytes
	for i, p := range history[:max(len(history)-1, 0)] {
		before += p.bytes
		if before > segment {
			break
		}
		// A piece that is dated after both the present and its successor is the future record. No segment may then roll up to it.
		for k := 0; k <= i && p.from > max(history[i+1].from, 0); k++ {
			history[k].closed = true
		}
	}
	return history
}

// rediagnose looks for overdue segments again, if a config has another retention time than the files.
func (p *partition) rediagnose(c config) {
	old, wasLimited := p.topic.today.localTime()
	retention, limited := c.localTime()
	if retention == old && limited == wasLimited {
		return
	}
	p.overdue = 0
	if limited {
		p.findOverdue(retention)
	}
}

// outlook returns whether the log can be continued under a config, or why not.
func (p *partition) outlook(c *config, undated bool) present.Outlook {
	switch {
	// The simulation can continue a log that a future timestamp blocks (ahead), but not one that is overdue for no known reason.
	case p.overdue > 0 && p.ahead == 0, p.skipsRetention(), p.topic.isUnmodeled():
		return present.Unexplained
	case !c.limitKnown():
		return present.NoRetention
	case undated, !p.rate.Known():
		return present.NoThroughput
	}
	return present.Continues
}

// setTopicRate gives the partition its share of another throughput of its topic.
func (p *partition) setTopicRate(rate estimate.PerDay) {
	switch mean := p.topic.rate.Mean; {
	case mean == 0: // no share was observed, so all partitions get the same
		p.rate = share(estimate.Rate{Mean: rate, Low: rate, High: rate, Source: sourceSetting}, 1, estimate.PerDay(len(p.topic.partitions)))
	// This is the observed throughput again, which an inventory has rounded to whole bytes per second.
	case rate > 0 && rate == scaled(estimate.PerDay(mean.PerSecond()), units.Day, units.Second):
	case rate > mean+mean/1000 || rate < mean-mean/1000: // more than a rounding
		p.rate = share(p.rate, rate, mean)
	}
}
