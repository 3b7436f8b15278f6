package scenario

import (
	"fmt"
	"slices"
	"strings"

	"github.com/partsize/partsize/calc"
	"github.com/partsize/partsize/calc/internal/base/intmath"
	"github.com/partsize/partsize/calc/internal/cluster"
	quoting "github.com/partsize/partsize/calc/internal/markup/quote"
	"github.com/partsize/partsize/calc/internal/parse/notation"
)

// UsedKey is the setting for the share of each disk that is in use today.
const UsedKey = "disk.used"

// readDiskUsed replaces [UsedKey] with the size of one topic that fills that share of all disks.
func (s *Scenario) readDiskUsed() {
	i := slices.IndexFunc(s.Settings, func(p calc.Pair) bool { return p.Key == UsedKey })
	if i < 0 {
		return
	}
	used := s.Settings[i]
	s.Settings = slices.Delete(s.Settings, i, i+1)
	size, problem := s.sizeAt(used)
	if problem != nil {
		s.unreadable = append(slices.Clip(s.unreadable), problem)
		s.InvalidGoals = append(s.InvalidGoals, problem)
		return
	}
	hadThroughput := hasKey(s.Settings, "topic.produce", "produce")
	s.words.diskUsed = used.Value
	s.Settings = append(without(s.Settings, func(p calc.Pair) bool { return p.Key == "topic.size" }), calc.Pair{Key: "topic.size", Value: size.ShortText()})
	if hadThroughput && s.changes == nil {
		s.warn("beside %s, the throughput is that of the existing data; add new traffic with: partsize compare … --with NAME:throughput=RATE", UsedKey)
	}
}

// sizeAt returns the size of all replicas on disks with some usage.
func (s *Scenario) sizeAt(used calc.Pair) (calc.Bytes, *calc.FieldError) {
	share, problem := parseUsage(used, strings.ToLower(strings.TrimSpace(used.Value)))
	switch {
	case problem != nil:
		return 0, problem
	case s.filesListTopics() || s.typedTopics.names != nil || len(s.Topics) > 1:
		return 0, invalid(used, "says nothing about single topics", fmt.Sprintf("use: %s", s.withoutNamedTopics()))
	case s.words.diskUsed == "" && hasKey(s.Settings, "topic.size", "partition.size"):
		return 0, invalid(used, "cannot be combined with a measured size", "remove one of them")
	}
	ofBrokers := without(s.Settings, func(p calc.Pair) bool { return !cluster.IsBrokerKey(p.Key) && !IsDirSize(p.Key) })
	d := s.merge(ofBrokers, cluster.Options{}).Description
	brokers := cluster.BrokersOf(d)
	if brokers.Disk() == 0 || d.BrokersAssumed() {
		return 0, invalid(used, "needs the number of brokers and the size of their disks", "set brokers and disk, such as brokers=6 disk=2TB")
	}
	return calc.Bytes(intmath.MulDiv(int64(brokers.Capacity()), share, Whole)), nil
}

// withoutNamedTopics returns a command for input that has both [UsedKey] and topics. Typed topics become new ones, if they can. Files
// that show the traffic or the sizes make that setting needless.
func (s *Scenario) withoutNamedTopics() string {
	isUsed := func(p calc.Pair) bool { return p.Key == UsedKey }
	isNamed := func(p calc.Pair) bool { return strings.Contains(p.Key, ":") && !IsDirSize(p.Key) }
	canBeNew := func(name string) bool {
		return hasKey(s.Settings, name+":topic.produce", name+":produce") && !hasKey(s.Settings, name+":topic.size", name+":partition.size")
	}
	shared := without(s.typed, isNamed)
	switch names := s.typedTopics.names; {
	case names != nil && !slices.ContainsFunc(names, func(name string) bool { return !canBeNew(name) }):
		return commandLine("compare", s.Files, shared, without(s.typed, func(p calc.Pair) bool { return !isNamed(p) }))
	case s.filesHaveLoad() || slices.ContainsFunc(s.Settings, notation.IsLoad):
		return commandLine("cluster", s.Files, without(s.typed, isUsed), nil)
	}
	return commandLine("cluster", nil, without(shared, func(p calc.Pair) bool { return p.Key == "topics" }), nil)
}

// usageTopic returns the name of the topic that stands for [UsedKey], or "".
func (s *Scenario) usageTopic() string {
	switch {
	case s.DiskUsed() == "":
		return ""
	case len(s.Topics) == 1:
		return s.Topics[0]
	}
	return cluster.DefaultTopic
}

// DiskUsed returns the value of [UsedKey] as it was typed, or "".
func (in *Input) DiskUsed() string { return in.words.diskUsed }

// commandLine returns a command of the CLI. The changes follow --with.
func commandLine(command string, files []cluster.File, settings, changes []calc.Pair) string {
	words := []string{"partsize", command} //text:no
	for _, f := range files {
		words = append(words, quoting.Shell(f.Name))
	}
	for i, p := range slices.Concat(settings, changes) {
		if i == len(settings) {
			words = append(words, "--with")
		}
		words = append(words, quoting.Shell(p.Key+"="+p.Value))
	}
	return strings.Join(words, " ")
}
