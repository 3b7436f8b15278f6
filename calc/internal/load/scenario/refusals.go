package scenario

import (
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/partsize/partsize/calc/conf"
	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/internal/base/names"
	"github.com/partsize/partsize/calc/internal/cluster"
	"github.com/partsize/partsize/calc/internal/model/usage"
	"github.com/partsize/partsize/calc/internal/parse/notation"
	"github.com/partsize/partsize/calc/link"
	"github.com/partsize/partsize/calc/units"
)

// This file refuses settings that the user cannot have meant: a guessed name, or one that is valid alone but not beside the others.

// rejectLateSteps refuses a step among some new settings that is further away than a load can be, because the simulation would run until
// then. A horizon confirms that. Stored input keeps its answer.
func (r *reader) rejectLateSteps(settings conf.Edits) {
	if r.in.keepsMeaning || slices.Concat(r.in.Settings, settings).Has("horizon") {
		return
	}
	for _, p := range settings {
		var topic core.Input
		if !p.Sets(conf.Steps) || topic.Set("steps", p.Value) != nil { // the question reports an invalid one
			continue
		}
		if steps := topic.ScheduledChanges(); len(steps) > 0 && steps[len(steps)-1].At > usage.LongestFill {
			problem := fmt.Sprintf("has a step at %s, above the maximum of 10 years", steps[len(steps)-1].At.Text())
			r.in.reject(invalid(p, problem, "use an earlier time, or set horizon to simulate that far"))
		}
	}
}

// NamedRemovals is [cluster.NamedRemovals] for the input.
func (in *Input) NamedRemovals() []int32 { return cluster.NamedRemovals(in.Settings) }

// rejectCountBesideRemoval reports a change that both names the brokers to remove and sets their number, even today's.
func (r *reader) rejectCountBesideRemoval(changes conf.Edits) {
	if removal := changes.Only(cluster.RemoveBrokerKey); len(removal) > 0 && changes.Has("brokers") {
		r.in.reject(cluster.CountBesideRemoval(removal[0]))
	}
}

// rejectSecondRemoval reports settings that name the brokers to remove twice, and differently. If the last one won, replicas could move to
// the brokers of the first.
func (r *reader) rejectSecondRemoval(settings conf.Edits) {
	removals := settings.Only(cluster.RemoveBrokerKey)
	var all []int32
	differs := false
	for _, p := range removals {
		ids := cluster.NamedRemovals(conf.Edits{p})
		differs = differs || !slices.Equal(ids, cluster.NamedRemovals(removals))
		all = append(all, ids...)
	}
	if !differs {
		return
	}
	var ids []string
	for _, id := range slices.Compact(slices.Sorted(slices.Values(all))) {
		ids = append(ids, strconv.Itoa(int(id)))
	}
	r.in.reject(invalid(removals[len(removals)-1], "is specified more than once",
		fmt.Sprintf("name all brokers in one list: remove_broker=%s", strings.Join(ids, ","))))
}

// withoutEndOfLongerRetention refuses a for or a restore that can only be meant to end a longer retention time, and returns the other
// changes. Only a step ends that, because it deletes records.
func (r *reader) withoutEndOfLongerRetention(changes conf.Edits) conf.Edits {
	isEnd := func(p conf.Edit) bool {
		return isDuration(p) && loadsIn(changes) == nil || isRestore(p) && p.Value != Never
	}
	i := slices.IndexFunc(changes, isEnd)
	if i < 0 || r.baseline.base != nil || r.baseline.Input.plan != nil { // an earlier change may have a load or a cut
		return changes
	}
	raised, old, isLonger := r.onlyLonger(changes)
	if !isLonger {
		return changes
	}
	after := "TIME"
	if lasts, problem := ReadDuration(changes[i]); problem == nil {
		after = lasts.Text()
	}
	hint := fmt.Sprintf("use '%s=%s %s=%s', which deletes the older records then", names.WithTopic(raised.Topic, "steps"), after, raised.Key, old.Text())
	r.in.reject(invalid(changes[i], "does not end a longer retention", hint))
	return without(changes, func(p conf.Edit) bool { return isEnd(p) || isStart(p) })
}

// onlyLonger returns a change that raises a retention time, and today's value. isLonger is false if any change may lower a retention limit.
func (r *reader) onlyLonger(changes conf.Edits) (raised conf.Edit, old units.Millis, isLonger bool) {
	for _, p := range changes {
		read, problem := notation.Read(p.Key, p.Value)
		switch conf.IDOf(read.Key) {
		case conf.RetentionBytes, conf.LocalRetentionBytes, conf.LocalRetentionMs:
			return raised, 0, false
		case conf.RetentionMs:
		default:
			continue
		}
		value, _ := link.Input(link.Pairs{read.Pair}).KafkaValue(read.Key)
		n, err := strconv.ParseInt(value, 10, 64)
		if problem != nil || err != nil {
			return raised, 0, false
		}
		now := units.Millis(n) // negative for an unlimited time
		d := r.baseline.Description()
		for i := range d.Topics {
			t := &d.Topics[i]
			if topic := p.Topic; topic != "" && topic != t.Name || cluster.IsCreatedByKafka(t.Name) {
				continue
			}
			switch kept := cluster.LogOf(d, t).RetentionMs; {
			case now >= 0 && (kept < 0 || now < kept):
				return raised, 0, false
			case kept >= 0 && now != kept && kept > old: // the step must not cut any topic below today's time
				raised, old, isLonger = conf.Edit{Topic: p.Topic, Key: read.Key, Value: read.Value}, kept, true
			}
		}
	}
	return raised, old, isLonger
}

