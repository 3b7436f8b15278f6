package sheet

import (
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/kafkaconf"
)

func report(t *testing.T, text string, corrections Corrections) *Table {
	t.Helper()
	table, err := Report([]byte(text), corrections)
	require.NoError(t, err)
	return table
}

func labels(table *Table) (all []string) {
	byID := map[string]string{}
	for _, m := range table.Meanings {
		byID[m.ID] = m.Label
	}
	for _, c := range table.Columns {
		all = append(all, byID[c.Meaning])
	}
	return all
}

func TestReportTakesCorrections(t *testing.T) {
	const text = "Topic\tTeam\tMsgs/s\tAvg size (KB)\tPartitions\tDays kept\norders\tShop\t4000\t1.2\t24\t7\nsearch\tWeb\t3000\t0.8\t12-24\t3\nTotal\t\t7000\t\t\t"
	table := report(t, text, Corrections{})
	assert.Equal(t, []string{"Name", "Ignore", "Messages per second", "Message size, kB", "Partitions", ""}, labels(table))
	assert.Equal(t, []string{"retention.ms", "replication.factor"}, table.Missing)
	assert.Equal(t, "is a range; use 12 for its lower end, or 24 for its upper end", table.Rows[1].Cells[4].Problem)
	assert.Contains(t, table.Rows[1].Settings, core.Pair{Key: "partitions", Value: "12-24"})
	assert.False(t, table.Rows[2].Used)

	table = report(t, text, Corrections{
		Columns: map[int]string{1: nameKey, 3: ignored, 5: meaningOf(field("retention.ms", "days", 0)).ID},
		Rows:    map[int]bool{2: false}, Cells: map[int]map[int]string{3: {4: "18"}},
	})
	assert.Equal(t, []string{"Ignore", "Name", "Messages per second", "Ignore", "Partitions", "Retention, days"}, labels(table))
	assert.False(t, table.Rows[0].Used)
	assert.Equal(t, "Web [{topic.produce 3000 records/s} {partitions 18} {retention.ms 3d}]", fmt.Sprint(table.Rows[1].Name, " ", table.Rows[1].Settings))
}

func TestReportReadsAnyTable(t *testing.T) {
	assert.Equal(t, []string{"Name", "", ""}, labels(report(t, "Thema;Durchsatz;Tage\na;1,5;7", Corrections{})))
	assert.Equal(t, []string{"Name", ""}, labels(report(t, "Topic,Retention\na,7", Corrections{})))
	assert.Len(t, report(t, "a\t5\t7\nb\t6\t8", Corrections{}).Rows, 2)
	for _, m := range usualMeanings()[2:] {
		text := map[bool]string{false: "a\t15", true: "a\tcompact\t1"}[m.ID == "cleanup.policy"]
		row := report(t, text, Corrections{Columns: map[int]string{1: m.ID}}).Rows[0]
		assert.Len(t, row.Settings, 1, m.Label)
		assert.Empty(t, row.Cells[1].Problem, m.Label)
	}
}

func TestRowsAreUsedOrNamed(t *testing.T) {
	const a, b = "a,6,3,1,7\n", "b,6,3,2,7\n"
	for _, c := range []struct{ rows, topics, warning string }{
		{a + b + "Total,12,6,3,14", "a b", ""},
		{"Total,12,,3,\n" + a + b, "a b", ""},
		{a + "Subtotal,6,,1,\n" + b + "Subtotal,6,,2,\n**Grand total**,12,,3,", "a b", ""},
		{a + b + "Total,12,,3,\nAverage,6,3,1.5,7", "a b", ""},
		{a + b + "Total cluster,12,,3,", "a b", `"Total cluster" is not counted`},
		{a + b + "Итого,12,,3,", "a b", "is not counted"},
		{a + b + ",12,,3,", "a b", "is not counted"},
		{a + b + "C,12,3,3,7", "a b C", ""},
		{a + b + "Order totals,12,3,3,7", "a b Order-totals", "counts as one topic"},
		{"Order totals,6,3,1,7\n" + a, "Order-totals a", ""},
		{a + b + "Total,12,3,50,7", "a b Total", "counts as one topic"},
		{a + "# as of May, by the shop\n" + b, "a b", ""},
		{a + "#" + b, "a", `"#b" is not counted`},
	} {
		s, err := Read([]byte("Topic,Partitions,Replicas,MB/s,Retention (days)\n" + c.rows))
		require.NoError(t, err, c.rows)
		var topics []string
		for _, topic := range s.Topics {
			topics = append(topics, topic.Name)
		}
		assert.Equal(t, c.topics, strings.Join(topics, " "), c.rows)
		assert.Equal(t, c.warning == "", s.Warnings == nil, c.rows)
		assert.Contains(t, fmt.Sprint(s.Warnings), c.warning)
	}
	assert.Equal(t, "a partitions=1", summary(t, "Team,Topic,Partitions\n#N/A,a,1"))
	assert.Equal(t, "a cleanup.policy=compact", summary(t, "Team,Topic,Cleanup\n#412,a,compact"))
	_, err := Read([]byte("Topic,Partitions\na,1," + strings.Repeat("x", maxRowBytes)))
	assert.ErrorContains(t, err, "row 2 has more than")
}

