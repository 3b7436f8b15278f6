package scenario

import (
	"maps"
	"slices"

	"github.com/partsize/partsize/calc/conf"
	"github.com/partsize/partsize/calc/conf/keyset"
	"github.com/partsize/partsize/calc/internal/cluster"
)

// This file treats the topics that steps create like all others.

// editCreated changes each topic that one of some steps creates.
func editCreated(changes []cluster.Change, edit func(*cluster.Topic)) {
	for i := range changes {
		if create, ok := changes[i].Do.(cluster.Create); ok {
			edit(&create.Topic)
			changes[i].Do = create
		}
	}
}

// applyToCreated gives the service's defaults to a topic that a step creates. The limits stay those of the existing topics.
func (svc *Service) applyToCreated(d *cluster.Description, t *cluster.Topic) {
	alone, own := *d, Service{Options: svc.Options, brokers: svc.brokers}
	alone.Topics = []cluster.Topic{*t}
	if own.apply(svc.Offer.ID, &alone) != nil {
		return // the question reports an invalid option or topic
	}
	*t = alone.Topics[0]
	svc.defaults = append(svc.defaults, own.defaults...)
	maps.Copy(own.supplied, svc.supplied)
	svc.supplied = own.supplied
}

// completeCreated gives a topic that a plan's scheduled change creates the settings for all topics, and the service's defaults.
// The change itself has the counts and the throughput.
func (in *Input) completeCreated(d *cluster.Description, t *cluster.Topic, hasDefaults bool) {
	for _, p := range slices.Concat(without(in.Settings, isForAllTopics), in.forAll) {
		_, _, known := unnamedRow(p)
		if known && !cluster.OwnKey(p.Key) && !keyset.Measurement.Has(p.Key) && !p.Sets(conf.Seed) {
			_ = t.Set(p.Key, p.Value) // the other topics report an invalid one
		}
	}
	if offer := in.service(); offer != nil && hasDefaults {
		(&Service{Offer: offer, Options: in.serviceOptions()}).applyToCreated(d, t)
	}
}
