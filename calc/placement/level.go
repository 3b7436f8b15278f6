package placement

import (
	"github.com/partsize/partsize/calc/units"
)

// Measure is the quantity to balance.
type Measure uint8

// The measures.
const (
	ByBytes Measure = iota
	ByRate
)

func (m Measure) of(l Load) int64 {
	if m == ByRate {
		return int64(l.Rate)
	}
	return int64(l.Bytes)
}

// Imbalance compares the fullest log directory with the average.
type Imbalance struct {
	Most, Least int   // directories, as indexes
	Largest     int64 // bytes, or bytes a second, of the fullest
	Smallest    int64
	Even        int64 // what each would have, rounded down
}

// Permille returns the fullest directory relative to the average, in thousandths, rounded up. 1000
// is even.
func (i Imbalance) Permille() int64 {
	if i.Largest == 0 || i.Even == 0 {
		return 1000
	}
	whole, rest := i.Largest/i.Even, i.Largest%i.Even
	if whole > 1<<40 {
		return 1 << 50
	}
	for rest > 1<<52 {
		rest, i.Even = rest>>1, i.Even>>1
	}
	return whole*1000 + (rest*1000+i.Even-1)/max(i.Even, 1)
}

// Spread returns the imbalance of the online log directories. ok is false if there are none.
func Spread(dirs []Directory, by Measure) (im Imbalance, ok bool) {
	sum, n := int64(0), int64(0)
	for i := range dirs {
		if dirs[i].Offline {
			continue
		}
		v := by.of(dirs[i].Load)
		if n == 0 || v > im.Largest {
			im.Most, im.Largest = i, v
		}
		if n == 0 || v < im.Smallest {
			im.Least, im.Smallest = i, v
		}
		sum += v
		n++
	}
	if n == 0 {
		return Imbalance{}, false
	}
	im.Even = sum / n
	return im, true
}

// LevelMove is a move between two log directories of a broker.
type LevelMove struct {
	Partition Partition
	Broker    int32
	From, To  string
	Bytes     units.Bytes
	// FromPeak is the peak usage of From after this move and the moves before it.
	FromPeak units.Bytes
}
