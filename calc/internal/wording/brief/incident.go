package brief

import (
	"slices"

	"github.com/partsize/partsize/calc/internal/base/format"
	"github.com/partsize/partsize/calc/internal/base/textfmt"
)

// This file puts the fix for the next days before the purchases, for a disk that cannot wait for those.

// leadWithUrgentFix moves [Draft.UrgentFix] to the front, unless the headline is about a loss that it does not prevent.
func (b *Brief) leadWithUrgentFix() {
	i := slices.IndexFunc(b.Fixes, b.isUrgent)
	if i > 0 && b.entries[b.leader].Rank != Loss {
		b.Fixes = slices.Concat(b.Fixes[i:i+1], b.Fixes[:i], b.Fixes[i+1:])
	}
}

func (b *Brief) isUrgent(f Fix) bool {
	return b.UrgentFix != nil && slices.Equal(f.Settings, b.UrgentFix)
}

// splitPurchases returns the fixes that get a row, and the purchases that share one line after a fix which only buys some days.
func (s *screen) splitPurchases() (fixes, later []Fix) {
	if s.style.Details || len(s.brief.Fixes) == 0 || !s.brief.isUrgent(s.brief.Fixes[0]) || s.brief.Fixes[0].Until == 0 {
		return s.brief.Fixes, nil
	}
	for _, f := range s.brief.Fixes {
		isPurchase := f.Until > s.brief.Fixes[0].Until && len(f.Settings) > 0 && f.Short == "" && !f.Change.Deletes()
		if isPurchase && (later == nil || f.Until == later[0].Until) {
			later = append(later, f)
		} else {
			fixes = append(fixes, f)
		}
	}
	return fixes, later
}

// defersPurchases reports whether the screen has that line. It then needs neither their sum nor the command that tries one.
func (s *screen) defersPurchases() bool {
	_, later := s.splitPurchases()
	return later != nil
}

// laterRow returns that line, or nil.
func (s *screen) laterRow(purchases []Fix) []stepRow {
	if purchases == nil {
		return nil
	}
	var choices []string
	for _, f := range purchases {
		choices = append(choices, AsTyped(f.Settings...))
	}
	line := s.brief.Words().Say("%s, for %s of this growth", textfmt.Or(choices), Horizon(purchases[0].Until))
	return labelled("Later", Step{For: format.SpellOut(line.String())})
}
