package view

import (
	"cmp"
	"slices"
	"strings"

	"github.com/partsize/partsize/calc/link"
	"github.com/partsize/partsize/calc/provider"
)

// Panels of the Plan tab. A request has the plan, and its files.
var (
	PlanPanel       = Panel[PlanAnswer]{Name: "plan"}
	PlanFixesPanel  = Panel[PlanAnswer]{Name: "plan-fixes"} // see [PlanAnswer.LacksFixes]
	PlanDetailPanel = Panel[PlanDetail]{Name: "plan-detail", Background: true}
	PlanExportPanel = Panel[Export]{Name: "plan-export"} // Item is as for [DataPanel] or [ConfigPanel]
)

// IsPlan reports whether a view is the Plan tab. Its name says what is asked: link.SizingView solves for link.SolveFor,
// link.ClusterView asks whether the disks fit, and link.ServiceView whether a service accepts the topics.
func IsPlan(name string) bool {
	return slices.Contains([]string{link.SizingView, link.ClusterView, link.ServiceView}, name)
}

// AllServices is the value of link.SolveFor with which link.ServiceView compares all services.
const AllServices = "services"

// InstanceOf returns the service of a link with its plan and options, and without topics. An unknown service is self-managed
// Kafka.
func InstanceOf(options Pairs) *provider.Request {
	r := &provider.Request{Service: provider.Services()[0]}
	if service, err := provider.ServiceOf(options.Get(link.Service)); err == nil {
		r.Service = service
	}
	for _, p := range options.Only(link.InstanceKeys...).Without(link.Service, link.ServiceTopics) {
		_ = r.Set(p.Key, p.Value) // the answer reports an invalid value
	}
	return r
}

// HasBrokerDisks reports whether an answer about a cluster follows the disks of each broker.
func HasBrokerDisks(cluster Pairs) bool {
	instance := InstanceOf(cluster)
	return instance.Limits().Scope == BrokerStorage && cluster.Get(link.Service) != AllServices && !instance.Service.AlwaysTiered
}

// ServicesWithDisks returns the [ServiceChoices] on which a change can start from today's disks.
func ServicesWithDisks(selected string) []Choice {
	return ServiceChoices(selected, func(s *provider.Service) bool {
		cluster := Pairs{{Key: link.Service, Value: s.ID}}
		return HasBrokerDisks(cluster) || InstanceOf(cluster).Limits().Scope == InstanceStorage
	})
}

// StorageScope says which storage the customer of a service chooses.
type StorageScope = provider.StorageScope

// The scopes.
const (
	NoStorage       = provider.NoStorage
	BrokerStorage   = provider.BrokerStorage
	InstanceStorage = provider.InstanceStorage
	ReservedStorage = provider.ReservedStorage
)

// Service is what the form needs to know of the selected service.
type Service struct {
	Scope StorageScope
	Zoned bool // it spreads its brokers over zones
	// Threshold is the disk usage in percent that a solution must stay below, because the service acts there. 0: none.
	Threshold int64
	Plan      string
	Plans     []Choice
	Options   []Field // those that the plan's rules use, with their defaults as placeholders
}

// ServiceOf describes the service of a link.
func ServiceOf(options Pairs) Service {
	instance := InstanceOf(options)
	limits := instance.Limits()
	s := Service{Scope: limits.Scope, Zoned: limits.Zones > 0, Threshold: limits.UsagePercent, Plan: instance.Plan().ID}
	for _, plan := range instance.Service.Plans {
		s.Plans = append(s.Plans, Choice{plan.ID, plan.Name})
	}
	for _, o := range instance.Relevant() {
		words, usual := o.Words, cmp.Or(instance.Plan().Options.Get(o.Key), o.Default)
		if sold := soldWith(instance, o.Key); sold != nil {
			words = slices.DeleteFunc(slices.Clone(words), func(word string) bool { return !slices.Contains(sold, word) && word != options.Get(o.Key) })
			if !slices.Contains(sold, usual) {
				usual = sold[0]
			}
		}
		s.Options = append(s.Options, Field{Key: o.Key, Label: o.Label, Choices: Choices(words...), Placeholder: usual})
	}
	return s
}

