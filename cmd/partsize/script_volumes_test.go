//go:build linux

package main

import (
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/cmd/internal/collectscript"
	"github.com/partsize/partsize/cmd/internal/testsize"
)

// The tests in this file run collect.sh beside other volumes, and without a program that it needs.

// levels are the percentages that the stand-in for df shows. The data volume has room.
type levels struct{ root, ownLogs, inodes int }

// ownLogs is the folder of Kafka's own logs, and the mount point of their volume.
func (b *madeUpBroker) ownLogs() string { return b.root + "/own logs" }

func (b *madeUpBroker) showLevels(l levels) {
	require.NoError(b, os.MkdirAll(b.ownLogs(), 0o755))
	row := func(device string, percent int, mount string) string {
		return fmt.Sprintf("echo '%s 1000000 %d %d %d%% %s'", device, percent*10000, (100-percent)*10000, percent, mount)
	}
	b.standIn("df", `ls -d "$2" >/dev/null 2>&1 || { echo "df: $2: No such file or directory" >&2; exit 1; }
		echo 'Filesystem 1024-blocks Used Available Capacity Mounted on'
		case "$1 $(readlink -f "$2")" in
		'-Pi `+b.volume+`') `+row("/dev/sdb", l.inodes, b.volume)+` ;;
		'-Pk `+b.volume+`'*) `+row("/dev/sdb", 3, b.volume)+` ;;
		'-Pk `+b.ownLogs()+`') `+row("/dev/sdc", l.ownLogs, b.ownLogs())+` ;;
		*) `+row("/dev/sda", l.root, "/")+` ;;
		esac`)
}

// startWithOwnLogs starts the broker with the option that Kafka's launcher passes.
func (b *madeUpBroker) startWithOwnLogs() {
	b.startWith([]string{"-Dkafka.logs.dir=kafka/bin/../../own logs"}, b.properties)
}

func TestScriptShowsTheFullVolumesThatKafkaWritesTo(t *testing.T) {
	testsize.Slow(t)
	inEveryShell(t, func(b *madeUpBroker) {
		b.startWithOwnLogs()
		b.showLevels(levels{root: 94, ownLogs: 94, inodes: 98})
		out := b.collect()
		assert.Len(b, out.lines("/dev/sd"), 1)
		assert.Empty(b, out.lines("# inodes: "))
		assert.Equal(b, "ok", out.scan(b.T).Brief.Status)

		for l, want := range map[levels]string{
			{root: 95}:     "/dev/sda 1000000 950000 50000 95% /",
			{ownLogs: 100}: "/dev/sdc 1000000 1000000 0 100% " + b.ownLogs(),
			{inodes: 100}:  "# inodes: 100% used on " + b.volume,
		} {
			b.showLevels(l)
			out := b.collect()
			assert.Contains(b, out.text, "3% "+b.volume+"\n"+want+"\n")
			assert.NotContains(b, out.text, "# du -xak /\n", "only the data volumes are walked")
			a := out.scan(b.T)
			assert.Equal(b, "unknown", a.Brief.Status, want)
			assert.EqualValues(b, 30000<<10, *a.LogDirs[0].VolumeUsed)
			assert.Regexp(b, `^The volume .* is (95|100) % full|inodes`, a.Brief.Headline)
		}
	})
}

func TestScriptShowsTheUsualLogFolderOfAStoppedBroker(t *testing.T) {
	b := newMadeUpBroker(t)
	b.properties = b.root + "/kafka/config/kraft/server.properties"
	b.configure("node.id=7")
	b.showLevels(levels{ownLogs: 99})
	require.NoError(t, os.Symlink(b.ownLogs(), b.root+"/kafka/logs"))
	assert.Len(t, b.collect().lines("/dev/sdc "), 1)
}

func TestScriptShowsNoRootVolumeInPlaceOfAMissingOne(t *testing.T) {
	b := newMadeUpBroker(t)
	b.configure("log.dirs=" + b.link + ",/no such disk/kafka")
	b.showLevels(levels{root: 100})
	out := b.collect()
	assert.Len(t, out.lines("# failed: df /no such disk/kafka: "), 1)
	assert.Empty(t, out.lines("/dev/sda "))
}

func TestScriptLeavesOutAReadOnlyVolume(t *testing.T) {
	b := newMadeUpBroker(t)
	b.showLevels(levels{ownLogs: 100})
	for options, status := range map[string]string{"ro": "ok", "rw": "unknown"} {
		out := b.alone(`mount -t tmpfs -o ` + options + ` none '` + b.ownLogs() + `'
			started "$java" -c "$stay" '-Dkafka.logs.dir=` + b.ownLogs() + `' kafka.Kafka '` + b.properties + `'`)
		require.Zero(t, out.code, out.terminal)
		assert.Equal(t, options == "rw", out.lines("/dev/sdc ") != nil, out.text)
		assert.Equal(t, status, out.scan(t).Brief.Status, out.text)
	}
}

// keepPrograms leaves only some of the standard programs on the PATH.
func (b *madeUpBroker) keepPrograms(names []string) {
	folder := publicTempDir(b.T)
	for _, name := range names {
		program, err := exec.LookPath(name)
		require.NoError(b, err)
		require.NoError(b, os.Symlink(program, filepath.Join(folder, name)))
	}
	b.path = b.root + "/kafka/bin:" + folder
}

func TestScriptStopsWithoutAProgramThatItNeeds(t *testing.T) {
	_, list, _ := strings.Cut(collectscript.Text, "\nneeded_programs='")
	list, _, _ = strings.Cut(list, "'")
	require.Contains(t, list, "awk ")
	b := newMadeUpBroker(t)
	b.start(b.properties)

	b.keepPrograms(strings.Fields("sh cat " + strings.Replace(list, "awk ", "", 1)))
	out := b.run(t, b.properties)
	const failure = "# failed: awk: not installed; install it, or use partsize scan --bootstrap-server\n"
	assert.Equal(t, 1, out.code)
	assert.Equal(t, "# partsize-collect/1\n"+failure, out.whole)
	assert.Equal(t, failure, out.terminal)
	dir := t.TempDir()
	require.NoError(t, os.WriteFile(dir+"/kafka.txt", []byte(out.whole), 0o600))
	_, messages, code := runScript(t, dir, "partsize scan kafka.txt")
	assert.Equal(t, exitBad, code)
	assert.Contains(t, messages, "awk: not installed")

	// The list is complete: collect rejects a shell's message about any other program. The stand-ins use cat.
	b.keepPrograms(strings.Fields("sh cat " + list))
	out = b.collect()
	assert.Equal(t, []string{"du " + b.volume + ": a program is missing"}, out.lines("# failed: "))
	assert.Contains(t, out.whole, "# failed: open files: a program is missing\n")
	assert.EqualValues(t, 24<<20, *out.scan(t).LogDirs[0].Used)
}

func TestScriptReportsAMissingProcessBesideAnotherBroker(t *testing.T) {
	b := newMadeUpBroker(t)
	b.configure("node.id=7", "broker.rack=eu-1a")
	out := b.collect("--bootstrap-server", "localhost:1")
	assert.Empty(t, out.lines("# failed: "))
	assert.Equal(t, []string{"eu-1a"}, out.lines("broker.rack="))
	assert.Contains(t, out.scan(t).Brief.Headline, "No Kafka process was found for broker 7")

	b.start(b.properties)
	assert.NotContains(t, b.collect().whole, "no Kafka process")
}
