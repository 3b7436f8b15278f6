package main

import (
	"bufio"
	"io"
	"os"
	"time"
)

// This file decides what happens to a pipe that no argument names.

// silentWait is how long a command waits for a pipe before it says so. Kafka's tools need some seconds to start.
const silentWait = 10 * time.Second

// hasPipedInput reports whether standard input is a pipe or a file with content. It waits for a pipe, but never for a terminal.
func (t *terminal) hasPipedInput() bool {
	if file, ok := t.in.(*os.File); ok {
		if info, err := file.Stat(); err != nil || info.Mode()&os.ModeCharDevice != 0 {
			return false
		}
	}
	buffered := bufio.NewReader(t.in)
	t.in = buffered
	hasInput := make(chan bool)
	go func() {
		_, err := buffered.Peek(1)
		hasInput <- err == nil
	}()
	select {
	case has := <-hasInput:
		return has
	case <-time.After(silentWait):
		t.report("waiting for the pipe on standard input; to scan something else, name a file or use --bootstrap-server")
		return <-hasInput
	}
}

// warnOfUnreadInput reports input that a command has left on standard input. It neither reads nor waits, because the input may
// be that of a "while read" loop.
func (t *terminal) warnOfUnreadInput() {
	if file, ok := t.in.(*os.File); ok && !t.taken && mayHaveInput(file) {
		t.report("warning: standard input was not read; add - to the arguments to read the pipe, or </dev/null to ignore it")
	}
}

// mayHaveInput reports whether a file has unread content, or is a pipe that has some or is still open.
func mayHaveInput(file *os.File) bool {
	info, err := file.Stat()
	switch {
	case err != nil:
		return false
	case info.Mode().IsRegular():
		offset, err := file.Seek(0, io.SeekCurrent)
		return err == nil && offset < info.Size()
	case info.Mode()&(os.ModeNamedPipe|os.ModeSocket) != 0:
		return !isExhausted(file, info)
	}
	return false
}
