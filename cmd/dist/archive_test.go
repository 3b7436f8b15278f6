package main

import (
	"archive/tar"
	"archive/zip"
	"bytes"
	"compress/gzip"
	"io/fs"
	"os"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// TestReleasePackages in cmd/site/e2e unpacks and runs the tar archives.
func TestZipHasFilesUnderOneDirectory(t *testing.T) {
	archive, err := zipped("partsize_v1", []file{{"partsize.exe", []byte("program"), 0o755}}, time.Unix(1798761600, 0).UTC())
	require.NoError(t, err)
	unpacked, err := zip.NewReader(bytes.NewReader(archive), int64(len(archive)))
	require.NoError(t, err)
	content, err := fs.ReadFile(unpacked, "partsize_v1/partsize.exe")
	require.NoError(t, err)
	assert.Equal(t, "program", string(content))
	assert.Equal(t, fs.FileMode(0o755), unpacked.File[0].Mode())
	assert.EqualValues(t, 1798761600, unpacked.File[0].Modified.Unix())
}

func TestTheSiteHasTheDateOfItsRelease(t *testing.T) {
	t.Setenv("SOURCE_DATE_EPOCH", "1798761600")
	site, out := t.TempDir(), t.TempDir()
	require.NoError(t, os.WriteFile(site+"/index.html", nil, 0o600))
	require.NoError(t, run(site, out, "v1", nil))
	archive, err := os.ReadFile(out + "/partsize_v1_site.tar.gz")
	require.NoError(t, err)
	unpacked, err := gzip.NewReader(bytes.NewReader(archive))
	require.NoError(t, err)
	entry, err := tar.NewReader(unpacked).Next()
	require.NoError(t, err)
	assert.EqualValues(t, 1798761600, entry.ModTime.Unix())
}

func TestMissingSiteIsAnError(t *testing.T) {
	assert.ErrorContains(t, run(t.TempDir(), t.TempDir(), "dev", nil), "run make site")
}
