package brief

import (
	"github.com/partsize/partsize/calc/internal/base/format"
	"github.com/partsize/partsize/calc/internal/base/textfmt"
	"github.com/partsize/partsize/calc/units"
)

// This file has facts about a running cluster that hold although some input is missing.

// QuietTopics names compacted topics of unknown throughput that cannot fill a disk.
type QuietTopics string

// Phrase says how they are counted.
func (q QuietTopics) Phrase(w Words) Phrase {
	return w.Say("the forecast uses today's size of %s: compacted, and too small to fill a disk", string(q))
}

// AtTodaysSize names topics whose growth is unknown.
type AtTodaysSize string

// Phrase says how they are counted.
func (a AtTodaysSize) Phrase(w Words) Phrase {
	return w.Say("the figures use today's size of %s", string(a))
}

// OnlySizeLimit is a fault that blocks the retention time of a topic which also has a size limit.
type OnlySizeLimit struct{ Fault Part }

// Phrase names the fault, and the limit that still applies.
func (o OnlySizeLimit) Phrase(w Words) Phrase {
	return w.Say("%s, so only its size limit deletes records", o.Fault)
}

// RoomFor is the time until a disk is full if the topics of unknown retention delete nothing.
type RoomFor units.Millis

// Phrase returns words such as "the disks have room for at least 19 h".
func (r RoomFor) Phrase(w Words) Phrase {
	return w.Say("the disks have room for at least %s", format.RoundedDown(units.Millis(r)))
}

// UnknownRetention qualifies the figures for running topics whose retention time no file shows.
type UnknownRetention struct {
	Topics    string
	Retention units.Millis
}

// Phrase returns the sentences.
func (d UnknownRetention) Phrase(w Words) Phrase {
	return w.Say("the input does not show the retention of %s. The peaks are those for the default of %s", d.Topics, d.Retention)
}

// EmptyBrokers is the brokers that have no replicas.
type EmptyBrokers Some

// Phrase returns words such as "broker 4 is empty".
func (e EmptyBrokers) Phrase(w Words) Phrase {
	return w.Say(textfmt.Plural(e.Count, "broker %s is empty", "brokers %s are empty"), e.Names)
}

// EquallyFull is several brokers whose only disk has the same usage.
type EquallyFull struct {
	Brokers int
	Amount
}

// Phrase returns words such as "3 brokers are 86 % full".
func (e EquallyFull) Phrase(w Words) Phrase {
	return w.Say("%d brokers are %s full", e.Brokers, format.Share(e.Bytes, e.Size))
}

// FitsToday is all that is known of topics whose future size is unknown.
type FitsToday struct{}

// Phrase returns the fact.
func (FitsToday) Phrase(w Words) Phrase {
	return w.Say("the disks may fill up, although today's data fits")
}
