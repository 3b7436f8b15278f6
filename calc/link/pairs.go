package link

import (
	"slices"
	"strings"

	"github.com/partsize/partsize/calc/conf"
	"github.com/partsize/partsize/calc/core"
)

// Pairs is an ordered list of keys and values. Its methods never modify the receiver.
type Pairs []core.Pair

// PairsOf returns some edits as a link or a plan stores them.
func PairsOf(edits []conf.Edit) (pairs Pairs) {
	for _, e := range edits {
		pairs = append(pairs, core.Pair{Key: e.Target(), Value: e.Value})
	}
	return pairs
}

// Edits returns the pairs as settings of a scenario.
func (p Pairs) Edits() (edits conf.Edits) {
	for _, pair := range p {
		edits = append(edits, conf.ReadEdit(pair.Key, pair.Value))
	}
	return edits
}

// Get returns the value of key, or "".
func (p Pairs) Get(key string) string {
	if i := p.index(key); i >= 0 {
		return p[i].Value
	}
	return ""
}

// Lists reports whether a key is in an option that lists keys, such as [Inherited].
func (p Pairs) Lists(option, key string) bool {
	return slices.Contains(strings.Split(p.Get(option), ","), key)
}

// Listing returns the options with a key added to such a list.
func (p Pairs) Listing(option, key string) Pairs {
	if p.Lists(option, key) {
		return p
	}
	return p.With(option, strings.TrimPrefix(p.Get(option)+","+key, ","))
}

// With returns the list with key set to value. An empty value removes the key.
func (p Pairs) With(key, value string) Pairs {
	switch i := p.index(key); {
	case value == "":
		return p.Without(key)
	case i < 0:
		return append(slices.Clip(p), core.Pair{Key: key, Value: value})
	default:
		p = slices.Clone(p)
		p[i].Value = value
		return p
	}
}

// Only returns the pairs that have one of the keys.
func (p Pairs) Only(keys ...string) Pairs { return p.filter(keys, true) }

// Without returns the pairs that have none of the keys.
func (p Pairs) Without(keys ...string) Pairs { return p.filter(keys, false) }

func (p Pairs) filter(keys []string, keep bool) (result Pairs) {
	for _, pair := range p {
		if slices.Contains(keys, pair.Key) == keep {
			result = append(result, pair)
		}
	}
	return result
}

func (p Pairs) index(key string) int {
	return slices.IndexFunc(p, func(pair core.Pair) bool { return pair.Key == key })
}
