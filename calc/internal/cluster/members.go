package cluster

// HasMember reports whether a name is that of one of a topic's numbered copies.
func HasMember(t *Topic, name string) bool { return t.hasMember(name) }
