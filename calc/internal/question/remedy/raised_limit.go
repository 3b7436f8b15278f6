package remedy

import (
	"slices"

	"github.com/partsize/partsize/calc/conf"
	"github.com/partsize/partsize/calc/internal/model/infer"
	"github.com/partsize/partsize/calc/internal/model/outcome"
	"github.com/partsize/partsize/calc/units"
)

// withLargestLimit raises the size limit of a fix, which every partition can reach, to the largest one that fits at the known traffic.
// It returns any other fix as it is.
func (v *verifier) withLargestLimit(fix *Fix, o Option) *Fix {
	i := slices.IndexFunc(fix.Settings, func(p conf.Edit) bool { return p.Sets(v.search.sizeKey()) })
	if i < 0 || v.search.Compare == nil || !v.target.Kind.IsOfDisk() || outcome.IsExample(v.search.Simulated) {
		return fix
	}
	with := func(size units.Bytes) conf.Edits {
		settings := slices.Clone(fix.Settings)
		settings[i].Value = v.search.Units.SettingDown(size)
		return settings
	}
	worst := fix.WorstAfter()
	search := infer.LimitSearch{
		From: infer.LimitProbe{Size: outcome.LocalRetention(fix.After.Log).Bytes, Used: worst.Peak, Allowed: v.search.Goals.Limit().Of(worst.Size)},
		Most: worst.Size, Units: v.search.Units,
		Try: func(size units.Bytes) infer.LimitProbe {
			if change, _ := v.search.apply(with(size)); change != nil {
				return v.search.Compare(change)
			}
			return infer.LimitProbe{}
		},
	}
	if current := outcome.LocalRetention(v.search.Log).Bytes; current >= 0 {
		search.Most = min(search.Most, current-1)
	}
	size := search.Largest()
	if size == 0 {
		return fix
	}
	raised := v.search.newVerifier(v.target).attempt(with(size), o) // the earlier attempts may have used up the budget
	if raised == nil {
		return fix
	}
	raised.Guaranteed = fix.Settings[i].Value
	return raised
}
