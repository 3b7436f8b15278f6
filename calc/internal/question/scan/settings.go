package scan

import (
	"fmt"
	"math"
	"slices"
	"strings"

	"github.com/partsize/partsize/calc/conf"
	"github.com/partsize/partsize/calc/conf/keyset"
	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/internal/base/goal"
	"github.com/partsize/partsize/calc/internal/base/intmath"
	"github.com/partsize/partsize/calc/internal/base/textfmt"
	"github.com/partsize/partsize/calc/internal/cluster"
	"github.com/partsize/partsize/calc/internal/load/scenario"
	"github.com/partsize/partsize/calc/internal/model/estimate"
	"github.com/partsize/partsize/calc/internal/parse/gap"
	"github.com/partsize/partsize/calc/units"
)

// whatIfs are the user's settings.
type whatIfs struct {
	horizon units.Millis
	disk    units.Bytes     // per broker; 0 if it is not set
	total   estimate.PerDay // cluster.produce; 0 if it is not set
	growth  units.Bytes     // disk.growth per day; 0 if it is not set
	shared  conf.Edits
	own     map[string]conf.Edits // by topic

	tried tried // their effect, after the forecast
}

// Accepts reports whether a setting can change the result of a scan.
func Accepts(key string) bool {
	row, _, ok := core.SettingOf(key)
	if key == cluster.TotalKey || key == scenario.GrowthKey {
		return true
	}
	isKafkaConfig := !row.Own && row.Group != core.Records
	return ok && (isKafkaConfig || keyset.OwnOfScan.Has(key))
}

// isUnused reports whether a setting of the scenario has no effect on a scan.
func isUnused(key string) bool {
	_, _, known := core.SettingOf(key)
	return (known || cluster.IsBrokerKey(key)) && !Accepts(key)
}

// Unused returns the keys of the settings that a scan accepts and ignores, apart from the goals.
func Unused(settings conf.Edits) (keys []string) {
	for _, p := range settings {
		if key := p.Key; isUnused(key) && !slices.Contains(keys, key) {
			keys = append(keys, key)
		}
	}
	return keys
}

func mayRaiseUsage(key string) bool {
	row, _, _ := core.SettingOf(key)
	return row.Group == core.Traffic || keyset.RaisesUsage.Has(key)
}

// UnusedTraffic returns a gap for the settings that a scan ignores although its forecast may be too low without them, such as a growth.
func UnusedTraffic(settings conf.Edits, next gap.Next) []gap.Gap {
	keys := slices.DeleteFunc(Unused(settings), func(key string) bool { return !mayRaiseUsage(key) })
	if len(keys) == 0 {
		return nil
	}
	return []gap.Gap{{Missing: fmt.Sprintf("a simulation of %s", firstOf(keys, 2)), Next: next}}
}

