package scenario

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/partsize/partsize/calc/conf"
	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/internal/base/intmath"
	"github.com/partsize/partsize/calc/internal/base/names"
	"github.com/partsize/partsize/calc/internal/model/effect"
	"github.com/partsize/partsize/calc/internal/parse/gap"
	"github.com/partsize/partsize/calc/internal/parse/sheet"
	"github.com/partsize/partsize/calc/inventory"
	"github.com/partsize/partsize/calc/kafkaconf"
	"github.com/partsize/partsize/calc/link"
)

// GapsOf returns the gaps that the readers' notices leave in the answer to a question. It is the only place that decides
// what a notice means, and it never reads a notice's text.
func (s *Scenario) GapsOf(notices []inventory.Notice, p Plan) (gaps []gap.Gap) {
	for _, n := range notices {
		if !p.concerns(n) || s.Input.settles(n) || !p.Observes && s.isPlannedChange(n) {
			continue
		}
		if n.Effect == kafkaconf.NoPools && s.Input.Settings.Has("brokers") {
			n.Effect = kafkaconf.NoCapacity
		}
		g := gapOf(n)
		if open := s.Input.openKeys(n); n.Kind == kafkaconf.UnusedNumbers && n.Key != "" {
			g.Missing = cmp.Or(missingValues[conf.IDOf(open[0])], g.Missing)
			g.Next = gap.Set("", open[0]+"="+placeholder(open[0]))
		}
		if n.Kind == kafkaconf.UnusedSetting && n.Key != "" {
			g = gapOfColumn(n, s.Input.openKeys(n)[0])
		}
		if p.Observes {
			g.AtMost = 0 // a scan with such a gap has no peak to add it to
			g.Aside = g.Aside || g.About == 0 && n.Kind != kafkaconf.NoInodes
		}
		i := slices.IndexFunc(gaps, func(other gap.Gap) bool { return other.Missing == g.Missing })
		if i < 0 {
			gaps = append(gaps, g)
		} else {
			gaps[i] = joinGaps(gaps[i], g)
		}
	}
	return gaps
}

// missingValues name the settings that a table needs. A warning names the unread columns that may have them.
var missingValues = map[conf.ID]string{
	conf.TopicProduce: "the throughput", conf.RecordValue: "the message size", conf.RetentionMs: "the retention time",
	conf.TopicPeakHours: "the length of the daily peak", conf.TopicKeys: "the number of keys", conf.Partitions: "the number of partitions",
	conf.ReplicationFactor: "the replication factor",
}

// readPerBroker are the settings in which brokers may differ, because a scan reads them for each one.
var readPerBroker = []string{"log.cleaner.enable", "log.cleaner.threads"}

// concerns reports whether a notice can matter to the question.
func (p Plan) concerns(n inventory.Notice) bool {
	switch n.Effect {
	case kafkaconf.Harmless:
		return false
	case kafkaconf.NoCapacity, kafkaconf.NoBrokers, kafkaconf.NoPools:
		return !p.Observes
	case kafkaconf.Conflict, kafkaconf.Overridden:
		if p.Observes && n.Kind != kafkaconf.Override && slices.Contains(readPerBroker, n.Key) {
			return false
		}
		return !p.isAdded(n.File) || n.Kind != kafkaconf.Override || n.Other.File != "" && p.isAdded(n.Other.File)
	}
	return !p.Observes || !slices.Contains(observed, n.Kind)
}

// observed are the kinds of notice whose gaps a scan finds in its snapshot.
var observed = []kafkaconf.Kind{kafkaconf.Unused, kafkaconf.PartialBroker, kafkaconf.SomeReplicas, kafkaconf.SomeBrokers, kafkaconf.SomeTopics}

// settles reports whether the user's settings supply what a notice says is missing.
func (in *Input) settles(n inventory.Notice) bool {
	disk := in.Settings.Has("disk")
	brokers := in.Settings.Has("brokers")
	switch n.Effect {
	case kafkaconf.NoCapacity:
		return disk
	case kafkaconf.NoBrokers:
		return brokers
	case kafkaconf.NoPools:
		return disk && brokers
	}
	return n.Key != "" && len(in.openKeys(n)) == 0
}

