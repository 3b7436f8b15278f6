//go:build unix

package main

import (
	"io"
	"os"
	"os/exec"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/cmd/internal/testsize"
)

const (
	pipedDF     = "Filesystem 1B-blocks Used Available Use% Mounted on\n/dev/sdb 1000000000000 990000000000 10000000000 99% /data\n"
	unreadInput = "standard input was not read; add -"
)

// runBehindPipe runs a command whose standard input has a text. It returns the messages, and the part of the text that is left.
// An open pipe is closed only after the command has ended, so a command that waits for it never ends.
func runBehindPipe(t *testing.T, text string, open bool, line ...string) (exit int, messages, left string) {
	r, w, err := os.Pipe()
	require.NoError(t, err)
	defer r.Close()
	_, err = w.WriteString(text)
	require.NoError(t, err)
	if !open {
		require.NoError(t, w.Close())
	}
	var stderr strings.Builder
	cmd := exec.CommandContext(t.Context(), "partsize", line...)
	cmd.Stdin, cmd.Stderr = r, &stderr
	if err := cmd.Run(); err != nil {
		require.ErrorAs(t, err, new(*exec.ExitError))
	}
	w.Close()
	rest, err := io.ReadAll(r)
	require.NoError(t, err)
	return cmd.ProcessState.ExitCode(), stderr.String(), string(rest)
}

func TestPipeIsReadOrNamed(t *testing.T) {
	testsize.Slow(t)
	for _, line := range [][]string{
		{"size", "throughput=1MB/s", "retention=1d", "--json"},
		{"simulate", "retention=1d"},
		{"cluster", "placement=balanced"},
		{"check", "--service", "ibm", "partitions=3", "--strict"},
		{"compare", "retention=1d", "--with", "retention=2d"},
		{"export", "retention=1d"},
		{"read", "../../docs/examples/topics.txt"},
		{"scan", "../../docs/examples/topics.txt", "--strict"},
		{"scan", "--bootstrap-server", "", "--json"},
		{"scan", "--command-config", ""},
		{"scan", "--free", "lots"},
	} {
		t.Run(strings.Join(line, " "), func(t *testing.T) {
			t.Parallel()
			exit, messages, _ := runBehindPipe(t, "", false, line...)
			assert.NotContains(t, messages, unreadInput, "a pipe that is closed and empty has nothing to lose")
			for text, open := range map[string]bool{pipedDF: false, "": true, "next\n": true} {
				code, messages, left := runBehindPipe(t, text, open, line...)
				assert.Equal(t, exit, code)
				assert.Contains(t, messages, unreadInput)
				assert.Equal(t, text, left)
			}
		})
	}
	for _, line := range [][]string{{"scan"}, {"scan", "--strict", "disk.growth=1GB/d"}, {"scan", "../../docs/examples/topics.txt", "-"}} {
		_, messages, left := runBehindPipe(t, pipedDF, false, line...)
		assert.NotContains(t, messages, unreadInput, line)
		assert.Empty(t, left, line)
	}
	for _, line := range [][]string{{"version"}, {"size", "--help"}} {
		_, messages, _ := runBehindPipe(t, pipedDF, true, line...)
		assert.Empty(t, messages, line)
	}
}

func TestScanSaysOnceThatItWaitsForAPipe(t *testing.T) {
	for delay, notices := range map[time.Duration]int{9 * time.Second: 0, 11 * time.Second: 1, time.Hour: 1} {
		synctest.Test(t, func(t *testing.T) { // its clock is simulated
			r, w := io.Pipe()
			time.AfterFunc(delay, func() {
				_, err := io.WriteString(w, pipedDF)
				w.CloseWithError(err)
			})
			term := &terminal{in: r, err: loggedMessages(t)}
			require.True(t, term.hasPipedInput())
			input, err := io.ReadAll(term.in)
			require.NoError(t, err)
			assert.Equal(t, pipedDF, string(input))
			messages, err := os.ReadFile(term.err.Name())
			require.NoError(t, err)
			assert.Equal(t, notices, strings.Count(string(messages), "waiting for the pipe"), delay)
		})
	}
}
