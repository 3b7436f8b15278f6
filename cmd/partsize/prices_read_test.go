package main

import (
	"fmt"
	"math"
	"math/rand/v2"
	"strings"
	"testing"

	"github.com/dustin/go-humanize"
	"github.com/stretchr/testify/assert"
)

func TestACostNamesItsGiB(t *testing.T) {
	t.Parallel()
	const topic = " throughput=2GB/day replicas=3 disk.price=$0.10 "
	r := rand.New(rand.NewPCG(217, 3))
	for _, command := range []string{"size", "cluster", "simulate", "size --for retention", "compare"} {
		brokers, size := 3*(1+r.IntN(3)), 100*(4+r.IntN(20))
		screen := func(service, unit string) string {
			line := fmt.Sprintf("%s %s%sbrokers=%d disk=%d%s", command, service, topic, brokers, size, unit)
			if command == "compare" {
				line = fmt.Sprintf("%s %s%sbrokers=%d disk=100%s --with disk=%d%[5]s", command, service, topic, brokers, unit, size)
			}
			return wordsOfScreen(t, line)
		}
		decimal := humanize.FormatFloat("#,###.##", math.Round(float64(brokers*size)*1e11/(1<<30))/100)
		inGB, inGiB, own := screen("--service msk", "GB"), screen("--service msk", "GiB"), screen("", "GB")
		assert.Contains(t, inGB, "is for "+decimal+" GiB", command)
		assert.Contains(t, inGB, fmt.Sprintf("with disk=%dGiB, the cost is $%s per month", size, humanize.Comma(int64(brokers*size/10))), command)
		assert.Contains(t, inGiB, "is for "+humanize.Comma(int64(brokers*size))+" GiB", command)
		assert.Contains(t, own, "is for "+decimal+" GiB", command)
		assert.NotContains(t, inGiB+own, "sells GiB", command)
	}
	solved := wordsOfScreen(t, "size --service msk --for disk brokers=3 disk=1000GB disk.used=1%"+topic)
	assert.Regexp(t, `is for \d+ GiB`, solved)
	assert.NotContains(t, solved, "sells GiB")
	assert.Contains(t, markdownOf(t, "size --service msk brokers=3 disk=1000GB"+topic), "the cost is $300 per month")
}

func TestPricesAreDoubtedOnlyWithACause(t *testing.T) {
	t.Parallel()
	for prices, want := range map[string]string{
		"disk.price=$0.10 broker.price=$5.04": "very low", "disk.price=$0.10 broker.price=$13.06": "very low",
		"disk.price=$0.10 broker.price=$5.04/h": "", "disk.price=$0.10 broker.price=$35": "",
		"disk.price=0.35元 broker.price=500CNY": "", "disk.price=¥0.35 broker.price=500RMB": "", "disk.price=¥12 broker.price=15000JPY": "",
		"disk.price=₹8 broker.price=9000INR": "", "disk.price=0.4zł broker.price=900PLN": "", "disk.price=1kr broker.price=900NOK": "",
		"disk.price=0.35元 broker.price=500JPY": "use one currency", "disk.price=₹8 broker.price=$100": "use one currency",
		"broker.price=400": "add disk.price", "disk.price=0.1USD/week broker.price=400": "not its units",
	} {
		_, screen, stderr := runIn(t, strings.Fields("size throughput=1GB/day brokers=3 disk=1TB "+prices)...)
		for _, doubt := range []string{"very low", "use one currency", "add disk.price", "not its units"} {
			assert.Equal(t, doubt == want, strings.Contains(strings.Join(strings.Fields(screen+stderr), " "), doubt), "%s: %s", prices, doubt)
		}
	}
}

func TestADayBeforeAnyReleaseGetsAWarning(t *testing.T) {
	const topic = "throughput=1MB/s retention=1d brokers=3 disk=1TB "
	for epoch, isOld := range map[string]bool{"315532800": true, "0": true, "1798761600": false} {
		t.Setenv("SOURCE_DATE_EPOCH", epoch)
		for command, hasDates := range map[string]bool{
			"size " + topic + "--format md": true, "compare " + topic + "--format md --with throughput=2x in=2027-03-01": true, "size " + topic: false,
		} {
			_, _, stderr := runIn(t, strings.Fields(command)...)
			warnings := 0
			if isOld && hasDates {
				warnings = 1
			}
			assert.Equal(t, warnings, strings.Count(stderr, "SOURCE_DATE_EPOCH"), "%s: %s", epoch, command)
		}
	}
}
