package main

import (
	"fmt"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"strconv"
	"strings"
	"time"
)

// earliestDate is the first that ZIP can store.
var earliestDate = time.Date(1980, 1, 1, 0, 0, 0, 0, time.UTC)

// releaseDate returns the date of all entries of the archives. It must differ between releases, because nginx derives a file's ETag
// from its date and size. The service worker often keeps its size, so returning visitors would never get the new one.
func releaseDate(repository string, warnings io.Writer) (time.Time, error) {
	seconds := os.Getenv("SOURCE_DATE_EPOCH")
	if seconds == "" {
		// Without --git-dir, an unpacked source archive would get the date of any repository around it.
		out, err := exec.Command("git", "--git-dir", filepath.Join(repository, ".git"), "log", "-1", "--no-show-signature", "--format=%ct").Output()
		if err != nil {
			fmt.Fprintln(warnings, "dist: warning: no commit was found, so the files have today's date and the checksums are not reproducible; set SOURCE_DATE_EPOCH")
			return time.Now().UTC().Truncate(time.Second), nil
		}
		seconds = strings.TrimSpace(string(out))
	}
	n, err := strconv.ParseUint(seconds, 10, 32)
	if err != nil {
		return time.Time{}, fmt.Errorf("SOURCE_DATE_EPOCH=%s is not a time; specify the seconds since 1970, such as 1798761600", seconds)
	}
	return time.Unix(max(int64(n), earliestDate.Unix()), 0).UTC(), nil
}
