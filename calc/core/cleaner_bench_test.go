package core

import "testing"

// BenchmarkCompacted simulates 1 MiB/s of 1 KiB records with Kafka's defaults.
func BenchmarkCompacted(b *testing.B) {
	for _, horizon := range []string{"30d", "365d"} {
		for _, keys := range []struct{ name, count, distribution, tombstones string }{
			{"million", "1000000", "uniform", "0%"},
			{"million-zipf", "1000000", "zipf", "0%"},
			{"million-tombstones", "1000000", "uniform", "5%"},
			{"billion", "1000000000", "uniform", "0%"},
			{"billion-zipf", "1000000000", "zipf", "0%"},
			{"unique", "1", "unique", "0%"},
		} {
			s := scenario(b, "cleanup.policy", "compact", "record.key", "16", "horizon", horizon,
				"record.keys", keys.count, "record.keys.distribution", keys.distribution, "record.tombstones", keys.tombstones)
			b.Run(horizon+"/"+keys.name, func(b *testing.B) {
				b.ReportAllocs()
				var a Answer
				for b.Loop() {
					a = Run(s)
				}
				b.ReportMetric(float64(a.Timeline.Counts().Cleanings), "cleanings")
				b.ReportMetric(float64(a.Timeline.Counts().Events), "events")
			})
		}
	}
}
