package engine

import (
	"strings"

	"github.com/partsize/partsize/app/internal/view"
	"github.com/partsize/partsize/calc/answer"
	"github.com/partsize/partsize/calc/link"
	"github.com/partsize/partsize/calc/units"
)

func init() { handle(view.MeasuredPanel, (*job).measured) }

// rateSetting returns a throughput as a value of a setting: per second, or per day if it is very low.
func rateSetting(sizeUnits answer.Units, rate units.Rate) string {
	perSecond := float64(rate.Amount()) * float64(units.Second) / float64(max(rate.Per(), 1))
	text := sizeUnits.Size(units.Bytes(perSecond)) + "/s"
	if perSecond < 100 {
		text = sizeUnits.Size(units.Bytes(perSecond*86400)) + "/d"
	}
	return strings.Join(strings.Fields(text), "")
}

func (j *job) measured() (rates view.Pairs) {
	a := &j.run().Answer
	if !a.Scenario.Input().HasThroughput() {
		return nil
	}
	rate, units := a.Scenario.TopicRate(), answer.UnitsOf(a)
	return rates.With("topic.produce", rateSetting(units, rate)).With("produce", rateSetting(units, rate.Scaled(1, a.Scenario.Partitions())))
}

// inferredRate returns the throughput that the measured size of a topic implies, as a value of topic.produce, or "".
func (j *job) inferredRate(topic string) string {
	state := link.State{Settings: link.Input(j.Settings), Options: j.Options}.WithTopicNamed(topic)
	if state.Settings.HasThroughput() {
		return ""
	}
	text, _ := j.topicOf(j.load(state.Entered(), state.Options.Without(link.MoreTopics))).Given("topic.produce")
	if rate, err := units.ParseRate(text); err == nil {
		return rateSetting(answer.DecimalUnits(), rate)
	}
	return ""
}
