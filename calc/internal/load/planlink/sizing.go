package planlink

import (
	"slices"

	"github.com/partsize/partsize/calc/conf"
	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/internal/load/scenario"
	"github.com/partsize/partsize/calc/internal/model/limit"
	"github.com/partsize/partsize/calc/link"
	"github.com/partsize/partsize/calc/provider"
)

// ReadSizing returns the plan for the Sizing view of a link with valid settings. Without [link.SolveFor], it asks for the disk size, or
// for the throughput if there is a disk size and no topic has a throughput or a measured size. A lone topic gets an example
// throughput if nothing else decides the question.
func ReadSizing(settings, options link.Pairs) scenario.Request {
	state := link.State{Settings: link.Input(settings), Options: options.With(link.View, link.SizingView)}
	d := Read(state)
	request := scenario.Request{Plan: &d, FieldOfLink: fieldsOf(state, d)}

	main, _ := core.NewScenario(state.Settings)
	_, isLimited := limit.OfReplica(main.Log())
	needsExample := d.Baseline == nil && len(d.Topics) == 1 && !hasVolume(settings) && !isLimited && !reservesStorage(options) &&
		(d.Question == "disk" || d.Question == "brokers")
	if needsExample {
		request.Examples = conf.Edits{conf.Produce.ToText(main.Input().Text(conf.Produce)).For(d.Topics[0].Label())}
		request.Assumed = slices.DeleteFunc(slices.Clone(main.Assumed()), func(a core.Assumption) bool { return a.Key != "produce" })
	}
	return request
}

// reservesStorage reports whether the service of a link counts the settings of a topic, and not its data.
func reservesStorage(options link.Pairs) bool {
	service, err := provider.ServiceOf(options.Get(link.Service))
	if err != nil {
		return false
	}
	instance := provider.Request{Service: service}
	for _, p := range options.Only(link.Plan) {
		_ = instance.Set(p.Key, p.Value) // the question reports an invalid one
	}
	return instance.Limits().Scope == provider.ReservedStorage
}
