package scan

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/partsize/partsize/calc"
	"github.com/partsize/partsize/calc/internal/base/textfmt"
	"github.com/partsize/partsize/calc/internal/input/snapshot"
	"github.com/partsize/partsize/calc/internal/model/cluster"
	"github.com/partsize/partsize/calc/internal/model/traffic"
	"github.com/partsize/partsize/calc/internal/output/advice"
	"github.com/partsize/partsize/calc/internal/output/format"
)

// Headline returns the summary in two parts: the state of the worst log directory, and the rest. If the snapshot is over
// a day older than now, which may be 0, the headline has dates and is in the past tense.
func (r *Result) Headline(now calc.Millis) (headline, rest string) {
	var all []string
	say := func(text string, args ...any) { all = append(all, fmt.Sprintf(text, args...)) }
	online := slices.IndexFunc(r.LogDirs, func(d LogDir) bool { return d.Verdict != Offline })
	switch {
	case len(r.LogDirs) == 0 && slices.ContainsFunc(r.model.Gaps, func(g snapshot.Gap) bool {
		return g.What == snapshot.GapLogDirs && g.Reason == snapshot.Unsupported
	}):
		say("This service does not report disk usage.")
	case len(r.LogDirs) == 0:
		say("The input does not show disk usage.")
	case r.LogDirs[0].Verdict == Offline:
		var names []string
		for _, d := range r.LogDirs[:cmp.Or(max(online, 0), len(r.LogDirs))] {
			names = append(names, d.Name)
		}
		say("%s %s.", firstOf(names, 2), textfmt.Plural(len(names), "is offline", "are offline"))
	}
	if stopped := r.model.stoppedBrokers(); stopped != nil {
		list := brokerList(stopped)
		say("%s%s %s.", strings.ToUpper(list[:1]), list[1:], textfmt.Plural(len(stopped), "is down", "are down"))
	}
	if f := r.Failure; f != nil && len(f.Leaderless) > 0 {
		say("%s %s %s no leader.", textfmt.Plural(len(f.Leaderless), "Partition", "Partitions"), firstOf(f.Leaderless, 2),
			textfmt.Plural(len(f.Leaderless), "has", "have"))
	}
	for _, f := range r.Findings[:min(len(r.Findings), 1)] {
		if f.risksData() {
			say("%s.", f.Title)
		}
	}
	headline, all = sentences(all...), nil
	// After a failure, a log directory that fits is no news, and "no log directory fills up" would read as an all-clear.
	if online >= 0 && (r.Failure == nil || r.LogDirs[online].Verdict != Fits) {
		worst := &r.LogDirs[online]
		state, more := r.describe(worst), ""
		if r.IsOld(now) {
			state, more = r.describePast(worst, now)
		}
		headline, all = sentences(headline, state), []string{more, r.growth, r.missingInput(worst)}
		others := map[Verdict]int{}
		for _, d := range r.LogDirs[online:] {
			if d.Volume != worst.Volume {
				others[d.Verdict]++
			}
		}
		if n := others[Unknown]; n > 0 && worst.Verdict != Unknown && r.HasForecast() {
			headline = sentences(headline, fmt.Sprintf("%s no forecast, and may fill up sooner.",
				textfmt.Count(n, "other log directory has", "other log directories have")))
		}
		if n := others[Full] + others[Fills] + others[MayFill]; n > 0 && r.IsOld(now) {
			say("%s at risk until %s.", textfmt.Count(n, "other log directory was", "other log directories were"), r.date(r.Horizon))
		} else if n > 0 {
			say("%s at risk within %s.", textfmt.Count(n, "other log directory is", "other log directories are"),
				format.Duration(r.Horizon))
		}
		if missing := r.model.brokersWithoutSizes(); missing != nil {
			say("The disk usage of %s is unknown.", brokerList(missing))
		} else if r.Brokers == 1 && slices.ContainsFunc(r.model.topics, func(t *topic) bool { return t.PartitionCount == 0 && !t.Hidden }) {
			say("Only one broker is known.")
		}
	}
	return advice.WhatIf(r.WhatIf, headline), sentences(all...)
}

