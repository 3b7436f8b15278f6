package main

import (
	"bytes"
	"encoding/binary"
	"errors"
	"fmt"
	"io"
	"os"
	"slices"
)

// This file makes a WebAssembly program compress better. Go's linker leaves out runs of zeros, and so splits the initial memory into
// 100,000 data segments. Their addresses do not compress, while the zeros would.

const (
	wasmPreamble = 8 // the magic number and the version
	dataSection  = 11
	i32Const     = 0x41
	endOfOffset  = 0x0b
)

// readProgram returns the program in a file, with one data segment.
func readProgram(name string) ([]byte, error) {
	program, err := os.ReadFile(name)
	if err != nil {
		return nil, fmt.Errorf("%w; make site builds it", err)
	}
	if program, err = withOneSegment(program); err != nil {
		return nil, fmt.Errorf("%s is not a program of Go's linker: %w", name, err)
	}
	return program, nil
}

// withOneSegment returns a program that starts with the same memory.
func withOneSegment(program []byte) ([]byte, error) {
	r := &wasmReader{rest: program}
	r.take(wasmPreamble)
	for len(r.rest) > 0 {
		start := len(program) - len(r.rest)
		id, content := r.number(), r.take(r.number())
		if id != dataSection || r.err != nil {
			continue
		}
		memory, err := initialMemory(content)
		if err != nil {
			return nil, err
		}
		data := slices.Concat([]byte{1, 0, i32Const, 0, endOfOffset}, withLength(memory)) // one segment, of memory 0, at address 0
		return slices.Concat(program[:start], []byte{dataSection}, withLength(data), r.rest), nil
	}
	return program, r.err
}

// initialMemory returns what the segments of a data section write, from address 0.
func initialMemory(section []byte) (memory []byte, _ error) {
	r := &wasmReader{rest: section}
	for count := r.number(); count > 0 && r.err == nil; count-- {
		r.expect(0, i32Const)
		address := int(r.number()) // it is signed, but never negative
		r.expect(endOfOffset)
		content := r.take(r.number())
		memory = append(memory, make([]byte, max(address+len(content)-len(memory), 0))...)
		copy(memory[address:], content)
	}
	return memory, r.err
}

func withLength(content []byte) []byte {
	return append(binary.AppendUvarint(nil, uint64(len(content))), content...)
}

// wasmReader has nothing left to read after its first error.
type wasmReader struct {
	rest []byte
	err  error
}

func (r *wasmReader) fail(err error) {
	if r.err == nil {
		r.rest, r.err = nil, err
	}
}

func (r *wasmReader) take(n uint64) (taken []byte) {
	if n > uint64(len(r.rest)) {
		r.fail(io.ErrUnexpectedEOF)
		return nil
	}
	taken, r.rest = r.rest[:n], r.rest[n:]
	return taken
}

func (r *wasmReader) number() uint64 {
	n, length := binary.Uvarint(r.rest)
	if length <= 0 {
		r.fail(io.ErrUnexpectedEOF)
		return 0
	}
	r.rest = r.rest[length:]
	return n
}

func (r *wasmReader) expect(code ...byte) {
	if !bytes.Equal(r.take(uint64(len(code))), code) {
		r.fail(errors.New("a data segment has no constant address"))
	}
}
