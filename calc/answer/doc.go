// Package answer is the one path from input to an answer: load, ask, write. The CLI, the page and the cards all take it,
// and it is the recommended Go API.
//
//	s := answer.Load(answer.Input{Files: files, Settings: settings})
//	a, err := answer.Ask(ctx, s, answer.Size{})
//	if err != nil {
//		return err // an *Invalid lists every problem of the input
//	}
//	return a.Write(os.Stdout, answer.Text)
//
// A program needs only these names:
//
//   - [Load] reads an [Input], which [InputOf] makes from settings such as "retention=3d".
//   - [Ask] answers a question: [Size], [Cluster], [Partition], [Compare], [Diff], [Scan], [Service] or [Metadata].
//     [CompareClusters] is [Compare] for several topics.
//   - [Answer.Brief] has the headline and the status, such as [StatusOK]. [Answer.Write] prints the CLI's text or JSON.
//   - [Export] writes the commands for a change.
//
// The other names serve the CLI and the page.
//
// All questions place replicas as Kafka does, with the same seeds, and add them up per log directory. So they agree on
// [Answer.Fullest].
//
// # Concurrency
//
// Several goroutines may call [Load] and [Ask] at once, also with the same [Scenario]. Its [Input.Progress] is then called from each of
// them. Do not change the slices and maps of an [Input] once it is loaded, and use an [Answer] in one goroutine at a time.
//
// Ask uses all cores, up to GOMAXPROCS. It keeps simulated logs and placements in caches of the process, which outlive the call. They are
// bounded, level off at about 100 MB in ordinary use, and never change an answer.
package answer

// The files:
//
//   - Input: scenario.go, document.go for saved plans, invalid.go for its problems, and settings.go for forms.
//   - The answer: answer.go, and result.go with a type for each question. Callers read it through brief.go, plan.go, instance.go,
//     display.go, output.go and report*.go.
//   - Questions: partition.go, cluster.go, size*.go, compare.go, diff*.go, service*.go, metadata.go and scan.go. Start at the method answer.
//     disk_used.go has what differs in each if the input has only a used space.
//   - The pass judge: forecast.go, gaps*.go and draft.go. judge*.go choose whose verdict leads, and lead.go applies that choice.
//   - The pass check: check.go, doubts.go with the list, and doubt_*.go. account.go names the input that no figure has.
//   - The pass compare: sides.go, change.go and change_compare.go.
//   - The pass advise is a method of each question that compares or places logs. The others find their own fixes.
//     again.go simulates a fix or a doubt, and comparer.go compares a fix.
//   - The pass rank: rank*.go.
//   - Exports: export.go and export_selected.go for one topic, export_whole.go for a comparison of all, and export_plan.go for a plan.
//     The other export_*.go serve these.
