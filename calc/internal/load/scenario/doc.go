// Package scenario is the one way in for all input: files, settings, links and plans.
//
//	Request ─► reader ─► Input ─► draft ─► Scenario ─► a view
//
// A [Request] has what the user wrote. [Load] reads its notation once, into an [Input] of plain settings, and [Scenario.With] reads a
// [Change] to that. What the form of the input means, such as a link or a plan, becomes its [Conventions]. [Input.Scenario] then derives the
// goals, the disks and what is on them. [Scenario.Edited] varies an input, and derives those again without reading.
//
// A question asks a scenario for four values:
//
//   - [Goals]: what the cluster must achieve.
//   - [Today]: what is known about the running cluster.
//   - [Change]: what only a change can say, such as a load that ends. It is a part of the input.
//   - [Offer]: the service, and the disks and brokers that it sells.
//
// Each kind of question also takes its view of the same merge: [Scenario.Cluster], [Scenario.Topic], [Scenario.Service] or [Scenario.Metadata].
// Whether input is valid depends on the question. A service check, for example, turns an invalid topic into a verdict. So
// the views report the problems, all at once, and Load reports none.
//
// # Files
//
//   - Start in reader.go. notation.go and words.go read the typed settings, and named_topics.go creates their topics.
//   - Links are in link*.go and to_link.go, and plans in document*.go and form.go. conventions.go, rules.go and stated.go have what they leave
//     behind, and command.go what an answer may quote.
//   - draft.go derives the scenario, and merged.go merges it. A merge reads neither [Today] nor [Offer].
//     disk_used*.go find the part of disk.used that no topic explains.
//   - The four values are in goals.go, today*.go, input.go and offer*.go.
//   - The views are cluster.go, topic*.go, service*.go and metadata*.go.
//   - Disks are in disk_*.go, log_dirs.go and total_storage.go. ceiling.go finds a service's threshold, and autoscaling.go their maximum size.
//   - A change is read in changes.go, and joined to its baseline in compared.go. changed_topics.go finds its topics.
//     load_end.go and restore.go read how long it lasts. remembered.go keeps the work on today's side between the edits of a plan.
//   - An export learns what exists from today_topic.go, origin.go and export_today.go.
//   - Missing, unused and invalid input is reported by gaps*.go, overridden.go, refusals.go and problems.go.
//
// What only reads a finished scenario has its own package beside this one: existing, filesplan, idle, metadatarisk and overlay.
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
