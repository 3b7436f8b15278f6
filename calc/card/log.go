package card

import (
	"errors"
	"fmt"
	"strings"

	"github.com/partsize/partsize/calc/answer"
	"github.com/partsize/partsize/calc/chart"
	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/internal/base/textfmt"
	"github.com/partsize/partsize/calc/internal/model/present"
	"github.com/partsize/partsize/calc/internal/picture/logview"
	"github.com/partsize/partsize/calc/link"
	"github.com/partsize/partsize/calc/provider"
	"github.com/partsize/partsize/calc/report"
	"github.com/partsize/partsize/calc/units"
)

// log shows the partition's segment files at one moment.
func (b *builder) log() error {
	a, err := b.topic()
	if err != nil {
		return err
	}
	if b.trial.Verdict != nil {
		b.top(b.trial.Verdict)
	}
	cause := b.Summary
	log, err := b.drawLog(a)
	if err != nil {
		return err
	}
	b.shownOptions = append(b.shownOptions, b.options.Only(link.InstanceKeys...).Without(link.ServiceTopics)...)
	b.judgeMetadata(log)
	switch {
	case b.row == nil:
	case b.options.Get(link.At) != "":
		b.sayMoment(log)
	case log.Source().Stored:
	case log.Account != nil && len(cause) > 0: // the service's formula
		b.Summary = cause
	case log.Account == nil:
		b.sayPeak(a, log.Stay)
		if log.Source().Basis == present.Simulated { // the sentence may be about another moment
			b.note(fmt.Sprintf("Drawn after %s.", report.Span(b.row.At)))
		}
	}
	return nil
}

// judgeMetadata adds the verdict on the metadata of a tiered log, as the page does. A risk leads, and a metadata retention that was
// entered and is long enough is confirmed.
func (b *builder) judgeMetadata(log *logview.Log) {
	if log.Metadata == nil || b.Status == chart.Error {
		return
	}
	isAtRisk := log.Metadata.Verdict == core.VerdictAtRisk
	isConfirmed := statuses[log.Check.Sign()] == chart.OK && b.settings.Get(metadataRetention) != "" && b.trial.Remains == ""
	isOnlyQuestion := answer.AsksOnlyAboutMetadata(link.Input(b.settings)) && b.Status != chart.Warning && b.options.Get(link.At) == ""
	switch {
	case !b.verbatim && (isAtRisk || isConfirmed && isOnlyQuestion):
		b.top(log.Check)
		b.noteBasis(log) // the new headline has replaced the notes
	case isConfirmed:
		b.secondResult = strings.TrimSuffix(log.Check.Brief().Headline, ".") + "."
	}
}

// drawLog makes the log of a simulated topic the card's drawing. If there is none, the caption says why.
func (b *builder) drawLog(a *core.Answer) (*logview.Log, error) {
	service := b.options.Get(link.Service)
	if _, err := provider.ServiceOf(service); service != "" && err != nil {
		return nil, errors.New(report.ProblemText(core.Problems(err)[0]))
	}
	log := b.trial.triedLog()
	if log == nil {
		log = b.logOf(a, service)
	} else {
		defer func() { log.Yield = nil }() // the player outlives the card
	}
	if !b.alive() {
		return nil, ErrStopped
	}
	b.omitAssumed("produce") // no log is drawn at the example throughput without saying so
	source := log.Source()
	if source.Basis == present.None && log.Crowded != nil {
		b.showInstance(log.Crowded)
	} else {
		b.noteBasis(log)
	}
	if source.Basis == present.None {
		return log, nil
	}
	log.Yield = b.alive
	at := log.Opening()
	if text := b.options.Get(link.At); text != "" {
		after, err := units.ParseMillis(text)
		if err != nil || after < 0 || after > a.Timeline.Until() {
			return nil, fmt.Errorf("at=%s: enter a time from 0 to %s, such as 36h, or set a longer horizon", textfmt.Clip(text, 40), a.Timeline.Until().Text())
		}
		at = source.Now + after
	}
	b.row = log.Row(at)
	if !b.alive() {
		return nil, ErrStopped
	}
	b.Summary = b.row.Sentence()
	return log, nil
}

// noteBasis says what the drawing of a log rests on, or why there is none.
func (b *builder) noteBasis(log *logview.Log) {
	if source := log.Source(); source.Basis == present.Illustrated {
		b.note(fmt.Sprintf("An illustration at %s per day.", log.Size(source.Daily)))
	} else {
		b.note(log.Note())
	}
}

// logOf returns the log that a simulated topic has today. It is nil if the card was canceled.
func (b *builder) logOf(a *core.Answer, service string) *logview.Log {
	s := b.load()
	topic := &logview.Topic{Simulated: a, Surroundings: logview.Survey(b.ctx, s, a, service)}
	if b.files != nil && b.files.Topic != "" {
		if scanned, err := answer.Ask(b.ctx, s, answer.Scan{SizesOnly: true}); err == nil { // other files show no log
			topic.Scan, topic.Name = scanned.Detail.(*answer.ScanResult), b.files.Topic
		}
	}
	return logview.NewStage(topic, nil, b.alive).Today
}

// drawMainTopic draws the log of the main topic in place of a chart, whose axes the cards of a figure could not share.
func (b *builder) drawMainTopic() error {
	asked, err := answer.Ask(b.ctx, b.load(), answer.Partition{})
	if err != nil {
		return nil // the files have several topics, or the verdict says why the service refuses these settings
	}
	_, err = b.drawLog(asked.Detail.(*core.Answer))
	return err
}
