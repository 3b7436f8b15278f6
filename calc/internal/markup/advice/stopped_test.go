//go:build linux

package advice

import (
	"io/fs"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"syscall"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/calc/internal/base/testsize"
	"github.com/partsize/partsize/calc/internal/markup/layout"
	"github.com/partsize/partsize/calc/units"
)

var second = Broker{ID: new(int32(2)), Cluster: "prod"}

const ofSecond = "#\nnode.id=2\nversion=1\ncluster.id=prod\n"

// host has two log directories of broker 2, which has crashed.
type host struct {
	*testing.T
	shell      []string
	path       string // PATH
	root, a, b string
	user       *syscall.Credential // nil for the test's own
}

// inEveryShell runs a test with bash and dash, and with BusyBox as the shell and as all programs.
func inEveryShell(t *testing.T, test func(newHost func() *host)) {
	t.Parallel()
	for _, name := range []string{"bash", "dash", "busybox"} {
		t.Run(name, func(t *testing.T) {
			program, err := exec.LookPath(name)
			if err != nil && os.Getenv("CI") == "" {
				t.Skip("SKIPPED: " + name + " is not installed")
			}
			require.NoError(t, err)
			shell, path := []string{program}, os.Getenv("PATH")
			if name == "busybox" {
				shell, path = []string{program, "sh"}, t.TempDir()
				require.NoError(t, exec.Command(program, "--install", "-s", path).Run())
			}
			test(func() *host { return newHost(t, shell, path) })
		})
	}
}

func newHost(t *testing.T, shell []string, path string) *host {
	root := filepath.Join(t.TempDir(), "a b'; \"$(id)` !*")
	h := &host{T: t, shell: shell, path: path, root: root, a: root + "/a", b: root + "/b"}
	for _, name := range []string{
		"a/.lock", "b/.lock", "b/.kafka_cleanshutdown", "a/old-0.1f-delete/00000000000000000000.log",
		"a/t-0/00000000000000000000.log.deleted", "a/t-0/00000000000000000050.log", "a/t-0/00000000000000000100.log",
		"a/u-0/00000000000000000000.log", "a/u-0/00000000000000000100.log",
	} {
		h.write(root+"/"+name, "")
	}
	h.write(h.a+"/meta.properties", ofSecond+"directory.id=a\n")
	h.write(h.b+"/meta.properties", "directory.id=b\ncluster.id=prod\nnode.id=2\n")
	return h
}

func (h *host) write(path, text string) {
	require.NoError(h, os.MkdirAll(filepath.Dir(path), 0o700))
	require.NoError(h, os.WriteFile(path, []byte(text), 0o600))
}

// lock takes the kind of lock that Java takes.
func (h *host) lock(dir string) {
	file, err := os.OpenFile(dir+"/.lock", os.O_RDWR, 0)
	require.NoError(h, err)
	h.Cleanup(func() { file.Close() })
	require.NoError(h, syscall.FcntlFlock(file.Fd(), syscall.F_SETLK, &syscall.Flock_t{Type: syscall.F_WRLCK}))
}

func (h *host) files() (names []string) {
	require.NoError(h, filepath.WalkDir(h.root, func(path string, d fs.DirEntry, err error) error {
		if err == nil && !d.IsDir() {
			names = append(names, strings.TrimPrefix(path, h.root+"/"))
		}
		return err
	}))
	return names
}

// run pastes a command as a terminal shows it. It returns the output, which ends with the command's exit code if the shell is still open.
func (h *host) run(command string) string {
	out, err := h.paste(layout.Command(command, "    ") + "echo status $?\n")
	require.NoError(h, err, "%s", out)
	return out
}

func (h *host) paste(text string, flags ...string) (string, error) {
	shell := exec.Command(h.shell[0], slices.Concat(h.shell[1:], flags)...)
	shell.Env = []string{"PATH=" + h.path, "first=inherited", "HOME=/nonexistent"}
	shell.Dir = h.root // a faulty command must change nothing else
	if h.user != nil { // who may not enter it
		shell.Dir = "/"
	}
	shell.SysProcAttr = &syscall.SysProcAttr{Setsid: true, Credential: h.user} // an interactive shell must not take the terminal
	shell.Stdin = strings.NewReader(text)
	out, err := shell.CombinedOutput()
	return string(out), err
}

func (h *host) assertChanges(command string) {
	before := h.files()
	assert.Equal(h, "status 0\n", h.run(command), command)
	assert.NotEqual(h, before, h.files(), command)
}

func (h *host) assertRefuses(command, reason string) {
	before := h.files()
	assert.Contains(h, h.run(command), reason+"\nstatus 1\n", command)
	assert.Equal(h, before, h.files(), command)
}

func (h *host) move(b Broker) string {
	return MoveReplicas(b, [][2]string{{h.a + "/t-0", h.b}}).Commands[0]
}

