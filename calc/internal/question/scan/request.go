package scan

import (
	"cmp"
	"fmt"
	"maps"
	"slices"

	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/internal/cluster"
	"github.com/partsize/partsize/calc/internal/load/observe"
	"github.com/partsize/partsize/calc/internal/load/scenario"
	"github.com/partsize/partsize/calc/internal/model/snapshot"
	"github.com/partsize/partsize/calc/internal/parse/gap"
)

// This file chooses the input that a scan asks for: the output of collect.sh, and at most one value that the user may know.

// RequestOf returns the input that adds most to a result. It is nil if there is none, or if it would hide a step that must stay in view.
func RequestOf(r *Result) *Request {
	m, gaps := r.model, GapsOf(r)
	switch {
	case r.Failure != nil: // the recovery steps ask for the files
		return r.withBrokerChoice(nil)
	case m.BootstrapServer != "": // a live scan has all that Kafka reports, and lacks only the files that Kafka does not know
		return r.askForOtherFiles()
	case r.unconfirmedSurge() != nil: // its gap names a live scan, which also shows all that the script would
		return nil
	case slices.ContainsFunc(m.in.Gaps, r.staysInView), len(r.LogDirs) == 0 && len(r.Findings) > 0: // without sizes, a finding is the answer
		return nil
	}
	if request := cmp.Or(m.askForPropertiesFile(), r.askForCleanerLog()); request != nil {
		return request
	}
	request := r.askForScript(gaps)
	if m.platform == inMSK { // Amazon MSK has no shell for the script
		request = askForTools(gaps)
	}
	// A request has room for one value, and the broker of a disk comes before any setting.
	if withChoice := r.withBrokerChoice(request); withChoice != nil {
		return withChoice
	}
	return r.withSetting(request)
}

// staysInView reports whether a gap of the files has a step that a request must not hide, such as removing a contradicting file.
func (r *Result) staysInView(g gap.Gap) bool {
	if g.Next.Kind == gap.Task { // the user must do something other than add input
		return true
	}
	// If the worst disk lacks some replicas, the script is asked for anyway, and it shows the usage.
	isPartial := len(r.LogDirs) > 0 && r.LogDirs[0].dir != nil && r.model.isPartial(r.LogDirs[0].dir.volume)
	closedByScript := isPartial && g.About == gap.Usage
	return !g.Aside && !closedByScript // an aside is an output beside those that were read, and leaves the headline alone
}

// askForPropertiesFile asks for another run of collect.sh if it may have read an unused properties file, and otherwise returns nil.
func (m *model) askForPropertiesFile() *Request {
	i := slices.IndexFunc(m.in.Reading.Collected, func(f observe.Collected) bool { return f.UnusedFile != "" })
	if i < 0 {
		return nil
	}
	file := &m.in.Reading.Collected[i]
	again := retryOf(file)
	command := m.platform.collectCommand(&snapshot.Broker{ID: -1}, again) // the ID in that file may be wrong
	return &Request{
		Question: "Which properties file does the broker use?", Help: again.why, instead: again.instead,
		Script: true, Commands: []gap.Next{gap.Collect(), gap.Run(command)}, On: fmt.Sprintf("on %s", m.sourceOf(file)),
	}
}

