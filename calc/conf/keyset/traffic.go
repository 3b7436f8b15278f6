package keyset

// Sets of the settings that describe traffic.
var (
	// OwnRates have a throughput, apart from that of the topic itself.
	OwnRates = Set{"burst.rate", "topic.peak", "produce.series"}
	// NotScaledByShare may have a rate that does not follow a partition's share of the throughput.
	NotScaledByShare = OwnRates.with("steps")
	// LoadsPerPartition have a rate or a size that each partition receives.
	LoadsPerPartition = Set{"produce", "burst.rate", "backlog"}
	// UnsharedLoads give each partition a load that is not a share of the topic's throughput.
	UnsharedLoads = LoadsPerPartition.without("produce").with("produce.series")
	// Shapes vary a steady throughput by a rule.
	Shapes = union(Set{"topic.peak"}, cycles, Set{"produce.growth"})
	// ConflictsWithSeries cannot be combined with produce.series.
	ConflictsWithSeries = union(throughput, Shapes)
	// ReplacedBySeries are removed from a form when a series is entered.
	ReplacedBySeries = union(throughput, peak, Set{"topic.peak.included"}, cycles)
	// Curve makes the throughput vary over time.
	Curve = union(cycles, Set{"produce.growth", "produce.series"}, startAndStop, burst, peak, Set{"produce.load"})
	// Irregular can give a log any course.
	Irregular = Set{"produce.series", "steps", "backlog"}
	// Events change the traffic at given times.
	Events = union(Irregular, startAndStop)
	// NoSinglePace makes the throughput vary over days, so that no single pace describes it.
	NoSinglePace = Events.with("produce.growth")
	// NotRepeating has the settings with which a log does not simply repeat itself.
	NotRepeating = union(NoSinglePace, timestamps, Set{"segment.jitter.ms"}).with("burst.rate", "produce.load")
	// ChangesPace has the settings with which a log may not go on growing as it did in the simulation.
	ChangesPace = Events.without("produce.start").with("burst.rate", "produce.load")
	// ShiftsExpiry has the settings with which a record may not expire one retention time after its arrival.
	ShiftsExpiry = timestamps.with("steps")
	// ShiftsAges has the settings with which the limits of a log do not bound the age of its records.
	ShiftsAges = ShiftsExpiry.with("backlog")
	// DistortsSegments explains a share of the segments in a size that is negative, or more than the oldest and the active segment
	// can hold.
	// The first one that is set is named.
	DistortsSegments = Set{"timestamp.shift", "backlog", "steps"}
	// StatedTraffic has the traffic settings that an answer states in other words than its schedule.
	StatedTraffic = union(throughput, Measurement).with("produce.growth", "produce.load")
	// ThroughputForms state the throughput in different ways, and replace each other.
	ThroughputForms = throughput.with("produce.series")
)
