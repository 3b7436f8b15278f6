package conf

import "slices"

// Edits is an ordered list. Its methods never modify the receiver, and take a key as [Edit.Target] returns it, so a plain key
// finds only an edit without a topic.
type Edits []Edit

// Get returns the value of the first edit of a key, or "".
func (all Edits) Get(target string) string {
	if i := all.index(target); i >= 0 {
		return all[i].Value
	}
	return ""
}

// Has reports whether an edit has one of the keys.
func (all Edits) Has(targets ...string) bool {
	return slices.ContainsFunc(targets, func(target string) bool { return all.index(target) >= 0 })
}

// HasFor reports whether an edit for a topic has one of the keys. With an empty name, that is an edit without a topic.
func (all Edits) HasFor(topic string, keys ...string) bool {
	return slices.ContainsFunc(all, func(e Edit) bool { return e.Topic == topic && slices.Contains(keys, e.Key) })
}

// With returns the list with a key set to a value. An empty value removes the key.
func (all Edits) With(target, value string) Edits {
	switch i := all.index(target); {
	case value == "":
		return all.Without(target)
	case i < 0:
		return append(slices.Clip(all), ReadEdit(target, value))
	default:
		all = slices.Clone(all)
		all[i].Value = value
		return all
	}
}

// Only returns the edits that have one of the keys.
func (all Edits) Only(targets ...string) Edits { return all.filter(targets, true) }

// Without returns the edits that have none of the keys.
func (all Edits) Without(targets ...string) Edits { return all.filter(targets, false) }

// For returns the edits for one topic, or for all if the name is empty.
func (all Edits) For(topic string) (named Edits) {
	for _, e := range all {
		named = append(named, e.For(topic))
	}
	return named
}

func (all Edits) filter(targets []string, keep bool) (result Edits) {
	for _, e := range all {
		if slices.Contains(targets, e.Target()) == keep {
			result = append(result, e)
		}
	}
	return result
}

func (all Edits) index(target string) int {
	wanted := ReadEdit(target, "")
	return slices.IndexFunc(all, func(e Edit) bool { return e.Key == wanted.Key && e.Topic == wanted.Topic })
}
