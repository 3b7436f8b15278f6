package brief

// HarmlessLimit is the clause for a new size limit that no partition reaches within today's retention time.
type HarmlessLimit struct {
	IsNeverReached bool // nor within the new retention time, which may be longer
	IsRateKnown    bool // otherwise a topic may still be filling up

	followsCondition bool // the headline has [ifSteady] already
}

// Phrase returns the clause with its condition.
func (l HarmlessLimit) Phrase(w Words) Phrase {
	fact := w.Say("the size limit keeps today's retention")
	if l.IsNeverReached {
		fact = w.Say("the size limit deletes nothing")
	}
	switch {
	case l.IsRateKnown:
		return w.Say("at this throughput, %s", fact)
	case l.followsCondition:
		return w.Say("in that case, %s", fact)
	}
	return w.Join(" ", fact, ifSteady{})
}

// shareCondition keeps a headline from stating the condition of a size limit twice.
func (h *headline) shareCondition() {
	for i, clause := range h.clauses {
		if harmless, ok := clause.(HarmlessLimit); ok {
			_, harmless.followsCondition = h.condition.(ifSteady)
			h.clauses[i] = harmless
		}
	}
}
