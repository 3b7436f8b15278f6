package solver

import (
	"cmp"
	"encoding/json"
	"fmt"
	"slices"

	"github.com/partsize/partsize/calc/conf"
	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/internal/base/format"
	"github.com/partsize/partsize/calc/internal/cluster"
	"github.com/partsize/partsize/calc/internal/markup/layout"
	"github.com/partsize/partsize/calc/internal/model/measured"
	"github.com/partsize/partsize/calc/internal/model/usage"
	"github.com/partsize/partsize/calc/internal/question/solver/problem"
	"github.com/partsize/partsize/calc/internal/question/solver/search"
	"github.com/partsize/partsize/calc/internal/wording/brief"
	"github.com/partsize/partsize/calc/units"
)

// Format is the value of Result.Format.
const Format = "partsize-size/1"

// Result is the answer to a [Question]. Its JSON form is documented in docs/json/output.md. If nothing
// fits, the value that was solved for is nil and the other figures describe the closest attempt.
type Result struct {
	Format    string `json:"format"`
	SolvedFor Target `json:"solved_for"`
	Fits      bool   `json:"fits"`
	Headline  string `json:"headline"` // such as "Each broker needs 8.14 TB"
	Sentence  string `json:"sentence"` // the fullest broker in the limiting case, or why nothing fits

	DiskBytes *units.Bytes `json:"disk_bytes"` // per broker
	Brokers   *int         `json:"brokers"`
	// RetentionMs is the solved retention time, or else the one that all topics share. -1 is unlimited.
	RetentionMs *units.Millis `json:"retention_ms"`
	// RetentionBytes is the size limit per partition that matches a solved retention time, for the
	// busiest topic. A solved size limit is the one that fits even if every partition reaches it.
	RetentionBytes *units.Bytes `json:"retention_bytes"`
	// StorageBytes is the storage to buy from a service that does not sell disks per broker.
	StorageBytes *units.Bytes `json:"storage_bytes"`
	StorageKey   string       `json:"-"` // the option that takes StorageBytes

	Racks            int          `json:"racks"`
	Survive          Kind         `json:"survive"`
	Service          string       `json:"service"`
	MaxUsagePermille int64        `json:"max_disk_usage_permille"`
	LimitBytes       units.Bytes  `json:"limit_bytes"` // the most that a broker may store
	Horizon          units.Millis `json:"horizon_ms"`
	Seeds            int          `json:"seeds"`
	BinaryUnits      bool         `json:"binary_units"` // the sentences use TiB, not TB

	FullestBrokerBytes units.Bytes `json:"fullest_broker_bytes"` // in normal operation
	ClusterBytes       units.Bytes `json:"cluster_bytes"`
	RemoteBytes        units.Bytes `json:"remote_bytes"`
	RuleOfThumbBytes   units.Bytes `json:"rule_of_thumb_bytes"` // throughput × retention × replicas, for the cluster

	Normal      Case          `json:"normal"`
	Failures    []Case        `json:"failures"` // a lost broker, a lost rack and doubled throughput
	RuleOfThumb Comparison    `json:"rule_of_thumb"`
	Topics      []TopicResult `json:"topics"`
	Cost        *Cost         `json:"cost"` // nil without disk.price
	Chart       Chart         `json:"chart"`
	// Description is the answer as a partsize-cluster/1 description, with the seed and the failure of
	// the limiting case.
	Description string `json:"description"`

	Notes    []string          `json:"notes"` // sentences to show with the answer
	Assumed  []core.Assumption `json:"assumed"`
	Problems []Problem         `json:"problems"`
	Fixes    []Fix             `json:"fixes"` // if nothing fits, or the settings that the answer for a service needs
	Warnings []string          `json:"warnings"`
}

