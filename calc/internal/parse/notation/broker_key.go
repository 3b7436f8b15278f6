package notation

import (
	"fmt"

	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/internal/base/figure"
	"github.com/partsize/partsize/calc/internal/base/names"
)

// RealKey returns the broker's key for a setting, if the name under which it was written looks like that key, but Kafka ignores it.
// Otherwise it returns "".
func RealKey(name, setting string) string {
	if !names.LooksLikeBrokerKey(name) {
		return ""
	}
	if written, synonym, _ := core.SettingOf(names.Dotted(name)); synonym != nil || written.Broker {
		return ""
	}
	row, synonym, _ := core.SettingOf(setting)
	unit, _ := names.CutUnit(names.Words(name))
	switch {
	case row.Broker || synonym != nil:
		return setting
	case row.Inherits == nil:
		return ""
	}
	key := row.Inherits[0].Key
	for _, other := range row.Inherits { // the largest unit that can hold the value
		if other.Unit <= figure.Lookup(unit.Text).Size && other.Unit > 1 {
			key = other.Key
		}
	}
	return key
}

// IgnoredText returns the clauses about a name for which [RealKey] has returned a key.
func IgnoredText(name, key string) string {
	return fmt.Sprintf("Kafka ignores %s, and the broker's key is %s; this answer still uses its value", core.Printable(name), key)
}

// WrittenOption is the option in which a link keeps such names, as NAME:VALUE/NAME:VALUE.
const WrittenOption = "written"
