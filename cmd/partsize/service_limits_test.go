package main

import (
	"fmt"
	"math/rand/v2"
	"regexp"
	"strconv"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/cmd/internal/testsize"
)

// thresholdServices act before a disk is full, at the percentage that their manuals state.
var thresholdServices = []struct {
	options, name string
	percent       int
	ownPercent    float64 // of a disk of 2 TB, which the service uses itself
}{
	{"--service aiven", "Aiven", 95, 0},
	{"--service tencent-ckafka", "Tencent", 75, 0},
	{"--service huawei-dms", "Huawei", 95, 1.65},
	{"--service strimzi min.free.ratio=30%", "Strimzi", 70, 0},
}

// atShareOfDisk returns a topic whose retention time needs a percentage of each disk, and the time in which it would fill them.
func atShareOfDisk(days, percent int) (line string, daysToFill float64) {
	const diskMB = 2_000_000
	daily := diskMB * percent / 100 / days
	line = fmt.Sprintf("brokers=3 disk=2000GB partitions=6 replication.factor=3 segment.bytes=100MiB topic.produce=%dMB/d retention.ms=%dd", daily, days)
	return line, diskMB / float64(daily)
}

func TestAThresholdLeadsHoweverFullTheDiskWouldGet(t *testing.T) {
	t.Parallel()
	date := regexp.MustCompile(`after (\d+) days`)
	for draw := range testsize.Pick(8, 48) {
		random := rand.New(rand.NewPCG(1, uint64(draw)))
		service := thresholdServices[draw%len(thresholdServices)]
		line, daysToFill := atShareOfDisk(20+random.IntN(20), service.percent+3+random.IntN(150))
		for _, command := range []string{"simulate", "cluster"} {
			line := strings.Join([]string{command, service.options, line}, " ")
			b := briefOfLine(t, line)
			assert.Equal(t, "fails", string(b.Status), line)
			assert.True(t, strings.HasPrefix(b.Headline, service.name), "%s\n%s", line, b.Headline)
			found := date.FindStringSubmatch(b.Headline)
			require.NotNil(t, found, "%s\n%s", line, b.Headline)
			days, _ := strconv.Atoi(found[1])
			assert.InDelta(t, daysToFill*(float64(service.percent)-service.ownPercent)/100, float64(days)+0.5, 1, line)
		}
	}
}

func TestOnlyANearThresholdIsNamed(t *testing.T) {
	t.Parallel()
	for _, service := range thresholdServices {
		for below, isNear := range map[int]bool{4: true, 20: false} { // Huawei itself uses 33 GB of each disk
			line, _ := atShareOfDisk(30, service.percent-below)
			for _, command := range []string{"simulate", "cluster", "check"} {
				line := strings.Join([]string{command, service.options, line}, " ")
				exit, out, _ := runWords(t, line)
				assert.Zero(t, exit, line)
				assert.Equal(t, isNear, strings.Contains(out, fmt.Sprintf("below the threshold of %d %% usage. At that threshold, %s", service.percent, service.name)), "%s\n%s", line, out)
			}
		}
	}
}

func TestAdviceOnASizeLimitPassesTheCheckOfItsService(t *testing.T) {
	t.Parallel()
	advised := 0
	for draw := range testsize.Pick(8, 60) {
		random := rand.New(rand.NewPCG(2, uint64(draw)))
		pick := func(values ...string) string { return values[random.IntN(len(values))] }
		input := fmt.Sprintf("--service ibm-event-streams storage=%s partitions=%s retention.bytes=1GB produce=%s retention.ms=%s",
			pick("600GB", "2TB", "6TB"), pick("40", "400"), pick("100kB/s", "150kB/s"), pick("1d", "2d", "30d"))
		isAccepted := func(settings string) bool {
			exit, _, _ := runWords(t, "check "+input+" "+settings)
			return exit == 0
		}
		for _, command := range []string{"simulate", "check"} {
			b := briefOfLine(t, command+" "+input)
			worksSoFar := true
			for _, fix := range b.Fixes {
				works := isAccepted(strings.Join(fix.Settings, " "))
				assert.False(t, works && !worksSoFar, "%s %s: %v follows a fix that does not work", command, input, fix.Settings)
				assert.Equal(t, !works, strings.Contains(fix.Effect, "not enough by itself"), "%s %s: %v", command, input, fix)
				worksSoFar = worksSoFar && works
			}
			_, out, _ := runWords(t, command+" "+input)
			if step := regexp.MustCompile(`(retention\.bytes=\w\S*( storage=\S+)?) keeps the retention time`).FindStringSubmatch(out); step != nil {
				advised++
				assert.True(t, isAccepted(step[1]), "%s %s: %s", command, input, step[1])
			}
		}
	}
	assert.Positive(t, advised)
}
