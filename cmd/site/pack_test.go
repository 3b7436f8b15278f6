package main

import (
	"encoding/binary"
	"maps"
	"math/rand/v2"
	"slices"
	"testing"

	"github.com/stretchr/testify/assert"
)

// unpack does what web/unpack.js does.
func unpack(file []byte) []byte {
	number := func(i int) int { return int(binary.LittleEndian.Uint32(file[4*i:])) }
	groups := number(2)
	next, packed := file[12+4*groups:], file[12+260*groups:]
	program, read := slices.Clone(packed), make([]int, groups)
	for at, group := number(0), 0; at < number(1); at++ {
		program[at] = packed[number(3+group)+read[group]]
		read[group]++
		group = int(next[group<<8|int(program[at])])
	}
	return program
}

func TestPackIsReversible(t *testing.T) {
	code := make([]byte, 50_000)
	_, _ = rand.NewChaCha8([32]byte{}).Read(code)
	module := slices.Concat([]byte(wasmHeader+"\x00\x02\x01x\x0a"), binary.AppendUvarint(nil, uint64(len(code))), code, []byte("\x0b\x01\x00"))
	start, end := codeSection(module)
	assert.Equal(t, code, module[start:end])
	assert.NotContains(t, string(pack(module)), string(code))
	for _, program := range [][]byte{module, module[:len(module)/2], []byte(wasmHeader), {}} {
		assert.Equal(t, program, unpack(pack(program)))
	}
}

func TestPartsOfTwoVersionsShareNoPath(t *testing.T) {
	seen := map[string]bool{}
	for _, packed := range []string{"first half, second half", "first half, other half.", "other half, second half"} {
		parts, joined := split([]byte(packed)), ""
		for _, path := range slices.Sorted(maps.Keys(parts)) {
			assert.False(t, seen[path], path)
			seen[path] = true
			joined += string(parts[path])
		}
		assert.Equal(t, packed, joined)
	}
}
