package trace

import (
	"errors"
	"fmt"
	"math"
	"strconv"
	"strings"

	"github.com/partsize/partsize/calc/sim"
	"github.com/partsize/partsize/calc/units"
)

// CleanerOrder is the sentence that follows [Order] in a trace with a log cleaner.
const CleanerOrder = " A pass of the log cleaner comes between (1) and (2); each of its rounds, with the tasks that it " +
	"makes due at once, gives its own events and samples."

// Cleaning holds the details of a clean event. An uncleanable event has only Groups.
type Cleaning struct {
	Limit, End    units.Offset
	Before, After units.Bytes
	Read, Kept    int64
	Groups        []sim.CleanedGroup
}

// A replay with a log cleaner keeps every batch in memory, and reads every record in each cleaning.
const (
	maxCleanedBatches = 2_000_000
	maxCleanedRecords = 20_000_000
	maxCleanerWork    = 200_000_000 // records read, and pairs of old and new segments, in all cleanings
)

// ErrTooManyCleanings is the error of [Replay] for a scenario whose cleanings take too long to follow.
var ErrTooManyCleanings = errors.New("the cleanings read more than 200 million records in total, which is the limit for a replay")

const (
	enableKey  = "log.cleaner.enable"
	backoffKey = "log.cleaner.backoff.ms"
	dedupeKey  = "log.cleaner.dedupe.buffer.size"
	ratioKey   = "min.cleanable.dirty.ratio"
)

// cleanerSettings are the broker's settings of the log cleaner, with their defaults.
var cleanerSettings = Settings{{enableKey, "true"}, {backoffKey, "15000"}, {dedupeKey, "134217728"}}

// hasCleaner reports whether the broker settings enable the log cleaner. Unlike on a broker, it is
// off by default.
func hasCleaner(broker Settings) bool {
	text, _ := broker.Get(enableKey)
	return text == "true"
}

// configureCleaner returns the cleaner for complete broker settings, or nil. On an error it also
// returns the key.
func configureCleaner(broker Settings) (c *sim.CleanerConfig, key string, err error) {
	if text, ok := broker.Get(enableKey); ok && text != "true" && text != "false" {
		return nil, enableKey, errors.New("expected true or false")
	}
	var numbers [2]int64
	for i, s := range [...]struct {
		key      string
		min, max int64
	}{{backoffKey, 1, math.MaxInt64 / 4}, {dedupeKey, 48, 1 << 30}} {
		text, given := broker.Get(s.key)
		if !given {
			continue
		}
		if err := inBounds(text, s.min, s.max); err != nil {
			return nil, s.key, err
		}
		numbers[i], _ = strconv.ParseInt(text, 10, 64)
	}
	if !hasCleaner(broker) {
		return nil, "", nil
	}
	const loadFactor = sim.WholeRatio * 9 / 10
	return &sim.CleanerConfig{Backoff: units.Millis(numbers[0]), MapKeys: sim.DedupeKeys(units.Bytes(numbers[1]), loadFactor)}, "", nil
}

// checkCleanerLoad rejects a scenario that has too many records for a replay with a cleaner.
func checkCleanerLoad(t *Trace) error {
	if t.Cleaner == nil {
		return nil
	}
	if t.Until/t.Cleaner.Backoff > maxRepeats {
		return &Error{Place: "broker." + backoffKey, Problem: tooOften(t.Until, t.Cleaner.Backoff, maxRepeats)}
	}
	var batches, records int64
	for i := range t.Steps {
		a, ok := t.Steps[i].Do.(sim.Append)
		if !ok || t.Steps[i].At > t.Until {
			continue
		}
		calls := a.Count
		if a.IntervalNum > 0 {
			calls = min(calls, int64(t.Until-t.Steps[i].At)/a.IntervalNum+1)
		}
		batches, records = batches+calls*a.Batches, records+calls*a.Batches*a.Records
		if batches > maxCleanedBatches || records > maxCleanedRecords {
			return &Error{Place: "steps[" + strconv.Itoa(i) + "].append", Problem: fmt.Sprintf(
				"too many records for a scenario with a log cleaner; the limits are %d batches and %d records", maxCleanedBatches, maxCleanedRecords)}
		}
	}
	return nil
}

// fraction reads a JSON number that may have a fraction or an exponent, as text.
func (d *decoder) fraction() string {
	var text []byte
	for c := d.Peek(); strings.IndexByte("0123456789+-.eE", c) >= 0 && d.Take(c); c = d.Peek() {
		text = append(text, c)
	}
	return string(text)
}

// cleaningField reads one of the fields that only the cleaner's events have.
func (d *decoder) cleaningField(e *Event, key string) bool {
	c := e.Cleaning
	if c == nil {
		c = &Cleaning{}
	}
	number := func() int64 { return d.Number(0, math.MaxInt64) }
	switch key {
	case "limit":
		c.Limit = units.Offset(number())
	case "end":
		c.End = units.Offset(number())
	case "before":
		c.Before = units.Bytes(number())
	case "after":
		c.After = units.Bytes(number())
	case "read":
		c.Read = number()
	case "kept":
		c.Kept = number()
	case "groups":
		d.Array(MaxSize, func(int) {
			var row []int64
			if d.Array(4, func(int) { row = append(row, number()) }); len(row) < 4 {
				d.Fail("expected %d numbers", 4)
				return
			}
			c.Groups = append(c.Groups, sim.CleanedGroup{
				Base: units.Offset(row[0]), Segments: int(min(row[1], math.MaxInt32)), Before: units.Bytes(row[2]), After: units.Bytes(row[3]),
			})
		})
	default:
		return false
	}
	e.Cleaning = c
	return true
}

// appendCleaning appends the fields that only the cleaner's events have.
func (e *Event) appendCleaning(b []byte) []byte {
	c := e.Cleaning
	if c == nil {
		return b
	}
	if e.Kind == sim.Cleaned.String() {
		b = appendField(appendField(b, `,"limit":`, c.Limit), `,"end":`, c.End)
		b = appendField(appendField(b, `,"before":`, c.Before), `,"after":`, c.After)
		b = appendField(appendField(b, `,"read":`, c.Read), `,"kept":`, c.Kept)
	}
	b = append(b, `,"groups":[`...)
	for i, g := range c.Groups {
		if i > 0 {
			b = append(b, ',')
		}
		b = appendList(b, []int64{int64(g.Base), int64(g.Segments), int64(g.Before), int64(g.After)})
	}
	return append(b, ']')
}
