package export

import (
	"slices"
	"strings"

	"github.com/partsize/partsize/calc"
	"github.com/partsize/partsize/calc/link"
	"github.com/partsize/partsize/calc/provider"
)

// Sanitize returns a state without the keys that are not settings, also in its topic lists and its baseline.
func Sanitize(state link.State) link.State {
	for key := range state.Settings.Unknown() {
		state.Settings.Reset(key)
	}
	for _, option := range slices.Clone(state.Options) {
		value := option.Value
		switch list := link.ListOf(option.Key); {
		case list != nil:
			topics, cleaned := list.Parse(value), false
			for _, t := range topics {
				if words := knownWords(t[link.OverridesColumn]); words != t[link.OverridesColumn] {
					t[link.OverridesColumn], cleaned = words, true
				}
			}
			if cleaned {
				value = list.Format(topics)
			}
		case option.Key == link.ClusterSteps:
			steps := link.ParseSteps(value)
			for _, step := range steps {
				if step.Kind == "set" {
					step.Args[1] = knownWords(step.Args[1])
				}
			}
			value = link.FormatSteps(steps)
		case option.Key == link.Baseline, option.Key == link.ClusterBase:
			nested, _ := link.Parse(value)
			if value = Sanitize(link.State{Settings: nested.Settings, Options: nested.Options.Only(link.MoreTopics)}).String(); value == "" {
				value = "v=1" // an empty value would remove the option
			}
		case option.Key == "typed": // each key is ROW:KEY:TEXT
			value = link.Encode(slices.DeleteFunc(link.Decode(value), func(p calc.Pair) bool {
				parts := strings.Split(p.Key, ":")
				return len(parts) < 3 || !areSettings(parts[1])
			}))
		case option.Key == link.Try, option.Key == "all.topics":
			value = link.Encode(slices.DeleteFunc(link.Decode(value), func(p calc.Pair) bool { return !areSettings(p.Key) }))
		case option.Key == link.AskSet, option.Key == link.AskCreate, option.Key == link.Change:
			value = knownWords(value)
		}
		state = state.With(option.Key, value)
	}
	return state
}

// knownWords removes each key=value word whose key is not a setting, and the words that continue its value.
func knownWords(text string) string {
	all, known := strings.Fields(text), true
	kept := slices.DeleteFunc(slices.Clone(all), func(word string) bool {
		if key, value, isPair := strings.Cut(word, "="); isPair && slices.Contains(link.PasteKeys, key) {
			known = key == link.Today || areSettings(strings.Split(value, ",")...)
		} else if isPair {
			known = areSettings(key)
		}
		return !known
	})
	if len(kept) == len(all) {
		return text
	}
	return strings.Join(kept, " ")
}

func areSettings(keys ...string) bool {
	return !slices.ContainsFunc(keys, func(key string) bool {
		_, _, known := calc.SettingOf(provider.KafkasName(key))
		return !known
	})
}
