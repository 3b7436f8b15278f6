package cluster

import (
	"fmt"
	"slices"
	"strconv"

	"github.com/partsize/partsize/calc/conf"
	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/internal/model/upload"
	"github.com/partsize/partsize/calc/internal/model/usage"
	"github.com/partsize/partsize/calc/sim"
	"github.com/partsize/partsize/calc/units"
)

// This file says how fast today's data is uploaded if a change turns tiering on.

// awaitsUpload reports whether a change turns tiering on for a topic with data.
func (d *Description) awaitsUpload(t *Topic) bool {
	if t.stored == nil || t.isSteady || !HasSetting(d, t, "remote.storage.enable") {
		return false
	}
	log := LogOf(d, t)
	return slices.ContainsFunc(t.stored, func(s usage.Stored) bool { return s.AwaitsUpload(log) })
}

// uploadAssumption names the default that the time of those uploads rests on. ok is false if there is none.
func (d *Description) uploadAssumption() (a core.Assumption, ok bool) {
	const key = conf.RemoteUploadRate
	for i := range d.Topics {
		t := &d.Topics[i]
		if !d.awaitsUpload(t) {
			continue
		}
		in := d.TopicInput(t)
		rate, quota := in.Value(conf.RemoteUploadRate), in.Value(conf.RemoteLogManagerCopyMaxBytesPerSecond)
		limit := upload.LimitOf(sim.RemoteConfig{Upload: rate, CopyQuota: quota}, t.stored[0].Segment)
		share := int64(t.stored[0].QuotaShare)
		switch isByRate := share == 0 || share > rate.PerSecond() || limit == upload.ByCopiers; {
		case isByRate && !in.Has(key):
			why := fmt.Sprintf("Each broker uploads today's data of up to %d partitions at a time, each at this rate. Its network or disk may allow less.", upload.Copiers)
			return core.Assumption{Key: key.String(), Value: in.Text(key), Why: why}, true
		case !isByRate && limit == upload.ByWindow:
			why := fmt.Sprintf("Each broker uploads one segment every %d seconds, which exceeds its upload quota. Kafka counts an upload only for that long.", upload.WindowSeconds)
			return core.Assumption{Key: "remote.log.manager.copy.quota.window.num", Value: strconv.Itoa(upload.WindowSeconds), Why: why}, true
		}
	}
	return a, false
}

// shareUploadQuota divides the quota and the copiers of the broker with the most leaders among the partitions that have today's data to upload.
func (d *Description) shareUploadQuota() {
	if len(d.Brokers) == 0 || !slices.ContainsFunc(d.Topics, func(t Topic) bool { return d.awaitsUpload(&t) }) {
		return
	}
	r := d.topicsRunner()
	r.d.Horizon = d.Horizon
	if r.check() != nil { // the simulation reports it
		return
	}
	var queue upload.Queue
	rates := make([]units.ByteRate, len(r.classes))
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
			queue.AddWrites(log, remote, rates[i])
			if c.stored.AwaitsUpload(log) {
				queue.AddBacklog(remote, c.stored.Bytes, t.stored[0].Segment)
			}
		}
	}
	queue = queue.OnBusiestOf(int64(len(d.Brokers)))
	if !HasUploadQuota(d) && !queue.WaitsForCopiers() {
		return
	}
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
