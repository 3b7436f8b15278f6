package scenario

import (
	"regexp"
	"strconv"
	"strings"
)

// The readers report what they leave out as warnings, in a fixed vocabulary. These patterns sort the warnings by what they
// mean for a verdict. A new warning that says "skipped" or "not applied" is a gap until harmlessWarning names it.
//
//text:no
var (
	// Kafka, the image or the chart leaves it out too, or it cannot make a disk fuller.
	harmlessWarning = anyOf(`ignores (it|them)`, `is ignored`, `is false`, `marked for deletion`, `replaces it`, `disables node pools`,
		`uses another configuration`, `last configuration in the log`, `moved or deleted`, `is not simulated`, `Kafka version`,
		`used as the name`, `dynamic broker config \S+ overrides`, `counters are not applied`, `byte order mark`, `this chart reads`)
	omissionWarning = anyOf(`skipped`, `not applied`, `not read`, `not among the files`, `unresolved`, `incomplete`, `truncated`, `is missing`,
		`\binvalid `, `is unknown`, `but the file lists`, `next page`, `Kustomiz.*; `, `is overridden by`, `add that file`, `covers only the brokers`,
		`reports the error`, `on more values`, `not shown`, `joined to the line above`, `, but (the value|broker) `, `the value \S+ of \S+ is used`,
		`configs of broker \d+ are used`, `only dynamic broker settings`, `not used in this result: .*(the traffic series|cordoned\.log\.dirs)`)
	capacityWarning = anyOf(`volume`, `persistence`, `[sS]torage`, `disk`)
	brokersWarning  = anyOf(`number of brokers and their volumes are unknown`, `^\S*([rR]eplicaCount|replicas|broker_nodes): .* not applied`)

	overrideWarning = regexp.MustCompile(`^(?:topic (\S+): )?([\w.]+)=(\S*) overrides the value (\S*) (?:from|in) `)
)

func anyOf(patterns ...string) *regexp.Regexp { return regexp.MustCompile(strings.Join(patterns, "|")) }

// disagreement reads a warning that one file overrides another. lowers reports that the other value may need more space.
func disagreement(warning string) (topic, key string, lowers, ok bool) {
	m := overrideWarning.FindStringSubmatch(warning)
	if m == nil {
		return "", "", false, false
	}
	now, errNow := strconv.ParseInt(m[3], 10, 64)
	was, errWas := strconv.ParseInt(m[4], 10, 64)
	grows := strings.Contains(m[2], "retention") || strings.Contains(m[2], "segment") || strings.Contains(m[2], "replication")
	return m[1], m[2], !grows || errNow != nil || errWas != nil || uint64(now) < uint64(was), true // -1 is unlimited
}
