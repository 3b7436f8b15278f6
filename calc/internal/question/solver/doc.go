// Package solver answers what to buy: the smallest disk per broker, the fewest brokers, or the
// longest retention for a set of topics.
//
// [Solve] simulates the topics with package cluster, places their replicas as Kafka's controller does
// for several random seeds, and sizes for the fullest broker of the worst placement. The [Result]
// also shows a lost broker, a lost rack and doubled throughput. It is plain data that survives
// encoding/json. docs/methods.md describes the method.
//
// Network, CPU and memory are out of scope.
package solver
