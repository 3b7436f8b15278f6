package usage

import (
	"encoding/binary"

	"github.com/partsize/partsize/calc/units"
)

// Packed is a [Series] in about a quarter of its memory. It has the length, the number of low bits that are zero in all sizes, and then
// by how much each step differs from the one before. A log rises evenly, and in whole blocks.
type Packed string

// Packed returns the packed series.
func (c Series) Packed() Packed {
	if c == nil {
		return ""
	}
	var all units.Bytes
	for _, size := range c {
		all |= size
	}
	var shift byte
	for all != 0 && all>>shift&1 == 0 {
		shift++
	}
	data := append(binary.AppendUvarint(make([]byte, 0, 2*len(c)+16), uint64(len(c))), shift)
	var last, step units.Bytes
	for _, size := range c {
		size >>= shift
		data = binary.AppendVarint(data, int64(size-last-step))
		last, step = size, size-last
	}
	return Packed(data)
}

// Series returns a new series with the same sizes.
func (p Packed) Series() Series {
	if p == "" {
		return nil
	}
	data := []byte(p)
	length, n := binary.Uvarint(data)
	c, shift, data := make(Series, length), data[n], data[n+1:]
	var size, step units.Bytes
	for i := range c {
		change, n := binary.Varint(data)
		data = data[n:]
		step += units.Bytes(change)
		size += step
		c[i] = size << shift
	}
	return c
}
