package core

import (
	"fmt"
	"slices"
	"strconv"
	"strings"

	"github.com/partsize/partsize/calc/internal/base/textfmt"
	"github.com/partsize/partsize/calc/units"
)

// Skew is the distribution of a topic's throughput over its partitions. At most one field is set. The zero Skew is even.
type Skew struct {
	Zipf    int64     // exponent s in hundredths: partition i gets a share proportional to 1/(i+1)^s
	Weights []int64   // one weight per partition
	Keys    []SkewKey // record keys, which Kafka's default partitioner assigns to partitions
}

// SkewKey is a record key and its relative frequency.
type SkewKey struct {
	Text   string
	Weight int64
}

// Limits of a skew. The weights add up to at most 2^31, so that rates stay exact.
const (
	maxSkewWeight   = 1 << 30
	maxZipfExponent = 1000    // hundredths
	zipfSum         = 1 << 22 // Zipf weights add up to about this
)

// ParseSkew reads even, zipf, "zipf 1.2", "weights 8 1 1" or "keys a:5 b:1". The error is a [*FieldError] without a key.
func ParseSkew(text string) (Skew, error) {
	s, err := parseSkew(text)
	if err != nil {
		return Skew{}, err
	}
	return s, nil
}

// parseSkew is [ParseSkew] with a typed error. The first word is the kind of skew, and the others are its arguments.
func parseSkew(text string) (s Skew, err *units.FieldError) {
	kind, args := cutDistribution(text)
	switch {
	case kind == "even" && len(args) == 0: // the zero Skew
	case kind == "zipf":
		s.Zipf, err = parseZipfExponent(text, args)
	case kind == "weights" && len(args) > 0:
		for _, word := range args {
			weight, ok := parseSkewWeight(word)
			if !ok {
				return Skew{}, bad(text, fmt.Sprintf("has the invalid weight %s", textfmt.Shown(word))).
					WithHint(fmt.Sprintf("use whole numbers from 0 to %d", maxSkewWeight))
			}
			s.Weights = append(s.Weights, weight)
		}
	case kind == "keys" && len(args) > 0:
		for _, word := range args {
			colon := strings.LastIndexByte(word, ':') // a key may contain colons itself
			weight, ok := parseSkewWeight(word[colon+1:])
			if !ok || colon < 1 { // the colon is missing, or has no key before it
				return Skew{}, bad(text, fmt.Sprintf("has the invalid entry %s", textfmt.Shown(word))).WithHint("use a key and its weight, such as a:5")
			}
			s.Keys = append(s.Keys, SkewKey{word[:colon], weight})
		}
	default:
		err = bad(text, "is not a valid skew").WithHint(`use even, "zipf 1.2", "weights 8 1 1" (one per partition) or "keys a:5 b:1"`)
	}
	return s, err
}

// cutDistribution splits text such as "zipf 1.2" or "zipf:1.2" into the name, in lower case, and its arguments.
func cutDistribution(text string) (name string, args []string) {
	words := strings.Fields(strings.Replace(text, "zipf:", "zipf ", 1))
	if len(words) == 0 {
		return "", nil
	}
	return strings.ToLower(words[0]), words[1:]
}

// parseZipfExponent reads the optional exponent after "zipf", in hundredths.
func parseZipfExponent(text string, args []string) (int64, *units.FieldError) {
	if len(args) == 0 {
		return 100, nil // the default exponent is 1
	}
	exponent, err := parseScaled(args[0], 100, false)
	if err != nil || len(args) > 1 || exponent > maxZipfExponent {
		return 0, bad(text, "has an invalid exponent").WithHint(`use a number from 0 to 10 with at most two decimals, such as "zipf 1.2"`)
	}
	return exponent, nil
}

func parseSkewWeight(word string) (int64, bool) {
	n, err := strconv.ParseUint(word, 10, 31)
	return int64(n), err == nil && n <= maxSkewWeight
}

// Even reports whether s is the zero Skew.
func (s Skew) Even() bool { return s.Zipf == 0 && s.Weights == nil && s.Keys == nil }

// Shares returns the weight of each partition and the sum of all weights. The error is a [*FieldError] without a key.
func (s Skew) Shares(partitions int) (weights []int64, sum int64, err error) {
	switch {
	case s.Zipf > 0:
		weights = zipfWeights(partitions, s.Zipf)
	case s.Weights != nil && len(s.Weights) != partitions:
		return nil, 0, bad("", fmt.Sprintf("has %d weights for %d partitions", len(s.Weights), partitions)).WithHint("specify one weight per partition")
	case s.Weights != nil:
		weights = slices.Clone(s.Weights)
	case s.Keys != nil:
		// Several keys can hash to one partition, and other partitions get none.
		weights = make([]int64, partitions)
		for _, key := range s.Keys {
			weights[partitionOf(key.Text, partitions)] += key.Weight
		}
	default: // even
		weights = slices.Repeat([]int64{1}, partitions)
	}
	for _, w := range weights {
		sum += w
		if sum > 1<<31 { // the limit keeps the partitions' rates exact
			return nil, 0, bad("", "has weights that add up to more than 2^31").WithHint("use smaller weights")
		}
	}
	if sum == 0 && partitions > 0 { // a share is weight / sum; without partitions there is no share to calculate
		return nil, 0, bad("", "has only weights of 0").WithHint("set at least one weight above 0")
	}
	return weights, sum, nil
}

// parseKeyDistribution reads record.keys.distribution. name is uniform, zipf, cycle or unique. exponent is the Zipf
// exponent in hundredths.
func parseKeyDistribution(text string) (name string, exponent int64, err *units.FieldError) {
	name, args := cutDistribution(text)
	isPlain := name == "uniform" || name == "cycle" || name == "unique"
	switch {
	case name == "zipf":
		exponent, err = parseZipfExponent(text, args)
	case len(args) > 0 || !isPlain:
		err = bad(text, "is not a key distribution").WithHint(`use uniform, zipf, "zipf 1.2", cycle or unique`)
	}
	return name, exponent, err
}
