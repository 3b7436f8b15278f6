package store

import (
	"slices"
	"strconv"

	"github.com/partsize/partsize/app/internal/view"
	"github.com/partsize/partsize/calc/link"
	"github.com/partsize/partsize/calc/provider"
)

// This file moves a plan to a service. Values of an example adapt to the service, so that it does not fail for what nobody has chosen.

// runOn is [Store.RunOn] for the plan. The question changes only if the service cannot answer it, or if the size that it was about has
// no meaning there. The untouched example of another service is replaced.
func (t *PlanTab) runOn(service, servicePlan string) {
	before := t.Document.Cluster.Get(link.Service)
	if before == "" || before == service || t.store.Embedded || t.notes.Aside != "" || !sameValues(t.Document, exampleOn(before, t.Document.Cluster.Get(link.Plan))) {
		t.moveTo(service, servicePlan)
		return
	}
	t.edit("", func(plan *view.Document) { *plan = *exampleOn(service, servicePlan) })
	t.notes.Example = link.Encode(fieldsOf(t.Document))
	t.renumberRows()
}

// exampleOn returns the example of a service. Unless that has its own, it is the new plan with a topic that the smallest instance accepts.
func exampleOn(service, servicePlan string) *view.Document {
	t := New(nil).Plan
	own := slices.IndexFunc(PlanExamples, func(e Example) bool { return openedExamples()[e].plan.Cluster.Get(link.Service) == service })
	if service != "" && own >= 0 {
		t.setDocument(openedExamples()[PlanExamples[own]].plan)
	}
	t.moveTo(service, servicePlan)
	if service != "" && own < 0 {
		t.SetFields("", view.Pair{Key: view.RowField(0, PerTopic), Value: "400kB/s"}, view.Pair{Key: view.RowField(0, "retention.ms"), Value: "1d"}) //text:no
	}
	return t.Document
}

func (t *PlanTab) moveTo(service, servicePlan string) {
	var aside, asideToday string
	t.edit("", func(plan *view.Document) {
		aside, asideToday = t.switchService(plan, service, servicePlan)
		instance := view.InstanceOf(plan.Cluster.Only(link.Service, link.Plan))
		before, scope := view.InstanceOf(t.Document.Cluster).Limits().Scope, instance.Limits().Scope
		// An example's scheduled changes add a log directory, but a managed broker has only one disk.
		dropsSteps := isSample(t.Document) && plan.Cluster.Get(link.ClusterSteps) != "" && !instance.Service.Fills
		// The figures of a dashboard are those of the selected service, be it a disk or the instance.
		today := plan.Baseline
		isMeasured := today != nil && scope != provider.ReservedStorage && (view.TopicsOf(today) == nil || len(today.Cluster.Only(view.UsedKey, view.DiskGrowth)) > 0)
		if service != view.AllServices && !isMeasured && (scope != provider.BrokerStorage || dropsSteps) {
			plan.Cluster = plan.Cluster.Without(t.sampleHardware()...)
		}
		if isSample(t.Document) {
			t.raiseReplication(plan, instance.Service)
		}
		changesScope := scope != before && !isMeasured && (isOfInstance(before) || isOfInstance(scope))
		hasOtherStorage := service != view.AllServices && (changesScope || dropsSteps)
		// The size of one disk is not that of an instance. An entered one stays in its field, unused while the size is solved for.
		usesSize := plan.Question == view.Fit || plan.Cluster.Get("disk") != ""
		lacksSize := hasOtherStorage && usesSize && (scope != provider.ReservedStorage || plan.Cluster.Get("storage") == "")
		if questions := Questions(plan.Cluster); lacksSize || !slices.Contains(questions, plan.Question) {
			plan.Question = view.Fit
			if slices.Contains(questions, "disk") {
				plan.Question = "disk"
			}
		}
	})
	t.notes.Aside, t.notes.AsideToday = aside, asideToday
}

// raiseReplication gives each topic at least the replication factor that all plans of a service require.
func (t *PlanTab) raiseReplication(plan *view.Document, service *provider.Service) {
	const key = "replication.factor"
	rule, exists := service.RuleOf(key)
	if !exists || len(rule.Plans) > 0 {
		return
	}
	least := 0
	if rule.Fixed != nil {
		least, _ = strconv.Atoi(rule.Fixed.Value)
	} else if rule.Bound != nil {
		least = int(rule.Bound.Least)
	}
	for i, row := range plan.Topics {
		if factor, _ := strconv.Atoi(row.Settings.Get(key)); factor < least {
			t.setFields(plan, view.Pairs{{Key: view.RowField(i, key), Value: strconv.Itoa(least)}})
		}
	}
}

func isOfInstance(scope provider.StorageScope) bool {
	return scope == provider.InstanceStorage || scope == provider.ReservedStorage
}

// sampleHardware returns the keys of the brokers and their disks that nobody has entered, because an example or the new plan has them.
func (t *PlanTab) sampleHardware() []string {
	switch {
	case isSample(t.Document):
		return []string{"brokers", link.Racks, view.LogDirs, "disk", link.Survive, link.ClusterSteps}
	case slices.Equal(t.Document.Cluster.Only("brokers"), NewPlan().Cluster.Only("brokers")):
		return []string{"brokers"}
	}
	return nil
}

// Questions returns what can be asked about a cluster, which depends on its service.
func Questions(cluster view.Pairs) []string {
	instance := view.InstanceOf(cluster)
	switch scope := instance.Limits().Scope; {
	case cluster.Get(link.Service) == view.AllServices || instance.Service.AlwaysTiered:
		return []string{view.Fit}
	case cluster.Get(link.ClusterSteps) != "": // no solution follows scheduled changes
		return []string{view.Fit}
	case scope == provider.NoStorage:
		return []string{"retention.bytes", view.Fit}
	case scope == provider.ReservedStorage:
		return []string{"disk", "retention", "retention.bytes", "throughput", view.Fit}
	case scope == provider.InstanceStorage: // the service deletes by disk usage, and not by retention.bytes
		return []string{"disk", "retention", "throughput", view.Fit}
	}
	if _, changes := instance.SaleOf("brokers"); !changes { // the service chooses them
		return []string{"disk", "retention", "retention.bytes", "throughput", view.Fit}
	}
	return []string{"disk", "brokers", "retention", "retention.bytes", "throughput", view.Fit}
}

// switchService moves a new version of the open plan to a service, and returns what is then set aside. Today's typed cluster follows, if
// it has run on the same service as its change.
func (t *PlanTab) switchService(plan *view.Document, service, servicePlan string) (aside, asideToday string) {
	move := func(cluster *view.Pairs, waiting string) string {
		switched, now := setAside(link.Decode(waiting)).switchService(*cluster, service, servicePlan)
		*cluster = switched
		return link.Encode(view.Pairs(now))
	}
	asideToday = t.notes.AsideToday
	if plan.Baseline != nil && plan.Baseline.Cluster.Get(link.Service) == plan.Cluster.Get(link.Service) {
		asideToday = move(&columnsOf(plan).baseline().Cluster, asideToday)
	}
	return move(&plan.Cluster, t.notes.Aside), asideToday
}
