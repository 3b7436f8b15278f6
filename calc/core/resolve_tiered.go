package core

import (
	"slices"
	"strings"

	"github.com/partsize/partsize/calc/conf"
	"github.com/partsize/partsize/calc/internal/base/intmath"
	"github.com/partsize/partsize/calc/internal/model/upload"
	"github.com/partsize/partsize/calc/sim"
	"github.com/partsize/partsize/calc/units"
)

// whyOneLeader is what the model leaves out of tiered storage.
const whyOneLeader = "uploads and deletions by one leader are simulated, but leader changes and the remote index cache are not"

// impliedRetention returns the retention.ms or retention.bytes of a tiered topic whose source does not show it (see
// [Input.MarkUnknown]), if Kafka would reject the topic with the default. It is the lowest value that Kafka accepts.
func (in Input) impliedRetention(key string) (text string, ok bool) {
	measure, isRetention := strings.CutPrefix(key, "retention.")
	if !isRetention || !slices.ContainsFunc(in.hidden, func(p Pair) bool { return p.Key == key }) || in.IsSetByName(key) {
		return "", false // only a retention that is marked as unknown, and still unset, is implied
	}
	tiered, _ := parseFlag(in.Text(conf.RemoteStorageEnable))
	copyDisabled, _ := parseFlag(in.Text(conf.RemoteLogCopyDisable))
	row := &settings[slotRow(key)]
	standard, _ := slots[slotOf[key]].number(row.Default)
	local, err := slots[slotOf["local."+key]].number(in.Get("local." + key))
	lag, _ := slots[slotOf["remote.copy.lag."+measure]].number(in.Get("remote.copy.lag." + measure))
	invalid := err != nil || local < sameAsTotal
	switch {
	case !tiered || invalid || local == standard: // nothing contradicts the default
	case local == sameAsTotal:
		// The local retention follows the total one, and Kafka rejects a copy lag above it. A negative default is unlimited.
		return row.text(lag), standard >= 0 && lag > standard
	case copyDisabled, standard >= 0 && (local == units.Unlimited || local > standard):
		// Without uploads, Kafka requires both retentions to be equal. With uploads, the total must not be below the local one.
		return row.text(local), true
	}
	return "", false
}

// remoteHalf validates the settings of remote storage, and sets s.remote, which turns on the simulation of the copy task. s.remote
// stays nil if the log is never tiered, or if the steps copied-to or copy-every replace that task.
func (r *resolver) remoteHalf(s *Scenario) {
	tiered := s.tieredEver()
	var needRemote []stepText // outages and held last stable offsets, which need simulated remote storage
	// byHand is true if the user's steps say when segments count as uploaded. No copy task is simulated then, so an outage or a held
	// last stable offset would have no task to stop.
	byHand := false
	for _, t := range r.stepTexts() {
		switch t.do.(type) {
		case sim.RemoteStore, sim.LastStable:
			needRemote = append(needRemote, t)
		case sim.CopiedTo, sim.CopyEvery:
			byHand = true
		}
	}
	switch {
	case byHand && len(needRemote) > 0:
		r.inStep(needRemote[0], bad("", "cannot be combined with copied-to or copy-every").WithHint("remove one of them"))
	case !tiered && len(needRemote) > 0:
		r.inStep(needRemote[0], bad("", "requires tiered storage").WithHint("set remote.storage.enable=true"))
	}
	// The upload rate is checked only for a tiered log, because no other uses it.
	rate := r.rate(conf.RemoteUploadRate)
	if tiered && rate.Records() {
		r.addTo(conf.RemoteUploadRate, bad("", "is in records, but uploads are measured in bytes").WithHint("specify bytes, such as 100MiB/s"))
	}
	if tiered && rate.Zero() {
		r.addTo(conf.RemoteUploadRate, bad("", "is zero, so no segment is ever uploaded").
			WithHint("specify a rate; for an outage, use steps such as 1h remote-down 2h"))
	}
	if !tiered || byHand {
		return
	}
	s.remote = &sim.RemoteConfig{
		TaskInterval: units.Millis(r.number(conf.RemoteLogManagerTaskIntervalMs)), Upload: rate,
		UploadLatency: units.Millis(r.number(conf.RemoteUploadLatency)), DeleteLatency: units.Millis(r.number(conf.RemoteDeleteLatency)),
		CopyQuota: units.Bytes(r.number(conf.RemoteLogManagerCopyMaxBytesPerSecond)),
	}
}

