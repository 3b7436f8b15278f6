// Package solver answers what to buy: the smallest disk per broker, the fewest brokers, or the
// longest retention for a set of topics.
//
// [SolveScenario] simulates the topics with package cluster, places their replicas as Kafka's controller does
// for several random seeds, and sizes for the fullest broker of the worst placement. The [Result]
// also shows a lost broker, a lost rack and doubled throughput. It is plain data that survives
// encoding/json. docs/methods.md describes the method.
//
// Network, CPU and memory are out of scope.
//
// # Files
//
// Start at [SolveScenario] in solve.go. request.go and result.go have the input and the output.
//
//   - Question: target.go decides what to solve for, and question.go validates it. chosen_topic.go narrows it to one topic,
//     and named_topics.go to those of a change.
//   - Search: attempt.go simulates and places one candidate, and answer.go describes the one that was found. retention.go, throughput.go
//     and size_limit*.go search for those values. size_limit.go finds the limit that fits even if every partition reaches it, and
//     size_limit_at_traffic.go a larger one for the known traffic.
//   - Placement: placements.go solves for Kafka's placement and the balanced one, and leading.go chooses the figure that leads.
//   - A running cluster: from_today.go and stored_data.go account for today's data, and removal.go for fewer brokers. loss.go says
//     whether a solution deletes records.
//   - Services: service*.go turns an attempt into an order. reservation.go and reserved_limits.go size storage that is reserved.
//     autoscaling.go solves for the maximum size, with steps that keep up.
//   - Fixes: misfit.go says why nothing fits, and fixes.go tests each proposal. shorter_retention.go, more_partitions.go and
//     alternatives.go find them.
//   - Explanation: breakdown*.go and factors.go write the sum. cases.go and doubled.go add failures and more traffic, cost.go the price,
//     and comparison.go the difference from the rule of thumb. disk_growth.go adds disk.growth to the sum and the picture.
//   - Output: summary.go states the solved value. draft.go lists the steps to the first screen, whose headline is in draft_headline.go
//     and whose fixes and next steps are in draft_steps.go. text.go has the details.
package solver
