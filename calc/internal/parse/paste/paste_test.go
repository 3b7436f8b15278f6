package paste

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/calc/internal/parse/shell"
)

func TestOnlyTheSamePathIsARetry(t *testing.T) {
	const failed = "$ du -sh /data/*\ndu: cannot access '/data/*': Permission denied\n"
	for dir, want := range map[string]bool{"/data": true, "/data/kafka": true, "/data2": false, "/other": false} {
		outputs := shell.Split(failed + "$ sudo du -sh " + dir + "/*\n1G\t" + dir + "/orders-0\n")
		require.Len(t, outputs, 2)
		assert.Equal(t, want, WasRetried(outputs, 0), dir)
	}
}
