// Package cluster simulates the disk usage of a whole cluster: many topics with their own settings
// and throughput, on brokers with one or more log directories.
//
// A [Description] defines the cluster and its scheduled changes. [Run] simulates one partition for
// each distinct combination of settings and throughput (package calc), places all replicas as
// Kafka does (package placement), and adds up the usage per log directory.
//
// Replica placement for a seed and the size of each partition are exact. These are upper bounds:
//
//   - Sums over different partitions. Time is divided into about a thousand intervals, and peaks
//     within one interval are added as if they coincided.
//   - Replica copies, which count at full size from their start.
//   - Followers, which are assumed to be as large as their leaders.
//
// Internal topics that the description does not list are estimated separately.
package cluster
