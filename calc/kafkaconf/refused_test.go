package kafkaconf

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/partsize/partsize/calc/units"
)

// An invalid value is reported with its line and a fix, whatever the setting; a key that Kafka does not know is
// not among them.
func TestRefused(t *testing.T) {
	r := parse(t, "log.retension.ms=7d\nmin.insync.replicas=many\nlog.retention.hours=7d\nlog.segment.bytes=9223372036854775808 ", "server.properties")
	assert.Equal(t, []Refusal{
		{2, "", units.FieldError{Key: "min.insync.replicas", Value: "many", Problem: "is not a number", Hint: "use a whole number"}},
		{3, "", units.FieldError{Key: "log.retention.hours", Value: "7d", Problem: "has a unit, but Kafka expects a plain number of hours", Hint: "use 168", Nearest: "168"}},
		{4, "", units.FieldError{Key: "log.segment.bytes", Value: "9223372036854775808", Problem: "is out of range: the maximum is 2147483647", Hint: "use 2147483647 or less", Nearest: "2147483647"}},
	}, r.Refused)
	assert.NotContains(t, r.Rejected, "min.insync.replicas", "no size depends on it")
}