// askForScript asks for collect.sh where it would show the cause of a full disk, or close a gap. Otherwise it returns nil.
func (r *Result) askForScript(gaps []gap.Gap) *Request {
	m := r.model
	if request := r.askForOtherFiles(); request != nil {
		return request
	}
	if d := r.causeDir(); d != nil && r.needsEvidence(d) { // a disk is too full, and the input does not show why
		return m.scriptOn("What fills the disk?", d.dir.Broker)
	}
	if !slices.ContainsFunc(gaps, func(g gap.Gap) bool { return g.Next.Kind == gap.Script }) {
		return nil
	}
	if len(r.LogDirs) == 0 {
		return m.scriptOn("How full are the disks?")
	}
	worst := r.LogDirs[0].dir.Broker
	// The script would show nothing new on a broker whose output is complete.
	unchecked := slices.DeleteFunc(r.uncheckedBrokers(), m.hasCompleteFile)
	switch {
	case r.unchecked() != nil: // the disk of the headline has its verdict, and only other brokers lack one
		return m.scriptOn("How full are the other disks?", unchecked...)
	// This case and the next ask for the same output, and differ only in their question. If balancing would help, it lacks the assignment
	// of the replicas. No topic has a partition count unless the input has that description.
	case len(unchecked) > 0 && r.balancingHelps() && !slices.ContainsFunc(m.topics, func(t *topic) bool { return t.PartitionCount > 0 }):
		return m.scriptOn("Which replicas can move?", unchecked...)
	case len(unchecked) > 0:
		return m.scriptOn("How soon could the disks be full?", unchecked...)
	}
	// Every disk has its forecast, so the gap is in the output of Kafka's tools. Any running broker gives that.
	// If the tools have failed because that broker was down, another run on it would fail again.
	if f := failureOf(m.fileOf(worst), observe.ToolsStep); f != nil && f.Reason == observe.BrokerNotRunning {
		// The command names no broker, or it would overwrite the output of this one.
		commands := []gap.Next{gap.Collect(), gap.Run(m.platform.collectCommand(&snapshot.Broker{ID: -1}, retry{}))}
		return &Request{Question: "What do the other brokers store?", Help: skippedTools, Script: true, Commands: commands, On: "on a running broker"}
	}
	return m.scriptOn("What does the whole cluster store?", worst)
}

// causeDir returns the log directory that [Result.Cause] is about, or nil.
func (r *Result) causeDir() *LogDir {
	if r.Cause == nil {
		return nil
	}
	return r.pressed()
}

// askForOtherFiles asks for collect.sh if data outside the replicas is to blame, and the script has not yet shown all of it.
func (r *Result) askForOtherFiles() *Request {
	m, d := r.model, r.causeDir()
	if d == nil || r.Cause.ID != NotInReplicas || m.platform == inMSK {
		return nil
	}
	b := d.dir.Broker
	// In a pod, du may be denied lost+found. That is no reason to run the script again, if it has found the data.
	mayHaveMissed := failureOf(m.fileOf(b), observe.DuStep, observe.OpenFilesStep) != nil
	isFound := m.otherDataStep(d.dir.volume, valueOf(r.Cause.Bytes)) != nil
	if m.hasCompleteFile(b) && (isFound || !mayHaveMissed) {
		return nil
	}
	return m.scriptOn("What else is on the disk?", b)
}

// askForTools asks once for the output of Kafka's tools, which is all that Amazon MSK offers. It returns nil if no gap needs it.
func askForTools(gaps []gap.Gap) *Request {
	if !slices.ContainsFunc(gaps, func(g gap.Gap) bool { return g.Next.Kind == gap.KafkaTool }) {
		return nil
	}
	return &Request{
		Question: "What do the brokers store, and for how long?",
		Commands: []gap.Next{gap.RunTool(sizesCommand), gap.RunTool(topicsCommand), gap.RunTool(configsCommand)},
	}
}

// askForCleanerLog asks for the log cleaner's errors if the main finding only suspects a stall, and otherwise returns nil. Such a finding
// has a measured fact in place of proof. It has no commands where there is no shell.
func (r *Result) askForCleanerLog() *Request {
	f := r.mainFinding()
	isSuspected := f != nil && f.ID == CleanerStalled && f.fact != nil
	if !isSuspected || len(f.Commands) == 0 {
		return nil
	}
	return &Request{
		Question: "Has the log cleaner failed?", Help: "The command needs the directory that has server.log.",
		Commands: []gap.Next{gap.Run(cleanerErrors)}, On: "on the broker",
	}
}

