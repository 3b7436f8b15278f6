package e2e

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
)

const (
	// A throughput that changes every six hours keeps the engine off its fast path.
	longScenario = "#v=1&produce=4MiB/s&produce.daily=50,100,150,100&segment.bytes=256MiB&horizon=10d"

	stopButton   = "#notices [data-act=stop]"
	resumeButton = "#notices [data-act=again]"
)

// trackWorkers lists the page's workers in window.workers. While window.paused is true, each worker
// reports progress and withholds its responses until resumeWorkers(). That makes "the engine is
// still working" a state that does not depend on the machine's speed. A request for the panel window.pausesAt starts such a pause.
const trackWorkers = `
	window.workers = [];
	window.resumeWorkers = () => {
		window.paused = window.pausesAt = false;
		for (const worker of workers) worker.release();
	};
	window.Worker = class extends Worker {
		withheld = [];
		release() {
			for (const deliver of this.withheld.splice(0)) deliver();
		}
		// A message during a request cancels it. A real worker confirms that, so that the next request can start.
		postMessage(...args) {
			const {Seq, Request} = typeof args[0] === "string" ? JSON.parse(args[0]) : {};
			if (!Request) this.canceled = Seq;
			else if (Request.Panel === window.pausesAt) window.paused = true;
			for (const deliver of this.withheld.splice(0)) setTimeout(deliver, 0, true);
			super.postMessage(...args);
		}
		constructor(...args) {
			super(...args);
			workers.push(this);
			const send = (data) => this.dispatchEvent(new MessageEvent("message", {data}));
			this.addEventListener("message", (e) => {
				if (!window.paused || !e.isTrusted || e.data === "ready") return;
				const {Seq, Progress, Canceled} = JSON.parse(e.data.split("\n")[0]);
				if (Progress || Canceled) return;
				e.stopImmediatePropagation();
				const deliver = (canceled) => send(canceled ? JSON.stringify({Seq, Canceled: true}) : e.data);
				if (Seq === this.canceled) return deliver(true);
				this.withheld.push(deliver);
				send(JSON.stringify({Seq, Progress: 500}));
			});
		}
	};`

// During a long simulation the last result stays, typing works, and the run can be stopped and restarted.
func TestLongSimulation(t *testing.T) {
	detail(t)
	p := newTab(t).beforeLoad(trackWorkers).load(serve(t).url + defaults)
	peak := p.text("#peak")
	p.run(`window.paused = true`)
	p.follow(longScenario)
	p.until(`$("` + stopButton + `")`)
	p.fill("retention.ms", "100h")
	p.until(`location.hash.includes("retention.ms=100h") && $(".answer.old")`)
	assert.Equal(t, peak, eval[string](p, `textOf("#peak")`))

	p.activate(stopButton)
	p.until(`$("` + resumeButton + `")`)
	p.run(`resumeWorkers()`)
	assert.Equal(t, peak, p.text("#peak"))
	p.click(resumeButton)
	p.waitText("#peak", "TiB")
	p.waitGone(".answer.old")
	assert.LessOrEqual(t, eval[int](p, `workers.length`), 2, "foreground and background")

	// Of several changes within one frame, the last one is simulated.
	p.run(`for (const value of ["10h", "1000h", "1h"]) setValue($("#f-retention-ms"), value)`)
	p.waitText("#peak", "GiB")
	p.waitLink("retention.ms=1h")
}

// A link to a long simulation shows no figure of another scenario, and can be stopped.
func TestWaitingForTheFirstResult(t *testing.T) {
	detail(t)
	const tenYears = "#v=1&produce=4MiB/s&produce.daily=50,100,150,100&segment.bytes=256MiB&horizon=3650d"
	p := newTab(t).resize(390, 844).beforeLoad(trackWorkers + `window.paused = true`).navigate(serve(t).url + tenYears + "&retention.bytes=x")
	p.until(started + ` && $("` + stopButton + `")`)
	assert.Zero(t, p.count("#peak, figure, .pinned"))

	// A field that the user is correcting stays in place meanwhile.
	p.activate("#notices [data-act=go]")
	p.until(`document.activeElement.id === "f-retention-bytes"`)
	p.run(`document.activeElement.select()`)
	p.press("5")
	p.until(`!$(".field.error")`)
	p.press("00GiB")
	p.until(`location.hash.includes("retention.bytes=500GiB") && $("` + stopButton + `")`)

	p.focus(stopButton)
	p.press("\r")
	p.until(`$("` + resumeButton + `") && document.activeElement !== document.body`)
}

func TestCrashedWorkerIsRestarted(t *testing.T) {
	detail(t)
	p := newTab(t).beforeLoad(trackWorkers).load(serve(t).url + clusterLink)
	result := strings.Replace(p.text("#sentence"), " Example", "", 1) // an own value ends that label
	p.run(`window.paused = true`)
	p.set(firstThroughput, "1MiB/s")
	p.until(`$("` + stopButton + `")`)
	p.run(`window.paused = false;
		for (const worker of workers) {
			worker.terminate();
			worker.dispatchEvent(new ErrorEvent("error", {message: "out of memory", cancelable: true}));
		}`)
	p.waitFor("#notices .bad")
	assert.Equal(t, result, p.text("#sentence"))
	assert.Equal(t, "1MiB/s", p.value(firstThroughput))

	p.waitChange("#sentence", func() { p.click(resumeButton) })
	p.waitGone("#notices .bad")
}

// Where workers are unavailable, the page computes the same results itself.
func TestWithoutWorkers(t *testing.T) {
	exhaustive(t)
	s := serve(t)
	results := func(script string) (texts []string) {
		p := newTab(t).beforeLoad(script).allow("no/such/file.js").load(s.url + defaults)
		// The second link supersedes the first while a breakdown is being computed.
		p.follow(longScenario + "&retention.ms=3d")
		p.activate("[popovertarget=why-oldest]")
		p.follow(longScenario + "&disk=30TiB")
		p.waitText("#peak", "TiB")
		p.reveal(".files")
		p.activate(p.reveal("#ask-record"))
		p.waitFor("#stay-says")
		p.unfold("detail")
		for _, css := range []string{"#sentence", "#receipt", "#why", "#why-oldest", ".files"} {
			texts = append(texts, p.text(css))
		}
		p.follow(clusterLink)
		p.waitFor(disks)
		return append(texts, p.text("#sentence"))
	}
	want := results("")
	assert.Equal(t, want, results(`window.Worker = undefined`))
	assert.Equal(t, want, results(`{
			const post = Worker.prototype.postMessage;
			Worker.prototype.postMessage = function (m) { post.call(this, m.module ? {wasmExec: "no/such/file.js"} : m); };
		}`), "with a worker that fails to start")
}

// When the page's program panics, a banner offers to reload with or without the scenario.
func TestCrashBanner(t *testing.T) {
	detail(t)
	p := visit(t, "#v=1&retention.ms=1h").allow(anyError) // Go prints its stack to the console
	for button, keepsScenario := range []bool{true, false} {
		p.run(`window.oldPage = true; setTimeout(() => goappNav())`) // panics without its argument
		p.until(`$("#crash[role=alert]")`)
		p.run(`setTimeout(() => $$("#crash button")[` + []string{"0", "1"}[button] + `].click())`)
		p.until(`!window.oldPage`)
		assert.Equal(t, keepsScenario, p.ready().is(`location.hash.includes("retention.ms")`))
	}
}