// Solution is a [Result] with the fields that were added after its release.
type Solution struct {
	*Result
	Placement       string         `json:"placement"`                     // kafka or balanced
	LogDirs         int            `json:"log_dirs"`                      // per broker
	FullestDirBytes units.Bytes    `json:"fullest_log_dir_bytes"`         // in normal operation
	InternalBytes   units.Bytes    `json:"internal_bound_bytes"`          // per broker, with the metadata log
	BrokerWrites    units.ByteRate `json:"broker_write_bytes_per_second"` // on average, with replication
	GeneratedPlan   *GeneratedPlan `json:"generated_plan"`                // nil if no replica can be moved
	// SearchCutShort is set if the search stopped before it found the limit: a higher value, or more brokers, may fit.
	SearchCutShort bool `json:"search_cut_short"`
	// Alternatives are other settings that change the answer markedly. Each has been solved.
	Alternatives []Fix `json:"alternatives"`
	// OtherPlacement is nil if it was not solved, because it would make little difference.
	OtherPlacement *OtherPlacement `json:"other_placement"`
	MorePartitions *MorePartitions `json:"more_partitions"` // nil unless they are enough
	// LimitAtTraffic is the size limit of [Solution.Leading] if that is another solution, or -1 for none. Only [Solution.JSON] sets it.
	LimitAtTraffic *units.Bytes `json:"retention_bytes_at_known_traffic"`

	// ModelLimits are those of the warnings that [cluster.Result] lists so.
	ModelLimits []string `json:"-"`
	// Shortened has today's values of the settings that the answer lowers, as in [fit.Cut.Settings].
	Shortened conf.Edits `json:"-"`
	// Paused are the topics that must keep their retention until a move between log directories has ended.
	Paused []string `json:"-"`
	// HasReserve reports that the internal topics get more headroom than max.disk.usage leaves.
	HasReserve bool `json:"-"`

	// TopicProduce is the solved throughput, if all topics have the same. Factor is that by which known throughputs can grow.
	TopicProduce *measured.PerDay      `json:"topic_produce_bytes_per_second"`
	Factor       *json.Number          `json:"throughput_factor"`
	Varied       []string              `json:"varied_topics"` // those whose retention, size limit or throughput is solved for
	Inferred     []measured.Throughput `json:"inferred"`
	Unknown      []string              `json:"unknown_throughput"` // topics

	headline headline
	gist     string // Sentence without findings
	findings findings
	details  details
	order    order
	cost     shownCost // Cost, as a screen has it
	noDisks  bool      // the service sells no disk per broker

	diskCases []DiskCase // Normal, and then Failures
	sheet     *sheet
	limits    *givenLimits // nil unless they are the verdict

	both          *placements // nil if only one was solved
	leadsUnchosen bool        // it is for balanced replicas because their figure leads the headline, and not by the user's choice

	fixes       []testedFix // Fixes, and those with several settings
	segments    []brief.Fix // the fix for a solved size limit that is below segment.bytes
	largerStart []brief.Fix // the disk at which the maximum of autoscaling decides, and not its pace

	// Leading returns the solution that a screen shows: that for the largest size limit at the known traffic, or else this one. It is nil
	// for bad input.
	Leading func() *Solution `json:"-"`
	// Draft returns the verdict. It is nil for bad input.
	Draft func() brief.Draft `json:"-"`
	// Plan returns the disks and their breakdown, or nil if the service sells none.
	Plan func() *Plan `json:"-"`
	// Storage returns the breakdown of an instance's storage. It is nil if the answer has none.
	Storage func() []Line `json:"-"`
}

// headline has the parts of [Result.Headline].
type headline struct {
	value     brief.Solved       // if the question has an answer
	sizeLimit *brief.SolvedLimit // replaces value, unless nil
	fact      brief.Part         // the value as the headline has it
	only      []brief.Part       // its conditions

	misfit brief.Part // the verdict if it has none
	blamed []string   // the assumed settings that are the only reason for that
}

