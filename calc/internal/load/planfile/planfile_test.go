package planfile_test

import (
	"encoding/json"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/calc/internal/cluster"
	"github.com/partsize/partsize/calc/internal/load/planfile"
	"github.com/partsize/partsize/calc/inventory"
	"github.com/partsize/partsize/calc/link"
)

// stored is a file as it is saved. It must keep opening with the same values.
const stored = `{
  "format": "partsize-cluster/1",
  "question": "disk",
  "survive": "broker",
  "brokers": [{"count": 6, "log.dirs": 2}],
  "settings": {"produce.growth": "5%"},
  "topics": [
    {"name": "orders", "produce": "20 MB/s", "partitions": "even", "replication.factor": 3, "settings": {"retention.ms": "5 days"}}
  ]
}
`

func TestStoredFile(t *testing.T) {
	want := planfile.Document{
		Question: "disk", Cluster: link.Decode("brokers=6&log.dirs=2&survive=broker&produce.growth=5%25"),
		Topics: []planfile.Row{{Name: "orders", Settings: link.Decode("topic.produce=20 MB/s&retention.ms=5 days&replication.factor=3")}},
	}
	current := strings.NewReplacer(`"even"`, `"auto"`, `  "brokers"`, "  \"horizon\": null,\n  \"brokers\"").Replace(stored)
	assert.Equal(t, current, string(want.Encode()))
	want.Cluster = want.Cluster.With("horizon", "1y")
	want.Topics[0].Settings = want.Topics[0].Settings.With("partitions", "even")
	for _, text := range []string{stored, "\ufeff" + stored, strings.ReplaceAll(stored, "\n", "\r\n"), "// our plan\n" + stored} {
		assert.True(t, planfile.Is([]byte(text)))
		got, err := planfile.Decode("plan.json", []byte(text))
		require.NoError(t, err)
		assert.True(t, want.Equal(got), got)
	}
}

func TestAnyTypedTextSurvives(t *testing.T) {
	r := rand.New(rand.NewPCG(1, 0))
	texts := []string{"", "", "3", "03", "-1", "even", "null", "true", "0.08", " 7 d", `"a\b"`, "2TB, 4TB", "<é>\n", "9223372036854775807"}
	fill := func(keys string) (pairs link.Pairs) {
		for key := range strings.FieldsSeq(keys) {
			pairs = pairs.With(key, texts[r.IntN(len(texts))])
		}
		return pairs
	}
	for range 300 {
		d := planfile.Document{Question: "fit", Cluster: fill("brokers racks disk log.dirs service seed c-seed c-if horizon partitions count")}
		for range r.IntN(3) {
			settings := fill("produce topic.produce partitions skew name")
			d.Topics = append(d.Topics, planfile.Row{Name: texts[r.IntN(len(texts))], Settings: settings, Origins: fill("unknown"), Today: fill("partitions")})
		}
		if r.IntN(2) == 0 {
			d.Today, d.Files = fill("brokers"), []inventory.Source{{Name: "a", Data: []byte(stored)}, {Name: "b", Data: []byte{0xff, 0xfe, 0}}}
		}
		file := d.Encode()
		require.True(t, json.Valid(file) && planfile.Is(file), "%s", file)
		got, err := planfile.Decode("", file)
		require.NoError(t, err)
		require.True(t, d.Equal(got), "%v\n%s", got, file)
	}
}

func TestDamagedFileNamesEveryMistake(t *testing.T) {
	damaged := strings.NewReplacer(`"disk"`, `"disc"`, `"survive"`, `"survives"`, `"5 days"`, `[5]`).Replace(stored)
	_, err := planfile.Decode("plan.json", []byte(damaged))
	require.Error(t, err)
	assert.Regexp(t, `plan.json: question: "disc" is not a question.*line 3.\n.*survives.*line 4.\n.*retention.ms.*line 8`, err.Error())

	_, err = planfile.Decode("", []byte(strings.Replace(damaged, "/1", "/2", 1)))
	assert.ErrorContains(t, err, "update Partsize")
	for n := range len(stored) - 1 {
		_, err = planfile.Decode("", []byte(stored[:n]))
		assert.Error(t, err, "cut after %d bytes", n)
	}
}

func TestOmittedCountsKeepTheDefaultsOfADescription(t *testing.T) {
	d, err := planfile.Decode("", []byte(strings.NewReplacer(`"count": 6, `, "", `"partitions": "even", `, "").Replace(stored)))
	require.NoError(t, err)
	assert.Equal(t, "1", d.Cluster.Get("brokers"))
	assert.Equal(t, "1", d.Topics[0].Settings.Get("partitions"))
}

func FuzzDecode(f *testing.F) {
	f.Add([]byte(stored))
	f.Fuzz(func(t *testing.T, data []byte) {
		if d, err := planfile.Decode("plan.json", data); err == nil {
			again, err := planfile.Decode("plan.json", d.Encode())
			require.NoError(t, err)
			assert.True(t, d.Equal(again))
		}
	})
}

func TestDescribedPartsKeepTheirLinesAndOrder(t *testing.T) {
	d, err := planfile.Decode("plan.json", []byte(`{"format": "partsize-cluster/1", "survive": "broker",
		"brokers": [{"count": 4, "racks": ["a", "b"], "log.dirs": 2}],
		"topics": [{"name": "first"},
			{"name": "copied", "count": 2},
			{"name": "last"}]}`))
	require.NoError(t, err)
	require.Len(t, d.Files, 1)
	described, err := cluster.Decode(d.Files[0].Data)
	require.NoError(t, err)
	assert.Len(t, described.Brokers[3].Dirs, 2)
	assert.Equal(t, "first", described.Topics[0].Name)
	assert.Equal(t, 4, described.Topics[1].Place.Line)
	assert.Equal(t, "last", d.Topics[0].Name)
}

func TestTopicsWithoutARowHaveTheValuesForAll(t *testing.T) {
	const settings = `"settings": {"topic.produce": "2MB/s", "replication.factor": 3, "skew": "zipf 1"}`
	const produce, replicas, skew = `"produce": "2MB/s"`, `"replication.factor": 3`, `"skew": "zipf 1"`
	for topics, want := range map[string][]string{
		`"topics": [{"name": "a", "count": 2}]`:                                         {produce, replicas, skew},
		`"topics": [{"name": "a", "weights": [9, 1]}]`:                                  {produce, replicas},
		`"topics": [{"name": "a", "assignment": [[1, 2]]}]`:                             {produce, skew},
		`"steps": [{"at": "1d", "create": {"name": "a"}}, {"at": "2d", "delete": "a"}]`: {produce, replicas, skew},
	} {
		for _, fields := range []string{settings + ", " + topics, topics + ", " + settings} {
			d, err := planfile.Decode("plan.json", []byte(`{"format": "partsize-cluster/1", "question": "fit", `+fields+"}"))
			require.NoError(t, err)
			described := d.Files[0].Data
			assert.True(t, json.Valid(described), "%s", described)
			for _, field := range []string{produce, replicas, skew} {
				assert.Equal(t, slices.Contains(want, field), strings.Contains(string(described), field), "%s in %s", field, described)
			}
		}
	}
}
