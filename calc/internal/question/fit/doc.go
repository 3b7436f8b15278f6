// Package fit says whether disks fit, why not, and what makes them fit. All questions use its words and its limit, so that
// they give one verdict.
//
// Start at [OfCluster] or [OfTopic], which judge a simulation. Their method Advise searches for fixes, and Draft lists what to say.
//
// # Files
//
//   - The verdict is in fit.go. topic*.go, cluster.go and service*.go apply it to one topic, a cluster and a managed service.
//   - outlook.go has a usage.Future for each disk of a cluster, and says when and why they reach their end. Headlines, rows, curves and fixes read that.
//     A single topic, a service's own check, and packages diff and solver calculate their dates themselves.
//     autoscaling.go adds the sizes that the disks reach. The drawer in course*.go makes the curves.
//   - The adviser in advice.go searches for fixes, with fixes*.go and *_fixes.go. retry.go verifies them, and fix_order.go orders them.
//   - A comparison starts in compare.go or compare_cluster.go. transition.go follows its disks. Each change_*.go adds one part, such as
//     the cause, the list of settings or the rows. event.go, stages.go, load_*.go and restore*.go are about a load or a cut that ends.
//   - lost_records.go lists the topics that lose records. change_effect.go says when a change is shown to delete none, and harmless_limit.go
//     when a size limit gets a threshold, also for solved values, pull requests and exports.
//   - Disks that store data today are in running.go, disk_used.go and disk_growth*.go, and in instance.go as the storage of an instance.
//     deadline.go has their date without a change. bound*.go and used_space.go have the conditions of a change to unexplained data.
//   - Missing input limits a verdict in unknown_*.go and assumed_*.go, and endless growth in unlimited_retention.go.
//   - qualify.go and faults.go add the findings about topics.
package fit
