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

	"github.com/partsize/partsize/calc/units"
	"github.com/partsize/partsize/cmd/internal/testsize"
)

// Each question that suggests a shorter segment.ms for a tiered topic gives the remote segments: the retention time by that, per partition.
func TestSuggestedSegmentsNameTheirRemoteCount(t *testing.T) {
	t.Parallel()
	suggestion := regexp.MustCompile(`segment\.ms=(\w+)\b.*?(\d[\d .]*)( million)? remote segments instead of`)
	random := rand.New(rand.NewPCG(5, 1))
	for range testsize.Pick(1, 3) {
		days, partitions := 10+random.IntN(20), 6*(1+random.IntN(4))
		topic := fmt.Sprintf("throughput=%dkB/s partitions=%d replicas=3", 4*partitions, partitions)
		tiered := fmt.Sprintf("%s remote.storage.enable=true local.retention.ms=%dh retention=%dd", topic, 1+random.IntN(3), days)
		for _, question := range []string{"simulate", "size brokers=3", "cluster brokers=3 disk=5GB", "check --service msk brokers=3 disk=1TB"} {
			line := question + " " + tiered
			_, out, _ := runWords(t, line)
			found := suggestion.FindStringSubmatch(out)
			require.NotNil(t, found, "%s\n%s", line, out)
			roll, err := units.ParseMillis(found[1])
			require.NoError(t, err)
			count, err := strconv.ParseFloat(strings.ReplaceAll(found[2], " ", ""), 64)
			require.NoError(t, err)
			if found[3] != "" {
				count *= 1e6
			}
			assert.InEpsilon(t, float64(units.Millis(days*partitions)*units.Day/roll), count, 0.05, line)
		}
		_, out, _ := runWords(t, "simulate retention=1h "+topic)
		assert.Contains(t, out, "segment.ms=")
		assert.NotContains(t, out, "remote segments", "the topic is not tiered")
	}
}

// A size limit that ends a typed retention time is in the headline, and the limit that the answer names keeps that time.
func TestMissedRetentionLeadsWithItsLimit(t *testing.T) {
	t.Parallel()
	random := rand.New(rand.NewPCG(4, 1))
	for range testsize.Pick(1, 3) {
		rate, days := 5+random.IntN(20), 2+random.IntN(5)
		needed := rate * days * 86_400 / 24 // MB per partition
		topic := fmt.Sprintf("throughput=%dMB/s retention=%dd partitions=24 retention.bytes=%dMB", rate, days, needed*(55+random.IntN(30))/100)
		for _, question := range []string{"simulate", "size brokers=3", "size brokers=3 disk=40TB", "size --service ibm", "check --service ibm storage=12TB"} {
			line := question + " " + topic
			missed := briefOfLine(t, line)
			assert.Regexp(t, fmt.Sprintf(`records stay for .*, not %d\Wdays`, days), missed.Headline, line)
			_, out, _ := runWords(t, line)
			named := regexp.MustCompile(`retention\.bytes=(\S+) keeps the retention time`).FindStringSubmatch(out)
			if named == nil && strings.Contains(question, "ibm") { // it names no limit that the service rejects
				assert.Contains(t, out, "With a size limit that keeps the retention time, IBM Event Streams rejects this input")
				assert.EqualValues(t, "fails", briefOfLine(t, fmt.Sprintf("%s retention.bytes=%dMB", line, needed+needed/200)).Status, line)
				continue
			}
			require.NotNil(t, named, out)
			limit, err := units.ParseBytes(named[1])
			require.NoError(t, err, line)
			assert.InEpsilon(t, needed*1_000_000, int64(limit), 0.02, line)

			kept := briefOfLine(t, line+" retention.bytes="+named[1])
			assert.NotContains(t, kept.Headline, "records stay", line)
			assert.Equal(t, kept.Status == "ok", len(missed.Fixes) == 1, "a limit is a fix only if it fits: %s", line)
		}
	}
}

// The figure of a fix holds for the partition count that it names, or else for the one that the answer has assumed.
func TestFixesNameTheCountsThatTheyAssume(t *testing.T) {
	t.Parallel()
	for line, count := range map[string]string{
		"size a:throughput=20MB/s b:throughput=8MB/s replicas=2 retention=3d disk=1TB racks=3":               "19 brokers with 38 partitions in total",
		"size a:throughput=20MB/s b:throughput=8MB/s replicas=2 retention=3d disk=1TB racks=3 partitions=19": "19 brokers, if",
	} {
		_, out, _ := runWords(t, line)
		assert.Contains(t, out, "placement=balanced "+count, line)
	}
}
