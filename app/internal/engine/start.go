package engine

import (
	"fmt"
	"slices"

	"github.com/partsize/partsize/app/internal/view"
	"github.com/partsize/partsize/calc/answer"
	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/link"
	"github.com/partsize/partsize/calc/sim"
	"github.com/partsize/partsize/calc/units"
)

// loopLink is the log on the start page: few segments, so that each can be followed.
const loopLink = "v=1&produce=10KiB/s&retention.ms=3d" //text:no

func init() {
	handle(view.StartPanel, func(j *job) view.Start {
		return view.Start{Loop: j.loop(), Plan: j.planPreview(), Growth: j.growthPreview(), Partition: j.partitionPreview()}
	})
}

// askExample answers a question about a link of ours, which is valid.
func (j *job) askExample(fragment string, q answer.Question) *answer.Answer {
	state, _ := link.Parse(fragment)
	ctx, scenario := j.load(state.Entered(), state.Options)
	a, invalid := j.ask(ctx, scenario, q)
	if invalid != nil {
		panic(invalid)
	}
	return a
}

func (j *job) loop() view.Loop {
	a := j.askExample(loopLink, answer.Partition{}).Detail.(*core.Answer)
	log := a.Scenario.Log()
	loop := view.Loop{Segment: answer.UnitsOf(a).Size(log.SegmentBytes), Retention: log.RetentionMs, Oldest: a.Timeline.Ages().AtDeletion.High}
	for event := range a.Timeline.Events(0, loop.Oldest) {
		if event.Kind == sim.Roll {
			loop.Roll = event.At
			break
		}
	}
	return loop
}

func previewPart[N units.Bytes | units.Millis](class string, part, whole N) view.PreviewPart {
	return view.PreviewPart{Class: class, Percent: 100 * float64(part) / float64(whole)}
}

// planPreview shows the disks in the case that decides their size.
func (j *job) planPreview() (v view.Preview) {
	example := j.Options.Get(view.StartPlan)
	a := j.askExample(example, answer.Size{})
	plan := a.Plan()
	j.check()
	disks := plan.Cases[slices.IndexFunc(plan.Cases, func(c answer.PlanCase) bool { return c.Deciding })].Disks
	for _, disk := range disks {
		v.Bars = append(v.Bars, previewDisk(disk))
	}
	settings := link.Decode(example)
	retention, _ := units.ParseMillis(settings.Get("retention.ms"))
	rate := a.Units().Size(units.Bytes(plan.Topics[0].Rate)) + "/s"
	v.Text = view.Sprintf("%s for %s on %s brokers: %s", rate, view.Span(retention), settings.Get("brokers"),
		view.Strong(fmt.Sprintf("%s each", disks[0].SizeText)))
	return v
}

func previewDisk(disk answer.PlanDisk) (bar []view.PreviewPart) {
	if disk.Lost {
		return nil
	}
	for _, part := range disk.Parts {
		class := topicClass(part.Topic)
		if part.Moved {
			class = "reassigned"
		}
		bar = append(bar, previewPart(class, part.Bytes, disk.Size))
	}
	return bar
}

// growthPreview shows the fullest disk until it is full.
func (j *job) growthPreview() view.Preview {
	state, _ := link.Parse(j.Options.Get(view.StartGrowth))
	example := view.DocumentOfLink(state)
	ctx, scenario := j.loadPlan(example)
	a, invalid := j.ask(ctx, scenario, scenario.Question())
	if invalid != nil {
		panic(invalid)
	}
	normal := a.Plan().Cases[0]
	j.check()
	disk := normal.Disks[normal.Fullest]
	share := func(used units.Bytes) float64 { return 100 * float64(used) / float64(disk.Size) }
	full := view.Count(int(disk.FullAt/units.Day), "%s day", "%s days")
	return view.Preview{
		Text: view.Sprintf("At %s, plus %s: %s", normal.Change.Today, withSpacedUnit(example.Cluster.Get(view.DiskGrowth)),
			view.Strong(fmt.Sprintf("full after %s", full))),
		Curve: &view.PreviewCurve{Today: share(normal.Course[0]), Limit: share(a.UsageLimit(disk.Size)), Full: full},
	}
}

func (j *job) partitionPreview() view.Preview {
	a := j.askExample(j.Options.Get(view.StartPartition), answer.Partition{}).Detail.(*core.Answer)
	retention, oldest := a.Scenario.Log().RetentionMs, a.Timeline.Ages().AtDeletion.High
	return view.Preview{
		Text: view.Sprintf("A quiet topic keeps %s", view.Strong(fmt.Sprintf("%s, not %s", view.Span(oldest), view.Span(retention)))),
		Bars: [][]view.PreviewPart{{previewPart("overdue", oldest-retention, oldest), previewPart("retained", retention, oldest)}},
	}
}