// findings are the sentences that qualify an answer.
type findings struct {
	shown  []string
	folded []string // no first screen shows them
	// These are also among the warnings. Each may be "".
	growing string // about topics that are still growing
	racks   string // about the disks that racks would need
}

// details is what only [Solution.WriteDetails] needs.
type details struct {
	inferred   layout.Table // the throughputs that follow from measured sizes
	odds       usage.Odds
	usageTopic string   // see [cluster.IsDiskUsage]
	notes      []string // replace Notes, unless nil
}

// newSolution returns a solution with the figures of an attempt that its sum needs.
func newSolution(p *problem.Problem, a *search.Attempt, warnings []string) *Solution {
	r := &Solution{Result: newResult(warnings), LogDirs: p.Template().FewestDirs(), BrokerWrites: a.Workload.Sizes.Writes(a.Brokers)}
	r.ClusterBytes = slices.Max(a.Evaluate().Total())
	r.sheet = &sheet{problem: p, words: words{p}, solution: r, attempt: a}
	return r
}

// say adds a sentence that qualifies the answer, unless it is empty.
func (r *Solution) say(text string) {
	if text != "" {
		r.Sentence = r.Sentence + " " + text
		r.findings.shown = append(r.findings.shown, text)
	}
}

// fold is [Solution.say] for a sentence that no first screen shows.
func (r *Solution) fold(text string) {
	r.Sentence = r.Sentence + " " + text
	r.findings.folded = append(r.findings.folded, text)
}

// GeneratedPlan is the peak while the plan of kafka-reassign-partitions.sh --generate repairs the loss of a broker.
type GeneratedPlan struct {
	DirBytes      units.Bytes `json:"fullest_log_dir_bytes"`
	UsagePermille int64       `json:"usage_permille"`
	DiskBytes     units.Bytes `json:"disk_bytes"` // per broker, to stay below the maximum usage
}

// JSON returns the solution as partsize-size/1.
func (r *Solution) JSON() ([]byte, error) { return r.JSONWith(r.Result) }

// JSONWith is [Solution.JSON] with another result in place of its own.
func (r *Solution) JSONWith(result *Result) ([]byte, error) {
	shown := *r
	shown.Result = result
	if r.Leading != nil && r.Leading() != r {
		shown.LimitAtTraffic = r.Leading().RetentionBytes
	}
	return shown.marshal(&shown)
}

// Size formats bytes in the units of the result's sentences.
func (r *Result) Size(b units.Bytes) string { return r.units().Size(b) }

func (r *Result) units() format.Units {
	if r.BinaryUnits {
		return format.Binary
	}
	return format.Decimal
}

// Case is the fullest broker in normal operation or after a failure.
type Case struct {
	Kind     Kind   `json:"kind"`
	Title    string `json:"title"`
	Sentence string `json:"sentence"`
	// Bytes is the peak after the lost replicas have been moved. It is nil if the case does not apply.
	Bytes *units.Bytes `json:"fullest_broker_bytes"`
	// UnmovedBytes is the peak if nobody moves the lost replicas.
	UnmovedBytes  *units.Bytes `json:"unmoved_bytes"`
	UsagePermille int64        `json:"usage_permille"` // of the fullest log directory
	Replicas      int          `json:"replicas"`
	WithinLimit   bool         `json:"within_limit"`
	Full          bool         `json:"full"`
	Limiting      bool         `json:"limiting"` // this case decides the answer
	// The times from doubling the throughput until a broker exceeds the limit, or is full; nil: never.
	LimitAfter *units.Millis `json:"limit_after_ms"`
	FullAfter  *units.Millis `json:"full_after_ms"`
}

// Comparison explains how the simulation differs from the rule of thumb, in bytes per broker.
type Comparison struct {
	Formula        string      `json:"formula"`
	Sentence       string      `json:"sentence"`
	BrokerBytes    units.Bytes `json:"broker_bytes"`    // by the rule of thumb
	SimulatedBytes units.Bytes `json:"simulated_bytes"` // on the fullest broker in the limiting case
	Differences    []Term      `json:"differences"`     // largest first; they add up to the difference
}

