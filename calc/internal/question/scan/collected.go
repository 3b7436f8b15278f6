package scan

import (
	"cmp"
	"fmt"
	"slices"

	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/internal/load/observe"
	"github.com/partsize/partsize/calc/internal/load/scenario"
	"github.com/partsize/partsize/calc/internal/model/snapshot"
	"github.com/partsize/partsize/calc/internal/parse/gap"
	"github.com/partsize/partsize/calc/inventory"
)

// This file says which brokers have an output of collect.sh, and what went wrong in it.

// fileOf returns the output of collect.sh for a broker, or nil.
func (m *model) fileOf(b *snapshot.Broker) *observe.Collected {
	files := m.in.Reading.Collected
	if i := slices.IndexFunc(files, func(file observe.Collected) bool { return file.Broker == b.ID }); i >= 0 {
		return &files[i]
	}
	return nil
}

// hasCompleteFile reports whether collect.sh has shown all volumes and files of a broker, and nothing newer contradicts it.
func (m *model) hasCompleteFile(b *snapshot.Broker) bool {
	file := m.fileOf(b)
	return file != nil && file.IsComplete && !file.IsOutdated
}

// scriptShowsRunning reports whether Kafka's tools in a broker's own output of collect.sh show it in sync, and nothing suggests that
// it has stopped since. The tools may have asked another broker, so their success alone shows nothing.
func (m *model) scriptShowsRunning(d place) bool {
	file := m.fileOf(d.broker)
	if !m.hasCompleteFile(d.broker) || file.NoProcess || failureOf(file, observe.ToolsStep) != nil || m.lacksRoom(d) || m.anyHasFailed() {
		return false
	}
	for _, t := range m.in.Inventory.Topics {
		for id, replicas := range t.Replicas {
			if t.Live && slices.Contains(replicas, d.broker.ID) && !slices.Contains(t.OutOfSync[id], d.broker.ID) {
				return true
			}
		}
	}
	return false
}

// hasBrokenFile reports whether the output of collect.sh for a broker is cut off, or lacks a volume or a listing.
func (m *model) hasBrokenFile(b *snapshot.Broker) bool {
	file := m.fileOf(b)
	return file != nil && !file.IsComplete
}

// failureOf returns the first failure of some steps of collect.sh, or nil. The file may be nil.
func failureOf(file *observe.Collected, steps ...observe.Step) *observe.Failure {
	if file == nil {
		return nil
	}
	if i := slices.IndexFunc(file.Failures, func(f observe.Failure) bool { return slices.Contains(steps, f.Step) }); i >= 0 {
		return &file.Failures[i]
	}
	return nil
}

// brokenFiles returns a gap for each output of collect.sh that is cut off, or that lacks a volume or a listing.
func (m *model) brokenFiles() (gaps []gap.Gap) {
	for i := range m.in.Reading.Collected {
		file := &m.in.Reading.Collected[i]
		if file.IsComplete {
			continue
		}
		from := m.sourceOf(file)
		gaps = append(gaps, gap.Gap{
			Missing: fmt.Sprintf("a complete output of collect.sh from %s", from), Next: gap.Collect(), About: gap.Usage,
			Says: describeBreak(file, from),
		})
	}
	return gaps
}

// sourceOf names the broker of a file, or else its host or the file itself.
func (m *model) sourceOf(file *observe.Collected) string {
	if file.Broker >= 0 && file.UnusedFile == "" { // negative if the file does not show the ID
		return brokerList([]int32{file.Broker})
	}
	return core.Printable(cmp.Or(file.Host, scenario.InFile("", m.in.Reading.Outputs[file.Output].File)))
}

// describeBreak returns the sentence that says why a file is incomplete. A failure comes first, because it can end the script early.
func describeBreak(file *observe.Collected, from string) string {
	// Only these steps can leave out a volume or a listing. OtherStep is one that this release does not know, so anything may be missing.
	f := failureOf(file, observe.PropertiesStep, observe.DfStep, observe.ListingStep, observe.OtherStep)
	switch {
	case file.UnusedFile != "": // the headline names that file
		return fmt.Sprintf("The output of collect.sh from %s may describe an unused properties file.", from)
	case f == nil && !file.HasEnd: // the script's last line is missing
		return fmt.Sprintf("The output of collect.sh from %s is cut off, so this answer is partial.", from)
	case f == nil: // a volume or a listing is missing, and no line says why
		return fmt.Sprintf("The output of collect.sh from %s is incomplete, so this answer is partial.", from)
	case f.Step == observe.PropertiesStep: // that file names the log directories
		return fmt.Sprintf("On %s, collect.sh could not read the properties file (%s).", from, core.Printable(f.Detail))
	}
	subject := core.Printable(cmp.Or(f.Subject, "everything")) //text:yes
	return fmt.Sprintf("On %s, collect.sh could not read %s (%s), so this answer is partial.", from, subject, core.Printable(f.Detail))
}

// toCollect returns the step that asks for the output of collect.sh, or for that of one of Kafka's tools where the script cannot run.
func (m *model) toCollect(tool string) gap.Next {
	if m.platform == inMSK { // Amazon MSK offers no shell on its brokers, so collect.sh cannot run there
		return gap.RunTool(tool)
	}
	return gap.Collect()
}

// collector names the programs whose output shows all replicas, their assignment and their configs.
func (m *model) collector() string {
	if m.platform == inMSK {
		return "kafka-log-dirs.sh, kafka-topics.sh and kafka-configs.sh"
	}
	return "collect.sh" //text:no
}

// isSnapshot reports whether the cluster is from a live scan or a saved snapshot, and not from pasted or collected output alone.
func (m *model) isSnapshot() bool {
	return m.BootstrapServer != "" || slices.ContainsFunc(m.in.Inventory.Files, func(f inventory.File) bool { return f.Format == snapshot.Format })
}

// needsEvidence reports whether the cause on a disk is unknown, and collect.sh would show it. A disk size would then be a guess.
func (r *Result) needsEvidence(d *LogDir) bool {
	m := r.model
	if r.Cause == nil || r.Cause.ID != UnknownCause || len(r.WhatIf) > 0 { // a what-if asks for its effect, not for a cause
		return false
	}
	// A scan or a complete output of collect.sh is already that evidence, and the script cannot run on Amazon MSK.
	return !m.isSnapshot() && m.platform != inMSK && !m.hasCompleteFile(d.dir.Broker)
}
