// Package provider checks topics against the limits of managed Kafka services.
//
// Build a [Request] with [Parse] or [Request.Set], simulate its topics with [Request.Measure], and pass it to [Check] for
// one service or to [Table] for all. [NewAccount] calculates IBM Event Streams' reserved storage, [PlayDisk] simulates
// ApsaraMQ's cleanup, and [Staircase.Climb] simulates storage autoscaling.
//
// Rules are data, with one file per service. Each rule has one of six shapes:
//
//	bound        a minimum, a maximum, a step or a list of values, for a setting or a derived quantity
//	reservation  a formula that reserves storage per partition, and a limit on the total
//	ladder       actions at increasing levels of disk usage
//	staircase    storage autoscaling in steps, with a cool-down
//	tier         a note on how the service implements tiered storage
//	fixed        a setting that cannot be set or changed
//
// Every rule names its [Source]. A rule that the source only implies is marked [Unverified]. Prices and undocumented
// behaviour are not modelled. All arithmetic is in integers, so equal requests give equal results on every platform.
package provider
