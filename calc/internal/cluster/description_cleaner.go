package cluster

import "github.com/partsize/partsize/calc/conf"

// CleanerOff returns the setting that disables the log cleaner on the brokers, if there is one. Nothing then limits
// __consumer_offsets, whatever the other topics are.
func CleanerOff(d *Description) (setting conf.Edit, isOff bool) {
	topic := &Topic{}
	if len(d.Topics) > 0 { // the user's broker settings are merged into each topic
		topic = &d.Topics[0]
	}
	in := d.TopicInput(topic)
	for _, off := range [...]conf.Edit{conf.LogCleanerEnable.To(false), conf.LogCleanerThreads.To(0)} {
		if value, _ := in.KafkaValue(off.Key); value == off.Value {
			return off, true
		}
	}
	return conf.Edit{}, false
}