// readSettings sorts the what-ifs by topic, and returns the problems that do not depend on a topic's config.
func (m *model) readSettings() (problems []error) {
	m.horizon = estimate.DefaultHorizon
	m.own = map[string]conf.Edits{}
	m.growth = m.in.Goals.Growth.InADay()
	for _, p := range m.in.Settings {
		topic, key, isNamed := p.Topic, p.Key, p.Topic != ""
		refuse := func(problem, hint string) {
			problems = append(problems, &units.FieldError{Key: p.Target(), Value: p.Value, Problem: problem, Hint: hint})
		}
		isOfCluster := p.Sets(conf.Horizon, conf.Disk, conf.KafkaVersion)
		alone, err := core.Alone(key, p.Value)
		_, _, known := core.SettingOf(key)
		switch {
		case p.Target() == scenario.GrowthKey && scenario.GoalsOf(conf.Edits{p}).SteadyToday: // a growth of 0 would overrule the measurement
			refuse("must be above 0 in a scan", "specify how fast each disk grows, such as 40GB/day, or remove it")
		case scenario.IsGoal(p.Target()): // the scenario has parsed it
		case OfLogDir(p): // see [model.changeLogDirs]
		case p.Target() == cluster.TotalKey:
			total, err := cluster.ParseTotal(p.Value)
			if amount, per := total.Ratio(); err == nil {
				m.total = scaled(estimate.PerDay(amount), units.Day, per)
			} else {
				problems = append(problems, err)
			}
		// An invalid value is an error even for an unused key. A key that is not known here is one of "partsize cluster", for which err
		// says only that the key is unknown.
		case isUnused(key) && (err == nil || !known) && mayRaiseUsage(key): // a gap has the command
			m.warnings = append(m.warnings, fmt.Sprintf("%s is not used by a scan", p.Target()))
		case isUnused(key) && (err == nil || !known):
			m.warnings = append(m.warnings, fmt.Sprintf("%s is not used by a scan; to try it, run: %s", p.Target(), m.in.Comparison))
		case err != nil:
			for _, e := range core.Problems(err) {
				e.Key = p.Target()
				problems = append(problems, e)
			}
		case strings.HasSuffix(key, "produce") && alone.Value(conf.Produce).Records(): // produce follows topic.produce; the forecast needs bytes
			refuse("is in records", "specify bytes, such as 5MB/s")
		case isNamed && isOfCluster:
			refuse("applies to the whole cluster", "remove the topic name")
		case isNamed && m.Topic(topic) == nil && p.Sets(conf.TopicProduce):
			refuse("unknown topic "+textfmt.Shown(topic), fmt.Sprintf("to add a topic, set its throughput and partitions in: %s", m.in.Comparison))
		case isNamed && m.Topic(topic) == nil:
			refuse("unknown topic "+textfmt.Shown(topic), "use the name of a topic in the snapshot")
		case isNamed:
			m.own[topic] = append(m.own[topic], p.For(""))
		case p.Sets(conf.Horizon):
			m.horizon = alone.Value(conf.Horizon)
		case p.Sets(conf.Disk):
			m.disk = alone.Value(conf.Disk)
			if m.disk == math.MaxInt64 { // unlimited
				refuse("is not a size", "specify the disk size per broker, such as 2TiB")
			} else if m.disk < units.MiB { // such as disk=500, which is in bytes
				refuse("is too small for a disk", "add a unit, such as 2TiB")
			}
		default: // a setting without a topic name applies to all topics
			m.shared = append(m.shared, p)
			if strings.HasSuffix(key, "produce") && len(m.Topics) > 1 {
				m.warnings = append(m.warnings, fmt.Sprintf("%s applies to each topic; use NAME:%[1]s to set it for one", key))
			}
		}
	}
	var topicNames []string
	for _, t := range m.Topics {
		topicNames = append(topicNames, t.Name)
	}
	if warning := cluster.SharedWithNone(topicNames, m.shared); warning != "" {
		m.warnings = append(m.warnings, warning)
	}
	return problems
}

func (m *model) limit() goal.Limit { return m.in.Goals.UsageLimit() }

// settingsOf returns the what-ifs of a topic. Later ones win.
func (w *whatIfs) settingsOf(topic string) conf.Edits {
	return slices.Concat(cluster.SharedWith(topic, w.shared), w.own[topic])
}

// todaysSettingsOf returns the settings that may describe a topic as it is, where no file does. A retention for all topics states the
// brokers' default, but one for this topic is tried.
func (w *whatIfs) todaysSettingsOf(topic string) conf.Edits {
	return slices.Concat(cluster.SharedWith(topic, w.shared), slices.DeleteFunc(slices.Clone(w.own[topic]), func(p conf.Edit) bool {
		row, _, _ := core.SettingOf(p.Key)
		return strings.Contains(row.Key, "retention.")
	}))
}

// The sources of a throughput that is not from the snapshot.
const (
	sourceSetting estimate.Source = "setting"
	sourceMetrics estimate.Source = "metrics"
)

