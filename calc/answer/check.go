package answer

import (
	"cmp"

	"github.com/partsize/partsize/calc/internal/wording/brief"
)

// This file is the pass check, which takes a verdict through the [doubts].

// checkedAnswer is an answer on its way through the [doubts].
type checkedAnswer struct {
	job *job
	doubtSubject
	q          Question
	a          *Answer
	lengthened *job       // has the horizon that the verdict needs
	full       brief.Part // the volume that was measured as full, or nil
}

// check forecasts a question, and applies the doubts.
func (j *job) check(q Question) (*checkedAnswer, error) {
	lengthened, a, err := q.forecast(j)
	if err != nil {
		return nil, cmp.Or(j.ctx.Err(), err)
	}
	a.weighGaps()
	j.weighOutageOfSolution(q, a)
	return j.doubt(q, a, lengthened)
}

// checked is the [pass] that ends with the doubts.
func checked(j *job, q Question) (*Answer, error) {
	c, err := j.check(q)
	if err != nil {
		return nil, err
	}
	return c.a, nil
}

// doubt is [job.check] for a question that has its forecast. The error is that of the context.
func (j *job) doubt(q Question, a *Answer, lengthened *job) (*checkedAnswer, error) {
	c := &checkedAnswer{job: j, doubtSubject: q.forDoubts(j), q: q, a: a, lengthened: lengthened}
	for _, doubt := range doubts {
		if doubt.check != nil && c.omits[doubt.name] == "" {
			doubt.check(c)
		}
	}
	if !j.alive() {
		return nil, j.ctx.Err()
	}
	return c, nil
}

// draft returns the draft of the answer with all doubts.
func (c *checkedAnswer) draft() brief.Draft {
	d := c.a.accountedDraft(c.given)
	for _, doubt := range doubts {
		if doubt.weigh != nil && c.omits[doubt.name] == "" {
			doubt.weigh(c, &d)
		}
	}
	return d
}
