package fit

import (
	"github.com/partsize/partsize/calc/internal/cluster"
	"github.com/partsize/partsize/calc/internal/load/scenario"
	"github.com/partsize/partsize/calc/internal/question/why"
	"github.com/partsize/partsize/calc/internal/wording/brief"
	"github.com/partsize/partsize/calc/internal/wording/explain"
	"github.com/partsize/partsize/calc/units"
)

// AddExpiredInLog adds the topics whose records were already expired when they were written, as a broker's log shows. For the
// selected topic, that is the answer.
func AddExpiredInLog(d *brief.Draft, s *scenario.Scenario, o scenario.Omissions) {
	behind := map[string]units.Millis{}
	for _, f := range s.Input.Inventory.Files {
		if f.Document == nil || f.Document.Config == nil {
			continue
		}
		for _, e := range f.Document.Config.Read.Events {
			behind[e.Topic] = max(behind[e.Topic], units.Millis(e.ExpiredAge))
		}
	}
	for i := range o.Description.Topics {
		t := &o.Description.Topics[i]
		if i == o.Selected && behind[t.Name] == 0 && !t.HasThroughput() && len(s.Input.Settings) == 0 {
			addLoggedReason(d, s, t.Name)
		}
		if behind[t.Name] == 0 || o.Selected >= 0 && i != o.Selected {
			continue
		}
		fact := explain.OldTimestamps{Behind: behind[t.Name], Retention: cluster.LogOf(o.Description, t).RetentionMs}
		switch stamp, _ := o.Description.TopicInput(t).KafkaValue("message.timestamp.type"); {
		case fact.Retention < 0 || stamp == "LogAppendTime": // the settings have changed since
		case i == o.Selected:
			e := inPlaceOfAnswer(d, brief.Loss, fact)
			e.Causes = fact.Explain(d.Words()).Causes
			e.Refutes = brief.ItsCause | brief.ItsFindings | brief.ItsFixes
			e.Next = []brief.Step{{Type: "partsize scan", For: "the deletions in the log"}}
			d.Add(e)
		default:
			d.Add(brief.Entry{Rank: brief.Loss, Says: brief.OfTopic{Name: t.Name, Fact: fact}})
		}
	}
}

// addLoggedReason answers with the reason for a topic's deletions, if a broker's log has one.
func addLoggedReason(d *brief.Draft, s *scenario.Scenario, topic string) {
	if fact, logged := why.LoggedDeletion(s.Input.Inventory, topic); logged {
		e := inPlaceOfAnswer(d, brief.Cause, fact)
		e.Causes = fact.Explain(d.Words()).Causes
		e.Says = d.Answer().Headline
		e.Refutes = brief.ItsCause
		d.Add(e)
	}
}
