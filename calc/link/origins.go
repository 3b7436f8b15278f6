package link

import (
	"slices"
	"strings"
)

// The overrides of a pasted topic end with words such as maybe.inherited=segment.ms, which say where its
// settings came from. Their keys are the [PasteKeys]. The editor hides them.

// Cell returns the text of a column, without the origins of the settings.
func (t Topic) Cell(column string) string {
	origins := WordPairs(t[column]).Only(PasteKeys...)
	if column != OverridesColumn || len(origins) == 0 {
		return t[column]
	}
	return strings.Join(slices.DeleteFunc(strings.Fields(t[column]), func(word string) bool { return len(WordPairs(word).Only(PasteKeys...)) > 0 }), " ")
}

// SetCell changes what [Topic.Cell] returns. A setting keeps its origin until its value changes.
func (t Topic) SetCell(column, text string) {
	if column == OverridesColumn {
		before, after := WordPairs(t[column]), WordPairs(text)
		for _, origin := range before.Only(PasteKeys...) {
			if keys := slices.DeleteFunc(strings.Split(origin.Value, ","), func(key string) bool { return before.Get(key) != after.Get(key) }); len(keys) > 0 {
				text += " " + origin.Key + "=" + strings.Join(keys, ",")
			}
		}
	}
	t[column] = text
}
