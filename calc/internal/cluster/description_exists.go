package cluster

import (
	"github.com/partsize/partsize/calc/conf"
	"github.com/partsize/partsize/calc/conf/keyset"
)

// IsRunning reports whether the input shows replicas or records of a topic.
func IsRunning(t *Topic) bool {
	return t.Assignment != nil || t.Present != nil || t.size != nil || t.observed != nil
}

// SharesItsLoad reports whether more partitions would divide the same data. They would not with a limit or a load per partition.
func SharesItsLoad(d *Description, t *Topic) bool {
	log, in := LogOf(d, t), d.TopicInput(t)
	_, localLimit := log.LocalRetention()
	keysPerPartition := log.Compact && in.IsSet(conf.RecordKeys) && !in.IsSet(conf.TopicKeys)
	return log.RetentionBytes < 0 && localLimit < 0 && !t.perPartition && !keysPerPartition &&
		!keyset.UnsharedLoads.Any(in.IsSetByName)
}
