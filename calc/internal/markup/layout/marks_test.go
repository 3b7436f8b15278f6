package layout

import (
	"testing"

	"github.com/stretchr/testify/assert"
)

func TestMarks(t *testing.T) {
	isKey := func(key string) bool { return key == "disk" || key == "segment.ms" }
	assert.Equal(t, []Span{
		{Text: "The disk of a.b has "}, {Text: "1.5 TB", Figure: true}, {Text: " ("}, {Text: "segment.ms=2h", Key: true}, {Text: "). Set "},
		{Text: "disk=SIZE", Argument: "disk"}, {Text: ", or "}, {Text: "--free SIZE --on 1:/data", Argument: "--free"}, {Text: "."},
	}, Marks("The disk of a.b has 1.5 TB (segment.ms=2h). Set disk=SIZE, or --free SIZE --on 1:/data.", isKey))
}
