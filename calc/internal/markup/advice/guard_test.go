//go:build !js

package advice

import (
	"cmp"
	"go/scanner"
	"go/token"
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

const repository = "../../../../"

var (
	// changingCode matches a string with a part of a command that changes a cluster or its files.
	changingCode = regexp.MustCompile(`--(?:alter|execute|cancel|verify|delete|add-config|delete-config|allow-principal|election-type|throttle)\b|` +
		`kafka-delete-records|^.(?:rm|mv).$|\b(?:rm|mv) [-/%]|xargs|rpk topic (?:alter|delete|trim)`)
	// deletingCommand matches a command that can delete records or files, or that sets or removes throttles.
	deletingCommand = regexp.MustCompile(`--add-config \S*(?:retention|cleanup|segment)|--delete\b|kafka-delete-records|[^-]\brm |-delete\b|` +
		`rpk topic (?:alter|delete|trim)|--election-type unclean|-throttle\b|--verify(?: |$)`)
)

// mentions are the strings outside this package that name such a flag, and are no command.
var mentions = map[string]string{
	"cmd/partsize/formats/":                "", // reads the commands in a user's scripts
	"calc/internal/parse/shell/command.go": "", // recognizes the commands in a paste
	"cmd/partsize/internal/kafkatest":      "", // runs Kafka's tools in tests
	"cmd/partsize/export.go":               "A kafka-configs.sh --alter command",
	"app/internal/ui/export/menu.go":       `"--alter"`,
}

func walk(t *testing.T, suffix string, visit func(name string, text []byte)) {
	require.NoError(t, filepath.WalkDir(repository, func(path string, d fs.DirEntry, err error) error {
		name := filepath.ToSlash(strings.TrimPrefix(path, filepath.Clean(repository)+string(filepath.Separator)))
		if err == nil && d.IsDir() && slices.Contains([]string{".git", "build", "dist", "node_modules", "testdata", "advice"}, d.Name()) {
			return fs.SkipDir
		} else if err != nil || !strings.HasSuffix(name, suffix) || strings.HasSuffix(name, "_test.go") {
			return err
		}
		text, err := os.ReadFile(path)
		visit(name, text)
		return err
	}))
}

func TestNothingElsePrintsAChange(t *testing.T) {
	files := 0
	walk(t, ".go", func(name string, text []byte) {
		files++
		var s scanner.Scanner
		s.Init(token.NewFileSet().AddFile(name, -1, len(text)), text, nil, 0)
		for _, kind, literal := s.Scan(); kind != token.EOF; _, kind, literal = s.Scan() {
			for prefix, mention := range mentions {
				if strings.HasPrefix(name, prefix) {
					literal = strings.Replace(literal, cmp.Or(mention, literal), "", 1)
				}
			}
			if kind == token.STRING {
				assert.Empty(t, changingCode.FindString(literal), "%s: build the command in package advice: %s", name, literal)
			}
		}
	})
	assert.Greater(t, files, 100)
}

// The manual shows such a command only as the generated output of partsize export or of --free, which explain it.
func TestManualPrintsNoDeletion(t *testing.T) {
	asked := regexp.MustCompile("(?s)```console\n\\$ partsize (?:export |scan [^\n]*--free ).*?```")
	code := regexp.MustCompile("(?s)```.*?```|(?m:^    [^\n]*)|`(?:kafka-\\S+|rpk|rm) [^`\n]*=[^`\n]*`")
	pages := 0
	walk(t, ".md", func(name string, text []byte) {
		if strings.HasPrefix(name, "docs/dev/") {
			return
		}
		pages++
		for _, block := range code.FindAllString(asked.ReplaceAllString(string(text), ""), -1) {
			block = strings.ReplaceAll(block, "--verify --preserve-throttles", "")
			block = strings.ReplaceAll(block, "--delete-config cordoned.log.dirs", "") // it only lifts a cordon
			assert.Empty(t, deletingCommand.FindString(block), "%s: %s", name, block)
		}
	})
	assert.Greater(t, pages, 10)
}
