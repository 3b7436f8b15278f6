package view

import (
	"cmp"
	"slices"

	"github.com/partsize/partsize/calc"
	"github.com/partsize/partsize/calc/link"
)

// DefaultLink is the fragment of the Partition view with Kafka's defaults. An address without a fragment is the
// start page.
const DefaultLink = "v=1"

var settings = calc.Settings()

// Entered returns all settings that the user entered. Unlike [link.State.Pairs], it keeps those that equal Kafka's
// default: the brokers may have another one, so an export must include them.
func Entered(s link.State) Pairs {
	pairs := s.Pairs()
	for i := range settings {
		key := settings[i].Key
		if value, given := s.Settings.Given(key); given && len(pairs.Only(key)) == 0 {
			pairs = append(pairs, Pair{Key: key, Value: value})
		}
	}
	return pairs
}

// Fragment returns the link to a state, without the #. It is never empty.
func Fragment(s link.State) string {
	return cmp.Or(link.Encode(slices.Concat(s.Options, Entered(s))), DefaultLink)
}

// WrittenPlanPanel calls [WritePlan] for the request's plan.
var WrittenPlanPanel = Panel[WrittenPlan]{Name: "plan-written", Background: true, Quiet: true}

// WrittenPlan is a plan as a file and as a fragment.
type WrittenPlan struct{ File, Link string }

// WritePlan writes a plan without files.
func WritePlan(d Document) WrittenPlan {
	return WrittenPlan{string(EncodeDocument(d)), Fragment(LinkOfDocument(d))}
}
