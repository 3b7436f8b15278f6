package trace

import (
	"strconv"

	"github.com/partsize/partsize/calc/sim"
)

// AppendJSON appends the trace in the recorder's format: the same keys in the same order, and one line per step, event
// and sample.
func (t *Trace) AppendJSON(b []byte) []byte {
	b = append(b, `{"format":`...)
	b = appendText(b, TraceFormat)
	b = append(b, ",\n\"kafka_version\":"...)
	b = appendText(b, t.KafkaVersion)
	b = t.appendHead(b)
	b = append(b, ",\n\"order\":"...)
	b = appendText(b, t.Order)
	b = t.appendTimes(b)
	b = append(b, ",\n\"steps\":"...)
	b = appendLines(b, t.Steps, (*Step).appendJSON)
	b = append(b, ",\n\"events\":"...)
	b = appendLines(b, t.Events, (*Event).appendJSON)
	b = append(b, ",\n\"samples\":"...)
	b = appendLines(b, t.Samples, (*Sample).appendJSON)
	return append(b, "}\n"...)
}

// AppendJSON appends the scenario as the recorder reads it, in the order and lines of a trace.
func (s *Setup) AppendJSON(b []byte) []byte {
	b = append(b, `{"format":`...)
	b = appendText(b, ScenarioFormat)
	b = s.appendHead(b)
	b = s.appendTimes(b)
	if s.StopAfterEvents >= 0 {
		b = appendField(b, ",\n\"stop_after_events\":", s.StopAfterEvents)
	}
	if s.RowLimit >= 0 {
		b = appendField(b, ",\n\"row_limit\":", s.RowLimit)
	}
	b = append(b, ",\n\"steps\":"...)
	b = appendLines(b, s.Steps, (*Step).appendJSON)
	return append(b, "}\n"...)
}

func (s *Setup) appendHead(b []byte) []byte {
	b = append(b, ",\n\"name\":"...)
	b = appendText(b, s.Name)
	b = append(b, ",\n\"description\":"...)
	b = appendText(b, s.Description)
	b = appendField(b, ",\n\"epoch_ms\":", s.Epoch)
	b = append(b, ",\n\"topic\":"...)
	b = appendSettings(b, s.Topic, ratioKey)
	b = append(b, ",\n\"broker\":"...)
	return appendSettings(b, s.Broker, "")
}

func (s *Setup) appendTimes(b []byte) []byte {
	b = appendField(b, ",\n\"sample_every_ms\":", s.SampleEvery)
	return appendField(b, ",\n\"until_ms\":", s.Until)
}

// appendLines appends an array with a line for each item.
func appendLines[T any](b []byte, items []T, appendItem func(*T, []byte) []byte) []byte {
	if len(items) == 0 {
		return append(b, "[]"...)
	}
	for i := range items {
		if i == 0 {
			b = append(b, "[\n"...)
		} else {
			b = append(b, ",\n"...)
		}
		b = appendItem(&items[i], b)
	}
	return append(b, "\n]"...)
}

func (s *Step) appendJSON(b []byte) []byte {
	b = appendField(b, `{"at":`, s.At)
	switch do := s.Do.(type) {
	case sim.Append:
		b = append(b, `,"append":`...)
		b = s.appendAppend(b, &do)
	case sim.Configure:
		b = append(b, `,"configure":`...)
		b = appendSettings(b, s.Changed, "")
	case sim.DeleteRecords:
		b = appendField(b, `,"delete_records":{"before":`, do.Before)
		b = append(b, '}')
	case sim.Restart:
		b = appendField(b, `,"restart":{"down_ms":`, do.Down)
		b = append(b, `,"clean":true}`...)
	case sim.HighWatermark:
		switch do.Offset {
		case followLogEnd:
			b = append(b, `,"high_watermark":"follow"`...)
		case freezeHere:
			b = append(b, `,"high_watermark":"freeze"`...)
		default:
			b = appendField(b, `,"high_watermark":`, do.Offset)
		}
	case sim.CopiedTo:
		b = appendField(b, `,"copied_to":`, do.Offset)
	case sim.CopyEvery:
		b = appendField(b, `,"copy_every":`, do.Period)
	case sim.DeleteTopic:
		b = append(b, `,"delete_topic":true`...)
	}
	return append(b, '}')
}

func (s *Step) appendAppend(b []byte, a *sim.Append) []byte {
	b = appendField(b, `{"every":`, a.IntervalNum)
	b = appendField(b, `,"count":`, a.Count)
	b = appendField(b, `,"records":`, a.Records)
	b = appendField(b, `,"key":`, s.Key)
	if s.Keys.Kind != "" {
		b = s.Keys.appendJSON(append(b, `,"keys":`...))
	}
	if s.Tombstones > 0 {
		b = appendField(b, `,"tombstones":`, s.Tombstones)
	}
	b = append(b, `,"value":`...)
	b = appendNumbers(b, s.Values)
	b = append(b, `,"batch":`...)
	if len(a.Cycle) > 0 {
		b = appendNumbers(b, a.Cycle)
	} else {
		b = strconv.AppendInt(b, int64(a.Batch), 10)
	}
	b = append(b, `,"timestamp":`...)
	b = appendTimestamp(b, &a.Timestamp)
	if a.Spread != 0 {
		b = appendField(b, `,"spread":`, a.Spread)
	}
	if a.Follower {
		b = append(b, `,"role":"follower"`...)
	} else {
		b = append(b, `,"role":"leader"`...)
	}
	if a.Batches != 1 {
		b = appendField(b, `,"batches":`, a.Batches)
	}
	if a.Producer >= 0 {
		b = appendField(b, `,"producer":`, a.Producer)
		b = appendField(b, `,"producers":`, a.Producers)
	}
	if a.Offset >= 0 {
		b = appendField(b, `,"offset":`, a.Offset)
	}
	return append(b, '}')
}

