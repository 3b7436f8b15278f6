package main

import (
	"fmt"
	"math/rand/v2"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/inventory"
	"github.com/partsize/partsize/cmd/internal/testsize"
	"github.com/partsize/partsize/cmd/partsize/formats"
)

const noChanges = "No topic changes its storage settings"

// isPlain reports whether a comparison says that nothing changes.
func (r diffResult) isPlain() bool {
	return r.exit == exitDone && r.Brief.Status == "ok" && strings.HasPrefix(r.Brief.Headline, noChanges)
}

var (
	// fieldLine matches the indentation, the key and the value of a field, or the element of a list.
	fieldLine = regexp.MustCompile(`^( *)((?:- )?"?[\w./-]+"?(?:: | = )|- )([^#{]+?|"[^"]*")( # harmless)?$`)
	// isFreeForm matches the labels and the local values, beside which anything is harmless.
	isFreeForm = regexp.MustCompile(`^(strimzi.io/cluster|hours|subnet)\b`)
	lastWord   = regexp.MustCompile(`(\d+|[A-Za-z]+)((?:Gi)?[^\w]*)$`)
)

// editField changes, removes or follows with an unknown field one random field of a file. The file marks the fields that are
// harmless, independently of the product's list.
func editField(random *rand.Rand, name, content string) (edited, description string, harmless bool) {
	lines := strings.Split(content, "\n")
	for {
		i := random.IntN(len(lines))
		m := fieldLine.FindStringSubmatch(lines[i])
		if m == nil || m[2] == "apiVersion: " {
			continue
		}
		indent, key, value := m[1], m[2], m[3]
		harmless = m[4] != ""
		isElement := strings.HasPrefix(key, "- ")
		switch kind := random.IntN(4); {
		case kind == 0 && !isElement && key != "image: ":
			description = "removed " + lines[i]
			lines = slices.Delete(lines, i, i+1)
		case kind == 1 && !isElement && !harmless && !isFreeForm.MatchString(key):
			added := indent + "novel: 1"
			if filepath.Ext(name) == ".tf" {
				added = indent + "novel = 1"
			}
			description = "added a field after " + lines[i]
			lines = slices.Insert(lines, i+1, added)
		default:
			lines[i] = indent + key + otherValue(random, value)
			description = fmt.Sprintf("%s → %s", m[0], lines[i])
		}
		return strings.Join(lines, "\n"), description, harmless
	}
}

// otherValue changes the last number or word of a value.
func otherValue(random *rand.Rand, value string) string {
	if b, err := strconv.ParseBool(value); err == nil {
		return strconv.FormatBool(!b)
	}
	at := lastWord.FindStringSubmatchIndex(value)
	word := value[at[2]:at[3]] + "x"
	if n, err := strconv.Atoi(value[at[2]:at[3]]); err == nil {
		word = strconv.Itoa([]int{2*n + 1, max(n/2, 1-n)}[random.IntN(2)])
	}
	return value[:at[2]] + word + value[at[3]:]
}

// storageOf returns the topics, the disks and the retention that a file gives, without their places.
func storageOf(name, content string) (all []string) {
	inv := formats.ReadFiles([]inventory.Source{{Name: name, Data: []byte(content)}}, inventory.Options{})
	addSettings := func(owner string, settings []inventory.Setting) {
		for _, s := range settings {
			if row, _, known := core.SettingOf(s.Key); known && (row.Group == core.Retaining || strings.HasPrefix(row.Key, "segment.")) {
				all = append(all, owner+" "+s.Key+"="+s.Value)
			}
		}
	}
	addSettings("", inv.Broker)
	for _, t := range inv.Topics {
		addSettings(t.Name, t.Settings)
		for _, count := range []*inventory.Count{t.Partitions, t.Replication} {
			if count != nil {
				all = append(all, fmt.Sprint(t.Name, count.N))
			}
		}
	}
	for _, p := range inv.Pools {
		all = append(all, fmt.Sprint(p.Brokers, p.Volumes))
	}
	return all
}

func TestDiffAccountsForEveryEditedField(t *testing.T) {
	t.Parallel()
	edits := testsize.Pick(4, 300)
	for seed, name := range []string{"strimzi.yaml", "main.tf", "values.yaml", "compose.yaml"} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			data, err := os.ReadFile(filepath.Join("testdata", "edits", name))
			require.NoError(t, err)
			original, base := string(data), tree(t, name, string(data))
			require.True(t, diffOfArgs(t, tree(t, name, original), "--before", base).isPlain())
			random, seen := rand.New(rand.NewPCG(49, uint64(seed))), map[string]bool{}
			for range edits {
				content, description, harmless := editField(random, name, original)
				if seen[content] {
					continue
				}
				seen[content] = true
				head := tree(t, name, content)
				differs := !slices.Equal(storageOf(name, original), storageOf(name, content))
				for i, r := range []diffResult{diffOfArgs(t, head, "--before", base), diffOfArgs(t, base, "--before", head)} {
					isDowngrade := i == 1 && strings.Contains(description, "apache/kafka")
					keepsCount := i == 0 && removedCount.MatchString(description) && name != "values.yaml" // a chart reports that it alters no topic
					assert.Equal(t, harmless && !differs && !isDowngrade || keepsCount, r.isPlain(), "%s: %s %v", description, r.Brief.Headline, r.Problems)
				}
			}
		})
	}
}

// removedCount matches the removal of a topic's partition count or replication factor, which an existing topic keeps.
var removedCount = regexp.MustCompile(`^removed +(?:partitions|replication_factor)\b`)
