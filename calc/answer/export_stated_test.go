package answer_test

import (
	"fmt"
	"math/rand/v2"
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/partsize/partsize/calc/answer"
	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/export"
	"github.com/partsize/partsize/calc/inventory"
)

func TestGuardsAnExportWarnsOfEachPossibleLossAndOfNoOther(t *testing.T) {
	t.Parallel()
	random := rand.New(rand.NewPCG(1, 8))
	for range 4 {
		days := random.Perm(20)
		old, changed := days[0]+2, days[1]+2
		for origin, today := range map[string]answer.Input{
			"typed":     {Settings: pairs(fmt.Sprintf("topic.name=orders retention=%dd", old))},
			"inherited": {Settings: pairs(fmt.Sprintf("topic.name=orders log.retention.hours=%d", 24*old))},
			"table":     {Files: []inventory.Source{{Name: "t.csv", Data: fmt.Appendf(nil, "name,partitions,retention.ms\norders,1,%dd\n", old)}}},
			"listed":    {Files: []inventory.Source{{Name: "t.txt", Data: []byte(described("orders", fmt.Sprint("retention.ms=", old*86_400_000)))}}},
		} {
			before := answer.Load(today)
			change := answer.Change{Before: before, After: before.With(nil, core.Pair{Key: "retention.ms", Value: fmt.Sprint(changed, "d")})}
			for _, format := range []export.Format{export.KafkaConfigs, export.Strimzi} {
				said := saidBy(change.Export(t.Context(), format))
				if changed < old {
					assert.Contains(t, said, fmt.Sprintf("records of topic orders that are older than %d days.", changed), origin)
				} else {
					assert.NotRegexp(t, anyLoss, said, origin)
				}
				assert.NotContains(t, said, "If the topic has a higher", origin)
			}
		}
	}
}

func TestGuardsALossHasItsTopicAndItsAge(t *testing.T) {
	checkExports(t, map[string]exportCase{
		"one of two topics has no age":        {"orders clicks --with orders:retention=3d clicks:retention=2d", "^0 # .*orders that are older than 3 days.*clicks that are older than 2 days.*WARNINGS", ""},
		"an age hides a size limit":           {"orders --with retention=3d retention.bytes=1MB", "orders that are older than 3 days, and also newer ones", ""},
		"compaction gets an age":              {"orders --with cleanup.policy=compact", "can delete records of topic orders\\.", "older than"},
		"an unread override is ruled out":     {"broker --topic=orders sizes --with retention=9d", "topic orders that are older than 9 days. If the topic has a higher", ""},
		"a listing shows the brokers' value":  {"broker plain --with retention=9d", "^0 ", anyLoss},
		"a typed limit hides an unlisted one": {"orders retention.bytes=1GB --with retention.bytes=2GB", "If the topic has a higher retention.bytes", ""},
	})
}
