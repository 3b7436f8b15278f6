package main

import (
	"bytes"
	"encoding/binary"
)

// By runtime.findfunctab Go finds the function of an address. In WebAssembly each function has 16 buckets there, which all hold its
// number, and runtime.findfunc reads only the first: 1.8 MB, which compress to nothing but are read and copied at every start.
const (
	bucketSize   = 20 // runtime.findfuncbucket
	funcBuckets  = 16
	leastBuckets = 64 // functions in a row by which the table is known
)

// bucketsOf are the buckets of a function as the linker writes them.
func bucketsOf(function int) []byte {
	bucket := make([]byte, bucketSize)
	binary.LittleEndian.PutUint32(bucket, uint32(function))
	return bytes.Repeat(bucket, funcBuckets)
}

// withoutBuckets is a segment in pieces that leave out the buckets which are never read. One that was read after all would say 0,
// from where findfunc searches on: slowly, and right.
func withoutBuckets(s segment) (pieces []segment) {
	var begins []byte
	for function := range leastBuckets {
		begins = append(begins, bucketsOf(1+function)...)
	}
	at := bytes.Index(s.bytes, begins)
	if at < 0 {
		return []segment{s}
	}
	from := 0
	for function := 1; bytes.HasPrefix(s.bytes[at:], bucketsOf(function)); function++ {
		pieces = append(pieces, segment{s.at + int32(from), s.bytes[from : at+4]})
		at += funcBuckets * bucketSize
		from = at
	}
	return append(pieces, segment{s.at + int32(from), s.bytes[from:]})
}
