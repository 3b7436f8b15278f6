package scan

import (
	"fmt"
	"maps"
	"slices"

	"github.com/partsize/partsize/calc"
	"github.com/partsize/partsize/calc/internal/cluster"
	"github.com/partsize/partsize/calc/internal/load/observe"
	"github.com/partsize/partsize/calc/internal/load/scenario"
	"github.com/partsize/partsize/calc/internal/markup/advice"
	"github.com/partsize/partsize/calc/internal/model/snapshot"
	"github.com/partsize/partsize/calc/internal/parse/gap"
)

// This file chooses the one input to ask for next. The output of its commands can be pasted back as a whole.

const (
	topicsCommand = "kafka-topics.sh --describe"
	howSoon       = "How soon could the disks be full?"
)

// RequestOf returns the input that adds most to a result with gaps, or nil if every gap must stay in view.
func RequestOf(r *Result) *Request {
	m := r.model
	// A complete listing also closes the gaps in the sizes.
	isPartial := len(r.LogDirs) > 0 && r.LogDirs[0].dir != nil && m.isPartial(r.LogDirs[0].dir.volume)
	staysInView := func(g gap.Gap) bool {
		return !g.Aside && (!isPartial || g.About != gap.Usage) || g.Next.Kind == gap.Task
	}
	if m.BootstrapServer != "" || slices.ContainsFunc(m.in.Gaps, staysInView) || len(r.LogDirs) == 0 && len(r.Findings) > 0 {
		return nil
	}
	if request := r.askForBroker(); request != nil || r.Failure != nil {
		return request
	}
	for _, ask := range []func() *Request{
		r.askForCleanerLog, r.askForGrowth, r.askForReplicas, r.askForDiskSize, r.askForTopics, r.askForListing, r.askForOtherDisks, r.askForThroughput,
	} {
		if request := ask(); request != nil {
			return request
		}
	}
	return nil
}

// askForBroker asks which of the known brokers the worst disk without one is on.
func (r *Result) askForBroker() *Request {
	i := slices.IndexFunc(r.LogDirs, func(d LogDir) bool { return d.Candidates != nil })
	if i < 0 || !slices.ContainsFunc(r.LogDirs, func(d LogDir) bool { return d.Broker != nil }) {
		return nil
	}
	d := r.LogDirs[i]
	request := &Request{Brokers: d.Candidates, File: d.at.broker.Listing, Question: fmt.Sprintf("Which broker has %s?", calc.Printable(d.Name))}
	request.Help = "Put the line above its output."
	request.Next = gap.Advise(fmt.Sprintf("a line such as node.id=%d", observe.Likeliest(request.File, request.Brokers)))
	return request
}

func (r *Result) askForCleanerLog() *Request {
	if f := r.mainFinding(); f == nil || f.ID != CleanerStalled || f.fact == nil || len(f.Commands) == 0 {
		return nil
	}
	return &Request{
		Question: "Has the log cleaner failed?", Help: "The command needs the directory that has server.log.",
		Commands: []gap.Next{gap.Run(cleanerErrors)}, On: "on the broker",
	}
}

// askForGrowth follows an output of df that shows no replicas.
func (r *Result) askForGrowth() *Request {
	m := r.model
	if len(r.LogDirs) == 0 || r.LogDirs[0].Capacity == nil || !m.isPartial(r.LogDirs[0].dir.volume) ||
		slices.ContainsFunc(m.dirs, func(d *logDir) bool { return len(d.replicas) > 0 }) {
		return nil
	}
	request := m.listingOf(r.LogDirs[0].dir)
	request.Question, request.Help = "What fills the disk?", "This needs the list of files."
	if len(m.topics) == 0 || m.lacksConfigs() {
		request.Commands = append(request.Commands, gap.RunTool(configsCommand))
		request.Help = "This needs the list of files and the topic configs."
	}
	if m.growth > 0 {
		return request
	}
	request.Question, request.Help = "How soon is the disk full?", "That also shows how to free space."
	request.Next = gap.Set("", scenario.GrowthKey+"=RATE")
	return request
}

