package core

import (
	"cmp"
	"slices"

	"github.com/partsize/partsize/calc/conf"
	"github.com/partsize/partsize/calc/internal/base/intmath"
	"github.com/partsize/partsize/calc/internal/model/measured"
	"github.com/partsize/partsize/calc/internal/model/usage"
	"github.com/partsize/partsize/calc/sim"
	"github.com/partsize/partsize/calc/units"
)

// This file places a scenario's topic on its brokers. Package usage does the sums.

// applyStandIn limits the simulated log by what deletes its records in place of Kafka's retention, such as an application that
// purges them. The input keeps the topic's own configs.
func (s *Scenario) applyStandIn() {
	site := s.input.Site
	if site == nil {
		return
	}
	s.log = site.StandIn.Apply(s.log)
	s.broker.InitialTaskDelay = site.StandIn.FirstCheck(s.log, s.broker.InitialTaskDelay)
	for i, step := range s.steps {
		if change, ok := step.Do.(sim.Configure); ok {
			change.Log = site.StandIn.Apply(change.Log)
			s.steps[i].Do = change
		}
	}
}

// site returns the cluster around the topic.
func (s *Scenario) site() *usage.Site {
	if given := s.input.Site; given != nil {
		return given
	}
	plain := usage.DefaultSite()
	if s.input.IsSet(conf.Seed) { // a given seed selects one of Kafka's random placements, instead of a sample of them
		plain.Seed, plain.Seeds = int64(s.seed), 1
	}
	return plain
}

// measurement is what a simulation says about the whole topic and its disks.
type measurement struct {
	disk          *DiskUse
	allPartitions sim.Peak
	report        *usage.Report
}

// measure adds up the replicas of the simulated partitions on each disk. Once alive returns false, it leaves out the disks.
func (s *Scenario) measure(logs *partitionLogs, alive func() bool) (m measurement) {
	if logs.profiles == nil {
		return measurement{report: new(usage.Report)}
	}
	own := &usage.Workload{Axis: s.axis(), Profiles: slices.Clone(logs.profiles)}
	profiles, _ := s.classes()
	m.allPartitions = logs.peak
	steadyFrom := own.SteadyFrom(s.log, s.settlingTime(s.localRetentionCycle))
	for i := range own.Profiles {
		own.Profiles[i].SteadyFrom = steadyFrom
	}
	if site := s.site(); s.isForecast() {
		own.Profiles = s.continued(site, own.Axis, profiles)
	} else if site.Stored != nil {
		own.Profiles = s.fromStored(site.Stored, own.Profiles, profiles, alive)
	}
	overhead := usage.OverheadOf(s.input.Given) // the setting overhead: a percentage on top of the data
	for i, p := range own.Profiles {
		if s.rollsOutOfStep() {
			p = s.changed(usage.Stored{}).OutOfStep(own.Axis, p, s.site().Measured)
		}
		own.Profiles[i] = overhead.OnProfile(p)
	}
	own.Topics = []usage.Topic{s.topic(profiles)}
	m.report = new(usage.Report)
	if s.brokers > 0 || s.disk > 0 { // otherwise there is nothing to place the replicas on
		m.report = s.report(own, s.site(), alive)
		seekWhile(logs.hottest, alive, func(t *sim.Timeline) { m.disk = s.diskUse(t, m.report) })
	} else if s.site().Start != nil && s.site().Stored != nil {
		m.report.Transition = s.transitionOfTopic(own)
	}
	if t := m.report.Transition; t != nil && !t.IsJudged {
		own = own.Settled()
	}
	// Later questions read the unplaced workload and the measured size from the report.
	m.report.Own = own
	m.report.Remote, m.report.LargestRemote = s.remoteSizes(logs.remote)
	m.report.Measured = s.site().Measured
	return m
}

func (s *Scenario) rollsOutOfStep() bool {
	return s.shares == nil && usage.RollsOutOfStep(s.site().Measured, s.site().StandIn)
}

// seekWhile calls a function that seeks in a timeline, which can take as long as its simulation. It abandons the call once
// alive returns false.
func seekWhile(t *sim.Timeline, alive func() bool, seek func(*sim.Timeline)) {
	wanted := alive()
	defer func() {
		if !wanted {
			_ = recover() // only the panic below is expected; a seek has no other way to stop
		}
	}()
	if wanted {
		seek(t.Pausing(func() {
			if wanted = alive(); !wanted {
				panic(usage.ErrStopped)
			}
		}))
	}
}

