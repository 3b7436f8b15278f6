package card

import (
	"errors"
	"fmt"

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
	cause := b.Summary
	log, err := b.drawLog(a)
	if err != nil {
		return err
	}
	b.shownOptions = append(b.shownOptions, b.options.Only(link.InstanceKeys...).Without(link.ServiceTopics)...)
	if log.Metadata != nil && log.Metadata.Verdict == core.VerdictAtRisk && b.Status != chart.Error && !b.verbatim {
		b.top(log.Check)
	}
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

// drawLog makes the log of a simulated topic the card's drawing. If there is none, the caption says why.
func (b *builder) drawLog(a *core.Answer) (*logview.Log, error) {
	service := b.options.Get(link.Service)
	if _, err := provider.ServiceOf(service); service != "" && err != nil {
		return nil, errors.New(report.ProblemText(core.Problems(err)[0]))
	}
	s := b.load()
	topic := &logview.Topic{Simulated: a, Surroundings: logview.Survey(b.ctx, s, a, service)}
	if b.files != nil && b.files.Topic != "" {
		if scanned, err := answer.Ask(b.ctx, s, answer.Scan{SizesOnly: true}); err == nil { // other files show no log
			topic.Scan, topic.Name = scanned.Detail.(*answer.ScanResult), b.files.Topic
		}
	}
	log := logview.NewStage(topic, nil, b.alive).Today
	if !b.alive() {
		return nil, ErrStopped
	}
	b.omitAssumed("produce") // no log is drawn at the example throughput without saying so
	source := log.Source()
	switch {
	case source.Basis == present.None && log.Crowded != nil:
		b.showInstance(log.Crowded)
	case source.Basis == present.Illustrated:
		b.note(fmt.Sprintf("An illustration at %s per day.", log.Size(source.Daily)))
	default:
		b.note(log.Note())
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

// drawMainTopic draws the log of the main topic in place of a chart, whose axes the cards of a figure could not share.
func (b *builder) drawMainTopic() error {
	asked, err := answer.Ask(b.ctx, b.load(), answer.Partition{})
	if err != nil {
		return nil // the files have several topics, or the verdict says why the service refuses these settings
	}
	_, err = b.drawLog(asked.Detail.(*core.Answer))
	return err
}
