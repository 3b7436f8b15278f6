//go:build linux

package main

import (
	"encoding/json"
	"fmt"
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

	"github.com/partsize/partsize/calc/answer"
	"github.com/partsize/partsize/cmd/internal/collectscript"
)

// This file has the tools of the tests that run collect.sh.

// nobody is the ID of a user without rights, and of its group.
const nobody = 65534

// That user must be able to enter the directories of a test, whatever the umask of root is.
func init() { syscall.Umask(0o022) }

// scriptRun says how collect.sh runs.
type scriptRun struct {
	shell    []string // the default is sh
	prelude  string   // runs in that shell before the script
	path     string
	home     string // the current directory, HOME and TMPDIR
	asNobody bool   // only root can set it
}

// scriptOutput is the result of collect.sh.
type scriptOutput struct {
	whole    string // standard output
	text     string // the same, without the lines about processes that the test did not start
	terminal string
	code     int
}

// run passes the script on standard input, as ssh does. Any write to a file would end the writing process, because of ulimit.
func (r scriptRun) run(t *testing.T, args ...string) scriptOutput {
	t.Helper()
	if r.shell == nil {
		r.shell = []string{"sh"}
	}
	command := exec.Command("sh", slices.Concat([]string{"-c", `ulimit -f 0 && exec "$@"`, "sh"}, r.shell, []string{"-s", "--"}, args)...)
	var stdout, stderr strings.Builder
	command.Stdin, command.Stdout, command.Stderr = strings.NewReader(r.prelude+collectscript.Text), &stdout, &stderr
	command.Dir = r.home
	command.Env = []string{"PATH=" + r.path, "HOME=" + r.home, "TMPDIR=" + r.home, "JMX_PORT=9999", "KAFKA_HEAP_OPTS=-Xmx6g", "BLOCK_SIZE=human-readable"}
	if r.asNobody {
		command.SysProcAttr = &syscall.SysProcAttr{Credential: &syscall.Credential{Uid: nobody, Gid: nobody}}
	}
	err := command.Run()
	require.NotNil(t, command.ProcessState, "%v", err)

	out := scriptOutput{whole: stdout.String(), terminal: stderr.String(), code: command.ProcessState.ExitCode()}
	for line := range strings.Lines(out.whole) {
		isAboutProcess := strings.HasPrefix(line, "# open: ") || strings.HasPrefix(line, "# failed: open files: ") ||
			strings.HasPrefix(line, "# failed: another Kafka process: ")
		if !isAboutProcess || strings.Contains(line, filepath.Dir(r.home)) {
			out.text += line
		}
	}
	return out
}

// lines returns the rest of each line that starts with a prefix.
func (o scriptOutput) lines(prefix string) (found []string) {
	for line := range strings.Lines(o.text) {
		if rest, ok := strings.CutPrefix(line, prefix); ok {
			found = append(found, strings.TrimSuffix(rest, "\n"))
		}
	}
	return found
}

// scriptAnswer is the JSON of a scan.
type scriptAnswer struct {
	answer.ScanResult
	Brief struct{ Status, Headline string }
}

// scan returns the answer of partsize scan to the output, which must show one log directory.
func (o scriptOutput) scan(t *testing.T) (a scriptAnswer) {
	t.Helper()
	dir := t.TempDir()
	require.NoError(t, os.WriteFile(filepath.Join(dir, "kafka.txt"), []byte(o.text), 0o600))
	out, messages, code := runScript(t, dir, "partsize scan --json kafka.txt")
	require.NotEqual(t, exitBad, code, "%s%s", out, messages)
	require.NoError(t, json.Unmarshal([]byte(out), &a))
	require.Len(t, a.LogDirs, 1, out)
	t.Log(a.Summary)
	return a
}

// assertNamesOpenFile checks that the cause is a file of [holdDeleted], and that the first step names it and its process.
func (a scriptAnswer) assertNamesOpenFile(t *testing.T, name string) {
	t.Helper()
	require.NotNil(t, a.Cause)
	require.NotNil(t, a.FirstStep)
	assert.Equal(t, []string{"not-in-replicas", "check"}, []string{a.Cause.ID, a.FirstStep.Kind})
	assert.Contains(t, a.Cause.Text+a.FirstStep.Text+a.FirstStep.Note, name)
	assert.Contains(t, a.Cause.Text+a.FirstStep.Text+a.FirstStep.Note, "sleep")
}

// assertBlamesNothing checks the answer for a disk that is too full, and whose listing has failed.
func (a scriptAnswer) assertBlamesNothing(t *testing.T) {
	t.Helper()
	assert.Contains(t, []string{"fails", "tight", "unknown"}, a.Brief.Status)
	assert.Nil(t, a.LogDirs[0].NotInReplicas)
	require.NotNil(t, a.Cause)
	assert.Equal(t, "unknown", a.Cause.ID)
	if a.FirstStep != nil { // a disk that may fill up gets a step even without a cause
		assert.Equal(t, "enlarge", a.FirstStep.Kind)
	}
}

// publicTempDir returns a temporary directory that every user can enter. Its parent holds all temporary directories of the test.
func publicTempDir(t *testing.T) string {
	dir, err := filepath.EvalSymlinks(t.TempDir())
	require.NoError(t, err)
	require.NoError(t, os.Chmod(filepath.Dir(dir), 0o755))
	require.NoError(t, os.Chmod(dir, 0o755))
	return dir
}

// holdDeleted writes and deletes a file, which a process named sleep then has open twice. It returns a function that ends the process.
func holdDeleted(t *testing.T, path string, size int) (release func()) {
	require.NoError(t, os.WriteFile(path, []byte(strings.Repeat("x", size)), 0o644))
	file, err := os.Open(path)
	require.NoError(t, err)
	defer file.Close()
	require.NoError(t, os.Remove(path))
	holder := exec.Command("sleep", "3600")
	holder.ExtraFiles = []*os.File{file, file}
	return startUntilCleanup(t, holder)
}

// startUntilCleanup starts a process, which ends with the test or with a call of the result.
func startUntilCleanup(t *testing.T, process *exec.Cmd) (end func()) {
	require.NoError(t, process.Start())
	end = func() {
		_ = process.Process.Kill()
		_ = process.Wait()
	}
	t.Cleanup(end)
	return end
}

// fileStates returns the mode, size and time of all that is in a directory. A temporary file would change its folder's time.
func fileStates(t *testing.T, dir string) map[string]string {
	states := map[string]string{}
	require.NoError(t, filepath.WalkDir(dir, func(path string, entry fs.DirEntry, err error) error {
		if err != nil {
			return err
		}
		info, err := entry.Info()
		if err == nil {
			states[path] = fmt.Sprint(info.Mode(), info.Size(), info.ModTime())
		}
		return err
	}))
	return states
}
