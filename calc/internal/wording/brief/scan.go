package brief

import (
	"github.com/partsize/partsize/calc/internal/base/format"
	"github.com/partsize/partsize/calc/internal/base/textfmt"
	"github.com/partsize/partsize/calc/units"
)

// This file has the parts of a scan. A date is a day in words, or "" for a snapshot that is recent.

// NoDiskUsage is a scan that has seen no log directory.
type NoDiskUsage struct {
	Unsupported bool // the service refuses to report them
}

// Phrase says why there are no figures.
func (n NoDiskUsage) Phrase(w Words) Phrase {
	if n.Unsupported {
		return w.Say("this service does not report disk usage")
	}
	return w.Say("the input does not show disk usage")
}

// Some is a list of names, of which only the first few may be shown.
type Some struct {
	Count int
	Names string // such as "a, b and 3 more"
}

// Offline is the log directories that Kafka has taken offline.
type Offline Some

// Phrase returns words such as "/data/a on broker 1 is offline".
func (o Offline) Phrase(w Words) Phrase {
	return w.Say(textfmt.Plural(o.Count, "%s is offline", "%s are offline"), o.Names)
}

// BrokersDown is the brokers that have stopped.
type BrokersDown Some

// Phrase returns words such as "broker 2 is down".
func (b BrokersDown) Phrase(w Words) Phrase {
	return w.Say(textfmt.Plural(b.Count, "broker %s is down", "brokers %s are down"), b.Names)
}

// NoLeader is the partitions that have no leader.
type NoLeader Some

// Phrase returns words such as "partition orders-0 has no leader".
func (n NoLeader) Phrase(w Words) Phrase {
	return w.Say(textfmt.Plural(n.Count, "partition %s has no leader", "partitions %s have no leader"), n.Names)
}

// InReplicas is the usage of a log directory whose capacity is unknown.
type InReplicas struct {
	Name    string
	Used    units.Bytes
	Partial bool // the input does not show all its replicas
	Date    string
	// Peak is the upper end of the forecast until Horizon, which is 0 without one.
	Peak    units.Bytes
	Horizon units.Millis
}

// Phrase returns words such as "/data uses 3 GiB in replicas".
func (u InReplicas) Phrase(w Words) Phrase {
	switch {
	case u.Date != "":
		return w.Say("%s used %s in replicas on %s", u.Name, u.Used, u.Date)
	case u.Partial:
		return w.Say("%s uses at least %s in replicas", u.Name, u.Used)
	case u.Horizon > 0:
		return w.Say("%s uses %s in replicas, and peaks at up to %s within %s", u.Name, u.Used, u.Peak, Horizon(u.Horizon))
	}
	return w.Say("%s uses %s in replicas", u.Name, u.Used)
}

// VolumeUsage is how full the volume of a log directory was when it was measured.
type VolumeUsage struct {
	Name    string // "" for the only one
	Shared  bool   // with other log directories
	Subject Part   // if not nil, it replaces the name
	Amount
	Full bool
	Date string
}

// Phrase returns words such as "/data/a on broker 2 is 82 % full".
func (u VolumeUsage) Phrase(w Words) Phrase {
	subject := w.Say("%s", u.Name)
	if u.Subject != nil {
		subject = u.Subject.Phrase(w)
	} else if u.Name == "" {
		subject = TheDisk.Phrase(w)
	} else if u.Shared {
		subject = w.Say("the volume of %s", u.Name)
	}
	switch share := format.Share(u.Bytes, u.Size); {
	case u.Full && u.Date != "":
		return w.Say("%s was full on %s", subject, u.Date)
	case u.Full:
		return w.Say("%s is full", subject)
	case u.Date != "":
		return w.Say("%s was %s full on %s", subject, share, u.Date)
	default:
		return w.Say("%s is %s full", subject, share)
	}
}

// Chance says whether a volume fills up within the horizon.
type Chance uint8

// The chances.
const (
	Undecided Chance = iota
	Possible
	Certain
	RuledOut
)

// Outlook is when a volume fills up. It has no subject.
type Outlook struct {
	Chance           Chance
	Earliest, Latest *units.Millis // nil if unknown
	Horizon          units.Millis
	About            bool // both times are the same estimate
}

