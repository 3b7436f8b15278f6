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
			p.MarkFilesRequested()
		}
		assert.Equal(t, c.warns, strings.Contains(allText(t, p.plan().Notices), "earlier output"), "%+v", c)
	}
}
