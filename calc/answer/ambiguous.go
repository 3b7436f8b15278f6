package answer

import (
	"errors"
	"fmt"
	"slices"

	"github.com/partsize/partsize/calc/internal/load/scenario"
	"github.com/partsize/partsize/calc/internal/parse/gap"
	"github.com/partsize/partsize/calc/internal/wording/brief"
)

// otherMeanings returns a reading for each value that could mean something else, such as 10.000 msg/s.
func (j *job) otherMeanings(q Question, s *scenario.Scenario) (all []reading) {
	var w brief.Words
	for _, value := range s.Ambiguities() {
		ifSo := w.Say("if you mean %s", brief.AsTyped(value.Other...))
		if len(value.Other) > 1 {
			ifSo = w.Say("with the other meaning of %s", value.Text)
		}
		r := reading{
			apply: func(s *scenario.Scenario) *scenario.Scenario { return s.WithOtherMeaning(value) },
			gap:   gap.Gap{Missing: fmt.Sprintf("the meaning of %s", value.Text), Next: gap.Do("enter a value that has only one meaning")},
			ifSo:  ifSo, isUnlikely: true,
			guess: []brief.Part{w.Say("%s", value.Doubt)},
		}
		if len(value.Other) > 1 || !j.rejects(q, r, value.Other[0].Key) {
			all = append(all, r)
		}
	}
	return all
}

// rejects reports whether a setting is invalid under a reading, as a local retention above the total one is. Nobody means that.
func (j *job) rejects(q Question, r reading, key string) bool {
	again := j.again(q, r.of)
	_, _, err := again.question.forecast(again.job)
	invalid, isInvalid := errors.AsType[*Invalid](err)
	return isInvalid && slices.ContainsFunc(invalid.Problems, func(p Problem) bool { return p.Key == key })
}
