package provider

import (
	"strings"

	"github.com/partsize/partsize/calc/conf"
	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/internal/base/intmath"
)

// Fact is a derived quantity that a rule can limit, such as the total number of partitions.
type Fact struct {
	Key, Label string
	Kind       core.Kind // KindCount, KindSize, KindRate or KindDuration
	Instance   bool      // of the whole instance, not of a topic
}

// facts lists the derived quantities. Peak ingress is the average over the busiest minute.
var facts = []Fact{
	{"partitions.total", "the total partition count", core.KindCount, true},
	{"partitions.compacted", "the partition count of compacted topics", core.KindCount, true},
	{"partitions.uncompacted", "the partition count of non-compacted topics", core.KindCount, true},
	{"topics.total", "the topic count", core.KindCount, true},
	{"topics.unit", "the topic count per unit", core.KindCount, true},
	{"records.unit", "the peak number of records per second and unit", core.KindCount, true},
	{"stored.partition", "the size of a partition", core.KindSize, false},
	{"partitions.unit", "the partition count per unit", core.KindCount, true},
	{"partitions.broker", "the replica count on the fullest broker", core.KindCount, true},
	{"traffic.total", "peak ingress", core.KindRate, true},
	{"traffic.total.mean", "average ingress", core.KindRate, true},
	{"traffic.partition", "peak ingress per partition", core.KindRate, false},
	{"traffic.broker", "average writes of the busiest broker, with replication", core.KindRate, true},
	{"traffic.unit", "peak ingress per unit", core.KindRate, true},
	{"stored.total", "stored data before replication", core.KindSize, true},
	{"stored.unit", "stored data per unit", core.KindSize, true},
	{"segment.fill", "the time to fill a segment", core.KindDuration, false},
	{"disk.total", "the size of all disks", core.KindSize, true},
	{"disk.vcpu", "the disk size per vCPU", core.KindSize, true},
}

func factOf(key string) (*Fact, bool) {
	for i := range facts {
		if facts[i].Key == key {
			return &facts[i], true
		}
	}
	return nil, false
}

// amount is the value of a key for a rule.
type amount struct {
	n     int64
	text  string // the value as text
	given bool
	known bool
	kind  core.Kind
	word  bool // the value is a word, and n is meaningless
}

// amountOf returns the value of the key that a rule names. The key is an option of the instance, a [Fact], or a setting of
// the topic t. A word is returned in lower case, so that rules can compare it.
func (r *Request) amountOf(t *Topic, key string) amount {
	if o, ok := OptionOf(key); ok {
		n, known := r.option(key)
		text := r.text(key)
		if o.Kind == core.KindWord { // such as plan or edition
			word := strings.ToLower(strings.TrimSpace(text))
			switch {
			case key == "plan":
				word = r.Plan().ID // also if none, or an unknown one, was specified
			case word == "": // not specified; the default can depend on the request, as the edition does on the retention
				word = r.optionDefault(o)
			}
			return amount{text: word, given: text != "", known: true, word: true}
		}
		if text == "" {
			text = show(o.Kind, n) // the default
		}
		given := r.text(key) != "" || (key == "disk" || key == "storage" && r.SharedStorage > 0) && known // disk has no default, so its value is that of storage
		return amount{n: n, text: text, given: given, known: known, kind: o.Kind}
	}
	if f, ok := factOf(key); ok {
		n, known := r.fact(t, key)
		// A fact is calculated, so a verdict must not label it as a default, which it does unless given is set.
		return amount{n: n, text: show(f.Kind, n), given: true, known: known, kind: f.Kind}
	}
	row, _, ok := core.SettingOf(key)
	if !ok {
		// A service's own config, which Kafka does not have. It has no known default.
		text, given := t.Config.Given(key)
		return amount{text: strings.ToLower(strings.TrimSpace(text)), given: given, known: given, word: true}
	}
	text, given := r.setting(t, key)
	switch row.Kind {
	case core.KindFlag:
		// A flag needs both forms. A bound compares its word with "false", and a rule on changes compares n, in which true (1) is higher
		// than false (0).
		n, _ := r.number(t, conf.IDOf(key))
		return amount{n: n, text: strings.ToLower(strings.TrimSpace(text)), given: given, known: true, word: true}
	case core.KindWord, core.KindWords, core.KindText:
		return amount{text: strings.ToLower(strings.ReplaceAll(text, " ", "")), given: given, known: true, word: true} // "compact, delete" loses its space
	}
	n, known := r.number(t, conf.IDOf(key))
	return amount{n: n, text: show(row.Kind, n), given: given, known: known, kind: row.Kind}
}

