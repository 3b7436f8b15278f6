package notation_test

import (
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/internal/base/figure"
	"github.com/partsize/partsize/calc/internal/parse/notation"
	"github.com/partsize/partsize/calc/units"
)

func read(argument string) (notation.Reading, *units.FieldError) {
	name, text, _ := strings.Cut(argument, "=")
	return notation.Read(name, text)
}

// meaning is what all notations of a setting have in common.
func meaning(t *testing.T, r notation.Reading) []any {
	t.Helper()
	again, err := notation.Read(r.Key, r.Value)
	require.Nil(t, err, r.Pair)
	f := again.Figure
	if f.Divisor == 0 {
		return []any{r.Key, r.Value}
	}
	return []any{r.Key, f.Value, f.Divisor, f.Value != 0 && notation.FieldsOf(r.Key)[0].Quantity() == figure.Rate && f.CountsRecords()}
}

// sameMeaning lists forms after the setting that they mean. A form without a name has the setting's key.
var sameMeaning = map[string]string{
	"topic.produce=50MB/s": "50 MBytes/s|50 megabytes per second|400 Mbps|0.4 Gbit/s|400 megabits/sec|3 GB a minute|180 GB hourly|4.32 TB each day|" +
		"approx. 50 MB/s|≈50MBps|up to 50 MB/sec|50,0 MB/s|15 GB every 5 minutes|129.6 TB/mo|50 MB/s (average)|50 (MB/s)|5e7 B/s|**50 MB/s**|" +
		"50,000 msg/s × 1 KB|100k events/s * 500B|500B x 100000/s|4.32 TB of logs per day|50 MB/s sustained|50 MB/s total|５０ＭＢ／ｓ|٥٠MB/s|५० MB/s|" +
		"throughput=50MB/s|ingest_rate_mb_s=50|MB/s=50|writeMBPerSec=50|Ingress (Mbps)=400|daily_volume=4.32TB|tb_per_day=4.32|BytesInPerSec=50000000|" +
		"data per day=4.32 TB|daily_data_size_gb=4320|Bytes in (MB/s)=50|ingest_gb=180/hour|produce=50MB/s per topic",
	"topic.produce=25000/s": "25,000 msg/s|25 000 records/s|25'000/s|25_000 events/sec|25K TPS|25k rps|25 thousand/s|1.5M msgs/min|90 million rows an hour|" +
		"2.16B events/day|2.16bn messages daily|2,160,000,000/day|2.160.000.000 msg/d|25k+ orders/s|25000 log lines/sec|25 kmsg/s|25,000 req/s|2.5e4/s|" +
		"messages=2.16 billion/day|messages=2.16B/day|events_per_day=2160M|msgs_sec=25k|tps=25,000|messageRate=25000/s|k msgs/s=25|MessagesInPerSec=25000",
	"topic.produce=5000/s": "50,000 devices x 1 msg/10s|50k sensors × 1 message every 10 seconds|1 msg/10s x 50,000 devices|1 msg/10s * 50000|" +
		"6 msg/min per device x 50k devices|50,000 cars x 6 events per car per minute|50,000 meters x 1 msg/10s each|500 stores x 10 tills x 1/s|" +
		"messages=50,000 devices x 1 msg/10s|messages/s=50,000 devices x 1 msg/10s|messages/s=50,000 devices x 0.1|432M msg/24*3600s",
	"topic.produce=1MB/s": "50,000 devices x 1 msg/10s x 200B|50,000 devices x 200 bytes/10s|1000 hosts x 1 kB/s per host|1 kB/s/host x 1000 hosts|" +
		"200 x 5kB/s (per producer)|200 hosts x 5kB/s (each)|1MB/s (every weekday)|86.4 GB a day (daily)|MB/s=86400 (daily)|" +
		"50,000 devices x 200B every 10s|50,000 devices x 1 msg/10s x 0.2 kB",
	"produce=1MB/s":      "topic.produce=1 MB/s per partition|throughput=1MB/s/partition|throughput=1 MB/s (per partition)|MB/s per partition=1",
	"topic.peak=9MB/s":   "peak_throughput=9MB/s|peak=9 MB/s|Peak MB/s=9",
	"topic.peak.hours=4": "4h|peak_hours=4|peak duration=4 hours|peak_hours_per_day=4|topic_peak_hours=4",
	"record.value=1500": "1.5 kB|1,5KB|~1,500 bytes|1.5 kilobytes|1500-byte|1.5 KB/msg|1.5KB per message|1.5 KB avg|1.5 KB each|1.5kB messages|" +
		"avgMessageSizeBytes=1500|event_size_kb=1.5|bytes per record=1500|payload=1.5kB|MSG_SIZE=1500B|message_bytes=1500",
	"disk=24TB":            "12 x 2TB (per disk)|12 disks x 2TB (per disk)|12 x 2TB|12×2 TB|2TB * 12|12 disks x 2 TB|24 TB SSD|24 TB per broker|24 terabytes|disk_size_gb=24000|diskPerBrokerTB=24|storage per node=24TB",
	"retention.bytes=1GiB": "1024^3|2**30|1,073,741,824|1073741824L|1 GiB/partition|1073741824 (1 GiB)|retention=1GiB|retention_size_gib=1",
	"retention.ms=7d": "one week|a week|1wk|7-day|168 hrs|10,080 minutes|6 days, 24 hours|P7D|PT168H|604_800_000L|7L * 24 * 60 * 60 * 1000|6.048e8|7 (days)|" +
		"7 days (default)|retentionHours=168|retention_period_days=7|TTL=1w|days retained=7|RETENTION_MS=604800000|log.retention.days=7",
	"retention.ms=90d":              "3 months|3mo|P3M|retention_months=3",
	"retention.ms=-1":               "retention=-1|retention_days=-1|`-1` (forever)",
	"log.retention.hours=168":       "7 days|KAFKA_LOG_RETENTION_HOURS=168",
	"compression.ratio=0.25":        "4x|4×|x4|4:1|1:4|1/4|4 to 1|.25|0,25|~4x (zstd)|75% reduction|75 percent smaller|4x smaller|4-fold|compression_factor=4x|compression savings=75%|compression_savings_pct=75",
	"produce.growth=5%":             "+5%/month|5% per month|5 percent monthly|5% m/m|5% month-over-month|1.05x a month|monthly_growth=5|growth=5% MoM",
	"produce.growth=5.87%":          "100%/year|2x per year|100% p.a.|100% CAGR|annual_growth_rate=100%|growthYoY=100%|growth_pct_per_year=100",
	"max.disk.usage=80%":            "0.8|80|80 percent|<80%|80% full|target_utilization=0.8|max_disk_usage_pct=80|headroom=1.25x|headroom=20%",
	"partitions=1200":               "1,200|1.2k|1200 partitions|12 x 100|1200.0|Parts=1200|partitionCount=1200|# of partitions=1200|num_partitions=1200",
	"replication.factor=3":          "3x|x3|three|3 replicas|3 copies|3-way|replicas=3|RF=3|repl_factor=3",
	"topic.keys=38000000":           "38M|keys=38M|38 million keys|3.8 crore|unique_keys=38m|record.keys=38M total",
	"brokers=6":                     "6 brokers|nodes=6|cluster size=6|6 (m5.large)|broker_count=6|numberOfBrokers=6",
	"min.cleanable.dirty.ratio=0.5": "50%|0,5",
	"disk=1TB":                      "1TB (1000GB)|1TB (931GiB)|1TB (0.9TiB)",
	"retention.bytes=100GiB":        "107374182400 (100 GB)",
	"produce=10MB/s":                "10MB/s (900GB/day)",
	"survive=rack":                  "zone|Zone",
	"racks=3":                       "3 AZs|azs=3|availability_zones=3",
	"topic.size=40GiB":              "40G|current size=40Gi",
	"disk.price=0.08":               "$0.08|0,08 €",
}

