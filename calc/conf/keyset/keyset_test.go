package keyset_test

import (
	"go/ast"
	"go/parser"
	"go/token"
	"path/filepath"
	"strconv"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/calc/core"
)

// outsideTheTable are the keys of a cluster or a service, which no topic has.
var outsideTheTable = map[string]bool{"cluster.produce": true, "storage": true}

// The test reads the source, so that it covers a new set, and a key that a set leaves out, without a list of the sets.
func TestEveryMemberIsAKnownKey(t *testing.T) {
	paths, err := filepath.Glob("*.go")
	require.NoError(t, err)
	checked := 0
	for _, path := range paths {
		if strings.HasSuffix(path, "_test.go") {
			continue
		}
		file, err := parser.ParseFile(token.NewFileSet(), path, nil, 0)
		require.NoError(t, err)
		ast.Inspect(file, func(n ast.Node) bool {
			if literal, ok := n.(*ast.BasicLit); ok && literal.Kind == token.STRING {
				key, err := strconv.Unquote(literal.Value)
				require.NoError(t, err)
				_, _, isSetting := core.SettingOf(key)
				assert.True(t, isSetting || outsideTheTable[key], "%s: %s is not a key", path, key)
				checked++
			}
			_, isImport := n.(*ast.ImportSpec)
			return !isImport
		})
	}
	assert.Positive(t, checked)
}