// askForReplicas completes the worst volume, if the files show only some of its replicas.
func (r *Result) askForReplicas() *Request {
	m := r.model
	if len(r.LogDirs) == 0 || m.platform == inMSK || !m.isPartial(r.LogDirs[0].dir.volume) {
		return nil
	}
	request := m.listingOf(r.LogDirs[0].dir)
	request.Question, request.Help = howSoon, "This needs the list of all files."
	return request
}

// askForDiskSize asks for the size of the disks, if the files show that of none.
func (r *Result) askForDiskSize() *Request {
	m := r.model
	if len(r.LogDirs) == 0 || slices.ContainsFunc(m.volumes, func(v *volume) bool { return v.total > 0 }) {
		return nil
	}
	request := &Request{}
	if worst := r.LogDirs[0].dir; m.platform != inMSK && !m.hasDf() {
		request = m.runOn(worst.Broker, advice.Command("df", append([]string{"-B1"}, pathsOf(worst.Broker)...)...))
	}
	request.Question = "How full are the disks?"
	request.Next = gap.Set("", m.diskSetting())
	return request
}

// askForOtherDisks asks for the size of the disks that df has not shown.
func (r *Result) askForOtherDisks() *Request {
	if !slices.ContainsFunc(r.model.volumes, func(v *volume) bool { return v.total == 0 }) {
		return nil
	}
	return &Request{
		Question: "How full are the other disks?", Help: "The files show the size of only some disks.", Next: gap.Set("", r.model.diskSetting()),
	}
}

// diskSetting returns the setting for the size of each disk, with placeholders. disk is the sum of a broker's disks.
func (m *model) diskSetting() string {
	counts := map[int32]int{}
	for _, v := range m.volumes {
		counts[v.dirs[0].Broker.ID]++
	}
	switch distinct := slices.Compact(slices.Sorted(maps.Values(counts))); {
	case len(distinct) > 1:
		return "BROKER:PATH:disk=SIZE"
	case distinct[0] > 1:
		return fmt.Sprintf("disk=%dxSIZE", distinct[0])
	}
	return "disk=SIZE"
}

// askForTopics asks for the output of those of Kafka's tools that the files lack.
func (r *Result) askForTopics() *Request {
	m := r.model
	request := &Request{Question: "Will the disks fill up?"}
	need := func(command, help string) {
		request.Commands = append(request.Commands, gap.RunTool(command))
		request.Help = sentences(request.Help, help)
	}
	lacksLists := m.lacksFor(func(t *topic) bool { return t.PartitionCount == 0 })
	if len(r.LogDirs) == 0 || m.brokersWithoutSizes() != nil || m.notGiven(snapshot.GapBroker, nil) {
		need(sizesCommand, "This needs the replica sizes of all brokers.")
	}
	switch {
	case lacksLists && r.balancingHelps() && request.Commands == nil:
		request.Question = "Which commands move the replicas?"
		need(topicsCommand, "This needs the replica lists.")
		if m.lacksConfigs() {
			need(configsCommand, "The topic configs add a forecast.")
		}
	case lacksLists && m.lacksConfigs():
		need(topicsCommand, "The replica lists show what can move.")
		need(configsCommand, "The topic configs add a forecast.")
	case lacksLists:
		need(topicsCommand, "The replica lists show what can move.")
	case m.lacksConfigs():
		need(configsCommand, "The topic configs show what retention deletes.")
	}
	if request.Commands == nil {
		return nil
	}
	return request
}

func (m *model) lacksConfigs() bool {
	return m.lacksFor(func(t *topic) bool { return !t.planned.limitKnown() || !t.planned.policyKnown })
}

