package cluster

import (
	"slices"
	"strconv"
	"strings"
)

// This file says which of the numbered topics of a description a step applies to.

// isNameOf reports whether a name is that of a topic, of its group of numbered topics, or of one topic in a group.
func isNameOf(name string, t *Topic) bool {
	return name == t.Name || name != "" && name == t.group || HasMember(t, name)
}

// HasMember reports whether a name is that of one of the numbered topics.
func HasMember(t *Topic, name string) bool {
	number, found := strings.CutPrefix(name, t.Name+"-")
	n, _ := strconv.Atoi(number)
	return found && t.Count > 1 && 1 <= n && n <= t.Count && number == strconv.Itoa(n)
}

// changedTopic returns the topic whose throughput or settings a step changes. It is "" for all topics, and for other steps.
func (c Change) changedTopic() string {
	switch do := c.Do.(type) {
	case Traffic:
		return do.Topic
	case Set:
		return do.Topic
	}
	return ""
}

// separateNumbered lists the numbered topics one by one if a step changes only one of them, because a group is simulated once.
func (d *Description) separateNumbered() {
	isSingledOut := func(t Topic) bool {
		return t.Count > 1 && t.Count <= maxTopics && slices.ContainsFunc(d.Changes, func(c Change) bool { return HasMember(&t, c.changedTopic()) })
	}
	if !slices.ContainsFunc(d.Topics, isSingledOut) {
		return
	}
	var topics []Topic
	for _, t := range d.Topics {
		if !isSingledOut(t) || len(topics) > maxTopics { // the validation reports too many
			topics = append(topics, t)
			continue
		}
		for one := range (&Description{Topics: []Topic{t}}).each {
			topics = append(topics, *one)
		}
	}
	d.Topics = topics
}
