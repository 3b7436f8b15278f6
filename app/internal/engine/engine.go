package engine

import (
	"context"
	"errors"
	"fmt"
	"slices"

	"github.com/partsize/partsize/app/internal/view"
	"github.com/partsize/partsize/calc/answer"
	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/inventory"
	"github.com/partsize/partsize/calc/link"
	"github.com/partsize/partsize/calc/report"
	"github.com/partsize/partsize/calc/sim"
	"github.com/partsize/partsize/calc/units"
)

// Engine answers requests. It caches recent simulations, but a response depends only on its request.
// The zero Engine is ready to use.
type Engine struct {
	// ReadAll reads files that need the YAML or HCL parser. If it is nil, such files are rejected.
	ReadAll func([]inventory.Source, inventory.Options) (*inventory.Inventory, error)
	// SelectFiles chooses among the files of folders, with the same program.
	SelectFiles func([]inventory.Source) (view.Folder, error)

	runs      []*run // most recently used first
	topic     topicCache
	logs      *stage
	risks     riskCache
	scans     scanCache
	diskCache diskCache
}

// handlers holds the handler of each panel, by name.
var handlers = map[string]func(*job) any{}

// handle registers the handler of a panel.
func handle[T any](panel view.Panel[T], handler func(*job) T) {
	handlers[panel.Name] = func(j *job) any { return new(handler(j)) }
}

// errCanceled is the panic that unwinds a handler whose request was superseded.
var errCanceled = errors.New("canceled")

// Handle answers a request. It calls progress often, and gives up when progress returns false.
func (e *Engine) Handle(r view.Request, progress func(permille int) bool) (response view.Response) {
	j := &job{Engine: e, Request: r, progress: progress}
	defer func() {
		for _, cancel := range j.cancels {
			cancel()
		}
		if failure := recover(); j.canceled {
			response = view.Response{Canceled: true}
		} else if failure != nil {
			response = view.Response{Error: fmt.Sprint(failure)}
		}
	}()
	j.sizeEachDisk()
	data, err := view.EncodeData(handlers[r.Panel](j))
	if err != nil {
		return view.Response{Error: err.Error()}
	}
	return view.Response{Data: data}
}

// job is a request in progress.
type job struct {
	*Engine
	view.Request
	progress  func(permille int) bool
	permille  int  // 0 unless the work in progress knows how far it is
	forecasts bool // the question in progress is a forecast, whose work is known in advance
	canceled  bool
	cancels   []context.CancelFunc
	typedDisk string // as typed; see [job.sizeEachDisk]
}

// alive reports whether the request is still wanted. It is the yield function of package core's long calls.
func (j *job) alive() bool {
	j.canceled = j.canceled || !j.progress(j.permille)
	return !j.canceled
}

// advance is [job.alive] for work that knows how far it is.
func (j *job) advance(done, total int64) bool {
	j.permille = 0 // nobody knows how long the work after the end takes
	if done < total {
		j.permille = int(1000 * float64(done) / float64(total))
	}
	return j.alive()
}

// check abandons the handler if the request was canceled. Call it before using or caching the
// result of a call that was given alive or advance.
func (j *job) check() {
	if j.canceled {
		panic(errCanceled)
	}
}

// context returns a context that ends when the request is canceled, and the progress function that notices it.
func (j *job) context() (context.Context, func(done, total int64)) {
	ctx, cancel := context.WithCancel(context.Background())
	j.cancels = append(j.cancels, cancel)
	return ctx, func(done, total int64) {
		if !j.forecasts { // the other questions search, and each simulation starts its count anew
			done = total
		}
		if !j.advance(done, total) {
			cancel()
		}
	}
}

// polling is a context for work without a progress function. It looks for a cancellation whenever it is asked.
type polling struct {
	context.Context
	job *job
}

func (p polling) Err() error {
	if p.job.alive() {
		return nil
	}
	return context.Canceled
}

// load returns the scenario of a link, and a context that ends when the request is canceled.
func (j *job) load(settings, options link.Pairs) (context.Context, *answer.Scenario) {
	ctx, progress := j.context()
	settings, options = asOptions(settings, options)
	return ctx, answer.LoadLink(settings, options, progress)
}

