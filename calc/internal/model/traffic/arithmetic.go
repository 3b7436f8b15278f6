package traffic

import "github.com/partsize/partsize/calc/internal/base/intmath"

const (
	million   = 1_000_000
	maxAmount = 1 << 54 // leaves room to add up any past
)

// share returns n × num ÷ den, or 0 if any of them is not positive.
func share[T ~int64](n int64, num, den T) int64 {
	if n <= 0 || num <= 0 || den <= 0 {
		return 0
	}
	return min(intmath.MulDiv(n, int64(num), int64(den)), maxAmount)
}

func signedShare(n, num, den int64) int64 { return share(n, num, den) - share(n, -num, den) }

func times(n, thousandths int64) int64 { return share(n, thousandths, 1000) }

func ratio(a, b int64) int64 { return share(1000, a, b) }

func distance(a, b int64) int64 { return max(a-b, b-a) }
