package answer

import (
	"github.com/partsize/partsize/calc/conf"
	"github.com/partsize/partsize/calc/internal/load/scenario"
	"github.com/partsize/partsize/calc/internal/wording/brief"
)

// addOtherPlan says if a fix has more storage than today's plan of the service can have.
func addOtherPlan(d *brief.Draft, s *scenario.Scenario) {
	for _, key := range []string{"storage", "disk"} {
		for _, value := range d.Proposed(key) {
			if sentence := s.Offer().OtherPlanFor(conf.Edit{Key: key, Value: value}); sentence != "" {
				d.Say(brief.Warning, sentence)
				return
			}
		}
	}
}
