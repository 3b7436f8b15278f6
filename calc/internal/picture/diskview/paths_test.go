package diskview

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
)

func TestLabelsShowThePartOfThePathsThatDiffers(t *testing.T) {
	t.Parallel()
	for paths, want := range map[string]string{
		"/data/a":                      "a",
		"/data/a /data/b":              "a b",
		"/data-1 /data-2":              "1 2",
		"/data1/kafka /data2/kafka/":   "data1 data2",
		"/ssd-1/kafka /hdd-1/kafka":    "ssd-1 hdd-1",
		"/data1/kafka /data2/kafka /3": "data1 data2 3",
		"/a/x /a/y /b/x":               "/a/x /a/y /b/x",

		"/var/lib/kafka/data-0/kafka-log2 /var/lib/kafka/data-1/kafka-log2": "0 1",
	} {
		assert.Equal(t, want, strings.Join(differingParts(strings.Fields(paths)), " "), paths)
	}
}
