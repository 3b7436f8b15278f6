package scenario

import (
	"cmp"
	"slices"
	"strings"

	"github.com/partsize/partsize/calc/conf"
	"github.com/partsize/partsize/calc/internal/load/planfile"
	"github.com/partsize/partsize/calc/internal/parse/notation"
	"github.com/partsize/partsize/calc/link"
)

// This file has the topics of input that states the origins of its values itself, because it no longer has the files that they are from.

// statedTopics are those topics, as they were entered.
type statedTopics struct {
	settings   link.Pairs          // of the main topic and the cluster, or of the cluster alone
	topics     []link.FurtherTopic // the main one first
	inherited  []string            // the keys of the main topic whose values were pasted as defaults of the brokers
	changed    *statedTopics       // the rows of a plan after [Scenario.With], or nil
	firstNamed map[string]int      // the index in topics
}

func newStatedTopics(settings link.Pairs, topics []link.FurtherTopic) *statedTopics {
	l := &statedTopics{settings: settings, topics: topics, firstNamed: make(map[string]int, len(topics))}
	for i, t := range slices.Backward(topics) {
		l.firstNamed[t.Name] = i
	}
	return l
}

// addStatedTopics gives the input such topics, and notes the misleading names under which their values were entered.
func (r *reader) addStatedTopics(settings link.Pairs, topics []link.FurtherTopic) {
	r.in.stated, r.in.Conventions = newStatedTopics(settings, topics), r.in.withStatedTopics()
	r.in.words.statedIgnored, r.in.words.statedLimits = nil, nil
	for _, t := range topics {
		for _, p := range writtenNames(t) {
			read, _ := notation.Read(p.Key, p.Value)
			if key := notation.RealKey(p.Key, read.Key); key != "" && t.Settings.Get(read.Key) == p.Value { // otherwise it has been edited since
				r.in.words.statedIgnored = append(r.in.words.statedIgnored, IgnoredKey{p.Key, key, true})
			}
			if notation.MayMeanToday(p.Key, read.Key) {
				r.in.words.statedLimits = append(r.in.words.statedLimits, p)
			}
		}
	}
}

// dropStatedTopics lets the files say where the values are from.
func (in *Input) dropStatedTopics() {
	in.stated, in.checks, in.Conventions = nil, checkOptions{}, in.withoutStatedTopics()
	in.words.statedIgnored, in.words.statedLimits = nil, nil
}

// writtenNames returns the names of [notation.WrittenOption], with the values that they gave their keys.
func writtenNames(t link.FurtherTopic) (all conf.Edits) {
	for written := range strings.SplitSeq(t.Origins.Get(notation.WrittenOption), "/") {
		if name, value, isPair := strings.Cut(written, ":"); isPair {
			all = append(all, conf.Edit{Key: name, Value: value})
		}
	}
	return all
}

// origins returns the [link.PasteKeys] of each topic.
func (l *statedTopics) origins() map[string]link.Pairs {
	all := map[string]link.Pairs{}
	for _, t := range slices.Backward(l.topics) {
		all[t.Name] = t.Origins
	}
	return all
}

// topic returns the topic with a name, or an empty one.
func (l *statedTopics) topic(name string) link.FurtherTopic {
	if i, isListed := l.firstNamed[name]; isListed {
		return l.topics[i]
	}
	return link.FurtherTopic{}
}

// with returns the rows of a plan with a change. A row that it adds starts from the defaults.
func (l *statedTopics) with(settings, defaults conf.Edits) *statedTopics {
	rows := cmp.Or(l.changed, l)
	d := planfile.Document{Cluster: rows.settings}
	for _, t := range rows.topics {
		d.Topics = append(d.Topics, planfile.Row{Name: t.Name, Settings: t.Settings, Origins: t.Origins})
	}
	for _, p := range settings {
		if name := p.Topic; name != "" && !slices.ContainsFunc(d.Topics, func(r planfile.Row) bool { return r.Name == name }) {
			d.Topics = append(d.Topics, planfile.Row{Name: name, Settings: link.PairsOf(defaults)})
		}
	}
	d, _ = overridden(d, settings)
	var topics []link.FurtherTopic
	for _, row := range d.Topics {
		topics = append(topics, link.FurtherTopic{Name: row.Name, Settings: row.Settings, Origins: row.Origins})
	}
	own := *l
	own.changed = newStatedTopics(d.Cluster, topics)
	return &own
}
