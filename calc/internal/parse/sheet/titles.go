package sheet

import (
	"fmt"
	"slices"
	"strconv"
	"strings"

	"github.com/partsize/partsize/calc/internal/base/names"
	"github.com/partsize/partsize/calc/kafkaconf"
)

// warnOfTitles makes the input incomplete if a row above the header, such as "Retention (days), 90", states a setting that the table
// lacks. Plans often list their common values there.
func (r *reader) warnOfTitles(t *table, assumed map[string]bool) {
	for _, title := range t.titles {
		texts := strings.FieldsFunc(strings.Join(title.cells, ":"), func(r rune) bool { return r == ':' || r == '=' })
		for i := 1; i < len(texts); i++ {
			if !isFigure(strings.TrimSpace(texts[i])) {
				continue
			}
			c := columnOf(strings.Trim(texts[i-1], "# "))
			if key := c.labelledKey(); key != "" && t.needs(key, assumed) {
				r.warn(kafkaconf.Notice{
					Line: int64(title.number), Kind: kafkaconf.UnusedNumbers, Subject: strconv.Quote(c.header), Key: key,
					Text: fmt.Sprintf("the value of %q above the header is not read; set %s, or remove the row", c.header, key),
				})
			}
		}
	}
}

// labelledKey returns the setting that a header certainly names, or "".
func (c *column) labelledKey() string {
	if c.Use == names.Anywhere && c.Key != nameKey {
		return settingOf(c.Key)
	}
	return c.unread.Key
}

// needs reports whether a value of a key for all rows could change the result.
func (t *table) needs(key string, assumed map[string]bool) bool {
	for _, e := range essentials {
		if e.key == key {
			return assumed[key]
		}
	}
	return !t.has(key) && !slices.Contains(additive, key) // a sum is a result
}
