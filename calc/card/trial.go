package card

import (
	"fmt"
	"slices"
	"strings"

	"github.com/partsize/partsize/calc/answer"
	"github.com/partsize/partsize/calc/chart"
	"github.com/partsize/partsize/calc/internal/picture/logview"
	"github.com/partsize/partsize/calc/link"
)

// This file adds what the page says about a change to the cards of both its sides.

// Trial is a change that the page tries on a partition, for one of the two [Log] cards that show it. The zero value is none.
type Trial struct {
	Changes link.Pairs
	IsAfter bool   // the card shows the log with the change, and not today's
	Loss    string // the warning of the records that the change deletes, or ""
	// Remains replaces an all-clear after the change, if that cannot undo today's harm. It may be "".
	Remains string

	// With a Player for which [Player.ChangesStoredLog] holds, the card draws its changed log. The link of the source is then
	// today's, because no settings describe segments that other settings have written. The card's link tries the change again.
	Player *Player
	// Verdict is the answer that the page has above that log, or nil if it is today's.
	Verdict *answer.Answer
}

// triedLog returns the log that the page has drawn after the change, or nil if the card simulates its own.
func (t Trial) triedLog() *logview.Log {
	if t.Player == nil {
		return nil
	}
	return t.Player.stage().Try
}

// addTrial puts the warnings about a change before the headline, and names the change where the inputs do not have it.
func (b *builder) addTrial() {
	t := b.trial
	if t.Remains != "" && b.Status != chart.Error {
		b.warnOf(t.Remains)
	}
	if t.Loss != "" && !b.leadsWithLoss() {
		if !t.IsAfter {
			b.Headline = slices.Concat(plain("Today: "), b.Headline)
		}
		b.warnOf(t.Loss)
	}
	if t.Verdict != nil && t.Loss != "" && t.Verdict.Brief().Cause != "" { // the drawing replaces the cause, which may say that the rest is deleted too
		b.Headline = slices.Concat(b.Headline, plain(" "+t.Verdict.Brief().Cause))
	}
	if t.Player != nil {
		b.options = b.options.With(link.Try, link.Encode(t.Changes))
	}
	if t.Player != nil || t.Loss != "" && !t.IsAfter {
		var settings []string
		for _, p := range t.Changes {
			settings = append(settings, phrase(p.Key, p.Value))
		}
		b.Note = plain(strings.TrimSpace(fmt.Sprintf("The change: %s.", strings.Join(settings, ", ")) + " " + b.Note.String()))
	}
}

// leadsWithLoss reports whether the headline is that of a comparison which deletes records.
func (b *builder) leadsWithLoss() bool { return b.answer.Effect().LosesData }

// warnOf starts the headline with a warning.
func (b *builder) warnOf(warning string) {
	if b.Headline = slices.Concat(plain(warning+". "), b.Headline); !b.warns() {
		b.Status = chart.Warning
	}
}
