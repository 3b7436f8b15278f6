//go:build !unix && !windows

package main

import "os"

// isExhausted reports whether a pipe is known to be closed and empty.
func isExhausted(*os.File, os.FileInfo) bool { return false }
