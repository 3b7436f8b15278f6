package why

import (
	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/internal/model/outcome"
	"github.com/partsize/partsize/calc/internal/model/present"
)

// Unexplained reports whether the settings of a simulated topic cannot explain its measured size, or the age of its oldest record.
func Unexplained(a *core.Answer) bool {
	t := &Topic{Outcome: outcome.OfSettings(a.Scenario), Age: present.Age(a.Scenario.Input())}
	return t.mostAge() > 0 || t.mostSize() > 0
}
