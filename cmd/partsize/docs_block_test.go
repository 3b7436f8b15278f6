package main

import (
	"errors"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/calc/answer"
	"github.com/partsize/partsize/calc/card"
	"github.com/partsize/partsize/calc/chart"
	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/link"
)

func readBlockText(text string) (in *blockInput, err error) {
	in = &blockInput{folder: folderOf("testdata/a.md")}
	for line := range strings.Lines(text) {
		err = errors.Join(err, in.readLine(bare(line)))
	}
	return in, err
}

func TestBlockReadsAPastedCommand(t *testing.T) {
	t.Parallel()
	for _, start := range []string{
		"", "$", "partsize", "./partsize", "ops@host:~$ partsize", "[root@host partsize]# /opt/bin/partsize", "➜ partsize git:(main) partsize",
		`PS C:\docs> .\partsize.exe`, `C:\docs>partsize`, `& "C:\Program Files\partsize.exe"`, "# partsize cluster\n",
	} {
		for _, file := range []string{`data/a\ b.csv`, `"data\a b.csv"`, `data/'a b'.csv`, "“data/a b.csv”", "„data/a b.csv“", "‘data/a b.csv’"} {
			for _, space := range []string{" ", "\n", " \\\n> ", " ^\n", " `\n>> "} {
				text := start + " " + strings.Join([]string{"size", file, "brokers=6", "--for", "disk"}, space) + " # it's from partsize scan | less"
				in, err := readBlockText(text)
				require.NoError(t, err, text)
				require.Equal(t, []string{"size", "data/a b.csv", "brokers=6", "--for", "disk"}, in.command, text)
			}
		}
	}
}

func TestBlockNamesTheCauseOnce(t *testing.T) {
	t.Parallel()
	for text, want := range map[string]string{
		"szie a.csv\n--for disk":                       `"szie"; did you mean size?`,
		"size a.csv | head -2":                         `cannot use "|"`,
		"size brokers=6 2>/dev/null":                   `cannot use "2>"`,
		"cd data && partsize size a.csv":               `cannot use "&&"`,
		"size --details\nEach broker needs\ntoday's 6": "remove any output",
		"$ partsize size a.csv\n$ partsize size b.csv": "one command",
		"size a.csv field=brokers":                     "did you mean fields?",
		"view=sizing feilds=brokers":                   "did you mean fields?",
		"size vary=retention:1,7,30":                   "retention=1d",
	} {
		_, err := readBlockText(text)
		require.Error(t, err, text)
		errs := new(document).at(0, err)
		require.Len(t, errs, 1, text)
		assert.ErrorContains(t, errs[0], want)
	}
	for _, name := range answer.TaughtNames() {
		assert.Empty(t, figureKeyLike(name))
	}
	for _, row := range core.Settings() {
		assert.Empty(t, figureKeyLike(row.Key))
	}
}

func drawBlockText(t *testing.T, text string) *card.Figure {
	in, err := readBlockText(text)
	require.NoError(t, err, text)
	figure, _, err := figureFolder(t).figure(in.command, &in.cardInput, nil)
	require.NoError(t, err, text)
	return figure
}

func TestBlockSaysWhereTimesStart(t *testing.T) {
	t.Parallel()
	for text, want := range map[string]bool{
		"cluster topics.csv brokers=6 disk=1TB":                                 true,
		"cluster topics.csv brokers=6 disk=4TB":                                 false,
		"cluster sizes.csv brokers=6 disk=2TB orders:throughput=50MB/s":         false,
		"cluster throughput=50MB/s replicas=3 brokers=6 disk=2TB disk.used=50%": false,
		"compare topics.csv brokers=6 disk=2TB --with retention=9d":             false,
	} {
		alt := drawBlockText(t, text).Cards[0].Alt()
		assert.Equal(t, want, strings.Contains(alt, "from empty disks"), "%s: %s", text, alt)
	}
}