// tieredEver reports whether the log is tiered at any time.
func (s *Scenario) tieredEver() bool {
	return s.log.RemoteStorage || slices.ContainsFunc(s.steps, func(step sim.Step) bool {
		c, ok := step.Do.(sim.Configure)
		return ok && c.Log.RemoteStorage
	})
}

// copiesByHand reports whether a step says what is copied.
func copiesByHand(step sim.Step) bool {
	switch step.Do.(type) {
	case sim.CopiedTo, sim.CopyEvery:
		return true
	}
	return false
}

// Remote is how remote storage is simulated; ok is false where it is not.
func (s Scenario) Remote() (c sim.RemoteConfig, ok bool) {
	if s.remote == nil {
		return sim.RemoteConfig{}, false
	}
	return *s.remote, true
}

// Outages are the times in which the remote store is down, in order. They begin within the horizon, and may end after it.
func (s Scenario) Outages() []sim.Outage {
	var all []sim.Outage
	for _, o := range s.scheduledOutages() {
		if o.From <= s.horizon {
			all = append(all, o)
		}
	}
	return all
}

// scheduledOutages returns the outages of the steps, whatever the horizon.
func (s *Scenario) scheduledOutages() []sim.Outage {
	var all []sim.Outage
	for _, step := range s.steps {
		do, ok := step.Do.(sim.RemoteStore)
		if !ok {
			continue
		}
		// A step during an outage sets its end: remote-up, whose Down is 0, ends it at once, and remote-down starts the duration
		// anew.
		if n := len(all); n > 0 && all[n-1].To > step.At {
			if do.Down == 0 {
				all[n-1].To = step.At
			} else {
				all[n-1].To = intmath.Add(step.At, do.Down)
			}
		} else if do.Down > 0 { // a remote-up outside an outage has nothing to end
			all = append(all, sim.Outage{From: step.At, To: intmath.Add(step.At, do.Down)})
		}
	}
	return all
}

// remoteLoad returns upper estimates of the runs of the copy task that upload nothing, and of the segments in remote storage.
// segments is the number that roll within the horizon.
func (s *Scenario) remoteLoad(c *sim.LogConfig, segments int64) []eventShare {
	if s.remote == nil {
		return nil
	}
	down := units.Millis(0) // the time in which each run of the copy task must be simulated
	for _, o := range s.Outages() {
		down = intmath.Add(down, min(o.To, s.horizon)-o.From)
	}
	_, lag := c.CopyLag()
	if lag > 0 && c.CopyLagMs != 0 {
		down = s.horizon // every run of the copy task checks whether enough bytes have been written
	}
	const perRun = 4 // events
	interval := int64(s.remote.TaskInterval)
	live := segments
	if c.RetentionMs >= 0 && c.RetentionMs < s.horizon {
		// Remote storage holds only the retention's share of all segments. The estimate adds one, and doubles that as a margin.
		live = min(segments, intmath.Add(intmath.MulDivUp(segments, int64(c.RetentionMs), int64(s.horizon)), 1)*2)
	}
	return []eventShare{
		{key: "remote.log.manager.task.interval.ms", events: intmath.MulDiv(int64(down), perRun, interval), value: interval, most: maxLong},
		{key: "segment.bytes", live: live, value: int64(c.SegmentBytes), most: maxInt},
	}
}

// UploadsFallBehind reports whether a lasting throughput is more than remote storage takes from the partition.
// The local log then grows without limit, because Kafka deletes only segments that it has uploaded. If the scenario has a number
// of brokers, the partition shares the upload quota with the topic's other partitions that its broker leads.
func (s Scenario) UploadsFallBehind(rate units.ByteRate) bool {
	return s.remote != nil && (upload.TooSlow(s.log, *s.remote, rate) || s.ledUploads(rate).FallsBehind())
}

// ledUploads returns the uploads that some broker must lead, however well the leaders are spread. rate is that of the hottest partition.
func (s Scenario) ledUploads(rate units.ByteRate) upload.Load {
	hottest := upload.Of(s.log, s.remote.CopyQuota, rate)
	switch {
	case s.brokers == 0:
		return hottest
	case !s.Skewed():
		return hottest.Times(ReplicasPerBroker(s.partitions, s.brokers))
	}
	var average upload.Load
	most := slices.Max(s.shares)
	for _, share := range s.shares {
		average = average.Plus(upload.Of(s.log, s.remote.CopyQuota, units.ByteRate(intmath.MulDiv(int64(rate), share, most))))
	}
	average.Rate /= units.ByteRate(s.brokers)
	average.Share /= s.brokers
	if average.Share > hottest.Share {
		return average
	}
	return hottest
}