// asOptions moves the tried options of a service from some settings to the options of their link.
func asOptions(settings, options link.Pairs) (_, _ link.Pairs) {
	for _, p := range settings {
		if view.IsInstanceOption(p.Key) {
			settings, options = settings.Without(p.Key), options.With(p.Key, p.Value)
		}
	}
	return settings, options
}

// ask answers a question. Only one of the results is not nil.
func (j *job) ask(ctx context.Context, s *answer.Scenario, q answer.Question) (*answer.Answer, *answer.Invalid) {
	_, j.forecasts = q.(answer.Scan)
	a, err := answer.Ask(ctx, s, q)
	j.forecasts, j.permille = false, 0
	j.check()
	invalid, ok := errors.AsType[*answer.Invalid](err)
	if err != nil && !ok {
		panic(err)
	}
	return a, invalid
}

// topicCache holds the main topic of the last request. Loading it simulates the other topics.
type topicCache struct {
	key   string
	input core.Input
}

// input returns the request's main topic, on its brokers and among its other topics.
func (j *job) input() core.Input {
	if key := fmt.Sprint(j.Settings, j.clusterOptions(), j.Options.Get(link.Unknown)); key != j.topic.key {
		j.topic = topicCache{key, j.inputOf(j.Settings)}
	}
	return j.topic.input
}

func (j *job) inputOf(settings link.Pairs) core.Input {
	return j.topicOf(j.load(settings, j.Options))
}

func (j *job) topicOf(ctx context.Context, s *answer.Scenario) core.Input {
	topic, _ := s.Topic(ctx) // the form reports invalid options, and the simulation invalid settings
	j.check()
	return topic.Input
}

// clusterOptions returns the options that the disks of the main topic depend on.
func (j *job) clusterOptions() link.Pairs {
	return j.Options.Only(slices.Concat(view.ClusterOptions, link.InstanceKeys)...)
}

// simulate runs a scenario without caching it.
func (j *job) simulate(s core.Scenario) (core.Answer, bool) {
	a := core.RunWith(s, func(at units.Millis) bool { return j.advance(int64(at), int64(s.Horizon())) })
	return a, !j.canceled
}

// run is a finished simulation, with the charts that were last drawn from it.
type run struct {
	core.Answer
	key  string
	look *report.Look

	chart    *report.Chart
	chartKey string
	lanes    *report.LanePlay
	outages  map[sim.Outage]*sim.OutageEffect
}

// cachedRuns covers the scenario, its baseline, and the scenario with a service's defaults.
const cachedRuns = 3

// run returns the simulation of the request's scenario.
func (j *job) run() *run {
	if j.OfLog && j.stage().shown != nil {
		return j.stage().shown
	}
	r, err := j.runOf(j.input())
	if err != nil {
		panic(err) // the store sends only valid scenarios
	}
	return r
}

func (j *job) runOf(in core.Input) (*run, error) {
	key := view.Fragment(link.State{Settings: in}) + fmt.Sprint(in.Assumed(), j.clusterOptions())
	if i := slices.IndexFunc(j.runs, func(r *run) bool { return r.key == key }); i >= 0 {
		r := j.runs[i]
		j.runs = slices.Insert(slices.Delete(j.runs, i, i+1), 0, r)
		return r, nil
	}
	scenario, err := core.NewScenario(in)
	if err != nil {
		return nil, err
	}
	a, _ := j.simulate(scenario)
	j.check()
	r := &run{Answer: a, key: key, look: answer.NewLook(&a), outages: map[sim.Outage]*sim.OutageEffect{}}
	j.runs = slices.Insert(j.runs[:min(len(j.runs), cachedRuns-1)], 0, r)
	return r, nil
}

// applyAction returns a button that sets all pairs at once. An empty value unsets its key.
func applyAction(label string, pairs ...view.Pair) view.Action {
	if len(pairs) == 1 {
		return view.Action{Label: label, Act: view.ActSet, Key: pairs[0].Key, Value: pairs[0].Value}
	}
	return view.Action{Label: label, Act: view.ActApply, Key: pairs[0].Key, Value: link.Encode(pairs)}
}

// setAction returns a button that sets one key.
func setAction(label, key, value string) view.Action {
	return applyAction(label, view.Pair{Key: key, Value: value})
}

// goActions returns a button that leads to the field of key, or nothing if key is empty.
func goActions(key string) []view.Action {
	if key == "" {
		return nil
	}
	return []view.Action{{Label: key, Act: view.ActGo, Key: key}}
}
