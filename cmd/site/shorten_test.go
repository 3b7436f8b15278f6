package main

import (
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// assemble is the body of a function that begins as Go's do; instructions are parted by semicolons.
func assemble(t *testing.T, text string) []byte {
	t.Helper()
	ops := map[string]byte{
		"block": opBlock, "loop": opLoop, "if": opIf, "end": opEnd, "br": opBr, "br_if": opBrIf, "br_table": opBrTable, "call": opCall,
		"get": opLocalGet, "set": opLocalSet, "tee": opLocalTee, "global.get": opGlobalGet, "global.set": opGlobalSet,
		"load": opFirstLoad, "store": opFirstStore, "i32": opI32Const, "i64": opI64Const, "i32.add": opI32Add, "i64.add": opI64Add,
		"i32.eqz": opI32Eqz, "i64.eqz": opI64Eqz, "wrap": opWrap, "extend": opExtend, "simd": 0xfd,
	}
	var code []instruction
	for line := range strings.SplitSeq("global.get 0; set 1;"+text+"; end", ";") {
		words := strings.Fields(line)
		require.Contains(t, ops, words[0])
		i := instruction{op: ops[words[0]], n: noResult}
		for _, word := range words[1:] {
			n, err := strconv.ParseInt(word, 10, 64)
			require.NoError(t, err)
			i.n, i.labels = n, append(i.labels, n)
		}
		if i.loads() || i.stores() {
			i.raw = []byte{2}
		}
		code = append(code, i)
	}
	return encode([]byte{0}, code)
}

// That shortened programs do the same is shown by make test-wasm, which runs the engine's tests so.
func TestShorten(t *testing.T) {
	const (
		parts = "block; loop; block; block; block; get 0; br_table 0 0 1 2; end;" // PC_B 0 and 1 are part 0
		frame = "get 1; extend; i64 16; i64.add; wrap;"
		same  = ""
	)
	for name, c := range map[string]struct{ long, short string }{
		"a jump over a part":        {parts + "i32 3; set 0; br 2; end; end; end; end", parts + "br 1; end; end; end; end"},
		"a jump under a condition":  {parts + "end; if; i32 3; set 0; br 2; end; end; end; end", parts + "end; br_if 0; end; end; end"},
		"a jump beyond the table":   {parts + "i32 9; set 0; br 2; end; end; end; end", parts + "br 1; end; end; end; end"},
		"a jump back":               {parts + "end; i32 1; set 0; br 1; end; end; end", same},
		"a jump to its own part":    {parts + "end; i32 2; set 0; br 1; end; end; end", same},
		"a jump out of the loop":    {parts + "i32 3; set 0; br 3; end; end; end; end", same},
		"another variable is set":   {parts + "i32 3; set 2; br 2; end; end; end; end", same},
		"an if that leaves itself":  {"if; br 0; end", same},
		"a load from the frame":     {frame + "load 8", "get 1; load 24"},
		"a copy within the frame":   {frame + frame + "load 8; store 0", "get 1; get 1; load 24; store 16"},
		"an address that is stored": {"get 2;" + frame + "store 0", same},
		"a call before the store":   {frame + "call 7; store 0", same},
		"below the frame":           {"get 1; extend; i64 -8; i64.add; wrap; load 0", same},
		"another pointer":           {"get 2; extend; i64 8; i64.add; wrap; load 0", same},
		"to 64 bits and back":       {"get 2; extend; wrap", "get 2"},
		"to 32 bits and back":       {"get 2; wrap; extend", same},
		"a condition denied twice":  {"extend; i64.eqz; i32.eqz; if; end", "if; end"},
		"a value denied twice":      {"i32.eqz; i32.eqz; set 2", same},
		"an unknown instruction":    {frame + "load 8; simd", same},
		"a return": {
			"get 1; i32 120; i32.add; tee 1; global.set 0; get 1; i32 8; i32.add; tee 1; global.set 0",
			"get 1; i32 128; i32.add; tee 1; global.set 0",
		},
	} {
		t.Run(name, func(t *testing.T) {
			if c.short == same {
				c.short = c.long
			}
			body := assemble(t, c.long)
			assert.Equal(t, assemble(t, c.short), shorten(body))
			for n := range body {
				assert.NotPanics(t, func() { shorten(body[:n]) }, "cut off after %d bytes", n)
			}
		})
	}
}

// A Go that writes its functions in another way would leave them as they are, and the page slower.
func TestGoWritesWhatIsShortened(t *testing.T) {
	plain, _ := deepProgram(t)
	var all, jumps, offsets int
	long := sectionOf(t, plain, codeSection)
	short, err := mapBodies(long, func(_ int, body []byte) []byte {
		locals, code, err := decode(body)
		require.NoError(t, err)
		_, again, err := decode(encode(locals, code)) // not the same bytes: the linker writes some indexes longer than it must
		require.NoError(t, err)
		require.Equal(t, code, again)
		all += len(code)
		jumps += len(code) - len(jumpDirectly(slices.Clone(code)))
		offsets += len(code) - len(foldOffsets(code))
		return shorten(body)
	})
	require.NoError(t, err)
	assert.Less(t, len(short), len(long)*95/100, "functions begin as shorten expects")
	assert.Greater(t, jumps, all/100, "see decision 0027")
	assert.Greater(t, offsets, all/100, "see decision 0027")
}
