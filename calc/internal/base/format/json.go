package format

import (
	"bytes"
	"encoding/json"

	"github.com/partsize/partsize/calc/units"
)

// JSON encodes a value on one line. Unlike [json.Marshal], it leaves <, > and & as they are.
func JSON(value any) ([]byte, error) { return encode(value, "") }

// IndentedJSON is [JSON] with an indent of two spaces.
func IndentedJSON(value any) ([]byte, error) { return encode(value, "  ") }

func encode(value any, indent string) ([]byte, error) {
	var b bytes.Buffer
	e := json.NewEncoder(&b)
	e.SetEscapeHTML(false)
	e.SetIndent("", indent)
	err := e.Encode(value)
	return b.Bytes(), err
}

// TimeOrNull returns a time for JSON, in which never is null.
func TimeOrNull(at units.Millis) *units.Millis {
	if at == units.Never {
		return nil
	}
	return &at
}
