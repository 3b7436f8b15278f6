//go:build unix

package main

import (
	"os"
	"runtime"

	"golang.org/x/sys/unix"
)

// isExhausted reports whether a pipe or a socket is closed and empty.
func isExhausted(file *os.File, info os.FileInfo) (exhausted bool) {
	conn, err := file.SyscallConn() // File.Fd would make it blocking, also for the other processes that share it
	if err != nil {
		return false
	}
	_ = conn.Control(func(fd uintptr) { // after an error, it may have input
		if info.Mode()&os.ModeSocket != 0 {
			n, _, err := unix.Recvfrom(int(fd), make([]byte, 1), unix.MSG_PEEK|unix.MSG_DONTWAIT)
			exhausted = err == nil && n == 0
			return
		}
		polled := []unix.PollFd{{Fd: int32(fd), Events: unix.POLLIN}}
		if _, err := unix.Poll(polled, 0); err == nil && polled[0].Revents&unix.POLLHUP != 0 {
			// Other systems report the end of a pipe as input, but have its content as its size.
			exhausted = polled[0].Revents&unix.POLLIN == 0 || runtime.GOOS != "linux" && info.Size() == 0
		}
	})
	return exhausted
}
