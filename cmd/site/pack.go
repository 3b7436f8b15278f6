package main

import (
	"bytes"
	"crypto/sha256"
	"encoding/binary"
	"fmt"
	"slices"
	"strings"
)

// Most of the program is the same few instruction sequences with different operands, and gzip finds only short matches
// between those operands. pack therefore moves the operands apart. web/unpack.js restores the program byte for byte.

// opcodes are those whose operands are moved: loop, br, br_if, call, local.get, local.set, local.tee, i32.const and i64.const.
var opcodes = []byte{0x03, 0x0c, 0x0d, 0x10, 0x20, 0x21, 0x22, 0x41, 0x42}

// operandBytes is the number of positions in an operand that have a group each. The last one also takes any later byte.
const operandBytes = 10

// beforeReturnAddress is how Go starts a call: global.set 0, local.get 1, i64.const. The constant that follows resembles the
// previous return address, and no other constant.
var beforeReturnAddress = []byte{0x24, 0x00, 0x20, 0x01, 0x42}

// groupTable has the group of a byte, by the group and the value of the byte before it. Group 0 has the instructions.
type groupTable [][256]byte

// nextGroups returns the table that [pack] uses. It need not decode the instructions correctly: any table can be reversed.
func nextGroups() groupTable {
	next := make(groupTable, 1)
	for _, opcode := range opcodes {
		operand := next.addOperand()
		next[0][opcode] = operand
	}
	next.addBranchTable()
	next.addReturnAddress()
	return next
}

// add appends a group with the successors of its bytes, and returns its number.
func (t *groupTable) add(successors [256]byte) byte {
	*t = append(*t, successors)
	return byte(len(*t) - 1)
}

// addOperand adds the groups of one operand, and returns the first.
func (t *groupTable) addOperand() byte {
	first := len(*t)
	for position := range operandBytes {
		var successors [256]byte
		for continued := 0x80; continued <= 0xff; continued++ {
			successors[continued] = byte(first + min(position+1, operandBytes-1))
		}
		t.add(successors)
	}
	return byte(first)
}

// addBranchTable adds the groups of the labels of br_table. In Go's code they rise in steps of one, and the instruction "end"
// follows them. Its opcode is also a label, so the next byte decides whether the table goes on.
func (t *groupTable) addBranchTable() {
	const brTable, end = 0x0e, 0x0b
	labels := t.add([256]byte(bytes.Repeat([]byte{byte(len(*t))}, 256)))
	(*t)[0][brTable] = labels
	afterEnd := t.add((*t)[0])
	(*t)[labels][end], (*t)[afterEnd][end], (*t)[afterEnd][end+1] = afterEnd, afterEnd, labels
}

// addReturnAddress adds a group for each byte of [beforeReturnAddress], and those of the address.
func (t *groupTable) addReturnAddress() {
	last, group := len(beforeReturnAddress)-1, byte(0)
	for _, b := range beforeReturnAddress[:last] {
		matched := t.add((*t)[0])
		(*t)[group][b], group = matched, matched
	}
	address := t.addOperand()
	(*t)[group][beforeReturnAddress[last]] = address
}

// codeSection returns where the instructions of a WebAssembly module are. The range is empty if it has none.
func codeSection(program []byte) (start, end int) {
	const header, code = 8, 10
	for at := header; at < len(program); at = end {
		size, n := binary.Uvarint(program[at+1:])
		if n <= 0 || size > uint64(len(program)-at-1-n) {
			break
		}
		if start, end = at+1+n, at+1+n+int(size); program[at] == code {
			return start, end
		}
	}
	return 0, 0
}

// pack returns a header, and then the program with the bytes of its code section sorted into groups. The header has the
// start and the end of that section, the number of groups and the start of each, all as 32-bit little-endian numbers, and
// then the table of [nextGroups].
func pack(program []byte) []byte {
	start, end := codeSection(program)
	next := nextGroups()
	groups, group := make([][]byte, len(next)), byte(0)
	for _, b := range program[start:end] {
		groups[group] = append(groups[group], b)
		group = next[group][b]
	}
	var header []byte
	for _, n := range []int{start, end, len(groups)} {
		header = binary.LittleEndian.AppendUint32(header, uint32(n))
	}
	at := start
	for _, members := range groups {
		header = binary.LittleEndian.AppendUint32(header, uint32(at))
		at += len(members)
	}
	for _, row := range next {
		header = append(header, row[:]...)
	}
	return slices.Concat(header, program[:start], bytes.Join(groups, nil), program[end:])
}

// partPrefix starts the path of each part of the page's packed program.
const partPrefix = "web/packed-app-"

// split returns the two files that a first visit downloads, by path. In a private window, Chromium caches no response over
// about 6.5 MB, so each embedded calculator would download its own copy of a single file.
//
// The paths contain a hash of the whole, so that no cache can combine the parts of two versions. Hosts compress the files
// because of their extension.
func split(packed []byte) map[string][]byte {
	sum, middle := sha256.Sum256(packed), len(packed)/2
	path := func(part int) string { return fmt.Sprintf("%s%x-%d.wasm", partPrefix, sum[:8], part) }
	return map[string][]byte{path(1): packed[:middle], path(2): packed[middle:]}
}

// isPart reports whether a file of the site comes from [split].
func isPart(path string) bool { return strings.HasPrefix(path, partPrefix) }
