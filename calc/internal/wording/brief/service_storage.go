package brief

import (
	"github.com/partsize/partsize/calc/internal/base/textfmt"
	"github.com/partsize/partsize/calc/internal/model/measured"
	"github.com/partsize/partsize/calc/units"
)

// This file has the parts for services that delete or reserve storage by their own rules.

// Cleanup is how a service deletes records in place of Kafka's retention.
type Cleanup struct {
	Service string
	Daily   bool
	Early   int64 // the disk usage in percent from which records are deleted before they expire; 0 if there is none
	Named   bool  // the headline says that the service deletes only full segments
}

// Phrase returns the rules.
func (c Cleanup) Phrase(w Words) Phrase {
	when := w.Say("once their newest record has expired")
	if c.Daily {
		when = w.Say("daily at 04:00, %s", when)
	}
	rule := w.Say("%s deletes only full segments, %s", c.Service, when)
	if c.Named {
		rule = w.Say("the service deletes them %s", when)
	}
	if c.Early == 0 {
		return rule
	}
	return w.Say("%s. From %d %% disk usage, it deletes them early", rule, c.Early)
}

// UntilFull is the reason why expired records stay on a service with a [Cleanup].
type UntilFull struct {
	Cleanup
	Age       units.Millis // of the record in question, or 0
	Retention units.Millis
	Fill      units.Millis // the time in which a segment fills; 0 if it is unknown
	Most      units.Millis // the highest age, if Fill is known
	// Quiet is the throughput of a partition below which a segment fills slowly enough for Age. It is 0 if the input implies a
	// throughput, or if any explains that age.
	Quiet measured.PerDay
}

// NamesTime reports whether the time of the daily cleanup is the main cause.
func (u UntilFull) NamesTime() bool { return u.Daily && 0 < u.Fill && u.Fill < units.Day }

// Phrase returns the age and its main cause.
func (u UntilFull) Phrase(w Words) Phrase {
	cause := w.Say("%s deletes only full segments", u.Service)
	if u.NamesTime() {
		cause = w.Say("%s, and only daily at 04:00", cause)
	} else if u.Fill > 0 {
		cause = w.Say("%s, and one fills in %s", cause, u.Fill)
	}
	switch {
	case u.Quiet > 0:
		return w.Say("%s below %s per partition: %s", NormalAge(u.Age), u.Quiet.Text(w.Units), cause)
	case u.Age > 0:
		return w.Say("%s: %s", NormalAge(u.Age), cause)
	case u.Fill > 0:
		return w.Say("records stay for up to %s, not %s: %s", u.Most, u.Retention, cause)
	}
	return w.Say("records stay for %s, and longer on a quiet partition: %s", u.Retention, cause)
}

// DeletedAfter is the age at which a service deletes records to free its disk.
type DeletedAfter struct {
	Topic          string       // "" if there is only one
	Age, Retention units.Millis // Retention is negative if it is unlimited
	Percent        int64
}

// Phrase returns words such as "it keeps records for only 1 d 23 h, not 3 d, at 85 % disk usage".
// "After" would read as the time at which the deletions start, which the chart shows.
func (d DeletedAfter) Phrase(w Words) Phrase {
	when := w.Say("it keeps records for only %s", d.Age)
	if d.Topic != "" {
		when = w.Say("%s keeps records for only %s", d.Topic, d.Age)
	}
	if d.Retention >= 0 {
		when = w.Say("%s, not %s", when, d.Retention)
	}
	return w.Say("%s, at %d %% disk usage", when, d.Percent)
}

// ReachesThreshold is the time at which the disk of an instance reaches a threshold.
type ReachesThreshold struct {
	Percent int64
	At      units.Millis
}

// Phrase returns words such as "the disk reaches 90 % after 75 d".
func (r ReachesThreshold) Phrase(w Words) Phrase {
	return w.Say("the disk reaches %d %% after %s", r.Percent, r.At)
}

// Reserves is the storage that a service sets aside for one topic.
type Reserves struct {
	Service     string
	Each, Total units.Bytes
	Before      units.Bytes // Total before a change, or 0
	NowAccepts  bool        // the service accepts the topics only with that change
}

// Phrase returns the reservation of a partition and of the topic.
func (r Reserves) Phrase(w Words) Phrase {
	amount := w.Say("%s reserves %s per partition", r.Service, r.Each)
	if r.NowAccepts {
		amount = w.Say("with the change, %s accepts this input: it reserves %s per partition", r.Service, r.Each)
	}
	if r.Total != r.Each {
		amount = w.Say("%s, and %s for the topic", amount, r.Total)
	}
	if r.Before > 0 && r.Before != r.Total {
		return w.Say("%s instead of %s", amount, r.Before)
	}
	return w.Say("%s, however much is stored", amount)
}

// MayExceedReservation is the reason why a reservation that fits is no proof that the data does.
type MayExceedReservation struct{}

// Phrase returns the reason.
func (MayExceedReservation) Phrase(w Words) Phrase {
	return w.Say("a compacted topic can store far more than it reserves, depending on its number of keys")
}

// ReservedTerms is a service's formula for the storage that it reserves for a partition.
type ReservedTerms struct {
	Fixed          units.Bytes // for a compacted topic; the other fields are then 0
	Limit, Segment units.Bytes
	Index          units.Bytes // one file, of which each of Segments has two
	Segments       int64
}

// Indexes returns the size of all index files.
func (r ReservedTerms) Indexes() units.Bytes { return 2 * r.Index * units.Bytes(r.Segments) }

// Total returns the sum of the terms.
func (r ReservedTerms) Total() units.Bytes { return r.Fixed + r.Limit + r.Segment + r.Indexes() }

// Phrase returns the formula with its figures.
func (r ReservedTerms) Phrase(w Words) Phrase {
	if r.Fixed > 0 {
		return w.Say("a compacted partition reserves a fixed %s, whatever its settings are", r.Fixed)
	}
	return w.Say("a partition reserves retention.bytes (%s) + one segment (%s) + two indexes per segment (%s for %s)",
		r.Limit, r.Segment, r.Indexes(), textfmt.Count(r.Segments, "segment", "segments"))
}
