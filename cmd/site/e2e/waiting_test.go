package e2e

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/assert"
)

const (
	fitsLink = clusterLink + "&c-source=scenario&replication.factor=3"
	// Each of these takes seconds if its disks are too small.
	growingPlan = fitsLink + "&topic.produce=40MB/s&retention.ms=3d&partitions=24&brokers=6&topic.peak=120MB/s&topic.peak.hours=4h" +
		"&produce.growth=5%25&horizon=730d&disk=100TB"
	compactedPlan = fitsLink + "&topic.produce=10MB/s&cleanup.policy=compact&record.keys=4000000&partitions=24&brokers=3&disk=2TB"
	tieredPlan    = fitsLink + "&topic.produce=15.1MB/s&partitions=12&retention.ms=90d&remote.storage.enable=true&local.retention.ms=6h" +
		"&skew=zipf:0.5&segment.bytes=256MiB&produce.growth=4%25&horizon=365d&brokers=3&disk=1000GB"

	// judgements lists the errors and the coloured icons on screen.
	judgements = `$$("main :is(.err, [aria-invalid=true], .notice.bad, #notices [data-act=go], .ic)")
		.filter((e) => e.checkVisibility() && (!e.matches(".ic") || getComputedStyle(e).filter !== "grayscale(1)")).map((e) => e.parentElement.textContent)`
)

func TestAHalfTypedValueIsNotJudged(t *testing.T) {
	detail(t)
	for _, c := range []struct{ name, link, begun, judged, rest string }{
		{"12 TB", growingPlan, "12 T", "#f-disk[aria-invalid=true]", "B"},
		{"100 GB", compactedPlan, "10", accepted + " .i-ok", "0 GB"},
	} {
		t.Run(c.name, func(t *testing.T) {
			p := newTab(t).beforeLoad(trackWorkers).load(serve(t).url + c.link)
			p.typeOver(field("disk"), c.begun)
			p.waitFor(c.judged)
			assert.NotEmpty(t, eval[[]string](p, judgements))

			p.run(`window.paused = true`)
			p.press(c.rest)
			p.until(`$("`+stopButton+`") && `+judgements+`.length === 0`, judgements)
			assert.Equal(t, c.name, eval[string](p, `typedInto.value`))
			assert.NotContains(t, eval[string](p, `textOf("#notices")`), "attention")

			p.run(`resumeWorkers()`)
			p.until(`$(".answer:not(.old) ` + refused + `") && ` + judgements + `.length > 0`)
		})
	}
}

func TestACardDropsItsErrorAtTheNextKey(t *testing.T) {
	detail(t)
	p := newTab(t).beforeLoad(trackWorkers).load(serve(t).url + "embed/" + fitsLink + "&topic.produce=1MB/s&partitions=6&brokers=3&disk=2TB&view=card&fields=disk")
	p.typeOver("#card-field-1", "12 T")
	p.waitFor("#card-notices .bad")
	p.run(`window.paused = true`)
	p.press("B")
	p.until(`$("#card-notices [data-act=stop]") && !$("#card-notices .bad, [aria-invalid=true]") && getComputedStyle($("#card-picture")).filter === "grayscale(1)"`)
	p.run(`resumeWorkers()`)
	p.waitGone(".live-card.outdated")
}

func TestTheVerdictComesBeforeItsFixes(t *testing.T) {
	detail(t)
	for _, width := range []int64{390, 1366} {
		t.Run(fmt.Sprint(width), func(t *testing.T) {
			p := newTab(t).resize(width, 844).beforeLoad(trackWorkers).
				load(serve(t).url + fitsLink + "&topic.produce=10MB/s&retention.ms=7d&partitions=24&brokers=6&disk=8TB")
			p.run(`window.pausesAt = "plan-fixes"; document.documentElement.style.overflowAnchor = "none"`)
			p.typeOver(field("disk"), "2")
			p.until(`$(".answer:not(.old) ` + refused + `") && $(".plan-picture:not(.old) .slot") && $("` + stopButton + `") && location.hash.includes("disk=2TB")`)
			assert.Zero(t, p.count("#fixes"))
			assert.Contains(t, eval[string](p, `textOf(".printed#unfinished")`), "unfinished")

			p.activate("#export")
			p.until(`$("#export-report[aria-disabled=true]")`)
			p.run(`$("#export-menu").hidePopover()`)
			p.focus(field("disk"))
			const places = `[$("#sentence .title").getBoundingClientRect().top + scrollY, $("#f-disk").getBoundingClientRect().top]`
			before := eval[[]float64](p, places)

			p.run(`resumeWorkers()`)
			p.waitFor("#fixes")
			assert.InDeltaSlice(t, before, eval[[]float64](p, places), 1, "the headline and the field stay in place")
			assert.Zero(t, p.count("#unfinished"))
		})
	}
}

// BenchmarkVerdict reports the time from the last key to the verdict, and the workers' CPU time until then and until the whole answer.
func BenchmarkVerdict(b *testing.B) {
	for _, c := range []struct{ name, link, field, begun, text string }{
		{"growth", growingPlan, "disk", "12 T", "12 TB"},
		{"tiered", tieredPlan, "topic.produce", "16 M", "16 MB/s"}, // another disk size would reuse its logs
	} {
		b.Run(c.name, func(b *testing.B) {
			reportMedians(b, 1, func(s *site, p *tab) map[string]float64 {
				p.load(s.url + c.link)
				p.fill(c.field, c.begun)
				p.waitFor(".answer.old")
				worked := func() float64 { return float64(workerTime(p).Milliseconds()) }
				before := worked()
				wall := evalBody[float64](p, `const start = performance.now();
					const verdict = new Promise((done) => new MutationObserver(() => {
						if ($(".answer:not(.old)")) done(performance.now() - start);
					}).observe($(".answer"), {attributes: true}));
					setValue(document.activeElement, `+quote(c.text)+`);
					return verdict`)
				untilVerdict := worked() - before
				p.waitIdle()
				return map[string]float64{"verdict-ms": wall, "verdict-cpu-ms": untilVerdict, "whole-cpu-ms": worked() - before}
			})
		})
	}
}