func TestUnusedNumbersMatterIfAValueIsAssumed(t *testing.T) {
	for columns, keys := range map[[2]string]string{
		{"MB/s,Days kept", "1,90"}:           "retention.ms",
		{"Msg/s,TTL,Weight", "1,1d,~20"}:     "record.value",
		{"MB/s,TTL,Growth", "1,1d,20%"}:      "produce.growth",
		{"MB/s,TTL,Consumers", "1,1d,4"}:     "",
		{"MB/s,#,Created", "1,1,2024-05-01"}: "",
	} {
		s, err := Read([]byte("Topic,Partitions,RF," + columns[0] + "\na,1,1," + columns[1]))
		require.NoError(t, err)
		require.Len(t, s.Warnings, 1)
		assert.Equal(t, keys, s.Warnings[0].Key, columns)
		assert.Equal(t, keys == "", s.Warnings[0].Effect == kafkaconf.Harmless, columns)
	}
}

func TestCountOfTopicsIsNeverHarmless(t *testing.T) {
	for _, rest := range []string{",count\na,1,1,1,1d,40", ",Qty\na,1,1,1,1d,40", ",# of topics\na,1,1,1,1d,40", "\na (x40),1,1,1,1d"} {
		s, err := Read([]byte("Topic,Partitions,RF,MB/s,TTL" + rest))
		require.NoError(t, err)
		require.Len(t, s.Warnings, 1, rest)
		assert.Equal(t, kafkaconf.Incomplete, s.Warnings[0].Effect, rest)
	}
}

func TestSavedVariants(t *testing.T) {
	const example = "Topic,Partitions,Replicas,Throughput (MB/s),Retention (days)\norders,12,3,7.5,7\nclicks,24,3,20,1.5\n"
	for _, replacements := range [][]string{
		{",", ";", ".", ",", "\n", "\r\n"}, {",", "\t"}, {",", " , "}, {"\n", ",,\n"}, {"\n", "\n,,,,\n"}, {"Topic", "\ufeffsep=,\nTopic"},
		{"7.5", `"7,50"`, "1.5", `"1,50"`}, {"12", "12.00", "20", "2.00E+01"}, {"12", "'12", "24", `="24"`}, {"Topic", "Topics,Partitions\nName"},
		{",", " | ", "orders", "`orders`", "clicks", "[clicks](clicks.md)", "7.5", "**~7.5**"},
	} {
		assert.Equal(t, summary(t, example), summary(t, strings.NewReplacer(replacements...).Replace(example)), replacements)
	}
}

func FuzzReport(f *testing.F) {
	f.Add("Topic,MB/s,Size\na,~1,5 GB\nTotal,1,\nTopic,RF\n#b,3", 1, "retention.ms,days,0")
	f.Add("| a | 1,500 |\n|-|\n| `b` |", 0, ignored)
	f.Fuzz(func(t *testing.T, text string, column int, id string) {
		_, _ = Read([]byte(text))
		if table, err := Report([]byte(text), Corrections{Columns: map[int]string{column: id}, Cells: map[int]map[int]string{2: {column: id}}}); err == nil {
			for _, r := range table.Rows {
				require.Len(t, r.Cells, len(table.Columns))
			}
		}
	})
}
