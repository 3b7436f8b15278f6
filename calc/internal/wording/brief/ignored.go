package brief

// IgnoredKey is a name that looks like a broker's setting, but that Kafka does not have.
type IgnoredKey struct {
	Typed, Real string
	Applied     bool // the figures use its value
}

// Phrase returns words such as "Kafka ignores log.retention.days: the real key is log.retention.hours".
func (k IgnoredKey) Phrase(w Words) Phrase {
	return w.Say("Kafka ignores %s: the real key is %s", k.Typed, k.Real)
}

// OfFigures qualifies an answer that has used the value. Otherwise it is empty.
func (k IgnoredKey) OfFigures(w Words) Phrase {
	if k.Applied {
		return w.Say("the figures hold only once you set %s", k.Real)
	}
	return Phrase{}
}

// OfLog says what the name means for a log that somebody has observed.
func (k IgnoredKey) OfLog(w Words) Phrase {
	return w.Say("a broker starts with this line, but keeps its default. That probably explains what you see. "+
		"Setting %s can delete the records that are stored today", k.Real)
}