// whatIf returns the settings that replace what was measured or read. Others only complete the input.
func (m *model) whatIf() []string {
	all := []string{}
	for _, p := range m.in.Settings {
		name, key := "", p.Key
		if colon := strings.LastIndexByte(key, ':'); colon >= 0 {
			name, key = key[:colon], key[colon+1:]
		}
		row, _, _ := calc.SettingOf(key)
		measured := func(t *topic) bool { return (name == "" || name == t.Name) && t.estimate.Throughput.Known() }
		if key == cluster.TotalKey {
			continue // it replaces no measurement
		}
		if Accepts(key) && !row.Own || strings.HasSuffix(key, "produce") && Accepts(key) && slices.ContainsFunc(m.topics, measured) ||
			key == "move" || key == "disk" && slices.ContainsFunc(m.dirs, func(d *logDir) bool { return d.Total != nil || name != "" && m.disk > 0 }) {
			all = append(all, p.Key+"="+p.Value)
		}
	}
	return all
}

// IsOld reports whether the snapshot was taken over a day before a time.
func (r *Result) IsOld(now calc.Millis) bool { return r.TakenAt != nil && now-*r.TakenAt > calc.Day }

// date returns the day, in UTC, that is some time after the snapshot.
func (r *Result) date(after calc.Millis) string {
	return time.UnixMilli(int64(sum(*r.TakenAt, after))).UTC().Format("2 Jan 2006") //text:no
}

func (m *model) brokersWithoutSizes() (ids []int32) {
	for _, b := range m.Brokers {
		if len(b.LogDirs) == 0 {
			ids = append(ids, b.ID)
		}
	}
	return ids
}

func (m *model) stoppedBrokers() (ids []int32) {
	for _, b := range m.Brokers {
		if b.State == snapshot.Stopped {
			ids = append(ids, b.ID)
		}
	}
	return ids
}

// subject names a log directory, or its volume if it shares one.
func (d *LogDir) subject() string {
	if len(d.dir.volume.dirs) > 1 {
		return "The volume of " + d.Name
	}
	return d.Name
}

// describe returns how full a log directory is and when it fills up.
func (r *Result) describe(d *LogDir) string {
	switch {
	case d.Capacity == nil && r.model.isPartial(d.dir.volume):
		return fmt.Sprintf("%s uses at least %s in replicas.", d.Name, r.Units.Size(*d.Used))
	case d.Capacity == nil && d.Peak != nil:
		return fmt.Sprintf("%s uses %s in replicas, and peaks at up to %s within %s.",
			d.Name, r.Units.Size(*d.Used), r.Units.Size(*d.PeakHigh), format.Duration(r.Horizon))
	case d.Capacity == nil:
		return fmt.Sprintf("%s uses %s in replicas.", d.Name, r.Units.Size(*d.Used))
	case d.Verdict == Full:
		return d.subject() + " is full."
	}
	state := fmt.Sprintf("%s is %s full.", d.subject(), format.Share(*d.VolumeUsed, *d.Capacity))
	switch {
	case d.Verdict == Fits:
		peak := slices.MaxFunc(r.LogDirs, func(a, b LogDir) int { return cmp.Compare(a.peakPermille(), b.peakPermille()) })
		return fmt.Sprintf("%s %s fills up within %s; the highest peak is %s.", state, r.noLogDir(), format.Duration(r.Horizon),
			format.Share(*peak.VolumePeakHigh, *peak.Capacity))
	case d.Verdict == Unknown && d.FullIn.Earliest == nil:
		return state
	case len(d.Unmeasured) > 0:
		return state + r.prospect(" If the topics of unknown throughput keep their size, it ", d.Verdict, d.FullIn) + "."
	}
	return state + r.prospect(" It ", d.Verdict, d.FullIn) + "."
}

func (r *Result) noLogDir() string {
	if r.Decided() {
		return "No log directory"
	}
	return "No log directory that was seen"
}

