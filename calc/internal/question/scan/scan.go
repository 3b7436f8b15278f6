package scan

import (
	"cmp"
	"errors"
	"slices"

	"github.com/partsize/partsize/calc/conf"
	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/internal/load/observe"
	"github.com/partsize/partsize/calc/internal/load/scenario"
	"github.com/partsize/partsize/calc/internal/markup/advice"
	"github.com/partsize/partsize/calc/internal/model/estimate"
	"github.com/partsize/partsize/calc/internal/parse/gap"
	"github.com/partsize/partsize/calc/internal/wording/brief"
	"github.com/partsize/partsize/calc/inventory"
	"github.com/partsize/partsize/calc/units"
)

// Input is an observed cluster with the user's changes.
type Input struct {
	Cluster   *estimate.Cluster
	Inventory *inventory.Inventory // the configs of the same cluster
	Settings  conf.Edits           // what-ifs, as "key" or "topic:key"
	Goals     scenario.Goals       // those among the settings
	Warnings  []string
	Caveats   []string        // the warnings that every such input has
	Gaps      []gap.Gap       // input that was not read, or that was overridden
	Reading   observe.Reading // how the files were read

	Incidents []observe.Incident      // from the brokers' logs
	Now       units.Millis            // the present Unix time, or 0
	Owners    map[string]advice.Owner // by topic; see [observe.Owners]

	// Free is a size that the user has asked to free, or 0. Like disk=SIZE, it selects the family of units.
	Free units.Bytes
	Memo *Memo // may be nil
	// CommandConfig is the path that printed commands pass as --command-config, or "".
	CommandConfig string
	// PrintedAt is the Unix time at which the commands are printed, or 0.
	PrintedAt units.Millis
	// Comparison is the command for the what-ifs that a scan does not simulate.
	Comparison string
	// WhatIfHorizon, which may be nil, returns the horizon for settings that replace measured ones, or 0 to keep that of a scan.
	WhatIfHorizon func() units.Millis
	// Metadata runs the check of __remote_log_metadata. It is called only if a topic is tiered.
	Metadata func() (f *core.MetadataFinding, summary string, err error)
}

// Progress reports how far the work is, and returns whether it is still wanted.
type Progress func(done, total int) bool

// ErrStopped is the error after a [Progress] has returned false.
var ErrStopped = errors.New("the scan was stopped")

// Sizes returns the result without anything that needs a simulation: peaks, fill times, expected sizes and the metadata
// check. The error joins one [*units.FieldError] per invalid setting.
func Sizes(in Input) (*Result, error) {
	m, err := newModel(in)
	if err != nil {
		return nil, err
	}
	return m.result().withUneven().withCause(), nil
}

// Forecast returns the whole result. The errors are those of [Sizes], and [ErrStopped].
func Forecast(in Input, progress Progress) (*Result, error) {
	m, err := newModel(in)
	if err != nil {
		return nil, err
	}
	if !m.forecast(progress) {
		return nil, ErrStopped
	}
	m.try()
	m.checkMetadata()
	return m.result().withUneven().withCause(), nil
}

func (m *model) result() *Result {
	r := &Result{
		Format: Format, Horizon: m.horizon, Brokers: m.brokerCount(), Units: m.units, model: m,
		LogDirs: m.logDirResults(), Topics: []Topic{}, Findings: m.withStartLoss(m.findings()), Free: []Option{},
		NotChecked: m.notChecked(), Assumed: append(m.assumptions(), m.estimateAssumptions()...), Warnings: append([]string{}, m.warnings...),
		WhatIf: brief.Arguments(m.whatIf()), Failure: m.failure(), Outputs: m.outputs(),
	}
	if m.TakenAt > 0 {
		r.TakenAt = new(m.TakenAt)
	}
	for _, t := range m.largest {
		r.Topics = append(r.Topics, t.result())
	}
	r.AtRisk = r.Failure != nil || slices.ContainsFunc(r.Findings, Finding.risksData) ||
		slices.ContainsFunc(r.LogDirs, func(d LogDir) bool { return d.Verdict != Fits && d.Verdict != Unknown })
	r.growth = r.explainGrowth()
	r.Summary = sentences(r.Headline(0))
	return r
}

