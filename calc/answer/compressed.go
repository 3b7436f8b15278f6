package answer

import (
	"fmt"

	"github.com/partsize/partsize/calc"
	"github.com/partsize/partsize/calc/internal/cluster"
	"github.com/partsize/partsize/calc/internal/question/fit"
	"github.com/partsize/partsize/calc/internal/wording/brief"
)

// addCompressed gives the other meaning of a throughput in bytes beside a compression ratio, and for one topic its result.
func addCompressed(d *brief.Draft, j *job, q Question, all *cluster.Description) {
	written, setting := fit.Compressed(all)
	if written == "" {
		return
	}
	text := fmt.Sprintf("If %s is the throughput before compression, set %s=%s.", written, setting.Key, setting.Value)
	if len(all.Topics) == 1 && j.link == nil && !j.in.IsRetry &&
		j.in.Given("topic.peak") == nil && !cluster.LogOf(all, &all.Topics[0]).Compact {
		topic := all.Topics[0].Name + ":" // it overrides every other value
		onDisk := calc.Pair{Key: topic + setting.Key, Value: setting.Value}
		plain := calc.Pair{Key: topic + "compression.ratio", Value: "1"}
		if result := j.resultWith(q, onDisk, plain); result != nil {
			words := brief.Words{Units: d.Units}
			text += " " + words.Sentences(words.Say("then %s", result))
		}
	}
	d.Add(brief.Entry{Rank: brief.Doubt, Says: brief.Text(text), Covers: []string{"compression.ratio"}})
}

// resultWith returns the main fact of a question about the disks with other settings, or nil.
func (j *job) resultWith(q Question, settings ...calc.Pair) brief.Part {
	switch q.(type) {
	case Size, Cluster:
	default:
		return nil
	}
	a, err := j.again(q, changing(settings...)).ask()
	if err != nil {
		return nil
	}
	own := a.draft()
	return own.Answer().Headline.Fact
}
