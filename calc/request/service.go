// Package request turns a link into the input of each simulation. The page and the cards both use it,
// so a link means the same in both.
package request

import (
	"cmp"
	"strings"

	"github.com/partsize/partsize/calc"
	"github.com/partsize/partsize/calc/link"
	"github.com/partsize/partsize/calc/provider"
)

// Input returns the scenario of a link, with the settings that its source did not show marked as unknown.
func Input(settings, options link.Pairs) calc.Input {
	in := link.Input(settings)
	for key := range strings.SplitSeq(options.Get(link.Unknown), ",") {
		in.MarkUnknown(key, "The pasted files do not show this setting, so Kafka's default is used.")
	}
	return in
}

// MetadataTopics returns the topics of the metadata check: the scenario's topic, tiered or not, and then
// those of the list, which inherit its settings. own holds the settings of the metadata topic itself.
func MetadataTopics(settings, options link.Pairs) (topics []calc.TopicInput, own []calc.Pair) {
	base := Input(settings, options)
	_ = base.Set("remote.storage.enable", "true")
	topics = []calc.TopicInput{{Input: base}}
	for _, row := range link.TieredList.Parse(options.Get(link.TieredTopics)) {
		switch name := row[link.NameColumn]; name {
		case "": // the editor asks for a name
		case calc.MetadataTopicName:
			own = append(own, link.TieredList.Settings(row)...)
		default:
			in := base
			in.Reset("topic.id")
			for _, p := range link.TieredList.Settings(row) {
				if p.Key == "produce" {
					in.Reset("topic.produce")
				} else if p.Key == "topic.produce" {
					in.Reset("produce")
				}
				if _, _, known := calc.SettingOf(p.Key); known && p.Key != "remote.storage.enable" {
					_ = in.Set(p.Key, p.Value) // the check reports invalid values
				}
			}
			topics = append(topics, calc.TopicInput{Name: name, Input: in})
		}
	}
	return topics, own
}

// Service is the scenario at a managed service.
type Service struct {
	provider.Request // the scenario's topic, followed by those of the list

	UnknownService *calc.FieldError   // if it is set, the brokers are self-managed
	OptionProblems []*calc.FieldError // of the instance's options
	ListProblems   []*calc.FieldError
	Internal       []string // Kafka's own topics in the list
}

// NewService reads the options of the Service view. The settings must be valid. It simulates nothing.
func NewService(settings, options link.Pairs) (s Service) {
	in, service := Input(settings, options), provider.Services()[0]
	if id := options.Get(link.Service); id != "" {
		if named, err := provider.ServiceOf(id); err != nil {
			s.UnknownService = calc.Problems(err)[0]
		} else {
			service = named
		}
	}
	own := provider.Topic{Config: in}
	own.Inherited, own.MaybeInherited = strings.Split(options.Get(link.Inherited), ","), strings.Split(options.Get(link.MaybeInherited), ",")
	scenario, _ := calc.NewScenario(in)
	if in.IsSet("partitions") {
		own.Partitions = scenario.Partitions()
	}
	if in.IsSet("replication.factor") {
		own.Replicas = scenario.ReplicationFactor()
	}
	others, listProblems := provider.ParseTopics(link.ServiceLines(options.Get(link.ServiceTopics)))
	others, s.Internal = provider.Apart(others)
	for k := range others {
		if horizon, given := in.Given("horizon"); given && !others[k].Config.IsSet("horizon") {
			_ = others[k].Config.Set("horizon", horizon) // it is valid
		}
	}
	s.Request, s.ListProblems = provider.Request{Service: service, Topics: append([]provider.Topic{own}, others...)}, listProblems
	for _, option := range provider.Options() {
		if text := cmp.Or(settings.Get(option.Key), options.Get(option.Key)); text != "" {
			s.OptionProblems = append(s.OptionProblems, calc.Problems(s.Set(option.Key, text))...)
		}
	}
	s.OptionProblems = append(s.OptionProblems, s.Problems()...)
	return s
}
