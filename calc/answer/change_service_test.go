package answer_test

import (
	"fmt"
	"math/rand/v2"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/calc/answer"
	"github.com/partsize/partsize/calc/internal/base/testsize"
	"github.com/partsize/partsize/calc/internal/wording/brief"
	"github.com/partsize/partsize/calc/provider"
)

// statusByRules returns the status that the rules of a service give some settings.
func statusByRules(t *testing.T, service, settings string) (status string, verdict provider.Verdict) {
	a := ask(t, answer.Load(answer.Input{Service: service, Settings: pairs(settings)}), answer.Service{ID: service, FirstScreen: true})
	verdicts := a.Detail.([]provider.Verdict)
	status = brief.OK
	for _, v := range verdicts {
		switch {
		case v.Breach():
			return brief.Fails, v
		case v.Effect < provider.Noted:
			status, verdict = brief.Tight, v
		}
	}
	return status, verdict
}

func TestGuardsAComparisonAppliesTheRulesOfItsService(t *testing.T) {
	t.Parallel()
	for i, service := range provider.Services() {
		t.Run(service.ID, func(t *testing.T) {
			t.Parallel()
			random := rand.New(rand.NewPCG(1, uint64(i)))
			pick := func(values ...int) int { return values[random.IntN(len(values))] }
			hardware := map[provider.StorageScope]string{
				provider.BrokerStorage: "brokers=3 disk=2TB", provider.InstanceStorage: "disk=2400GB", provider.ReservedStorage: "storage=2TB",
			}[(&provider.Request{Service: service}).Limits().Scope]
			today := hardware + " today=steady-state orders:throughput=200kB/s orders:retention=1d orders:partitions=12 orders:replicas=3 orders:retention.bytes=10GB"
			if random.IntN(2) == 0 {
				today += " audit:throughput=10kB/s audit:retention=1d audit:partitions=3 audit:replicas=3 audit:retention.bytes=1GB"
			}
			for range testsize.Pick(1, 6) {
				for _, changes := range []string{
					fmt.Sprintf("pay:throughput=%dMB/s pay:retention=%dd pay:partitions=%d pay:replicas=%d pay:retention.bytes=%dGB",
						pick(1, 5, 40), pick(1, 3, 120), pick(6, 90, 1500), pick(2, 3), pick(1, 30, 3000)),
					fmt.Sprintf("orders:partitions=%d", pick(24, 200, 1200, 5000)),
					fmt.Sprintf("orders:retention.bytes=%dGB orders:retention=%dd", pick(20, 200, 5000), pick(2, 40, 400)),
				} {
					want, verdict := statusByRules(t, service.ID, today+" "+changes)
					b := compareOn(t, service.ID, today, changes).Brief()
					assert.Equal(t, b.Status, brief.Worst(b.Status, want), "%s --with %s: %s, but %s", today, changes, b.Headline, verdict.Sentence)
				}
			}
		})
	}
}

// compareOn compares a baseline at a service with some changes, as the CLI does.
func compareOn(t *testing.T, service, baseline, changes string) *answer.Answer {
	t.Helper()
	today := answer.Load(answer.Input{Service: service, Settings: pairs(baseline)})
	changed := today.With(nil, pairs(changes)...)
	a, err := answer.Ask(t.Context(), today, answer.Compare{With: changed})
	if invalid, ok := err.(*answer.Invalid); ok && invalid.NeedsTopic {
		a, err = answer.CompareClusters(t.Context(), today, changed)
	}
	require.NoError(t, err, "%s --with %s", baseline, changes)
	return a
}

func TestANewTopicCountsInTheReservationWithoutAThroughput(t *testing.T) {
	t.Parallel()
	const today = "storage=2TB orders:retention.bytes=20GB orders:partitions=60"
	for changes, want := range map[string]struct{ status, reserved string }{
		"pay:retention.bytes=30GB pay:partitions=24":                      {brief.Fails, "102 %"},
		"pay:retention.bytes=30GB pay:partitions=24 pay:throughput=1MB/s": {brief.Fails, "102 %"},
		"pay:retention.bytes=30GB pay:partitions=6":                       {brief.OK, "74 %"},
	} {
		b := compareOn(t, "ibm", today, changes).Brief()
		assert.Equal(t, want.status, b.Status, b.Headline)
		assert.Equal(t, want.reserved, barOf(t, b, "Reserved").Percent(), changes)
	}
}

func TestGuardsAFixOnApsaraMQDeletesOnlyBelowTodaysRetention(t *testing.T) {
	t.Parallel()
	for today, deletes := range map[string]bool{"retention=48h": false, "retention=100h": true} {
		b := compareOn(t, "apsaramq", "throughput=3MB/s partitions=24 replicas=3 disk=2500GB "+today, "retention=120h").Brief()
		require.Len(t, b.Fixes, 2, b.Headline)
		assert.Equal(t, []string{"retention.ms=63h"}, b.Fixes[1].Settings)
		assert.Equal(t, deletes, b.Fixes[1].DeletesRecords, today)
	}
}
