// Package search solves a [problem.Problem]. It returns figures and typed reasons, and has no sentence.
//
// Start at [Solve]. It asks the problem's unknown, which tries values with a prober, and returns the best [Attempt].
//
//   - disk.go, brokers.go, retention.go, throughput.go and size_limit.go each have one unknown. size_limit_for_time.go has the size limit
//     without a disk, and reserved.go the retention time or the throughput at a service that reserves storage.
//   - size_limit_at_traffic.go continues from a solved size limit to a larger one, which fits at the known traffic.
//   - prober.go simulates, places and judges one value. attempt.go and workload.go have the result, and order.go a service's verdict on it.
//   - errors.go has the reasons why a problem cannot be searched.
package search
