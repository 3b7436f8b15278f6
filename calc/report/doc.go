// Package report explains a simulated [calc.Answer] to people and programs.
//
// Package answer has the verdict, the findings and the whole output. These parts are available separately:
//
//   - [Sentence] summarizes the answer, and [Assumptions] lists the inputs that nobody specified.
//   - [ReceiptOf] breaks a figure down into its causes, and [StayOf] explains why a record is still on disk.
//   - [Compare] shows the differences between two answers.
//   - [ChartWith], [FilmWith] and [PlayLanesWith] compute chart geometry. They draw nothing.
//
// The wording of all text may change between releases. Programs should compare [Finding.ID] and the fields of the JSON.
//
// The files are named by their job: explain_*.go produce sentences, chart_*.go geometry, and format_*.go output formats.
package report
