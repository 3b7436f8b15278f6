package e2e

import (
	"fmt"
	"testing"

	"github.com/chromedp/chromedp/kb"
	"github.com/stretchr/testify/assert"
)

// ibmLink reserves more storage than the instance has.
const ibmLink = "#v=1&view=service&service=ibm-event-streams&storage=2TB&retention.bytes=50GiB&segment.bytes=1GiB&partitions=36"

// The status of a service's brief, as in the CLI's JSON.
const (
	refused  = "#sentence[data-verdict=fails]"
	accepted = "#sentence[data-verdict]:not([data-verdict=fails])"
)

func TestServiceRejectionIsFixed(t *testing.T) {
	journey(t)
	p := visit(t, "#v=1&view=service&partitions=3")
	p.set("#service", "ibm-event-streams")
	p.fill("retention.bytes", "50GiB")
	p.fill("segment.bytes", "1GiB")
	p.fill("partitions", "36")
	p.typeOver("#of-storage", "2TB")
	p.waitFor(refused)
	p.unfold("all-findings")
	p.waitText("#all-findings", "PolicyViolation")
	p.click(`#findings [data-key=partitions]`)
	p.waitFor(accepted)
	p.waitLink("partitions=32", "storage=2TB")

	p.reload().waitFor(accepted)
	assert.Equal(t, "2TB", p.value("#of-storage"))
	p.unfold("services")
	p.wait(`$$("#services tbody tr").length > 25 && $$("#services tbody tr").every((row) => row.cells[1].textContent.trim())`)
	p.click(`#services button[data-value*=aiven]`)
	p.waitValue("#service", "aiven")
	p.click("#undo")
	p.waitValue("#service", "ibm-event-streams")
}

func TestServiceQuestions(t *testing.T) {
	exhaustive(t)
	p := visit(t, ibmLink+"&topics=audit!3")
	p.typeOver("#ask-create", "events 3 retention.bytes=5GiB")
	p.waitText("#ask", "events")
	p.assertStillTyping("events 3 retention.bytes=5GiB")
	p.tabTo("#ask [data-key=storage]")
	p.press(kb.Enter)
	p.wait(`$("#of-storage").value !== "2TB"`)

	own := p.value("#ask-topic")
	p.waitChange("#ask", func() { p.set("#ask-topic", "audit") })
	p.waitLink("ask.topic=audit")
	p.set("#ask-topic", own)
	p.waitLink("!ask.topic")
	assert.Zero(t, eval[int](p, `$("#ask-topic").selectedIndex`))
}

func TestServiceWithManyTopics(t *testing.T) {
	exhaustive(t)
	link := ibmLink + "&ask.topic=t499&topics=first"
	for i := range 500 {
		link += fmt.Sprintf(";t%d!3!retention.bytes:1GiB", i)
	}
	p := visit(t, link)
	p.wait(`$("#ask-topic")?.length === 502 && $("#ask-topic").value === "t499"`)
	assert.Contains(t, p.value("#topics-lines"), "t499 3 retention.bytes=1GiB")
}

func TestServiceDiskIsSimulated(t *testing.T) {
	exhaustive(t)
	p := visit(t, "#v=1&view=service&service=apsaramq&disk=300GB&produce=1MB/s&horizon=10d")
	p.waitFor("#disk [role=img]")
	p.waitChange("#disk", func() {
		p.set("#more-topics-lines", "orders 3 produce=1MB/s\naudit")
		p.click("[data-act=use-text]")
	})
	p.waitLink("more.topics=orders,3,", ";audit")
}
