package main

import (
	"bufio"
	"cmp"
	"fmt"
	"io"
	"maps"
	"math"
	"slices"
	"strings"

	"github.com/dustin/go-humanize/english"

	"github.com/partsize/partsize/calc/core"
	"github.com/partsize/partsize/calc/inventory"
	"github.com/partsize/partsize/calc/kafkaconf"
	"github.com/partsize/partsize/calc/units"
	"github.com/partsize/partsize/cmd/partsize/formats"
)

// readPrinter prints the text output of "partsize read".
type readPrinter struct{ *bufio.Writer }

// line prints one line with control characters escaped.
func (p readPrinter) line(format string, args ...any) {
	fmt.Fprintln(p, core.Printable(fmt.Sprintf(format, args...)))
}

func printReadings(w io.Writer, all []reading) error {
	p := readPrinter{bufio.NewWriter(w)}
	for i, r := range slices.DeleteFunc(slices.Clone(all), func(r reading) bool { return r.document == nil }) {
		if i > 0 {
			p.line("")
		}
		p.line("%s: %s", r.File, r.Format)
		p.document(r.document)
		for _, warning := range r.Warnings {
			p.line("  warning: %s", warning)
		}
		for _, note := range r.Notes {
			p.line("  note: %s", note)
		}
	}
	return p.Flush()
}

func (p readPrinter) document(d *inventory.Document) {
	if d.Config != nil {
		p.config(&d.Config.Read, workloadsOf(d))
	} else if d.Supporting {
		p.line("  read together with the other files")
	}
	if d.Version != "" {
		p.line("  Kafka version %s", d.Version)
	}
	for _, option := range d.ServiceOptions {
		p.line("  service %s: %s=%s", d.Service, option.Key, option.Value)
	}
	if d.Racks != nil {
		p.line("  %s", english.Plural(int(d.Racks.N), "zone", ""))
	}
	for _, pool := range d.Pools {
		p.pool(pool)
	}
	if shape, ok := d.Detail.(*formats.Shape); ok {
		p.segments(shape)
		p.measurements(shape)
	}
	for _, r := range d.Rates {
		p.line("  topic %s: write throughput %s/s", r.Topic, units.Bytes(r.BytesPerSecond).Decimal())
	}
	if d.Series != nil {
		p.series(d.Series)
	}
}

func (p readPrinter) config(r *kafkaconf.Read, workloads map[string]map[string]string) {
	for _, topic := range r.Topics {
		heading := "  topic " + cmp.Or(topic.Name, "(no name)")
		if topic.Partitions != nil {
			heading += ", " + english.Plural(int(*topic.Partitions), "partition", "")
		}
		if topic.Replication != nil {
			heading += fmt.Sprintf(", replication factor %d", *topic.Replication)
		}
		p.line("%s", heading)
		if p.values(topic.Config); len(topic.Config) == 0 {
			p.line("    no config overrides")
		}
		for _, key := range slices.Sorted(maps.Keys(workloads[topic.Name])) {
			p.line("    %-36s %s", key, workloads[topic.Name][key])
		}
		if len(topic.Replicas) > 0 {
			p.line("    replica assignment of %s", english.Plural(len(topic.Replicas), "partition", ""))
		}
	}
	if len(r.Sizes)+len(r.LogDirs) > 0 {
		var sum units.Bytes
		for _, s := range r.Sizes {
			sum += min(units.Bytes(s.Size), math.MaxInt64-sum)
		}
		p.line("  %s in %s: %s of log data (%s)", english.Plural(len(r.Sizes), "replica", ""),
			english.Plural(len(r.LogDirs), "log directory", "log directories"), sum, sum.Exact())
	}
	if r.Broker != nil {
		p.line("  broker settings")
		if p.values(r.Broker); len(r.Broker) == 0 {
			p.line("    none applied")
		}
		p.line("  effective topic defaults")
		p.values(r.Effective)
	}
	for _, e := range r.Events {
		text := fmt.Sprintf("rolled a new segment at offset %d", e.BaseOffset)
		if e.Kind != "roll" {
			text = fmt.Sprintf("deleted the segment at offset %d", e.BaseOffset)
		}
		if e.Size != nil {
			text += fmt.Sprintf(", %d bytes", *e.Size)
		}
		if e.Reason != "" {
			text += " (" + e.Reason + ")"
		}
		p.line("  %s: %s", strings.TrimSpace(fmt.Sprintf("%s %s-%d", e.Time, e.Topic, e.Partition)), text)
	}
}

