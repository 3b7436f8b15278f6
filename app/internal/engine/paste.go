package engine

import (
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/partsize/partsize/app/internal/view"
	"github.com/partsize/partsize/calc/answer"
	"github.com/partsize/partsize/calc/conf/keyset"
	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/inventory"
	"github.com/partsize/partsize/calc/link"
	"github.com/partsize/partsize/calc/units"
)

func init() { handle(view.PastePanel, (*job).paste) }

// pasted is what the request's files say.
type pasted struct {
	link.Contents
	loaded    *answer.Scenario
	formats   string
	problems  []string
	described bool // one of the files is a cluster description
	failed    bool // nothing was read
	isInvalid bool // otherwise, some values may be invalid; the scenario has them too
}

func (j *job) readPasted() pasted { return j.readPastedAs(false) }

// readPastedAs reads the files with or without [inventory.Options.Series].
func (j *job) readPastedAs(series bool) pasted {
	version, _ := units.ParseVersion(j.Settings.Get("kafka.version"))
	in := answer.Input{Files: j.Files, Topic: j.Options.Get(view.PasteTopic), KafkaDefaults: true, ReadOnlyInventory: true,
		Read: func(sources []inventory.Source, options inventory.Options) *inventory.Inventory {
			options.Version = version // its bounds apply, unless the files name another
			options.Series = series
			return j.read(sources, options)
		}}
	loaded := answer.Load(in)
	var problems []string
	if inv := loaded.Inventory(); len(inv.Series) == 1 {
		if in.SeriesScope = "topic"; inv.Series[0].Series.OfPartition {
			in.SeriesScope = "partition"
		}
		loaded = answer.Load(in)
	}
	s, err := loaded.Link()
	inv := loaded.Inventory()
	described := len(inv.Files) < len(j.Files)
	if invalid, ok := errors.AsType[*answer.Invalid](err); ok {
		for _, p := range invalid.Problems {
			problems = append(problems, view.Sentence(p.Text))
		}
	}
	if !described && inv.BrokerCount() == 0 && len(inv.Sizes) == 0 {
		s.Shared = s.Shared.Without("brokers") // the replicas of a few topics need not be on all of them
	}
	var formats []string
	for _, f := range inv.Files {
		if format := fmt.Sprint(f.Format); !slices.Contains(formats, format) && f.Format != inventory.FormatUnread {
			formats = append(formats, format)
		}
	}
	if described {
		formats = append(formats, "partsize-cluster/1")
	}
	return pasted{s, loaded, strings.Join(formats, ", "), problems, described, err != nil && (described || inv.Err() != nil), err != nil}
}

// paste reads files into the scenario. A cluster description replaces it, and other files change what they show.
func (j *job) paste() view.Paste {
	s := j.readPasted()
	switch {
	case s.failed:
		return view.Paste{Errors: s.problems}
	case s.described:
		return j.pasteDescription(s.Contents)
	}
	v, main := j.pasteTopics(s.Contents, s.formats)
	v.Warnings = append(s.problems, v.Warnings...) // the fields then show the invalid values
	pairs := slices.Concat(s.Shared, main.Settings)
	if main.Name != "" && (len(s.Topics) > 1 || j.Settings.Get("topic.name") != "") { // otherwise it needs no name
		pairs = pairs.With("topic.name", main.Name)
	}
	read, _ := s.loaded.Inventory().Topic(main.Name)
	v.Settings = slices.Concat(replacedBy(pairs, read), pairs)
	origins := j.Options
	if read != nil {
		v.Settings, origins = withOrigins(v.Settings, main.Origins), main.Origins
	}
	// The broker's property for the metadata stays marked as such until somebody replaces it, whichever topic is pasted.
	const property = view.MetadataRetention
	if main.Origins.Lists(link.Inherited, property) || pairs.Get(property) == "" && j.Options.Lists(link.Inherited, property) {
		v.Settings = append(v.Settings, origins.Listing(link.Inherited, property).Only(link.Inherited)...)
	}
	return v
}

