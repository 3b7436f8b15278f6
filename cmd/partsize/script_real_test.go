//go:build linux

package main

import (
	"os"
	"path/filepath"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/cmd/partsize/internal/kafkatest"
)

// scriptedBroker is a real broker whose log directory is a link to a small volume.
type scriptedBroker struct {
	*drill
	script scriptRun
	link   string
}

// The steps share one broker, so that the last one counts the records that were written before any run of the script.
func TestRealBrokersScript(t *testing.T) {
	shortenScans(t, time.Second)
	b := scriptedBroker{drill: &drill{T: t, broker: 1, acked: map[string]map[int64]uint64{}, lost: map[string]int64{}}}
	b.volume = kafkatest.MountVolume(t, 200)
	b.link = filepath.Join(publicTempDir(t), "kafka logs")
	require.NoError(t, os.Mkdir(b.volume.LogDir(), 0o700))
	require.NoError(t, os.Symlink(b.volume.LogDir(), b.link))
	b.cluster = kafkatest.Start(t, kafkatest.Options{
		Brokers: 1, Defaults: true, LogDirs: map[int][]string{1: {b.link}}, Properties: []string{"ssl.key.password=" + scriptSecret},
	})
	require.NoError(t, os.Chmod(b.cluster.ServerProperties(1), 0o644))
	tools := b.cluster.InstallTools(t, publicTempDir(t))
	require.NoError(t, os.Chown(tools, nobody, nobody), "so that root runs the tools as their owner")
	b.script = scriptRun{path: tools + ":" + os.Getenv("PATH"), home: publicTempDir(t)}
	b.create("orders")
	b.write("orders", 30)

	release := holdDeleted(t, filepath.Join(b.volume.Mount, "gc.log"), 130<<20)
	t.Run("running", b.testRunning)
	t.Run("without rights", b.testWithoutRights)
	release()

	b.fill("orders")
	b.volume.UseUp(t)
	b.recoverFromFullDisk(t)
	b.count()
}

// collect runs the script, and checks what holds for every output.
func (b scriptedBroker) collect(t *testing.T) scriptOutput {
	out := b.script.run(t, b.cluster.ServerProperties(1))
	require.Zero(t, out.code, out.terminal)
	assert.NotContains(t, out.whole+out.terminal, scriptSecret)
	assert.Len(t, out.lines("# partsize-collect end"), 1)
	return out
}

func (b scriptedBroker) testRunning(t *testing.T) {
	out := b.collect(t)
	assert.Empty(t, out.lines("# failed: "))
	assert.Equal(t, []string{b.link + " -> " + b.volume.LogDir()}, out.lines("# link: "))
	assert.Len(t, out.lines("cluster.id="), 1)
	assert.Len(t, out.lines("# open: "), 1)

	a := out.scan(t)
	a.assertNamesOpenFile(t, "gc.log")
	assert.Equal(t, "fails", a.Brief.Status)
	assert.Empty(t, a.Warnings)
	assert.Equal(t, b.link, a.LogDirs[0].Path)
	assert.InEpsilon(t, 30e6, float64(*a.LogDirs[0].Used), 0.01)
}

func (b scriptedBroker) testWithoutRights(t *testing.T) {
	b.script.asNobody = true
	out := b.collect(t)
	assert.Equal(t, []string{"du " + b.volume.Mount + ": Permission denied", "ls " + b.link + ": Permission denied"}, out.lines("# failed: "))
	out.scan(t).assertBlamesNothing(t)
}

// recoverFromFullDisk follows the steps that a scan of the stopped broker prints.
func (b scriptedBroker) recoverFromFullDisk(t *testing.T) {
	before := fileStates(t, b.volume.Mount)
	out := b.collect(t)
	assert.Equal(t, before, fileStates(t, b.volume.Mount))
	assert.Equal(t, []string{"no running broker found"}, out.lines("# failed: kafka-topics: "))
	assert.Empty(t, out.lines("# failed: ls "))

	a := out.scan(t)
	assert.Equal(t, "fails", a.Brief.Status)
	assert.EqualValues(t, "full", a.LogDirs[0].Verdict)
	require.NotNil(t, a.Failure)
	b.follow(&a.ScanResult, byWords{"enlarge-volume": func() { b.volume.Double(t) }})
	assert.Subset(t, b.followed, []string{"enlarge-volume", "check-room", "start-broker"})
}
