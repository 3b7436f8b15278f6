// Package engine turns a [view.Request] into the data of a panel. It is the only part of the page
// that simulates. It knows no browser: it runs in a Web Worker, in the site generator, and in tests.
//
// # Plan
//
// plan.go loads a plan as the CLI loads its file. A service's rules and its brokers are two questions, so the picture may come from a
// second answer about the same input. The verdict and the picture come first, and [view.PlanFixesPanel] adds the fixes and the slower cases.
// Solutions, fixes and problems name the fields of the form.
//
// A scan that is added in the dialog of [view.BalancingPanel] belongs only to that request, and never enters the plan.
//
// Save replaces config files by extracts, which are read like any file. Add a new field of a reader's result to inventory/extract.go or
// kafkaconf/stored.go. TestExtractsReadAsTheirFiles compares both readings.
//
// # Partition
//
// Package present finds today's log, and continues it once with Today and once with Try. Both columns apply from the start instead if
// there are scheduled changes, or if Try adds a risk to remote metadata. For each frame, the engine advances a cached simulator and
// returns markup. The page asks for the next frame only after the last one has arrived.
//
// # Running cluster
//
// Both workers read the files at once. The first answers with the sizes, while the second forecasts. The second keeps its answers with
// and without the what-ifs, so it simulates only the topics that a what-if changes. The first step comes last, from [view.RemedyPanel],
// so the picture never waits for it.
//
// Only [view.FreeSpacePanel] may return a command that deletes records. running_scale.go assumes a disk size only for drawing.
//
// # Cards
//
// A card keeps its author's link, and sends the reader's edits with each request. If the author has named no fields, the first answer
// chooses them, and later requests name them.
package engine
