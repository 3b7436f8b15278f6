package card

import (
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/partsize/partsize/calc/answer"
	"github.com/partsize/partsize/calc/chart"
	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/internal/load/fields"
	"github.com/partsize/partsize/calc/internal/model/effect"
	"github.com/partsize/partsize/calc/internal/question/why"
	"github.com/partsize/partsize/calc/link"
	"github.com/partsize/partsize/calc/report"
	"github.com/partsize/partsize/calc/sim"
	"github.com/partsize/partsize/calc/units"
)

func (b *builder) partition() error {
	a, err := b.topic()
	if err != nil {
		return err
	}
	b.sayPeak(a, effect.Life(a))
	window, _ := report.WindowFor(a, report.FocusPeak)
	c, ok := report.ChartWith(drawn(a), report.NewLook(a.Timeline), window, b.alive)
	if !ok {
		return ErrStopped
	}
	if window != (report.Window{To: a.Timeline.Until()}) {
		b.Charts = append(b.Charts, chart.Overview(&c))
	}
	b.show(chart.Usage(&c))
	b.labelExample(a)
	return nil
}

// show adds the main chart.
func (b *builder) show(c chart.Chart) { b.Charts, b.Legend = append(b.Charts, c), c.Legend }

func (b *builder) tiered() error {
	a, err := b.topic()
	if err != nil {
		return err
	}
	s := a.Scenario
	if _, simulated := s.Remote(); !simulated {
		if s.Log().RemoteStorage {
			return errors.New("remote storage is not simulated if steps control the uploads; remove copied-to and copy-every")
		}
		return errors.New("this topic does not use tiered storage; set remote.storage.enable=true, or use --view metadata (view=metadata) for the metadata check")
	}
	var worst *sim.OutageEffect
	for _, o := range s.Outages() {
		if o.From <= a.Timeline.Until() {
			if outage := a.Timeline.OutageEffectWith(o, func(units.Millis) bool { return b.alive() }); worst == nil || outage.Peak.Bytes > worst.Peak.Bytes {
				worst = &outage
			}
		}
	}
	if !b.alive() {
		return ErrStopped
	}
	if b.Status == chart.NoStatus && s.Input().HasThroughput() && !why.Unexplained(a) { // there is no verdict, so the figures of both tiers follow
		b.Summary = report.TieredSentence(a, worst)
		b.sayPeak(a, effect.Life(a))
	}
	lanes := report.SketchLanes(drawn(a), report.Window{To: a.Timeline.Until()}).Lanes(report.DangerOf(nil))
	b.show(chart.Lanes(&lanes))
	for i, item := range b.Legend {
		if item.Swatch == chart.Swatch("remote") { // a sketch does not tell which segments are also local
			b.Legend[i].Label = "Remote storage"
		}
	}
	b.labelExample(a)
	return nil
}

const metadataRetention = fields.MetadataRetention

func (b *builder) metadata() error {
	_, err := b.scenario()
	errs := []error{err}
	for _, row := range link.TieredList.Parse(b.options.Get(link.TieredTopics)) {
		if errs = append(errs, checkKeys(link.TieredList.Settings(row))...); row[link.NameColumn] == "" {
			errs = append(errs, fmt.Errorf("%s: a topic has no name", link.TieredTopics))
		}
	}
	if err := errors.Join(errs...); err != nil {
		return err
	}
	a, err := b.ask(b.load(), answer.Metadata{})
	if err != nil {
		return err
	}
	if a.Detail.(*core.MetadataFinding) == nil {
		return errors.New("no topic uses tiered storage; set remote.storage.enable=true")
	}
	f := *a.Detail.(*core.MetadataFinding)
	main := link.MainTopicName(b.settings) // the settings describe it
	b.otherTopics(len(slices.DeleteFunc(slices.Clone(f.Topics), func(t core.TopicRisk) bool {
		return t.Name == main || len(f.Topics) == 1 && b.options.Get(link.MoreTopics) == ""
	})))
	b.assumed = a.Assumed
	if typed, err := units.ParseMillis(b.settings.Get(metadataRetention)); err != nil || typed != f.Retention {
		b.inputs = append(b.inputs, fmt.Sprintf("metadata retention %s", report.RetentionText(f.Retention)))
	}

	b.top(a)
	if b.varied {
		return b.drawMainTopic()
	}
	assumesRate := slices.ContainsFunc(a.Assumed, func(a core.Assumption) bool { return a.Key == "produce" })
	if curve, ok := report.CurveOf(&f); ok && f.Chosen && !assumesRate { // the question is what that restart orphans
		b.show(chart.Orphans(&curve, f.Restart.At))
		b.Legend = []chart.LegendItem{{Swatch: chart.Swatch("a-bad"), Label: "Orphaned if all brokers restart at that time"}}
	} else if lives := report.LivesOf(&f); lives.OK {
		b.show(chart.Lifetimes(&lives))
		b.sayMetadataFix(&f)
		if assumesRate { // neither the drawing nor the headline rests on them
			b.assumed = slices.Clone(b.assumed)
			b.omitAssumed("produce", "partitions", "replication.factor")
		}
	}
	return nil
}

// sayMetadataFix puts the safe settings into the caption, in place of the defaults.
func (b *builder) sayMetadataFix(f *core.MetadataFinding) {
	fix := b.firstFix()
	if fix == "" {
		return
	}
	text := "KAFKA-15682. Safe with %s, if the metadata has no size limit and no tiered topic keeps data longer."
	if f.Config.Log.RetentionBytes >= 0 {
		text = "KAFKA-15682. Safe with %s, if no tiered topic keeps data longer."
	}
	b.note(fmt.Sprintf(text, fix))
	b.unlisted = append(b.unlisted, "remote.storage.enable")
	b.assumed = slices.DeleteFunc(slices.Clone(b.assumed), func(a core.Assumption) bool { return !strings.HasSuffix(a.Key, "retention.ms") })
	b.version = 0
}

// otherTopics mentions the topics of a list in the caption.
func (b *builder) otherTopics(n int) {
	b.hasOthers = n > 0
	if n == 1 {
		b.inputs = append(b.inputs, "1 other topic")
	} else if n > 1 {
		b.inputs = append(b.inputs, fmt.Sprintf("%d other topics", n))
	}
}