// Warnings returns the warnings of a result. Only the details have those that every such input has.
func Warnings(r *Result, details bool) []string {
	return slices.DeleteFunc(slices.Clone(r.Warnings), func(w string) bool { return !details && slices.Contains(r.model.in.Caveats, w) })
}

// Decided reports whether the log directories of every broker have a forecast.
func (r *Result) Decided() bool {
	seesAllBrokers := len(r.LogDirs) > 0 && r.model.brokersWithoutSizes() == nil && r.model.brokenFiles() == nil
	return seesAllBrokers &&
		!slices.ContainsFunc(r.LogDirs, func(d LogDir) bool { return d.Verdict == Unknown })
}

// result returns a topic as the result shows it, with the what-ifs. A figure that the input does not show stays nil.
func (t *topic) result() Topic {
	r := Topic{Name: t.Name, Partitions: max(int(t.PartitionCount), len(t.Partitions)), Replicas: t.logs, Expected: t.expected}
	if t.logs > 0 { // without a replica, 0 bytes would claim that the topic is empty
		r.Bytes = new(t.bytes)
	}
	if t.rate.Known() {
		r.Produce = new(t.rate.Mean.PerSecond())
		r.ProduceLow = new(t.rate.Low.PerSecond())
		r.ProduceHigh = new(t.rate.High.PerSecond())
		r.Source = new(string(t.rate.Source))
		if t.estimated { // the forecast treats an estimate as a setting, but the user has set nothing
			*r.Source = sourceEstimate
		}
	}
	e := t.estimate
	if e.Surge > 0 && t.rate.Source != sourceSetting { // a setting replaces the observed throughput
		r.Surge = new(e.Surge.PerSecond())
	}
	if e.Records.Known() {
		r.Records = new(e.Records.Mean.PerSecond())
	}
	if e.Oldest != nil {
		r.Oldest = new(ageOf(e.Oldest))
	}
	if n := len(e.History); n > 0 && e.Throughput.Known() { // History is shown in bytes per second, which record counts alone do not give
		r.HistorySpan = e.History[n-1].To - e.History[0].From
		for _, interval := range e.History {
			r.History = append(r.History, interval.Rate.PerSecond())
		}
	}
	c := &t.planned
	r.Tiered = c.log.RemoteStorage
	if c.policyKnown {
		r.Policy = new(c.policy())
	}
	ms, bytes := c.log.LocalRetention()
	if c.timeKnown {
		r.RetentionMs = new(max(ms, -1)) // every negative value means unlimited
	}
	if c.sizeKnown {
		r.RetentionBytes = new(max(bytes, -1))
	}
	return r
}

// ageOf returns the upper bound of an age if it has one, and otherwise the lower one.
func ageOf(a *estimate.Age) units.Millis {
	if a.High == units.Never {
		return a.Low
	}
	return a.High
}

func descending[T cmp.Ordered](a, b T) int { return cmp.Compare(b, a) }

// HasForecast reports whether the result is from [Forecast].
func (r *Result) HasForecast() bool { return r.model != nil && r.model.times != nil }

// Fullest returns the highest peak of any volume in relation to its size, or of any log directory if no size is known.
func (r *Result) Fullest() (peak, size units.Bytes, ok bool) {
	if len(r.LogDirs) == 0 {
		return 0, 0, false
	}
	d := slices.MaxFunc(r.LogDirs, func(a, b LogDir) int {
		return cmp.Or(cmp.Compare(a.peakPermille(), b.peakPermille()), cmp.Compare(valueOf(a.PeakHigh), valueOf(b.PeakHigh)))
	})
	return valueOf(cmp.Or(d.VolumePeakHigh, d.PeakHigh)), valueOf(d.Capacity), d.Peak != nil
}
