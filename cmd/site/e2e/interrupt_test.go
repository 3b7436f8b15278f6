package e2e

import (
	"testing"

	"github.com/stretchr/testify/assert"
)

// slowPlan solves for the throughput of a busy compacted log. Its size limit rules out any shortcut, so one simulation takes many seconds.
const slowPlan = planLink + "&for=throughput&topic.produce=107MB/s&partitions=6&replication.factor=3&retention.ms=14d" +
	"&cleanup.policy=compact,delete&record.keys=1000000&retention.bytes=4GB&racks=3&brokers=6&disk=100GB&horizon=180d"

// recordWorkers notes in window.events what happens to the first request that reports progress, and to the later ones of its
// worker and panel.
const recordWorkers = `
	window.events = [];
	window.Worker = class extends Worker {
		panels = {};
		postMessage(...args) {
			const {Seq, Request} = typeof args[0] === "string" ? JSON.parse(args[0]) : {};
			if (Request) this.panels[Seq] = Request.Panel;
			super.postMessage(...args);
		}
		constructor(...args) {
			super(...args);
			this.addEventListener("message", (e) => {
				if (typeof e.data !== "string" || !e.data.startsWith("{")) return;
				const {Seq, Progress, Canceled} = JSON.parse(e.data.split("\n")[0]);
				if (Progress && window.watching) window.slow ??= {worker: this, seq: Seq};
				if (window.slow?.worker !== this || this.panels[Seq] !== this.panels[slow.seq]) return;
				const event = (Seq === slow.seq ? "old " : "new ") + (Progress ? "working" : Canceled ? "canceled" : "answered");
				if (!events.includes(event)) events.push(event);
			});
		}
	};`

func TestTypingInterruptsALongLog(t *testing.T) {
	detail(t)
	p := newTab(t).beforeLoad(recordWorkers).load(siteURL() + planLink)
	p.waitText("#sentence", newPlanDisk)
	p.waitIdle()
	p.run(`window.watching = true; location.hash = "` + slowPlan + `"`)
	p.until(`events.length > 0 && $("` + stopButton + `")`)
	assert.NotContains(t, eval[string](p, `textOf("#notices")`), "%", "nobody knows how long a search takes")

	p.run(`setValue($('` + field("brokers") + `'), "1")`) // too few for the replicas, which needs no simulation
	p.until(`events.includes("new answered")`, `events`)
	events := eval[[]string](p, `events.filter((e) => e !== "new working")`)
	assert.Equal(t, []string{"old working", "old canceled", "new answered"}, events)
	p.waitGone(stopButton)
}
