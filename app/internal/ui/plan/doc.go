// Package plan is the Plan tab: a table of topics, a form for the cluster, and one answer with its picture and its breakdown.
//
// waiting.go holds the verdict back for up to 150 ms, so that a fast plan is drawn once with its fixes. Export and Print wait for the
// whole answer.
//
// A render must stay quick with 1,000 topics, which BenchmarkPlanKey measures. So the form draws eight rows, and the table of all rows is
// built only for printing. Typed text is rendered together with its answer, or after 250 ms. Until then, the page shows the last render,
// so a handler must check for itself whether the answer is outdated.
package plan
