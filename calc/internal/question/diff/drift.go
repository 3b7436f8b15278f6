package diff

import (
	"fmt"
	"slices"
	"strconv"
	"strings"

	"github.com/partsize/partsize/calc/conf"
	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/internal/base/textfmt"
	"github.com/partsize/partsize/calc/internal/load/pullrequest"
	"github.com/partsize/partsize/calc/internal/question/fit"
)

// This file names the values in which the running cluster differs from the old files.

// difference is a setting whose running value is Before, and whose value in the old files is After.
type difference struct {
	topic *Topic // nil for a default of the brokers
	Setting
}

// namedDifferences is how many a finding names. Each further one gets a warning.
const namedDifferences = 3

// findDifferences compares the old files with the running cluster.
func (r *Result) findDifferences(topics []Topic) {
	r.compareWithFiles(&r.defaults, nil, r.change.Drift.Brokers)
	for i := range topics {
		r.compareWithFiles(&topics[i], &topics[i], r.change.Drift.Topics[topics[i].Name])
	}
	for _, d := range r.differences[min(len(r.differences), namedDifferences):] {
		r.Warnings = append(r.Warnings, fmt.Sprintf("the cluster differs from the old files: %s", d.text(core.Printable)))
	}
}

// compareWithFiles notes the values of the old files that give a topic another config. named is that of their differences.
func (r *Result) compareWithFiles(t, named *Topic, values []pullrequest.Declared) {
	if len(values) == 0 || t.before == nil {
		return
	}
	for _, s := range changedSettings(t.before, t.before.with(values)) {
		r.differences = append(r.differences, difference{named, s})
	}
	applied := t.before.with(slices.DeleteFunc(slices.Clone(values), func(v pullrequest.Declared) bool { return v.IsIgnored }))
	if t.after != nil && t.loss() == "" && applied.problems == nil && fit.Deletes(t.before.log, t.logAfter()) == "" {
		r.cutsOldFiles = r.cutsOldFiles || fit.Deletes(applied.log, t.logAfter()) != ""
	}
}

// with returns the topic with other values.
func (s *state) with(values []pullrequest.Declared) *state {
	other := *s
	for _, v := range values { // their readers have validated them
		switch conf.IDOf(v.Key) {
		case conf.Partitions:
			other.Partitions, _ = strconv.Atoi(v.Value)
		case conf.ReplicationFactor:
			other.Replication, _ = strconv.Atoi(v.Value)
		default:
			_ = other.input.Set(v.Key, v.Value)
		}
	}
	other.config = resolve(other.input)
	return &other
}

// text returns words such as "retention.ms of orders is 7 d, not 30 d".
func (d difference) text(q quote) string {
	running, declared := d.readable()
	if d.topic == nil {
		return fmt.Sprintf("the default %s is %s, not %s", q(d.Key), q(running), q(declared))
	}
	return fmt.Sprintf("%s of %s is %s, not %s", q(d.Key), q(d.topic.Name), q(running), q(declared))
}

// differenceFinding names the first differences, or returns "".
func (r *Result) differenceFinding(q quote) string {
	if r.differences == nil {
		return ""
	}
	var texts []string
	for _, d := range r.differences {
		texts = append(texts, d.text(q))
	}
	finding := fmt.Sprintf("The comparison starts from the cluster, which differs from the old files: %s.", strings.Join(textfmt.First(texts, namedDifferences), "; "))
	if r.cutsOldFiles {
		return textfmt.Sentences(finding, "If the old files have been applied since, the change deletes records.")
	}
	return finding
}
