package main

import (
	"os"
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

var (
	releaseHeading = regexp.MustCompile(`(?m)^## (\d+\.\d+\.\d+)(?: \(.*commit (\w+)\))?$`)
	earlierRelease = regexp.MustCompile(`(\d+\.\d+\.\d+) ([0-9a-f]{7,})\b`)
	pinnedVersion  = regexp.MustCompile(`(version=|/partsize[:@])v\d+\.\d+\.\d+`)
)

func readPage(t *testing.T, page string) string {
	text, err := os.ReadFile(page)
	require.NoError(t, err)
	return string(text)
}

// The changelog is the only list of versions. Its first heading is that of this tree, which cannot name its own commit.
func TestManualVersionsFollowTheChangelog(t *testing.T) {
	recent, earlier, _ := strings.Cut(readPage(t, repository+"/CHANGELOG.md"), "\n## Earlier releases\n")
	releases := releaseHeading.FindAllStringSubmatch(recent, -1)
	require.NotEmpty(t, releases)
	require.Empty(t, releases[0][2], "add the heading of the next version, so that the manual does not install an older one")

	pins := 0
	for _, page := range manualPages(t) {
		text := readPage(t, page)
		pins += len(pinnedVersion.FindAllString(text, -1))
		requireCurrent(t, page, pinnedVersion.ReplaceAllString(text, "${1}v"+releases[0][1]))
	}
	assert.Positive(t, pins)

	releases = append(releases, earlierRelease.FindAllStringSubmatch(earlier, -1)...)
	assert.Equal(t, "0.1.0", releases[len(releases)-1][1], "the list ends with the first release")
	for _, release := range releases[1:] {
		require.NotEmpty(t, release[2], "the heading of %s has no commit", release[1])
		assert.DirExists(t, repository+"/cmd/compat/testdata/"+release[2], "make compat does not check %s", release[1])
	}
}
