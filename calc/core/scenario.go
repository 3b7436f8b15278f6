package core

import (
	"errors"
	"fmt"
	"slices"
	"strconv"

	"github.com/partsize/partsize/calc/conf"
	"github.com/partsize/partsize/calc/internal/model/usage"
	"github.com/partsize/partsize/calc/sim"
	"github.com/partsize/partsize/calc/units"
)

// Epoch is the wall clock at the start of every scenario, in milliseconds since the Unix epoch: 2023-11-14 22:13:20 UTC.
const Epoch units.Millis = 1_700_000_000_000

// Scenario is a validated, complete and immutable description of a simulation. Create one with [NewScenario]; the zero
// Scenario is not usable.
type Scenario struct {
	input       Input
	version     units.Version
	horizon     units.Millis
	partitions  int64
	replicas    int64
	disk        units.Bytes // 0: none was given
	brokers     int64       // 0: not given
	sparseFiles bool
	shares      []int64      // weight of each partition; nil without skew
	hottest     fraction     // throughput of the simulated partition relative to the average one
	steadyAfter units.Millis // see SteadyHorizon
	seed        uint64
	log         sim.LogConfig
	broker      sim.BrokerConfig
	remote      *sim.RemoteConfig // nil if remote storage is not simulated
	cleaner     cleaner
	work        *workload
	steps       []sim.Step // in order of time
	events      int64
	notFollowed []NotFollowed
	Placed      *usage.Report `json:"-"` // not for programs: set in the scenario of an Answer
}

// NotFollowed is a setting that was specified but is not simulated, or has no effect in this scenario.
type NotFollowed struct {
	Key, Value string
	Why        string // a clause
}

// NewScenario validates an input, and completes it with broker values and the defaults of the Kafka version. The error
// joins one [*FieldError] per problem; [Problems] splits it.
func NewScenario(in Input) (Scenario, error) {
	in.example = "" // the input of an earlier scenario may still have its lowered example throughput
	r := newResolver(in, every)
	if s := r.scenario(); len(r.problems) == 0 {
		return s, nil
	}
	// If no throughput was specified and the default one has too many events, a lower example may do.
	if s, ok := withLowerExample(in, r.problems); ok {
		return s, nil
	}
	r.settle() // checks the values that the errors suggest
	return Scenario{}, r.err()
}

// scenarioUntil resolves all settings for one horizon. The result is usable only if there are no problems.
func (r *resolver) scenarioUntil(horizon units.Millis) Scenario {
	// The order matters: each part reads the parts of s that are resolved before it.
	s := Scenario{input: r.in, version: r.version, horizon: horizon, sparseFiles: r.flag(conf.DiskSparseFiles)}
	s.partitions = r.number(conf.Partitions)
	s.replicas = r.number(conf.ReplicationFactor)
	if disk := units.Bytes(r.number(conf.Disk)); disk != maxLong { // maxLong stands for no disk
		s.disk = disk
	}
	s.brokers = r.brokers(&s)
	s.seed = uint64(r.number(conf.Seed))
	s.log = r.log()
	s.broker = r.broker()
	s.cleaner = r.cleaner()
	r.validateLog(&s.log)
	r.validateBroker()
	r.skew(&s)
	s.work = r.workload(&s)
	s.steps = r.steps(&s)
	s.applyStandIn() // a limit that is not Kafka's, such as an application that purges records
	r.remoteHalf(&s) // the simulation of remote storage
	r.compaction(&s)
	// checkRefusals finds traffic that Kafka always rejects, and checkEvents a simulation that would take too long. Each runs only if the
	// settings that it reads are sound (free of problems), so that one mistake gives one error. fetch.batches and role are named because
	// they decide the size of an append, and checkRefusals needs no other setting of their group, Brokers.
	if r.soundGroups(Traffic, Records, Segmenting, Timestamps) && r.sound(conf.FetchBatches, conf.Role) {
		r.checkRefusals(&s)
		if r.soundGroups(Brokers, Retaining, Tiering, Compacting) && r.sound(conf.Horizon, conf.Steps) {
			s.events = r.checkEvents(&s)
			r.checkCopyPeriods(&s)
		}
	}
	// A measured size (topic.size or partition.size) is always validated. startFrom makes it the data at the start, after comparing it
	// with the scenario's worst case, which only valid settings have.
	if h := r.measuredSize(&s); len(r.problems) == 0 {
		r.startFrom(&s, h)
	}
	s.notFollowed = r.notFollowed(&s)
	return s
}