// withBrokerChoice adds to a request, which may be nil, the choice of the broker that the worst disk without one is on. It returns nil
// if there is nothing to choose.
func (r *Result) withBrokerChoice(request *Request) *Request {
	// Candidates are the brokers that a disk without an ID may be on. An output of collect.sh lacks its ID only after a failure, which the
	// next run corrects.
	i := slices.IndexFunc(r.LogDirs, func(d LogDir) bool { return d.Candidates != nil && r.model.fileOf(d.at.broker) == nil })
	// The choice matches the disk with the sizes of a known broker, so some log directory must have an ID.
	if i < 0 || !slices.ContainsFunc(r.LogDirs, func(d LogDir) bool { return d.Broker != nil }) {
		return nil
	}
	d := r.LogDirs[i]
	file := d.at.broker.Listing
	line := fmt.Sprintf("Put a line such as node.id=%d above its output.", observe.Likeliest(file, d.Candidates))
	request = request.with(gap.Advise(line), fmt.Sprintf("Which broker has %s?", core.Printable(d.Name)))
	request.File = file
	request.Brokers = d.Candidates
	return request
}

// withSetting adds to a request, which may be nil, the setting that the files cannot show and that would tell most.
func (r *Result) withSetting(request *Request) *Request {
	m := r.model
	if len(r.LogDirs) == 0 {
		return request
	}
	hasCapacity := func(v *volume) bool { return v.total > 0 }
	lacksCapacity := func(v *volume) bool { return v.total == 0 }
	showsReplicas := slices.ContainsFunc(m.dirs, func(d *logDir) bool { return len(d.replicas) > 0 })
	switch worst := r.LogDirs[0]; {
	case !slices.ContainsFunc(m.volumes, hasCapacity):
		return request.with(gap.Set("", m.diskSetting()), "How large are the disks?")
	case !showsReplicas && m.growth == 0 && m.isPartial(worst.dir.volume): // df alone
		return request.with(gap.Set("", scenario.GrowthKey+"=RATE"), "How fast does the usage grow?")
	case slices.ContainsFunc(m.volumes, lacksCapacity) && m.in.Reading.Collected == nil:
		// After one output of collect.sh, the same script measures the other disks.
		return request.with(gap.Set("", m.diskSetting()), "How large are the other disks?")
	// An output that is asked for anyway may measure the throughput. The user is asked for it only without such a request, as when no
	// segment has rolled or there is no shell, and only if the setting (m.total) is not set yet.
	// Writes that may be a copy need the live scan that their gap names.
	case request == nil && m.total == 0 && len(worst.Unmeasured) > 0 && worst.dir.volume.floodNotice == nil:
		return request.with(gap.Set("", cluster.TotalKey+"=RATE"), "What is the write throughput of all topics, before replication?")
	}
	return request
}

// diskSetting returns the setting for the size of each disk, with placeholders. disk is the sum of a broker's disks, so brokers with 3
// disks get disk=3xSIZE. If the brokers differ in their number of disks, each log directory needs its own setting.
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

// uncheckedBrokers returns the brokers whose disks lack some output for a verdict, the worst first, and then those without any sizes.
func (r *Result) uncheckedBrokers() (brokers []*snapshot.Broker) {
	m := r.model
	seen := map[int32]bool{}
	add := func(b *snapshot.Broker) {
		if b != nil && !seen[b.ID] {
			seen[b.ID] = true
			brokers = append(brokers, b)
		}
	}
	// These gaps are closed by an output from the broker itself: that of collect.sh, or of df.
	isOutput := func(g volumeGap) bool { return g.Next.Kind == gap.Script || g.About == gap.Capacity }
	for _, d := range r.LogDirs {
		needsNewFile := m.fileOf(d.at.broker) != nil && !m.hasCompleteFile(d.at.broker)
		if needsNewFile || d.Verdict == Unknown && slices.ContainsFunc(m.gapsOf(d.dir.volume), isOutput) {
			add(d.at.broker)
		}
	}
	for _, id := range m.brokersWithoutSizes() {
		add(m.Broker(id))
	}
	return brokers
}
