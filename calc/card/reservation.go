package card

import (
	"cmp"
	"slices"

	"github.com/partsize/partsize/calc/answer"
	"github.com/partsize/partsize/calc/chart"
	"github.com/partsize/partsize/calc/internal/base/textfmt"
	"github.com/partsize/partsize/calc/internal/picture/diskview"
	"github.com/partsize/partsize/calc/internal/picture/formulaview"
	"github.com/partsize/partsize/calc/internal/wording/brief"
	"github.com/partsize/partsize/calc/internal/wording/render"
	"github.com/partsize/partsize/calc/sizing"
)

// drawReservation draws the storage that the service of a check reserves, and reports whether it reserves any. Without a storage size to
// compare it with, the drawing of one topic is the service's formula.
func (b *builder) drawReservation(checked *answer.Answer) bool {
	r, instance := checked.Reservation(), checked.Instance
	if r == nil {
		return false
	}
	reserved := diskview.OfReservation(r, instance.Units)
	if b.lacksOnlyStorage() {
		b.Status, b.Note = chart.NoStatus, nil
		b.requests = []string{"to check whether the reservation fits, add storage=SIZE"}
		b.say("%s reserves *%s* for %s.", instance.Request.Service.Name, reserved.Share(diskview.Reserved), topicsText(len(r.Topics)))
	}
	if r.Storage == 0 && len(r.Topics) == 1 {
		b.formula = &formulaview.Formula{
			Terms: render.ReservedTerms(instance.Request, 0), Partitions: r.Topics[0].Partitions, Units: render.UnitsOfTopics(&instance.Request),
		}
		b.Summary = plain(reservedFormula(checked))
		b.omitAssumed("retention.ms")
	} else {
		b.disks = reserved.Picture(sizing.Normal)
		b.Summary = b.disks.Sentence
		b.note(reservedFormula(checked))
	}
	b.note("Sizes are without replicas.")
	b.omitAssumed(append([]string{"brokers", "replication.factor", "segment.ms", "throughput"}, brokerOptions...)...) // they reserve nothing
	return true
}

// lacksOnlyStorage reports whether the storage size is all that the card's verdict is waiting for.
func (b *builder) lacksOnlyStorage() bool {
	open := slices.DeleteFunc(b.answer.Brief().Gaps, func(g answer.Gap) bool { return !g.Decides })
	return b.Status == chart.Unknown && len(open) == 1 && open[0].Setting == "storage"
}

func topicsText(count int) string {
	if count == 1 {
		return "this topic"
	}
	return textfmt.Count(count, "topic", "topics")
}

// reservedFormula returns the service's formula for the first topic of a check, as a sentence.
func reservedFormula(checked *answer.Answer) string {
	r := checked.Instance.Request
	var formula brief.Part = render.ReservedTerms(r, 0)
	if len(r.Topics) > 1 {
		formula = brief.OfTopic{Name: cmp.Or(r.Topics[0].Name, "the first topic"), Fact: formula}
	}
	return brief.Words{Units: render.UnitsOfTopics(&r)}.Sentences(formula)
}
