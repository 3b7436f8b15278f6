package answer

import (
	"sync"

	"github.com/partsize/partsize/calc/internal/load/scenario"
	"github.com/partsize/partsize/calc/internal/wording/brief"
)

// This file has the one list of doubts. Every question gets all of them, unless its [subject] omits one by name and says why.

// doubtName names a row of [doubts].
type doubtName int

const (
	otherReadings doubtName = iota
	fullVolume
	measuredRange
	onePartition
	sharedVolume
	evenSpread
	uploadQuota
	shortRetention
	runningGaps
	metadataRisk
	unevenDisks
)

// doubt checks whether something that the figures leave out would change an answer. It has one of the two functions.
type doubt struct {
	name  doubtName
	check func(*doubted)               // can change the exit code
	weigh func(*doubted, *brief.Draft) // runs only if somebody reads the first screen
}

// doubts are applied in this order. The list is set in init, because a doubt may ask a question.
var doubts []doubt

func init() {
	doubts = []doubt{
		{name: otherReadings, check: func(c *doubted) { c.weighReadings(c.q, c.a, c.given.in, c.readings) }},
		{name: fullVolume, check: func(c *doubted) { c.full = c.fullVolume() }},
		{name: measuredRange, check: func(c *doubted) { c.a = c.lengthened.withRange(c.q, c.a, c.full) }},
		{name: onePartition, check: func(c *doubted) { c.doubtOnePartition(c.q, c.a) }},
		{name: sharedVolume, check: func(c *doubted) {
			if !c.doubtSharedVolume(c.q, c.a) && c.a.solution != nil {
				c.noteSharedVolume(c.a)
			}
		}},
		{name: evenSpread, check: func(c *doubted) { c.doubtEvenSpread(c.q, c.a, scenario.Plan{OneTopic: c.plan.OneTopic}) }},
		{name: uploadQuota, check: func(c *doubted) { c.a.addUploads(c.q.uploads(c.job, c.a)) }},
		{name: shortRetention, weigh: func(c *doubted, d *brief.Draft) {
			if c.a.solution == nil || c.a.solvesHardware() { // the other solutions change what a topic keeps
				addMissedRetention(d, c.job, c.q, c.plan)
			}
		}},
		{name: runningGaps, weigh: func(c *doubted, d *brief.Draft) { c.a.weighRunningGaps(d, c.job) }},
		{name: metadataRisk, weigh: func(c *doubted, d *brief.Draft) {
			changed, _ := c.afterChange(c.q)
			addMetadataRisk(d, changed)
		}},
		{name: unevenDisks, weigh: func(c *doubted, d *brief.Draft) { c.a.addUnevenDisks(d, c.job, c.q) }},
	}
}

// subject is what the doubts need to know about a question.
type subject struct {
	given    given
	plan     scenario.Plan
	readings func(*scenario.Scenario) []reading // those that only this question has; may be nil
	omits    omitted
}

// omitted has the reason for each doubt that a question omits. A doubt without a reason is applied.
type omitted map[doubtName]string

// doubted is an answer on its way through the [doubts].
type doubted struct {
	*job
	subject
	q          Question
	a          *Answer
	lengthened *job       // has the horizon that the verdict needs
	full       brief.Part // the volume that was measured as full, or nil
}

// checked forecasts a question, and applies the doubts that can change the exit code.
func (j *job) checked(q Question) (*doubted, error) {
	lengthened, a, err := q.forecast(j)
	if err != nil {
		return nil, err
	}
	return j.doubt(q, a, lengthened), nil
}

// doubt is [job.checked] for a question that has its forecast.
func (j *job) doubt(q Question, a *Answer, lengthened *job) *doubted {
	c := &doubted{job: j, subject: q.forDoubts(j), q: q, a: a, lengthened: lengthened}
	for _, doubt := range doubts {
		if doubt.check != nil && c.omits[doubt.name] == "" {
			doubt.check(c)
		}
	}
	return c
}

// draft returns the draft of the answer with all doubts.
func (c *doubted) draft() brief.Draft {
	d := c.a.accountedDraft(c.given)
	for _, doubt := range doubts {
		if doubt.weigh != nil && c.omits[doubt.name] == "" {
			doubt.weigh(c, &d)
		}
	}
	return d
}

// judge returns the checked answer to a question. Its first screen is made once somebody reads that.
func (j *job) judge(q Question) (*Answer, error) {
	c, err := j.checked(q)
	if j.ctx.Err() != nil {
		return nil, j.ctx.Err()
	}
	if err != nil {
		return nil, err
	}
	return c.ranked(), nil
}

// ranked returns the answer with the functions that make its first screen.
func (c *doubted) ranked() *Answer {
	c.a.ranked = sync.OnceValues(func() (brief.Draft, *brief.Brief) {
		d := c.draft()
		b := withPricedFixes(c.q.rank(c.job, c.a, &d))
		return d, b
	})
	c.a.brief = func() *brief.Brief {
		_, b := c.a.ranked()
		return b
	}
	return c.a
}
