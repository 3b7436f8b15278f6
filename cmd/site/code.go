package main

import (
	"encoding/binary"
	"fmt"
)

// Opcodes, and the first and last of their families. See the WebAssembly core specification, 5.4.
const (
	opUnreachable  = 0x00
	opNop          = 0x01
	opBlock        = 0x02
	opLoop         = 0x03
	opIf           = 0x04
	opElse         = 0x05
	opEnd          = 0x0b
	opBr           = 0x0c
	opBrIf         = 0x0d
	opBrTable      = 0x0e
	opReturn       = 0x0f
	opCall         = 0x10
	opCallIndirect = 0x11
	opDrop         = 0x1a
	opSelect       = 0x1b
	opLocalGet     = 0x20
	opLocalSet     = 0x21
	opLocalTee     = 0x22
	opGlobalGet    = 0x23
	opGlobalSet    = 0x24
	opFirstLoad    = 0x28
	opFirstStore   = 0x36
	opLastStore    = 0x3e
	opMemorySize   = 0x3f
	opMemoryGrow   = 0x40
	opI32Const     = 0x41
	opI64Const     = 0x42
	opF32Const     = 0x43
	opF64Const     = 0x44
	opI32Eqz       = 0x45
	opI64Eqz       = 0x50
	opI32Add       = 0x6a
	opI64Add       = 0x7c
	opI64Rotr      = 0x8a
	opWrap         = 0xa7 // i32.wrap_i64
	opExtend       = 0xad // i64.extend_i32_u
	opLastNumeric  = 0xc4
	opPrefix       = 0xfc

	// After opPrefix.
	lastTruncSat = 7
	memoryCopy   = 10
	memoryFill   = 11

	noResult = 0x40 // the type of a block
)

// instruction is one of a function's body.
type instruction struct {
	op     byte
	n      int64   // its constant, index, label, offset in bytes, or type of block
	raw    []byte  // what else it has: an alignment, a float, a signature
	labels []int64 // of br_table, the default last
}

func (i instruction) is(op byte, n int64) bool { return i.op == op && i.n == n }
func (i instruction) opens() bool              { return i.op >= opBlock && i.op <= opIf }
func (i instruction) loads() bool              { return i.op >= opFirstLoad && i.op < opFirstStore }
func (i instruction) stores() bool             { return i.op >= opFirstStore && i.op <= opLastStore }

// indexed reports whether it is followed by one number without a sign.
func (i instruction) indexed() bool {
	return i.opens() || i.op == opBr || i.op == opBrIf || i.op == opCall || i.op >= opLocalGet && i.op <= opGlobalSet ||
		i.op == opMemorySize || i.op == opMemoryGrow
}

// bare reports whether it is followed by nothing.
func (i instruction) bare() bool {
	switch i.op {
	case opUnreachable, opNop, opElse, opEnd, opReturn, opDrop, opSelect:
		return true
	}
	return i.op >= opI32Eqz && i.op <= opLastNumeric
}

// reader reads a body; after an error nothing is left of it.
type reader struct {
	rest []byte
	err  error
}

func (r *reader) take(n int) (taken []byte) {
	if n <= 0 || n > len(r.rest) {
		r.rest, r.err = nil, errWasm
		return []byte{0}
	}
	taken, r.rest = r.rest[:n], r.rest[n:]
	return taken
}

func (r *reader) unsigned() int64 {
	value, n := binary.Uvarint(r.rest)
	r.take(n)
	return int64(value)
}

// since is what was read since so much was left.
func (r *reader) since(left []byte) []byte { return left[:len(left)-len(r.rest)] }

func (r *reader) instruction() instruction {
	i := instruction{op: r.take(1)[0]}
	switch left := r.rest; {
	case i.bare():
	case i.indexed():
		i.n = r.unsigned()
	case i.loads() || i.stores():
		i.raw, i.n = r.take(1), r.unsigned()
	case i.op == opI32Const || i.op == opI64Const:
		var size int
		i.n, size = signed(left)
		r.take(size)
	case i.op == opF32Const:
		i.raw = r.take(4)
	case i.op == opF64Const:
		i.raw = r.take(8)
	case i.op == opBrTable:
		for n := r.unsigned(); n >= 0 && r.err == nil; n-- {
			i.labels = append(i.labels, r.unsigned())
		}
	case i.op == opCallIndirect:
		r.unsigned()
		r.unsigned()
		i.raw = r.since(left)
	case i.op == opPrefix && len(left) > 0 && left[0] <= lastTruncSat:
		i.raw = r.take(1)
	case i.op == opPrefix && len(left) > 0 && left[0] == memoryFill:
		i.raw = r.take(2)
	case i.op == opPrefix && len(left) > 0 && left[0] == memoryCopy:
		i.raw = r.take(3)
	default:
		r.rest, r.err = nil, fmt.Errorf("%w: opcode %#x", errWasm, i.op)
	}
	return i
}

// decode parts a function's body into the declaration of its variables and its instructions.
func decode(body []byte) (locals []byte, code []instruction, err error) {
	r := reader{rest: body}
	for n := r.unsigned(); n > 0 && r.err == nil; n-- {
		r.unsigned()
		r.take(1)
	}
	locals = r.since(body)
	code = make([]instruction, 0, len(body)/2)
	for len(r.rest) > 0 {
		code = append(code, r.instruction())
	}
	return locals, code, r.err
}

// encode is the reverse of [decode].
func encode(locals []byte, code []instruction) []byte {
	body := append(make([]byte, 0, 3*len(code)), locals...)
	for _, i := range code {
		body = append(append(body, i.op), i.raw...)
		switch {
		case i.indexed() || i.loads() || i.stores():
			body = binary.AppendUvarint(body, uint64(i.n))
		case i.op == opI32Const || i.op == opI64Const:
			body = appendSigned(body, i.n)
		case i.op == opBrTable:
			body = binary.AppendUvarint(body, uint64(len(i.labels)-1))
			for _, label := range i.labels {
				body = binary.AppendUvarint(body, uint64(label))
			}
		}
	}
	return body
}

// beginsWith reports whether code begins with these opcodes.
func beginsWith(code []instruction, ops ...byte) bool {
	for n, op := range ops {
		if n >= len(code) || code[n].op != op {
			return false
		}
	}
	return true
}

// endsWith reports whether it ends with them.
func endsWith(code []instruction, ops ...byte) bool {
	return beginsWith(code[max(0, len(code)-len(ops)):], ops...)
}
