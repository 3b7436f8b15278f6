package report

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/calc/internal/model/outcome"
	"github.com/partsize/partsize/calc/units"
)

// What a reader types to pick a record: an offset, a time, an age.
func TestAsked(t *testing.T) {
	a := defaults(t, "horizon", "10h")
	look := NewLook(a.Timeline)
	at := 5 * units.Hour
	offset := func(at units.Millis) units.Offset {
		_, _, end, _ := a.Timeline.At(at).Offsets()
		return end - 1
	}
	for text, want := range map[string]units.Offset{
		"0": 0, " 12 345 ": 12345, "12,345": 12345, Number(4199168): 4199168,
		"3h": offset(3 * units.Hour), Clock(3*units.Hour+6*units.Minute+10*units.Second, units.Second): offset(3*units.Hour + 6*units.Minute + 10*units.Second),
		"2h ago": offset(3 * units.Hour), "2h old": offset(3 * units.Hour), "-2h": offset(3 * units.Hour), "0s ago": offset(at),
	} {
		o, problem := Asked(&a, look, at, text)
		assert.Empty(t, problem, text)
		assert.Equal(t, want, o, text)
	}
	for text, want := range map[string]string{
		"": "Enter an offset", "soon": "Enter an offset", "6h ago": "before the simulation", "11h": "ends at", "99999999999": "log ends at", "1e999": "Enter an offset",
		"9223372036854775808": "Enter an offset", "\x00": "Enter an offset", "1.5": "Enter an offset",
	} {
		_, problem := Asked(&a, look, at, text)
		assert.Contains(t, problem, want, text)
	}
	a = defaults(t, "produce", "0/s", "horizon", "10h")
	_, problem := Asked(&a, NewLook(a.Timeline), at, "1h")
	assert.Contains(t, problem, "No records have been written")
}

// What keeps a record is named: the open segment, an older neighbour, the check, the removal.
func TestStayNamesWhatKeepsARecord(t *testing.T) {
	a := defaults(t, "retention.ms", "1h", "horizon", "6h", "steps", "1min record-timestamp +30min")
	look := NewLook(a.Timeline)
	now := func(at units.Millis, o units.Offset) (string, string) {
		s, ok := StayOf(&a, look, at, -1, o, nil)
		require.True(t, ok)
		for _, step := range s.Steps {
			if step.Now {
				return plainSpaces(step.Words.String()), step.Key
			}
		}
		t.Fatal("nothing is said of now")
		return "", ""
	}
	const later = 1_200_000 // in the second segment, whose newest record is of about 34 min
	says, _ := now(10*units.Minute, later)
	assert.Contains(t, says, "not written yet")
	says, key := now(25*units.Minute, later)
	assert.Contains(t, says, "has been active since")
	assert.Equal(t, "segment.bytes", key)
	says, key = now(80*units.Minute, later)
	assert.Contains(t, says, "the retention time is 1 h")
	assert.Equal(t, "retention.ms", key)

	// The first segment has a record of 31 min, stamped ahead: past retention at 91 min, and deleted with the check after.
	says, _ = now(90*units.Minute, 5)
	assert.Contains(t, says, "the retention time is 1 h")
	says, _ = now(20*units.Minute, 5)
	assert.Contains(t, says, "in the future")
	says, key = now(91*units.Minute+10*units.Second+1, 5)
	assert.Contains(t, says, "eligible for deletion for 10 s")
	assert.Equal(t, outcome.CheckKey, key)
	says, key = now(96*units.Minute, 5)
	assert.Contains(t, says, "suffix .deleted")
	assert.Equal(t, "file.delete.delay.ms", key)
	says, _ = now(100*units.Minute, 5)
	assert.Contains(t, says, "no longer on the local disk")

	// A neighbour that is stamped two hours ahead keeps those behind it that are old enough.
	a = defaults(t, "retention.ms", "1h", "horizon", "6h", "message.timestamp.after.max.ms", "1d", "steps", "1min record-timestamp +2h")
	look = NewLook(a.Timeline)
	says, _ = now(100*units.Minute, later)
	assert.Contains(t, says, "segment 0 has not expired. Its newest timestamp is 21 min in the future")
}
