package engine_test

import (
	"fmt"
	"os"
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/app/internal/view"
)

func renamed(name string, files []view.File) []view.File {
	return textFile(name, string(files[0].Data))
}

// A saved plan has extracts in place of its files. Further input must join or replace them as it would those files.
func TestAddedInputHasTheSameAnswerAfterSaveAndOpen(t *testing.T) {
	t.Parallel()
	collected := func(name string, broker int) []view.File {
		data, err := os.ReadFile("../../../calc/internal/load/observe/testdata/collected/" + name + ".txt")
		require.NoError(t, err)
		moved := strings.NewReplacer("node.id=1", fmt.Sprintf("node.id=%d", broker), "== vm", fmt.Sprintf("== kafka-%d", broker))
		return textFile("kafka.txt", moved.Replace(string(data)))
	}
	minutes := regexp.MustCompile(`\d+.minutes?`) // a saved listing does not have the time at which the script ran
	two, three := pastedTools("a-0 a-1", "a-2"), pastedTools("a-0 a-1", "a-2", "")
	sizes := listedDirs("", "a-0", "a-1 a-2", "")
	for name, c := range map[string]struct {
		first []view.File
		added [][]view.File
	}{
		"a paste after a paste":        {two, [][]view.File{three}},
		"two pastes after a paste":     {two, [][]view.File{three, sizes}},
		"only sizes after a paste":     {two, [][]view.File{sizes}},
		"only topics after a paste":    {two, [][]view.File{textFile("", describedA)}},
		"topics after pasted sizes":    {sizes, [][]view.File{textFile("", describedA)}},
		"a file after a paste":         {two, [][]view.File{renamed("new.txt", three)}},
		"a paste after a file":         {renamed("out.txt", two), [][]view.File{three}},
		"a file of the same name":      {renamed("out.txt", three), [][]view.File{renamed("out.txt", two)}},
		"the same name, fewer parts":   {renamed("out.txt", three), [][]view.File{renamed("out.txt", sizes)}},
		"a later run of the script":    {collected("running", 1), [][]view.File{collected("stopped", 1)}},
		"the script on another broker": {collected("running", 1), [][]view.File{collected("running", 2)}},
		"a pasted run of the script":   {renamed("", collected("running", 1)), [][]view.File{renamed("", collected("running", 2))}},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			p := openFiles(t, c.first)
			p.whatIf(view.EachDisk, "1TB")
			p.planRunning()
			reopened := p.savedAndOpened()
			for _, files := range c.added {
				for _, p := range []*page{p, reopened} {
					require.Empty(t, p.addToPlan(files))
					p.Plan.MarkFilesRequested()
				}
			}
			require.NotEmpty(t, p.plan().Cases)
			figures := func(p *page) []any {
				shown := p.plan()
				return []any{shown.Status, minutes.ReplaceAllString(plain(shown.Headline), ""), shown.UsageToday, shown.Breakdown[0], p.Plan.Document.Today}
			}
			assert.Equal(t, figures(p), figures(reopened))
			assert.Equal(t, figures(p.savedAndOpened()), figures(reopened.savedAndOpened()), "after a second Save")
		})
	}
}
