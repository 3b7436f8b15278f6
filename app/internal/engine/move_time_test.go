package engine_test

import (
	"fmt"
	"os"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/app/internal/view"
	"github.com/partsize/partsize/calc/link"
)

// Broker 3 receives two partitions with 480 GB, and each gets about 400 kB/s.
func TestThePagesMovesSayWhichThrottleEndsThem(t *testing.T) {
	t.Parallel()
	data, err := os.ReadFile("../../../docs/examples/new-broker.json")
	require.NoError(t, err)
	p := openFiles(t, []view.File{{Name: "snapshot.json", Data: data}})
	p.planRunning()
	p.Plan.SetFields("", link.Decode("placement=balanced")...)
	assert.Regexp(t, `--throttle 100000000 .*about 1 hour 29 minutes\. .*copy that fast\. With a throttle below [6-9]\d0000 bytes`, fmt.Sprint(get(p, view.BalancingPanel).Steps))
}

func TestThePageNamesARunningMove(t *testing.T) {
	t.Parallel()
	data, err := os.ReadFile("../../../docs/examples/new-broker.json")
	require.NoError(t, err)
	moving := strings.Replace(string(data), `"replicas":[1,2],`, `"replicas":[3,2,1],"adding":[3],"removing":[1],`, 1)
	require.NotEqual(t, string(data), moving)
	p := openFiles(t, []view.File{{Name: "snapshot.json", Data: []byte(moving)}})
	v := scanned(p, view.RunningPanel)
	assert.Regexp(t, `A move of orders-0 is in progress, with \d+.Gi?B still to copy`, fmt.Sprint(v))
}
