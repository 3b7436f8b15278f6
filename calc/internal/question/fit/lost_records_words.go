package fit

import (
	"slices"

	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/internal/base/textfmt"
	"github.com/partsize/partsize/calc/internal/cluster"
	"github.com/partsize/partsize/calc/internal/markup/advice"
	"github.com/partsize/partsize/calc/internal/model/effect"
	"github.com/partsize/partsize/calc/internal/wording/brief"
	"github.com/partsize/partsize/calc/internal/wording/changes"
	"github.com/partsize/partsize/calc/internal/wording/explain"
	"github.com/partsize/partsize/calc/units"
)

// AddTo says what is deleted, and what the disks hold until then. A draft gets one [Cut]. disk is that of one broker. It and brokers are 0
// if they are unknown.
func (c Cut) AddTo(d *brief.Draft, brokers int, disk units.Bytes) {
	d.Shortened, d.ShortenedTo = c.Settings()
	c = c.Worded()
	var meanwhile brief.Part
	if c.Shrinks() {
		today := brief.StoredToday{Bytes: c.stored}
		if brokers > 0 {
			today.PerBroker = today.Bytes / units.Bytes(brokers)
			today.Exceeds = disk > 0 && today.PerBroker > disk
		}
		meanwhile = today
	}
	if c.isCompared {
		c.addToComparison(d)
	} else {
		causes := c.Causes()
		c.Limit().addTo(d, causes != nil)
		if causes != nil {
			d.Add(brief.Entry{Rank: brief.Loss, Alerts: []brief.Part{brief.DeletesRecords{}}, Causes: append(causes, meanwhile)})
			return
		}
	}
	d.Add(brief.Entry{Rank: brief.Risk, Says: meanwhile})
}

// Worded returns the cut without the losses by size limits that have a threshold.
func (c Cut) Worded() Cut {
	c.Topics = slices.Clone(c.Topics)
	for i := range c.Topics {
		c.Topics[i].Change = c.Topics[i].worded()
	}
	return c
}

// Limit returns what holds for all size limits that have a threshold.
func (c Cut) Limit() SizeLimit { return c.together().Limit }

// NamedLosses is the number of sentences of [Cut.Causes] that name their topics.
const NamedLosses = 3

// Causes says which records are deleted. Topics that lose the same ones share a sentence, and those beyond the third sentence are counted.
func (c Cut) Causes() (causes []brief.Part) {
	var clauses []string
	topics := map[string][]string{}
	for _, t := range c.Losses() {
		clause := t.clause()
		if topics[clause] == nil {
			clauses = append(clauses, clause)
		}
		topics[clause] = append(topics[clause], t.Name)
	}
	more := 0
	for i, clause := range clauses {
		switch {
		case i == 0:
			causes = append(causes, brief.DeletesRecordsOf{Topics: cluster.InWords(c.d, topics[clause]...), Loss: clause})
		case i < NamedLosses:
			causes = append(causes, brief.AlsoOf{Topics: cluster.InWords(c.d, topics[clause]...), Loss: clause})
		default:
			more += len(topics[clause])
		}
	}
	if more > 0 {
		causes = append(causes, brief.AlsoOf{Topics: textfmt.Count(more, "more topic", "more topics")})
	}
	return causes
}

func (t TopicCut) clause() string {
	if t.Wanted > 0 {
		return brief.KeptOnly{Kept: t.Kept, Wanted: t.Wanted}.Phrase(brief.Words{}).String()
	}
	return advice.LossClause(t.Effect)
}

// addToComparison needs fewer words than [Cut.Causes], because the question has both values of each setting.
func (c Cut) addToComparison(d *brief.Draft) {
	if c.deleted != nil {
		d.Add(brief.Entry{Rank: brief.Loss, Alerts: []brief.Part{changes.Deletes{Whole: c.deleted}}})
	}
	losses := c.Losses()
	simulated := slices.IndexFunc(c.Topics, func(t TopicCut) bool { return t.isSimulated })
	if simulated >= 0 && (losses == nil || len(losses) == 1 && losses[0].isSimulated) {
		own := c.Topics[simulated].Change
		own.Limit = c.Limit() // a default of the brokers also limits the other topics
		own.addTo(d)
		return
	}
	c.together().addCautions(d)
	losesToday := func(t TopicCut) bool {
		return t.Without("retention.ms").Without("retention.bytes").Loss == effect.Retained
	}
	if cut := cluster.DeltaOf(c.d); losses != nil && cut != nil && cut.Cut.From > 0 && !slices.ContainsFunc(losses, losesToday) {
		d.Add(brief.Entry{Rank: brief.Loss, Alerts: []brief.Part{brief.LaterLoss{At: cut.Cut.From, Loss: c.alert(losses)}}})
	} else if deletesNow := slices.ContainsFunc(losses, func(t TopicCut) bool { return !t.NoneIsOldEnough }); deletesNow {
		d.Add(brief.Entry{Rank: brief.Loss, Alerts: []brief.Part{c.alert(losses)}})
	} else if losses != nil {
		d.Add(laterLoss(c.alert(losses)))
	}
}

// together returns the worst effect, with the cautions of all topics.
func (c Cut) together() (all Change) {
	for _, t := range c.Topics {
		if all.Loss == t.Loss && all.Policy != t.Policy {
			all.Policy = effect.AnyPolicy
		}
		all.Effect = all.Or(t.Effect)
		all.AtCreation = all.AtCreation || t.AtCreation
		all.Limit = all.Limit.And(t.Limit)
		all.UnreachedTime = all.UnreachedTime || t.UnreachedTime
		all.SafeMetadata = all.SafeMetadata || t.SafeMetadata
	}
	return all
}

// alert returns what some topics lose. It needs no names if they are all of the baseline's topics.
func (c Cut) alert(losses []TopicCut) brief.Part {
	var names changes.Names
	var ages []units.Millis // beyond which each loses records; negative unless the retention time alone decides that
	var hasUnnamed, isCertain bool
	for _, t := range losses {
		age := t.Retention
		if t.Without("retention.ms").Loss == effect.Retained {
			age = units.Unlimited
		}
		names = append(names, core.Printable(t.Name))
		ages = append(ages, age)
		isCertain = isCertain || age < 0 || !cluster.RetentionAssumed(t.Topic)
		hasUnnamed = hasUnnamed || cluster.IsDiskUsage(t.Topic) || t.Name == cluster.DefaultTopic
	}
	sparesSome := slices.ContainsFunc(c.Topics, func(t TopicCut) bool {
		_, was := cluster.InBaseline(c.d, t.Topic)
		return was != nil && t.Loss != effect.Retained
	})
	hasOneAge := ages[0] >= 0 && slices.Min(ages) == slices.Max(ages)
	switch {
	case hasOneAge && len(names) == 1 && sparesSome && !hasUnnamed:
		return changes.DeletesOlder{Topic: names[0], Age: ages[0], IfAny: !isCertain}
	case hasOneAge && !isCertain:
		return explain.DeletesAnyOlder(ages[0])
	case hasOneAge && (hasUnnamed || !sparesSome):
		return explain.DeletesOlder(ages[0])
	case hasUnnamed:
		return brief.DeletesRecords{}
	}
	return changes.Deletes{Partly: names}
}

// laterLoss returns the entry for a loss with [Change.NoneIsOldEnough], which follows the headline.
func laterLoss(loss brief.Part) brief.Entry {
	return brief.Entry{Rank: brief.Loss, Says: explain.NoneIsOldEnough{Loss: loss}}
}
