package brief

import (
	"fmt"
	"slices"

	"github.com/partsize/partsize/calc/internal/base/textfmt"
)

// NewReplicas says which log directories get the partitions that are created after the others.
type NewReplicas struct {
	Dirs    []NewInDir // the added ones first
	Brokers int
	Broker  string // names the only one, if the cluster has others
	// From Next to MostNext further partitions on each broker go to an added log directory.
	Next, MostNext int
}

// NewInDir is the number of new replicas in the log directories with one path.
type NewInDir struct {
	Path  string
	Count int
	Added bool
}

// Total returns the number of new replicas.
func (n NewReplicas) Total() (total int) {
	for _, d := range n.Dirs {
		total += d.Count
	}
	return total
}

// Phrase returns the count for each path.
func (n NewReplicas) Phrase(w Words) Phrase {
	const mostNamed = 4
	if n.Total() == 0 && n.Next == 0 {
		return w.Say("no existing partition moves to %s", n.Dirs[0].Path)
	} else if n.Total() == 0 && n.MostNext > n.Next {
		return w.Say("%s gets the next %d to %d new partitions of each broker, and none of the existing ones", n.Dirs[0].Path, n.Next, n.MostNext)
	} else if n.Total() == 0 {
		return w.Say("%s gets the next %s of its broker, and none of the existing ones", n.Dirs[0].Path, textfmt.Count(n.Next, "new partition", "new partitions"))
	}
	if i := slices.IndexFunc(n.Dirs, func(d NewInDir) bool { return d.Count > 0 }); n.Total() == 1 {
		return w.Say("%s gets the new partition", n.Dirs[i].Path)
	}
	var counts []string
	for i, d := range n.Dirs {
		if i == mostNamed && len(n.Dirs) > mostNamed+1 {
			counts = append(counts, fmt.Sprintf("%d others get %d", len(n.Dirs)-i, NewReplicas{Dirs: n.Dirs[i:]}.Total()))
			break
		}
		counts = append(counts, fmt.Sprintf("%s gets %d", d.Path, d.Count))
	}
	if n.Broker != "" {
		return w.Say("of %s on %s, %s", textfmt.Count(n.Total(), "new partition", "new partitions"), n.Broker, textfmt.And(counts))
	} else if n.Brokers == 1 {
		return w.Say("of %s, %s", textfmt.Count(n.Total(), "new partition", "new partitions"), textfmt.And(counts))
	}
	return w.Say("of %s on %d brokers, %s", textfmt.Count(n.Total(), "new replica", "new replicas"), n.Brokers, textfmt.And(counts))
}

// CountsPartitions is Kafka's rule for choosing a log directory.
type CountsPartitions struct {
	Assumed int // the partitions of the internal topics, unless the files show them
}

// Phrase returns the rule.
func (c CountsPartitions) Phrase(w Words) Phrase {
	if c.Assumed > 0 {
		return w.Say("Kafka counts partitions, not bytes: a new one goes to the log directory with the fewest. The counts include an assumed %d partitions of internal topics", c.Assumed)
	}
	return w.Say("Kafka counts partitions, not bytes: a new one goes to the log directory with the fewest, including those of internal topics")
}

// CreatedTogether is the condition of a figure for topics that are created in one request.
type CreatedTogether struct{}

// Phrase returns the condition.
func (CreatedTogether) Phrase(w Words) Phrase { return w.Say("if the topics are created together") }