func TestBlockKeepsThePeriodOfAGrowth(t *testing.T) {
	t.Parallel()
	for _, command := range []string{"size brokers=3", "simulate"} {
		text := command + " throughput=50kB/s retention=3d horizon=60d fields=growth growth="
		drawn, want := drawBlockText(t, text+"40%/year").Cards[0], drawBlockText(t, text+"90%/year").Cards[0]
		assert.Contains(t, drawn.Inputs, "growth 40%/year")
		state, _ := link.Parse(drawn.Fragment)
		edited, err := card.New(card.Source{State: state.With(fieldsKey, "growth"), View: drawn.View, Changes: link.Pairs{{Key: "growth", Value: "90%/year"}}})
		require.NoError(t, err)
		assert.Equal(t, want.Text(), edited.Text())
		assert.Contains(t, edited.Inputs, "growth 90%/year")
	}
}

func TestBlockVariesTopicsWithTheirOwnValues(t *testing.T) {
	t.Parallel()
	const topics = " a:throughput=5MB/s a:retention=7d b:throughput=5MB/s replicas=3 brokers=3 disk=8TB vary=retention:1d,3d"
	for text, want := range map[string]string{
		"cluster b:retention=5d": "11 %", // 864 GB
		"compare b:retention=5d": "11 %",
		"cluster":                "43 %", // a keeps its 7 days
	} {
		first := drawBlockText(t, text+topics).Cards[0]
		assert.Contains(t, plainSpaces(first.Text()), want, text)
		assert.True(t, first.Linked, first.Warnings)
	}
}

func TestBlockOfAVariedChangeIsInWords(t *testing.T) {
	t.Parallel()
	figure := drawBlockText(t, "compare brokers=6 disk=4TB disk.used=65% rf=3 --with new:throughput=3MB/s new:partitions=24 vary=new:retention:1d,7d")
	assert.Contains(t, figure.Markdown(card.Placement{Image: "a.svg"}), "\nRetention time (new):")
	assert.Equal(t, chart.Unknown, figure.Cards[0].Status, "it fits only if today's usage has stopped growing")
	assert.Equal(t, chart.Warning, figure.Cards[1].Status, "it exceeds the limit in any case")
	_, onPhone, _ := strings.Cut(figure.Cards[0].SVG(chart.Light), "id='bare'")
	assert.Contains(t, onPhone, ">Existing data<")
	assert.Contains(t, plainSpaces(onPhone), "New topic new (3 MB/s, 1 day")
}

func TestBlockAssumesWhatItsCommandDoes(t *testing.T) {
	t.Parallel()
	const text = "compare sizes.csv brokers=6 disk=2TB --with orders:retention=9d"
	assert.Equal(t, "Assumed: today=steady-state.", drawBlockText(t, text).Cards[0].Assumptions)
	assert.Empty(t, drawBlockText(t, text+" today=steady-state").Cards[0].Assumptions)
}

func TestBlockBetweenCRsIsNoticed(t *testing.T) {
	t.Parallel()
	assert.True(t, hasBlocksBetweenCRs("# Title\r```partsize\rsize\r```\r"))
	assert.False(t, hasBlocksBetweenCRs("````\r\n```partsize\r\nsize\r\n```\r\n````\r\n"))
}

func TestBlockKeepsAUnitWithItsValue(t *testing.T) {
	t.Parallel()
	for key, values := range map[string][]string{
		"retention": {"1d", "36 hours", "1 week"}, "a:throughput": {"5 MB/s", "100 Mbps", "1 TB/day"}, "disk.used": {"50 %", "70 %"}, "at": {"1 day", "2 days"},
	} {
		for _, comma := range []string{",", ", "} {
			vary := "vary=" + key + ":" + strings.Join(values, comma)
			text := "size brokers=3 " + vary + " a.csv"
			want := []string{"size", "brokers=3", "a.csv"}
			in, err := readBlockText(text)
			require.NoError(t, err, text)
			assert.Equal(t, values, in.vary.values)
			assert.Equal(t, want, in.command)

			own, command := cutCommand(strings.Fields(text))
			assert.Equal(t, []string{vary}, own)
			assert.Equal(t, want, command)
		}
	}
}

