package fit

import (
	"slices"
	"strings"

	"github.com/partsize/partsize/calc/conf"
	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/internal/base/format"
	"github.com/partsize/partsize/calc/internal/base/intmath"
	"github.com/partsize/partsize/calc/internal/cluster"
	"github.com/partsize/partsize/calc/internal/model/effect"
	"github.com/partsize/partsize/calc/internal/model/limit"
	"github.com/partsize/partsize/calc/internal/parse/notation"
	"github.com/partsize/partsize/calc/units"
)

// This file finds the settings that a change has raised.

// raise is a setting that a change has raised, such as retention.ms from 1d to 7d. today is 0 for a new topic.
type raise struct {
	topic, key    string
	today, wanted int64
	// round returns the next lower value that a person would type, and its text.
	round func(int64) (int64, string)
}

// raisedGroup is some raised settings that a fix lowers together.
type raisedGroup []raise

// raisedRetentions returns the ways to retain less than the change asks for, but more than today. The simplest is first.
func (c changeSearch) raisedRetentions() (groups []raisedGroup) {
	var raised, added raisedGroup
	for _, t := range c.Topics() {
		isUnnamed := cluster.IsDiskUsage(t.Topic) && len(c.Topics()) > 1
		if isUnnamed || !mayLowerRetention(t) {
			continue
		}
		for _, r := range c.retentionsOf(t) {
			r.topic = c.nameInEdits(t.Topic)
			if t.Was == nil {
				added = append(added, r)
			} else {
				raised = append(raised, r)
			}
		}
	}
	if shared := c.sharedRetention(); shared != nil {
		groups = append(groups, shared)
	}
	isShared := groups != nil && !slices.ContainsFunc(raised, func(r raise) bool { return r.today != groups[0][0].today })
	if raised != nil && !isShared {
		groups = append(groups, raised)
	}
	if added != nil {
		groups = append(groups, slices.Concat(added, raised))
	}
	return groups
}

func mayLowerRetention(t cluster.TopicChange) bool {
	return t.IsTouched && t.Log.Delete && !t.RetentionAssumed && (t.Was != nil || effect.MayCut(t.Name, t.Input()) && !t.Load().Ends())
}

// retentionsOf returns the limits on a topic's local log that the change has raised. They name no topic.
func (c changeSearch) retentionsOf(t cluster.TopicChange) (all []raise) {
	timeKey, sizeKey := t.Log.LocalRetentionKeys()
	time, size := t.Log.LocalRetention()
	oldTime, oldSize := t.Old.LocalRetention()
	if timeKey == "retention.ms" { // it also limits what is in remote storage today
		oldTime = t.Old.RetentionMs
	}
	if sizeKey == "retention.bytes" {
		oldSize = t.Old.RetentionBytes
	}
	if limit.IsForever(time) { // the peak is that at the end of the simulation
		time = intmath.Add(oldTime, c.horizon)
	}
	if (t.Was == nil || limit.Expires(t.Old) && !limit.IsForever(oldTime)) && oldTime < time {
		all = append(all, raise{"", timeKey, int64(oldTime), int64(time), roundTime})
	}
	if t.Old.Delete && !limit.IsUnlimited(oldSize) && !limit.IsUnlimited(size) && oldSize < size {
		all = append(all, raise{"", sizeKey, int64(oldSize), int64(size), c.roundSize})
	}
	return all
}

// sharedRetention returns the retention time that the change sets without a name, or nil unless it raises that of every topic that it
// reaches. It must then stay above the longest of today.
func (c changeSearch) sharedRetention() raisedGroup {
	typed := c.disks.Scenario.SettingsSince(c.before.Scenario)
	if c.disks.Scenario.Input.HasRows { // its settings all have the name of a row
		typed = slices.DeleteFunc(c.disks.Scenario.Input.SettingsForAll(), func(p conf.Edit) bool { return slices.Contains(c.before.Scenario.Input.SettingsForAll(), p) })
	}
	i := slices.IndexFunc(typed, func(p conf.Edit) bool { return p.SetsUnnamed(conf.RetentionMs, conf.LocalRetentionMs) })
	if i < 0 {
		return nil
	}
	shared := raise{key: typed[i].Key, round: roundTime}
	var kept raisedGroup
	for _, t := range c.Topics() {
		value := c.disks.Scenario.Input.Settings.Of(t.Name).Get(typed[i].Key)
		switch {
		case !t.Log.Delete || value != "" && !c.disks.Scenario.Input.HasRows:
			continue
		case value != "" && value != typed[i].Value: // in a plan, a fix without a name replaces the values of all rows
			kept = append(kept, fixedAt(conf.Edit{Topic: t.Name, Key: shared.key, Value: value}))
			continue
		}
		own := c.retentionsOf(t)
		if own == nil || own[0].key != shared.key || !mayLowerRetention(t) {
			return nil
		}
		shared.today = max(shared.today, own[0].today)
		shared.wanted = max(shared.wanted, own[0].wanted)
	}
	if shared.wanted == 0 {
		return nil
	}
	return append(raisedGroup{shared}, kept...)
}

