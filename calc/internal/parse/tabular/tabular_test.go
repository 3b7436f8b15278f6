package tabular

import (
	"testing"

	"github.com/stretchr/testify/assert"
)

func TestAQuoteSwallowsNoLaterCell(t *testing.T) {
	for line, want := range map[string][]string{
		`a,"compact,delete" , 30d`: {"a", "compact,delete", "30d"},
		`a, "hot" topic,30d`:       {"a", `"hot" topic`, "30d"},
		`"say ""a"", b","",`:       {`say "a", b`, "", ""},
		`a,"not, closed`:           {"a", "not, closed"},
	} {
		assert.Equal(t, want, (&Splitter{Delimiter: ','}).Split(line), line)
	}
}
