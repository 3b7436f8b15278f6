package main

import (
	"bytes"
	"encoding/binary"
	"strings"
)

// neverRun is how the names of functions begin that Go links into every program and this one never runs: what traces, measures
// and reports on the runtime itself. Each is called only once its user has switched it on, by an import that the page does not have,
// or by GODEBUG, which a browser has not. Names are as the linker writes them into a module.
var neverRun = [...]string{
	"runtime.traceLocker.", // but for ok, after which alone they are called
	"runtime.traceAdvance", "runtime.traceWriter.", "runtime.traceEventWriter.", "runtime.traceReadCPU",
	"runtime.__traceMap_.", "runtime.__traceStackTable_.", "runtime.__traceStringTable_.", "runtime.__traceTypeTable_.",
	"runtime.__traceRegionAlloc_.", "runtime.__traceBuf_.", // runtime/trace
	"runtime.initMetrics", "runtime.timeHistogramMetricsBuckets", // runtime/metrics
	"runtime.schedtrace", "internal_bisect.", // GODEBUG
}

// tracing is the exception: it is asked whether anything is traced.
const tracing = "runtime.traceLocker.ok"

// linkerCheck looks at every start whether the linker has sorted the table of functions. The same bytes give the same result each
// time, and Chromium takes the loop for one that matters: it optimises it for 15 ms, while the page starts.
const linkerCheck = "runtime.moduledataverify1"

const (
	customSection = 0
	importSection = 2
	codeSection   = 10
	nameSection   = "name"
	functionNames = 1
)

// trap is a function's body that ends the program: no variables, unreachable, end.
var trap = []byte{0x00, 0x00, 0x0b}

// nothing is a function's body that returns at once: it takes its return address off the stack, and says that it did not unwind.
var nothing = encode([]byte{0x00}, []instruction{
	{op: opGlobalGet, n: globalSP}, {op: opI32Const, n: 8}, {op: opI32Add}, {op: opGlobalSet, n: globalSP},
	{op: opI32Const, n: 0}, {op: opEnd},
})

// packCode empties the functions that never run and [linkerCheck], drops the names by which it finds them, and shortens the others;
// see [shorten]. How many functions it emptied for each beginning of a name in [neverRun] is told, too.
func packCode(module []byte) (small []byte, emptied []int, err error) {
	type section struct {
		id      byte
		content []byte
	}
	var all []section
	rest, ok := bytes.CutPrefix(module, []byte(wasmHeader))
	if !ok {
		return nil, nil, errWasm
	}
	emptied = make([]int, len(neverRun))
	replaced, imports := map[int][]byte{}, 0
	for len(rest) > 0 {
		id := rest[0]
		content, after, err := cutBytes(rest[1:])
		if err != nil {
			return nil, nil, err
		}
		rest = after
		switch id {
		case importSection:
			if imports, err = importedFunctions(content); err != nil {
				return nil, nil, err
			}
		case customSection:
			name, names, err := cutBytes(content)
			if err != nil {
				return nil, nil, err
			}
			if string(name) == nameSection {
				if err := functionsOf(names, func(i int, name string) {
					if name == linkerCheck {
						replaced[i] = nothing
					}
					for n, prefix := range neverRun {
						if strings.HasPrefix(name, prefix) && name != tracing {
							replaced[i] = trap
							emptied[n]++
							break
						}
					}
				}); err != nil {
					return nil, nil, err
				}
				continue
			}
		}
		all = append(all, section{id, content})
	}
	small = append(make([]byte, 0, len(module)), wasmHeader...)
	for _, s := range all {
		if s.id == codeSection {
			if s.content, err = mapBodies(s.content, func(i int, body []byte) []byte {
				if other, ok := replaced[i+imports]; ok {
					return other
				}
				return shorten(body)
			}); err != nil {
				return nil, nil, err
			}
		}
		small = append(small, s.id)
		small = binary.AppendUvarint(small, uint64(len(s.content)))
		small = append(small, s.content...)
	}
	return small, emptied, nil
}

// mapBodies replaces the body of each function.
func mapBodies(code []byte, replace func(i int, body []byte) []byte) ([]byte, error) {
	count, n := binary.Uvarint(code)
	if n <= 0 {
		return nil, errWasm
	}
	left := binary.AppendUvarint(make([]byte, 0, len(code)), count)
	code = code[n:]
	for i := range int(count) {
		body, after, err := cutBytes(code)
		if err != nil {
			return nil, err
		}
		body = replace(i, body)
		left = binary.AppendUvarint(left, uint64(len(body)))
		left = append(left, body...)
		code = after
	}
	return left, nil
}

// importedFunctions is how many functions come from outside; Go's linker imports nothing else. Those of the module are counted after
// them.
func importedFunctions(section []byte) (int, error) {
	count, n := binary.Uvarint(section)
	section = section[max(n, 0):]
	for range count {
		for range 2 { // the module's name, and the function's
			var err error
			if _, section, err = cutBytes(section); err != nil {
				return 0, err
			}
		}
		if len(section) < 2 || section[0] != 0 {
			return 0, errWasm
		}
		_, n := binary.Uvarint(section[1:]) // its type
		section = section[1+max(n, 0):]
	}
	return int(count), nil
}

// functionsOf tells the names of functions.
func functionsOf(names []byte, tell func(i int, name string)) error {
	for len(names) > 0 {
		id := names[0]
		content, after, err := cutBytes(names[1:])
		if err != nil {
			return err
		}
		names = after
		if id != functionNames {
			continue
		}
		count, n := binary.Uvarint(content)
		content = content[max(n, 0):]
		for range count {
			i, n := binary.Uvarint(content)
			name, after, err := cutBytes(content[max(n, 0):])
			if err != nil {
				return err
			}
			tell(int(i), string(name))
			content = after
		}
	}
	return nil
}