// fixedAt returns a setting that a group only repeats.
func fixedAt(setting conf.Edit) raise {
	return raise{setting.Topic, setting.Key, 1, 1, func(int64) (int64, string) { return 1, setting.Value }}
}

// factorOne is the value of a raise for today's throughput.
const factorOne = 1000

// raisedThroughputs returns the factors and the rates above today's, in the form in which they were typed.
func (c changeSearch) raisedThroughputs() (l raisedGroup) {
	for _, p := range c.disks.Scenario.Input.Factors() {
		if num, den, _ := notation.ThroughputFactor("topic.produce", p.Value); num > den {
			l = append(l, raise{p.Topic, p.Key, factorOne, intmath.MulDiv(num, factorOne, den), roundFactor})
		}
	}
	for _, p := range c.disks.Scenario.SettingsSince(c.before.Scenario) {
		rate, isRate := core.Parsed(p.Key, p.Value).(units.Rate)
		if !isRate || !p.Sets(conf.TopicProduce, conf.Produce, conf.TopicPeak) {
			continue
		}
		r := raise{topic: p.Topic, key: p.Key, wanted: int64(perDay(rate)), round: roundLike(rate, p.Value)}
		for _, t := range c.Topics() {
			if t.Was != nil && (t.Name == p.Topic || p.Topic == "" && t.Produce != t.Was.Produce) {
				r.today = max(r.today, todaysPart(r.wanted, t))
			}
		}
		if p.Sets(conf.TopicPeak) {
			r.today = r.wanted
			if old, ok := core.ParseAmount(conf.TopicPeak, c.before.Scenario.Input.Settings.Of(p.Topic).Get(p.Key)); ok && old.Records() == rate.Records() {
				r.today = int64(perDay(old))
			}
		}
		if r.today < r.wanted {
			l = append(l, r)
		}
	}
	return l
}

// loadDurations returns the times for which the throughputs of a change last.
func (c changeSearch) loadDurations() (l raisedGroup) {
	for _, p := range c.disks.Scenario.Input.Durations() {
		l = append(l, raise{p.Topic, p.Key, 0, int64(c.disks.Scenario.Input.DurationOf(p.Topic)), roundTime})
	}
	return l
}

// todaysPart scales a topic's new throughput, which may be that of a partition, to today's. Records and bytes cannot be compared, so
// such a change counts as no raise.
func todaysPart(wanted int64, t cluster.TopicChange) int64 {
	if t.Produce.Zero() || t.Was.Produce.Zero() || t.Produce.Records() != t.Was.Produce.Records() {
		return wanted
	}
	return intmath.MulDiv(wanted, int64(perDay(t.Was.Produce)), int64(max(perDay(t.Produce), 1)))
}

// roundTime gives up a few percent for a larger unit.
func roundTime(ms int64) (int64, string) {
	t := units.Millis(ms)
	for _, unit := range []units.Millis{units.Day, units.Hour, 10 * units.Minute, units.Minute} {
		if t%unit < t/25 || t >= 16*unit {
			t -= t % unit
			return int64(t), t.Text()
		}
	}
	return 0, "" // so short a time is no advice
}

func (c changeSearch) roundSize(bytes int64) (int64, string) {
	size := units.Bytes(bytes)
	return int64(c.disks.Units.DownAsSetting(size)), c.disks.Units.SettingDown(size)
}

func roundFactor(factor int64) (int64, string) {
	factor -= factor % (factorOne / 100)
	return factor, notation.FactorText(factor, factorOne)
}

// roundLike rounds amounts per day, and writes them like a rate that was typed.
func roundLike(typed units.Rate, text string) func(int64) (int64, string) {
	period := units.Second
	if perDay(typed)%86_400 != 0 || typed.PerSecond() < 100 {
		period = units.Day
	}
	return func(daily int64) (int64, string) {
		amount := units.Bytes(intmath.MulDiv(daily, int64(period), int64(units.Day)))
		if typed.Records() {
			rate := units.RecordRateOf(int64(format.Decimal.Down(amount)), period)
			return int64(perDay(rate)), strings.ReplaceAll(rate.ShortText(), " ", "") // one word for a shell
		}
		sizeUnits := UnitsOfText(text)
		value := sizeUnits.SettingDown(amount) + map[units.Millis]string{units.Second: "/s", units.Day: "/d"}[period] //text:no
		return int64(perDay(units.RateOf(sizeUnits.DownAsSetting(amount), period))), value
	}
}
