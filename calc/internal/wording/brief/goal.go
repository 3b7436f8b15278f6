package brief

import (
	"github.com/partsize/partsize/calc/internal/base/goal"
	"github.com/partsize/partsize/calc/internal/model/usage"
)

// Goal is the usage limit with its reason. Without a service, Ceiling is the zero value.
type Goal struct {
	Limit   goal.Limit
	Ceiling usage.Ceiling
}

// Phrase returns words such as "the limit is 80 %, because Aiven blocks writes at 95 %".
func (g Goal) Phrase(w Words) Phrase {
	c := g.Ceiling
	reason := w.Say("Kafka cannot write to a full disk")
	switch acts := (FullAt{Ceiling: c}); {
	case c.Percent > 0:
		reason = w.Join(", ", w.Say("%s at %d %%", acts.action(w, nil), c.Percent), proviso(c))
	case c.Free > 0:
		reason = w.Join(", ", w.Say("%s with less than %s free", acts.action(w, nil), c.Free), proviso(c))
	case goal.LimitAt(c.Advised) == g.Limit && g.Limit.Share < usage.DefaultMaxUsage:
		reason = w.Say("%s alerts above that", c.Service)
	}
	return w.Say("the limit is %s, because %s", g.Limit, reason)
}
