package scenario

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"github.com/partsize/partsize/calc"
	"github.com/partsize/partsize/calc/internal/model/cluster"
	"github.com/partsize/partsize/calc/link"
)

// HiddenReason explains why a setting in [link.Unknown] has Kafka's default.
const HiddenReason = "The pasted files do not show this setting, so Kafka's default is used."

// OfLink returns the input of a link: its main topic, which is selected, its further topics, and its brokers. The
// goals and the options of the service are not part of it.
func OfLink(settings, options link.Pairs) Input {
	in := Input{Selected: link.MainTopicName(settings), ServiceID: options.Get(link.Service), KafkaDefaults: true}
	own, shared := link.SplitSettings(settings)
	for _, p := range settings {
		if _, _, known := calc.SettingOf(p.Key); !known {
			shared = append(shared, p) // it is reported
		}
	}
	in.Settings = slices.Concat(shared, BrokersOfLink(options))
	for _, t := range append([]link.FurtherTopic{{Name: in.Selected, Settings: own}}, link.FurtherTopics(options)...) {
		in.Topics = append(in.Topics, t.Name)
		for _, p := range t.Settings {
			in.Settings = append(in.Settings, calc.Pair{Key: t.Name + ":" + p.Key, Value: p.Value})
		}
	}
	for key := range strings.SplitSeq(options.Get(link.Unknown), ",") {
		in.hidden = append(in.hidden, calc.Pair{Key: key, Value: HiddenReason})
	}
	return in
}

// BrokersOfLink returns the options of a link that describe racks, log directories and the placement, as settings.
func BrokersOfLink(options link.Pairs) link.Pairs {
	pairs := options.Only(link.Racks, "placement", "log.dirs", "volumes")
	dirs, _ := strconv.Atoi(strings.TrimSpace(options.Get(link.ClusterDirs))) // the Cluster view reports an invalid count
	if options.Get(link.ClusterSource) == link.FromScenario && 1 < dirs && dirs <= MaxLinkDirs && cmp.Or(pairs.Get("log.dirs"), pairs.Get("volumes")) == "" {
		paths := make([]string, dirs)
		for i := range paths {
			paths[i] = LinkDirPath(i)
		}
		pairs = pairs.With("log.dirs", strings.Join(paths, ","))
	}
	return pairs
}

// MaxLinkDirs is the highest value of [link.ClusterDirs].
const MaxLinkDirs = 100

// LinkDirPath returns the path of log directory number i of a link's brokers.
func LinkDirPath(i int) string {
	if i < 26 {
		return "/data/" + string(rune('a'+i))
	}
	return "/data/" + strconv.Itoa(i+1)
}

// LinkOptions is the inverse of [BrokersOfLink] for the brokers of a topic. It describes the first broker.
func (t *Topic) LinkOptions() (options link.Pairs) {
	d := t.merged.Description
	if len(d.Brokers) == 0 {
		return nil
	}
	if d.Racks() > 1 {
		options = options.With(link.Racks, strconv.Itoa(d.Racks()))
	}
	if cluster.BrokersOf(d).Balanced {
		options = options.With("placement", "balanced")
	}
	if dirs := d.Brokers[0].Dirs; len(dirs) > 1 {
		paths := make([]string, len(dirs))
		for i, dir := range dirs {
			paths[i] = dir.Path
		}
		options = options.With("log.dirs", strings.Join(paths, ","))
	}
	return options
}
