package render

import (
	"slices"

	"github.com/partsize/partsize/calc"
	"github.com/partsize/partsize/calc/internal/wording/brief"
	"github.com/partsize/partsize/calc/provider"
)

// assumedVerdict is a verdict that holds only for what Partsize has assumed about the order.
type assumedVerdict struct {
	assuming brief.Assuming
	verdict  brief.Part
}

// Phrase returns words such as "assuming units=1, Azure Event Hubs Standard throttles the producers".
func (v assumedVerdict) Phrase(w brief.Words) brief.Phrase {
	return w.Say("%s, %s", v.assuming, v.verdict)
}

// blameAssumption names an assumed plan, number of units or number of brokers in the headline, if the service accepts the input with
// another. The fix that changes it then comes first.
func (c *Service) blameAssumption(own *brief.Entry) {
	if !c.Breach() || own.Headline.Verdict == nil {
		return
	}
	for _, f := range c.Decides.Fixes {
		changed, values := c.Request, c.assumptionsChangedBy(f)
		if values == nil || changed.Apply(f) != nil || c.breachesOther(changed) {
			continue
		}
		own.Headline.Verdict = assumedVerdict{brief.Assuming{Values: values}, own.Headline.Verdict}
		if i := slices.IndexFunc(own.Fixes, func(fix brief.Fix) bool { return slices.Contains(fix.Settings, f.Key+"="+f.Value) }); i > 0 {
			own.Fixes = slices.Concat(own.Fixes[i:i+1], own.Fixes[:i], own.Fixes[i+1:])
		}
		return
	}
}

// assumptionsChangedBy returns the assumed plan, units and brokers that a fix replaces, as key=value. It returns nil if the fix
// deletes records, or changes anything that the user has specified.
func (c *Service) assumptionsChangedBy(f provider.Fix) (values []string) {
	if f.Loses || len(f.Unset) > 0 {
		return nil
	}
	for _, p := range append([]calc.Pair{{Key: f.Key, Value: f.Value}}, f.Also...) {
		_, isOption := provider.OptionOf(p.Key)
		i := slices.IndexFunc(c.Assumed, func(a calc.Assumption) bool { return a.Key == p.Key })
		switch {
		case i >= 0 && slices.Contains([]string{"plan", "units", "brokers"}, p.Key):
			values = append(values, p.Key+"="+c.Assumed[i].Value)
		case isOption && slices.ContainsFunc(c.Request.Given(), func(given calc.Pair) bool { return given.Key == p.Key }):
			return nil
		case !isOption && p.Key != "placement" && (f.Key != "brokers" || settingOf(calc.Assumption{Key: p.Key}) != "partitions"):
			return nil // more brokers come with a partition count only if none was specified
		}
	}
	return values
}
