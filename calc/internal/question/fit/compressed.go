package fit

import (
	"strings"

	"github.com/partsize/partsize/calc/conf"
	"github.com/partsize/partsize/calc/internal/base/intmath"
	"github.com/partsize/partsize/calc/internal/cluster"
	"github.com/partsize/partsize/calc/units"
)

// CompressedTopic has a throughput in bytes beside a compression ratio, which does not reduce it.
type CompressedTopic struct {
	Name    string
	Written string // the throughput
	// SizesRecords reports that the ratio also decides the size of the records that compaction keeps, so it must stay.
	SizesRecords bool
	// OnDisk sets the throughput and its daily peak to those after compression. It names no topic.
	OnDisk conf.Edits
}

// Compressed returns the topics whose throughput may have been meant before compression.
func Compressed(all *cluster.Description) (topics []CompressedTopic) {
	for i := range all.Topics {
		t := &all.Topics[i]
		if !cluster.HasStatedBytes(t) {
			continue
		}
		in := all.TopicInput(t)
		if !in.IsSet(conf.CompressionRatio) {
			continue
		}
		record := RecordOf(in)
		if record.Compressed >= record.Plain {
			continue
		}
		compress := func(rate units.Rate) string {
			size, period, _ := strings.Cut(rate.ShortText(), "/")
			amount, _ := units.ParseBytes(size) // it has just been formatted
			onDisk := units.Bytes(intmath.MulDivUp(int64(amount), record.Compressed, record.Plain))
			return UnitsOfText(size).SettingUp(onDisk) + "/" + period
		}
		topic := CompressedTopic{Name: t.Name, Written: t.Produce.ShortText(), SizesRecords: cluster.LogOf(all, t).Compact}
		topic.OnDisk = conf.Edits{conf.TopicProduce.ToText(compress(t.Produce))}
		if peak, _ := DailyPeakOf(in); !peak.Zero() && !peak.Records() {
			topic.OnDisk = append(topic.OnDisk, conf.TopicPeak.ToText(compress(peak)))
		}
		topics = append(topics, topic)
	}
	return topics
}
