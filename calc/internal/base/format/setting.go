package format

import (
	"strings"

	"github.com/partsize/partsize/calc/internal/base/intmath"
	"github.com/partsize/partsize/calc/units"
)

// SettingUp rounds a size up to few digits, and returns it as the value of a setting, such as "8.14TB" or "7579GiB".
func (u Units) SettingUp(b units.Bytes) string {
	return u.setting(u.UpAsSetting(b))
}

// SettingDown is [Units.SettingUp], but it rounds down.
func (u Units) SettingDown(b units.Bytes) string {
	return u.setting(u.DownAsSetting(b))
}

// UpAsSetting returns the size that [Units.SettingUp] writes.
func (u Units) UpAsSetting(b units.Bytes) units.Bytes {
	if u == Decimal {
		return u.Down(u.Up(b)) // Up stops at the largest size, which has more than three digits
	}
	unit := binaryUnit(b)
	return intmath.Add(b, unit-1) / unit * unit
}

// DownAsSetting returns the size that [Units.SettingDown] writes.
func (u Units) DownAsSetting(b units.Bytes) units.Bytes {
	if u == Decimal {
		return u.Down(b)
	}
	return b - b%binaryUnit(b)
}

// setting writes a rounded size.
func (u Units) setting(b units.Bytes) string {
	if u != Decimal {
		return b.Text()
	}
	number, unit, _ := strings.Cut(b.Decimal(), " ")
	if strings.Contains(number, ".") {
		number = strings.TrimSuffix(strings.TrimRight(number, "0"), ".")
	}
	return number + unit
}

// binaryUnit returns the largest unit of which b has at least 16. A setting is a whole number of bytes, which most decimal
// fractions of a binary unit are not.
func binaryUnit(b units.Bytes) units.Bytes {
	for _, unit := range [...]units.Bytes{units.TiB, units.GiB, units.MiB, units.KiB} {
		if b >= 16*unit {
			return unit
		}
	}
	return 1
}
