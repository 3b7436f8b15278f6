package estimate

import (
	"github.com/partsize/partsize/calc/internal/base/intmath"
	"github.com/partsize/partsize/calc/internal/model/traffic"
	"github.com/partsize/partsize/calc/units"
)

// This file bounds the working days of the logs that are shorter than a week.

// earliestDate is 2011-01-01, before Kafka's first release. Listed dates without a year get an earlier one, and so have no weekday.
const earliestDate units.Millis = 1_293_840_000_000

// ShowsWeek reports whether the history of a topic shows its working days and its weekend.
func (t *Topic) ShowsWeek() bool {
	return t.span >= traffic.NearlyWeek && t.step <= traffic.SharpStep && t.Throughput.Mean > 0
}

// outlined returns the period of the outline, which is at most a week, and its end.
func (t *Topic) outlined() (span, end units.Millis) {
	if t.outline == nil {
		return 0, 0
	}
	end = t.outline[len(t.outline)-1].To
	return end - t.outline[0].From, end
}

// shareWeek bounds the topics that show no week by the sum of those that show one. A few segments are enough for either. If that sum
// does not show what a weekend is like, the calendar bounds them too. zone is the offset of the local time.
func shareWeek(all []Topic, zone units.Millis) {
	var sum [historyIntervals]Interval
	var busiest *Topic
	for i := range all {
		t := &all[i]
		if span, _ := t.outlined(); span < traffic.NearlyWeek || t.Throughput.Mean == 0 {
			continue
		}
		for k, interval := range t.outline {
			sum[k].Rate = intmath.Add(sum[k].Rate, interval.Rate)
		}
		if busiest == nil || t.Throughput.Mean > busiest.Throughput.Mean {
			busiest = t
		}
	}
	others, needsCalendar := evenly(sum[:], averagingPeriod, 0), true
	if busiest != nil {
		span, end := busiest.outlined()
		needsCalendar = !evenly(sum[:], span, busiest.step).ShowsWeekend(end + zone)
	}
	for i := range all {
		t := &all[i]
		span, end := t.outlined()
		if !t.bounded || span == 0 || span >= traffic.NearlyWeek || t.Throughput.Mean == 0 || t.Doubt == traffic.Purged {
			continue
		}
		own, peak := evenly(t.outline, span, t.step), t.Throughput.Mean
		if t.Doubt == traffic.Short {
			peak = t.Bound()
		}
		t.raiseBound(PerDay(traffic.OnUsualDay(own, others)), traffic.Quiet)
		if needsCalendar && end > earliestDate {
			t.raiseBound(PerDay(traffic.WithUnseenPeak(own.OnWorkingDays(end+zone), int64(peak), int64(t.Throughput.Mean))), traffic.Weekend)
		}
	}
}

// Bound returns the highest throughput that the logs of a topic may hide.
func (t *Topic) Bound() (rate PerDay) {
	for i := range t.Partitions {
		rate = intmath.Add(rate, t.Partitions[i].Bound)
	}
	return rate
}

// raiseBound shares a throughput among the partitions, if that is the highest one that the topic may hide.
func (t *Topic) raiseBound(rate PerDay, why traffic.Doubt) {
	if rate <= t.Bound() {
		return
	}
	t.Doubt = why
	for i := range t.Partitions {
		p := &t.Partitions[i]
		p.Bound = max(p.Bound, times(rate, ratio{int64(p.Throughput.Mean), int64(t.Throughput.Mean)}))
	}
}

// evenly returns the history in which the rates of some intervals divide a span evenly. step is as in [traffic.History].
func evenly(all []Interval, span, step units.Millis) traffic.History {
	c, n := curve{{}}, int64(len(all))
	for i, interval := range all {
		amount := times(int64(interval.Rate), ratio{int64(span), n * int64(units.Day)})
		c = append(c, point{times(span, ratio{int64(i + 1), n}), intmath.Add(c.end().total, amount)})
	}
	return traffic.History{Span: span, Step: step, Since: func(age units.Millis) int64 { return c.end().total - c.totalAt(span-age) }}
}
