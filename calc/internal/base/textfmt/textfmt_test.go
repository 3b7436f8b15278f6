package textfmt

import (
	"math"
	"testing"

	"github.com/stretchr/testify/assert"
)

func TestNumbers(t *testing.T) {
	assert.Equal(t, "1,234", Digits(1234, ","))
	assert.Equal(t, "-9 223 372 036 854 775 808", Digits(int64(math.MinInt64), " "))
	assert.Equal(t, "9999", Number(9999))
	assert.Equal(t, "10\u202f000", Number(10_000))
}

func TestCount(t *testing.T) {
	assert.Equal(t, "0 topics", Count(0, "topic", "topics"))
	assert.Equal(t, "1 topic", Count(1, "topic", "topics"))
	assert.Equal(t, "indexes", Plural(int64(1<<32+1), "index", "indexes"))
}

func TestLists(t *testing.T) {
	assert.Empty(t, Or(nil))
	assert.Equal(t, "a or b", Or([]string{"a", "b"}))
	assert.Equal(t, "a, b and c", And([]string{"a", "b", "c"}))
}

func TestClip(t *testing.T) {
	assert.Equal(t, "größe", Clip("größe", 5))
	assert.Equal(t, "grö…", Clip("größe", 4))
}
