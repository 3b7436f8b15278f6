package keyset

// Sets of the configs that decide what a log keeps.
var (
	// RetentionLimits are the limits by time and by size, of the whole log and of its local part.
	RetentionLimits = union(retention, localRetention)
	// RetentionAndPolicy decides whether and when a log deletes data.
	RetentionAndPolicy = retention.with("cleanup.policy")
	// PolicyAndRetention is [RetentionAndPolicy] with the policy first.
	PolicyAndRetention = union(Set{"cleanup.policy"}, retention)
	// DescribesDeletion is needed to judge the effect of any change, even if it does not change itself.
	DescribesDeletion = union(Set{"cleanup.policy", "remote.storage.enable"}, retention)
	// AboutSize shows that a question is about a size, and not about when a segment rolls.
	AboutSize = DescribesDeletion.with("brokers", "steps")
	// Keeping decides how much a log keeps. The policy is first, because it decides which others apply.
	Keeping = union(PolicyAndRetention, localRetention, Set{"min.compaction.lag.ms", "delete.retention.ms"}, segmentLimits)
	// LimitsPerPartition have an effect on a topic's size that is proportional to its partitions.
	LimitsPerPartition = union(segmentLimits, Set{"retention.bytes", "local.retention.bytes"})
	// SegmentAndRetention has the limits whose lowering can explain a size.
	SegmentAndRetention = union(Set{"segment.ms", "segment.bytes"}, retention)
	// RetentionAndSegmentSize is assumed even for a topic of a service that has no traffic.
	RetentionAndSegmentSize = retention.with("segment.bytes")
	// SizeOfLog decides the size of a log where a service does not reserve a fixed amount.
	SizeOfLog = RetentionAndSegmentSize.with("segment.index.bytes")
	// ImitatesCleanup is set to imitate the cleanup of a service.
	ImitatesCleanup = union(segmentLimits.without("segment.bytes"), retentionChecks)
	// OfServiceCleanup is decided by a service that does its own cleanup.
	OfServiceCleanup = ImitatesCleanup.with("retention.bytes")
)
