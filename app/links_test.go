package app

import (
	"fmt"
	"os"
	"path/filepath"
	"strconv"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/link"
)

// corpusEntry is a link and its meaning. See testdata/links/README.md.
type corpusEntry struct {
	position, link, again string
	settings, options     link.Pairs
	warnings              []string
}

func readCorpus(t *testing.T) (entries []corpusEntry) {
	t.Helper()
	unquote := func(text string) string {
		plain, err := strconv.Unquote(`"` + strings.ReplaceAll(text, `"`, `\"`) + `"`)
		require.NoError(t, err, text)
		return plain
	}
	names, err := filepath.Glob("testdata/links/*.txt")
	require.NoError(t, err)
	for _, name := range names {
		content, err := os.ReadFile(name)
		require.NoError(t, err)
		for i, line := range strings.Split(string(content), "\n") {
			if line == "" || strings.HasPrefix(line, "# ") {
				continue
			}
			if line[0] == '#' {
				entries = append(entries, corpusEntry{position: fmt.Sprintf("%s:%d", name, i+1), link: line, again: line[1:]})
				continue
			}
			e := &entries[len(entries)-1]
			if again, ok := strings.CutPrefix(line, "again:"); ok {
				e.again = strings.TrimSpace(again)
			} else if warning, ok := strings.CutPrefix(line, "says: "); ok {
				e.warnings = append(e.warnings, warning)
			} else {
				rest, isOption := strings.CutPrefix(line, "place: ")
				key, value, ok := strings.Cut(rest, " =")
				require.True(t, ok, line)
				pair := core.Pair{Key: unquote(key), Value: unquote(strings.TrimPrefix(value, " "))}
				if isOption {
					e.options = append(e.options, pair)
				} else {
					e.settings = append(e.settings, pair)
				}
			}
		}
	}
	require.Greater(t, len(entries), 25)
	return entries
}

func TestOldLinks(t *testing.T) {
	t.Parallel()
	for _, e := range readCorpus(t) {
		state, warnings := link.Parse(e.link)
		assert.Equal(t, e.settings, state.Pairs(), e.position)
		assert.ElementsMatch(t, e.options, state.Options.Without(link.At), e.position) // the cursor is checked by again
		assert.Len(t, warnings, len(e.warnings), "%s: %q", e.position, warnings)
		for _, warning := range e.warnings {
			assert.Contains(t, strings.Join(warnings, "\n"), warning, e.position)
		}
		assert.Equal(t, e.again, state.String(), e.position)

		again, warnings := link.Parse(state.String())
		assert.Equal(t, e.settings, again.Pairs(), e.position)
		assert.Empty(t, warnings, e.position)
	}
}

func TestTruncatedLinkKeepsItsCompletePairs(t *testing.T) {
	t.Parallel()
	for _, e := range readCorpus(t) {
		for n := range len(e.link) {
			cut := e.link[:n]
			i := strings.LastIndexByte(cut, '&')
			if i < 0 {
				continue
			}
			complete, _ := link.Parse(cut[:i])
			state, warnings := link.Parse(cut)
			last := strings.TrimPrefix(cut[i+1:], "amp;")
			for _, p := range complete.Pairs() {
				if link.Decode(last).Get(p.Key) == "" && last != p.Key+"=" {
					assert.Contains(t, state.Pairs(), p, cut)
				}
			}
			if last != "" && !strings.Contains(last, "=") {
				assert.NotEmpty(t, warnings, cut)
			}
		}
	}
}
