package main

import "slices"

// Go's calling convention in WebAssembly, from cmd/internal/obj/wasm of Go 1.26.
const (
	localPC  = 0 // PC_B: the part of the function at which it goes on
	localSP  = 1 // the function's copy of the stack pointer
	globalSP = 0

	largestFrame = 1 << 24 // bytes; a constant beyond it is not taken for a place in a frame
)

// shorten is a function's body that does the same in fewer instructions, so that a browser has less to read, compile and run
// (decision 0027). One that is not written as Go 1.26 writes them stays as it is.
func shorten(body []byte) []byte {
	locals, code, err := decode(body)
	if err != nil || len(code) < 2 || !code[0].is(opGlobalGet, globalSP) || !code[1].is(opLocalSet, localSP) {
		return body
	}
	return encode(locals, simplify(foldOffsets(jumpDirectly(code))))
}

// jumpDirectly lets jumps forward go where they lead. Go writes a function as
//
//	loop  block … block  br_table PC_B  end  part 0  end  part 1 …  end
//
// and every if and for as "set PC_B, and go round the loop". But a later part begins at the end of a block that the jump is in, so
// it can leave that block instead. The table stays whole, for jumps back and for goroutines that go on.
func jumpDirectly(code []instruction) []instruction {
	loop := slices.IndexFunc(code, func(i instruction) bool { return i.op == opLoop })
	head := loop + 1
	for head < len(code) && code[head].is(opBlock, noResult) {
		head++
	}
	if loop < 0 || !beginsWith(code[head:], opLocalGet, opBrTable) || code[head].n != localPC {
		return code
	}
	parts, table := int64(head-loop-1), code[head+1].labels
	short := append(make([]instruction, 0, len(code)), code[:head]...)
	var begun, depth int64 // how many parts have begun, and how many blocks are open within this one
	for _, i := range code[head:] {
		switch {
		case i.opens():
			depth++
		case i.op == opEnd && depth > 0:
			depth--
		case i.op == opEnd:
			begun++
		case i.is(opBr, depth+parts-begun) && endsWith(short, opI32Const, opLocalSet) && short[len(short)-1].n == localPC:
			pc := min(uint64(short[len(short)-2].n), uint64(len(table)-1))
			if to := table[pc]; to >= begun && to < parts {
				short, i.n = short[:len(short)-2], depth+to-begun
			}
		}
		short = append(short, i)
	}
	return short
}

// foldOffsets lets a load or a store add what Go adds to the stack pointer before it, by way of 64 bits. A frame lies within the
// memory, so the sum is the same.
func foldOffsets(code []instruction) []instruction {
	short := code[:0]
	for at := 0; at < len(code); at++ {
		short = append(short, code[at])
		if !code[at].is(opLocalGet, localSP) || !beginsWith(code[at+1:], opExtend, opI64Const, opI64Add, opWrap) {
			continue
		}
		if offset, use := code[at+2].n, access(code[at+5:]); use != nil && offset >= 0 && offset+use.n < largestFrame {
			use.n += offset
			at += 4
		}
	}
	return short
}

// access is the load or store whose address is what lies on top when code begins; nil if that is not plain to see.
func access(code []instruction) *instruction {
	above := 0 // values on top of the address
	for at, i := range code {
		switch {
		case i.loads() && above == 0, i.stores() && above == 1:
			return &code[at]
		case i.op == opLocalGet, i.op == opGlobalGet, i.op >= opI32Const && i.op <= opF64Const:
			above++
		case above > 0 && (i.loads() || i.op == opWrap || i.op == opExtend):
		case above > 1 && i.op >= opI64Add && i.op <= opI64Rotr:
			above--
		default:
			return nil
		}
	}
	return nil
}

// simplify leaves out detours of a few instructions.
func simplify(code []instruction) []instruction {
	short := code[:0]
	for _, i := range code {
		short = append(short, i)
		switch n := len(short); {
		case endsWith(short, opExtend, opWrap):
			short = short[:n-2]
		case endsWith(short, opExtend, opI64Eqz):
			short = append(short[:n-2], instruction{op: opI32Eqz})
		case endsWith(short, opI32Eqz, opI32Eqz, opIf):
			short = append(short[:n-3], i)
		case endsWith(short, opIf, opBr, opEnd) && short[n-2].n > 0:
			short = append(short[:n-3], instruction{op: opBrIf, n: short[n-2].n - 1})
		case pops(short) && pops(short[:n-5]): // the frame, and then the return address
			short[n-9].n += short[n-4].n
			short = short[:n-5]
		}
	}
	return short
}

// pops reports whether code ends by adding a constant to the stack pointer.
func pops(code []instruction) bool {
	n := len(code)
	return endsWith(code, opLocalGet, opI32Const, opI32Add, opLocalTee, opGlobalSet) &&
		code[n-5].n == localSP && code[n-2].n == localSP && code[n-1].n == globalSP
}