// Phrase returns words such as "fills up in 3 to 5 d", or none if nothing is known.
func (o Outlook) Phrase(w Words) Phrase {
	switch {
	case o.Chance == RuledOut:
		return w.Say("does not fill up within %s", Horizon(o.Horizon))
	case o.About:
		return w.Say("fills up in about %s", format.RoundedDown(*o.Earliest))
	case o.Chance == Certain && o.Earliest != nil:
		return w.Say("fills up in %s", format.TimeRange(*o.Earliest, *o.Latest))
	case o.Chance == Certain:
		return w.Say("fills up within %s", format.RoundedUp(*o.Latest))
	case o.Chance == Possible && o.Earliest != nil:
		return w.Say("may fill up in %s or later", format.RoundedDown(*o.Earliest))
	case o.Chance == Possible:
		return w.Say("may fill up within %s", Horizon(o.Horizon))
	case o.Earliest != nil:
		return w.Say("has room for at least %s", format.RoundedDown(*o.Earliest))
	}
	return Phrase{}
}

// PastOutlook is the [Outlook] of an old snapshot. It has Before, or else one or both of the other dates.
type PastOutlook struct{ From, By, Before string }

// Phrase returns words such as "was forecast to fill up by 18 Oct 2026".
func (o PastOutlook) Phrase(w Words) Phrase {
	switch {
	case o.By != "" && o.From == o.By:
		return w.Say("was forecast to fill up on %s", o.By)
	case o.By != "" && o.From != "":
		return w.Say("was forecast to fill up between %s and %s", o.From, o.By)
	case o.By != "":
		return w.Say("was forecast to fill up by %s", o.By)
	case o.From != "":
		return w.Say("may fill up from %s on", o.From)
	}
	return w.Say("may fill up before %s", o.Before)
}

// LacksForMove is the outlook of a volume that a running reassignment overfills.
type LacksForMove struct {
	Bytes units.Bytes
	IsOld bool
}

// Phrase returns words such as "lacks 93 GiB for a running move". The input does not show the speed of a copy, so there is no time.
func (l LacksForMove) Phrase(w Words) Phrase {
	if l.IsOld {
		return w.Say("lacked %s for a running move", l.Bytes)
	}
	return w.Say("lacks %s for a running move", l.Bytes)
}

// DatePassed is a date of an old forecast that is over.
type DatePassed struct {
	Date       string
	IsEarliest bool // the forecast has later ones
}

// Phrase returns a sentence that can stand anywhere.
func (d DatePassed) Phrase(w Words) Phrase {
	if d.IsEarliest {
		return w.Say("the earliest date of the forecast, %s, has passed", d.Date)
	}
	return w.Say("the last date of the forecast, %s, has passed", d.Date)
}

// Forecast is the usage of a log directory and its outlook.
type Forecast struct {
	Usage       Part
	Outlook     Part // nil if there is none
	Unmeasured  bool // it holds only if the topics of unknown throughput keep their size
	OneSentence bool // it is written as one sentence, if it has no condition
}

// Phrase returns words such as "/data/a on broker 2 is 82 % full, and fills up in 3 to 6 d".
func (f Forecast) Phrase(w Words) Phrase {
	switch {
	case w.Join("", f.Outlook).text == "":
		return f.Usage.Phrase(w)
	case f.Unmeasured && f.Usage == nil:
		return w.Say("if the topics of unknown throughput keep their size, the disk %s", f.Outlook)
	case f.Unmeasured:
		return w.Say("%s. If the topics of unknown throughput keep their size, it %s", f.Usage, f.Outlook)
	case f.OneSentence:
		return w.Say("%s, and %s", f.Usage, f.Outlook)
	}
	return w.Say("%s. It %s", f.Usage, f.Outlook)
}

// NoneFillsUp is the all-clear of a scan.
type NoneFillsUp struct {
	OnlySeen bool // some log directories are missing, or have no forecast
	Horizon  units.Millis
	Expected Amount // the highest peak at the mean traffic, as the bars show it
	Highest  Amount // the same at the upper end of the traffic
	Date     string // that of the horizon
	Fullest  string // the name of the log directory of Expected, if that is above the usage limit; otherwise ""
}

