package core

import (
	"fmt"
	"slices"
	"strings"

	"github.com/partsize/partsize/calc/conf"
	"github.com/partsize/partsize/calc/conf/keyset"
	"github.com/partsize/partsize/calc/internal/base/intmath"
	"github.com/partsize/partsize/calc/internal/base/textfmt"
	"github.com/partsize/partsize/calc/internal/model/usage"
	"github.com/partsize/partsize/calc/sim"
	"github.com/partsize/partsize/calc/units"
)

// workload resolves the traffic of the simulated partition: its throughput over time, its records and their batches.
func (r *resolver) workload(s *Scenario) *workload {
	w := &workload{
		until: s.horizon, start: units.Millis(r.number(conf.ProduceStart)), stop: units.Millis(r.number(conf.ProduceStop)),
		rate: r.averageRate(s), growth: r.number(conf.ProduceGrowth),
		burst: r.rate(conf.BurstRate), every: units.Millis(r.number(conf.BurstEvery)), lasts: units.Millis(r.number(conf.BurstFor)),
		first: units.Millis(r.number(conf.BurstStart)), perCall: 1, idempotent: r.flag(conf.EnableIdempotence),
		follower: r.word(conf.Role) == conf.Follower,
	}
	// usable replaces an invalid text, which has its error already, by the default. So these parsers cannot fail.
	_, text := r.usable(conf.ProduceDaily)
	w.daily, _ = parseWeights(text, false)
	_, text = r.usable(conf.ProduceWeekly)
	w.weekly, _ = parseWeights(text, true)
	_, text = r.usable(conf.ProduceSeries)
	w.setSeries(partitionSeries(text, s.partitions))
	_, text = r.usable(conf.IDOf(usage.LoadKey))
	if w.load = usage.ParseLoad(text); len(w.series) == 0 { // a series does not grow
		w.load, w.rate = w.load.BeforeGrowth(w.rate, usage.Growth(w.growth))
	}
	_, text = r.usable(conf.RecordHeaders)
	headers, _ := parseHeaders(text)
	_, text = r.usable(conf.CompressionRatio)
	ratio, _ := parseRatio(text)
	w.batching = batching{
		shape: sim.RecordShape{Key: units.Bytes(r.number(conf.RecordKey)), Value: units.Bytes(r.number(conf.RecordValue)), Headers: headers},
		ratio: ratio, fixed: r.number(conf.BatchRecords), batchSize: units.Bytes(r.number(conf.BatchSize)),
		linger: units.Millis(r.number(conf.LingerMs)), producers: r.number(conf.Producers),
		tombstones: r.number(conf.RecordTombstones), poisson: r.word(conf.ProducerArrivals) == conf.PoissonArrivals, transaction: units.Millis(r.number(conf.TransactionIntervalMs)),
	}
	_, text = r.usable(conf.Skew)
	skew, _ := parseSkew(text)
	if w.batching.shape.Key == sim.Null && !s.log.Compact && s.shares == nil && skew.Keys == nil {
		// Records without a key go to one partition at a time, so batches fill at the throughput of the whole topic. A
		// compacted topic and a skew both imply keys.
		w.batching.sticky = s.partitions
	}
	if w.batching.transaction > 0 {
		// Transactions require idempotence. Only an explicit false is an error, because false is also the default before Kafka
		// 3.0.
		if r.given(conf.EnableIdempotence) && !w.idempotent {
			r.addTo(conf.EnableIdempotence, bad("", "cannot be false for a producer with transactions (ConfigException)").
				WithHint("set enable.idempotence=true, or transaction.interval.ms=0").WithNearest("true"))
		}
		w.idempotent = true
	}
	w.scale(s.hottest) // with a skew, the hottest partition is simulated
	w.stamp = r.timestamp(s)
	if n := r.number(conf.FetchBatches); w.follower {
		w.perCall = n // a follower appends all batches of a fetch in one call
	} else if n > 1 { // 1 is the default, and is true of a leader too
		r.addTo(conf.FetchBatches, bad("", "applies only to a follower, since a leader appends one batch at a time").WithHint("set role=follower, or use 1").WithNearest("1"))
	}
	r.checkTraffic(w)
	if !r.soundGroups(Traffic, Records) {
		return w // the rest calculates with these settings: backlog.rate=0, for example, would divide by zero
	}
	w.batching.fill() // finds how many records fit in a batch
	r.dailyPeak(s, w)
	w.records = w.kind().Records()
	r.fillBacklog(w)
	w.setUnit() // last, because the unit depends on the rates and weights, which dailyPeak can change
	return w
}

