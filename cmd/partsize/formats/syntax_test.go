package formats

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestJSONEndsEarlyOnlyIfItIsCut(t *testing.T) {
	const document = "{\"a\": [1, -2.5e3, true, null, {}],\n \"b\": {\"c\": \"d\\u00e4\\n\", \"e\": [[], [false]]}\n}"
	_, err := parseJSON(document)
	require.NoError(t, err)
	for end := 1; end < len(document); end++ {
		cut := document[:end]
		_, err := parseJSON(cut)
		assert.ErrorContains(t, err, "copy the whole document", cut)

		_, err = parseJSON(cut + "\x01") // no place of a document permits this character
		require.Error(t, err, cut)
		assert.NotContains(t, err.Error(), "copy the whole document", cut)
	}
}
