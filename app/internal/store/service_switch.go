package store

import (
	"slices"
	"strings"

	"github.com/partsize/partsize/app/internal/view"
	"github.com/partsize/partsize/calc/link"
)

// This file has the switch to another service, which both tabs use. The options of one service must not act on another, so they are set
// aside until the user switches back.

// volumes is the only option that describes the brokers, whichever service runs them.
const volumes = "volumes"

// setAside has the options that do not apply now, each as SERVICE:key.
type setAside view.Pairs

// switchService returns some options on another service and plan, and what is then set aside. Without a plan, the one that the service
// had before returns. The comparison of all services shares its options with each of them.
func (aside setAside) switchService(options view.Pairs, service, servicePlan string) (view.Pairs, setAside) {
	from, waiting := options.Get(link.Service), view.Pairs(aside)
	if service == view.AllServices {
		return options.With(link.Service, service).With(link.Plan, ""), aside.with(from, options.Only(link.Plan))
	}
	if servicePlan == "" && service != from {
		servicePlan = waiting.Get(service + ":" + link.Plan)
		waiting = waiting.Without(service + ":" + link.Plan)
	}
	switched := options.With(link.Service, service).With(link.Plan, servicePlan)
	used := view.ServiceOf(switched.Only(link.Service, link.Plan)).Options
	uses := func(key string) bool {
		return slices.ContainsFunc(used, func(o view.Field) bool { return o.Key == key })
	}

	var foreign view.Pairs
	if service != from {
		foreign = options.Only(link.Plan)
	}
	for _, p := range options.Only(link.InstanceKeys...).Without(link.Service, link.Plan, link.ServiceTopics) {
		if isShared := service == from || from == view.AllServices || p.Key == volumes; !isShared || !uses(p.Key) {
			foreign, switched = append(foreign, p), switched.Without(p.Key)
		}
	}
	for _, p := range waiting {
		key, isOwn := strings.CutPrefix(p.Key, service+":")
		if isOwn && key != link.Plan && (service != from || uses(key)) {
			if waiting = waiting.Without(p.Key); switched.Get(key) == "" {
				switched = switched.With(key, p.Value)
			}
		}
	}
	return switched, setAside(waiting).with(from, foreign)
}

// with also sets some options of a service aside.
func (aside setAside) with(service string, options view.Pairs) setAside {
	for _, p := range options {
		aside = setAside(view.Pairs(aside).With(service+":"+p.Key, p.Value))
	}
	return aside
}

// runOn is [Store.RunOn] for the Partition tab. A service that sells reserved storage has no disks, so their size waits too.
func (t *PartitionTab) runOn(service, servicePlan string) {
	const disk = "disk"
	state, aside := t.State, t.aside
	state.Options, aside = aside.switchService(t.Options, service, servicePlan)
	state = state.With(link.Try, link.Encode(withoutInstanceOptions(t.Tried())))
	hasDisks := func(options view.Pairs) bool { return view.ServiceOf(options).Scope != view.ReservedStorage }
	switch had, has := hasDisks(t.Options), hasDisks(state.Options); {
	case had && !has:
		state, aside = with(state, disk, ""), setAside(view.Pairs(aside).With(disk, t.text(disk)))
	case !had && has && t.text(disk) == "":
		state = with(state, disk, view.Pairs(aside).Get(disk))
	}
	if t.differsFrom(state) {
		t.store.remember("")
		t.State, t.aside, t.store.Edited = t.store.handover.followingPlan(state), aside, true
		t.validate()
	}
}
