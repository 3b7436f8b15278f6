package collect

import (
	"cmp"
	"slices"
	"time"
)

// This file chooses the times at which offsets are looked up, so that a snapshot shows the traffic of the past weeks.

const (
	minute = int64(time.Minute / time.Millisecond)
	hour   = 60 * minute
	day    = 24 * hour

	fineDays, coarseDays = 8, 35
	fineStep             = 3 * hour
	fewestSteps          = 24 // a short log gets a shorter step

	// These limit the look-ups for histories, beyond those that every partition gets. A third is kept for daily totals.
	lookupsPerBroker  = 5400
	lookupsPerCluster = 150_000
)

// basicAges are looked up for every partition.
var basicAges = []int64{day, 7 * day}

// dailyAges returns whole days.
func dailyAges(oldest int64) (ages []int64) {
	for age := day; age < oldest && age <= coarseDays*day; age += day {
		ages = append(ages, age)
	}
	return ages
}

// fineAges returns even steps for the last days, the present hour on each of them, and whole days before that.
func fineAges(oldest int64) []int64 {
	step, ages := fineStep, dailyAges(oldest)
	for step > 1 && oldest/step < fewestSteps {
		step /= 2
	}
	for age := step; age < oldest && age <= fineDays*day; age += step {
		ages = append(ages, age)
	}
	for age := hour; age < oldest && age < fineDays*day; age += day {
		ages = append(ages, age)
	}
	slices.Sort(ages)
	return slices.Compact(ages)
}

// candidate is a topic whose history can be read.
type candidate struct {
	*topic
	oldest int64           // the age of its first record
	weight int64           // its size, or what it would receive in a week at its present rate
	led    map[int32]int64 // the number of partitions, by leader
}

// historyAges returns the ages to look up for the topics that matter most, as far as the limits allow.
func (s *scan) historyAges(now int64) map[*topic][]int64 {
	candidates := s.candidates(now)
	ages, spent, total := map[*topic][]int64{}, map[int32]int64{}, int64(0)
	grant := func(agesOf func(int64) []int64, thirds int64) {
		for _, c := range candidates {
			if ages[c.topic] != nil {
				continue
			}
			wanted := agesOf(c.oldest)
			n := int64(len(wanted))
			fits := total+n*int64(len(c.byID)) <= lookupsPerCluster*thirds/3
			for leader, partitions := range c.led {
				fits = fits && spent[leader]+n*partitions <= lookupsPerBroker*thirds/3
			}
			if fits {
				for leader, partitions := range c.led {
					spent[leader], total = spent[leader]+n*partitions, total+n*partitions
				}
				ages[c.topic] = wanted
			}
		}
	}
	grant(fineAges, 2)
	grant(func(oldest int64) []int64 { return dailyAges(min(oldest, 16*day)) }, 3)
	return ages
}

// candidates returns the topics that have local records, the most important first.
func (s *scan) candidates(now int64) (all []candidate) {
	for _, t := range sortedValues(s.topics) {
		c := candidate{topic: t, led: map[int32]int64{}}
		for _, p := range t.byID {
			first, dated := p.firstTimestamp()
			if !p.local || p.isEmpty() || p.Leader == nil {
				continue
			}
			if c.led[*p.Leader]++; dated {
				c.oldest = max(c.oldest, now-first)
			}
			c.weight += p.weight()
		}
		if c.oldest >= fewestSteps {
			all = append(all, c)
		}
	}
	slices.SortStableFunc(all, func(a, b candidate) int { return cmp.Compare(b.weight, a.weight) })
	return all
}

// weight ranks a partition in bytes, or in offsets if the broker shows no sizes.
func (p *partition) weight() int64 {
	first, last := p.Readings[0], p.Readings[len(p.Readings)-1]
	stored := last.end - max(last.start, 0)
	perWeek := (last.end - first.end) * (7 * day / max(last.at-first.at, 1000))
	return max(stored, perWeek) * max(last.bytes/stored, 1)
}
