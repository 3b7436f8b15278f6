package existing

import (
	"cmp"
	"slices"
	"strconv"

	"github.com/partsize/partsize/calc/conf"
	"github.com/partsize/partsize/calc/internal/cluster"
	"github.com/partsize/partsize/calc/internal/load/scenario"
	"github.com/partsize/partsize/calc/internal/model/usage"
	"github.com/partsize/partsize/calc/inventory"
	"github.com/partsize/partsize/calc/kafkaconf"
	"github.com/partsize/partsize/calc/placement"
	"github.com/partsize/partsize/calc/units"
)

// This file tells an export whether a change needs a reassignment, and what that starts from.

// Reassignment is what a scenario does to the replicas that exist.
type Reassignment struct {
	Needed bool // the change itself moves, adds or removes replicas
	// Planned reports that the files name the brokers, and that the simulation chooses among them.
	Planned    bool
	Lowered    []string // the topics that get a lower replication factor
	AddsDirs   bool     // the change has brokers or log directories that the files lack
	DropsDirs  bool     // it lacks log directories of the brokers in the files
	FewerDirs  bool     // some broker has fewer of them than today, also without files
	GrowsDisks bool     // it gives the brokers more space, or another log directory
	// AddsBrokers and ChangesDirs report more brokers, and other log directories, than it is known to have.
	AddsBrokers, ChangesDirs bool
	// EditsLogDirs reports that the change adds a path to log.dirs, which no exported command does.
	EditsLogDirs bool
}

// ReassignmentOf compares a scenario with today's cluster. If that is nil, the files stand for it.
func ReassignmentOf(s, today *scenario.Scenario) (r Reassignment) {
	now := s.Description()
	isReal := cluster.NamesBrokers(now)
	r.Planned = isReal && cluster.Reassigns(now) && s.Offer().HasBrokerDisks()
	if today == nil {
		r.Needed = isReal && cluster.Reassigns(now)
		return r
	}
	old := today.Description()
	was, is := cluster.BrokersOf(old), cluster.BrokersOf(now)
	if !old.BrokersAssumed() && len(was.Brokers) > 0 { // a manifest of topics has none
		r.AddsBrokers, r.ChangesDirs = len(is.Brokers) > len(was.Brokers), cluster.HasOtherDirs(was, is)
		r.AddsDirs = isReal && is.DirCount() > was.DirCount()
		r.DropsDirs = isReal && r.ChangesDirs && !r.AddsDirs && len(is.Brokers) >= len(was.Brokers)
		r.FewerDirs = cluster.LosesDirs(was, is)
		r.Needed = len(is.Brokers) < len(was.Brokers) || r.ChangesDirs && !r.AddsDirs
	}
	r.EditsLogDirs = s.Input.AddDir != today.Input.AddDir
	r.GrowsDisks = growsDisks(was, is) || r.EditsLogDirs
	r.Needed = r.Needed || is.Balanced && !was.Balanced
	factors := make(map[string]int, len(old.Topics))
	for i := range old.Topics {
		factors[old.Topics[i].Name] = old.Topics[i].Replication
	}
	for i := range now.Topics {
		t := &now.Topics[i]
		if factor, exists := factors[t.Name]; exists && factor != t.Replication {
			r.Needed = true
			if t.Replication < factor {
				r.Lowered = append(r.Lowered, t.Name)
			}
		}
	}
	return r
}

// growsDisks reports whether a broker that stays gets more space, or a log directory does.
func growsDisks(was, is usage.Cluster) bool {
	old := make(map[int32]placement.BrokerSpec, len(was.Brokers))
	for _, b := range was.Brokers {
		old[b.ID] = b
	}
	total := func(b placement.BrokerSpec) units.Bytes {
		return usage.Cluster{Brokers: []placement.BrokerSpec{b}}.Disk()
	}
	grows := func(from, to units.Bytes) bool { return 0 < from && from < to }
	return slices.ContainsFunc(is.Brokers, func(b placement.BrokerSpec) bool {
		sizes := map[string]units.Bytes{}
		for _, d := range old[b.ID].Dirs {
			sizes[d.Path] = d.Size
		}
		return grows(total(old[b.ID]), total(b)) || slices.ContainsFunc(b.Dirs, func(d placement.DirSpec) bool { return grows(sizes[d.Path], d.Size) })
	})
}

// MinInSync is what is known about the min.insync.replicas of a topic that exists.
type MinInSync struct {
	Value     int  // 0 if it is unknown
	Inherited bool // the topic is known to have no override
}

// MinInSyncOf returns what the files show of a topic's min.insync.replicas. read may be nil. stated are the settings that describe today's
// cluster. They may correct an outdated file, so the higher value counts.
func MinInSyncOf(s *scenario.Scenario, name string, read *inventory.Topic, stated conf.Edits) MinInSync {
	const key = "min.insync.replicas"
	count := func(text string) int {
		n, _ := strconv.Atoi(text) // 0 if it is not set
		return n
	}
	today, ownStated := s.Today().Topic(name), ""
	if name != "" {
		ownStated = stated.Of(name).Get(key)
	}
	if own := count(today.Overrides.Get(key)); own > 0 {
		return MinInSync{Value: max(own, count(ownStated))}
	}
	inherited := max(count(stated.Get(key)), 1)
	for _, setting := range s.Input.Inventory.Broker {
		if setting.Key == key {
			inherited = max(inherited, count(setting.Value))
		}
	}
	if setting, _ := cmp.Or(read, &inventory.Topic{}).Setting(key); setting.Origin == kafkaconf.OriginInherited {
		inherited = max(inherited, count(setting.Value))
	}
	if c := cluster.Observed(s.Input.Inventory); c != nil { // a manifest's value hides the inherited one above
		inherited = max(inherited, count(c.TopicDefaults[key]))
	}
	if own := count(ownStated); own > inherited || !today.Complete {
		return MinInSync{Value: own}
	}
	return MinInSync{Value: inherited, Inherited: true}
}
