package main

import (
	"net"
	"os"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/cmd/partsize/internal/collect"
)

func TestRefusedConnectionPointsToTheWayOut(t *testing.T) {
	broker, err := net.Listen("tcp", "127.0.0.1:0")
	require.NoError(t, err)
	require.NoError(t, broker.Close())
	out, err := os.Create(filepath.Join(t.TempDir(), "out"))
	require.NoError(t, err)
	defer out.Close()

	_, err = (&terminal{out: out, err: out}).collect(collect.Options{BootstrapServer: broker.Addr().String()}, "")
	assert.ErrorContains(t, err, "do not start it")
	assert.ErrorContains(t, err, "docs/disk-full.html")
}

func TestRecoveryMentionsWhatTheBrokerHasMissed(t *testing.T) {
	const listing, snapshot = "../../docs/examples/broker-1.txt", "../../docs/examples/stopped.json"
	_, alone, _ := runIn(t, "scan", listing)
	assert.Contains(t, alone, "With replication, add room")
	_, both, _ := runIn(t, "scan", listing, snapshot)
	assert.Contains(t, both, "free this, plus what the broker has missed")
}