func appendTimestamp(b []byte, t *sim.Timestamp) []byte {
	switch {
	case t.Kind == sim.AbsentTimestamp:
		return append(b, `"none"`...)
	case t.Kind == sim.AppendTimestamp && t.Shift == 0:
		return append(b, `"append"`...)
	case t.Kind == sim.AppendTimestamp:
		b = appendField(b, `{"shift":`, t.Shift)
	case t.Kind == sim.CycledTimestamp:
		b = append(b, `{"shift":`...)
		b = appendNumbers(b, t.Shifts)
	case t.Step == 0:
		b = appendField(b, `{"fixed":`, t.From)
	default:
		b = appendField(b, `{"from":`, t.From)
		b = appendField(b, `,"step":`, t.Step)
	}
	return append(b, '}')
}

func (e *Event) appendJSON(b []byte) []byte {
	b = appendField(b, `{"t":`, e.T)
	b = append(b, `,"kind":`...)
	b = appendText(b, e.Kind)
	if e.HasBase {
		b = appendField(b, `,"base":`, e.Base)
	}
	if e.Reason != "" {
		b = append(b, `,"reason":`...)
		b = appendText(b, e.Reason)
	}
	return append(e.appendCleaning(b), '}')
}

func (s *Sample) appendJSON(b []byte) []byte {
	b = appendField(b, `{"t":`, s.T)
	b = append(b, `,"why":`...)
	b = appendText(b, s.Why)
	b = appendField(b, `,"log_start":`, s.LogStart)
	if s.LocalStart >= 0 {
		b = appendField(b, `,"local_start":`, s.LocalStart)
	}
	b = appendField(b, `,"log_end":`, s.LogEnd)
	b = appendField(b, `,"size":`, s.Size)
	b = appendField(b, `,"apparent":`, s.Apparent)
	b = appendField(b, `,"allocated":`, s.Allocated)
	if s.Unlinked > 0 {
		b = appendField(b, `,"unlinked":`, s.Unlinked)
	}
	if s.HasRows {
		b = append(b, `,"segments":`...)
		b = appendRows(b, s.Segments)
		b = append(b, `,"deleted":`...)
		b = appendRows(b, s.Deleted)
		b = append(b, `,"other":{`...)
		for i, file := range s.Other {
			if i > 0 {
				b = append(b, ',')
			}
			b = appendText(b, file.Name)
			b = appendField(b, ":", file.Size)
		}
		b = append(b, '}')
	}
	return append(b, '}')
}

func appendRows(b []byte, rows []Row) []byte {
	b = append(b, '[')
	for i := range rows {
		if i > 0 {
			b = append(b, ',')
		}
		b = appendList(b, rows[i][:])
	}
	return append(b, ']')
}

// appendNumbers appends a single number by itself, and several as an array.
func appendNumbers[T ~int64](b []byte, numbers []T) []byte {
	if len(numbers) == 1 {
		return strconv.AppendInt(b, int64(numbers[0]), 10)
	}
	return appendList(b, numbers)
}

func appendList[T ~int64](b []byte, numbers []T) []byte {
	b = append(b, '[')
	for i, n := range numbers {
		if i > 0 {
			b = append(b, ',')
		}
		b = strconv.AppendInt(b, int64(n), 10)
	}
	return append(b, ']')
}

func appendField[T ~int64](b []byte, field string, n T) []byte {
	return strconv.AppendInt(append(b, field...), int64(n), 10)
}

// appendSettings appends settings as JSON integers, booleans or strings. The value of the key alwaysText is a string
// even if it is an integer.
func appendSettings(b []byte, settings Settings, alwaysText string) []byte {
	b = append(b, '{')
	for i, s := range settings {
		if i > 0 {
			b = append(b, ',')
		}
		b = appendText(b, s.Key)
		b = append(b, ':')
		if n, ok := plainNumber(s.Text); ok && s.Key != alwaysText {
			b = strconv.AppendInt(b, n, 10)
		} else if s.Text == "true" || s.Text == "false" {
			b = append(b, s.Text...)
		} else {
			b = appendText(b, s.Text)
		}
	}
	return append(b, '}')
}

// plainNumber parses a setting's text as an integer. ok is false if it is not one.
func plainNumber(text string) (n int64, ok bool) {
	n, err := strconv.ParseInt(text, 10, 64)
	return n, err == nil && text[0] != '+'
}

// appendText appends a JSON string. Like Jackson, which the recorder uses, it escapes only what JSON requires.
func appendText(b []byte, text string) []byte {
	const hex = "0123456789ABCDEF"
	b = append(b, '"')
	for i := 0; i < len(text); i++ {
		switch c := text[i]; c {
		case '"', '\\':
			b = append(b, '\\', c)
		case '\b':
			b = append(b, `\b`...)
		case '\f':
			b = append(b, `\f`...)
		case '\n':
			b = append(b, `\n`...)
		case '\r':
			b = append(b, `\r`...)
		case '\t':
			b = append(b, `\t`...)
		default:
			if c < ' ' {
				b = append(b, `\u00`...)
				b = append(b, hex[c>>4], hex[c&15])
			} else {
				b = append(b, c)
			}
		}
	}
	return append(b, '"')
}
