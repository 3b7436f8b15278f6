package keyset

// Sets of the settings that describe a topic as it was measured.
var (
	// MeasuredLog is what can be read from a log: its size and its age.
	MeasuredLog = measuredSizes.with("oldest.record")
	// Measurement is a measured log, with the retention time that it had.
	Measurement = MeasuredLog.with("measured.retention.ms")
	// StoredData describes data that exists before the simulation starts.
	StoredData = union(Backlog, MeasuredLog)
	// MeasuredOrProduced gives way to a trial throughput of the topic.
	MeasuredOrProduced = union(throughput.without("topic.produce"), MeasuredLog)
	// MeasuredOrSeries is the workload that only a simulation validates.
	MeasuredOrSeries = MeasuredLog.with("produce.series")
	// MeasuredOrNamed tells apart topics that behave alike at the same throughput.
	MeasuredOrNamed = MeasuredLog.with("topic.name")
	// MeasuredOrChanging makes a question ask for more than the steady peak.
	MeasuredOrChanging = MeasuredLog.with("steps", "produce.growth")
	// NotOfKeyBound is left out when a compacted partition is bounded by its keys.
	NotOfKeyBound = union(throughput.without("produce"), MeasuredLog).with("skew", "horizon")
	// NotOfFillingRate is left out when the steady rate that fills a topic is calculated.
	NotOfFillingRate = union(Measurement, LoadsPerPartition.without("produce"), Set{"skew"}).with("produce.growth", "produce.load")
	// NotOfThePast says nothing about how a log has reached its size.
	NotOfThePast = union(throughput, NoSinglePace, Measurement, hardware, counts, defaultCounts, Set{"skew", "topic.name", "topic.keys", "topic.peak"})
	// CompactedContent decides how much is left of a log after compaction.
	CompactedContent = keyCounts.with("record.value")
	// BesideMetadata asks more about a tiered topic than whether its metadata lasts.
	BesideMetadata = MeasuredLog.with("disk", "steps")
	// NeedsUnit has the settings whose small numbers would mean milliseconds or bytes.
	NeedsUnit = union(Set{"retention.ms", "local.retention.ms", "disk"}, Measurement)
)