func TestBlockStatesTheResultBelowTheHeadline(t *testing.T) {
	t.Parallel()
	const plan = "size throughput=40MB/s rf=3 brokers=6 partitions=48 retention=9d"
	for command, want := range map[string]string{
		plan + " remote.storage.enable=true local.retention=12h":  "Remote storage: 104 TB.", // 40 MB/s × 30 d
		"simulate throughput=20MB/day segment.ms=7d retention=9d": "Records stay for up to 37 days",
	} {
		varied := drawBlockText(t, command+" vary=retention:9d,30d")
		assert.Contains(t, plainSpaces(varied.Markdown(card.Placement{Image: "a.svg"})), want)

		drawn := drawBlockText(t, command+" fields=retention").Cards[0]
		state, _ := link.Parse(drawn.Fragment)
		edited, err := card.New(card.Source{State: state.With(fieldsKey, "retention"), View: drawn.View, Changes: link.Pairs{{Key: "retention", Value: "30d"}}})
		require.NoError(t, err)
		assert.Contains(t, plainSpaces(edited.Note.String()), want)
	}
	assert.NotContains(t, drawBlockText(t, plan).Cards[0].Alt(), "Remote")
}

func TestBlockOfGrowingDisks(t *testing.T) {
	t.Parallel()
	const today = " brokers=4 disk=2TB disk.used=62 % rf=3 "
	varied := drawBlockText(t, "cluster"+today+"vary=disk.growth:5GB/day,10GB/day") // 760 GB are free
	assert.Contains(t, plainSpaces(varied.Cards[0].Text()), "152 days")
	assert.Contains(t, plainSpaces(varied.Cards[1].Text()), "76 days")

	growing := drawBlockText(t, "compare"+today+"disk.growth=5GB/day --with disk=3TB").Cards[0].Alt()
	assert.Regexp(t, `Today 62 %.*Full after 35[12] d.*41 % after the change`, plainSpaces(growing))
	assert.NotRegexp(t, "settles|steady|filling up|would reach", growing)
	assert.Contains(t, drawBlockText(t, "compare"+today+"--with disk=3TB").Cards[0].Alt(), "settles")
}

func TestBlockOfADashboardIsACalculator(t *testing.T) {
	t.Parallel()
	drawn := drawBlockText(t, "size brokers=6 disk=4TB disk.used=2.6TB disk.growth=15GB/day fields=disk.used,disk.growth").Cards[0]
	assert.Contains(t, plainSpaces(drawn.Alt()), "Full after 93 d")
	state, problems := link.Parse(drawn.Fragment)
	require.Empty(t, problems)
	for _, c := range []struct{ used, growth, want string }{
		{"2.6TB", "15GB/day", "full after 93 days.*Full after 93 d"},
		{"3 TB", "70 GB a week", "full after 100 days.*Full after 100 d"},
		{"25%", "5GB/day", "71 %.*Full after 600 d"},
		{"2TB", "0", `fits at 50 %\..*stays at`},
	} {
		entered := link.Pairs{{Key: "disk.used", Value: c.used}, {Key: "disk.growth", Value: c.growth}}
		edited, err := card.New(card.Source{State: state.With("fields", "disk.used,disk.growth"), Changes: entered})
		require.NoError(t, err, entered)
		assert.Regexp(t, c.want, plainSpaces(edited.Alt()))
	}
}

func TestBlockOfAnInstanceStartsFromToday(t *testing.T) {
	t.Parallel()
	const instance = "compare --service apsaramq retention=72h disk=2400GB today=steady-state "
	for _, today := range []string{"disk.used=1.7TB", "topic.size=1.7TB partitions=12"} {
		alt := plainSpaces(drawBlockText(t, instance+today+" --with retention=120h").Cards[0].Alt())
		assert.Contains(t, alt, "Today 71 %", today)
		assert.NotRegexp(t, `from empty|(From|after) \d d`, alt, today)
	}
}
