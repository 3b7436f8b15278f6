package fit

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"github.com/partsize/partsize/calc"
	"github.com/partsize/partsize/calc/internal/base/intmath"
	"github.com/partsize/partsize/calc/internal/base/textfmt"
	"github.com/partsize/partsize/calc/internal/model/cluster"
	"github.com/partsize/partsize/calc/internal/model/measured"
	"github.com/partsize/partsize/calc/internal/model/usage"
	"github.com/partsize/partsize/calc/internal/output/format"
	"github.com/partsize/partsize/calc/placement"
)

// This file repeats the input in words, so that a wrong value shows at once.

// Topics describes some topics, such as "50 MB/s for 3 d, 24 partitions × 3 replicas". The throughput is their total.
func Topics(topics ...calc.Input) string {
	var total calc.Bytes // per day
	var rate calc.Rate
	var partitions int64
	units, complete := format.Decimal, true
	for _, in := range topics {
		n, _ := strconv.ParseInt(strings.TrimSpace(in.Get("partitions")), 10, 64) // the input has been validated
		text, given := in.Given("topic.produce")
		if rate, _ = calc.ParseRate(text); !given {
			text, given = in.Given("produce")
			rate, _ = calc.ParseRate(text)
			rate = rate.Scaled(max(n, 1), 1)
		}
		if strings.Contains(text, "iB") {
			units = format.Binary
		}
		partitions, complete = intmath.Add(partitions, n), complete && given && !rate.Records()
		total = intmath.Add(total, calc.Bytes(measured.Over(calc.Bytes(rate.Amount()), rate.Per())))
	}
	throughput, copies := measured.PerDay(total).Text(units), textfmt.Count(partitions, "partition", "partitions")
	switch {
	case len(topics) != 1 && complete:
		return fmt.Sprintf("%s with %s in total, %s", textfmt.Count(len(topics), "topic", "topics"), throughput, copies)
	case len(topics) != 1:
		return textfmt.Count(len(topics), "topic", "topics") + ", " + copies
	}
	in := topics[0]
	kept := retention(in)
	switch {
	case in.IsSet("produce.series"):
		throughput = "A varying throughput"
	case !complete && !rate.Records() && strings.HasPrefix(kept, "for"):
		throughput = "A topic that keeps data"
	case !complete && !rate.Records():
		throughput, kept = "A topic", strings.Replace(kept, "into a compacted topic", "with compaction", 1)
	case rate.Records():
		throughput = rate.Decimal()
	case strings.HasSuffix(in.Get("topic.produce"), "/d") && !in.IsSet("partition.size") && !in.IsSet("topic.size"):
		throughput = units.Size(total) + "/d"
	}
	replicas, _ := strconv.Atoi(strings.TrimSpace(in.Get("replication.factor")))
	return fmt.Sprintf("%s %s, %s × %s", throughput, kept, copies, textfmt.Count(replicas, "replica", "replicas"))
}

// retention describes how long a topic keeps its records.
func retention(in calc.Input) string {
	policy := strings.ToLower(in.Get("cleanup.policy"))
	if strings.Contains(policy, "compact") && !strings.Contains(policy, "delete") {
		return "into a compacted topic"
	}
	var parts []string
	size, err := calc.ParseBytes(in.Get("retention.bytes"))
	limited := err == nil && size >= 0
	if ms, err := calc.ParseMillis(in.Get("retention.ms")); err == nil && ms >= 0 && (!limited || in.IsSet("retention.ms")) {
		if parts = []string{fmt.Sprintf("for %s", format.Duration(ms))}; limited {
			parts[0] = fmt.Sprintf("for up to %s", format.Duration(ms))
		}
	}
	if limited {
		parts = append(parts, fmt.Sprintf("with retention.bytes=%s", size.ShortText()))
	}
	text := cmp.Or(strings.Join(parts, " "), "for an unlimited time")
	if local, err := calc.ParseMillis(in.Get("local.retention.ms")); err == nil && local >= 0 && strings.EqualFold(in.Get("remote.storage.enable"), "true") {
		text += " " + fmt.Sprintf("(%s on the brokers)", format.Duration(local))
	}
	return text
}

// Inputs returns the input of each topic of a description.
func Inputs(d *cluster.Description) (all []calc.Input) {
	for i := range d.Topics {
		all = append(all, slices.Repeat([]calc.Input{cluster.InputOf(d, &d.Topics[i])}, max(d.Topics[i].Count, 1))...)
	}
	return all
}

func hasSeveralDirs(b placement.BrokerSpec) bool { return len(b.Dirs) > 1 }

// Brokers continues the words of [Topics], such as ", on 6 brokers in 3 racks with 2 TB each".
func Brokers(c usage.Cluster, units format.Units) string {
	if len(c.Brokers) == 0 {
		return ""
	}
	text := ", " + fmt.Sprintf("on %s", textfmt.Count(len(c.Brokers), "broker", "brokers"))
	if racks := len(c.Racks()); racks > 1 {
		text += " " + fmt.Sprintf("in %d racks", racks)
	}
	first := c.Brokers[0].Dirs
	switch {
	case slices.ContainsFunc(c.Brokers, func(b placement.BrokerSpec) bool {
		return len(b.Dirs) != len(first) || slices.ContainsFunc(b.Dirs, func(d placement.DirSpec) bool { return d.Size != first[0].Size })
	}):
		return text
	case len(first) > 1 && first[0].Size > 0:
		return text + " " + fmt.Sprintf("with %d log directories of %s", len(first), units.Size(first[0].Size))
	case len(first) > 1:
		return text + " " + fmt.Sprintf("with %d log directories", len(first))
	case len(first) == 1 && first[0].Size > 0:
		return text + " " + fmt.Sprintf("with %s", units.Size(first[0].Size))
	}
	return text
}

// Between formats a time that is only known to lie in an interval, in whole units, such as "16 to 19 h" or "about 5 d".
func Between(from, to calc.Millis) string {
	unit, name := calc.Minute, "min"
	if from >= 4*calc.Day {
		unit, name = calc.Day, "d"
	} else if from >= 2*calc.Hour {
		unit, name = calc.Hour, "h"
	}
	if to-from < unit/2 {
		return fmt.Sprintf("about %d %s", max((from+to+unit)/2/unit, 1), name)
	}
	return fmt.Sprintf("%d to %d %s", from/unit, (to+unit-1)/unit, name)
}
