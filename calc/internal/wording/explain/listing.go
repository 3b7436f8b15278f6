package explain

import (
	"github.com/partsize/partsize/calc/internal/base/format"
	"github.com/partsize/partsize/calc/internal/base/textfmt"
	"github.com/partsize/partsize/calc/internal/wording/brief"
	"github.com/partsize/partsize/calc/units"
)

// This file answers for a broker's log, and for listings that give no forecast.

// Deleted is the segments that one setting has deleted, according to a broker's log.
type Deleted struct {
	Setting  string // as key=value, or the key alone; "" if the log start offset has moved
	Local    bool   // only the brokers' copy was deleted
	BySize   bool
	Segments int
	Bytes    units.Bytes // 0 if the log does not show it
	Of       string      // the partition, or the topic if there are several
	Others   int         // topics
	// Behind is how old the timestamps of a segment were when it was written, if that is above the retention time.
	Behind units.Millis
}

// Phrase returns words such as "retention.bytes=1GiB deleted a segment of orders-2".
func (d Deleted) Phrase(w brief.Words) brief.Phrase {
	what := w.Say("a segment of %s", d.Of)
	if d.Segments > 1 {
		what = w.Say("%s segments of %s", textfmt.Number(d.Segments), d.Of)
	}
	if d.Others > 0 {
		what = w.Say("%s and %s", what, textfmt.Count(d.Others, "other topic", "other topics"))
	}
	switch {
	case d.Behind > 0:
		return w.Say("records were already expired when they were written, so %s deleted %s", d.Setting, what)
	case d.Setting == "":
		return w.Say("a higher log start offset deleted %s", what)
	case d.Local:
		return w.Say("%s deleted the local copy of %s", d.Setting, what)
	}
	return w.Say("%s deleted %s", d.Setting, what)
}

// Explain names the rule.
func (d Deleted) Explain(w brief.Words) (e Explanation) {
	switch {
	case d.Behind > 0:
		e.Causes = []brief.Part{
			w.Say("their timestamps were %s old, and retention is measured from them", about(d.Behind)),
			w.Say("correct the producer's timestamps, or set message.timestamp.type=LogAppendTime"),
		}
	case d.Setting == "":
		e.Causes = []brief.Part{w.Say("a client called DeleteRecords, as Kafka Streams does for repartition topics, or a follower has followed its leader")}
	case d.Local:
		e.Causes = []brief.Part{w.Say("Kafka deletes a local segment only after its upload, so the records are still in remote storage")}
	case d.BySize:
		e.Causes = []brief.Part{w.Say("the size limit is per partition, and deletes the oldest segment however young its records are")}
	default:
		e.Causes = []brief.Part{w.Say("Kafka deletes a segment once the newest timestamp in it is older than the retention time")}
	}
	if d.Bytes > 0 {
		e.Causes = append(e.Causes, w.Say("the log shows %s of deleted data", d.Bytes))
	}
	return e
}

// Diagnosis is the first finding of a listing.
type Diagnosis struct {
	Title  string
	Oldest units.Millis // the age of the topic's oldest record, if the finding is about that
}

// Phrase returns words such as "retention does not delete expired segments of topic events: the oldest record is 24 d old".
func (d Diagnosis) Phrase(w brief.Words) brief.Phrase {
	if d.Oldest == 0 {
		return brief.Text(d.Title).Phrase(w)
	}
	return w.Say("%s: the oldest record is %s old", brief.Text(d.Title), d.Oldest)
}

// Abridged leaves out the age.
func (d Diagnosis) Abridged() brief.Part {
	if d.Oldest == 0 {
		return nil
	}
	return Diagnosis{Title: d.Title}
}

// Largest is the largest topic of a listing.
type Largest struct {
	Topic        string
	Bytes, Total units.Bytes
	Dirs         int
	Path         string // of the log directory, if there is only one; "" for the shortest words
}

// Phrase returns words such as "traces uses 81 GiB of the 84.7 GiB stored in /var/lib/kafka/data (96 % of the data)".
func (l Largest) Phrase(w brief.Words) brief.Phrase {
	where := l.Path
	if where == "" {
		where = textfmt.Count(l.Dirs, "log directory", "log directories")
	}
	if l.Bytes == l.Total {
		return w.Say("%s, the only topic with data in this input, stores %s in %s", textfmt.Clip(l.Topic, 60), l.Total, where)
	}
	return w.Say("%s uses %s of the %s stored in %s (%s of the data)", textfmt.Clip(l.Topic, 60), l.Bytes, l.Total, where, format.Share(l.Bytes, l.Total))
}

// Abridged leaves out the path.
func (l Largest) Abridged() brief.Part {
	if l.Path == "" {
		return nil
	}
	l.Path = ""
	return l
}
