package kafkaconf

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"

	"github.com/partsize/partsize/calc/units"
)

// export writes a header and two rows.
func export(header, first, second string) string {
	return header + "\n2026-04-14 00:00:00," + first + "\n2026-04-14 01:00:00," + second + "\n"
}

// Every export means 2 MB/s for one hour, and then 1 MB/s for one hour. A reading that may be wrong has a notice.
func TestSeriesExports(t *testing.T) {
	t.Parallel()
	want := []Piece{{0, units.Hour, 7_200_000_000}, {units.Hour, units.Hour, 3_600_000_000}}
	const third = "2026-04-14 02:00:00,"
	for _, c := range []struct{ name, text, notice string }{
		{"Grafana", "\ufeffsep=,\r\n" + export(`"Time","inbound"`, "2 MB/s", "1000 kB/s"), ""},
		{"Grafana, bits", export(`"Time","inbound"`, "16 Mb/s", "8000 kb/s"), "read as bits"},
		{"Grafana, unit without a period", export("Time,BytesInPerSec", "2 MB", "1 MB"), ""},
		{"Grafana, short numbers", export("Time,bytes/s", "2 Mil", "1000 K"), ""},
		{"Grafana, rows of one series", "Series;Time;Value\norders;2026-04-14T00:00:00+02:00;2 MBps\norders;2026-04-14T01:00:00+02:00;1 MBps\n", ""},
		{"PromQL rate", export(`Time,"sum(rate(kafka_server_brokertopicmetrics_bytesin_total{topic=""out""}[5m]))"`, "2e6", "1e6"), ""},
		{"PromQL increase", export("Time,increase(kafka_bytesin_total[5m])", "6e8", "3e8"), "amount per 5 min"},
		{"counter", export("time,kafka_server_brokertopicmetrics_bytesin_total", "1e15", "1000007200000000") + third + "1000010800000000", "cumulative counter"},
		{"metric in a column", "name,timestamp,values\nbytesin_total,1776124800,5\nbytesin_total,1776128400,7200000005\nbytesin_total,1776132000,10800000005", "cumulative counter"},
		{"CloudWatch", "Id,m1\nStatusCode,Complete\nMessages,\nFull label,AWS/Kafka Topic:read-model BytesInPerSec\nLabel,trips\n2026/04/14 00:00:00,2000000\n2026/04/14 01:00:00,1000000\n", ""},
		{"sums", export("Time,IncomingBytes (Sum)", "7200000000", "3600000000"), "sum per interval"},
		{"sums by name", export("Time,GB/interval", "7.2", "3.6"), "sum per interval"},
		{"per 5 minutes", export("Time,MB per 5 min", "600", "300"), ""},
		{"no period", export("Time,bytes", "2000000", "1000000"), "read per second"},
		{"bits in the header", export("Time,Mb/s", "16", "8"), "read as bits"},
		{"lower case", export("time,mb_per_sec", "2", "1"), "read as bytes"},
		{"scaled", export("Time,BytesInPerSec (MB)", "2", "1"), ""},
		{"reads first", export("Time,BytesOutPerSec,BytesInPerSec", "9,2000000", "9,1000000"), "only column 'BytesInPerSec'"},
		{"replication first", export("Time,replicationbytesinpersec,messagesinpersec,bytesinpersec", "9,9,2e6", "9,9,1e6"), "only column 'bytesinpersec'"},
		{"units in cells, reads first", export("Time,egress,ingress", "9 MB/s,2 MB/s", "9 MB/s,1 MB/s"), "only column 'ingress'"},
		{"maximum first", export("Time,Max MB/s,Average MB/s", "9,2", "9,1"), "only column 'Average MB/s'"},
		{"titles", "Traffic report\nDate,2026-04-14\nPeriod,3600\n,\n" + export("Time,MB/s", "2", "1"), "3 title lines"},
		{"a row of units", export("Time,inbound\n,MB/s", "2", "1"), ""},
		{"prompts", "$ cat traffic.csv\n" + export("Time,MB/s", "2", "1") + "kafka@host:~$ \n", ""},
		{"Markdown", "| time | MB/s |\n|---|---|\n| 0h | 2 |\n| 1h | 1 |\n", ""},
		{"thousands", "time\tbytes/s\n0h\t2,000,000\n1h\t1,000,000\n", ""},
		{"thousands, German", "Zeit;kB/s\n14.04.2026 00:00;2.000,0\n14.04.2026 01:00;1.000\n", ""},
		{"thousands, French", "time;bytes/s\n0h;2\u202f000\u202f000\n1h;1\u00a0000\u00a0000,0\n", ""},
		{"thousands, Swiss and Indian", "time\tbytes/s\n0h\t2'000'000\n1h\t10,00,000\n", ""},
		{"thousands, quoted", export("time,kB/s", `"2,000"`, `"1,000"`), "thousands separator"},
		{"hours", "hour,MB/s\n0,2\n1,1\n", ""},
		{"minutes", "Elapsed time (min),MB/s\n0,2\n60,1\n", ""},
		{"American", "Time,MB/s\n4/14/2026 11:00:00 AM,2\n4/14/2026 12:00:00 PM,1\n", ""},
		{"day first", "Time,MB/s\n01/04/2026 23:00,2\n02/04/2026 00:00,1\n", "day first"},
		{"month first", "Time,MB/s\n04/01/26 23:00,2\n04/02/26 00:00,1\n", "month first"},
		{"month names", "Time,MB/s\n\"Apr 14, 2026 @ 00:00:00.000\",2\n\"Apr 14, 2026 @ 01:00:00.000\",1\n", ""},
		{"date and time", "Date,Time,MB/s\n2026-04-14,23:00,2\n2026-04-15,00:00,1\n", ""},
		{"past midnight", "Time,MB/s\n23:00,2\n00:00,1\n", "next day"},
		{"compact dates", "Time,MB/s\n202604142300,2\n202604150000,1\n", ""},
		{"spreadsheet dates", "Time,MB/s\n46126,2\n46126.0416667,1\n", "spreadsheet dates"},
		{"index column", ",when,MB/s\n0,2026-04-14 00:00:00 +0000 UTC,2\n1,2026-04-14 03:00:00 GMT+2,1\n", ""},
		{"UTF-16 without a mark", wide(export("Time,MB/s", "2", "1")), ""},
	} {
		t.Run(c.name, func(t *testing.T) {
			assert.Equal(t, FormatSeries, Detect([]byte(c.text), ""))
			s := readSeries(t, c.text)
			assert.Equal(t, BytesPerSecond, s.Unit)
			assert.Equal(t, want, s.Pieces)
			if c.notice == "" {
				assert.Empty(t, s.Notices)
			}
			assert.Contains(t, texts(s.Notices), c.notice)
		})
	}
}