// averageRate is the throughput of the average partition.
func (r *resolver) averageRate(s *Scenario) units.Rate {
	if !r.given(conf.TopicProduce) {
		return r.rate(conf.Produce)
	}
	if r.given(conf.Produce) {
		r.addTo(conf.TopicProduce, bad("", "cannot be combined with produce").
			WithHint("remove one of them: topic.produce is per topic, and produce is per partition"))
	}
	return r.rate(conf.TopicProduce).Scaled(1, s.partitions)
}

// kind returns a non-zero rate of the producers, if there is one. It shows whether the traffic counts bytes or records.
func (w *workload) kind() units.Rate {
	switch {
	case len(w.series) > 0 && !seriesKind(w.series).Zero():
		return seriesKind(w.series)
	case len(w.series) == 0 && !w.rate.Zero():
		return w.rate
	}
	return w.burst
}

// timestamp resolves how the producers set the timestamps of their records.
func (r *resolver) timestamp(s *Scenario) sim.Timestamp {
	shift := units.Millis(r.number(conf.TimestampShift))
	switch r.word(conf.Timestamps) {
	case conf.NoTimestamps:
		if shift != 0 {
			r.addTo(conf.TimestampShift, bad("", "cannot be combined with timestamps=none").WithHint("remove one of them"))
		}
		return sim.Timestamp{Kind: sim.AbsentTimestamp}
	case conf.FixedTimestamps:
		return sim.Timestamp{Kind: sim.FixedTimestamp, From: shift}
	}
	return sim.Timestamp{Kind: sim.AppendTimestamp, Shift: shift}
}

