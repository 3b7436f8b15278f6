package cluster

import (
	"fmt"
	"slices"
	"strconv"

	"github.com/partsize/partsize/calc"
	"github.com/partsize/partsize/calc/internal/base/intmath"
	"github.com/partsize/partsize/calc/internal/base/private"
	"github.com/partsize/partsize/calc/internal/input/snapshot"
	"github.com/partsize/partsize/calc/internal/model/estimate"
	"github.com/partsize/partsize/calc/internal/model/infer"
	"github.com/partsize/partsize/calc/internal/model/measured"
	"github.com/partsize/partsize/calc/inventory"
	"github.com/partsize/partsize/calc/placement"
)

// addObserved merges what a snapshot or a listing shows beyond sizes and rates: racks, stopped brokers, skew, keys and
// future timestamps. It changes nothing that the user has set.
func (l *loader) addObserved() {
	c := *private.Of(l.Inventory)
	if c == nil {
		return
	}
	index := l.brokerIndex()
	racked := !slices.ContainsFunc(l.Brokers, func(b placement.BrokerSpec) bool {
		return c.Broker(b.ID) == nil || c.Broker(b.ID).Rack == ""
	})
	for _, b := range c.Brokers {
		if spec := l.broker(index, b.ID); racked && len(l.brokerPlaces) == 0 {
			spec.Rack, spec.Racked = b.Rack, true
		}
	}
	var compacted, blocked []string
	scanned := slices.ContainsFunc(l.Inventory.Files, func(f inventory.File) bool { return f.Format == snapshot.Format })
	for i := range l.Topics {
		t := &l.Topics[i]
		e := c.Estimate(t.Name)
		if e != nil && (scanned || e.Throughput.Known()) {
			t.observed = e
		}
		if e == nil || !e.Throughput.Known() {
			continue
		}
		settings := slices.Concat(l.Settings, t.Settings)
		set := func(key, value string) {
			if !hasKey(settings, key) && new(calc.Input).Set(key, value) == nil {
				t.Settings = append(slices.Clip(t.Settings), calc.Pair{Key: key, Value: value})
			}
		}
		if weights := observedWeights(e, t.Partitions); weights != nil && t.Skew.Kind == Even &&
			!hasKey(l.Use.Overrides, "skew") && !hasKey(l.Use.Overrides, t.Name+":skew") {
			t.Skew = Skew{Kind: Weights, Weights: weights}
		}
		if e.Keys != nil && e.Keys.Repeat && e.Keys.Likely > 0 && !hasKey(settings, "record.keys") && !hasKey(settings, "record.value") {
			size := calc.KiB
			if measured := slices.MaxFunc(e.Partitions, func(a, b estimate.Partition) int { return int(a.RecordBytes - b.RecordBytes) }); measured.RecordBytes > 0 {
				size = min(measured.RecordBytes, 512*calc.KiB)
			}
			if !c.Topic(t.Name).KnowsConfig("cleanup.policy") {
				set("cleanup.policy", "compact") // the listing shows cleaned segments
			}
			set("record.value", strconv.FormatInt(int64(size), 10))
			set("record.keys", strconv.FormatInt(int64(e.Keys.Likely/size)/int64(len(e.Partitions))+1, 10))
			compacted = append(compacted, t.Name)
		} else if e.Keys == nil && e.Future > 0 && !hasKey(settings, "timestamp.shift") && !hasKey(settings, "timestamps") {
			set("timestamp.shift", min(e.Future, calc.Millis(century)).Text())
			in := l.TopicInput(t)
			if limit, _ := calc.ParseMillis(in.Get("message.timestamp.after.max.ms")); limit < e.Future {
				t.Settings = append(slices.Clip(t.Settings), calc.Pair{Key: "message.timestamp.after.max.ms", Value: calc.Never.Text()})
			}
			blocked = append(blocked, t.Name)
		}
	}
	assume := func(topic, key, why string) {
		l.assume(topic+":"+key, valueOf(l.Topics[l.numbers()[topic]].Settings, key), why)
	}
	if compacted != nil {
		assume(compacted[0], "record.keys", fmt.Sprintf("The key count of %s is estimated from the stored size, and is assumed not to grow.", TopicList(compacted)))
	}
	if blocked != nil {
		assume(blocked[0], "timestamp.shift", fmt.Sprintf("Future timestamps keep delaying retention in %s. Set timestamp.shift=0 to see the result without them.", TopicList(blocked)))
	}
}

// observedWeights returns the share of each partition in percent of the average. It returns nil if the topic is even or
// has another partition count. A rate from the seconds of a scan says little about one partition.
func observedWeights(e *estimate.Topic, partitions int) []int64 {
	if e.Throughput.Mean == 0 || e.Throughput.Source == estimate.Readings || partitions > maxPartitions ||
		int(e.Partitions[len(e.Partitions)-1].ID) != partitions-1 {
		return nil
	}
	weights := make([]int64, partitions) // a listing of one broker lacks some
	for _, p := range e.Partitions {
		weights[p.ID] = intmath.MulDivUp(int64(p.Throughput.Mean), 100*int64(partitions), int64(e.Throughput.Mean))
	}
	if slices.Max(weights) <= 110 {
		return nil
	}
	return weights
}

// explainObserved returns what the size of a topic says, given what a snapshot shows of it. A throughput that the scan could
// not measure stays unknown. A log whose oldest record is not overdue is not too large, because its traffic may have dropped.
func explainObserved(cache *infer.Cache, t infer.Topic, e *estimate.Topic) *measured.Size {
	s := cache.Explain(t)
	if s == nil || t.Age > 0 || s.Bytes == 0 {
		return s
	}
	if !s.Specified && s.Known() {
		return &measured.Size{
			Throughput: measured.Throughput{Topic: t.Name, High: measured.Unbounded, Source: measured.NotMeasured},
			Bytes:      s.Bytes, Replicas: s.Replicas, Retained: -1, Retention: s.Retention,
		}
	}
	if s.Agreement == measured.Larger && e.Oldest != nil && e.Oldest.Low >= calc.Second && e.Keys == nil {
		if t.Age = e.Oldest.Low; cache.Explain(t).MaxAge == 0 {
			s.Agreement, s.Expected, s.Age = "", 0, t.Age
		}
	}
	return s
}
