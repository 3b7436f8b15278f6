package main

import (
	"encoding/json"
	"fmt"
	"math"
	"math/rand/v2"
	"strings"
	"testing"

	"github.com/dustin/go-humanize"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/cmd/internal/testsize"
)

// wordsOfScreen returns the output of a command on one line.
func wordsOfScreen(t *testing.T, command string) string {
	t.Helper()
	text, _ := runCommand(t, strings.Fields(command))
	return strings.Join(strings.Fields(text), " ")
}

func TestAChangeCostsItsBrokersAndDisks(t *testing.T) {
	t.Parallel()
	for seed := range uint64(testsize.Pick(8, 40)) {
		r := rand.New(rand.NewPCG(seed, 193))
		brokers, gib, perBroker := 3*(1+r.IntN(3)), 1000*(1+r.IntN(4)), 100+r.IntN(900)
		newBrokers, newGiB := brokers+3*r.IntN(2), gib+333*(1+r.IntN(6))
		currency := []string{"%s", "%s USD", "€%s", "CHF %s"}[r.IntN(4)]
		cost := func(brokers, gib int) int64 {
			return int64(math.Round(float64(brokers) * (float64(gib)*0.0813 + float64(perBroker))))
		}
		written := func(amount int64) string { return fmt.Sprintf(currency, humanize.Comma(amount)) }

		today := []string{"disk.used=60%", "disk.used=60% disk.growth=1GB/day", "throughput=1MB/s", "--service msk disk.used=50%"}[seed%4]
		prices := fmt.Sprintf("disk.price=%s broker.price=%d", strings.ReplaceAll(fmt.Sprintf(currency, "0.0813"), " ", ""), perBroker)
		line := fmt.Sprintf("compare %s rf=3 retention=3d brokers=%d disk=%dGiB %%s --with brokers=%d disk=%dGiB %%s", strings.ReplaceAll(today, "%", "%%"), brokers, gib, newBrokers, newGiB)
		before, after := cost(brokers, gib), cost(newBrokers, newGiB)

		command := fmt.Sprintf(line, prices, "")
		screen := wordsOfScreen(t, command)
		assert.Contains(t, screen, fmt.Sprintf("cost %s per month, not %s (+%s)", written(after), written(before), written(after-before)), command)
		assert.NotContains(t, briefOf(t, command).Headline, "per month", command)
		assert.Equal(t, screen, wordsOfScreen(t, fmt.Sprintf(line, "", prices)), "a price that today lacks is no change: %s", command)
		assert.Contains(t, wordsOfReport(wordsOfScreen(t, command+" --format md")), "+"+written(12*(after-before)), command)
	}
}

func TestWhatACostSays(t *testing.T) {
	t.Parallel()
	const (
		running    = "compare brokers=4 disk=1000GiB disk.used=60% retention=7d "
		autoscaled = "compare --service msk brokers=6 disk=1000GiB disk.used=55% disk.growth=20GiB/day disk.max=4000GiB disk.price=0.10 "
		tiered     = "cluster brokers=2 disk=1000GiB throughput=1000GiB/day retention=10d remote.storage.enable=true local.retention.ms=6h "
	)
	for _, c := range []struct{ command, says, omits string }{
		{running + "disk.price=0.1 --with disk.price=0.08", "costs 320 per month, not 400 (−80)", ""},
		{running + "disk.price=0.1 --with brokers=5", "(+100; brokers are not priced)", ""},
		{running + "disk.price=0.1 --with retention=3d", "", "per month"},
		{autoscaled + "--with disk=3000GiB", "costs 1,800 per month, not 600 (+1,200), and 2,400 after autoscaling", ""},
		{"size --service apsaramq throughput=5MB/s retention=3d disk.price=0.1 broker.price=300", "Unused broker.price", ""},
		{tiered + "disk.price=0.1", "costs 430 per month", "adds"},
		{tiered + "disk.price=0.1USD", "costs 430 USD per month", "adds"},
		{tiered + "disk.price=0.1EUR", "200 EUR per month without remote storage", "430"},
		{tiered + "disk.price=0.1EUR", "Remote storage adds 230 USD per month", ""},
		{tiered + "disk.price=0.1EUR remote.price=0.02", "costs 400 EUR per month", "USD"},
		{tiered + "disk.price=0.1 remote.price=0.02EUR", "costs 400 EUR per month", "USD"},
	} {
		screen := wordsOfScreen(t, c.command)
		assert.Contains(t, screen, c.says, c.command)
		if c.omits != "" {
			assert.NotContains(t, screen, c.omits, c.command)
		}
	}
}

func TestTheCostInJSONIsTheStorageAlone(t *testing.T) {
	t.Parallel()
	const plan = "size brokers=3 throughput=10MB/s retention=3d rf=3 disk.price=0.1EUR --json"
	var plain, withBrokers struct{ Cost map[string]any }
	require.NoError(t, json.Unmarshal([]byte(outputIn(t, nil, plan)), &plain))
	require.NoError(t, json.Unmarshal([]byte(outputIn(t, nil, plan+" broker.price=400")), &withBrokers))
	assert.Positive(t, plain.Cost["per_month"])
	assert.Equal(t, plain, withBrokers)
}

func TestRefusedPricesAndLists(t *testing.T) {
	t.Parallel()
	const today = "brokers=4 disk=2TB disk.used=60% "
	for command, says := range map[string]string{
		"size " + today + "disk.price=0.08USD broker.price=350EUR":          "broker.price=350EUR: is in EUR, but disk.price is in USD; use one currency",
		"size " + today + "disk.price=0.08USD remote.price=€0.02":           "is in €, but disk.price is in USD",
		"compare " + today + "disk.price=0.08USD --with disk.price=0.07EUR": "is in EUR, but today's price is in USD",
		"size " + today + "broker.price=400":                                "add disk.price",
		"size " + today + "disk.price=0.08 broker.price=0":                  "is not a valid price",
		"size " + today + "disk.price=$1EUR":                                "disk.price=$1EUR",
		"size " + today + "min.cleanable.dirty.ratio=0.5USD":                "min.cleanable.dirty.ratio=0.5USD",
		"size brokers=5 disk=2TB disk.used=85%,62%,60%,41%":                 "has 4 values, but the number of disks is 5",
		"size brokers=2 disk=2TB disk.used=85%,120%":                        "list every disk",
		"compare " + today + "--with disk=6TB --or brokers=9":               "put one option after --with",
	} {
		code, _, messages := runIn(t, strings.Fields(command)...)
		assert.Equal(t, 2, code, command)
		assert.Contains(t, strings.Join(strings.Fields(messages), " "), says, command)
	}
}
