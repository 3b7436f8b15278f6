package brief

import "github.com/partsize/partsize/calc/core"

// OffsetsGrow continues a headline about disks whose brokers have no log cleaner.
type OffsetsGrow struct{}

// Phrase implements [Part].
func (OffsetsGrow) Phrase(w Words) Phrase {
	return w.Say("but %s grows without limit", "__consumer_offsets")
}

// CleanerOff is the setting that disables the log cleaner.
type CleanerOff core.Pair

// Phrase returns the cause and the step.
func (c CleanerOff) Phrase(w Words) Phrase {
	return w.Say("the log cleaner is disabled (%s=%s), so %s is never compacted. Make sure that the disks have room for a cleaning, then enable it and restart the brokers",
		c.Key, c.Value, "__consumer_offsets")
}
