// Package scene turns a cluster simulation into view data: sentences, bars and tables for one
// moment and one scope (the cluster, a broker or a log directory).
//
// A [Desk] simulates a cluster, caches the result and builds a [Scene] for each [Look]. A Scene is
// plain data that survives encoding/json, so it can be sent from a worker to the page.
//
// Deprecated: Ask answer.Cluster, and draw its Plan. This package keeps working, and gains no new names.
package scene
