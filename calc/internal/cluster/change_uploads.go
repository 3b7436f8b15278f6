package cluster

import (
	"slices"

	"github.com/partsize/partsize/calc"
	"github.com/partsize/partsize/calc/internal/model/upload"
	"github.com/partsize/partsize/calc/internal/model/usage"
)

// This file says how fast today's data is uploaded if a change turns tiering on.

// awaitsUpload reports whether a change turns tiering on for a topic with data.
func (d *Description) awaitsUpload(t *Topic) bool {
	if t.stored == nil || t.isSteady || !hasKey(d.settingsOf(t), "remote.storage.enable") {
		return false
	}
	log := LogOf(d, t)
	return slices.ContainsFunc(t.stored, func(s usage.Stored) bool { return s.AwaitsUpload(log) })
}

// uploadAssumption names the default that the time of those uploads rests on. ok is false if there is none.
func (d *Description) uploadAssumption() (a calc.Assumption, ok bool) {
	const key = "remote.upload.rate"
	for i := range d.Topics {
		t := &d.Topics[i]
		if !d.awaitsUpload(t) || hasKey(d.settingsOf(t), key) {
			continue
		}
		value := d.TopicInput(t).Get(key)
		rate, _ := calc.ParseRate(value) // it is the default
		if share := int64(t.stored[0].QuotaShare); share == 0 || share > rate.PerSecond() {
			why := "Each partition uploads today's data at this rate, all at the same time. A broker's network or disk may allow less."
			return calc.Assumption{Key: key, Value: value, Why: why}, true
		}
	}
	return a, false
}

// shareUploadQuota divides the quota of the broker with the most leaders among the partitions that have today's data to upload.
func (d *Description) shareUploadQuota() {
	if !HasUploadQuota(d) || len(d.Brokers) == 0 || !slices.ContainsFunc(d.Topics, func(t Topic) bool { return d.awaitsUpload(&t) }) {
		return
	}
	r := d.topicsRunner()
	r.d.Horizon = d.Horizon
	if r.check() != nil { // the simulation reports it
		return
	}
	var queue upload.Queue
	rates := make([]calc.ByteRate, len(r.classes))
	for i := range r.classes {
		rates[i] = r.classes[i].changed().Rate
	}
	classes := map[string][]int{}
	for _, t := range r.topics {
		if t.internal() {
			continue
		}
		classes[t.Name], classes[t.group] = t.classes, t.classes
		for _, i := range t.classes {
			c := &r.classes[i]
			log := c.scenario.Log()
			remote, _ := c.scenario.Remote()
			queue.AddWrites(log, remote.CopyQuota, rates[i])
			if c.stored.AwaitsUpload(log) {
				queue.AddBacklog(remote.CopyQuota, c.stored.Bytes, t.stored[0].Segment)
			}
		}
	}
	queue = queue.OnBusiestOf(int64(len(d.Brokers)))
	for i := range d.Topics {
		t := &d.Topics[i]
		if !d.awaitsUpload(t) || len(classes[t.Name]) < len(t.stored) {
			continue
		}
		t.stored = slices.Clone(t.stored) // it is the baseline's
		for n := range t.stored {
			t.stored[n].QuotaShare = queue.RateOf(rates[classes[t.Name][n]], t.stored[n].Bytes)
		}
	}
}
