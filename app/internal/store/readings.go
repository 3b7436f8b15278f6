package store

import (
	"strings"

	"github.com/partsize/partsize/app/internal/view"
	"github.com/partsize/partsize/calc/link"
	"github.com/partsize/partsize/calc/units"
)

// Readings returns the meanings of a text that a field refuses as ambiguous, such as 500GiB and 500GB for 500G. Any other text has none.
func Readings(field, text string) []string {
	_, key := view.ParseField(field)
	key, _ = quantityOf(key)
	if both := monthsOrMinutes(key, text); both != nil {
		return both
	}
	if key == view.UsedKey { // only a size can be ambiguous there
		key = "disk"
	}
	if key == view.DiskGrowth && link.Readings("disk", text) != nil { // a size without a period is per day, as in [Store.ReadTyped]
		text += "/day" //text:no
	}
	return link.Readings(key, text)
}

// monthsOrMinutes returns both readings of a long time with the unit m, or nil. The core would read it as minutes.
func monthsOrMinutes(key, text string) []string {
	count, found := strings.CutSuffix(strings.TrimSpace(text), "m")
	if !found || key != "horizon" && !strings.HasSuffix(key, "retention.ms") {
		return nil
	}
	count = strings.TrimSpace(count)
	if _, err := units.ParseMillis(count + " months"); err != nil {
		return nil
	}
	return []string{count + " months", count + " min"} //text:no
}
