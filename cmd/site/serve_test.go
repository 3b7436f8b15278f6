package main

import (
	"net"
	"os"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestATakenPortNamesItsVariable(t *testing.T) {
	taken, err := net.Listen("tcp", "127.0.0.1:0")
	require.NoError(t, err)
	defer taken.Close()
	dir := t.TempDir()
	require.NoError(t, os.WriteFile(dir+"/index.html", nil, 0o600))
	assert.ErrorContains(t, serve(dir, taken.Addr().String(), "/"), "make run PORT=")
}

func TestServingSaysWhoCanReachThePage(t *testing.T) {
	const address = "serving http://localhost:8080/partsize/\n"
	assert.Equal(t, address, announcement(&net.TCPAddr{IP: net.IPv6loopback, Port: 8080}, "/partsize/"))
	assert.Regexp(t, "^"+address+".*network", announcement(&net.TCPAddr{IP: net.IPv6unspecified, Port: 8080}, "/partsize/"))
}
