package formats_test

import (
	"encoding/json"
	"os"
	"path/filepath"
	"testing"

	"github.com/rogpeppe/go-internal/txtar"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/calc/answer"
	"github.com/partsize/partsize/calc/inventory"
	"github.com/partsize/partsize/cmd/internal/testsize"
	"github.com/partsize/partsize/cmd/partsize/formats"
)

// sampleFiles returns the files of every regression case of the CLI, and each sample of a reader, by path.
func sampleFiles(t *testing.T) map[string][]inventory.Source {
	all := map[string][]inventory.Source{}
	for _, pattern := range []string{"../testdata/cases/*/*.txtar", "testdata/inputs/*.*", "../../../calc/kafkaconf/testdata/inputs/*.*"} {
		paths, _ := filepath.Glob(pattern)
		for _, path := range paths {
			data, err := os.ReadFile(path)
			require.NoError(t, err)
			if filepath.Ext(path) != ".txtar" {
				all[path] = []inventory.Source{{Name: filepath.Base(path), Data: data}}
				continue
			}
			for _, f := range txtar.Parse(data).Files {
				if f.Name != "case.json" {
					all[path] = append(all[path], inventory.Source(f))
				}
			}
		}
	}
	return all
}

func TestExtractsReadAsTheirFiles(t *testing.T) {
	testsize.Slow(t)
	t.Parallel()
	content := func(inv inventory.Inventory) string {
		inv.Files = nil // a pasted session becomes several
		data, err := json.MarshalIndent(inv, "", " ")
		require.NoError(t, err)
		return string(data)
	}
	compared := 0
	for path, files := range sampleFiles(t) {
		original := answer.Load(answer.Input{Files: files, Read: formats.ReadFiles})
		if original.Inventory().Err() != nil {
			continue
		}
		extracts, err := original.Extracts()
		require.NoError(t, err, path)
		saved := answer.Load(answer.Input{Files: extracts})
		assert.NoError(t, saved.Inventory().Err(), path)
		assert.Equal(t, content(*original.Inventory()), content(*saved.Inventory()), path)
		compared++
	}
	assert.Greater(t, compared, 100)
}