func (p readPrinter) values(values map[string]kafkaconf.Value) {
	for _, key := range slices.Sorted(maps.Keys(values)) {
		v, origin := values[key], ""
		if v.Origin() == kafkaconf.OriginInherited {
			origin = "  inherited"
		}
		p.line("    %-36s %s%s%s", key, v, inUnits(key, v), origin)
	}
}

// inUnits returns a size or a duration in readable units, or "" for other values.
func inUnits(key string, v kafkaconf.Value) string {
	n, whole := v.Int64()
	row, synonym, ok := core.SettingOf(key)
	switch {
	case !whole || !ok || n < 1000:
	case row.Kind == core.KindSize:
		return fmt.Sprintf("  (%s, %s)", units.Bytes(n), units.Bytes(n).Decimal())
	case row.Kind == core.KindDuration && (synonym == nil || synonym.Unit <= 1):
		return fmt.Sprintf("  (%s)", units.Millis(n))
	}
	return ""
}

func (p readPrinter) pool(pool inventory.Pool) {
	brokers := "number of brokers not set"
	if pool.Brokers > 0 {
		brokers = english.Plural(int(pool.Brokers), "broker", "")
	}
	p.line("  %s: %s", cmp.Or(pool.Name, "cluster"), brokers)
	for _, v := range pool.Volumes {
		p.line("    volume of %s per broker (%s, %s)", v, v.Bytes.Decimal(), v.Bytes.Exact())
	}
}

func (p readPrinter) segments(s *formats.Shape) {
	for _, g := range s.Segments {
		text := fmt.Sprintf("%020d ", g.Base)
		if g.Dir != "" {
			text = g.Dir + "/" + text
		}
		for i, size := range []*int64{g.Log, g.Index, g.Times} {
			if size != nil {
				text += fmt.Sprintf(" %s %d", [...]string{".log", ".index", ".timeindex"}[i], *size)
			}
		}
		if g.Active != nil && *g.Active {
			text += "  active"
		}
		p.line("  segment %s", text)
	}
	if s.Log != nil {
		p.line("  %s in .log files, %s in all files", units.Bytes(*s.Log).Exact(), units.Bytes(*s.Apparent).Exact())
	}
}

func (p readPrinter) measurements(s *formats.Shape) {
	for _, size := range s.Sizes {
		name := fmt.Sprintf("%s-%d", size.Topic, size.Partition)
		if size.Broker != nil {
			name += fmt.Sprintf(" on broker %d", *size.Broker)
		}
		p.line("  %-40s %s (%s)", name, units.Bytes(size.Bytes), units.Bytes(size.Bytes).Exact())
	}
	if len(s.Ignored) > 0 {
		p.line("  not partitions: %s", strings.Join(s.Ignored[:min(len(s.Ignored), 10)], ", "))
	}
	for _, b := range s.Brokers {
		used := fmt.Sprintf("%.0f MiB used", b.Disk)
		if b.Capacity > 0 {
			used = fmt.Sprintf("%.0f of %.0f MiB used", b.Disk, b.Capacity)
		}
		p.line("  %s: %s, %s", strings.TrimSpace(fmt.Sprintf("broker %d %s", b.ID, b.State)), used, english.Plural(int(b.Replicas), "replica", ""))
	}
}

func (p readPrinter) series(s *kafkaconf.Series) {
	total := fmt.Sprintf("%d %s", s.Total(), strings.TrimSuffix(string(s.Unit), "/s"))
	if s.Unit == kafkaconf.BytesPerSecond {
		total += fmt.Sprintf(" (%s, %s)", units.Bytes(s.Total()), units.Bytes(s.Total()).Decimal())
	}
	p.line("  %s in %s over %s", english.Plural(int(s.Rows), "row", ""), english.Plural(len(s.Pieces), "interval", ""), s.Length())
	p.line("  %s in total", total)
}