// isForecast reports whether the topic comes from a snapshot of a running cluster, and continues from its observed logs. It is false for a topic
// that a constant throughput describes well enough.
func (s *Scenario) isForecast() bool {
	site := s.site()
	return site.Continuer != nil && site.Continuer.Follows(site.Name, int(s.partitions))
}

// continued returns a profile for each partition of a running topic, and sets their indexes.
func (s *Scenario) continued(site *usage.Site, axis usage.Axis, indexes []int) (profiles []usage.Profile) {
	c := usage.Conditions{Axis: axis, Log: s.log, Broker: s.Broker()}
	if rate, ok := s.input.Lookup(conf.TopicProduce); ok {
		c.Rate = measured.Over(units.Bytes(rate.Amount()), rate.Per())
	} else {
		c.Rate = measured.Over(units.Bytes(intmath.MulDiv(int64(s.MeanRate()), s.partitions, 1)), units.Second) // topic.produce is not set
	}
	c.AfterFirstCheck = len(site.Stored) == len(indexes) && (site.Start != nil || s.largestStored().AwaitsUpload(s.log))
	_, classes := s.classes()
	for i, class := range indexes {
		p := site.Continuer.Continue(site.Name, i, c).Profile()
		if c.AfterFirstCheck {
			p = s.scaled(classes[class].scale).changed(site.Stored[i]).Forecast(axis, p)
		}
		indexes[i] = i
		profiles = append(profiles, p)
	}
	return profiles
}

// topic describes the topic for the placement. profiles has the index of each partition's profile.
func (s *Scenario) topic(profiles []int) usage.Topic {
	t := usage.Topic{Name: cmp.Or(s.site().Name, s.input.Text(conf.TopicName)), Replication: int(s.replicas), Profiles: profiles}
	if s.input.HasThroughput() {
		// An example throughput is left out. The simulated partition is the hottest, so its rate is scaled to the average one, and
		// then to the topic.
		t.Rate = units.ByteRate(s.work.finalByteRate().Scaled(s.hottest.den, s.hottest.num).Scaled(s.partitions, 1).PerSecond())
		t.Growth = usage.Growth(s.work.growth)
	}
	return t
}

// report places a workload of one topic on a site. The report is empty if alive returns false.
func (s *Scenario) report(own *usage.Workload, site *usage.Site, alive func() bool) *usage.Report {
	topic, others := own.Topics[0], site.Others
	brokers := cmp.Or(s.brokers, s.replicas) // without a count, each broker has one replica of every partition
	if !usage.Placeable(s.partitions*s.replicas, brokers) {
		// The cluster is too large to place. One broker stands for the fullest, with the most replicas that Kafka's rounds
		// can give it.
		topic.Profiles = topic.Profiles[:MostReplicasPerBroker(s.partitions, s.replicas, brokers)]
		topic.Replication = 1
		brokers, others = 1, nil
	}
	cluster := site.With(int(brokers), s.disk)
	cluster.Version = s.version
	site.Assign(&topic, &cluster) // an existing topic keeps its replica assignment
	all := &usage.Workload{Axis: own.Axis, Profiles: own.Profiles, Topics: []usage.Topic{topic}}
	position := 0
	if others != nil { // other topics share the disks
		// The order of creation affects the placement, so the topic moves from the end to its position among the others.
		all = usage.Join(others, all)
		position = site.Position
		last := len(all.Topics) - 1
		all.Topics = slices.Insert(all.Topics[:last], position, all.Topics[last])
	}
	e := usage.Evaluate(all, usage.NewPlacement(cluster, all.Topics))
	e.Alive = alive
	var transition *usage.Transition
	if site.Start != nil {
		e, transition, _ = e.Transition(*site.Start, site.Goals) // the report has the same error
	}
	r, err := e.Report(position, site.Goals)
	e.Alive = nil // the report outlives the run
	if !alive() {
		return new(usage.Report) // a cancelled report is incomplete, and its error must not start the retry below
	}
	// The site was validated with its own broker count, and can be invalid with fewer brokers. The default site accepts every valid
	// scenario, so the retry happens only once.
	if err != nil {
		return s.report(own, usage.DefaultSite(), alive)
	}
	// The report passes on the topics of unknown size, which it leaves out.
	r.Unknown = site.Unknown
	r.Transition = transition
	return r
}