// isPlannedChange reports whether a table changes the retention of a running topic, whose config is known.
func (s *Scenario) isPlannedChange(n inventory.Notice) bool {
	if n.Kind != kafkaconf.Override || !slices.Contains(effect.DeletingKeys(), n.Key) {
		return false
	}
	tables := s.Input.tables()
	return tables[n.File] && !tables[n.Other.File] && s.today(n.Subject).Complete
}

// openKeys returns the keys of a notice that the user has not set.
func (in *Input) openKeys(n inventory.Notice) []string {
	return without(strings.Split(n.Key, ","), func(key string) bool {
		open, typed := conf.ReadEdit(key, ""), in.Settings
		row, _, _ := core.SettingOf(open.Key)
		return typed.Of(open.Topic).Has(open.Key) || typed.Has(row.Key) || typed.Of(n.Subject).Has(key) || isOfColumn(n) && in.isSetForEachRow(n.File, key)
	})
}

// isSetForEachRow reports whether the user has set a key for some topics, and all other topics of a table have it.
func (in *Input) isSetForEachRow(file, key string) bool {
	_, isGiven := in.written(key)
	return isGiven && !slices.ContainsFunc(in.Inventory.Topics, func(t inventory.Topic) bool {
		value, _ := valueInFile(&t, key)
		return t.File == file && value == "" && !in.Settings.Of(t.Name).Has(key)
	})
}

//text:no
func placeholder(key string) string {
	row, _, _ := core.SettingOf(key)
	return cmp.Or(map[core.Kind]string{
		core.KindDuration: "TIME", core.KindSize: "SIZE", core.KindLength: "SIZE", core.KindRate: "RATE", core.KindCount: "N",
	}[row.Kind], "VALUE")
}

// gapOf describes what is missing. An effect that it does not know leaves everything open.
func gapOf(n inventory.Notice) gap.Gap {
	file := BaseName(n.File)
	if file == "" {
		file = "the files" //text:yes
	}
	switch n.Effect {
	case kafkaconf.NoCapacity:
		return gap.Gap{Missing: fmt.Sprintf("the disk size of %s", file), Of: n.File, Next: gap.Set("", "disk=SIZE"), About: gap.Capacity}
	case kafkaconf.NoBrokers, kafkaconf.NoPools:
		return gap.Gap{Missing: fmt.Sprintf("the brokers of %s", file), Of: n.File, Next: gap.Set("", "brokers=N", "disk=SIZE"), About: gap.Capacity}
	case kafkaconf.Conflict, kafkaconf.Overridden:
		return gapOfConflict(n, file)
	}
	g := gap.Gap{Missing: fmt.Sprintf("the input that was skipped in %s", file), Of: cmp.Or(n.Subject, n.File), Next: gap.Advise("see the warnings")}
	switch n.Kind {
	case kafkaconf.SkippedOutput:
		return gapOfSkipped(n)
	case kafkaconf.OfflineDir:
		g.Missing = fmt.Sprintf("the replicas in %s, which is offline", core.Printable(n.Subject))
		g.Next = gap.Advise("a listing of that log directory")
		g.About = gap.Usage
	case kafkaconf.NoInodes:
		g.Missing = fmt.Sprintf("free inodes on %s", n.Subject)
		g.Next = gap.Next{}
	case kafkaconf.SomeReplicas:
		g.Missing = fmt.Sprintf("the replicas that %s omits", file)
		g.Next = gap.RunTool("kafka-log-dirs.sh --describe")
		g.About = gap.Usage
	case kafkaconf.SomeBrokers:
		g.Missing = fmt.Sprintf("the brokers that %s omits", file)
		g.Next = gap.RunTool("kafka-log-dirs.sh --describe")
		g.About = gap.Usage
	case kafkaconf.SomeTopics:
		g.Missing = fmt.Sprintf("the topics that %s omits", file)
		g.Next = gap.RunTool("kafka-topics.sh --describe")
		g.About = gap.Usage
	case kafkaconf.Unexplained:
		g.Missing = fmt.Sprintf("the contents of %s that du does not list", core.Printable(n.Subject))
		g.Next = gap.Advise("the output of df, or of du for all partitions")
		g.About = gap.Usage
	case kafkaconf.NewTopic:
		g.Missing = fmt.Sprintf("the size of the new topic %s", core.Printable(n.Subject))
		g.Next = gap.Run("partsize cluster")
		g.About = gap.Usage
	case kafkaconf.UnusedNumbers:
		g.Missing = fmt.Sprintf("the meaning of the numbers under %s", n.Subject)
		g.Of = n.File
	case kafkaconf.DeletesRecords:
		g.Missing, g.Of, g.Loses = fmt.Sprintf("the effect of a command in %s that deletes records", file), n.File, true
	case kafkaconf.UnreadFile:
		g.Missing = fmt.Sprintf("%s, which was not read", BaseName(n.Subject))
	}
	return g
}