// soldWith returns the only values of an option that the plan of an instance is sold with, or nil.
func soldWith(instance *provider.Request, key string) []string {
	for _, rule := range instance.Service.Rules {
		if rule.Bound != nil && rule.Bound.Key == key && rule.Bound.OneOf != nil && rule.If.Key == "" && slices.Contains(rule.Plans, instance.Plan().ID) {
			if option, _ := provider.OptionOf(key); option.Words != nil && rule.Effect == provider.Refused {
				return rule.Bound.OneOf
			}
		}
	}
	return nil
}

// IsCountRule reports whether the text of a partition count names a rule that chooses it.
//
//text:no
func IsCountRule(text string) bool {
	return slices.Contains([]string{"auto", "even"}, strings.ToLower(strings.TrimSpace(text)))
}

// BrokerSize is the option for the instance type of a service's brokers.
const BrokerSize = "broker.size"

// LogDirs is the option for the log directories of each broker: their number, or their paths.
const LogDirs = "log.dirs"

// PlanAnswer is the answer of the Plan tab. The Value of each of its fixes encodes fields of the form with their texts.
type PlanAnswer struct {
	Result
	Problems   []Problem // if there are any, there is no answer
	Incomplete bool      // there is only a brief, because the load or the disk size is missing
	LacksFixes bool      // the fixes and the pending cases were left to [PlanFixesPanel], which has the same answer

	Missing    *Field   `json:",omitempty"` // a value to ask for below the headline
	Needed     []string `json:",omitempty"` // the empty fields of today that a change cannot be answered without
	UsageToday string   `json:",omitempty"` // of the fullest disk before a change
	RateToday  string   `json:",omitempty"` // of all topics, if it is known
	IfSteady   bool     `json:",omitempty"` // the verdict holds only if today's usage is steady
	MayBeMixed bool     `json:",omitempty"` // the usage rises unless some topics keep less than the retention
	Actions    []Action `json:",omitempty"` // further buttons there
	Source     string   // names the running cluster that the plan starts from, or ""

	IsOfStrimzi bool `json:",omitempty"` // the files have its resources

	Placement      Words       // what the picture's sentence must add about the placement of the replicas
	Placements     []Placement `json:",omitempty"` // the balanced one first; nil unless their figures differ
	Assignment     *Way        `json:",omitempty"` // exports new topics with balanced replicas
	MorePartitions *Way        `json:",omitempty"`
	Uneven         bool        // Assignment is much better than Kafka's placement, or the answer depends on it
	LeadsBalanced  bool        // the answer is for balanced replicas, although the plan has no placement
	Unbalanced     *Drawn      `json:",omitempty"` // the same brokers under Kafka's placement, if that needs far more

	// Removed are the brokers that a change empties, and Remaining those that it could empty instead.
	Removed, Remaining []int32 `json:",omitempty"`
	// NeedsRacks reports that the moves of the change lack nothing but the brokers' racks.
	NeedsRacks bool `json:",omitempty"`

	Target     string                 // what was solved for; "" if the question is whether it fits
	Solved     Pairs                  // the solution, as fields of the form with their texts
	SolvedText string                 // the solution in words; "" if it has several values
	Counts     Pairs                  // the partitions that the solution assumes, which another question would not
	Topics     map[string]TopicResult // by name; most topics of a large plan have none

	// Movable has the arguments of a scheduled move that is possible. It is nil unless the plan has scheduled changes.
	Movable []string `json:",omitempty"`

	Racks   int   `json:",omitempty"` // in the picture
	Ranking []int // the rows: a rejected one, and then from the largest

	// The picture is one of these.
	Cases  []Case
	Course *Course `json:",omitempty"` // beside Cases: the deciding one of a change, from today on
	Usage  *Plot   // of a service that deletes by disk usage
	Limits *Table  // of a service without disks, or the verdicts of all services

	Breakdown []SumLine
	Findings  []Notice
}

// The setting for where the replicas are, its value for even disks, and that for Kafka's own placement.
const PlacementKey, Balanced, KafkaPlaces = "placement", "balanced", "kafka"

// RemoveBrokerKey is the setting that names the brokers which a change empties.
const RemoveBrokerKey = "remove_broker"

