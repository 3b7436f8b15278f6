package advice

import (
	"fmt"
	"slices"

	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/internal/base/format"
	"github.com/partsize/partsize/calc/internal/base/textfmt"
	"github.com/partsize/partsize/calc/internal/model/effect"
	"github.com/partsize/partsize/calc/units"
)

// MostLosses is how many topics and ages an export names in one sentence.
const MostLosses = 10

// TopicLoss is the retained records that a change deletes from one topic. Its zero value promises no age.
type TopicLoss struct {
	Topic string // "" if it has no name
	lostAge
}

type lostAge struct {
	age      units.Millis // the new retention time; 0 unless a positive one deletes records
	isOnlyBy bool         // no other setting deletes newer records
}

// LossOf returns what a topic loses by an effect that deletes retained records.
func LossOf(topic string, e effect.Effect) TopicLoss {
	if !e.LosesBy("retention.ms") || e.Retention <= 0 {
		return TopicLoss{Topic: topic}
	}
	return TopicLoss{topic, lostAge{e.Retention, e.Without("retention.ms").Loss != effect.Retained}}
}

// LostRecords returns a noun phrase for the topics of each age, such as "records of topic orders that are older than 3 days".
// most limits the ages, and the names in each phrase.
func LostRecords(losses []TopicLoss, most int) (phrases []string) {
	var ages []lostAge
	topics := map[lostAge][]string{}
	for _, l := range losses {
		if topics[l.lostAge] == nil && len(ages) >= most {
			l.lostAge = lostAge{}
		}
		if topics[l.lostAge] == nil {
			ages = append(ages, l.lostAge)
		}
		topics[l.lostAge] = append(topics[l.lostAge], textfmt.Clip(core.Printable(l.Topic), 60))
	}
	for _, a := range ages {
		records := "records" //text:yes
		if names := topics[a]; !slices.Contains(names, "") {
			records = fmt.Sprintf(textfmt.Plural(len(names), "records of topic %s", "records of topics %s"), textfmt.And(textfmt.First(names, most)))
		}
		if a.isOnlyBy {
			records = fmt.Sprintf("%s that are older than %s", records, format.Duration(a.age))
		} else if a.age > 0 {
			records = fmt.Sprintf("%s that are older than %s, and also newer ones", records, format.Duration(a.age))
		}
		phrases = append(phrases, records)
	}
	return phrases
}
