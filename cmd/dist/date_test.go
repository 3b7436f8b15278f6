package main

import (
	"os"
	"os/exec"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestReleaseDate(t *testing.T) {
	dir := t.TempDir()
	dateWith := func(epoch string) (int64, string) {
		t.Setenv("SOURCE_DATE_EPOCH", epoch)
		var warnings strings.Builder
		date, err := releaseDate(dir, &warnings)
		require.NoError(t, err)
		return date.Unix(), warnings.String()
	}
	_, warning := dateWith("")
	assert.Contains(t, warning, "set SOURCE_DATE_EPOCH")

	t.Setenv("SOURCE_DATE_EPOCH", "2027-01-02")
	_, err := releaseDate(dir, nil)
	assert.ErrorContains(t, err, "seconds since 1970")

	if _, err := exec.LookPath("git"); err != nil {
		t.Skip("SKIPPED: git is not installed")
	}
	for _, args := range []string{"init", "-c user.name=test -c user.email=test@example.com commit --allow-empty -m release"} {
		git := exec.Command("git", strings.Fields(args)...)
		git.Dir, git.Env = dir, []string{"PATH=" + os.Getenv("PATH"), "GIT_CONFIG_NOSYSTEM=1", "GIT_COMMITTER_DATE=1700000000 +0200"}
		out, err := git.CombinedOutput()
		require.NoError(t, err, "%s", out)
	}
	for epoch, want := range map[string]int64{"": 1700000000, "1798761600": 1798761600, "0": earliestDate.Unix()} {
		date, warning := dateWith(epoch)
		assert.Equal(t, want, date)
		assert.Empty(t, warning)
	}
}