// gapOfColumn asks for a setting, as key or TOPIC:key, that a column seems to have.
func gapOfColumn(n inventory.Notice, setting string) gap.Gap {
	topic, key, _ := names.CutTopic(setting)
	g := gap.Gap{Missing: fmt.Sprintf("%s, which the column %s may describe", key, n.Subject), Of: n.File}
	g.Next = gap.Set(topic, key+"="+placeholder(key))
	if key == "disk" {
		g.About = gap.Capacity
	}
	if topic == "" && link.IsTopicSetting(key) && sheet.HasColumn(key) { // one value would not suit all rows
		g.Next = gap.Advise(fmt.Sprintf("a column with the header %s", key))
	}
	return g
}

// UnreadConfigs returns the topic configs and counts, as key or TOPIC:key, that an unread column may have and that nothing else
// specifies. An export would create the topics without them.
func (in *Input) UnreadConfigs() (keys []string) {
	for _, n := range in.Inventory.Warnings {
		if !isOfColumn(n) {
			continue
		}
		for _, key := range in.openKeys(n) {
			row, _, known := core.SettingOf(names.WithoutTopic(key))
			if known && !row.Broker && (!row.Own || row.Inherits != nil && n.Kind == kafkaconf.UnusedSetting) {
				keys = append(keys, key)
			}
		}
	}
	slices.Sort(keys)
	return slices.Compact(keys)
}

func isOfColumn(n inventory.Notice) bool {
	return n.Kind == kafkaconf.UnusedNumbers || n.Kind == kafkaconf.UnusedSetting
}

// gapOfConflict describes a setting, or a measurement without a key, that has two values.
func gapOfConflict(n inventory.Notice, file string) gap.Gap {
	topic := ""
	if n.Kind == kafkaconf.Override {
		topic = n.Subject
	}
	g := gap.Gap{Of: cmp.Or(n.Subject, n.File), Next: gap.Set(topic, n.Key+"=VALUE"), About: gap.Configs, AtMost: n.AtMost, IsConflict: true}
	switch {
	case n.Key == "":
		g.Missing = "one measurement of the sizes, on which the files disagree"
		g.Next = gap.Advise("remove one of the two files")
	case n.Kind == kafkaconf.Override && n.Other.File != n.File:
		g.Missing = fmt.Sprintf("one value of %s, on which the files disagree", n.Key)
		if link.IsTopicSetting(n.Key) { // without its topic, the setting would change all others too
			g.Next = gap.Set(n.Subject, n.Key+"=VALUE")
		}
	default:
		g.Missing = fmt.Sprintf("one value of %s, of which %s has several", n.Key, file)
	}
	switch {
	case n.Key == "disk":
		g.About = gap.Usage // like usage, it matters only to a verdict on the disks
	case n.Effect == kafkaconf.Conflict:
		g.About |= gap.Usage
	}
	return g
}

// joinGaps returns one gap for two that lack the same input.
func joinGaps(a, b gap.Gap) gap.Gap {
	a.About |= b.About
	if a.AtMost == 0 || b.AtMost == 0 {
		a.AtMost = 0
	} else {
		a.AtMost = intmath.Add(a.AtMost, b.AtMost)
	}
	return a
}

// BaseName returns the name of a file without its directory, on any system.
func BaseName(name string) string {
	return core.Printable(name[strings.LastIndexAny(name, `/\`)+1:])
}