// fileCommands are all commands that change a broker's files.
var fileCommands = []func(*host, Broker) string{
	(*host).move,
	func(h *host, b Broker) string {
		return RemoveDeleted(b, h.a, true, []string{"old-0.1f-delete"}).Commands[0]
	},
	func(h *host, b Broker) string {
		return Printer{MayDelete: true}.RemoveReplicas(b, []string{h.a + "/t-0", h.a + "/u-0"}).Commands[0]
	},
	func(h *host, b Broker) string {
		a, _ := Printer{MayDelete: true}.RemoveSegments(b, []Cut{{orders, h.a + "/t-0", 100}, {orders, h.a + "/u-0", 100}}, "old records")
		return a.Commands[0]
	},
}

func TestOnlyTheRightStoppedBrokerChanges(t *testing.T) {
	inEveryShell(t, func(newHost func() *host) {
		for _, command := range fileCommands {
			h := newHost()
			for meta, reason := range map[string]string{
				"node.id=1\ncluster.id=prod\n": "Not broker 2", "node.id=21\n": "Not broker 2", "": "Not broker 2",
				"#node.id=2\nnode.id=1\n": "Not broker 2", "node.id=2\ncluster.id=production\n": "Another cluster",
			} {
				h.write(h.a+"/meta.properties", meta)
				h.assertRefuses(command(h, second), reason)
			}
			require.NoError(h, os.Remove(h.a+"/meta.properties"))
			h.assertRefuses(command(h, second), "Cannot read "+h.a+"/meta.properties")

			h.write(h.a+"/meta.properties", ofSecond)
			h.lock(h.a)
			h.assertRefuses(command(h, second), "The broker is running")

			h = newHost()
			h.assertChanges("env " + command(h, second)) // in place of sudo
		}
	})
}

// A broker unlocks a log directory that has failed, and keeps running with the others.
func TestOnlyALockCountsInTheOtherLogDirs(t *testing.T) {
	inEveryShell(t, func(newHost func() *host) {
		h, withAll := newHost(), second
		h.write(h.root+"/c/.lock", "") // it has no meta.properties
		dead := h.root + "/dead"       // every access fails
		require.NoError(h, os.Symlink(dead, dead))
		withAll.LogDirs = []string{h.a, h.b + "/", h.root + "/c", dead, h.root + "/unmounted"}
		h.assertChanges(fileCommands[1](h, withAll))

		require.NoError(h, os.Remove(h.a+"/.lock")) // as Kafka does when it fails
		h.lock(h.root + "/c")
		for _, command := range fileCommands {
			h.assertRefuses(command(h, withAll), "The broker is running")
		}
	})
}

func TestADeniedPermissionIsNamed(t *testing.T) {
	inEveryShell(t, func(newHost func() *host) {
		h := newHost()
		require.NoError(h, os.Chmod(h.a+"/meta.properties", 0))
		if os.Getuid() == 0 { // root may read it anyway
			h.user, h.path = &syscall.Credential{Uid: 65534, Gid: 65534}, os.Getenv("PATH")
		}
		h.assertRefuses(h.move(second), "Permission denied\nCannot read "+h.a+"/meta.properties")
	})
}

// An interactive shell goes on after a syntax error. What the user enters next may close the open quote.
func TestAPartOfACommandChangesNothing(t *testing.T) {
	inEveryShell(t, func(newHost func() *host) {
		h := newHost()
		before := h.files()
		for _, command := range fileCommands[:testsize.Pick(1, len(fileCommands))] {
			lines := slices.Collect(strings.Lines(layout.Command(command(h, second), "    ")))
			for cut := testsize.Pick(len(lines)-5, 1); cut < len(lines); cut++ {
				for _, part := range [][]string{lines[:cut], lines[cut:]} {
					for _, next := range []string{"'\n", "", CheckRoom(h.a, 1) + "\n"}[:testsize.Pick(1, 3)] {
						text := strings.Join(part, "") + next
						out, _ := h.paste(text, "-i")
						require.Equal(h, before, h.files(), "%s\n%s", text, out)
					}
				}
			}
		}
		_, _ = h.paste(layout.Command(h.move(second), "    "), "-i")
		assert.NotEqual(h, before, h.files(), "the whole command")
	})
}

func TestABrokerWithZooKeeperChangesAfterACleanShutdown(t *testing.T) {
	inEveryShell(t, func(newHost func() *host) {
		h := newHost()
		for _, dir := range []string{h.a, h.b} {
			h.write(dir+"/meta.properties", "version=0\nbroker.id=2\n")
			require.NoError(h, os.Remove(dir+"/.lock"))
		}
		h.assertChanges(h.move(second))
	})
}