// Phrase returns words such as "no log directory fills up within 30 d; the fullest peaks at 60 %".
func (n NoneFillsUp) Phrase(w Words) Phrase {
	subject := w.Say("no log directory")
	if n.OnlySeen {
		subject = w.Say("no log directory that was seen")
	}
	if n.Date != "" {
		return w.Say("%s was forecast to fill up before %s", subject, n.Date)
	}
	expected := format.Share(n.Expected.Bytes, n.Expected.Size)
	highest := format.Share(n.Highest.Bytes, n.Highest.Size)
	fullest := w.Say("the fullest")
	if n.Fullest != "" {
		fullest = Name(n.Fullest).Phrase(w)
	}
	if expected != highest {
		return w.Say("%s fills up within %s; %s peaks at %s, or at most %s", subject, Horizon(n.Horizon), fullest, expected, highest)
	}
	return w.Say("%s fills up within %s; %s peaks at %s", subject, Horizon(n.Horizon), fullest, highest)
}

// WithoutForecast is the number of other log directories that have no forecast.
type WithoutForecast int

// Phrase says that they may fill up sooner.
func (n WithoutForecast) Phrase(w Words) Phrase {
	return w.Say("%s no forecast, and may fill up sooner", textfmt.Count(int(n), "other log directory has", "other log directories have"))
}

// OthersAtRisk is the number of other log directories that may fill up.
type OthersAtRisk struct {
	Count   int
	Horizon units.Millis
	Date    string // that of the horizon
}

// Phrase returns words such as "5 other log directories are at risk within 30 d".
func (o OthersAtRisk) Phrase(w Words) Phrase {
	if o.Date != "" {
		return w.Say("%s at risk until %s", textfmt.Count(o.Count, "other log directory was", "other log directories were"), o.Date)
	}
	return w.Say("%s at risk within %s", textfmt.Count(o.Count, "other log directory is", "other log directories are"), Horizon(o.Horizon))
}

// UnseenBrokers is the brokers whose log directories are unknown. Without any, the input is that of a single broker.
type UnseenBrokers Some

// Phrase says what a scan has not seen.
func (u UnseenBrokers) Phrase(w Words) Phrase {
	if u.Count == 0 {
		return w.Say("only one broker is known")
	}
	return w.Say(textfmt.Plural(u.Count, "the disk usage of broker %s is unknown", "the disk usage of brokers %s is unknown"), u.Names)
}

// Growth is the topic that causes most of the growth of a log directory.
type Growth struct {
	Topic        string
	Bytes, Total units.Bytes
	Observation  string // a sentence about a change of its traffic, or ""
	// Age is that of its oldest record. Retention is 0 unless the topic is still filling up.
	Age, Retention units.Millis
}

// Phrase returns words such as "topic audit causes 96 % of the growth", or none without a topic.
func (g Growth) Phrase(w Words) Phrase {
	cause := w.Say("topic %s causes %s of the growth", g.Topic, format.Share(g.Bytes, g.Total))
	switch {
	case g.Topic == "":
		return Phrase{}
	case g.Observation != "":
		return w.Join(". ", cause, Text(g.Observation))
	case g.Retention > 0:
		return fillingUp(w, cause, g.Age, g.Retention)
	}
	return cause
}

// EstimatedThroughput is the topics whose throughput was not measured.
type EstimatedThroughput struct{ Topics string }

// Phrase says that the forecast rests on an estimate.
func (e EstimatedThroughput) Phrase(w Words) Phrase {
	return w.Say("the throughput of %s is an estimate", e.Topics)
}

// LargeTopic is a topic that uses much of a disk, although no fault explains its size.
type LargeTopic struct {
	Topic       string
	Disk        Part
	Level       Level  // of its replicas on the disk
	Observation string // a sentence about a change of its traffic, or ""
	// Age is that of its oldest record, or 0 if it is unknown. Retention is 0 unless the topic is still filling up.
	Age, Retention units.Millis
}

// Phrase returns words such as "topic audit uses 82 % of the disk, and its oldest record is 7 d old".
func (t LargeTopic) Phrase(w Words) Phrase {
	uses := w.Say("topic %s uses %s of %s", t.Topic, t.Level, t.Disk)
	switch {
	case t.Observation != "":
		return w.Join(". ", uses, Text(t.Observation))
	case t.Retention > 0:
		return fillingUp(w, uses, t.Age, t.Retention)
	case t.Age > 0:
		return w.Say("%s, and its oldest record is %s old", uses, format.RoundedDown(t.Age))
	}
	return uses
}

func fillingUp(w Words, fact Phrase, age, retention units.Millis) Phrase {
	return w.Say("%s: it holds only %s of its retention of %s so far", fact, format.RoundedDown(age), retention)
}