// brokers returns the given number of brokers, or 0.
func (r *resolver) brokers(s *Scenario) int64 {
	if !r.given(conf.Brokers) || !r.sound(conf.Brokers) {
		return 0
	}
	n := r.number(conf.Brokers)
	if n < s.replicas {
		r.addTo(conf.Brokers, badNearest("", fmt.Sprintf("is below replication.factor=%d, so Kafka cannot create the topic", s.replicas),
			strconv.FormatInt(s.replicas, 10)))
	}
	return n
}

// Problems splits an error of this package into its [*FieldError]s.
func Problems(err error) []*units.FieldError {
	if many, ok := err.(interface{ Unwrap() []error }); ok {
		var all []*units.FieldError
		for _, e := range many.Unwrap() {
			all = append(all, Problems(e)...)
		}
		return all
	}
	if one, ok := errors.AsType[*units.FieldError](err); ok {
		return []*units.FieldError{one}
	}
	return nil
}

// Plan returns the input of a [Simulation].
func (s Scenario) Plan() sim.Plan {
	played, first, steps := s.work.played(), s.work.history.writtenWith(s.log), s.steps
	if first != s.log {
		steps = append([]sim.Step{{At: played.backlog.end, Do: sim.Configure{Log: s.log}}}, steps...)
	}
	source := played.newSource(steps)
	// A running topic may just have been changed to LogAppendTime, and its stored records then have the timestamps that were observed.
	source.storedAtAppendTime = s.log.LogAppendTime && !s.work.follower && s.site().Continuer == nil
	if s.work.history.bytes > 0 && s.work.stamp.Kind == sim.AbsentTimestamp {
		source.storedAtAppendTime = true // timestamps stand for the modification times that give these segments their age
	}
	broker := s.broker
	if backlog := source.w.backlog; backlog.stored && !slices.ContainsFunc(s.steps, isRestart) { // a broker with data has not just started
		broker.InitialTaskDelay = min(broker.InitialTaskDelay, max(broker.RetentionCheckInterval, backlog.end+1))
	}
	return sim.Plan{
		Log: first, Broker: broker, Version: s.version, Epoch: Epoch, Until: s.horizon, Seed: s.seed,
		Steps: source, Producers: source, Remote: s.remote, Cleaner: s.cleanerConfig(),
	}
}

func isRestart(step sim.Step) bool {
	_, restarts := step.Do.(sim.Restart)
	return restarts
}

// Input returns the input that the scenario was created from.
func (s Scenario) Input() Input { return s.input }

// Version returns the Kafka version.
func (s Scenario) Version() units.Version { return s.version }

// Horizon returns the simulated time.
func (s Scenario) Horizon() units.Millis { return s.horizon }

// TopicDeleted returns when a step deletes the topic. ok is false if none does within the horizon.
func (s Scenario) TopicDeleted() (at units.Millis, ok bool) {
	for _, step := range s.steps {
		if _, ok := step.Do.(sim.DeleteTopic); ok && step.At <= s.horizon {
			return step.At, true
		}
	}
	return 0, false
}

// Steps returns the scheduled changes in order of time, without the appends.
func (s Scenario) Steps() []sim.Step { return slices.Clone(s.steps) }

// Partitions returns the number of partitions of the topic.
func (s Scenario) Partitions() int64 { return s.partitions }

// ReplicationFactor returns the number of replicas per partition.
func (s Scenario) ReplicationFactor() int64 { return s.replicas }

// Log returns the log's initial configuration.
func (s Scenario) Log() sim.LogConfig { return s.log }

// Broker returns the broker's configuration.
func (s Scenario) Broker() sim.BrokerConfig { return s.broker }

// NotFollowed returns the given settings that are not simulated or have no effect, in the order of [Settings].
func (s Scenario) NotFollowed() []NotFollowed { return slices.Clone(s.notFollowed) }

// EventBound estimates the number of events in the simulation. [NewScenario] rejects more than [MaxEvents].
func (s Scenario) EventBound() int64 { return s.events }
