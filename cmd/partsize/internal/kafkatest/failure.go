package kafkatest

import (
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// This file has what a test needs to fill a broker's disk. The cluster must have [Options.Defaults].

// usualLogging is the level of a broker's server.log. LogManager also reports its retention checks.
var usualLogging = []string{
	"-Dorg.slf4j.simpleLogger.defaultLogLevel=info",
	"-Dorg.slf4j.simpleLogger.log.kafka.log.LogManager=debug",
	"-Dorg.slf4j.simpleLogger.log.org.apache.kafka.storage.internals.log.LogManager=debug",
}

// Volume is a small ext4 file system without reserved blocks.
type Volume struct {
	Mount string
	Name  string // of its log directory
}

// MountVolume mounts a volume until the test ends. It skips the test if that is not allowed, or if there are no real brokers.
func MountVolume(t testing.TB, mebibytes int) Volume {
	if os.Getenv("PARTSIZE_KAFKA") == "" {
		t.Skip("needs real brokers; run make test-brokers")
	}
	v := Volume{filepath.Join(t.TempDir(), "volume"), "data"}
	script := `mkdir "$0" && truncate -s "$1"M "$0.img" && mkfs.ext4 -q -b 4096 -m 0 "$0.img" && mount -o loop "$0.img" "$0"`
	if out, err := exec.Command("sh", "-c", script, v.Mount, strconv.Itoa(mebibytes)).CombinedOutput(); err != nil {
		t.Skipf("SKIPPED: no disk is filled, because this user cannot mount a loop device with ext4: %s", out)
	}
	t.Cleanup(func() {
		out, err := exec.Command("umount", v.Mount).CombinedOutput()
		assert.NoError(t, err, "%s", out)
	})
	return v
}

// LogDir returns the path of a log directory on the volume.
func (v Volume) LogDir() string { return filepath.Join(v.Mount, v.Name) }

// Double doubles the size of the volume. It unmounts it meanwhile, because a container may not grow a mounted file system.
func (v Volume) Double(t testing.TB) {
	run(t, "umount", v.Mount)
	// The loop device stays while any mount namespace has the volume. The next mount would use it again, with its old size.
	require.Eventually(t, func() bool {
		devices, err := exec.Command("losetup", "-j", v.Mount+".img").Output()
		return err == nil && len(devices) == 0
	}, startTimeout, 100*time.Millisecond, "the volume is still in use")
	run(t, "sh", "-ec", `truncate -s +$(stat -c %s "$0.img") "$0.img"; e2fsck -fp "$0.img" || [ $? = 1 ]
		resize2fs "$0.img"; mount -o loop "$0.img" "$0"`, v.Mount)
}

// UseUp uses the last free blocks, as a growing application log would.
func (v Volume) UseUp(t testing.TB) {
	file, err := os.Create(filepath.Join(v.Mount, "application.log"))
	require.NoError(t, err)
	defer file.Close()
	for err == nil {
		_, err = file.Write(make([]byte, 4096))
	}
}

// LeaveFree resizes a file beside the log directory, so that the volume has just some KiB free.
func (v Volume) LeaveFree(t testing.TB, kibibytes int) {
	run(t, "sh", "-ec", `rm -f "$0/ballast"; sync -f "$0"; free=$(df -Pk "$0" | awk 'END { print $4 }')
		fallocate -l $((free - $1 - 16))K "$0/ballast"`, v.Mount, strconv.Itoa(kibibytes))
}

// ServerLog returns the path of a broker's log. Each start replaces it.
func (c *Cluster) ServerLog(id int) string { return c.path(id, "server.log") }

// ServerProperties returns the path of a broker's configuration.
func (c *Cluster) ServerProperties(id int) string { return c.path(id, "server.properties") }

// Logged reports whether a broker has logged a text since its last start.
func (c *Cluster) Logged(id int, text string) bool {
	log, _ := os.ReadFile(c.ServerLog(id))
	return strings.Contains(string(log), text)
}

// HasEnded reports whether a broker's process has ended.
func (c *Cluster) HasEnded(id int) bool {
	select {
	case <-c.brokers[id].exited:
		return true
	default:
		return false
	}
}

// WaitForEnd waits until a broker has stopped by itself.
func (c *Cluster) WaitForEnd(t testing.TB, id int) {
	require.Eventually(t, func() bool { return c.HasEnded(id) }, startTimeout, 100*time.Millisecond, "broker %d still runs", id)
	c.KillBroker(id)
}

// WaitForRetention waits until a broker has finished a retention check since its last start.
func (c *Cluster) WaitForRetention(t testing.TB, id int) {
	require.Eventually(t, func() bool { return c.Logged(id, "Log cleanup completed") }, startTimeout, time.Second,
		"broker %d has run no retention check", id)
}

// StartOnce starts a broker that may fail, as a supervisor would. It is stopped afterwards in either case.
func (c *Cluster) StartOnce(t testing.TB, id int) {
	c.launch(t, id)
	require.Eventually(t, func() bool { return c.HasEnded(id) || c.Logged(id, "Kafka Server started") }, startTimeout, 250*time.Millisecond)
	c.KillBroker(id)
}

// ReplaceLogDir changes a path in the log.dirs of a stopped broker.
func (c *Cluster) ReplaceLogDir(t testing.TB, id int, from, to string) {
	config, err := os.ReadFile(c.ServerProperties(id))
	require.NoError(t, err)
	write(t, c.ServerProperties(id), strings.Replace(string(config), from, to, 1))
	c.logDirs[id][slices.Index(c.logDirs[id], from)] = to
}