// Drawn is the disks and their sum, as in [PlanAnswer].
type Drawn struct {
	Cases     []Case
	Placement Words
	Breakdown []SumLine
}

// IsBalanced reports whether the answer to a plan is for balanced replicas. Fewer brokers or disks than today imply that.
func IsBalanced(d Document) bool {
	d.Topics = nil
	return d.Resolved().Cluster.Get(PlacementKey) == Balanced
}

// Placement is the answer for one placement of the replicas.
type Placement struct {
	Label, Figure string
	Balanced      bool
	Level         Level // "" unless Figure is a usage above the limit
}

// Way is a button that leads to even disks, with the answer that then holds.
type Way struct {
	Action  Action
	Outcome Words
}

// TopicResult is what an answer adds to a topic's row.
type TopicResult struct {
	Class     string `json:",omitempty"` // its fill in the picture; "" for [OtherTopicsClass]
	Rate      string `json:",omitempty"` // of the bytes written, as it would be typed; "" unless a factor or [HasCalculatedRate] applies
	RateToday string `json:",omitempty"` // the same before a change; "" if it was typed
	Rejection string `json:",omitempty"`
}

// OtherTopicsClass is the fill of the topics that have no colour of their own.
const OtherTopicsClass = "t5"

// HasCalculatedRate reports whether a topic's throughput in bytes follows from its other settings.
func HasCalculatedRate(row Row) bool {
	if typed := row.Settings.Get("topic.produce"); typed != "" {
		return InRecords(typed)
	}
	return HasVolume(row.Settings)
}

// Case is the disks in normal operation, or after a failure.
type Case struct {
	ID, Label string
	Level     Level
	Figure    string // of the fullest disk
	Pending   bool   // [PlanFixesPanel] calculates it
	Chart     *Chart `json:",omitempty"` // with growth, it is shown in place of the drawing
	Deciding  bool
	Sentence  Words
	Drawing   string // an svg element
	Legend    []LegendItem
}

// Course is the fullest disk of a change over time.
type Course struct {
	Label    string
	Charts   []Chart // for each of [CourseWidths]
	Period   string  `json:",omitempty"` // of the forecast, if it was entered or the throughput grows
	After    string  `json:",omitempty"` // the level that the change itself leads to, if a side keeps rising
	WithCut  string  `json:",omitempty"` // the level until the restore of a cut without a load
	Restored string  `json:",omitempty"` // the level after that restore
	Reached  string  `json:",omitempty"` // the size of the fullest disk at the level of normal operation, if autoscaling enlarges it
	Scanned  *Chart  `json:",omitempty"` // the forecast of a scan, in place of Charts
	Undated  string  `json:",omitempty"` // the field for today's retention, if that would date the curve
	IsRough  bool    `json:",omitempty"` // the curve has dates even so, which that retention can delay

	GrowthEnds bool `json:",omitempty"` // the observed growth is that of the logs, and nothing is added to their level
}

// CourseWidths are the widths in pixels from which the style sheet shows each chart of a [Course].
var CourseWidths = []float64{320, 480, 700}

// CourseCase selects [PlanAnswer.Course] in place of a case.
const CourseCase = "time"

// SumLine is a line of the breakdown.
type SumLine struct{ Class, Label, Note, Figure string }

// Plot is a chart with its title.
type Plot struct {
	Title    string
	Sentence Words
	Chart    Chart
}

// PlanDetail is the fold "Disks in detail".
type PlanDetail struct {
	Cases       map[string]CaseDetail // by [Case.ID]
	Load        []Words               // the writes per broker
	Autoscaling *Plot                 // of a service whose disks grow
	Moves       int                   // suggested between log directories
	Answers     []Notice              // to the plan's questions about a service
	WhyAt       string                // the default of link.WhyAt; "" unless the service deletes by disk usage
}

// CaseDetail is the fullest disk over time, unless [Case.Chart] shows that, and one row per disk.
type CaseDetail struct {
	Chart *Chart
	Disks Table
}

// MaxDiskKey is the option that turns a service's autoscaling on, and MaxDiskLabel names its field.
const MaxDiskKey, MaxDiskLabel = "disk.max", "Maximum disk size"

// InstanceDiskLabel names the setting disk at a service whose brokers share one.
const InstanceDiskLabel = "Instance disk"
