package render

import (
	"cmp"
	"slices"

	"github.com/partsize/partsize/calc/conf"
	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/internal/base/format"
	"github.com/partsize/partsize/calc/internal/wording/brief"
	"github.com/partsize/partsize/calc/provider"
)

// Service is the result of checking topics against one service, or against all.
type Service struct {
	Request   provider.Request
	Internal  []string    // internal topics, which are not checked
	PerBroker brief.Usage // the conditions of a broker's usage, such as a lost broker; it has no amount
	Assumed   []core.Assumption
	Warnings  []string

	// Rows is the result for all services. The fields below it are for one.
	Rows     []provider.Row
	Verdicts []provider.Verdict
	Decides  provider.Verdict
	Account  *provider.Account   // nil if the plan reserves no storage
	Usage    *provider.DiskUsage // nil if the plan has no disk or the usage is unknown
	Disk     *provider.Disk      // nil unless the service's cleanup was simulated

	// Disks is the answer of the question about the disks, with the conditions and the fixes that a check shares. It is empty unless
	// they are too full.
	Disks brief.Entry

	// UsesGrowth reports that the disks were also judged with disk.growth. Grown is then the fullest with that, for one service.
	UsesGrowth bool
	Grown      *brief.Usage

	// PriceOf returns what a fix costs, such as a part of the retention time or many remote segments, or else nil. It may be nil.
	PriceOf func(provider.Fix) brief.Part
	// PeakWith is the effect of some settings on the brokers' disks in another question, or "". That question may know more than a check,
	// such as the end of a load. It may be nil.
	PeakWith func(settings conf.Edits) (effect string, isFull bool)
	// IsUnreached reports whether a fix sets a size limit that no partition reaches at the specified throughput. It may be nil.
	IsUnreached func(provider.Fix) bool
}

// Breach reports whether a rule is violated.
func (c *Service) Breach() bool {
	return c.Rows == nil && c.Decides.Breach() || slices.ContainsFunc(c.Rows, func(r provider.Row) bool { return r.Verdict.Breach() })
}

// BreaksOtherRule reports whether a rule is violated that is not about the usage of a disk.
func (c *Service) BreaksOtherRule() bool {
	return slices.ContainsFunc(c.Verdicts, func(v provider.Verdict) bool {
		return v.Breach() && !c.aboutDisk(v) && !c.aboutSteps(v) && !c.aboutInstance(v)
	})
}

// aboutSteps reports whether a verdict is that autoscaling does not provide enough space.
func (c *Service) aboutSteps(v provider.Verdict) bool {
	rule, ok := c.Request.Service.RuleOf(v.Rule)
	return ok && rule.Staircase != nil && v.Effect != provider.Refused
}

// DecidesOnUsage reports whether the deciding verdict is about the usage of a broker's disk, if it objects at all.
func (c *Service) DecidesOnUsage() bool {
	return c.Decides.Effect >= provider.Noted && c.Decides.Effect != provider.Unknown || c.aboutDisk(c.Decides) || c.aboutSteps(c.Decides)
}

// WithoutFullDisk returns the check of disks that are known to hold their data. The rules start every topic from empty, so they may see
// autoscaling fall behind where it has long caught up. summary replaces their violations.
func (c *Service) WithoutFullDisk(summary string) *Service {
	without := *c
	without.Verdicts = slices.DeleteFunc(slices.Clone(c.Verdicts), func(v provider.Verdict) bool { return v.Breach() && (c.aboutDisk(v) || c.aboutSteps(v)) })
	if len(without.Verdicts) == len(c.Verdicts) {
		return c
	}
	if !slices.ContainsFunc(without.Verdicts, func(v provider.Verdict) bool { return v.Breach() }) {
		without.Verdicts = append(without.Verdicts, provider.Verdict{Service: c.Decides.Service, Plan: c.Decides.Plan, Effect: provider.Accepted, Sentence: summary})
	}
	without.Decides = provider.Decide(without.Verdicts)
	return &without
}

// ObjectsToUsage reports whether the deciding verdict is that a broker's disk is too full.
func (c *Service) ObjectsToUsage() bool {
	return c.Decides.Effect < provider.Noted && c.aboutDisk(c.Decides)
}

// BlocksAtThreshold reports whether the deciding verdict is that the service blocks writes, because a broker's disk is too full.
func (c *Service) BlocksAtThreshold() bool {
	return c.Rows == nil && c.Decides.Effect == provider.Blocked && c.aboutDisk(c.Decides) && c.Request.Limits().Ceiling.IsThreshold()
}

// Source names the document of the deciding rule, and the day on which it was checked.
func (c *Service) Source() string { return sourceOf(c.Decides) }

// With returns the check with a violation that the rules of the service do not see. It replaces their milder verdicts on the usage.
func (c *Service) With(breach provider.Verdict) *Service {
	if slices.ContainsFunc(c.Verdicts, func(v provider.Verdict) bool { return v.Breach() && v.Rule == breach.Rule }) {
		return c
	}
	with := *c
	if len(c.Request.Service.Plans) > 0 {
		breach.Plan = c.Request.Plan().ID
	}
	with.Verdicts = append(slices.DeleteFunc(slices.Clone(c.Verdicts), func(v provider.Verdict) bool {
		return isSummary(v) || !v.Breach() && (c.aboutDisk(v) || c.aboutInstance(v))
	}), breach)
	with.Decides = provider.Decide(with.Verdicts)
	return &with
}

// FreesSpace reports whether the disk of an instance reaches a threshold at which the service deletes data sooner than usual.
func (c *Service) FreesSpace() bool {
	return c.aboutInstance(c.Decides) && (c.Decides.Effect == provider.Advised || c.Decides.Effect == provider.Lost)
}

// Headline names the service and the overall result.
func (c *Service) Headline() string {
	return PlanName(c.Request.Service, c.Request.Plan().Name) + ": " + outcome(c.Decides.Effect, c.Assumed)
}

// JSON returns the result as partsize-check/1 or partsize-check-all/1.
func (c *Service) JSON(breach bool) ([]byte, error) {
	if c.Rows != nil {
		return format.IndentedJSON(c.tableJSON(breach))
	}
	return format.IndentedJSON(c.resultJSON(breach))
}

// Summary returns the headline and the deciding verdict.
func (c *Service) Summary() string { return c.Headline() + ". " + explanation(c.Decides) }

// explanation returns the sentences of a verdict that its headline does not repeat.
func explanation(v provider.Verdict) string {
	if _, _, details := v.Parts(); details != "" && v.Effect == provider.Accepted {
		return details
	}
	return v.Sentence
}

// Units returns the family of units that the verdicts use: that of the reserved storage, or else that of the disk.
func (c *Service) Units() format.Units {
	disk, storage := c.Request.GivenDisk(), c.Request.GivenStorage()
	ofTopic := UnitsOfTopics(&c.Request)
	switch {
	case c.Account != nil && c.Account.Admits():
		return format.UnitsOf(cmp.Or(storage, disk), ofTopic)
	case c.Request.Service.Fills:
		return format.UnitsOf(disk, ofTopic)
	}
	return format.UnitsOf(cmp.Or(disk, storage), ofTopic)
}
