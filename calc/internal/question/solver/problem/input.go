package problem

import (
	"github.com/partsize/partsize/calc/conf"
	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/internal/base/money"
	"github.com/partsize/partsize/calc/internal/cluster"
	"github.com/partsize/partsize/calc/internal/load/scenario"
	"github.com/partsize/partsize/calc/provider"
	"github.com/partsize/partsize/calc/units"
)

// This file copies what the solver needs from [scenario.Input].

// Input is what the solver needs to know about the user's input, beside the cluster that it describes.
type Input struct {
	scenario.Conventions
	IsChange         bool // it is compared with today's cluster
	IsObserved       bool // its files include a snapshot or listings of a running cluster
	HasFiles         bool
	HasTotalStorage  bool // it has the storage of all brokers together
	ListsLevels      bool // disk.used has a level for each disk
	ChoosesPlacement bool // it has a value of placement

	ServiceID     string      // the service that the user has chosen, or ""
	LeastBrokers  int         // the count below which a search need not look, or 0
	LargestListed units.Bytes // see [scenario.Variation]
	Settings      conf.Edits
	Assumed       []core.Assumption // what the caller has supplied in the user's place
	Added         []string          // the topics that a change creates
	Paused        []string          // the topics with a replica that is moving between log directories
	Typed         conf.Edits        // the user's settings
	Unused        []string          // keys
	TotalStorage  string            // see [scenario.Offer.StorageText]
	BilledBy      *provider.Service // also one whose limits do not apply; may be nil
	Prices        money.Prices

	// IsDiskUsage reports whether a topic only stands for the data of disk.used.
	IsDiskUsage func(topic string) bool
}

func inputOf(s *scenario.Scenario, c *scenario.Cluster) Input {
	in := &s.Input
	return Input{
		IsChange: in.IsCompared(), Conventions: in.Conventions, IsObserved: cluster.Observed(in.Inventory) != nil, HasFiles: len(in.Files) > 0,
		HasTotalStorage: in.HasTotalStorage(), ListsLevels: s.Today().UsedLevels() != nil,
		ServiceID: in.ServiceID, LeastBrokers: in.LeastBrokers, LargestListed: in.LargestListed, Settings: in.Settings, Assumed: in.Assumed,
		Added: in.AddedTopics(), Paused: cluster.PausedTopics(in.Inventory), IsDiskUsage: in.IsDiskUsage,
		Typed: c.Typed, Unused: c.Unused, TotalStorage: s.Offer().StorageText(), BilledBy: c.Service.Offer, Prices: c.Prices, ChoosesPlacement: cluster.ChoosesPlacement(c.Description),
	}
}

// readCluster returns the cluster of a scenario without the hardware that is solved for, and the scenario that has it.
func readCluster(s *scenario.Scenario, target Target) (*scenario.Scenario, *scenario.Cluster, error) {
	var open []string
	if target.IsHardware() {
		open = []string{string(target)}
	}
	c, err := s.Cluster(open...)
	// An input without a topic gets one with the default name, if it has settings for all topics or a cleanup.policy. So does a question
	// about retention.bytes, which needs a topic to apply to.
	describesTopic := s.Input.Settings.Has("cleanup.policy")
	lacksTopic := err == nil && len(c.Description.Topics) == 0
	if lacksTopic && (len(c.Description.Settings) > 0 || describesTopic || target == SizeLimit) {
		s = s.Edited(func(in *scenario.Input) { in.Topics = []string{new(core.Input).Value(conf.TopicName)} })
		c, err = s.Cluster(open...)
	}
	return s, c, err
}

// onService returns a scenario as if the user had chosen a service.
func onService(s *scenario.Scenario, id string) *scenario.Scenario {
	return s.Edited(func(in *scenario.Input) { in.ServiceID = id })
}
