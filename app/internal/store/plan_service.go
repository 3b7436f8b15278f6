package store

import (
	"slices"
	"strconv"

	"github.com/partsize/partsize/app/internal/view"
	"github.com/partsize/partsize/calc/link"
	"github.com/partsize/partsize/calc/provider"
)

// This file moves a plan to a service. Values of an example adapt to the service, so that it does not fail for what nobody has chosen.

// RunOn selects a service and one of its plans, or [view.AllServices]. Both may be empty. The question changes only if the
// service cannot answer it, or if the size that it was about has no meaning there. The untouched example of another service is replaced.
func (s *Store) RunOn(service, servicePlan string) {
	if service == provider.Services()[0].ID { // self-managed Kafka
		service = ""
	}
	if !s.ShowsPlan() {
		s.runPartitionOn(service, servicePlan)
		return
	}
	before := s.Plan.Cluster.Get(link.Service)
	if before == "" || before == service || s.Embedded || s.notes.Aside != "" || !sameValues(s.Plan, exampleOn(before, s.Plan.Cluster.Get(link.Plan))) {
		s.moveTo(service, servicePlan)
		return
	}
	s.editPlan("", func(plan *view.Document) { *plan = *exampleOn(service, servicePlan) })
	s.notes.Example = link.Encode(fieldsOf(s.Plan))
	s.renumberRows()
}

// exampleOn returns the example of a service. Unless that has its own, it is the new plan with a topic that the smallest instance accepts.
func exampleOn(service, servicePlan string) *view.Document {
	s := New(nil)
	own := slices.IndexFunc(PlanExamples, func(e Example) bool { return openedExamples()[e].plan.Cluster.Get(link.Service) == service })
	if service != "" && own >= 0 {
		s.setPlan(openedExamples()[PlanExamples[own]].plan)
	}
	s.moveTo(service, servicePlan)
	if service != "" && own < 0 {
		s.SetFields("", view.Pair{Key: view.RowField(0, PerTopic), Value: "400kB/s"}, view.Pair{Key: view.RowField(0, "retention.ms"), Value: "1d"}) //text:no
	}
	return s.Plan
}

func (s *Store) moveTo(service, servicePlan string) {
	var aside, asideToday string
	s.editPlan("", func(plan *view.Document) {
		aside, asideToday = s.runPlanOn(plan, service, servicePlan)
		instance := view.InstanceOf(plan.Cluster.Only(link.Service, link.Plan))
		before, scope := view.InstanceOf(s.Plan.Cluster).Limits().Scope, instance.Limits().Scope
		// An example's scheduled changes add a log directory, but a managed broker has only one disk.
		dropsSteps := isSample(s.Plan) && plan.Cluster.Get(link.ClusterSteps) != "" && !instance.Service.Fills
		// The figures of a dashboard are those of the selected service, be it a disk or the instance.
		today := plan.Baseline
		isMeasured := today != nil && scope != provider.ReservedStorage && (view.TopicsOf(today) == nil || len(today.Cluster.Only(view.UsedKey, view.DiskGrowth)) > 0)
		if service != view.AllServices && !isMeasured && (scope != provider.BrokerStorage || dropsSteps) {
			plan.Cluster = plan.Cluster.Without(s.sampleHardware()...)
		}
		if isSample(s.Plan) {
			s.raiseReplication(plan, instance.Service)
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
	s.notes.Aside, s.notes.AsideToday = aside, asideToday
}

// raiseReplication gives each topic at least the replication factor that all plans of a service require.
func (s *Store) raiseReplication(plan *view.Document, service *provider.Service) {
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
			s.setFields(plan, view.Pairs{{Key: view.RowField(i, key), Value: strconv.Itoa(least)}})
		}
	}
}

func isOfInstance(scope provider.StorageScope) bool {
	return scope == provider.InstanceStorage || scope == provider.ReservedStorage
}

// sampleHardware returns the keys of the brokers and their disks that nobody has entered, because an example or the new plan has them.
func (s *Store) sampleHardware() []string {
	switch {
	case isSample(s.Plan):
		return []string{"brokers", link.Racks, view.LogDirs, "disk", link.Survive, link.ClusterSteps}
	case slices.Equal(s.Plan.Cluster.Only("brokers"), NewPlan().Cluster.Only("brokers")):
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
