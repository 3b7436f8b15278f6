package main

import (
	"fmt"
	"math/rand/v2"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/calc/answer"
	"github.com/partsize/partsize/calc/card"
	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/link"
	"github.com/partsize/partsize/cmd/internal/testsize"
)

// figureForms are commands whose values in capitals are drawn. A star marks an argument that is a field.
var figureForms = []string{
	"compare brokers=6 disk=DISK *disk.used=USED replicas=3 today=steady-state --with *new:throughput=RATE *new:retention=DAYS new:partitions=24",
	"size *throughput=RATE *retention=DAYS partitions=12 replicas=3 *brokers=COUNT volumes=2",
	"simulate server.properties *throughput=RATE *partitions=COUNT replicas=3 brokers=6 *disk=DISK",
	"check --service ibm *retention.bytes=LIMIT segment.bytes=512MB *partitions=COUNT storage=2TB",
	"compare topics.csv brokers=6 disk=8TB --with *throughput=FACTOR *clicks:retention=DAYS *disk=DISK",
	"compare sizes.csv brokers=6 disk=4TB --with *retention=DAYS *brokers=COUNT",
	"compare topics.csv brokers=6 disk=8TB disk.used=60% replicas=3 --with *orders:throughput=FACTOR",
	"compare throughput=5MB/s retention=3d partitions=24 replicas=3 brokers=6 volumes=2 disk=1TB --with *throughput=RATE *disk=DISK",
	"compare brokers=6 disk=4TB disk.used=USED replicas=3 retention=3d --with *retention=DAYS *throughput=FACTOR",
	"compare topics.csv brokers=6 disk=8TB --with *throughput=FACTOR --for disk",
	"cluster *orders:throughput=RATE clicks:throughput=1MB/s *retention=DAYS replicas=3 brokers=6 racks=3 survive=broker *disk=DISK",
	"size *throughput=RATE replicas=3 *brokers=COUNT *disk=DISK --for retention",
	"compare brokers=8 disk=4TB disk.used=USED replicas=3 --with *throughput=FACTOR --for disk",
	"cluster topics.csv *brokers=COUNT *disk=DISK log.dirs=2 *orders:retention=DAYS",
	"size topics.csv *disk=DISK headroom=30%",
	"simulate *produce=RATE *retention=DAYS *segment.ms=DAYS",
	"check --service msk *throughput=RATE *retention=DAYS partitions=12 brokers=6 *disk=DISK",
	"check throughput=1MB/s remote.storage.enable=true local.retention.ms=1d *retention=DAYS *__remote_log_metadata:retention.ms=DAYS",
	"compare throughput=13MB/s retention=2d partitions=24 replicas=3 brokers=3 log.dirs=/a,/b,/c disk=3x1TB --with log.dirs=/a,/b *brokers=COUNT",
	"compare throughput=13MB/s retention=2d partitions=72 replicas=3 brokers=3 log.dirs=3 disk=3TB --with *log.dirs=COUNT",
	"compare two-disks.properties throughput=13MB/s partitions=24 replicas=3 brokers=3 disk=4TB --with volumes=3 *retention=DAYS",
	"compare throughput=13MB/s retention=3d partitions=72 replicas=3 brokers=3 log.dirs=2 disk=4TB --with *volumes=COUNT",
	"compare a:throughput=2MB/s b:throughput=6MB/s c:throughput=1MB/s c:retention=20d retention=1d partitions=12 replicas=3 brokers=6 disk=3TB " +
		"--with a:retention=7d b:retention=7d *brokers=COUNT --for retention",
	"compare brokers=6 disk=8TB disk.used=60% replicas=3 retention=7d throughput=15MB/s clicks:throughput=4MB/s --with throughput=18MB/s *retention=DAYS",
}

func drawValues(random *rand.Rand, text string) string {
	number := func(low, high int, unit string) string { return strconv.Itoa(low+random.IntN(high-low+1)) + unit }
	return strings.NewReplacer(
		"RATE", number(2, 20, "MB/s"), "DAYS", number(2, 9, "d"), "DISK", number(2, 8, "TB"), "USED", number(35, 70, "%"),
		"COUNT", strconv.Itoa(3*(2+random.IntN(3))), "FACTOR", number(2, 5, "x"), "LIMIT", number(10, 400, "GB"),
		"GROWTH", number(1, 30, "GB/day"), "SIZE", number(900, 1900, "GB"),
	).Replace(text)
}

// figureFolder returns a terminal that has the files of [figureForms].
func figureFolder(t *testing.T) *terminal {
	dir := t.TempDir()
	for name, text := range map[string]string{
		"topics.csv":           "topic,partitions,replicas,throughput,retention\norders,24,3,10MB/s,3d\nclicks,18,3,4MB/s,1d\n",
		"sizes.csv":            "topic,partitions,replicas,topic.size,retention\norders,24,3,9TB,3d\nclicks,18,3,2TB,1d\n",
		"two-disks.properties": "log.retention.hours=72\nlog.dirs=/a,/b\n",
		"server.properties":    "log.retention.hours=48\nlog.segment.bytes=536870912\n",
	} {
		require.NoError(t, os.WriteFile(filepath.Join(dir, name), []byte(text), 0o644))
	}
	return &terminal{folder: folderOf(filepath.Join(dir, "a.md"))}
}

