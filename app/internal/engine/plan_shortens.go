package engine

import (
	"cmp"
	"fmt"
	"strconv"
	"strings"

	"github.com/partsize/partsize/app/internal/view"
	"github.com/partsize/partsize/calc/link"
	"github.com/partsize/partsize/calc/units"
)

// warnOfShortened names the topics whose entered retention the solution for all topics would lower, before the user enters it.
func (j *job) warnOfShortened(v *view.PlanAnswer) {
	const mostNamed = 5
	if len(j.Plan.Topics) < 2 || j.Plan.ChosenRow() != view.ClusterRow || j.Plan.Baseline != nil { // the headline of a change names the loss
		return
	}
	var topics []string
	for _, solved := range v.Solved {
		row, key := view.ParseField(solved.Key)
		if row == view.ClusterRow {
			continue
		}
		topic := j.Plan.Topics[row] // if it is running, its own settings are only tried
		if entered := cmp.Or(topic.Today.Get(key), topic.Settings.Get(key)); lowersRetention(key, entered, solved.Value) {
			topics = append(topics, fmt.Sprintf("%s (now %s)", view.Clip(topic.Label()), view.Clip(entered)))
		}
	}
	if topics == nil {
		return
	}
	list := strings.Join(topics[:min(len(topics), mostNamed)], ", ")
	if len(topics) > mostNamed {
		list = fmt.Sprintf("%s and %s more", list, view.Number(len(topics)-mostNamed))
	}
	v.Notices = append(v.Notices, view.Noticef(view.Warning, "Using this answer shortens the retention of %s.", list))
}

// lowersRetention reports whether a key is a retention time or size, and a new value keeps less than the old one.
func lowersRetention(key, from, to string) bool {
	if !strings.Contains(key, "retention.") {
		return false
	}
	before, known := retentionValue(key, from)
	after, _ := retentionValue(key, to)
	return known && after >= 0 && (before == int64(units.Unlimited) || after < before)
}

// retentionValue returns the text of a field in Kafka's unit, or false if it has no valid value.
func retentionValue(key, text string) (n int64, valid bool) {
	read, err := link.ReadSetting(key, text)
	if err != nil {
		return 0, false
	}
	value, _ := link.Input(view.Pairs{{Key: read.Key, Value: read.Value}}).KafkaValue(key)
	n, err = strconv.ParseInt(value, 10, 64)
	return n, err == nil
}
