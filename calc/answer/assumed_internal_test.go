package answer

// AssumedKeys returns the keys that the text of an answer lists as assumed. A first screen may only count some of them.
func AssumedKeys(a *Answer) (keys []string) {
	for _, assumed := range a.brief().Assumed {
		keys = append(keys, assumed.Key)
	}
	return keys
}
