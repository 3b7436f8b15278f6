package cluster

// AppliesTo reports whether the step changes the settings of a topic.
func (s Set) AppliesTo(t *Topic) bool { return s.Topic == "" || names(s.Topic, t) }
