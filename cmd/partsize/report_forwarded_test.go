package main

import (
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
)

// This file has what a report needs to be forwarded as it is. Every report of these tests is written on 2027-01-01.

const pricedCluster = "compare brokers=6 disk=4TB replicas=3 retention=7d disk.used=68% disk.price=0.08EUR broker.price=400EUR "

func TestOnlyAReportHasCalendarDates(t *testing.T) {
	t.Parallel()
	const change = pricedCluster + "disk.growth=3GB/day --with disk=6TB"
	assert.Regexp(t, `(?s)Deadline: by 2027-06-10, in 160 days\..*Written on 2027-01-01\. All times count from that day\.`, markdownOf(t, change))
	assert.NotContains(t, wordsOfScreen(t, change), "2027")
	// 12 points of 4 TB are 40 days of 12 GB.
	assert.Contains(t, markdownOf(t, "size brokers=6 disk=4TB disk.used=68% disk.growth=12GB/day"), "The usage passes the 80 % limit on 2027-02-10.")
	assert.NotContains(t, markdownOf(t, "size brokers=6 disk=4TB disk.used=50% disk.growth=1GB/day"), "limit on")
}

func TestAReportNamesAnInvalidDay(t *testing.T) {
	t.Setenv("SOURCE_DATE_EPOCH", "yesterday")
	exit, _, stderr := runIn(t, strings.Fields("size throughput=1MB/s retention=1d --format md")...)
	assert.Equal(t, exitBad, exit)
	assert.Regexp(t, `(?s)SOURCE_DATE_EPOCH=yesterday.*seconds since 1970`, stderr)
}

func TestAPurchaseStandsBesideTheSmallestThatFits(t *testing.T) {
	t.Parallel()
	const growing = pricedCluster + "disk.growth=3GB/day --with "
	assert.Contains(t, markdownOf(t, growing+"brokers=12"), "| 8 brokers, not 6 |")
	assert.Regexp(t, `\| Disks of 4\.\d+ TB, not 4 TB \|`, markdownOf(t, growing+"disk=8TB"))
	assert.NotContains(t, markdownOf(t, growing+"brokers=8"), "brokers, not 6")
}

func TestAnOptionSaysWhatItGivesUpAndAFixWhatItCosts(t *testing.T) {
	t.Parallel()
	const change = pricedCluster + "today=steady-state --with fraud:throughput=20MB/s fraud:retention=7d fraud:partitions=24"
	report := markdownOf(t, change)
	assert.Regexp(t, `keep fraud for [^|]*, not 7 days \|`, report)
	assert.NotContains(t, report, "Cost: none")
	// 6 × 7 TB more are 39,116 GiB.
	assert.Regexp(t, `disk=11TB peaks at 80 %; \+3,129 EUR per month`, wordsOfScreen(t, change))
	assert.Contains(t, wordsOfScreen(t, pricedCluster+"--with disk=11TB"), "+37,548 EUR per year")
	assert.Contains(t, markdownOf(t, pricedCluster+"--with retention=6d"), "Cost: none")
}

// listedBroker is the output of collect.sh on a real broker, whose topic orders has segments of 16,670,550 bytes.
const listedBroker = "testdata/listed-broker.txt"

func TestADeletionHasOneSizeAndAWhatIfOnePeak(t *testing.T) {
	t.Parallel()
	for cut, want := range map[string]struct{ freed, peak string }{"2d": {`31\.[78]\d? MiB`, "86 %"}, "27h": {`63\.[67]\d? MiB`, "80 %"}} {
		scan, compared := wordsOfScreen(t, "scan "+listedBroker+" orders:retention="+cut), "compare "+listedBroker+" --with orders:retention="+cut
		assert.Regexp(t, `peaks at `+want.peak+` Freed about `+want.freed, scan)
		assert.Regexp(t, `After \S+ `+want.peak+`.* frees about `+want.freed, wordsOfScreen(t, compared))
		assert.Regexp(t, `(?s)`+want.freed+` at once.*Deleted by the change \| - `+want.freed, markdownOf(t, compared))
	}
}

func TestTwoSizesOfAnOptionNeverLookAlike(t *testing.T) {
	t.Parallel()
	assert.Regexp(t, `disks of 365\.0 MiB, not 364\.\d MiB`, markdownOf(t, "compare "+listedBroker+" --with retention=2d"))
	assert.Regexp(t, `disks of 2,\d{3} GiB, not 1,000 GiB`, markdownOf(t, "compare --service msk brokers=3 disk=1000GiB disk.used=78% disk.growth=3GiB/day --with throughput=1.1x"))
}

func TestThePictureOfALinkHasTheCostAndTheCopiedData(t *testing.T) {
	t.Parallel()
	const change = pricedCluster + "disk.growth=3GB/day --with brokers=8"
	_, fragment, _ := strings.Cut(strings.TrimSuffix(linkOfReport.FindString(markdownOf(t, change)), ")"), "#")
	for _, source := range []string{change, "#" + fragment} {
		_, drawn, _ := strings.Cut(outputIn(t, nil, "render "+source), "</desc>")
		words := plainSpaces(regexp.MustCompile(`<[^>]*>`).ReplaceAllString(drawn, " "))
		assert.Regexp(t, `copies about 4\.08 TB\. Brokers and storage cost 5,584 EUR per month`, words, source)
	}
}

func TestASentenceOfAReportStartsWithACapital(t *testing.T) {
	t.Parallel()
	report := outputIn(t, nil, "size --service aiven brokers=3 storage=2400GiB disk.used=67% disk.growth=3GiB/day --format md")
	assert.Regexp(t, `\. Instance storage 2400.GiB is the total`, report)
}
