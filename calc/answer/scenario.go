package answer

import (
	"context"

	"github.com/partsize/partsize/calc"
	"github.com/partsize/partsize/calc/internal/input/scenario"
	"github.com/partsize/partsize/calc/internal/model/cluster"
	"github.com/partsize/partsize/calc/inventory"
	"github.com/partsize/partsize/calc/link"
	"github.com/partsize/partsize/calc/report"
	"github.com/partsize/partsize/calc/request"
)

// Input is everything that a user specifies. All parts are optional.
type Input struct {
	// Files are at most one cluster description, and any files that Read accepts.
	Files []inventory.Source
	// Read reads the files. If it is nil, only descriptions and Kafka's own formats are read. For manifests and Terraform,
	// use ReadFiles of package cmd/partsize/formats.
	Read func([]inventory.Source, inventory.Options) *inventory.Inventory
	// Settings override the files. A key applies to all topics, or to one as "topic:key".
	Settings []calc.Pair

	// Topic selects the topic of a question about one. Topic settings without a name then apply to it alone.
	Topic string
	// Service is the ID of a managed service. The default is the one that the files name.
	Service string
	// KafkaDefaults keeps a service's defaults away from the selected topic.
	KafkaDefaults bool

	// Series is the measured throughput of one topic. SeriesScope says what it measures: "partition" or "topic".
	Series      *inventory.Series
	SeriesScope string

	// Problems and Warnings are the caller's own, such as a file that it cannot open. They are reported with the others.
	// The key of a problem is a flag, or "".
	Problems []*calc.FieldError
	Warnings []string

	// Progress, if not nil, is called regularly while a question is answered.
	Progress func(done, total int64)
}

// Scenario is input whose files have been read. Whether it is valid depends on the question, so [Ask] reports its problems.
type Scenario struct {
	in       *scenario.Scenario
	link     *linkInput // nil unless it is from a link
	progress func(done, total int64)
}

type linkInput struct{ settings, options link.Pairs }

// Load reads the files of an input.
func Load(in Input) *Scenario {
	return &Scenario{progress: in.Progress, in: scenario.Load(scenario.Input{
		Input: cluster.Input{Files: filesOf(in.Files), Settings: in.Settings}, Read: in.Read,
		Selected: in.Topic, ServiceID: in.Service, KafkaDefaults: in.KafkaDefaults,
		Series: in.Series, SeriesScope: in.SeriesScope, Problems: in.Problems, Warnings: in.Warnings,
	})}
}

// LoadLink returns the scenario of a link to the page, as package link parses it. progress is as in [Input], and may be nil.
func LoadLink(settings, options link.Pairs, progress func(done, total int64)) *Scenario {
	return &Scenario{in: scenario.Load(scenario.OfLink(settings, options)), link: &linkInput{settings, options}, progress: progress}
}

func filesOf(sources []inventory.Source) (files []cluster.File) {
	for _, s := range sources {
		files = append(files, cluster.File(s))
	}
	return files
}

// With returns the scenario with more files and settings, such as those of a fix. A setting replaces earlier values of its
// key, and a throughput replaces one of the other scope.
func (s *Scenario) With(files []inventory.Source, settings ...calc.Pair) *Scenario {
	return &Scenario{in: s.in.With(filesOf(files), settings), progress: s.progress}
}

// Inventory returns what the scenario's files say, apart from a cluster description.
func (s *Scenario) Inventory() *inventory.Inventory { return s.in.Inventory }

// Topic is the selected topic of a scenario.
type Topic struct {
	// Input has the topic's settings from all sources. A simulation of it, or of a changed copy, places the topic on the
	// scenario's brokers and among its other topics.
	Input calc.Input
	Read  *inventory.Topic // what the files say about it; may be nil
	// Options describe the racks, log directories and placement in a link to the page.
	Options  link.Pairs
	Warnings []string

	topic *scenario.Topic
}

// Topic returns the selected topic without simulating it. After an error, which is an [*Invalid], the topic has the values
// as they were written.
func (s *Scenario) Topic(ctx context.Context) (*Topic, error) {
	t := s.in.Topic((&job{ctx, s}).step)
	return &Topic{t.Input, t.Read, t.LinkOptions(), t.Warnings, t}, invalidTopics(&t.Review, t.Input, report.ProblemsJSON)
}

// FromFile reports whether a file sets a key, and no setting overrides it.
func (t *Topic) FromFile(key string) bool {
	_, ok := t.topic.OriginOf(key)
	return ok
}

// Link returns the topics and brokers as far as a link to the page can hold them. The error is an [*Invalid].
func (s *Scenario) Link() (request.Scenario, error) {
	c, err := s.in.Cluster()
	if err != nil {
		return request.Scenario{}, (&job{context.Background(), s}).invalidCluster(err, c.Warnings, func() ([]byte, error) { return cluster.ProblemsJSON(err, c.Warnings) })
	}
	inLink := request.ScenarioOf(c.Description)
	inLink.Warnings = append(c.Warnings, inLink.Warnings...)
	return inLink, nil
}