// Term is one reason for a difference.
type Term struct {
	Kind  string      `json:"kind"`
	Label string      `json:"label"`
	Why   string      `json:"why"`
	Bytes units.Bytes `json:"bytes"`
}

// TopicResult is one topic's part of the answer.
type TopicResult struct {
	Name        string      `json:"name"`
	Partitions  int         `json:"partitions"`
	Replication int         `json:"replication_factor"`
	Bytes       units.Bytes `json:"bytes"` // sum of the peaks of all replicas
	RemoteBytes units.Bytes `json:"remote_bytes"`
	// Config has the settings to apply if the topic's retention was solved for.
	Config map[string]int64 `json:"config,omitempty"`
}

// Cost is the price of the storage for a month, in the currency of disk.price.
type Cost struct {
	Disks    json.Number `json:"disks_per_month"`
	Remote   json.Number `json:"remote_per_month"`
	Total    json.Number `json:"per_month"`
	Sentence string      `json:"sentence"`
}

// Chart is the disk usage of the fullest broker of the limiting case, as the maximum in each interval.
type Chart struct {
	Span      units.Millis  `json:"span_ms"`
	Bytes     []units.Bytes `json:"bytes"`
	Normal    []units.Bytes `json:"normal_bytes"` // without the failure
	FailureAt *units.Millis `json:"failure_t_ms"` // nil if normal operation is the limiting case
}

// Problem is a mistake in the input, or a reason why nothing fits.
type Problem struct {
	File  string `json:"file"`
	Line  *int   `json:"line"`
	Key   string `json:"key"`
	Topic string `json:"topic"`
	Text  string `json:"problem"`
}

// OtherWarnings returns the warnings that the headline and the findings do not repeat.
func (r *Solution) OtherWarnings() []string {
	return slices.DeleteFunc(slices.Clone(r.Warnings), func(w string) bool { return r.Fits && (w == r.findings.growing || w == r.findings.racks) })
}

// Fix is a change with which the question has an answer. Each has been simulated.
type Fix struct {
	Key   string `json:"key"`
	Value string `json:"value"`
	Text  string `json:"text"`
}

func newResult(warnings []string) *Result {
	return &Result{
		Format: Format, Failures: []Case{}, Topics: []TopicResult{}, Notes: []string{}, Assumed: []core.Assumption{},
		Problems: []Problem{}, Fixes: []Fix{}, Warnings: append([]string{}, warnings...),
	}
}

// Refusal returns the result for bad input: the problems that err joins, and the warnings.
func Refusal(err error, warnings []string) *Result {
	r := newResult(warnings)
	for _, p := range cluster.ProblemsOf(err) {
		one := Problem{File: p.File, Key: cmp.Or(p.Setting, p.Path), Topic: p.Topic, Text: p.Says()}
		if p.Line > 0 {
			one.Line = &p.Line
		}
		r.Problems = append(r.Problems, one)
	}
	return r
}

// JSON returns the result as partsize-size/1. For bad input it has only the problems and warnings.
func (r *Result) JSON() ([]byte, error) { return r.marshal(r) }

func (r *Result) marshal(value any) ([]byte, error) {
	if r.SolvedFor == "" { // the result of bad input; see [Refusal]
		value = struct {
			Format   string    `json:"format"`
			Problems []Problem `json:"problems"`
			Warnings []string  `json:"warnings"`
		}{r.Format, r.Problems, r.Warnings}
	}
	return format.JSON(value)
}

// problem records a reason why the answer does not fit.
func (r *Result) problem(key, format string, args ...any) {
	r.Fits = false
	r.Problems = append(r.Problems, Problem{Key: key, Text: fmt.Sprintf(format, args...)})
}
