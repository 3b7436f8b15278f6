package sheet

import (
	"testing"

	"github.com/stretchr/testify/require"
)

func TestTotalRetentionIsNoMultipleOfTheReplicas(t *testing.T) {
	t.Parallel()
	const header = "Topic,Retention (days),Total retention (days)\n"
	_, err := Read([]byte(header + "orders,3,300\n"))
	require.ErrorContains(t, err, "has another value for retention.ms")
	_, err = Read([]byte(header + "orders,3,3\n"))
	require.NoError(t, err)
}