// checkTraffic reports traffic settings that contradict each other, or that together exceed a limit.
func (r *resolver) checkTraffic(w *workload) {
	kind := w.rate // shows whether the traffic counts bytes or records
	var from conf.ID = conf.Produce
	if len(w.series) > 0 {
		kind, from = seriesKind(w.series), conf.ProduceSeries
		// A series replaces all of these. One that merely repeats its default is no contradiction.
		for _, key := range keyset.ConflictsWithSeries {
			if text, ok := r.in.Given(key); ok && text != settings[slotRow(key)].Default && !slots[slotOf[key]].isDefault(text, r.version) {
				r.addTo(conf.IDOf(key), bad("", "cannot be combined with produce.series, which sets the throughput").WithHint("remove one of them"))
			}
		}
		for _, p := range w.series {
			if p.rate.PerSecond() > settings[slotRow("produce")].Max {
				r.addTo(conf.ProduceSeries, bad("", fmt.Sprintf("contains %s, above the maximum of 1 TiB/s that can be simulated", p.rate)))
				break
			}
		}
	}
	// A burst is added to the throughput, so both must count bytes, or both records. A rate of zero fits either.
	if !w.burst.Zero() && !kind.Zero() && w.burst.Records() != kind.Records() {
		want := "bytes, such as 5MiB/s"
		if kind.Records() {
			want = "records, such as 100 records/s"
		}
		r.addTo(conf.BurstRate, bad("", fmt.Sprintf("has a different unit than %s", from)).WithHint("specify it in "+want))
	}
	// An invalid setting is replaced by its default. So two settings are compared only if both are sound, or the error would be about a
	// value that the user did not enter.
	if w.stop != units.Never && w.stop <= w.start && r.sound(conf.ProduceStart, conf.ProduceStop) {
		r.addTo(conf.ProduceStop, bad("", fmt.Sprintf("is not after produce.start=%s", w.start.Text())).WithHint("use a later time, or never").WithNearest("never"))
	}
	if w.lasts > w.every && !w.burst.Zero() && r.sound(conf.BurstFor, conf.BurstEvery) { // without a burst rate, neither time is used
		r.addTo(conf.BurstFor, bad("", fmt.Sprintf("is longer than burst.every=%s", w.every.Text())).
			WithHint("set burst.every to the time from one burst to the next, such as burst.every=1y"))
	}
	if r.number(conf.Backlog) > 0 && r.rate(conf.BacklogRate).Zero() {
		r.addTo(conf.BacklogRate, bad("", "is zero, so the backlog is never written").WithHint("specify a rate, such as 100MiB/s"))
	}
	if b := &w.batching; !b.within(maxBatch) { // even the smallest batch overflows its 32-bit length field
		key := b.blamed(maxBatch)
		e := bad("", "makes a batch larger than Kafka's maximum of 2147483647 bytes").
			WithHint("use smaller records, or fewer per batch")
		r.addTo(key, e.WithNearest(b.fitting(key.String(), maxBatch)))
	}
	// produce is within its maximum at the start, but growth compounds until the end of the simulation. A constant or shrinking
	// throughput needs no second check.
	if w.growth > 0 && r.sound(conf.ProduceGrowth) {
		most := settings[slotRow("produce")].Max
		if w.peak().PerSecond() > most {
			e := bad("", fmt.Sprintf("raises the throughput above the maximum of 1 TiB/s within horizon=%s", w.until.Text()))
			e.HorizonTooLong = true // lets callers retry with a shorter horizon
			r.addTo(conf.ProduceGrowth, e.WithHint("use less growth, or a shorter horizon"))
		}
	}
}

// fillBacklog divides the backlog into append calls, and calculates their interval and the time at which they end.
func (r *resolver) fillBacklog(w *workload) {
	size, rate := r.number(conf.Backlog), r.rate(conf.BacklogRate)
	if size == 0 {
		return
	}
	b := &w.backlog
	b.batch = w.batching.at(rate)
	call := int64(b.bytes) * w.perCall
	b.calls = intmath.MulDivUp(size, 1, call)
	amount, per := rate.Ratio()
	took := call // size of a call in the rate's unit: bytes or records
	if rate.Records() {
		took = b.records * w.perCall
	}
	// The calls are took × per / amount milliseconds apart. The fraction is reduced first, to keep its terms small.
	g := intmath.GCD(took, amount)
	b.num, b.den = intmath.MulDiv(took/g, int64(per), 1), amount/g
	b.end = units.Millis(intmath.MulDivUp(b.calls, b.num, b.den))
	b.age = units.Millis(r.number(conf.BacklogAge))
	b.stored = !rate.Records() && rate.PerSecond() >= storedRate
}

// topicKey returns the error for a key that a scheduled change cannot set, or nil.
func topicKey(key string) *units.FieldError {
	i, ok := slotOf[key]
	if key == "topic.produce" || key == "produce" || !ok && NearestKey(key) == "topic.produce" {
		return bad("", fmt.Sprintf("%s cannot be changed during the simulation", textfmt.Shown(key))).
			WithHint("add traffic for some time with burst.rate (per partition), burst.start and burst.for, or use produce.series")
	}
	if !ok {
		e := bad("", fmt.Sprintf("%s is not a known setting", textfmt.Shown(key)))
		if near := NearestKey(key); near != "" {
			e.Hint = fmt.Sprintf("did you mean %s?", near)
		}
		return e
	}
	row := &settings[slots[i].row]
	switch {
	case slots[i].synonym >= 0 && !row.Own: // such as log.retention.hours; num.partitions has no topic config to suggest
		return bad("", fmt.Sprintf("%s is a broker setting", key)).WithHint("use the topic setting " + row.Key)
	case !alterable(key):
		return bad("", fmt.Sprintf("%s cannot be changed during the simulation", key))
	}
	return nil
}