// describePast is [Result.describe] for an old snapshot. more are sentences that follow the headline.
func (r *Result) describePast(d *LogDir, now calc.Millis) (state, more string) {
	if d.Capacity == nil {
		return fmt.Sprintf("%s used %s in replicas on %s.", d.Name, r.Units.Size(*d.Used), r.date(0)), ""
	}
	state = fmt.Sprintf("%s was %s full on %s.", d.subject(), format.Share(*d.VolumeUsed, *d.Capacity), r.date(0))
	if d.Verdict == Full {
		return fmt.Sprintf("%s was full on %s.", d.subject(), r.date(0)), ""
	}
	end := r.Horizon
	switch full := d.FullIn; {
	case d.Verdict == Fits:
		more = fmt.Sprintf("%s was forecast to fill up before %s.", r.noLogDir(), r.date(end))
	case d.Verdict == Fills:
		state, end = fmt.Sprintf("%s It was forecast to fill up by %s.", state, r.date(*full.Latest)), *full.Latest
	case d.Verdict == MayFill && full.Earliest != nil:
		state, end = fmt.Sprintf("%s It may fill up from %s on.", state, r.date(*full.Earliest)), *full.Earliest
	case d.Verdict == MayFill:
		state = fmt.Sprintf("%s It may fill up before %s.", state, r.date(end))
	default:
		return state, ""
	}
	if sum(*r.TakenAt, end) < now {
		more = sentences(more, "That date has passed.")
	}
	return state, more
}

// explainGrowth names the topic that causes most of the growth until the worst log directory is full. It returns "" if
// there is no such time or topic.
func (r *Result) explainGrowth() string {
	i := slices.IndexFunc(r.LogDirs, func(d LogDir) bool { return d.dir != nil })
	if i < 0 || r.LogDirs[i].Verdict != Fills && r.LogDirs[i].Verdict != MayFill || len(r.LogDirs[i].Unmeasured) > 0 {
		return ""
	}
	d, f := &r.LogDirs[i], r.model.newForecaster()
	at, _ := slices.BinarySearch(f.times, *cmp.Or(d.FullIn.Earliest, &r.Horizon))
	growth := map[*topic]calc.Bytes{}
	for _, dir := range d.dir.volume.dirs {
		for _, replica := range dir.replicas {
			t := replica.partition.topic
			growth[t] = sum(growth[t], f.usageOf(replica, &t.planned)[min(at, len(f.times)-1)].mean-replica.size())
		}
	}
	var total calc.Bytes
	most := r.model.largest[0]
	for _, t := range r.model.largest {
		if total = sum(total, max(growth[t], 0)); growth[t] > growth[most] {
			most = t
		}
	}
	if growth[most] <= total/2 {
		return ""
	}
	text := fmt.Sprintf("Topic %s causes %s of the growth", most.Name, format.Share(growth[most], total))
	if c := most.estimate; (c.Change.Kind == traffic.Rose || c.Shape.Growth() > 0) && most.observation() != "" {
		return sentences(text+".", most.observation())
	}
	if retention, limited := most.planned.localTime(); limited && most.estimate.Oldest != nil && !most.isBlocked() {
		if age := ageOf(most.estimate.Oldest); age < retention-retention/10 {
			return fmt.Sprintf("%s: it holds only %s of its retention of %s so far.", text, roundedDown(age), format.Duration(retention))
		}
	}
	return text + "."
}

// guessedTopics returns the topics of unknown retention that the forecast lets grow, the largest growth first.
func (v *volume) guessedTopics() (names []string) {
	for _, t := range slices.SortedFunc(maps.Keys(v.guessed), func(a, b *topic) int {
		return cmp.Or(descending(v.guessed[a], v.guessed[b]), cmp.Compare(a.Name, b.Name))
	}) {
		names = append(names, t.Name)
	}
	return names
}

func (d *LogDir) peakPermille() int64 {
	return format.Permille(valueOf(d.VolumePeakHigh), valueOf(d.Capacity))
}

// prospect returns a prefix and a clause such as "fills up in 3 to 5 d", or "" if nothing is known.
func (r *Result) prospect(prefix string, v Verdict, full Period) string {
	switch {
	case v == Fits:
		return prefix + "does not fill up within " + format.Duration(r.Horizon)
	case v == Fills && full.Earliest != nil:
		return prefix + "fills up in " + timeRange(*full.Earliest, *full.Latest)
	case v == Fills:
		return prefix + "fills up within " + roundedUp(*full.Latest)
	case v == MayFill && full.Earliest != nil:
		return prefix + "may fill up in " + roundedDown(*full.Earliest) + " or later"
	case v == MayFill:
		return prefix + "may fill up within " + format.Duration(r.Horizon)
	case v == Unknown && full.Earliest != nil:
		return prefix + "has room for at least " + roundedDown(*full.Earliest)
	}
	return ""
}
