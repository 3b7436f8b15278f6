package answer_test

import "testing"

func TestGuardsAdviceStatesItsLossAndNoOther(t *testing.T) {
	const (
		cluster      = "--advice brokers=3 disk=1TB "
		limit        = "--advice --for=retention.bytes brokers=3 "
		loses, keeps = `LOSES \[\w`, `LOSES \[\]`
		hasThreshold = "deletes records if a partition"
		stepDeletes  = `set this on the topic; deletes`
	)
	checkExports(t, map[string]exportCase{
		"compaction bounds the age of a segment": {cluster + "partitions=1 throughput=1kB/s retention=7d cleanup.policy=compact,delete --with retention.bytes=60GB", loses, hasThreshold},
		"so does a retention that never applies": {limit + "disk=100GB partitions=1 throughput=100kB/s --with retention=-1", loses, hasThreshold},
		"an assumed retention goes unsaid":       {"--advice --plan=retention.bytes a:topic.size=100GB brokers=3 disk=3TB --with a:retention.bytes=1GB", "assumes that the retention time is 7 days", ""},
		"an unknown retention gets a threshold":  {limit + "disk=1TB fewer racked throughput=100kB/s --with retention=30d", "The change deletes records of orders", ""},
		"the known traffic hides a loss":         {limit + "disk=300GB shorter clicks throughput=1MB/s log.retention.hours=500", `LOSES \[orders:retention.bytes`, ""},
		"no limit at all deletes records":        {limit + "disk=1TB broker measured scheduled throughput=1MB/s a:oldest.record=20d", "^0 ", "deletes records of topic a"},
		"a typed throughput explains no size":    {"--advice --for=retention.bytes sizes throughput=100kB/s", `retention.bytes=10\dGB`, "The change deletes records"},
		"a new policy hides behind a threshold":  {cluster + "compacted throughput=1kB/s cleanup.policy=delete retention=3d retention.bytes=400GB", loses, hasThreshold},
		"a new row loses records":                {"--advice --plan=retention.bytes brokers=1 disk=100GB a:topic.produce=1MB/s a:partitions=1 a:retention.ms=30d", keeps, ""},
		"a new topic's fix deletes records":      {limit + "disk=1TB throughput=1MB/s oldest.record=2d replicas=2 --with retention.bytes=1GB new:throughput=1MB/s new:partitions=3 new:remote.storage.enable=true", "segments instead of", "records sooner"},
		"another topic's default is a caution":   {"--advice --for=retention --topic=orders brokers=3 disk=3TB orders plain throughput=100kB/s --with orders:segment.ms=1d", "set this on the topic", stepDeletes},
		"even writes rule out an unknown growth": {limit + "measured skew=even disk.growth=2GB/d", `retention.bytes=73\dGB.*` + loses, ""},
		"assumed brokers dilute the growth":      {"--advice --for=retention.bytes throughput=100kB/s partitions=4 disk=3TB disk.growth=200MB/d", `and 88\.\d GB after a year`, ""},
		"a limit that keeps the time cuts it":    {limit + "throughput=100kB/s partitions=2 oldest.record=20d cleanup.policy=compact,delete", "deletes any older records.*" + keeps, ""},
		"a new local limit needs no caution":     {limit + "disk=2TB level remote.storage.enable=true", "deletes any older records", ""},
		"a new topic's step has another's loss":  {limit + "disk=3TB local local:throughput=1MB/s --with local:retention=1d new:throughput=1MB/s new:partitions=3 new:replicas=2", "set this on the topic", stepDeletes},
		"a throughput's fix deletes records":     {"--advice --for=throughput skewed racks=1 disk=500GB --with retention.bytes=900GB replicas=3", `Fix disk=\S+ \S+ MB/s for the topic or`, ""},
	})
}

func TestGuardsASolvedValueReachesOnlyTheTopicsThatItSuits(t *testing.T) {
	const (
		solve = "--advice --for=retention brokers=1 partitions=1 replicas=1 "
		two   = "a:throughput=1MB/s a:retention=9d b:throughput=300kB/s b:retention=30d "
	)
	checkExports(t, map[string]exportCase{
		"a repartition topic gets a retention":   {"--advice --for=retention.bytes repartition brokers=3 disk=1TB --with app-x-repartition:retention.bytes=-1", "^2 retention does not apply", ""},
		"an idle topic takes the others' value":  {solve + "disk=1TB a:throughput=1MB/s a:retention=3d b:throughput=0 b:retention=3d --with b:segment.ms=1d", `a:retention.ms`, ""},
		"an idle topic's limit goes to another":  {"--advice --for=retention.bytes brokers=3 disk=1TB orders limited --with orders:retention.bytes=1TB", "for topic orders", "limited:retention.bytes"},
		"a compacted topic's value goes to all":  {solve + "disk=1TB compacted orders throughput=1kB/s keys=9 --with compacted:retention=9d", `^2 topic "compacted"`, ""},
		"a new topic shares an existing one's":   {solve + "disk=3TB " + two + "--with a:retention=2d new:throughput=100kB/s", `Topic new can keep`, ""},
		"a chosen topic gives way to named ones": {solve + "disk=3TB --topic=a " + two + "c:throughput=1kB/s c:retention=1d --with b:retention=20d c:retention=2d", "Topic a can keep", ""},
		"all topics are spared":                  {solve + "disk=500GB " + two + "--with a:retention=60d b:retention=20d", "retention for every topic", "stays for topic"},
		"a requested cut is undone":              {solve + "disk=1TB a:throughput=10kB/s a:retention=30d b:throughput=1MB/s b:retention=9d --with a:retention=20d b:retention=2d", "The requested retention stays for topic a", ""},
		"a failed search crashes":                {"--advice --for=retention.bytes brokers=3 disk=1TB table internal throughput=1kB/s --service=amazon-msk --with retention.bytes=150GB", "^2 .*distinct keys", ""},
		"a reservation without a time crashes":   {"--advice --for=throughput --service=ibm-event-streams storage=2TB cleanup.policy=compact topic.produce=1MB/s partitions=2", "^2 .*without a retention time", ""},
	})
}