func TestAMoveChecksItsDestination(t *testing.T) {
	inEveryShell(t, func(newHost func() *host) {
		const differ = "Not the log directories of one broker"
		h := newHost()
		h.write(h.b+"/meta.properties", "node.id=1\ncluster.id=prod\n")
		h.assertRefuses(h.move(second), "Not broker 2")
		h.assertRefuses(h.move(Broker{}), differ)

		h.write(h.b+"/meta.properties", "node.id=2\ncluster.id=test\n")
		h.assertRefuses(h.move(Broker{ID: second.ID}), differ)

		h.write(h.a+"/meta.properties", "")
		h.write(h.b+"/meta.properties", "")
		h.assertRefuses(h.move(Broker{}), differ)

		h = newHost()
		h.lock(h.b)
		h.assertRefuses(h.move(Broker{}), "The broker is running")

		h = newHost()
		h.assertChanges(h.move(Broker{}))
		assert.FileExists(h, h.b+"/t-0/00000000000000000100.log")
		assert.NoFileExists(h, h.b+"/.kafka_cleanshutdown")
	})
}

func TestOnlyDeletedFilesAreRemovedWithoutAnID(t *testing.T) {
	asked := Printer{MayDelete: true}
	assert.Empty(t, asked.RemoveReplicas(Broker{}, []string{"/data/orders-0"}).Commands)
	_, ok := asked.RemoveSegments(Broker{}, []Cut{{orders, "/data/orders-0", 100}}, "old records")
	assert.False(t, ok)

	inEveryShell(t, func(newHost func() *host) {
		h := newHost()
		h.assertChanges(RemoveDeleted(Broker{}, h.a, true, nil).Commands[0])
		h.lock(h.a)
		h.assertRefuses(RemoveDeleted(Broker{}, h.a, false, []string{"old-0.1f-delete"}).Commands[0], "The broker is running")
	})
}

func TestTheListOfLocksMustBeReadableButMayBeEmpty(t *testing.T) {
	inEveryShell(t, func(newHost func() *host) {
		h, locks := newHost(), filepath.Join(t.TempDir(), "locks")
		command := strings.ReplaceAll(h.move(second), "/proc/locks", locks)
		h.assertRefuses(command, "Cannot check for a running broker")
		h.write(locks, "") // as in a temporary pod
		h.assertChanges(command)
	})
}

func TestALockOnAnotherVolumeIsNotTheBrokers(t *testing.T) {
	inEveryShell(t, func(newHost func() *host) {
		h, locks := newHost(), filepath.Join(t.TempDir(), "locks")
		for _, test := range []struct {
			stat, listed string
			isSame       bool
		}{
			{"810:131", "08:10:131", true}, {"810:131", "08:20:131", false}, {"810:131", "08:10:1310", false}, {"800:13", "08:00:13", true},
			{"10301:13", "103:01:13", true}, {"10fd2c:13", "fd:12c:13", true}, {"10fd2c:13", "fd:12d:13", false},
			{"2d:257", "00:1f:257", true}, {"10002d:257", "00:1f:257", true}, {"2d:257", "00:2d:1257", false}, // Btrfs
		} {
			h.write(locks, "1: POSIX  ADVISORY  WRITE 77 "+test.listed+" 0 EOF\n")
			fake := strings.NewReplacer("/proc/locks", locks, "refuse() {", "stat() { echo "+test.stat+"; }; refuse() {")
			command := fake.Replace(second.ifStopped([]string{h.a}, "true"))
			assert.Equal(h, test.isSame, strings.Contains(h.run(command), "The broker is running"), test)
		}
	})
}

func TestRemoveSegmentsRemovesOnlyThose(t *testing.T) {
	inEveryShell(t, func(newHost func() *host) {
		h := newHost()
		dir := h.a + "/orders-0"
		kept := []string{
			"#notes-1#", "00000000000000000100.index", "00000000000000000100.log", "00000000000000001000.log", "leader-epoch-checkpoint", "partition.metadata",
		}
		for _, name := range append([]string{"00000000000000000000.log", "00000000000000000099.log", "00000000000000000099.snapshot"}, kept...) {
			h.write(dir+"/"+name, "")
		}
		a, _ := Printer{MayDelete: true}.RemoveSegments(second, []Cut{{orders, dir, 100}, {orders, h.a + "/missing-0", 5000}}, "old records")
		assert.Contains(h, a.Note(), "only while it is stopped")
		for range 2 {
			assert.NotContains(h, h.run(Command("cd", dir)+"; "+a.Commands[0]), "status 0")
			assert.Equal(h, append(kept, "status", "0"), strings.Fields(h.run(Command("ls", dir))))
		}
	})
}