func TestOneReading(t *testing.T) {
	for plain, forms := range sameMeaning {
		want, err := read(plain)
		require.Nil(t, err, plain)
		assert.Equal(t, plain, want.Key+"="+want.Value, "a plain setting stays as it is")
		for form := range strings.SplitSeq(forms, "|") {
			if !strings.Contains(form, "=") {
				form = want.Key + "=" + form
			}
			if got, err := read(form); assert.Nil(t, err, form) {
				assert.Equal(t, meaning(t, want), meaning(t, got), form)
				assert.Empty(t, got.Doubt, form)
			}
		}
	}
}

var offered = regexp.MustCompile(`[a-z.]+=[^\s;]+`)

func TestTwoReadings(t *testing.T) {
	for form, want := range map[string]string{
		"produce=1,250 MB/s":               "refused: produce=1250MB/s produce=1.25MB/s",
		"produce=1,125 MB/s":               "refused: produce=1125MB/s produce=1.1250MB/s",
		"produce=100M/day":                 "refused: produce=100000000msg/d produce=100MB/d",
		"produce=8Mb/s":                    "refused: produce=8Mbit/s produce=8MB/s",
		"throughput_mbps=8":                "refused: throughput=8Mbit/s throughput=8MB/s",
		"produce=15–30 MB/s":               "refused: produce=15MB/s produce=30MB/s",
		"produce=5k-10k msg/s":             "refused: produce=5000msg/s produce=10000msg/s",
		"throughput=100":                   "refused: throughput=100MB/s throughput=100msg/s",
		"payload=500B to 2KB":              "refused: record.value=500B record.value=2kB",
		"message.size=2":                   "refused: message.size=2B message.size=2kB",
		"disk=6 x 2T":                      "refused: disk=12TiB disk=12TB",
		"retention=7":                      "refused: retention=7d retention=7h",
		"retention=6M":                     "refused: retention=6min retention=180d",
		"partitions=3.000":                 "refused: partitions=3 partitions=3000",
		"compression=3-5x":                 "refused: compression=3:1 compression=5:1",
		"growth=40%":                       "refused: growth=40%/month growth=40%/year",
		"produce=10.000 msg/s":             "produce=10msg/s produce=10000msg/s",
		"produce=10B/day":                  "produce=10bytes/d produce=10000000000msg/d",
		"produce=50k/s":                    "produce=50000msg/s produce=50kB/s",
		"produce=8mbps":                    "produce=8Mbit/s produce=8MB/s",
		"disk=2,000 GB":                    "disk=2000GB disk=2GB",
		"disk=2Tb":                         "disk=2TB disk=0.25TB",
		"retention.ms=7":                   "retention.ms=7ms retention.ms=7d",
		"compression=70%":                  "compression.ratio=0.7 compression.ratio=0.3",
		"compression=1.5":                  "compression.ratio=150% compression.ratio=1.5:1",
		"compression=4":                    "compression.ratio=4:1 compression.ratio=0.04",
		"retention.ms=7d (-1 in prod)":     "refused: retention.ms=7d retention.ms=-1",
		"retention.ms=7d (30d in prod)":    "refused: retention.ms=7d retention.ms=30d",
		"retention_days=7 (prod: forever)": "refused: retention.ms=7d retention.ms=forever",
		"produce=1MB/s (peak 5 MB/s)":      "refused: produce=1MB/s produce=5MB/s",
		"disk=4TB (3TB usable)":            "refused: disk=4TB disk=3TB",
		"produce=1MB/s (x3 in May)":        "produce=1MB/s",
		"headroom=10% (30% in prod)":       "refused: max.disk.usage=90% max.disk.usage=70%",
		"disk=1TB (900GB usable)":          "refused: disk=1TB disk=900GB",
		"disk=1.05TB (1TB usable)":         "refused: disk=1.05TB disk=1TB",
		"retention.ms=7d (max.30d)":        "refused: retention.ms=7d retention.ms=30d",
		"retention.ms=7d (dev,30d prod)":   "refused: retention.ms=7d retention.ms=30d",
	} {
		r, err := read(form)
		both, prefix := offered.FindAllString(r.Doubt, -1), ""
		if err != nil {
			both, prefix = offered.FindAllString(err.Hint, -1), "refused: "
		}
		assert.Equal(t, want, prefix+strings.Join(both, " "), form)
		for i, hint := range both {
			followed, problem := read(hint)
			require.Nil(t, problem, hint)
			assert.Empty(t, followed.Doubt, hint)
			if i == 0 && err == nil {
				assert.Equal(t, meaning(t, followed), meaning(t, r), form)
			}
		}
	}
}

