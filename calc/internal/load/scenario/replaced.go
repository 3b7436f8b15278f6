package scenario

import "github.com/partsize/partsize/calc/internal/parse/notation"

// Entered reports whether the user has typed a setting. If it was typed twice, as when a fix is appended to a command, replaced is
// the first value.
func (s *Scenario) Entered(key string) (replaced string, isTyped bool) {
	var values []string
	for _, p := range s.typed {
		p.Key = withoutTopic(KafkaKey(p.Key))
		if notation.NeedsReading(p.Key) {
			if read, err := notation.Read(p.Key, p.Value); err == nil {
				p = read.Pair
			}
		}
		if p.Key == key {
			values = append(values, p.Value)
		}
	}
	if len(values) > 1 {
		return values[0], true
	}
	return "", values != nil
}