func TestRemoveDeletedRemovesOnlyThose(t *testing.T) {
	inEveryShell(t, func(newHost func() *host) {
		h := newHost()
		h.write(h.a+"/t-0/notes.deleted", "")
		h.write(h.a+"/t-0/00000000000000000000.log.deleted.saved", "")
		h.write(h.a+"/01.deleted/00000000000000000000.log", "")
		h.write(h.a+"/soft-delete/00000000000000000000.log", "")
		h.write(h.b+"/v-0/00000000000000000000.log.deleted", "")
		link := filepath.Join(h.TempDir(), "data") // as log.dirs names it
		require.NoError(h, os.Symlink(h.a, link))
		h.write(h.a+"/backup/t-0/00000000000000000000.log.deleted", "")
		before := h.files()
		h.assertChanges(RemoveDeleted(second, link, true, []string{"old-0.1f-delete"}).Commands[0])
		assert.ElementsMatch(h, before, append(h.files(), "a/t-0/00000000000000000000.log.deleted", "a/old-0.1f-delete/00000000000000000000.log"))
	})
}

func TestRemoveReplicasRemovesOnlyThose(t *testing.T) {
	inEveryShell(t, func(newHost func() *host) {
		h := newHost()
		h.write(h.a+"/u-0-1/00000000000000000000.log", "") // of the topic u-0
		before := h.files()
		h.assertChanges(Printer{MayDelete: true}.RemoveReplicas(second, []string{h.a + "/u-0"}).Commands[0])
		assert.ElementsMatch(h, before, append(h.files(), "a/u-0/00000000000000000000.log", "a/u-0/00000000000000000100.log"))
	})
}

// A listing of a host may show the log directories of two brokers as one's.
func TestNoCommandReachesIntoAnotherBrokersLogDir(t *testing.T) {
	inEveryShell(t, func(newHost func() *host) {
		h, asked := newHost(), Printer{MayDelete: true}
		own, foreign := h.a+"/u-0", h.root+"/c/v-0"
		h.write(foreign+"/00000000000000000000.log", "")
		h.write(h.root+"/c/meta.properties", "node.id=1\ncluster.id=prod\n")
		withAll := Broker{second.ID, second.Cluster, []string{h.a, h.b, h.root + "/d"}}
		for _, paths := range [][]string{{own, foreign}, {foreign, own}} {
			cut, _ := asked.RemoveSegments(withAll, []Cut{{orders, paths[0], 100}, {orders, paths[1], 100}}, "old records")
			for _, a := range []Advice{cut, asked.RemoveReplicas(withAll, paths), MoveReplicas(withAll, [][2]string{{paths[0], h.b}, {paths[1], h.b}})} {
				h.assertRefuses(a.Commands[0], "Not broker 2")
			}
		}
	})
}

// Beside the marker of a clean shutdown, Kafka does not recover a replica, and retention then deletes its active segment.
func TestNoReplicaIsMovedBesideACleanShutdownMarker(t *testing.T) {
	inEveryShell(t, func(newHost func() *host) {
		h := newHost()
		c := h.root + "/c"
		h.write(c+"/meta.properties", ofSecond)
		h.write(c+"/.kafka_cleanshutdown/busy", "") // not even root can remove this marker
		assert.NotContains(h, h.run(MoveReplicas(second, [][2]string{{h.a + "/t-0", h.b}, {h.a + "/u-0", c}}).Commands[0]), "status 0")
		assert.NoFileExists(h, h.b+"/.kafka_cleanshutdown")
		assert.DirExists(h, h.b+"/t-0")
		assert.DirExists(h, h.a+"/u-0")
		assert.NoDirExists(h, h.a+"/t-0", "Kafka does not start with two directories of a partition")
	})
}

func TestAMoveOverwritesNoOtherCopy(t *testing.T) {
	inEveryShell(t, func(newHost func() *host) {
		h := newHost()
		h.write(h.b+"/t-0/00000000000000000100.log", "")
		before := h.files()
		assert.NotContains(h, h.run(h.move(second)), "status 0")
		assert.ElementsMatch(h, before, append(h.files(), "b/.kafka_cleanshutdown"))
	})
}

// A start on a full volume empties segments. Only df's available space counts, because Kafka cannot use the blocks that are reserved for root.
func TestNoStartIsPermittedWithoutAvailableRoom(t *testing.T) {
	const df = "df() { [ $1 = -Pk ] && echo Filesystem 1024-blocks Used Available Capacity Mounted on && echo /dev/sdb 9000 8000 500 95% /data; }; "
	inEveryShell(t, func(newHost func() *host) {
		h := newHost()
		for size, want := range map[units.Bytes]string{500 * units.KiB: "status 0", 1000 * units.KiB: "status 1"} {
			assert.Contains(h, h.run(df+CheckRoom(h.a, size)), want)
			assert.Contains(h, h.run(df+CheckRoomUnlessKept(h.a, units.KiB, []string{h.a + "/t-0"}, size)), want)
		}
	})
}