func TestSeriesCounterRestart(t *testing.T) {
	t.Parallel()
	s := readSeries(t, "time,MessagesInPerSec.Count\n0h,5000\n1h,5700\n2h,300\n3h,400\n")
	assert.Equal(t, []Piece{{0, units.Hour, 700}, {units.Hour, units.Hour, 300}, {2 * units.Hour, units.Hour, 100}}, s.Pieces)
	assert.Contains(t, texts(s.Notices), "line 4: the counter decreases")
}

func TestSeriesAmbiguous(t *testing.T) {
	t.Parallel()
	for text, want := range map[string]string{
		"time\tbytes/s\n0\t850,000\n60\t64,500\n":             "line 2: '850,000' is ambiguous",
		"time;bytes/s\n0;850.000\n60;64.500\n":                "thousands separator or a decimal separator",
		export("time,bytes/s", "850,000", "1,5"):              "more cells than the header",
		export("time,kb/s", "1", "2"):                         "bits or bytes",
		export("time,MBPS", "1", "2"):                         "bits or bytes",
		export("time,x", "1 mb/s", "2 mb/s"):                  "bits or bytes",
		export("time,BytesOutPerSec", "1", "2"):               "does not measure write throughput",
		export("time,log size (bytes)", "1", "2"):             "does not measure write throughput",
		export("time,bytes/record", "1", "2"):                 "is a size, not a rate",
		export("time,GB/month", "1", "2"):                     "no fixed length",
		export("time,rate(bytesin_total[1m])/1024", "1", "2"): "is a formula",
		export("time,kafka_bytesin_total", "5", "4"):          "named like a cumulative counter",
		"time,bytes\n0,10\n60,20\n120,35\n180,40\n":           "may be a cumulative counter",
		"time,topic,bytes/s\n0,a,1\n0,b,2\n60,a,1\n60,b,2\n":  "several series",
		"day,GB\n1,8\n2,7\n":                                  "a rate or a sum per interval",
		"month,MB/s\n1,5\n2,6\n":                              "no fixed length",
		"time,MB/s\n04/14 00:00,1\n04/14 01:00,2\n":           "it has no time",
		"time,MB/s\n0,1\n60,1\n120,x\n180,y\n240,z\n":         "3 of 5 rows could not be read",
		"time,rate\n0,5\n60,6\n":                              "column 'rate' has no unit",
		"time,rate\n0,5 apples\n60,6\n":                       "column 'rate' has no unit",
		"ssl.key.password=hunter2\nhunter2\nlog.dirs=/a,/b\n": "no row has both a time and a rate",
	} {
		_, err := ReadSeries(strings.NewReader(text), SeriesOptions{})
		if assert.ErrorIs(t, err, ErrSeries, text) {
			assert.ErrorContains(t, err, want)
			assert.NotContains(t, err.Error(), "hunter2")
		}
	}
}

func TestSeriesUnitInTheCells(t *testing.T) {
	t.Parallel()
	s := readSeries(t, "time,rate\n0,\n60,1 MiB/s\n120,512KiB/s\n180,1024\n")
	assert.Equal(t, int64(60<<20+60<<19+60*1024<<20), s.Total())
	assert.Contains(t, texts(s.Notices), "line 5: '1024' has no unit")
	s = readSeries(t, "time;rate\n0;5 records/s\n60;2,5 records/s\n")
	assert.Equal(t, RecordsPerSecond, s.Unit)
	assert.Equal(t, int64(450), s.Total())
}

// The first thousand rows have one date, so the order of day and month is decided later.
func TestSeriesDateOrderAfterTheSample(t *testing.T) {
	t.Parallel()
	start := time.Date(2026, 4, 1, 0, 0, 0, 0, time.UTC)
	for _, layout := range []string{"02/01/2006 15:04", "01/02/2006 15:04"} {
		var b strings.Builder
		b.WriteString("time,bytes/s\n")
		for i := range 3 * 24 * 60 {
			fmt.Fprintf(&b, "%s,1\n", start.Add(time.Duration(i)*time.Minute).Format(layout))
		}
		s := readSeries(t, b.String())
		assert.Equal(t, 3*units.Day, s.Length(), layout)
		assert.Equal(t, units.Millis(start.UnixMilli()), s.Epoch, layout)
	}
}
