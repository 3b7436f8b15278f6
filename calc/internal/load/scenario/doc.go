// Package scenario is the one way in for all input: files, settings, links and plans.
//
//	Request ─► Load ─► Input ─► Input.Scenario ─► Scenario ─► a view
//
// A [Request] has what the user wrote. [Load] reads its notation once, into an [Input] of plain settings, and [Scenario.With] reads a
// [Change] to that. Both use a [reader], as does the baseline of a plan. [Scenario.Edited] varies an input without one.
//
// Each kind of question takes its view of the same merge: [Scenario.Cluster], [Scenario.Topic], [Scenario.Service] or [Scenario.Metadata].
// Whether input is valid depends on the question. A service check, for example, turns an invalid topic into a verdict. So
// the views report the problems, all at once, and Load reports none.
//
// # Files
//
//   - Start in reader.go. notation.go, words.go and goals.go read the typed settings, and named_topics.go creates their topics.
//   - scenario.go derives the rest from an input, and merged.go merges it.
//   - The views are cluster.go, topic*.go, service*.go and metadata*.go.
//   - Links are in link*.go and to_link.go, and plans in document*.go and form.go. rules.go keeps the rules of their releases.
//   - Disks are in disk_*.go and total_storage.go, and kept_disks.go carries their sizes through a change.
//   - A change is read in changes.go, and joined to its baseline in compared.go. own_values.go and named_values.go find its topics.
//     load_end.go and restore.go read how long it lasts. remembered.go keeps the work on today's side between the edits of a plan.
//   - An export learns what exists from today.go, origin.go and export_*.go.
//   - Missing, unused and invalid input is reported by gaps*.go, idle.go, overridden.go, refusals.go and problems.go.
//
// These rules have their own files:
//
//   - [Origin] says where a value came from, [Today] what a topic has today, and [HasValue] whether a value changes.
//   - disk_used.go finds the part of disk.used that no topic explains. disk_used_instance.go decides whether it is of a disk or an instance.
//   - ceiling.go finds a service's threshold, and autoscaling.go gives the disks their maximum size.
//
// # Earlier scenarios
//
// A scenario can refer to four earlier ones:
//
//   - base is the one that [Scenario.With] has changed. Measured sizes belong to its settings. A fix has one too, without a comparison.
//   - comparison.scenario is the baseline of a comparison, whose data is on the disks. It stays the same through further changes.
//   - plan.before is the Today column of a plan. It is only a document, from which that baseline is loaded.
//   - dirs.from has the log directories before a change. It is dropped once [Scenario.KeepingDisks] has copied their sizes.
package scenario