// lacksFor reports whether the topics that lack something have a considerable part of the data. Others, such as deleted topics,
// are no reason to run a command again.
func (m *model) lacksFor(lacks func(*topic) bool) bool {
	var all, lacking calc.Bytes
	for _, t := range m.topics {
		all = sum(all, t.bytes, 1)
		if lacks(t) {
			lacking = sum(lacking, t.bytes, 1)
		}
	}
	return lacking > all/20
}

// askForListing asks for the files of the worst broker whose forecast depends on them.
func (r *Result) askForListing() *Request {
	m := r.model
	for _, d := range r.LogDirs {
		v := d.dir.volume
		isOpen := v.unmeasured != nil || v.topicsWhere(func(t *topic) bool { return t.steady }) != nil
		if m.platform != inMSK && (m.isPartial(v) || isOpen && !v.hasDates()) {
			request := m.listingOf(d.dir)
			request.Question, request.Help = howSoon, "This needs the age of the records."
			if m.isPartial(v) {
				request.Help = "This needs the list of all files."
			}
			return request
		}
	}
	return nil
}

// askForThroughput is for a cluster whose files cannot be listed, or whose listing shows no throughput.
func (r *Result) askForThroughput() *Request {
	if r.model.total > 0 || len(r.LogDirs) == 0 || len(r.LogDirs[0].Unmeasured) == 0 {
		return nil
	}
	return &Request{
		Question: howSoon, Help: "This needs the write throughput of all topics, before replication.", Next: gap.Set("", cluster.TotalKey+"=RATE"),
	}
}

// listingOf returns the commands that list the files on the broker of a log directory, and the size of its disks if nothing has yet.
func (m *model) listingOf(d *logDir) *Request {
	paths := pathsOf(d.Broker)
	commands := []string{lsCommand(paths)}
	if d.volume.total == 0 && !m.hasDf() {
		commands = append(commands, advice.Command("df", append([]string{"-B1"}, paths...)...))
	}
	return m.runOn(d.Broker, commands...)
}

// runOn returns a request for commands on a broker. Their output starts with its ID.
func (m *model) runOn(b *snapshot.Broker, commands ...string) *Request {
	request := &Request{On: "on the broker"}
	if b.ID >= 0 {
		request.On = fmt.Sprintf("on broker %d", b.ID)
		request.Commands = []gap.Next{gap.Run(idCommand(b.ID))}
	} else if host := observe.HostOf(b.Listing); host != "" {
		request.On = fmt.Sprintf("on %s", calc.Printable(host))
	} else if len(m.Brokers) > 1 && b.Listing != "" {
		request.On = fmt.Sprintf("on the broker of %s", scenario.InFile("", b.Listing))
	}
	request.NeedsPath = slices.Equal(pathsOf(b), []string{anyLogDir})
	for _, command := range commands {
		request.Commands = append(request.Commands, gap.Run(command))
	}
	return request
}

// idCommand returns the command whose output names the broker of the outputs after it.
//
//text:no
func idCommand(id int32) string { return fmt.Sprintf("echo node.id=%d", id) }

// anyLogDir stands for a log directory whose absolute path is unknown.
const anyLogDir = "LOG_DIR"

// pathsOf returns the log directories of a broker as arguments of a command.
func pathsOf(b *snapshot.Broker) (paths []string) {
	for _, d := range b.LogDirs {
		if len(d.Path) > 1 && d.Path[0] == '/' && d.Error == "" {
			paths = append(paths, d.Path)
		}
	}
	if paths == nil {
		return []string{anyLogDir}
	}
	return paths
}

// hasDf reports whether the files have an output of df, even if it shows none of the log directories.
func (m *model) hasDf() bool {
	return slices.ContainsFunc(m.dirs, func(d *logDir) bool { return d.Mount != "" }) ||
		slices.ContainsFunc(m.Gaps, func(g snapshot.Gap) bool { return g.What == snapshot.GapCapacity && g.Reason == snapshot.Failed })
}