// setRates sets the throughput of a topic and its partitions. metrics is the rate that another file has measured, or nil.
func (t *topic) setRates(metrics *int64, settings conf.Edits) {
	e := t.estimate
	// The partition count is 0 if the input does not show it, and a listing may have only some partitions.
	count := estimate.PerDay(max(int(t.PartitionCount), len(t.Partitions), 1))
	var given estimate.Rate
	if metrics != nil && !e.Throughput.Known() { // the snapshot's own measurement comes first, and a setting replaces both
		given = estimate.Rate{Mean: scaled(estimate.PerDay(*metrics), units.Day, units.Second), Source: sourceMetrics}
	}
	var keys int64           // per partition
	recordBytes := units.KiB // a guess, unless the scan or a setting shows it
	for _, p := range e.Partitions {
		if p.RecordBytes > 0 {
			recordBytes = p.RecordBytes
		}
	}
	hasRecordSize := false
	for _, s := range settings {
		alone, _ := core.Alone(s.Key, s.Value) // readSettings has checked it
		switch conf.IDOf(s.Key) {
		case conf.TopicProduce, conf.Produce:
			rate := alone.Value(conf.TopicProduce)
			if s.Sets(conf.Produce) {
				rate = alone.Value(conf.Produce)
			}
			amount, per := rate.Ratio()
			given = estimate.Rate{Mean: scaled(estimate.PerDay(amount), units.Day, per), Source: sourceSetting}
			if s.Sets(conf.Produce) { // it is per partition
				given.Mean = scaled(given.Mean, count, 1)
			}
		case conf.TopicKeys:
			keys = (alone.Value(conf.TopicKeys) + int64(count) - 1) / int64(count) // rounded up
		case conf.RecordKeys:
			keys = alone.Value(conf.RecordKeys)
		case conf.RecordValue:
			recordBytes = max(alone.Value(conf.RecordValue), 0) // a null value has no bytes
			hasRecordSize = true
		}
	}
	// A service that hides sizes still shows records per second, which the record size turns into bytes. That is the weakest source, so
	// it replaces no other.
	if hasRecordSize && !given.Known() && !e.Throughput.Known() && e.Records.Known() {
		given = estimate.Rate{Mean: scaled(e.Records.Mean, estimate.PerDay(recordBytes), 1), Source: sourceSetting}
	}
	t.rate = e.Throughput
	t.keyBytes = scaled(units.Bytes(keys), max(recordBytes, 1), 1)
	if given.Known() { // a given throughput has no range
		given.Low, given.High = given.Mean, given.Mean
		t.rate = given
	}
	// A given throughput is divided like the observed one, so that a hot partition stays hot. That needs some observed traffic, for longer
	// than the seconds of a scan (Readings), and all partitions: otherwise 4 of 12 would get the whole throughput.
	knowsShares := e.Throughput.Mean > 0 && e.Throughput.Source != estimate.Readings && int(count) == len(t.partitions)
	for i := range t.partitions {
		p := &t.partitions[i]
		p.rate = p.estimate.Throughput
		switch {
		case given.Known() && knowsShares:
			p.rate = share(given, p.rate.Mean, e.Throughput.Mean)
		// The partitions share equally. Readings cover only the seconds of a scan, in which a producer without keys writes to few partitions.
		// Similar end offsets show that this evens out. A compacted topic always has keys.
		case given.Known(), e.Throughput.Source == estimate.Readings && !t.today.log.Compact && t.isEven():
			p.rate = share(t.rate, 1, count)
		case !p.rate.Known() && len(p.Logs) > 0 && p.isEmpty(): // nothing was measured, but its replicas are known to be empty
			p.rate.Source = estimate.Idle
		}
	}
	if given.Known() && !knowsShares && !t.today.log.Compact { // the size of a compacted log follows its keys
		t.keepHotPartitions()
	}
	// Empty replicas show that a topic is idle, so it need not leave the forecast of its disks open. That does not follow if the topic has
	// partitions that the input does not show, or if some traffic was measured (AtLeast).
	isEmpty := t.logs > 0 && t.bytes == 0
	mayReceiveElsewhere := e.Unmeasured > len(t.partitions) || e.AtLeast != 0
	if !t.rate.Known() && isEmpty && !mayReceiveElsewhere {
		t.rate.Source = estimate.Idle
	}
}

// keepHotPartitions raises the highest throughput of the partitions that store clearly more than an equal share of their topic. The
// others keep that share, because they may only be younger.
func (t *topic) keepHotPartitions() {
	var total units.Bytes
	for i := range t.partitions {
		total = sum(total, t.partitions[i].size())
	}
	total = scaled(total, t.partitionCount(), t.seenPartitions())
	for i := range t.partitions {
		p := &t.partitions[i]
		// Logs of equal throughput differ by up to a segment.
		if hot := scaled(t.rate.Mean, p.size()-t.today.log.SegmentBytes, total); hot > sum(p.rate.High, p.rate.High/10) {
			p.rate.High = hot
		}
	}
}

func share(r estimate.Rate, num, den estimate.PerDay) estimate.Rate {
	r.Mean = scaled(r.Mean, num, den)
	r.Low = scaled(r.Low, num, den)
	r.High = scaled(r.High, num, den)
	return r
}

func (p *partition) isEmpty() bool {
	for _, log := range p.Logs {
		if log.Bytes > 0 {
			return false
		}
	}
	return true
}

// isEven reports whether all partitions have received about the same number of records: their end offsets differ by at most a quarter.
func (t *topic) isEven() bool {
	least, most := units.Offset(units.Never), units.Offset(0)
	for _, p := range t.Partitions {
		if len(p.Readings) == 0 {
			return false
		}
		least = min(least, p.Readings[0].End)
		most = max(most, p.Readings[0].End)
	}
	return most <= intmath.Add(least, least/4)
}
