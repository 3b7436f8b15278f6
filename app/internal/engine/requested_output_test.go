package engine_test

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/app/internal/view"
)

func TestOnlyRequestedOutputReplacesSilently(t *testing.T) {
	t.Parallel()
	whole, part := []string{"a-0 a-1", "a-2", ""}, []string{"a-0 a-1"}
	for _, c := range []struct {
		brokers            []string
		isRequested, warns bool
	}{{whole, true, false}, {whole, false, true}, {part, true, true}} {
		p := openFiles(t, listedDirs("sizes", "a-0 a-1", "a-2"))
		p.whatIf(view.EachDisk, "1TB")
		p.planRunning()
		require.Empty(t, p.addToPlan(listedDirs("newer sizes", c.brokers...)))
		if c.isRequested {
			p.Plan.MarkFilesRequested()
		}
		assert.Equal(t, c.warns, strings.Contains(allText(t, p.plan().Notices), "earlier output"), "%+v", c)
		assert.Equal(t, c.warns, strings.Contains(allText(t, p.savedAndOpened().plan().Notices), "earlier output"), "saved: %+v", c)
	}
}

func (p *page) savedAndOpened() *page {
	saved, err := view.DecodeDocument("plan", []byte(p.Use(view.SavedPlanPanel, p.Plan.Request()).Data.File))
	require.NoError(p.t, err)
	opened := open(p.t, "view=sizing")
	opened.Plan.Open(saved)
	return opened
}

// pastedTools returns the output of kafka-log-dirs.sh and kafka-topics.sh as one paste.
func pastedTools(brokers ...string) []view.File {
	return textFile("", "$ kafka-log-dirs.sh --describe\n"+string(listedDirs("", brokers...)[0].Data)+"$ kafka-topics.sh --describe\n"+describedA)
}

func TestSaveKeepsOnlyTheRequestedPaste(t *testing.T) {
	t.Parallel()
	p := openFiles(t, pastedTools("a-0 a-1", "a-2"))
	p.whatIf(view.EachDisk, "1TB")
	p.planRunning()
	require.Empty(t, p.addToPlan(pastedTools("a-0 a-1", "a-2", "")))
	p.Plan.MarkFilesRequested()
	opened := p.savedAndOpened()
	assert.Equal(t, p.plan().Headline, opened.plan().Headline)
	assert.Empty(t, opened.plan().Notices)
	assert.Len(t, opened.Plan.Document.Files, 2)
	for _, f := range opened.Plan.Document.Files {
		assert.Equal(t, "pasted text", view.FileName(f))
	}
}

func TestBalancingIsTheFirstFixForAnAddedBroker(t *testing.T) {
	t.Parallel()
	p := openFiles(t, pastedTools("a-0 a-1", "a-2"))
	p.whatIf(view.EachDisk, "240GB")
	p.planRunning()
	p.Plan.Enter("brokers", "3")
	fixes := p.plan().Fixes
	require.NotEmpty(t, fixes)
	assert.Equal(t, "Balance the replicas", fixes[0].Label, fixes)
}
