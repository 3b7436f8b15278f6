package engine

import (
	"cmp"
	"fmt"
	"slices"

	"github.com/partsize/partsize/app/internal/view"
	"github.com/partsize/partsize/calc/answer"
	"github.com/partsize/partsize/calc/link"
	"github.com/partsize/partsize/calc/sizing"
)

func init() { handle(view.TopicsPanel, (*job).topicResults) }

// topicResults returns the disk usage of the topics that have a row. The figures are those of the Sizing view.
func (j *job) topicResults() view.TopicResults {
	state := j.state()
	if j.Item == link.ClusterTopics {
		state = state.With(link.ClusterTopics, link.ClusterOption(j.Options, link.ClusterTopics)).AdoptCluster()
		state.Settings.Reset("brokers")
	}
	// These do not change a topic's size, but the time to size a large cluster.
	state.Options = state.Options.Without("log.dirs", "volumes", "placement", link.ClusterDirs)
	rows := link.MoreList.Parse(state.Options.Get(link.MoreTopics))
	state = state.With(link.MoreTopics, link.MoreList.Format(rows[:min(len(rows), view.MaxTopicRows)]))
	return resultsOf(j.sizeComplete(state.With(link.SolveFor, string(sizing.Disk))))
}

// state returns the request's scenario.
func (j *job) state() link.State {
	return link.State{Settings: link.Input(j.Settings), Options: j.Options}
}

// size answers the sizing question of a state.
func (j *job) size(state link.State) (*answer.Answer, *answer.Invalid) {
	ctx, scenario := j.load(view.Entered(state), state.Options)
	return j.ask(ctx, scenario, answer.Size{})
}

// sizeComplete sizes a scenario without its incomplete and invalid topics. It returns nil if none is left, or if the
// problem is not a topic's.
func (j *job) sizeComplete(state link.State) *sizing.Result {
	var faulty []int // 0 is the main topic
	_, shared := link.SplitSettings(view.Entered(state))
	for i, t := range append([]link.FurtherTopic{{Settings: view.Entered(state)}}, link.FurtherTopics(state.Options)...) {
		if !view.HasVolume(t.Settings) && !view.HasSizeLimit(link.Override(shared, t.Settings)) {
			faulty = append(faulty, i)
		}
	}
	// The core finds problems in stages, so removing some topics can reveal the problems of others.
	const maxRounds = 5
	for range maxRounds {
		var ok bool
		if state, ok = withoutTopics(state, faulty); !ok {
			return nil
		}
		if _, example := answer.SizeOfLink(view.Entered(state), state.Options); example {
			return nil
		}
		a, invalid := j.size(state)
		if invalid == nil {
			return a.Detail.(*sizing.Result)
		}
		if faulty = faultyTopics(state, invalid); faulty == nil {
			return nil
		}
	}
	return nil
}

// faultyTopics returns the topics that have a problem. 0 is the main topic.
func faultyTopics(state link.State, invalid *answer.Invalid) (indexes []int) {
	for _, p := range invalid.Problems {
		if list, row, _ := view.ParseTopicField(p.Field); list != nil {
			indexes = append(indexes, row+1)
		} else if p.Topic == link.MainTopicName(view.Entered(state)) {
			indexes = append(indexes, 0)
		}
	}
	return indexes
}

// withoutTopics removes topics from a scenario. 0 is the main topic. ok is false if none would be left.
func withoutTopics(state link.State, indexes []int) (rest link.State, ok bool) {
	var rows []link.Topic
	for i, row := range link.MoreList.Parse(state.Options.Get(link.MoreTopics)) {
		if !slices.Contains(indexes, i+1) {
			rows = append(rows, row)
		}
	}
	if state = state.With(link.MoreTopics, link.MoreList.Format(rows)); slices.Contains(indexes, 0) {
		return state.WithoutMainTopic(), len(rows) > 0
	}
	return state, true
}

// resultsOf returns the disk usage of each topic. r may be nil.
func resultsOf(r *sizing.Result) view.TopicResults {
	results := view.TopicResults{}
	if r == nil {
		return results
	}
	for _, t := range r.Topics {
		result := view.TopicResult{Amount: r.Size(t.Bytes)}
		if t.RemoteBytes > 0 {
			result.Note = fmt.Sprintf("+ %s remote", r.Size(t.RemoteBytes))
		} else if r.SolvedFor == solvedThroughput {
			result.Note = "at that throughput"
		}
		results[t.Name] = result
	}
	return results
}

// incompleteResult returns the result of a scenario with several topics, of which only those in rest can be sized.
func incompleteResult(names []string, rest *sizing.Result) (headline, summary view.Words) {
	missing := slices.DeleteFunc(slices.Clone(names), func(name string) bool {
		return slices.ContainsFunc(rest.Topics, func(t sizing.TopicResult) bool { return t.Name == name })
	})
	count := len(names) - len(rest.Topics)
	if headline = view.Plain(view.Count(count, "Complete %s topic to size the cluster.", "Complete %s topics to size the cluster.")); count == 1 && len(missing) == 1 {
		headline = view.Sprintf("Complete topic %s to size the cluster.", view.Code(cmp.Or(view.Clip(missing[0]), "?")))
	}
	if rest.Fits {
		summary = view.Sprintf("For the other topics alone, the result would be %s.", rest.Headline)
	}
	return headline, summary
}

// topicField returns the field in the table of topics for a problem of a key. field is the column in which the
// link stores the key.
func topicField(field, key string) string {
	if list, row, column := view.ParseTopicField(field); column == link.OverridesColumn && slices.Contains(view.ColumnSettings, key) {
		return view.TopicField(list, row, key)
	}
	return field
}
