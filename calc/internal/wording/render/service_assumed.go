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
		if i := slices.IndexFunc(own.Fixes, func(fix brief.Fix) bool { return slices.Contains(fix.Settings, conf.ReadEdit(f.Key, f.Value)) }); i > 0 {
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
	for _, p := range append(conf.Edits{conf.ReadEdit(f.Key, f.Value)}, f.Also...) {
		_, isOption := provider.OptionOf(p.Target())
		isCount := settingOf(core.Assumption{Key: p.Target()}) == "partitions"
		i := slices.IndexFunc(c.Assumed, func(a core.Assumption) bool { return a.Key == p.Target() })
		switch {
		case i >= 0 && (isCount || slices.Contains([]string{"plan", "units", "brokers", "broker.size", "throughput"}, p.Target())):
			values = append(values, p.Target()+"="+c.Assumed[i].Value)
		case isOption && slices.ContainsFunc(c.Request.Given(), func(given conf.Edit) bool { return given.Key == p.Target() }):
			return nil
		case !isOption && p.Target() != "placement" && (f.Key != "brokers" || !isCount):
			return nil // more brokers come with a partition count only if none was specified
		}
	}
	return values
}
