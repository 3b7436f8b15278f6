package main

import (
	"errors"
	"os"

	"golang.org/x/sys/windows"
)

var peekNamedPipe = windows.NewLazySystemDLL("kernel32.dll").NewProc("PeekNamedPipe")

// isExhausted reports whether a pipe is closed and empty.
func isExhausted(file *os.File, _ os.FileInfo) bool {
	succeeded, _, err := peekNamedPipe.Call(file.Fd(), 0, 0, 0, 0, 0)
	return succeeded == 0 && errors.Is(err, windows.ERROR_BROKEN_PIPE)
}
