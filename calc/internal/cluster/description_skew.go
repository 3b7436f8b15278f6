package cluster

import (
	"fmt"
	"slices"

	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/internal/base/intmath"
)

// SkewKind is how a topic's throughput is distributed over its partitions.
type SkewKind uint8

// The kinds of skew.
const (
	Even    SkewKind = iota
	Zipf             // partition i gets a share proportional to 1/(i+1)^s
	Weights          // one weight per partition
	Keyed            // by key frequency, with Kafka's default partitioner
)

// key returns the field of a description that sets this kind.
func (k SkewKind) key() string { return [...]string{"skew", "skew", "weights", "keys"}[k] }

// Skew is the distribution of a topic's throughput over its partitions.
type Skew struct {
	Kind     SkewKind
	Exponent int64   // of Zipf, in hundredths: 100 is 1/i
	Weights  []int64 // one per partition
	Keys     []Key
}

// Key is a record key and its relative frequency.
type Key struct {
	Text   string
	Weight int64 // ≥ 0
}

// maxWeight keeps the rate of each partition exact.
const maxWeight = 1 << 30

// ParseSkew parses the syntax of [core.ParseSkew].
func ParseSkew(text string) (Skew, error) {
	s, err := core.ParseSkew(text)
	switch {
	case err != nil || s.Even():
		return Skew{}, err
	case s.Weights != nil:
		return Skew{Kind: Weights, Weights: s.Weights}, nil
	case s.Keys != nil:
		return Skew{Kind: Keyed, Keys: convert(s.Keys, func(k core.SkewKey) Key { return Key(k) })}, nil
	}
	return Skew{Kind: Zipf, Exponent: s.Zipf}, nil
}

// weights returns the weight of each partition and the sum of all weights.
func (s Skew) weights(partitions int) (shares []int64, sum int64, err error) {
	var skew core.Skew
	switch s.Kind {
	case Zipf:
		skew.Zipf = s.Exponent
	case Weights:
		skew.Weights = append([]int64{}, s.Weights...)
	case Keyed:
		skew.Keys = convert(s.Keys, func(k Key) core.SkewKey { return core.SkewKey(k) })
	}
	shares, sum, err = skew.Shares(partitions)
	if problems := core.Problems(err); problems != nil {
		err = fmt.Errorf("the skew %s; %s", problems[0].Problem, problems[0].WayOut())
	}
	return shares, sum, err
}

// HottestWith returns what becomes of the throughput of a topic's hottest partition with another partition count, as a
// fraction. It is 0 if the skew does not allow that count.
func HottestWith(t *Topic, count int) (num, den int64) {
	if t.Skew.Kind == Even {
		return int64(t.Partitions), int64(count)
	}
	const whole = 1 << 40
	before, sumBefore, errBefore := t.Skew.weights(t.Partitions)
	after, sumAfter, errAfter := t.Skew.weights(count)
	if errBefore != nil || errAfter != nil {
		return 0, 1
	}
	return intmath.MulDiv(slices.Max(after), whole, sumAfter), intmath.MulDiv(slices.Max(before), whole, sumBefore)
}