// withoutEmptyTopics refuses the settings such as :retention.ms=1d, and returns the others. An unset $TOPIC must not change all topics.
func (r *reader) withoutEmptyTopics(settings conf.Edits) conf.Edits {
	return without(settings, func(p conf.Edit) bool {
		isEmpty := strings.HasPrefix(p.Key, ":") // see [conf.ReadEdit]
		if isEmpty {
			r.in.reject(invalid(p, `unknown topic ""`, "write the topic's name before the colon"))
		}
		return isEmpty
	})
}

// endsLoad matches the names that people try for the time that a load lasts, and isBackfill those for a load that they know by its size.
var (
	endsLoad   = regexp.MustCompile(`(?i)^(for|duration|lasts|until|(backfill|burst|load|peak|sale|spike)[._-]?days|(backfill|load|sale|spike|throughput)[._-]?duration)$`)
	isBackfill = regexp.MustCompile(`(?i)^backfill([._-]?(size|rate))?$`)
)

var (
	isPeakDuration = regexp.MustCompile(`(?i)^(topic[._-])?peak[._-]?(duration|time|period|window|hours)$`)
	isRetentionFor = regexp.MustCompile(`(?i)^(retention|ttl|retain|retained|keep)[._-]?for$`)
	isSmallCount   = regexp.MustCompile(`^\d{1,2}$`)
)

// guessedDuration returns the time in a setting that is meant as the end of a load, or 0.
func guessedDuration(p conf.Edit) units.Millis {
	if isPeakDuration.MatchString(p.Key) { // up to a day, it is that of the daily peak
		if lasts, err := units.ParseMillis(p.Value); err == nil && lasts > units.Day {
			return lasts
		}
	}
	if !endsLoad.MatchString(p.Key) {
		return 0
	}
	if strings.HasSuffix(strings.ToLower(p.Key), "days") {
		p.Value = strings.TrimSuffix(p.Value, "d") + "d"
	}
	lasts, _ := ReadDuration(p) // 0 after an error
	return lasts
}

// misplacedLoadEnd returns the problem of a setting that is meant as a load that ends, or nil. The key of that has been read if it is a change.
func misplacedLoadEnd(p conf.Edit) *units.FieldError {
	name, topic := p.Key, p.Topic
	lasts := guessedDuration(p)
	hint := fmt.Sprintf("for a load that ends, use: partsize compare … --with %s=3x %s=%s", names.WithTopic(topic, names.Throughput), names.WithTopic(topic, cluster.ForKey), lasts.Text())
	switch {
	case name == usage.LoadKey:
		return invalid(p, core.ProblemUnknownSetting, "for a load that ends, use: partsize compare … --with throughput=3x for=2d")
	case name == cluster.RestoreKey && topic == "":
		return invalid(p, "only ends the shorter retention of a change", fmt.Sprintf("use: partsize compare … --with retention=3d restore=%s", p.Value))
	case name == cluster.RestoreKey:
		return invalid(p, "applies to all topics of a change", fmt.Sprintf("use %s=%s", name, p.Value))
	case name == cluster.InKey && topic != "":
		return invalid(p, "applies to all loads of a change", fmt.Sprintf("use %s=%s", cluster.InKey, p.Value))
	case name == cluster.InKey:
		return invalid(p, "only delays the load of a change", fmt.Sprintf("use: partsize compare … --with throughput=3x for=2d in=%s", p.Value))
	case isBackfill.MatchString(name):
		return invalid(p, core.ProblemUnknownSetting, backfillHint(p))
	case lasts > 0 && isPeakDuration.MatchString(name):
		return invalid(p, "is more than a day, but a peak repeats every day", hint)
	case lasts == 0:
		return nil
	}
	if name == cluster.ForKey {
		return invalid(p, "only ends the throughput of a change", hint)
	}
	return invalid(p, core.ProblemUnknownSetting, hint)
}

// backfillHint makes a backfill a topic of its own. As the throughput of existing topics, it would replace today's.
func backfillHint(p conf.Edit) string {
	rate := "2TB/day"
	if size, err := units.ParseBytes(p.Value); err == nil && size >= units.MiB {
		rate = size.ShortText() + "/day"
	} else if typed, err := units.ParseRate(p.Value); err == nil && !typed.Zero() {
		rate = typed.ShortText()
	}
	hint := fmt.Sprintf("for a load on top of today's throughput, use: partsize compare … --with backfill:throughput=%s backfill:for=1d", rate)
	if topic := p.Topic; topic != "" {
		return fmt.Sprintf("%s, and set backfill:retention and backfill:replicas to those of %s", hint, core.Printable(topic))
	}
	return hint
}

// endOfRetention returns the problem of retention.for beside a retention time of the same topic, or nil. Alone, it is a name of that time.
func endOfRetention(p conf.Edit, all conf.Edits) *units.FieldError {
	isTime := func(other conf.Edit) bool {
		name := other.Key
		r, err := notation.Read(name, other.Value)
		return other.Topic == p.Topic && !isRetentionFor.MatchString(name) && err == nil && r.Key == "retention.ms"
	}
	if !strings.HasSuffix(strings.ToLower(p.Key), "for") || !isRetentionFor.MatchString(p.Key) || !slices.ContainsFunc(all, isTime) {
		return nil
	}
	return invalid(p, "would replace the retention time", fmt.Sprintf("remove it; a shorter retention can end with %s=%s", cluster.RestoreKey, p.Value))
}

// hintByValue returns the hint for an unknown name whose value rules out the nearest key, or "".
func hintByValue(name, value string) string {
	switch {
	case strings.HasSuffix(value, "%") && !IsStorageKey(name) && !notation.NeedsReading(name) && notation.Nearest(name) == "topic.size":
		return "did you mean disk.used?"
	case strings.EqualFold(name, "disks") && isSmallCount.MatchString(value):
		return "did you mean volumes, for the number of disks in each broker?"
	}
	return ""
}
