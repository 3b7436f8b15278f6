package trace

import (
	"math"
	"sort"
	"strconv"

	"github.com/partsize/partsize/calc/sim"
	"github.com/partsize/partsize/calc/units"
)

// KeyPattern says which key each record of an append step has. FORMAT.md defines the patterns.
type KeyPattern struct {
	Kind         string // cycle, unique, window, uniform or zipf; "" if all keys are equal
	Keys         int64  // distinct keys, or the size of a window
	Every, Slide int64  // of a window: it moves by Slide keys after Every records
	Seed         int64  // of uniform and zipf
	First        int64  // added to every key number
}

const maxZipfKeys = 10_000_000

// numbers returns the function from a record's index in its step to its key number. zipf holds the
// running sums of the Zipf weights for at least p.Keys keys.
func (p KeyPattern) numbers(zipf []uint64) func(j int64) uint64 {
	keys, first := uint64(p.Keys), uint64(p.First)
	switch p.Kind {
	case "cycle":
		return func(j int64) uint64 { return first + uint64(j)%keys }
	case "unique":
		return func(j int64) uint64 { return first + uint64(j) }
	case "window":
		return func(j int64) uint64 { return first + uint64(j/p.Every)*uint64(p.Slide) + uint64(j)%keys }
	case "uniform":
		return func(j int64) uint64 { return first + splitmix64(p.Seed, j)%keys }
	case "zipf":
		return func(j int64) uint64 {
			drawn := splitmix64(p.Seed, j) % zipf[keys-1]
			return first + uint64(sort.Search(int(keys), func(k int) bool { return zipf[k] > drawn }))
		}
	}
	return nil
}

// splitmix64 returns output j of the generator with the given seed.
func splitmix64(seed, j int64) uint64 {
	z := uint64(seed) + uint64(j+1)*0x9E3779B97F4A7C15
	z = (z ^ z>>30) * 0xBF58476D1CE4E5B9
	z = (z ^ z>>27) * 0x94D049BB133111EB
	return z ^ z>>31
}

// zipfSums returns the running sums of the Zipf weights for the step with the most Zipf keys.
func zipfSums(steps []Step) (sums []uint64) {
	sum := uint64(0)
	for i := range steps {
		for p := &steps[i].Keys; p.Kind == "zipf" && int64(len(sums)) < p.Keys; {
			sum += 1 << 40 / uint64(len(sums)+1)
			sums = append(sums, sum)
		}
	}
	return sums
}

// contents returns the records of an append step, or nil if the step does not describe them.
func (s *Step) contents(zipf []uint64) *sim.Contents {
	if len(s.Values) == 0 {
		return nil
	}
	c := &sim.Contents{Key: units.Bytes(s.Key), KeyNumber: s.Keys.numbers(zipf), Tombstones: s.Tombstones}
	for _, size := range s.Values {
		c.Values = append(c.Values, units.Bytes(size))
	}
	return c
}

// keyPattern reads the "keys" of an append step.
func (d *decoder) keyPattern() KeyPattern {
	var p KeyPattern
	kinds, seeded := 0, false
	d.Object(func(key string) bool {
		switch key {
		case "cycle", "window", "uniform":
			p.Kind, p.Keys, kinds = key, d.Number(1, math.MaxInt64), kinds+1
		case "zipf":
			p.Kind, p.Keys, kinds = key, d.Number(1, maxZipfKeys), kinds+1
		case "unique":
			if p.Kind, kinds = key, kinds+1; !d.Word("true") {
				d.Fail("expected true")
			}
		case "every":
			p.Every = d.Number(1, math.MaxInt64)
		case "slide":
			p.Slide = d.Number(1, math.MaxInt64)
		case "seed":
			p.Seed, seeded = d.Number(0, math.MaxInt64), true
		case "first":
			p.First = d.Number(0, math.MaxInt64)
		default:
			return false
		}
		return true
	})
	switch window := p.Kind == "window"; {
	case kinds != 1:
		d.Fail(`expected exactly one of "cycle", "unique", "window", "uniform" and "zipf"`)
	case window && p.Every == 0:
		d.Fail("%q is missing", "every")
	case !window && p.Every+p.Slide != 0:
		d.Fail(`"every" and "slide" apply only to "window"`)
	case seeded && p.Kind != "uniform" && p.Kind != "zipf":
		d.Fail(`"seed" applies only to "uniform" and "zipf"`)
	case window:
		p.Slide = max(p.Slide, 1)
	}
	return p
}

func (p *KeyPattern) appendJSON(b []byte) []byte {
	b = append(appendText(append(b, '{'), p.Kind), ':')
	if p.Kind == "unique" {
		b = append(b, "true"...)
	} else {
		b = strconv.AppendInt(b, p.Keys, 10)
	}
	switch p.Kind {
	case "window":
		b = appendField(appendField(b, `,"every":`, p.Every), `,"slide":`, p.Slide)
	case "uniform", "zipf":
		b = appendField(b, `,"seed":`, p.Seed)
	}
	return append(appendField(b, `,"first":`, p.First), '}')
}
