package cluster

import (
	"slices"

	"github.com/partsize/partsize/calc/internal/base/intmath"
	"github.com/partsize/partsize/calc/internal/model/measured"
	"github.com/partsize/partsize/calc/internal/model/usage"
	"github.com/partsize/partsize/calc/units"
)

// This file divides today's used space among the existing topics and the other data. Only today's side of a question does so. Every
// change, bound and fix reads the result.

// Measured is what the user has read off today's disks.
type Measured struct {
	Used     units.Bytes // of all disks
	Capacity units.Bytes // likewise; 0 if the size of an instance is the question
	Levels   []int64     // as in [usage.Used]; nil unless they are listed and differ
	// OfInstance reports that a service has one storage for all brokers.
	OfInstance bool
	Overhead   usage.Overhead
	// Other is the name of the topic that stands for the other data. IsCounted reports that the user has typed its partitions.
	Other     string
	IsCounted bool
	// Total is the throughput of all topics together, or 0.
	Total measured.PerDay
	// KnowsTrend reports that the user has entered the growth of the usage, or confirmed that it is steady.
	KnowsTrend bool
}

// Account says what today's used space consists of. It is zero without disk.used.
type Account struct {
	// Sized has the topics whose size is known, and the disks. It is nil for an instance, which has no disks to top up.
	Sized *usage.Used
	// Unsized has the sorted names of the existing topics that are somewhere within Other; see [IsUnsized].
	Unsized []string
	Other   OtherData
	// Total is [Measured.Total]. A merge then ignores [TotalKey], because a change of it is a factor.
	Total measured.PerDay
	// Rise is what today's logs explain of disk.growth.
	Rise OwnRise
	// Excess is what the sized topics store, if that contradicts the used space. Otherwise it is 0.
	Excess units.Bytes
}

// OtherData is what the sized topics leave of the used space.
type OtherData struct {
	Bytes units.Bytes // of all replicas, without the overhead, which the simulation adds again; 0 if they leave nothing
	// Rate is its part of [Account.Total], or 0 if only Bytes implies a throughput.
	Rate measured.PerDay
	// Mean is its retention, if the measurements contradict the setting.
	Mean usage.MeanRetention
	// Like has the replicas and the retention that it has unless a setting says otherwise.
	Like SmallRest
	// IsOneTopic reports that its partitions are real ones; see [HasRealPartitions].
	IsOneTopic bool
}

// NewAccount divides the used space of today's cluster. merge returns that cluster with the other data of an account, and the growth that
// was observed in it.
func NewAccount(m Measured, today *Description, merge func(Account) (*Description, ObservedGrowth)) Account {
	a := m.divide(today)
	if !m.KnowsTrend {
		return a
	}
	d, growth := merge(a)
	if a.Other.Mean = meanRetentionOf(d, growth); a.Other.Mean.Time > 0 && growth.Daily > 0 {
		d, growth = merge(a)
	}
	a.Rise = ExplainGrowth(d, growth)
	return a
}

// divide returns the part of the account that needs no simulation of the other data.
func (m Measured) divide(today *Description) (a Account) {
	existing := BesideDiskUsage(today, m.Other)
	a.Total, a.Other.Rate = m.Total, rateLeft(m.Total, existing)
	existing.Topics = slices.DeleteFunc(existing.Topics, func(t Topic) bool {
		lacksSize := today.lacksSize(&t)
		if lacksSize {
			a.Unsized = append(a.Unsized, t.Name)
		}
		return lacksSize
	})
	slices.Sort(a.Unsized)
	sized, expired := storedToday(existing)
	stored := sized.Total()
	if m.Levels != nil {
		sized.Levels, sized.Overstated = m.Levels, min(max(stored-m.Used, 0), expired)
	}
	if !m.OfInstance {
		a.Sized = sized
	}
	// A typed share is rounded to a percent, and a typed throughput is rarely within 5 %.
	if stored-expired > m.Used+m.Used/20+m.Capacity/200 {
		a.Excess = stored
	}
	rest := m.Used - stored
	if roundingError := m.Used / 1000; rest <= roundingError {
		if a.Other.Rate <= m.Total/20 {
			a.Other.Rate = 0
			return a
		}
		rest = max(roundingError, units.MiB) // something receives those writes, and is still growing
	}
	i := slices.IndexFunc(today.Topics, func(t Topic) bool { return t.Name == m.Other })
	a.Other.IsOneTopic = m.IsCounted && i >= 0 && (a.Other.Rate > 0 || HasRealPartitions(today, &today.Topics[i]))
	if a.Other.IsOneTopic && stored == 0 && !m.OfInstance && m.Levels == nil {
		rest = inWholeReplicas(rest, &today.Topics[i], BrokersOf(today))
	}
	if rest <= m.Used/20 && !m.OfInstance {
		a.Other.Like = likeLargest(existing, sized)
	}
	a.Other.Bytes = rest - m.Overhead.In(rest)
	return a
}

// storedToday returns the space that the topics of a description use today. It has none if the description is invalid. expired is the
// part of it that is past their retention, which only a simulation of their segments shows.
func storedToday(d *Description) (used *usage.Used, expired units.Bytes) {
	used = &usage.Used{Disks: BrokersOf(d), Topics: map[string]usage.Held{}}
	if len(d.Topics) == 0 {
		return used, 0
	}
	unplaced := *d
	unplaced.Brokers, unplaced.Changes = nil, nil
	if b, err := NewBaseline(&unplaced, usage.Goals{}, usage.Goals{}, nil); err == nil { // every question reports the error
		used.Topics, expired = b.held(), b.expired()
	}
	return used, expired
}

// expired returns what the topics without a measured size hold beyond their retention, which is half a segment in each replica.
func (b *Baseline) expired() (sum units.Bytes) {
	for t := range b.d.each {
		if past := b.of(t); past != nil && t.Present == nil && !Unknown(b.d, t) {
			for _, s := range past.stored {
				sum = intmath.Add(sum, bytesTimes(min(s.Segment, s.Bytes)/2, int64(t.Replication)))
			}
		}
	}
	return sum
}

// inWholeReplicas returns the size of a topic whose fullest log directory has an even share of some data. The others may have a replica less.
func inWholeReplicas(data units.Bytes, t *Topic, on usage.Cluster) units.Bytes {
	replicas, dirs := int64(max(t.Partitions*t.Replication, 1)), int64(on.DirCount())
	return units.Bytes(intmath.MulDiv(int64(data), replicas, (replicas+dirs-1)/dirs*dirs))
}

// SmallRest is what a small remainder takes from the topics beside it. A field is zero if it takes nothing.
type SmallRest struct {
	Replication int
	Retention   units.Millis
}

// likeLargest returns the specified replicas and the limited retention time of the topic that stores the most.
func likeLargest(d *Description, used *usage.Used) (like SmallRest) {
	var most units.Bytes
	for i := range d.Topics {
		t := &d.Topics[i]
		size := bytesTimes(used.Topics[t.Name].OneCopy(), int64(t.Replication))
		if size <= most {
			continue
		}
		most, like = size, SmallRest{}
		if _, isSpecified := Specified(t); isSpecified {
			like.Replication = t.Replication
		}
		if log := LogOf(d, t); log.Delete && !log.TieredCopy() && HasSetting(d, t, "retention.ms") {
			like.Retention = max(log.RetentionMs, 0)
		}
	}
	return like
}