// steps returns the scheduled changes as steps of the simulation. The simulation uploads nothing until a [CopyEvery] step tells it
// to, so one is added wherever the uploads of a tiered log start or stop.
func (r *resolver) steps(s *Scenario) []sim.Step {
	texts := r.stepTexts()
	var steps []sim.Step
	period := units.Millis(r.number(conf.RemoteLogManagerTaskIntervalMs))
	tiered := s.log.TieredCopy() // whether segments are uploaded at the current step
	if tiered {
		steps = append(steps, sim.Step{At: 0, Do: sim.CopyEvery{Period: period}})
	}
	now := r.in // the input with all changes so far
	previous := s.log
	for _, t := range texts {
		switch {
		case t.record: // one record with a timestamp of its own
			run := s.work.calls(1, batch{records: 1, bytes: s.work.batching.size(1)})
			run.Batches = 1 // even on a follower, whose calls can have several
			run.Timestamp = sim.Timestamp{Kind: sim.AppendTimestamp, Shift: t.shift}
			steps = append(steps, sim.Step{At: t.at, Do: run})
		case t.do != nil: // an action, such as a restart
			steps = append(steps, sim.Step{At: t.at, Do: t.do})
		default: // a change of settings, which is validated like the initial ones
			before := now
			for _, p := range t.sets {
				if err := topicKey(p.Key); err != nil {
					r.inStep(t, err)
					continue
				}
				_ = now.Set(p.Key, p.Value) // the resolver finds what is wrong
			}
			later := newResolver(now, ofLog)
			c := later.log()
			later.validateLog(&c)
			later.validateChange(&previous, &c)
			previous = c
			for _, p := range later.problems {
				// A problem that the initial settings have already is not the step's.
				if !slices.ContainsFunc(r.problems, func(q problem) bool { return q.slot == p.slot }) {
					r.inStep(t, p.err)
					now = before // later steps must not report it again
				}
			}
			steps = append(steps, sim.Step{At: t.at, Do: sim.Configure{Log: c}})
			if c.TieredCopy() != tiered {
				tiered = !tiered
				every := sim.CopyEvery{} // a period of 0 stops the uploads
				if tiered {
					every.Period = period
				}
				steps = append(steps, sim.Step{At: t.at, Do: every})
			}
		}
	}
	// The worst-case formulas, such as [Scenario.MostBytes], read the runs of appends many times, so the runs are cached. Invalid
	// settings give no usable runs. A trial only checks whether a suggested value is accepted, and its scenario is discarded.
	if r.soundGroups(Traffic, Records, Scenarios) && !r.trial {
		s.work.runCache = &runCache{steps: steps}
	}
	return steps
}

// stepTexts returns the steps that can be parsed. The others have been reported already.
func (r *resolver) stepTexts() []stepText {
	_, text := r.source("steps")
	if len(text) > KindSteps.longest() {
		return nil // the text is too long to parse, and has its error already
	}
	texts, _ := parseSteps(text)
	return texts
}

// inStep notes a problem within a step.
func (r *resolver) inStep(t stepText, err *units.FieldError) {
	what := err.Problem
	if err.Key != "" {
		what = err.Key + "=" + textfmt.Shown(err.Value) + " " + what
	}
	if _, all := r.source("steps"); strings.TrimSpace(all) != t.text { // with several steps, the error quotes the one that it is about
		what = textfmt.Shown(t.text) + ": " + what
	}
	r.addTo(conf.Steps, bad("", what).WithHint(err.WayOut()))
}
