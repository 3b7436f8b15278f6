package request

import (
	"github.com/partsize/partsize/calc"
	"github.com/partsize/partsize/calc/fleet"
	"github.com/partsize/partsize/calc/internal/load/planlink"
	"github.com/partsize/partsize/calc/internal/load/scenario"
	"github.com/partsize/partsize/calc/link"
	"github.com/partsize/partsize/calc/provider"
	"github.com/partsize/partsize/calc/sizing"
)

// ScenarioOf returns the topics and brokers of a valid description.
//
// Deprecated: Use answer.Scenario.Link.
func ScenarioOf(d *fleet.Description) (s Scenario) {
	l := scenario.LinkOf(d)
	return Scenario{l.Topics, l.Shared, l.Lost}
}

// Sizing returns the question for the scenario's topics. The settings must be valid. If a lone topic gets an example
// throughput, Assumed lists produce, and the result is no prediction.
//
// Deprecated: Use answer.LoadLink and answer.Size.
func Sizing(settings, options link.Pairs) sizing.Request {
	plan := planlink.ReadSizing(settings, options)
	target := plan.Document.Question
	in := scenario.Load(plan.Input).ForSizing(target).Input
	return sizing.Request{Input: in.Input, For: sizing.Target(target), Service: in.ServiceID, IgnoreSolved: true, Assumed: in.Assumed}
}

// SizingField returns the field of the page for a problem of a request from [Sizing].
//
// Deprecated: Use answer.Problem.Field.
func SizingField(r *sizing.Request, topic, key string) string {
	return scenario.TopicField(r.Topics, topic, key)
}

// Service is the scenario at a managed service.
type Service struct {
	provider.Request // the main topic comes first

	UnknownService *calc.FieldError   // if it is set, the brokers are self-managed
	OptionProblems []*calc.FieldError // of the instance's options
	ListProblems   []*calc.FieldError
	Internal       []string // Kafka's own topics in the list
}

// NewService reads the options of the Service view. The settings must be valid.
//
// Deprecated: Use answer.LoadLink and answer.Service.
func NewService(settings, options link.Pairs) (s Service) {
	service := provider.Services()[0]
	if named, err := provider.ServiceOf(options.Get(link.Service)); err == nil {
		service = named
	} else if options.Get(link.Service) != "" {
		s.UnknownService = calc.Problems(err)[0]
	}
	c := scenario.Load(scenario.OfLink(settings, options)).Service(service, nil)
	s.Request, s.Internal = c.Request, c.Internal
	for _, p := range c.Problems {
		if _, option := provider.OptionOf(p.Key); option {
			s.OptionProblems = append(s.OptionProblems, p)
		} else {
			s.ListProblems = append(s.ListProblems, p)
		}
	}
	return s
}

// Defaults returns the service's defaults that differ from Kafka's and apply to the main topic.
func (s *Service) Defaults() (defaults link.Pairs) { return scenario.DefaultsOf(&s.Request, 0) }

// Metadata is the input of the metadata check.
type Metadata struct {
	Topics []calc.TopicInput
	Own    []calc.Pair // the settings of the metadata topic itself
	// Hypothetical is true if the main topic is not tiered, and is checked as if it were.
	Hypothetical bool
	// Unmeasured names the further topics without a throughput. They get that of the main topic's partitions.
	Unmeasured []string
}

// NewMetadata returns the tiered topics of a link. If no topic is tiered, it returns the main topic as if it were.
//
// Deprecated: Use answer.LoadLink and answer.Metadata.
func NewMetadata(settings, options link.Pairs) (m Metadata) {
	c := scenario.Load(scenario.OfLink(settings, options)).TieredTopics()
	return Metadata{c.Topics, c.Own, c.Hypothetical, c.Unmeasured}
}

// Cluster is the cluster of a link's Cluster view.
type Cluster struct {
	Description *fleet.Description // incomplete if there are problems
	Problems    []Problem
	Warnings    []string
	Assumed     []calc.Assumption
	Decimal     bool // sizes are shown in TB and not in TiB, as the disk size was entered

	state *link.State
}

// Problem is an invalid option of the Cluster view.
type Problem struct {
	Field string // an option, a setting or a [link.FieldName]; empty if no field is at fault
	Text  string
	Cause error // the parser's error, if there is one
}

// NewCluster reads the options of the Cluster view. If hasFiles is true, files define the brokers and the topics.
//
// Deprecated: Use answer.LoadCluster.
func NewCluster(state link.State, hasFiles bool) *Cluster {
	f := planlink.LoadCluster(state, scenario.Input{}, hasFiles)
	c := &Cluster{Description: f.Description, Warnings: f.Warnings, Assumed: f.Assumed, Decimal: f.Decimal, state: &state}
	for _, p := range f.Problems {
		c.Problems = append(c.Problems, Problem(p))
	}
	return c
}

// FieldOf returns the field for a JSON path of the description, such as topics[2].partitions, or "".
func (c *Cluster) FieldOf(path string) string { return planlink.FieldOfPath(*c.state, path) }