func briefOfCommand(t *testing.T, term *terminal, words []string) answer.Brief {
	c, err := findCommand(words[0])
	require.NoError(t, err)
	q, err := c.inquire(term, words[1:])
	require.NoError(t, err)
	a, err := q.answer()
	require.NoError(t, err, words)
	return a.Brief()
}

func plainSpaces(text string) string { return strings.Join(strings.Fields(text), " ") }

// verdictIn returns a headline without its aside. That may be another reading of an argument, which a link has already settled.
func verdictIn(headline string) string {
	verdict, _, _ := strings.Cut(plainSpaces(headline), ";")
	return verdict
}

// A figure has the headline of its command. So has its link after each edit of a field, and the command accepts each fix.
func TestFigureAgreesWithItsCommand(t *testing.T) {
	t.Parallel()
	for n := range testsize.Pick(5, 2*len(figureForms)) {
		t.Run(strconv.Itoa(n), func(t *testing.T) {
			term, random := figureFolder(t), rand.New(rand.NewPCG(1, uint64(n)))
			form := strings.Fields(figureForms[n%len(figureForms)])
			var words, names []string
			for _, word := range form {
				argument, isField := strings.CutPrefix(drawValues(random, word), "*")
				words = append(words, argument)
				if name, _, _ := strings.Cut(argument, "="); isField {
					names = append(names, name)
				}
			}
			figure, _, err := term.commandFigure(words, &cardInput{fields: strings.Join(names, ",")})
			require.NoError(t, err, words)
			drawn := figure.Cards[0]
			assert.Equal(t, plainSpaces(briefOfCommand(t, term, words).Headline), plainSpaces(drawn.Headline.String()), words)
			assert.NotContains(t, drawn.Fragment, fieldsKey)

			state, _ := link.Parse(drawn.Fragment)
			source := card.Source{State: state.With(fieldsKey, strings.Join(names, ",")), View: drawn.View}
			fields, _ := drawn.Fields()
			for i, f := range fields {
				at := slices.IndexFunc(form, func(word string) bool { return strings.HasPrefix(word, "*"+f.Name+"=") })
				assert.Equal(t, words[at], f.Name+"="+f.Value)
				words[at] = drawValues(random, form[at][1:])
				source.Changes = append(source.Changes, core.Pair{Key: f.Name, Value: strings.TrimPrefix(words[at], f.Name+"=")})
				edited, err := card.New(source)
				require.NoError(t, err, words)
				assert.Equal(t, verdictIn(briefOfCommand(t, term, words).Headline), verdictIn(edited.Headline.String()), words)

				now, _ := edited.Fields()
				if fix, _ := now[i].Fix(); fix != "" {
					fixed := briefOfCommand(t, term, slices.Replace(slices.Clone(words), at, at+1, f.Name+"="+fix))
					assert.True(t, fixed.Status == answer.StatusOK || fixed.Status == answer.StatusUnknown && fixed.IfSteady, "%s: %s", words, fixed.Headline)
					assert.NotContains(t, fixed.Headline, "deletes", words)
				}
			}
		})
	}
}

func TestFixOfAField(t *testing.T) {
	t.Parallel()
	// 15 % of 24 TB are free. That is 1.98 MB/s for 7 days, or 4.6 days of 3 MB/s.
	const request = "compare brokers=6 disk=4TB disk.used=65% replicas=3 --with new:retention=7d new:partitions=24 "
	cases := []struct{ command, field, fix string }{
		{request + "new:throughput=3MB/s", "new:retention", "4d"},
		{"compare topics.csv brokers=6 disk=4TB --with throughput=3x", "orders:retention", ""}, // less than today's would delete records
		{request + "new:throughput=3MB/s", "new:throughput", "1.9MB/s"},
		{request + "new:throughput=3MB/s", "disk", "4.5TB"}, // 3.51 TB and a segment of each replica
		{request + "new:throughput=3MB/s", "new:replicas", ""},
		{request + "new:throughput=1MB/s", "new:retention", ""},
		{"compare topics.csv brokers=6 disk=4TB --with orders:retention=10d", "orders:retention", "6d"},
		{"compare brokers=6 disk=4TB disk.used=65% replicas=3 retention=3d --with throughput=2x", "retention", ""},
		{"cluster sizes.csv brokers=6 disk=2TB", "orders:retention", ""},
		{"simulate topic.size=11TB retention=3d partitions=12 replicas=3 brokers=6 disk=2TB", "retention", ""},
	}
	for _, c := range cases[:testsize.Pick(2, len(cases))] {
		figure, _, err := figureFolder(t).commandFigure(strings.Fields(c.command), &cardInput{fields: c.field})
		require.NoError(t, err, c)
		fields, _ := figure.Cards[0].Fields()
		fix, _ := fields[0].Fix()
		assert.Equal(t, c.fix, fix, c)
	}
}

func TestFieldsOfTooManyTopics(t *testing.T) {
	testsize.Slow(t)
	t.Parallel()
	table := []byte("topic,partitions,throughput,retention\n")
	for i := range 400 {
		table = fmt.Appendf(table, "%s-%d,1,1kB/s,1d\n", strings.Repeat("long", 45), i)
	}
	name := filepath.Join(t.TempDir(), "topics.csv")
	require.NoError(t, os.WriteFile(name, table, 0o644))
	_, _, err := new(terminal).commandFigure([]string{"cluster", name, "brokers=3", "disk=1TB"}, &cardInput{fields: "brokers"})
	require.Error(t, err)
	assert.Regexp(t, `400 topics do not fit.*vary=`, err.Error())
}
