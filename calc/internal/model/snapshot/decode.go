package snapshot

import (
	"encoding/json"
	"math"
	"reflect"
	"slices"
	"strings"
	"unicode"

	"github.com/partsize/partsize/calc/internal/base/strictjson"
)

const (
	maxMemory = 384 << 20 // bytes of decoded array elements and map entries
	maxDepth  = 32        // of the value of an unknown field
)

// decoder fills the types of this package according to their tags. Unlike encoding/json, it limits its memory, rejects
// missing and repeated fields, and reports the place of each problem.
type decoder struct {
	strictjson.Reader
	budget int // the remaining part of maxMemory
	fields map[reflect.Type][]field
}

// field is a field of a struct.
type field struct {
	name     string
	required bool
}

func (d *decoder) value(v reflect.Value) {
	switch v.Kind() {
	case reflect.Pointer:
		v.Set(reflect.New(v.Type().Elem()))
		d.value(v.Elem())
	case reflect.String:
		v.SetString(printable(d.Text()))
	case reflect.Bool:
		if v.SetBool(d.Word("true")); !v.Bool() && !d.Word("false") {
			d.Fail("expected true or false")
		}
	case reflect.Int32:
		v.SetInt(d.Number(math.MinInt32, math.MaxInt32))
	case reflect.Int64:
		v.SetInt(d.Number(0, math.MaxInt64))
	case reflect.Slice:
		v.Set(reflect.MakeSlice(v.Type(), 0, 0))
		d.Array(math.MaxInt32, func(i int) {
			if i > MaxTopics && v.Type().Elem() == reflect.TypeFor[Topic]() {
				d.Fail("too many topics") // Read has the message
			}
			d.spend(v.Type().Elem().Size())
			v.Grow(1)
			v.SetLen(i + 1)
			d.value(v.Index(i))
		})
	case reflect.Map:
		const entrySize = 96
		v.Set(reflect.MakeMap(v.Type()))
		d.Object(func(key string) bool {
			d.spend(entrySize)
			element := reflect.New(v.Type().Elem()).Elem()
			d.value(element)
			v.SetMapIndex(reflect.ValueOf(printable(key)), element)
			return true
		})
	case reflect.Struct:
		if _, isTuple := v.Addr().Interface().(json.Marshaler); isTuple {
			d.tuple(v)
		} else {
			d.object(v)
		}
	}
}

func (d *decoder) spend(size uintptr) {
	if d.budget -= int(size); d.budget < 0 {
		d.Fail("the snapshot has too many entries")
	}
}

func (d *decoder) object(v reflect.Value) {
	fields := d.fieldsOf(v.Type())
	isObject := d.Peek() == '{'
	var seen uint64
	d.Object(func(key string) bool {
		i := slices.IndexFunc(fields, func(f field) bool { return f.name == key })
		if i < 0 {
			d.skip(0)
		} else if !d.Word("null") {
			seen |= 1 << i
			d.value(v.Field(i))
		}
		return true
	})
	for i, f := range fields {
		if isObject && f.required && seen&(1<<i) == 0 {
			d.Note("the field %q is missing", f.name)
		}
	}
}

func (d *decoder) fieldsOf(t reflect.Type) []field {
	if d.fields[t] == nil {
		for f := range t.Fields() {
			name, _, optional := strings.Cut(f.Tag.Get("json"), ",")
			d.fields[t] = append(d.fields[t], field{name, !optional})
		}
	}
	return d.fields[t]
}

// tuple reads an array of numbers into the fields of a struct, and ignores further elements.
func (d *decoder) tuple(v reflect.Value) {
	count := 0
	d.Array(math.MaxInt32, func(i int) {
		if count++; i >= v.NumField() {
			d.skip(0)
			return
		}
		v.Field(i).SetInt(d.Number(None, math.MaxInt64>>(64-v.Field(i).Type().Bits())))
	})
	if count < v.NumField() {
		d.Note("expected %d numbers", v.NumField())
	}
}

// skip reads past any JSON value.
func (d *decoder) skip(depth int) {
	switch next := d.Peek(); {
	case depth > maxDepth:
		d.Fail("the value is nested too deeply")
	case next == '{':
		d.Object(func(string) bool { d.skip(depth + 1); return true })
	case next == '[':
		d.Array(math.MaxInt32, func(int) { d.skip(depth + 1) })
	case next == '"':
		d.Text()
	case d.Word("true"), d.Word("false"), d.Word("null"):
	default:
		var number []byte
		for strings.IndexByte("0123456789+-.eE", next) >= 0 && d.Take(next) {
			number, next = append(number, next), d.Peek()
		}
		if !json.Valid(number) {
			d.Fail("expected a value")
		}
	}
}

// printable replaces invalid UTF-8, and the characters that a terminal would interpret.
func printable(text string) string {
	return strings.Map(func(r rune) rune {
		if unicode.IsControl(r) {
			return unicode.ReplacementChar
		}
		return r
	}, text)
}