func TestNoReading(t *testing.T) {
	for _, form := range []string{
		"produce=2 milions/day", "produce=5 MBs/s", "produce=5 Mo/s", "produce=5 batches/s", "produce=5 megabites/s", "produce=1MB/s x 7 days",
		"throughput=5MB/s per broker", "throughput_per_broker=5MB/s", "read_throughput=5MB/s", "MB/s=10k", "disk=3 brokers x 2TB", "disk=30 TB total",
		"disk=4TB, 500GB", "disk=2TB/disk", "storage=6TB", "retention.bytes=1TB per topic", "max.size=1MB", "retention=5 business days",
		"max.disk.usage=30% free", "headroom=100%", "buffer.size=32", "compression=zstd", "annual_growth=0.2", "partitions=4 per broker", "name=a",
		"produce=1 msg/10s per device", "produce=2/s per device x 1kB", "produce=50 stores x 1 msg/s per till", "produce=1 msg/10s x 7 days",
		"produce=5 msg/s x 200 bytes (each host)", "produce=50 stores x 1/s (per till)",
		"produce=1000/s x 2k logs", "retention.m=604800000", "retention.s=604800000",
	} {
		if r, err := read(form); assert.NotNil(t, err, "%s is read as %v", form, r.Pair) && err.Problem != core.ProblemUnknownSetting {
			assert.NotEmpty(t, err.WayOut(), form)
		}
	}
}

// FuzzRead checks that the plain notation of a setting has the value of the text.
func FuzzRead(f *testing.F) {
	for plain, forms := range sameMeaning {
		key, _, _ := strings.Cut(plain, "=")
		for form := range strings.SplitSeq(forms, "|") {
			if name, text, named := strings.Cut(form, "="); named {
				f.Add(name, text)
			} else {
				f.Add(key, form)
			}
		}
	}
	f.Fuzz(func(t *testing.T, name, text string) {
		r, err := notation.Read(name, text)
		if err != nil {
			require.NotEmpty(t, err.Problem)
			require.Less(t, len(err.Error()), 2000)
			return
		}
		if plain := meaning(t, r); r.Figure.Divisor != 0 && r.Key != "max.disk.usage" {
			require.Equal(t, []any{r.Figure.Value, r.Figure.Divisor}, plain[1:3], r.Value)
		}
	})
}
