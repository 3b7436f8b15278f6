package e2e

import (
	"os"
	"testing"
)

func TestPartitionShowsTheOptionsOfItsService(t *testing.T) {
	detail(t)
	axe := axeSource(t)
	p := visit(t, "#v=1&produce=5KiB/s&retention.bytes=4GB&retention.ms=1d&segment.bytes=512MB&partitions=400&service=ibm-event-streams&storage=2TB")
	check := func(name string) {
		p.openDetails()
		p.assertAccessible(axe, "dark", 390)
		p.assertAccessible(axe, "light", 1280)
		if os.Getenv("PARTSIZE_SHOTS") != "" {
			p.saveScreenshots(name)
		}
	}
	p.waitText("#sentence", "reject")
	p.typeOver(field("storage"), "4")
	p.waitLink("storage=4TB")
	p.assertStillTyping("4")
	check("options of IBM")

	p.set("#service", "apsaramq")
	p.waitText(field("edition"), "standard (assumed)")
	p.waitGone(field("storage"))
	check("options of ApsaraMQ")
	p.set("#service", "ibm-event-streams")
	p.waitValue(field("storage"), "4TB")
}

func TestAnEmptiedAgeKeepsTheCursor(t *testing.T) {
	detail(t)
	p := visit(t, "#v=1&produce=2kB/s&retention.ms=1d&oldest.record=5d&cleanup.policy=compact,delete")
	p.typeOver(field("oldest.record"), "\b")
	p.wait(`!location.hash.includes("oldest.record")`)
	p.press("6d")
	p.waitLink("oldest.record=6d")
	p.waitValue(field("retention.ms"), "1d")
}

func TestARefusedValueIsStillRefusedAfterAReload(t *testing.T) {
	detail(t)
	p := visit(t, planLink)
	p.typeOver(field("retention.ms"), "3m")
	p.waitText("#settings", "The unit m is ambiguous")
	p.waitLink("document=")
	p.reload().waitText("#settings", "The unit m is ambiguous")
	p.waitValue(field("retention.ms"), "3m")
	p.typeOver(field("retention.ms"), "3d")
	p.waitLink("retention.ms=3d")
}