// fact returns the value of a fact. t matters only for facts about one topic. known is false if an input that it needs is
// missing. onFullestDisk with wholeBroker sums a quantity over the replicas of each broker, and returns the highest sum.
func (r *Request) fact(t *Topic, key string) (n int64, known bool) {
	switch key {
	case "partitions.broker": // each replica counts as 1
		return r.onFullestDisk(&wholeBroker, func(*Topic, int) int64 { return 1 }), true
	case "traffic.broker":
		return r.onFullestDisk(&wholeBroker, func(t *Topic, partition int) int64 {
			if t.Traffic == nil {
				return 0 // the other topics alone may exceed the limit, and this one could only add to them
			}
			return intmath.MulDiv(t.rateOf(partition), int64(t.Traffic.sustained()), max(int64(t.Traffic.Mean), 1))
		}), true
	case "traffic.partition":
		if t.Traffic == nil {
			return 0, false
		}
		return int64(t.Traffic.Busiest), true // the hottest partition, in its busiest minute
	case "stored.partition":
		b, _, ok := r.occupied(t) // the peak size of one replica
		return int64(b), ok
	case "disk.total":
		disk, _ := r.option("disk") // 0 without one
		return intmath.Mul(disk, r.brokers()), true
	case "disk.vcpu":
		disk, ok := r.option("disk")
		vcpus, also := r.option("vcpus")
		return intmath.Mul(disk, r.brokers()) / max(vcpus, 1), ok && also // disk is per broker, and vcpus is of the cluster
	}

	// All other facts are sums over the topics. If some topic is unknown, so is the sum, and n is that of the others.
	known = len(r.Topics) > 0 || !needsTraffic(key) // without topics, a count is 0, but a throughput is missing input, not 0 B/s
	for i := range r.Topics {
		share, ok := r.share(&r.Topics[i], key)
		if known = known && ok; ok {
			n = intmath.Add(n, share)
		}
	}
	if perUnit(key) {
		// Event Hubs has limits per purchased unit. Rounding up makes 201 partitions on 2 units exceed a limit of 100.
		units, _ := r.option("units")
		n = intmath.MulDivUp(n, 1, max(units, 1))
	}
	return n, known
}

// share returns one topic's part of a fact that is a sum over all topics.
func (r *Request) share(t *Topic, key string) (n int64, known bool) {
	if needsTraffic(key) && t.Traffic == nil {
		return 0, false
	}
	switch key {
	case "topics.total", "topics.unit":
		return 1, true
	case "partitions.compacted", "partitions.uncompacted":
		if compact, _ := r.policy(t); compact != (key == "partitions.compacted") {
			return 0, true
		}
	case "traffic.total", "traffic.unit":
		return t.wholeTopic(t.Traffic.Busiest), true
	case "traffic.total.mean":
		return t.wholeTopic(t.Traffic.sustained()), true
	case "records.unit":
		each := t.Traffic.milliBytesPerRecord // in thousandths of a byte; 0 if the traffic does not come from a scenario
		return intmath.MulDiv(t.wholeTopic(t.Traffic.Busiest), 1000, max(each, 1)), each > 0
	case "stored.total", "stored.unit":
		_, _, ok := r.occupied(t)
		return r.occupiedBy(t), ok
	}
	return t.partitions(), true // the remaining facts count partitions
}

func perUnit(fact string) bool { return strings.HasSuffix(fact, ".unit") }

func needsTraffic(fact string) bool {
	return strings.HasPrefix(fact, "traffic.") || strings.HasPrefix(fact, "records.")
}

// growingIn returns a topic that makes a fact about stored data grow without limit, or nil.
func (r *Request) growingIn(fact string, t *Topic) *Topic {
	switch {
	case fact == "stored.partition" && t.unbounded():
		return t
	case fact == "stored.total", fact == "stored.unit":
		return r.usage(&Ladder{Whose: "instance"}).growing
	}
	return nil
}
