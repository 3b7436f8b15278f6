// Package fit says whether disks fit, why not, and what makes them fit. All questions use its words and its limit, so that
// they give one verdict.
//
// # Files
//
//   - The verdict is in fit.go. topic.go, cluster.go and service*.go apply it to one topic, a cluster and a managed service.
//   - outlook.go has a usage.Future for each disk of a cluster, and says when and why they reach their end. Headlines, rows, curves and fixes read that.
//     A single topic, a service's own check, and packages diff and solver calculate their dates themselves.
//     autoscaling.go adds the sizes that the disks reach, and autoscaling_fixes.go the fixes that go with them.
//   - Fixes are searched for in search.go, fixes.go and cluster_fixes.go, verified in again.go, and ordered in fix_order.go.
//     fix_price.go has the price of a suggestion, and larger_disks.go the sizes that shrink no disk.
//   - A comparison starts in compare.go or compare_cluster.go. transition.go and course*.go follow its disks, and change_cause.go,
//     raised.go and change_fixes.go find what overfills them. change_list.go lists what changes, and change_data.go what is freed
//     and copied. change_rows.go and change_instance.go leave out a rise that never ends.
//   - Lost records are listed in shortened.go. change_effect.go says when a change is shown to delete none, and harmless_limit.go when a
//     size limit gets a threshold, also for solved values, pull requests and exports. below_limit.go estimates the largest partition.
//     limit_trial.go has the comparison that judges a limit at the known traffic.
//   - Disks that store data today are in running.go, disk_used.go and disk_growth*.go. ceiling.go judges them by the thresholds of their service,
//     and instance.go as the storage of an instance. deadline.go has their date without a change, and used_space.go the condition of a change that
//     shrinks them. disk_growth_course.go makes the curve of a growth, and disk_growth_end.go says what its end rests on.
//   - Missing input limits a verdict in unknown*.go and assumed_today.go, and unlimited growth in endless.go and projection.go.
//   - qualify.go and faults.go add the findings about topics. Most other files have one finding each.
package fit
