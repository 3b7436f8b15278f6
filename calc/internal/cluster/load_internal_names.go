package cluster

import (
	"maps"
	"slices"
	"strings"
	"unicode"

	"github.com/agext/levenshtein"

	"github.com/partsize/partsize/calc/core"
)

// ResemblesInternal reports whether a name is that of one of Kafka's own topics, or may have been meant as one.
func ResemblesInternal(name string) bool {
	return strings.HasPrefix(name, "__") || MeantInternal(name) != ""
}

// MeantInternal returns the topic of Kafka's own that a name is probably a misspelling of, or "".
func MeantInternal(name string) string {
	if IsCreatedByKafka(name) {
		return ""
	}
	letters := lettersOf(name)
	// A topic in place of the metadata topic would leave the real one with its safe default, so this match is the widest.
	isShortened := strings.Contains(letters, "meta") && (strings.Contains(letters, "remote") || strings.HasPrefix(letters, "logmeta"))
	meant, mostEdits := lettersOf(core.MetadataTopicName), 4
	if len(letters) >= len(meant) { // a shorter name, such as catalog_metadata, is more likely another topic
		mostEdits = 6
	}
	if isShortened || letters == "remotelog" || levenshtein.Distance(letters, meant, nil) <= mostEdits {
		return core.MetadataTopicName
	}
	for _, internal := range slices.Sorted(maps.Keys(internalConfigs)) {
		if levenshtein.Distance(letters, lettersOf(internal), nil) <= 2 {
			return internal
		}
	}
	return ""
}

// lettersOf returns a name in lower case, without its digits and separators.
func lettersOf(name string) string {
	return strings.Map(func(r rune) rune {
		if !unicode.IsLetter(r) {
			return -1
		}
		return unicode.ToLower(r)
	}, name)
}
