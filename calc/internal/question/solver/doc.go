// Package solver answers what to buy or to set: the smallest disk per broker, the fewest brokers, the longest retention time, the largest
// size limit or the highest throughput for a set of topics. docs/methods.md describes the method. Network, CPU and memory are out of scope.
//
// [SolveScenario] in solve.go takes three steps, and each may use only those before it:
//
//	problem.Pose   checks the input, and fills in the defaults. Nothing changes a problem afterwards.
//	search.Solve   tries values, and returns the best attempt. It has figures and typed reasons, and no sentence.
//	describer      makes a [Solution] of that attempt, in this package.
//
// To try something else, such as a fix or the other placement, ask the problem for a variant, and solve that. The [Result] of a solution is
// plain data that survives encoding/json.
//
// # Types and files
//
// question.go has the input, and result.go the output.
//
//   - job, in solve.go, decides which problem is solved. sparing.go leaves out topics that a shared value would cut, and service_needs.go
//     adds the settings that a service needs. refusal.go says why a problem cannot be searched.
//   - describer, in describe.go, fills the solution. summary.go writes its sentences, and misfit.go says why nothing fits. placements.go
//     solves for the other placement, and leading.go chooses the figure that leads. given_limits.go and size_limit_at_traffic.go have the
//     two answers that lead instead of the solved value. cost.go, rule_of_thumb.go, service_order.go and plan.go each add one part.
//   - unknown has the words, findings and kinds of fixes of one target, each in its unknown_*.go. words.go writes any value.
//   - cases, in cases*.go, adds a lost broker, a lost rack and doubled throughput.
//   - sheet, in breakdown*.go, writes the sum. cluster.go uses it for a cluster for which nothing is solved.
//   - adviser, in fixes*.go, finds and tests fixes and alternatives. losses, in loss.go, says which records a value or a fix deletes.
//   - drafter, in draft*.go, lists what the first screen may say. text.go has the details.
//
// autoscaling.go, disk_growth.go and reservation.go have what one feature adds to several of those.
package solver
