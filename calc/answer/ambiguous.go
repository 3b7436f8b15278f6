package answer

import (
	"fmt"

	"github.com/partsize/partsize/calc/internal/load/scenario"
	"github.com/partsize/partsize/calc/internal/parse/gap"
	"github.com/partsize/partsize/calc/internal/wording/brief"
)

// otherMeanings returns a reading for each value that could mean something else, such as 10.000 msg/s.
func otherMeanings(s *scenario.Scenario) (all []reading) {
	var w brief.Words
	for _, value := range s.Ambiguities() {
		ifSo := w.Say("if you mean %s", arguments(value.Other))
		if len(value.Other) > 1 {
			ifSo = w.Say("with the other meaning of %s", value.Text)
		}
		all = append(all, reading{
			apply: func(s *scenario.Scenario) *scenario.Scenario { return s.WithOtherMeaning(value) },
			gap:   gap.Gap{Missing: fmt.Sprintf("the meaning of %s", value.Text), Next: gap.Do("enter a value that has only one meaning")},
			ifSo:  ifSo, isUnlikely: true,
			guess: []brief.Part{w.Say("%s", value.Doubt)},
		})
	}
	return all
}
