package brief

import (
	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/units"
)

// SafeIfAsProperty is the verdict on a retention of the metadata that only a broker's property shows. A negative one is unlimited.
type SafeIfAsProperty units.Millis

// Phrase returns the sentence.
func (retention SafeIfAsProperty) Phrase(w Words) Phrase {
	if retention < 0 {
		return w.Say("remote data is safe only if %s has an unlimited retention", core.MetadataTopicName)
	}
	return w.Say("remote data is safe only if %s has a retention of %s", core.MetadataTopicName, units.Millis(retention))
}

// PropertyOnlyCreates is the reason for [SafeIfAsProperty].
type PropertyOnlyCreates struct{}

// Phrase returns the sentence.
func (PropertyOnlyCreates) Phrase(w Words) Phrase {
	return w.Say("that value is from the broker's rlmm.config property, which does not change an existing topic")
}
