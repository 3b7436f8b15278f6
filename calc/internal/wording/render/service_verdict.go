package render

import (
	"github.com/partsize/partsize/calc/internal/wording/brief"
	"github.com/partsize/partsize/calc/provider"
)

// serviceVerdict is what a service does with the input.
type serviceVerdict struct {
	effect  provider.Effect
	service string
	quotes  bool // the fact is a sentence of the service's rule
}

var serviceVerdicts = map[provider.Effect]string{
	provider.Refused:  "%s rejects this input",
	provider.Blocked:  "%s blocks writes",
	provider.Lost:     "%s deletes records early",
	provider.Outgrown: "%s enlarges the disks too slowly",
	provider.Slowed:   "%s throttles the producers",
	provider.Changed:  "%s overrides a setting",
	provider.Ignored:  "%s ignores a setting",
	provider.Advised:  "%s advises against this",
	provider.Accepted: "%s accepts this input",
}

// Phrase returns words such as "Amazon MSK Express rejects this input:".
func (v serviceVerdict) Phrase(w brief.Words) brief.Phrase {
	verdict := w.Say(serviceVerdicts[v.effect], v.service)
	if v.quotes {
		return w.Say("%s.", verdict)
	}
	return w.Say("%s:", verdict)
}
