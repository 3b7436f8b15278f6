package planlink

import (
	"cmp"
	"slices"
	"strings"

	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/internal/load/planfile"
	"github.com/partsize/partsize/calc/internal/load/scenario"
	"github.com/partsize/partsize/calc/internal/parse/notation"
	"github.com/partsize/partsize/calc/link"
	"github.com/partsize/partsize/calc/provider"
)

// This file decides which keys a link may show to others.

// IsKnown reports whether Partsize reads a key, in a command, a link or a plan. The value of any other key may be a secret.
func IsKnown(key string) bool {
	return notation.IsKey(key) || link.IsOption(key) || scenario.IsStorageKey(provider.KafkasName(key)) ||
		key == planfile.TriedKey || key == planfile.DiskTodayKey || key == typedMessages
}

// ValidatedOptions returns the options of a link that are values of a plan's cluster, and that every question about it validates.
func ValidatedOptions() []string {
	return slices.DeleteFunc(slices.Clone(planOptions), isIgnorable)
}

// isIgnorable reports whether only some questions read an option.
func isIgnorable(key string) bool {
	return slices.Contains(link.QuestionKeys, key) || slices.Contains(link.ClusterKeys, key)
}

// Sanitize returns a link without the keys that are not [IsKnown], wherever it has them: among its settings, in its lists of topics,
// and in the links that it contains. All else stays as it is written.
func Sanitize(state link.State) link.State {
	for key := range state.Settings.Unknown() {
		if !IsKnown(key) {
			state.Settings.Reset(key)
		}
	}
	for _, option := range slices.Clone(state.Options) {
		state = state.With(option.Key, sanitizedValue(option))
	}
	return state
}

// sanitizedValue returns the value of a known key without the unknown keys inside it.
func sanitizedValue(p core.Pair) string {
	if list := link.ListOf(p.Key); list != nil {
		return sanitizedTopics(list, p.Value)
	}
	switch p.Key {
	case link.ClusterSteps:
		return sanitizedSteps(p.Value)
	case BaselineOption, link.Baseline, link.ClusterBase:
		return cmp.Or(sanitizedLink(p.Value, IsKnown), "v=1") // an empty value would remove the option
	case link.Try, forAllOption:
		return sanitizedLink(p.Value, IsKnown)
	case typedOption:
		return sanitizedLink(p.Value, func(entry string) bool {
			_, key, _ := splitTyped(core.Pair{Key: entry})
			return IsKnown(key)
		})
	case link.AskSet, link.AskCreate, link.Change:
		return knownWords(p.Value)
	}
	return p.Value
}

// sanitizedLink returns a fragment with only the pairs whose keys are known.
func sanitizedLink(fragment string, isKnown func(key string) bool) string {
	var kept link.Pairs
	for _, p := range link.Decode(fragment) {
		if isKnown(p.Key) || hasUsualName(p) {
			kept = append(kept, core.Pair{Key: p.Key, Value: sanitizedValue(p)})
		}
	}
	return link.Encode(kept)
}

// hasUsualName reports whether a pair is a setting as people write it, such as rf=3.
func hasUsualName(p core.Pair) bool {
	_, err := link.ReadSetting(p.Key, p.Value)
	return err == nil
}

func sanitizedTopics(list *link.TopicList, value string) string {
	topics, cleaned := list.Parse(value), false
	for _, t := range topics {
		if words := knownWords(t[link.OverridesColumn]); words != t[link.OverridesColumn] {
			t[link.OverridesColumn], cleaned = words, true
		}
	}
	if !cleaned {
		return value
	}
	return list.Format(topics)
}

func sanitizedSteps(value string) string {
	steps, cleaned := link.ParseSteps(value), false
	for _, step := range steps {
		if step.Kind == "set" && knownWords(step.Args[1]) != step.Args[1] {
			step.Args[1], cleaned = knownWords(step.Args[1]), true
		}
	}
	if !cleaned {
		return value
	}
	return link.FormatSteps(steps)
}

// knownWords removes each key=value word whose key is unknown, and the words that continue its value.
func knownWords(text string) string {
	all, known := strings.Fields(text), true
	kept := slices.DeleteFunc(slices.Clone(all), func(word string) bool {
		switch key, value, isPair := strings.Cut(word, "="); {
		case !isPair:
		case slices.Contains(link.PasteKeys, key) && key != link.Today && key != notation.WrittenOption: // the value lists keys
			known = !slices.ContainsFunc(strings.Split(value, ","), isNoSetting)
		default:
			known = IsKnown(key)
		}
		return !known
	})
	if len(kept) == len(all) {
		return text
	}
	return strings.Join(kept, " ")
}
