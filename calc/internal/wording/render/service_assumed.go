package render

import (
	"slices"

	"github.com/partsize/partsize/calc/conf"
	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/internal/wording/brief"
	"github.com/partsize/partsize/calc/provider"
)

// leadWithNeed replaces a violation in the headline by the order that the topics need, if the service accepts them once only assumed
// values are changed. The violation becomes the cause, and the fix for it comes first.
func (c *Service) leadWithNeed(own *brief.Entry) {
	if !c.Breach() || own.Headline.Verdict == nil {
		return
	}
	for _, f := range c.Decides.Fixes {
		changed, assumed := c.Request, c.assumptionsChangedBy(f)
		if assumed == nil || changed.Apply(f) != nil || c.breachesOther(changed, false) {
			continue
		}
		w := brief.Words{Units: c.Units()}
		if c.aboutDisk(c.Decides) { // the question is whether the specified disks fit, and the fix adds more brokers than the minimum
			own.Headline.Verdict = w.Say("%s, %s", brief.Assuming{Values: assumed[:1]}, own.Headline.Verdict)
		} else {
			own.Causes = slices.Insert(own.Causes, 0, brief.Part(w.Say("%s, %s", brief.Assuming{Values: assumed}, own.Headline)))
			own.Headline = brief.Finding{Fact: brief.OnService{Service: c.Request.Service.Name, Fact: brief.Needs{Settings: brief.Arguments(c.fix(f).Settings)}}}
		}
		if i := slices.IndexFunc(own.Fixes, func(fix brief.Fix) bool { return slices.Contains(fix.Settings, f.Main) }); i > 0 {
			own.Fixes = slices.Concat(own.Fixes[i:i+1], own.Fixes[:i], own.Fixes[i+1:])
		}
		return
	}
}

// assumptionsChangedBy returns the assumed values of the order that a fix replaces, as key=value. It returns nil if the fix
// deletes records, or changes anything that the user has specified.
func (c *Service) assumptionsChangedBy(f provider.Fix) (values []string) {
	if f.Loses || len(f.Unset) > 0 {
		return nil
	}
	for _, p := range f.Edits() {
		_, isOption := provider.OptionOf(p.Key)
		isCount := p.Sets(conf.Partitions)
		i := slices.IndexFunc(c.Assumed, func(a core.Assumption) bool { return a.Key == p.Target() })
		switch {
		case i >= 0 && (isCount || slices.Contains([]string{"plan", "units", "brokers", "broker.size", "throughput"}, p.Key)):
			values = append(values, p.Target()+"="+c.Assumed[i].Value)
		case isOption && c.Request.Given().Has(p.Key):
			return nil
		case !isOption && p.Key != "placement" && (!f.Main.SetsUnnamed(conf.Brokers) || !isCount):
			return nil // more brokers come with a partition count only if none was specified
		}
	}
	return values
}
