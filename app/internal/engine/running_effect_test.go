package engine_test

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/app/internal/view"
)

func TestAWhatIfWithTheOnlyForecastStatesIt(t *testing.T) {
	t.Parallel()
	text := strings.Replace(onDefaultRetention("retention.ms=604800000"), `"partitions":[`,
		`"partitions":[{"partition":"clicks-0","size":150000000000,"offsetLag":0,"isFuture":false},`, 1)
	p := triedRetention(t, text)
	p.whatIf("orders:retention.ms", "")
	require.Empty(t, scanned(p, view.RunningPanel).Dirs[0].When.Text, "clicks has no throughput")

	p.whatIf("orders:retention.ms", "30d")
	v := scanned(p, view.RunningPanel)
	require.Contains(t, v.Dirs[0].When.Text, "Full in")
	assert.Equal(t, plain(view.Plain(v.Dirs[0].When.Text)), plain(v.Tried.Effect))

	p.whatIf("orders:retention.ms", "169h")
	assert.Contains(t, plain(scanned(p, view.RunningPanel).Tried.Effect), "does not show its effect")
}
