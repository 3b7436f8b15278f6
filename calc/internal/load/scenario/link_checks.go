package scenario

import (
	"slices"
	"strings"

	"github.com/partsize/partsize/calc/conf"
	"github.com/partsize/partsize/calc/conf/keyset"
	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/internal/base/names"
	"github.com/partsize/partsize/calc/internal/base/textfmt"
	"github.com/partsize/partsize/calc/inventory"
	"github.com/partsize/partsize/calc/link"
	"github.com/partsize/partsize/calc/provider"
)

// This file adds what only a link has to the service check and the metadata check.

// checkOptions are the options of a link that are no settings, and that those checks read. The zero value has none.
type checkOptions struct {
	service       string     // its ID, or ""
	instance      conf.Edits // the options of that service, without those that describe the brokers
	serviceTopics string     // see [link.ServiceList]
	tieredTopics  string     // see [link.TieredList]
	origins       link.Pairs // the [link.PasteKeys] of the main topic
}

func checkOptionsOf(options link.Pairs) checkOptions {
	return checkOptions{
		service: options.Get(link.Service), instance: options.Only(link.InstanceKeys...).Without(link.Service, link.ServiceTopics, "volumes").Edits(),
		serviceTopics: options.Get(link.ServiceTopics), tieredTopics: options.Get(link.TieredTopics), origins: options.Only(link.PasteKeys...),
	}
}

// setInstance applies the options of an instance. Its plan means nothing at another service.
func (c *ServiceCheck) setInstance(o checkOptions) {
	options, service := o.instance, c.Request.Service
	if service == nil || o.service != "" && o.service != service.ID {
		options = options.Without(link.Plan)
	}
	for _, p := range options {
		c.set(p, false)
	}
}

// addStated gives the topics the origins of their settings, and adds those of [link.ServiceList]. They inherit only the horizon.
func (c *ServiceCheck) addStated(l *statedTopics, o checkOptions) {
	r, origins, names := &c.Request, l.origins(), map[string]bool{}
	for i := range r.Topics {
		t := &r.Topics[i]
		link.MarkUnknown(&t.Config, origins[t.Name])
		t.Inherited, t.MaybeInherited = strings.Split(origins[t.Name].Get(link.Inherited), ","), strings.Split(origins[t.Name].Get(link.MaybeInherited), ",")
		names[t.Name] = true
	}
	if len(l.topics) == 1 {
		// A verdict need not name a lone topic. Its placement still needs the name, whose hash orders its replicas on a broker.
		lone := &r.Topics[0]
		if lone.Name != "" && lone.Name != lone.Config.Text(conf.TopicName) {
			lone.Config.PutText(conf.TopicName, lone.Name) // the merge reports an invalid one
		}
		delete(names, lone.Name)
		lone.Name = ""
	}
	listed, problems := provider.ParseTopics(link.ServiceLines(o.serviceTopics))
	listed, internal := provider.Apart(listed)
	c.Problems, c.Internal = append(c.Problems, problems...), append(c.Internal, internal...)
	for _, t := range listed {
		if horizon := l.settings.Get("horizon"); horizon != "" && !t.Config.IsSet(conf.Horizon) {
			t.Config.PutText(conf.Horizon, horizon) // the main topic reports an invalid one
		}
		if names[t.Name] {
			c.add(nameProblem(t.Name), inventory.Place{})
		} else {
			r.Topics = append(r.Topics, t)
		}
	}
}

// addStated completes the stated topics, and adds those of [link.TieredList], which inherit from the main one. If no other
// topic is tiered, the main one is checked as if it were.
func (c *MetadataCheck) addStated(l *statedTopics, o checkOptions) {
	origins := l.origins()
	c.Topics = slices.DeleteFunc(c.Topics, func(t core.TopicInput) bool { return t.Name == "" }) // the editor asks for a name
	for i := range c.Topics {
		link.MarkUnknown(&c.Topics[i].Input, origins[c.Topics[i].Name])
	}
	main, others := core.TopicInput{Input: c.Topics[0].Input}, without(c.Topics[1:], func(t core.TopicInput) bool { return !isTiered(t.Input) })
	simulated, _ := core.NewScenario(main.Input)
	for i := range others {
		if t := &others[i]; !t.Input.HasThroughput() {
			t.Input.PutText(conf.Produce, simulated.Input().Text(conf.Produce)) // the check reports the main topic's problems
			c.Unmeasured = append(c.Unmeasured, t.Name)
		}
	}
	own, shared := link.SplitSettings(l.settings)
	if !link.Input(own).HasThroughput() && main.Input.HasThroughput() { // it is inferred from the size
		own = own.Without(keyset.Measurement...).With("topic.produce", main.Input.Text(conf.TopicProduce))
	}
	for _, row := range link.TieredList.Parse(o.tieredTopics) {
		switch name, settings := row[link.NameColumn], link.TieredList.Settings(row); name {
		case "":
		case core.MetadataTopicName:
			c.Own = append(c.Own, settings.Edits()...)
		default:
			others = append(others, core.TopicInput{Name: name, Input: InputOfLink(slices.Concat(shared, link.TieredSettings(own, settings)), o.origins)})
		}
	}
	if c.Topics = others; isTiered(main.Input) || len(others) == 0 {
		c.Hypothetical = !isTiered(main.Input)
		c.LacksTopics = c.Hypothetical && !names.HasKey(l.settings, "retention.ms")
		main.Input.Put(conf.RemoteStorageEnable, true)
		c.Topics = slices.Insert(others, 0, main)
	}
}

// assumedOfStated returns the assumptions of [MetadataCheck.addStated].
func (c *MetadataCheck) assumedOfStated() (all []core.Assumption) {
	if c.Hypothetical {
		all = append(all, core.Assumption{Key: "remote.storage.enable", Value: "true", Why: "This topic is not tiered. It is checked as if it were."})
	}
	if i := slices.IndexFunc(c.Topics, func(t core.TopicInput) bool { return slices.Contains(c.Unmeasured, t.Name) }); i >= 0 {
		all = append(all, core.Assumption{Key: link.MoreTopics + ":produce", Value: c.Topics[i].Input.Text(conf.Produce), Why: textfmt.Count(len(c.Unmeasured),
			"topic has no throughput, and is checked with this topic's throughput per partition.",
			"topics have no throughput, and are checked with this topic's throughput per partition.")})
	}
	return all
}
