package conf

import "slices"

// Edits is an ordered list. Its methods never modify the receiver. A key never names a topic, and finds only the edits without one:
//
//	all.Get("partitions")              // partitions=12
//	all.Of("orders").Get("partitions") // orders:partitions=6
type Edits []Edit

// Of returns the edits that name a topic, without that name. For an empty name, those are the edits that name none.
func (all Edits) Of(topic string) (own Edits) {
	for _, e := range all {
		if e.Topic == topic {
			own = append(own, e.For(""))
		}
	}
	return own
}

// For returns the edits for one topic, or for all if the name is empty.
func (all Edits) For(topic string) (named Edits) {
	for _, e := range all {
		named = append(named, e.For(topic))
	}
	return named
}

// Get returns the value of the first edit of a key, or "".
func (all Edits) Get(key string) string {
	if i := all.index(key); i >= 0 {
		return all[i].Value
	}
	return ""
}

// Has reports whether an edit has one of the keys.
func (all Edits) Has(keys ...string) bool { return all.index(keys...) >= 0 }

// With returns the list with a key set to a value. An empty value removes the key.
func (all Edits) With(key, value string) Edits {
	switch i := all.index(key); {
	case value == "":
		return all.Without(key)
	case i < 0:
		return append(slices.Clip(all), Edit{Key: key, Value: value})
	default:
		all = slices.Clone(all)
		all[i].Value = value
		return all
	}
}

// Only returns the edits that have one of the keys.
func (all Edits) Only(keys ...string) Edits {
	return all.filter(func(e Edit) bool { return e.Is(keys...) })
}

// Without returns the edits that have none of the keys. All that name a topic stay.
func (all Edits) Without(keys ...string) Edits {
	return all.filter(func(e Edit) bool { return !e.Is(keys...) })
}

// Except returns the edits that none of the others would replace, with any value.
func (all Edits) Except(others Edits) Edits {
	return all.filter(func(e Edit) bool { return !slices.ContainsFunc(others, e.Replaces) })
}

func (all Edits) filter(keep func(Edit) bool) (kept Edits) {
	for _, e := range all {
		if keep(e) {
			kept = append(kept, e)
		}
	}
	return kept
}

func (all Edits) index(keys ...string) int {
	return slices.IndexFunc(all, func(e Edit) bool { return e.Is(keys...) })
}
