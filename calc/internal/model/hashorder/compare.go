package hashorder

import "unicode/utf8"

// Compare orders as Java's String.compareTo does.
func Compare(a, b string) int {
	for a != "" && b != "" {
		x, n := utf8.DecodeRuneInString(a)
		y, m := utf8.DecodeRuneInString(b)
		if x == y {
			a, b = a[n:], b[m:]
			continue
		}
		// A surrogate pair comes before the units from U+E000 on.
		if (x > 0xffff) != (y > 0xffff) && min(x, y) >= 0xe000 {
			return int(y) - int(x)
		}
		return int(x) - int(y)
	}
	return len(a) - len(b)
}
