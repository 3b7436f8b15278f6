package trace

import (
	"slices"

	"github.com/partsize/partsize/calc/sim"
)

// Ignored returns the topic and broker keys, including changed ones, that the model does not know. A replay ignores
// them.
func (s *Setup) Ignored() []string {
	var keys []string
	add := func(settings Settings, known func(*Setting) bool) {
		for i := range settings {
			key := settings[i].Key
			if !known(&settings[i]) && !slices.Contains(keys, key) {
				keys = append(keys, key)
			}
		}
	}
	topic := func(setting *Setting) bool {
		var scratch sim.LogConfig
		known, _ := scratch.Set(setting.Key, setting.Text)
		return known
	}
	add(s.Topic, topic)
	add(s.Broker, func(setting *Setting) bool {
		_, ofCleaner := cleanerSettings.Get(setting.Key)
		return ofCleaner || brokerSetting(setting.Key) != nil
	})
	for i := range s.Steps {
		add(s.Steps[i].Changed, topic)
	}
	return keys
}
