package planlink

import (
	"slices"

	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/internal/load/scenario"
	"github.com/partsize/partsize/calc/internal/model/limit"
	"github.com/partsize/partsize/calc/link"
	"github.com/partsize/partsize/calc/provider"
)

// Sizing is the question of a link's Sizing view.
type Sizing struct {
	Input scenario.Input // the plan
	// Example reports that a lone topic has an example throughput, because nothing else decides the question.
	Example bool
}

// ReadSizing returns the question for a link with valid settings. Without [link.SolveFor], it asks for the disk size, or
// for the throughput if there is a disk size and no topic has a throughput or a measured size.
func ReadSizing(settings, options link.Pairs) Sizing {
	state := link.State{Settings: link.Input(settings), Options: options.With(link.View, link.SizingView)}
	d := Read(state)
	q := Sizing{Input: scenario.Input{}.WithDocument(d)}
	q.Input.FieldOfLink = fieldsOf(state, d)

	main, _ := core.NewScenario(state.Settings)
	_, isLimited := limit.OfReplica(main.Log())
	q.Example = d.Baseline == nil && len(d.Topics) == 1 && !hasVolume(settings) && !isLimited && !reservesStorage(options) &&
		(d.Question == "disk" || d.Question == "brokers")
	if q.Example {
		q.Input.Settings = append(q.Input.Settings, core.Pair{Key: d.Topics[0].Label() + ":produce", Value: main.Input().Get("produce")})
		q.Input.Assumed = slices.DeleteFunc(slices.Clone(main.Assumed()), func(a core.Assumption) bool { return a.Key != "produce" })
	}
	return q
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
