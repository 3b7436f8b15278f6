package link

// The settings of a link describe its main topic and the brokers, and [IsTopicSetting] tells them apart. These options hold the rest:
//
//	more.topics    clicks,12,3,5MB/s,even,retention.ms%3D1d;audit,…  The other topics: name, partitions, replication factor,
//	               throughput, skew and overrides.
//	c-size         2TB, or 2TB,2TB,4TB  The size of each disk, by broker in turn. Only the view "cluster" reads it; the others read disk.
//	try            The column Try of Partition, as a link. It keeps the throughput of a measured size. Links with baseline or change open as Try.
//	today          The configs that a file showed. Only they count as today's values in an export.
//	log            The row of the plan whose log this is. The log is one topic, without the brokers' disks. Its more.topics are the topics
//	               that share its metadata, its instance or its service. A browser that has the plan with the ID in document reads only
//	               log.topic, which is the row's name, and log.edits, which has the values that were typed in the log, as a link.
//
// Only released links have the following options. They keep their meaning, and package planlink moves them into the scenario.
//
//	topics         orders!12!retention.bytes:10GiB;audit!3  The topics of the view "service".
//	tiered.topics  orders,retention.ms:30d,partitions:12;clicks  The topics of the view "tiered". Other settings are the main topic's.
//	c-topics       As more.topics. With c-brokers and c-size, it replaces the scenario in the view "cluster".
//	main.row       The position of the main topic among the others.
//	example        It is ignored.
