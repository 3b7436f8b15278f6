//go:build !js

package testseed

import (
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"
)

func TestChecksDrawTheSameValues(t *testing.T) {
	draw := func() (values []int64) {
		rapid.Check(t, func(t *rapid.T) { values = append(values, rapid.Int64().Draw(t, "value")) })
		return values
	}
	assert.Equal(t, draw(), draw())
}

func TestEveryPackageFixesItsSeed(t *testing.T) {
	out, err := exec.Command("go", "list", "-e", "-f", "{{.Dir}}\t{{.TestImports}} {{.XTestImports}}",
		"github.com/partsize/partsize/...").Output()
	require.NoError(t, err)
	packages := 0
	for line := range strings.Lines(string(out)) {
		dir, imports, _ := strings.Cut(line, "\t")
		if strings.Contains(imports, "pgregory.net/rapid") && filepath.Base(dir) != "testseed" {
			packages++
			assert.FileExists(t, filepath.Join(dir, "seed_test.go"), "copy calc/seed_test.go to every package that uses rapid")
		}
	}
	assert.Positive(t, packages)
}