// replacedBy returns the settings that pasted ones replace, without values. topic may be nil.
func replacedBy(pasted view.Pairs, topic *inventory.Topic) (unset view.Pairs) {
	var keys, set []string
	for _, p := range pasted {
		set = append(set, p.Key)
		switch row, synonym, _ := core.SettingOf(p.Key); {
		case synonym != nil: // a broker setting replaces the earlier one in any unit
			for _, other := range row.Inherits {
				keys = append(keys, other.Key)
			}
		case p.Key == "topic.produce":
			keys = append(keys, "produce", "produce.series")
		case p.Key == link.ClusterDirs || p.Key == view.LogDirs || p.Key == "disk": // more disks of that size would add space
			keys = append(keys, view.LogDirs, "volumes")
		case p.Key == "topic.size":
			keys = append(keys, "produce", "topic.produce", "produce.series", "partition.size", "skew", view.MeasuredRetention)
		case p.Key == "partition.size":
			keys = append(keys, "topic.size", "oldest.record", "skew", view.MeasuredRetention)
		case p.Key == "produce.series":
			keys = slices.Concat(keys, keyset.ReplacedBySeries, []string{"produce.growth"})
		}
	}
	if topic != nil && (len(topic.Settings) > 0 || topic.Partitions != nil) { // what it omits is not overridden
		for _, row := range core.Settings() {
			if !row.Broker && !row.Own && row.Key != "partitions" && row.Key != "replication.factor" {
				keys = append(keys, row.Key)
			}
		}
	}
	for _, key := range keys {
		unset = append(unset, view.Pair{Key: key})
	}
	return unset.Without(set...)
}

// withOrigins replaces the origins of the main topic's settings. The unknown ones come first, because they decide whether a
// default is kept in the link. The others come last, because setting a key takes it off their lists.
func withOrigins(settings, origins view.Pairs) view.Pairs {
	option := func(key string) view.Pair { return view.Pair{Key: key, Value: origins.Get(key)} }
	return slices.Concat(view.Pairs{option(link.Unknown)}, settings, view.Pairs{option(link.Inherited), option(link.MaybeInherited), option(link.Solved), option(link.Today)})
}

// pasteDescription replaces the whole scenario.
func (j *job) pasteDescription(s link.Contents) view.Paste {
	v, main := j.pasteTopics(s, "partsize-cluster/1")
	for _, row := range core.Settings() { // none of the earlier ones applies
		v.Settings = append(v.Settings, view.Pair{Key: row.Key})
		for _, synonym := range row.Inherits {
			v.Settings = append(v.Settings, view.Pair{Key: synonym.Key})
		}
	}
	v.Settings = append(v.Settings, view.Pair{Key: link.Racks}, view.Pair{Key: link.ClusterDirs}, view.Pair{Key: view.LogDirs}, view.Pair{Key: "volumes"})
	v.Settings = withOrigins(slices.Concat(v.Settings, s.Shared, main.Settings.With("topic.name", main.Name)), main.Origins)
	return v
}

// pasteTopics returns the pasted topics as choices and as rows, and the one that becomes the main topic.
func (j *job) pasteTopics(s link.Contents, formats string) (v view.Paste, main link.FurtherTopic) {
	main = s.Topics[max(0, slices.IndexFunc(s.Topics, func(t link.FurtherTopic) bool { return t.Name == j.Options.Get(view.PasteTopic) }))]
	var names []string
	var others []link.Topic
	for _, t := range s.Topics {
		if t.Name == "" {
			continue
		}
		settings := slices.Concat(t.Settings, t.Origins)
		names = append(names, t.Name)
		if t.Name != main.Name {
			others = append(others, link.MoreList.NewTopic(t.Name, settings))
		}
	}
	v = view.Paste{Formats: formats, Topic: main.Name, Count: len(names), Others: link.MoreList.Format(others)}
	const maxChoices = 2000
	if len(names) > 1 {
		v.Topics = view.Choices(slices.Sorted(slices.Values(names[:min(len(names), maxChoices)]))...)
	}
	for _, warning := range s.Warnings {
		v.Warnings = append(v.Warnings, view.Sentence(warning))
	}
	return v, main
}

const readerNotLoaded = "the reader for this format could not be loaded (%v); check the connection and try again"

// read reads files of any format. A failure to load the second program becomes those files' error.
func (j *job) read(sources []inventory.Source, options inventory.Options) *inventory.Inventory {
	inv := inventory.Read(sources, options)
	if !inv.NeedsParser() || j.ReadAll == nil {
		return inv
	}
	all, err := j.ReadAll(sources, options)
	if err == nil {
		return all
	}
	for i := range inv.Files {
		if inv.Files[i].NeedsParser {
			inv.Files[i].Error = fmt.Sprintf(readerNotLoaded, err)
		}
	}
	return inv
}
