package formats

import (
	"encoding/json"
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"testing"

	"github.com/partsize/partsize/calc/kafkaconf"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// expected describes a sample in testdata/inputs.
type expected struct {
	File     string
	Expect   map[string]any
	Warnings []string          `json:"warnings_expected"`
	Rejected map[string]string `json:"rejected_values"`
}

// Each sample gives exactly the expected parts. Of the effective topic defaults, only the listed keys are compared.
func TestInputs(t *testing.T) {
	t.Parallel()
	files, err := filepath.Glob("testdata/inputs/*.expected.json")
	require.NoError(t, err)
	require.Len(t, files, 14)
	for _, file := range files {
		var want expected
		data, err := os.ReadFile(file)
		require.NoError(t, err)
		require.NoError(t, json.Unmarshal(data, &want))
		t.Run(want.File, func(t *testing.T) {
			data, err := os.ReadFile(filepath.Join("testdata/inputs", want.File))
			require.NoError(t, err)
			format := kafkaconf.Detect(data, want.File)
			require.True(t, Reads(format), "%q", format)
			got, err := Read(data, format, kafkaconf.Options{Name: want.File})
			require.NoError(t, err)
			text, err := json.Marshal(got.Shape)
			require.NoError(t, err)
			var read map[string]any
			require.NoError(t, json.Unmarshal(text, &read))
			for part, value := range want.Expect {
				if part == "effective" {
					for key, v := range value.(map[string]any) {
						assert.Equal(t, v, read[part].(map[string]any)[key], "effective %s", key)
					}
					continue
				}
				assert.Equal(t, withoutNull(value, part), withoutNull(read[part], part), part)
			}
			for part := range read {
				if _, ok := want.Expect[part]; !ok && part != "effective" {
					assert.Fail(t, "read and not expected", part)
				}
			}
			rejected := map[string]string{}
			var warnings []kafkaconf.Notice
			if got.Config != nil {
				maps.Copy(rejected, got.Config.Rejected)
				warnings = got.Config.Warnings
			}
			assert.Equal(t, want.Rejected, rejected)
			assertWarnings(t, want.Warnings, append(warnings, got.Warnings...))
		})
	}
}

// assertWarnings requires, for each expected text, a warning that contains it.
func assertWarnings(t *testing.T, want []string, got []kafkaconf.Notice) {
	t.Helper()
	if len(want) == 0 {
		assert.Empty(t, got)
	}
	for _, text := range want {
		assert.Contains(t, fmt.Sprint(got), text)
	}
}

// withoutNull removes null values from maps, except from the log directories of a broker, where null means dead.
func withoutNull(v any, of string) any {
	switch v := v.(type) {
	case map[string]any:
		out := map[string]any{}
		for key, value := range v {
			if value != nil || of == "dirs" {
				out[key] = withoutNull(value, key)
			}
		}
		return out
	case []any:
		out := []any{}
		for _, value := range v {
			out = append(out, withoutNull(value, of))
		}
		return out
	}
	return v
}
