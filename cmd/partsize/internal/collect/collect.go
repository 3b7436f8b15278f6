// Package collect takes a snapshot of a running Kafka cluster with read-only requests.
//
// The result is JSON in the format of docs/json/snapshot.md, which package calc/internal/model/snapshot reads. This package
// draws no conclusions. Only the CLI links it.
package collect

import (
	"cmp"
	"context"
	"slices"
	"sync"
	"time"
)

// Options controls [Collect].
type Options struct {
	// BootstrapServer is a comma-separated list of host:port. If it is empty, bootstrap.servers of CommandConfig is used.
	BootstrapServer string
	// CommandConfig is the path of a client.properties file. If it is empty, the connection is plaintext.
	CommandConfig string
	// Interval is the time between the three readings of sizes and offsets. The default is 5 s.
	Interval time.Duration
	// Timeout limits each request. The default is request.timeout.ms of CommandConfig, or 30 s.
	Timeout time.Duration
	// Progress, if set, is called when a step starts and when a broker finishes it. Calls do not overlap.
	Progress func(Progress)
}

// Progress is the state of a running scan.
type Progress struct {
	Step        string // such as "reading sizes and offsets (2 of 3)"
	Done, Total int    // brokers
}

const (
	defaultInterval = 5 * time.Second
	defaultTimeout  = 30 * time.Second
	connectTimeout  = 10 * time.Second

	// A broker handles one request of the scan at a time. These limit the number of brokers that do so at once.
	maxBusyBrokers       = 8
	maxConnectingBrokers = 64
)

// Collect returns a snapshot as JSON. What the cluster does not reveal is listed in the snapshot's gaps.
//
// The error is the context's if it was canceled. Otherwise it is an [*Error], and contains no secret.
func Collect(ctx context.Context, options Options) ([]byte, error) {
	began := time.Now()
	return collect(ctx, options, func() int64 { return began.Add(time.Since(began)).UnixMilli() })
}

func collect(ctx context.Context, options Options, now func() int64) ([]byte, error) {
	config, err := loadConfig(ctx, options)
	if err != nil {
		return nil, cmp.Or(ctx.Err(), err)
	}
	s := &scan{
		config: config, interval: cmp.Or(options.Interval, defaultInterval), progress: options.Progress,
		now: now, brokers: map[int32]*broker{}, topics: map[string]*topic{}, gaps: map[gapKey]*gapScope{},
	}
	defer s.close()
	if err := s.run(ctx); err != nil || ctx.Err() != nil {
		return nil, cmp.Or(ctx.Err(), err)
	}
	return s.encode()
}

// scan is the state of one call of [Collect].
type scan struct {
	config   *config
	interval time.Duration
	progress func(Progress)
	now      func() int64 // milliseconds since 1970; never decreases, even if the system clock is set back

	// mu guards the other fields and everything below them while [scan.eachBroker] runs. It is held except during a request.
	mu            sync.Mutex
	clusterID     string
	controller    int32
	brokers       map[int32]*broker
	topics        map[string]*topic
	topicDefaults map[string]string
	groups        []group
	commits       int // number of offsets in groups
	gaps          map[gapKey]*gapScope
	leaderMoved   bool // a broker has denied being the leader since the last metadata request
}

func (s *scan) run(ctx context.Context) error {
	if err := s.connect(ctx); err != nil {
		return err
	}
	s.eachBroker(ctx, "reading broker configs", maxBusyBrokers, s.readBrokerConfig)
	s.readTopicConfigs(ctx)
	if err := s.takeReadings(ctx); err != nil {
		return err
	}
	s.readTimestamps(ctx)
	s.readReassignments(ctx)
	s.eachBroker(ctx, "reading consumer groups", maxBusyBrokers, s.readGroups)
	for _, b := range s.brokers {
		if b.State == unreachable {
			s.gap(gapGroups, failed, "only a group's coordinator lists it, and this broker was not reached").broker(b)
		}
	}
	return nil
}

// eachBroker calls work for each running broker, with s.mu held.
func (s *scan) eachBroker(ctx context.Context, step string, limit int, work func(context.Context, *broker)) {
	brokers := s.runningBrokers()
	state := Progress{Step: step, Total: len(brokers)}
	s.report(state)
	slots := make(chan struct{}, limit)
	var all sync.WaitGroup
	for _, b := range brokers {
		slots <- struct{}{}
		all.Go(func() {
			defer func() { <-slots }()
			s.mu.Lock()
			defer s.mu.Unlock()
			work(ctx, b)
			state.Done++
			s.report(state)
		})
	}
	all.Wait()
}

// anyBroker calls work for one running broker after another, with s.mu held, until work reports success.
func (s *scan) anyBroker(work func(*broker) bool) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if slices.ContainsFunc(s.runningBrokers(), work) {
		return
	}
}

func (s *scan) report(state Progress) {
	if s.progress != nil {
		s.progress(state)
	}
}

func (s *scan) close() {
	for _, b := range s.brokers {
		if b.conn != nil {
			b.conn.client.Close()
		}
	}
}

// sleep waits for the duration or for the end of the context.
func sleep(ctx context.Context, d time.Duration) {
	select {
	case <-time.After(d):
	case <-ctx.Done():
	}
}
